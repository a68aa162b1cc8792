//! Routing: true distances on every topology in both modes, what a cut costs with each of RIP's remedies, and restarts and
//! lost messages in OSPF.

mod card;

use netsplit_groups::routing::{Advertisement, Bug, Config, Line, Mode, Msg, Op, Ret, Routing, SplitHorizon};
use netsplit_lab::{Lab, Plan, constant, n, refused, rules, violations};
use netsplit_sample::sample;
use netsplit_sim::{Input, Intervention, Link, NodeId, Ratio, Span, Topology};

type Routers = Lab<Routing>;

fn link_state() -> Config {
    Config { mode: Mode::LinkState, ..Config::default() }
}

/// RIP as it was before its remedies against counting to infinity.
fn bare() -> Config {
    Config { split_horizon: SplitHorizon::Off, triggered_updates: false, ..Config::default() }
}

/// Routers with these links, ready to be started.
fn plan(config: &Config, topology: &Topology, routers: usize) -> Plan<Routing> {
    Plan { topology: topology.clone(), ..Plan::of(&[routers]).config(config.clone()) }
}

/// Routers in a line that have found each other.
fn line(config: &Config, routers: usize) -> Routers {
    let mut lab = plan(config, &Topology::Line, routers).start();
    lab.run(800);
    assert_eq!(mistakes(&lab), []);
    lab
}

/// A triangle with a fourth router at its first corner.
fn triangle() -> Topology {
    Topology::Edges([(1, 2), (2, 3), (3, 4), (4, 2)].map(|(a, b)| (n(a), n(b))).to_vec())
}

fn send(to: u16) -> Op {
    Op::Send { to: n(to) }
}

fn cut_both(lab: &mut Routers, a: u16, b: u16) {
    lab.cut(n(a), n(b)).cut(n(b), n(a));
}

/// All shortest distances, by the algorithm of Floyd and Warshall.
fn distances(lab: &Routers) -> Vec<Vec<Option<u32>>> {
    let world = lab.world();
    let works = |a: NodeId, b: NodeId| {
        let up = world.view(a).is_some() && world.view(b).is_some();
        up && !world.network().severed(a, b) && !world.network().severed(b, a) && world.neighbours(a).contains(&b)
    };
    let hops = |a: NodeId, b: NodeId| if a == b { Some(0) } else { works(a, b).then_some(1) };
    let mut all: Vec<Vec<_>> = world.ids().map(|a| world.ids().map(|b| hops(a, b)).collect()).collect();
    for via in 0..all.len() {
        for from in 0..all.len() {
            for to in 0..all.len() {
                let longer = all[from][via].zip(all[via][to]).map(|(a, b)| a + b);
                all[from][to] = [all[from][to], longer].into_iter().flatten().min();
            }
        }
    }
    all
}

/// Whose distance to whom is wrong.
fn mistakes(lab: &Routers) -> Vec<(NodeId, NodeId)> {
    let real = distances(lab);
    let up = lab.world().ids().filter_map(|from| Some((from, lab.world().view(from)?)));
    let pairs = up.flat_map(|(from, router)| lab.world().ids().map(move |to| (from, router, to)));
    let wrong = pairs.filter(|(from, router, to)| from != to && router.distance(*to) != real[from.index()][to.index()]);
    wrong.map(|(from, _, to)| (from, to)).collect()
}

/// How many milliseconds pass until all distances are true.
fn converges_in(lab: &mut Routers) -> u64 {
    (0..10_000)
        .step_by(10)
        .find(|_| mistakes(lab).is_empty() || lab.run(10).violation().is_some())
        .expect("it converges")
}

/// The third router while it counts to infinity, since the first is cut off; if it does so with any of some seeds. News from
/// the second to the fourth is slow, if there is one.
fn counting(config: &Config, topology: &Topology, routers: usize) -> Option<Routers> {
    (0..20).find_map(|seed| {
        let mut lab = plan(config, topology, routers).seed(seed).start();
        lab.apply(Intervention::Relink(n(2).into(), n(4).into(), constant(80))).run(800);
        cut_both(&mut lab, 1, 2);
        let counts = (0..200).any(|_| lab.run(10).view(n(3)).distance(n(1)) > Some(5));
        counts.then_some(lab)
    })
}

// --- Packets

#[test]
fn a_packet_takes_the_shortest_path_and_its_sender_hears_how_long_it_was() {
    for config in [Config::default(), link_state()] {
        let mut lab = line(&config, 4);
        lab.ask(n(1), send(4)).run(100).ask(n(1), send(2)).run(100).ask(n(1), send(1));
        assert_eq!(lab.answers(), [3, 1, 0].map(|hops| Ret::Arrived { hops }));
        assert!(lab.ran(Line::Forward) && lab.ran(Line::Arrive) && lab.ran(Line::Report));
    }
}

#[test]
fn a_client_is_answered_whatever_becomes_of_the_packet() {
    let mut lab = line(&Config::default(), 3);
    lab.ask(n(1), send(9));
    assert_eq!(lab.last_reply(), Some(Ret::NoRoute { hops: 0 }), "there is no such router");
    lab.crash(n(2)).ask(n(1), send(3)).run(1_000);
    assert_eq!(lab.last_reply(), Some(Ret::Lost));
}

#[test]
fn a_packet_in_a_loop_is_dropped_when_its_time_to_live_is_over() {
    let mut lab = counting(&Config { ttl: 5, ..bare() }, &Topology::Line, 3).expect("it counts");
    assert_eq!(lab.figures()[1], 1, "a loop");
    lab.ask(n(3), send(1)).run(200);
    assert_eq!(lab.last_reply(), Some(Ret::Expired { hops: 5 }));
}

// --- Shortest paths

#[test]
fn all_distances_become_true_on_every_topology() {
    let edges = Topology::Edges(vec![(n(1), n(2)), (n(2), n(3)), (n(4), n(5))]);
    let topologies = [
        Topology::Mesh,
        Topology::Ring,
        Topology::Star,
        Topology::Line,
        Topology::Tree,
        Topology::Grid,
        Topology::Random(3),
        edges,
    ];
    for config in [Config::default(), bare(), link_state()] {
        for topology in &topologies {
            let mut lab = plan(&config, topology, 12).start();
            lab.run(2_500);
            assert_eq!((mistakes(&lab), lab.violation()), (vec![], None), "{topology:?} {:?}", config.mode);
            assert_eq!(lab.figures()[..2], [0, 0], "no wrong table, no loop");
        }
    }
}

#[test]
fn a_route_of_sixteen_hops_is_none_for_distance_vector_alone() {
    let farthest = |config: Config| {
        let mut lab = plan(&config, &Topology::Line, 20).start();
        lab.run(3_000);
        assert_eq!(lab.violation(), None);
        lab.view(n(1)).routes().map(|(_, route)| route.distance).max()
    };
    assert_eq!(farthest(Config::default()), Some(15));
    assert_eq!(farthest(link_state()), Some(19));
}

// --- Distance vector

#[test]
fn two_routers_count_to_infinity_and_split_horizon_prevents_it() {
    let mut lab = counting(&bare(), &Topology::Line, 3).expect("it counts");
    assert!(converges_in(&mut lab) > 200);
    assert!(lab.ran(Line::Update) && lab.ran(Line::GiveUp) && lab.ran(Line::Longer));
    for split_horizon in [SplitHorizon::Simple, SplitHorizon::PoisonedReverse] {
        let config = Config { split_horizon, ..bare() };
        assert!(counting(&config, &Topology::Line, 3).is_none(), "{split_horizon:?} helps two routers");
        assert!(counting(&config, &triangle(), 4).is_some(), "{split_horizon:?} does not help three");
    }
}

#[test]
fn triggered_updates_carry_news_faster_than_the_period() {
    let starts = |triggered_updates| {
        let config = Config { triggered_updates, ..Config::default() };
        let mut lab = plan(&config, &Topology::Line, 8).start();
        let time = converges_in(&mut lab);
        (time, lab.ran(Line::Trigger) && lab.ran(Line::Shorter))
    };
    let ((with, triggered), (without, _)) = (starts(true), starts(false));
    assert!(triggered && with + 100 < without, "{with} and {without} ms");
}

// --- Link state

#[test]
fn everybody_hears_of_a_silent_neighbour_as_soon_as_somebody_misses_it() {
    let mut lab = line(&link_state(), 5);
    cut_both(&mut lab, 1, 2);
    while !lab.ran(Line::Silent) {
        lab.run(1);
    }
    lab.run(200); // the other end misses it by then
    assert_eq!(mistakes(&lab), []);
    assert!(lab.ran(Line::Advertise) && lab.ran(Line::Flood) && lab.ran(Line::Compute));
}

#[test]
fn a_link_that_carries_messages_one_way_is_none() {
    let mut lab = plan(&link_state(), &Topology::Ring, 4).start();
    lab.run(800).cut(n(1), n(2)).run(1_000);
    assert_eq!((mistakes(&lab), lab.view(n(2)).distance(n(1))), (vec![], Some(3)));
    lab.heal().run(500);
    assert_eq!(lab.view(n(2)).distance(n(1)), Some(1));
    assert!(lab.ran(Line::Hello) && lab.ran(Line::Adjacent));
}

#[test]
fn an_advertisement_is_sent_again_until_it_is_acknowledged() {
    let mut lab = line(&link_state(), 4);
    let half = Link { loss: Ratio::new(1, 2), ..constant(10) };
    lab.apply(Intervention::Network(half)).crash(n(1)).run(1_500);
    lab.apply(Intervention::Network(constant(10))).run(1_000);
    assert_eq!(mistakes(&lab), []);
    assert!(lab.ran(Line::Again));
}

#[test]
fn an_advertisement_that_was_overtaken_changes_nothing() {
    let mut lab = plan(&link_state(), &Topology::Mesh, 5);
    lab.link = netsplit_lab::bad_link();
    let mut lab = lab.start();
    lab.run(2_000);
    assert!(lab.ran(Line::Old));
    assert_eq!(lab.violation(), None);
}

#[test]
fn a_restarted_router_continues_from_its_old_sequence_number() {
    let mut lab = line(&link_state(), 3);
    let number = |lab: &Routers, at, of| lab.view(n(at)).database()[&n(of)].advertisement.sequence;
    lab.crash(n(1)).run(700).crash(n(2)); // others remember that there was no way from 2 to 1
    let before = number(&lab, 3, 2);
    lab.restart(n(1)).restart(n(2));
    assert_eq!(number(&lab, 2, 2), 1);
    lab.run(500);
    assert!(number(&lab, 2, 2) > before && lab.ran(Line::Own));
    assert_eq!(mistakes(&lab), []);
}

#[test]
fn a_restarted_router_that_repeats_its_old_advertisement_stays_on_the_map() {
    for (seed, down) in (0..20).zip((500..9_000).step_by(400)) {
        let mut lab = plan(&link_state(), &Topology::Line, 3).seed(seed).start();
        lab.run(1_000).crash(n(1)).run(down).restart(n(1)).run(500);
        for _ in 0..120 {
            assert_eq!(mistakes(lab.run(100)), [], "seed {seed}, at {}", lab.world().now());
        }
    }
}

#[test]
fn a_late_advertisement_from_before_a_restart_is_replaced() {
    // A request to n2 stands for the late arrival of what it sent before a restart.
    let mut lab = plan(&link_state(), &Topology::Line, 3).mutant(|node, input| match input {
        Input::Op(..) => {
            let advertisement = Advertisement { origin: n(2), sequence: 100, links: [n(3)].into_iter().collect() };
            node.cx.send(n(3), Msg::Advertise { advertisement, age: 0 });
        }
        other => node.handle(other),
    });
    assert_eq!(mistakes(lab.run(800).ask(n(2), send(1)).run(15)), [(n(3), n(1))]);
    assert_eq!(mistakes(lab.run(50)), []);
}

#[test]
fn a_restart_is_noticed_even_if_the_first_hellos_are_lost() {
    let mut lab = line(&link_state(), 3);
    lab.crash(n(2)).restart(n(2)).cut(n(2), n(3)).run(150).heal().run(300);
    assert_eq!(mistakes(&lab), [], "3 has told it again what it had told the one before");
}

#[test]
fn what_nobody_renews_is_forgotten() {
    let mut lab = line(&Config { max_age: 20, ..link_state() }, 3);
    lab.crash(n(1)).run(1_000);
    assert_eq!(lab.view(n(3)).database().len(), 3);
    lab.run(2_000);
    assert_eq!((lab.view(n(3)).database().len(), mistakes(&lab)), (2, vec![]));
    assert!(lab.ran(Line::Forget));
}

// --- Trouble

#[test]
fn a_crash_at_any_event_and_a_restart_leave_true_distances() {
    for config in [Config::default(), link_state()] {
        let crashes = plan(&config, &triangle(), 4).start().crash_everywhere(250, &[0, 1, 2, 3], 2_000, |lab| {
            assert_eq!((mistakes(lab), lab.violation()), (vec![], None));
        });
        assert!(crashes > 200, "{crashes}");
    }
}

fn sends() -> Vec<(u16, Op)> {
    (0..6).map(|node| (node, send(6 - node))).collect()
}

fn six(config: &Config) -> Plan<Routing> {
    Plan { hashing: false, ..plan(config, &Topology::Random(2), 6) }
}

#[test]
fn with_every_rule_in_place_nothing_is_found_and_all_distances_become_true() {
    for config in [Config::default(), bare(), link_state()] {
        for seed in sample(0..100) {
            let mut lab = Lab::faulty(six(&config), seed, &sends(), &["incomplete"]);
            lab.run(4_000);
            assert_eq!((mistakes(&lab), lab.violation()), (vec![], None), "seed {seed} {:?}", config.mode);
        }
    }
}

#[test]
fn the_evidence_of_a_wrong_route_has_both_distances() {
    // Sooner than the usual settings would judge.
    let quick = Config { infinity: 6, ttl: 4, split_horizon: SplitHorizon::Off, ..Config::default() };
    let verdict = |told: &str| ("shortest-paths", vec![format!("n3 believes that n1 is {told}")]);
    let poisoned = Config { split_horizon: SplitHorizon::PoisonedReverse, ..quick };
    let mut lab = plan(&poisoned, &Topology::Line, 4).bug(Bug::LongerIgnored as usize).start();
    cut_both(lab.run(800), 1, 2);
    assert_eq!(lab.run(4_000).verdict(), verdict("at distance 2, but it is out of reach"));
    let mut lab = plan(&link_state(), &Topology::Line, 3).bug(Bug::SequenceRestarts as usize).start();
    lab.run(600).crash(n(1)).run(700).crash(n(2)).restart(n(1)).restart(n(2)).run(4_000);
    assert_eq!(lab.verdict(), verdict("out of reach, but it is at distance 2"));
}

#[test]
fn impossible_settings_are_refused_by_name() {
    let refused = |config: Config| refused::<Routing>(&config, &[0, 0]);
    assert_eq!(refused(Config { period: Span::ZERO, ..Config::default() }), Some("period"));
    assert_eq!(refused(Config { timeout: 1, ..Config::default() }), Some("timeout"));
    assert_eq!(refused(Config { infinity: 1, ..Config::default() }), Some("infinity"));
    assert_eq!(refused(Config { max_age: 9, ..Config::default() }), Some("max-age"));
    assert_eq!(refused(Config { ttl: 0, ..Config::default() }), Some("ttl"));
}

// --- Mutants: the invariants that no bug switch violates

#[test]
fn true_distances_through_the_wrong_next_hops_are_noticed() {
    // n2 confuses its two neighbours.
    let mut lab = plan(&bare(), &Topology::Line, 3).mutant(|node, input| match input {
        Input::Msg(from, msg) if node.cx.me == n(2) => node.handle(Input::Msg(NodeId(2 - from.0), msg)),
        other => node.handle(other),
    });
    let evidence = lab.run_until_violated("shortest-paths", 10_000);
    assert_eq!(evidence, ["n2 sends packets for n1 to n3, which is not on a shortest path"]);
    assert_eq!(mistakes(&lab), []);
}

#[test]
fn a_request_without_an_answer_is_noticed() {
    let mut lab = plan(&Config::default(), &Topology::Line, 3).never_answering();
    lab.ask(n(1), send(3)).run(5_000).ask(n(1), send(3)).run_until_violated("every-request-answered", 5_000);
}

#[test]
fn a_flood_of_messages_is_noticed() {
    plan(&Config::default(), &Topology::Line, 3).echoing().run_until_violated("messages-bounded", 1_000);
}

rules! {
    Routing:
    Arrive => a_packet_takes_the_shortest_path_and_its_sender_hears_how_long_it_was,
    NoRoute => a_client_is_answered_whatever_becomes_of_the_packet,
    Expire => a_packet_in_a_loop_is_dropped_when_its_time_to_live_is_over,
    Forward => a_packet_takes_the_shortest_path_and_its_sender_hears_how_long_it_was,
    Report => a_packet_takes_the_shortest_path_and_its_sender_hears_how_long_it_was,
    Lost => a_client_is_answered_whatever_becomes_of_the_packet,
    Update => two_routers_count_to_infinity_and_split_horizon_prevents_it,
    Shorter => triggered_updates_carry_news_faster_than_the_period,
    Longer => two_routers_count_to_infinity_and_split_horizon_prevents_it,
    GiveUp => two_routers_count_to_infinity_and_split_horizon_prevents_it,
    Trigger => triggered_updates_carry_news_faster_than_the_period,
    Hello => a_link_that_carries_messages_one_way_is_none,
    Adjacent => a_link_that_carries_messages_one_way_is_none,
    Silent => everybody_hears_of_a_silent_neighbour_as_soon_as_somebody_misses_it,
    Advertise => everybody_hears_of_a_silent_neighbour_as_soon_as_somebody_misses_it,
    Flood => everybody_hears_of_a_silent_neighbour_as_soon_as_somebody_misses_it,
    Old => an_advertisement_that_was_overtaken_changes_nothing,
    Own => a_restarted_router_continues_from_its_old_sequence_number,
    Again => an_advertisement_is_sent_again_until_it_is_acknowledged,
    Forget => what_nobody_renews_is_forgotten,
    Compute => everybody_hears_of_a_silent_neighbour_as_soon_as_somebody_misses_it,
}

violations! {
    Routing:
    "shortest-paths" => true_distances_through_the_wrong_next_hops_are_noticed,
    "every-request-answered" => a_request_without_an_answer_is_noticed,
    "messages-bounded" => a_flood_of_messages_is_noticed,
}
