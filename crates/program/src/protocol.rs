//! The types that nodes, clients and services share.

use crate::about::Line;
use crate::activity::Activity;
use crate::crash::Handler;
use crate::deployment::Deployment;
use crate::execution::Execution;
use crate::execution::reaction::{Reaction, Stop};
use crate::letter::Letter;
use crate::request::{Answer, Request};
use crate::shown::Shown;
use netsplit_maelstrom::{Address, Op};
use netsplit_sim::card::{Content, Item, Row};
use netsplit_sim::{NodeId, Protocol, Route, Tag};
use std::sync::Arc;

/// The engine's one timer for all of a program's timers. Links and conditions have this name, but people are not shown it.
pub const WAKE_TIMER: &str = "tick";
/// The name of the timer at which a program first runs, right after its node has started.
pub const BEGIN_TIMER: &str = "begin";

/// The protocol `program`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Program;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(crate) enum Timer {
    /// A node starts its program. No intervention's own event runs a program, so that the page never waits in one.
    Begin,
    /// The program's sleep is over.
    Wake,
    /// An answer is overdue.
    Answer,
    /// The test may be over. Invariants are checked only after events, so this makes one.
    Check,
}

/// What the judge sees of a process.
#[derive(Clone, Copy)]
pub(crate) struct View<'a> {
    pub deployment: &'a Arc<Deployment>,
    /// Whether it is a client that waits for an answer.
    pub is_waiting: bool,
    /// The request of its set-up that a node has yet to answer.
    pub setting_up: Option<&'a Op>,
    pub stop: Option<&'a Stop>,
    pub activity: &'a Activity,
    pub shown: Option<&'a Shown>,
    /// The bytes of a program's output in its latest event.
    pub output: u64,
    /// The instructions that a program has run in its latest event.
    pub instructions: u64,
    /// A program's inputs, and what it did with those of its latest event.
    pub executed: Option<(&'a Execution, &'a [Arc<Reaction>])>,
    /// The latest event of a program that has not stopped.
    pub handler: Option<Handler<'a>>,
}

impl<'a> View<'a> {
    pub fn idle(deployment: &'a Arc<Deployment>, activity: &'a Activity) -> View<'a> {
        View {
            deployment,
            is_waiting: false,
            setting_up: None,
            stop: None,
            activity,
            shown: None,
            output: 0,
            instructions: 0,
            executed: None,
            handler: None,
        }
    }
}

impl Protocol for Program {
    type Msg = Letter;
    type Timer = Timer;
    type Op = Request;
    type Ret = Answer;
    type Line = Line;
    type View<'a> = View<'a>;

    fn tag(letter: &Letter) -> Tag {
        letter.tag()
    }
    fn content(letter: &Letter) -> Option<Content> {
        Some(letter.content())
    }
    fn route(letter: &Letter) -> Route {
        letter.route
    }
    fn request(request: &Request) -> Option<Row> {
        request.row()
    }
    fn answer(_: &Request, answer: &Answer) -> Option<Vec<Item>> {
        Some(answer.items())
    }
    /// As in Maelstrom, any free client takes a request. One of the user's own goes to the client's node.
    fn taker<'a>(request: &Request, node: NodeId, view: &dyn Fn(NodeId) -> Option<Self::View<'a>>) -> NodeId {
        let other = || {
            let View { deployment, is_waiting, .. } = view(node)?;
            let Address::Client(planned) = deployment.address(node) else { return None };
            let op = match request {
                Request::Own(_) => return deployment.id(Address::Node(deployment.test.node_of(planned))),
                Request::Workload(op) if is_waiting => op,
                Request::Workload(_) => return None,
            };
            let id = |client| deployment.id(Address::Client(client));
            let is_free = |client| id(client).and_then(view).is_some_and(|it| !it.is_waiting);
            id(deployment.test.free_client(planned, op, is_free)?)
        };
        other().unwrap_or(node)
    }
    fn rank_in_role(view: View<'_>, role: &str) -> Option<u64> {
        view.shown.filter(|shown| shown.role().as_deref() == Some(role)).map(|shown| shown.claim().term)
    }
    /// All are among the labels that protocols share, which have their Chinese.
    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Begin => BEGIN_TIMER,
            Timer::Wake => WAKE_TIMER,
            Timer::Answer => "answer",
            Timer::Check => "check",
        }
    }
}
