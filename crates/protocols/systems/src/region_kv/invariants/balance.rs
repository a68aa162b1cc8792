//! `balance-settles`: while nothing changes outside, regions are moved a few times and then no more.
//!
//! A move is a change of a region's range, replicas or leader. Outside changes are a fault or its end, a key that is added or
//! deleted, and requests that begin after a pause. Steady requests for the same keys are none.

use super::{Verdict, Witness, broken};
use netsplit_sim::{Span, Time, told};

/// The moves since the last outside change.
#[derive(Clone, Default)]
pub struct Balance {
    /// Since when everything works.
    healed: Option<Time>,
    last_request: Time,
    moves: u64,
    /// The most regions that existed at once. A region that splits and merges again and again does not raise it.
    most_regions: u64,
}

/// After so long without requests, the next one is a change of the load.
const PAUSE: Span = Span::secs(1);

impl Balance {
    /// Something has changed outside.
    pub fn reset(&mut self) {
        (self.moves, self.most_regions) = (0, 0);
    }

    /// Everything has worked since this time, or does not work.
    pub fn healed(&mut self, since: Option<Time>) {
        if std::mem::replace(&mut self.healed, since) != since {
            self.reset();
        }
    }

    /// A client was asked for something.
    pub fn requested(&mut self, now: Time) {
        if now.since(std::mem::replace(&mut self.last_request, now)) >= PAUSE {
            self.reset();
        }
    }

    /// A region was moved, and there are so many.
    pub fn moved(&mut self, regions: u64, store: Witness) -> Verdict {
        self.moves += 1;
        self.most_regions = self.most_regions.max(regions);
        let moves = self.moves;
        if self.healed.is_none() || moves <= 20 + 10 * self.most_regions {
            return Ok(());
        }
        let text = told!(
            "moved a region again: {moves} moves since anything changed outside",
            "又一次迁移 Region：外部最后一次变化以来已有 {moves} 次"
        );
        broken("balance-settles", store.event, vec![store.says(text)])
    }
}
