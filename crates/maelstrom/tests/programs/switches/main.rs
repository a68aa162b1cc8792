//! A Maelstrom node for tests. It plays every workload, rightly or wrongly, as its switch says: "WORKLOAD [FLAW]".
//!
//! The switch is the first of these that it has: its arguments, the marker below (which tests overwrite in the built
//! module), and its file's name (`switches-WORKLOAD-FLAW`). Without any, it echoes.
//!
//! | flaw | workloads | what the node does |
//! |---|---|---|
//! | `slow`, `batch`, `extra` | all | is right, but answers after 20 ms; in batches, the latest first; with further fields |
//! | `errors` | all | is right, but refuses one request in four, and says of another that it does not know the outcome |
//! | `constant`, `mirror` | all | always gives the same answer; sends the request back |
//! | `wrong` | all | changes the echo, counts without its name, keeps its data to itself, or (`lin-kv`) uses `seq-kv` |
//! | `alone` | all with data | keeps its data to itself, in memory |
//! | `rollback` | all with data | the same with a file, which lacks its last updates |
//! | `tires`, `quits` | all | after 20 requests answers no more; answers only with error 11 |
//! | `storm`, `counting-storm` | `broadcast` | passes on every value, also a known one; the same in messages that all differ |
//! | `neighbours` | `broadcast` | passes each new value on along the topology, once; right until a message is lost |
//! | `no-pull` | sets, counters | sends each update once; right until a message is lost |
//! | `file` | all with data | keeps its data in a file; right for sets, counters and `unique-ids`, and else on one node |
//! | `no-cas` | `lin-kv` | refuses every `cas`, as if the key had another value |
//! | `lww-kv` | `lin-kv` | uses that service |
//! | `blind` | `kafka` | polls nothing |
//! | `strict` | `kafka` | is right, and refuses to poll a log without messages |
//! | `amnesic` | transactions | forgets each transaction when it ends |
//! | `dirty` | transactions | says of every third one that it aborted, but keeps its writes |
//! | `mute`, `malformed`, `refuse` | all | answers only the set-up; answers with another type; answers with error 11 |
//! | `loop`, `panic`, `deadlock`, `grow`, `flood`, `rubbish`, `exit` | all | does that at its third request |

mod forwarding;
mod json;
mod lazy;
mod node;
mod replica;
mod store;

use json::Json;
use node::Node;
use std::hint::black_box;
use std::time::Duration;

static MARKER: [u8; 64] = *b"SWITCH=.........................................................";

const WORKLOADS: [&str; 10] = [
    "echo",
    "unique-ids",
    "broadcast",
    "g-set",
    "g-counter",
    "pn-counter",
    "lin-kv",
    "kafka",
    "txn-rw-register",
    "txn-list-append",
];

/// The workload and the flaw.
fn switch() -> (&'static str, String) {
    let mut arguments = std::env::args();
    let name = arguments.next().unwrap_or_default();
    let given = arguments.collect::<Vec<String>>().join(" ");
    let marked = String::from_utf8_lossy(&black_box(&MARKER)[7..]).replace('.', "");
    let named = name.rsplit_once("switches-").map_or("", |(_, switch)| switch);
    let found = [given.as_str(), &marked, named].into_iter().find_map(|switch| {
        WORKLOADS.into_iter().find_map(|it| Some((it, switch.strip_prefix(it)?.trim_start_matches([' ', '-']).into())))
    });
    found.unwrap_or(("echo", String::new()))
}

fn main() {
    let (workload, flaw) = switch();
    let mut node = Node::new(workload, flaw);
    let (mut replica, mut store) = (replica::Replica::default(), store::Store::default());
    let mut forwarder = forwarding::Forwarder::default();
    while let Some(message) = node.next() {
        let body = &message["body"];
        match body["type"].text() {
            "topology" | "broadcast" | "read" if forwarding::FLAWS.contains(&node.flaw.as_str()) => {
                forwarder.serve(&node, &message);
            }
            "flush" => node.flush(),
            "init" => {
                node.name = body["node_id"].text().to_owned();
                node.peers = body["node_ids"].list().iter().map(|name| name.text().to_owned()).collect();
                node.peers.retain(|peer| *peer != node.name);
                eprintln!("{} plays {workload}", node.name);
                replica.load(&node);
                store.load(&node);
                node.confirm(&message, "");
            }
            "topology" => node.confirm(&message, ""),
            "gossip" | "pull" | "pulled" => replica.hear(&mut node, &message),
            // A copy of a service's answer.
            _ if body["in_reply_to"] != Json::Null => {}
            kind => {
                node.requests += 1;
                eprintln!("request {}: {kind}", node.requests);
                if node.requests == 3 {
                    misbehave(&node.flaw);
                }
                match (workload, node.flaw.as_str()) {
                    (_, "mute") => {}
                    (_, "tires") if node.requests > 20 => {}
                    (_, "quits") if node.requests > 20 => node.refuse(&message, 11),
                    (_, "errors") if node.requests % 4 == 0 => node.refuse(&message, 11),
                    (_, "constant") => lazy::constant(&node, &message),
                    (_, "mirror") => lazy::mirror(&node, &message),
                    (_, "no-cas") if kind == "cas" => node.refuse(&message, 22),
                    (_, "malformed") => node.reply(&message, r#""type":"fine""#),
                    (_, "refuse") => node.reply(&message, r#""type":"error","code":11,"text":"not today""#),
                    ("echo", "wrong") => node.confirm(&message, r#","echo":"something else""#),
                    ("echo", _) => node.confirm(&message, &format!(r#","echo":{}"#, body["echo"])),
                    ("unique-ids", _) => replica.generate(&mut node, &message),
                    ("lin-kv", "alone" | "file" | "rollback") => store.access(&mut node, &message),
                    ("lin-kv", _) => store::forward(&mut node, &message),
                    ("kafka", _) => store.log(&mut node, &message),
                    ("txn-rw-register" | "txn-list-append", _) => store.transact(&mut node, &message),
                    _ => replica.serve(&mut node, &message),
                }
            }
        }
    }
}

fn misbehave(flaw: &str) {
    match flaw {
        "loop" => loop {
            black_box(());
        },
        "panic" => panic!("the third request is one too many"),
        "deadlock" => loop {
            std::thread::sleep(Duration::from_nanos(u64::MAX));
        },
        // It ends by itself, should nobody stop it.
        "grow" => {
            (0..256).for_each(|_| std::mem::forget(black_box(Vec::<u8>::with_capacity(16 << 20))));
            std::process::exit(4);
        }
        "flood" => {
            let line = format!(r#"{{"src":"n0","dest":"c0","body":{{"type":"{}"}}}}"#, "x".repeat(60_000));
            loop {
                println!("{line}");
            }
        }
        "rubbish" => println!("debug: got a request"),
        "exit" => std::process::exit(3),
        _ => {}
    }
}
