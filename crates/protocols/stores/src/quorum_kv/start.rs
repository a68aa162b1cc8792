//! The start as exams give it: each replica's value and version of one key, and N, R and W as numbers.
//!
//! The versions count as earlier writes of the first client. Every client knows of them, so the next write replaces them all.

use super::{
    CLIENT, Client, ClientDisk, Config, Dot, Known, NODE, NodeDisk, QuorumKv, Settings, Siblings, StoreNode, Text,
    Written,
};
use netsplit_common::start::{Column, Form, Given, Nodes, Setup, Unfit, Varied, WrongCell};
use netsplit_common::{Bugs, Cast, Entry, Words, words};
use netsplit_sim::ordered::Map;
use netsplit_sim::{NodeId, Seat, told};
use std::sync::Arc;

const KEY: &str = "key";
const VALUE: &str = "value";
const VERSION: &str = "version";
const READ: &str = "read";
const WRITE: &str = "write";

const USUAL_KEY: &str = "x";
/// A version stands for all that came before it, and they are counted one by one.
const HIGHEST_VERSION: u64 = 1_000;
/// As many as the setting `replicas` allows.
const MOST_REPLICAS: usize = 100;

pub(super) const SETUP: Setup<QuorumKv> = Setup { form, processes };

/// What the processes know of a given start.
#[derive(Debug, Default)]
pub(super) struct Start {
    /// The key of the table, and all its versions.
    pub known: Option<(Text, Known)>,
}

fn form(config: &Config, cast: &Cast, given: &Given) -> Form {
    let columns = vec![
        Column::new(KEY, words("key", "键"), &[]),
        Column::new(VALUE, words("value", "值"), &[NODE]),
        Column::new(VERSION, words("version", "版本"), &[NODE]),
    ];
    let help = words(
        "Write each replica's value and its version, a number from `1`. The highest version is the newest. An empty key is `x`.",
        "写出每个副本的值和版本，版本是从 `1` 起的数字，越大越新。键留空时为 `x`。",
    );
    let varied = Settings::new(config, Bugs::NONE, cast).map(|settings| varied(&settings)).unwrap_or_default();
    let key = Some(given.shared(KEY).text.to_owned()).filter(|key| !key.is_empty());
    Form { columns, help: Some(help), varied, key, ..Form::default() }
}

fn varied(settings: &Settings) -> Vec<Varied> {
    let number = |name, letter, meaning: Words, current: usize, most: usize| Varied {
        name,
        word: words(letter, letter),
        meaning,
        choices: (1..=most).map(|number| (number.into(), told!("{number}", "{number}"))).collect(),
        current: current.into(),
    };
    let (homes, most) = (settings.home_count(), settings.nodes.len().min(MOST_REPLICAS));
    let mut all = vec![number("replicas", "N", words("replicas of each key", "每个键的副本数"), homes, most)];
    // A primary writes to all replicas, and reads its own.
    if !settings.primary_decides() {
        let (read, write) = (settings.read_quorum(), settings.write_quorum());
        all.push(number(READ, "R", words("replicas that a read waits for", "读操作等待的副本数"), read, homes));
        all.push(number(WRITE, "W", words("replicas that a write waits for", "写操作等待的副本数"), write, homes));
    }
    all
}

fn processes(config: &Config, bugs: Bugs, cast: &Cast, given: &Given) -> Result<Nodes<QuorumKv>, Unfit> {
    let mut settings = Settings::new(config, bugs, cast)?;
    let key: Text = Some(given.shared(KEY).text).filter(|key| !key.is_empty()).unwrap_or(USUAL_KEY).into();
    let copies = copies(given, &settings, &key)?;
    let first_client = cast.playing(CLIENT).first().copied();
    // Without a client, nobody writes again, and any name will do.
    let writer = first_client.unwrap_or(NodeId(0));
    let newest = copies.iter().map(|copy| copy.version).max();
    settings.start.known = newest.map(|version| (key.clone(), up_to(writer, version)));

    let settings = Arc::new(settings);
    let seats = [Seat::<QuorumKv, StoreNode>::new, Seat::<QuorumKv, Client>::new];
    let mut nodes = cast.seats(QuorumKv::ABOUT, &settings, &seats)?;
    for Replica { node, value, version } in copies {
        let written = Written { stamp: version, value: Some(value.into()) };
        let siblings = Siblings::written(Dot { writer, number: version }, written, up_to(writer, version));
        let disk = NodeDisk { store: Map::from_iter([(key.clone(), siblings)]), ..NodeDisk::default() };
        nodes[node.index()] = Seat::<QuorumKv, StoreNode>::with_disk(settings.clone(), disk);
    }
    if let (Some(client), Some(newest)) = (first_client, newest) {
        let disk = ClientDisk { sent: Map::from_iter([(key, newest)]) };
        nodes[client.index()] = Seat::<QuorumKv, Client>::with_disk(settings, disk);
    }
    Ok(nodes)
}

/// A row of the table that has a value.
struct Replica<'a> {
    node: NodeId,
    value: &'a str,
    version: u64,
}

fn copies<'a>(given: &'a Given, settings: &Settings, key: &Text) -> Result<Vec<Replica<'a>>, WrongCell> {
    let homes = settings.homes(key);
    let (mut copies, mut unnumbered) = (Vec::<Replica>::new(), Vec::new());
    for &node in &settings.nodes {
        let (value, version) = (given.cell(node, VALUE), given.cell(node, VERSION));
        if value.is_empty() || value.says_none() {
            if version.is_empty() || version.says_none() {
                continue;
            }
            return Err(version.wrong(told!("a version needs a value", "有版本就须有值")));
        }
        if !homes.contains(&node) {
            let replicas = settings.nodes.iter().filter(|it| homes.contains(it)).map(|it| given.name(*it));
            let (name, replicas) = (given.name(node), replicas.collect::<Vec<_>>().join(", "));
            return Err(value.wrong(told!(
                "{name} does not store {key}: its replicas are {replicas}. Raise N, or use one of them",
                "{name} 不存储 {key}：它的副本在 {replicas}。请增大 N，或改用其中一个节点"
            )));
        }
        if version.is_empty() {
            unnumbered.push((node, value.text));
            continue;
        }
        let number = version.number(version.text.trim_start_matches('v'), 1..=HIGHEST_VERSION)?;
        if let Some(other) = copies.iter().find(|other| other.version == number && other.value != value.text) {
            let (name, value) = (given.name(other.node), other.value);
            return Err(version.wrong(told!(
                "version {number} is {value} at {name}, and a version has only one value",
                "版本 {number} 在 {name} 上的值是 {value}，而一个版本只有一个值"
            )));
        }
        copies.push(Replica { node, value: value.text, version: number });
    }
    // A value without a version has that of its other copies, or else it is the newest so far.
    for (node, value) in unnumbered {
        let next = copies.iter().map(|copy| copy.version).max().unwrap_or(0) + 1;
        let version = copies.iter().find(|copy| copy.value == value).map_or(next, |copy| copy.version);
        copies.push(Replica { node, value, version });
    }
    Ok(copies)
}

fn up_to(writer: NodeId, version: u64) -> Known {
    let mut known = Known::default();
    for number in 1..=version {
        known.add(Dot { writer, number });
    }
    known
}
