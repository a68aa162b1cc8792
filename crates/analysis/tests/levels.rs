//! Which consistency stores really give: what they promise holds under every fault, and what they do not promise is found
//! broken.

use netsplit_histories::verdict::{Level, Verdict};
use netsplit_run::gallery::base;
use netsplit_run::verdicts::judge;
use netsplit_run::{JUDGED_WITHIN, Scenario, Session, catalogue, file, gallery, open, open_to_judge};
use netsplit_search::sweep::generate;
use std::collections::BTreeMap;

/// How many seeds are played for what must never happen.
const SEEDS: u64 = 100;
/// Within so many seeds a run is found that shows what is not promised.
const MOST_SEEDS: u64 = 1_000;

/// How often a level held, and how often it did not, over runs with faults drawn for each seed.
#[derive(Default, Debug)]
struct Count {
    held: u64,
    failed: u64,
    unknown: u64,
}

/// A generated run, played to its end.
fn play(base: &Scenario, seed: u64) -> Box<dyn Session> {
    let mut session = open_to_judge(generate(base, seed)).unwrap();
    session.advance(session.scenario().until, u32::MAX);
    session
}

fn sweep(base: &Scenario) -> BTreeMap<Level, Count> {
    let mut counts: BTreeMap<Level, Count> = BTreeMap::new();
    for seed in 0..SEEDS {
        let session = play(base, seed);
        judge(session.about(), &session.history(), JUDGED_WITHIN, |judged| {
            let count = counts.entry(judged.level).or_default();
            match judged.verdict {
                Verdict::Holds { .. } => count.held += 1,
                Verdict::Fails(_) => count.failed += 1,
                Verdict::Unknown(_) => count.unknown += 1,
            }
        });
    }
    counts
}

fn of(name: &str) -> Scenario {
    base(catalogue::about(name).unwrap())
}

fn with(protocol: &str, config: &str) -> Scenario {
    file::parse(&format!("protocol = \"{protocol}\"\n[config]\n{config}")).unwrap()
}

/// This holds in every run of which anything is known, and that is most of them; so do all weaker levels.
fn never_fails(counts: &BTreeMap<Level, Count>, level: Level) {
    let Count { held, failed, unknown } = counts[&level];
    assert!(failed == 0 && held > SEEDS / 2, "{level:?}: {held} held, {failed} failed, of {unknown} nobody knows");
    level
        .implies()
        .iter()
        .filter(|weaker| counts.get(weaker).is_some_and(|it| it.held > 0))
        .for_each(|weaker| never_fails(counts, *weaker));
}

/// Of each of these levels a run is found that does not keep it.
fn fails(base: &Scenario, levels: &[Level]) {
    let mut left = levels.to_vec();
    let mut seeds = 0..MOST_SEEDS;
    while let (false, Some(seed)) = (left.is_empty(), seeds.next()) {
        let session = play(base, seed);
        left.retain(|level| session.judged(*level).and_then(|judged| judged.holds()) != Some(false));
    }
    assert!(left.is_empty(), "never broken in {MOST_SEEDS} runs: {left:?}");
}

#[test]
fn a_gallery_without_its_photo_breaks_the_causal_convergence_that_is_promised() {
    use netsplit_analysis::why::Failure;
    let mut session = open(gallery::find("causal-kv/no-dependency-check").unwrap()).unwrap();
    while session.advance(session.scenario().until, u32::MAX) == netsplit_run::Progress::Violated {}
    let flaws = netsplit_analysis::flaws::flaws(&*session);
    assert!(flaws.iter().any(|(_, flaw)| flaw.subject() == "causal-convergence"), "{flaws:?}");
    assert!(Failure::all(&*session).iter().any(|failure| failure.name == "causal-convergence"));
}

#[test]
fn causal_kv_keeps_causes_and_no_one_order() {
    for seed in 0..SEEDS {
        assert_eq!(netsplit_analysis::flaws::flaws(&*play(&of("causal-kv"), seed)), [], "seed {seed}");
    }
    fails(&of("causal-kv"), &[Level::Linearizable, Level::Sequential]);
    // As in the scenario that is made for it.
    let crosswise = gallery::find("causal-kv/not-sequential").unwrap();
    let mut session = open(crosswise).unwrap();
    session.advance(session.scenario().until, u32::MAX);
    let mut broken = Vec::new();
    judge(session.about(), &session.history(), JUDGED_WITHIN, |judged| {
        broken.extend(matches!(judged.verdict, Verdict::Fails(_)).then_some(judged.level));
    });
    assert_eq!(broken, [Level::Linearizable, Level::Sequential]);
}

/// What one client writes before and after a crash is not in order for the others: nobody remembers the first when writing the
/// second.
#[test]
fn a_client_that_starts_again_is_another_one() {
    let seen = |crash: bool| {
        let mut scenario = file::parse(
            r#"
            protocol = "causal-kv"
            until = "2s"
            [nodes]
            node = 6
            client = 3
            [network]
            latency = "5ms"
            [[timeline]]
            at = "50ms"
            cut = ["n1", "n3"] # the second site does not get k2
            [[timeline]]
            at = "100ms"
            invoke = "c1"
            op = { put = { key = "k2", value = "cause" } }
            [[timeline]]
            at = "500ms"
            invoke = "c1"
            op = { put = { key = "k1", value = "effect" } }
            [[timeline]]
            at = "1s"
            invoke = "c2"
            op = { get = { key = "k1" } }
            [[timeline]]
            at = "1100ms"
            invoke = "c2"
            op = { get = { key = "k2" } }
            [[timeline]]
            at = "300ms"
            crash = "c1"
            [[timeline]]
            at = "400ms"
            restart = "c1"
            "#,
        )
        .unwrap();
        if !crash {
            scenario.timeline.truncate(scenario.timeline.len() - 2);
        }
        let mut session = open(scenario).unwrap();
        session.advance(session.scenario().until, u32::MAX);
        assert_eq!(session.judged(Level::Causal).and_then(|judged| judged.holds()), Some(true));
        session.history()[2..].iter().map(|now| now.answer.as_ref().unwrap().2.to_string()).collect::<Vec<_>>()
    };
    assert_eq!(seen(false), [r#""absent""#, r#""absent""#]);
    assert_eq!(seen(true), [r#"{"value":"effect"}"#, r#""absent""#]);
}

#[test]
fn quorums_are_not_linearizable() {
    fails(&with("quorum-kv", "read = \"quorum\"\nwrite = \"quorum\""), &[Level::Linearizable]);
}

#[test]
fn one_home_keeps_nothing() {
    let one = with("quorum-kv", "read = \"one\"\nwrite = \"one\"");
    fails(&one, &[Level::Sequential, Level::Causal, Level::ReadYourWrites, Level::MonotonicReads]);
}

#[test]
fn raft_is_linearizable_and_its_stale_reads_are_not() {
    never_fails(&sweep(&of("raft-kv")), Level::Linearizable);
    fails(&with("raft-kv", "reads = \"stale\""), &[Level::Linearizable]);
}

#[test]
fn registers_are_linearizable() {
    never_fails(&sweep(&of("abd")), Level::Linearizable);
}
