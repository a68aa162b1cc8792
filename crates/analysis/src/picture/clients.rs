//! The clients of a program's test. There can be a hundred, so the picture lists those that matter and counts the others.

use super::diagram::is_client;
use super::{Request, current_request, recording, requests_at};
use netsplit_run::{Capabilities, Session};
use netsplit_sim::{Bilingual, NodeId, told};
use netsplit_text::SharedSort;

/// So many clients are listed, beside the selected one.
const MOST: usize = 3;

/// The number of servers, if the run is a program's test. Its clients and services have the later ids.
pub fn server_count(session: &dyn Session) -> Option<usize> {
    let is_test = Capabilities::of_protocol(&session.scenario().protocol).is_maelstrom_test;
    is_test.then(|| session.parts().iter().take_while(|part| **part == 0).count())
}

/// The clients at the cursor.
#[derive(Default)]
pub struct Clients {
    /// Those that a failure names, or else all if they are few. Each has its request.
    pub listed: Vec<(NodeId, Option<Request>)>,
    /// The others.
    pub counted: Vec<NodeId>,
    /// How many of those wait for an answer.
    pub waiting: usize,
}

impl Clients {
    /// While a failure `is_explained`, a client keeps the request that the failure names.
    pub fn of(session: &dyn Session, selected: Option<NodeId>, is_explained: bool) -> Clients {
        let Some(recording) = server_count(session).and(recording(session)) else { return Clients::default() };
        let (parts, events) = (session.parts(), session.cursor().events);
        let mut counted: Vec<NodeId> =
            (0..parts.len() as u16).map(NodeId).filter(|node| is_client(session, *node)).collect();
        let failure = session.violations().first();
        let facts = failure.map_or(&[][..], |it| &it.evidence);
        let mut listed = if failure.is_none() && counted.len() <= MOST { counted.clone() } else { Vec::new() };
        for fact in facts.iter().rev().filter(|fact| counted.contains(&fact.node)) {
            listed.extend(Some(fact.node).filter(|node| listed.len() < MOST && !listed.contains(node)));
        }
        listed.extend(selected.filter(|node| counted.contains(node) && !listed.contains(node)));
        listed.shared_sort();
        counted.retain(|node| !listed.contains(node));

        let mut current = current_request::by_node(recording, parts.len());
        for fact in facts.iter().filter(|it| is_explained && it.event.0 < events && listed.contains(&it.node)) {
            recording.operations(&mut |op| {
                if op.node == fact.node && op.answer.is_some_and(|(event, ..)| event == fact.event) {
                    current[op.node.index()] = Some(op.id);
                }
            });
        }
        let requests = requests_at(session, &current);
        let waiting = requests.iter().filter(|it| it.answer.is_none() && counted.contains(&it.node)).count();
        let listed = listed.into_iter().map(|node| (node, requests.iter().find(|it| it.node == node).cloned()));
        Clients { listed: listed.collect(), counted, waiting }
    }

    /// The line for those that are only counted: `12 clients, 3 waiting`.
    pub fn count(&self) -> Option<Bilingual> {
        let all = match (self.counted.len(), self.listed.is_empty()) {
            (0, _) => return None,
            (1, true) => told!("1 client", "1 个客户端"),
            (1, false) => told!("1 other client", "另有 1 个客户端"),
            (count, true) => told!("{count} clients", "{count} 个客户端"),
            (count, false) => told!("{count} other clients", "另有 {count} 个客户端"),
        };
        Some(match self.waiting {
            0 => all,
            waiting => told!([all], "{all}, {waiting} waiting", "{all}，{waiting} 个在等待"),
        })
    }

    /// All of them in words.
    pub fn text(&self, session: &dyn Session) -> Vec<Bilingual> {
        let names = session.names();
        let line = |it: &Request| {
            let (name, asked) = (&names[it.node.index()], &it.asked);
            let asked = if asked.items.is_empty() { asked.label.clone() } else { asked.text(names) };
            let answer = it.answer_row(session.cursor().time).text(names);
            told!([asked, answer], "{name}: {asked}; {answer}", "{name}：{asked}；{answer}")
        };
        self.listed.iter().filter_map(|(_, request)| request.as_ref().map(line)).chain(self.count()).collect()
    }
}
