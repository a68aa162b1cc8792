//! The node's input and output. It has one thread and no timers.

use crate::json::Json;
use std::cell::RefCell;
use std::collections::VecDeque;
use std::fs;
use std::time::Duration;

/// The file of the flaw `rollback` lacks so many updates.
const LAG: usize = 6;

#[derive(Default)]
pub struct Node {
    pub workload: &'static str,
    pub flaw: String,
    pub name: String,
    pub peers: Vec<String>,
    /// The number of clients' requests so far.
    pub requests: u64,
    sent: i64,
    /// Messages that came while it waited for a service.
    waiting: VecDeque<Json>,
    /// The answers of a batch, each with its client.
    batch: RefCell<Vec<(String, String)>>,
    /// The states that its file does not have yet.
    unsaved: VecDeque<Json>,
}

fn read() -> Option<Json> {
    Some(Json::parse(&std::io::stdin().lines().next()?.ok()?))
}

impl Node {
    pub fn new(workload: &'static str, flaw: String) -> Node {
        Node { workload, flaw, ..Node::default() }
    }

    pub fn next(&mut self) -> Option<Json> {
        self.waiting.pop_front().or_else(read)
    }

    /// Sends a body with these fields.
    pub fn send(&self, dest: &str, fields: &str) {
        let line = format!("{{\"src\":\"{}\",\"dest\":\"{dest}\",\"body\":{{{fields}}}}}\n", self.name);
        print!("{line}");
    }

    pub fn reply(&self, request: &Json, fields: &str) {
        let is_request = !["init", "topology"].contains(&request["body"]["type"].text());
        let fields = match self.flaw.as_str() {
            "errors" if is_request && self.requests % 4 == 2 => r#""type":"error","code":13"#.to_owned(),
            "extra" => format!(r#""trace": {{"value": [1.5, "]"], "type": null}}, "msg_id": 7, {fields}"#),
            _ => fields.to_owned(),
        };
        let (client, fields) =
            (request["src"].text(), format!(r#"{fields},"in_reply_to":{}"#, request["body"]["msg_id"]));
        if self.flaw == "slow" {
            std::thread::sleep(Duration::from_millis(20));
        }
        if self.flaw != "batch" {
            return self.send(client, &fields);
        }
        // A message to itself takes the place of a timer.
        self.send(&self.name, r#""type":"flush""#);
        self.batch.borrow_mut().push((client.to_owned(), fields));
    }

    pub fn flush(&self) {
        self.batch.take().iter().rev().for_each(|(client, fields)| self.send(client, fields));
    }

    pub fn refuse(&self, request: &Json, code: u32) {
        self.reply(request, &format!(r#""type":"error","code":{code}"#));
    }

    /// What its file has.
    pub fn load(&self) -> Json {
        let has_file = self.flaw == "file" || self.flaw == "rollback";
        let text = has_file.then(|| fs::read_to_string(format!("{}.json", self.name)).ok()).flatten();
        text.map(|text| Json::parse(&text)).unwrap_or_default()
    }

    /// Writes a state to its file, if it has one.
    pub fn save(&mut self, state: impl FnOnce() -> Json) {
        let lag = match self.flaw.as_str() {
            "file" => 0,
            "rollback" => LAG,
            _ => return,
        };
        self.unsaved.push_back(state());
        let Some(state) = (self.unsaved.len() > lag).then(|| self.unsaved.pop_front()).flatten() else { return };
        let (path, new) = (format!("{}.json", self.name), format!("{}.new", self.name));
        fs::write(&new, state.to_string()).expect("a file");
        fs::File::open(&new).and_then(|file| file.sync_all()).expect("a disk");
        fs::rename(new, path).expect("a new name");
    }

    /// Answers that a request succeeded. Further fields begin with a comma.
    pub fn confirm(&self, request: &Json, more: &str) {
        self.reply(request, &format!(r#""type":"{}_ok"{more}"#, request["body"]["type"].text()));
    }

    /// Asks a service, and waits for the body of its answer.
    pub fn call(&mut self, service: &str, fields: &str) -> Json {
        self.sent += 1;
        self.send(service, &format!(r#"{fields},"msg_id":{}"#, self.sent));
        loop {
            let Some(message) = read() else { std::process::exit(0) };
            if message["body"]["in_reply_to"] == Json::Int(self.sent) {
                return message["body"].clone();
            }
            self.waiting.push_back(message);
        }
    }
}
