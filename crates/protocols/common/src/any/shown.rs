//! Messages and requests as their protocol describes them for the picture, with their serialised form for protocols that
//! say nothing.

use crate::Entry;
use netsplit_sim::card::{Content, Item, Row};
use netsplit_sim::process::ErasedSerialize;
use netsplit_sim::{NodeId, OpId, Operation, Protocol, Recorder, Sent, Time, World};
use std::cell::RefCell;

/// Something that a protocol may describe.
pub struct Described<'a, T> {
    /// The protocol's description, if it has one.
    pub description: Option<T>,
    /// The thing itself.
    pub body: &'a dyn ErasedSerialize,
}

impl<'a> Described<'a, Content> {
    pub(super) fn message<P: Entry>(world: &World<P>, body: &'a P::Msg) -> Self {
        Described { description: P::content_in(world, body), body }
    }
}

/// The last request at a node.
pub struct LastRequest<'a> {
    /// Its number in the run.
    pub id: OpId,
    /// Where it was invoked.
    pub node: NodeId,
    /// When it was invoked.
    pub invoked: Time,
    /// What was asked.
    pub request: Described<'a, Row>,
    /// The answer and its time; nothing while it is pending.
    pub answer: Option<(Time, Described<'a, Vec<Item>>)>,
}

/// Calls `see` with the last request of each of `nodes` nodes, as it stood after `events` events.
pub(super) fn last_requests<P: Protocol>(
    operations: &[Operation<P>],
    nodes: usize,
    events: u32,
    see: &mut dyn FnMut(LastRequest),
) {
    let mut seen = vec![false; nodes];
    let invoked = operations.partition_point(|operation| operation.invoked.0.0 < events);
    for Operation { id, node, op, invoked, answer } in operations[..invoked].iter().rev() {
        if seen.get_mut(node.index()).is_none_or(|seen| std::mem::replace(seen, true)) {
            continue;
        }
        let answer = answer.as_ref().filter(|(event, ..)| event.0 < events);
        let answer = answer.map(|(_, at, ret)| (*at, Described { description: P::answer(op, ret), body: ret }));
        let request = Described { description: P::request(op), body: op };
        see(LastRequest { id: *id, node: *node, invoked: invoked.1, request, answer });
    }
}

/// The callback of [`AnyRecording::contents`](super::AnyRecording::contents).
pub(crate) type SeeSent<'a> = dyn FnMut(Sent, Described<Content>, Option<Described<Content>>) + 'a;

/// A sent message, and with a lie what the liar's process meant to send.
type Read<M> = (Sent, M, Option<M>);

/// Collects the messages of an event. They are described when it is over, because that takes the world.
pub(super) struct ContentReader<'a, P: Protocol> {
    pub read: &'a RefCell<Vec<Read<P::Msg>>>,
    pub truth: Option<P::Msg>,
}

impl<P: Protocol> Recorder<P> for ContentReader<'_, P> {
    fn forged(&mut self, truth: &P::Msg) {
        self.truth = Some(truth.clone());
    }
    fn sent(&mut self, sent: Sent, body: &P::Msg) {
        self.read.borrow_mut().push((sent, body.clone(), self.truth.clone()));
        // Duplicates leave before their original.
        if sent.name.copy == 0 {
            self.truth = None;
        }
    }
}
