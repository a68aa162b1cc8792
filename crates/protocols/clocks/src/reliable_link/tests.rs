//! The reliable link: every rule, exactly once under every loss rate, and crashes everywhere.

mod card;

use netsplit_clocks::reliable_link::{Config, Line, Msg, Op, ReliableLink, Ret, View};
use netsplit_lab::{Lab, Plan, constant, refused, rules, violations};
use netsplit_sim::{Input, Intervention, Latency, Link, Moment, MsgName, NodeId, Planned, Ratio, Span, Time};

type Nodes = Lab<ReliableLink>;

const SENDER: NodeId = NodeId(0);
const RECEIVER: NodeId = NodeId(1);

/// A sender and a receiver.
fn pair() -> Plan<ReliableLink> {
    Plan::of(&[1, 1])
}

fn ms(millis: u64) -> Span {
    Span::millis(millis)
}

fn send(text: impl ToString) -> Op {
    Op::Send { text: text.to_string().as_str().into() }
}

fn delivered(nodes: &Nodes, receiver: NodeId) -> u64 {
    match nodes.view(receiver) {
        View::Receiver(receiver) => receiver.inboxes().values().map(|inbox| inbox.delivered).sum(),
        View::Sender(_) => panic!("no receiver"),
    }
}

/// The latest parcels that were delivered.
fn last(nodes: &Nodes) -> Vec<String> {
    match nodes.view(RECEIVER) {
        View::Receiver(receiver) => {
            receiver.inboxes()[&SENDER].last.iter().map(|parcel| parcel.text.to_string()).collect()
        }
        View::Sender(_) => panic!("no receiver"),
    }
}

#[test]
fn on_a_good_line_a_parcel_costs_two_messages_and_a_round_trip() {
    let mut nodes = pair().start();
    nodes.ask(SENDER, send("a")).run(19);
    assert_eq!((delivered(&nodes, RECEIVER), nodes.answers()), (1, vec![]));
    nodes.run(1);
    assert_eq!(nodes.answers(), [Ret::Delivered]);
    assert_eq!(nodes.run(10_000).messages(), 2, "no timer is left to run");
}

#[test]
fn no_more_than_the_window_is_under_way() {
    let mut nodes = pair().start();
    for n in 0..10 {
        nodes.ask(SENDER, send(n));
    }
    assert_eq!(nodes.messages(), 4);
    assert_eq!(nodes.face(SENDER).note.as_deref(), Some("4 in transit, 6 waiting"));
    assert_eq!(nodes.run(20).messages(), 4 + 4 + 4, "four acknowledged, the next four sent");
    nodes.run(100);
    assert_eq!((delivered(&nodes, RECEIVER), nodes.figures()), (10, vec![10, 0, 0, 200]));
}

#[test]
fn what_is_not_acknowledged_is_sent_again_and_not_delivered_again() {
    let mut nodes = pair().start();
    nodes.cut(RECEIVER, SENDER).ask(SENDER, send("a")).run(245);
    assert_eq!((nodes.times(Line::Retry), nodes.times(Line::Again), delivered(&nodes, RECEIVER)), (3, 2, 1));
    nodes.heal().run(100);
    assert_eq!((nodes.answers(), delivered(&nodes, RECEIVER)), (vec![Ret::Delivered], 1));
}

#[test]
fn what_comes_early_waits_for_what_is_due() {
    let mut nodes = pair().start();
    nodes.ask(SENDER, send("a")).ask(SENDER, send("b")).ask(SENDER, send("c"));
    let first = MsgName { from: SENDER, to: RECEIVER, nth: 0, copy: 0 };
    nodes.apply(Intervention::Delay(first, ms(20))).run(15);
    assert_eq!((delivered(&nodes, RECEIVER), nodes.times(Line::Early)), (0, 2));
    assert_eq!(nodes.face(RECEIVER).note.as_deref(), Some("2 came too early"));
    nodes.run(20);
    assert_eq!((delivered(&nodes, RECEIVER), last(&nodes).concat()), (3, "abc".to_owned()));
}

#[test]
fn a_parcel_is_given_up_after_as_many_tries_as_set_and_the_client_is_told() {
    let mut nodes = pair().config(Config { give_up: 3, ..Config::default() }).start();
    nodes.together(&[SENDER]).ask(SENDER, send("a")).run(239);
    assert_eq!((nodes.answers(), nodes.messages()), (vec![], 3));
    nodes.run(1);
    assert_eq!((nodes.answers(), nodes.messages()), (vec![Ret::GaveUp], 3));
    nodes.heal().ask(SENDER, send("b")).run(100);
    assert_eq!((last(&nodes).concat(), nodes.times(Line::Skip)), ("b".to_owned(), 1), "nobody waits for a");
    assert_eq!(nodes.violation(), None);
}

#[test]
fn a_parcel_given_up_may_have_arrived() {
    let mut nodes = pair().config(Config { give_up: 2, ..Config::default() }).start();
    nodes.cut(RECEIVER, SENDER).ask(SENDER, send("a")).run(500);
    assert_eq!((nodes.answers(), delivered(&nodes, RECEIVER)), (vec![Ret::GaveUp], 1));
    assert_eq!(nodes.violation(), None);
}

#[test]
fn nothing_is_acknowledged_before_it_is_on_the_disk() {
    let mut nodes = pair().disk(ms(30)).start();
    nodes.ask(SENDER, send("a")).run(69); // 30 for the sender's disk, 10 for the way, 30 for the receiver's
    assert_eq!(nodes.messages(), 1);
    assert_eq!(nodes.run(1).messages(), 2);
}

#[test]
fn the_outbox_and_the_next_number_outlive_a_crash() {
    let mut nodes = pair().start();
    nodes.ask(SENDER, send("a")).run(100).together(&[SENDER]).ask(SENDER, send("b"));
    nodes.crash(SENDER).heal().restart(SENDER).ask(SENDER, send("c")).run(100);
    assert_eq!((last(&nodes).concat(), nodes.times(Line::Resume)), ("abc".to_owned(), 1));
    assert_eq!(nodes.answers(), [Ret::Delivered, Ret::Delivered, Ret::Delivered]);
    assert_eq!(nodes.violation(), None);
}

#[test]
fn each_sender_has_its_numbers_at_its_receiver() {
    let mut nodes = Plan::<ReliableLink>::of(&[3, 2]).start();
    for sender in 0..3 {
        for n in 0..5 {
            nodes.ask(sender, send(n));
        }
    }
    nodes.run(500);
    assert_eq!((delivered(&nodes, NodeId(3)), delivered(&nodes, NodeId(4))), (10, 5), "s1 and s3 to r1, s2 to r2");
    assert_eq!(nodes.violation(), None);
}

#[test]
fn a_receiver_does_not_send() {
    let mut nodes = pair().start();
    assert_eq!(nodes.ask(RECEIVER, send("a")).answers(), [Ret::NotASender]);
}

#[test]
fn everything_is_delivered_exactly_once_under_every_loss_rate_below_one() {
    for (loss, secs) in [(0, 2), (10, 10), (30, 10), (50, 20), (70, 40), (90, 300), (97, 3_000)] {
        for seed in 0..4 {
            let link = Link {
                latency: Latency::Uniform(ms(1), ms(60)),
                loss: Ratio::new(loss, 100),
                duplicate: Ratio::new(20, 100),
                reorder: Ratio::new(30, 100),
                fifo: false,
            };
            let mut nodes = Plan { link, seed, ..pair() }.start();
            for n in 0..40 {
                nodes.ask(SENDER, send(n));
            }
            nodes.run(1_000 * secs);
            assert_eq!((delivered(&nodes, RECEIVER), nodes.violation()), (40, None), "loss {loss}, seed {seed}");
            assert_eq!(nodes.answers(), vec![Ret::Delivered; 40], "loss {loss}, seed {seed}");
            assert_eq!(last(&nodes), ["34", "35", "36", "37", "38", "39"]);
        }
    }
}

#[test]
fn a_parcel_is_sent_about_one_over_the_share_of_good_round_trips() {
    let link = Link { loss: Ratio::new(1, 2), ..constant(10) };
    let mut sent = 0;
    for seed in 0..200 {
        let mut nodes = Plan { link, seed, ..pair() }.start();
        for _ in 0..10 {
            nodes.ask(SENDER, send("a")).run(10_000);
        }
        sent += 10 + nodes.figures()[2];
    }
    // Each try ends with an acknowledgement with probability 1/4. Tries are geometric: the mean is 4, and that of 2,000
    // parcels is within 0.3 of it with all but certainty.
    let mean = sent as f64 / 2_000.0;
    assert!((mean - 4.0).abs() < 0.3, "{mean}");
}

#[test]
fn a_crash_at_any_event_and_a_restart_lose_and_double_nothing() {
    let at = |n: u64| Moment { at: Time::ZERO + ms(20 * n), after: 0 };
    let sends = (1..=8).map(|n| Planned { when: at(n), what: Intervention::Invoke(SENDER.into(), send(n)) });
    for disk in [0, 15] {
        let base = Plan { disk: ms(disk), timeline: sends.clone().collect(), ..pair() }.start();
        for node in [SENDER, RECEIVER] {
            base.crash_everywhere(400, &[node.0], 400, |nodes| {
                nodes.ask(SENDER, send("the last")).run(1_000);
                assert_eq!((last(nodes).last().map(String::as_str), nodes.violation()), (Some("the last"), None));
                let answered = nodes.answers().len();
                assert!(answered as u64 <= delivered(nodes, RECEIVER));
                assert!(node == SENDER || answered == 9, "what a sender's crash did not take is answered");
            });
        }
    }
}

/// What may be sent.
fn parcels() -> Vec<(u16, Op)> {
    (0..10).map(|n| (SENDER.0, send(n))).collect()
}

#[test]
fn with_every_rule_in_place_nothing_is_found_and_all_arrives_in_the_end() {
    for seed in 0..400 {
        let give_up = if seed % 2 == 0 { 0 } else { 2 + seed as u32 % 4 };
        let config = Config { window: 1 + seed as u32 % 6, give_up, ..Config::default() };
        let mut nodes = Lab::faulty(pair().config(config), seed, &parcels(), &[]);
        nodes.ask(SENDER, send("the last")).run(4_000);
        assert_eq!(nodes.violation(), None, "seed {seed}");
        assert_eq!(nodes.figures()[1], 0, "seed {seed}: the outbox is empty");
        assert_eq!(last(&nodes).last().map(String::as_str), Some("the last"), "seed {seed}");
    }
}

#[test]
fn impossible_settings_are_refused_by_name() {
    let refused = |config: Config, parts: &[usize]| refused::<ReliableLink>(&config, parts);
    assert_eq!(refused(Config { window: 0, ..Config::default() }, &[0, 1]), Some("window"));
    assert_eq!(refused(Config { retry: Span::ZERO, ..Config::default() }, &[0, 1]), Some("retry"));
    assert_eq!(refused(Config::default(), &[0, 7]), Some("parts"));
}

// --- Mutants: the invariants that no bug switch violates

#[test]
fn a_receiver_that_swaps_two_numbers_delivers_out_of_order() {
    let mut nodes = pair().misreading(|_, msg| {
        if let Msg::Data { seq, .. } = msg {
            *seq ^= 1;
        }
    });
    nodes.ask(SENDER, send("a")).ask(SENDER, send("b")).run_until_violated("in-order", 20);
}

#[test]
fn a_sender_that_counts_each_timeout_twice_gives_up_early() {
    let mut nodes = pair().config(Config { give_up: 2, ..Config::default() }).mutant(|node, input| {
        if let Input::Timer(timer) = input {
            node.handle(Input::Timer(timer));
        }
        node.handle(input);
    });
    nodes.cut(SENDER, RECEIVER).ask(SENDER, send("a")).run_until_violated("gives-up-as-configured", 100);
}

#[test]
fn a_request_without_an_answer_is_noticed() {
    let mut nodes = pair().never_answering();
    nodes.ask(SENDER, send("a")).run(5_000).ask(SENDER, send("a")).run_until_violated("every-request-answered", 5_000);
}

#[test]
fn a_flood_of_messages_is_noticed() {
    pair().echoing().ask(SENDER, send("a")).run_until_violated("messages-bounded", 1_000);
}

rules! {
    ReliableLink:
    Accept => on_a_good_line_a_parcel_costs_two_messages_and_a_round_trip,
    Window => no_more_than_the_window_is_under_way,
    Retry => what_is_not_acknowledged_is_sent_again_and_not_delivered_again,
    GiveUp => a_parcel_is_given_up_after_as_many_tries_as_set_and_the_client_is_told,
    Acknowledged => no_more_than_the_window_is_under_way,
    Resume => the_outbox_and_the_next_number_outlive_a_crash,
    Skip => a_parcel_is_given_up_after_as_many_tries_as_set_and_the_client_is_told,
    Again => what_is_not_acknowledged_is_sent_again_and_not_delivered_again,
    Early => what_comes_early_waits_for_what_is_due,
    Deliver => each_sender_has_its_numbers_at_its_receiver,
    Ack => nothing_is_acknowledged_before_it_is_on_the_disk,
}

violations! {
    ReliableLink:
    "in-order" => a_receiver_that_swaps_two_numbers_delivers_out_of_order,
    "gives-up-as-configured" => a_sender_that_counts_each_timeout_twice_gives_up_early,
    "every-request-answered" => a_request_without_an_answer_is_noticed,
    "messages-bounded" => a_flood_of_messages_is_noticed,
}
