//! Broadcasts along the topology, without acknowledgements.

use crate::json::Json;
use crate::node::Node;
use std::collections::BTreeSet;

pub const FLAWS: [&str; 3] = ["neighbours", "storm", "counting-storm"];

#[derive(Default)]
pub struct Forwarder {
    neighbours: Json,
    known: BTreeSet<Json>,
    sent: u64,
}

impl Forwarder {
    pub fn serve(&mut self, node: &Node, message: &Json) {
        let body = &message["body"];
        let mut result = String::new();
        match body["type"].text() {
            "topology" => self.neighbours = body["topology"][node.name.as_str()].clone(),
            "read" => result = format!(r#","messages":{}"#, Json::List(self.known.iter().cloned().collect())),
            _ => self.forward(node, &message["src"], &body["message"]),
        }
        if body["msg_id"] != Json::Null {
            node.confirm(message, &result);
        }
    }

    fn forward(&mut self, node: &Node, sender: &Json, value: &Json) {
        let is_new = self.known.insert(value.clone());
        let is_due = |peer: &&Json| node.flaw != "neighbours" || is_new && *peer != sender;
        for peer in self.neighbours.list().iter().filter(is_due) {
            self.sent += u64::from(node.flaw == "counting-storm");
            node.send(peer.text(), &format!(r#""type":"broadcast","message":{value},"count":{}"#, self.sent));
        }
    }
}
