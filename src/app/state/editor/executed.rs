//! Which lines of the editor's text an event has executed. A script's trace has them, and for JavaScript a worker finds them.
//! Lines count from 1.

use crate::app::state::State;
use netsplit_program::HandlerKind;
use netsplit_sim::trace::What;
use netsplit_sim::{EventId, NodeId};
use std::ops::RangeInclusive;

/// A handler, a timer's function, or a function that they call.
#[derive(Clone, PartialEq)]
pub(crate) struct Function {
    pub name: String,
    pub lines: RangeInclusive<u32>,
    /// The line at which it began, or went on after an `await`.
    pub entry: u32,
}

impl Function {
    fn length(&self) -> u32 {
        self.lines.end().saturating_sub(*self.lines.start())
    }
}

/// The code of one event.
#[derive(Default)]
pub(crate) struct Executed {
    pub functions: Vec<Function>,
    /// Of a script, every line that ran. Of JavaScript, those that changed a variable or led to a call.
    pub lines: Vec<u32>,
    /// Of JavaScript, every line on which a statement ran.
    pub statements: Vec<u32>,
}

impl Executed {
    /// Nothing if the run is of another text than the editor's.
    pub fn in_event(state: &State, event: EventId) -> Executed {
        match () {
            () if state.editor.is_ahead() => Executed::default(),
            () if state.editor.is_javascript => of_javascript(state, event).unwrap_or_default(),
            () => of_script(state, event),
        }
    }

    /// The innermost function around a line.
    pub fn function_at(&self, line: u32) -> Option<&Function> {
        self.functions.iter().filter(|it| it.lines.contains(&line)).min_by_key(|it| it.length())
    }
}

fn of_javascript(state: &State, event: EventId) -> Option<Executed> {
    let code = state.programs.code(&state.run)?.get(&event)?;
    let handlers = code.handlers.iter().filter(|it| it.kind != HandlerKind::TopLevel);
    let writers = code.variables.iter().flatten().filter_map(|change| change.json.as_ref().and(change.line));
    let calls = code.calls.iter().flat_map(|call| call.lines.iter().copied());
    Some(Executed {
        functions: handlers
            .map(|it| Function { name: it.name.clone(), lines: it.lines.clone(), entry: it.line })
            .collect(),
        lines: calls.chain(writers).chain(code.guard.as_ref().map(|guard| guard.line)).collect(),
        statements: code.statements.clone(),
    })
}

fn of_script(state: &State, event: EventId) -> Executed {
    let (all, rows) = (state.run.about().lines, &state.editor.rows);
    let mut executed = Executed::default();
    let numbers = state.run.session().trace().lines_of(event).map(usize::from);
    for number in numbers.filter(|number| *number < all.len().min(rows.len())) {
        let line = rows[number] + 1;
        executed.lines.push(line);
        if executed.function_at(line).is_none() {
            let is_inside = |other: &usize| all.get(*other).is_some_and(|it| it.block == all[number].block);
            let first = (0..number).rev().take_while(is_inside).last().unwrap_or(number);
            let last = (number..rows.len()).take_while(is_inside).last().unwrap_or(number);
            let name = all[number].block.en.to_owned();
            executed.functions.push(Function { name, lines: rows[first] + 1..=rows[last] + 1, entry: line });
        }
    }
    executed
}

/// The recorded events that have run a line or the innermost function around it, at one node or at any.
pub(crate) fn events_at_line(state: &State, line: u32, node: Option<NodeId>) -> Vec<EventId> {
    let trace = state.run.session().trace();
    let all = || trace.events_in(0..trace.len()).map(|(event, row)| (event, row, Executed::in_event(state, event)));
    let innermost = all().filter_map(|(.., code)| code.function_at(line).map(Function::length)).min();
    let has_run = |code: &Executed| {
        code.lines.contains(&line) || code.function_at(line).is_some_and(|it| Some(it.length()) == innermost)
    };
    let found = all().filter(|(_, row, code)| has_run(code) && (node.is_none() || row.somewhere() == node));
    // A program's restart has the code of the start that follows it.
    let found = found.filter(|(_, row, _)| !(state.editor.is_javascript && matches!(row.what, What::Fault(_))));
    found.map(|(event, ..)| event).collect()
}
