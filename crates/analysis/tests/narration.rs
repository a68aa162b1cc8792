//! Every move says what a node did, and why.

use crate::gallery::Check;
use netsplit_analysis::assumptions::breaches;
use netsplit_analysis::narrate;
use netsplit_analysis::picture::{PictureHistory, of_kind, opening};
use netsplit_analysis::why::deciding_conditions;
use netsplit_protocols::Narration;
use netsplit_run::by_hand::{make_move, waiting};
use netsplit_run::sandbox::get_ready;
use netsplit_run::{Progress, Session, Tree, file, gallery, open};
use netsplit_sim::trace::What;
use netsplit_sim::{Control, EventId, Intervention, NodeId};

/// How many events of a scenario are read.
const EVENTS: u32 = 3_000;

fn play(mut session: Box<dyn Session>) -> Box<dyn Session> {
    let until = session.scenario().until;
    while session.advance(until, EVENTS.saturating_sub(session.cursor().events)) == Progress::Violated {}
    session
}

fn of_gallery(name: &str) -> Box<dyn Session> {
    play(open(gallery::find(name).expect(name)).expect(name))
}

/// A run in which every message takes 10 ms. Each step is a time in milliseconds, and the keys of a timeline's entry.
fn of_steps(head: &str, steps: &[(u32, &str)]) -> Box<dyn Session> {
    let timeline: Vec<_> = steps.iter().map(|(at, step)| format!("{{ at = \"{at}ms\", {step} }}")).collect();
    let text = format!("network.latency = \"10ms\"\ntimeline = [{}]\n{head}", timeline.join(", "));
    play(file::open(&text).unwrap_or_else(|error| panic!("{error}")))
}

fn told(session: &dyn Session, event: u32) -> Option<Narration> {
    narrate(session, EventId(event), |span| span.to_string())
}

fn sentences(session: &dyn Session) -> Vec<String> {
    (0..session.trace().len()).filter_map(|event| told(session, event)).map(|it| it.sentence().en).collect()
}

#[track_caller]
fn says(lines: &[String], wanted: &[&str]) {
    for line in wanted {
        assert!(lines.iter().any(|it| it == line), "{line:?} is not in {lines:#?}");
    }
}

#[test]
fn a_refused_vote_names_the_values_that_decided() {
    let head = "protocol = \"raft\"\nuntil = \"99ms\"\nnodes = { server = 5, client = 0 }";
    let run = of_steps(
        head,
        &[
            (1, "fire = \"n1\", timer = \"election\""),
            (2, "fire = \"n2\", timer = \"election\""),
            (40, "partition = [[\"n5\"]]"),
            (41, "invoke = \"n1\", op = { put = { key = \"x\", value = \"1\" } }"),
            (70, "heal = true"),
            (70, "fire = \"n5\", timer = \"election\""),
        ],
    );
    says(
        &sentences(&*run),
        &[
            "n1 refuses its vote to n2: it has already voted for itself in term 1",
            "n3 refuses its vote to n2: it has already voted for n1 in term 1",
            "n1 counts the vote of n3: it has 2 of the 3 votes that it needs",
            "n1 ignores RequestVoteReply from n5: it already leads term 1",
            "n3 refuses its vote to n5: its log ends in term 1, and n5's is empty",
        ],
    );
}

#[test]
fn a_leader_says_why_it_does_not_commit_an_old_entry() {
    let all = sentences(&*of_gallery("raft/figure-8-rule-on"));
    assert!(
        all.iter().any(|it| it.contains("is on a majority but stays uncommitted, because it is from term")),
        "{all:#?}"
    );
}

#[test]
fn a_proposer_says_why_one_value_beats_another_and_the_acceptors_are_in_view() {
    let propose =
        |node: u32, value: &str| format!("invoke = \"n{node}\", op = {{ propose = {{ value = \"{value}\" }} }}");
    // n2 and n3 each get promises from n4 and n5, and only they accept their own values. Then n1 asks those two.
    let run = of_steps(
        "protocol = \"paxos\"\nuntil = \"85ms\"\nnodes = { server = 5 }",
        &[
            (1, "partition = [[\"n2\", \"n4\", \"n5\"]]"),
            (2, &propose(2, "B")),
            (25, "partition = [[\"n3\", \"n4\", \"n5\"]]"),
            (26, &propose(3, "C")),
            (50, "partition = [[\"n4\", \"n5\"]]"),
            (58, "crash = \"n4\""),
            (59, "partition = [[\"n2\", \"n3\", \"n5\"]]"),
            (60, &propose(5, "E")),
        ],
    );
    says(
        &sentences(&*run),
        &[
            "n2 has a promise from n4: it has 2 of the 3 promises that it needs",
            "n5 finds an accepted value and proposes it instead of its own: C was accepted in ballot 1.3, which is higher than B's ballot 1.2",
        ],
    );
    let picture = of_kind(&*run, opening(&*run), &mut PictureHistory::default()).expect("a picture");
    let lines: Vec<String> = picture.text(run.names()).into_iter().map(|it| it.en).collect();
    says(&lines, &["n2 promised 2.5 accepted B (pending) in 1.2", "n4 promised 1.3"]);
}

#[test]
fn a_replica_without_the_pre_prepare_says_that_it_waits_for_it() {
    let run = of_steps(
        "protocol = \"pbft\"\nuntil = \"45ms\"",
        &[
            (1, "invoke = \"c1\", op = { put = { key = \"x\", value = \"1\" } }"),
            (15, "drop = { from = \"n1\", to = \"n4\", nth = 0 }"),
        ],
    );
    says(
        &sentences(&*run),
        &[
            "n4 has a prepare from n2: it waits for the pre-prepare of number 1 from n1",
            "n2 accepts the number from the primary: it has 1 of the 2 prepares that it needs",
        ],
    );
}

#[test]
fn the_reason_of_a_script_is_the_condition_that_decided() {
    let script = "memory voted = false\non start { send ask() to peers }\non ask() {\n    if not voted {\n        voted = true\n    }\n}";
    let run = of_steps(&format!("until = \"20ms\"\nnodes.node = 3\nprotocol.script = {script:?}"), &[]);
    let at_first =
        run.trace().events().filter(|(_, row)| row.node == NodeId(0) && matches!(row.what, What::Deliver(_)));
    let reasons: Vec<_> = at_first.filter_map(|(event, _)| deciding_conditions(&*run, event)).collect();
    let [(first, _), (second, line)] = &reasons[..] else { panic!("{reasons:?}") };
    assert_eq!([&first.en, &second.en], ["`voted` is false", "`voted` is true"]);
    assert!(run.about().lines[usize::from(line.expect("a line"))].text.en.contains("if not voted"));
}

#[test]
fn a_reason_gives_no_value_that_the_handler_has_changed_before_its_condition() {
    let script = "memory seen = 0\nmemory most = 1\non start { send ask() to peers }\non ask() {\n    seen += 1\n    if seen == most {\n        most = 5\n    }\n}";
    let run = of_steps(&format!("until = \"20ms\"\nnodes.node = 2\nprotocol.script = {script:?}"), &[]);
    let (event, _) = run.trace().events().find(|(_, row)| matches!(row.what, What::Deliver(_))).unwrap();
    assert_eq!(deciding_conditions(&*run, event).unwrap().0.en, "`seen == most` is true, with most = 1");
}

/// The reason of the first message that arrives.
fn reason_of_script(script: &str) -> Option<String> {
    let script = format!("on start {{ send ask() to peers }}\n{script}");
    let run = of_steps(&format!("until = \"20ms\"\nnodes.node = 2\nprotocol.script = {script:?}"), &[]);
    let (event, _) = run.trace().events().find(|(_, row)| matches!(row.what, What::Deliver(_))).unwrap();
    deciding_conditions(&*run, event).map(|(text, _)| text.en)
}

#[test]
fn a_function_that_only_computes_a_value_gives_no_reason() {
    let half = "memory x = 0\nfunction half(n) {\n    if n == 0 { return 0 }\n    return n / 2\n}\n";
    assert_eq!(reason_of_script(&format!("{half}on ask() {{\n    x = half(x) + 1\n}}")), None);
    let count = "function count(most) {\n    if most < 1 { return }\n    x = half(x)\n}\n";
    assert_eq!(
        reason_of_script(&format!("{half}{count}on ask() {{\n    count(1)\n}}")).unwrap(),
        "`most < 1` is false in `count`"
    );
}

#[test]
fn a_reason_gives_a_value_only_if_its_condition_does_not() {
    let script = "memory owner = 1\non ask() {\n    if owner == 1 { owner = 2 }\n}";
    assert_eq!(reason_of_script(script).unwrap(), "`owner == 1` is true");
    assert_eq!(reason_of_script(&script.replace("== 1", "== 3")).unwrap(), "`owner == 3` is false, with owner = 1");
}

#[test]
fn a_proposer_that_its_own_acceptor_refuses_does_not_blame_the_sender_of_a_promise() {
    let mut run = of_gallery_by_hand("paxos/sandbox");
    for (node, value) in [(0, "A"), (2, "B")] {
        let op = Tree::try_from(serde_json::json!({ "propose": { "value": value } })).unwrap();
        make_move(&mut *run, Intervention::Invoke(NodeId(node).into(), op)).unwrap();
    }
    for _round in 0..2 {
        for mail in waiting(&*run) {
            make_move(&mut *run, Intervention::Deliver(mail.name)).unwrap();
        }
    }
    let told = run.trace().events().filter_map(|(event, _)| narrate(&*run, event, |span| span.to_string()));
    let told: Vec<String> = told.map(|it| it.sentence().en).filter(|it| it.contains("gives up")).collect();
    let cause = "it sends Accept for ballot 1.1, but has itself promised 1.3 meanwhile";
    assert_eq!(told, [format!("n1 gives up its ballot, and waits: {cause}")]);
}

#[test]
fn a_lookup_by_hand_tells_its_hops_without_code_and_breaks_no_assumption() {
    let mut run = of_gallery_by_hand("chord/sandbox");
    let op = Tree::try_from(serde_json::json!({ "lookup": { "key": 200 } })).unwrap();
    let asked = make_move(&mut *run, Intervention::Invoke(NodeId(0).into(), op)).unwrap();
    let told = narrate(&*run, asked, |span| span.to_string()).unwrap();
    assert_eq!(told.action.en, "n1 forwards the lookup to its last finger before the key");
    assert_eq!(deciding_conditions(&*run, asked), None);
    while let Some(mail) = waiting(&*run).first() {
        make_move(&mut *run, Intervention::Deliver(mail.name)).unwrap();
    }
    let (answered, ..) = run.history()[0].answer.clone().unwrap();
    assert_eq!(deciding_conditions(&*run, answered), None);
    assert_eq!(breaches(&*run), []);
}

fn of_gallery_by_hand(name: &str) -> Box<dyn Session> {
    let mut run = open(gallery::find(name).unwrap()).unwrap();
    get_ready(&mut *run);
    make_move(&mut *run, Intervention::Control(Control::ByHand(true))).unwrap();
    run
}

#[test]
fn a_sentence_does_not_depend_on_what_was_told_before() {
    let mut run = of_gallery("raft/leader-crash");
    let (hash, forwards) = (run.hash(), sentences(&*run));
    let events = (0..run.trace().len()).rev().step_by(7);
    assert!(events.filter_map(|event| told(&*run, event)).all(|it| forwards.contains(&it.sentence().en)));
    assert_eq!(run.hash(), hash);

    // After an intervention in the past, the same numbers stand for other events.
    let mut fresh = of_gallery("raft/leader-crash");
    let _known = told(&*run, 30);
    for run in [&mut run, &mut fresh] {
        run.seek(10);
        run.intervene(Intervention::crash(NodeId(1).into())).expect("it can crash");
        run.advance(run.scenario().until, 100);
    }
    assert_eq!(sentences(&*run), sentences(&*fresh));
}

/// The protocols in Rust that lessons and puzzles use.
const TAUGHT: [&str; 13] = [
    "abd",
    "causal-broadcast",
    "chandy-lamport",
    "failure-detector",
    "gossip",
    "paxos",
    "pbft",
    "quorum-kv",
    "raft",
    "raft-kv",
    "reliable-link",
    "two-phase-commit",
    "vector-clock",
];

/// In the protocols that are taught, every delivery has a whole sentence in both languages.
#[derive(Default)]
pub struct NoDeliveryIsSilent {
    causes: usize,
}

impl Check for NoDeliveryIsSilent {
    fn begin(&mut self, run: &dyn Session) -> bool {
        TAUGHT.contains(&run.about().name)
    }

    fn at_end(&mut self, run: &dyn Session) {
        const EVENTS: usize = 3_000;
        for (event, row) in run.trace().events().take(EVENTS) {
            let What::Deliver(message) = row.what else { continue };
            let Some(told) = narrate(run, event, |span| span.to_string()) else {
                panic!("it says nothing of {:?}", run.trace().message(message).map(|it| it.tag.name));
            };
            let sentence = told.sentence();
            assert!(told.is_complete && !sentence.en.contains(['?', '\u{fffc}']), "{sentence:?}");
            assert!(!sentence.en.ends_with(['.', ' ']) && !sentence.zh.is_ascii(), "{sentence:?}");
            self.causes += usize::from(told.cause.is_some());
        }
    }

    fn finish(&mut self) {
        assert!(self.causes > 1_000, "only {} causes", self.causes);
    }
}
