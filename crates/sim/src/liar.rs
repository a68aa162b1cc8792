//! Liars: nodes that send messages which their protocol does not allow (Byzantine faults: Lamport, Shostak, Pease
//! 1982).
//!
//! A liar's process runs correctly; its messages are altered as they leave the node. A liar cannot impersonate another
//! node, because the network always reports the true sender. The protocol protects signed content from other nodes: its
//! [`Protocol::forge`] must alter only the liar's own fields.

pub use crate::forger::{Alter, Forger};
use crate::process::Protocol;
use serde::{Deserialize, Serialize};
use std::hash::{Hash, Hasher};

/// Whether a node is honest, or how it lies.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Manner {
    /// It follows the protocol.
    #[default]
    Honest,
    /// It sends nothing.
    Silent,
    /// It sends altered messages to some of its peers, always the same ones, and true messages to the rest.
    Equivocating,
    /// It sends old messages again.
    Replaying,
    /// It alters some messages, chosen at random.
    Corrupting,
    /// It is honest with its peers, and lies to clients.
    Deceiving,
}

impl Manner {
    /// All ways to lie.
    pub const LIES: [Manner; 5] =
        [Manner::Silent, Manner::Equivocating, Manner::Replaying, Manner::Corrupting, Manner::Deceiving];

    /// The name of the intervention that gives a node this manner, in scenario files and transcripts.
    pub fn turning(self) -> &'static str {
        match self {
            Manner::Honest => "honest",
            Manner::Silent => "silence",
            Manner::Equivocating => "equivocate",
            Manner::Replaying => "replay",
            Manner::Corrupting => "corrupt",
            Manner::Deceiving => "deceive",
        }
    }
    /// The inverse of [`Manner::turning`].
    pub fn turned(name: &str) -> Option<Manner> {
        Manner::LIES.into_iter().chain([Manner::Honest]).find(|manner| manner.turning() == name)
    }
}

/// The state of a liar.
pub(crate) struct Liar<P: Protocol> {
    pub manner: Manner,
    /// The latest messages of its process, in a ring buffer.
    said: Vec<P::Msg>,
    heard: u32,
    /// The latest answer that it gave to a client.
    answer: Option<P::Ret>,
}

/// The number of messages that a liar remembers.
const MEMORY: u32 = 32;

impl<P: Protocol> Liar<P> {
    /// An honest node with no remembered messages.
    pub fn new() -> Liar<P> {
        Liar { manner: Manner::Honest, said: Vec::new(), heard: 0, answer: None }
    }

    /// Remembers a message of its process.
    pub fn remember(&mut self, body: &P::Msg) {
        let at = (self.heard % MEMORY) as usize;
        self.heard = self.heard.wrapping_add(1);
        match self.said.get_mut(at) {
            Some(old) => *old = body.clone(),
            None => self.said.push(body.clone()),
        }
    }

    /// A random remembered message.
    pub fn old(&self, forger: &mut Forger) -> Option<P::Msg> {
        self.said.get(forger.below(self.said.len() as u64) as usize).cloned()
    }

    /// A false version of a message: the protocol's forgery, or else an earlier message of the same type.
    pub fn forged(&self, body: &P::Msg, forger: &mut Forger) -> Option<P::Msg> {
        let mut other = body.clone();
        P::forge(&mut other, forger);
        if other != *body {
            return Some(other);
        }
        let alike = |said: &&P::Msg| P::tag(said).name == P::tag(body).name && *said != body;
        self.said.iter().find(alike).cloned()
    }

    /// A false answer to a client: the protocol's forgery, or else the previous answer.
    pub fn forged_answer(&mut self, ret: P::Ret, forger: &mut Forger) -> P::Ret {
        let mut other = ret.clone();
        P::forge_answer(&mut other, forger);
        let before = self.answer.replace(ret.clone());
        if crate::digest::digest(&other) != crate::digest::digest(&ret) { other } else { before.unwrap_or(ret) }
    }
}

impl<P: Protocol> Clone for Liar<P> {
    fn clone(&self) -> Self {
        Liar { manner: self.manner, said: self.said.clone(), heard: self.heard, answer: self.answer.clone() }
    }
}

impl<P: Protocol> Hash for Liar<P> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.manner, self.heard).hash(state); // what it remembers follows from the run
    }
}
