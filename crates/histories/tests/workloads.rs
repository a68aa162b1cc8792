//! Maelstrom's workloads, and the names of anomalies.

use netsplit_histories::verdict::{Budget, Unknown, Verdict};
use netsplit_histories::workload::{Finding, History, Options, Promise, Unread, Workload};

const PLENTY: Budget = Budget { steps: 100_000_000, bytes: 1 << 30 };

fn read(model: &str, text: &str) -> (Workload, History) {
    let workload = Workload::named(model).expect(model);
    (workload, History::read(workload, None, text.as_bytes(), usize::MAX).expect(text))
}

fn judge(model: &str, text: &str, options: &Options) -> Finding {
    let (workload, history) = read(model, text);
    workload.judge(workload.usual_promise(), &history, options).expect(text)
}

/// `true`, `unknown`, or the anomaly's name.
fn said(model: &str, text: &str) -> &'static str {
    match judge(model, text, &Options::new(PLENTY)) {
        Finding::Verdict(Verdict::Holds { .. }, None) => "true",
        Finding::Verdict(Verdict::Fails(_), Some(anomaly)) => anomaly.name,
        Finding::NothingJudged(_) => "unknown",
        other => panic!("{other:?} for {text}"),
    }
}

/// An operation that ends before the next begins.
fn op(process: u32, function: &str, value: &str, end: &str, answer: &str) -> String {
    format!("{process} :invoke :{function} {value}\n{process} :{end} :{function} {answer}\n")
}

fn did(function: &str, value: &str, end: &str) -> String {
    op(0, function, value, end, value)
}

fn saw(process: u32, answer: &str) -> String {
    op(process, "read", "nil", "ok", answer)
}

#[test]
fn a_counter_ends_at_the_sum_of_what_may_have_happened() {
    let adds = [did("add", "3", "ok"), did("add", "100", "fail"), did("add", "-5", "info"), did("add", "10", "info")];
    let adds = adds.concat() + &saw(1, "0");
    for count in -4..16 {
        let expected = if [3, -2, 13, 8].contains(&count) { "true" } else { "wrong-count" };
        assert_eq!(said("pn-counter", &[&*adds, &saw(1, &count.to_string()), &saw(2, "3")].concat()), expected);
    }
    assert_eq!(said("g-counter", &(saw(1, "0") + &did("add", "1", "ok"))), "unknown");
    assert_eq!(said("g-counter", &(adds + &op(1, "read", "nil", "fail", "nil"))), "unknown");
}

#[test]
fn marks_say_which_reads_are_final() {
    let marked = "{:process 0 :type :invoke :f :add :value 1} {:process 0 :type :ok :f :add :value 1}
        {:process 1 :type :invoke :f :read} {:process 1 :type :ok :f :read :value 0}
        {:process 2 :type :invoke :f :read :final? true} {:process 2 :type :ok :f :read :value 1}";
    assert_eq!(said("g-counter", marked), "true");
    assert_eq!(said("g-counter", &marked.replace(":final? true", "")), "wrong-count");
    let calls = read("g-counter", marked).1.contents().calls.clone();
    let holds = |read| {
        let history = History::new(calls.clone(), [read]);
        Workload::GCounter
            .judge(Workload::GCounter.usual_promise(), &history, &Options::new(PLENTY))
            .map(|it| it.holds())
    };
    assert_eq!((holds(1), holds(2)), (Ok(Some(false)), Ok(Some(true))));
}

#[test]
fn a_set_ends_with_all_that_was_added() {
    let sent = [did("broadcast", "1", "ok"), did("broadcast", "2", "info"), did("broadcast", "3", "fail")].concat();
    for (earlier, last, expected) in [
        ("[]", "[1]", "true"),
        ("[]", "[2 1]", "true"),
        ("[]", "[2]", "lost-write"),
        ("[2]", "[1]", "lost-write"),
        ("[]", "[1 3]", "thin-air"),
        ("[]", "[1 4]", "thin-air"),
    ] {
        assert_eq!(said("broadcast", &[&*sent, &saw(1, earlier), &saw(1, last)].concat()), expected, "{last}");
    }
    assert_eq!(said("broadcast", &[&*sent, &saw(1, "[\"1\"]")].concat()), "wrong-type");
    assert_eq!(said("broadcast", &(did("broadcast", "1", "info") + &saw(1, "[]"))), "unknown");
    assert_eq!(said("broadcast", &(did("broadcast", "1", "info") + &saw(1, "[1]"))), "true");
    let removed = did("add", "1", "ok") + &did("remove", "1", "ok");
    assert_eq!(said("g-set", &[&*removed, &saw(1, "[]"), &saw(2, "[]")].concat()), "true");
    assert_eq!(said("g-set", &[&*removed, &saw(1, "[]"), &saw(2, "[1]")].concat()), "divergence");
}

#[test]
fn long_reads_are_judged_as_short_ones() {
    for quote in ["", "\""] {
        let values: Vec<String> = (0..200).map(|value| format!("{quote}{value}{quote}")).collect();
        let added: String = values.iter().map(|value| did("add", value, "ok")).collect();
        let ending = |values: &[String]| added.clone() + &saw(1, &format!("#{{{}}}", values.join(" ")));
        assert_eq!((said("g-set", &ending(&values)), said("set", &ending(&values))), ("true", "true"));
        let retyped = (0..200).map(|value| if quote.is_empty() { format!("\"{value}\"") } else { value.to_string() });
        let retyped = ending(&retyped.collect::<Vec<String>>());
        assert_eq!((said("g-set", &retyped), said("set", &retyped)), ("wrong-type", "true"));
        let (set, history) = read("set", &retyped);
        assert!(set.remarks(&history)[0].en.contains("came back"));
        assert_eq!(said("g-set", &ending(&values[1..])), "lost-write");
        assert_eq!(said("set", &ending(&values[..199])), "stale-read");
    }
}

#[test]
fn identifiers_differ() {
    let two = |end, second| op(0, "generate", "nil", "ok", "1") + &op(1, "generate", "nil", end, second);
    for (end, second, expected) in
        [("ok", "2", "true"), ("ok", "\"1\"", "true"), ("fail", "1", "true"), ("ok", "1", "duplicate")]
    {
        assert_eq!(said("unique-ids", &two(end, second)), expected, "{end} {second}");
    }
}

fn send(process: u32, message: u32, offset: u32) -> String {
    op(process, "send", &format!("[[:send \"k\" {message}]]"), "ok", &format!("[[:send \"k\" [{offset} {message}]]]"))
}

fn poll(process: u32, pairs: &str) -> String {
    op(process, "poll", "[[:poll]]", "ok", &format!("[[:poll {{\"k\" [{pairs}]}}]]"))
}

#[test]
fn logs_keep_their_offsets() {
    let sent = [send(0, 1, 10), send(0, 2, 20), send(0, 3, 30)].concat();
    let (all, assign) = (poll(9, "[10 1] [20 2] [30 3]"), op(1, "assign", "[\"k\"]", "ok", "[\"k\"]"));
    let fourth = |end| op(2, "send", "[[:send \"k\" 4]]", end, "[[:send \"k\" 4]]");
    for (rest, expected) in [
        (vec![poll(1, "[10 1]"), poll(1, ""), poll(1, "[20 2]")], "true"),
        (vec![poll(1, "[10 1] [20 2]"), assign, poll(1, "[10 1]")], "true"),
        (vec![all.clone(), fourth("info"), poll(1, "[40 4]")], "true"),
        (vec![all.clone(), fourth("fail"), poll(1, "[40 4]")], "G1a"),
        (vec![all.clone(), poll(1, "[40 4]")], "thin-air"),
        (vec![all.clone(), poll(1, "[40 4]"), fourth("info")], "future-read"),
        (vec![all.clone(), poll(1, "[40 3]")], "duplicate"),
        (vec![send(1, 4, 20)], "inconsistent-offsets"),
        (vec![poll(1, "[10 2]")], "inconsistent-offsets"),
        (vec![poll(1, "[20 2]")], "lost-write"),
        (vec![send(0, 4, 25)], "nonmonotonic-send"),
        (vec![poll(1, "[10 1]"), poll(1, "[10 1]")], "nonmonotonic-poll"),
        (vec![poll(1, "[20 2] [10 1]")], "int-nonmonotonic-poll"),
        (vec![all.clone(), poll(1, "[10 1]"), poll(1, "[30 3]")], "poll-skip"),
        (vec![all.clone(), poll(1, "[10 1] [30 3]")], "int-poll-skip"),
    ] {
        assert_eq!(said("kafka", &(sent.clone() + &rest.concat())), expected, "{rest:?}");
    }
    assert_eq!(said("kafka", &poll(1, "")), "unknown");
    let (kafka, history) = read("kafka", &(sent + &poll(1, "[10 1]")));
    assert_eq!(kafka.remarks(&history)[0].en, "acknowledged messages that no poll returned: 2");
}

#[test]
fn without_a_success_nothing_is_judged() {
    for workload in Workload::all() {
        for promise in workload.promises() {
            let found = workload.judge(promise, &History::new(Vec::new(), []), &Options::new(PLENTY));
            assert!(matches!(found, Ok(Finding::NothingJudged(_))), "{workload:?} {promise:?}");
        }
    }
    assert_eq!(said("list-append", &did("txn", "[[:append 1 1]]", "fail")), "unknown");
    assert_eq!(said("register", &did("write", "1", "info")), "unknown");
}

#[test]
fn a_store_converges_only_if_two_final_reads_agree() {
    let converges = |text: &str| {
        let (kv, history) = read("kv", text);
        kv.judge(Promise::CONVERGENT, &history, &Options::new(PLENTY)).expect(text).holds()
    };
    let (wrote, both) = (did("write", "1", "ok"), saw(1, "1") + &saw(2, "1"));
    assert_eq!(converges(&[&*wrote, &both].concat()), Some(true));
    assert_eq!(converges(&[&*wrote, &both, &did("write", "2", "fail")].concat()), Some(true));
    assert_eq!(converges(&[&*wrote, &saw(1, "1"), &saw(2, "nil")].concat()), Some(false));
    assert_eq!(converges(&[&*wrote, &saw(1, "1"), &op(2, "read", "nil", "fail", "nil")].concat()), None);
    assert_eq!(converges(&[&*both, &wrote].concat()), None);
    assert_eq!(converges(&[&*did("write", "1", "info"), &both].concat()), None);
}

#[test]
fn anomalies_of_queues_have_names() {
    let two = did("enqueue", "1", "ok") + &did("enqueue", "2", "ok");
    for (taken, expected) in [
        (["1", "1"], "duplicate"),
        (["2", "1"], "out-of-order"),
        (["1", "nil"], "false-empty"),
        (["1", "3"], "thin-air"),
    ] {
        let taken = taken.map(|value| op(1, "dequeue", "nil", "ok", value)).concat();
        assert_eq!(said("queue", &(two.clone() + &taken)), expected);
    }
}

#[test]
fn dependencies_between_all_transactions_count_as_memory() {
    for (model, write) in [("list-append", "append"), ("rw-register", "w")] {
        let reads = did("txn", "[[:r 1 nil]]", "ok").repeat(300);
        let writes: String = (0..300).map(|value| did("txn", &format!("[[:{write} 1 {value}]]"), "ok")).collect();
        let little = Options::new(Budget { bytes: 1 << 20, ..PLENTY });
        let gave_up = Finding::Verdict(Verdict::Unknown(Unknown::Bytes(1 << 20)), None);
        assert_eq!(judge(model, &(reads.clone() + &writes), &little), gave_up);
        assert_eq!(said(model, &(reads + &writes)), "true");
    }
}

#[test]
fn the_real_time_order_of_many_clients_counts_as_memory() {
    let all = |kind| (0..200).map(|process| format!("{process} :{kind} :txn [[:r 1 nil]]\n")).collect::<String>();
    let text = (all("invoke") + &all("ok")).repeat(2);
    assert_eq!(judge("list-append", &text, &Options::new(Budget { bytes: 1 << 20, ..PLENTY })).holds(), None);
    assert_eq!(said("list-append", &text), "true");
}

#[test]
fn the_writes_that_each_read_may_have_seen_count_as_memory() {
    let text = (did("write", "1", "ok") + &saw(0, "1")).repeat(300);
    let calls = read("register", &text).1.contents().calls.clone();
    let (_, history) = netsplit_histories::formats::stores(&calls, true).expect("its operations");
    let judged = |bytes| netsplit_histories::causal::judge(&history, Budget { bytes, ..PLENTY });
    assert_eq!(judged(1 << 20), Verdict::Unknown(Unknown::Bytes(1 << 20)));
    assert_eq!(judged(1 << 23), Verdict::Holds { order: None });
}

#[test]
fn the_history_itself_can_count_as_memory() {
    let text = did("add", "1", "ok").repeat(1_000);
    let unread = History::read(Workload::GCounter, None, text.as_bytes(), 100_000);
    assert_eq!(unread.err(), Some(Unread::TooLarge(100_000)));
    let mut options = Options::new(Budget { bytes: 500_000, ..PLENTY });
    assert_eq!(judge("counter", &text, &options).holds(), Some(true));
    options.count_history = true;
    assert_eq!(judge("counter", &text, &options).holds(), None);
}

#[test]
fn an_update_that_seems_refused_and_counts_as_done_gets_a_remark() {
    let remarks = |model, text: &str| {
        let (workload, history) = read(model, text);
        workload.remarks(&history).into_iter().map(|remark| remark.en).collect::<String>()
    };
    for (model, function, value, answer) in [
        ("register", "write", "1", "false"),
        ("kv", "delete", "nil", "false"),
        ("queue", "enqueue", "1", ":error"),
        ("g-set", "add", "1", "false"),
        ("counter", "increment", "1", "false"),
        ("register", "cas", "[1 2]", "\"false\""),
    ] {
        let remark = remarks(model, &op(0, function, value, "ok", answer).repeat(2));
        assert!(remark.starts_with(&format!("line 1: this {function} was answered")), "{function}: {remark}");
        assert!(remark.contains("counts as done (2 in all)"), "{remark}");
    }
    let meant = [
        did("write", "false", "ok"),
        saw(0, "false"),
        op(0, "write", "1", "fail", "false"),
        op(0, "cas", "[1 2]", "ok", "false"),
    ];
    assert_eq!(remarks("register", &meant.concat()), "");
}
