//! What a pipeline shows of the run beside the nodes' state.

use crate::draw::Glance;
use crate::draw::requests::request_row;
use netsplit_protocols::picture::{Body, Picture};
use netsplit_sim::NodeId;
use netsplit_sim::card::Row;
use netsplit_study::picture::internal::{Throughput, previous_requests, throughput};
use netsplit_study::picture::{Request, requests};

/// What clients were told, and what was done to the network.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Past {
    /// By node: its previous request and its current one, with their answers. A lost write shows only in both together.
    pub requests: Vec<[Option<Row>; 2]>,
    pub throughput: Throughput,
    /// The arrows that a partition or a cut interrupts.
    pub severed: Vec<(NodeId, NodeId)>,
}

impl Past {
    /// Reads only what the picture shows.
    pub fn of(picture: Option<&Picture>, glance: &Glance) -> Past {
        let Some(Body::Pipeline(pipeline)) = picture.map(|picture| &picture.body) else { return Past::default() };
        let session = glance.session;
        let ends = pipeline.arrows.iter().map(|arrow| (arrow.from, arrow.to));
        let exists = |node: &NodeId| node.index() < session.names().len();
        let severed = ends.filter(|(from, to)| exists(from) && exists(to) && session.network().severed(*from, *to));
        let mut past = Past { severed: severed.collect(), ..Past::default() };
        if pipeline.has_curve {
            past.throughput = throughput(session);
            return past;
        }
        let current = requests(session);
        let row = |request: &Request| request_row(request, glance.now.cursor().time, glance.asked);
        past.requests = vec![[None, None]; session.names().len()];
        for (place, all) in [&previous_requests(session, &current), &current].into_iter().enumerate() {
            for request in all {
                past.requests[request.node.index()][place] = Some(row(request));
            }
        }
        past
    }
}
