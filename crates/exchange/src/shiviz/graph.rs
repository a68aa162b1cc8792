//! Builds ShiViz's happens-before graph from vector clocks.
//!
//! While the graph is built, all clocks share one flat array, at six bytes per entry (the text takes about ten).
//! Afterwards only the edges are kept.

use super::marks::{MOST_MARKS, Mark, Oddity};
use super::{Event, Execution};
use netsplit_sim::trace::Logged;
use netsplit_sim::{EventId, NodeId, Shape, Tag, Time, Trace};
use netsplit_text::{Bilingual, Localise, SharedSort, told};
use std::ops::Range;

/// The events of an execution in the order of the log, with their clocks.
#[derive(Default)]
pub(super) struct Clocked {
    events: Vec<Stamp>,
    hosts: Vec<u16>,
    times: Vec<u32>,
}

#[derive(Clone, Copy)]
struct Stamp {
    host: u32,
    own: u32,
    line: u32,
    /// Where its clock begins.
    clock: usize,
}

impl Clocked {
    /// Adds an event; its entries are in the order of hosts, of which there are no more than [`super::MOST_HOSTS`].
    pub fn push(&mut self, host: u32, own: u32, line: u32, entries: &[(u32, u32)]) {
        self.events.push(Stamp { host, own, line, clock: self.hosts.len() });
        self.hosts.extend(entries.iter().map(|(host, _)| *host as u16));
        self.times.extend(entries.iter().map(|(_, time)| *time));
    }
    fn clock(&self, event: usize) -> impl Iterator<Item = (usize, u32)> {
        let end = self.events.get(event + 1).map_or(self.hosts.len(), |next| next.clock);
        let range: Range<usize> = self.events[event].clock..end;
        self.hosts[range.clone()].iter().map(|host| usize::from(*host)).zip(self.times[range].iter().copied())
    }
}

/// Clocks that do not fit each other. Lines are those where events begin.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}", self.localise().en)]
pub enum Disorder {
    /// A host's first event has not 1.
    Start {
        /// Where.
        line: u32,
        /// The host.
        host: String,
        /// What is there.
        found: u32,
    },
    /// A host's clock does not go up by one.
    Step {
        /// Where.
        line: u32,
        /// The host.
        host: String,
        /// Its entry in the event before.
        before: u32,
        /// Where that is.
        before_line: u32,
        /// Its entry in this one.
        found: u32,
    },
    /// A clock has an entry for a host without events.
    UnknownHost {
        /// Where.
        line: u32,
        /// The name.
        host: String,
    },
    /// A clock knows of more events than there are.
    Beyond {
        /// Where.
        line: u32,
        /// The host.
        host: String,
        /// What is there.
        found: u32,
        /// How many there are.
        events: usize,
    },
    /// Two events know of each other.
    Circle {
        /// One event.
        one: u32,
        /// The other.
        other: u32,
    },
}

impl Localise for Disorder {
    fn localise(&self) -> Bilingual {
        match self {
            Disorder::Start { line, host, found } => told!(
                "line {line}: the first event of host {host:?} has {found} in its clock for that host; it must be 1",
                "第 {line} 行：主机 {host:?} 的第一个事件在自己的时钟中是 {found}；须是 1"
            ),
            Disorder::Step { line, host, before, before_line, found } => told!(
                "line {line}: the clock of host {host:?} goes from {before} (line {before_line}) to {found}; it must go \
                 up by 1",
                "第 {line} 行：主机 {host:?} 的时钟从 {before}（第 {before_line} 行）变为 {found}；每次须加 1"
            ),
            Disorder::UnknownHost { line, host } => told!(
                "line {line}: the clock has an entry for {host:?}, and no event is at a host of that name",
                "第 {line} 行：时钟中有主机 {host:?} 的项，但日志中没有该主机的事件"
            ),
            Disorder::Beyond { line, host, found, events } => told!(
                "line {line}: the clock knows of {found} events at host {host:?}, which has {events}",
                "第 {line} 行：时钟知道主机 {host:?} 的 {found} 个事件，但日志中只有 {events} 个"
            ),
            Disorder::Circle { one, other } => told!(
                "lines {one} and {other}: each event is before the other, by what the clocks of these or others say",
                "第 {one} 行和第 {other} 行：按时钟所示，两个事件互为先后"
            ),
        }
    }
}

/// Happens-before, as edges: indexes are places in the log.
pub(super) struct Graph {
    hosts: Vec<String>,
    /// By event: its host among `hosts`.
    at: Vec<NodeId>,
    /// By event: what it was the first of its host to know of and nothing else it learnt of knew.
    heard: Vec<Vec<u32>>,
    lamport: Vec<u32>,
    marks: Marks,
}

/// What is odd about events, by their places in the log.
type Marks = Vec<(u32, Oddity)>;

fn mark(marks: &mut Marks, event: u32, what: Oddity) {
    if marks.len() < MOST_MARKS {
        marks.push((event, what));
    }
}

/// The graph of an execution. Of what clocks say and the log does not have, as much is drawn as there is.
pub(super) fn build(clocked: &Clocked, names: Vec<String>) -> Result<Graph, Disorder> {
    let mut marks = Marks::new();
    let rows = rows(clocked, &names, &mut marks)?;
    let heard = Edges::new(clocked, &rows, &names, &mut marks).all();
    let before = predecessors(clocked, &rows);
    let lamport = lamport(clocked, &before, &heard)?;
    let (hosts, nodes) = hosts(clocked, names);
    let at = clocked.events.iter().map(|event| nodes[event.host as usize]).collect();
    Ok(Graph { hosts, at, heard, lamport, marks })
}

/// By host: its events in its own order, of which no two have the same number. Where numbers are missing, so are lines.
fn rows(clocked: &Clocked, names: &[String], marks: &mut Marks) -> Result<Vec<Vec<u32>>, Disorder> {
    let mut rows = vec![Vec::new(); names.len()];
    for (place, event) in (0..).zip(&clocked.events) {
        rows[event.host as usize].push(place);
    }
    for (row, host) in rows.iter_mut().zip(names) {
        row.shared_sort_by_key(|place| clocked.events[*place as usize].own);
        let mut before: Option<Stamp> = None;
        for place in row.iter() {
            let event = clocked.events[*place as usize];
            let (line, found, host) = (event.line, event.own, || host.clone());
            let expected = before.map_or(1, |before| before.own + 1);
            match before {
                _ if found == expected => {}
                _ if found > expected => {
                    mark(marks, *place, Oddity::Gap { host: host(), from: expected, to: found - 1 });
                }
                None => return Err(Disorder::Start { line, host: host(), found }),
                Some(Stamp { own, line: before_line, .. }) => {
                    return Err(Disorder::Step { line, host: host(), before: own, before_line, found });
                }
            }
            before = Some(event);
        }
    }
    Ok(rows)
}

/// Finds the edges between hosts.
struct Edges<'a> {
    clocked: &'a Clocked,
    rows: &'a [Vec<u32>],
    names: &'a [String],
    marks: &'a mut Marks,
    /// By host: how much of it the one at hand knows.
    known: Vec<u32>,
    /// The hosts it knows of.
    touched: Vec<usize>,
    /// By host: the event that may be a direct cause, or 0.
    fresh: Vec<u32>,
    /// By host: whether it was said that it has no events.
    strange: Vec<bool>,
}

impl<'a> Edges<'a> {
    fn new(clocked: &'a Clocked, rows: &'a [Vec<u32>], names: &'a [String], marks: &'a mut Marks) -> Self {
        let none = || vec![0; names.len()];
        let strange = vec![false; names.len()];
        Edges { clocked, rows, names, marks, known: none(), touched: Vec::new(), fresh: none(), strange }
    }

    fn all(mut self) -> Vec<Vec<u32>> {
        let mut heard = vec![Vec::new(); self.clocked.events.len()];
        let rows = self.rows;
        for row in rows {
            let mut before = None;
            for event in row.iter().copied() {
                if let Some(oddity) = before.and_then(|before| self.forgot(before, event)) {
                    mark(self.marks, event, oddity);
                }
                before = Some(event);
                let learnt = self.learnt(event);
                heard[event as usize] = self.reduced(&learnt);
            }
            for host in self.touched.drain(..) {
                self.known[host] = 0;
            }
        }
        heard
    }

    /// What the clock of an event at the same host knew, and this one does not.
    fn forgot(&self, before: u32, event: u32) -> Option<Oddity> {
        let mut now = self.clocked.clock(event as usize).peekable();
        self.clocked.clock(before as usize).find_map(|(host, knew)| {
            while now.next_if(|(other, _)| *other < host).is_some() {}
            let found = now.peek().filter(|(other, _)| *other == host).map_or(0, |(_, time)| *time);
            (found < knew).then(|| Oddity::Forgot { host: self.names[host].clone(), before: knew, found })
        })
    }

    /// The latest event of each other host of which this event is the first of its own to know.
    fn learnt(&mut self, event: u32) -> Vec<u32> {
        let (clocked, at) = (self.clocked, self.clocked.events[event as usize].host as usize);
        let mut learnt = Vec::new();
        for (other, time) in clocked.clock(event as usize).filter(|(other, _)| *other != at) {
            let known = self.known[other];
            if time <= known {
                continue;
            }
            if known == 0 {
                self.touched.push(other);
            }
            self.known[other] = time;
            let latest = self.latest(event, other, time);
            learnt.extend(latest.filter(|latest| clocked.events[*latest as usize].own > known));
        }
        learnt
    }

    /// The latest event that a host has in the log, up to one that a clock knows of.
    fn latest(&mut self, event: u32, host: usize, found: u32) -> Option<u32> {
        let (row, own) = (&self.rows[host], |place: &u32| self.clocked.events[*place as usize].own);
        let name = || self.names[host].clone();
        match row.last().map(own) {
            None if std::mem::replace(&mut self.strange[host], true) => {}
            None => mark(self.marks, event, Oddity::Stranger { host: name(), found }),
            Some(events) if events < found => mark(self.marks, event, Oddity::Beyond { host: name(), found, events }),
            Some(_) => {}
        }
        row.partition_point(|place| own(place) <= found).checked_sub(1).map(|latest| row[latest])
    }

    /// Without what another of them knew.
    fn reduced(&mut self, learnt: &[u32]) -> Vec<u32> {
        if learnt.len() < 2 {
            return learnt.to_vec();
        }
        let stamps = || learnt.iter().map(|event| self.clocked.events[*event as usize]);
        for Stamp { host, own, .. } in stamps() {
            self.fresh[host as usize] = own;
        }
        for event in learnt.iter().map(|event| *event as usize) {
            let host = self.clocked.events[event].host as usize;
            for (other, time) in self.clocked.clock(event).filter(|(other, _)| *other != host) {
                if self.fresh[other] <= time {
                    self.fresh[other] = 0;
                }
            }
        }
        let fresh = &mut self.fresh;
        let hosts = learnt.iter().map(|event| (*event, self.clocked.events[*event as usize].host as usize));
        hosts.filter(|(_, host)| std::mem::take(&mut fresh[*host]) > 0).map(|(event, _)| event).collect()
    }
}

/// By event: the one before it at its host.
fn predecessors(clocked: &Clocked, rows: &[Vec<u32>]) -> Vec<Option<u32>> {
    let mut before = vec![None; clocked.events.len()];
    for pair in rows.iter().flat_map(|row| row.windows(2)) {
        before[pair[1] as usize] = Some(pair[0]);
    }
    before
}

/// The Lamport time of each event; there is none if events go round in a circle.
fn lamport(clocked: &Clocked, before: &[Option<u32>], heard: &[Vec<u32>]) -> Result<Vec<u32>, Disorder> {
    let causes = |event: usize| before[event].iter().chain(&heard[event]).copied();
    let mut effects: Vec<(u32, u32)> =
        (0..heard.len() as u32).flat_map(|event| causes(event as usize).map(move |cause| (cause, event))).collect();
    effects.sort_unstable();
    let mut waiting: Vec<u32> = (0..heard.len()).map(|event| causes(event).count() as u32).collect();
    let mut lamport = vec![1; heard.len()];
    let mut ready: Vec<u32> = (0..).zip(&waiting).filter(|(_, waits)| **waits == 0).map(|(event, _)| event).collect();
    let mut done = 0;
    while let Some(event) = ready.pop() {
        done += 1;
        let first = effects.partition_point(|(cause, _)| *cause < event);
        for (_, effect) in effects[first..].iter().take_while(|(cause, _)| *cause == event) {
            let effect = *effect as usize;
            lamport[effect] = lamport[effect].max(lamport[event as usize] + 1);
            waiting[effect] -= 1;
            if waiting[effect] == 0 {
                ready.push(effect as u32);
            }
        }
    }
    if done == heard.len() { Ok(lamport) } else { Err(circle(clocked, &waiting, causes)) }
}

/// Two events of a circle: who goes back from cause to cause among those still waiting must come round.
fn circle<I: Iterator<Item = u32>>(clocked: &Clocked, waiting: &[u32], causes: impl Fn(usize) -> I) -> Disorder {
    let back = |event: usize| causes(event).map(|cause| cause as usize).find(|cause| waiting[*cause] > 0);
    let mut at = waiting.iter().position(|waits| *waits > 0).unwrap_or(0);
    for _ in waiting {
        at = back(at).unwrap_or(at);
    }
    let (one, other) = (clocked.events[at].line, back(at).map_or(0, |other| clocked.events[other].line));
    Disorder::Circle { one: one.min(other), other: one.max(other) }
}

/// The hosts that have events, in the order of their first ones, and by number the node that each becomes.
fn hosts(clocked: &Clocked, mut names: Vec<String>) -> (Vec<String>, Vec<NodeId>) {
    const NONE: NodeId = NodeId(u16::MAX);
    let mut nodes = vec![NONE; names.len()];
    let mut hosts = Vec::new();
    for host in clocked.events.iter().map(|event| event.host as usize) {
        if nodes[host] == NONE {
            nodes[host] = NodeId(hosts.len() as u16);
            hosts.push(std::mem::take(&mut names[host]));
        }
    }
    (hosts, nodes)
}

impl Graph {
    /// The execution, its events in causal order.
    pub fn execution(self, name: String, fields: Vec<String>, events: Vec<Event>) -> Execution {
        let Graph { hosts, at, heard, lamport, marks } = self;
        let mut order: Vec<u32> = (0..events.len() as u32).collect();
        order.shared_sort_by_key(|event| lamport[*event as usize]);
        let mut numbers = vec![EventId::NONE; events.len()];
        for (number, place) in (0..).zip(&order) {
            numbers[*place as usize] = EventId(number);
        }
        let logged = |place: &u32| {
            let place = *place as usize;
            let mut heard: Vec<EventId> = heard[place].iter().map(|cause| numbers[*cause as usize]).collect();
            heard.sort_unstable();
            Logged { node: at[place], at: Time(u64::from(lamport[place]) * 1_000_000), heard }
        };
        let logged: Vec<Logged> = order.iter().map(logged).collect();
        let tag = Tag { name: "message", shape: Shape::Request };
        let trace = Trace::of_log(&logged, tag).expect("in the order of Lamport times, causes come first");
        let mut events: Vec<Option<Event>> = events.into_iter().map(Some).collect();
        let marked = |(place, what): (u32, Oddity)| {
            let (event, place) = (numbers[place as usize], place as usize);
            Mark { event, line: events[place].as_ref().map_or(0, |event| event.line), what }
        };
        let mut marks: Vec<Mark> = marks.into_iter().map(marked).collect();
        marks.shared_sort_by_key(|mark| mark.event);
        let forgot = |mark: &&Mark| matches!(mark.what, Oddity::Forgot { .. });
        let mut forgetful: Vec<u32> = marks.iter().filter(forgot).map(|mark| mark.line).collect();
        forgetful.sort_unstable();
        let moved = |place: &u32| Some(Event { host: at[*place as usize], ..events[*place as usize].take()? });
        let events = order.iter().filter_map(moved).collect();
        Execution { name, hosts, fields, events, trace, forgetful, marks }
    }
}
