//! Sweeps: every bug is caught by the invariant that it breaks, correct protocols survive, and what a seed stands for
//! never changes between two calls.
//!
//! `NETSPLIT_SEEDS=20000` runs that many seeds without a bug, `NETSPLIT_FIRST_SEED` says from which on. Bugs are tried with
//! the first seed that finds them, as bugs.md has it.

use netsplit_run::branches::Branches;
use netsplit_run::gallery::base;
use netsplit_run::link::{Link, decode, encode};
use netsplit_run::{Scenario, Verdict, catalogue, check, file, open, open_link};
use netsplit_search::sweep::{Sweep, Tried, generate, link, random_scenario, try_seed};
use netsplit_sim::{Condition, Intervention, Span};
use std::ops::Range;

fn number(name: &str, usual: u64) -> u64 {
    std::env::var(name).ok().and_then(|text| text.parse().ok()).unwrap_or(usual)
}

fn sweep(base: Scenario, seeds: Range<u64>) -> Sweep {
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    Sweep { base, seeds, as_written: false, threads, stop_at_first: true }
}

const WRITES_PAGE: &str = "cargo xtask bench bugs writes crates/search/tests/bugs.md";

/// The rows of bugs.md, cell by cell.
fn page_of_bugs() -> Vec<Vec<String>> {
    let page = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/bugs.md")).expect("the page");
    let rows = page.lines().filter(|line| line.starts_with("| ")).skip(1);
    rows.map(|row| row.trim_matches('|').split('|').map(|cell| cell.trim().to_owned()).collect()).collect()
}

/// The first seed that finds a bug, as bugs.md has it.
fn first_on_the_page(protocol: &str, bug: &str) -> Option<u64> {
    let row = page_of_bugs().into_iter().find(|row| row[..2] == [protocol, bug])?;
    row.get(5)?.parse().ok()
}

#[test]
fn every_bug_is_caught_by_the_invariant_it_breaks_and_its_link_opens_there() {
    for about in catalogue::protocols() {
        for bug in about.bugs {
            // Some bugs take a schedule that no random seed has: a scenario shows them (tests/gallery.rs).
            let Some(seed) = first_on_the_page(about.name, bug.name) else { continue };
            let base = Scenario { bugs: vec![bug.name.to_owned()], ..base(about) };
            let found = try_seed(&base, seed, false).unwrap().failure.map(|failure| failure.invariant);
            assert_eq!(found, Some(bug.breaks), "{WRITES_PAGE}: {} {} seed {seed}", about.name, bug.name);
            let text = link(&base, seed, false, &mut |_| true).unwrap();
            let planned = generate(&base, seed).timeline.len();
            let opened = open_link(&decode(&text).unwrap()).unwrap();
            let left = opened.session.scenario().timeline.len();
            println!("{}: {}: seed {seed}, link of {}, {left} of {planned} faults", about.name, bug.name, text.len());
            assert_eq!(opened.verdict, Verdict::Verified, "{}: {}", about.name, bug.name);
            assert_eq!(opened.session.violations()[0].invariant, bug.breaks);
            // Where thousands of faults were drawn, there is no time to try without each.
            let small = left < planned / 2 || !(10..=1_000).contains(&planned);
            assert!(small, "{}: {} takes {left} of {planned}", about.name, bug.name);
        }
    }
}

/// A bug breaks what the protocol's own code relies on. That must end in a verdict, not in a panic or at a limit.
#[test]
fn a_generated_run_with_any_bug_comes_to_a_verdict() {
    for about in catalogue::protocols() {
        for bug in about.bugs {
            let first = first_on_the_page(about.name, bug.name);
            let base = Scenario { bugs: vec![bug.name.to_owned()], ..base(about) };
            let Tried { session, failure } = try_seed(&base, first.unwrap_or(0), false).unwrap();
            assert_eq!(session.limit_reached(), None, "{} {}", about.name, bug.name);
            if first.is_some() {
                let found = failure.map(|failure| failure.invariant);
                assert_eq!(found, Some(bug.breaks), "{WRITES_PAGE}: {} {}", about.name, bug.name);
            } else {
                let has_ended = session.cursor().time == session.scenario().until;
                assert!(has_ended || failure.is_some(), "{} {}", about.name, bug.name);
            }
        }
    }
}

#[test]
fn without_a_bug_nothing_is_found() {
    let (first, seeds) = (number("NETSPLIT_FIRST_SEED", 0), number("NETSPLIT_SEEDS", 400));
    for about in catalogue::protocols() {
        let report = sweep(base(about), first..first + seeds).run(|_| true).unwrap();
        println!("{}: {} seeds, {} events", about.name, report.done.seeds, report.events);
        assert_eq!(report.failures, [], "{}", about.name);
        assert_eq!(report.done.seeds, seeds);
    }
}

/// No protocol promises anything once a disk is lost, but its processes and monitors must live with it; and with messages
/// that say something else.
#[test]
fn lost_disks_and_damaged_messages_end_no_run() {
    for about in catalogue::protocols() {
        for seed in 0..15 {
            let mut scenario = generate(&base(about), seed);
            for planned in &mut scenario.timeline {
                if let Intervention::Crash(target, _) = &planned.what {
                    planned.what = Intervention::Wipe(target.clone());
                }
            }
            let mut session = open(scenario).unwrap();
            while session.cursor().time < session.scenario().until {
                let next = session.cursor().time + Span::millis(200);
                session.advance(next, u32::MAX);
                let name = session.in_flight().iter().map(|mail| mail.name).find(|name| session.can_be_damaged(*name));
                if let Some(name) = name {
                    session.intervene(Intervention::Damage(name)).unwrap();
                }
            }
        }
    }
}

#[test]
fn a_seed_stands_for_one_run() {
    for about in catalogue::protocols() {
        let base = Scenario::new(about.name);
        for seed in 0..6 {
            assert_eq!(generate(&base, seed), generate(&base, seed));
            let play = |()| {
                let mut session = open(generate(&base, seed)).unwrap();
                session.advance(session.scenario().until, u32::MAX);
                session
            };
            let [a, b] = [(); 2].map(play);
            assert_eq!(a.cursor(), try_seed(&base, seed, false).unwrap().session.cursor(), "without the hash as well");
            assert_eq!((a.hash(), a.cursor()), (b.hash(), b.cursor()));
        }
    }
}

#[test]
fn what_is_generated_is_possible_and_fits_a_file() {
    for seed in 0..200 {
        let scenario = random_scenario(seed);
        check::check(&scenario).unwrap_or_else(|flaw| panic!("seed {seed}: {flaw}"));
        assert_eq!(file::parse(&file::print(&scenario)).as_ref(), Ok(&scenario), "seed {seed}");
        open(scenario).unwrap_or_else(|unplayable| panic!("seed {seed}: {unplayable}"));
    }
}

#[test]
fn every_storm_ends_whole_and_stays_quiet_for_as_long_as_promises_take() {
    for about in catalogue::protocols() {
        for seed in 0..20 {
            let scenario = generate(&base(about), seed);
            let asks = |planned: &&netsplit_sim::Planned<_>| matches!(planned.what, Intervention::Invoke(..));
            let faults = scenario.timeline.iter().filter(|planned| !asks(planned)).map(|planned| planned.when.at);
            let last = faults.chain(scenario.workload.iter().map(|workload| workload.until)).max().unwrap();
            assert!(scenario.until.since(last) >= about.settles, "{} seed {seed}", about.name);
            let Tried { session, failure } = try_seed(&base(about), seed, false).unwrap();
            assert_eq!(failure, None, "{} seed {seed}", about.name);
            assert!(session.nodes().iter().all(|node| node.condition == Condition::Up), "{} seed {seed}", about.name);
            let network = session.network();
            assert!(network.cut.is_empty() && network.sides.is_empty(), "{} seed {seed}", about.name);
        }
    }
}

#[test]
fn the_page_of_bugs_lists_those_of_the_catalogue() {
    let mut listed: Vec<Vec<String>> = page_of_bugs().iter().map(|row| row[..3].to_vec()).collect();
    let bugs = catalogue::protocols().iter().flat_map(|about| about.bugs.iter().map(|bug| (about.name, bug)));
    let mut known: Vec<Vec<&str>> = bugs.map(|(protocol, bug)| vec![protocol, bug.name, bug.breaks]).collect();
    listed.sort();
    known.sort();
    assert_eq!(listed, known, "{WRITES_PAGE}");
}

#[test]
fn every_generated_run_fits_a_link_and_opens() {
    for about in catalogue::protocols() {
        for seed in 0..number("NETSPLIT_SEEDS", 200) {
            let scenario = generate(&base(about), seed);
            let begin = netsplit_run::Cursor::default();
            let (interventions, view) = (Vec::new(), Default::default());
            let link = Link { scenario, interventions, cursor: begin, hash: 0, view, branches: Branches::default() };
            let back =
                decode(&encode(&link).unwrap()).unwrap_or_else(|error| panic!("{} seed {seed}: {error}", about.name));
            check::check_link(&back).unwrap_or_else(|flaw| panic!("{} seed {seed}: {flaw}", about.name));
            assert_eq!(back, link, "{} seed {seed}", about.name);
        }
    }
}

#[test]
fn a_sweep_can_be_stopped() {
    let mut sweep = Sweep { stop_at_first: false, ..sweep(Scenario::new("ping"), 0..1_000_000) };
    for threads in [1, 4] {
        sweep.threads = threads;
        let report = sweep.run(|done| done.seeds < 10).unwrap();
        assert!((10..10 + 2 * threads as u64).contains(&report.done.seeds), "{}", report.done.seeds);
    }
}
