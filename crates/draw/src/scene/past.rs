//! What a pipeline or a ruler shows of the run beside the nodes' state.

use crate::Glance;
use crate::requests::request_row;
use netsplit_analysis::picture::{Request, Throughput, previous_requests, requests, throughput};
use netsplit_protocols::picture::{Body, Gauge, Picture, Ruler};
use netsplit_sim::card::Row;
use netsplit_sim::trace::MessageRow;
use netsplit_sim::{EventId, InterventionKind, NodeId, Time};
use netsplit_teaching::lesson::subject::Acts;
use std::ops::Range;

/// A ruler's arrows are looked for among so many of the latest events.
const MOST_SCANNED: u32 = 2_000;

/// What clients were told, and what was done to the network.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Past {
    /// By node: its previous request and its current one, with their answers. A lost write shows only in both together.
    pub requests: Vec<[Option<Row>; 2]>,
    pub throughput: Throughput,
    /// Whether that is drawn. A lesson without figures leaves it out.
    pub has_chart: bool,
    /// The arrows that a partition or a cut interrupts.
    pub severed: Vec<(NodeId, NodeId)>,
    /// The messages to those lanes of a ruler that show their arrivals as arrows.
    pub arrivals: Vec<MessageRow>,
    /// The acts of a note's subject that are no messages, each with its node and its time.
    pub marks: Vec<(EventId, NodeId, Time)>,
    /// The times that a note has its ruler show.
    pub times: Option<Range<Time>>,
}

impl Past {
    /// Reads only what the picture shows.
    pub fn of(picture: Option<&Picture>, glance: &Glance) -> Past {
        let pipeline = match picture.map(|picture| &picture.body) {
            Some(Body::Pipeline(pipeline)) => pipeline,
            Some(Body::Ruler(ruler)) => return Past::of_ruler(ruler, glance),
            _ => return Past::default(),
        };
        let session = glance.session;
        let ends = pipeline.arrows.iter().map(|arrow| (arrow.from, arrow.to));
        let exists = |node: &NodeId| node.index() < session.names().len();
        let severed = ends.filter(|(from, to)| exists(from) && exists(to) && session.network().severed(*from, *to));
        let mut past = Past { severed: severed.collect(), ..Past::default() };
        if pipeline.has_curve {
            past.throughput = throughput(session);
            past.has_chart = glance.now.direction().shows_figures();
            return past;
        }
        let current = requests(session);
        let row = |request: &Request| request_row(request, glance.now.cursor().time, glance.asked);
        past.requests = vec![[None, None]; session.names().len()];
        for (place, all) in [&previous_requests(session, &current), &current].into_iter().enumerate() {
            for request in all.iter().filter(|it| !is_forgotten(it, glance)) {
                past.requests[request.node.index()][place] = Some(row(request));
            }
        }
        past
    }

    fn of_ruler(ruler: &Ruler, glance: &Glance) -> Past {
        let mut past = Past { arrivals: arrivals(ruler, glance), ..Past::default() };
        let direction = glance.now.direction();
        if !direction.is_of_problem() {
            past.times = direction.times().cloned();
        }
        for acts in glance.now.subject().into_iter().flat_map(|subject| &subject.acts) {
            if let Acts::Mark(event, Some(node), _) = acts.what {
                past.marks.extend(glance.session.trace().event(event).map(|row| (event, node, row.at)));
            }
        }
        past
    }
}

/// Whether its node has restarted before the answer. Beside that node, the request would seem to be in its memory.
fn is_forgotten(request: &Request, glance: &Glance) -> bool {
    let (trace, events) = (glance.session.trace(), glance.session.cursor().events);
    let mut faults = trace.faults().iter().take_while(|it| it.event.0 < events);
    request.answer.is_none()
        && faults.any(|fault| {
            let is_later = || trace.event(fault.event).is_some_and(|row| row.at > request.invoked);
            fault.kind == InterventionKind::Restart && fault.aim.nodes.contains(&request.node) && is_later()
        })
}

/// Arrows would hide the offsets of many lanes.
fn has_arrows(ruler: &Ruler) -> bool {
    ruler.gauge != Some(Gauge::Offset) || ruler.lanes.len() <= 3
}

/// The messages that a ruler draws.
fn arrivals(ruler: &Ruler, glance: &Glance) -> Vec<MessageRow> {
    let links: Vec<_> = ruler.lanes.iter().filter_map(|lane| lane.arrivals).collect();
    if links.is_empty() || !has_arrows(ruler) {
        return Vec::new();
    }
    let (trace, events) = (glance.session.trace(), glance.session.cursor().events);
    let sent = trace.events_in(events.saturating_sub(MOST_SCANNED)..events).flat_map(|(event, _)| trace.sent_by(event));
    let is_meant = |row: &MessageRow| {
        // A clock is corrected by a question and its answer.
        ruler.gauge == Some(Gauge::Offset)
            || links.iter().any(|(from, to)| *to == row.name.to && from.is_none_or(|it| it == row.name.from))
    };
    let is_told = |id| glance.now.subject().is_some_and(|subject| subject.has_message(id));
    sent.filter(|(id, _)| !is_told(*id))
        .map(|(_, row)| *row)
        .filter(|row| row.ends >= ruler.start() && is_meant(row))
        .collect()
}
