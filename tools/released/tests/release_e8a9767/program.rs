//! A program written against the second release: it adds a protocol to the catalogue, opens and plays scenarios, and judges a
//! history.

use netsplit_check::kv::{Input, Key, Output};
use netsplit_check::verdict::{Level, Verdict};
use netsplit_check::{Operation, store};
use netsplit_protocols::any::AnyProtocol;
use netsplit_protocols::{About, Bugs, Cast, Entry, Impossible, catalogue, words};
use netsplit_scenario::{JUDGED_WITHIN, Progress, file, gallery, open};
use netsplit_sim::{Cx, Face, Node, NodeId, Process, Prominence, Protocol, Seat, Shape, Span, Tag, Time};
use netsplit_study::{flaws, transcript};
use serde::Serialize;
use std::rc::Rc;
use std::sync::{Arc, Once};

/// The protocol. Its nodes send one kind of message and have one timer; clients ask for nothing.
#[derive(Clone, Copy, Debug)]
struct Token;

impl Protocol for Token {
    type Msg = ();
    type Timer = ();
    type Op = ();
    type Ret = ();
    type Line = u16;
    type View<'a> = &'a Holder;

    fn tag(_: &()) -> Tag {
        Tag { name: "Token", shape: Shape::Request }
    }
    fn timer_name(_: ()) -> &'static str {
        "work"
    }
}

/// A node: whether it holds the token, and how often it has.
#[derive(Clone, Hash, Serialize)]
struct Holder {
    holds: bool,
    times: u64,
}

impl Process<Token> for Holder {
    type Config = ();
    type Disk = ();

    fn boot(_: &Arc<()>, _: (), cx: &mut Cx<Token>) -> Holder {
        let mut holder = Holder { holds: false, times: 0 };
        if cx.me == NodeId(0) {
            holder.on_msg(cx.me, (), cx);
        }
        holder
    }
    fn disk(&self) -> &() {
        &()
    }
    fn on_msg(&mut self, _: NodeId, _: (), cx: &mut Cx<Token>) {
        (self.holds, self.times) = (true, self.times + 1);
        cx.set_timer((), Span::millis(10)..Span::millis(30));
    }
    fn on_timer(&mut self, _: (), cx: &mut Cx<Token>) {
        self.holds = false;
        let next = cx.neighbours.iter().find(|other| **other > cx.me).or(cx.neighbours.first());
        next.into_iter().for_each(|next| cx.send(*next, ()));
    }
    fn view(&self) -> &Holder {
        self
    }
    fn face(&self) -> Face {
        let prominence = if self.holds { Prominence::Leading } else { Prominence::Plain };
        Face { role: "node", prominence, headline: Some(("times", self.times)), ..Face::default() }
    }
}

impl Entry for Token {
    const ABOUT: &'static About = &About {
        name: "token",
        title: words("Token", "令牌"),
        summary: words("A token goes round.", "令牌依次传递。"),
        scenarios: &[("round", "title = \"A token goes round\"\nprotocol = \"token\"\n")],
        ..About::PLAIN
    };
    type Config = std::collections::BTreeMap<String, String>;
    type Monitor = ();

    fn processes(_: &Self::Config, _: Bugs, cast: &Cast) -> Result<Vec<Rc<dyn Node<Token>>>, Impossible> {
        cast.seats(Self::ABOUT, &Arc::new(()), &[Seat::<Token, Holder>::new])
    }
}

/// Adds the protocol. Every test calls this before it uses the catalogue.
pub fn register() {
    static ONCE: Once = Once::new();
    ONCE.call_once(|| assert!(catalogue::add([AnyProtocol::of::<Token>()])));
}

#[test]
fn a_protocol_of_its_own_runs() {
    register();
    let mut session = open(gallery::find("token/round").unwrap()).unwrap();
    assert_eq!(session.advance(Time::ZERO + Span::secs(1), u32::MAX), Progress::Reached);
    let faces: Vec<Face> = session.nodes().into_iter().map(|node| node.face.unwrap()).collect();
    assert!(faces.iter().all(|face| matches!(face.headline, Some(("times", 1..)))), "every node has had the token");
    assert!(faces.iter().filter(|face| face.prominence == Prominence::Leading).count() <= 1);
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
    register();
    let mut session = open(file::parse(SCENARIO).unwrap()).unwrap();
    assert_eq!(session.advance(Time::ZERO + Span::secs(2), u32::MAX), Progress::Reached);
    assert!(session.history().iter().any(|request| request.answer.is_some()));
    assert_eq!(session.judged(Level::Linearizable).unwrap().holds(), Some(true));
    assert!(flaws::flaws(&*session).is_empty());
    assert_eq!(transcript::summary(&*session).hash, session.hash());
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
