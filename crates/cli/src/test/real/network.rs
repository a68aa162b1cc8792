//! The network between real processes: latencies, partitions, and the record of all that happens on it.

use super::recording::{Clock, Recording};
use super::setup::Setup;
use crate::test::log::log;
use netsplit_exchange::NETWORK;
use netsplit_run::program::Options;
use netsplit_run::program::maelstrom::{Address, Message, Traffic};
use netsplit_sim::{Dice, Latency, Ratio, Span};
use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::BufWriter;
use std::time::Duration;

/// The nodes flood the network if their messages in flight take so many bytes.
const MOST_IN_FLIGHT: usize = 256 << 20;

/// A message in flight.
#[derive(Clone)]
pub struct Packet {
    /// Who wrote it. That need not be its `src`: nodes forward the requests of clients.
    pub from: Address,
    /// What it says.
    pub message: Message,
    /// The clock of the event that sent it.
    clock: Clock,
}

impl Packet {
    fn bytes(&self) -> usize {
        size_of::<Packet>() + self.message.body.text().len() + size_of_val(&*self.clock)
    }
}

/// Times are in microseconds since the processes were started.
pub struct Network<'a> {
    how: &'a Setup,
    latency: Latency,
    /// By node: its side of the partition. Empty if there is none.
    pub sides: Vec<usize>,
    /// The links that a ring has cut, as sender and receiver.
    pub cuts: BTreeSet<(Address, Address)>,
    /// The messages that were sent so far.
    pub traffic: Traffic,
    /// All events so far.
    pub recording: Recording<BufWriter<File>>,
    bytes_in_flight: usize,
}

impl<'a> Network<'a> {
    /// A whole network, which is recorded in a file.
    pub fn new(how: &'a Setup, options: &Options, file: File) -> Self {
        let (recording, traffic) = (Recording::new(BufWriter::new(file)), Traffic::default());
        // The simulation has a stand-in for the latency of one machine. Pipes have that by themselves.
        let latency = if options.test.latency == 0 { Latency::Constant(Span::ZERO) } else { options.latency() };
        Network { how, latency, sides: Vec::new(), cuts: BTreeSet::new(), traffic, recording, bytes_in_flight: 0 }
    }

    /// Takes a message, and returns each copy with the time of its arrival. As in Maelstrom, clients have no latency.
    pub fn send(&mut self, now: u64, from: Address, message: Message, dice: &mut Dice) -> Vec<(u64, Packet)> {
        let (to, body) = (message.dest, message.body.text());
        let clock = self.record(now, from, &format!("sends to {to}: {body}"), &[], self.how.log_net_send);
        self.traffic.count(message.src, to);
        let has_client = matches!(message.src, Address::Client(_)) || matches!(to, Address::Client(_));
        let is_between_nodes = from != to && matches!((from, to), (Address::Node(_), Address::Node(_)));
        let mut happens = |share: Ratio| is_between_nodes && share != Ratio::ZERO && share.holds(dice.below(u64::MAX));
        if happens(self.how.loss) {
            let text = format!("a message from {from} to {to} is lost (at random): {body}");
            self.recording.add(Duration::from_micros(now), NETWORK, &text, &clock);
            return Vec::new();
        }
        let copies = 1 + usize::from(happens(self.how.duplicate));
        let packet = Packet { from, message, clock };
        self.bytes_in_flight += copies * packet.bytes();
        let mut latency = || if has_client { 0 } else { self.latency.sample(dice.below(u64::MAX)).0 / 1_000 };
        std::iter::repeat_n(packet, copies).map(|packet| (now.saturating_add(latency()), packet)).collect()
    }

    /// Returns the message, unless a partition is in its way or its receiver is down.
    pub fn deliver(&mut self, now: u64, packet: Packet, is_down: bool) -> Option<(Address, Message)> {
        self.bytes_in_flight -= packet.bytes();
        let Packet { from, message, clock } = packet;
        let (to, body) = (message.dest, message.body.text());
        let side = |address| if let Address::Node(node) = address { self.sides.get(node as usize) } else { None };
        let is_apart = side(from).zip(side(to)).is_some_and(|(here, there)| here != there);
        if is_down || is_apart || self.cuts.contains(&(from, to)) {
            let why = if is_down { "it is down" } else { "partition" };
            let text = format!("a message from {from} to {to} is lost ({why}): {body}");
            self.recording.add(Duration::from_micros(now), NETWORK, &text, &clock);
            return None;
        }
        self.record(now, to, &format!("receives from {from}: {body}"), &clock, self.how.log_net_recv);
        Some((from, message))
    }

    /// The sides of the partition, as in `n0 n2 | n1`.
    pub fn partition(&self) -> String {
        let mut groups: BTreeMap<usize, Vec<String>> = BTreeMap::new();
        for (node, side) in (0..).zip(&self.sides) {
            groups.entry(*side).or_default().push(Address::Node(node).to_string());
        }
        groups.values().map(|group| group.join(" ")).collect::<Vec<_>>().join(" | ")
    }

    /// Whether more is in flight than can be held.
    pub fn is_flooded(&self) -> bool {
        self.bytes_in_flight > MOST_IN_FLIGHT
    }

    /// Records a line of a node's standard error.
    pub fn error_line(&mut self, now: u64, node: Address, text: &str) {
        self.record(now, node, &format!("stderr: {text}"), &[], self.how.log_stderr);
    }

    /// Records something that happens at a node or a client.
    pub fn event(&mut self, now: u64, at: Address, text: &str) {
        self.record(now, at, text, &[], false);
    }

    fn record(&mut self, now: u64, at: Address, text: &str, heard: &[u32], is_logged: bool) -> Clock {
        let now = Duration::from_micros(now);
        if is_logged {
            log(now, &at.to_string(), text);
        }
        self.recording.add(now, &at.to_string(), text, heard)
    }
}
