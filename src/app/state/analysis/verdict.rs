//! The verdict that the page shows. It is the command's [`Conclusion`], found whenever the run rests at the end of what is
//! recorded. In between, only what costs little is looked at, so that no frame waits.

use super::consistency::ConsistencyState;
use crate::app::state::playing::run::CurrentRun;
use netsplit_analysis::Conclusion;
use netsplit_analysis::assumptions::{Breach, breaches};
use netsplit_histories::verdict::Budget;
use netsplit_run::Cursor;
use std::cell::RefCell;

/// A history of up to so many requests is judged in the frame in which it grows. A worker may take a second to start.
const SHORT_HISTORY: usize = 200;
/// A few milliseconds.
const WITHIN_A_FRAME: Budget = Budget { steps: 20_000, bytes: 16 << 20 };

/// The latest complete verdict.
#[derive(Default)]
pub(crate) struct VerdictState {
    judged: Option<(Recorded, Conclusion)>,
    /// What a quick look at the answers has found wrong.
    refuted: Option<(Recorded, Conclusion)>,
    /// Finding them takes a replay, and the verdict is asked for several times in a frame.
    breaches: RefCell<Option<Breaches>>,
}

/// The assumptions that a person has broken.
struct Breaches {
    of: Recorded,
    /// Whether the run was known to fail then.
    has_failed: bool,
    all: Vec<Breach>,
}

/// What a verdict is about.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Recorded {
    /// The number of interventions, and the branch.
    version: (usize, u32),
    end: Cursor,
}

impl Recorded {
    fn of(run: &CurrentRun) -> Recorded {
        let session = run.session();
        let end = Cursor { events: session.trace().len(), time: session.recorded_until() };
        Recorded { version: (session.interventions().len(), run.branches().current()), end }
    }
}

impl VerdictState {
    /// The verdict on all that is recorded, wherever the cursor is.
    pub fn conclusion(&self, run: &CurrentRun, consistency: &ConsistencyState) -> Conclusion {
        let found = self.latest(run, consistency);
        let now = Recorded::of(run);
        let has_failed = found.failure_name().is_some();
        let mut kept = self.breaches.borrow_mut();
        kept.take_if(|it| it.of.version != now.version || it.has_failed != has_failed || it.of != now && !run.moving());
        let kept = kept.get_or_insert_with(|| Breaches { of: now, has_failed, all: breaches(run.session()) });
        found.given(run.session(), &kept.all)
    }

    fn latest(&self, run: &CurrentRun, consistency: &ConsistencyState) -> Conclusion {
        let (now, provisional) = (Recorded::of(run), Conclusion::provisional(run.session(), consistency.promised()));
        match self.refuted.as_ref().or(self.judged.as_ref()) {
            Some((then, judged)) if *then == now && self.refuted.is_none() => judged.clone(),
            // Playing on does not turn the badge green until the run has been judged again.
            Some((then, judged))
                if then.version == now.version && judged.holds() != Some(true) && provisional.holds() == Some(true) =>
            {
                judged.clone()
            }
            _ => provisional,
        }
    }

    /// Whether there are too many answers for a quick look, and the worker has not judged them yet.
    pub fn awaits_worker(&self, run: &CurrentRun, consistency: &ConsistencyState) -> bool {
        consistency.asked().history.len() > SHORT_HISTORY && consistency.is_checking() && !self.is_complete(run)
    }

    /// Whether all that is recorded has been judged.
    pub fn is_complete(&self, run: &CurrentRun) -> bool {
        self.judged.as_ref().is_some_and(|(then, _)| *then == Recorded::of(run))
    }

    /// Judges the run if that is due. True if it did.
    pub fn frame(&mut self, run: &CurrentRun, consistency: &ConsistencyState, has_history_news: bool) -> bool {
        let (now, session) = (Recorded::of(run), run.session());
        for verdict in [&mut self.judged, &mut self.refuted] {
            verdict.take_if(|(then, _)| then.version != now.version || then.end > now.end);
        }
        let is_open = self.refuted.is_none() && !self.is_complete(run);
        if has_history_news && is_open && consistency.asked().history.len() <= SHORT_HISTORY {
            self.refuted = Conclusion::of_wrong_answers(session, WITHIN_A_FRAME).map(|wrong| (now, wrong));
        }
        let rests = !run.moving() && run.breakpoints.underway().is_none() && session.awaited().is_none();
        let is_due = rests && run.cursor().events == now.end.events && !consistency.is_checking();
        if !is_due || self.judged.as_ref().is_some_and(|(then, _)| *then == now) {
            return false;
        }
        self.refuted = None;
        let promise = consistency.promised().filter(|_| consistency.is_up_to_date());
        self.judged = Some((now, Conclusion::with_promise(session, promise)));
        true
    }
}
