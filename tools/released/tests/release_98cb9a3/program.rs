//! A program written against the first release: it has a protocol of its own, opens and plays a scenario, and judges a history.

use netsplit_check::kv::{Input, Key, Output};
use netsplit_check::verdict::{Level, Verdict};
use netsplit_check::{Operation, store};
use netsplit_scenario::{JUDGED_WITHIN, Progress, compare, file, open, performance, transcript};
use netsplit_sim::{
    Cx, EventId, Face, Intervention, Moment, Network, NodeId, OpId, Planned, Process, Protocol, Recording, Seat, Seed,
    Setup, Shape, Span, Tag, Time, Topology, World,
};
use serde::Serialize;
use std::sync::Arc;

/// A client gives a number to one node, which tells the others. Each node keeps the largest.
#[derive(Clone, Copy, Debug)]
struct Maximum;

impl Protocol for Maximum {
    type Msg = u64;
    type Timer = ();
    type Op = u64;
    type Ret = u64;
    type Line = u16;
    type View<'a> = u64;

    fn tag(_: &u64) -> Tag {
        Tag { name: "Number", shape: Shape::Request }
    }
    fn timer_name(_: ()) -> &'static str {
        "none"
    }
}

#[derive(Clone, Hash, Serialize)]
struct Replica {
    largest: u64,
}

impl Process<Maximum> for Replica {
    type Config = ();
    type Disk = ();

    fn boot(_: &Arc<()>, _: (), _: &mut Cx<Maximum>) -> Replica {
        Replica { largest: 0 }
    }
    fn disk(&self) -> &() {
        &()
    }
    fn on_msg(&mut self, _: NodeId, number: u64, _: &mut Cx<Maximum>) {
        self.largest = self.largest.max(number);
    }
    fn on_op(&mut self, id: OpId, number: u64, cx: &mut Cx<Maximum>) {
        self.largest = self.largest.max(number);
        for other in cx.neighbours {
            cx.send(*other, number);
        }
        cx.reply(id, self.largest);
    }
    fn view(&self) -> u64 {
        self.largest
    }
    fn face(&self) -> Face {
        Face { role: "replica", ..Face::default() }
    }
}

#[test]
fn a_protocol_of_its_own_runs() {
    let world = World::new(Setup {
        seed: Seed(1),
        nodes: (0..3).map(|_| Seat::<Maximum, Replica>::new(Arc::new(()))).collect(),
        topology: Topology::Mesh,
        network: Network::default(),
        disk: (Span::ZERO, false),
        hashing: true,
    });
    let give = |second, node, number| Planned {
        when: Moment { at: Time::ZERO + Span::secs(second), after: 0 },
        what: Intervention::Invoke(NodeId(node).into(), number),
    };
    let mut run: Recording<Maximum, ()> = Recording::new(world, vec![give(1, 0, 7), give(2, 1, 3)]);
    run.advance(Time::ZERO + Span::secs(3), u32::MAX);

    assert!(run.world().ids().all(|node| run.world().view(node) == Some(7)));
    let answers: Vec<u64> = run.history().operations().iter().map(|op| op.answer.as_ref().unwrap().2).collect();
    assert_eq!(answers, [7, 7]);
}

const SCENARIO: &str = r#"
title = "The leader crashes"
protocol = "raft"
seed = 1
until = "2s"

[[timeline]]
at = "700ms"
crash = "leader"

[[workload]]
at = "c1"
from = "400ms"
until = "1s"
every = "80ms"
keys = 3
ops = [{ put = { key = "{k}", value = "{n}" } }]
"#;

#[test]
fn a_scenario_opens_plays_and_answers_questions() {
    let play = || {
        let mut session = open(file::parse(SCENARIO).unwrap()).unwrap();
        assert_eq!(session.advance(Time::ZERO + Span::secs(2), u32::MAX), Progress::Reached);
        session
    };
    let (session, again) = (play(), play());
    assert_eq!(session.hash(), again.hash());
    assert!(session.digest(EventId(9)).is_some());
    assert_eq!(session.digest(EventId(9)), again.digest(EventId(9)));
    assert!(!session.curves().is_empty());
    assert!(session.excerpts(10).is_some());
    assert_eq!(session.stretch(10).end, 10);
    assert!(transcript::summary(&*session).all_well());
    assert_eq!(performance::measure(&*session, performance::LIMIT).until, session.cursor().time);

    let (here, there) = (session.state(NodeId(0)).unwrap(), again.state(NodeId(0)).unwrap());
    let fields: Vec<compare::Field> = compare::fields(&here.durable, &there.durable);
    assert!(!fields.iter().any(|field| field.differs()));
}

#[test]
fn a_stale_read_is_sequential_but_not_linearizable() {
    let on_x = |client, input, invoked, output| Operation {
        client,
        input: ("x".to_owned(), input),
        invoked,
        answer: Some((invoked + 1, output)),
    };
    let history = [on_x(0, Input::Put("1".to_owned()), 1, Output::Done), on_x(1, Input::Get, 3, Output::Read(None))];
    let judge = |level| store::judge(&Key::default(), level, &history, JUDGED_WITHIN);
    assert!(matches!(judge(Level::Linearizable), Verdict::Fails(_)));
    assert!(matches!(judge(Level::Sequential), Verdict::Holds { .. }));
}
