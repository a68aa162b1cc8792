//! A stand-in for a program: n0 keeps a store, and the other nodes forward their clients' requests to it. A node is in trouble once
//! it has waited half a second for n0, and its mode says what it does then. It also answers the request `sync` through n0, and
//! ignores `compact`.

use netsplit_program::{Instance, Loaded};
use netsplit_run::program::wasi;
use serde_json::{Value, json};
use std::collections::BTreeMap;

const SECOND: u64 = 1_000_000_000;

/// What a node does when it is in trouble.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Mode {
    /// It forgets that request, and goes on.
    Right,
    Hangs,
    /// Only n3 hangs.
    OneHangs,
    /// It never answers a `cas` again.
    CasHangs,
    /// It ignores its clients for 20 s.
    Rests,
    /// It gives every later answer 8 s late, long after its client has given up.
    Lags,
    Refuses,
    /// It refuses for 20 s.
    RefusesAWhile,
}

impl Mode {
    pub fn to_bytes(self) -> Vec<u8> {
        format!("forwarder {self:?}").into_bytes()
    }

    pub fn from_bytes(bytes: &[u8]) -> Option<Mode> {
        use Mode::*;
        let all = [Right, Hangs, OneHangs, CasHangs, Rests, Lags, Refuses, RefusesAWhile];
        all.into_iter().find(|mode| mode.to_bytes() == bytes)
    }
}

impl Loaded for Mode {
    fn start(&self, _: wasi::Boot) -> Box<dyn Instance> {
        let (me, store, waiting, late, output) = Default::default();
        Box::new(Node { mode: *self, me, now: 0, store, waiting, trouble_since: None, late, output })
    }
}

struct Node {
    mode: Mode,
    me: String,
    now: u64,
    store: BTreeMap<String, Value>,
    /// The forwarded requests, each with the time at which the node gives it up.
    waiting: Vec<(u64, Value)>,
    trouble_since: Option<u64>,
    /// The answers that are held back, each with the time at which it is sent.
    late: Vec<(u64, String)>,
    output: Vec<String>,
}

impl Instance for Node {
    fn step(&mut self, input: &wasi::Input) -> wasi::Output {
        self.now = input.monotonic;
        if self.waiting.extract_if(.., |(due, _)| *due <= input.monotonic).count() > 0 {
            self.trouble_since = Some(self.now);
        }
        self.output.extend(self.late.extract_if(.., |(due, _)| *due <= input.monotonic).map(|(_, line)| line));
        if let Ok(message) = serde_json::from_slice(&input.stdin) {
            self.receive(message);
        }
        let wake_at = self.waiting.iter().map(|(due, _)| *due).chain(self.late.iter().map(|(due, _)| *due)).min();
        wasi::Output { stdout: std::mem::take(&mut self.output), wake_at, ..Default::default() }
    }
}

impl Node {
    fn receive(&mut self, message: Value) {
        let body = &message["body"];
        match body["type"].as_str().unwrap() {
            "init" => {
                self.me = body["node_id"].as_str().unwrap().to_owned();
                self.answer(&message, json!({"type": "init_ok"}));
            }
            "compact" => {}
            "forward" => {
                let answer = self.apply(&body["request"]["body"]);
                let done = json!({"type": "done", "request": body["request"], "answer": answer});
                self.output.push(self.line(&message["src"], &done));
            }
            "done" => {
                if self.waiting.extract_if(.., |(_, request)| *request == body["request"]).count() > 0 {
                    self.answer(&body["request"], body["answer"].clone());
                }
            }
            _ => self.request(message),
        }
    }

    fn request(&mut self, message: Value) {
        if let Some(since) = self.trouble_since {
            let is_recent = self.now < since + 20 * SECOND;
            let refusal = json!({"type": "error", "code": 11});
            match self.mode {
                Mode::Hangs => return,
                Mode::OneHangs if self.me == "n3" => return,
                Mode::CasHangs if message["body"]["type"] == "cas" => return,
                Mode::Rests if is_recent => return,
                Mode::Refuses => return self.answer(&message, refusal),
                Mode::RefusesAWhile if is_recent => return self.answer(&message, refusal),
                _ => {}
            }
        }
        if self.me == "n0" {
            let answer = self.apply(&message["body"]);
            return self.answer(&message, answer);
        }
        self.output.push(self.line(&json!("n0"), &json!({"type": "forward", "request": message})));
        self.waiting.push((self.now + SECOND / 2, message));
    }

    fn apply(&mut self, request: &Value) -> Value {
        let value = self.store.entry(request["key"].to_string()).or_default();
        let kind = request["type"].as_str().unwrap();
        match kind {
            "sync" => {}
            "write" => *value = request["value"].clone(),
            _ if value.is_null() => return json!({"type": "error", "code": 20}),
            "read" => return json!({"type": "read_ok", "value": value}),
            _ if *value != request["from"] => return json!({"type": "error", "code": 22}),
            _ => *value = request["to"].clone(),
        }
        json!({"type": format!("{kind}_ok")})
    }

    fn answer(&mut self, request: &Value, mut body: Value) {
        body["in_reply_to"] = request["body"]["msg_id"].clone();
        let line = self.line(&request["src"], &body);
        if self.mode == Mode::Lags && self.trouble_since.is_some() {
            self.late.push((self.now + 8 * SECOND, line));
        } else {
            self.output.push(line);
        }
    }

    fn line(&self, to: &Value, body: &Value) -> String {
        json!({"src": self.me, "dest": to, "body": body}).to_string()
    }
}
