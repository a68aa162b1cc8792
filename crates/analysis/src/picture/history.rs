//! What a picture shows of the requests before the cursor: how many succeeded over time, and each client's previous one.

use super::{Request, recording, requests_at};
use netsplit_protocols::any::Invoked;
use netsplit_run::Session;
use netsplit_sim::card::Item;
use netsplit_sim::{Bilingual, InterventionKind, OpId, Span, Time, told};

/// The chart has at most so many intervals.
const MOST_INTERVALS: u64 = 36;
/// The chart reads at most so many answers. In a busier run it covers less time.
const MOST_ANSWERS: usize = 4_000;

/// Requests and successful answers over time, up to the cursor.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Throughput {
    /// When the first interval begins.
    pub from: Time,
    /// The length of an interval.
    pub interval: Span,
    /// How many intervals the chart has room for.
    pub intervals: usize,
    /// For each interval that is over: how many requests began in it, and how many were answered with success.
    pub counts: Vec<(u32, u32)>,
    /// The times during which a node was down or paused, or the network was split, each with its first fault.
    pub faults: Vec<(Time, Time, InterventionKind)>,
}

impl Throughput {
    /// The chart in words: a line for each stretch of intervals in which about as many requests succeeded.
    pub fn text(&self) -> Vec<Bilingual> {
        let quarters = |(asked, answered): &(u32, u32)| ((4 * answered + asked / 2) / asked.max(&1)).min(4);
        let mut end = self.from;
        let line = |stretch: &[(u32, u32)]| {
            let from = end;
            end = from + self.interval.scale(stretch.len() as u64, 1);
            let (asked, answered) = stretch.iter().fold((0, 0), |sum, it| (sum.0 + it.0, sum.1 + it.1));
            let (from, to) = (from.0 / 1_000_000, end.0 / 1_000_000);
            told!(
                "{from} to {to} ms: requests {asked}, answered in time {answered}",
                "{from} 至 {to} ms：请求 {asked}，及时响应 {answered}"
            )
        };
        self.counts.chunk_by(|one, next| quarters(one) == quarters(next)).map(line).collect()
    }
}

/// The chart at the cursor. It is as long as the scenario, and moves on after its end.
pub fn throughput(session: &dyn Session) -> Throughput {
    let Some(recording) = recording(session) else { return Throughput::default() };
    let cursor = session.cursor();
    let mut requests: Vec<(OpId, Time, Option<Time>)> = Vec::new();
    recording.operations(&mut |Invoked { id, invoked: (event, at), answer, .. }| {
        let answered = answer.filter(|(event, ..)| event.0 < cursor.events).map(|(_, at, _)| at);
        requests.extend((event.0 < cursor.events).then_some((id, at, answered)));
    });
    let busy = requests.len().checked_sub(MOST_ANSWERS).map(|oldest| cursor.time.since(requests[oldest].1).0);
    let length = session.scenario().until.0.min(busy.unwrap_or(u64::MAX));
    // A round interval stays the same from frame to frame, and a steady load gives a flat line.
    let mut round = (0..19).flat_map(|power| [1_u64, 2, 5].map(|digit| digit * 10_u64.pow(power)));
    let interval = round.find(|interval| length.div_ceil(*interval) <= MOST_INTERVALS).unwrap_or(length);
    let intervals = length.div_ceil(interval).max(1);
    let over = cursor.time.0 / interval;
    let first = over.saturating_sub(intervals);
    let mut counts = vec![(0, 0); (over - first) as usize];
    let place = |at: Time| (first..over).contains(&(at.0 / interval)).then(|| (at.0 / interval - first) as usize);
    for (id, invoked, answered) in requests {
        if let Some(place) = place(invoked) {
            counts[place].0 += 1;
        }
        if let Some(place) = answered.and_then(place) {
            let answer = recording.operation(id).1.unwrap_or_default();
            let has_failed = answer.iter().flat_map(Item::parts).any(|item| matches!(item, Item::Refusal(_)));
            counts[place].1 += u32::from(!has_failed);
        }
    }
    Throughput {
        from: Time(first * interval),
        interval: Span(interval),
        intervals: intervals as usize,
        counts,
        faults: faulty_times(session),
    }
}

fn faulty_times(session: &dyn Session) -> Vec<(Time, Time, InterventionKind)> {
    use InterventionKind::{Crash, Heal, Partition, Pause, Restart, Resume};
    let (trace, cursor) = (session.trace(), session.cursor());
    let (mut times, mut stopped, mut is_split) = (Vec::new(), Vec::<usize>::new(), false);
    for fault in trace.faults().iter().take_while(|fault| fault.event.0 < cursor.events) {
        let was_faulty = is_split || !stopped.is_empty();
        match fault.kind {
            Crash | Pause => stopped.extend(fault.aim.nodes.iter().map(|node| node.index())),
            Restart | Resume => stopped.retain(|it| fault.aim.nodes.iter().all(|node| node.index() != *it)),
            Partition | Heal => is_split = fault.kind == Partition,
            _ => continue,
        }
        let Some(at) = trace.event(fault.event).map(|row| row.at) else { continue };
        match (was_faulty, is_split || !stopped.is_empty()) {
            (false, true) => times.push((at, cursor.time, fault.kind)),
            (true, false) => times.last_mut().into_iter().for_each(|last| last.1 = at),
            _ => {}
        }
    }
    times
}

/// For each of these requests, the one that its node got before it.
pub fn previous_requests(session: &dyn Session, current: &[Request]) -> Vec<Request> {
    let Some(recording) = recording(session) else { return Vec::new() };
    let mut before = vec![None; session.names().len()];
    for request in current {
        before[request.node.index()] = Some((request.id, None));
    }
    recording.operations(&mut |Invoked { id, node, .. }| {
        if let Some(Some((current, previous))) = before.get_mut(node.index())
            && id.0 < current.0
        {
            *previous = Some(id);
        }
    });
    requests_at(session, &before.into_iter().map(|it| it?.1).collect::<Vec<_>>())
}
