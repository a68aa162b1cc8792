//! Holds the pictures of the whole gallery against their runs: what is drawn has happened by then. `logs.rs` does that for
//! Raft's entries, and `explanations.rs` for the arrows of stories.

use crate::gallery::Check;
use netsplit_analysis::picture::{BeforeCrashes, Logs, PictureHistory, Request, cards, of_kind, opening, requests};
use netsplit_analysis::why::{Failure, wrong_facts};
use netsplit_protocols::picture::{Body, Phases, Picture, Progress as ArrowProgress};
use netsplit_run::{Cursor, Progress, Session, gallery, open_unhashed};
use netsplit_sim::NodeId;
use netsplit_sim::card::{Card, Item};
use netsplit_sim::trace::Fate;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// So much of each run is looked at, in so many steps.
const EVENTS: u32 = 400;
const STEPS: u32 = 12;

fn phases(session: &dyn Session, history: &mut PictureHistory) -> Option<Phases> {
    if let Body::Phases(phases) = of_kind(session, opening(session), history)?.body { Some(phases) } else { None }
}

/// The pictures that are compared.
#[derive(PartialEq, Debug)]
struct Pictures {
    own: Option<Picture>,
    logs: Option<Logs>,
    cards: Vec<Card>,
    requests: Vec<Request>,
}

impl Pictures {
    fn of(session: &dyn Session) -> Pictures {
        Pictures {
            own: of_kind(session, opening(session), &mut PictureHistory::default()),
            logs: Logs::of(session, session.names(), &mut BeforeCrashes::default()),
            cards: cards(session),
            requests: requests(session),
        }
    }
}

/// A picture shows only what has arrived or is answered, and is the same if later events are already recorded.
#[derive(Default)]
pub struct PicturesIgnoreTheFuture {
    /// The same run, played ahead.
    ahead: Option<Box<dyn Session>>,
    events_between_looks: u32,
    arrived: u32,
    answered: u32,
}

impl Check for PicturesIgnoreTheFuture {
    fn begin(&mut self, run: &dyn Session) -> bool {
        let mut ahead = open_unhashed(run.scenario().clone()).unwrap();
        while ahead.cursor().events < EVENTS
            && ahead.advance(run.scenario().until, EVENTS - ahead.cursor().events) == Progress::Violated
        {}
        self.events_between_looks = (ahead.cursor().events / STEPS).max(1);
        self.ahead = Some(ahead);
        true
    }

    fn after_event(&mut self, run: &dyn Session) {
        let Cursor { events, time } = run.cursor();
        if events > EVENTS || !events.is_multiple_of(self.events_between_looks) {
            return;
        }
        let ahead = self.ahead.as_deref_mut().expect("the run has begun");
        ahead.seek(events);
        if ahead.cursor().time < time {
            ahead.seek_time(time);
        }
        let (with_future, live) = (Pictures::of(ahead), Pictures::of(run));
        if with_future != live {
            let (with_future, live) = (format!("{with_future:#?}"), format!("{live:#?}"));
            panic!("after {events} events: {:?}", with_future.lines().zip(live.lines()).find(|(a, b)| a != b));
        }
        let history = run.history();
        for request in live.requests.iter().filter(|it| it.answer.is_some()) {
            assert!(history.iter().any(|it| it.id == request.id && it.answer.is_some()), "{request:?}");
            self.answered += 1;
        }
        let Some(Picture { body: Body::Phases(phases), .. }) = live.own else { return };
        for arrow in phases.rounds.iter().flat_map(|it| &it.columns).flat_map(|it| &it.arrows) {
            let is_delivered = matches!(run.trace().message(arrow.id).unwrap().fate, Fate::Delivered(_));
            assert_eq!(arrow.progress == ArrowProgress::Arrived, is_delivered, "at {time}: {arrow:?}");
            self.arrived += u32::from(is_delivered);
        }
    }

    fn finish(&mut self) {
        assert!(self.arrived > 5_000 && self.answered > 1_000, "{} arrows, {} answers", self.arrived, self.answered);
    }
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

/// What Paxos and Multi-Paxos draw as chosen has had a majority.
#[derive(Default)]
pub struct ChosenValuesHadAMajority {
    votes: Votes,
    history: PictureHistory,
    values: u32,
    slots: u32,
}

impl Check for ChosenValuesHadAMajority {
    fn begin(&mut self, run: &dyn Session) -> bool {
        self.votes = Votes::default();
        self.history = PictureHistory::default();
        // With their bugs, these protocols take less than a majority for a quorum, or forget their votes.
        run.about().name.ends_with("paxos") && run.scenario().bugs.is_empty()
    }

    fn after_event(&mut self, run: &dyn Session) {
        if run.cursor().events > EVENTS {
            return;
        }
        let (acceptors, time) = (self.votes.count(run), run.cursor().time);
        if let Some(logs) = Logs::of(run, run.names(), &mut BeforeCrashes::default()) {
            for cell in logs.rows.iter().flat_map(|row| &row.entries).filter(|it| it.is_committed) {
                assert!(self.votes.is_chosen(&cell.index.to_string(), acceptors), "at {time}: {cell:?}");
                self.slots += 1;
            }
            return;
        }
        let outcomes = phases(run, &mut self.history).into_iter().flat_map(|it| it.rounds).flat_map(|it| it.outcome);
        let rows = cards(run).into_iter().flat_map(|card| card.rows).flat_map(|row| row.items);
        for item in outcomes.chain(rows) {
            for part in item.parts() {
                let Item::Value(value) = part else { continue };
                assert!(!value.settled || self.votes.is_chosen(&value.text, acceptors), "at {time}: {value:?}");
                self.values += u32::from(value.settled);
            }
        }
    }

    fn finish(&mut self) {
        assert!(self.values > 100 && self.slots > 100, "{} values, {} slots", self.values, self.slots);
    }
}

/// What a chain draws as committed is the same at every server that has it.
#[derive(Default)]
pub struct ChainsAgreeOnCommittedUpdates {
    compared: usize,
}

impl Check for ChainsAgreeOnCommittedUpdates {
    fn begin(&mut self, run: &dyn Session) -> bool {
        run.about().name == "chain-replication"
    }

    fn after_event(&mut self, run: &dyn Session) {
        if run.cursor().events > EVENTS {
            return;
        }
        let picture = of_kind(run, opening(run), &mut PictureHistory::default());
        let Some(Body::Pipeline(pipeline)) = picture.map(|it| it.body) else { return };
        let disks = Vec::from_iter(run.nodes().iter().filter_map(|it| run.state(it.id)).map(|it| it.durable));
        for index in 0..pipeline.watermark.map_or(0, |(count, _)| count) {
            let updates: Vec<&Value> = disks.iter().filter_map(|disk| disk["history"].get(index)).collect();
            assert!(updates.windows(2).all(|it| it[0] == it[1]), "at {}: {updates:?}", run.cursor().time);
            self.compared += updates.len();
        }
    }

    fn finish(&mut self) {
        assert!(self.compared > 1_000, "{}", self.compared);
    }
}

fn marked(name: &str, culprit: Option<NodeId>) -> Vec<String> {
    let mut session = open_unhashed(gallery::find(name).unwrap()).unwrap();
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
