//! Finds the steps at which a retest adds a fault, and how near each is to a difference between the old and the changed code.
//!
//! Nearness is counted in a node's own steps. So a node's last step before a difference is near it, however much the others have
//! done since. Some messages of the changed code have no step: those of added types, and those after the point at which the find has
//! failed. They get steps here, so that they too can be lost, late or duplicated.

use super::difference;
use netsplit_analysis::steps::{Action, Followed, Step, Steps};
use netsplit_run::{Recorded, Session};
use netsplit_sim::trace::What;
use netsplit_sim::{Condition, EventId, MsgId, MsgName, NodeId, Time};
use netsplit_text::{CollectMap, CollectSet};
use std::collections::{BTreeMap, BTreeSet};

/// Later differences mostly follow from the first ones.
const MOST_DIFFERENCES: usize = 8;
/// A step at another node, or around the next difference, is this many steps further away.
const FURTHER: usize = 2;
/// This many arrivals after the last step of the find become steps.
const MOST_LATER_ARRIVALS: usize = 32;
/// Added messages are numbered from here, apart from those of the find.
const FIRST_ADDED_MESSAGE: u32 = 1 << 30;

/// The steps of a find, and those among them that the changed code has taken.
pub(super) struct Sites {
    pub steps: Steps,
    /// In the order of the steps.
    pub list: Vec<Site>,
    /// The places of the steps at which a node begins to act differently.
    pub differences: Vec<usize>,
}

/// A step that the changed code has taken, at a node that is up afterwards.
pub(super) struct Site {
    /// Its place among the steps.
    pub place: usize,
    pub node: NodeId,
    /// How far it is from a difference.
    pub distance: usize,
    pub is_by_hand: bool,
    /// The message that arrives in it, if that has crossed the network and is no duplicate.
    pub message: Option<MsgName>,
    /// The node's timers that run after it.
    pub timers: BTreeSet<&'static str>,
}

/// A step, and what the two versions of the code have made of it.
struct Compared {
    step: Step,
    node: Option<NodeId>,
    /// Its event in the run of the changed code.
    event: Option<EventId>,
    differs: bool,
}

impl Sites {
    /// `original` and `changed` are the runs in which the two versions of the code have followed `steps`.
    pub fn new(steps: &Steps, original: &Followed, changed: &Followed) -> Sites {
        let all = compare(steps, original, changed);
        let differences = first_differences(&all);
        let mut list = sites(&all, &*changed.session);
        // The end counts as the last difference, because an edit need not make any that shows.
        let last = list.last().map(|site| (site.place, site.node));
        for (rank, (place, node)) in differences.iter().copied().chain(last).enumerate() {
            let split = list.partition_point(|site| site.place < place);
            let (before, after) = list.split_at_mut(split);
            approach(&mut before.iter_mut().rev(), node, rank);
            approach(&mut after.iter_mut(), node, rank);
        }
        let steps = Steps { list: all.into_iter().map(|it| it.step).collect(), ..steps.clone() };
        Sites { steps, list, differences: differences.into_iter().map(|(place, _)| place).collect() }
    }
}

/// Lowers the distances of sites that lead away from a difference at a node. `rank` is the number of earlier differences.
fn approach(sites: &mut dyn Iterator<Item = &mut Site>, node: NodeId, rank: usize) {
    let mut passed: BTreeMap<NodeId, usize> = BTreeMap::new();
    for site in sites {
        let own_steps = passed.entry(site.node).or_default();
        let distance = *own_steps + FURTHER * (rank + usize::from(site.node != node));
        site.distance = site.distance.min(distance);
        *own_steps += 1;
    }
}

/// The steps of the find, with the arrivals of added messages between them.
fn compare(steps: &Steps, original: &Followed, changed: &Followed) -> Vec<Compared> {
    let trace = changed.session.trace();
    let node_in = |run: &Followed, index| run.session.trace().event(run.event_of(index)?)?.somewhere();
    let differing = difference::all(steps, original, changed);
    let added = with_only(&added_messages(steps, original, changed), changed);
    let senders = added.iter().filter(|step| !step.sent.is_empty());
    let sent_in: BTreeMap<EventId, _> = senders.map(|step| (step.event, step.sent.clone())).collect_map();
    let mut arrivals = added.into_iter().filter(is_added_arrival).peekable();
    let mut all = Vec::new();
    let mut time = Time::ZERO;
    let end = steps.end();
    for (index, step) in steps.list.iter().enumerate() {
        let mut step = step.clone();
        let event = changed.event_of(index);
        let is_earlier = |arrival: &Step| index == end || event.is_some_and(|event| arrival.event < event);
        while let Some(mut arrival) = arrivals.next_if(is_earlier) {
            let own_event = arrival.event;
            let Some(row) = trace.event(own_event) else { continue };
            // It takes its time from the next step, so that the later ones keep theirs.
            arrival.gap = row.at.since(time).min(step.gap);
            step.gap = step.gap - arrival.gap;
            time = time.max(row.at);
            arrival.event = step.event;
            all.push(Compared { step: arrival, node: row.somewhere(), event: Some(own_event), differs: true });
        }
        if let Some(event) = event {
            time = trace.event(event).map_or(time, |row| row.at);
            if let Some(sent) = sent_in.get(&event) {
                step.sent = step.sent.iter().chain(sent.iter()).copied().collect();
            }
        }
        let node = node_in(changed, index).or_else(|| node_in(original, index));
        all.push(Compared { step, node, event, differs: differing.contains(&index) });
    }
    all
}

/// The messages that arrive in the changed code's run and need steps of their own: those of added types, and the first ones after
/// the last step. Each has an event of the find, after which any message of its kind may stand for it.
fn added_messages(steps: &Steps, original: &Followed, changed: &Followed) -> BTreeMap<MsgId, EventId> {
    let trace = changed.session.trace();
    let known: BTreeSet<_> = original.session.trace().messages_in(0..u32::MAX).map(|(_, it)| it.tag.name).collect_set();
    let taken: BTreeSet<EventId> = (0..steps.list.len()).filter_map(|index| changed.event_of(index)).collect_set();
    let last_step = (0..steps.end()).filter_map(|index| changed.event_of(index)).max();
    let end = steps.list[steps.end()].event;
    let mut added = BTreeMap::new();
    let mut later = 0;
    for (event, row) in trace.events().filter(|(event, _)| !taken.contains(event)) {
        let What::Deliver(id) = row.what else { continue };
        if trace.message(id).is_some_and(|message| !known.contains(message.tag.name)) {
            added.insert(id, EventId(0));
        } else if Some(event) > last_step && later < MOST_LATER_ARRIVALS {
            added.insert(id, end);
            later += 1;
        }
    }
    added
}

/// The steps of a run, which send only the added messages. Those get numbers of their own.
fn with_only(added: &BTreeMap<MsgId, EventId>, run: &Followed) -> Vec<Step> {
    let mut steps = Steps::read(&run.scenario, &*run.session).list;
    for step in &mut steps {
        let mut sent = step.sent.to_vec();
        sent.retain(|message| added.contains_key(&message.id));
        let arrived = if let Action::Arrival(message, _) = &mut step.action { Some(message) } else { None };
        for message in sent.iter_mut().chain(arrived) {
            if let Some(cause) = added.get(&message.id) {
                message.id = MsgId(FIRST_ADDED_MESSAGE + message.id.0);
                message.cause = *cause;
            }
        }
        step.sent = sent.into();
    }
    steps
}

fn is_added_arrival(step: &Step) -> bool {
    matches!(step.action, Action::Arrival(message, _) if message.id.0 >= FIRST_ADDED_MESSAGE)
}

/// The steps that differ although their node's step before did not, each with that node.
fn first_differences(all: &[Compared]) -> Vec<(usize, NodeId)> {
    let mut differing_nodes = BTreeSet::new();
    let mut first = Vec::new();
    for (place, compared) in all.iter().enumerate() {
        let Some(node) = compared.node else { continue };
        if !compared.differs {
            differing_nodes.remove(&node);
        } else if differing_nodes.insert(node) {
            first.push((place, node));
        }
    }
    first.truncate(MOST_DIFFERENCES);
    first
}

/// The sites among the steps, without their distances.
fn sites(all: &[Compared], run: &dyn Session) -> Vec<Site> {
    let Recorded::Run(recording) = run.recorded() else { return Vec::new() };
    let trace = run.trace();
    let before_end = all.iter().take_while(|it| !matches!(it.step.action, Action::End));
    let places: BTreeMap<EventId, usize> =
        before_end.enumerate().filter_map(|(place, it)| Some((it.event?, place))).collect_map();
    let mut sites = BTreeMap::new();
    recording.watch(0..trace.len(), &mut |event, world| {
        let Some((&place, row)) = places.get(&event).zip(trace.event(event)) else { return };
        let Some(node) = row.somewhere().filter(|node| world.condition(*node) == Condition::Up) else { return };
        let step = &all[place].step;
        // A fault at a node is no step of that node.
        if matches!(step.action, Action::Intervention(..)) && step.request().is_none() {
            return;
        }
        let message = match row.what {
            What::Deliver(id) => trace.message(id).map(|it| it.name).filter(|it| it.from != it.to && it.copy == 0),
            _ => None,
        };
        let timers = world.timers(node).into_iter().map(|(name, ..)| name).collect();
        let is_by_hand = trace.is_by_hand(event.0);
        sites.insert(place, Site { place, node, distance: usize::MAX, is_by_hand, message, timers });
    });
    sites.into_values().collect()
}
