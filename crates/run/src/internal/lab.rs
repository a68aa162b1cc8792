//! A lab as data: a task, a first version in JavaScript, and levels of tests that any program can take (docs/labs.md).
//!
//! A scenario holds its JavaScript and names its lab in settings of the protocol. So links, finds and shrunk runs keep
//! both without another format. The source decides, and the program's digest is computed from it. The library travels
//! in the link too, so a later library changes no stored run.

use crate::model::{Prose, Scenario};
use crate::program::{self, Digest, Options, held};
use crate::session::Session;
use crate::tree::Tree;
use netsplit_maelstrom::{ServiceKind, Statistics, Test, Workload};
use netsplit_program::internal::javascript::bundle;
use netsplit_sim::{Ratio, Span};
use netsplit_text::{Bilingual, told};

/// What the addresses of the site's labs begin with.
pub const PREFIX: &str = "lab/";
/// The site's labs, in their order.
pub const NAMES: [&str; 10] = [
    "echo",
    "unique-ids",
    "broadcast",
    "partitions",
    "few-messages",
    "counter",
    "log",
    "transactions",
    "election",
    "raft",
];
/// The main file of every node that is written in a lab.
pub const MAIN: &str = "node.mjs";

const SETTING: &str = "lab";

/// Where a scenario's lab is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Origin<'s> {
    /// At an address of the page, such as `lab/echo` or `file/week3/mine.toml`.
    Address(&'s str),
    /// In the scenario: this is its file.
    Text(&'s str),
}

/// The lab that a scenario belongs to.
pub fn origin(scenario: &Scenario) -> Option<Origin<'_>> {
    held::text(scenario, SETTING)
        .map(|text| if text.contains('\n') { Origin::Text(text) } else { Origin::Address(text) })
}

/// The path in the site of the lab at an address, if that is one of the site's own.
pub fn path_in_site(address: &str) -> Option<String> {
    address.strip_prefix(PREFIX).filter(|name| NAMES.contains(name)).map(|name| format!("labs/{name}.toml"))
}

/// A lab. Its Chinese is the English where nobody has translated it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LabFile {
    /// The file's text.
    pub written: String,
    /// Where the page finds it. Without one, its scenarios hold the whole file.
    pub address: Option<String>,
    /// What it is called.
    pub title: Bilingual,
    /// A sentence for lists.
    pub about: Bilingual,
    /// The task, as Markdown.
    pub text: Bilingual,
    /// A sequence diagram; may be empty.
    pub picture: Bilingual<Vec<Stroke>>,
    /// Markdown, from a nudge to nearly the code.
    pub hints: Vec<Bilingual>,
    /// The code that students begin with.
    pub first_version: String,
    /// The name of the file of the lab before it, without `.toml`.
    pub after: Option<String>,
    /// At least one.
    pub levels: Vec<Level>,
}

/// A line of a sequence diagram.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Stroke {
    /// The sender, or the participant that a note is about.
    pub from: String,
    /// The receiver; nothing for a note.
    pub to: Option<String>,
    /// Whether the message does not arrive.
    pub is_lost: bool,
    /// The message or the note.
    pub label: String,
}

/// Some tests that differ only in their seeds.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Level {
    /// What it is called.
    pub title: Bilingual,
    /// The number of its tests.
    pub runs: usize,
    /// The options that `netsplit test` has, too.
    pub options: Options,
    /// The share of messages between nodes that are lost.
    pub loss: Ratio,
    /// The share that arrive twice.
    pub duplicate: Ratio,
    /// The services that nodes may use.
    pub services: Vec<ServiceKind>,
    /// How long an election may take, if elections are judged.
    pub elects_within: Option<Span>,
    /// The most that a test may cost.
    pub bounds: Vec<(Cost, u64)>,
}

/// A test's figure for each of [`Cost::ALL`].
pub type Costs = [u64; 3];

/// The costs of a program's test, as far as it is recorded.
pub fn costs(session: &dyn Session) -> Option<Costs> {
    let (summary, test) = program::report(session).zip(program::test_of(session.scenario()))?;
    Some(Cost::ALL.map(|cost| cost.of(&summary.statistics, test.workload)))
}

/// A figure of a test that a level can bound.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cost {
    /// Messages between servers for each operation, in hundredths.
    Messages,
    /// In microseconds.
    MedianLatency,
    /// In microseconds.
    MaximumLatency,
}

impl Cost {
    /// All of them, each at the index of its number.
    pub const ALL: [Cost; 3] = [Cost::Messages, Cost::MedianLatency, Cost::MaximumLatency];

    /// Sets are measured by their stable latency.
    fn of(self, statistics: &Statistics, workload: Workload) -> u64 {
        let is_set = matches!(workload, Workload::Broadcast | Workload::GSet);
        let latency = if is_set { statistics.stable_latency } else { statistics.latency };
        match self {
            Cost::Messages => statistics.messages_per_operation().map_or(0, |(_, servers)| servers),
            Cost::MedianLatency => latency.map_or(0, |it| it.median),
            Cost::MaximumLatency => latency.map_or(0, |it| it.max),
        }
    }

    /// What it is called.
    pub fn name(self) -> Bilingual {
        match self {
            Cost::Messages => told!("messages per operation", "每个操作的消息数"),
            Cost::MedianLatency => told!("median latency", "延迟中位数"),
            Cost::MaximumLatency => told!("maximum latency", "最大延迟"),
        }
    }

    /// A figure with its unit. It is rounded up, so that one above its bound never reads like the bound.
    pub fn written(self, figure: u64) -> String {
        match (self, figure.div_ceil(10)) {
            (Cost::Messages, tenths) if tenths % 10 == 0 => (tenths / 10).to_string(),
            (Cost::Messages, tenths) => format!("{}.{}", tenths / 10, tenths % 10),
            _ => format!("{} ms", figure.div_ceil(1_000)),
        }
    }
}

impl LabFile {
    /// The address of the lab before it.
    pub fn address_before(&self) -> Option<String> {
        let (folder, file) = self.address.as_ref()?.rsplit_once('/')?;
        Some(format!("{folder}/{}{}", self.after.as_ref()?, if file.ends_with(".toml") { ".toml" } else { "" }))
    }

    /// The number of a level's first test. Tests are counted from 0 through all levels.
    pub fn first_test(&self, level: usize) -> usize {
        self.levels.iter().take(level).map(|level| level.runs).sum()
    }

    /// The level of a test.
    pub fn level_of(&self, test: usize) -> &Level {
        &self.levels[(1..self.levels.len()).take_while(|level| self.first_test(*level) <= test).count()]
    }

    /// The level that a run is a test of, by its seed. Nothing if it has other requests, as a shrunk run has.
    pub fn level_of_run(&self, scenario: &Scenario) -> Option<&Level> {
        let level = self.level_of(usize::try_from(scenario.seed.checked_sub(1)?).ok()?);
        let shape = |test: &Test| (test.workload, test.nodes, test.time_limit, test.period);
        (shape(&program::test_of(scenario)?) == shape(&level.options.test)).then_some(level)
    }

    /// A test of a program that was added.
    ///
    /// # Errors
    /// The level's options are impossible.
    pub fn test(&self, test: usize, name: &str, digest: Digest) -> Result<Scenario, Bilingual> {
        let scenario = self.level_of(test).scenario(test as u64 + 1, name, digest)?;
        let mut scenario = self.with_prose(scenario);
        // Its line break tells a file from an address.
        let origin = self.address.clone().unwrap_or_else(|| format!("{}\n", self.written.trim_end()));
        scenario.config.insert(SETTING.to_owned(), Tree::Text(origin));
        Ok(scenario)
    }

    /// A test of this text as the node's main file. Its program is added.
    ///
    /// # Errors
    /// As for [`LabFile::test`] and [`held::with_source`].
    pub fn test_of_source(&self, test: usize, source: &str) -> Result<Scenario, Bilingual> {
        let empty = bundle(MAIN, String::new(), |_| None)?;
        held::with_source(&self.test(test, MAIN, Digest::of(&empty))?, source)
    }

    /// The same scenario under the lab's title.
    #[must_use]
    pub fn with_prose(&self, scenario: Scenario) -> Scenario {
        let prose = |title: &String, about: &String| Prose { title: title.clone(), watch: about.clone() };
        let prose_zh = Some(prose(&self.title.zh, &self.about.zh));
        Scenario { prose: prose(&self.title.en, &self.about.en), prose_zh, ..scenario }
    }
}

impl Level {
    /// The first bound that a test exceeds, given its figure for each of [`Cost::ALL`].
    pub fn excess(&self, costs: Costs) -> Option<Bilingual> {
        let (cost, most) = self.bounds.iter().find(|(cost, most)| costs[*cost as usize] > *most)?;
        let (name, figure, most) = (cost.name(), cost.written(costs[*cost as usize]), cost.written(*most));
        Some(told!([name], "{name}: {figure}, and the bound is {most}", "{name}：{figure}，而上限是 {most}"))
    }

    /// One of its tests.
    pub(crate) fn scenario(&self, seed: u64, name: &str, digest: Digest) -> Result<Scenario, Bilingual> {
        let mut options = self.options.clone();
        options.seed = seed;
        let mut scenario = program::scenario(name, digest, &options)?;
        (scenario.link.loss, scenario.link.duplicate) = (self.loss, self.duplicate);
        let count = |service: ServiceKind| (service.name().to_owned(), self.services.contains(&service).into());
        scenario.nodes.extend(ServiceKind::ALL.map(count));
        let within = self.elects_within.map(|within| ("elects-within".to_owned(), Tree::Text(within.exact())));
        scenario.config.extend(within);
        Ok(scenario)
    }
}
