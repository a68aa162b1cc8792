//! The gallery: every scenario can be read and is told in both languages. crates/analysis/tests/gallery.rs checks their runs.

use netsplit_protocols::label;
use netsplit_run::{Expectation, Progress, Scenario, Session, catalogue, file, gallery, open};
use netsplit_sim::trace::{Fate, What};
use netsplit_sim::{Condition, InterventionKind, Latency, NodeId, Span, Time};
use std::collections::BTreeSet;

fn played(name: &str) -> Box<dyn Session> {
    let mut session = open(gallery::find(name).expect(name)).expect(name);
    let until = session.scenario().until;
    while session.advance(until, u32::MAX) == Progress::Violated {}
    session
}

/// Whether a message was lost or late, or a node was down or lied. A `drop` or a `delay` that misses its message does not count.
fn has_fault(session: &dyn Session) -> bool {
    let trace = session.trace();
    let mut messages = trace.messages_in(0..trace.sent()).map(|(_, row)| row);
    let is_slow = |took: Span| matches!(session.scenario().link.latency, Latency::Constant(usual) if took > usual);
    let is_faulty =
        |kind| matches!(kind, InterventionKind::Crash | InterventionKind::Pause | InterventionKind::Equivocate);
    trace.faults().iter().any(|fault| is_faulty(fault.kind))
        || messages.any(|row| row.fate == Fate::Lost || is_slow(row.ends.since(row.sent)))
}

#[test]
fn every_protocol_opens_on_a_short_intro_in_which_it_copes_with_a_fault() {
    /// Most of them are timers and heartbeats.
    const MOST_EVENTS: u32 = 160;
    const SECONDS_OF_WATCHING: std::ops::RangeInclusive<u64> = 5..=30;
    for about in catalogue::protocols() {
        let Some(first) = gallery::of(about).next() else { continue };
        let (name, session) = (first.full_name(), played(&first.full_name()));
        let scenario = session.scenario();
        // These are beginnings for people's own scripts.
        if scenario.script().is_some() {
            continue;
        }
        assert!(netsplit_run::gallery::is_intro(scenario), "{name}");
        assert!(session.cursor().events <= MOST_EVENTS, "{name} has {} events", session.cursor().events);
        assert!(SECONDS_OF_WATCHING.contains(&(scenario.until.0 / scenario.pace.0)), "{name} needs another pace");
        assert!(has_fault(&*session), "nothing is lost, late or down in {name}");
        assert!(scenario.bugs.is_empty() && session.violations().is_empty(), "{name} does not hold");
    }
    assert!(!has_fault(&*played("cache/calm")));
    assert_eq!(gallery::first(), "raft/calm");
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
fn every_label_at_a_node_has_chinese_words() {
    const EVENTS_BETWEEN_LOOKS: u32 = 5;
    let mut labels = BTreeSet::new();
    // In a script, labels are its author's words.
    let scenarios = gallery::entries().map(|entry| entry.scenario().expect("a scenario"));
    for scenario in scenarios.filter(|scenario| scenario.script().is_none()) {
        let mut session = open(scenario).expect("a run");
        let until = session.scenario().until;
        while matches!(session.advance(until, EVENTS_BETWEEN_LOOKS), Progress::Violated | Progress::Paused) {
            for face in session.nodes().into_iter().filter_map(|node| node.face) {
                labels.extend(face.badge.into_iter().chain(face.headline.map(|(name, _)| name)));
            }
        }
        labels.extend(session.trace().events().filter_map(|(_, row)| match row.what {
            What::Timer(name) => Some(name),
            _ => None,
        }));
    }
    let lacking: Vec<_> = labels.into_iter().filter(|name| label(name).zh == *name).collect();
    assert!(lacking.is_empty(), "add these to the `LABELS` of their protocol: {lacking:?}");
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
    assert!(on.bugs.is_empty() && played("raft/figure-8-rule-on").violations().is_empty());
    let violations: Vec<_> =
        played("raft/figure-8-rule-off").violations().iter().map(|violation| violation.invariant).collect();
    assert!(violations.contains(&"leader-completeness"), "{violations:?}");
}
