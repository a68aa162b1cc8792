//! The scenario model: the parsed contents of a scenario file or a link.

pub(crate) mod annotations;
mod code;
mod given_start;

pub(crate) use code::LabReference;
pub use code::{Code, Files, Program};
pub(crate) use given_start::GivenStart;

use crate::catalogue::{self, SCRIPT};
use crate::sites::SitePlan;
use crate::tolerance::Tolerance;
use crate::tree::Tree;
use annotations::Annotations;
use netsplit_histories::verdict::Level;
use netsplit_protocols::About;
use netsplit_protocols::picture::PictureKind;
use netsplit_sim::{Link, Moment, NodeId, PlanPart, Planned, Span, Target, Time, Timing, Topology};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// A run before it runs.
///
/// The tolerance, the sites and the start hold nodes by name, which stays the same when another part grows.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Scenario {
    /// Its name in the gallery, `raft/leader-crash`; empty if it is not from there.
    pub name: String,
    /// What people read.
    pub prose: Prose,
    /// The same in Simplified Chinese; the page falls back to `prose`.
    pub prose_zh: Option<Prose>,
    /// The protocol's name in the catalogue.
    pub protocol: String,
    /// The script or the program, if the protocol is somebody's own.
    pub code: Code,
    /// Decides every draw.
    pub seed: u64,
    /// When the run ends; a page can play on.
    pub until: Time,
    /// How much simulated time passes in a second of watching, at normal speed.
    pub pace: Span,
    /// The picture that it opens on, if that is not the protocol's usual one.
    pub picture: Option<PictureKind>,
    /// What it says besides its run, if it is a drawn diagram.
    pub drawing: Annotations,
    /// How many nodes play each part; parts that are not named have their usual number.
    pub nodes: BTreeMap<String, u16>,
    /// The protocol's own settings, those that differ from its defaults.
    pub config: BTreeMap<String, Tree>,
    /// The state that the nodes start from.
    pub start: GivenStart,
    /// The bugs that are switched on.
    pub bugs: Vec<String>,
    /// Who has a link to whom.
    pub topology: Topology,
    /// How links behave.
    pub link: Link,
    /// What is promised about time.
    pub timing: Timing,
    /// Links that behave otherwise, by direction.
    pub special: Vec<(NodeId, NodeId, Link)>,
    /// Which nodes are at which site. [`Scenario::site_plan`] gives it by the nodes' numbers.
    pub sites: SitePlan<String>,
    /// How long every disk takes to make a write durable...
    pub disk: Span,
    /// ...and whether it says so before it is.
    pub disk_lies: bool,
    /// The faults that the protocol is meant to survive. [`Scenario::tolerates`] gives it by the nodes' numbers.
    pub tolerance: Tolerance<Vec<String>>,
    /// What happens at which moment.
    pub timeline: Vec<Planned<Tree>>,
    /// Client operations that are generated.
    pub workload: Vec<Workload>,
    /// What the run must show.
    pub expect: Vec<Expectation>,
}

impl Scenario {
    /// A protocol on its own, as it usually is: no faults, no clients' operations, nothing expected.
    pub fn new(protocol: &str) -> Scenario {
        Scenario {
            name: String::new(),
            prose: Prose::default(),
            prose_zh: None,
            protocol: protocol.to_owned(),
            code: Code::blank(protocol),
            seed: 1,
            until: Time::ZERO + Span::secs(3),
            pace: Span::millis(50),
            picture: None,
            drawing: Annotations::default(),
            nodes: BTreeMap::new(),
            config: BTreeMap::new(),
            start: GivenStart::default(),
            bugs: Vec::new(),
            topology: Topology::default(),
            link: Link::default(),
            timing: Timing::default(),
            special: Vec::new(),
            sites: SitePlan::default(),
            disk: Span::ZERO,
            disk_lies: false,
            tolerance: Tolerance::default(),
            timeline: Vec::new(),
            workload: Vec::new(),
            expect: Vec::new(),
        }
    }

    /// The script that the nodes run, if somebody has written the protocol.
    pub fn script(&self) -> Option<&str> {
        if let Code::Script { text, .. } = &self.code { text.as_deref() } else { None }
    }
    /// The script that judges the other one, if this is an exercise.
    pub fn exam(&self) -> Option<&str> {
        if let Code::Script { exam, .. } = &self.code { exam.as_deref() } else { None }
    }
    /// The program that the nodes run, if this is a program's test.
    pub(crate) fn program(&self) -> Option<&Program> {
        if let Code::Program(program) = &self.code { Some(program) } else { None }
    }
    /// The same for another script. A scenario of another protocol cannot be opened with one.
    #[must_use]
    pub fn with_script(mut self, script: &str) -> Scenario {
        match &mut self.code {
            Code::Script { text, .. } => *text = Some(script.to_owned()),
            // The protocol refuses it, as it does any unknown setting.
            Code::BuiltIn | Code::Program(_) => drop(self.config.insert(SCRIPT.into(), Tree::Text(script.into()))),
        }
        self
    }
    /// The same with another exam, or with none. Only a script has one.
    #[must_use]
    pub fn with_exam(mut self, other: Option<String>) -> Scenario {
        if let Code::Script { exam, .. } = &mut self.code {
            *exam = other;
        }
        self
    }

    /// The description of its protocol. A script has its own kinds of nodes, unless it has a mistake.
    pub(crate) fn about(&self) -> Option<&'static About> {
        catalogue::about_with(&self.protocol, self.script())
    }

    /// What its protocol reads as its `Config`: the settings, and what it needs of the code.
    pub(crate) fn protocol_config(&self) -> Value {
        let mut config = Value::from(Tree::Map(self.config.clone()));
        match &self.code {
            Code::BuiltIn => {}
            Code::Script { text, exam } => {
                for (key, script) in [("script", text), ("exam", exam)] {
                    if let Some(script) = script {
                        config[key] = json!(script);
                    }
                }
            }
            Code::Program(Program { name, digest, source: _, imports: _, files, lab }) => {
                if !name.is_empty() {
                    config["program"] = json!(name);
                }
                if digest.is_some() {
                    config["digest"] = json!(digest);
                }
                config["files"] = json!(files.by_path);
                config["lab"] = json!(lab.is_some());
            }
        }
        config
    }

    /// The same with the code, settings, start, sites, tolerance, picture and drawing of another scenario of its protocol.
    #[must_use]
    pub fn configured_like(self, other: &Scenario) -> Scenario {
        Scenario {
            code: other.code.clone(),
            picture: other.picture,
            drawing: other.drawing.clone(),
            config: other.config.clone(),
            start: other.start.clone(),
            sites: other.sites.clone(),
            tolerance: other.tolerance.clone(),
            ..self
        }
    }

    /// Whether [`Scenario::configured_like`] would change nothing.
    pub fn is_configured_like(&self, other: &Scenario) -> bool {
        (&self.code, &self.config, &self.start) == (&other.code, &other.config, &other.start)
            && (&self.sites, &self.tolerance) == (&other.sites, &other.tolerance)
            && (self.picture, &self.drawing) == (other.picture, &other.drawing)
    }

    /// The same with what people did in it as part of its timeline. It goes on until all of that has happened.
    #[must_use]
    pub fn with_deeds(mut self, deeds: &[Planned<Tree>]) -> Scenario {
        let last = deeds.iter().map(|planned| planned.when.at).max();
        self.until = self.until.max(last.unwrap_or_default());
        for deed in deeds {
            if let Some(part) = PlanPart::cancelled_by(&deed.what) {
                self.cancel(part, deed.when);
            }
        }
        self.timeline.extend(deeds.iter().filter(|deed| PlanPart::cancelled_by(&deed.what).is_none()).cloned());
        self
    }

    /// Removes what a part of the plan has after a moment.
    fn cancel(&mut self, part: PlanPart, after: Moment) {
        self.timeline.retain(|planned| planned.when <= after || PlanPart::of(&planned.what) != part);
        if part == PlanPart::Requests {
            for workload in &mut self.workload {
                workload.until = workload.until.min(after.at + Span::nanos(1)).max(workload.from);
            }
            // A workload's place keys its draws, so only the last ones can go.
            while self.workload.pop_if(|workload| workload.until == workload.from).is_some() {}
        }
        // They were about the plan. A promise of consistency holds for every run.
        self.expect.retain(|expected| matches!(expected, Expectation::Consistent(_, true)));
    }
}

/// What people read about a scenario.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Prose {
    /// Its title.
    pub title: String,
    /// What to watch for, in a sentence or two.
    pub watch: String,
}

/// A stream of client operations: at a steady rate (an open loop), or each after the answer to the one before (a closed
/// loop).
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Workload {
    /// Who asks.
    pub at: Target,
    /// The first operation.
    pub from: Time,
    /// No operation from then on.
    pub until: Time,
    /// The time between two; in a closed loop, from an answer to the next question.
    pub every: Span,
    /// In a closed loop, how long to wait for an answer; nothing in an open loop, where nobody waits.
    pub patience: Option<Span>,
    /// The operations, one drawn for each turn. In their texts `{n}` becomes the turn's number, `{k}` a key of
    /// `keys`, `{last}` the latest turn before whose text had `{n}` and the same key, and `{node}` the name of some node.
    /// A value that is `{nodes}` becomes a list of some nodes.
    pub ops: Vec<Tree>,
    /// How many keys there are to draw from.
    pub keys: u32,
    /// How unevenly they are drawn: twice the exponent of Zipf's law, by which the i-th key is drawn in proportion to
    /// `1 / i^exponent`; 0 for all alike.
    pub skew: u32,
}

/// How many entries from the first on are the same at even steps, and how long a step is.
pub(crate) fn repeats(timeline: &[Planned<Tree>]) -> (Span, usize) {
    let [first, second, ..] = timeline else { return (Span::ZERO, 1) };
    let every = second.when.at.since(first.when.at);
    let even = |pair: &[Planned<Tree>]| {
        let [a, b] = pair else { return false };
        a.what == b.what && a.when.after == b.when.after && b.when.at == a.when.at + every
    };
    if every == Span::ZERO {
        return (Span::ZERO, 1);
    }
    (every, 1 + timeline.windows(2).take_while(|pair| even(pair)).count())
}

/// Something the run must show.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Expectation {
    /// The invariant is violated by the end: the scenario shows what a bug does.
    Violated(String),
    /// So many nodes show a role at a moment.
    Roles {
        /// The role.
        role: String,
        /// The moment.
        at: Time,
        /// At least so many...
        least: u16,
        /// ...and at most so many.
        most: u16,
    },
    /// At least so many client operations are answered by the end.
    Answered(u32),
    /// Whether a consistency model explains what the clients saw by the end.
    Consistent(Level, bool),
}
