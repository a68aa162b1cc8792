//! A story tells each cause that its failure needs, and names no trigger that it does not need.

use super::{COPIED, PUT_AND_GET, adds, explained, in_view, lines, of_nodes, of_script, played, says};
use netsplit_analysis::why::{Failure, Story, explain};

fn triggers(why: &Story) -> Vec<usize> {
    why.steps.iter().filter(|step| step.is_trigger).map(|step| step.number).collect()
}

/// n1 buys at the first price that it is offered. n3 is the cheaper seller.
const SHOPPING: &str = "\
memory paid = none
on request shop() { send ask() to peers; send thanks() to peers; reply }
on ask() from buyer { if me == nodes[1] { send offer(9) to buyer } else { send offer(5) to buyer } }
on thanks() { }
on offer(price) { if paid == none { paid = price } }
invariant cheap { if nodes[0].paid == 9 { fail \"pays too much\" at nodes[0] } }
";

#[test]
fn by_hand_a_question_that_must_not_arrive_is_named_and_a_harmless_message_is_only_marked() {
    let moves = "{ at = '0s', after = 3, by-hand = true }, { at = '1ms', invoke = 'n1', op.shop = {} },
        { at = '20ms', deliver = { from = 'n1', to = 'n2', nth = 0 } },
        { at = '40ms', deliver = { from = 'n2', to = 'n1', nth = 0 } }";
    let (_, why) = explained(of_nodes(3, SHOPPING, moves), "cheap");
    assert_eq!(
        why.trigger.en,
        "The failure needs n1's `ask` to n3 of step 1 to come late or never. \
         It does not happen if that message and any reply arrive at once."
    );
    assert_eq!(triggers(&why), [1]);
    says(
        &in_view(&why),
        &["ask to n2, and to n3 (still on its way at the end)", "thanks to n2, n3 (each still on its way at the end)"],
    );
}

#[test]
fn by_hand_a_late_message_is_named_beside_a_fault() {
    let script = "\
memory is_open = false
memory is_turned_away = false
disk lives = 0
on start { lives += 1 }
on request go() { send open() to peers; reply }
on open() { is_open = true }
on request enter() { is_turned_away = not is_open; reply }
invariant welcome { let n = nodes[1]
    if n.is_open == true and n.is_turned_away and durable(nodes[0].lives) > 1 { fail \"was closed\" at n } }
";
    let moves = "{ at = '0s', after = 2, by-hand = true }, { at = '1ms', invoke = 'n1', op.go = {} },
        { at = '2ms', crash = 'n1' }, { at = '3ms', restart = 'n1' }, { at = '4ms', invoke = 'n2', op.enter = {} },
        { at = '20ms', deliver = { from = 'n1', to = 'n2', nth = 0 } }";
    let (_, why) = explained(of_script(script, moves), "welcome");
    says(&why.trigger.en, &["The trigger: without step 4,", "also needs n1's `open` to n2 of step 3 to come late"]);
    says(&in_view(&why), &["sends open to n2 (late: it arrives in step 6)"]);
}

#[test]
fn an_overwritten_value_is_decisive_although_only_a_read_has_seen_it_and_a_copy_is_left() {
    let script = "\
promise linearizable
promise no answers
memory store = {}
memory backup = {}
on request put(key, value) { store[key] = value; backup[key] = value; send copy(key, value) to peers; start timer tidy in 150ms }
on timer tidy { store = {}; send tidy() to peers }
on copy(key, value) { store[key] = value }
on tidy() { store = {} }
on request get(key) { reply store[key] }
";
    let timeline = "{ at = '10ms', invoke = 'n1', op.put = { key = 'x', value = '7' } },
        { at = '100ms', invoke = 'n1', op.get = { key = 'x' } }, { at = '200ms', invoke = 'n1', op.get = { key = 'x' } }";
    let mut session = played(of_script(script, timeline));
    let failure = Failure::all(&*session).remove(0);
    let why = explain(&mut *session, &failure, None, Some(1), &mut |_| {});
    assert_eq!(why.origin.en, "n1's `store` loses the value of `put x 7` in step 4.");
    assert!(why.steps[3].is_decisive && !why.steps[3].is_folded, "{}", lines(&why));
}

#[test]
fn a_clock_is_told_with_its_amount_and_its_direction() {
    let script = "memory x = 0\non request add(name) { x = 1; reply }\n\
        invariant zero { if nodes[0].x == 1 { fail \"has one\" at nodes[0] } }";
    let clocks = "{ at = '50ms', clock = 'n1', offset = '100ms' }, { at = '60ms', clock = 'n1', offset = '-130ms' },
        { at = '70ms', clock = 'n2', drift = '-50000ppm' }";
    let (_, why) = explained(of_script(script, &format!("{clocks}, {}", adds(&["a"]))), "zero");
    assert_eq!(
        Vec::from_iter(why.steps[..3].iter().map(|step| step.heading.en.as_str())),
        [
            "The clock of n1 jumps 100ms forward",
            "The clock of n1 jumps 130ms back and is now 30ms behind",
            "The clock of n2 begins to run 5% slow"
        ]
    );
}

#[test]
fn of_the_forgotten_variables_only_the_one_is_named_that_the_failure_needs() {
    let script = "\
memory is_paid = false
memory visits = 0
disk payments = 0
on request add(name) { visits += 1
    if not is_paid { is_paid = true; payments += 1 }
    reply }
invariant once { if durable(nodes[0].payments) > 1 { fail \"pays twice\" at nodes[0] } }
";
    let crash = ", { at = '150ms', crash = 'n1' }, { at = '160ms', restart = 'n1' }";
    let (_, why) = explained(of_script(script, &(adds(&["a", "a"]) + crash)), "once");
    assert_eq!(
        why.trigger.en,
        "The trigger: without step 2, the run holds. n1 forgets `is_paid` in step 2, and step 3 reads false instead of true. \
         With `disk is_paid`, this failure does not happen."
    );
    // The disk would not help here, and nothing else is claimed.
    let reset = format!("{script}on start {{ is_paid = false }}");
    let (_, why) = explained(of_script(&reset, &(adds(&["a", "a"]) + crash)), "once");
    assert!(why.trigger.en.ends_with("and step 5 reads false instead of true."), "{}", why.trigger.en);
}

/// n1 connects with retries, and then sends an order. n2 carries out a duplicate, too.
const ORDERS: &str = "\
memory is_connected = false
memory done = 0
on request add(name) { connect(); reply }
function connect() { send hello() to peers; start timer retry in 100ms }
on timer retry { connect() }
on hello() from p { send welcome() to p }
on welcome() from p { if not is_connected { is_connected = true; stop timer retry; send order() to p } }
on order() { done += 1 }
invariant once { if nodes[1].done == 2 { fail \"does it twice\" at nodes[1] } }
";

#[test]
fn a_fault_that_only_moves_later_events_is_no_trigger() {
    // Each fault, with the time at which the order is then on its way, and its number.
    let cases = [
        ("{ at = '101ms', drop = { from = 'n1', to = 'n2', nth = 0 } }", 225, 2),
        ("{ at = '111ms', drop = { from = 'n2', to = 'n1', nth = 0 } }", 225, 2),
        ("{ at = '101ms', delay = { from = 'n1', to = 'n2', nth = 0, by = '50ms' } }", 175, 1),
        ("{ at = '101ms', delay = { from = 'n1', to = 'n2', nth = 0, by = '1s' } }", 225, 2),
        ("{ at = '101ms', pause = 'n2' }, { at = '160ms', resume = 'n2' }", 175, 1),
        ("{ at = '101ms', crash = 'n2' }, { at = '250ms', restart = 'n2' }", 325, 3),
    ];
    for (fault, at, nth) in cases {
        let duplicate = format!("{{ at = '{at}ms', duplicate = {{ from = 'n1', to = 'n2', nth = {nth} }} }}");
        let (_, why) = explained(of_script(ORDERS, &format!("{}, {fault}, {duplicate}", adds(&["a"]))), "once");
        says(&why.trigger.en, &["The trigger: if n1's `order` to n2", "The failure does not need the fault in step"]);
        assert_eq!(triggers(&why).len(), 1, "{fault}");
    }
}

#[test]
fn a_delay_stays_the_trigger_if_a_request_comes_meanwhile() {
    let delay = "{ at = '101ms', delay = { from = 'n1', to = 'n2', nth = 0, by = '1s' } }";
    let (_, why) = explained(of_script(COPIED, &format!("{PUT_AND_GET}, {delay}")), "linearizable");
    assert_eq!(why.trigger.en, "The trigger: if n1's `copy` to n2 of step 1 is not delayed, the run holds.");
    says(&in_view(&why), &["to n2 (delayed, and still on its way at the end)"]);
}

#[test]
fn a_mistake_of_a_script_is_no_variable() {
    let script = "memory x = 0\non request add(name) { x = 5 / x; reply }\n";
    let (_, why) = explained(of_script(script, &adds(&["a"])), "no-mistakes");
    assert_eq!(in_view(&why), "n1 gets the request `add a`: stops at a mistake in the script.\n");
}
