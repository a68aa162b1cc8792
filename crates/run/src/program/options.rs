//! Turns Maelstrom's options into a scenario. The command and the page both do it here, so their runs are the same.

use super::nemesis::{self, Nemesis};
use super::requests::usual_faults;
use super::{held, kills};
use crate::check::check;
use crate::fault_budget::FaultKind;
use crate::model::{Code, Program};
use crate::model::{Prose, Scenario};
use crate::program_test::{end, test_of};
use crate::tolerance::Tolerance;
use crate::tree::Tree;
use netsplit_maelstrom::{Op, ServiceKind, Test, Workload, workload_name};
use netsplit_program::{CLIENT, Checks, Config, Digest, NODE, PROGRAM, program_bytes};
use netsplit_sim::{Bilingual, Intervention, Latency, Link, Localise, NodeId, Planned, Span, Target, told};
use serde_json::Value;

/// A test is watched at this pace: it is long, and little happens in a moment of it.
pub(crate) const PACE: Span = Span::millis(300);

/// The options of a test.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Options {
    /// The workload and its settings. Its latency is the network's mean.
    pub test: Test,
    /// How latencies are distributed around their mean.
    pub latency_dist: LatencyDist,
    /// The kinds of faults.
    pub nemesis: Vec<Nemesis>,
    /// The mean time from a fault to its repair, and from there to the next fault, in microseconds.
    pub nemesis_interval: u64,
    /// Decides every draw.
    pub seed: u64,
    /// The most instructions that a simulated node may run without waiting.
    pub instruction_limit: u64,
    /// Whether the kills of a simulated test are power cuts, which lose what was not synced.
    pub power_cuts: bool,
    /// Whether a kill that interrupts a handler may fall between emptying a file and writing it.
    pub splits_writes: bool,
}

/// A distribution of latencies.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LatencyDist {
    /// Always the mean.
    Constant,
    /// From zero to twice the mean.
    Uniform,
    /// Exponential.
    Exponential,
}

impl LatencyDist {
    /// All of them.
    pub const ALL: [LatencyDist; 3] = [LatencyDist::Constant, LatencyDist::Uniform, LatencyDist::Exponential];

    /// Its name as an option.
    pub fn name(self) -> &'static str {
        ["constant", "uniform", "exponential"][self as usize]
    }
    /// The one with that name.
    pub fn named(name: &str) -> Option<LatencyDist> {
        LatencyDist::ALL.into_iter().find(|it| it.name() == name)
    }
}

impl Options {
    /// A test without faults, with Maelstrom's defaults and seed 1.
    pub fn new(test: Test) -> Options {
        let (latency_dist, instruction_limit) = (LatencyDist::Constant, Config::default().instruction_limit);
        Options {
            test,
            latency_dist,
            nemesis: Vec::new(),
            nemesis_interval: 10_000_000,
            seed: 1,
            instruction_limit,
            power_cuts: false,
            splits_writes: true,
        }
    }

    /// The test, with the times at which the nemesis repairs its faults.
    pub fn test_with_repairs(&self) -> Test {
        let mut test = self.test.clone();
        test.repairs
            .extend(faults(self).iter().filter(|it| nemesis::is_repair(&it.what)).map(|it| it.when.at.0 / 1_000));
        test.repairs.dedup();
        test
    }

    /// The network's latency. A mean of zero stands for that of one machine: if no time passed at all, requests would
    /// never overlap, and a node that polls would stop the clock.
    pub fn latency(&self) -> Latency {
        let mean = Span(self.test.latency.saturating_mul(1_000));
        match self.latency_dist {
            _ if mean == Span::ZERO => Latency::Uniform(Span::micros(200), Span::micros(800)),
            LatencyDist::Constant => Latency::Constant(mean),
            LatencyDist::Uniform => Latency::Uniform(Span::ZERO, mean + mean),
            LatencyDist::Exponential => Latency::Exponential(Span::ZERO, mean),
        }
    }
}

/// The scenario of a test. [Add](netsplit_program::add_program) the program first.
///
/// # Errors
/// An option is out of bounds.
pub fn scenario(name: &str, digest: Digest, options: &Options) -> Result<Scenario, Bilingual> {
    options.test.check()?;
    let mut test = options.test_with_repairs();
    // Only a kill loses a client's request.
    if options.nemesis.contains(&Nemesis::Kill) {
        wait_for_clients(&mut test);
    }
    let test = &test;
    let (nodes, clients) = (test.nodes as u16, test.concurrency as u16);
    let (file, workload): (String, _) = (name.chars().take(60).collect(), workload_name(test.workload));
    let watch = told!(
        "Clients send the requests of {workload} to the nodes. The verdict comes when the test is over.",
        "客户端向各节点发送 {workload} 的请求。测试结束时给出结论。"
    );
    let (title, watch) = match test.workload.is_none() {
        true => (
            told!("{file}", "{file}"),
            told!(
                "The test has no workload. Its invariants are checked after every event.",
                "该测试没有工作负载。每个事件之后都会检查不变式。"
            ),
        ),
        false => (told!("{file}: {workload}", "{file}：{workload}"), watch),
    };
    let mut program = Program { name: name.to_owned(), digest: Some(digest), ..Program::default() };
    held::hold(&mut program, digest);
    let mut scenario = Scenario {
        code: Code::Program(program),
        prose: Prose { title: title.en, watch: watch.en },
        prose_zh: Some(Prose { title: title.zh, watch: watch.zh }),
        seed: options.seed,
        pace: PACE,
        nodes: [(NODE.to_owned(), nodes), (CLIENT.to_owned(), clients)].into(),
        link: Link { latency: options.latency(), fifo: test.latency == 0, ..Link::default() },
        timeline: faults(options),
        ..Scenario::new(PROGRAM)
    };
    let unused = ServiceKind::ALL.into_iter().filter(|service| !may_use(digest, test.workload, *service));
    scenario.nodes.extend(unused.map(|service| (service.name().to_owned(), 0)));
    let mut config = Config::of(test);
    // A scenario has no larger numbers. This one is refused below.
    config.instruction_limit = options.instruction_limit.min(i64::MAX.cast_unsigned());
    let usual = serde_json::to_value(Config::default()).unwrap_or_default();
    if let Ok(Value::Object(settings)) = serde_json::to_value(config) {
        let differing = settings.into_iter().filter(|(key, value)| key == "workload" || usual[key] != *value);
        scenario.config.extend(differing.filter_map(|(key, value)| Some((key, Tree::try_from(value).ok()?))));
    }
    if options.power_cuts {
        scenario.config.insert(kills::POWER_CUTS.to_owned(), Tree::Bool(true));
    }
    let falls = match (test.thorough, options.splits_writes) {
        (false, _) => kills::Kills::BetweenHandlers,
        (true, false) => kills::Kills::BetweenEffects,
        (true, true) => kills::Kills::Anywhere,
    };
    scenario = kills::with_crash_modes(scenario, falls);
    scenario.until = end(&scenario).unwrap_or(scenario.until);
    let asked = [(Nemesis::Kill, FaultKind::Crash), (Nemesis::Pause, FaultKind::Pause)];
    let asked = asked.into_iter().filter(|(nemesis, _)| options.nemesis.contains(nemesis));
    let tolerated = asked.fold(usual_faults(), |budget, (_, kind)| budget.with(kind, None));
    if tolerated != usual_faults() {
        scenario = scenario.with_tolerance(&Tolerance { faults: Some(tolerated), ..Tolerance::default() });
    }
    for planned in &mut scenario.timeline {
        // The majority stays unnamed, with the services, and is not said to be cut off.
        if let Intervention::Partition(groups) = &mut planned.what {
            groups.truncate(1);
        }
    }
    let scenario = with_clients_beside_nodes(scenario);
    check(&scenario).map_err(|error| error.problem.localise())?;
    Ok(scenario)
}

/// A simulated client skips a final read while it still waits for a node that a fault had struck. The recovery gets longer
/// here, and not in the schedule, so that stored runs stay as they are.
pub(crate) fn wait_for_clients(test: &mut Test) {
    use Workload::{Broadcast, GCounter, GSet, Kafka, PnCounter};
    if matches!(test.workload, Some(Broadcast | GSet | GCounter | PnCounter | Kafka)) {
        test.recovery = test.recovery.max(test.timeout(&Op::Read));
    }
}

/// The same test with these checks. Those that are not given stay as they are.
#[must_use]
pub fn with_checks(mut scenario: Scenario, checks: Checks) -> Scenario {
    let settings = [
        ("rules", checks.rules.map(|it| it.name().to_owned())),
        ("elects-within", checks.elects_within.map(Span::exact)),
        ("serves-within", checks.serves_within.map(Span::exact)),
    ];
    scenario.config.extend(settings.into_iter().filter_map(|(key, text)| Some((key.to_owned(), Tree::Text(text?)))));
    scenario
}

/// Whether a scenario gets a service. Idle services crowd the picture, so the workloads that need none have only those
/// whose names occur in the program. If a node writes to another one, `netsplit test` starts again with all.
fn may_use(digest: Digest, workload: Option<Workload>, service: ServiceKind) -> bool {
    let name = service.name().as_bytes();
    let mentions = |bytes: &[u8]| bytes.windows(name.len()).any(|part| part[0] == name[0] && part == name);
    !matches!(workload, None | Some(Workload::Echo | Workload::Broadcast | Workload::GSet))
        || program_bytes(digest).is_none_or(|bytes| mentions(&bytes))
}

/// The same scenario with each client on its node's side of every partition. That changes only the picture, because no
/// partition keeps a client from its node.
#[must_use]
pub fn with_clients_beside_nodes(mut scenario: Scenario) -> Scenario {
    let Some(test) = test_of(&scenario) else { return scenario };
    let target = |number: u32| Target::Node(NodeId(number as u16));
    for planned in &mut scenario.timeline {
        let Intervention::Partition(groups) = &mut planned.what else { continue };
        for group in groups {
            group.retain(|it| !matches!(it, Target::Node(node) if u32::from(node.0) >= test.nodes));
            let is_here = |client: &u32| group.contains(&target(test.node_of(*client)));
            let clients: Vec<u32> = (0..test.concurrency).filter(is_here).collect();
            group.extend(clients.into_iter().map(|client| target(test.nodes + client)));
        }
    }
    scenario
}

/// The faults of the nemesis, in the order of time. The first comes early, and all are repaired by the time limit.
pub fn faults(options: &Options) -> Vec<Planned<Tree>> {
    nemesis::plan(&options.nemesis, &options.test, options.nemesis_interval, options.seed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn after_kills_the_final_reads_wait_for_the_timeouts_of_clients() {
        let mut test = Test::new(Workload::GCounter);
        (test.time_limit, test.recovery) = (3_000_000, 1_000_000);
        let last_request = |nemesis| {
            let options = Options { nemesis: vec![nemesis], ..Options::new(test.clone()) };
            test_of(&scenario("a.wasm", Digest::of(&[]), &options).unwrap()).unwrap().last_request()
        };
        assert_eq!([Nemesis::Partition, Nemesis::Kill].map(last_request), [4_000_000, 8_000_000]);
    }
}
