//! Parses the sections of a scenario file. [`crate::check`] validates bounds and names, except for node names, which
//! the scenario does not keep.

mod by_type;
mod chapter;
mod course;
mod direction;
mod drawing;
mod lab;
mod lesson;
mod network;
mod notes;
mod picture;
mod puzzle;
mod question;
mod sites;
mod start;
mod timeline;
mod tolerance;
mod workload;

use super::find;
use super::misread::{Misread, Pair};
use super::value::{Bad, Fields, Read, Value};
use crate::check::{MOST_NODES, Unplayable, check, target_roles};
use crate::model::{Code, Expectation, Program, Prose, Scenario};
use crate::program::{self, PROGRAM};
use crate::start_table::with_start;
use crate::stored::config::set_config;
use crate::stored::migrations::with_final_reads;
use crate::tolerance::TOLERATES;
use crate::tree::Tree;
use crate::{catalogue, names};
use crate::{program_test, start_table};
pub(super) use chapter::reading;
pub(super) use course::course;
pub(super) use lab::lab;
pub(super) use lesson::{lesson, show_of};
use netsplit_histories::verdict::Level;
use netsplit_protocols::About;
use netsplit_sim::{NodeId, Target, Time};
pub(super) use notes::notes;
use std::cell::RefCell;

/// A scenario, and for each entry of its timeline the `[[timeline]]` table that it came from.
pub(super) struct Reading {
    pub scenario: Scenario,
    pub origins: Vec<u32>,
    /// What can be played and is hardly meant.
    pub doubts: Vec<Doubt>,
    /// The entries of the timeline that name a message by its type, until it is found.
    by_type: Vec<(usize, by_type::ByType)>,
}

/// Something that can be played and is hardly meant.
pub(super) enum Doubt {
    /// It never happens in a run that ends before this.
    Late(Time, Bad),
    /// It happens, but not as it looks.
    Odd(Bad),
}

/// A scenario that can be played. What is planned for after the end, its own or this one, is refused.
pub(super) fn playable(top: Fields<'_, '_>, until: Time) -> Read<Reading> {
    let table = top.inner();
    let mut reading = scenario(top)?;
    let placed = |error: Unplayable| {
        let span = find(table, &error.place, &reading.origins).unwrap_or(0..0);
        Bad { span, misread: Box::new(Misread::Problem(*error.problem)) }
    };
    check(&reading.scenario).map_err(placed)?;
    for doubt in &reading.doubts {
        if let Doubt::Late(needed, Bad { span, misread }) = doubt
            && *needed > until
        {
            return Err(Bad { span: span.clone(), misread: misread.clone() });
        }
    }
    by_type::resolve(&mut reading.scenario, std::mem::take(&mut reading.by_type), &placed)?;
    Ok(reading)
}

pub(super) fn scenario(mut top: Fields<'_, '_>) -> Read<Reading> {
    let mut scenario = Scenario::new("");
    head(&mut top, &mut scenario)?;
    protocol(top.need("protocol")?, &mut scenario)?;
    if let Some(nodes) = top.get("nodes") {
        for (part, count) in nodes.table()?.entries() {
            scenario.nodes.insert(part, count.whole(0..=MOST_NODES)?);
        }
    }
    if let Some(config) = top.get("config") {
        for (key, value) in config.table()?.entries() {
            set(&mut scenario, key, value)?;
        }
    }
    let about = crate::check::protocol(&scenario).map_err(|error| {
        let span = find(top.inner(), &error.place, &[]).unwrap_or(0..0);
        Bad { span, misread: Box::new(Misread::Problem(*error.problem)) }
    })?;
    if let Some(end) = program_test::end(&scenario) {
        scenario.until = top.inner().get("until").map_or(end, |_| scenario.until);
        scenario.pace = top.inner().get("pace").map_or(program::PACE, |_| scenario.pace);
        scenario = with_final_reads(scenario);
    }
    top.read("disk", |value| disk(value, &mut scenario))?;
    let doubts = RefCell::default();
    let reader = Reader { about, scenario: &scenario, doubts: &doubts };
    let network = top.read("network", |value| reader.network(value))?.unwrap_or_default();
    let reader = Reader { scenario: &Scenario { link: network.link, ..scenario.clone() }, ..reader };
    let timeline::Timeline { entries, origins, by_type } =
        top.read("timeline", |value| reader.timeline(value))?.unwrap_or_default();
    let workload = top.read("workload", |value| each(value, |fields| reader.workloads(fields)))?;
    let expect = top.read("expect", |value| each(value, |fields| reader.expectation(fields)))?;
    let links: Vec<_> = network.special.iter().map(|(.., link)| *link).chain([network.link]).collect();
    let tolerance = top.read(TOLERATES, |value| reader.tolerance(value, &links, &network.sites))?;
    let annotations = top.read("drawing", |value| reader.annotations(value))?;
    let start = top.read(start_table::KEY, |value| reader.start(value))?;
    top.done()?;
    if let Some(table) = start {
        scenario = with_start(scenario, &table);
    }
    scenario.drawing = annotations.unwrap_or_default();
    if let Some(tolerance) = tolerance {
        scenario = scenario.with_tolerance(&tolerance);
    }
    scenario = scenario.with_sites(&network.sites);
    scenario.link = network.link;
    scenario.topology = network.topology;
    scenario.timing = network.timing;
    scenario.special = network.special;
    scenario.timeline = entries;
    scenario.workload = workload.unwrap_or_default().concat();
    scenario.expect = expect.unwrap_or_default();
    Ok(Reading { scenario, origins, doubts: doubts.into_inner(), by_type })
}

fn head(top: &mut Fields<'_, '_>, scenario: &mut Scenario) -> Read<()> {
    scenario.name = top.read("name", Value::string)?.unwrap_or_default();
    scenario.prose = prose(top)?;
    scenario.prose_zh = top.read("zh", |value| {
        let mut fields = value.table()?;
        let prose = prose(&mut fields)?;
        fields.done()?;
        Ok(prose)
    })?;
    scenario.seed = top.read("seed", Value::seed)?.unwrap_or(scenario.seed);
    scenario.until = top.read("until", Value::time)?.unwrap_or(scenario.until);
    scenario.pace = top.read("pace", Value::span)?.unwrap_or(scenario.pace);
    scenario.picture = top.read("picture", picture::picture)?;
    let bugs = top.read("bugs", |value| value.list()?.into_iter().map(Value::string).collect())?;
    scenario.bugs = bugs.unwrap_or_default();
    Ok(())
}

/// A protocol's name, a script, or a program with its settings.
fn protocol(value: Value<'_, '_>, scenario: &mut Scenario) -> Read<()> {
    let Ok(mut fields) = value.clone().table() else {
        scenario.protocol = value.clone().string()?;
        scenario.code = Code::blank(&scenario.protocol);
        return match catalogue::about(&scenario.protocol) {
            Some(_) => Ok(()),
            None => value.bad(catalogue::unknown(&scenario.protocol)),
        };
    };
    if [PROGRAM, "source"].iter().any(|key| fields.inner().get(*key).is_some()) {
        let name = fields.read(PROGRAM, Value::string)?.unwrap_or_else(|| "node.mjs".to_owned());
        scenario.code = Code::Program(Program { name, ..Program::default() });
        scenario.protocol = PROGRAM.to_owned();
        for (key, value) in fields.entries() {
            set(scenario, key, value)?;
        }
        return Ok(());
    }
    let script = fields.need("script")?.string()?;
    fields.done()?;
    scenario.protocol = catalogue::SCRIPT.to_owned();
    scenario.code = Code::Script { text: Some(script), exam: None };
    Ok(())
}

/// Adds a setting. Where a program takes a list of texts, a single text needs no brackets.
fn set(scenario: &mut Scenario, key: String, value: Value<'_, '_>) -> Read<()> {
    const LISTS: [&str; 6] = ["invariants", "eventually", "sometimes", "requests", "env", "args"];
    let tree = if scenario.protocol != PROGRAM || !LISTS.contains(&key.as_str()) {
        value.clone().tree()?
    } else if value.is_text() {
        Tree::List(vec![value.clone().tree()?])
    } else {
        Tree::List(value.clone().list()?.into_iter().map(|item| item.string().map(Tree::Text)).collect::<Read<_>>()?)
    };
    set_config(scenario, &key, tree).or_else(|problem| value.bad(problem))
}

fn prose(fields: &mut Fields<'_, '_>) -> Read<Prose> {
    let title = fields.read("title", Value::string)?.unwrap_or_default();
    let watch = fields.read("watch", Value::string)?.unwrap_or_default();
    Ok(Prose { title, watch })
}

fn disk(value: Value<'_, '_>, scenario: &mut Scenario) -> Read<()> {
    let mut fields = value.table()?;
    scenario.disk = fields.read("write", Value::span)?.unwrap_or(scenario.disk);
    scenario.disk_lies = fields.read("lies", Value::bool)?.unwrap_or(scenario.disk_lies);
    fields.done()
}

fn each<'a, 't, T>(value: Value<'a, 't>, mut read: impl FnMut(&mut Fields<'a, 't>) -> Read<T>) -> Read<Vec<T>> {
    let finished = |mut fields: Fields<'a, 't>| {
        let item = read(&mut fields)?;
        fields.done()?;
        Ok(item)
    };
    value.tables()?.into_iter().map(finished).collect()
}

/// Reads what names nodes.
struct Reader<'s> {
    about: &'static About,
    scenario: &'s Scenario,
    doubts: &'s RefCell<Vec<Doubt>>,
}

impl Reader<'_> {
    fn doubt(&self, doubt: Doubt) {
        self.doubts.borrow_mut().push(doubt);
    }

    fn node(&self, value: Value<'_, '_>) -> Read<NodeId> {
        self.node_called(value.text()?, &value)
    }

    /// The node of a name. A mistake is told at `value`.
    fn node_called(&self, name: &str, value: &Value<'_, '_>) -> Read<NodeId> {
        let refuse = || value.bad(Misread::NoNode { given: name.to_owned(), nodes: self.all_nodes() });
        names::find(self.about, self.scenario, name).map_or_else(refuse, Ok)
    }

    fn target(&self, value: Value<'_, '_>) -> Read<Target> {
        self.target_called(value.text()?, &value)
    }

    /// The node or role of a name. A mistake is told at `value`.
    fn target_called(&self, name: &str, value: &Value<'_, '_>) -> Read<Target> {
        if let Some(node) = names::find(self.about, self.scenario, name) {
            return Ok(Target::Node(node));
        }
        let roles = target_roles(self.about);
        if roles.contains(&name) {
            return Ok(Target::Role(name.to_owned()));
        }
        value.bad(Misread::Nobody { given: name.to_owned(), nodes: self.all_nodes(), roles })
    }

    fn target_pair(&self, value: Value<'_, '_>) -> Read<[Target; 2]> {
        let [from, to] = value.pair(Pair::Ends)?;
        Ok([self.target(from)?, self.target(to)?])
    }

    fn ends(&self, fields: &mut Fields<'_, '_>) -> Read<[NodeId; 2]> {
        Ok([self.node(fields.need("from")?)?, self.node(fields.need("to")?)?])
    }

    fn all_nodes(&self) -> String {
        names::in_ranges(self.about, self.scenario)
    }

    fn expectation(&self, fields: &mut Fields<'_, '_>) -> Read<Expectation> {
        let levels = Level::ALL.map(Level::name);
        fields.companions(&[("at", "role"), ("least", "role"), ("most", "role")]);
        let (key, value) = fields.one_of(&[&["violated", "role", "answered"], &levels[..]].concat())?;
        if let Some(level) = Level::ALL.into_iter().find(|level| level.name() == key) {
            return Ok(Expectation::Consistent(level, value.bool()?));
        }
        Ok(match key {
            "violated" => Expectation::Violated(value.string()?),
            "answered" => Expectation::Answered(value.whole(0..=u32::MAX)?),
            _ => Expectation::Roles {
                role: value.string()?,
                at: fields.need("at")?.time()?,
                least: fields.read("least", |value| value.whole(0..=u16::MAX))?.unwrap_or(1),
                most: fields.read("most", |value| value.whole(0..=u16::MAX))?.unwrap_or(u16::MAX),
            },
        })
    }
}
