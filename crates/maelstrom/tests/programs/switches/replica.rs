//! Sets, counters and identifiers, all as a set of entries that only grows.
//!
//! A node sends each new entry to its peers once. That may be lost, so a read first pulls the entries of all peers. During a
//! partition, reads therefore time out.

use crate::json::Json;
use crate::node::Node;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub struct Replica {
    /// The elements of a set, or `[CLIENT, MSG_ID, DELTA]` for each addition to a counter.
    entries: BTreeSet<Json>,
    /// By number, the reads that wait, each with the peers that have answered.
    reads: BTreeMap<i64, (Json, BTreeSet<String>)>,
}

fn is_alone(node: &Node) -> bool {
    ["wrong", "alone", "rollback"].contains(&node.flaw.as_str())
}

impl Replica {
    fn all(&self) -> Json {
        Json::List(self.entries.iter().cloned().collect())
    }

    pub fn load(&mut self, node: &Node) {
        self.entries.extend(node.load().list().iter().cloned());
    }

    fn insert(&mut self, node: &mut Node, entries: &[Json]) {
        self.entries.extend(entries.iter().cloned());
        node.save(|| self.all());
    }

    pub fn generate(&mut self, node: &mut Node, request: &Json) {
        let number = Json::Int(self.entries.len() as i64);
        let name = if node.flaw == "wrong" { "id" } else { &node.name };
        let id = format!(r#","id":"{name}-{number}""#);
        self.insert(node, &[number]);
        node.confirm(request, &id);
    }

    pub fn serve(&mut self, node: &mut Node, request: &Json) {
        let body = &request["body"];
        if body["type"].text() == "read" {
            return self.begin_read(node, request);
        }
        let entry = match node.workload {
            "broadcast" => body["message"].clone(),
            "g-set" => body["element"].clone(),
            _ => Json::List(vec![request["src"].clone(), body["msg_id"].clone(), body["delta"].clone()]),
        };
        for peer in node.peers.iter().filter(|_| !is_alone(node)) {
            node.send(peer, &format!(r#""type":"gossip","entries":[{entry}]"#));
        }
        self.insert(node, &[entry]);
        node.confirm(request, "");
    }

    fn begin_read(&mut self, node: &Node, request: &Json) {
        if node.peers.is_empty() || is_alone(node) || node.flaw == "no-pull" {
            return self.end_read(node, request);
        }
        self.reads.insert(node.requests as i64, (request.clone(), BTreeSet::new()));
        for peer in &node.peers {
            node.send(peer, &format!(r#""type":"pull","read":{}"#, node.requests));
        }
    }

    fn end_read(&self, node: &Node, request: &Json) {
        let result = match node.workload {
            "broadcast" => format!(r#","messages":{}"#, self.all()),
            "g-set" => format!(r#","value":{}"#, self.all()),
            _ => format!(r#","value":{}"#, self.entries.iter().map(|entry| entry.list()[2].int()).sum::<i64>()),
        };
        node.confirm(request, &result);
    }

    /// Takes a peer's message.
    pub fn hear(&mut self, node: &mut Node, message: &Json) {
        let (peer, body) = (message["src"].text(), &message["body"]);
        let number = body["read"].int();
        if body["type"].text() == "pull" {
            return node.send(peer, &format!(r#""type":"pulled","read":{number},"entries":{}"#, self.all()));
        }
        self.insert(node, body["entries"].list());
        let Some((request, mut answered)) = self.reads.remove(&number) else { return };
        answered.insert(peer.to_owned());
        if answered.len() == node.peers.len() {
            self.end_read(node, &request);
        } else {
            self.reads.insert(number, (request, answered));
        }
    }
}
