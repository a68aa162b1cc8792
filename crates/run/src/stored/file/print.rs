//! Writes a scenario as a file that parses back to the same scenario. Defaults are omitted. So is anything planned for
//! after the end of the run: it never happens, and the parser would reject it.

use crate::drawing::Annotations;
use crate::model::{Expectation, Prose, Scenario, Workload, repeats};
use crate::names;
use crate::start_table::start_of;
use crate::stored::config;
use crate::tree::Tree;
use netsplit_sim::{
    Control, CrashMode, Intervention, Latency, Link, Moment, MsgName, NodeId, Planned, Span, Target, Time, Timing,
    Topology,
};
use std::fmt::{Display, Write};

/// The scenario file of a scenario.
pub fn print(scenario: &Scenario) -> String {
    up_to(scenario, scenario.until)
}

/// The same with what is planned for after the end: the end itself may come to be another.
pub(super) fn whole(scenario: &Scenario) -> String {
    up_to(scenario, Time::NEVER)
}

fn up_to(scenario: &Scenario, end: Time) -> String {
    // Without `..`, so that a further field must be printed, and then read.
    #[rustfmt::skip]
    let Scenario {
        name: _, prose: _, prose_zh: _, protocol: _, seed: _, until: _, pace: _, picture: _, bugs: _, // head
        nodes: _, config: _, code: _, // parts
        link: _, topology: _, timing: _, sites: _, special: _, // network
        start: _, disk: _, disk_lies: _, tolerance: _, drawing: _, timeline: _, workload, expect,
    } = scenario;
    // Converting them drops the names of nodes that are gone, which the reader would refuse.
    let scenario = &scenario.clone().with_sites(&scenario.site_plan()).with_tolerance(&scenario.tolerates());
    let names = scenario.about().map(|about| names::names(about, scenario)).unwrap_or_default();
    let mut printer = Printer { scenario, names, out: String::new() };
    printer.head();
    printer.parts();
    printer.start();
    printer.network();
    printer.disk();
    printer.tolerance();
    printer.annotations();
    printer.timeline(end);
    let asks = |workload: &&Workload| end == Time::NEVER || workload.from < workload.until.min(end);
    workload.iter().filter(asks).for_each(|workload| printer.workload(workload));
    expect.iter().for_each(|expected| printer.expectation(expected));
    printer.out
}

struct Printer<'s> {
    scenario: &'s Scenario,
    names: Vec<String>,
    out: String,
}

impl Printer<'_> {
    fn heading(&mut self, heading: &str) {
        self.line(format_args!("\n{heading}"));
    }
    fn line(&mut self, line: impl Display) {
        writeln!(self.out, "{line}").expect("a string takes everything");
    }
    fn pair(&mut self, key: &str, value: impl Display) {
        self.line(format_args!("{} = {value}", name(key)));
    }

    fn head(&mut self) {
        let scenario = self.scenario;
        self.prose(&scenario.prose);
        if !scenario.name.is_empty() {
            self.pair("name", quoted(&scenario.name));
        }
        self.pair("protocol", quoted(&scenario.protocol));
        match i64::try_from(scenario.seed) {
            Ok(seed) => self.pair("seed", seed),
            Err(_) => self.pair("seed", quoted(&scenario.seed.to_string())), // more than TOML's numbers hold
        }
        self.pair("until", time(scenario.until));
        self.pair("pace", span(scenario.pace));
        if let Some(picture) = scenario.picture {
            self.pair("picture", quoted(picture.name()));
        }
        if !scenario.bugs.is_empty() {
            self.pair("bugs", list(scenario.bugs.iter().map(|bug| quoted(bug))));
        }
        if let Some(prose) = &scenario.prose_zh {
            self.heading("[zh]");
            self.prose(prose);
        }
    }

    fn prose(&mut self, prose: &Prose) {
        if !prose.title.is_empty() {
            self.pair("title", quoted(&prose.title));
        }
        if !prose.watch.is_empty() {
            self.pair("watch", quoted(&prose.watch));
        }
    }

    fn annotations(&mut self) {
        let Annotations { names, is_exercise } = Annotations::of(self.scenario);
        if is_exercise {
            self.heading("[drawing]");
            self.pair("exercise", true);
        }
        for (at, name) in names {
            self.heading("[[drawing.names]]");
            self.pair("node", self.node(at.node));
            self.pair("step", at.step);
            self.pair("name", quoted(&name));
        }
    }

    fn parts(&mut self) {
        let (nodes, config) = (&self.scenario.nodes, &config::with_code(&self.scenario.config, &self.scenario.code));
        if !nodes.is_empty() {
            self.heading("[nodes]");
            nodes.iter().for_each(|(part, count)| self.pair(part, count));
        }
        if !config.is_empty() {
            self.heading("[config]");
            for (key, value) in config {
                match value {
                    Tree::Text(lines) if lines.contains('\n') => self.pair(key, several_lines(lines)),
                    value => self.pair(key, tree(value)),
                }
            }
        }
    }

    fn start(&mut self) {
        let start = start_of(self.scenario);
        let cells: Vec<_> = start.cells().collect();
        if !cells.is_empty() {
            self.heading("[start]");
        }
        for row in cells.chunk_by(|one, other| one.0 == other.0) {
            let written = row.iter().map(|(_, column, it)| (*column, cell(it)));
            match row[0].0 {
                Some(node) => self.pair(&self.names[node.index()].clone(), table(written)),
                None => written.for_each(|(column, it)| self.pair(column, it)),
            }
        }
    }

    fn network(&mut self) {
        let Scenario { link, topology, timing, special, .. } = self.scenario;
        let usual = Link::default();
        let plain = *link == usual && *topology == Topology::default() && *timing == Timing::default();
        let sites = config::site_entries(&self.scenario.sites);
        if !plain || !sites.is_empty() {
            self.heading("[network]");
        }
        if *topology != Topology::default() {
            let topology = self.topology(topology);
            self.pair("topology", topology);
        }
        for (key, value) in behaviour(link, &usual) {
            self.pair(key, value);
        }
        match timing {
            Timing::Asynchronous => {}
            Timing::PartiallySynchronous { gst, bound } => {
                self.pair("timing", format_args!("{{ gst = {}, bound = {} }}", time(*gst), span(*bound)));
            }
            Timing::Synchronous { round } => self.pair("timing", format_args!("{{ round = {} }}", span(*round))),
        }
        sites.into_iter().for_each(|(key, value)| self.pair(key, tree(&value)));
        for (from, to, special) in special {
            self.heading("[[network.link]]");
            let (from, to) = (self.node(*from), self.node(*to));
            self.pair("from", from);
            self.pair("to", to);
            behaviour(special, link).into_iter().for_each(|(key, value)| self.pair(key, value));
        }
    }

    fn topology(&self, topology: &Topology) -> String {
        match topology {
            Topology::Mesh => quoted("mesh"),
            Topology::Ring => quoted("ring"),
            Topology::Star => quoted("star"),
            Topology::Line => quoted("line"),
            Topology::Tree => quoted("tree"),
            Topology::Grid => quoted("grid"),
            Topology::Random(degree) => format!("{{ random = {degree} }}"),
            Topology::Edges(edges) => {
                let edge = |(a, b): &(NodeId, NodeId)| list([self.node(*a), self.node(*b)]);
                format!("{{ edges = {} }}", list(edges.iter().map(edge)))
            }
        }
    }

    fn disk(&mut self) {
        let Scenario { disk, disk_lies, .. } = *self.scenario;
        if disk != Span::ZERO || disk_lies {
            self.heading("[disk]");
            self.pair("write", span(disk));
            if disk_lies {
                self.pair("lies", true);
            }
        }
    }

    fn tolerance(&mut self) {
        let table = config::tolerance_entries(&self.scenario.tolerance);
        if !table.is_empty() {
            self.heading("[tolerates]");
        }
        table.into_iter().for_each(|(key, value)| self.pair(key, tree(&value)));
    }

    /// Entries that repeat at even steps become one.
    fn timeline(&mut self, end: Time) {
        let mut rest = self.scenario.timeline.as_slice();
        while let Some(first) = rest.first() {
            let (every, times) = repeats(rest);
            if first.when.at <= end {
                self.entry(first, every, times);
            }
            rest = &rest[times..];
        }
    }

    fn entry(&mut self, planned: &Planned<Tree>, every: Span, times: usize) {
        self.heading("[[timeline]]");
        let Moment { at, after } = planned.when;
        self.pair("at", time(at));
        if after > 0 {
            self.pair("after", after);
        }
        if times > 1 {
            self.pair("every", span(every));
            self.pair("times", times);
        }
        let (value, more) = self.intervention(&planned.what);
        self.pair(crate::faults::of(&planned.what).key, value);
        more.into_iter().for_each(|(key, value)| self.pair(key, value));
    }

    fn intervention(&self, what: &Intervention<Tree>) -> (String, Vec<(&'static str, String)>) {
        let mut more = Vec::new();
        let value = match what {
            Intervention::Restart(target)
            | Intervention::Pause(target)
            | Intervention::Resume(target)
            | Intervention::Wipe(target)
            | Intervention::Turn(target, _) => self.target(target),
            Intervention::Crash(target, CrashMode { effects, emptied, power_cut }) => {
                more.extend(effects.map(|count| ("effects", count.to_string())));
                more.extend(emptied.map(|nth| ("emptied", nth.to_string())));
                more.extend(
                    power_cut.map(|seed| ("power-cut", if seed == 0 { true.to_string() } else { seed.to_string() })),
                );
                self.target(target)
            }
            Intervention::Fire(target, timer) => {
                more.extend(timer.as_deref().map(|timer| ("timer", quoted(timer))));
                self.target(target)
            }
            Intervention::Clock(target, offset, drift) => {
                let sign = if *offset < 0 { "-" } else { "" };
                let length = span(Span(offset.unsigned_abs()));
                more.push(("offset", format!("\"{sign}{}", length.trim_start_matches('"'))));
                more.push(("drift", format!("\"{drift}ppm\"")));
                self.target(target)
            }
            Intervention::Disk(target, write, lies) => {
                more.extend([("write", span(*write)), ("lies", lies.to_string())]);
                self.target(target)
            }
            Intervention::Invoke(target, op) => {
                more.push(("op", tree(op)));
                self.target(target)
            }
            Intervention::Cut(from, to) | Intervention::Mend(from, to) => list([self.target(from), self.target(to)]),
            Intervention::Partition(groups) => {
                let group = |group: &Vec<Target>| list(group.iter().map(|target| self.target(target)));
                list(groups.iter().map(group))
            }
            Intervention::Heal => "true".to_owned(),
            Intervention::Relink(from, to, link) => {
                let ends = [("from", self.target(from)), ("to", self.target(to))];
                table(ends.into_iter().chain(behaviour(link, &self.scenario.link)))
            }
            Intervention::Control(control) => (*control == Control::ByHand(true)).to_string(),
            Intervention::Network(link) => table(behaviour(link, &self.scenario.link)),
            Intervention::Drop(name)
            | Intervention::Duplicate(name)
            | Intervention::Deliver(name)
            | Intervention::Damage(name) => table(self.message(name)),
            Intervention::Delay(name, by) => table(self.message(name).into_iter().chain([("by", span(*by))])),
        };
        (value, more)
    }

    fn message(&self, name: &MsgName) -> Vec<(&'static str, String)> {
        let MsgName { from, to, nth, copy } = *name;
        let mut fields = vec![("from", self.node(from)), ("to", self.node(to)), ("nth", nth.to_string())];
        fields.extend((copy > 0).then(|| ("copy", copy.to_string())));
        fields
    }

    fn target(&self, target: &Target) -> String {
        match target {
            Target::Node(node) => self.node(*node),
            Target::Role(role) => quoted(role),
        }
    }

    fn node(&self, node: NodeId) -> String {
        quoted(self.names.get(node.index()).map_or("", String::as_str))
    }

    fn workload(&mut self, workload: &Workload) {
        self.heading("[[workload]]");
        let at = self.target(&workload.at);
        self.pair("at", at);
        self.pair("from", time(workload.from));
        self.pair("until", time(workload.until));
        match workload.patience {
            None => self.pair("every", span(workload.every)),
            Some(patience) => {
                self.pair("think", span(workload.every));
                self.pair("patience", span(patience));
            }
        }
        self.pair("keys", workload.keys);
        if workload.skew > 0 {
            self.pair("skew", 50 * u64::from(workload.skew));
        }
        self.pair("ops", list(workload.ops.iter().map(tree)));
    }

    fn expectation(&mut self, expected: &Expectation) {
        self.heading("[[expect]]");
        match expected {
            Expectation::Violated(invariant) => self.pair("violated", quoted(invariant)),
            Expectation::Roles { role, at, least, most } => {
                self.pair("role", quoted(role));
                self.pair("at", time(*at));
                self.pair("least", least);
                if *most != u16::MAX {
                    self.pair("most", most);
                }
            }
            Expectation::Answered(count) => self.pair("answered", count),
            Expectation::Consistent(level, expected) => self.pair(level.name(), expected),
        }
    }
}

/// What is unusual about a link.
fn behaviour(link: &Link, usual: &Link) -> Vec<(&'static str, String)> {
    let mut fields = Vec::new();
    if link.latency != usual.latency {
        fields.push(("latency", latency(&link.latency)));
    }
    let ratios = [("loss", link.loss, usual.loss), ("duplicate", link.duplicate, usual.duplicate)];
    for (key, ratio, usual) in ratios.into_iter().chain([("reorder", link.reorder, usual.reorder)]) {
        if ratio != usual {
            fields.push((key, quoted(&ratio.to_string())));
        }
    }
    if link.fifo != usual.fifo {
        fields.push(("fifo", link.fifo.to_string()));
    }
    fields
}

fn latency(latency: &Latency) -> String {
    let (kind, first, second) = match latency {
        Latency::Constant(always) => return span(*always),
        Latency::Uniform(low, high) => ("uniform", low, high),
        Latency::Normal(mean, deviation) => ("normal", mean, deviation),
        Latency::Exponential(least, mean) => ("exponential", least, mean),
        Latency::HeavyTail(least, most) => ("heavy-tail", least, most),
    };
    format!("{{ {kind} = {} }}", list([span(*first), span(*second)]))
}

pub(super) fn tree(value: &Tree) -> String {
    match value {
        Tree::Bool(value) => value.to_string(),
        Tree::Int(number) => number.to_string(),
        Tree::Text(value) => quoted(value),
        Tree::List(items) => list(items.iter().map(tree)),
        Tree::Map(fields) => table(fields.iter().map(|(key, value)| (key.as_str(), tree(value)))),
    }
}

fn list(items: impl IntoIterator<Item = String>) -> String {
    format!("[{}]", items.into_iter().collect::<Vec<_>>().join(", "))
}

fn table<'k>(fields: impl IntoIterator<Item = (&'k str, String)>) -> String {
    let fields: Vec<_> = fields.into_iter().map(|(key, value)| format!("{} = {value}", name(key))).collect();
    if fields.is_empty() { "{}".to_owned() } else { format!("{{ {} }}", fields.join(", ")) }
}

/// A cell of the start. A number needs no quotes.
fn cell(written: &str) -> String {
    let is_number = written.parse::<i64>().is_ok_and(|number| number.to_string() == written);
    if is_number { written.to_owned() } else { quoted(written) }
}

fn time(time: Time) -> String {
    span(time.since(Time::ZERO))
}

/// The rounded text if it says it all, since `1.5s` reads better than `1500ms`.
fn span(span: Span) -> String {
    let rounded = span.to_string();
    let text = if rounded.parse() == Ok(span) { rounded } else { span.exact() };
    format!("\"{text}\"")
}

/// A key, in quotes if it must be.
pub(super) fn name(key: &str) -> String {
    let bare = !key.is_empty() && key.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-' || b == b'_');
    if bare { key.to_owned() } else { quoted(key) }
}

/// A text as people write it who have several lines to say.
fn several_lines(lines: &str) -> String {
    let plain = !lines.contains("'''")
        && !lines.ends_with('\'')
        && lines.chars().all(|c| !c.is_control() || matches!(c, '\n' | '\t'));
    if plain { format!("'''\n{lines}'''") } else { quoted(lines) }
}

/// A text as a scenario file has it, in quotes.
pub fn quoted(text: &str) -> String {
    let mut quoted = String::from("\"");
    for c in text.chars() {
        match c {
            '"' => quoted.push_str("\\\""),
            '\\' => quoted.push_str("\\\\"),
            '\n' => quoted.push_str("\\n"),
            '\t' => quoted.push_str("\\t"),
            c if c.is_control() => write!(quoted, "\\U{:08X}", c as u32).expect("a string takes everything"),
            c => quoted.push(c),
        }
    }
    quoted.push('"');
    quoted
}
