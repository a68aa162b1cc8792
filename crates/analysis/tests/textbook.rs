//! The scripts that follow the papers: each of their checks fails after some change of a rule, and they draw and mark their runs.

use netsplit_analysis::picture::{BeforeCrashes, Logs, has_logs, own};
use netsplit_analysis::why::moments_of_event;
use netsplit_run::{Progress, Recorded, Session, file, gallery, open_unhashed};
use netsplit_script::Moment;
use netsplit_script::script::moments;

/// Rules to replace, each with its replacement.
type Change<'a> = &'a [(&'a str, &'a str)];

/// Plays a textbook script with three servers, whose messages take 10 ms. Each step has its time in milliseconds.
fn play(protocol: &str, change: Change, until: u32, steps: &[(u32, &str)]) -> Box<dyn Session> {
    let mut script = gallery::find(&format!("script/textbook-{protocol}")).unwrap().script().unwrap().to_owned();
    for (old, new) in change {
        assert_eq!(script.matches(old).count(), 1, "{old}");
        script = script.replace(old, new);
    }
    let steps: Vec<String> = steps.iter().map(|(at, step)| format!("{{ at = '{at}ms', {step} }}")).collect();
    let kind = if protocol == "2pc" { "participant" } else { "node" };
    let text = format!(
        "until = '{until}ms'\ntimeline = [{}]\nnodes = {{ {kind} = 3 }}\nnetwork = {{ latency = '10ms' }}\n\
         [protocol]\nscript = '''\n{script}'''",
        steps.join(", ")
    );
    let mut session = open_unhashed(file::parse(&text).unwrap()).unwrap();
    let until = session.scenario().until;
    while session.advance(until, u32::MAX) == Progress::Violated {}
    session
}

/// What the changed script violates in a run in which the original violates nothing.
fn broken(protocol: &str, change: Change, steps: &[(u32, &str)]) -> Vec<String> {
    let violations = |change: Change| {
        let session = play(protocol, change, 4_000, steps);
        let pieces = session.violations().iter().map(|it| (it.invariant, it.evidence.last().unwrap()));
        Vec::from_iter(pieces.map(|(name, it)| format!("{name}: {} {}", session.names()[it.node.index()], it.text)))
    };
    assert_eq!(violations(&[]), [""; 0]);
    violations(change)
}

/// The moments of a run, in order. A major one begins with `!`.
fn told(session: &dyn Session) -> Vec<String> {
    let Recorded::Run(recording) = session.recorded() else { panic!("a script has a recording") };
    let (mut before, mut told) = (Vec::<Moment>::new(), Vec::new());
    recording.watch(0..session.cursor().events, &mut |_, world| {
        let now = moments(recording, world).unwrap();
        for gone in before.iter().filter(|it| now.iter().all(|other| !other.says_the_same(it))) {
            told.extend(gone.ended.iter().map(|text| format!("{} {}", session.names()[gone.node.index()], text.en)));
        }
        for new in now.iter().filter(|it| it.begins_after(&before)) {
            let weight = if new.is_major { "!" } else { "" };
            let comma = if new.detail.en.is_empty() { "" } else { ", " };
            told.push(format!("{weight}{} {}{comma}{}", session.names()[new.node.index()], new.text.en, new.detail.en));
            assert!(!new.text.zh.is_ascii(), "{:?}", new.text);
        }
        before = now;
    });
    told
}

fn drawn(session: &dyn Session) -> Vec<String> {
    let logs = Logs::of(session, session.names(), &mut BeforeCrashes::default());
    let lines = logs.map_or_else(
        || own(session, &mut Default::default()).unwrap().text(session.names()),
        |it| it.text(session.names()),
    );
    lines.into_iter().map(|line| line.en).collect()
}

const N1_STANDS: (u32, &str) = (1, "fire = 'n1'");
const N1_GETS_A: (u32, &str) = (50, "invoke = 'n1', op = { command = { value = 'A' } }");
const N1_GETS_B: (u32, &str) = (100, "invoke = 'n1', op = { command = { value = 'B' } }");
/// n1 stores A while it is cut off, and n2 takes over with B.
const N2_TAKES_OVER: [(u32, &str); 6] = [
    N1_STANDS,
    (45, "partition = [['n1'], ['n2', 'n3']]"),
    N1_GETS_A,
    (60, "fire = 'n2'"),
    (100, "invoke = 'n2', op = { command = { value = 'B' } }"),
    (130, "heal = true"),
];

#[test]
fn raft_needs_one_vote_in_each_term() {
    let change = [("and free and", "and")];
    assert_eq!(
        broken("raft", &change, &[N1_STANDS, (2, "fire = 'n2'")])[0],
        "election_safety: n2 acts as leader in term 1, as n1 has too"
    );
}

#[test]
fn a_raft_server_that_sends_entries_counts_as_a_leader() {
    let change =
        [("    votes = {me}\n", "    votes = {me}\n    send AppendEntries(currentTerm, 0, 0, [], 0) to peers\n")];
    assert_eq!(
        broken("raft", &change, &[N1_STANDS, (2, "fire = 'n2'")])[0],
        "election_safety: n2 acts as leader in term 1, as n1 has too"
    );
}

#[test]
fn a_raft_follower_that_catches_up_makes_progress() {
    // The new leader goes back by one of the 200 entries in each round trip of 20 ms.
    let mut steps = vec![N1_STANDS, (45, "crash = 'n3'")];
    steps.extend((50..250).map(|at| (at, N1_GETS_A.1)));
    let n2_gets_b = "invoke = 'n2', op = { command = { value = 'B' } }";
    steps.extend([(400, "crash = 'n1'"), (420, "restart = 'n3'"), (421, "fire = 'n2'"), (450, n2_gets_b)]);
    for (until, committed) in [(4_000, 0), (5_000, 201)] {
        let session = play("raft", &[], until, &steps);
        assert_eq!(session.violations(), []);
        assert_eq!(session.state(netsplit_sim::NodeId(2)).unwrap().volatile.unwrap()["commitIndex"], committed);
    }
    // The same refusal again and again is none.
    steps.drain(3..202);
    assert_eq!(
        broken("raft", &[("nextIndex[peer] = max(1, index)", "")], &steps),
        ["entries_committed: n2 never commits B, although a majority runs"]
    );
}

#[test]
fn a_raft_leader_only_appends() {
    let change = [("log += [{term: currentTerm", "log = [{term: currentTerm")];
    assert_eq!(
        broken("raft", &change, &[N1_STANDS, N1_GETS_A, N1_GETS_B])[0],
        "leader_append_only: n1 deletes an entry while it leads term 1"
    );
}

#[test]
fn a_raft_follower_stores_what_it_gets() {
    let change = [("log += [entry]", "log += [{term: entry.term, value: \"Z\"}]")];
    assert_eq!(
        broken("raft", &change, &[N1_STANDS, N1_GETS_A])[0],
        "log_matching: n2 has the same term as n1 at index 1, but other entries up to there"
    );
}

#[test]
fn a_raft_leader_must_not_commit_alone() {
    assert_eq!(
        broken("raft", &[("reply len(log)", "commit(len(log)); reply len(log)")], &N2_TAKES_OVER)[..2],
        [
            "leader_completeness: n2 leads term 2 without the committed entry A",
            "state_machine_safety: n2 applies B at index 1, where A is committed"
        ]
    );
}

#[test]
fn raft_stalls_without_random_timeouts() {
    assert_eq!(broken("raft", &[("150ms..300ms", "200ms")], &[]), ["leader_elected: n1 never gets a leader"]);
}

#[test]
fn progress_is_due_while_a_minority_is_down_but_not_without_a_majority() {
    let change = [("if majority(copies)", "if copies == len(nodes)")];
    let steps = [N1_STANDS, N1_GETS_A, (90, "crash = 'n3'"), N1_GETS_B];
    assert_eq!(broken("raft", &change, &steps), ["entries_committed: n1 never commits B, although a majority runs"]);
    for excuse in
        ["crash = 'n2'", "pause = 'n2'", "cut = ['n2', 'n3']", "link = { from = 'n2', to = 'n1', latency = '40ms' }"]
    {
        assert_eq!(broken("raft", &change, &[&steps[..], &[(200, excuse)]].concat()), [""; 0], "{excuse}");
    }
}

#[test]
fn raft_marks_its_moments() {
    assert_eq!(
        told(&*play("raft", &[], 250, &N2_TAKES_OVER)),
        [
            "!n1 leads term 1, counting the votes of n1 and n2",
            "!n1 stores A, at index 1 with term 1",
            "!n2 leads term 2, counting the votes of n2 and n3",
            "!n2 stores B, at index 1 with term 2",
            "n3 stores B, at index 1 with term 2",
            "!n2 commits B, at index 1",
            "n3 commits B, at index 1",
            "n1 loses A",
            "n1 stores B, at index 1 with term 2",
            "n1 commits B, at index 1"
        ]
    );
}

#[test]
fn a_leader_that_fails_to_step_down_is_not_said_to_win() {
    let change = [("        votedFor = none\n        role = \"follower\"\n", "")];
    let told = told(&*play("raft", &change, 75, &[N1_STANDS, (60, "fire = 'n2'")]));
    assert_eq!(told[1], "!n1 leads term 2, counting the votes of n1 and n2");
}

#[test]
fn an_event_is_told_by_the_moments_that_it_begins_and_ends() {
    let session = play("raft", &[], 250, &N2_TAKES_OVER);
    let events = (0..session.cursor().events).map(netsplit_sim::EventId);
    let told = Vec::from_iter(events.filter_map(|event| moments_of_event(&*session, event)).map(|it| it.unwrap().en));
    assert_eq!(told[..2], ["n1 leads term 1", "n1 stores A"]);
    assert!(told.iter().any(|it| it.starts_with("n1 loses A, stores B")), "{told:?}");
}

#[test]
fn raft_draws_its_logs_and_a_crash_undoes_no_commit() {
    let session =
        play("raft", &[], 115, &[N1_STANDS, N1_GETS_A, N1_GETS_B, (101, "crash = 'n1'"), (112, "fire = 'n2'")]);
    assert!(has_logs(&*session));
    assert_eq!(
        drawn(&*session)[..3],
        [
            "n2 asks for votes in term 2",
            "n1: down; term 1; voted for n1; log ends at 2; committed up to 1; entry 1 of term 1 A; entry 2 of term 1 B",
            "n2: candidate; term 2; voted for n2; votes 1 of 2 (n2); log ends at 2; committed up to 1; entry 1 of term 1 A; entry 2 of term 1 B"
        ]
    );
    let unplayed = open_unhashed(gallery::find("script/textbook-raft").unwrap()).unwrap();
    assert_eq!(drawn(&*unplayed)[1], "n1: follower; term 0; empty log; committed up to 0");
}

const N1_WANTS_A: (u32, &str) = (1, "invoke = 'n1', op = { propose = { value = 'A' } }");
const N3_WANTS_B: (u32, &str) = (60, "invoke = 'n3', op = { propose = { value = 'B' } }");

#[test]
fn a_paxos_proposer_must_take_the_reported_value() {
    let steps = [N1_WANTS_A, (35, "cut = ['n1', 'n3']"), N3_WANTS_B];
    assert_eq!(
        broken("paxos", &[("default(highest.v_a, own)", "own")], &steps),
        ["one_value_chosen: n2 accepts B, so both A and B are chosen", "agreement: n3 decides B, but n1 has decided A"]
    );
}

#[test]
fn paxos_decides_only_what_is_proposed() {
    assert_eq!(
        broken("paxos", &[("default(highest.v_a, own)", "\"Z\"")], &[N1_WANTS_A]),
        ["validity: n1 decides Z, which no client has proposed"]
    );
}

#[test]
fn paxos_decides_only_what_a_majority_has_accepted() {
    let steps = [N1_WANTS_A, (25, "partition = [['n1'], ['n2', 'n3']]")];
    assert_eq!(
        broken("paxos", &[("return acceptors > servers / 2", "return acceptors >= 1")], &steps),
        ["decided_is_chosen: n1 decides A, which no majority has accepted"]
    );
    // A proposer that is its own acceptor need not send itself an answer.
    let silent = (
        "send Accepted(ballot) to proposer",
        "if proposer == me { accepts += {me} } else { send Accepted(ballot) to proposer }",
    );
    assert_eq!(broken("paxos", &[silent], &[(1, "crash = 'n3'"), N1_WANTS_A]), [""; 0]);
}

#[test]
fn paxos_wants_only_what_a_client_has_asked_for() {
    assert_eq!(
        broken("paxos", &[("own = value", "own = \"Z\"")], &[N1_WANTS_A]),
        ["wants_what_was_asked: n1 wants Z, which no client has asked for"]
    );
}

#[test]
fn a_value_is_chosen_by_the_answers_of_a_majority_whatever_the_rules_note_or_count() {
    let steps = [N1_WANTS_A, (35, "cut = ['n1', 'n3']"), N3_WANTS_B];
    for forgets in [("        v_a = value\n", ""), ("disk v_a", "memory v_a")] {
        let restarts = [(45, "crash = 'n2'"), (46, "restart = 'n2'"), (47, "crash = 'n3'"), (48, "restart = 'n3'")];
        let never_learns = ("return acceptors > servers / 2", "return false");
        assert_eq!(
            broken("paxos", &[forgets, never_learns], &[&steps[..], &restarts].concat())[0],
            "one_value_chosen: n2 accepts B, so both A and B are chosen"
        );
    }
}

#[test]
fn paxos_stalls_if_an_acceptor_refuses_the_promised_ballot() {
    assert_eq!(
        broken("paxos", &[("ballot >= n_p", "ballot > n_p")], &[(1, "crash = 'n3'"), N1_WANTS_A]),
        ["termination: n1 never decides, although a majority runs"]
    );
}

#[test]
fn paxos_marks_its_moments_and_draws_its_ballots() {
    let session = play("paxos", &[], 95, &[(1, "crash = 'n2'"), N1_WANTS_A, N3_WANTS_B]);
    assert_eq!(
        told(&*session)[7..13],
        [
            "!n1 decides A",
            "n3 decides A",
            "!n3 prepares ballot 23, wanting B",
            "n1 promises 23, reporting A from ballot 11",
            "n3 promises 23, reporting A from ballot 11",
            "!n3 proposes A in ballot 23, counting promises from n1 and n3"
        ]
    );
    assert_eq!(
        drawn(&*session),
        [
            "n3 has decided A",
            "ballot 11: n1 wants A",
            "promise: 1 of 1 arrived; n2 is down; n1 2 of 3 answers",
            "accept: 1 of 1 arrived; n2 is down; n1 A; n3 A",
            "A chosen",
            "ballot 23: n3 wants B (pending)",
            "prepare: 1 of 2 arrived; lost from n3 to n2; n2 is down; n1 has A; n3 has A",
            "promise: 1 of 1 arrived; n2 is down; n3 2 of 3 answers takes A",
            "accept: 1 of 1 arrived; n2 is down; n1 A; n3 A",
            "accepted: 0 of 1 arrived; n2 is down; n3 0, needs 2 answers",
            "learn: 0 of 0 arrived; n2 is down; n1 A; n3 A",
            "A chosen",
            "n1 promised 23 accepted A in 23 decided A",
            "n3 promised 23 accepted A in 23 decided A"
        ]
    );
}

#[test]
fn a_ballot_with_two_values_shows_both_and_the_late_promise() {
    // Only n2 accepts B. Its promise comes late, after n3 has proposed A with that of n1.
    let steps = [
        (1, "invoke = 'n2', op = { propose = { value = 'B' } }"),
        (25, "partition = [['n2']]"),
        (39, "heal = true"),
        (40, "invoke = 'n3', op = { propose = { value = 'A' } }"),
        (55, "delay = { from = 'n2', to = 'n3', nth = 3, by = '30ms' }"),
    ];
    let drawn = drawn(&*play("paxos", &[("if v != none { return }", "")], 110, &steps));
    assert!(drawn.iter().any(|line| line.starts_with("promise:") && line.contains("n3 3 of 3 answers")), "{drawn:?}");
    assert!(drawn.contains(&"A chosen B chosen".to_owned()), "{drawn:?}");
}

#[test]
fn a_vote_is_a_moment_only_if_it_is_sent() {
    let votes = |new: &str| {
        let session = play("2pc", &[("send Vote(state != \"aborted\") to coordinator", new)], 25, &[BEGIN]);
        Vec::from_iter(told(&*session).into_iter().filter(|moment| moment.starts_with("p1 votes")))
    };
    assert_eq!(votes("send Vote(false) to coordinator"), ["p1 votes no"]);
    assert_eq!(votes(""), [""; 0]);
}

const BEGIN: (u32, &str) = (10, "invoke = 'c1', op = { begin = {} }");

#[test]
fn a_coordinator_must_wait_for_all_votes() {
    let change = [("len(yes) == len(participants)", "len(yes) == 2")];
    assert_eq!(
        broken("2pc", &change, &[(1, "cut = ['c1', 'p3']"), BEGIN, (50, "invoke = 'p3', op = { give_up = {} }")]),
        ["unanimity: c1 commits, although p3 has not voted yes", "atomicity: p3 aborts, but c1 has committed"]
    );
}

#[test]
fn a_participant_must_remember_its_vote() {
    let gives_up = (27, "invoke = 'p1', op = { give_up = {} }");
    let steps = [BEGIN, (25, "crash = 'p1'"), (26, "restart = 'p1'"), gives_up];
    assert_eq!(
        broken("2pc", &[("disk state = \"working\"", "memory state = \"working\"")], &steps),
        ["atomicity: c1 commits, but p1 has aborted"]
    );
}

#[test]
fn a_decision_counts_once_it_is_sent_or_answered() {
    assert_eq!(
        broken("2pc", &[("        state = outcome\n        send", "        send")], &[BEGIN])[0],
        "atomicity: c1 aborts, but c1 has committed"
    );
    assert_eq!(
        broken("2pc", &[("reply state", "reply \"aborted\"")], &[BEGIN, (25, "invoke = 'p1', op = { give_up = {} }")]),
        ["true_answers: p1 answers aborted, which nobody has decided"]
    );
}

#[test]
fn two_phase_commit_may_block_only_without_its_coordinator() {
    let change = [("start timer votes in 100ms", "")];
    assert_eq!(
        broken("2pc", &change, &[(1, "crash = 'p3'"), BEGIN]),
        ["termination: p1 waits for ever, although the coordinator runs"]
    );
    assert_eq!(broken("2pc", &change, &[BEGIN, (25, "crash = 'c1'")]), [""; 0]);
}

#[test]
fn two_phase_commit_marks_its_moments_and_draws_a_recovery() {
    let session = play("2pc", &[], 150, &[BEGIN, (35, "crash = 'p3'"), (60, "restart = 'p3'")]);
    assert_eq!(told(&*session)[3..6], ["p3 votes yes", "!c1 decides to commit", "!p1 commits"]);
    assert_eq!(
        drawn(&*session)[..9],
        [
            "The transaction commits",
            "One transaction",
            "prepare: 3 of 3 arrived; p1 yes; p2 yes; p3 yes",
            "vote: 3 of 3 arrived; c1 3 of 3 answers",
            "decision: 2 of 3 arrived; lost from c1 to p3; p3 is down; c1 commit; p1 commit; p2 commit",
            "ask: 1 of 1 arrived",
            "reply: 1 of 1 arrived; p3 commit",
            "all commit",
            "c1 state committed"
        ]
    );
}
