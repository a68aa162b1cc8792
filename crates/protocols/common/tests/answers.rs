use crate::echo::{Echo, Op, lab};
use netsplit_common::shared::answers::Answers;
use netsplit_common::shared::calm::Healed;
use netsplit_sim::{Intervention, Monitor};
use netsplit_sim::{NodeId, Scene, Span, Time, Violation};

#[derive(Clone, Default)]
struct Answered {
    healed: Healed,
    answers: Answers,
}

impl Monitor<Echo> for Answered {
    fn after(&mut self, scene: &Scene<Echo>) -> Result<(), Violation> {
        self.healed.after(scene);
        self.answers.after(scene, || Span::secs(1), |span| self.healed.lasted(scene, span))
    }
}

/// Plays interventions at times in milliseconds. Returns the times of the violation and of its request.
fn found(done: &[(u64, Intervention<Op>)]) -> Option<(Time, Time)> {
    let mut run = lab::<Answered>(1);
    for (at, what) in done {
        run.advance(Time::ZERO + Span::millis(*at), u32::MAX);
        run.intervene(what.clone());
    }
    while run.advance(Time::ZERO + Span::secs(10), u32::MAX) == netsplit_sim::Played::Violated {}
    let at = |event| run.trace().event(event).expect("it happened").at;
    assert!(run.violations().len() <= 1, "it is reported once");
    run.violations().first().map(|violation| (at(violation.event), at(violation.evidence[0].event)))
}

fn at(millis: u64) -> Time {
    Time::ZERO + Span::millis(millis)
}

const ASKED: NodeId = NodeId(0);

#[test]
fn a_request_without_an_answer_is_found_when_its_time_is_over() {
    let (answered, ignored) =
        (Intervention::Invoke(ASKED.into(), Op::Answer), Intervention::Invoke(ASKED.into(), Op::Ignore));
    assert_eq!(found(&[(50, answered.clone()), (60, answered.clone())]), None);
    let (when, since) = found(&[(50, answered.clone()), (250, ignored.clone()), (300, answered)]).expect("one waits");
    assert_eq!(since, at(250));
    assert!(when > at(1_250) && when <= at(1_400), "{when}");
    let crash = Intervention::crash(NodeId(1).into());
    assert_eq!(found(&[(50, ignored.clone()), (60, crash.clone())]), None, "a node is down");
    let restart = Intervention::Restart(NodeId(1).into());
    let (when, _) = found(&[(50, ignored), (60, crash), (3_000, restart)]).expect("all are up");
    assert!(when > at(4_000) && when <= at(4_200), "time counts from when everything works: {when}");
}

#[test]
fn a_queue_that_moves_is_no_wait_for_ever() {
    let queued = (50, Intervention::Invoke(ASKED.into(), Op::Queue));
    assert_eq!(found(&vec![queued; 40]), None, "the last is answered after 4 s");
}

#[test]
fn nobody_answers_for_a_process_that_is_gone() {
    let ignored = Intervention::Invoke(ASKED.into(), Op::Ignore);
    let (crash, restart) = (Intervention::crash(ASKED.into()), Intervention::Restart(ASKED.into()));
    assert_eq!(found(&[(50, ignored.clone()), (60, crash.clone()), (70, restart.clone())]), None);
    assert_eq!(found(&[(50, crash), (60, ignored), (70, restart)]), None);
}
