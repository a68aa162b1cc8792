//! Logs as runs: they play and go back, and can be written again.

use crate::{Export, export};
use netsplit_exchange::shiviz::{Execution, read_file, read_marked};
use netsplit_exchange::{ExportFormat, Replay};
use netsplit_run::gallery::base;
use netsplit_run::{Capabilities, Cursor, Progress, Session, catalogue, gallery, open};
use netsplit_search::sweep::generate;
use netsplit_sim::draw::Seed;
use netsplit_sim::trace::Fate;
use netsplit_sim::{EventId, Intervention, NodeId, Time};

/// Generated runs of all protocols, as logs.
fn logs() -> impl Iterator<Item = Execution> {
    catalogue::protocols().iter().enumerate().map(|(nth, about)| {
        let mut session = open(generate(&base(about), nth as u64)).expect("it can be played");
        session.advance(session.scenario().until, 300);
        let Export { text, .. } = export(&mut *session, ExportFormat::Shiviz, 0..u32::MAX);
        read_file(&text, None, None).expect("it is a log").remove(0)
    })
}

#[test]
fn going_there_by_any_way_is_being_there() {
    for (nth, execution) in logs().enumerate() {
        let (mut walked, mut fresh) = (Replay::new(execution.clone(), ""), Replay::new(execution, ""));
        let (mut dice, end) = (Seed(nth as u64), walked.trace().len());
        for turn in 0..200u64 {
            let drawn = u32::try_from(dice.0 >> 33).unwrap_or(0) % (end + 2);
            dice = Seed(dice.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(turn | 1));
            match drawn % 4 {
                0 => walked.seek(drawn),
                1 => walked.seek_time(Time(u64::from(drawn) * 500_000)),
                2 => drop(walked.step()),
                _ => drop(walked.advance(walked.cursor().time + netsplit_sim::Span::millis(7), drawn)),
            }
            let Cursor { events, time } = walked.cursor();
            fresh.seek(0);
            fresh.advance(time, u32::MAX);
            assert!(fresh.cursor().events >= events, "nothing later is over");
            fresh.seek(events);
            assert_eq!((fresh.nodes(), fresh.in_flight()), (walked.nodes(), walked.in_flight()));
            for node in (0..walked.names().len() as u16).map(NodeId) {
                assert_eq!(fresh.state(node), walked.state(node));
            }
        }
    }
}

#[test]
fn what_is_on_its_way_was_sent_and_has_not_arrived() {
    let mut seen = 0;
    for execution in logs() {
        let mut replay = Replay::new(execution, "");
        while replay.step() {
            let (events, trace) = (replay.cursor().events, replay.trace());
            let under_way = trace
                .messages_in(0..trace.sent())
                .filter(|(_, row)| matches!(row.fate, Fate::Delivered(at) if row.cause.0 < events && at.0 >= events));
            let mail: Vec<_> = replay.in_flight().iter().map(|mail| mail.id).collect();
            seen += mail.len();
            assert_eq!(mail, under_way.map(|(id, _)| id).collect::<Vec<_>>());
        }
        assert_eq!(replay.cursor().events, replay.trace().len());
        assert!(replay.in_flight().is_empty());
    }
    assert!(seen > 1_000, "{seen}");
}

#[test]
fn it_stands_still_at_its_end_and_refuses_what_people_do() {
    for execution in logs() {
        let mut replay = Replay::new(execution, "a.log");
        assert_eq!(replay.scenario().prose.title, "a.log");
        let end = replay.scenario().until;
        assert_eq!(replay.advance(end, 1), Progress::Paused);
        assert_eq!(replay.advance(end, u32::MAX), Progress::Reached);
        assert_eq!(replay.cursor(), Cursor { events: replay.trace().len(), time: end });
        assert_eq!(replay.advance(Time::NEVER, u32::MAX), Progress::Full);
        let refused = replay.intervene(Intervention::Heal).expect_err("it is over");
        assert!(refused.to_string().contains("log of a real system"), "{refused}");
        assert!(!replay.undo() && replay.interventions().is_empty());
    }
}

#[test]
fn runs_and_logs_do_what_their_capabilities_say() {
    let run = |name: &str| open(gallery::find(name).expect("it is in the gallery")).expect("it can be played");
    let log = Box::new(Replay::new(logs().next().expect("there are protocols"), ""));
    let sessions: [Box<dyn Session>; 3] = [run("raft/leader-crash"), run("script/echo"), log];
    for mut session in sessions {
        let scenario = session.scenario().clone();
        let (name, capabilities) = (&scenario.protocol, Capabilities::of(&scenario));
        assert_eq!(capabilities.can_branch, session.intervene(Intervention::Heal).is_ok(), "{name}");
        assert_eq!(capabilities.can_replay, open(scenario.clone()).is_ok(), "{name}");
        assert_eq!(capabilities.can_edit_source, scenario.script().is_some(), "{name}");
    }
}

#[test]
fn a_log_is_written_as_it_was_read() {
    for execution in logs() {
        let said: Vec<_> = execution.events.iter().map(|event| (event.host, event.own, event.text.clone())).collect();
        let mut replay = Replay::new(execution.clone(), "");
        replay.seek(u32::MAX);
        let text = export(&mut replay, ExportFormat::Shiviz, 0..u32::MAX).text;
        let again = read_file(&text, None, None).expect("it is a log").remove(0);
        assert_eq!(again.hosts, execution.hosts);
        assert_eq!(again.edges(), execution.edges());
        for (id, event) in (0..).map(EventId).zip(&again.events) {
            assert_eq!((event.host, event.own), (said[id.index()].0, said[id.index()].1));
            assert!(event.text.contains(&said[id.index()].2), "{} in {}", said[id.index()].2, event.text);
        }
    }
}

#[test]
fn what_a_log_shows_to_be_wrong_with_it_is_a_violation() {
    let log = "one\na {\"a\":1}\nthree\na {\"a\":3}\nhears seven\nb {\"a\":7,\"b\":1}\n";
    let replay = Replay::new(read_marked(log, None, None).expect("it is a log").remove(0), "");
    let found = replay.violations().iter().map(|it| (it.invariant, it.event, it.evidence[0].text.as_str()));
    let found: Vec<_> = found.collect();
    assert_eq!(found[0], ("log-complete", EventId(1), "line 3: before this one the log lacks event 2 of \"a\""));
    assert_eq!((found[1].0, found[1].1, found.len()), ("clocks-agree", EventId(2), 2));
    let known = |name| replay.about().invariants.iter().any(|invariant| invariant.name == name);
    assert!(found.iter().all(|(name, ..)| known(*name)));
}
