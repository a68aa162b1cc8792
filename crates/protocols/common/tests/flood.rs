use crate::echo::{Echo, Op, lab};
use netsplit_common::shared::flood::Flood;
use netsplit_sim::trace::What;
use netsplit_sim::{Intervention, Monitor, Played, Span, Time};
use netsplit_sim::{NodeId, Scene, Violation};

#[derive(Clone, Default)]
struct Bounded(Flood);

impl Monitor<Echo> for Bounded {
    fn after(&mut self, scene: &Scene<Echo>) -> Result<(), Violation> {
        self.0.after(scene, scene.world.size())
    }
}

#[test]
fn answers_to_answers_are_a_flood_as_soon_as_there_are_two_for_one() {
    let mut run = lab::<Bounded>(2);
    run.intervene(Intervention::Invoke(NodeId(0).into(), Op::Answer));
    assert_eq!(run.advance(Time::ZERO + Span::secs(10), u32::MAX), Played::Violated);
    let violation = &run.violations()[0];
    let origin = run.trace().event(violation.evidence[0].event).expect("it happened");
    assert!(matches!(origin.what, What::Fault(_)), "the request is to blame");
    assert!(run.trace().len() < 1_000, "found after {} events", run.trace().len());
}

#[test]
fn copies_that_somebody_makes_are_no_flood_of_the_protocol() {
    let mut run = lab::<Bounded>(1);
    run.intervene(Intervention::Invoke(NodeId(0).into(), Op::Answer));
    for _ in 0..200 {
        let name = run.world().in_flight().map(|(_, mail)| mail.name).next().expect("a message");
        run.intervene(Intervention::Duplicate(name));
        run.step();
    }
    assert!(run.world().in_flight().count() > 200 && run.violations().is_empty());
}

#[test]
fn many_requests_and_much_patience_of_the_network_are_no_flood() {
    let mut run = lab::<Bounded>(1);
    for millis in 0..2_000 {
        run.advance(Time::ZERO + Span::millis(millis), u32::MAX);
        run.intervene(Intervention::Invoke(NodeId(0).into(), Op::Answer));
    }
    assert!(run.world().in_flight().count() >= 2_000, "each goes back and forth for ever");
    run.intervene(Intervention::Pause(NodeId(1).into()));
    run.advance(Time::ZERO + Span::secs(3), u32::MAX);
    run.intervene(Intervention::Resume(NodeId(1).into()));
    assert_ne!(run.advance(Time::ZERO + Span::secs(4), u32::MAX), Played::Violated);
    assert!(run.violations().is_empty());
}
