//! Finds the moment of a run at which one still picture tells most, for thumbnails.

use super::own::opening;
use super::{cards, diagram, in_flight, quorums, recording};
use crate::moments::go_to_key_moment;
use netsplit_protocols::picture::PictureKind;
use netsplit_run::Session;
use netsplit_run::gallery::is_intro;
use netsplit_sim::card::{Card, Item, Row, RowKind};
use netsplit_sim::{EventId, InterventionKind, MsgId, NodeId, Time};

/// At most so many events are played beyond the key moment.
const BEYOND: u32 = 1_500;
/// So many moments are compared.
const SAMPLES: u32 = 48;
/// A diagram shows the past as well: all of a run of so many events...
const WHOLE: u32 = 140;
/// ...or else so many of its events.
const BEGINNING: u32 = 36;
/// The cards of more nodes are not compared.
const MOST_NODES: usize = 24;

/// Plays to a violation, or else beyond the key moment: when a leader is elected or a fault strikes, the data does not show it
/// yet. Of the later moments it takes the one that shows most, and of equals the one nearest to three quarters of the way.
/// Cards do not say what has happened before, so for them it looks no further than the next fault.
/// An intro is written to show its point at its end.
pub fn go_to_telling_moment(session: &mut dyn Session) {
    if is_intro(session.scenario()) {
        session.advance(session.scenario().until, BEYOND);
        return;
    }
    let kind = opening(session);
    let first = go_to_key_moment(session).map_or(0, |event| event.0);
    if !session.violations().is_empty() {
        return;
    }
    let (now, scenario) = (session.cursor().time, session.scenario());
    let faults = scenario.timeline.iter().filter(|planned| planned.what.kind() != InterventionKind::Invoke);
    let next = faults.map(|planned| planned.when.at).filter(|at| *at > now && kind == PictureKind::Cards).min();
    session.advance(next.map_or(scenario.until, |at| Time(at.0 - 1)), BEYOND);
    let count = session.cursor().events.saturating_sub(first).min(BEYOND);
    if kind == PictureKind::Diagram {
        return session.seek(first + if count > WHOLE { BEGINNING } else { count });
    }
    let usual = first + count * 3 / 4;
    // An even step would always meet the same phase of a periodic run.
    let samples = (first + 1..=first + count).step_by((count / SAMPLES) as usize | 1);
    let best = plain_lie(session).or_else(|| {
        samples.max_by_key(|events| {
            session.seek(*events);
            let shown = if kind == PictureKind::Cards { on_cards(session) } else { in_own_picture(session) };
            (shown, std::cmp::Reverse(events.abs_diff(usual)))
        })
    });
    let Some(events) = best else { return };
    session.seek(events);
    // Messages that have just been sent are still at their senders.
    let (now, next) = (session.cursor().time, session.trace().event(EventId(events)).map(|row| row.at));
    if let Some(next) = next.filter(|next| next.0 > now.0 + 1) {
        session.seek_time(Time(now.0.midpoint(next.0)));
    }
}

/// How many events are over when a lie has been sent that is easy to read: it has a value, and no quorum is drawn.
fn plain_lie(session: &mut dyn Session) -> Option<u32> {
    let trace = session.trace();
    let lies = trace.messages_in(0..trace.sent()).filter(|(id, _)| trace.is_lie(*id)).take(SAMPLES as usize);
    let lies: Vec<(MsgId, u32)> = lies.map(|(id, row)| (id, row.cause.0 + 1)).collect();
    let best = lies.into_iter().min_by_key(|(lie, events)| {
        session.seek(*events);
        (!in_flight(session, &|id| id == *lie).iter().any(|(_, it)| has_value(&it.items)), !quorums(session).is_empty())
    });
    best.map(|(_, events)| events)
}

fn has_value(items: &[Item]) -> bool {
    items.iter().flat_map(Item::parts).any(|item| matches!(item, Item::Value(_)))
}

/// How much there is to see in the protocol's own picture: the more it takes to say it, the more.
fn in_own_picture(session: &dyn Session) -> usize {
    let lines = recording(session).and_then(|it| it.picture()).map(|picture| picture.text(session.names()));
    lines.iter().flatten().map(|line| line.en.split(' ').count()).sum()
}

/// How much there is to see on the cards: nodes that disagree, a conflict, news on its way, a quorum.
fn on_cards(session: &dyn Session) -> usize {
    let news: Vec<_> = in_flight(session, &|_| true).into_iter().filter(|(_, it)| !it.is_heartbeat).collect();
    let cards = if session.names().len() <= MOST_NODES { cards(session) } else { Vec::new() };
    let signs = [
        (2, disagree(&cards, session)),
        (3, cards.iter().flat_map(|card| &card.rows).any(has_siblings)),
        (1, !news.is_empty()),
        (1, news.iter().any(|(_, content)| has_value(&content.items))),
        (1, !quorums(session).is_empty()),
    ];
    signs.into_iter().filter(|(_, is_there)| *is_there).map(|(weight, _)| weight).sum()
}

/// Whether two nodes of one part differ in the first row of their cards.
fn disagree(cards: &[Card], session: &dyn Session) -> bool {
    let parts = session.parts();
    let differs =
        |node: usize| parts[node] == parts[node - 1] && cards[node].rows.first() != cards[node - 1].rows.first();
    (1..cards.len()).filter(|node| !diagram::is_client(session, NodeId(*node as u16))).any(differs)
}

/// Whether a row is a store's data, and a key has several values. A pending write beside the old value is no conflict.
pub fn has_siblings(row: &Row) -> bool {
    let are_siblings = |pair: &[Item]| matches!(pair, [Item::Value(a), Item::Value(b)] if a.key.is_some() && a.key == b.key && a.settled == b.settled);
    row.kind == RowKind::Keys && row.items.windows(2).any(are_siblings)
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_run::{gallery, open_unhashed};

    fn told(name: &str) -> Box<dyn Session> {
        let mut session = open_unhashed(gallery::find(name).unwrap()).unwrap();
        go_to_telling_moment(&mut *session);
        session
    }

    #[test]
    fn the_moment_shows_what_the_scenario_is_about() {
        assert!(told("pbft/equivocating-primary").in_flight().iter().any(|mail| mail.lie));
        assert!(cards(&*told("quorum-kv/siblings")).iter().flat_map(|card| &card.rows).any(has_siblings));
        assert!(!told("raft/vote-not-durable").violations().is_empty());
        let intro = told("lock/intro");
        assert_eq!(intro.cursor().time, intro.scenario().until);
    }
}
