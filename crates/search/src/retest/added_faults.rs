//! Adds a fault or two to the steps of a find.
//!
//! Half a fix usually mends the first wrong step, and forgets a restart, a second message or another order just there. So each site
//! (`sites.rs`) gets each fault that the find tolerates, the nearest sites first. The rest of the steps then leads to the failure,
//! which a hunt would have to reach by luck.

use super::sites::{Site, Sites};
use netsplit_analysis::steps::{Action, Delivery, Step, Steps};
use netsplit_analysis::tolerance::Allowance;
use netsplit_run::fault_budget::FaultKind;
use netsplit_run::{Capabilities, Tree};
use netsplit_sim::{Control, Intervention, MsgId, MsgName, Span};
use netsplit_text::SharedSort;
use std::collections::BTreeSet;

/// A duplicate is numbered from here, by the place of its original's step.
const FIRST_DUPLICATE: u32 = 1 << 31;

/// The faults that can be added to some steps.
pub(super) struct AddedFaults {
    sites: Sites,
    /// What the find has left of the faults that it tolerates.
    allowance: Allowance,
    /// Whether messages and timers may wait without a bound, as they do in a run by hand.
    may_wait: bool,
    /// The nearest first.
    pub list: Vec<Fault>,
}

/// One fault at a site.
#[derive(Clone, Copy)]
pub(super) struct Fault {
    /// Its index among the sites.
    site: usize,
    change: Change,
}

/// What a fault does to its step. A number is the place of a later step, or of its own.
#[derive(Clone, Copy)]
enum Change {
    /// The node restarts right after it.
    Restart,
    /// A timer of the node expires right after it.
    Expire(&'static str),
    /// Its message is lost.
    Lose,
    /// Its message arrives again after that step.
    DuplicateAfter(usize),
    /// It comes after that step, with all that follows from it.
    MoveAfter(usize),
}

impl AddedFaults {
    pub fn new(sites: Sites, allowance: Allowance, may_wait: bool) -> AddedFaults {
        let faults = AddedFaults { sites, allowance, may_wait, list: Vec::new() };
        let mut list = Vec::new();
        for site in 0..faults.sites.list.len() {
            list.extend(faults.changes_at(site).into_iter().map(|change| Fault { site, change }));
        }
        list.retain(|fault| faults.admits(&[*fault]));
        list.shared_sort_by_key(|fault| faults.sites.list[fault.site].distance);
        AddedFaults { list, ..faults }
    }

    /// The steps with these faults. Nothing if they are not tolerated together, or one undoes another.
    pub fn steps_with(&self, faults: &[Fault]) -> Option<Steps> {
        if !self.admits(faults) {
            return None;
        }
        let steps = &self.sites.steps;
        let mut draft = Draft(steps.list.iter().cloned().enumerate().map(|(place, it)| (Some(place), it)).collect());
        for fault in faults {
            draft.apply(&self.sites.list[fault.site], fault.change)?;
        }
        let list = draft.0.into_iter().map(|(_, step)| step).collect();
        let mut steps = Steps { scenario: steps.scenario.clone(), list, ..*steps };
        if self.may_wait && self.sites.list.last().is_some_and(|site| site.is_by_hand) {
            hand_back(&mut steps);
        }
        Some(steps)
    }

    fn changes_at(&self, index: usize) -> Vec<Change> {
        let site = &self.sites.list[index];
        let step = &self.sites.steps.list[site.place];
        // A program reads its clock, so an early timeout does nothing to it. And its clients send one request at a time.
        let is_program = Capabilities::of(&self.sites.steps.scenario).needs_runtime;
        let may_be_late = self.may_wait || !site.is_by_hand;
        let later = self.later_places(index);
        let mut changes = vec![Change::Restart];
        if site.message.is_some() {
            changes.extend([Change::Lose, Change::DuplicateAfter(site.place)]);
            if may_be_late {
                changes.extend(later.iter().copied().map(Change::DuplicateAfter));
            }
        }
        let can_move = match step.action {
            Action::Arrival(..) => site.message.is_some() && may_be_late,
            Action::Timeout(_) => site.is_by_hand && self.may_wait,
            _ => step.request().is_some() && !is_program,
        };
        if can_move {
            changes.extend(later.into_iter().map(Change::MoveAfter));
        }
        if may_be_late && !is_program {
            changes.extend(site.timers.iter().copied().map(Change::Expire));
        }
        changes
    }

    /// The steps after which a site's message may arrive: its node's next one, the next difference, and the last one.
    fn later_places(&self, index: usize) -> BTreeSet<usize> {
        let Sites { steps, list, differences } = &self.sites;
        let site = &list[index];
        let next = list[index + 1..].iter().find(|it| it.node == site.node).map(|it| it.place);
        let difference = differences.iter().copied().find(|place| *place > site.place);
        let last = steps.end().checked_sub(1).filter(|place| *place > site.place);
        [next, difference, last].into_iter().flatten().collect()
    }

    fn admits(&self, faults: &[Fault]) -> bool {
        let mut allowance = self.allowance.clone();
        let mut needed = faults.iter().flat_map(|fault| self.interventions(*fault));
        needed.all(|what| allowance.admit(&what, &[], 0))
    }

    /// What a fault takes of the allowance. The follower chooses the length of a delay, within what is tolerated.
    fn interventions(&self, fault: Fault) -> Vec<Intervention<Tree>> {
        let site = &self.sites.list[fault.site];
        let delay = |name| Intervention::Delay(name, Span::ZERO);
        let is_late = self.sites.steps.list[site.place].fault() == Some(FaultKind::Hold);
        match (fault.change, site.message) {
            (Change::Restart, _) => vec![Intervention::crash(site.node.into())],
            (Change::Expire(name), _) => vec![Intervention::Fire(site.node.into(), Some(name.to_owned()))],
            (Change::Lose, Some(name)) => vec![Intervention::Drop(name)],
            (Change::DuplicateAfter(place), Some(name)) if place == site.place => vec![Intervention::Duplicate(name)],
            (Change::DuplicateAfter(_), Some(name)) => vec![Intervention::Duplicate(name), delay(name)],
            (Change::MoveAfter(_), Some(name)) if !is_late => vec![delay(name)],
            (Change::Lose | Change::DuplicateAfter(_) | Change::MoveAfter(_), _) => Vec::new(),
        }
    }
}

/// Lets a run by hand go on by itself after its last step, for as long again. No step delivers the messages that a fault causes.
fn hand_back(steps: &mut Steps) {
    let end = steps.end();
    let switch = at_once(&steps.list[end], Action::Intervention(Intervention::Control(Control::ByHand(false)), None));
    steps.list[end].gap = steps.list[..end].iter().fold(Span::ZERO, |sum, step| sum + step.gap);
    steps.list.insert(end, switch);
}

/// A step that comes in the same instant as another, and sends nothing.
fn at_once(other: &Step, action: Action) -> Step {
    Step { action, gap: Span::ZERO, event: other.event, sent: [].into() }
}

/// Steps that are being changed. Each has its first place, unless a fault has added it.
struct Draft(Vec<(Option<usize>, Step)>);

impl Draft {
    /// Nothing if the change has no effect.
    fn apply(&mut self, site: &Site, change: Change) -> Option<()> {
        let index = self.index_of(site.place)?;
        match change {
            Change::Restart => {
                self.intervene_after(index, Intervention::Restart(site.node.into()));
                self.intervene_after(index, Intervention::crash(site.node.into()));
            }
            Change::Expire(name) => {
                self.intervene_after(index, Intervention::Fire(site.node.into(), Some(name.to_owned())));
            }
            Change::Lose => {
                let Action::Arrival(message, _) = self.0[index].1.action else { return None };
                let lost = self.take(index);
                self.0.insert(index, (Some(site.place), at_once(&lost, message.dropped())));
            }
            Change::DuplicateAfter(place) => self.duplicate(index, site, place)?,
            Change::MoveAfter(place) => self.move_after(index, place)?,
        }
        Some(())
    }

    fn index_of(&self, place: usize) -> Option<usize> {
        self.0.iter().position(|(own, _)| *own == Some(place))
    }

    /// The index after a step and all that faults have added to it.
    fn index_after(&self, place: usize) -> Option<usize> {
        (self.index_of(place)? + 1..self.0.len()).find(|index| self.0[*index].0.is_some())
    }

    fn intervene_after(&mut self, index: usize, what: Intervention<Tree>) {
        let step = at_once(&self.0[index].1, Action::Intervention(what, None));
        self.0.insert(index + 1, (None, step));
    }

    /// Removes a step. The next one keeps its time.
    fn take(&mut self, index: usize) -> Step {
        let (_, step) = self.0.remove(index);
        let (_, next) = &mut self.0[index];
        next.gap = next.gap + step.gap;
        step
    }

    fn duplicate(&mut self, index: usize, site: &Site, after: usize) -> Option<()> {
        let Action::Arrival(message, _) = self.0[index].1.action else { return None };
        let target = self.index_after(after).filter(|target| *target > index)?;
        let mut copy = message;
        copy.id = MsgId(FIRST_DUPLICATE + site.place as u32);
        let delivery = if after == site.place { Delivery::Free } else { Delivery::Late };
        let arrival = at_once(&self.0[target - 1].1, Action::Arrival(copy, delivery));
        self.0.insert(target, (None, arrival));
        // The run that follows the step gives the message its name.
        let name = MsgName { from: message.kind.from, to: message.kind.to, nth: 0, copy: 0 };
        let fault = at_once(&self.0[index].1, Action::Intervention(Intervention::Duplicate(name), Some(message)));
        self.0.insert(index, (None, Step { sent: [copy].into(), ..fault }));
        Some(())
    }

    fn move_after(&mut self, first: usize, after: usize) -> Option<()> {
        let target = self.index_after(after).filter(|target| *target > first)?;
        let mut sent = BTreeSet::new();
        let mut moved = Vec::new();
        let mut index = first;
        while index + moved.len() < target {
            let (place, step) = &self.0[index];
            let follows = match &step.action {
                Action::Arrival(message, _) | Action::Intervention(_, Some(message)) => sent.contains(&message.id),
                _ => false,
            };
            if follows || moved.is_empty() {
                sent.extend(step.sent.iter().map(|message| message.id));
                let place = *place;
                moved.push((place, Step { gap: Span::ZERO, ..self.take(index) }));
            } else {
                index += 1;
            }
        }
        if index == first {
            return None;
        }
        if let Action::Arrival(_, delivery) = &mut moved[0].1.action {
            *delivery = Delivery::Late;
        }
        self.0.splice(index..index, moved);
        Some(())
    }
}
