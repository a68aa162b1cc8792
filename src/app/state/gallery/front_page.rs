//! The front page's run, and its three steps: crash the leader, see a failure without a rule, and take the course.

use crate::app::state::State;
use crate::app::state::playing::run::CurrentRun;
use netsplit_protocols::Bug;
use netsplit_run::{Scenario, file, gallery};
use netsplit_sim::{NodeId, Span, Time};

/// By then the servers have a leader and three writes, and the fourth is on its way.
const OPENS_AFTER: Span = Span::millis(648);
const FIRST_LEADER: NodeId = NodeId(0);

/// The run, at the moment at which the page opens.
pub(crate) fn run() -> Option<CurrentRun> {
    let mut run = CurrentRun::start(file::parse(include_str!("front_page.toml")).ok()?).ok()?;
    run.reach(Time::ZERO + OPENS_AFTER, u32::MAX);
    Some(run)
}

/// The rule that the second step switches off.
pub(crate) fn rule(run: &CurrentRun) -> Option<&'static Bug> {
    run.about().bugs_with_rules().next()
}

/// The prepared run that fails without that rule. Its notes tell how.
pub(crate) fn failure(run: &CurrentRun) -> Option<Scenario> {
    gallery::find(&format!("{}/{}", run.about().name, rule(run)?.name))
}

/// How far the visitor has come. It follows from the run, so an undo goes back a step.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Progress {
    Arrived,
    Electing,
    Recovered,
    /// The visitor's own faults have violated this invariant.
    Broken(&'static str),
    SeeingFailure,
}

impl Progress {
    pub fn of(state: &State) -> Progress {
        let session = state.run.session();
        if state.story().is_some() || !session.scenario().name.is_empty() {
            Progress::SeeingFailure
        } else if let Some(violation) = session.violations().first() {
            Progress::Broken(violation.invariant)
        } else if session.interventions().is_empty() || state.run.leader() == Some(FIRST_LEADER) {
            Progress::Arrived
        } else if state.run.leader().is_none() {
            Progress::Electing
        } else {
            Progress::Recovered
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_analysis::picture;
    use netsplit_protocols::picture::first_value;
    use netsplit_teaching::best_scenarios;

    #[test]
    fn it_begins_with_a_leader_and_a_value_on_its_way() {
        let run = run().expect("the file can be played");
        let contents = picture::in_flight(run.session(), &|_| true);
        assert!(contents.iter().any(|(_, content)| first_value(&content.items).is_some()));
        assert_eq!(run.leader(), Some(FIRST_LEADER));
        assert!(failure(&run).is_some_and(|it| best_scenarios::has_notes(&it)));
    }
}
