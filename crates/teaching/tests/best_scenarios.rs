//! The scenarios that the gallery shows first, and their notes.

use netsplit_analysis::Conclusion;
use netsplit_run::{Scenario, catalogue, open_unhashed};
use netsplit_teaching::best_scenarios;
use netsplit_teaching::lesson::notes::{Note, Notes, place, read};
use std::path::Path;

/// The files of notes below a folder, each with the full name of the scenario that it lies beside.
fn files(folder: &Path, found: &mut Vec<(String, String)>) {
    for path in std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
        if path.is_dir() {
            files(&path, found);
        } else if folder.ends_with("notes") && path.extension().is_some_and(|it| it == "toml") {
            let protocol = folder.parent().unwrap().file_name().unwrap().to_string_lossy().replace('_', "-");
            let name = format!("{protocol}/{}", path.file_stem().unwrap().display());
            found.push((name, std::fs::read_to_string(&path).unwrap()));
        }
    }
}

/// The name and the text of every file of notes.
pub fn note_files() -> Vec<(String, String)> {
    let mut found = Vec::new();
    files(&Path::new(env!("CARGO_MANIFEST_DIR")).join(".."), &mut found);
    found
}

/// This plays several runs, to learn the names that the notes' conditions may use.
pub fn read_notes(name: &str, text: &str) -> Notes {
    read(text, None).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// Returns whether the invariants hold up to the last note.
fn assert_shown(name: &str, scenario: &Scenario, notes: &[Note]) -> bool {
    let mut session = open_unhashed(scenario.clone()).unwrap();
    for (number, placed) in (1..).zip(place(notes, &mut *session)) {
        let placed = placed.unwrap_or_else(|why| panic!("{name}, note {number}: {why:?}"));
        assert_ne!(placed.text.en, placed.text.zh, "{name}, note {number} has no Chinese");
    }
    session.violations().is_empty()
}

fn holds_to_end(scenario: &Scenario) -> bool {
    let mut session = open_unhashed(scenario.clone()).unwrap();
    session.advance(scenario.until, u32::MAX);
    Conclusion::of(&*session).holds() == Some(true)
}

#[test]
fn every_file_of_notes_fits_its_run_and_asks_a_question() {
    let mut found = Vec::new();
    for (name, text) in note_files() {
        let notes = read_notes(&name, &text);
        found.push((name, notes));
    }
    exactly_these_have_notes_and_their_runs_show_every_one(&found);
    each_asks_a_question_of_its_own_answers_it_and_leads_to_another(&found);
}

fn exactly_these_have_notes_and_their_runs_show_every_one(found: &[(String, Notes)]) {
    for (name, Notes { scenario, notes, with_rule, allowed, .. }) in found {
        assert!(scenario.name == *name && best_scenarios::has_notes(scenario), "{name}");
        assert!((2..=6).contains(&notes.len()), "{name}");
        let holds = assert_shown(name, scenario, notes);
        assert!(holds || notes.iter().any(|note| !note.step.wrong.is_empty()), "{name} does not mark its failure");
        let is_anomaly = holds && notes.iter().any(|note| !note.step.wrong.is_empty()) && holds_to_end(scenario);
        assert_eq!(allowed.is_some(), is_anomaly, "{name}: `allowed` belongs to marked runs that break no promise");
        assert!(scenario.bugs.is_empty() || with_rule.is_some(), "{name} does not show its rule");
        if let Some(fixed) = with_rule {
            assert!(best_scenarios::has_notes(&fixed.scenario), "{name}");
            assert!(
                assert_shown(name, &fixed.scenario, std::slice::from_ref(&fixed.note)),
                "{name} fails with its fix"
            );
        }
    }
    for name in catalogue::protocols().iter().filter_map(|about| best_scenarios::with_first(about.name)).flatten() {
        assert!(found.iter().any(|(it, _)| *it == name), "{name} has no notes");
    }
}

fn each_asks_a_question_of_its_own_answers_it_and_leads_to_another(found: &[(String, Notes)]) {
    let next_of = |name: &str| found.iter().find(|(it, _)| it == name).map(|(_, file)| file.next.as_deref());
    for (name, Notes { question, answer, next, .. }) in found {
        let (question, answer) = question.as_ref().zip(answer.as_ref()).expect(name);
        assert!(question.en.ends_with('?') && question.zh.ends_with('？') && answer.en != answer.zh, "{name}");
        for (other, file) in found.iter().filter(|(other, _)| other != name) {
            let asked = file.question.as_ref().expect(other);
            assert!(asked.en != question.en && asked.zh != question.zh, "{name} and {other}");
        }
        if let Some(next) = next {
            assert!(next_of(next).is_some_and(|after| after != Some(name)), "{name} leads to no notes, or in a circle");
        }
    }
}

#[test]
fn the_next_scenario_is_the_next_in_view() {
    let after = |name| best_scenarios::after(name).map(|it| it.full_name());
    assert_eq!(after("paxos/intro").as_deref(), Some("paxos/calm"));
    assert_eq!(after("raft/minority-partition").as_deref(), Some("raft/vote-not-durable"));
    assert_eq!(after("gossip/dies-out"), None, "another protocol is another subject");
}

#[test]
fn every_protocol_has_some_and_each_is_a_later_scenario_of_its_own() {
    for about in catalogue::protocols().iter().filter(|about| !about.scenarios.is_empty() && about.name != "script") {
        let later: Vec<_> = about.scenarios[1..].iter().map(|(name, _)| format!("{}/{name}", about.name)).collect();
        for name in best_scenarios::of(about.name).expect(about.name) {
            assert!(later.contains(&name), "{name}");
        }
    }
}
