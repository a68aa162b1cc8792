//! Explorations of small generated scripts, against an enumeration that shares no code with them, and against hunts.

use netsplit_run::check::check;
use netsplit_run::{Scenario, file, open};
use netsplit_sample::sample;
use netsplit_search::hunt::Hunter;
use netsplit_search::space::{Bounds, Exploration, Explored, Standing};
use netsplit_sim::trace::What;
use netsplit_sim::{Dice, Seed};
use std::collections::BTreeSet;

/// A node's variables. `a` is on its disk, and `token` holds a value of which the script lists none.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Node {
    a: u8,
    b: u8,
    token: Option<u8>,
    has_timer: bool,
}

/// What a handler gets. Where it has no such parameter, it takes `a`, `token` and the other node.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Given {
    n: u8,
    x: Option<u8>,
    who: usize,
}

#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
struct World {
    nodes: [Node; 2],
    /// Each message with its receiver, and with the place of its handler.
    sent: BTreeSet<(usize, usize, Given)>,
    /// How many requests, timeouts and crashes there were.
    used: [u8; 3],
}

type Guard = (&'static str, fn(Node, Given, usize) -> bool);
type Action = (&'static str, fn(&mut World, Given, usize));

const GUARDS: [Guard; 9] = [
    ("true", |_, _, _| true),
    ("n >= 0", |_, _, _| true),
    ("a == n", |node, given, _| node.a == given.n),
    ("b == 1", |node, _, _| node.b == 1),
    ("x != none and token == x", |node, given, _| given.x.is_some() && node.token == given.x),
    ("token != none and token != x", |node, given, _| node.token.is_some() && node.token != given.x),
    ("token != none and x != none and x < token", |node, given, _| given.x.is_some() && given.x < node.token),
    ("x == 7", |_, given, _| given.x == Some(7)),
    ("who == me", |_, given, me| given.who == me),
];
/// Later handlers take only the first so many, which keeps the messages few.
const ACTIONS: [Action; 8] = [
    ("a = n", |world, given, me| world.nodes[me].a = given.n),
    ("b = (b + 1) % 3", |world, _, me| world.nodes[me].b = (world.nodes[me].b + 1) % 3),
    ("a = (a + b) % 3", |world, _, me| world.nodes[me].a = (world.nodes[me].a + world.nodes[me].b) % 3),
    ("b = 2", |world, _, me| world.nodes[me].b = 2),
    ("token = x", |world, given, me| world.nodes[me].token = given.x),
    ("send ack() to who", |world, given, me| _ = world.sent.insert((given.who, ACK, Given { n: 0, x: None, who: me }))),
    ("send pass(n, x) to who", |world, given, me| _ = world.sent.insert((given.who, PASS, Given { who: me, ..given }))),
    ("start timer tick in 10ms", |world, _, me| world.nodes[me].has_timer = true),
];
/// The head of each handler, and how many of the actions it can have.
const HANDLERS: [(&str, usize); 6] = [
    ("on request listed(n in 0..2) { let x = token; let who = peers[0]", 8),
    ("on request free(x) { let n = a; let who = peers[0]", 8),
    ("on request aimed(who: node) { let n = a; let x = token", 8),
    ("on timer tick { let n = a; let x = token; let who = peers[0]", 7),
    ("on pass(n, x) from who {", 6),
    ("on ack() from who { let n = a; let x = token", 5),
];
const FREE: usize = 1;
const TICK: usize = 3;
const PASS: usize = 4;
const ACK: usize = 5;
const LIMITS: [u8; 3] = [2, 1, 1];

/// For each handler, its steps.
struct Generated(Vec<Vec<(Guard, Action)>>);

/// What an invariant sees: `a` and `b` of both nodes, and 1 if their tokens are equal.
type Seen = [u8; 5];

impl Generated {
    fn new(seed: u64) -> Generated {
        let mut dice = Dice::new(Seed(seed));
        let mut step = |actions: usize| (*dice.pick(&GUARDS).unwrap(), *dice.pick(&ACTIONS[..actions]).unwrap());
        let mut handlers: Vec<_> = HANDLERS.iter().map(|(_, actions)| vec![step(*actions), step(*actions)]).collect();
        handlers[FREE].push((GUARDS[0], ACTIONS[4]));
        Generated(handlers)
    }

    /// With an invariant that fails where `seen` meets a condition.
    fn scenario(&self, condition: &str) -> Scenario {
        let mut script = "promise no answers\ndisk a = 0\nmemory b = 0\nmemory token = none\n".to_owned();
        script += "on start { if false { send ack() to me; send pass(0, none) to me; start timer tick in 10ms } }\n";
        for ((head, _), steps) in HANDLERS.iter().zip(&self.0) {
            let steps: String =
                steps.iter().map(|((guard, _), (action, _))| format!("if {guard} {{ {action} }}\n")).collect();
            script += &format!("{head}\n{steps}}}\n");
        }
        script += &format!(
            "invariant probe {{ let p = nodes[0]; let q = nodes[1]
                if p.b != none and q.b != none {{
                    let seen = [p.a, p.b, q.a, q.b, count(i in [1]: p.token == q.token)]
                    if {condition} {{ fail 1 }}
            }} }}"
        );
        file::parse(&format!("nodes = {{ node = 2 }}\n[protocol]\nscript = '''{script}'''")).expect(&script)
    }

    fn handle(&self, mut world: World, handler: usize, given: Given, me: usize) -> World {
        for ((_, holds), (_, act)) in &self.0[handler] {
            if holds(world.nodes[me], given, me) {
                act(&mut world, given, me);
            }
        }
        world
    }

    fn successors(&self, world: &World) -> Vec<World> {
        let using = |limit: usize| {
            let mut next = world.clone();
            next.used[limit] += 1;
            (next.used[limit] <= LIMITS[limit]).then_some(next)
        };
        let mut all = Vec::new();
        for (me, node) in world.nodes.into_iter().enumerate() {
            let own = Given { n: node.a, x: node.token, who: 1 - me };
            for (_, handler, given) in world.sent.iter().filter(|(to, ..)| *to == me) {
                let given = if *handler == ACK { Given { who: given.who, ..own } } else { *given };
                all.push(self.handle(world.clone(), *handler, given, me));
            }
            let listed = (0..3).map(|n| (0, Given { n, ..own }));
            // Two requests can have two values below the script's 7, or two above.
            let free = (5..=9).map(|x| (FREE, Given { x: Some(x), ..own }));
            for (handler, given) in listed.chain(free).chain((0..2).map(|who| (2, Given { who, ..own }))) {
                all.extend(using(0).map(|next| self.handle(next, handler, given, me)));
            }
            if let Some(mut next) = using(1).filter(|_| node.has_timer) {
                next.nodes[me].has_timer = false;
                all.push(self.handle(next, TICK, own, me));
            }
            if let Some(mut next) = using(2) {
                next.nodes[me] = Node { a: node.a, ..Node::default() };
                all.push(next);
            }
        }
        all
    }

    /// All that an invariant can see, if nothing follows a state in which some `b` exceeds a limit.
    fn reachable(&self, most_b: u8) -> BTreeSet<Seen> {
        let (mut seen, mut open) = (BTreeSet::from([World::default()]), vec![World::default()]);
        while let Some(world) = open.pop() {
            if world.nodes.iter().all(|node| node.b <= most_b) {
                open.extend(self.successors(&world).into_iter().filter(|next| seen.insert(next.clone())));
            }
        }
        seen.into_iter().map(|World { nodes: [p, q], .. }| [p.a, p.b, q.a, q.b, (p.token == q.token).into()]).collect()
    }
}

fn explore(scenario: &Scenario, [requests, timeouts, crashes]: [u8; 3], constraint: Option<&str>) -> Explored {
    let bounds = Bounds { requests, timeouts, crashes, depth: u32::MAX, memory: 1 << 30, judging: true, reduced: true };
    let mut exploration = Exploration::new(check(scenario).unwrap(), scenario, bounds);
    constraint.into_iter().for_each(|text| exploration.constrain(text).unwrap().unwrap());
    exploration.run(1, &mut |_| false).unwrap().unwrap().0
}

fn has_found_probe(explored: &Explored) -> bool {
    matches!(explored.standing, Standing::Found(find) if find.invariant == "probe")
}

#[test]
fn an_exploration_reaches_the_same_states_as_brute_force() {
    let mut complete = 0;
    for seed in sample(0..220) {
        let generated = Generated::new(seed);
        let (most_b, constraint) = if seed % 3 == 2 { (1, Some("all node.b <= 1")) } else { (2, None) };
        let reachable = generated.reachable(most_b);
        let beyond =
            explore(&generated.scenario(&format!("seen not in {:?}", Vec::from_iter(&reachable))), LIMITS, constraint);
        assert_eq!(beyond.standing, Standing::Whole, "seed {seed}: {}", beyond.statement());
        if !beyond.fixed.is_empty() {
            continue;
        }
        complete += 1;
        for seen in sample(reachable.iter().rev()) {
            let scenario = generated.scenario(&format!("seen == {seen:?}"));
            let explored = explore(&scenario, LIMITS, constraint);
            assert!(has_found_probe(&explored), "{}\n{}", explored.statement(), scenario.script().unwrap());
            assert!(explored.scenario.is_some(), "seed {seed}: the ordinary engine does not come to {seen:?}");
        }
    }
    assert!(complete > 1, "nearly every script had its values sampled");
}

#[test]
fn what_a_hunt_finds_within_the_limits_an_exploration_finds() {
    let mut compared = 0;
    for seed in sample(300..410) {
        let scenario = Generated::new(seed).scenario("seen[0] + seen[1] + seen[2] + seen[3] >= 4");
        // With a budget of faults, a hunt does not explore by itself.
        let budget = "crash,lost,late,twice,early".parse().unwrap();
        let mut hunter = Hunter::new(scenario.clone(), None, 0, 1).unwrap().with_only(budget);
        let Some(caught) = (0..30).find_map(|_| hunter.turn().unwrap()) else { continue };
        let small = caught.shrink(&mut |_| true).unwrap().scenario;
        let mut session = open(small.clone()).unwrap();
        session.advance(small.until, u32::MAX);
        assert_eq!(session.violations()[0].invariant, "probe", "seed {seed}");
        let trace = session.trace();
        let deeds = |name| trace.faults().iter().filter(|fault| fault.name() == name).count();
        let timeouts = trace.events().filter(|(_, row)| matches!(row.what, What::Timer(_))).count();
        let used = [deeds("invoke"), timeouts, deeds("crash")];
        if used.iter().all(|count| *count <= 4) {
            let explored = explore(&scenario, used.map(|count| count as u8), None);
            let is_honest = has_found_probe(&explored) || !explored.fixed.is_empty();
            assert!(is_honest, "{}\n{}", explored.statement(), file::print(&small));
            compared += usize::from(has_found_probe(&explored));
        }
    }
    assert!(compared > 1, "the hunts have found too little");
}
