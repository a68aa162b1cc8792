//! Parses the `[tolerates]` table.

use super::{Doubt, Reader};
use crate::check::MOST_NODES;
use crate::file::value::{Read, Value};
use crate::sites::SitePlan;
use crate::tolerance::{self, Tolerance};
use netsplit_sim::{Link, Span};
use std::collections::BTreeMap;

impl Reader<'_> {
    /// `links` and `sites` are those of the scenario's own network.
    pub(super) fn tolerance(&self, value: Value<'_, '_>, links: &[Link], sites: &SitePlan) -> Read<Tolerance> {
        let mut fields = value.table()?;
        let faults =
            fields.read("faults", |value| tolerance::faults(value.text()?).or_else(|problem| value.bad(problem)))?;
        let down = fields.read("down", |value| value.whole(0..=MOST_NODES))?;
        let reliable =
            fields.read("reliable", |value| value.list()?.into_iter().map(|name| self.node(name)).collect())?;
        let delay = fields.read("delay", Value::span)?;
        let fifo = fields.read("fifo", Value::bool)?.unwrap_or(false);
        // It bounds both directions, so its sign says nothing.
        let drift = fields.read("drift", Value::drift)?.map(i32::unsigned_abs);
        let offset = fields.read("offset", Value::span)?;
        let requests = fields.read("requests", |value| self.intervals(value))?.unwrap_or_default();
        let reliable = reliable.unwrap_or_default();
        let stated = Tolerance { faults, down, reliable, delay, fifo, drift, offset, requests };
        let left = stated.across(sites.build().farthest());
        if let (Some(delay), Some(value)) = (delay, fields.get("delay"))
            && !links.iter().all(|link| left.allows_link(link))
        {
            self.doubt(Doubt::Odd(value.wrong(tolerance::slower_network(delay))));
        }
        if let Some(value) = fields.get("fifo").filter(|_| fifo && !links.iter().all(|link| link.fifo)) {
            self.doubt(Doubt::Odd(value.wrong(tolerance::reordering_network())));
        }
        fields.done()?;
        Ok(stated)
    }

    /// A time for some of the protocol's requests.
    fn intervals(&self, value: Value<'_, '_>) -> Read<BTreeMap<String, Span>> {
        let (mut fields, mut intervals) = (value.table()?, BTreeMap::new());
        for op in self.about.ops {
            intervals.extend(fields.read(op.name, Value::span)?.map(|interval| (op.name.to_owned(), interval)));
        }
        fields.done()?;
        Ok(intervals)
    }
}
