//! The load balancer: every rule, every policy, and runs under faults.

mod card;
mod picture;

use netsplit_groups::load_balancer::{Breaker, Bug, Config, Line, LoadBalancer, Msg, Op, Policy, Ret, View};
use netsplit_lab::{Lab, Plan, refused, rules, violations};
use netsplit_sample::sample;
use netsplit_sim::{Intervention, Moment, NodeId, Operation, Planned, Span, Time};

type Room = Lab<LoadBalancer>;

/// Nodes 0 to 2 are servers.
const BALANCER: u16 = 3;
const CLIENT: u16 = 4;

/// Each request takes 20 ms of work; messages take 10 ms.
fn config() -> Config {
    let work = (Span::millis(20), Span::millis(20));
    Config { policy: Policy::RoundRobin, work, timeout: Span::millis(100), breaker: 0, ..Config::default() }
}

fn plan(config: Config) -> Plan<LoadBalancer> {
    Plan::of(&[3, 1, 1]).config(config)
}

/// The client sends so many requests from 1 ms on, one after each `every`.
fn load(client: u16, requests: u64, every: Span) -> Vec<Planned<Op>> {
    let at = |nth| Time::ZERO + Span::millis(1) + every.scale(nth, 1);
    let ask = |nth| Planned {
        when: Moment { at: at(nth), after: 0 },
        what: Intervention::Invoke(NodeId(client).into(), Op::Request {}),
    };
    (0..requests).map(ask).collect()
}

fn ask(room: &mut Room, requests: u32) -> &mut Room {
    for _ in 0..requests {
        room.ask(CLIENT, Op::Request {});
    }
    room
}

fn queue(room: &Room, server: u16) -> usize {
    match room.view(server) {
        View::Server(server) => server.queue().len(),
        _ => panic!("it is no server"),
    }
}

fn breaker(room: &Room, server: u16) -> Breaker {
    match room.view(BALANCER) {
        View::Balancer(balancer) => balancer.pool()[&NodeId(server)].breaker,
        _ => panic!("it is no balancer"),
    }
}

fn longest_queue(room: &Room) -> u64 {
    room.figures()[1]
}
fn retries(room: &Room) -> u64 {
    room.figures()[3]
}

// --- Requests

#[test]
fn a_request_is_served_and_its_answer_comes_back() {
    let mut room = plan(config()).start();
    ask(&mut room, 1).run(59);
    assert_eq!(room.last_reply(), None);
    room.run(1);
    assert_eq!(room.last_reply(), Some(Ret::Ok), "four messages and 20 ms of work");
}

#[test]
fn a_request_that_times_out_is_tried_at_another_server() {
    let mut room = plan(config()).start();
    ask(room.crash(0), 1).run(170);
    assert_eq!((room.last_reply(), retries(&room), room.violation()), (Some(Ret::Ok), 1, None));
}

#[test]
fn a_client_learns_whether_a_failed_request_may_have_been_served() {
    let work = (Span::millis(70), Span::millis(70));
    let config = Config { queue: 1, retries: 1, work, ..config() };
    let mut room = plan(config.clone()).start();
    ask(&mut room, 4).run(200);
    assert_eq!(room.answers(), [Ret::Ok, Ret::Ok, Ret::Ok, Ret::Refused], "two full queues have refused it");
    let mut room = plan(config).start();
    ask(room.pause(0).pause(1), 1).run(300);
    assert_eq!(room.last_reply(), Some(Ret::TimedOut), "two servers may serve it when they wake");
    assert!(room.ran(Line::Fail) && room.violation().is_none());
}

#[test]
fn a_client_does_not_wait_for_ever() {
    let mut room = plan(config()).start();
    ask(room.crash(BALANCER), 1).run(399);
    assert_eq!(room.last_reply(), None);
    room.run(1);
    assert_eq!(room.last_reply(), Some(Ret::TimedOut), "three attempts of 100 ms, and as long for all messages");
}

#[test]
fn a_full_queue_refuses_at_once() {
    let mut room = plan(Config { queue: 2, retries: 0, ..config() }).start();
    ask(&mut room, 7).run(40);
    assert_eq!((longest_queue(&room), room.times(Line::Refuse)), (2, 1));
    assert_eq!(room.last_reply(), Some(Ret::Refused), "after four messages, and long before a timeout");
}

#[test]
fn several_balancers_share_the_clients() {
    let mut room = Plan::<LoadBalancer>::of(&[2, 2, 2]).config(config()).start();
    room.ask(4, Op::Request {}).ask(5, Op::Request {}).run(80);
    assert_eq!(room.answers(), [Ret::Ok, Ret::Ok]);
    let forwards = |balancer| {
        room.run
            .trace()
            .messages_in(0..u32::MAX)
            .any(|(_, mail)| mail.tag.name == "Forward" && mail.name.from == NodeId(balancer))
    };
    assert!(forwards(2) && forwards(3));
}

#[test]
fn a_request_to_the_wrong_node_is_refused() {
    let mut room = plan(config()).start();
    room.ask(0, Op::Request {}).ask(BALANCER, Op::Request {});
    assert_eq!(room.answers(), [Ret::NotHere, Ret::NotHere]);
    let mut room = Plan::<LoadBalancer>::of(&[1, 0, 1]).start();
    assert_eq!(room.ask(1, Op::Request {}).answers(), [Ret::NotHere], "there is no balancer");
}

// --- Health checks and circuit breakers

#[test]
fn a_server_that_is_down_gets_no_requests_until_it_answers_again() {
    let mut room = plan(config()).start();
    room.run(50).crash(0).run_until(299);
    assert!(!room.ran(Line::TakeOut));
    room.run_until(301);
    assert!(room.ran(Line::TakeOut), "it has not answered the checks at 100 and 200 ms");
    ask(&mut room, 6).run(130);
    assert_eq!((room.answers(), retries(&room)), (vec![Ret::Ok; 6], 0));
    room.restart(0).run_until(521);
    assert!(room.ran(Line::TakeBack));
    ask(&mut room, 3).run(25);
    assert_eq!(queue(&room, 0), 1);
}

#[test]
fn a_distant_server_that_answers_within_the_timeout_is_up() {
    let far = Plan { link: netsplit_lab::constant(160), ..plan(Config { timeout: Span::secs(2), ..config() }) };
    let mut room = Plan { timeline: load(CLIENT, 50, Span::millis(20)), ..far }.start();
    assert_eq!((room.run(2_000).answers(), room.ran(Line::TakeOut)), (vec![Ret::Ok; 50], false));
    room.crash(0).run(2_000);
    assert!(room.ran(Line::TakeOut) && room.violation().is_none());
}

#[test]
fn a_long_timeout_of_requests_keeps_no_dead_server_in_the_pool() {
    // It crashes before its first answer, or after many.
    for alive in [0, 1_000] {
        let mut room = plan(Config { timeout: Span::secs(5), ..config() }).start();
        room.run(alive).crash(0).run(1_150);
        assert!(room.ran(Line::TakeOut), "after {alive} ms");
        assert_eq!(ask(&mut room, 6).run(500).answers(), [Ret::Ok; 6], "after {alive} ms");
    }
}

#[test]
fn a_server_that_is_seconds_away_is_up_until_its_answers_stop() {
    let far = Plan { link: netsplit_lab::constant(1_500), ..plan(Config { timeout: Span::secs(10), ..config() }) };
    let mut room = Plan { timeline: load(CLIENT, 50, Span::millis(100)), ..far }.start();
    assert_eq!((room.run(12_000).answers(), room.ran(Line::TakeOut)), (vec![Ret::Ok; 50], false));
    assert!(room.crash(0).run(2_700).ran(Line::TakeOut) && room.violation().is_none());
}

#[test]
fn without_a_server_requests_are_refused() {
    let mut room = plan(config()).start();
    room.crash(0).crash(1).crash(2).run(301);
    ask(&mut room, 1).run(20);
    assert_eq!((room.last_reply(), room.ran(Line::NoServer)), (Some(Ret::Refused), true));
}

/// Without health checks: s1 is paused and gets two requests, of which its breaker has enough.
fn tripped(bug: Option<Bug>) -> Room {
    let config = Config { breaker: 2, health_check: Span::ZERO, ..config() };
    let mut room = plan(config).bug(bug.map(|bug| bug as usize)).start();
    ask(room.pause(0), 6).run(111);
    assert_eq!(breaker(&room, 0), Breaker::Open);
    room
}

#[test]
fn a_server_that_fails_again_and_again_gets_a_rest() {
    let mut room = tripped(None);
    ask(&mut room, 6).run(100);
    assert_eq!(retries(&room), 2, "none of these went to s1");
    room.resume(0).run_until(411);
    assert_eq!(breaker(&room, 0), Breaker::HalfOpen(None));
    ask(&mut room, 6).run(25);
    assert_eq!(queue(&room, 0), 1, "only the trial");
    room.run(30);
    assert_eq!(breaker(&room, 0), Breaker::Closed(0));
}

#[test]
fn a_trial_that_fails_opens_the_breaker_again() {
    let mut room = tripped(None);
    ask(room.run_until(411), 3).run(111);
    assert_eq!((breaker(&room, 0), room.times(Line::OpenBreaker)), (Breaker::Open, 2));
    assert_eq!(room.violation(), None);
}

// --- Policies

/// With s3 at a quarter of the speed of the others.
fn uneven(policy: Policy, requests: u64, every: u64) -> Room {
    let work = (Span::millis(10), Span::millis(30));
    let config = Config { policy, speeds: vec![100, 100, 25], timeout: Span::secs(5), work, ..config() };
    let timeline = load(CLIENT, requests, Span::millis(every));
    let mut room = Plan { timeline, ..plan(config) }.start();
    room.run(requests * every + 1_500);
    room
}

#[test]
fn round_robin_takes_turns_and_the_weighted_policy_goes_by_speed() {
    let shares = |policy| {
        let room = uneven(policy, 900, 30);
        let trace = room.run.trace();
        let sent = |server: &NodeId| {
            let mail = trace.messages_in(0..trace.sent()).filter(|(_, mail)| mail.tag.name == "Forward");
            mail.filter(|(_, mail)| mail.name.to == *server).count()
        };
        [0, 1, 2].map(|server| sent(&NodeId(server)))
    };
    assert_eq!(shares(Policy::RoundRobin), [300; 3]);
    let [fast, other, slow] = shares(Policy::Weighted);
    assert!(fast.abs_diff(400) < 40 && other.abs_diff(400) < 40 && slow.abs_diff(100) < 20, "{fast} {other} {slow}");
}

/// The 99th percentile of latency.
fn p99(policy: Policy) -> Span {
    let room = uneven(policy, 1_000, 14);
    let latency = |operation: &Operation<LoadBalancer>| Some(operation.answer.as_ref()?.1.since(operation.invoked.1));
    let mut latencies: Vec<Span> = room.run.history().operations().iter().filter_map(latency).collect();
    latencies.sort_unstable();
    latencies[latencies.len() * 99 / 100]
}

#[test]
fn the_slowest_requests_show_what_a_policy_is_worth() {
    let [random, in_turn, least, two, weighted] =
        [Policy::Random, Policy::RoundRobin, Policy::LeastConnections, Policy::TwoChoices, Policy::Weighted].map(p99);
    let best = least.max(two).max(weighted);
    assert!(best.scale(2, 1) < random.min(in_turn), "{random} {in_turn} {least} {two} {weighted}");
    assert!(least < two, "who looks at all servers does better than who looks at two: {least} {two}");
}

/// The longest queue when as many requests come at once as there are servers, on average over some seeds.
fn longest(policy: Policy, servers: usize) -> f64 {
    const SEEDS: u64 = 10;
    let hour = Span::secs(3_600);
    let config =
        Config { policy, work: (hour, hour), timeout: hour, queue: 1_000, health_check: Span::ZERO, ..config() };
    let run = |seed| {
        let timeline = load(servers as u16 + 1, servers as u64, Span::ZERO);
        let plan = Plan { timeline, hashing: false, ..Plan::of(&[servers, 1, 1]).config(config.clone()).seed(seed) };
        longest_queue(plan.start().run(30))
    };
    (0..SEEDS).map(run).sum::<u64>() as f64 / SEEDS as f64
}

/// Mitzenmacher's theorem for n requests and n servers: (1 + o(1)) ln n / ln ln n with one choice, and
/// ln ln n / ln 2 + O(1) with two.
#[test]
fn two_choices_keep_the_longest_queue_much_shorter_than_one() {
    let [few, many] = [100, 1_000].map(|servers| {
        let log = (servers as f64).ln();
        let (one, two) = (log / log.ln(), log.ln() / 2_f64.ln());
        let measured = [Policy::Random, Policy::TwoChoices].map(|policy| longest(policy, servers));
        assert!(measured[0] > one && measured[0] < 2.0 * one, "{servers} servers, one choice: {measured:?}, not {one}");
        assert!(
            measured[1] > two && measured[1] < two + 1.0,
            "{servers} servers, two choices: {measured:?}, not {two}"
        );
        measured
    });
    assert!(many[0] - few[0] > 1.0 && many[1] - few[1] < 0.5, "{few:?} {many:?}");
}

// --- Overload

/// Two of three servers are paused for half a second. Returns how many of the hundred requests of a later second are served.
fn served_later(retry_budget: u32) -> usize {
    let config = Config { queue: 30, retries: 3, retry_budget, ..config() };
    let mut room = Plan { timeline: load(CLIENT, 500, Span::millis(10)), ..plan(config) }.start();
    room.run_until(500).pause(0).pause(1).run_until(1_000).resume(0).resume(1).run_until(6_000);
    assert_eq!(room.violation(), None);
    room.answers()[350..450].iter().filter(|ret| **ret == Ret::Ok).count()
}

/// The servers can do 150 requests a second and get 100, so there is room for retries if at most a third of all are.
#[test]
fn retries_keep_an_overload_going_and_a_budget_ends_it() {
    assert_eq!([100, 50, 25, 0].map(served_later), [0, 0, 100, 100]);
}

// --- Bugs and faults

const ROLES: [&str; 3] = ["busy", "full", "balancer"];

/// Short queues and times, so that a few requests are enough for everything to happen.
fn busy() -> Plan<LoadBalancer> {
    let config = Config {
        queue: 3,
        breaker: 2,
        retries: 3,
        health_check: Span::millis(20),
        cool_down: Span::millis(50),
        ..config()
    };
    Plan { timeline: load(CLIENT, 300, Span::millis(12)), ..plan(config) }
}

#[test]
fn a_trial_that_never_ends_is_noticed() {
    let mut room = tripped(Some(Bug::BreakerStaysOpen));
    ask(room.run_until(411), 3).run(111);
    assert_eq!(room.violated(), Some("breaker-recovers"));
}

#[test]
fn with_every_rule_in_place_nothing_is_found_and_requests_are_served_again() {
    for seed in sample(0..300) {
        let mut room = Room::faulty(busy(), seed, &[(CLIENT, Op::Request {})], &ROLES);
        ask(&mut room, 1).run(200);
        assert_eq!((room.violation(), room.last_reply()), (None, Some(Ret::Ok)), "seed {seed}");
    }
}

#[test]
fn settings_that_cannot_work_are_refused_by_name() {
    let refused = |config| refused::<LoadBalancer>(&config, &[0, 1]);
    assert_eq!(refused(Config { speeds: vec![100, 0], ..config() }), Some("speeds"));
    assert_eq!(refused(Config { queue: 0, ..config() }), Some("queue"));
    assert_eq!(refused(Config { timeout: Span::ZERO, ..config() }), Some("timeout"));
    assert_eq!(refused(Config { work: (Span::millis(2), Span::millis(1)), ..config() }), Some("work"));
    assert_eq!(refused(Config { health_check: Span::micros(1), ..config() }), Some("health-check"));
    assert_eq!(refused(Config { health_check: Span::ZERO, ..config() }), None, "there are none");
}

// --- Mutants: the invariants that no bug switch violates

#[test]
fn a_balancer_that_reads_a_response_as_an_overload_refuses_what_was_served() {
    let mut room = plan(config()).misreading(|_, msg| {
        if let Msg::Response { attempt } = *msg {
            *msg = Msg::Overloaded { attempt };
        }
    });
    ask(&mut room, 1).run_until_violated("refused-stays-refused", 500);
}

#[test]
fn the_timeout_of_a_client_is_no_answer_while_everything_works() {
    let mut room = plan(config()).ignoring(|msg| matches!(msg, Msg::Request { .. }));
    let evidence = ask(room.run(10), 1).run_until_violated("every-request-answered", 500);
    assert_eq!(evidence, ["n5 got no answer from its balancer, although everything has worked for 400ms"]);
}

#[test]
fn a_request_without_an_answer_is_noticed() {
    let mut room = plan(config()).never_answering();
    room.ask(CLIENT, Op::Request {})
        .run(5_000)
        .ask(CLIENT, Op::Request {})
        .run_until_violated("every-request-answered", 5_000);
}

rules! {
    LoadBalancer:
    Ask => a_request_is_served_and_its_answer_comes_back,
    GiveUp => a_client_does_not_wait_for_ever,
    Forward => a_request_is_served_and_its_answer_comes_back,
    NoServer => without_a_server_requests_are_refused,
    PassOn => a_request_is_served_and_its_answer_comes_back,
    Retry => a_request_that_times_out_is_tried_at_another_server,
    Fail => a_client_learns_whether_a_failed_request_may_have_been_served,
    Check => a_server_that_is_down_gets_no_requests_until_it_answers_again,
    TakeOut => a_server_that_is_down_gets_no_requests_until_it_answers_again,
    TakeBack => a_server_that_is_down_gets_no_requests_until_it_answers_again,
    OpenBreaker => a_server_that_fails_again_and_again_gets_a_rest,
    HalfOpen => a_server_that_fails_again_and_again_gets_a_rest,
    CloseBreaker => a_server_that_fails_again_and_again_gets_a_rest,
    Enqueue => a_request_is_served_and_its_answer_comes_back,
    Refuse => a_full_queue_refuses_at_once,
    Serve => a_request_is_served_and_its_answer_comes_back,
    AnswerCheck => a_server_that_is_down_gets_no_requests_until_it_answers_again,
}

violations! {
    LoadBalancer:
    "refused-stays-refused" => a_balancer_that_reads_a_response_as_an_overload_refuses_what_was_served,
    "every-request-answered" => the_timeout_of_a_client_is_no_answer_while_everything_works,
    "every-request-answered" => a_request_without_an_answer_is_noticed,
}
