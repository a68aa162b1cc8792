//! Adds to a ruler what only the recorded run knows: requests, arrivals, outages, and the bars and curves of earlier moments.

use super::{labels, plain};
use netsplit_protocols::any::{AnyRecording, Invoked};
use netsplit_protocols::picture::{Body, Emphasis, Interval, Lane, Picture, Ruler, mention};
use netsplit_run::Session;
use netsplit_run::state::tree;
use netsplit_sim::card::{Item, words};
use netsplit_sim::trace::{EventRow, What};
use netsplit_sim::{Bilingual, EventId, InterventionKind, NodeId, Time, told};

/// Events times lanes that are replayed for one picture. A busier run shows a shorter history.
const MOST_REPLAYED: u32 = 2_000;
/// Ticks are looked for among so many of the latest events.
const MOST_SCANNED: u32 = 20_000;
/// No more of one node's requests can be told apart.
const MOST_REQUESTS: usize = 12;

/// Completes a picture of the cursor's moment, if it is a ruler.
pub(super) fn complete(
    picture: &mut Picture,
    history: &mut RulerHistory,
    recording: &dyn AnyRecording,
    session: &dyn Session,
) {
    let Body::Ruler(ruler) = &mut picture.body else { return };
    if ruler.keeps_history {
        history.add_to(ruler, recording);
    }
    add_ticks(ruler, recording);
    add_outages(ruler, recording);
    if let Some(wrong) = add_requests(ruler, recording, session) {
        picture.caption = wrong;
    }
}

/// The bars and curves of earlier moments. It is kept from frame to frame, so that only new events are replayed.
#[derive(Default)]
pub(super) struct RulerHistory {
    /// How many events have been read, and the last of them. If that is another one, so is the run.
    read: (u32, Option<EventRow>),
    /// The moments that are over.
    earlier: Option<Ruler>,
    /// The picture right after the last event. It counts until the next.
    latest: Option<Ruler>,
}

impl RulerHistory {
    fn add_to(&mut self, ruler: &mut Ruler, recording: &dyn AnyRecording) {
        self.catch_up(ruler, recording);
        let mut all = self.earlier.clone().unwrap_or_else(|| Ruler::new(ruler.now, ruler.past, ruler.future));
        self.latest.iter().for_each(|then| append_moment(&mut all, then, ruler.now));
        for lane in &mut ruler.lanes {
            let whole = all.lane(lane.node);
            append(whole, lane, ruler.now, Time::NEVER);
            (lane.bars, lane.curves) = (std::mem::take(&mut whole.bars), std::mem::take(&mut whole.curves));
        }
    }

    fn catch_up(&mut self, ruler: &Ruler, recording: &dyn AnyRecording) {
        let (trace, events, start) = (recording.trace(), recording.world().events(), ruler.start());
        let read = |count: u32| (count, count.checked_sub(1).and_then(|last| trace.event(EventId(last))).copied());
        let affordable = MOST_REPLAYED / ruler.lanes.len().max(1) as u32;
        let first = trace.first_after(start).saturating_sub(1).max(events.saturating_sub(affordable)).min(events);
        if !(first..=events).contains(&self.read.0) || self.read != read(self.read.0) {
            *self = RulerHistory { read: read(first), ..RulerHistory::default() };
        }
        if self.read.0 == events {
            return;
        }
        let earlier = self.earlier.get_or_insert_with(|| Ruler::new(ruler.now, ruler.past, ruler.future));
        let latest = &mut self.latest;
        recording.watch(self.read.0..events, &mut |event, world| {
            let Some(at) = trace.event(event).map(|row| row.at) else { return };
            latest.take().iter().for_each(|then| append_moment(earlier, then, at));
            let goes_on = event.0 + 1 < events && trace.event(EventId(event.0 + 1)).is_some_and(|next| next.at == at);
            if !goes_on && let Some(Body::Ruler(then)) = world.picture().map(|picture| picture.body) {
                *latest = Some(then);
            }
        });
        self.read = read(events);
        for lane in &mut earlier.lanes {
            lane.bars.retain(|bar| bar.until >= start);
            lane.curves.retain(|curve| curve.last().is_some_and(|(end, _)| *end >= start));
            for curve in &mut lane.curves {
                curve.drain(..curve.partition_point(|(time, _)| *time < start).saturating_sub(1));
            }
        }
    }
}

fn append_moment(all: &mut Ruler, then: &Ruler, until: Time) {
    for lane in then.lanes.iter().filter(|_| then.now < until) {
        append(all.lane(lane.node), lane, then.now, until);
    }
}

/// Adds what a lane showed from one time until another, and joins it to what it continues.
fn append(whole: &mut Lane, lane: &Lane, from: Time, until: Time) {
    for bar in lane.bars.iter().filter(|bar| bar.from < until) {
        let end = bar.until.min(until);
        match whole.bars.iter_mut().rev().find(|old| old.label == bar.label && old.until >= bar.from) {
            Some(old) => old.until = old.until.max(end),
            None => whole.bars.push(Interval::new(bar.from, end, bar.label.clone()).with(bar.emphasis)),
        }
    }
    for curve in &lane.curves {
        let edge = |time: Time| Some((time, value_at(curve, time)?));
        let inner = curve.iter().copied().filter(|(time, _)| from < *time && *time < until);
        let points = edge(from).into_iter().chain(inner).chain(edge(until));
        match whole.curves.last_mut().filter(|old| old.last().is_some_and(|(end, _)| *end == from)) {
            Some(old) => old.extend(points),
            None => whole.curves.push(points.collect()),
        }
    }
}

/// Nothing outside the curve's ends.
fn value_at(curve: &[(Time, i64)], time: Time) -> Option<i64> {
    let pair = curve.windows(2).find(|pair| pair[0].0 <= time && time <= pair[1].0)?;
    let ((start, first), (end, last)) = (pair[0], pair[1]);
    let share = time.since(start).0 as f64 / end.since(start).0.max(1) as f64;
    Some((first as f64 + (last as f64 - first as f64) * share).round() as i64)
}

fn add_ticks(ruler: &mut Ruler, recording: &dyn AnyRecording) {
    let (trace, events) = (recording.trace(), recording.world().events());
    let first = trace.first_after(ruler.start()).max(events.saturating_sub(MOST_SCANNED));
    for (_, row) in trace.events_in(first..events) {
        let What::Deliver(id) = row.what else { continue };
        let Some(name) = trace.message(id).map(|message| message.name) else { continue };
        let is_meant = |(from, to): (Option<NodeId>, NodeId)| to == name.to && from.is_none_or(|it| it == name.from);
        for lane in ruler.lanes.iter_mut().filter(|lane| lane.arrivals.is_some_and(is_meant)) {
            lane.ticks.push(row.at);
        }
    }
}

fn add_outages(ruler: &mut Ruler, recording: &dyn AnyRecording) {
    let (trace, events, start) = (recording.trace(), recording.world().events(), ruler.start());
    let (crashed, paused) = (Item::note(words("down", "已崩溃")), Item::note(words("paused", "已暂停")));
    let mut are_down = vec![false; ruler.lanes.len()];
    for fault in trace.faults().iter().take_while(|fault| fault.event.0 < events) {
        let Some(at) = trace.event(fault.event).map(|row| row.at) else { continue };
        for (lane, is_down) in ruler.lanes.iter_mut().zip(&mut are_down) {
            if !fault.aim.nodes.contains(&lane.node) {
                continue;
            }
            let open = lane.outages.last_mut().filter(|outage| outage.until == Time::NEVER);
            let begins = match fault.kind {
                kind if kind.is_crash() && !*is_down => Some(&crashed),
                InterventionKind::Pause if open.is_none() => Some(&paused),
                InterventionKind::Restart if *is_down => None,
                InterventionKind::Resume if !*is_down => None,
                _ => continue,
            };
            *is_down = fault.kind.is_crash();
            if let Some(outage) = open {
                outage.until = at;
            }
            lane.outages.extend(begins.map(|word| Interval::new(at, Time::NEVER, [word.clone()])));
        }
    }
    ruler.lanes.iter_mut().for_each(|lane| lane.outages.retain(|outage| outage.until >= start));
}

/// An answer that violated an invariant is marked. Returns what is wrong with it, if one fact says that.
fn add_requests(ruler: &mut Ruler, recording: &dyn AnyRecording, session: &dyn Session) -> Option<Bilingual> {
    let (events, start, mut wrong) = (recording.world().events(), ruler.start(), None);
    let trace = recording.trace();
    let crash_after = |node: NodeId, event: EventId| {
        let later = trace.faults().iter().filter(|fault| event < fault.event && fault.event.0 < events);
        let mut crashes = later.filter(|fault| fault.kind.is_crash());
        Some(trace.event(crashes.find(|fault| fault.aim.nodes.contains(&node))?.event)?.at)
    };
    recording.operations(&mut |Invoked { id, node, op, invoked: (invoked, from), answer }| {
        let lane = ruler.lanes.iter_mut().find(|lane| lane.node == node && invoked.0 < events);
        let Some(requests) = lane.and_then(|lane| lane.requests.as_mut()) else { return };
        let answer = answer.filter(|(event, ..)| event.0 < events);
        let until = answer.map(|(_, at, _)| at).or_else(|| crash_after(node, invoked)).unwrap_or(Time::NEVER);
        if until < start {
            return;
        }
        let (asked, answered) = recording.operation(id);
        let mut asked = asked.unwrap_or_else(|| plain::request(&tree(op, session.names())));
        labels::translate_row(&mut asked, session);
        let answer = answer
            .map(|(event, _, body)| (event, answered.unwrap_or_else(|| plain::answer(&tree(body, session.names())))));
        // A bar has no room for the names of arguments, nor for arguments beside the values that were answered.
        let has_values = answer.iter().flat_map(|(_, items)| items).any(|item| matches!(item, Item::Value(_)));
        let arguments =
            asked.items.iter().flat_map(Item::parts).filter(|it| !has_values && !matches!(it, Item::Note(_)));
        let label = Item::group([Item::Note(asked.label.clone())].into_iter().chain(arguments.map(uncoloured)));
        let mut bar = Interval::new(from, until, [label]);
        if let Some((event, items)) = answer {
            bar.label.extend(if has_values { items } else { vec![Item::group(items.iter().map(uncoloured))] });
            if let Some(violation) = recording.violations().iter().find(|violation| violation.event == event) {
                bar.label.push(Item::no(words("wrong", "错误")));
                bar.emphasis = Emphasis::Alarm;
                if let [fact] = &violation.evidence[..] {
                    let (who, what) = (mention(fact.node), Bilingual { en: fact.text.clone(), zh: fact.zh.clone() });
                    wrong = Some(told!([what], "{who} {what}", "{who} {what}"));
                }
            }
        }
        if requests.len() == MOST_REQUESTS {
            requests.remove(0);
        }
        requests.push(bar);
    });
    wrong
}

/// On a ruler, colours are kept for tokens and results, and red for a wrong answer. A refusal can be right.
fn uncoloured(item: &Item) -> Item {
    match item {
        Item::Value(value) => value.clone().neutral().into(),
        Item::Refusal(text) => Item::Text(text.clone()),
        _ => item.clone(),
    }
}

#[cfg(test)]
mod tests {
    use super::super::own::{PictureHistory, own};
    use super::*;
    use netsplit_run::{gallery, open_unhashed};

    #[test]
    fn a_history_that_is_kept_shows_what_a_fresh_one_does() {
        let mut session = open_unhashed(gallery::find("lock/paused-holder").unwrap()).unwrap();
        let mut history = PictureHistory::default();
        for millis in (1..=70).map(|step| 10 * step) {
            session.advance(Time(millis * 1_000_000), u32::MAX);
            assert_eq!(own(&*session, &mut history), own(&*session, &mut Default::default()), "at {millis} ms");
        }
        session.seek_time(Time(300_000_000));
        assert_eq!(own(&*session, &mut history), own(&*session, &mut Default::default()));
    }
}
