//! Parses the keys with which a lesson directs its picture and its run: `show`, `subject`, `wrong` and `rerun`.

use super::Reader;
use super::lesson::{bilingual, text, written};
use super::picture::picture;
use crate::file::misread::{Misread, Pair, Table};
use crate::file::value::{Fields, Read, Value};
use crate::lesson::{NamedSubject, Rerun, Show, Written};
use crate::open::open_unhashed;
use crate::problem::Problem;
use crate::stored::config::set_config;
use netsplit_protocols::{Impossible, Words, words};
use netsplit_sim::{NodeId, Target, Time};
use netsplit_text::Bilingual;
use std::ops::Range;

const NO_NODES: Words = words(
    "`nodes` must name a node or a role, or be true for all",
    "`nodes` 须至少写一个节点或角色，或写 true 表示全部",
);
const NO_TIMES: Words = words("the second of `times` must be later than the first", "`times` 的第二个时间须晚于第一个");

/// The label that a row has, for one that a stored lesson may name.
fn current_label(label: String) -> String {
    if label == "stored by" { "known copies".to_owned() } else { label }
}

fn times(value: Value<'_, '_>) -> Read<Range<Time>> {
    let [from, until] = value.clone().pair(Pair::LeastAndMost)?;
    let times = from.time()?..until.time()?;
    if times.is_empty() { value.bad(Problem::Impossible(Impossible::new("times", NO_TIMES))) } else { Ok(times) }
}

impl Reader<'_> {
    /// A `show` table. The keys that it lacks are as in `usual`.
    pub(super) fn show(&self, value: Value<'_, '_>, usual: &Show) -> Read<Show> {
        let (mut fields, usual) = (value.table()?, usual.clone());
        let mut only = |key| fields.read(key, |value| filter(value, Value::string));
        let (rows, messages, quorums) = (only("rows")?, only("messages")?, only("quorums")?);
        let show = Show {
            rows: rows.map_or(usual.rows, |rows| rows.map(|rows| rows.into_iter().map(current_label).collect())),
            times: fields.read("times", times)?.or(usual.times),
            messages: messages.unwrap_or(usual.messages),
            quorums: quorums.unwrap_or(usual.quorums),
            picture: fields.read("picture", picture)?.unwrap_or(usual.picture),
            nodes: fields.read("nodes", |value| self.shown_nodes(value))?.unwrap_or(usual.nodes),
            hides_figures: fields.read("figures", Value::bool)?.map_or(usual.hides_figures, |shown| !shown),
            hides_timers: fields.read("timers", Value::bool)?.map_or(usual.hides_timers, |shown| !shown),
            hides_heartbeats: fields.read("heartbeats", Value::bool)?.map_or(usual.hides_heartbeats, |shown| !shown),
            hides_roles: fields.read("roles", Value::bool)?.map_or(usual.hides_roles, |shown| !shown),
            names: self.labels(fields.get("names"), usual.names)?,
            places: self.labels(fields.get("places"), usual.places)?,
        };
        fields.done()?;
        Ok(show)
    }

    fn shown_nodes(&self, value: Value<'_, '_>) -> Read<Option<Vec<Target>>> {
        match filter(value.clone(), |it| self.target(it))? {
            Some(nodes) if nodes.is_empty() => value.bad(Problem::Impossible(Impossible::new("nodes", NO_NODES))),
            nodes => Ok(nodes),
        }
    }

    /// Adds a table of labels by node to those that there are.
    fn labels(
        &self,
        table: Option<Value<'_, '_>>,
        mut all: Vec<(NodeId, Bilingual)>,
    ) -> Read<Vec<(NodeId, Bilingual)>> {
        let Some(table) = table else { return Ok(all) };
        for (name, value) in table.table()?.entries() {
            let node = self.node_called(&name, &value)?;
            all.retain(|(known, _)| *known != node);
            all.push((node, label(value)?));
        }
        Ok(all)
    }

    /// A `subject` table.
    pub(super) fn subject(&self, value: Value<'_, '_>) -> Read<NamedSubject<Written>> {
        let strings = |value: Value<'_, '_>| value.list()?.into_iter().map(Value::string).collect::<Read<Vec<_>>>();
        let mut fields = value.table()?;
        let acts = fields.read("acts", |value| filter(value, |it| written(&it)))?.flatten();
        let mut rows = Vec::new();
        for (name, labels) in fields.read("rows", Value::table)?.map(|table| table.entries()).unwrap_or_default() {
            rows.push((self.target_called(&name, &labels)?, strings(labels)?));
        }
        let counts = fields.read("counts", strings)?.unwrap_or_default();
        fields.done()?;
        Ok(NamedSubject { acts, rows, counts })
    }

    /// A `wrong` table: a label by node or role.
    pub(super) fn wrong(&self, value: Value<'_, '_>) -> Read<Vec<(Target, Bilingual)>> {
        let entries = value.table()?.entries().into_iter();
        entries.map(|(name, value)| Ok((self.target_called(&name, &value)?, label(value)?))).collect()
    }

    /// The `rerun` of a step, if it has one. Such a step asks for nothing else.
    pub(super) fn rerun(&self, step: &mut Fields<'_, '_>) -> Read<Option<Rerun>> {
        let Some(value) = step.get("rerun") else { return Ok(None) };
        for key in ["do", "answers", "pick", "until", "for"] {
            if let Some(other) = step.get(key) {
                return other.bad(Misread::Both { keys: ["rerun", key], table: Table::Under("step".to_owned()) });
            }
        }
        let (mut fields, mut scenario) = (value.clone().table()?, self.scenario.clone());
        let label = text(&mut fields)?;
        let bugs = fields.read("bugs", |value| value.list()?.into_iter().map(Value::string).collect())?;
        scenario.bugs = bugs.unwrap_or(scenario.bugs);
        for (key, value) in fields.read("config", Value::table)?.map(|config| config.entries()).unwrap_or_default() {
            set_config(&mut scenario, &key, value.clone().tree()?).or_else(|problem| value.bad(problem))?;
        }
        let at = fields.read("at", Value::time)?.unwrap_or_default();
        let replays_later = fields.read("replay", Value::bool)?.unwrap_or(true);
        fields.done()?;
        if at > scenario.until {
            return value.bad(Problem::AfterEnd { at, end: scenario.until });
        }
        match open_unhashed(scenario.clone()) {
            Ok(_) => Ok(Some(Rerun { label, scenario, at, replays_later })),
            Err(error) => value.bad(*error.problem),
        }
    }
}

/// `true` for all, `false` for none, or a list of the only ones.
pub(super) fn filter<'a, 't, T>(value: Value<'a, 't>, read: impl Fn(Value<'a, 't>) -> Read<T>) -> Read<Option<Vec<T>>> {
    match value.clone().bool() {
        Ok(all) => Ok((!all).then(Vec::new)),
        Err(_) => value.list()?.into_iter().map(read).collect::<Read<_>>().map(Some),
    }
}

/// `"Paris"`, or `{ text = "Paris", zh = "巴黎" }`.
fn label(value: Value<'_, '_>) -> Read<Bilingual> {
    if !value.is_table() {
        return Ok(bilingual(value.string()?, None));
    }
    let mut fields = value.table()?;
    let label = text(&mut fields)?;
    fields.done()?;
    Ok(label)
}
