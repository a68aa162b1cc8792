//! Registers, logs and transactions, kept in the service `lin-kv`.

use crate::json::Json;
use crate::node::Node;
use std::collections::BTreeMap;

/// Passes a request of the workload `lin-kv` on to a service.
pub fn forward(node: &mut Node, request: &Json) {
    let service = match node.flaw.as_str() {
        "wrong" => "seq-kv",
        "lww-kv" => "lww-kv",
        _ => "lin-kv",
    };
    let without = |body: &Json, own: &str| {
        let fields = body.map().into_iter().filter(|(name, _)| name != own);
        fields.map(|(name, value)| format!("\"{name}\":{value}")).collect::<Vec<String>>().join(",")
    };
    let answer = node.call(service, &without(&request["body"], "msg_id"));
    node.reply(request, &without(&answer, "in_reply_to"));
}

/// Values by key: in `lin-kv`, or in the node's own memory.
#[derive(Default)]
pub struct Store(BTreeMap<String, Json>);

fn is_alone(node: &Node) -> bool {
    ["wrong", "alone", "file", "rollback", "amnesic"].contains(&node.flaw.as_str())
}

impl Store {
    pub fn load(&mut self, node: &Node) {
        self.0 = node.load().map();
    }

    fn read(&self, node: &mut Node, key: &str) -> Json {
        if is_alone(node) {
            return self.0.get(key).cloned().unwrap_or_default();
        }
        node.call("lin-kv", &format!(r#""type":"read","key":"{key}""#))["value"].clone()
    }

    /// Changes a value atomically, and returns what the change returned.
    fn update<T>(&mut self, node: &mut Node, key: &str, change: impl Fn(&Json) -> (Json, T)) -> T {
        loop {
            let old = self.read(node, key);
            let (new, result) = change(&old);
            if is_alone(node) {
                if new != old && node.flaw != "amnesic" {
                    self.0.insert(key.to_owned(), new);
                    node.save(|| Json::Map(self.0.clone()));
                }
                return result;
            }
            let cas = format!(r#""type":"cas","key":"{key}","from":{old},"to":{new},"create_if_not_exists":true"#);
            if node.call("lin-kv", &cas)["type"].text() == "cas_ok" {
                return result;
            }
        }
    }

    /// Serves `lin-kv`.
    pub fn access(&mut self, node: &mut Node, request: &Json) {
        let body = &request["body"];
        let result = self.update(node, &body["key"].to_string(), |held| match body["type"].text() {
            "write" => (body["value"].clone(), Ok(String::new())),
            _ if *held == Json::Null => (Json::Null, Err(20)),
            "read" => (held.clone(), Ok(format!(r#","value":{held}"#))),
            _ if *held == body["from"] => (body["to"].clone(), Ok(String::new())),
            _ => (held.clone(), Err(22)),
        });
        result.map_or_else(|code| node.refuse(request, code), |fields| node.confirm(request, &fields));
    }

    /// Serves `kafka`. A poll returns up to three messages of each log.
    pub fn log(&mut self, node: &mut Node, request: &Json) {
        let body = &request["body"];
        let result = match body["type"].text() {
            "send" => {
                let offset = self.update(node, body["key"].text(), |log| (log.and(&body["msg"]), log.list().len()));
                format!(r#","offset":{offset}"#)
            }
            "poll" if node.flaw == "blind" => r#","msgs":{}"#.to_owned(),
            "poll"
                if node.flaw == "strict"
                    && body["offsets"].map().keys().any(|key| self.read(node, key) == Json::Null) =>
            {
                return node.refuse(request, 20);
            }
            "poll" => {
                let logs = body["offsets"].map().into_iter().map(|(key, from)| {
                    let log = self.read(node, &key);
                    let records = (0..).zip(log.list()).skip(from.int() as usize).take(3);
                    (key, Json::List(records.map(|(at, it)| Json::List(vec![Json::Int(at), it.clone()])).collect()))
                });
                format!(r#","msgs":{}"#, Json::Map(logs.collect()))
            }
            "commit_offsets" => {
                let merged = |old: &Json| Json::Map(old.map().into_iter().chain(body["offsets"].map()).collect());
                self.update(node, "committed", |old| (merged(old), String::new()))
            }
            _ => {
                let mut offsets = self.read(node, "committed").map();
                offsets.retain(|key, _| body["keys"].list().iter().any(|asked| asked.text() == key));
                format!(r#","offsets":{}"#, Json::Map(offsets))
            }
        };
        node.confirm(request, &result);
    }

    /// Runs a transaction on the whole database, which is one value.
    pub fn transact(&mut self, node: &mut Node, request: &Json) {
        let done = self.update(node, "database", |old| {
            let (mut database, mut done) = (old.map(), Vec::new());
            for part in request["body"]["txn"].list() {
                let mut part = part.list().to_vec();
                let held = database.entry(part[1].to_string()).or_default();
                match part[0].text() {
                    "r" => part[2] = held.clone(),
                    "w" => *held = part[2].clone(),
                    _ => *held = held.and(&part[2]),
                }
                done.push(Json::List(part));
            }
            (Json::Map(database), Json::List(done))
        });
        if node.flaw == "dirty" && node.requests % 3 == 0 {
            return node.refuse(request, 30);
        }
        node.confirm(request, &format!(r#","txn":{done}"#));
    }
}
