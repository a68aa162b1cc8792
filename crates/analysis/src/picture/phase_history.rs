//! Fills the picture of phases from the recorded run: the protocol's rounds, how far each message is, and who was down.

use super::diagram::is_client;
use super::inbox::WAITS_AT;
use netsplit_protocols::any::AnyRecording;
use netsplit_protocols::picture::{Body, Column, PhaseArrow, Phases, Picture, Progress, Round};
use netsplit_run::{MailNow, Session};
use netsplit_sim::card::Item;
use netsplit_sim::trace::{EventRow, Fate};
use netsplit_sim::{Condition, EventId, InterventionKind, MsgId, NodeId, Time, told};
use netsplit_text::{CollectMap, SharedSort};
use std::collections::BTreeSet;

/// After a jump so many events are replayed, and more only if no round begins among them.
const REPLAYED: u32 = 2_000;
/// Of the messages that repeat one before them, those among the last so many of a column stay, because a note may tell of them.
const RECENT: usize = 48;
/// The whole way of a message.
const WAY: u64 = 1_000;

/// The rounds so far. It is kept from frame to frame, so that only new events are read.
#[derive(Default)]
pub(super) struct PhaseHistory {
    /// How many events have been read, and the last of them. If that is another one, so is the run.
    read: (u32, Option<EventRow>),
    phases: Phases,
    /// The messages that a note tells of.
    pub told: Vec<MsgId>,
}

impl PhaseHistory {
    /// Completes a picture of the cursor's moment, if it is one of phases.
    pub fn complete(&mut self, picture: &mut Picture, recording: &dyn AnyRecording, session: &dyn Session) {
        let Body::Phases(shown) = &mut picture.body else { return };
        let now = session.cursor().time;
        self.catch_up(recording);
        if let Some(latest) = self.phases.current() {
            picture.caption = latest.caption.clone();
            let is_told = |round: &&Round| round.columns.iter().any(|column| has_any(column, &self.told));
            let mut wanted = Vec::new();
            for round in self.phases.rounds.iter().filter(is_told).chain([latest]) {
                wanted.extend(round.related.iter().copied().chain([round.number]));
            }
            let rounds = self.phases.rounds.iter().filter(|it| wanted.contains(&it.number));
            shown.rounds = rounds.cloned().collect();
        } else if let Some(blank) = &self.phases.blank {
            picture.caption = blank.caption.clone();
            shown.rounds = vec![blank.clone()];
        }
        settle(shown, &self.phases.settled);
        add_progress(&mut shown.rounds, recording, now);
        for round in &mut shown.rounds {
            round.columns.retain(|it| !(it.is_optional && it.arrows.is_empty() && it.marks.is_empty()));
        }
        add_outages(&mut shown.rounds, recording, now);
        let mut in_vain = BTreeSet::new();
        let down: Vec<NodeId> =
            session.nodes().iter().filter(|it| it.condition == Condition::Down).map(|it| it.id).collect();
        let is_by_hand = recording.trace().is_by_hand(session.cursor().events);
        shown.rounds.iter_mut().for_each(|round| simplify(round, is_by_hand, &down, &self.told, &mut in_vain));
        shown.roles = self.phases.roles.clone();
        shown.lanes = (0..session.names().len() as u16).map(NodeId).collect();
        shown.lanes.shared_sort_by_key(|node| !is_client(session, *node));
        for node in shown.lanes.iter().filter(|node| is_client(session, **node)) {
            shown.roles.insert(*node, told!("client", "客户端"));
        }
    }

    fn catch_up(&mut self, recording: &dyn AnyRecording) {
        let (trace, events) = (recording.trace(), recording.world().events());
        let read = |count: u32| (count, count.checked_sub(1).and_then(|last| trace.event(EventId(last))).copied());
        if self.read == read(events) {
            return;
        }
        let mut first = events.saturating_sub(REPLAYED);
        if (first..events).contains(&self.read.0) && self.read == read(self.read.0) {
            recording.add_phases(self.read.0..events, &mut self.phases);
        } else {
            loop {
                self.phases = Phases::default();
                recording.add_phases(first..events, &mut self.phases);
                if first == 0 || !self.phases.rounds.is_empty() {
                    break;
                }
                first = events.saturating_sub((events - first).saturating_mul(4));
            }
        }
        self.read = read(events);
        // A blocked node repeats its question without end. Only losses before the last event are final for the cursor.
        let last = self.read.1.map_or(Time::ZERO, |it| it.at);
        for column in self.phases.rounds.iter_mut().flat_map(|it| &mut it.columns) {
            let mut seen = BTreeSet::new();
            let recent = column.arrows.get(column.arrows.len().saturating_sub(RECENT)).map(|it| it.id);
            column.arrows.retain(|it| {
                let end = trace.message(it.id).and_then(|row| ending(row.fate, events).filter(|_| row.ends < last));
                end.is_none()
                    || seen.insert((it.name.from, it.name.to, it.is_lie, it.is_refusal, end))
                    || Some(it.id) >= recent
            });
        }
    }
}

fn has_any(column: &Column, messages: &[MsgId]) -> bool {
    messages.iter().any(|id| column.arrows.iter().any(|it| it.id == *id))
}

/// Makes settled values solid wherever they stand, so that a value has one look.
fn settle(phases: &mut Phases, settled: &[String]) {
    if settled.is_empty() {
        return;
    }
    let mut lists: Vec<&mut Vec<Item>> = phases.states.values_mut().flatten().map(|row| &mut row.items).collect();
    for round in &mut phases.rounds {
        lists.push(&mut round.title);
        for column in &mut round.columns {
            lists.extend(column.marks.values_mut().map(|it| &mut it.items));
            lists.extend(column.arrows.iter_mut().map(|it| &mut it.items));
        }
    }
    for item in lists.into_iter().flatten() {
        if let Item::Value(value) = item {
            value.settled |= settled.contains(&value.text);
        }
    }
}

/// Leaves out folded columns, what a liar has counted, and repeated messages: a column has one of each kind on a link, and
/// each kind of round shows only a sender's first to a node that is down. What a note has `told` stays.
fn simplify(
    round: &mut Round,
    is_by_hand: bool,
    down_now: &[NodeId],
    told: &[MsgId],
    in_vain: &mut BTreeSet<(Option<&'static str>, NodeId, NodeId)>,
) {
    let kind = round.keys.first().map(|it| it.0);
    let liars: Vec<NodeId> = round
        .columns
        .iter()
        .flat_map(|it| &it.arrows)
        .filter(|it| it.is_lie && !it.items.is_empty())
        .map(|it| it.name.from)
        .collect();
    for Column { arrows, marks, down, .. } in &mut round.columns {
        in_vain.retain(|(.., to)| down.contains(to));
        let mut seen = BTreeSet::new();
        arrows.retain(|it| {
            let has_ended = !matches!(it.progress, Progress::InFlight(_));
            let is_repeated =
                has_ended && !seen.insert((it.name.from, it.name.to, it.is_lie, it.is_refusal, it.progress));
            // Its receiver has restarted, so this one is not in vain.
            let may_arrive = matches!(it.progress, Progress::InFlight(_)) && !down_now.contains(&it.name.to);
            let is_news = !down.contains(&it.name.to) || may_arrive || in_vain.insert((kind, it.name.from, it.name.to));
            (is_news && !is_repeated) || told.contains(&it.id)
        });
        marks.retain(|node, mark| mark.count.is_none() || !liars.contains(node));
    }
    // By hand, old messages may wait for ever, and the inboxes show them.
    let travels = |arrow: &PhaseArrow| !is_by_hand && matches!(arrow.progress, Progress::InFlight(_));
    round.columns.retain(|it| !it.is_folded || has_any(it, told) || it.arrows.iter().any(travels));
}

/// How a message ends, unless it arrives after so many events.
fn ending(fate: Fate, events: u32) -> Option<Progress> {
    match fate {
        Fate::Delivered(event) => (event.0 < events).then_some(Progress::Arrived),
        Fate::Lost | Fate::Doomed | Fate::NobodyThere => Some(Progress::Lost),
        Fate::InFlight => None,
    }
}

fn add_progress(rounds: &mut [Round], recording: &dyn AnyRecording, now: Time) {
    let (trace, events) = (recording.trace(), recording.world().events());
    let in_flight = recording.world().in_flight().into_iter().map(|it| (it.id, it)).collect_map();
    let damages = trace.faults().iter().filter(|it| it.kind == InterventionKind::Damage && it.event.0 < events);
    let damaged: Vec<_> = damages.filter_map(|it| it.aim.message).collect();
    let flown = |mail: &MailNow| {
        now.since(mail.sent).0.saturating_mul(WAY).checked_div(mail.due.since(mail.sent).0).unwrap_or(WAY).min(WAY)
    };
    for arrow in rounds.iter_mut().flat_map(|it| &mut it.columns).flat_map(|it| &mut it.arrows) {
        arrow.progress = match in_flight.get(&arrow.id) {
            Some(_) if trace.is_by_hand(events) => Progress::InFlight(WAITS_AT),
            Some(mail) => Progress::InFlight(flown(mail)),
            // Without an ending, it waits at a paused node.
            None => trace.message(arrow.id).and_then(|it| ending(it.fate, events)).unwrap_or(Progress::InFlight(WAY)),
        };
        if damaged.contains(&arrow.name) {
            (arrow.is_lie, arrow.items) = (true, Vec::new());
        }
    }
}

/// A column stands for the time at which its first message ends. An empty one has the time at which the next begins.
fn add_outages(rounds: &mut [Round], recording: &dyn AnyRecording, now: Time) {
    let (trace, events) = (recording.trace(), recording.world().events());
    let is_outage = |kind: InterventionKind| kind.is_crash() || kind == InterventionKind::Restart;
    let faults: Vec<_> =
        trace.faults().iter().take_while(|it| it.event.0 < events).filter(|it| is_outage(it.kind)).collect();
    let mut next = now;
    for column in rounds.iter_mut().flat_map(|it| &mut it.columns).rev() {
        let first = column.arrows.first().and_then(|it| trace.message(it.id));
        let until = trace.first_after(first.map_or(next, |it| it.ends));
        next = first.map_or(next, |it| it.sent);
        for fault in faults.iter().take_while(|it| it.event.0 < until) {
            column.down.retain(|node| !fault.aim.nodes.contains(node));
            column.down.extend(fault.aim.nodes.iter().filter(|_| fault.kind != InterventionKind::Restart));
        }
        let takes_part = |node: NodeId, it: &PhaseArrow| {
            it.name.from == node || (it.name.to == node && it.progress == Progress::Arrived)
        };
        column.down.retain(|node| !column.arrows.iter().any(|it| takes_part(*node, it)));
    }
    // A node that is down does nothing, so it has crashed after its last mark.
    for round in rounds {
        let mut marked_later = Vec::new();
        for column in round.columns.iter_mut().rev() {
            marked_later.retain(|node| column.down.contains(node));
            marked_later.extend(
                column
                    .marks
                    .iter()
                    .filter(|(node, it)| !it.items.is_empty() && column.down.contains(node))
                    .map(|(node, _)| *node),
            );
            column.down.retain(|node| !marked_later.contains(node));
        }
    }
}
