//! A stand-in for a program: a linearizable store with a leader, which copies all its data in numbered rounds. It shows nothing.
//!
//! The leader answers a request once a majority has acknowledged that request's round. With the bug, a read is content with
//! acknowledgements of any round. Only late ones can mislead it, and only between its replacement and the news of that.

use netsplit_program::{Instance, Loaded};
use netsplit_run::program::wasi;
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// The first node stands for election after this number of ticks without a leader, and each other one a tick later.
pub const TIMEOUT_TICKS: u64 = 4;

#[derive(Clone, Copy, Default)]
pub struct Store {
    /// In nanoseconds.
    pub tick: u64,
    pub has_bug: bool,
}

impl Store {
    pub fn to_bytes(self) -> Vec<u8> {
        json!([self.tick, self.has_bug]).to_string().into_bytes()
    }

    pub fn from_bytes(bytes: &[u8]) -> Option<Store> {
        let (tick, has_bug) = serde_json::from_slice(bytes).ok()?;
        Some(Store { tick, has_bug })
    }
}

impl Loaded for Store {
    fn start(&self, _: wasi::Boot) -> Box<dyn Instance> {
        Box::new(Node { store: *self, next_tick: self.tick, ..Node::default() })
    }
}

#[derive(Default)]
struct Node {
    store: Store,
    me: u64,
    nodes: u64,
    next_tick: u64,
    silent_ticks: u64,
    /// Its remainder by the number of nodes is the node that may lead.
    term: u64,
    votes: u64,
    data: Value,
    /// The term and the round of the data.
    version: (u64, u64),
    /// The latest data that a majority has from this leader.
    committed: Option<Value>,
    pending: Vec<Round>,
    output: Vec<String>,
}

struct Round {
    number: u64,
    /// The client's message; null for a heartbeat.
    request: Value,
    /// The data before the request.
    data: Value,
    acknowledged: BTreeSet<String>,
}

impl Instance for Node {
    fn step(&mut self, input: &wasi::Input) -> wasi::Output {
        if let Ok(message) = serde_json::from_slice(&input.stdin) {
            self.receive(&message);
        }
        if input.monotonic >= self.next_tick {
            self.next_tick = input.monotonic + self.store.tick;
            self.tick();
        }
        wasi::Output { stdout: std::mem::take(&mut self.output), wake_at: Some(self.next_tick), ..Default::default() }
    }
}

impl Node {
    fn leads(&self) -> bool {
        self.votes > self.nodes / 2
    }

    fn tick(&mut self) {
        self.silent_ticks += 1;
        if self.leads() {
            self.begin_round(Value::Null);
        } else if self.silent_ticks >= TIMEOUT_TICKS + self.me {
            self.enter((self.term / self.nodes + 1) * self.nodes + self.me);
            self.votes = 1;
            self.broadcast(&json!({"type": "elect"}));
        }
    }

    fn enter(&mut self, term: u64) {
        self.term = term;
        self.votes = 0;
        self.silent_ticks = 0;
        self.committed = None;
        self.pending.clear();
    }

    fn receive(&mut self, message: &Value) {
        let body = &message["body"];
        let from = message["src"].as_str().unwrap();
        let term = body["term"].as_u64().unwrap_or(self.term);
        if term > self.term {
            self.enter(term);
        }
        match body["type"].as_str().unwrap() {
            _ if term < self.term => {}
            "init" => {
                self.me = body["node_id"].as_str().unwrap()[1..].parse().unwrap();
                self.nodes = body["node_ids"].as_array().unwrap().len() as u64;
                self.answer(message, json!({"type": "init_ok"}));
            }
            "elect" => self.send(from, json!({"type": "vote", "version": self.version, "data": self.data})),
            "vote" if self.leads() => {}
            "vote" => {
                self.adopt(body);
                self.votes += 1;
            }
            "copy" => {
                self.adopt(body);
                self.silent_ticks = 0;
                self.send(from, json!({"type": "ack", "round": body["version"][1]}));
            }
            "ack" => self.acknowledge(from, body["round"].as_u64().unwrap()),
            "forward" => self.serve(&body["request"]),
            _ if self.term % self.nodes == self.me => self.serve(message),
            _ => self.send(&format!("n{}", self.term % self.nodes), json!({"type": "forward", "request": message})),
        }
    }

    fn adopt(&mut self, body: &Value) {
        let version = serde_json::from_value(body["version"].clone()).unwrap();
        if version > self.version {
            self.version = version;
            self.data = body["data"].clone();
        }
    }

    fn serve(&mut self, request: &Value) {
        if self.committed.is_some() {
            self.begin_round(request.clone());
        } else {
            self.answer(request, json!({"type": "error", "code": 11}));
        }
    }

    fn begin_round(&mut self, request: Value) {
        let data = self.data.clone();
        apply(&mut self.data, &request["body"]);
        self.version = (self.term, self.version.1 + 1);
        self.pending.push(Round { number: self.version.1, request, data, acknowledged: BTreeSet::new() });
        self.broadcast(&json!({"type": "copy", "version": self.version, "data": self.data}));
    }

    fn acknowledge(&mut self, from: &str, number: u64) {
        for mut round in std::mem::take(&mut self.pending) {
            let is_read = round.request["body"]["type"] == "read";
            if number >= round.number || is_read && self.store.has_bug {
                round.acknowledged.insert(from.to_owned());
            }
            if (round.acknowledged.len() as u64) < self.nodes / 2 {
                self.pending.push(round);
                continue;
            }
            let mut data = if is_read { self.committed.take().unwrap() } else { round.data };
            if let Some(answer) = apply(&mut data, &round.request["body"]) {
                self.answer(&round.request, answer);
            }
            self.committed = Some(data);
        }
    }

    fn answer(&mut self, request: &Value, mut body: Value) {
        body["in_reply_to"] = request["body"]["msg_id"].clone();
        self.send(request["src"].as_str().unwrap(), body);
    }

    fn broadcast(&mut self, body: &Value) {
        for other in 1..self.nodes {
            self.send(&format!("n{}", (self.me + other) % self.nodes), body.clone());
        }
    }

    fn send(&mut self, to: &str, mut body: Value) {
        body["term"] = self.term.into();
        self.output.push(format!(r#"{{"src":"n{}","dest":"{to}","body":{body}}}"#, self.me));
    }
}

/// Carries out a request, and returns its answer.
fn apply(data: &mut Value, request: &Value) -> Option<Value> {
    let kind = request["type"].as_str()?;
    let value = &mut data[request["key"].to_string()];
    match kind {
        "write" => *value = request["value"].clone(),
        _ if value.is_null() => return Some(json!({"type": "error", "code": 20})),
        "read" => return Some(json!({"type": "read_ok", "value": value})),
        _ if *value != request["from"] => return Some(json!({"type": "error", "code": 22})),
        _ => *value = request["to"].clone(),
    }
    Some(json!({"type": format!("{kind}_ok")}))
}
