//! Puzzles: their recorded solutions, what the judge must refuse and accept, and hints.

use netsplit_run::Session;
use netsplit_run::by_hand::{make_move, possible_moves};
use netsplit_run::puzzle::{Effect, Puzzle, RuleOff};
use netsplit_sim::{Intervention, InterventionKind, Manner, NodeId};
use netsplit_teaching::PUZZLES;
use netsplit_teaching::lesson::puzzle::{Hint, PuzzleVerdict, hint, judge, violation, with_rule};
use netsplit_teaching::lesson::{self, Attempt, puzzle_of_bug};

fn file(name: &str) -> &'static str {
    lesson::text(name).expect("a puzzle")
}

fn begin(text: &str) -> (Puzzle, Box<dyn Session>) {
    let lesson = lesson::read(text).unwrap_or_else(|error| panic!("{error}"));
    let puzzle = lesson.puzzle.clone().expect("a puzzle");
    let (_, session) = Attempt::begin(lesson.into(), usize::MAX).expect("a run");
    (puzzle, session)
}

/// The puzzles that a player can solve.
fn solvable() -> impl Iterator<Item = &'static &'static str> {
    PUZZLES.iter().filter(|name| begin(file(name)).0.effect() == Effect::Unsafe)
}

fn played(text: &str) -> (Puzzle, Box<dyn Session>) {
    let (puzzle, mut session) = begin(text);
    for next in &puzzle.solution {
        assert!(next.make(&mut *session), "{next:?}");
    }
    (puzzle, session)
}

fn verdict(text: &str) -> PuzzleVerdict {
    let (puzzle, session) = played(text);
    judge(&puzzle, &*session)
}

fn with_solution(name: &str, moves: &str) -> String {
    let (head, _) = file(name).split_once("solution =").expect("a solution");
    format!("{head}solution = [{moves}]")
}

#[test]
fn each_solution_violates_its_invariant_with_the_rule_off_and_none_with_it_on() {
    for name in solvable() {
        let (puzzle, mut session) = begin(file(name));
        if let RuleOff::Bug(bug) = puzzle.rule_off {
            assert_eq!(puzzle_of_bug(session.about().name, bug.name), Some(*name));
        }
        assert!(puzzle.solution.len() <= 15, "{name}");
        for next in &puzzle.solution {
            assert_eq!(judge(&puzzle, &*session), PuzzleVerdict::Open, "{name}");
            assert!(next.make(&mut *session), "{name}: {next:?}");
        }
        assert_eq!(judge(&puzzle, &*session), PuzzleVerdict::Solved, "{name}");
        let replay = with_rule(&puzzle, &*session).expect("a run");
        assert_eq!(replay.session.violations(), [], "{name}");
        assert!(replay.skipped.len() <= puzzle.solution.len() / 2, "{name}: {:?}", replay.skipped);
    }
}

#[test]
fn neither_waiting_nor_delivering_everything_in_order_solves_a_puzzle() {
    for name in solvable() {
        let (puzzle, mut session) = begin(file(name));
        session.advance(session.scenario().until, u32::MAX);
        while let Some(oldest @ Intervention::Deliver(_)) = possible_moves(&*session).into_iter().next() {
            make_move(&mut *session, oldest).expect("a move");
        }
        assert_eq!(judge(&puzzle, &*session), PuzzleVerdict::Open, "{name}");
    }
}

#[test]
fn a_wiped_disk_or_a_liar_does_not_count() {
    let (puzzle, session) = played(&file("two-leaders").replace("crash =", "wipe ="));
    assert!(violation(&puzzle, &*session).is_some());
    assert_eq!(judge(&puzzle, &*session), PuzzleVerdict::Forbidden(InterventionKind::Wipe));

    let (puzzle, mut session) = begin(file("two-leaders"));
    make_move(&mut *session, Intervention::Turn(NodeId(1).into(), Manner::Equivocating)).expect("a move");
    assert_eq!(judge(&puzzle, &*session), PuzzleVerdict::Forbidden(InterventionKind::Equivocate));
    assert_eq!(hint(&puzzle, &*session), Hint::GoBack { moves: 1, events: puzzle.start_events });
}

#[test]
fn a_violation_that_does_not_need_the_bug_does_not_count() {
    let other_rule = file("two-leaders")
        .replace("bug = \"vote-not-durable\"", "bug = 'commit-older-terms'\nbreaks = 'election-safety'")
        .replace("scenario = {", "scenario = { bugs = ['vote-not-durable'],");
    assert_eq!(verdict(&other_rule), PuzzleVerdict::FailsWithRule);
}

#[test]
fn a_move_within_the_start_does_not_count() {
    let (puzzle, mut session) = begin(file("figure-8"));
    session.seek(puzzle.start_events - 3);
    make_move(&mut *session, Intervention::crash(NodeId(0).into())).expect("a move");
    assert_eq!(judge(&puzzle, &*session), PuzzleVerdict::StartChanged);
    assert_eq!(hint(&puzzle, &*session), Hint::StartAgain);
}

#[test]
fn unusual_solutions_count() {
    let copied = ["duplicate", "deliver", "deliver"].map(|it| format!("{{ {it} = 'Data', from = 's1', to = 'r1' }}"));
    assert_eq!(verdict(&with_solution("deliver-twice", &copied.join(","))), PuzzleVerdict::Solved);
    // The first leader forgets its vote for itself, and elects the second.
    let moves = "{ fire = 'n2' }, { fire = 'n1' },
        { deliver = 'RequestVote', from = 'n2', to = 'n3' }, { deliver = 'RequestVoteReply', from = 'n3', to = 'n2' },
        { partition = [['n3']] }, { crash = 'n2' }, { restart = 'n2' },
        { deliver = 'RequestVote', from = 'n1', to = 'n2' }, { deliver = 'RequestVoteReply', from = 'n2', to = 'n1' }";
    assert_eq!(verdict(&with_solution("two-leaders", moves)), PuzzleVerdict::Solved);
}

#[test]
fn a_hint_goes_on_with_the_nodes_that_the_player_chose() {
    let (puzzle, _) = begin(file("two-leaders"));
    let moves = "{ fire = 'n2' }, { deliver = 'RequestVote', from = 'n2', to = 'n3' }";
    let (_, session) = played(&with_solution("two-leaders", moves));
    assert!(matches!(hint(&puzzle, &*session), Hint::Next { left: 6, .. }));
}

#[test]
fn hints_lead_to_a_solution_after_arbitrary_moves() {
    for (seed, name) in solvable().enumerate() {
        let (puzzle, mut session) = begin(file(name));
        for turn in 0..4 {
            let possible = possible_moves(&*session);
            if let Some(what) = possible.iter().cycle().nth(seed + 5 * turn) {
                make_move(&mut *session, what.clone()).expect("a move");
            }
        }
        let mut promised = None;
        while judge(&puzzle, &*session) != PuzzleVerdict::Solved {
            match hint(&puzzle, &*session) {
                Hint::Next { next, left } => {
                    assert!(promised.is_none_or(|before| left < before), "{name}");
                    promised = Some(left);
                    assert!(next.make(&mut *session), "{name}");
                }
                Hint::GoBack { events, .. } if promised.is_none() => session.seek(events),
                other => panic!("{name}: {other:?}"),
            }
        }
    }
}

#[test]
fn a_mistake_in_a_file_is_explained() {
    let good = file("two-leaders");
    for (text, wanted) in [
        (good.replace("\"RequestVote\"", "'Vote'"), "Waiting messages: [RequestVote n1 → n2, "),
        (good.replace("vote-not-durable", "vote-durable"), "no bug called"),
        (good.replace("[puzzle]", "[puzzle]\nbreaks = 'x'"), "no invariant called"),
        (good.replace("solution =", "solution = []\nstart ="), "already violates"),
        (good.replace("server = 3", "server = 300"), "at most 12 nodes"),
        (good.replace("scenario = {", "scenario = { timeline = [{ at = '1s', crash = 'n1' }],"), "in `start`"),
        (with_solution("two-leaders", "{ by-hand = false }"), "always played by hand"),
        (with_solution("two-leaders", &"{ fire = 'n1' },".repeat(41)), "at most 40 moves"),
    ] {
        let error = lesson::read(&text).expect_err(wanted).to_string();
        assert!(error.contains(wanted), "{error}");
    }
}

#[test]
fn a_question_shows_the_original_until_its_one_right_answer_is_predicted() {
    let mut effects = Vec::new();
    for name in PUZZLES {
        let lesson = lesson::read(file(name)).expect("a puzzle");
        let Some(question) = lesson.puzzle.as_ref().and_then(Puzzle::question) else { continue };
        let (attempt, session) = Attempt::begin(lesson.clone().into(), 0).expect("a run");
        assert_eq!(session.scenario().script(), question.original.script(), "{name}");
        assert_eq!(session.violations(), [], "{name}");
        assert_eq!(lesson::right(attempt.step(), &*session), Effect::ALL.map(|it| it == question.answer), "{name}");
        effects.push(question.answer);
    }
    assert!(Effect::ALL.iter().all(|effect| effects.contains(effect)), "{effects:?}");
}

#[test]
fn a_stall_begins_where_it_has_stalled_and_the_original_goes_on() {
    for name in PUZZLES {
        let (puzzle, session) = begin(file(name));
        if puzzle.effect() == Effect::Stalls {
            assert_eq!(judge(&puzzle, &*session), PuzzleVerdict::Solved, "{name}");
            assert_eq!(with_rule(&puzzle, &*session).expect("a run").skipped, [0; 0], "{name}");
        }
    }
    let without_crash = file("what-if-all-must-store").replace("{ crash = \"n3\" },", "");
    assert_eq!(verdict(&without_crash), PuzzleVerdict::Open);
}

fn question(change: &str) -> String {
    let head = "title = 'T'\nabout = 'A'\nminutes = 1\nscenario = 'script/textbook-paxos'";
    format!("{head}\n[puzzle]\ntext = 'T'\nanswer = 'harmless'\nchange = {change}")
}

#[test]
fn a_change_ignores_indentation_and_comments_and_is_indented_like_the_lines_that_it_replaces() {
    let change = r#"[{ old = "if v != none { return }", new = "  if v != none {\n    return\n  }" },
        { old = "n_a = ballot // a comment\n\n v_a = value", new = "" }]"#;
    let (puzzle, _) = begin(&question(change));
    let [first, second] = &puzzle.question().expect("a question").edits[..] else { panic!("{puzzle:?}") };
    assert_eq!(first.now, ["    if v != none {", "      return", "    }"]);
    assert_eq!((second.was.len(), second.now.len()), (2, 0));
}

#[test]
fn a_mistake_in_a_question_is_explained() {
    let good = question("{ old = 'n_a = ballot', new = 'n_a = n_p' }");
    for (text, wanted) in [
        (good.replace("n_a = ballot", "= ballot"), "has no line `= ballot`"),
        (good.replace("n_a = ballot", "n_p = ballot"), "has this twice, in lines"),
        (good.replace("'n_a = ballot'", "\"v_a = value\\nn_a = ballot\""), "do not follow each other"),
        (good.replace("n_a = ballot", "// Acceptor"), "at least one line"),
        (good.replace("n_a = n_p", "n_a = ballot"), "changes nothing"),
        (good.replace("n_a = n_p", "n_a = nothing"), "the changed script cannot run"),
        (good.replace("script/textbook-paxos", "paxos/intro"), "only a script can be changed"),
        (good.replace("harmless", "safe"), "\"unsafe\", \"stalls\" or \"harmless\""),
        (good.replace("harmless", "unsafe"), "`solution` is missing"),
        (format!("{good}\nsolution = []"), "has no moves"),
        (format!("{good}\nbug = 'x'"), "`bug`"),
        (format!("{good}\nnodes = {{ node = 13 }}"), "at most 12 nodes"),
    ] {
        let error = lesson::read(&text).expect_err(wanted).to_string();
        assert!(error.contains(wanted), "{error}");
    }
}
