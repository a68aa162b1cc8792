//! A lab's test under the aimed faults that exercises get, too. It has its own requests, and its faults end at its time limit.

pub(crate) use super::attack::MOST_TEST_EVENTS;
use super::attack::{Attack, Phase};
use super::{FaultBudget, FaultKind};
use crate::sweep::Draw;
use netsplit_analysis::tolerance::Allowance;
use netsplit_run::lab::{Aim, Level};
use netsplit_run::program::Nemesis;
use netsplit_run::tolerance::Tolerance;
use netsplit_run::{Session, program};
use netsplit_sim::{Span, Time};

/// Plays a test without faults of its own to its time limit or its first violation. `turn` counts the level's earlier tests with this aim.
pub(crate) fn play_aimed(session: Box<dyn Session>, level: &Level, aim: Aim, turn: usize) -> Box<dyn Session> {
    let base = session.scenario().clone().with_tolerance(&Tolerance::default());
    let outages: Vec<FaultKind> = level.options.nemesis.iter().copied().map(outage).collect();
    let of_network =
        [FaultKind::Cut, FaultKind::Lose, FaultKind::Again].into_iter().filter(|_| outages.contains(&FaultKind::Part));
    let kinds = outages.iter().copied().chain(of_network).chain([FaultKind::Hold]);
    let budget = kinds.fold(FaultBudget::default(), |budget, kind| budget.with(kind, None));
    let allowance = Allowance::new(session.about(), &base, Some(budget));
    let mut attack = Attack::new(session, None, allowance, Draw::new(base.seed));
    let limit = Time::ZERO + Span::micros(level.options.test.time_limit);
    (attack.time_limit, attack.coverage.has_leaders) = (Some(limit), level.checks.has_leaders());
    attack.splits_writes = level.options.splits_writes;
    // A restart would end the request that these aims hold up.
    let holds_up = matches!(aim, Aim::Races | Aim::LateAnswers);
    if outages.contains(&FaultKind::Crash) && !holds_up {
        attack.restart_at_first_points();
    }
    let mut begun = None;
    // The time stands still at the limit, and in a run that has failed.
    while begun.replace(attack.now()) != Some(attack.now()) && attack.now() < limit {
        if aim != Aim::Isolation {
            attack.warm_up(&base);
        }
        attack.aim(aim, outages.iter().copied().cycle().nth(turn).unwrap_or(FaultKind::Part), turn);
        attack.deliver_late_messages();
        attack.repair(&base);
    }
    if aim.makes_requests() {
        let test = program::test_of(&base).expect("it is a test");
        let events_left = MOST_TEST_EVENTS.saturating_sub(attack.events());
        attack.play_until(Phase::default(), Time::ZERO + Span::micros(test.last_request()), events_left);
        attack.read_everywhere();
    }
    attack.session
}

fn outage(nemesis: Nemesis) -> FaultKind {
    match nemesis {
        Nemesis::Partition => FaultKind::Part,
        Nemesis::Kill => FaultKind::Crash,
        Nemesis::Pause => FaultKind::Pause,
    }
}
