//! Compares exhaustive exploration with the `stateright` crate, on the same processes, requests and limits.

use netsplit_peers::model::{self, Cluster, Role, role};
use netsplit_search::space::{Bounds, Explored, shared};
use netsplit_protocols::{Bugs, Cast, Entry, paxos, raft, shared::kv, two_phase_commit as commit};
use netsplit_run::{Scenario, Tree};
use netsplit_sim::{Intervention, Moment, NodeId, Planned, Protocol};
use std::sync::Arc;
use std::time::Instant;

/// A protocol, how many nodes play each of its parts, what clients ask of whom, and how many timeouts and crashes there are.
struct Subject<P: Protocol> {
    parts: &'static [u16],
    requests: Vec<(u16, P::Op)>,
    timeouts: u8,
    crashes: u8,
}

fn put(value: &str) -> kv::Op {
    kv::Op::Put { key: "x".into(), value: value.into() }
}

fn main() {
    println!("Every state within limits, thousand states a second");
    println!("{:52} threads  stateright  netsplit  ratio  bytes a state", "");
    let write = |value: &str| commit::Op::Commit { key: "x".into(), value: value.into() };
    let propose = |value: &str| paxos::Op::Propose { value: value.into() };
    compare(&Subject { parts: &[1, 3], requests: vec![(0, write("1"))], timeouts: 2, crashes: 2 }, |cast| {
        let participants = cast.playing(1);
        let settings = Arc::new(commit::Settings { config: Default::default(), bugs: Bugs::NONE, participants });
        let role = |part: &usize| match part {
            0 => role::<_, commit::Coordinator>(&settings),
            _ => role::<_, commit::Participant>(&settings),
        };
        cast.parts.iter().map(role).collect()
    });
    compare(&Subject { parts: &[3], requests: vec![(0, propose("a"))], timeouts: 1, crashes: 0 }, |cast| {
        let settings = paxos::Settings::new(&Default::default(), Bugs::NONE, cast).expect("the usual settings");
        let settings = Arc::new(settings);
        cast.parts.iter().map(|_| role::<_, paxos::Server>(&settings)).collect()
    });
    compare(&Subject { parts: &[3, 0], requests: vec![(0, put("1").into())], timeouts: 2, crashes: 0 }, |cast| {
        let settings = raft::Settings::new(&Default::default(), Bugs::NONE, cast).expect("the usual settings");
        let settings = Arc::new(settings);
        cast.parts.iter().map(|_| role::<_, raft::Server>(&settings)).collect()
    });
    figure_8();
}

/// The shortest way to Figure 8 of the Raft paper from the first state of three servers, and the same limits with the rule that
/// forbids it.
fn figure_8() {
    println!("Figure 8 of the Raft paper, with 2 threads");
    for bug in [Some("commit-older-terms"), None] {
        let mut scenario = scenario::<raft::Raft>(&[3, 0]);
        scenario.bugs.extend(bug.map(str::to_owned));
        let asks = asks::<raft::Raft>(&[(NodeId(0), put("1").into()), (NodeId(1), put("2").into())]);
        let bounds =
            Bounds { requests: 2, timeouts: 4, crashes: 0, depth: 19, memory: 8 << 30, judging: true, reduced: true };
        let (seconds, explored) = timed(|| {
            shared::explore(&scenario, &asks, bounds, 2, &mut |_| false)
                .expect("it can be played")
                .expect("it has invariants")
        });
        assert_eq!(explored.scenario.is_some(), bug.is_some(), "only the rule prevents it");
        let bytes = explored.memory as f64 / explored.states as f64;
        println!("{seconds:.1} s, {bytes:.1} bytes a state: {}", explored.statement());
    }
}

/// Both go through the same states, by one thread and by two.
fn compare<P: Entry + Send + Sync>(subject: &Subject<P>, processes: impl Fn(&Cast) -> Vec<Arc<dyn Role<P>>>)
where
    P::Op: Send + Sync,
    P::Msg: Send + Sync,
    P::Timer: Send + Sync,
{
    let Subject { parts, requests, timeouts, crashes } = subject;
    let requests: Vec<_> = requests.iter().map(|(node, op)| (NodeId(*node), op.clone())).collect();
    let (timeouts, crashes) = (*timeouts, *crashes);
    let bounds = Bounds {
        requests: requests.len() as u8,
        timeouts,
        crashes,
        depth: u32::MAX,
        memory: 8 << 30,
        judging: false,
        reduced: false,
    };
    let all = parts.iter().enumerate().flat_map(|(part, count)| vec![part; usize::from(*count)]);
    let cast = Cast { parts: all.collect() };
    let up_to = |count: u8, what: &str| format!("{count} {what}{}", if count == 1 { "" } else { "s" });
    let limits = [up_to(bounds.requests, "request"), up_to(timeouts, "timeout"), up_to(crashes, "restart")].join(", ");
    println!("{} with {} nodes, {limits}", P::ABOUT.name, cast.parts.len());
    for threads in [1, 2] {
        let (ours, explored) = timed(|| explore::<P>(parts, &requests, bounds, threads));
        let cluster = Cluster { processes: processes(&cast), requests: requests.clone(), bounds };
        let (theirs, states) = timed(|| model::explore(cluster, threads));
        assert_eq!(explored.states, states, "both find the same states");
        let speed = |seconds: f64| states as f64 / seconds / 1e3;
        println!(
            "{:>45} states {threads:>7}  {:>10.0}  {:>8.0}  {:>5.1}  {:>13.1}",
            states,
            speed(theirs),
            speed(ours),
            theirs / ours,
            explored.memory as f64 / states as f64
        );
    }
}

fn explore<P: Entry>(parts: &[u16], requests: &[(NodeId, P::Op)], bounds: Bounds, threads: usize) -> Explored {
    let (scenario, asks) = (scenario::<P>(parts), asks::<P>(requests));
    shared::explore(&scenario, &asks, bounds, threads, &mut |_| false)
        .expect("it can be played")
        .expect("it has invariants")
}

fn scenario<P: Entry>(parts: &[u16]) -> Scenario {
    let mut scenario = Scenario::new(P::ABOUT.name);
    scenario.nodes = P::ABOUT.parts.iter().zip(parts).map(|(part, count)| (part.name.to_owned(), *count)).collect();
    scenario
}

fn asks<P: Entry>(requests: &[(NodeId, P::Op)]) -> Vec<Planned<Tree>> {
    let ask = |(node, op): &(NodeId, P::Op)| {
        let op = serde_json::to_value(op).ok().and_then(|op| Tree::try_from(op).ok()).expect("an operation");
        Planned { when: Moment::default(), what: Intervention::Invoke((*node).into(), op) }
    };
    requests.iter().map(ask).collect()
}

fn timed<T>(work: impl FnOnce() -> T) -> (f64, T) {
    let start = Instant::now();
    let done = work();
    (start.elapsed().as_secs_f64(), done)
}
