//! Tells the steps of a story: who gets what, and below that what it changes, sends and answers.

use super::inputs::input_text;
use super::messages::{fate, message_text, oddity, sent_text};
use crate::why::TreeStep;
use crate::why::changes::Change;
use crate::why::code::Output;
use crate::why::code::interface::{Wanted, Wording};
use crate::why::dispute::Held;
use crate::why::outline::Outline;
use crate::why::outline::steps::Chosen;
use crate::why::record::request::Request;
use crate::why::record::{Input, Record};
use crate::why::step::read_values;
use crate::why::story::{Arrow, StepEffect, StoryStep, sentence};
use crate::why::text::{CHANGES, at_most, capitalised, listed, same};
use crate::why::value::{path_text, variant};
use netsplit_sim::InterventionKind::{Crash, Cut, Mend, Partition, Relink};
use netsplit_sim::{Bilingual, EventId, MsgId, told};
use netsplit_text::SharedSort;

/// A step tells so many changes, groups of messages, and answers.
const MOST_CHANGES: usize = 12;
const MOST_MESSAGES: usize = 5;
const MOST_ANSWERS: usize = 5;
/// Its summary tells so many changes.
const MAIN_CHANGES: usize = 3;
/// A step does not repeat the content of a message that was sent at most so many steps in view before it.
const NEAR: usize = 3;
/// A broadcast to so many nodes can be drawn whole.
const MOST_ARROWS: usize = 4;
/// The characters for a value or a label in the picture.
const LABEL: usize = 28;

/// One step that is being told.
struct Teller<'a> {
    outline: &'a Outline<'a>,
    record: &'a Record,
    held: &'a [Held],
    event: EventId,
    step: &'a Chosen,
    wording: Wording,
    /// The indexes of the changes that it tells, each with its words.
    changes: Vec<(usize, Bilingual)>,
}

/// All steps. A protocol's sentence says what should happen, so the steps in which a bug acts do without it.
pub(in crate::why) fn story_steps(
    outline: &Outline,
    held: &[Held],
    has_bug: &dyn Fn(EventId) -> bool,
) -> Vec<StoryStep> {
    let record = outline.record;
    let mut wanted = Vec::new();
    let mut told = Vec::new();
    for (event, step) in &outline.steps {
        let changes = told_changes(outline, *event, step);
        let outputs = step.outputs.iter().copied().chain(changes.iter().map(|(nth, _)| Output::Change(*nth)));
        let sent = record[*event].sent.iter().map(|id| Output::Message(*id));
        let outputs = outputs.chain([Output::Answer]).chain(sent).collect();
        wanted.push(Wanted { event: *event, outputs, disputed: step.outputs.len() });
        told.push(changes);
    }
    let mut all = Vec::new();
    let wordings = outline.code.wordings(record, &wanted);
    for (((&event, step), mut wording), changes) in outline.steps.iter().zip(wordings).zip(told) {
        if has_bug(event) && wording.sentence.take().is_some() {
            wording.conditions.clear();
        }
        all.push(Teller { outline, record, held, event, step, wording, changes }.tell(all.len() + 1));
    }
    all
}

/// First the changes that bear on the contradiction, and then a role. The variables of our own clients are bookkeeping.
fn told_changes(outline: &Outline, event: EventId, step: &Chosen) -> Vec<(usize, Bilingual)> {
    let record = outline.record;
    let is_bookkeeping = outline.code.is_narrated() && record.is_at_client(event) && !step.is_conflict;
    let mut all = Vec::new();
    for (nth, change) in record[event].changes.iter().enumerate().filter(|_| !is_bookkeeping) {
        all.extend(outline.code.change_text(record, change).map(|text| (nth, text)));
    }
    all.shared_sort_by_key(|(nth, _)| {
        let change = &record[(event, *nth)];
        let is_role = change.is_other_case() && change.path.len() == 1;
        (step.changes().position(|it| it == *nth).unwrap_or(usize::MAX), !is_role)
    });
    all
}

impl Teller<'_> {
    fn tell(self, number: usize) -> StoryStep {
        let Teller { outline, record, event, step, .. } = self;
        let fault = record.fault(event);
        let is_of_network = fault.is_some_and(|fault| matches!(fault.kind, Cut | Mend | Partition | Relink));
        StoryStep {
            number,
            event,
            at: record[event].at,
            node: if is_of_network { None } else { record[event].node },
            heading: self.heading(true),
            effects: self.effects(),
            summary: self.summary(),
            value: self.value(),
            fact: Bilingual::default(),
            reads: read_values(record, outline.code, event),
            changes: self.all_changes(),
            faults: fault.map(|fault| fault.event).into_iter().chain(step.faults.clone()).collect(),
            is_crash: fault.is_some_and(|fault| fault.is_crash())
                || record.crash_before(event).is_some_and(|crash| !outline.steps.contains_key(&crash.event)),
            is_cut: fault.is_some_and(|fault| matches!(fault.kind, Cut | Partition) && !fault.is_repair()),
            is_conflict: step.is_conflict,
            is_folded: step.is_folded,
            is_repetition: step.is_repetition,
            is_decisive: false,
            is_trigger: false,
            handler: self.wording.handler,
            line: self.wording.line,
        }
    }

    /// Those that it tells, and then the bookkeeping.
    fn all_changes(&self) -> Vec<Change> {
        let told: Vec<usize> = self.changes.iter().map(|(nth, _)| *nth).collect();
        let others = (0..self.record[self.event].changes.len()).filter(|nth| !told.contains(nth));
        told.iter().copied().chain(others).map(|nth| self.record[(self.event, nth)].clone()).collect()
    }

    fn effects(&self) -> Vec<StepEffect> {
        let Teller { record, event, step, .. } = *self;
        let mut all = Vec::new();
        let mut add = |texts: Vec<Bilingual>, is_disputed| {
            all.extend(texts.into_iter().map(|text| StepEffect { text, is_disputed }));
        };
        let (disputed, others): (Vec<_>, Vec<_>) =
            self.changes.iter().cloned().partition(|(nth, _)| step.outputs.contains(&Output::Change(*nth)));
        for (changes, is_disputed) in [(disputed, true), (others, false)] {
            add(at_most(changes.into_iter().map(|(_, text)| text).collect(), MOST_CHANGES, CHANGES), is_disputed);
        }
        add(self.kept_items(), true);
        if let Some(timer) = record[event].stopped.filter(|_| self.is_users_script()) {
            add(vec![told!("stops its timer `{timer}`", "停止定时器 `{timer}`")], false);
        }
        if record[event].waits_for_disk && self.wording.sentence.is_none() {
            add(vec![told!("waits for its disk", "等待写盘")], false);
        }
        add(self.sends(true), false);
        add(self.answers(), step.is_conflict && step.outputs.contains(&Output::Answer));
        add(self.remarks(), false);
        all
    }

    fn summary(&self) -> Bilingual {
        let mut effects = Vec::new();
        if self.wording.sentence.is_none() && !self.changes.is_empty() {
            let changes = self.changes.iter().map(|(_, text)| text.clone()).collect();
            effects.push(listed(&at_most(changes, MAIN_CHANGES, CHANGES)));
        }
        sentence(
            &self.heading(false),
            &[effects, self.kept_items(), self.sends(false), self.answers(), self.remarks()].concat(),
        )
    }

    fn is_users_script(&self) -> bool {
        !self.outline.code.is_narrated() && !self.outline.code.has_hidden_state()
    }

    /// That it does nothing, and why.
    fn remarks(&self) -> Vec<Bilingual> {
        let Teller { record, event, .. } = *self;
        let is_reaction = matches!(record[event].input, Input::Message(_) | Input::Timer(_));
        let is_idle = is_reaction && record[event].changes_nothing && !record.has_effect(event);
        let is_known = !self.outline.code.has_hidden_state() && self.wording.sentence.is_none();
        let idle = (is_idle && is_known).then(|| told!("no variable changes", "没有变量改变"));
        idle.into_iter().chain(self.wording.conditions.clone()).chain(self.wording.remark.clone()).collect()
    }

    /// The items in dispute that a message leaves in a list, although it changes other items of that list.
    fn kept_items(&self) -> Vec<Bilingual> {
        let Teller { record, event, .. } = *self;
        let changes = &record[event].changes;
        let mut all = Vec::new();
        for Held { path, value, .. } in self.held.iter().filter(|held| held.node.is_some()) {
            let [list @ .., TreeStep::Item(_)] = &path[..] else { continue };
            let is_beside = |change: &Change| change.path.len() > list.len() && change.path.starts_with(list);
            let is_kept = changes.iter().any(is_beside) && !changes.iter().any(|change| change.overlaps(path));
            if is_kept && record.received(event).is_some() && record.has_after(event, path, value) {
                all.push(told!("{} stays {}", "{} 仍是 {}", path_text(path), record.printer().value(value)));
            }
        }
        all
    }

    /// The number by which it may name an earlier step. A step in view names none that is folded.
    fn cite(&self, earlier: EventId) -> Option<usize> {
        let is_hidden = !self.step.is_folded && self.outline.steps.get(&earlier).is_some_and(|step| step.is_folded);
        self.outline.number(earlier).filter(|_| !is_hidden)
    }

    /// Unless it is `in_full`, it has no contents of messages.
    fn heading(&self, in_full: bool) -> Bilingual {
        let Teller { record, event, outline, .. } = *self;
        if let Some(crash) = record.crash_before(event).filter(|crash| self.step.faults.contains(&crash.event)) {
            if crash.kind == Crash && !crash.is_unusual {
                return told!("{} crashes and restarts", "{} 崩溃后重启", record.name(crash.nodes[0]));
            }
            let crash = &crash.text;
            return told!([crash], "{crash}. It restarts", "{crash}。随后重启");
        }
        let Some(message) = record.received(event) else {
            let input = capitalised(input_text(record, event, &self.wording));
            return match &self.wording.sentence {
                Some(own) => own.clone(),
                None if record.is_early(event) => told!([input], "{input} early", "{input}（提前）"),
                None if let Some(late) = record.lateness(event) => {
                    told!([input], "{input} {late} late", "{input}（迟了 {late}）")
                }
                None => input,
            };
        };
        let node = record.name(message.to);
        let from = record.name(message.from);
        let odd = oddity(record, event, &|earlier| self.cite(earlier).map(|it| told!("step {it}", "第 {it} 步")));
        let Some((sender, number)) = message.sender.and_then(|it| Some((it, self.cite(it)?))) else {
            let what = message_text(record, message);
            let is_sender_folded = message.sender.is_some_and(|it| outline.number(it).is_some());
            return match &self.wording.sentence {
                // Without the message, the node would seem to act by itself.
                Some(own) if is_sender_folded && in_full => told!(
                    [own, what, odd],
                    "{own} (on the {what} from {from}){odd}",
                    "{own}（收到 {from} 的 {what}）{odd}"
                ),
                Some(own) if is_sender_folded => told!([own, odd], "{own}{odd}", "{own}{odd}"),
                _ => told!([what, odd], "{node} gets {what} from {from}{odd}", "{node} 收到 {from} 的 {what}{odd}"),
            };
        };
        let siblings = record[sender].sent.iter().map(|id| &record[*id]);
        let is_ambiguous = siblings.filter(|it| it.to == message.to && it.kind == message.kind).count() > 1;
        let is_told = if self.wording.sentence.is_some() {
            // What it does with the message says more.
            !self.changes.is_empty() || !self.answered().is_empty()
        } else {
            let is_near = outline.steps.range(sender..event).filter(|(_, step)| !step.is_folded).nth(NEAR).is_none();
            is_near && !is_ambiguous && !outline.code.is_narrated()
        };
        let what = if in_full && !is_told { message_text(record, message) } else { same(&message.kind) };
        match &self.wording.sentence {
            Some(own) if !in_full => told!([own, odd], "{own}{odd}", "{own}{odd}"),
            Some(own) => told!(
                [own, what, odd],
                "{own} (on the {what} of step {number}){odd}",
                "{own}（收到第 {number} 步的 {what}）{odd}"
            ),
            None => told!(
                [what, odd],
                "{node} gets {from}'s {what} of step {number}{odd}",
                "{node} 收到 {from} 在第 {number} 步发出的 {what}{odd}"
            ),
        }
    }

    /// In a protocol's own words, the receiver's step tells a message. So only the unusual fates are left to tell.
    fn sends(&self, in_full: bool) -> Vec<Bilingual> {
        let Teller { record, event, step, .. } = *self;
        let mut sent: Vec<MsgId> = step.messages().collect();
        let important = sent.len();
        sent.extend(record[event].sent.iter().filter(|id| !step.outputs.contains(&Output::Message(**id))));
        if self.wording.sentence.is_some() {
            sent.retain(|id| !self.fate(*id).en.is_empty());
        } else {
            sent.retain(|id| self.answered().iter().all(|request| request.reply != Some(*id)));
        }
        // The order of sending matters on a FIFO link. But if some must be left out, the important ones stay first.
        if sent.len() <= MOST_MESSAGES {
            sent.shared_sort();
        }
        let mut groups = sent_text(record, &sent, in_full, &|id| self.fate(id));
        for group in &mut groups {
            *group = told!([group], "sends {group}", "发送 {group}");
        }
        at_most(groups, MOST_MESSAGES.max(important), ("messages", "条消息"))
    }

    /// What becomes of one of its messages, if that is unusual or the failure needs it.
    fn fate(&self, id: MsgId) -> Bilingual {
        let Teller { record, outline, step, .. } = *self;
        // On the clock, the last messages are always on their way. By hand, any message may be left waiting.
        let is_awaited = step.messages().any(|id| record[id].arrival_by(outline.end).is_none());
        let end = if is_awaited || record[outline.end].is_by_hand { outline.end } else { EventId::NONE };
        let fate = fate(record, id, end);
        if !fate.en.is_empty() || !step.late.contains(&id) {
            return fate;
        }
        match record[id].arrival.and_then(|arrival| self.cite(arrival)) {
            Some(number) => told!("late: it arrives in step {number}", "迟到：第 {number} 步才到达"),
            None => told!("late", "迟到"),
        }
    }

    /// The story's requests that it answers.
    fn answered(&self) -> Vec<&Request> {
        self.record.answered_in(self.event).filter(|request| self.outline.steps.contains_key(&request.asked)).collect()
    }

    fn answers(&self) -> Vec<Bilingual> {
        let mut told = Vec::new();
        for request in self.answered() {
            let text = &request.text;
            let answer = match request.reply {
                Some(id) => message_text(self.record, &self.record[id]),
                None => same(&request.answer_text),
            };
            told.push(match self.cite(request.asked) {
                _ if request.asked == self.event => told!([answer], "answers {answer}", "响应 {answer}"),
                Some(step) => {
                    told!(
                        [answer],
                        "answers `{text}` of step {step} with {answer}",
                        "对第 {step} 步的 `{text}` 响应 {answer}"
                    )
                }
                None => told!([answer], "answers `{text}` with {answer}", "对 `{text}` 响应 {answer}"),
            });
        }
        at_most(told, MOST_ANSWERS, ("answers", "个响应"))
    }

    /// The value of a step in the contradiction is drawn as wrong, so it must not be just any of its changes.
    fn can_stand_for_step(&self, nth: usize) -> bool {
        let is_role = self.record[(self.event, nth)].is_other_case();
        !self.step.is_conflict || is_role || self.step.outputs.contains(&Output::Change(nth))
    }

    /// The answer or the main change, if a few characters can say it.
    fn value(&self) -> String {
        let mut texts = Vec::new();
        if self.step.outputs.contains(&Output::Answer) {
            texts.extend(self.answered().first().map(|request| request.answer_text.clone()));
        }
        if let Some((nth, _)) = self.changes.first().filter(|(nth, _)| self.can_stand_for_step(*nth)) {
            let change = &self.record[(self.event, *nth)];
            let new = match variant(&change.new) {
                Some((role, _)) if change.is_other_case() && self.outline.code.is_narrated() => role.to_owned(),
                _ => self.record.printer().value(&change.new),
            };
            texts.extend((!change.is_items).then(|| format!("{} = {new}", change.place())));
        }
        texts.into_iter().find(|text| text.chars().count() <= LABEL).unwrap_or_default()
    }
}

/// The messages that the steps receive, those that matter, and the lost ones of a small broadcast.
pub(in crate::why) fn arrows(outline: &Outline) -> Vec<Arrow> {
    let record = outline.record;
    let events = outline.events();
    let index = |event: Option<EventId>| events.binary_search(&event?).ok();
    let mut ids = Vec::new();
    for (event, step) in &outline.steps {
        if let Input::Message(id) = record[*event].input {
            ids.push(id);
        }
        let is_small = record[*event].sent.len() <= MOST_ARROWS;
        for id in &record[*event].sent {
            let matters = step.outputs.contains(&Output::Message(*id)) || is_small && record[*id].is_lost;
            if matters && index(record[*id].arrival).is_none() {
                ids.push(*id);
            }
        }
        ids.extend(record.answered_in(*event).filter(|it| index(Some(it.asked)).is_some()).filter_map(|it| it.reply));
    }
    let mut arrows = Vec::new();
    for id in ids {
        let message = &record[id];
        let label = message_text(record, message);
        let untold = message.arrival.filter(|_| index(message.arrival).is_none());
        let is_overtaken = |arrival: &EventId| {
            events.iter().any(|it| Some(*it) > message.sender && it < arrival && record[*it].node == Some(message.to))
        };
        arrows.push(Arrow {
            arrives_before: untold.filter(is_overtaken).and_then(|arrival| events.iter().position(|it| *it > arrival)),
            message: id,
            from: message.from,
            to: message.to,
            sent: index(message.sender),
            received: index(message.arrival),
            kind: message.kind.clone(),
            fields: message.fields(),
            label: if label.en.len() <= LABEL { label } else { same(&message.kind) },
            is_lost: message.is_lost,
            is_in_flight: !message.is_lost
                && events.last().is_some_and(|last| message.arrival_by(*last).is_none())
                && events.iter().any(|event| record[*event].node == Some(message.to)),
        });
    }
    arrows
}
