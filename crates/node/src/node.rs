//! The node, and its events.

use crate::error::{Cause, Error};
use crate::input::{Input, Received};
use crate::message::{self, Header, Object};
use crate::timers::{TimerId, Timers};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::cell::Cell;
use std::collections::VecDeque;
use std::hash::{BuildHasher, RandomState};
use std::time::Duration;

/// What [`Node::next_event`] returns. `B` is your type for the bodies of messages, and `T` your type for timers.
#[derive(Debug)]
#[non_exhaustive]
pub enum Event<B, T = ()> {
    /// A message from a client, a node or a service.
    Message(B, Header),
    /// A message of [`Node::send_bytes`].
    Bytes(Vec<u8>, Header),
    /// A timer of [`Node::set_timer`] has expired.
    Timer(T),
}

/// A process's connection to the cluster. Its timers carry values of type `T`.
///
/// A node without timers must name the type: `let mut node: Node = Node::start()?`.
///
/// # Panics
/// The methods that send panic if a body is neither a JSON object nor `()`. Like `println!`, they also panic if
/// standard output is closed.
pub struct Node<T = ()> {
    id: String,
    ids: Vec<String>,
    input: Input,
    before_init: VecDeque<Vec<u8>>,
    timers: Timers<T>,
    last_msg_id: Cell<Option<u64>>,
    last_shown: Cell<String>,
}

impl<T> Node<T> {
    /// Waits for `init`, and answers it. Messages that arrive earlier become the first events. Call it only once.
    ///
    /// # Errors
    /// The input fails, ends before `init`, or has a line that is no message.
    pub fn start() -> Result<Node<T>, Error> {
        Node::start_with(Input::open())
    }

    fn start_with(mut input: Input) -> Result<Node<T>, Error> {
        let mut before_init = VecDeque::new();
        while let Received::Line(line) = input.receive(None).map_err(Error::io)? {
            let unreadable = |reason| Error::unreadable(&line, reason);
            let (header, body) = message::parse(&line).map_err(unreadable)?;
            if header.kind != "init" {
                before_init.push_back(line);
                continue;
            }
            let node = Node {
                id: message::field(&body, "node_id").map_err(unreadable)?,
                ids: message::field(&body, "node_ids").map_err(unreadable)?,
                input,
                before_init,
                timers: Timers::new(),
                last_msg_id: Cell::default(),
                last_shown: Cell::default(),
            };
            node.reply(&header, ());
            return Ok(node);
        }
        Err(Error(Cause::NoInit))
    }

    /// This node's name, such as `n0`.
    pub fn id(&self) -> &str {
        &self.id
    }

    /// The names of all nodes, including this one. Every node has them in the same order.
    pub fn ids(&self) -> &[String] {
        &self.ids
    }

    /// The names of the other nodes.
    pub fn peers(&self) -> impl Iterator<Item = &str> {
        self.ids.iter().map(String::as_str).filter(|id| *id != self.id)
    }

    /// Waits for a message or a timer. Returns `None` when the input has ended.
    ///
    /// Messages and expired timers take turns, so neither can starve the other. `B` is usually an enum with
    /// `#[serde(tag = "type")]`. `serde_json::Value` takes any body.
    ///
    /// # Errors
    /// The input fails, or a message does not fit `B`. The next call goes on after that message.
    pub fn next_event<B: DeserializeOwned>(&mut self) -> Result<Option<Event<B, T>>, Error> {
        loop {
            if let Some(value) = self.timers.pop_expired() {
                return Ok(Some(Event::Timer(value)));
            }
            let received = match self.before_init.pop_front() {
                Some(line) => Received::Line(line),
                None => self.input.receive(self.timers.time_to_next()).map_err(Error::io)?,
            };
            match received {
                Received::Line(line) => {
                    self.timers.expire();
                    return event_of(&line).map(Some).map_err(|reason| Error::unreadable(&line, reason));
                }
                Received::Timeout => self.timers.expire(),
                Received::End => return Ok(None),
            }
        }
    }

    /// Sends a message, which may get lost.
    #[track_caller]
    pub fn send(&self, dest: &str, body: impl Serialize) {
        self.write(dest, &message::to_object(body));
    }

    /// Sends bytes, such as a library's encoded message. They arrive as [`Event::Bytes`].
    ///
    /// Stories print the message as `kind(label)`, such as `vote(term 3)`. Hunts aim their faults at each kind, so give
    /// each type of message its own, and put what varies into the label.
    ///
    /// The body has exactly the fields `type`, `label` and `bytes`, all of them strings. Give no other body that form.
    pub fn send_bytes(&self, dest: &str, kind: &str, label: &str, bytes: &[u8]) {
        self.write(dest, &message::bytes_body(kind, label, bytes));
    }

    /// Sends a message with a fresh `msg_id`, and returns that. The answer is an [`Event::Message`] that has it as
    /// [`Header::in_reply_to`]. No answer may come, so set a timer.
    #[track_caller]
    pub fn request(&self, dest: &str, body: impl Serialize) -> u64 {
        // The first is random, so that a late answer from before a restart fits no request. 48 bits are exact in any JSON.
        let id = self.last_msg_id.get().map_or_else(|| RandomState::new().hash_one(()) >> 16, |last| last + 1);
        self.last_msg_id.set(Some(id));
        let mut body = message::to_object(body);
        body.insert("msg_id".into(), id.into());
        self.write(dest, &body);
        id
    }

    /// Answers a message. The answer's type is the message's with `_ok`, unless the body has one.
    ///
    /// `()` is an empty body. `json!({ "type": "error", "code": 11 })` refuses a request.
    #[track_caller]
    pub fn reply(&self, request: &Header, body: impl Serialize) {
        self.write(&request.src, &message::reply_body(request, message::to_object(body)));
    }

    /// Delivers `value` once as an [`Event::Timer`], after `delay`. The simulation rounds waits up to milliseconds.
    pub fn set_timer(&mut self, delay: Duration, value: T) -> TimerId {
        self.timers.set(delay, value)
    }

    /// Cancels a timer, unless its event has been delivered.
    pub fn cancel_timer(&mut self, timer: TimerId) {
        self.timers.cancel(timer);
    }

    /// Shows the fields of a struct or map as this node's state, for the page, stories and invariants.
    /// It prints only if the state has changed, so you can call it after every event.
    ///
    /// # Panics
    /// The state cannot be written as JSON.
    #[track_caller]
    pub fn show(&self, state: impl Serialize) {
        let line = format!("netsplit:state {}\n", message::to_json(state));
        if line != self.last_shown.take() {
            eprint!("{line}");
        }
        self.last_shown.set(line);
    }

    fn write(&self, dest: &str, body: &Object) {
        print!("{}", message::to_line(&self.id, dest, body));
    }
}

fn event_of<B: DeserializeOwned, T>(line: &[u8]) -> serde_json::Result<Event<B, T>> {
    let (header, body) = message::parse(line)?;
    Ok(match message::bytes_of(&body)? {
        Some(bytes) => Event::Bytes(bytes, header),
        None => Event::Message(serde_json::from_value(body.into())?, header),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::Value;
    use std::collections::BTreeMap;
    use std::io::{Cursor, Write, pipe};

    const INIT: &str = r#"{"src":"c0","body":{"type":"init","msg_id":1,"node_id":"n1","node_ids":["n0","n1"]}}"#;
    const PING: &str = r#"{"src":"n0","body":{"type":"ping"}}"#;
    const PONG: &str = r#"{"src":"n0","body":{"type":"pong"}}"#;

    fn start(lines: &[&str]) -> Result<Node<&'static str>, Error> {
        Node::start_with(Input::of(Cursor::new(lines.join("\r\n"))))
    }

    fn next(node: &mut Node<&str>) -> String {
        match node.next_event::<Value>().unwrap() {
            Some(Event::Message(_, header) | Event::Bytes(_, header)) => header.kind,
            Some(Event::Timer(name)) => name.to_owned(),
            None => "end".to_owned(),
        }
    }

    #[test]
    fn messages_before_init_are_kept_in_order() {
        let mut node = start(&[PING, PONG, INIT, PING]).unwrap();
        assert_eq!((node.id(), node.peers().collect()), ("n1", vec!["n0"]));
        assert_eq!([(); 4].map(|()| next(&mut node)), ["ping", "pong", "ping", "end"]);
        assert!(start(&[PING]).err().unwrap().to_string().contains("ended before `init`"));
    }

    #[test]
    fn waiting_messages_and_expired_timers_take_turns() {
        let mut node = start(&[PING, PING, PING, INIT]).unwrap();
        for _ in 0..3 {
            node.set_timer(Duration::ZERO, "timer");
            std::thread::sleep(Duration::from_millis(1));
            assert_eq!([next(&mut node), next(&mut node)], ["ping", "timer"]);
        }
    }

    #[test]
    fn timers_expire_while_half_a_line_waits_unless_they_are_cancelled() {
        let (reader, mut writer) = pipe().unwrap();
        write!(writer, "{INIT}\n{}", &PING[..9]).unwrap();
        let mut node = Node::start_with(Input::of(reader)).unwrap();
        node.set_timer(Duration::MAX, "never");
        let cancelled = node.set_timer(Duration::ZERO, "cancelled");
        node.set_timer(Duration::from_millis(1), "first");
        node.set_timer(Duration::from_millis(1), "second");
        node.cancel_timer(cancelled);
        assert_eq!([next(&mut node), next(&mut node)], ["first", "second"]);
        writeln!(writer, "{}", &PING[9..]).unwrap();
        assert_eq!(next(&mut node), "ping");
    }

    #[test]
    fn an_unreadable_message_gets_a_short_error_and_the_node_goes_on() {
        let huge = format!("\"{}\"", "é".repeat(10_000));
        for (line, reason) in [
            ("hello", "The message is: hello"),
            (&huge, "invalid type: string"),
            (r#"{"src":"n0"}"#, "`body` must be an object"),
            (r#"{"src":"n0","body":{"msg_id":"x"}}"#, "`msg_id`: invalid type"),
            (r#"{"src":"n0","body":{"term":-1}}"#, "expected u8"),
            (r#"{"src":"n0","body":{"type":"a","label":"","bytes":"?"}}"#, "not Base64"),
        ] {
            let mut node = start(&[INIT, line, PING]).unwrap();
            let error = format!("{:?}", node.next_event::<BTreeMap<String, u8>>().unwrap_err());
            assert!(error.contains(reason) && error.len() < 2_000, "{error}");
            assert_eq!(next(&mut node), "ping");
        }
    }
}
