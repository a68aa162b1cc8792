//! Says where changed code first acts differently from a find: in what it sends, answers or keeps.
//!
//! Only the fields and variables that both versions have are compared. A fix often adds one, and the reader wants to know where that
//! first has an effect.

use super::answer::Difference;
use crate::sweep::steps::{Action, Followed, Step, Steps};
use crate::why::value::Printer;
use netsplit_protocols::any::Seen;
use netsplit_run::state::tree;
use netsplit_run::{Recorded, Session, open_to_judge, program, script};
use netsplit_sim::{Bilingual, EventId, MsgId, Shape, told};
use serde_json::{Map, Value};
use std::collections::BTreeMap;
use std::ops::ControlFlow;

/// Contents and variables are compared in the first events only. They take much memory.
const MOST_EVENTS: u32 = 5_000;
/// The fields that only number a program's messages.
const NUMBERS: [&str; 2] = ["msg_id", "in_reply_to"];

/// The first step at which a run differs from the find that it has followed, and how.
pub(super) fn first(find: &dyn Session, steps: &Steps, followed: &Followed) -> Option<Difference> {
    let old = Effects::of(find);
    let new = Effects::of(&*followed.session);
    for (index, step) in steps.list[..steps.end()].iter().enumerate() {
        let text = match followed.event_of(index) {
            Some(event) if is_event(find, step) => {
                Pair { old: &old, before: step.event, new: &new, after: event }.difference()
            }
            None if followed.has_missed(index) => missed(step, find.names()),
            _ => None,
        };
        if let Some(text) = text {
            return Some(at(steps, index, followed, text));
        }
    }
    match first_extra_message(steps, followed) {
        Some((index, text)) => Some(at(steps, index, followed, text)),
        None => first_other_answer(find, followed),
    }
}

/// A difference at the step of a place.
pub(super) fn at(steps: &Steps, index: usize, followed: &Followed, text: Bilingual) -> Difference {
    Difference { step: steps.list[index].event, event: event_near(followed, index).unwrap_or(EventId(0)), text }
}

/// The final reads of a program's test come after its steps.
fn first_other_answer(find: &dyn Session, followed: &Followed) -> Option<Difference> {
    let mut run = open_to_judge(followed.scenario.clone()).ok()?;
    run.advance(followed.scenario.until, MOST_EVENTS);
    for (old, new) in find.history().into_iter().zip(run.history()) {
        if let (Some((step, _, before)), Some((event, _, after))) = (old.answer, new.answer)
            && before != after
        {
            let client = &find.names()[old.node.index()];
            let [before, after] = [before, after].map(|answer| Printer(find.names()).value(&answer));
            let text = told!("{client} gets {after}, not {before}", "{client} 得到 {after}，而不是 {before}");
            return Some(Difference { step, event, text });
        }
    }
    None
}

/// Whether a step was an event of its own in the find. A message that was lost is none.
fn is_event(find: &dyn Session, step: &Step) -> bool {
    match &step.action {
        Action::Arrival(message, _) => {
            find.trace().event(step.event).is_some_and(|row| row.what == netsplit_sim::trace::What::Deliver(message.id))
        }
        Action::Intervention(_, message) => message.is_none(),
        _ => true,
    }
}

fn missed(step: &Step, names: &[String]) -> Option<Bilingual> {
    match &step.action {
        Action::Timeout(timeout) => {
            let node = &names[timeout.node.index()];
            let name = timeout.name;
            match step.sent.first().map(|message| message.kind.tag) {
                Some(tag) => {
                    Some(told!("{node} no longer sends `{tag}` at a timeout", "{node} 不再在超时时发送 `{tag}`"))
                }

                None => Some(told!("{node}'s timer `{name}` no longer expires", "{node} 的定时器 `{name}` 不再到期")),
            }
        }
        Action::Arrival(message, _) => {
            let (from, to, tag) =
                (&names[message.kind.from.index()], &names[message.kind.to.index()], message.kind.tag);
            Some(told!("{to} no longer gets {from}'s `{tag}`", "{to} 不再收到 {from} 的 `{tag}`"))
        }
        _ => None,
    }
}

/// The first message that is sent in no step, as a retry is.
fn first_extra_message(steps: &Steps, followed: &Followed) -> Option<(usize, Bilingual)> {
    let matched: BTreeMap<EventId, usize> =
        (0..steps.list.len()).filter_map(|index| Some((followed.event_of(index)?, index))).collect();
    let names = followed.session.names();
    let mut messages = followed.session.trace().messages_in(0..u32::MAX).map(|(_, message)| message);
    let extra = messages.find(|it| it.cause.index() >= names.len() && !matched.contains_key(&it.cause))?;
    let (_, index) = matched.range(..extra.cause).next_back()?;
    let (from, to, tag) = (&names[extra.name.from.index()], &names[extra.name.to.index()], extra.tag.name);
    Some((*index, told!("{from} goes on to send `{tag}` to {to}", "{from} 随后还向 {to} 发送 `{tag}`")))
}

/// The event of a followed run's scenario that stands for a step, or else for the latest one before it.
fn event_near(followed: &Followed, index: usize) -> Option<EventId> {
    let steered = followed.session.trace().event((0..=index).rev().find_map(|index| followed.event_of(index))?)?;
    let mut run = open_to_judge(followed.scenario.clone()).ok()?;
    run.advance(steered.at, u32::MAX);
    let mut of_node = run.trace().events().rev().filter(|(_, row)| row.node == steered.node).peekable();
    let latest = of_node.peek().map(|(event, _)| *event);
    of_node.find(|(_, row)| row.at == steered.at && row.what == steered.what).map(|(event, _)| event).or(latest)
}

/// What the events of a run have sent, answered and left behind.
struct Effects<'a> {
    run: &'a dyn Session,
    /// The content of each message.
    contents: Vec<Value>,
    /// For each event, the variables of its node afterwards.
    variables: Vec<Value>,
    answers: BTreeMap<EventId, Value>,
}

impl Effects<'_> {
    fn of(run: &dyn Session) -> Effects<'_> {
        let answers = run.history().into_iter().filter_map(|op| op.answer).map(|(event, _, answer)| (event, answer));
        let mut effects = Effects { run, contents: Vec::new(), variables: Vec::new(), answers: answers.collect() };
        let Recorded::Run(recording) = run.recorded() else { return effects };
        let is_program = program::test_of(run.scenario()).is_some();
        recording.review(0..MOST_EVENTS, &mut |seen| {
            match seen {
                Seen::Sent(body) => effects.contents.push(tree(body, run.names())),
                Seen::Over(event, world) => {
                    let mut all = Map::new();
                    if let Some(node) = run.trace().event(event).and_then(|row| row.somewhere()) {
                        for state in [Some(world.durable(node)), world.volatile(node)].into_iter().flatten() {
                            all.extend(tree(state, run.names()).as_object().cloned().unwrap_or_default());
                        }
                    }
                    all.remove(script::PRINTED);
                    // A program's variables are those that it shows.
                    effects.variables.push(if is_program {
                        all.remove("state").unwrap_or_default()
                    } else {
                        all.into()
                    });
                }
            }
            ControlFlow::Continue(())
        });
        effects
    }

    /// The fields of a message, without the name of its type around them.
    fn fields(&self, id: MsgId) -> Option<&Value> {
        self.contents.get(id.index())?.as_object()?.values().next()
    }
}

/// An event of the find, and the one that stands for it.
struct Pair<'a> {
    old: &'a Effects<'a>,
    before: EventId,
    new: &'a Effects<'a>,
    after: EventId,
}

impl Pair<'_> {
    fn difference(&self) -> Option<Bilingual> {
        let node = self.old.run.names().get(self.old.run.trace().event(self.before)?.node.index())?;
        let what = self.in_messages().or_else(|| self.in_answer()).or_else(|| self.in_variables())?;
        Some(told!([what], "{node} {what}", "{node} {what}"))
    }

    fn in_messages(&self) -> Option<Bilingual> {
        let names = self.new.run.names();
        let mut unmatched: Vec<_> = self.new.run.trace().sent_by(self.after).collect();
        let mut missing = None;
        for (id, old) in self.old.run.trace().sent_by(self.before).filter(|(_, it)| it.name.copy == 0) {
            let tag = old.tag.name;
            let Some(place) = unmatched.iter().position(|(_, new)| new.name.to == old.name.to && new.tag.name == tag)
            else {
                missing = missing.or(Some(old));
                continue;
            };
            let fields = self.old.fields(id).zip(self.new.fields(unmatched.remove(place).0));
            if let Some(field) = fields.and_then(|(old, new)| self.other_field(old, new)) {
                return Some(told!([field], "sends `{tag}` with {field}", "发送的 `{tag}` 中 {field}"));
            }
        }
        let extra = unmatched.first().map(|(_, new)| (new.tag.name, &names[new.name.to.index()]));
        let Some(missing) = missing else {
            let (tag, to) = extra?;
            return Some(told!("also sends `{tag}` to {to}", "还向 {to} 发送 `{tag}`"));
        };
        let (tag, to) = (missing.tag.name, names.get(missing.name.to.index())?);
        Some(match extra {
            Some((other, other_to)) => told!(
                "sends `{other}` to {other_to}, and no `{tag}` to {to}",
                "向 {other_to} 发送 `{other}`，而不再向 {to} 发送 `{tag}`"
            ),
            None if missing.tag.shape == Shape::Reply => {
                told!("no longer answers {to} with `{tag}`", "不再用 `{tag}` 回复 {to}")
            }
            None => told!("no longer sends `{tag}` to {to}", "不再向 {to} 发送 `{tag}`"),
        })
    }

    fn in_answer(&self) -> Option<Bilingual> {
        let print = |answer| Printer(self.old.run.names()).value(answer);
        match (self.old.answers.get(&self.before).map(print), self.new.answers.get(&self.after).map(print)) {
            (Some(old), Some(new)) if old != new => Some(told!("answers {new}, not {old}", "回答 {new}，而不是 {old}")),
            (Some(_), None) => Some(told!("no longer answers the request", "不再回答该请求")),
            (None, Some(new)) => Some(told!("answers a request with {new}", "以 {new} 回答请求")),
            _ => None,
        }
    }

    fn in_variables(&self) -> Option<Bilingual> {
        let field = self
            .other_field(self.old.variables.get(self.before.index())?, self.new.variables.get(self.after.index())?)?;
        Some(told!([field], "has {field}", "的 {field}"))
    }

    /// The first field that two tables both have, with different values.
    fn other_field(&self, old: &Value, new: &Value) -> Option<Bilingual> {
        for (name, old) in old.as_object()? {
            if let Some(new) = new.get(name).filter(|new| *new != old && !NUMBERS.contains(&name.as_str())) {
                let printer = Printer(self.old.run.names());
                let (old, new) = (printer.value(old), printer.value(new));
                return Some(if old == new {
                    told!("another {name}", "{name} 不同")
                } else {
                    told!("{name} = {new}, not {old}", "{name} = {new}，而不是 {old}")
                });
            }
        }
        None
    }
}
