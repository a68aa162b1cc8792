//! A protocol's description as plain data. The page, the command and the searches are built from it.

use crate::assumptions::Assumptions;
use crate::sandbox::Sandbox;
use crate::timer_action::TimerAction;
use netsplit_sim::Span;

pub use crate::scenario;
pub use netsplit_text::{Words, words};

/// The description of a protocol.
#[derive(Debug)]
pub struct About {
    /// Its name in files and links: `raft`.
    pub name: &'static str,
    /// Its name for people.
    pub title: Words,
    /// What it does, in a sentence.
    pub summary: Words,
    /// The paper, with year.
    pub source: &'static str,
    /// The kinds of nodes, such as servers and clients. Every run has nodes of the first kind.
    pub parts: &'static [Part],
    /// The roles a node's face can show. Scenarios may name nodes by them.
    pub roles: &'static [Role],
    /// What must hold after every event.
    pub invariants: &'static [Invariant],
    /// The consistency models that it promises beside that of [`Entry::promise`](crate::Entry::promise).
    pub further_promises: &'static [netsplit_consistency::Level],
    /// The rules that can be broken on purpose; the position is the bug's number.
    pub bugs: &'static [Bug],
    /// The numbered pseudo-code; the position is what `Protocol::Line` converts to.
    pub lines: &'static [Line],
    /// What clients can ask for.
    pub ops: &'static [OpForm],
    /// The figures that are sampled during a run, in the order of `Entry::measure`.
    pub measures: &'static [Measure],
    /// With default settings, its liveness promises hold this long after the last fault, and sweeps play that long. Zero if
    /// it promises nothing about time.
    pub settles: Span,
    /// How many liars it tolerates, or `None` if it trusts every node. Sweeps turn this many nodes into liars.
    pub liars: Option<Liars>,
    /// Its page, in Markdown. If this is empty, the page is the file `docs/protocols/NAME.md`.
    pub page: &'static str,
    /// Its scenarios for the gallery, in the order of showing: name (`leader-crash`) and scenario file.
    pub scenarios: &'static [(&'static str, &'static str)],
    /// The names of the scenarios that the gallery shows after the first one and the sandbox, in the order in which one would
    /// teach them. Each has notes, in the folder `notes` beside `scenarios`.
    pub best_scenarios: &'static [&'static str],
    /// What its timers do. The first one that fits counts.
    pub timers: &'static [TimerAction],
    /// The protocols that run inside it. It has their timers, too.
    pub nested: &'static [&'static About],
    /// How its sandbox differs from its first scenario.
    pub sandbox: Sandbox,
    /// What it assumes in a scenario without `[tolerates]`.
    pub assumptions: Assumptions,
    /// If it is also written as a script, the full name of that script's scenario. *Change a rule* edits that script.
    pub textbook_script: Option<&'static str>,
}

impl About {
    /// An empty description, for the fields that you leave out: `About { name: "token", ..About::PLAIN }`.
    pub const PLAIN: About = About {
        name: "",
        title: words("", ""),
        summary: words("", ""),
        source: "",
        parts: &[Part { name: "node", prefix: "n", usual: 5, least: 1, is_client: false }],
        roles: &[],
        invariants: &[],
        further_promises: &[],
        bugs: &[],
        lines: &[],
        ops: &[],
        measures: &[],
        settles: Span::ZERO,
        liars: None,
        page: "",
        scenarios: &[],
        best_scenarios: &[],
        timers: &[],
        nested: &[],
        sandbox: Sandbox::PLAIN,
        assumptions: Assumptions::NONE,
        textbook_script: None,
    };

    /// The bugs that have words for their rules. *Try to break it* offers these.
    pub fn bugs_with_rules(&self) -> impl Iterator<Item = &'static Bug> {
        self.bugs.iter().filter(|bug| bug.rule.is_some())
    }

    /// Whether one of its bugs has words for its rule.
    pub fn has_rules(&self) -> bool {
        self.bugs_with_rules().next().is_some()
    }

    /// The timers of the nested protocols, and then its own.
    pub fn all_timers(&self) -> impl Iterator<Item = &'static TimerAction> {
        self.nested.iter().flat_map(|nested| nested.timers).chain(self.timers)
    }

    /// What the timer of this name does at a node with this role.
    pub fn timer_action(&self, name: &str, role: Option<&str>) -> Option<&'static TimerAction> {
        self.all_timers().find(|timer| timer.name == name && timer.role.is_none_or(|only| Some(only) == role))
    }

    /// Whether the timer of this name only paces sending.
    pub fn only_paces(&self, timer: &str) -> bool {
        self.timer_action(timer, None).is_some_and(|action| action.only_paces)
    }
}

/// How many liars a protocol tolerates.
#[derive(Clone, Copy, Debug)]
pub struct Liars {
    /// To tolerate f liars, it needs `of * f + 1` nodes of the first part.
    pub of: u16,
    /// The name of the setting that chooses f, if it has one.
    pub setting: &'static str,
}

/// A kind of node, such as a server or a client.
#[derive(Debug)]
pub struct Part {
    /// Its name in scenario files: `server`.
    pub name: &'static str,
    /// The prefix of its nodes' names: `n` for n1, n2...
    pub prefix: &'static str,
    /// How many there are if a scenario does not say.
    pub usual: u16,
    /// The least number of such nodes.
    pub least: u16,
    /// Whether these nodes are clients, which send requests to the others.
    pub is_client: bool,
}

/// A role that a face can show.
#[derive(Debug)]
pub struct Role {
    /// Its name, as in `Face::role`.
    pub name: &'static str,
    /// The word for it.
    pub word: Words,
    /// A letter that stands for it.
    pub letter: &'static str,
}

/// A property that holds after every event.
#[derive(Debug)]
pub struct Invariant {
    /// Its name: `election-safety`.
    pub name: &'static str,
    /// What holds.
    pub statement: Words,
    /// Where it is stated.
    pub source: &'static str,
}

/// A rule that can be broken on purpose.
#[derive(PartialEq, Eq, Debug)]
pub struct Bug {
    /// Its name: `vote-not-durable`.
    pub name: &'static str,
    /// The rule that it switches off, as an instruction to a node. People's own scripts have no words for it.
    pub rule: Option<Words>,
    /// What goes wrong in the code.
    pub what: Words,
    /// The name of the invariant that it violates.
    pub breaks: &'static str,
}

impl Bug {
    /// The rule that it switches off. Without words for that, its name stands for the rule.
    pub fn rule_text(&self) -> Words {
        self.rule.unwrap_or(words(self.name, self.name))
    }
}

/// A line of the pseudo-code.
#[derive(Debug)]
pub struct Line {
    /// The heading that it stands under; the English one is the paper's: `RequestVote RPC: receiver`.
    pub block: Words,
    /// The rule, in our words.
    pub text: Words,
    /// The sentence that narrates it when it runs, or empty. `{node}` is the node, `{from}` the
    /// sender of the message, `{figure}` the headline figure after the event, `{waited}` how long the timer ran.
    pub say: Words,
    /// If several lines ran in one event, the one with the highest weight is narrated.
    pub weight: u8,
}

/// A figure of the whole world that changes as a run goes on, such as how many nodes know a rumour.
#[derive(Clone, Copy, Debug)]
pub struct Measure {
    /// Its name: `informed`.
    pub name: &'static str,
    /// The words for it.
    pub word: Words,
    /// Its unit; empty for a bare number.
    pub unit: Words,
}

/// An operation that a client can invoke, as a form.
#[derive(Debug)]
pub struct OpForm {
    /// The operation's name as it is serialised: `put`. Every operation is a variant with named fields, if only `{}`.
    pub name: &'static str,
    /// The label of its button, in lower case: `send a write`.
    pub word: Words,
    /// Its fields.
    pub fields: &'static [Field],
    /// Whether it administers the cluster, as a change of members does. Such requests are rare.
    pub cluster: bool,
}

/// The names of the answers with which a node refuses a request and does nothing, in every protocol. A lock that is taken, or
/// a failed compare-and-set, is an ordinary answer.
pub const REFUSALS: &[&str] = &["not-leader", "not-here", "refused", "locked"];
/// The name of the answer for a request whose outcome is unknown. It counts as no answer.
pub const UNKNOWN: &str = "timed-out";
/// The name of the answer for an operation that the protocol does not support.
pub const UNSUPPORTED: &str = "unsupported";

/// A field of an operation.
#[derive(Debug)]
pub struct Field {
    /// Its name as it is serialised.
    pub name: &'static str,
    /// Its default value in the form.
    pub sample: &'static str,
    /// Its type.
    pub kind: FieldKind,
}

/// The type of a field of an operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FieldKind {
    /// Any text.
    Text,
    /// A whole number.
    Number,
    /// The name of a node.
    Node,
    /// The names of some nodes.
    Nodes,
}

/// Which bugs are switched on.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Bugs(u32);

impl Bugs {
    /// All rules hold.
    pub const NONE: Bugs = Bugs(0);
    /// With one more bug switched on, given by its number.
    pub fn with(self, number: usize) -> Bugs {
        Bugs(self.0 | 1 << number)
    }
    /// Whether a bug is switched on.
    pub fn on(self, number: usize) -> bool {
        self.0 >> number & 1 == 1
    }
}
