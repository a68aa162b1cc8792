//! In Chinese, the pictures of the catalogue's scripts show no English names of variables, requests or fields.

use netsplit_analysis::picture;
use netsplit_protocols::script::systems::SYSTEMS;
use netsplit_run::{Progress, gallery, open_unhashed};
use netsplit_sim::Bilingual;
use netsplit_sim::card::{Item, Row};
use std::collections::BTreeSet;

/// The names of the fields among some items.
fn fields(items: &[Item]) -> Vec<Bilingual> {
    let name = |item: &Item| match item.parts() {
        [Item::Note(name), _, ..] => Some(name.clone()),
        _ => None,
    };
    items.iter().filter_map(name).collect()
}

fn names(row: &Row) -> Vec<Bilingual> {
    [vec![row.label.clone()], fields(&row.items)].concat()
}

#[test]
fn the_scripts_of_the_catalogue_have_chinese_for_all_that_they_show() {
    let mut lacking = BTreeSet::new();
    for entry in gallery::entries().filter(|entry| SYSTEMS.iter().any(|system| system.name == entry.about.name)) {
        let mut run = open_unhashed(entry.scenario().expect("it can be read")).expect("it can be played");
        while run.advance(run.scenario().until, 2_000) == Progress::Violated {}
        let mut shown: Vec<_> = picture::cards(&*run).iter().flat_map(|card| &card.rows).flat_map(names).collect();
        shown.extend(run.history().iter().flat_map(|op| names(&picture::operation(&*run, op).0)));
        picture::sent(&*run, 0..run.cursor().events, &mut |_, content| shown.extend(fields(&content.items)));
        assert!(!shown.is_empty(), "{}", entry.full_name());
        let english = shown.into_iter().filter(|name| name.en == name.zh);
        lacking.extend(english.map(|name| format!("{}: {}", entry.about.name, name.en)));
    }
    assert!(lacking.is_empty(), "add these to the labels in about.rs: {lacking:?}");
}
