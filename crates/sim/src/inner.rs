//! Nested protocols: a process embeds an unmodified process of another protocol in its own state.
//!
//! The inner process returns its effects to the outer one. The outer process wraps the messages and timers in its own
//! types, and stores the inner disk on its own disk. The inner process uses the node's clock and random choices; the
//! outer process gives it an id and neighbours.

use crate::face::Face;
use crate::ids::NodeId;
use crate::process::{Cx, Effect, ErasedSerialize, Input, Node, Protocol};
use serde::{Serialize, Serializer};
use std::cell::Cell;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// A running process of another protocol. It is copied on write and caches its digest, because a node may have many
/// inner processes, and an event changes only one.
pub struct Inner<Q: Protocol>(Rc<dyn Node<Q>>, Cell<Option<u64>>);

/// The durable state of an inner process, with its digest.
pub struct InnerDisk<Q: Protocol>(Rc<dyn Node<Q>>, u64);

impl<Q: Protocol> InnerDisk<Q> {
    /// The disk of a node as a protocol builds it for a world. The node need not have run.
    pub fn new(node: &dyn Node<Q>) -> InnerDisk<Q> {
        InnerDisk(node.durable(), node.disk_digest())
    }
}

impl<Q: Protocol> Inner<Q> {
    /// Starts a process from its disk, with id `me` and neighbours `beside`. Returns the process and its effects.
    pub fn boot<P: Protocol>(
        disk: &InnerDisk<Q>,
        me: NodeId,
        beside: &[NodeId],
        cx: &mut Cx<P>,
    ) -> (Inner<Q>, Vec<Effect<Q>>) {
        let mut inner = Inner(disk.0.clone(), Cell::new(None));
        let effects = inner.act(me, beside, cx, |node, cx| node.boot(cx));
        (inner, effects)
    }
    /// Runs a handler and returns its effects.
    pub fn on<P: Protocol>(
        &mut self,
        input: Input<Q>,
        me: NodeId,
        beside: &[NodeId],
        cx: &mut Cx<P>,
    ) -> Vec<Effect<Q>> {
        self.act(me, beside, cx, |node, cx| node.on(input, cx))
    }
    /// The current durable state, if it differs from `before`.
    pub fn written_since(&self, before: &InnerDisk<Q>) -> Option<InnerDisk<Q>> {
        let digest = self.0.disk_digest();
        (digest != before.1).then(|| InnerDisk(self.0.durable(), digest))
    }
    /// The view that the inner protocol's invariants check.
    pub fn view(&self) -> Option<Q::View<'_>> {
        self.0.view()
    }
    /// The display data of the inner process.
    pub fn face(&self) -> Face {
        self.0.face().unwrap_or_default()
    }

    fn act<P: Protocol>(
        &mut self,
        me: NodeId,
        beside: &[NodeId],
        cx: &mut Cx<P>,
        act: impl FnOnce(&mut dyn Node<Q>, &mut Cx<Q>),
    ) -> Vec<Effect<Q>> {
        self.1.set(None);
        if Rc::get_mut(&mut self.0).is_none() {
            self.0 = self.0.fork(); // a copy still holds the original
        }
        let mut effects = Vec::new();
        let node = Rc::get_mut(&mut self.0).expect("just forked");
        let looked = cx.looked.clone();
        let (clock, now) = (cx.clock, cx.now);
        // Its remarks would name lines and nodes by the inner protocol's numbers.
        let mut inner =
            Cx { me, neighbours: beside, clock, now, choices: cx.choices, out: &mut effects, looked, remarks: None };
        act(node, &mut inner);
        cx.looked = inner.looked;
        effects
    }
}

impl<Q: Protocol> Clone for Inner<Q> {
    fn clone(&self) -> Self {
        Inner(self.0.clone(), self.1.clone())
    }
}
impl<Q: Protocol> Hash for Inner<Q> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let digest = self.1.get().unwrap_or_else(|| self.0.digest());
        self.1.set(Some(digest));
        digest.hash(state);
    }
}
/// The volatile part.
impl<Q: Protocol> Serialize for Inner<Q> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.0.volatile().serialize(serializer)
    }
}

impl<Q: Protocol> Clone for InnerDisk<Q> {
    fn clone(&self) -> Self {
        InnerDisk(self.0.clone(), self.1)
    }
}
impl<Q: Protocol> Hash for InnerDisk<Q> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.1.hash(state);
    }
}
impl<Q: Protocol> Serialize for InnerDisk<Q> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let disk: &dyn ErasedSerialize = self.0.disk();
        disk.serialize(serializer)
    }
}
