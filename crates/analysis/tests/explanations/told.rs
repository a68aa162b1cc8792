//! A failure in a few notes, one of which says where a change of the script acts.

use super::{TALLY, adds, of_gallery, of_script, played};
use netsplit_analysis::missed_message_in_words;
use netsplit_analysis::picture::Act;
use netsplit_analysis::why::{Failure, OriginalRun, ToldRun, explain, tell_failure};
use netsplit_run::{Scenario, file, open, script};
use netsplit_sim::trace::What;
use netsplit_sim::{MsgId, NodeId};
use netsplit_teaching::lesson::notes;

/// Tells the first failure, and checks that the page can show all its notes.
fn told(scenario: Scenario, original: Option<&Scenario>) -> ToldRun {
    let mut session = played(scenario.clone());
    let failure = Failure::all(&*session).into_iter().next().expect("it fails");
    let before = session.cursor();
    let told = tell_failure(&mut *session, &failure, original);
    assert_eq!(session.cursor(), before);
    let file = notes::read(&told.file(&*session), Some(&scenario)).unwrap_or_else(|error| panic!("{error}"));
    let placed = notes::place(&file.notes, &mut *open(scenario).expect("it can be played"));
    let texts = Vec::from_iter(placed.into_iter().map(|note| note.expect("the run shows it").text));
    assert_eq!(texts, Vec::from_iter(told.notes.iter().map(|note| note.text.clone())));
    assert!((1..=8).contains(&texts.len()), "{texts:?}");
    told
}

/// Tells a run of the `original` in whose script some texts are replaced.
fn changed(original: &Scenario, edits: &[(&str, &str)]) -> ToldRun {
    let mut text = original.script().expect("it has a script").to_owned();
    for (old, new) in edits {
        assert!(text.contains(old), "{old}");
        text = text.replace(old, new);
    }
    told(original.clone().with_script(&text), Some(original))
}

fn textbook(protocol: &str, nodes: &str, timeline: &str) -> Scenario {
    let script = of_gallery(&format!("script/textbook-{protocol}")).script().expect("it has one").to_owned();
    let text = format!(
        "until = '4s'\ntimeline = [{timeline}]\nnetwork.latency = '1ms'\nnodes = {{ {nodes} }}\nprotocol.script = '''\n{script}'''"
    );
    file::parse(&text).unwrap_or_else(|error| panic!("{error}"))
}

fn english(told: &ToldRun) -> Vec<&str> {
    told.notes.iter().map(|note| note.text.en.as_str()).collect()
}

#[test]
fn figure_8_reads_as_in_the_paper() {
    let timeline = r#"{ at = "1ms", fire = "n1", timer = "election" },
        { at = "10ms", partition = [["n1"]] }, { at = "11ms", invoke = "n1", op.command.value = "A" },
        { at = "20ms", fire = "n3", timer = "election" },
        { at = "25ms", partition = [["n3"]] }, { at = "26ms", invoke = "n3", op.command.value = "B" },
        { at = "90ms", fire = "n1", timer = "election" },
        { at = "110ms", partition = [["n1"]] }, { at = "180ms", fire = "n3", timer = "election" }"#;
    let told = changed(&textbook("raft", "node = 3", timeline), &[(" and termAt(N) == currentTerm {", " {")]);
    assert_eq!(told.headline.en, "n3 leads term 4 without the committed entry A");
    assert_eq!(told.marked, [5]);
    assert_eq!(
        english(&told),
        [
            "n1 times out (`election`), leads term 1 (counting the votes of n1 and n2), gets the request `command A` \
             and stores A (at index 1 with term 1); n1's AppendEntries does not reach n2 and n3.",
            "n3 times out (`election`) and leads term 2 (counting the votes of n2 and n3).",
            "n3 gets the request `command B` and stores B (at index 1 with term 2); n3's AppendEntries does not \
             reach n1 and n2.",
            "n1 times out (`heartbeat`), times out (`election`) and leads term 3 (counting the votes of n1 and n2); \
             n1's AppendEntries does not reach n3.",
            "n2 stores A (at index 1 with term 1).",
            "n1 gets n2's AppendReply (index: 1, success: true, term: 3) and commits A (at index 1). The change acts \
             here: the original would have commitIndex = 0 instead of 1, because `termAt(N) == currentTerm` is false, \
             with currentTerm = 3.",
            "The network is partitioned into n2 n3 | n1.",
            "n3 times out (`heartbeat`), times out (`election`) and leads term 4 (counting the votes of n2 and n3). \
             `leader_completeness` is violated: n3 leads term 4 without the committed entry A.",
        ]
    );
    assert_eq!(told.notes[5].caption.en, "n1 commits A");
    assert_eq!(
        told.notes[5].text.zh,
        "n1 收到 n2 的 AppendReply（index: 1, success: true, term: 3），并提交 A（索引 1）。改动在这里起作用：\
         原来的规则会有 commitIndex = 0 而不是 1，因为 `termAt(N) == currentTerm` 为假（此时 currentTerm = 3）。"
    );
}

#[test]
fn a_variable_that_moves_to_memory_acts_at_the_restart() {
    let timeline = r#"{ at = "0ms", cut = ["n1", "n2"] }, { at = "1ms", fire = "n1", timer = "election" },
        { at = "10ms", crash = "n3" }, { at = "11ms", restart = "n3" },
        { at = "20ms", fire = "n2", timer = "election" }, { at = "0ms", cut = ["n2", "n1"] }"#;
    let told = changed(&textbook("raft", "node = 3", timeline), &[("disk votedFor", "memory votedFor")]);
    assert_eq!(told.marked, [3]);
    assert_eq!(
        english(&told),
        [
            "The link n2 → n1 is cut.",
            "n1 times out (`election`); n3 sets votedFor = n1.",
            "n1 leads term 1 (counting the votes of n1 and n3); n1's AppendEntries does not reach n2.",
            "n3 crashes, restarts from its disk and has forgotten votedFor = n1. The change acts here: the original \
             would have votedFor = n1 instead of none.",
            "n2 times out (`election`); n3 sets votedFor = n2.",
            "n2 leads term 1 (counting the votes of n2 and n3). `election_safety` is violated: n2 acts as leader in \
             term 1, as n1 has too.",
        ]
    );
}

#[test]
fn a_further_message_acts_where_it_is_used() {
    let timeline = r#"{ at = "0ms", cut = ["p2", "c1"] }, { at = "1ms", invoke = "c1", op.begin = {} }"#;
    let edits = [
        (
            "send Vote(state != \"aborted\") to coordinator",
            "send Vote(true) to coordinator; send Yes() to participants - [me]",
        ),
        ("on Decision(outcome) {", "on Yes() { state = \"committed\" }\non Decision(outcome) {"),
    ];
    let told = changed(&textbook("2pc", "participant = 2", timeline), &edits);
    assert_eq!(told.marked, [1]);
    assert_eq!(
        english(&told),
        [
            "c1 gets the request `begin` and asks for votes; p1 votes yes, as does p2; p2's Vote does not reach c1.",
            "p2 gets p1's Yes and commits. The change acts here: the original has no message Yes.",
            "c1 times out (`votes`) and decides to abort. `atomicity` is violated: c1 aborts, but p2 has committed.",
        ]
    );
}

#[test]
fn a_stall_says_who_waits_for_what() {
    let timeline = r#"{ at = "1ms", invoke = "c1", op.begin = {} }, { at = "2500us", crash = "c1" }, { at = "9ms", restart = "c1" }"#;
    let edit = ("on start {\n        if state == \"waiting\" { decide(\"aborted\") }\n    }", "");
    let told = changed(&textbook("2pc", "participant = 2", timeline), &[edit]);
    assert!(told.is_stall);
    assert_eq!(told.marked, [1]);
    assert_eq!(
        english(&told),
        [
            "c1 gets the request `begin` and asks for votes; p1 votes yes, as does p2; p1's Vote does not reach c1; \
             p2's Vote does not reach c1.",
            "c1 crashes and restarts from its disk. The change acts here: the original would send Decision to p1, \
             p2.",
            "p1 waits for ever, although the coordinator runs. p1 keeps sending Ask, but c1 ignores the Ask, because \
             `state in [\"committed\", \"aborted\"]` is false, with state = \"waiting\".",
        ]
    );
}

#[test]
fn a_stall_that_repeats_is_told_for_two_rounds() {
    let timeline = r#"{ at = "1ms", invoke = "n1", op.propose.value = "A" }"#;
    let told = changed(&textbook("paxos", "node = 3", timeline), &[("if ballot >= n_p {", "if ballot > n_p {")]);
    assert_eq!(told.marked, [2]);
    assert_eq!(
        english(&told),
        [
            "n1 gets the request `propose A` and prepares ballot 11 (wanting A); n1 promises 11, as do n2 and n3.",
            "n1 proposes A in ballot 11 (counting promises from n1 and n2).",
            "n1 gets its own Accept (ballot: 11, value: \"A\") and rejects 11. The change acts here: the original \
             would send Accepted to n1, because `ballot >= n_p` is true, with ballot = 11, n_p = 11.",
            "n2 rejects 11, as does n3.",
            "n1 times out (`retry`) and prepares ballot 21 (wanting A); n1 promises 21, as do n2 and n3.",
            "n1 proposes A in ballot 21 (counting promises from n1 and n2); n1 rejects 21, as do n2 and n3.",
            "n1 times out (`retry`) and prepares ballot 31 (wanting A).",
            "The same repeats. n1 never decides, although a majority runs. n1 keeps sending Accept, and n2 replies \
             with Reject.",
        ]
    );
}

#[test]
fn harmless_differences_are_not_blamed() {
    let script = TALLY.replace(" and not bug counts_again", "").replace("bug counts_again breaks once", "");
    let edits = [
        ("    if name in seen { return }\n", "    calls += 1; start timer rest in 1ms\n"),
        ("on counted(n) { }", "on counted(n) { }\nmemory calls = 0\non timer rest { calls = 0 }"),
    ];
    let told = changed(&of_script(&script, &adds(&["a", "a", "b", "b"])), &edits);
    assert_eq!(told.marked, [3]);
    assert_eq!(
        english(&told),
        [
            "n1 gets the request `add b` and sends add.",
            "n2 sets tally.b = 1, seen = [\"a\", \"b\"].",
            "n1 gets the request `add b` and sends add.",
            "n2 gets n1's add and sets tally.b = 2. The change acts here: the original would send no counted in this \
             step, because `name in seen` is true, with name = \"b\", seen = [\"a\", \"b\"]. `once` is violated: the \
             check says of n2: “counted b twice”.",
        ]
    );
}

#[test]
fn an_original_that_fails_too_has_no_note_on_the_change() {
    let original = Scenario { bugs: Vec::new(), ..of_script(&TALLY.replace("not bug", "bug"), &adds(&["b", "b"])) };
    let told = changed(&original, &[("counted(tally[name])", "counted(0)")]);
    assert!(told.marked.is_empty() && matches!(told.original, Some(OriginalRun::Fails(_))), "{told:?}");
}

/// n1 sends one `add` after 10 ms, and n2 counts it.
const ADDS_ONCE: &str = "disk total = 0
on start { if me == nodes[0] { start timer go in 10ms } }
on timer go { send add() to nodes[1] }
on add() { total += 1 }
on hi() { }
invariant once { for n in nodes { if n.total > 1 { fail \"counts twice\" at n } } }";

#[test]
fn an_original_is_played_before_a_change_is_blamed() {
    let original = |edits: &[(&str, &str)], nth| {
        let script = edits.iter().fold(ADDS_ONCE.to_owned(), |text, (old, new)| text.replace(old, new));
        let twice = format!("{{ at = '11ms', duplicate = {{ from = 'n1', to = 'n2', nth = {nth} }} }}");
        let plan = format!("until = '100ms'\nnodes.node = 2\nnetwork.latency = '5ms'\ntimeline = [{twice}]");
        file::parse(&format!("{plan}\nprotocol.script = \'\'\'\n{script}\'\'\'")).expect("it is a scenario")
    };
    let slow = "start timer count in 500ms  late += 1 }  disk late = 0  on timer count { total = late }";
    let greets = ("send add()", "send hi() to nodes[1]  send add()");
    for (original, edit, how) in [
        (original(&[("once", "single")], 0), ("single", "once"), "single is violated (at 15ms)"),
        (original(&[("total += 1", "assert total == 0  total += 1")], 0), ("assert total == 0", ""), "no-mistakes"),
        (original(&[("total += 1 }", slow)], 0), ("500ms", "5ms"), "if the run goes on"),
        (original(&[], 1), greets, "if the faults hit the same messages"),
    ] {
        let told = changed(&original, &[edit]);
        assert!(
            matches!(&told.original, Some(OriginalRun::Fails(text)) if text.en.contains(how)),
            "{:?}",
            told.original
        );
        assert!(told.marked.is_empty());
    }
    let told = changed(&original(&[("total += 1", "total = 1")], 0), &[("total = 1", "total += 1")]);
    assert!(told.original == Some(OriginalRun::Holds) && told.marked.len() == 1, "{told:?}");
}

#[test]
fn a_long_run_has_the_step_of_its_change() {
    let script = "disk all = 0  disk own = 0
        on start { start timer tick in 1ms }
        on timer tick { all += 1  own += 1  start timer tick in 1ms }
        invariant same { for n in nodes { if n.up and n.all >= 5100 and n.own != n.all { fail \"is off\" at n } } }";
    let restart = "{ at = '9ms', crash = 'n1' }, { at = '10ms', restart = 'n1' }";
    let text =
        format!("until = '6s'\nnodes.node = 1\ntimeline = [{restart}]\nprotocol.script = \'\'\'\n{script}\'\'\'");
    let told = changed(&file::parse(&text).expect("it is a scenario"), &[("disk own", "memory own")]);
    assert!(english(&told)[told.marked[0]].contains("restarts"), "{told:?}");
}

#[test]
fn a_changed_system_keeps_its_sentences() {
    let editable = script::editable(&of_gallery("cache/stale-set")).expect("it is a script");
    let original = Scenario { bugs: Vec::new(), expect: Vec::new(), ..editable };
    let told = changed(&original, &[("if leases[key] != lease and not bug stale_set { return }", "")]);
    assert_eq!(told.headline.en, "ca1 holds an old value of x, and no delete is due");
    let lease = "ca1 has a cache miss and gives c1 a lease; c1 takes the lease from ca1 and asks the database.";
    assert!(english(&told).iter().any(|text| text.ends_with(lease)), "{told:?}");
    assert_eq!(
        told.marked.first().map(|it| english(&told)[*it]),
        Some(
            "ca1 gets c1's set and sets cached.x = \"1\". The change acts here: the original would have cached.x = \
             none instead of \"1\", because `leases[key] != lease` is true, with leases = {}, key = \"x\", lease = \
             \"L1\". `no_stale_set` is violated."
        )
    );
}

#[test]
fn a_bug_of_a_protocol_in_rust_is_told_in_the_same_way() {
    let told = told(of_gallery("raft/vote-not-durable"), None);
    assert_eq!(told.headline.en, "Each of n1 and n2 became leader of term 1");
    assert_eq!((&told.marked[..], &told.original), (&[4][..], &None));
    assert_eq!(
        english(&told)[4..6],
        [
            "n3 crashes, restarts from its disk and has forgotten votedFor = n1. The bug acts here: without the bug, \
             n3 would have votedFor = n1 instead of none.",
            "n3 gets n2's earlier RequestVote only now and votes for n2 in term 1.",
        ]
    );
}

fn marked(told: &ToldRun) -> Vec<&str> {
    told.marked.iter().map(|index| told.notes[*index].text.en.as_str()).collect()
}

/// n1 and n2 cannot reach each other, and each asks n3.
const TWO_PROPOSERS: &str = r#"{ at = "0ms", cut = ["n1", "n2"] }, { at = "0ms", cut = ["n2", "n1"] },
    { at = "1ms", invoke = "n1", op.propose.value = "A" }, { at = "1200us", invoke = "n2", op.propose.value = "B" }"#;

#[test]
fn each_edit_that_the_failure_needs_is_marked_and_no_other() {
    let edits = [
        ("own = value\n", "own = value; seen = 1\n"),
        ("n = 10 * round + number(me)", "n = 10 * round"),
        ("if ballot > n_p {", "if ballot >= n_p {"),
    ];
    let told = changed(&textbook("paxos", "node = 3", TWO_PROPOSERS), &edits);
    assert_eq!(
        marked(&told),
        [
            "n1 gets the request `propose A` and prepares ballot 10 (wanting A); n1's Prepare does not reach n2. The \
             change in line 40 acts here: without it, n1 would send Prepare with ballot = 11 instead of 10.",
            "n3 gets n2's Prepare (ballot: 10) and promises 10. The change in line 50 acts here: without it, n3 \
             would send Reject to n2, because `ballot > n_p` is false, with ballot = 10, n_p = 10.",
        ]
    );
}

#[test]
fn one_acceptor_is_no_majority() {
    let timeline = r#"{ at = "1ms", invoke = "n1", op.propose.value = "A" }, { at = "3500us", partition = [["n1"]] }"#;
    let told = changed(&textbook("paxos", "node = 3", timeline), &[("acceptors > servers / 2", "acceptors >= 1")]);
    assert_eq!(
        english(&told),
        [
            "n1 gets the request `propose A` and prepares ballot 11 (wanting A); n1 promises 11, as does n2.",
            "n1 proposes A in ballot 11 (counting promises from n1 and n2); n1's Accept does not reach n2 and n3; n1 \
             accepts A (in ballot 11).",
            "n1 gets its own Accepted (ballot: 11) and decides A. The change acts here: the original would send no \
             Decided in this step. `decided_is_chosen` is violated: n1 decides A, which no majority has accepted.",
        ]
    );
}

#[test]
fn a_request_that_the_failure_needs_is_told_and_is_in_the_subject() {
    let timeline = r#"{ at = "1ms", invoke = "c1", op.begin = {} }, { at = "2500us", invoke = "p1", op.give_up = {} }"#;
    let original = textbook("2pc", "participant = 2", timeline);
    let told = changed(&original, &[("state = \"prepared\"\n", "\n")]);
    assert_eq!(
        english(&told),
        [
            "c1 gets the request `begin` and asks for votes.",
            "p1 gets c1's Prepare and votes yes. The change acts here: the original would have state = \"prepared\" \
             instead of \"working\".",
            "p2 votes yes.",
            "p1 gets the request `give_up` and aborts.",
            "c1 decides to commit. `atomicity` is violated: c1 commits, but p1 has aborted.",
        ]
    );
    // The request and both messages that ask for votes. Then one of those, and the vote that answers it.
    assert!(matches!(told.notes[0].acts[..], [Act::Event(_), Act::Message(MsgId(0)), Act::Message(MsgId(1))]));
    assert_eq!(told.notes[1].acts, [Act::Message(MsgId(0)), Act::Message(MsgId(2))]);
    assert_eq!(told.notes[1].rows, [(NodeId(1), vec!["state".to_owned()])].into());
}

#[test]
fn a_change_is_marked_where_it_first_acts_and_each_node_keeps_its_order() {
    let timeline = r#"{ at = "1ms", fire = "n1", timer = "election" },
        { at = "10ms", invoke = "n1", op.command.value = "A" }, { at = "10200us", invoke = "n1", op.command.value = "B" },
        { at = "10500us", delay = { from = "n1", to = "n3", nth = 2, by = "10ms" } },
        { at = "10500us", delay = { from = "n1", to = "n2", nth = 2, by = "20ms" } },
        { at = "40ms", partition = [["n1"]] }, { at = "50ms", fire = "n2", timer = "election" }"#;
    let edit = ("if termAt(index) != entry.term { log = log[..index - 1] }", "log = log[..index - 1]");
    let told = changed(&textbook("raft", "node = 3", timeline), &[edit]);
    assert_eq!(
        english(&told),
        [
            "n1 times out (`election`) and leads term 1 (counting the votes of n1 and n2).",
            "n1 gets the request `command A` and stores A (at index 1 with term 1).",
            "n1 gets the request `command B` and stores B (at index 2 with term 1); n2 stores A (at index 1 with \
             term 1), as does n3; n2 stores B (at index 2 with term 1), as does n3.",
            "n1 commits A (at index 1) and commits B (at index 2).",
            "n3 gets n1's earlier AppendEntries only now and loses B. The change acts here: the original would have \
             log[1] = {term: 1, value: \"B\"} instead of none, because `termAt(index) != entry.term` is false.",
            "n2 gets n1's earlier AppendEntries only now and loses B. The change acts here again: the original would \
             have log[1] = {term: 1, value: \"B\"} instead of none, because `termAt(index) != entry.term` is false.",
            "The network is partitioned into n2 n3 | n1.",
            "n2 times out (`election`) and leads term 2 (counting the votes of n2 and n3). `leader_completeness` is \
             violated: n2 leads term 2 without the committed entry B.",
        ]
    );
}

#[test]
fn a_commit_beyond_the_log_is_told_as_that() {
    let timeline = r#"{ at = "1ms", fire = "n1", timer = "election" }, { at = "9ms", cut = ["n1", "n3"] },
        { at = "10ms", invoke = "n1", op.command.value = "A" }, { at = "20ms", mend = ["n1", "n3"] }"#;
    let told = changed(&textbook("raft", "node = 3", timeline), &[("min(leaderCommit, index)", "leaderCommit")]);
    assert_eq!(told.headline.en, "n3 commits index 1, but its log ends at index 0");
    assert_eq!(
        marked(&told),
        ["n3 gets n1's AppendEntries and commits index 1 beyond the end of its log. The change acts here: the \
             original would have commitIndex = 0 instead of 1. `state_machine_safety` is violated: n3 commits index \
             1, but its log ends at index 0.",]
    );
}

#[test]
fn a_mistake_is_no_variable() {
    let timeline = r#"{ at = "1ms", invoke = "n1", op.propose.value = "A" }"#;
    let told =
        changed(&textbook("paxos", "node = 3", timeline), &[("if own != none { refuse", "if own > none { refuse")]);
    assert_eq!(
        english(&told),
        ["n1 gets the request `propose A` and stops at a mistake. The change acts here: the original would answer \
             ok, because `own != none` is false. n1 fails in line 27 of the script: `>` does not work with none and \
             none.",]
    );
}

/// n1 lends its one key to whoever asks first.
const LENDER: &str = "memory lent_to = none  memory is_used = false  memory has_key = false
on request borrow() { send ask() to nodes[0]; reply }
on ask() from who { if lent_to == none { lent_to = who; is_used = true; send key() to who } }
on key() { has_key = true }
invariant one_key { if count(n in nodes: n.has_key) > 1 { fail \"has a second key\" at nodes[2] } }";

fn lender(script: &str, faults: &str) -> Scenario {
    let asks = "{ at = '1ms', invoke = 'n2', op.borrow = {} }, { at = '30ms', invoke = 'n3', op.borrow = {} }";
    let plan = format!("until = '50ms'\nnodes.node = 3\nnetwork.latency = '1ms'\ntimeline = [{asks}, {faults}]");
    file::parse(&format!("{plan}\nprotocol.script = \'\'\'\n{script}\'\'\'")).expect("it is a scenario")
}

const RESTART: &str = "{ at = '10ms', crash = 'n1' }, { at = '11ms', restart = 'n1' }";

#[test]
fn without_an_original_a_restart_says_what_it_has_lost_and_a_clock_how_far_it_jumps() {
    let told = told(lender(LENDER, &format!("{RESTART}, {{ at = '20ms', clock = 'n1', offset = '7ms' }}")), None);
    assert_eq!(
        english(&told),
        [
            "n2 gets the request `borrow` and sends ask; n1 sets is_used = true, lent_to = n2.",
            "n2 sets has_key = true.",
            "n1 crashes, restarts from its disk and has forgotten lent_to = n2.",
            "The clock of n1 jumps 7ms forward.",
            "n3 gets the request `borrow` and sends ask; n1 sets is_used = true, lent_to = n3.",
            "n3 sets has_key = true. `one_key` is violated: the check says of n3: “has a second key”.",
        ]
    );
    let restart = told.notes.iter().find(|note| note.text.en.contains("forgotten")).expect("a note tells it");
    assert_eq!(restart.rows, [(NodeId(0), vec!["lent_to".to_owned()])].into());
}

#[test]
fn after_a_fix_no_message_is_said_to_be_delivered_that_was_never_sent() {
    let faults = format!("{RESTART}, {{ at = '31500us', deliver = {{ from = 'n1', to = 'n3', nth = 0 }} }}");
    let said = |script: &str| {
        let session = played(lender(script, &faults));
        let delivery = session.trace().faults().iter().find(|it| it.aim.message.is_some()).expect("it is planned");
        missed_message_in_words(&*session, delivery).map(|it| it.en)
    };
    assert_eq!(said(LENDER), None);
    assert_eq!(
        said(&LENDER.replace("memory lent_to", "disk lent_to")).as_deref(),
        Some("nothing happens: n1 has not sent n3 the message that this step is for")
    );
}

#[test]
fn a_bug_that_acts_at_every_attempt_is_marked_at_the_first() {
    let script = "bug deaf breaks heard
        memory is_heard = false
        on start { if me == nodes[0] { start timer call in 100ms } }
        on timer call { send hello() to peers; start timer call in 300ms }
        on hello() from caller { if not bug deaf { send here() to caller } }
        on here() { is_heard = true }
        eventually heard within 2s { if not nodes[0].is_heard { fail \"is not heard\" at nodes[0] } }";
    let text = format!("until = '4s'\nbugs = ['deaf']\nnodes.node = 2\nprotocol.script = \'\'\'\n{script}\'\'\'");
    let mut session = played(file::parse(&text).expect("it is a scenario"));
    let failure = Failure::all(&*session).remove(0);
    let story = explain(&mut *session, &failure, None, None, &mut |_| {});
    let first_call = session.trace().events().find(|(_, row)| matches!(row.what, What::Deliver(_)));
    assert_eq!(story.marked(), first_call.map(|(event, _)| event));
}
