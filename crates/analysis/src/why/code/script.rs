//! A script. It says which line had each output, what it read, and which conditions decided.

use super::built_in::narration;
use super::interface::{Code, Output, Wanted, Wording};
use crate::why::changes::Change;
use crate::why::record::{Input, Record};
use crate::why::recorder::SMALL_VALUE;
use crate::why::text::{Detail, listed, same};
use crate::why::value::{Printer, size};
use crate::why::writes::variables_after;
use netsplit_run::script::{Design, SourceLine};
use netsplit_run::{Capabilities, Recorded, Session};
use netsplit_script::script::running_design;
use netsplit_script::{Flow, MISTAKE, Source, flow};
use netsplit_sim::{Bilingual, EventId, told};
use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;

/// So many conditions of a step are told.
const MOST_CONDITIONS: usize = 3;

pub(super) struct Script<'a> {
    session: &'a dyn Session,
    design: Arc<Design>,
}

impl<'a> Script<'a> {
    pub fn new(session: &'a dyn Session, design: Arc<Design>) -> Script<'a> {
        Script { session, design }
    }

    fn flow(&self, event: EventId) -> Flow {
        let path: Vec<u16> = self.session.trace().path_of(event).collect();
        flow(&self.design, &self.session.scenario().bugs, &path)
    }

    /// The lines and conditions that ran, in order.
    fn path(&self, event: EventId) -> Vec<SourceLine> {
        self.session.trace().path_of(event).filter_map(|step| self.design.line(step)).collect()
    }

    fn wording(&self, record: &Record, event: EventId, disputed: &[Output]) -> Wording {
        if self.is_narrated() {
            return narration(self.session, record, event);
        }
        let mut wording = Wording::default();
        let flow = self.flow(event);
        // The first statements of a handler only prepare, so the last one counts. An answer seldom says more than "done".
        let last = |outputs: &[Output]| {
            flow.effects.iter().rfind(|effect| outputs.iter().any(|it| effect.output == output(record, event, *it)))
        };
        let changes = (0..record[event].changes.len()).map(Output::Change);
        let all = Vec::from_iter(changes.chain(record[event].sent.iter().map(|id| Output::Message(*id))));
        let main = last(disputed).or(last(&all)).or(last(&[Output::Answer]));
        wording.line = main.and_then(|effect| self.design.line(effect.line)).map(|line| (line.row, line.text));
        if record[event].changes.iter().any(|change| self.is_mistake(change) && change.new.is_string()) {
            wording.remark = Some(told!("stops at a mistake in the script", "因脚本出错而停止"));
        }
        let is_asked = matches!(record[event].input, Input::Message(_) | Input::Request(_));
        if record[event].changes_nothing && (is_asked || !record.has_effect(event)) {
            let value = |name: &str| record.value(event, name).map(|it| record.printer().value(it));
            wording.conditions = self.conditions(event, &value).into_iter().map(|(_, text)| text).collect();
        } else if let Some((span, is_true)) = main.and_then(|effect| effect.condition.clone()) {
            let (row, condition) = self.condition_at(span);
            if wording.line.as_ref().is_none_or(|(own, _)| *own != row) {
                let outcome = outcome_text(&condition, is_true);
                wording.conditions.push(told!([outcome], "{outcome} (line {row})", "{outcome}（第 {row} 行）"));
            }
        }
        wording
    }

    /// A node's state has its mistake beside its variables. A script may also have a variable of that name.
    fn is_mistake(&self, change: &Change) -> bool {
        let mut declared = self.design.memory.names.iter().chain(self.design.disk.names);
        change.variable() == MISTAKE && declared.all(|name| *name != MISTAKE)
    }

    /// The row and the text of a whole condition. Its span leaves out the brackets at its ends.
    fn condition_at(&self, span: Range<u32>) -> (u32, String) {
        let text = &self.design.text;
        let before = text[..span.start as usize].trim_end_matches('(');
        let end = text.len() - text[span.end as usize..].trim_start_matches(')').len();
        let rows: Vec<&str> = text[before.len()..end].lines().map(str::trim).collect();
        (before.matches('\n').count() as u32 + 1, rows.join(" "))
    }

    /// The last condition of each line of a handler, and of the functions that those call. It has decided that line.
    /// Each comes with its row. `value` prints a variable as it was before the event.
    fn conditions(&self, event: EventId, value: &dyn Fn(&str) -> Option<String>) -> Vec<(u32, Bilingual)> {
        let path = self.path(event);
        let block = |row: u32| self.design.lines.iter().rfind(|it| it.row < row).map_or("", |it| &it.block);
        let mut deciding: Vec<&SourceLine> = Vec::new();
        for condition in path.iter().filter(|line| line.outcome.is_some()) {
            deciding.retain(|earlier| earlier.row != condition.row);
            deciding.push(condition);
        }
        let handler = path.first().map_or("", |first| block(first.row));
        let own: Vec<&str> = deciding.iter().filter(|it| block(it.row) == handler).map(|it| it.text.as_str()).collect();
        let flow = self.flow(event);
        let function = |row: u32| names(block(row)).nth(1).unwrap_or_default();
        deciding.retain(|condition| {
            if own.is_empty() {
                // A function that only computes a value, such as a field of a message, has decided nothing.
                flow.procedures.iter().any(|line| self.design.lines[usize::from(*line)].block == block(condition.row))
            } else {
                block(condition.row) == handler
                    || own.iter().any(|it| names(it).any(|it| it == function(condition.row)))
            }
        });
        let read = variables_read(&flow);
        let mut all = Vec::new();
        for condition in &deciding[deciding.len().saturating_sub(MOST_CONDITIONS)..] {
            let earlier = &path[..path.iter().rposition(|line| line == *condition).unwrap_or_default()];
            let is_rewritten = |name: &str| {
                let writes =
                    flow.effects.iter().filter(|effect| effect.output == netsplit_script::Output::Variable(name));
                writes
                    .filter_map(|it| self.design.line(it.line))
                    .any(|it| it.row != condition.row && earlier.contains(&it))
            };
            let mut values = Vec::new();
            for name in read.iter().filter(|name| names(&condition.text).any(|it| it == *name)) {
                // The value from before the event is not the one that was tested.
                if !is_rewritten(name) {
                    values.extend(value(name).and_then(|value| tested_value(condition, name, &value)));
                }
            }
            let mut outcome = outcome(&path, condition).unwrap_or_default();
            // The names in a function's condition mean nothing in the handler.
            if block(condition.row) != handler {
                let function = function(condition.row);
                outcome = told!([outcome], "{outcome} in `{function}`", "`{function}` 中的 {outcome}");
            }
            all.push((condition.row, with_values(outcome, &values)));
        }
        all
    }

    fn variables_read(&self, event: EventId) -> BTreeSet<String> {
        variables_read(&self.flow(event))
    }
}

pub(in crate::why) fn variables_read(flow: &Flow) -> BTreeSet<String> {
    let mut all = BTreeSet::new();
    for source in flow.effects.iter().flat_map(|effect| &effect.data).chain(&flow.tested) {
        if let Source::Variable(name) = source {
            all.insert((*name).to_owned());
        }
    }
    all
}

/// The conditions that decided an event of a script, as stories tell them, and the line of the last one in
/// [`About::lines`](netsplit_protocols::About::lines). Nothing if no condition was tested, or the script is not somebody's own.
pub fn deciding_conditions(session: &dyn Session, event: EventId) -> Option<(Bilingual, Option<u16>)> {
    let Recorded::Run(recording) = session.recorded() else { return None };
    let script = Script::new(session, running_design(recording)?);
    // Whoever plays a built-in script has not read it, and has its sentences.
    if script.is_narrated() {
        return None;
    }
    let node = session.trace().event(event)?.somewhere()?;
    let before = LazyCell::new(|| variables_after(session, node, event.0).unwrap_or_default());
    let value = |name: &str| {
        let small = before.get(name).filter(|value| size(value) <= SMALL_VALUE)?;
        Some(Printer::new(session.names()).value(small))
    };
    let (rows, texts): (Vec<u32>, Vec<Bilingual>) = script.conditions(event, &value).into_iter().unzip();
    let row = *rows.last()?;
    let line = script.design.lines.iter().rposition(|line| line.row < row);
    let text = texts.into_iter().reduce(|all, next| told!([all, next], "{all}; {next}", "{all}；{next}"))?;
    Some((text, line.and_then(|line| u16::try_from(line).ok())))
}

impl Code for Script<'_> {
    fn is_narrated(&self) -> bool {
        !Capabilities::of(self.session.scenario()).can_edit_source
    }

    /// A start gives every variable its first value, but has changed only those that its handler sets.
    fn amend(&self, record: &mut Record) {
        // Readers of a script know its messages by their fields.
        record.messages.iter_mut().for_each(|message| message.description = None);
        for (id, event) in (0..).map(EventId).zip(&mut record.events).filter(|(_, it)| it.input == Input::Start) {
            let written = self.writes(id);
            event.changes.retain(|change| written.contains(change.variable()));
        }
    }

    fn reads(&self, _record: &Record, event: EventId) -> BTreeSet<String> {
        self.variables_read(event)
    }

    fn writes(&self, event: EventId) -> BTreeSet<String> {
        let mut all = BTreeSet::new();
        for effect in self.flow(event).effects {
            if let netsplit_script::Output::Variable(name) = effect.output {
                all.insert(name.to_owned());
            }
        }
        all
    }

    fn wordings(&self, record: &Record, events: &[Wanted]) -> Vec<Wording> {
        events.iter().map(|it| self.wording(record, it.event, &it.outputs[..it.disputed])).collect()
    }

    fn change_text(&self, record: &Record, change: &Change) -> Option<Bilingual> {
        (!self.is_mistake(change)).then(|| change.text(record.printer()))
    }

    fn lines(&self, event: EventId, in_full: bool) -> Vec<Detail> {
        let path = self.path(event);
        let mut rows = Vec::new();
        let mut details = Vec::new();
        for SourceLine { row, text, .. } in path.iter().filter(|line| line.outcome.is_none()) {
            if rows.contains(row) {
                continue;
            }
            rows.push(*row);
            let mut tests: Vec<_> =
                path.iter().filter(|it| it.row == *row).filter_map(|it| outcome(&path, it)).collect();
            tests.dedup();
            let (gap, tests) = (if tests.is_empty() { "" } else { "  // " }, listed(&tests));
            let text = told!([tests], "{text}{gap}{tests}", "{text}{gap}{tests}");
            details.push(Detail::new(told!("line {row}", "第 {row} 行"), text));
        }
        if in_full { details } else { vec![Detail::new(told!("lines", "行"), same(ranges(&rows)))] }
    }
}

/// An output as a script's flow names it.
fn output(record: &Record, event: EventId, output: Output) -> netsplit_script::Output<'_> {
    match output {
        Output::Change(nth) => netsplit_script::Output::Variable(record[(event, nth)].variable()),
        Output::Message(id) => netsplit_script::Output::Message(&record[id].kind),
        Output::Answer => netsplit_script::Output::Answer,
    }
}

/// The words of some code.
pub(in crate::why) fn names(code: &str) -> impl Iterator<Item = &str> {
    code.split(|letter: char| !letter.is_alphanumeric() && letter != '_')
}

/// How a condition of a path came out. Nothing for a line.
pub(in crate::why) fn outcome(path: &[SourceLine], condition: &SourceLine) -> Option<Bilingual> {
    let is_true = condition.outcome?;
    let mut opposite = condition.clone();
    opposite.outcome = Some(!is_true);
    let text = &condition.text;
    if path.contains(&opposite) {
        return Some(told!("`{text}` is true in one pass and false in another", "`{text}` 有时为真，有时为假"));
    }
    Some(outcome_text(text, is_true))
}

fn outcome_text(text: &str, is_true: bool) -> Bilingual {
    if is_true { told!("`{text}` is true", "`{text}` 为真") } else { told!("`{text}` is false", "`{text}` 为假") }
}

/// `term = 2`, for a name in a condition. Nothing if the condition's outcome says that already.
pub(in crate::why) fn tested_value(condition: &SourceLine, name: &str, value: &str) -> Option<Bilingual> {
    let words: Vec<&str> = condition.text.split_whitespace().collect();
    let is_said = words == [name] || words == [name, "==", value] || words == [name, "!=", value];
    (!is_said).then(|| same(format!("{name} = {value}")))
}

/// An outcome, with the values that it rests on.
pub(in crate::why) fn with_values(outcome: Bilingual, values: &[Bilingual]) -> Bilingual {
    if values.is_empty() {
        return outcome;
    }
    let values = listed(values);
    told!([outcome, values], "{outcome}, with {values}", "{outcome}（此时 {values}）")
}

/// `12-14, 3, 15`.
fn ranges(rows: &[u32]) -> String {
    let mut all = Vec::new();
    for range in rows.chunk_by(|row, next| row + 1 == *next) {
        all.push(if let [first, .., last] = range { format!("{first}-{last}") } else { range[0].to_string() });
    }
    all.join(", ")
}
