//! Makes up the drawings of the kinds that ask about a space-time diagram.

use crate::practice::draw::Draw;
use crate::practice::drawn::Drawn;
use netsplit_analysis::drawing::ArrowEnd;
use netsplit_run::drawing::Position;
use netsplit_run::file;
use netsplit_sim::NodeId;

/// A drawing with more steps does not fit the page.
const MOST_STEPS: u32 = 8;
/// The names of events. `I` would be read as a word or as 1.
const NAMES: &str = "ABCDEFGHJKLM";

/// What a person draws: events and messages, without any numbers.
#[derive(Clone, Debug)]
pub(super) struct Sketch {
    pub nodes: u16,
    /// Each comes after its causes.
    pub events: Vec<(Position, Action)>,
    /// In the order of sending.
    pub messages: Vec<Message>,
}

/// What happens in an event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Action {
    Local,
    Send(NodeId),
    Broadcast(char),
    Transfer(NodeId, u64),
    Snapshot,
    /// The message with this index arrives.
    Receive(usize),
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Message {
    pub from: Position,
    pub to: NodeId,
    /// The step at which it arrives, once it has.
    pub arrives: Option<u32>,
}

/// Where the page writes what a message carries.
struct Label {
    /// Its middle in hundredths of a step, and of the gap between two lines.
    along: u32,
    across: u32,
    /// In pixels, with all that a solution adds.
    width: u32,
}

impl Label {
    /// Whether they overlap where time runs to the right, or on a phone, where it runs down.
    fn covers(&self, other: &Label) -> bool {
        const HEIGHT: u32 = 21;
        let (along, across) = (self.along.abs_diff(other.along), self.across.abs_diff(other.across));
        let width = u32::midpoint(self.width, other.width);
        // The pixels of a step and of a gap.
        let is_within = |[step, gap]: [u32; 2], [x, y]: [u32; 2]| along * step < 100 * x && across * gap < 100 * y;
        is_within([96, 150], [width, HEIGHT]) || is_within([48, 126], [HEIGHT, width])
    }
}

impl Sketch {
    pub fn new(nodes: u16) -> Sketch {
        Sketch { nodes, events: Vec::new(), messages: Vec::new() }
    }

    /// Local events and messages, all of which arrive.
    pub fn of_clocks(draw: &mut Draw, nodes: u16, events: usize) -> Option<Sketch> {
        let mut sketch = Sketch::new(nodes);
        while sketch.events.len() < events {
            let (waiting, room) = (sketch.next_in_channels(), events - sketch.events.len());
            let free = room - sketch.messages.iter().filter(|message| message.arrives.is_none()).count();
            // Without pauses, an event's Lamport time would be its step.
            let pause = u32::from(draw.one_in(3));
            let [node, other] = sketch.two_nodes(draw);
            if !waiting.is_empty() && (free == 0 || draw.one_in(2)) {
                sketch.add(node, Action::Receive(waiting[draw.index(waiting.len())]), pause);
            } else {
                sketch.add(node, if free < 2 || draw.one_in(3) { Action::Local } else { Action::Send(other) }, pause);
            }
        }
        let has_all_nodes = (0..nodes).all(|node| sketch.events.iter().any(|(at, _)| at.node.0 == node));
        (has_all_nodes && !sketch.messages.is_empty() && sketch.is_legible()).then_some(sketch)
    }

    /// Two different nodes.
    pub fn two_nodes(&self, draw: &mut Draw) -> [NodeId; 2] {
        let first = draw.index(self.nodes.into()) as u16;
        [first, (first + 1 + draw.index(usize::from(self.nodes) - 1) as u16) % self.nodes].map(NodeId)
    }

    /// Adds an event, `pause` steps later than it could be. An arrival is at its receiver, whatever `node` is.
    pub fn add(&mut self, node: NodeId, action: Action, pause: u32) -> Position {
        let (node, sent) = match action {
            Action::Receive(index) => (self.messages[index].to, self.messages[index].from.step),
            _ => (node, 0),
        };
        let previous = self.events.iter().rfind(|(at, _)| at.node == node).map_or(0, |(at, _)| at.step);
        let at = Position { step: previous.max(sent) + 1 + pause, node };
        self.events.push((at, action));
        match action {
            Action::Local => {}
            Action::Send(to) | Action::Transfer(to, _) => self.messages.push(Message { from: at, to, arrives: None }),
            Action::Broadcast(_) | Action::Snapshot => self.send_to_all(at),
            Action::Receive(index) => self.messages[index].arrives = Some(at.step),
        }
        at
    }

    /// Notes that an event sends a message to every other node.
    pub fn send_to_all(&mut self, from: Position) {
        for to in (0..self.nodes).map(NodeId).filter(|to| *to != from.node) {
            self.messages.push(Message { from, to, arrives: None });
        }
    }

    /// The index of the oldest message in transit on each channel.
    pub fn next_in_channels(&self) -> Vec<usize> {
        let is_next = |index: &usize| {
            self.messages[*index].arrives.is_none() && self.earlier(*index).all(|earlier| earlier.arrives.is_some())
        };
        (0..self.messages.len()).filter(is_next).collect()
    }

    /// The messages that were sent before one on its channel.
    fn earlier(&self, index: usize) -> impl Iterator<Item = &Message> {
        let Message { from, to, .. } = self.messages[index];
        self.messages[..index].iter().filter(move |other| other.from.node == from.node && other.to == to)
    }

    /// A message's label, which stands a little before its receiver's line. Only the first markers may have one.
    fn label(&self, &Message { from, to, arrives }: &Message) -> Option<Label> {
        let (before, width) = match self.events.iter().find(|(at, _)| *at == from)?.1 {
            Action::Receive(_) => return None,
            Action::Snapshot => (62, 58),
            Action::Transfer(..) => (42, 90),
            _ => (42, 20),
        };
        let (arrives, lines, line) = (arrives?, u32::from(from.node.0.abs_diff(to.0)), 100 * u32::from(to.0));
        let across = if from.node < to { line - before } else { line + before };
        Some(Label { along: 100 * arrives - before * (arrives - from.step) / lines, across, width })
    }

    /// Whether it fits the page, no arrow runs through an event on the line that it crosses, and no label covers another.
    pub fn is_legible(&self) -> bool {
        let is_hit = |at: Position| {
            self.messages.iter().any(|Message { from, to, arrives }| {
                from.node.0 + to.0 == 2 * at.node.0 && arrives.is_some_and(|step| from.step + step == 2 * at.step)
            })
        };
        let labels = Vec::from_iter(self.messages.iter().filter_map(|message| self.label(message)));
        let is_covered = |(index, label): (usize, &Label)| labels[..index].iter().any(|other| other.covers(label));
        self.events.iter().all(|(at, _)| at.step <= MOST_STEPS && !is_hit(*at))
            && !labels.iter().enumerate().any(is_covered)
    }

    /// An event's name. Those of clocks have letters in the order of the steps, and a broadcast has its text.
    pub fn name(&self, at: Position) -> Option<char> {
        let action = |at: Position| self.events.iter().find(|(other, _)| *other == at).map(|(_, action)| *action);
        let own = action(at)?;
        let request = if let Action::Receive(index) = own { action(self.messages[index].from)? } else { own };
        match (own, request) {
            (_, Action::Local | Action::Send(_)) => {
                NAMES.chars().nth(self.events.iter().filter(|(other, _)| *other < at).count())
            }
            (Action::Broadcast(text), _) => Some(text),
            (Action::Snapshot, _) => Some('S'),
            _ => None,
        }
    }

    /// Runs a protocol on it, with the numbers hidden. Nothing if that sends other messages than those that are drawn.
    pub fn play(&self, protocol: &str) -> Option<Drawn> {
        let (mut timeline, mut names) = (String::new(), String::new());
        let part = if self.events.iter().any(|(_, action)| *action == Action::Snapshot) { "branch" } else { "process" };
        let last = self.events.iter().map(|(at, _)| at.step).max()?;
        let places = (1..=last).flat_map(|step| (0..self.nodes).map(move |node| Position { step, node: NodeId(node) }));
        for (at, action) in places.filter_map(|place| self.events.iter().find(|(at, _)| *at == place)) {
            let (step, node) = (at.step, at.node.0 + 1);
            let invoke = |op: &str| format!("invoke = 'n{node}', op.{op}");
            let what = match *action {
                Action::Local => invoke("local = {}"),
                Action::Send(to) => invoke(&format!("send.to = 'n{}'", to.0 + 1)),
                Action::Broadcast(text) => invoke(&format!("broadcast.text = '{text}'")),
                Action::Transfer(to, amount) => {
                    invoke(&format!("transfer = {{ to = 'n{}', amount = {amount} }}", to.0 + 1))
                }
                Action::Snapshot => invoke("snapshot = {}"),
                Action::Receive(index) => {
                    let (from, nth) = (self.messages[index].from.node.0 + 1, self.earlier(index).count());
                    format!("deliver = {{ from = 'n{from}', to = 'n{node}', nth = {nth} }}")
                }
            };
            timeline += &format!("{{ at = '{step}0ms', {what} }},\n");
            if let Some(name) = self.name(*at) {
                names += &format!("{{ node = 'n{node}', step = {step}, name = '{name}' }},");
            }
        }
        let file = format!(
            "protocol = '{protocol}'\npicture = 'diagram'\nuntil = '{}0ms'\nnodes.{part} = {}\nnetwork.latency = '10ms'\n\
             config = {{ textbook = true, spontaneous = false }}\ndrawing = {{ exercise = true, names = [{names}] }}\n\
             timeline = [{{ at = '0ms', by-hand = true }},\n{timeline}]",
            last + 1,
            self.nodes
        );
        let drawn = Drawn::of(&file::parse(&file).ok()?)?;
        let is_complete = drawn.drawing.arrows.iter().all(|arrow| arrow.end == ArrowEnd::Arrives);
        (is_complete && drawn.drawing.events.len() == self.events.len()).then_some(drawn)
    }
}

#[cfg(test)]
impl Sketch {
    /// Lamport's definition of happened-before.
    pub(crate) fn precedes(&self, first: Position, second: Position) -> bool {
        let is_later_here = |at: Position| at.node == first.node && at.step >= first.step;
        let leads_there = |message: &Message| {
            let arrival = Position { step: message.arrives.unwrap(), node: message.to };
            is_later_here(message.from) && (arrival == second || self.precedes(arrival, second))
        };
        (first != second && is_later_here(second)) || self.messages.iter().any(leads_there)
    }
}
