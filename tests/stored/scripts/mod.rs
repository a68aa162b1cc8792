//! Links of version 4 name a script of ours, and hold its edits. `links.tsv` has such a link for every text that a script has had:
//! the scenario, the digest of the edited script, and the link. Rows are added, and never changed.

use netsplit_protocols::script::systems::SYSTEMS;
use netsplit_run::link::{decode, encode};
use netsplit_run::{Cursor, Link, Scenario, View, catalogue, gallery};
use netsplit_script::Changed;
use netsplit_sim::digest::digest;
use netsplit_teaching::changed_rule::original;

const ROWS: &str = include_str!("links.tsv");

/// The scenarios whose rules a reader can change.
fn originals() -> Vec<Scenario> {
    let textbooks = catalogue::protocols().iter().filter(|about| about.textbook_script.is_some());
    let names = textbooks.map(|about| about.name).chain(SYSTEMS.iter().map(|system| system.name));
    names.map(|name| original(&gallery::base(catalogue::about(name).unwrap())).unwrap()).collect()
}

fn link_with(original: &Scenario, script: &str) -> Link {
    let scenario = original.clone().with_script(script);
    let (view, branches) = (View::default(), Default::default());
    Link { scenario, interventions: Vec::new(), cursor: Cursor::default(), hash: 0, view, branches }
}

fn digest_of(link: &Link) -> String {
    format!("{:016x}", digest(link.scenario.script().unwrap()))
}

#[test]
fn every_text_that_a_link_may_name_is_still_there_and_its_checks_are_known() {
    for row in ROWS.lines() {
        let [name, script, link] = Vec::from_iter(row.split('\t'))[..] else { panic!("three columns: {row}") };
        let link = decode(link).unwrap_or_else(|error| panic!("add the earlier text of {name} to link/v4.rs: {error}"));
        assert_eq!(digest_of(&link), script, "{name}");

        // The row's edit is a comment. If its checks counted as edited, no change of its rules could be searched.
        let today = original(&link.scenario).expect(name);
        let changed = Changed::between(today.script().unwrap(), link.scenario.script().unwrap());
        assert_ne!(changed, Changed::Checks, "add the earlier appendix of {name} to `RELEASED` in appendix/mod.rs");
    }
}

#[test]
fn every_script_of_today_has_its_row() {
    let mut missing = String::new();
    for original in originals() {
        let link = link_with(&original, &original.script().unwrap().replacen("\n\n", "\n// Edited.\n", 1));
        let (start, text) = (format!("{}\t{}\t", original.name, digest_of(&link)), encode(&link).unwrap());
        assert!(text.starts_with('4') && text.len() < 400, "{}: {text}", original.name);
        if !ROWS.contains(&start) {
            missing += &format!("{start}{text}\n");
        }
    }
    assert!(missing.is_empty(), "add these rows to links.tsv:\n{missing}");
}

#[test]
fn any_edit_comes_back_to_the_letter() {
    let original = &originals()[0];
    let script = original.script().unwrap();
    let (first, rest) = script.split_once('\n').unwrap();
    for (edited, version) in [
        (script.to_owned(), '4'),
        (rest.to_owned(), '4'),
        (format!("// 新的一行\n\n{first} \n{rest}\n\n// The end.\n"), '4'),
        (script.replace("    ", "\t"), '4'),
        ("on start {}\n".to_owned(), '4'),
        (script.trim_end().to_owned(), '4'),
        (format!("{script}// No line feed."), '4'),
        (script.replace('\n', "\r\n"), '1'),
    ] {
        // Nothing else in the scenario may depend on the script.
        let bare = Scenario { name: original.name.clone(), ..Scenario::new(&original.protocol) };
        let link = link_with(&Scenario { nodes: original.nodes.clone(), ..bare }, &edited);
        let text = encode(&link).unwrap();
        assert!(text.starts_with(version), "{text}");
        assert_eq!(decode(&text).unwrap().scenario.script(), Some(edited.as_str()));
    }
}
