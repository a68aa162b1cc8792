//! The services keep their promises, and no stronger ones.

use crate::{body, random};
use netsplit_histories::kv::{Input, Key, Output};
use netsplit_histories::verdict::{Budget, Level, Verdict};
use netsplit_histories::{Operation, store};
use netsplit_maelstrom::{Address, Body, Message, Random, Service, ServiceKind};
use std::hash::{DefaultHasher, Hash, Hasher};

fn ask(service: &mut Service, node: u32, fields: &str, random: Random) -> Body {
    let (src, dest) = (Address::Node(node), Address::Service(service.kind()));
    let answer = service.handle(&Message { src, dest, body: body(&format!(r#"{{"msg_id":9,{fields}}}"#)) }, random);
    assert_eq!((answer.src, answer.dest, answer.body.in_reply_to()), (dest, src, Some(9)));
    body(answer.body.text())
}

/// For each of 60 seeds, whether 30 requests of three nodes for two keys satisfy the model.
fn verdicts(kind: ServiceKind, level: Level) -> Vec<bool> {
    let verdict = |seed| {
        let (mut service, mut random) = (Service::new(kind), random(seed));
        let operation = |at: u64| {
            let (client, key, from) = (random(3) as u32, random(2), at.saturating_sub(1 + random(4)));
            let (input, fields) = match random(4) {
                0 => (Input::Put(at.to_string()), format!(r#""write","value":{at}"#)),
                1 => (
                    Input::Cas { expect: from.to_string(), value: at.to_string() },
                    format!(r#""cas","from":{from},"to":{at}"#),
                ),
                _ => (Input::Get, r#""read""#.to_owned()),
            };
            let answer = ask(&mut service, client, &format!(r#""key":{key},"type":{fields}"#), &mut random);
            let output = match input {
                Input::Get => Output::Read(answer.field("value").map(str::to_owned)),
                _ if answer.field("code").is_some() => Output::CasFailed,
                _ => Output::Done,
            };
            Operation { client, input: (key.to_string(), input), invoked: 2 * at, answer: Some((2 * at + 1, output)) }
        };
        let history: Vec<_> = (0..30).map(operation).collect();
        match store::judge(&Key::default(), level, &history, Budget { steps: 10_000_000, bytes: 64 << 20 }) {
            Verdict::Unknown(why) => panic!("{why}"),
            verdict => matches!(verdict, Verdict::Holds { .. }),
        }
    };
    (0..60).map(verdict).collect()
}

#[test]
fn each_store_has_its_consistency_and_not_the_next_stronger_one() {
    assert!(!verdicts(ServiceKind::LinKv, Level::Linearizable).contains(&false));
    assert!(!verdicts(ServiceKind::SeqKv, Level::Sequential).contains(&false));
    assert!(verdicts(ServiceKind::SeqKv, Level::Linearizable).contains(&false));
    assert!(verdicts(ServiceKind::LwwKv, Level::Sequential).contains(&false));
}

#[test]
fn seq_kv_may_put_a_write_of_the_same_value_into_the_past() {
    let (mut service, oldest) = (Service::new(ServiceKind::SeqKv), &mut |bound| bound - 1);
    ask(&mut service, 0, r#""type":"write","key":"x","value":1"#, oldest);
    ask(&mut service, 1, r#""type":"cas","key":"x","from":1,"to":2"#, &mut |_| 0);
    ask(&mut service, 0, r#""type":"write","key":"x","value":1"#, oldest);
    assert_eq!(ask(&mut service, 1, r#""type":"read","key":"x""#, &mut |_| 0).field("value"), Some("2"));
    // A write that changes something brings its sender up to date.
    for value in 3..100 {
        ask(&mut service, 1, &format!(r#""type":"write","key":"x","value":{value}"#), oldest);
    }
    assert_eq!(ask(&mut service, 0, r#""type":"read","key":"x""#, oldest).field("value"), Some("68"));
    ask(&mut service, 0, r#""type":"write","key":"y","value":1"#, oldest);
    assert_eq!(ask(&mut service, 0, r#""type":"read","key":"x""#, oldest).field("value"), Some("99"));
}

#[test]
fn lww_kv_converges_and_not_always_on_the_later_write() {
    let winner = |seed| {
        let (mut service, mut random) = (Service::new(ServiceKind::LwwKv), random(seed));
        for value in [1, 2] {
            ask(&mut service, 0, &format!(r#""type":"write","key":0,"value":{value}"#), &mut random);
        }
        let read = |_| ask(&mut service, 0, r#""type":"read","key":0"#, &mut random).field("value").map(str::to_owned);
        let reads: Vec<_> = (0..200).map(read).collect();
        assert!(reads[150..].iter().all(|value| *value == reads[199]));
        reads[199].clone().unwrap()
    };
    let winners: Vec<String> = (0..30).map(winner).collect();
    assert!(winners.contains(&"1".to_owned()) && winners.contains(&"2".to_owned()));
}

#[test]
fn keys_and_values_are_compared_as_json() {
    let (mut service, random) = (Service::new(ServiceKind::LinKv), &mut random(1));
    let big = "123456789012345678901234567890";
    let deep = format!("{}{}", "[".repeat(100_000), "]".repeat(100_000));
    for (request, code) in [
        (r#""cas","key":"a","from":0,"to":1"#.to_owned(), Some("20")),
        (format!(r#""cas","key":"a","from":0,"to":{{"x":{big},"y":2}},"create_if_not_exists":true"#), None),
        (format!(r#""cas","key":"a","from":{{"x":{big}1,"y":2}},"to":1"#), Some("22")),
        (format!(r#""cas","key":"\u0061","from":{{"y": 2,"x":{big}}},"to":{big}"#), None),
        (r#""write","key":1,"value":1"#.to_owned(), None),
        (r#""read","key":"1""#.to_owned(), Some("20")),
        (format!(r#""read","key":{deep}"#), Some("20")),
        (r#""read""#.to_owned(), Some("12")),
        (r#""delete","key":1"#.to_owned(), Some("10")),
    ] {
        assert_eq!(ask(&mut service, 0, &format!(r#""type":{request}"#), random).field("code"), code, "{request:.80}");
    }
    assert_eq!(ask(&mut service, 0, r#""type":"read","key":"a""#, random).field("value"), Some(big));
}

#[test]
fn a_copy_keeps_its_values_and_the_hash_follows_the_content() {
    let random = &mut random(1);
    let mut filled = |mut service: Service, keys: Vec<u32>, value: u32| {
        for key in keys {
            ask(&mut service, 0, &format!(r#""type":"write","key":{key},"value":{}"#, key + value), random);
        }
        let mut hasher = DefaultHasher::new();
        service.hash(&mut hasher);
        (service, hasher.finish())
    };
    let (mut first, hash) = filled(Service::new(ServiceKind::LinKv), (0..2_000).collect(), 0);
    let (changed, other_hash) = filled(first.clone(), (0..2_000).step_by(7).collect(), 1);
    assert_ne!(hash, other_hash);
    assert_eq!(filled(changed, (0..2_000).rev().collect(), 0), (first.clone(), hash));
    for key in 0..2_000 {
        let answer = ask(&mut first, 0, &format!(r#""type":"read","key":{key}"#), &mut |_| 0);
        assert_eq!(answer.field("value"), Some(key.to_string().as_str()));
    }
    assert!(first.entries().len() == 20 && first.entries().is_sorted());
}

#[test]
fn timestamps_grow() {
    let mut service = Service::new(ServiceKind::LinTso);
    let answers = [0, 1, 0].map(|node| ask(&mut service, node, r#""type":"ts""#, &mut |_| 0));
    assert_eq!(answers.each_ref().map(|answer| answer.field("ts").unwrap()), ["0", "1", "2"]);
}
