//! The pipelines of the catalogue's scripts, compared with the state of their nodes.

use crate::gallery::Check;
use netsplit_analysis::picture::{card_of, own, throughput};
use netsplit_protocols::picture::{Body, Pipeline};
use netsplit_run::{Progress, Session, gallery, open};
use netsplit_sim::card::{Item, RowKind};
use netsplit_sim::{NodeId, Span, Time};

fn at(protocol: &str, scenario: &str, millis: u64) -> Box<dyn Session> {
    let scenario = gallery::find(&format!("{protocol}/{scenario}")).expect("it is in the gallery");
    let mut session = open(scenario).expect("it plays");
    while session.advance(Time::ZERO + Span::millis(millis), u32::MAX) == Progress::Violated {}
    session
}

fn text(protocol: &str, scenario: &str, millis: u64) -> Vec<String> {
    let session = at(protocol, scenario, millis);
    own(&*session, &mut Default::default())
        .expect("a picture")
        .text(session.names())
        .into_iter()
        .map(|line| line.en)
        .collect()
}

fn values<'a>(items: impl Iterator<Item = &'a Item>) -> Vec<String> {
    items.filter_map(|item| if let Item::Value(value) = item { Some(value.to_string()) } else { None }).collect()
}

/// The first row of a server's card is its log or its keys. A crashed cache has none.
fn compare_with_cards(pipeline: &Pipeline, session: &dyn Session, place: &str) {
    for node in pipeline.stages.last().expect("a stage") {
        let entries = pipeline.station(*node).and_then(|it| it.entries.as_ref()).expect(place);
        let card = card_of(session, *node);
        let row = card.rows.first().filter(|row| row.kind != RowKind::Plain || row.label.en == "cached");
        let held = values(row.iter().flat_map(|row| &row.items));
        assert_eq!(values(entries.items.iter().flatten()), held, "{place}, {node:?}");
    }
}

pub struct PipelinesShowWhatNodesHold;

impl Check for PipelinesShowWhatNodesHold {
    fn begin(&mut self, run: &dyn Session) -> bool {
        ["cache", "chain-replication", "primary-backup", "kafka-replication"].contains(&run.about().name)
    }

    fn after_event(&mut self, run: &dyn Session) {
        let place = format!("after {} events", run.cursor().events);
        let picture = own(run, &mut Default::default()).expect(&place);
        assert!(!picture.caption.en.contains("of the script"), "{place}: {}", picture.caption.en);
        let Body::Pipeline(pipeline) = &picture.body else { panic!("there is no pipeline {place}") };
        assert!(pipeline.stages[0].contains(&client(run)), "{place}");
        compare_with_cards(pipeline, run, &place);
    }
}

fn client(session: &dyn Session) -> NodeId {
    NodeId(session.names().iter().position(|name| name == "c1").expect("a client") as u16)
}

#[test]
fn a_pipeline_marks_a_lost_write_on_the_disk_of_the_crashed_primary() {
    let before = text("primary-backup", "async-failover", 170);
    assert_eq!(before[0], "x=2 is confirmed, but only s1 has it");
    let after = text("primary-backup", "async-failover", 500);
    assert!(after[0].starts_with("x=2 was confirmed, but the new primary"), "{after:?}");
    assert!(after.contains(&"s1: down; holds x=1, x=2 (marked); lost write".to_owned()), "{after:?}");
}

#[test]
fn a_pipeline_marks_a_stale_cache_and_none_that_has_leases() {
    let stale = text("cache", "stale-set", 300);
    assert_eq!(stale[0], "The cache holds x=1, but the database has x=2");
    assert!(stale.contains(&"ca1: cache; holds x=1 (marked); stale; hit to c2".to_owned()), "{stale:?}");
    assert!(text("cache", "leases", 250).iter().any(|line| line.starts_with("ca1: cache; holds nothing")));
}

#[test]
fn a_miss_and_a_hit_take_different_ways() {
    assert!(text("cache", "intro", 90).contains(&"c2: reads to d1".to_owned()));
    assert!(text("cache", "intro", 135).contains(&"c2: fills to ca1".to_owned()));
    let hit = text("cache", "intro", 180);
    assert_eq!(hit[1..3], ["c1: hit", "ca1: cache; holds x=1; hit to c1"]);
}

#[test]
fn the_chart_of_a_pipeline_shows_that_answers_stay_away_after_the_pause() {
    let chart = throughput(&*at("load-balancer", "metastable", 4_000));
    let millis = |count| Time::ZERO + Span::millis(count);
    assert_eq!(Vec::from_iter(chart.faults.iter().map(|it| (it.0, it.1))), [(millis(600), millis(1_100))]);
    let (early, late) = (chart.counts[2], chart.counts[chart.counts.len() - 1]);
    assert!(early.0 >= 15 && early.1 >= 15, "{early:?}");
    assert!(late.0 >= 15 && late.1 == 0, "{late:?}");
}
