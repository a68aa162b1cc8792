//! The nodes of a real run: starts, sets up, stops and watches their processes.

use super::executable;
use super::node::{self, Node, Output, Stop};
use super::setup::Setup;
use crate::test::outcome::Stopped;
use crate::test::stderr::StandardErrors;
use netsplit_program::Silence;
use netsplit_run::program::maelstrom::{Address, Body, Client, Message, Op, Outcome, Step, Test};
use std::fmt::Display;
use std::io;
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::time::{Duration, Instant};

/// So many lines may wait for the test. Then the pipes fill, and the nodes wait.
const WAITING_LINES: usize = 64;
/// The nodes are congested if more messages than this wait for room in their pipes.
const MOST_WAITING_MESSAGES: usize = 5_000;
/// How long the last output of a node that has stopped may take.
const LAST_WORDS: Duration = Duration::from_secs(2);
/// How long a silent node has at the end to read its last messages.
const LAST_READ: Duration = Duration::from_secs(1);

/// An output, with the number of the process that wrote it.
type Heard = (usize, Output);

/// All nodes. Times are in microseconds.
pub struct Cluster<'a> {
    how: &'a Setup,
    test: &'a Test,
    /// By number; nothing for a node that is down.
    members: Vec<Option<Member>>,
    /// For each process that was ever started, its node. A restart makes another process.
    started: Vec<u32>,
    outputs: (SyncSender<Heard>, Receiver<Heard>),
    /// What the nodes have logged, in all their lives.
    pub errors: StandardErrors,
    /// The node that could not go on.
    pub stopped: Option<u32>,
    /// The nodes whose standard output has ended within a line, at the end of the test.
    pub unfinished_lines: Vec<u32>,
}

struct Member {
    process: usize,
    node: Node,
    is_paused: bool,
    /// The client that sets it up, and the requests that it has yet to answer.
    set_up: (Client, &'static [Op]),
    /// Since when the checks have seen it run without answering the first of these.
    asked: Option<u64>,
    /// The requests of clients that wait for the end of its set-up.
    held: Vec<String>,
    /// Whether it has sent something since it was asked, and the latest such message that looks like the answer.
    has_sent: bool,
    misaddressed: Option<Message>,
}

impl Member {
    /// Why it has not answered a request of its set-up, if that shows. This may end its process.
    fn cause_of_silence(&mut self) -> Option<Silence> {
        if let Some(answer) = self.misaddressed.take() {
            Some(Silence::Misaddressed(answer))
        } else if self.node.has_unfinished_line() {
            Some(Silence::UnfinishedLine)
        } else if self.node.leaves_input_unread() {
            Some(Silence::UnreadInput)
        } else if !self.node.has_written_line() {
            Some(Silence::Unflushed)
        } else {
            (!self.has_sent).then_some(Silence::Unhandled)
        }
    }

    /// The request of its set-up that it has left unanswered for too long.
    fn overdue(&mut self, test: &Test, now: u64) -> Option<&'static Op> {
        let op = self.set_up.1.first()?;
        if self.is_paused {
            self.asked = None;
        }
        (now - *self.asked.get_or_insert(now) > test.timeout(op)).then_some(op)
    }
}

impl<'a> Cluster<'a> {
    /// All nodes are down at first.
    pub fn new(how: &'a Setup, test: &'a Test) -> Self {
        let members = (0..test.nodes).map(|_| None).collect();
        let (outputs, errors) = (sync_channel(WAITING_LINES), StandardErrors::new(test));
        Cluster {
            how,
            test,
            members,
            started: Vec::new(),
            outputs,
            errors,
            stopped: None,
            unfinished_lines: Vec::new(),
        }
    }

    fn member(&mut self, node: u32) -> Option<&mut Member> {
        self.members.get_mut(node as usize)?.as_mut()
    }

    /// Whether a node has no process.
    pub fn is_down(&self, node: u32) -> bool {
        self.members.get(node as usize).is_none_or(Option::is_none)
    }

    /// Starts a node's process, and returns the first request of its set-up.
    pub fn start(&mut self, node: u32) -> io::Result<Option<Message>> {
        let process = self.started.len();
        self.started.push(node);
        let running = Node::start(executable::command(self.how, node)?, process, &self.outputs.0)?;
        let set_up = (Client::new(self.test.set_up_client(), node), self.test.set_up());
        self.members[node as usize] = Some(Member {
            process,
            node: running,
            is_paused: false,
            set_up,
            asked: None,
            held: Vec::new(),
            has_sent: false,
            misaddressed: None,
        });
        Ok(self.next_of_set_up(node))
    }

    fn next_of_set_up(&mut self, node: u32) -> Option<Message> {
        let test = self.test;
        let Member { set_up: (client, left), has_sent, misaddressed, .. } = self.member(node)?;
        (*has_sent, *misaddressed) = (false, None);
        match client.start(test, left.first()?.clone()) {
            Step::Send(request) => Some(request),
            Step::Done(_) => None,
        }
    }

    /// Notes a message of a node that has yet to answer its set-up. If it is that answer, the next request forgets it.
    pub fn note_sent(&mut self, node: u32, message: &Message) {
        let Some(member) = self.member(node) else { return };
        let Some(op) = member.set_up.1.first() else { return };
        member.has_sent = true;
        if message.body.kind().is_some_and(|kind| kind.strip_suffix("_ok") == Some(op.name())) {
            member.misaddressed = Some(message.clone());
        }
    }

    /// Takes a node's answer to its set-up, and returns the next request.
    pub fn set_up_answered(&mut self, now: u64, node: u32, body: &Body) -> Result<Option<Message>, Stopped> {
        let test = self.test;
        let Some(Member { set_up: (client, left), asked, held, node: running, .. }) = self.member(node) else {
            return Ok(None);
        };
        let Some((op, rest)) = left.split_first() else { return Ok(None) };
        match client.receive(test, body) {
            None => Ok(None),
            Some(Step::Send(request)) => Ok(Some(request)),
            Some(Step::Done(Outcome::Ok(_))) => {
                (*left, *asked) = (rest, None);
                if rest.is_empty() {
                    held.drain(..).for_each(|line| running.send(Duration::from_micros(now), line));
                }
                Ok(self.next_of_set_up(node))
            }
            Some(Step::Done(outcome)) => {
                Err(self.stop(node, format!("did not accept {}: {}", op.name(), outcome.describe(op).en)))
            }
        }
    }

    /// Whether all nodes that run have answered the requests of their set-up.
    pub fn is_set_up(&self) -> bool {
        self.members.iter().flatten().all(|member| member.set_up.1.is_empty())
    }

    /// Whether messages come far faster than this machine works them off. Those for a paused node do not count.
    pub fn is_congested(&self) -> bool {
        let running = self.members.iter().flatten().filter(|member| !member.is_paused);
        running.map(|member| member.node.waiting_messages()).sum::<usize>() > MOST_WAITING_MESSAGES
    }

    /// Ends a node's process.
    pub fn kill(&mut self, node: u32) {
        self.members[node as usize] = None;
    }

    /// Freezes a node's process, or lets it go on.
    pub fn pause(&mut self, node: u32, is_paused: bool) {
        if let Some(member) = self.member(node) {
            member.is_paused = is_paused;
            member.node.pause(is_paused);
        }
    }

    /// Writes a message to a node's standard input. Other nodes and services are heard at once, because a node may need
    /// them to answer `init`.
    pub fn send(&mut self, now: u64, node: u32, message: &Message, id: u64) {
        let is_request = matches!(message.src, Address::Client(client) if client != self.test.set_up_client());
        match self.member(node) {
            Some(member) if is_request && !member.set_up.1.is_empty() => member.held.push(message.line(id)),
            Some(member) => member.node.send(Duration::from_micros(now), message.line(id)),
            None => {}
        }
    }

    /// The next output of any process, as soon as there is one.
    pub fn listen(&mut self, patience: Duration) -> Result<Option<(u32, Output)>, Stopped> {
        let Ok((process, output)) = self.outputs.1.recv_timeout(patience) else { return Ok(None) };
        let node = self.keep_error(process, &output);
        // What a process wrote before it was killed is lost with it.
        let Some(member) = self.member(node).filter(|member| member.process == process) else { return Ok(None) };
        match member.node.wrote(&output) {
            Ok(()) => Ok(Some((node, output))),
            Err(stop) => Err(self.stop(node, stop)),
        }
    }

    /// Keeps a line of standard error, and returns the node of the process.
    fn keep_error(&mut self, process: usize, output: &Output) -> u32 {
        let node = self.started[process];
        if let Output::Error(line) = output {
            self.errors.add(node as usize, &node::text(line));
        }
        node
    }

    /// Whether all nodes that should run, read and answer their set-up do so.
    pub fn check(&mut self, now: u64) -> Result<(), Stopped> {
        let test = self.test;
        for node in 0..test.nodes {
            let checked =
                self.member(node).map(|member| member.node.check(Duration::from_micros(now), member.is_paused));
            if let Some(Err(stop)) = checked {
                return Err(self.stop(node, stop));
            }
            if let Some(op) = self.member(node).and_then(|member| member.overdue(test, now)) {
                let seconds = test.timeout(op) as f64 / 1e6;
                let mut why = format!("did not answer {} within {seconds} s", op.name());
                if let Some(cause) = self.member(node).and_then(Member::cause_of_silence) {
                    why += &format!(". {} {}", Address::Node(node), cause.clause().en);
                    if cause == Silence::UnreadInput && *op == Op::Init {
                        why += ". On a busy machine it may only be slow to start: raise --init-timeout";
                    }
                }
                return Err(self.stop(node, why));
            }
        }
        Ok(())
    }

    /// The last check of a test. A node may leave requests unanswered, but one that has stopped reading them hangs.
    pub fn check_at_end(&mut self, now: u64) -> Result<(), Stopped> {
        self.check(now)?;
        for node in 0..self.test.nodes {
            if self.member(node).is_some_and(|member| member.node.has_unfinished_line()) {
                self.unfinished_lines.push(node);
            }
        }
        let silence = |member: &Member| member.node.long_silence(Duration::from_micros(now));
        let members = (0..).zip(&self.members);
        let silent: Vec<(u32, _)> = members.filter_map(|(node, it)| Some((node, silence(it.as_ref()?)?))).collect();
        if !silent.is_empty() {
            std::thread::sleep(LAST_READ);
        }
        for (node, silence) in silent {
            if self.member(node).is_some_and(|member| member.node.leaves_input_unread()) {
                return Err(self.stop(node, Stop::Hangs(silence)));
            }
        }
        Ok(())
    }

    /// Ends a node that cannot go on, and with it the test. `why` follows the node's name in a sentence.
    pub fn stop(&mut self, node: u32, why: impl Display) -> Stopped {
        self.stopped = Some(node);
        let reason = format!("{} {why}", Address::Node(node));
        let member = self.members.get_mut(node as usize).and_then(Option::take);
        self.members.fill_with(|| None);
        let Some(Member { process, node: mut stopped, .. }) = member else {
            return Stopped { reason, stderr: Vec::new() };
        };
        stopped.end();
        let since = Instant::now();
        while let Some(left) = LAST_WORDS.checked_sub(since.elapsed()).filter(|_| !stopped.is_drained()) {
            if let Some((_, output)) = self.outputs.1.recv_timeout(left).ok().filter(|(from, _)| *from == process) {
                self.keep_error(process, &output);
                let _has_stopped_already = stopped.wrote(&output);
            }
        }
        Stopped { reason, stderr: stopped.last_errors() }
    }
}
