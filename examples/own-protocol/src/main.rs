//! A protocol of one's own in Netsplit: a token goes round, and whoever holds it may work.
//!
//!     cargo run -- run token/round

use netsplit_protocols::any::AnyProtocol;
use netsplit_protocols::{About, Bugs, Cast, Entry, Impossible, Invariant, catalogue, lines, scenario, words};
use netsplit_sim::{Cx, Face, Node, NodeId, Process, Prominence, Protocol, Seat, Shape, Span, Tag};
use netsplit_sim::{Evidence, Monitor, Reported, Scene, Violation, told};
use serde::Serialize;
use std::rc::Rc;
use std::sync::Arc;

/// The protocol. Its nodes send one kind of message and have one timer; clients ask for nothing.
#[derive(Clone, Copy, Debug)]
struct Token;

impl Protocol for Token {
    type Msg = ();
    type Timer = ();
    type Op = ();
    type Ret = ();
    type Line = Line;
    type View<'a> = &'a Holder;

    fn tag(_: &()) -> Tag {
        Tag { name: "Token", shape: Shape::Request }
    }
    fn timer_name(_: ()) -> &'static str {
        "work"
    }
}

lines! {
    /// The lines of the pseudo-code.
    pub enum Line, LINES;

    "Holder" | "持有者" {
        Pass 1: "when the work is done: pass the token on" | "工作完成时：传出令牌"
            => "{node} passes the token on." | "{node} 传出令牌。";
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
        self.holds = true;
        self.times += 1;
        cx.set_timer((), Span::millis(10)..Span::millis(30));
    }
    fn on_timer(&mut self, _: (), cx: &mut Cx<Token>) {
        cx.line(Line::Pass);
        self.holds = false;
        let next = cx.neighbours.iter().find(|other| **other > cx.me).or(cx.neighbours.first());
        if let Some(&next) = next {
            cx.send(next, ());
        }
    }
    fn view(&self) -> &Holder {
        self
    }
    fn face(&self) -> Face {
        let prominence = if self.holds { Prominence::Leading } else { Prominence::Plain };
        Face { role: "node", prominence, headline: Some(("times", self.times)), ..Face::default() }
    }
}

/// Checks the invariant after every event.
#[derive(Clone, Default)]
struct OneHolder(Reported);

impl Monitor<Token> for OneHolder {
    fn after(&mut self, scene: &Scene<Token>) -> Result<(), Violation> {
        let mut evidence = Vec::new();
        for node in scene.world.ids() {
            if scene.world.view(node).is_some_and(|holder| holder.holds) {
                evidence.push(Evidence::new(node, scene.event, told!("holds a token", "持有令牌")));
            }
        }
        if evidence.len() < 2 {
            return Ok(());
        }
        self.0.first_new([Err(Violation { invariant: "one-holder", event: scene.event, evidence })])
    }
}

impl Entry for Token {
    const ABOUT: &'static About = &About {
        name: "token",
        title: words("Token", "令牌"),
        summary: words("A token goes round.", "令牌依次传递。"),
        invariants: &[Invariant {
            name: "one-holder",
            statement: words("At most one node holds a token.", "至多一个节点持有令牌。"),
            source: "mutual exclusion",
        }],
        lines: LINES,
        scenarios: &[scenario!(embedded "round")],
        ..About::PLAIN
    };
    type Config = std::collections::BTreeMap<String, String>;
    type Monitor = OneHolder;

    fn processes(_: &Self::Config, _: Bugs, cast: &Cast) -> Result<Vec<Rc<dyn Node<Token>>>, Impossible> {
        cast.seats(Self::ABOUT, &Arc::new(()), &[Seat::<Token, Holder>::new])
    }
}

fn main() -> std::process::ExitCode {
    catalogue::add([AnyProtocol::of::<Token>()]);
    netsplit_cli::main()
}
