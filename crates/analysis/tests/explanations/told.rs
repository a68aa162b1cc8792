//! A failure in a few notes, one of which says where a change of the script acts.

use super::{TALLY, adds, of_gallery, of_script, played};
use netsplit_analysis::why::{Failure, OriginalRun, ToldRun, tell_failure};
use netsplit_run::{Scenario, file, open, script};
use netsplit_teaching::lesson::notes;

/// Tells the first failure, and checks that the page can show all its notes.
fn told(scenario: Scenario, original: Option<&Scenario>) -> ToldRun {
    let mut session = played(scenario.clone());
    let failure = Failure::all(&*session).into_iter().next().expect("it fails");
    let before = session.cursor();
    let told = tell_failure(&mut *session, &failure, original);
    assert_eq!(session.cursor(), before);
    let file = notes::read(&told.file(session.names()), Some(&scenario)).unwrap_or_else(|error| panic!("{error}"));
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
    assert_eq!(told.change, Some(5));
    assert_eq!(
        english(&told),
        [
            "n1 wins term 1 (with the votes of n1 and n2).",
            "n1 stores A (at index 1 with term 1); n1's AppendEntries does not reach n2 and n3.",
            "n3 wins term 2 (with the votes of n2 and n3).",
            "n3 stores B (at index 1 with term 2); n3's AppendEntries does not reach n1 and n2.",
            "n1 wins term 3 (with the votes of n1 and n2); n1's AppendEntries does not reach n3; n2 stores A (at \
             index 1 with term 1).",
            "n1 gets n2's AppendReply (index: 1, success: true, term: 3) and commits A (at index 1). The change acts \
             here: the original would have commitIndex = 0 instead of 1, because `termAt(N) == currentTerm` is \
             false, with currentTerm = 3.",
            "n3 wins term 4 (with the votes of n2 and n3); `leader_completeness` is violated: n3 leads term 4 \
             without the committed entry A.",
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
    assert_eq!(told.change, Some(2));
    assert_eq!(
        english(&told),
        [
            "n3 sets votedFor = n1.",
            "n1 wins term 1 (with the votes of n1 and n3); n1's AppendEntries does not reach n2.",
            "n3 crashes and restarts from its disk. The change acts here: the original would have votedFor = n1 \
             instead of none.",
            "n3 sets votedFor = n2.",
            "n2 wins term 1 (with the votes of n2 and n3); `election_safety` is violated: n2 leads term 1, which n1 \
             has won too.",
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
    assert_eq!(told.change, Some(1));
    assert_eq!(
        english(&told),
        [
            "c1 asks for votes; p1 votes yes, as does p2; p2's Vote does not reach c1.",
            "p2 gets p1's Yes and commits. The change acts here: the original has no message Yes.",
            "c1 times out (timer `votes`) and decides to abort; `atomicity` is violated: c1 aborts, but p2 has \
             committed.",
        ]
    );
}

#[test]
fn a_stall_says_who_waits_for_what() {
    let timeline = r#"{ at = "1ms", invoke = "c1", op.begin = {} }, { at = "2500us", crash = "c1" }, { at = "9ms", restart = "c1" }"#;
    let edit = ("on start {\n        if state == \"waiting\" { decide(\"aborted\") }\n    }", "");
    let told = changed(&textbook("2pc", "participant = 2", timeline), &[edit]);
    assert!(told.is_stall);
    assert_eq!(told.change, Some(1));
    assert_eq!(
        english(&told),
        [
            "c1 asks for votes; p1 votes yes, as does p2; p1's Vote does not reach c1; p2's Vote does not reach c1.",
            "c1 crashes and restarts from its disk. The change acts here: the original would send Decision to p1, p2.",
            "p1 waits for ever, although the coordinator runs; p1 keeps sending Ask, but c1 ignores it, because \
             `state in [\"committed\", \"aborted\"]` is false, with state = \"waiting\".",
        ]
    );
}

#[test]
fn a_stall_that_repeats_is_told_for_two_rounds() {
    let timeline = r#"{ at = "1ms", invoke = "n1", op.propose.value = "A" }"#;
    let told = changed(&textbook("paxos", "node = 3", timeline), &[("if ballot >= n_p {", "if ballot > n_p {")]);
    assert_eq!(told.change, Some(2));
    assert_eq!(
        english(&told),
        [
            "n1 prepares ballot 11 (wanting A); n1 promises 11, as do n2 and n3.",
            "n1 proposes A in ballot 11 (with promises from n1 and n2).",
            "n1 gets its own Accept (ballot: 11, value: \"A\") and sends Reject. The change acts here: the original \
             would send Accepted to n1, because `ballot >= n_p` is true, with ballot = 11, n_p = 11.",
            "n1 times out (timer `retry`) and prepares ballot 21 (wanting A); n1 promises 21, as do n2 and n3.",
            "n1 proposes A in ballot 21 (with promises from n1 and n2).",
            "The same repeats; n1 never decides, although a majority runs; n1 keeps sending Accept, and n2 replies \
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
    assert_eq!(told.change, Some(3));
    assert_eq!(
        english(&told),
        [
            "n1 gets the request `add b` and sends add.",
            "n2 sets tally.b = 1, seen = [\"a\", \"b\"].",
            "n1 gets the request `add b` and sends add.",
            "n2 gets n1's add (name: \"b\") and sets tally.b = 2; `once` is violated. The change acts here: the original \
             would send no counted in this step, because `name in seen` is true, with name = \"b\", seen = [\"a\", \"b\"].",
        ]
    );
}

#[test]
fn an_original_that_fails_too_has_no_note_on_the_change() {
    let original = Scenario { bugs: Vec::new(), ..of_script(&TALLY.replace("not bug", "bug"), &adds(&["b", "b"])) };
    let told = changed(&original, &[("counted(tally[name])", "counted(0)")]);
    assert!(told.change.is_none() && matches!(told.original, Some(OriginalRun::Fails(_))), "{told:?}");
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
        assert_eq!(told.change, None);
    }
    let told = changed(&original(&[("total += 1", "total = 1")], 0), &[("total = 1", "total += 1")]);
    assert!(told.original == Some(OriginalRun::Holds) && told.change.is_some(), "{told:?}");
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
    assert!(english(&told)[told.change.expect("a note has it")].contains("restarts"), "{told:?}");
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
        told.change.map(|it| english(&told)[it]),
        Some(
            "ca1 gets c1's set and sets cached.x = \"1\"; `no_stale_set` is violated. The change acts here: the original \
             would have cached.x = none instead of \"1\", because `leases[key] != lease` is true, with leases = {}, \
             key = \"x\", lease = \"L1\"."
        )
    );
}

#[test]
fn a_bug_of_a_protocol_in_rust_is_told_in_the_same_way() {
    let told = told(of_gallery("raft/vote-not-durable"), None);
    assert_eq!(told.headline.en, "Each of n1 and n2 became leader of term 1");
    assert_eq!((told.change, &told.original), (Some(4), &None));
    assert_eq!(
        english(&told)[4..6],
        [
            "n3 crashes and restarts from its disk. The bug acts here: without the bug, n3 would have votedFor = n1 \
             instead of none.",
            "n3 gets n2's earlier RequestVote only now and votes for n2 in term 1."
        ]
    );
}
