//! The table of faults is complete, and agrees with files, budgets and the manual.

use netsplit_run::fault_budget::{FaultBudget, FaultKind};
use netsplit_run::faults;
use netsplit_run::faults::ALL;
use netsplit_run::file::{parse, print};
use netsplit_run::program::{Nemesis, read_nemesis};
use netsplit_sim::DEEDS;
use std::collections::BTreeSet;

const EVERYTHING: &str = include_str!("files/everything.toml");
/// What links of version 1 cannot hold.
const BY_HAND: &str = include_str!("files/by-hand.toml");

/// The words in backticks at the start of the cells that begin the table rows of a section.
fn first_column(page: &str, heading: &str) -> BTreeSet<String> {
    let text =
        std::fs::read_to_string(format!("{}/../../../docs/{page}", env!("CARGO_MANIFEST_DIR"))).expect("the page");
    let section = text.split(heading).nth(1).and_then(|rest| rest.split("\n#").next()).expect("the section");
    let cells = section.lines().filter_map(|line| line.strip_prefix('|')?.split('|').next());
    let quoted = cells.flat_map(|cell| cell.split('`').skip(1).step_by(2));
    quoted.filter_map(|code| code.split(' ').next()).map(str::to_owned).collect()
}

#[test]
fn every_intervention_has_a_row_with_names_of_its_own() {
    assert!(ALL.iter().map(|fault| fault.key).take(DEEDS.len()).eq(DEEDS));
    let texts = ALL.iter().flat_map(|fault| [fault.key, fault.name.en, fault.name.zh]);
    assert_eq!(texts.filter(|text| !text.is_empty()).collect::<BTreeSet<_>>().len(), 3 * ALL.len());
}

#[test]
fn files_read_every_key_and_write_the_keys_of_its_parts() {
    let has = |text: &str, key: &str| text.lines().any(|line| line.starts_with(&format!("{key} = ")));
    let scenario = parse(EVERYTHING).unwrap();
    for fault in ALL {
        assert!(has(EVERYTHING, fault.key) || has(BY_HAND, fault.key), "no file has {}", fault.key);
    }
    for planned in scenario.timeline.iter().chain(&parse(BY_HAND).unwrap().timeline) {
        let (mut alone, key) = (scenario.clone(), faults::of(&planned.what).key);
        alone.timeline = vec![planned.clone()];
        let text = print(&alone);
        assert!(has(text.split("[[timeline]]").nth(1).expect("an entry"), key), "{key}: {text}");
    }
}

#[test]
fn the_manual_lists_the_same_keys_and_families() {
    let details = ["offset", "drift", "write", "lies", "op"];
    let keys = ALL.iter().map(|fault| fault.key).chain(details);
    assert_eq!(first_column("scenarios.md", "## The timeline"), keys.map(str::to_owned).collect());
    let families = FaultKind::NAMED.map(|(name, _)| name.to_owned());
    assert_eq!(first_column("searching.md", "### A budget of faults"), families.into());
}

#[test]
fn every_family_has_a_row_and_stands_in_its_place() {
    for (place, (name, kind)) in FaultKind::NAMED.into_iter().enumerate() {
        assert_eq!(kind as usize, place, "{name}");
        assert!(ALL.iter().any(|fault| fault.family == Some(kind)), "{name}");
    }
}

#[test]
fn a_key_is_read_beside_the_released_spelling_which_is_written() {
    let budget: FaultBudget = "fire=1,drop,duplicate=2,delay".parse().unwrap();
    assert_eq!(budget.to_string(), "late,lost,twice=2,early=1");
    assert_eq!(budget.to_string().parse(), Ok(budget));
    assert_eq!(["kill", "crash"].map(Nemesis::named), [Some(Nemesis::Kill); 2]);
    // It would allow the other lies as well.
    assert_eq!(FaultKind::named("silence"), None);
}

#[test]
fn a_budget_takes_every_name_of_a_fault_or_says_what_to_write() {
    let budget: FaultBudget = "kill=2,cut-both,network=1".parse().unwrap();
    assert_eq!(budget.to_string(), "crash=2,cut,slow=1");
    assert_eq!(["link", "power-cut"].map(FaultKind::named), [Some(FaultKind::Slow), Some(FaultKind::Crash)]);
    for (name, advice) in [("silence", "write liar"), ("heal", "write partition"), ("damage", "in the timeline")] {
        let error = name.parse::<FaultBudget>().unwrap_err().to_string();
        assert!(error.contains(advice), "{error}");
    }
}

#[test]
fn the_nemesis_says_what_to_write_for_a_fault_that_it_lacks() {
    for (name, advice) in [("cut", "write partition"), ("restart", "write kill"), ("drop", "--only lost")] {
        let error = read_nemesis(name).unwrap_err().en;
        assert!(error.contains(advice), "{error}");
    }
}

#[test]
fn a_timeline_takes_the_names_of_searches_and_of_the_nemesis() {
    let read = |entry: &str| parse(&format!("protocol = 'raft'\n[[timeline]]\nat = '1ms'\n{entry}\n"));
    let message = "{ from = 'n1', to = 'n2', nth = 0 }";
    let same = [
        ("kill", "crash", "'n1'"),
        ("kill", "crash", "'n1'\npower-cut = 3"),
        ("early", "fire", "'n1'"),
        ("lost", "drop", message),
        ("twice", "duplicate", message),
        ("late", "delay", "{ from = 'n1', to = 'n2', nth = 0, by = '5ms' }"),
        ("slow", "link", "{ from = 'n1', to = 'n2', latency = '90ms' }"),
        ("slow", "network", "{ latency = '90ms' }"),
    ];
    for (name, key, value) in same {
        assert_eq!(read(&format!("{name} = {value}")).unwrap(), read(&format!("{key} = {value}")).unwrap(), "{name}");
    }
    assert_eq!(read("power-cut = 'n1'").unwrap(), read("crash = 'n1'\npower-cut = true").unwrap());
    assert!(read("liar = 'n1'").unwrap_err().to_string().contains("`equivocate`"));
    assert!(read("kill = 'n1'\ncrash = 'n2'").unwrap_err().to_string().contains("cannot have both"));
}
