//! Finds the variables of a script that a failure needs a crash to lose.
//!
//! A crash loses all of a node's memory, and most of that does no harm. So the run is replayed with each variable on disk that the
//! node reads afterwards. That proves nothing if the restart sets the variable anyway, or if the disk has lost it. Of those, the
//! story says only that they are read.

use super::{Search, start};
use crate::replay::work;
use crate::why::changes::Change;
use crate::why::code::script::names;
use crate::why::outline::Outline;
use crate::why::record::Fault;
use netsplit_run::open_to_judge;
use netsplit_sim::{Bilingual, EventId, told};
use netsplit_text::SharedSort;

/// The most variables that a story names as forgotten.
const MOST_FORGOTTEN: usize = 3;

/// A variable that a node has lost in a crash, and reads before it changes it again.
pub(in crate::why) struct Forgotten {
    variable: String,
    pub restart: EventId,
    pub reader: EventId,
    /// Whether a replay with the variable on disk does not fail.
    is_saved_by_disk: bool,
}

impl Search<'_> {
    /// What the crashes among the `triggers` have lost, as far as the failure may need that.
    pub(super) fn forgotten(&mut self, triggers: &[EventId]) -> Vec<Forgotten> {
        let outline = self.outline;
        let record = outline.record;
        let mut all: Vec<Forgotten> = Vec::new();
        let mut tried = Vec::new();
        for crash in record.faults.iter().rev().filter(|it| it.is_crash() && triggers.contains(&it.event)) {
            for mut forgotten in read_after(outline, crash) {
                let Forgotten { variable, restart, .. } = &forgotten;
                if tried.contains(variable) || all.len() == MOST_FORGOTTEN {
                    continue;
                }
                tried.push(variable.clone());
                let is_durable = record.variables[crash.nodes[0].index()][variable].is_durable;
                let can_be_tried = !is_durable && !outline.code.writes(*restart).contains(variable);
                forgotten.is_saved_by_disk = can_be_tried && self.is_saved_by_disk(variable);
                if forgotten.is_saved_by_disk || !can_be_tried {
                    all.push(forgotten);
                }
            }
        }
        all
    }

    fn is_saved_by_disk(&mut self, variable: &str) -> bool {
        let scenario = self.session.scenario();
        if self.is_spent() {
            return false;
        }
        let Some(script) = scenario.script() else { return false };
        let Ok(unplayed) = open_to_judge(scenario.clone().with_script(&on_disk(script, variable))) else {
            return false;
        };
        let Some(mut run) = start(unplayed, self.session.interventions()) else { return false };
        let fails = self.failure.recurs(&mut *run, self.until);
        self.spent += work(&*run);
        fails == Some(false)
    }
}

/// A script with `disk` in place of `memory` where it declares a variable.
fn on_disk(script: &str, variable: &str) -> String {
    let mut parts = script.split("memory ");
    let mut changed = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        changed += if names(part.trim_start()).next() == Some(variable) { "disk " } else { "memory " };
        changed += part;
    }
    changed
}

/// The variables that a crash has lost, and that a step reads before they change again.
fn read_after(outline: &Outline, crash: &Fault) -> Vec<Forgotten> {
    let record = outline.record;
    let mut all: Vec<Forgotten> = Vec::new();
    let Some(restart) = record.repair(crash).map(|it| it.event) else { return all };
    let Some(node) = record[restart].node else { return all };
    let lost = record[restart].changes.iter().filter(|it| record.is_lost_in(crash, it)).map(Change::variable);
    for variable in lost.filter(|it| record.variables[node.index()].contains_key(*it)) {
        if all.iter().all(|it| it.variable != variable)
            && let Some(reader) = outline.first_reader(restart, variable)
        {
            all.push(Forgotten { variable: variable.to_owned(), restart, reader, is_saved_by_disk: false });
        }
    }
    all.shared_sort_by_key(|it| it.reader);
    all
}

impl Forgotten {
    pub fn text(&self, outline: &Outline) -> Option<Bilingual> {
        let (record, variable) = (outline.record, &self.variable);
        let node = record.name(record[self.restart].node?);
        let step = outline.number(self.restart)?;
        let read = outline.number(self.reader)?;
        let value = |event| record.value(event, variable).map(|value| record.printer().value(value));
        let what = match (value(self.reader), value(self.restart)) {
            (Some(new), Some(old)) => told!("{new} instead of {old}", "到的是 {new} 而不是 {old}"),
            _ => told!("it", "了它"),
        };
        let text = told!(
            [what],
            "{node} forgets `{variable}` in step {step}, and step {read} reads {what}.",
            "{node} 在第 {step} 步忘记了 `{variable}`，第 {read} 步读{what}。"
        );
        if !self.is_saved_by_disk {
            return Some(text);
        }
        Some(told!(
            [text],
            "{text} With `disk {variable}`, this failure does not happen.",
            "{text}改为 `disk {variable}`，这个故障就不会出现。"
        ))
    }
}
