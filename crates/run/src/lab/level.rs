//! A level of a lab: its tests, and the bounds on what they may cost.

use super::aim::Aim;
use crate::model::Scenario;
use crate::program::additions::Additions;
use crate::program::{self, Digest, Options};
use crate::session::Session;
use crate::tree::Tree;
use netsplit_maelstrom::{ServiceKind, Statistics, Workload};
use netsplit_program::Checks;
use netsplit_sim::Ratio;
use netsplit_text::{Bilingual, told};

/// Some tests that differ in their seeds, sizes and aims.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Level {
    /// What it is called.
    pub title: Bilingual,
    /// What it is worth in a grade.
    pub points: u32,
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
    /// The numbers of nodes and clients, which its tests take in turn. At least one.
    pub sizes: Vec<(u32, u32)>,
    /// The tests after the first take these in turn, in place of the nemesis's random faults.
    pub aims: Vec<Aim>,
    /// What is judged beside the workload.
    pub checks: Checks,
    /// The lab's own invariants and requests.
    pub additions: Additions,
    /// The most instructions of all nodes in one test.
    pub instruction_budget: u64,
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

    /// A test's figure. Sets are measured by their stable latency.
    pub fn of(self, statistics: &Statistics, workload: Option<Workload>) -> u64 {
        let is_set = matches!(workload, Some(Workload::Broadcast | Workload::GSet));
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

impl Level {
    /// The first bound that a test exceeds, given its figure for each of [`Cost::ALL`].
    pub fn excess(&self, costs: Costs) -> Option<Bilingual> {
        let (cost, most) = self.bounds.iter().find(|(cost, most)| costs[*cost as usize] > *most)?;
        let (name, figure, most) = (cost.name(), cost.written(costs[*cost as usize]), cost.written(*most));
        Some(told!([name], "{name}: {figure}, and the bound is {most}", "{name}：{figure}，而上限是 {most}"))
    }

    /// The aim of its nth test, and the number of earlier tests with that aim.
    pub fn aim(&self, nth: usize) -> Option<(Aim, usize)> {
        let (all, before) = (self.aims.iter().cycle(), nth.checked_sub(1)?);
        let aim = all.clone().nth(before)?;
        Some((*aim, all.take(before).filter(|it| *it == aim).count()))
    }

    /// The options of its nth test.
    pub fn options_of(&self, nth: usize, seed: u64) -> Options {
        let mut options = self.options.clone();
        (options.seed, (options.test.nodes, options.test.concurrency)) = (seed, self.sizes[nth % self.sizes.len()]);
        if !options.nemesis.is_empty() {
            program::options::wait_for_clients(&mut options.test);
        }
        if self.aim(nth).is_some_and(|(aim, _)| aim.makes_requests()) {
            options.test.requests_until = Some(0);
        }
        options
    }

    /// Its nth test. One with an aim has no faults yet.
    pub(crate) fn scenario(&self, nth: usize, seed: u64, name: &str, digest: Digest) -> Result<Scenario, Bilingual> {
        let mut scenario = program::scenario(name, digest, &self.options_of(nth, seed))?;
        if self.aim(nth).is_some() {
            scenario.timeline.clear();
        }
        (scenario.link.loss, scenario.link.duplicate) = (self.loss, self.duplicate);
        let count = |service: ServiceKind| (service.name().to_owned(), self.services.contains(&service).into());
        scenario.nodes.extend(ServiceKind::ALL.map(count));
        scenario.config.insert("instruction-budget".to_owned(), Tree::Int(self.instruction_budget.cast_signed()));
        self.additions.add_to(&mut scenario);
        Ok(program::options::with_checks(scenario, self.checks))
    }
}
