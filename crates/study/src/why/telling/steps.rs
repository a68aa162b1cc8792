//! Tells the steps of a story, each in one sentence: who, on what, and what it changes, sends and answers.

use super::messages::{fate, message_text, oddity, sent_text};
use crate::why::changes::Change;
use crate::why::code::Output;
use crate::why::code::interface::Wording;
use crate::why::outline::Outline;
use crate::why::outline::origin::since_crash;
use crate::why::outline::steps::Chosen;
use crate::why::record::request::Request;
use crate::why::record::{Input, Record};
use crate::why::story::{Arrow, StoryStep};
use crate::why::text::{at_most, capitalised, clauses, listed, same};
use crate::why::value::variant;
use netsplit_sim::InterventionKind::{Crash, Cut, Mend, Partition, Relink};
use netsplit_sim::{Bilingual, EventId, MsgId, told};
use serde_json::Value;

/// A step tells so many groups of messages besides those that matter, and so many answers.
const MOST_MESSAGES: usize = 3;
const MOST_ANSWERS: usize = 3;
/// A broadcast to so many nodes can be drawn whole.
const MOST_ARROWS: usize = 4;
/// The characters for a value or a label in the picture.
const LABEL: usize = 28;

/// One step that is being told.
struct Teller<'a> {
    outline: &'a Outline<'a>,
    record: &'a Record,
    event: EventId,
    step: &'a Chosen,
    wording: Wording,
    changes: Vec<Change>,
}

/// All steps. A protocol's sentence says what should happen, so the steps in which a bug acts do without it.
pub(in crate::why) fn story_steps(outline: &Outline, has_bug: &dyn Fn(EventId) -> bool) -> Vec<StoryStep> {
    let record = outline.record;
    let mut wanted = Vec::new();
    for (event, step) in &outline.steps {
        let sent = record[*event].sent.iter().map(|id| Output::Message(*id));
        wanted.push((*event, step.outputs.iter().copied().chain([Output::Answer]).chain(sent).collect()));
    }
    let mut all = Vec::new();
    for ((&event, step), mut wording) in outline.steps.iter().zip(outline.code.wordings(record, &wanted)) {
        if has_bug(event) {
            wording.sentence = None;
        }
        let mut changes: Vec<Change> = step.changes().map(|nth| record[(event, nth)].clone()).collect();
        // An old value that no step has made would contradict the earlier steps.
        for change in changes.iter_mut().filter(|change| !change.is_items) {
            if !outline.untold_changes(event, &change.path).is_empty() {
                change.old = Value::Null;
            }
        }
        all.push(Teller { outline, record, event, step, wording, changes }.tell(all.len() + 1));
    }
    all
}

/// What sets an event off, unless that is a message.
pub(in crate::why) fn input_text(record: &Record, event: EventId, wording: &Wording) -> Bilingual {
    let node = record[event].node.map_or("", |node| record.name(node));
    match (record[event].input, &wording.timer) {
        (Input::Timer(_), Some(timer)) => told!([timer], "{node}'s {timer} expires", "{node} 的{timer}到期"),
        (Input::Timer(timer), None) => told!("{node}'s timer `{timer}` expires", "{node} 的定时器 `{timer}` 到期"),
        (Input::Request(index), _) => {
            told!("{node} gets the request `{}`", "{node} 收到请求 `{}`", record.requests[index].text)
        }
        (Input::Fault(index), _) => record.faults[index].text.clone(),
        (Input::Unknown, _) => same(node),
        (Input::Start, _) => told!("{node} starts", "{node} 启动"),
        (Input::Continues(earlier), _) => told!("{node} finishes {earlier}", "{node} 完成 {earlier}"),
        (Input::Message(_) | Input::Outside, _) => {
            told!("{node} runs none of the code under test", "{node} 没有运行被测代码")
        }
    }
}

impl Teller<'_> {
    fn tell(self, number: usize) -> StoryStep {
        let Teller { record, event, step, .. } = self;
        let fault = record.fault(event);
        let is_of_network = fault.is_some_and(|fault| matches!(fault.kind, Cut | Mend | Partition | Relink));
        StoryStep {
            number,
            event,
            at: record[event].at,
            node: if is_of_network { None } else { record[event].node },
            text: self.sentence(true),
            summary: self.sentence(false),
            value: self.value(),
            reads: self.reads(),
            faults: fault.map(|fault| fault.event).into_iter().chain(step.faults.clone()).collect(),
            is_crash: fault.is_some_and(|fault| fault.is_crash()) || record.crash_before(event).is_some(),
            is_cut: fault.is_some_and(|fault| matches!(fault.kind, Cut | Partition) && !fault.is_repair()),
            is_conflict: step.is_conflict,
            is_folded: step.is_folded,
            is_decisive: false,
            is_trigger: false,
            changes: self.changes,
            handler: self.wording.handler,
            line: self.wording.line,
        }
    }

    /// Unless it is `in_full`, it has only the main change, and no contents of messages.
    fn sentence(&self, in_full: bool) -> Bilingual {
        let Teller { record, event, .. } = *self;
        let mut done = vec![self.changes_text(in_full)];
        done.extend(self.step.stopped.map(|timer| told!("stops its timer `{timer}`", "停止定时器 `{timer}`")));
        if record[event].waits_for_disk && in_full && self.wording.sentence.is_none() {
            done.push(told!("waits for its disk", "等待写盘"));
        }
        done.extend([self.sends(in_full), self.answers()]);
        let is_reaction = matches!(record[event].input, Input::Message(_) | Input::Timer(_));
        if is_reaction
            && record[event].changes_nothing
            && !record.has_effect(event)
            && !self.outline.code.has_hidden_state()
        {
            done.push(told!("no variable changes", "没有变量改变"));
        }
        done.extend(self.wording.remark.clone());
        done.retain(|clause| !clause.en.is_empty());
        let mut text = self.head(in_full);
        if self.wording.sentence.is_none() && record.is_fired(event) {
            text = told!([text], "{text} early", "{text}（提前）");
        }
        let read =
            self.reads().into_iter().map(|(name, value)| same(format!("{name} = {}", record.printer().value(&value))));
        let read = listed(&read.collect::<Vec<_>>());
        if in_full && !read.en.is_empty() {
            text = told!([text, read], "{text}, with {read}", "{text}（此时 {read}）");
        }
        if !done.is_empty() {
            let done = clauses(&done);
            text = match record[event].input {
                Input::Unknown => told!([text, done], "{text} {done}", "{text} {done}"),
                _ => told!([text, done], "{text}: {done}", "{text}：{done}"),
            };
        }
        match self.step.repeats {
            0 | 1 => told!([text], "{text}.", "{text}。"),
            again => {
                told!([text], "{text}. {again} more of this type follow.", "{text}。此后同类事件还有 {again} 次。")
            }
        }
    }

    fn head(&self, in_full: bool) -> Bilingual {
        let Teller { record, event, outline, .. } = *self;
        if let Some(crash) = record.crash_before(event).filter(|crash| self.step.faults.contains(&crash.event)) {
            if crash.kind == Crash && !crash.is_unusual {
                return told!("{} crashes and restarts", "{} 崩溃后重启", record.name(crash.nodes[0]));
            }
            let crash = &crash.text;
            return told!([crash], "{crash}. It restarts", "{crash}。随后重启");
        }
        let Some(message) = record.received(event) else {
            return self
                .wording
                .sentence
                .clone()
                .unwrap_or_else(|| capitalised(input_text(record, event, &self.wording)));
        };
        let node = record.name(message.to);
        let from = record.name(message.from);
        let odd = oddity(record, event, &|earlier| outline.number(earlier).map(|it| told!("step {it}", "第 {it} 步")));
        let Some((sender, number)) = message.sender.and_then(|it| Some((it, outline.number(it)?))) else {
            let what = message_text(record, message);
            return told!([what], "{node} gets {what} from {from}", "{node} 收到 {from} 的 {what}");
        };
        let siblings = record[sender].sent.iter().map(|id| &record[*id]);
        let is_ambiguous = siblings.filter(|it| it.to == message.to && it.kind == message.kind).count() > 1;
        let is_in_view = self.step.is_folded || !outline.steps[&sender].is_folded;
        let is_told = if self.wording.sentence.is_some() {
            // What it does with the message says more.
            !self.changes.is_empty() || !self.answered().is_empty()
        } else {
            is_in_view && !is_ambiguous && !outline.code.is_narrated()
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

    fn reads(&self) -> Vec<(String, Value)> {
        self.step
            .reads
            .iter()
            .filter_map(|name| Some((name.clone(), self.record.value(self.event, name)?.clone())))
            .collect()
    }

    fn changes_text(&self, in_full: bool) -> Bilingual {
        let Teller { record, event, outline, .. } = *self;
        let mut told = Vec::new();
        for (change, nth) in self.changes.iter().zip(self.step.changes()) {
            let Some(mut text) = outline.code.change_text(record, change) else { continue };
            if let Some(difference) = since_crash(record, (event, nth)).map(|it| it.text(record.printer())) {
                text = told!(
                    [text, difference],
                    "{text} (since the crash, {difference})",
                    "{text}（与崩溃前相比，{difference}）"
                );
            }
            told.push(text);
        }
        let others = record[event].changes.len() - told.len();
        if !in_full {
            told.truncate(usize::from(self.wording.sentence.is_none()));
        } else if others > 0 && !outline.code.is_narrated() {
            told.push(told!("other changes: {others}", "另有 {others} 处改变"));
        }
        listed(&told)
    }

    /// In a protocol's own words, the receiver's step tells a message. So only the unusual fates are left to tell.
    fn sends(&self, in_full: bool) -> Bilingual {
        let Teller { record, event, outline, .. } = *self;
        let mut sent = self.step.messages();
        let important = sent.len();
        if self.wording.sentence.is_some() {
            sent.retain(|id| !fate(record, *id, outline.end).en.is_empty());
        } else {
            sent.extend(record[event].sent.iter().filter(|id| !sent.contains(id)).collect::<Vec<_>>());
            sent.retain(|id| self.answered().iter().all(|request| request.reply != Some(*id)));
        }
        if sent.is_empty() {
            return same("");
        }
        let is_awaited = self.step.messages().iter().any(|id| record[*id].arrival_by(outline.end).is_none());
        let mut with_content = self.step.messages();
        with_content.retain(|id| record[*id].arrival.is_some_and(|arrival| outline.steps.contains_key(&arrival)));
        with_content.push(sent[0]);
        let groups = sent_text(
            record,
            &sent,
            if in_full { &with_content } else { &[] },
            if is_awaited { outline.end } else { EventId::NONE },
        );
        let all = listed(&at_most(groups, MOST_MESSAGES.max(important + 1), ("messages", "条消息")));
        told!([all], "sends {all}", "发送 {all}")
    }

    /// The story's requests that it answers.
    fn answered(&self) -> Vec<&Request> {
        self.record.answered_in(self.event).filter(|request| self.outline.steps.contains_key(&request.asked)).collect()
    }

    fn answers(&self) -> Bilingual {
        let mut told = Vec::new();
        for request in self.answered() {
            let text = &request.text;
            let answer = request
                .reply
                .map_or_else(|| same(&request.answer_text), |id| message_text(self.record, &self.record[id]));
            told.push(match self.outline.number(request.asked) {
                _ if request.asked == self.event => told!([answer], "answers {answer}", "响应 {answer}"),
                Some(step) => {
                    told!(
                        [answer],
                        "answers `{text}` of step {step} with {answer}",
                        "对第 {step} 步的 `{text}` 响应 {answer}"
                    )
                }
                None => continue,
            });
        }
        clauses(&at_most(told, MOST_ANSWERS, ("answers", "个响应")))
    }

    /// The answer or the main change, if a few characters can say it.
    fn value(&self) -> String {
        let mut texts = Vec::new();
        if self.step.outputs.contains(&Output::Answer) {
            texts.extend(self.answered().first().map(|request| request.answer_text.clone()));
        }
        if let Some(nth) = self.step.changes().next() {
            texts.extend(since_crash(self.record, (self.event, nth)).map(|it| it.text(self.record.printer()).en));
            let change = &self.changes[0];
            let new = match variant(&change.new) {
                Some((role, _)) if change.is_other_case() && self.outline.code.is_narrated() => role.to_owned(),
                _ => self.record.printer().value(&change.new),
            };
            texts.extend((!change.is_items).then(|| format!("{} = {new}", change.place())));
        }
        texts.into_iter().find(|text| text.chars().count() <= LABEL).unwrap_or_default()
    }
}

/// The messages that the steps receive, and the others that matter.
pub(in crate::why) fn arrows(outline: &Outline) -> Vec<Arrow> {
    let record = outline.record;
    let events = outline.events();
    let index = |event: Option<EventId>| events.binary_search(&event?).ok();
    let mut ids = Vec::new();
    for (event, step) in &outline.steps {
        if let Input::Message(id) = record[*event].input {
            ids.push(id);
        }
        let told = step.messages();
        // Where a broadcast is partly lost, it matters who gets it.
        let is_like_lost =
            |id: &MsgId| told.iter().any(|it| record[*it].is_lost && record[*it].json == record[*id].json);
        let is_small = record[*event].sent.len() <= MOST_ARROWS;
        for id in &record[*event].sent {
            if (told.contains(id) || is_small && is_like_lost(id)) && index(record[*id].arrival).is_none() {
                ids.push(*id);
            }
        }
        ids.extend(record.answered_in(*event).filter(|it| index(Some(it.asked)).is_some()).filter_map(|it| it.reply));
    }
    let mut arrows = Vec::new();
    for id in ids {
        let message = &record[id];
        let label = message_text(record, message);
        arrows.push(Arrow {
            message: id,
            from: message.from,
            to: message.to,
            sent: index(message.sender),
            received: index(message.arrival),
            kind: message.kind.clone(),
            fields: message.fields(),
            label: if label.en.len() <= LABEL { label } else { same(&message.kind) },
            is_lost: message.is_lost,
        });
    }
    arrows
}
