//! Parses a scenario file's workload: which clients make which requests, and how often.

use super::{Doubt, Reader};
use crate::file::misread::{Example, Misread};
use crate::file::value::{Fields, Read, Value};
use crate::model::Workload;
use crate::names;
use crate::problem::Problem;
use crate::tree::Tree;
use crate::workload::stray_gap;
use netsplit_protocols::Field;
use netsplit_protocols::any::write_back::ONE_LESS;
use netsplit_sim::{Span, Target, Time};
use netsplit_text::CollectMap;
use netsplit_text::words::Misspelt;

/// How long clients in a closed loop wait for an answer if nothing is said.
const PATIENCE: Span = Span::secs(1);

impl Reader<'_> {
    /// A workload, for each of those who ask.
    pub(super) fn workloads(&self, fields: &mut Fields<'_, '_>) -> Read<Vec<Workload>> {
        fields.knows(&["at", "from", "until", "patience", "keys", "skew", "ops", "mix"]);
        let at = fields.read("at", |value| self.target(value))?;
        let from = fields.read("from", Value::time)?.unwrap_or_default();
        let until = fields.read("until", Value::time)?.unwrap_or(self.scenario.until);
        self.asks_in_time(fields, from, until);
        let (rhythm, every) = fields.one_of_such(&["every", "think"], Some(Example::Rhythm))?;
        let every = every.span()?;
        let patience = match (rhythm, fields.get("patience")) {
            ("think", patience) => Some(patience.map_or(Ok(PATIENCE), Value::span)?),
            (_, None) => None,
            (_, Some(lonely)) => return lonely.bad(Misread::NeedsThink("patience")),
        };
        let keys = fields.read("keys", |value| value.whole(0..=u32::MAX))?.unwrap_or(1);
        let skew = fields.read("skew", skew)?.unwrap_or(0);
        let (key, value) = fields.one_of_such(&["ops", "mix"], Some(Example::Asked))?;
        let is_for_all = at.is_none();
        let asking = match at {
            Some(target) => vec![target],
            None => names::clients(self.about, self.scenario).map(Target::Node).collect(),
        };
        let one = |at: Target| {
            let value = value.clone();
            let ops = match key {
                "ops" => value.list()?.into_iter().map(|op| form(op, patience.is_some())).collect::<Read<_>>()?,
                _ => self.mix(value, &at)?,
            };
            Ok(Workload { at, from, until, every, patience, ops, keys, skew })
        };
        let all = asking.into_iter().map(one).collect::<Read<Vec<_>>>()?;
        Ok(if is_for_all { all.into_iter().filter_map(|workload| self.handled(workload)).collect() } else { all })
    }

    /// A workload without the requests that only other kinds of nodes handle; nothing if that leaves none.
    fn handled(&self, mut workload: Workload) -> Option<Workload> {
        let (Target::Node(node), false) = (&workload.at, workload.ops.is_empty()) else { return Some(workload) };
        workload.ops.retain(|op| {
            let able = names::handlers(self.about, self.scenario, names::request_name(op));
            able.is_empty() || able.contains(node)
        });
        (!workload.ops.is_empty()).then_some(workload)
    }

    /// Whether there is any time for it before the run is over.
    fn asks_in_time(&self, fields: &mut Fields<'_, '_>, from: Time, until: Time) {
        let end = until.min(self.scenario.until);
        if from < end {
            return;
        }
        if let Some(place) = fields.get("from").or_else(|| fields.get("until")) {
            self.doubt(Doubt::Late(Time::NEVER, place.wrong(Misread::NeverAsks { from, end })));
        }
    }

    /// So many parts of each operation on keys and values: `{ get = 5, put = 3 }`. Values tell who wrote them and in which
    /// turn; and what is compared is what the same client wrote last.
    fn mix(&self, value: Value<'_, '_>, at: &Target) -> Read<Vec<Tree>> {
        let who = match at {
            Target::Node(node) => names::names(self.about, self.scenario).swap_remove(node.index()),
            Target::Role(role) => role.clone(),
        };
        let mut ops = Vec::new();
        for (name, parts) in value.clone().table()?.entries() {
            let Some(form) = self.about.ops.iter().find(|form| form.name == name) else {
                let forms: Vec<_> = self.about.ops.iter().map(|form| form.name).collect();
                return value.bad(Problem::NoOperation { protocol: self.about.name, op: Misspelt::new(&name, &forms) });
            };
            let field = |field: &Field| {
                let gap = match field.name {
                    "value" => format!("{who} {{n}}"),
                    "expect" => format!("{who} {{last}}"),
                    _ => "{k}".to_owned(),
                };
                (field.name.to_owned(), Tree::Text(gap))
            };
            let op = Tree::Map([(name, Tree::Map(form.fields.iter().map(field).collect_map()))].collect_map());
            ops.extend(std::iter::repeat_n(op, parts.whole(0..=64usize)?));
        }
        Ok(ops)
    }
}

/// An operation with gaps that every turn fills in. Some need the answer to the one before.
fn form(op: Value<'_, '_>, waits: bool) -> Read<Tree> {
    op.texts(&mut |place, text| match stray_gap(text) {
        Some(stray) => place.bad(Misread::StrayGap(stray.to_owned())),
        None if text.contains(ONE_LESS) && !waits => place.bad(Misread::NeedsThink(ONE_LESS)),
        None => Ok(()),
    })?;
    op.tree()
}

/// The exponent of Zipf's law in hundredths, as twice the exponent.
fn skew(value: Value<'_, '_>) -> Read<u32> {
    let hundredths = value.clone().whole(0..=200u32)?;
    match hundredths % 50 {
        0 => Ok(hundredths / 50),
        _ => value.bad(Problem::Skew(hundredths.into())),
    }
}
