//! The verdict that the page shows. It is the command's [`Conclusion`], found whenever the run rests at the end of what is
//! recorded. In between, only what costs nothing is looked at, so that no frame waits.

use super::consistency_state::ConsistencyState;
use super::lab::Lab;
use netsplit_scenario::Cursor;
use netsplit_study::internal::Conclusion;

/// The latest complete verdict.
#[derive(Default)]
pub(crate) struct VerdictState {
    judged: Option<(Recorded, Conclusion)>,
}

/// What a verdict is about.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Recorded {
    /// The number of interventions, and the branch.
    version: (usize, u32),
    end: Cursor,
}

impl Recorded {
    fn of(lab: &Lab) -> Recorded {
        let session = lab.session();
        let end = Cursor { events: session.trace().len(), time: session.recorded_until() };
        Recorded { version: (session.interventions().len(), lab.branches().current()), end }
    }
}

impl VerdictState {
    /// The verdict on all that is recorded, wherever the cursor is.
    pub fn conclusion(&self, lab: &Lab, consistency: &ConsistencyState) -> Conclusion {
        let (now, provisional) = (Recorded::of(lab), Conclusion::provisional(lab.session(), consistency.promised()));
        match &self.judged {
            Some((then, judged)) if *then == now => judged.clone(),
            // Playing on does not turn the badge green until the run has been judged again.
            Some((then, judged))
                if then.version == now.version && judged.holds() != Some(true) && provisional.holds() == Some(true) =>
            {
                judged.clone()
            }
            _ => provisional,
        }
    }

    /// Whether all that is recorded has been judged.
    pub fn is_complete(&self, lab: &Lab) -> bool {
        self.judged.as_ref().is_some_and(|(then, _)| *then == Recorded::of(lab))
    }

    /// Judges the run if that is due. True if it did.
    pub fn frame(&mut self, lab: &Lab, consistency: &ConsistencyState) -> bool {
        let (now, session) = (Recorded::of(lab), lab.session());
        self.judged.take_if(|(then, _)| then.version != now.version || then.end > now.end);
        let rests = !lab.moving() && lab.breakpoints.underway().is_none() && session.awaited().is_none();
        let is_due = rests && lab.cursor().events == now.end.events && !consistency.is_checking();
        if !is_due || self.judged.as_ref().is_some_and(|(then, _)| *then == now) {
            return false;
        }
        let promise = consistency.promised().filter(|_| consistency.is_up_to_date());
        self.judged = Some((now, Conclusion::with_promise(session, promise)));
        true
    }
}
