//! Compares the exploration with brute force, and the reduced exploration with the full one.

use super::{Bounds, Space, Standing, requests};
use netsplit_protocols::any::AnyLocals;
use netsplit_run::{Scenario, Tree, catalogue, locals};
use netsplit_sim::locals::Act;
use netsplit_sim::{Intervention, Moment, NodeId, Planned};
use std::collections::{BTreeMap, BTreeSet};

/// A protocol with so many nodes for each of its parts.
fn scenario(protocol: &str, parts: &[u16]) -> Scenario {
    let about = catalogue::about(protocol).expect("a protocol");
    let mut scenario = Scenario::new(protocol);
    scenario.nodes = about.parts.iter().zip(parts).map(|(part, count)| (part.name.to_owned(), *count)).collect();
    scenario
}

fn bounds(requests: u8, timeouts: u8, crashes: u8) -> Bounds {
    Bounds { requests, timeouts, crashes, depth: u32::MAX, memory: 1 << 30, judging: false, reduced: false }
}

/// Requests to write, of one server after the other.
fn writes(count: u16) -> Vec<Planned<Tree>> {
    let write = |at: u16| {
        let text = |text: &str| Tree::Text(text.to_owned());
        let put = [("key", text("x")), ("value", text(&at.to_string()))];
        let map = |entries: &[(&str, Tree)]| {
            Tree::Map(entries.iter().map(|(key, it)| ((*key).to_owned(), it.clone())).collect())
        };
        let what = Intervention::Invoke(NodeId(at).into(), map(&[("put", map(&put))]));
        Planned { when: Moment::default(), what }
    };
    (0..count).map(write).collect()
}

/// What an exploration comes to.
#[derive(PartialEq, Eq, Debug)]
struct Explored {
    /// All combinations of local states and of what the monitor remembers, as digests.
    combinations: BTreeSet<Vec<u64>>,
    /// How many configurations there are.
    configurations: usize,
    /// The invariant that is violated first, if any.
    violated: Option<&'static str>,
}

fn explored(scenario: &Scenario, bounds: Bounds) -> Explored {
    let about = catalogue::about(&scenario.protocol).expect("a protocol");
    let asks = requests(about, scenario, bounds.requests);
    let nodes = scenario.nodes.values().map(|count| usize::from(*count)).sum();
    let (mut space, mut worker) =
        Space::new(nodes, bounds, locals(scenario, &asks).expect("it can be played").expect("it has invariants"));
    let mut combinations = BTreeSet::new();
    loop {
        let standing = space.settle();
        for rows in &space.level {
            combinations.extend((0..rows.len()).map(|at| worker.combination(rows.row(at))));
        }
        match standing {
            Standing::Underway => worker.round(&space, usize::MAX),
            Standing::Found(find) => {
                return Explored { combinations, configurations: space.len(), violated: Some(find.invariant) };
            }
            Standing::Whole | Standing::Deep => {
                return Explored { combinations, configurations: space.len(), violated: None };
            }
            Standing::Full | Standing::Stopped => panic!("there is room for so few"),
        }
    }
}

/// Every configuration, one by one and with nothing left out: events of which nothing comes happen as well.
struct Plain {
    locals: Box<dyn AnyLocals>,
    numbers: BTreeMap<(bool, u64), u32>,
    to: BTreeMap<u32, NodeId>,
    timers: BTreeMap<u32, u8>,
}

type Configuration = (Vec<u32>, Vec<u32>, [u8; 3]);

impl Plain {
    fn act(&mut self, at: NodeId, state: u32, act: Act) -> (u32, Vec<u32>) {
        let came = self.locals.act(at, state, act, &[]);
        assert!(came.choices.is_empty(), "these protocols toss no coins");
        let next = self.numbers.len() as u32;
        let left = *self.numbers.entry((true, came.state)).or_insert(next);
        self.locals.keep_state(left);
        self.timers.insert(left, came.timers);
        let mut sent = Vec::new();
        for (place, (to, digest)) in came.sent.iter().enumerate() {
            let next = self.numbers.len() as u32;
            let letter = *self.numbers.entry((false, *digest)).or_insert(next);
            self.locals.keep_message(place, letter);
            self.to.insert(letter, *to);
            sent.push(letter);
        }
        (left, sent)
    }

    /// How many combinations of local states there are.
    fn combinations(&mut self, nodes: u16, bounds: Bounds) -> usize {
        let asked = self.locals.asked();
        let (mut states, mut letters) = (Vec::new(), Vec::new());
        for at in (0..nodes).map(NodeId) {
            let (state, sent) = self.act(at, 0, Act::Boot);
            states.push(state);
            letters.extend(sent);
        }
        letters.sort_unstable();
        letters.dedup();
        let first: Configuration = (states, letters, [0, bounds.timeouts, bounds.crashes]);
        let mut seen = BTreeSet::from([first.clone()]);
        let mut level = vec![first];
        for _ in 0..bounds.depth {
            for (states, letters, left) in std::mem::take(&mut level) {
                let mut acts: Vec<(NodeId, Act, [u8; 3])> =
                    letters.iter().map(|letter| (self.to[letter], Act::Deliver(*letter), left)).collect();
                let [requests, timeouts, crashes] = left;
                for (at, state) in (0..nodes).map(NodeId).zip(&states) {
                    let fires = if timeouts > 0 { self.timers[state] } else { 0 };
                    acts.extend((0..fires).map(|place| (at, Act::Fire(place), [requests, timeouts - 1, crashes])));
                    acts.extend((crashes > 0).then(|| (at, Act::Restart, [requests, timeouts, crashes - 1])));
                }
                let ask = asked.get(usize::from(requests));
                acts.extend(ask.map(|at| {
                    (*at, Act::Ask { request: requests.into(), made: requests }, [requests + 1, timeouts, crashes])
                }));
                for (at, act, left) in acts {
                    let (state, sent) = self.act(at, states[at.index()], act);
                    let (mut states, mut letters) = (states.clone(), letters.clone());
                    states[at.index()] = state;
                    letters.extend(sent);
                    letters.sort_unstable();
                    letters.dedup();
                    let next = (states, letters, left);
                    if seen.insert(next.clone()) {
                        level.push(next);
                    }
                }
            }
        }
        seen.into_iter().map(|(states, ..)| states).collect::<BTreeSet<_>>().len()
    }
}

#[test]
fn brute_force_comes_to_the_same_combinations_of_states() {
    for (protocol, parts, limits) in [
        ("two-phase-commit", &[1, 2][..], bounds(1, 1, 1)),
        ("paxos", &[3], bounds(1, 1, 0)),
        ("raft", &[3, 0], bounds(0, 2, 1)),
    ] {
        let (scenario, limits) = (scenario(protocol, parts), Bounds { depth: 7, ..limits });
        let asks = requests(catalogue::about(protocol).expect("a protocol"), &scenario, limits.requests);
        let locals = locals(&scenario, &asks).expect("it can be played").expect("it has invariants");
        let (numbers, to, timers) = Default::default();
        let all = Plain { locals, numbers, to, timers }.combinations(parts.iter().sum(), limits);
        assert!(all > 50, "{protocol}: {all} are too few to show anything");
        assert_eq!(explored(&scenario, limits).combinations.len(), all, "{protocol}");
    }
}

/// Small clusters that can be gone through to the end, each with every rule in place and with every one broken.
#[test]
fn with_and_without_reduction_the_same_is_reached_and_violated() {
    let (mut fewer, mut found) = (0, BTreeSet::new());
    for (protocol, parts, limits) in [
        ("two-phase-commit", &[1, 2][..], bounds(1, 2, 1)),
        ("three-phase-commit", &[1, 2], bounds(1, 2, 1)),
        ("paxos", &[3], bounds(2, 0, 1)),
        ("paxos", &[2], bounds(2, 1, 1)),
        ("multi-paxos", &[1, 2, 3], bounds(1, 1, 1)),
        ("raft", &[3, 0], bounds(0, 2, 1)),
        ("raft", &[2, 0], bounds(2, 2, 1)),
        ("bully", &[3], bounds(1, 2, 1)),
    ] {
        let about = catalogue::about(protocol).expect("a protocol");
        for bug in std::iter::once(None).chain(about.bugs.iter().map(|bug| Some(bug.name.to_owned()))) {
            let mut scenario = scenario(protocol, parts);
            scenario.timeline = if protocol == "raft" { writes(2) } else { Vec::new() };
            scenario.bugs.extend(bug.clone());
            let limits = Bounds { judging: true, ..limits };
            let (plain, reduced) =
                (explored(&scenario, limits), explored(&scenario, Bounds { reduced: true, ..limits }));
            assert_eq!(reduced.violated, plain.violated, "{protocol} {bug:?}");
            if plain.violated.is_none() {
                assert!(reduced.combinations == plain.combinations, "{protocol} {bug:?}");
            }
            fewer += usize::from(reduced.configurations < plain.configurations);
            found.extend(plain.violated);
        }
    }
    assert!(fewer > 10 && found.len() > 3, "{fewer} explorations were reduced, and {found:?} violated");
}
