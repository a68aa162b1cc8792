//! Says where changed code first acts differently from a find: in what it sends, answers or keeps.
//!
//! The old code follows the steps too, and the two runs are compared. So no difference comes from the following itself.
//!
//! Only the fields and variables that both versions have are compared. A fix often adds one, and the reader wants to know where that
//! first has an effect.

use super::answer::Difference;
use super::outcome::open;
use netsplit_analysis::NUMBERING_FIELDS;
use netsplit_analysis::steps::{Action, Followed, Step, Steps, follow};
use netsplit_analysis::why::{Printer, changes, part_at};
use netsplit_program::label;
use netsplit_protocols::any::{AnyWorld, Seen};
use netsplit_run::state::{TreeStep, tree};
use netsplit_run::{Capabilities, Recorded, Session, open_to_judge, program, script};
use netsplit_script::script::NO_MISTAKES;
use netsplit_sim::trace::What;
use netsplit_sim::{Bilingual, EventId, MsgId, NodeId, Shape, told};
use netsplit_text::{CollectMap, CollectSet};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow;

/// Contents and variables are compared in the first events only. They take much memory.
const MOST_EVENTS: u32 = 5_000;

/// The first step at which the run of the changed code differs from the find. `steps` have the find's own code.
pub(super) fn first(find: &dyn Session, steps: &Steps, changed: &Followed) -> Option<Difference> {
    let steps = &Steps { may_swap: false, ..steps.clone() };
    let original = follow(steps, &open, steps.allowance(find.about(), &|_| false), 2 * find.cursor().events)?;
    let old = Effects::of(&*original.session);
    let new = Effects::of(&*changed.session);
    for (index, step) in steps.list[..steps.end()].iter().enumerate() {
        if let Some(text) = of_step(step, (&old, original.event_of(index)), (&new, changed.event_of(index))) {
            return Some(at(steps, index, changed, text));
        }
    }
    first_extra_message(steps, &original, changed)
        .or_else(|| first_other_answer(find, changed))
        .or_else(|| first_other_timeout(steps, &original, changed))
}

/// The places of all steps that the two versions of the code take differently.
pub(super) fn all(steps: &Steps, original: &Followed, changed: &Followed) -> BTreeSet<usize> {
    let old = Effects::of(&*original.session);
    let new = Effects::of(&*changed.session);
    let differs = |index: &usize| {
        of_step(&steps.list[*index], (&old, original.event_of(*index)), (&new, changed.event_of(*index))).is_some()
    };
    (0..steps.end()).filter(differs).collect()
}

/// How a step differs in two runs. Each comes with the event that stands for the step.
fn of_step(step: &Step, old: (&Effects, Option<EventId>), new: (&Effects, Option<EventId>)) -> Option<Bilingual> {
    match (old, new) {
        ((old, Some(before)), (new, Some(after))) => Pair { old, before, new, after }.difference(),
        ((old, Some(_)), (_, None)) => missed(step, old.run.names()),
        ((_, None), _) => None,
    }
}

/// A difference at the step of a place.
pub(super) fn at(steps: &Steps, index: usize, followed: &Followed, text: Bilingual) -> Difference {
    Difference { step: steps.list[index].event, event: event_near(followed, index).unwrap_or(EventId(0)), text }
}

/// The first timer that expires although it did not, or at another time.
fn first_other_timeout(steps: &Steps, original: &Followed, changed: &Followed) -> Option<Difference> {
    let timeouts =
        |run: &Followed| -> Vec<_> {
            let rows = run.session.trace().events();
            rows.filter_map(|(event, row)| {
                if let What::Timer(name) = row.what { Some((event, (row.at, row.node, name))) } else { None }
            })
            .collect()
        };
    let known: BTreeSet<_> = timeouts(original).into_iter().map(|(_, timeout)| timeout).collect_set();
    let (event, (time, node, name)) = timeouts(changed).into_iter().find(|(_, timeout)| !known.contains(timeout))?;
    let index = (0..steps.end()).rfind(|index| changed.event_of(*index).is_some_and(|it| it <= event))?;
    let is_step = changed.event_of(index) == Some(event);
    let node = &changed.session.names()[node.index()];
    let text = told!("{node}'s timer `{name}` expires at another time", "{node} 的定时器 `{name}` 在另一个时间到期");
    (is_step || time <= original.session.cursor().time).then(|| at(steps, index, changed, text))
}

/// The final reads of a program's test come after its steps.
fn first_other_answer(find: &dyn Session, followed: &Followed) -> Option<Difference> {
    let mut run = open_to_judge(followed.scenario.clone()).ok()?;
    run.advance(followed.scenario.until, MOST_EVENTS);
    for (old, new) in find.history().into_iter().zip(run.history()).filter(|(old, new)| old.op == new.op) {
        if let (Some((step, _, before)), Some((event, _, after))) = (old.answer, new.answer)
            && before != after
        {
            let client = &find.names()[old.node.index()];
            let [before, after] = [before, after].map(|answer| Printer::new(find.names()).value(&answer));
            let text = told!("{client} gets {after}, not {before}", "{client} 得到 {after}，而不是 {before}");
            return Some(Difference { step, event, text });
        }
    }
    None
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
            let [from, to] = [message.kind.from, message.kind.to].map(|node| &names[node.index()]);
            let tag = message.kind.tag;
            Some(told!("{to} no longer gets {from}'s `{tag}`", "{to} 不再收到 {from} 的 `{tag}`"))
        }
        _ => None,
    }
}

/// The first message that is sent in no step, as a retry is.
fn first_extra_message(steps: &Steps, original: &Followed, followed: &Followed) -> Option<Difference> {
    let matched: BTreeMap<EventId, usize> =
        (0..steps.list.len()).filter_map(|index| Some((followed.event_of(index)?, index))).collect_map();
    let names = followed.session.names();
    let mut messages = followed.session.trace().messages_in(0..u32::MAX).map(|(_, message)| message);
    let known: BTreeSet<_> =
        original.session.trace().messages_in(0..u32::MAX).map(|(_, it)| (it.name, it.tag.name)).collect_set();
    let is_in_step = |event: EventId| event.index() < names.len() || matched.contains_key(&event);
    let extra = messages.find(|it| !is_in_step(it.cause) && !known.contains(&(it.name, it.tag.name)))?;
    if extra.sent > original.session.cursor().time {
        return None;
    }
    let (_, index) = matched.range(..extra.cause).next_back()?;
    let (from, to, tag) = (&names[extra.name.from.index()], &names[extra.name.to.index()], extra.tag.name);
    Some(at(
        steps,
        *index,
        followed,
        told!("{from} goes on to send `{tag}` to {to}", "{from} 随后还向 {to} 发送 `{tag}`"),
    ))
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

        recording.review(0..MOST_EVENTS, &mut |seen| {
            match seen {
                Seen::Sent(body) => effects.contents.push(tree(body, run.names())),
                Seen::Over(event, world) => {
                    let node = run.trace().event(event).and_then(|row| row.somewhere());
                    effects.variables.push(node.map_or(Value::Null, |node| variables(run, world, node)));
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

/// The variables of a node, by their names.
pub(super) fn variables(run: &dyn Session, world: &dyn AnyWorld, node: NodeId) -> Value {
    let durable = tree(world.durable(node), run.names());
    let mut volatile = world.volatile(node).map_or(Value::Null, |state| tree(state, run.names()));
    if Capabilities::of(run.scenario()).needs_runtime {
        // A program's variables are those that it shows.
        return volatile.get_mut("state").map(Value::take).unwrap_or_default();
    }
    if !Capabilities::of(run.scenario()).can_edit_source {
        return json!({ "durable": durable, "volatile": volatile });
    }
    // A fix may move a variable from the memory to the disk.
    let all = [&durable, &volatile].into_iter().filter_map(Value::as_object).flatten();
    all.filter(|(name, _)| *name != script::PRINTED).map(|(name, value)| (name, value.clone())).collect()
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
        let is_error = |name| [program::KEEPS_RUNNING, NO_MISTAKES].contains(&name);
        if self.old.run.violations().iter().any(|it| it.event == self.before && is_error(it.invariant)) {
            return Some(told!("{node} no longer has an error", "{node} 不再出错"));
        }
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
                if let Some(text) = fields.and_then(|(_, new)| label(new)) {
                    return Some(told!("sends other bytes as `{tag}({text})`", "发送的 `{tag}({text})` 字节不同"));
                }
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
        let print = |answer| Printer::new(self.old.run.names()).value(answer);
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

    /// The first part that two values both have, and that differs.
    fn other_field(&self, old: &Value, new: &Value) -> Option<Bilingual> {
        let is_shared = |name: &String| {
            old.get(name).is_some() && new.get(name).is_some() && !NUMBERING_FIELDS.contains(&name.as_str())
        };
        let change = changes(&[], old, new)
            .into_iter()
            .find(|it| matches!(it.path.first(), Some(TreeStep::Key(name)) if is_shared(name)))?;
        let place = change.place();
        let [old, new] = [old, new].map(|whole| Printer::new(self.old.run.names()).value(part_at(whole, &change.path)));
        Some(if old == new {
            told!("another value of {place}", "{place} 的值不同")
        } else {
            told!("{place} = {new}, not {old}", "{place} = {new}，而不是 {old}")
        })
    }
}
