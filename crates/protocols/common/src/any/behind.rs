//! Implements the type-erased traits for recordings, excerpts and worlds. This code is compiled once for each protocol.

use super::begin::{Misunderstood, typed, typed_all};
use super::shown::{ContentReader, Described, LastRequest, SeeSent, last_requests};
use super::{AnyExcerpts, AnyObserver, AnyRecording, AnyWorld, Invoked, MailNow, Seen};
use crate::picture::phases::{Outgoing, Phases, Replayed};
use crate::picture::{LatestRequest, Picture};
use crate::{Entry, HashRing};
use netsplit_sim::card::{Card, Content, Item, Quorum, Row};
use netsplit_sim::process::ErasedSerialize;
use netsplit_sim::trace::What;
use netsplit_sim::{
    Clock, Condition, Effect, EventId, Excerpt, Excerpts, Face, Intervention, Mail, Manner, Moment, MsgId, MsgName,
    Network, NodeId, Observer, OpId, PlanPart, Planned, Played, Recorder, Recording, Said, Sample, Scene, Seed, Sent,
    Span, Time, Trace, Violation, World,
};
use serde_json::{Error, Value};
use std::cell::RefCell;
use std::ops::{ControlFlow, Range};
use std::rc::Rc;

/// Passes every sent message to the callback. It ignores a `Break`: a review stops only at the end of an event.
struct Reader<'a, 'b>(&'a RefCell<&'b mut See<'b>>);

type See<'a> = dyn FnMut(Seen) -> ControlFlow<()> + 'a;

impl<P: Entry> Recorder<P> for Reader<'_, '_> {
    fn sent(&mut self, _sent: Sent, body: &P::Msg) {
        let _at_the_end_of_the_event = (self.0.borrow_mut())(Seen::Sent(body));
    }
}

/// Hides the protocol's types from an observer.
struct Erasing(Rc<RefCell<dyn AnyObserver>>);

impl<P: Entry> Observer<P> for Erasing {
    fn sent(&self, body: &P::Msg) {
        self.0.borrow_mut().sent(body);
    }
    fn after(&self, scene: &Scene<'_, P>) {
        self.0.borrow_mut().after(scene.event, scene.trace, scene.world);
    }
}

fn operations<P: Entry>(history: &netsplit_sim::History<P>, see: &mut dyn FnMut(Invoked)) {
    for operation in history.operations() {
        let answer = operation.answer.as_ref();
        see(Invoked {
            id: operation.id,
            node: operation.node,
            op: &operation.op,
            invoked: operation.invoked,
            answer: answer.map(|(event, at, ret)| (*event, *at, ret as &dyn ErasedSerialize)),
        });
    }
}

/// The message that an event delivered.
fn delivered(trace: &Trace, event: EventId) -> Option<MsgId> {
    if let What::Deliver(id) = trace.event(event)?.what { Some(id) } else { None }
}

impl<P: Entry> AnyRecording for Recording<P, P::Monitor> {
    fn world(&self) -> &dyn AnyWorld {
        self.world()
    }
    fn world_after(&self, events: u32) -> Box<dyn AnyWorld> {
        Box::new(self.world_after(events))
    }
    fn trace(&self) -> &Trace {
        self.trace()
    }
    fn limit_reached(&self) -> Option<&netsplit_sim::Bilingual> {
        self.limit_reached()
    }
    fn recorded_until(&self) -> Time {
        self.recorded_until()
    }
    fn digest(&self, event: EventId) -> Option<u64> {
        self.digest(event)
    }
    fn violations(&self) -> &[Violation] {
        self.violations()
    }
    fn monitor(&self) -> Option<&dyn std::any::Any> {
        Some(self.monitor())
    }
    fn curves(&self) -> Vec<Sample> {
        self.curves()
    }
    fn message(&self, id: MsgId, see: &mut dyn FnMut(&dyn ErasedSerialize)) {
        if let Some(message) = self.message(id) {
            see(&message);
        }
    }
    fn operations(&self, see: &mut dyn FnMut(Invoked)) {
        operations(self.history(), see);
    }

    fn review(&self, events: Range<u32>, see: &mut dyn FnMut(Seen) -> ControlFlow<()>) {
        let see = RefCell::new(see);
        let over = &mut |event, world: &World<P>| (see.borrow_mut())(Seen::Over(event, world));
        self.review(events, &mut Reader(&see), over);
    }

    fn watch(&self, events: Range<u32>, see: &mut dyn FnMut(EventId, &dyn AnyWorld)) {
        self.review(events, &mut (), &mut |event, world: &World<P>| {
            see(event, world);
            ControlFlow::Continue(())
        });
    }
    fn contents(&self, events: Range<u32>, see: &mut SeeSent) {
        let read = RefCell::default();
        self.review(events, &mut ContentReader::<P> { read: &read, truth: None }, &mut |_, world: &World<P>| {
            for (sent, body, truth) in read.take() {
                see(sent, Described::message(world, &body), truth.as_ref().map(|it| Described::message(world, it)));
            }
            ControlFlow::Continue(())
        });
    }
    fn arrows(&self, subject: Option<NodeId>) -> Option<crate::Arrows> {
        P::arrows(self.world(), self.monitor(), subject)
    }
    fn last_requests(&self, see: &mut dyn FnMut(LastRequest)) {
        last_requests(self.history().operations(), self.world().size(), self.world().events(), see);
    }
    fn operation(&self, id: OpId) -> (Option<Row>, Option<Vec<Item>>) {
        let found = self.history().operations().get(id.0 as usize);
        let answer = found.and_then(|found| P::answer(&found.op, &found.answer.as_ref()?.2));
        (found.and_then(|found| P::request(&found.op)), answer)
    }
    fn picture(&self) -> Option<Picture> {
        let world = self.world();
        let latest = LatestRequest::after(world.events(), self.history(), self.trace());
        let message = |event| self.message(delivered(self.trace(), event)?);
        P::recorded_picture(world, latest.as_ref(), &message).or_else(|| P::ring(world).map(Picture::from))
    }
    fn add_phases(&self, events: Range<u32>, phases: &mut Phases) {
        let Some(add) = P::PHASES else { return };
        let (read, trace) = (RefCell::default(), self.trace());
        self.review(events, &mut ContentReader::<P> { read: &read, truth: None }, &mut |event, world: &World<P>| {
            let (node, lines) = (trace.event(event).and_then(|row| row.somewhere()), trace.lines_of(event).collect());
            let mut replayed = Replayed { world, node, lines, delivered: delivered(trace, event), sent: Vec::new() };
            for (sent, body, truth) in read.take() {
                let truth = truth.unwrap_or_else(|| body.clone());
                let write = trace.event(sent.cause).filter(|row| row.what == What::Durable);
                let cause = delivered(trace, write.map_or(sent.cause, |row| row.cause));
                replayed.sent.push(Outgoing { sent, body, truth, cause });
            }
            add(phases, &replayed);
            ControlFlow::Continue(())
        });
    }
    fn said(&self, event: EventId, with_figure: bool) -> Said {
        self.said(event, with_figure)
    }
    fn stretch(&self, events: u32) -> Range<u32> {
        self.stretch(events)
    }
    fn excerpts(&self, events: u32) -> Box<dyn AnyExcerpts> {
        Box::new(self.excerpts(events))
    }
    fn steps(&self) -> Option<u64> {
        self.steps()
    }
    fn fork(&self, how: netsplit_sim::Fork) -> Option<Box<dyn AnyRecording>> {
        Some(Box::new(self.fork(how)))
    }

    fn set_sites(&mut self, sites: &netsplit_sim::Sites) {
        self.set_sites(sites);
    }
    fn continue_loops(&mut self, more: super::MoreRequests) {
        self.continue_loops(Rc::new(move |at, range| {
            let read = |what| {
                let depends = super::write_back::depends(&what);
                Some((typed::<P>(what).ok()?, depends))
            };
            more(at, range).into_iter().map_while(read).collect()
        }));
    }
    fn without_curves(&mut self) {
        self.without_curves();
    }
    fn without_checkpoints(&mut self) {
        self.without_checkpoints();
    }
    fn observe(&mut self, observer: Rc<RefCell<dyn AnyObserver>>) {
        self.observe(Rc::new(Erasing(observer)));
    }
    fn advance(&mut self, until: Time, budget: u32) -> Played {
        self.advance(until, budget)
    }
    fn fast_forward(&mut self, events: u32, time: Time, most: u32) {
        self.fast_forward(events, time, most);
    }
    fn step(&mut self) -> bool {
        self.step().is_some()
    }
    fn seek(&mut self, events: u32) {
        self.seek(events);
    }
    fn seek_time(&mut self, time: Time) {
        self.seek_time(time);
    }
    fn intervene(&mut self, what: Intervention<Value>) -> Result<(EventId, Moment), Error> {
        let what = typed::<P>(what)?;
        let event = self.intervene(what);
        let moment = self.deeds().next_back().map_or_else(|| self.world().moment(), |deed| deed.when);
        Ok((event, moment))
    }
    fn validate(&self, what: Intervention<Value>) -> Result<(), Error> {
        typed::<P>(what).map(drop)
    }

    fn has_ahead(&self, part: PlanPart) -> bool {
        self.has_ahead(part)
    }

    fn deeds(&self) -> usize {
        self.deeds().len()
    }
    fn replay_deeds(&mut self, deeds: &mut dyn Iterator<Item = Planned<Value>>) -> Result<(), Misunderstood> {
        typed_all::<P>(deeds).map(|deeds| self.replay_deeds(deeds))
    }
    fn undo(&mut self) -> bool {
        self.undo()
    }
}

impl<P: Entry> AnyExcerpts for Excerpts<P, P::Monitor> {
    fn play(&self, keep: &[EventId], see: &mut dyn FnMut(EventId, &dyn AnyWorld)) -> Excerpt {
        self.play(keep, &mut |event, world| see(event, world))
    }
    fn play_with_history(
        &self,
        keep: &[EventId],
        see: &mut dyn FnMut(EventId, &dyn AnyWorld),
        asked: &mut dyn FnMut(Invoked),
    ) -> Excerpt {
        let (excerpt, history) = self.play_with_history(keep, &mut |event, world| see(event, world));
        operations(&history, asked);
        excerpt
    }
    fn seat(&mut self, node: NodeId, other: &dyn AnyWorld) {
        if let Some(other) = other.typed().and_then(|world| world.downcast_ref::<World<P>>()) {
            self.seat(node, other);
        }
    }
    fn is_spent(&self) -> bool {
        self.is_spent()
    }
}

impl<P: Entry> AnyWorld for World<P> {
    fn moment(&self) -> Moment {
        self.moment()
    }
    fn events(&self) -> u32 {
        self.events()
    }
    fn hash(&self) -> u64 {
        self.hash()
    }
    fn network(&self) -> &Network {
        self.network()
    }
    fn neighbours(&self, node: NodeId) -> &[NodeId] {
        self.neighbours(node)
    }
    fn condition(&self, node: NodeId) -> Condition {
        self.condition(node)
    }
    fn manner(&self, node: NodeId) -> Manner {
        self.manner(node)
    }
    fn face(&self, node: NodeId) -> Option<Face> {
        self.face(node)
    }
    fn leads(&self, node: NodeId) -> bool {
        let by_face = || self.face(node).is_some_and(|face| face.prominence == netsplit_sim::Prominence::Leading);
        self.view(node).and_then(P::leads).unwrap_or_else(by_face)
    }
    fn card(&self, node: NodeId) -> Option<Card> {
        let (clock, now) = (self.clock(node), self.now());
        self.node(node).card(node, clock.read(now), clock.counted(now))
    }
    fn contents(&self, wanted: &dyn Fn(MsgId) -> bool, see: &mut dyn FnMut(MsgId, Described<Content>)) {
        for (_, mail) in self.in_flight().filter(|(_, mail)| wanted(mail.id)) {
            see(mail.id, Described::message(self, &mail.body));
        }
    }
    fn snapshots(&self) -> Vec<crate::picture::Snapshot> {
        P::snapshots(self)
    }
    fn has_leaders(&self) -> bool {
        P::HAS_LEADERS
    }
    fn quorums(&self) -> Vec<Quorum> {
        P::quorums(self)
    }
    fn picture(&self) -> Option<Picture> {
        P::picture(self, None)
    }
    fn timers(&self, node: NodeId) -> Vec<(&'static str, EventId, Time)> {
        self.timers(node).map(|(timer, cause, due)| (P::timer_name(timer), cause, due)).collect()
    }
    fn unreleased(&self) -> Vec<Option<OpId>> {
        self.held_back().map(|effect| if let Effect::Reply(op, _) = effect { Some(*op) } else { None }).collect()
    }
    fn unsynced(&self, node: NodeId) -> usize {
        self.unsynced(node)
    }
    fn latest(&self, node: NodeId) -> EventId {
        self.latest(node)
    }
    fn clock(&self, node: NodeId) -> &Clock {
        self.clock(node)
    }
    fn disk(&self, node: NodeId) -> (Span, bool) {
        self.disk(node)
    }
    fn durable(&self, node: NodeId) -> &dyn ErasedSerialize {
        self.node(node).disk()
    }
    fn volatile(&self, node: NodeId) -> Option<&dyn ErasedSerialize> {
        self.node(node).volatile()
    }
    fn in_flight(&self) -> Vec<MailNow> {
        let mut all = Vec::new();
        for (due, Mail { id, name, body, sent, doomed, lie, .. }) in self.in_flight() {
            let (tag, doomed, lie) = (P::tag(body), *doomed, *lie);
            all.push(MailNow { id: *id, name: *name, tag, sent: *sent, due, doomed, lie });
        }
        all
    }
    fn ring(&self) -> Option<HashRing> {
        P::ring(self)
    }
    fn can_be_damaged(&self, name: MsgName) -> bool {
        self.in_flight().any(|(_, mail)| mail.name == name && self.damaged(mail).is_some())
    }
    fn fork(&self) -> Box<dyn AnyWorld> {
        Box::new(self.clone())
    }
    fn upcoming(&self) -> usize {
        self.upcoming()
    }
    fn size(&self) -> usize {
        self.size()
    }
    fn states(&self) -> u64 {
        self.states()
    }
    fn letters(&self) -> Vec<(MsgName, u64)> {
        self.letters().collect()
    }
    fn deliver(&mut self, name: MsgName) {
        let mut nobody: &mut dyn Recorder<P> = &mut ();
        self.deliver(name, &mut nobody);
    }
    fn reseed(&mut self, seed: Seed) {
        self.reseed(seed);
    }
    fn typed(&self) -> Option<&dyn std::any::Any> {
        Some(self)
    }
}
