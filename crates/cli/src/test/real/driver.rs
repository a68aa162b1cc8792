//! The loop of a real run: does what is due, and passes on what the nodes write.

use super::clients::Clients;
use super::cluster::Cluster;
use super::network::{Network, Packet};
use super::node::{self, Output};
use super::setup::Setup;
use crate::test::outcome::Stopped;
use netsplit_run::program::Options;
use netsplit_run::program::maelstrom::{Address, Message, Op, Repeats, Service, Step, Test};
use netsplit_run::{Tree, program};
use netsplit_sim::{Dice, Intervention, Seed, Target};
use std::collections::BTreeMap;
use std::fs::File;
use std::time::{Duration, Instant};

/// The time between two looks at the processes, in microseconds.
const CHECK_EVERY: u64 = 50_000;

/// Why a run ends before its test does.
pub enum Early {
    /// A node cannot go on.
    Stopped(Stopped),
    /// The program cannot be started.
    Unstartable(std::io::Error),
}

impl From<Stopped> for Early {
    fn from(stopped: Stopped) -> Early {
        Early::Stopped(stopped)
    }
}

enum Due {
    Arrival(Packet),
    Request(u32, Op),
    /// Of the operation with this record.
    Timeout(usize),
    Fault(Intervention<Tree>),
    Check,
    /// All requests have been made, and the time limit is reached.
    End,
}

/// A run. Times are in microseconds since the processes were started.
pub struct Driver<'a> {
    options: &'a Options,
    test: &'a Test,
    /// With the nodes' logs.
    pub cluster: Cluster<'a>,
    /// With the history.
    pub clients: Clients<'a>,
    /// With the recording.
    pub network: Network<'a>,
    services: BTreeMap<Address, Service>,
    repeats: Repeats,
    /// For how long the nodes have been congested. The clock of `repeats` leaves that time out: a slow or busy machine
    /// carries too few messages in a second for any flood to reach the limit.
    congested_for: u64,
    /// When the processes were last looked at.
    checked: u64,
    dice: Dice,
    /// By time, and then in the order of planning.
    agenda: BTreeMap<(u64, u64), Due>,
    planned: u64,
    started: Instant,
    /// When the set-up was over.
    began: u64,
    is_ending: bool,
}

impl<'a> Driver<'a> {
    /// A run that is recorded in a file. It starts no process yet.
    pub fn new(how: &'a Setup, options: &'a Options, test: &'a Test, file: File) -> Self {
        Driver {
            options,
            test,
            cluster: Cluster::new(how, test),
            clients: Clients::new(test),
            network: Network::new(how, options, file),
            services: how.services.iter().map(|kind| (Address::Service(*kind), Service::new(*kind))).collect(),
            repeats: Repeats::default(),
            congested_for: 0,
            checked: 0,
            dice: Dice::new(Seed(options.seed)),
            agenda: BTreeMap::new(),
            planned: 0,
            started: Instant::now(),
            began: 0,
            is_ending: false,
        }
    }

    /// The time since the processes were started.
    pub fn now(&self) -> u64 {
        self.started.elapsed().as_micros() as u64
    }

    /// Plays the whole test, and calls `started` once all processes run. No process is left afterwards.
    pub fn run(&mut self, started: impl FnOnce()) -> Result<(), Early> {
        let schedule = self.test.schedule(&mut |n| self.dice.below(n));
        let played = self.set_up(started).and_then(|()| {
            self.began = self.now();
            let last = schedule.last().map_or(0, |last| last.at).max(self.test.time_limit);
            for fault in program::faults(self.options) {
                self.plan(self.began + fault.when.at.0 / 1_000, Due::Fault(fault.what));
            }
            schedule.into_iter().for_each(|it| self.plan(self.began + it.at, Due::Request(it.client, it.op)));
            self.plan(self.began + last, Due::End);
            while !(self.is_ending && self.clients.are_idle()) {
                self.step()?;
            }
            Ok(self.cluster.check_at_end(self.now())?)
        });
        (0..self.test.nodes).for_each(|node| self.cluster.kill(node));
        played
    }

    fn set_up(&mut self, started: impl FnOnce()) -> Result<(), Early> {
        // The page lists hosts in the order of their first events.
        self.at_every_node("starts");
        for client in 0..self.test.concurrency {
            let text = format!("talks to {}", Address::Node(self.test.node_of(client)));
            self.network.event(self.now(), Address::Client(client), &text);
        }
        (0..self.test.nodes).try_for_each(|node| self.start(node))?;
        started();
        self.plan(0, Due::Check);
        while !self.cluster.is_set_up() {
            self.step()?;
        }
        Ok(())
    }

    fn plan(&mut self, at: u64, due: Due) {
        self.planned += 1;
        self.agenda.insert((at, self.planned), due);
    }

    /// Takes one line from the nodes, waiting for it until something else is due. Then does all that is due.
    fn step(&mut self) -> Result<(), Early> {
        let next = self.agenda.first_key_value().map_or(0, |((at, _), _)| *at);
        if let Some((node, output)) = self.cluster.listen(Duration::from_micros(next.saturating_sub(self.now())))? {
            self.hear(node, &output)?;
        }
        let now = self.now();
        while let Some(due) = self.agenda.first_entry().filter(|first| first.key().0 <= now) {
            let due = due.remove();
            self.carry_out(due)?;
        }
        Ok(())
    }

    fn hear(&mut self, node: u32, output: &Output) -> Result<(), Stopped> {
        match output {
            Output::Message(line) => match Message::parse(line, self.test) {
                Ok(None) => {}
                Ok(Some(Message { dest: to @ Address::Service(_), .. })) if !self.services.contains_key(&to) => {
                    return Err(self.cluster.stop(node, format!("wrote to {to}, which this level does not offer")));
                }
                Ok(Some(message)) => {
                    self.cluster.note_sent(node, &message);
                    match self.repeats.sent(self.test, self.now() - self.congested_for, node, &message) {
                        Some(flood) => return Err(self.cluster.stop(node, flood.en)),
                        None => self.send(Address::Node(node), message),
                    }
                }
                Err(why) => return Err(self.cluster.stop(node, format!("wrote a line that is no message: {why}"))),
            },
            Output::Error(line) => self.network.error_line(self.now(), Address::Node(node), &node::text(line)),
            Output::Closed => {}
        }
        if self.network.is_flooded() {
            return Err(self.cluster.stop(node, "floods the network: too many messages are in flight"));
        }
        Ok(())
    }

    fn send(&mut self, from: Address, message: Message) {
        for (at, packet) in self.network.send(self.now(), from, message, &mut self.dice) {
            self.plan(at, Due::Arrival(packet));
        }
    }

    fn send_set_up(&mut self, request: Option<Message>) {
        request.into_iter().for_each(|request| self.send(request.src, request));
    }

    fn carry_out(&mut self, due: Due) -> Result<(), Early> {
        match due {
            Due::Arrival(packet) => self.deliver(packet)?,
            Due::Request(client, op) => {
                self.clients.assign(self.now() - self.began, client, op).into_iter().for_each(|it| self.begin(it));
            }
            Due::Timeout(record) => {
                self.clients.time_out(record).into_iter().for_each(|(client, step)| self.take_step(client, step));
            }
            Due::Fault(fault) => self.inject(&fault)?,
            Due::Check => {
                // So a run that is interrupted leaves a recording, too.
                self.network.recording.flush();
                let now = self.now();
                if self.cluster.is_congested() {
                    self.congested_for += now - self.checked;
                }
                self.checked = now;
                self.cluster.check(now)?;
                self.plan(self.now() + CHECK_EVERY, Due::Check);
            }
            Due::End => self.is_ending = true,
        }
        Ok(())
    }

    fn deliver(&mut self, packet: Packet) -> Result<(), Stopped> {
        let is_down = matches!(packet.message.dest, Address::Node(node) if self.cluster.is_down(node));
        let Some((from, message)) = self.network.deliver(self.now(), packet, is_down) else { return Ok(()) };
        match (from, message.dest) {
            (_, Address::Node(node)) => {
                self.repeats.received(&message);
                self.cluster.send(self.now(), node, &message, self.planned);
            }
            (Address::Node(node), Address::Client(client)) if client == self.test.set_up_client() => {
                let request = self.cluster.set_up_answered(self.now(), node, &message.body)?;
                self.send_set_up(request);
            }
            (_, Address::Client(client)) => {
                self.clients.receive(client, &message.body).into_iter().for_each(|step| self.take_step(client, step));
            }
            // Services that answered each other would never stop.
            (Address::Service(_), Address::Service(_)) => {}
            (_, service) => {
                let answer = self.services.get_mut(&service).map(|it| it.handle(&message, &mut |n| self.dice.below(n)));
                answer.into_iter().for_each(|answer| self.send(service, answer));
            }
        }
        Ok(())
    }

    fn begin(&mut self, client: u32) {
        let now = self.now();
        if let Some((record, step)) = self.clients.begin(now - self.began, client) {
            self.plan(now + self.test.timeout(&self.clients.records[record].op), Due::Timeout(record));
            let op = serde_json::json!(self.clients.records[record].op);
            self.network.event(now, Address::Client(client), &format!("begins operation {record}: {op}"));
            self.take_step(client, step);
        }
    }

    fn take_step(&mut self, client: u32, step: Step) {
        match step {
            Step::Send(request) => self.send(Address::Client(client), request),
            Step::Done(outcome) => {
                let now = self.now();
                if let Some(told) = self.clients.complete(now - self.began, client, outcome) {
                    self.network.event(now, Address::Client(client), &told);
                }
                self.begin(client);
            }
        }
    }

    fn start(&mut self, node: u32) -> Result<(), Early> {
        let request = self.cluster.start(node).map_err(Early::Unstartable)?;
        self.send_set_up(request);
        Ok(())
    }

    /// A log has only logical time, so an event of the whole network needs a place among each node's own.
    fn at_every_node(&mut self, text: &str) {
        (0..self.test.nodes).for_each(|node| self.network.event(self.now(), Address::Node(node), text));
    }

    fn inject(&mut self, fault: &Intervention<Tree>) -> Result<(), Early> {
        let now = self.now();
        let number = |target: &Target| if let Target::Node(node) = target { Some(u32::from(node.0)) } else { None };
        match fault {
            Intervention::Partition(groups) => {
                let side = |node| groups.iter().position(|group| group.iter().any(|it| number(it) == Some(node)));
                self.network.sides = (0..self.test.nodes).map(|node| side(node).unwrap_or(groups.len())).collect();
                self.at_every_node(&format!("partition: {}", self.network.partition()));
            }
            Intervention::Cut(Target::Node(from), Target::Node(to)) => {
                let [from, to] = [from, to].map(|node| Address::Node(node.0.into()));
                self.network.cuts.insert((from, to));
                self.network.event(now, to, &format!("partition: does not hear {from}"));
            }
            Intervention::Heal => {
                self.network.sides.clear();
                self.network.cuts.clear();
                self.at_every_node("the partition ends");
            }
            Intervention::Restart(Target::Node(node)) if self.cluster.is_down(node.0.into()) => {
                self.network.event(now, Address::Node(node.0.into()), "starts again");
                self.start(node.0.into())?;
            }
            Intervention::Crash(Target::Node(node), _) => {
                self.cluster.kill(node.0.into());
                self.network.event(now, Address::Node(node.0.into()), "is killed");
            }
            Intervention::Pause(Target::Node(node)) | Intervention::Resume(Target::Node(node)) => {
                let is_paused = matches!(fault, Intervention::Pause(_));
                self.cluster.pause(node.0.into(), is_paused);
                self.network.event(now, Address::Node(node.0.into()), if is_paused { "is paused" } else { "goes on" });
            }
            // A nemesis plans nothing else.
            _ => {}
        }
        Ok(())
    }
}
