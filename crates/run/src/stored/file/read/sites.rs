//! Parses the keys of `[network]` that are about sites.

use super::Reader;
use crate::file::value::{Fields, Read, Value};
use crate::sites::{self, MOST_SITES, SitePlan, problem};
use netsplit_sim::{NodeId, Span};
use std::collections::BTreeMap;

impl Reader<'_> {
    pub(super) fn sites(&self, network: &mut Fields<'_, '_>) -> Read<SitePlan> {
        let groups = network.read("sites", |value| self.groups(value))?.unwrap_or_default();
        for key in ["site-latency", "site-pairs"] {
            if let Some(lonely) = network.get(key).filter(|_| groups.is_empty()) {
                return lonely.bad(problem(sites::NO_SITES, &[("key", &key)]));
            }
        }
        let latency = network.read("site-latency", Value::span)?.unwrap_or(sites::USUAL_LATENCY);
        let pairs = network.read("site-pairs", |value| pairs(value, groups.len()))?.unwrap_or_default();
        Ok(SitePlan { groups, latency, pairs })
    }

    fn groups(&self, value: Value<'_, '_>) -> Read<Vec<Vec<NodeId>>> {
        let lists = value.clone().list().ok().filter(|lists| lists.iter().all(Value::is_list));
        let Some(lists) = lists else { return value.bad(problem(sites::NO_GROUPS, &[])) };
        if lists.len() > MOST_SITES {
            return value.bad(problem(sites::TOO_MANY, &[("count", &lists.len()), ("most", &MOST_SITES)]));
        }
        let (mut groups, mut placed) = (Vec::new(), BTreeMap::new());
        for list in lists {
            let mut group = Vec::new();
            for name in list.list()? {
                let node = self.node(name.clone())?;
                if let Some(site) = placed.insert(node, groups.len() + 1) {
                    return name.bad(problem(sites::TWICE, &[("node", &name.text()?), ("site", &site)]));
                }
                group.push(node);
            }
            groups.push(group);
        }
        Ok(groups)
    }
}

fn pairs(value: Value<'_, '_>, count: usize) -> Read<BTreeMap<(u16, u16), Span>> {
    let mut pairs = BTreeMap::new();
    for (key, value) in value.table()?.entries() {
        let Some(pair) = sites::pair(&key, count) else {
            return value.bad(problem(sites::NO_PAIR, &[("key", &key), ("count", &count)]));
        };
        if pairs.insert(pair, value.clone().span()?).is_some() {
            return value.bad(problem(sites::PAIR_TWICE, &[("key", &key)]));
        }
    }
    Ok(pairs)
}
