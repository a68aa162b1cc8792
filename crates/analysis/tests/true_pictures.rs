//! Holds the pictures of the whole gallery against their runs: what is drawn has happened by then. `logs.rs` does that for
//! Raft's entries, and `explanations.rs` for the arrows of stories.

use netsplit_analysis::picture::{BeforeCrashes, Logs, PictureHistory, cards, of_kind, opening, requests};
use netsplit_analysis::why::{Failure, wrong_facts};
use netsplit_protocols::picture::{Body, Phases, Progress as ArrowProgress};
use netsplit_run::{Cursor, Progress, Session, gallery, open_unhashed};
use netsplit_sim::NodeId;
use netsplit_sim::card::Item;
use netsplit_sim::trace::Fate;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// So much of each run is looked at, in so many steps.
const EVENTS: u32 = 400;
const STEPS: u32 = 12;

fn open(name: &str) -> Box<dyn Session> {
    open_unhashed(gallery::find(name).unwrap()).unwrap()
}

/// Plays so many events, past violations. False at the end.
fn play(session: &mut dyn Session, events: u32) -> bool {
    let (before, until) = (session.cursor().events, session.scenario().until);
    let left = |session: &dyn Session| before + events - session.cursor().events;
    while left(session) > 0 && session.advance(until, left(session)) == Progress::Violated {}
    session.cursor().events > before
}

fn phases(session: &dyn Session, history: &mut PictureHistory) -> Option<Phases> {
    if let Body::Phases(phases) = of_kind(session, opening(session), history)?.body { Some(phases) } else { None }
}

/// The pictures that are compared, in words.
fn drawn(session: &dyn Session) -> String {
    let own = of_kind(session, opening(session), &mut PictureHistory::default());
    let logs = Logs::of(session, session.names(), &mut BeforeCrashes::default());
    format!("{own:#?} {logs:#?} {:#?} {:#?}", cards(session), requests(session))
}

#[test]
fn a_picture_shows_only_what_has_arrived_or_is_answered_and_knows_nothing_of_later_events() {
    let (mut arrived, mut answered) = (0, 0);
    for name in gallery::entries().map(|entry| entry.full_name()) {
        let mut session = open(&name);
        play(&mut *session, EVENTS);
        let stride = (session.cursor().events / STEPS).max(1);
        let mut live = open(&name);
        while live.cursor().events + stride <= session.trace().len() && play(&mut *live, stride) {
            let Cursor { events, time } = live.cursor();
            session.seek(events);
            if session.cursor().time < time {
                session.seek_time(time);
            }
            let (known, seen) = (drawn(&*session), drawn(&*live));
            assert_eq!(known.lines().zip(seen.lines()).find(|(a, b)| a != b), None, "{name} after {events} events");
            let history = live.history();
            for request in requests(&*session).iter().filter(|it| it.answer.is_some()) {
                assert!(history.iter().any(|it| it.id == request.id && it.answer.is_some()), "{name}: {request:?}");
                answered += 1;
            }
            let rounds = phases(&*session, &mut PictureHistory::default()).map_or(Vec::new(), |it| it.rounds);
            for arrow in rounds.iter().flat_map(|it| &it.columns).flat_map(|it| &it.arrows) {
                let is_delivered = matches!(live.trace().message(arrow.id).unwrap().fate, Fate::Delivered(_));
                assert_eq!(arrow.progress == ArrowProgress::Arrived, is_delivered, "{name} at {time}: {arrow:?}");
                arrived += u32::from(is_delivered);
            }
        }
    }
    assert!(arrived > 5_000 && answered > 1_000, "{arrived} arrows, {answered} answers");
}

/// Who has ever accepted what, read from the disks.
#[derive(Default)]
struct Votes(BTreeMap<(String, String), BTreeSet<NodeId>>);

impl Votes {
    /// Paxos keeps one vote, and Multi-Paxos one for each slot. Returns the number of acceptors.
    fn count(&mut self, session: &dyn Session) -> usize {
        let mut acceptors = 0;
        for node in (0..session.names().len() as u16).map(NodeId) {
            let durable = session.state(node).unwrap().durable;
            let Some(accepted) = durable.get("accepted") else { continue };
            acceptors += 1;
            let votes: Vec<(String, &Value)> = match accepted {
                Value::Object(slots) if !slots.contains_key("ballot") => {
                    slots.iter().map(|(slot, it)| (slot.clone(), it)).collect()
                }
                vote => Vec::from_iter(vote.get("value").map(|value| (value.as_str().unwrap().to_owned(), vote))),
            };
            for (subject, vote) in votes {
                self.0.entry((subject, vote.to_string())).or_default().insert(node);
            }
        }
        acceptors
    }

    /// Whether a majority has accepted this value, or something for this slot, in one ballot.
    fn is_chosen(&self, subject: &str, acceptors: usize) -> bool {
        self.0.iter().any(|((it, _), voters)| it == subject && 2 * voters.len() > acceptors)
    }
}

#[test]
fn what_is_drawn_as_chosen_has_had_a_majority() {
    let (mut values, mut slots) = (0, 0);
    for entry in gallery::entries().filter(|entry| entry.about.name.ends_with("paxos")) {
        let (name, mut votes, mut history) = (entry.full_name(), Votes::default(), PictureHistory::default());
        let mut session = open(&name);
        // With these bugs, a protocol takes less than a majority for a quorum, or forgets its votes.
        while session.scenario().bugs.is_empty() && session.cursor().events < EVENTS && play(&mut *session, 1) {
            let (acceptors, time) = (votes.count(&*session), session.cursor().time);
            if let Some(logs) = Logs::of(&*session, session.names(), &mut BeforeCrashes::default()) {
                for cell in logs.rows.iter().flat_map(|row| &row.entries).filter(|it| it.is_committed) {
                    assert!(votes.is_chosen(&cell.index.to_string(), acceptors), "{name} at {time}: {cell:?}");
                    slots += 1;
                }
                continue;
            }
            let outcomes =
                phases(&*session, &mut history).into_iter().flat_map(|it| it.rounds).flat_map(|it| it.outcome);
            let rows = cards(&*session).into_iter().flat_map(|card| card.rows).flat_map(|row| row.items);
            for item in outcomes.chain(rows) {
                for part in item.parts() {
                    let Item::Value(value) = part else { continue };
                    assert!(!value.settled || votes.is_chosen(&value.text, acceptors), "{name} at {time}: {value:?}");
                    values += u32::from(value.settled);
                }
            }
        }
    }
    assert!(values > 100 && slots > 100, "{values} values, {slots} slots");
}

#[test]
fn what_a_chain_draws_as_committed_is_the_same_at_every_server_that_has_it() {
    let mut compared = 0;
    for name in gallery::entries().map(|entry| entry.full_name()).filter(|it| it.starts_with("chain-replication/")) {
        let mut session = open(&name);
        while session.cursor().events < EVENTS && play(&mut *session, 1) {
            let picture = of_kind(&*session, opening(&*session), &mut PictureHistory::default());
            let Some(Body::Pipeline(pipeline)) = picture.map(|it| it.body) else { continue };
            let disks =
                Vec::from_iter(session.nodes().iter().filter_map(|it| session.state(it.id)).map(|it| it.durable));
            for index in 0..pipeline.watermark.map_or(0, |(count, _)| count) {
                let updates: Vec<&Value> = disks.iter().filter_map(|disk| disk["history"].get(index)).collect();
                assert!(
                    updates.windows(2).all(|it| it[0] == it[1]),
                    "{name} at {}: {updates:?}",
                    session.cursor().time
                );
                compared += updates.len();
            }
        }
    }
    assert!(compared > 1_000, "{compared}");
}

fn marked(name: &str, culprit: Option<NodeId>) -> Vec<String> {
    let mut session = open(name);
    session.advance(session.scenario().until, u32::MAX);
    let failure = Failure::all(&*session).remove(0);
    let facts = wrong_facts(&failure, culprit);
    facts.iter().map(|it| format!("{} {}", session.names()[it.node.index()], it.text)).collect()
}

#[test]
fn a_node_that_did_right_is_not_marked() {
    assert_eq!(marked("paxos/own-value", Some(NodeId(1))), ["n2 accepted blue in ballot 2.2, although red is chosen"]);
    assert_eq!(marked("lock/no-fencing", None), ["r1 then accepted a write with the older token 1"]);
    assert_eq!(marked("ben-or/decides-at-f", Some(NodeId(2))), ["p1 decided 0", "p3 decided 1"]);
    assert_eq!(marked("raft/vote-not-durable", None), ["n1 became leader of term 1", "n2 became leader of term 1"]);
}
