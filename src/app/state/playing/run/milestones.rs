//! The faults and the failure of a scenario without notes, and the way to the next one.

use super::{CurrentRun, MOST_AT_ONCE};
use netsplit_analysis::{Milestone, milestones};
use netsplit_run::sandbox::is_sandbox;
use netsplit_run::{Cursor, Progress, Session, open_unhashed};

/// Between two looks at the clock, this many events are played.
const BATCH: u32 = 256;

/// They lie ahead of what is recorded, so a second run finds them. Recording ahead would give the verdict away, and turn
/// every intervention into a branch.
#[derive(Default)]
pub(super) enum Milestones {
    #[default]
    Unknown,
    Playing(Box<dyn Session>),
    Found(Vec<Milestone>),
}

impl CurrentRun {
    /// Whether the run goes as its scenario plans it. People's own code changes with every key, and may be slow.
    pub fn follows_plan(&self) -> bool {
        self.is_built_in() && self.session.interventions().is_empty() && !is_sandbox(self.session.scenario())
    }

    /// Goes on finding the milestones, but no longer than `enough` says. True when they have just been found.
    pub fn find_milestones(&mut self, mut enough: impl FnMut() -> bool) -> bool {
        if matches!(self.milestones, Milestones::Unknown) && self.follows_plan() {
            let second = open_unhashed(self.session.scenario().clone());
            self.milestones = second.map_or(Milestones::Found(Vec::new()), Milestones::Playing);
        }
        let Milestones::Playing(second) = &mut self.milestones else { return false };
        let until = second.scenario().until;
        while second.advance(until, BATCH) == Progress::Paused {
            if second.cursor().events > MOST_AT_ONCE {
                self.milestones = Milestones::Found(Vec::new());
                return true;
            }
            if enough() {
                return false;
            }
        }
        self.milestones = Milestones::Found(milestones(&mut **second));
        true
    }

    /// The milestones, in order. There are none until they are found, and none after an intervention.
    pub fn milestones(&self) -> &[Milestone] {
        match &self.milestones {
            Milestones::Found(all) if self.follows_plan() => all,
            _ => &[],
        }
    }

    /// The first milestone after the cursor. The first of all follows the last.
    pub fn next_milestone(&self) -> Option<&Milestone> {
        let all = self.milestones();
        all.iter().find(|it| it.at > self.cursor()).or(all.first())
    }

    /// Stops at a milestone, even if the run has not been played that far.
    pub fn go_to_milestone(&mut self, at: Cursor) {
        self.set_playing(false);
        self.session.fast_forward(at);
        self.return_to(at);
        self.past_end |= at.time >= self.session.scenario().until;
    }
}
