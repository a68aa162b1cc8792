//! The gallery: every scenario can be read and is told in both languages. crates/analysis/tests/gallery.rs checks their runs.

use netsplit_run::{Expectation, Progress, Scenario, Session, catalogue, file, gallery, open};
use netsplit_sim::{Condition, NodeId, Span, Time};

fn played(name: &str) -> Box<dyn Session> {
    let mut session = open(gallery::find(name).expect(name)).expect(name);
    let until = session.scenario().until;
    while session.advance(until, u32::MAX) == Progress::Violated {}
    session
}

#[test]
fn every_scenario_reads_well() {
    for entry in gallery::entries() {
        let name = entry.full_name();
        let scenario = entry.scenario().unwrap_or_else(|error| panic!("{name}: {error}"));
        let zh = scenario.prose_zh.as_ref().unwrap_or_else(|| panic!("{name} is not told in Chinese"));
        for text in [&scenario.prose.title, &scenario.prose.watch, &zh.title, &zh.watch] {
            assert!(!text.is_empty(), "{name} lacks a text");
        }
        assert_eq!(file::parse(&file::print(&scenario)), Ok(scenario), "{name}");
    }
}

#[test]
fn every_bug_is_shown_by_a_scenario_that_promises_its_violation() {
    let scenarios = Vec::from_iter(gallery::entries().map(|entry| entry.scenario().expect("a scenario")));
    for about in catalogue::protocols() {
        for bug in about.bugs {
            let shown = scenarios.iter().any(|scenario| {
                scenario.protocol == about.name
                    && scenario.bugs == [bug.name]
                    && scenario.expect.iter().any(|expected| match expected {
                        Expectation::Violated(name) => name == bug.breaks,
                        Expectation::Consistent(level, false) => level.name() == bug.breaks,
                        _ => false,
                    })
            });
            assert!(shown, "no scenario shows what {} breaks in {}", bug.name, about.name);
        }
    }
}

#[test]
fn the_schedules_of_tikvs_faults_do_no_harm_without_the_bug() {
    for name in ["late-split-overwrites", "snapshot-skips-split", "late-lock-accepted"] {
        let scenario = gallery::find(&format!("region-kv/{name}")).expect(name);
        let mut session = open(Scenario { bugs: Vec::new(), ..scenario }).expect(name);
        let until = session.scenario().until;
        while session.advance(until, u32::MAX) == Progress::Violated {}
        assert!(session.violations().is_empty(), "{name}: {:?}", session.violations());
    }
}

#[test]
fn the_page_opens_with_an_election_that_nobody_disputes() {
    assert_eq!(gallery::first(), "raft/calm");
    let mut session = open(gallery::find(&gallery::first()).unwrap()).unwrap();
    let mut leaders = Vec::new();
    for at in (0..1_000).step_by(10) {
        session.advance(Time::ZERO + Span::millis(at), u32::MAX);
        let nodes = session.nodes();
        let faces = nodes.iter().filter_map(|node| Some((node.id, node.face.as_ref()?)));
        let leads = faces.filter(|(_, face)| face.role == "leader").map(|(id, face)| (id, face.headline));
        leads.for_each(|leader| {
            if !leaders.contains(&leader) {
                leaders.push(leader)
            }
        });
        if at == 200 {
            assert_eq!(leaders.len(), 1, "somebody leads after 200 ms: four seconds of watching");
        }
    }
    assert_eq!(leaders.len(), 1, "and goes on to lead");
}

#[test]
fn a_crashed_leader_is_replaced_and_returns_as_a_follower() {
    let mut session = played("raft/leader-crash");
    let role = |session: &dyn Session, node: NodeId| session.nodes()[node.index()].face.as_ref().map(|face| face.role);
    session.seek_time(Time::ZERO + Span::millis(699));
    let leads = session.nodes().into_iter().find(|node| node.face.as_ref().is_some_and(|face| face.role == "leader"));
    let old = leads.unwrap().id;
    session.seek_time(Time::ZERO + Span::millis(800));
    assert_eq!(session.nodes()[old.index()].condition, Condition::Down);
    session.seek_time(Time::ZERO + Span::secs(2));
    assert_eq!(role(&*session, old), Some("follower"));
}

#[test]
fn figure_8_differs_by_the_rule_alone() {
    let on = gallery::find("raft/figure-8-rule-on").unwrap();
    let off = gallery::find("raft/figure-8-rule-off").unwrap();
    assert_eq!((&on.timeline, &on.config, on.seed, &on.link), (&off.timeline, &off.config, off.seed, &off.link));
    assert!(on.bugs.is_empty() && !on.expect.iter().any(|it| matches!(it, Expectation::Violated(_))));
    assert!(off.expect.contains(&Expectation::Violated("leader-completeness".to_owned())));
}
