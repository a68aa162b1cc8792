//! A broken assumption excuses a protocol, and nothing else does.

use netsplit_analysis::Conclusion;
use netsplit_analysis::assumptions::{Assumption, breaches};
use netsplit_analysis::why::{Failure, Story, explain};
use netsplit_run::by_hand::{make_move, waiting};
use netsplit_run::fault_budget::FaultKind;
use netsplit_run::{Progress, Scenario, Session, Tree, file, form, gallery, open};
use netsplit_sim::{Control, Intervention, NodeId, Span};

/// n1 sends numbers to n2. It is right if all arrive, once and in order.
const COUNTER: &str = "
memory sent = 0
memory got = 0
memory wrong = false
on request go() { sent = sent + 1 send number(sent) to nodes[1] reply }
on number(n) { got = got + 1 if n != got { wrong = true } }
invariant in_order { for node in nodes { if node.wrong == true { fail \"out of order\" } } }
";

/// n1 holds a lease, and n2 takes over after it has ended. It is right if timers are on time.
const LEASE: &str = "
memory holds = false
on start { if me == nodes[0] { holds = true start timer lease in 100ms } else { start timer expiry in 150ms } }
on timer lease { holds = false }
on timer expiry { holds = true }
invariant one_holder { if nodes[0].holds == true and nodes[1].holds == true { fail \"two holders\" } }
";

/// n2 waits for n1. It is right if the message arrives in time.
const WATCH: &str = "
memory heard = false
memory suspects = false
on start { if me == nodes[0] { send alive() to peers } else { start timer silence in 100ms } }
on alive() { heard = true }
on timer silence { suspects = not heard }
invariant accurate { if nodes[1].suspects == true { fail \"suspects n1\" } }
";

const FIFO: &str = "[network]\nfifo = true";
const ONLY_LOSS: &str = "[tolerates]\nfaults = 'lost'";

fn script(code: &str, tables: &str) -> Scenario {
    let text = format!(
        "name = 'script/sandbox'\nprotocol = 'script'\n[nodes]\nnode = 2\n[config]\nscript = '''{code}'''\n{tables}"
    );
    file::parse(&text).unwrap()
}

/// Plays moves such as `hand, ask n1, deliver 0`. A number is a place among the waiting messages.
fn play(scenario: Scenario, moves: &str) -> Box<dyn Session> {
    let mut run = open(scenario).unwrap();
    for text in moves.split(", ") {
        let words: Vec<&str> = text.split(' ').collect();
        if let ["wait", span] = words[..] {
            let until = run.cursor().time + span.parse::<Span>().unwrap();
            while run.advance(until, u32::MAX) == Progress::Violated {}
        } else if text == "all" {
            while let Some(mail) = waiting(&*run).first() {
                make_move(&mut *run, Intervention::Deliver(mail.name)).unwrap();
            }
        } else {
            let what = read_move(&*run, &words);
            make_move(&mut *run, what).unwrap();
        }
    }
    run
}

fn read_move(run: &dyn Session, words: &[&str]) -> Intervention<Tree> {
    let node = || NodeId(run.names().iter().position(|name| name == words[1]).unwrap() as u16).into();
    let message = || waiting(run)[words[1].parse::<usize>().unwrap()].name;
    match words[0] {
        "hand" => Intervention::Control(Control::ByHand(true)),
        "auto" => Intervention::Control(Control::ByHand(false)),
        "deliver" => Intervention::Deliver(message()),
        "drop" => Intervention::Drop(message()),
        "duplicate" => Intervention::Duplicate(message()),
        "fire" => Intervention::Fire(node(), Some(words[2].to_owned())),
        "crash" => Intervention::crash(node()),
        "restart" => Intervention::Restart(node()),
        "skew" => Intervention::Clock(node(), 0, words[2].parse().unwrap()),
        "ask" => {
            let op = &run.about().ops[0];
            let samples: Vec<String> = op.fields.iter().map(|field| field.sample.to_owned()).collect();
            Intervention::Invoke(node(), form::operation(op, &samples))
        }
        other => panic!("no such move: {other}"),
    }
}

#[track_caller]
fn expect(scenario: Scenario, moves: &str, verdict: &str, broken: &[Assumption]) {
    let run = play(scenario, moves);
    let conclusion = Conclusion::of(&*run);
    let found: Vec<_> = breaches(&*run).iter().map(|breach| breach.assumption).collect();
    assert_eq!((conclusion.word(), &found[..]), (verdict, broken), "{conclusion}");
}

fn story(run: &mut dyn Session) -> Story {
    let failure = Failure::all(run).remove(0);
    explain(run, &failure, None, Some(7), &mut |_| {})
}

#[test]
fn reordering_is_excused_only_on_a_fifo_link() {
    expect(script(COUNTER, FIFO), "hand, ask n1, ask n1, deliver 1", "unknown", &[Assumption::Fifo]);
    expect(script(COUNTER, FIFO), "ask n1, ask n1, deliver 1", "unknown", &[Assumption::Fifo]);
    expect(script(COUNTER, FIFO), "hand, ask n1, ask n1, all", "holds", &[]);
    expect(script(COUNTER, ""), "hand, ask n1, ask n1, deliver 1", "fails", &[]);
}

#[test]
fn a_planned_fault_is_named_if_it_suspends_an_invariant() {
    let verdict = |name| Conclusion::of(&*play(gallery::find(name).unwrap(), "wait 2s")).to_string();
    let split = verdict("three-phase-commit/partition");
    assert!(split.starts_with("all holds. The protocol assumes that there are no partitions"), "{split}");
    assert!(verdict("bully/two-sides").contains("assumes that there are no partitions"));
    for name in ["three-phase-commit/intro", "bully/intro", "lock/intro", "raft/minority-partition"] {
        assert_eq!(verdict(name), "all holds", "{name}");
    }
}

#[test]
fn a_tolerated_fault_excuses_nothing() {
    let twice = [Assumption::Faults(FaultKind::Again, 0)];
    expect(script(COUNTER, FIFO), "hand, ask n1, ask n1, drop 0, all", "fails", &[]);
    expect(script(COUNTER, ONLY_LOSS), "hand, ask n1, ask n1, drop 0, all", "fails", &[]);
    expect(script(COUNTER, ONLY_LOSS), "hand, ask n1, duplicate 0, all", "unknown", &twice);
    // Neither does a move after the failure.
    expect(script(COUNTER, ONLY_LOSS), "hand, ask n1, ask n1, drop 0, all, ask n1, duplicate 0", "fails", &twice);
}

#[test]
fn a_lease_that_is_cut_short_is_excused_and_one_that_is_too_long_is_not() {
    for moves in ["hand, fire n2 expiry", "fire n2 expiry"] {
        expect(script(LEASE, ONLY_LOSS), moves, "unknown", &[Assumption::TimersOnTime]);
        expect(script(LEASE, "[tolerates]\nfaults = 'early'"), moves, "fails", &[]);
    }
    expect(script(LEASE, ONLY_LOSS), "hand, fire n1 lease, fire n2 expiry", "holds", &[]);
    expect(script(&LEASE.replace("100ms", "200ms"), ONLY_LOSS), "hand, fire n2 expiry", "fails", &[]);
}

#[test]
fn a_timeout_may_rely_on_the_stated_delay() {
    let timely = "[tolerates]\nfaults = 'late'\ndelay = '50ms'";
    expect(script(WATCH, timely), "hand, fire n2 silence", "unknown", &[Assumption::Delay(Span::millis(50))]);
    expect(script(WATCH, timely), "hand, all, fire n2 silence", "holds", &[]);
    expect(script(&WATCH.replace("100ms", "40ms"), timely), "hand, fire n2 silence", "fails", &[]);
    expect(script(WATCH, ONLY_LOSS), "hand, fire n2 silence", "fails", &[]);
}

#[test]
fn each_limit_is_named_when_it_is_exceeded_and_not_before() {
    let cases = [
        ("faults = 'crash=1'", "crash n1, crash n1, restart n1", "crash n2", Assumption::Faults(FaultKind::Crash, 1)),
        ("down = 1", "crash n1, restart n1, crash n2", "crash n1", Assumption::Down(1)),
        ("reliable = ['n2']", "crash n1", "crash n2", Assumption::Reliable(NodeId(1))),
        ("drift = '100ppm'", "skew n1 100", "skew n1 101", Assumption::BoundedClocks),
        ("requests = { go = '1s' }", "ask n1, wait 1s, ask n1", "ask n1", Assumption::RequestInterval(Span::secs(1))),
    ];
    for (key, within, beyond, assumption) in cases {
        let scenario = script(COUNTER, &format!("[tolerates]\n{key}"));
        expect(scenario.clone(), within, "holds", &[]);
        expect(scenario, &format!("{within}, {beyond}"), "holds", &[assumption]);
    }
}

#[test]
fn a_run_that_a_release_could_have_stored_keeps_its_verdict() {
    let plain = Scenario { name: String::new(), ..script(LEASE, ONLY_LOSS) };
    expect(plain.clone(), "fire n2 expiry", "fails", &[Assumption::TimersOnTime]);
    expect(plain, "hand, fire n2 expiry", "unknown", &[Assumption::TimersOnTime]);
}

#[test]
fn deadlines_count_only_while_the_run_goes_by_itself() {
    let idle = "on start { start timer tick in 1s } on timer tick { start timer tick in 1s }";
    let never_steady = format!("{idle} invariant soon {{ if steady > 1500ms {{ fail \"late\" }} }}");
    let slow = "hand, fire n1 tick, fire n1 tick, fire n1 tick";
    expect(script(&never_steady, ""), slow, "holds", &[]);
    expect(script(&never_steady, ""), &format!("{slow}, auto, wait 3s"), "fails", &[]);
    let never_answers = "memory kept = none on request go() { kept = request }";
    expect(script(never_answers, ""), "hand, ask n1, wait 60s", "holds", &[]);
    expect(script(never_answers, ""), "hand, ask n1, auto, wait 60s", "fails", &[]);
}

#[test]
fn the_lock_names_a_lease_that_ends_at_its_server_first() {
    let lock = gallery::find("lock/sandbox").unwrap();
    expect(lock.clone(), "hand, ask c1, all, fire s1 expire", "holds", &[Assumption::TimersOnTime]);
    expect(lock, "hand, ask c1, all, fire c1 lease, fire s1 expire", "holds", &[]);
}

#[test]
fn the_story_names_the_assumption_and_its_step_and_not_the_switch() {
    let story = story(&mut *play(script(COUNTER, FIFO), "hand, ask n1, ask n1, deliver 1"));
    let last = story.steps.len();
    let cause = format!("in order (FIFO), but in step {last}, number n1 → n2 arrives before an earlier number.");
    assert!(story.cause.en.ends_with(&cause), "{}", story.cause.en);
    assert!(story.steps.iter().all(|step| step.node.is_some()), "{:?}", story.steps);
    assert!(story.trigger.en.contains("arrives before"), "{}", story.trigger.en);
}

#[test]
fn a_message_that_was_dropped_by_hand_is_a_trigger() {
    let story = story(&mut *play(script(COUNTER, ""), "hand, ask n1, ask n1, drop 0, all"));
    assert!(story.trigger.en.ends_with("is not dropped, the run holds."), "{}", story.trigger.en);
}

#[test]
fn three_phase_commit_is_blamed_for_its_bug_and_not_for_a_false_timeout() {
    let wrong = Scenario { expect: Vec::new(), ..gallery::find("three-phase-commit/no-pre-commit-ack").unwrap() };
    let right = Scenario { bugs: Vec::new(), ..wrong.clone() };
    let votes = "hand, ask c1, fire c1 next, fire c1 next, fire c1 next";
    let timeouts = "fire p1 silence, fire p2 silence, fire p3 silence, all, fire p1 poll";
    expect(wrong, &format!("{votes}, all, crash c1, {timeouts}"), "fails", &[]);
    expect(right.clone(), &format!("{votes}, all, crash c1, {timeouts}"), "holds", &[]);
    expect(right, &format!("{votes}, all, {timeouts}"), "holds", &[Assumption::TimersOnTime]);
}
