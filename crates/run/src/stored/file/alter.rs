//! Overrides one key of a scenario's file, for parameter sweeps.

use super::misread::Misread;
use super::value::Fields;
use super::{print, read};
use crate::check::check;
use crate::model::{Scenario, Workload};
use crate::names;
use crate::tree::Tree;
use netsplit_sim::{Bilingual, Localise, NodeId, Target, told};
use toml::Spanned;
use toml::de::{DeTable, DeValue};

/// Why a key of a scenario file cannot be set to a value.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}", self.localise().en)]
pub struct Unsettable {
    /// The key, with those it stands under: `network.loss`.
    pub key: String,
    /// The value as it was given.
    pub value: String,
    /// What is wrong, and what would be accepted.
    pub reason: Box<Misread>,
}

impl Localise for Unsettable {
    fn localise(&self) -> Bilingual {
        let reason = self.reason.localise();
        told!([reason], "{} = {}: {reason}", "{} = {}：{reason}", self.key, self.value)
    }
}

/// The scenario whose file has this value at a key such as `nodes.server`, `config.heartbeat` or `network.latency`. A key
/// below a list of tables, such as `workload.every`, is set in each of them. What is not TOML by itself is a text: `20ms`.
/// A workload that all clients of a part have stays with all of them, however many they become.
/// What only the protocol can judge is left to whoever starts it.
pub fn alter(scenario: &Scenario, key: &str, value: &str) -> Result<Scenario, Unsettable> {
    if key.split('.').next() != Some("nodes") {
        return set(scenario, key, value);
    }
    let resized = set(&Scenario { workload: Vec::new(), ..scenario.clone() }, key, value)?;
    set(&Scenario { workload: workloads_for(scenario, &resized), ..scenario.clone() }, key, value)
}

/// The workloads of a scenario, for other numbers of nodes. The file's reader has made one for each client out of a workload
/// without `at`. A node that may not exist yet is named in place of a role, which a file writes in the same way.
fn workloads_for(scenario: &Scenario, resized: &Scenario) -> Vec<Workload> {
    let mut workloads = scenario.workload.clone();
    let Some(about) = scenario.about() else { return workloads };
    let clients: Vec<NodeId> = names::clients(about, scenario).collect();
    let mut first = 0;
    for part in about.parts {
        let (before, after) = (names::count(scenario, part), names::count(resized, part));
        let name = |nth: u16| names::nth(about, part, nth.into());
        let is_shared = |rest: &[Workload]| {
            let own = |nth| moved(&rest[0], &name(0), &name(nth), Target::Node(NodeId(first + nth)));
            (0..before).all(|nth| rest.get(usize::from(nth)) == Some(&own(nth)))
        };
        let mut at = 0;
        while before > 0 && before != after && clients.contains(&NodeId(first)) && at < workloads.len() {
            if is_shared(&workloads[at..]) {
                let model = workloads[at].clone();
                let each = (0..after).map(|nth| moved(&model, &name(0), &name(nth), Target::Role(name(nth))));
                workloads.splice(at..at + usize::from(before), each);
                at += usize::from(after);
            } else {
                at += 1;
            }
        }
        first += before;
    }
    workloads
}

/// The same workload for another client. The values of a `mix` begin with the client's name.
fn moved(workload: &Workload, from: &str, to: &str, at: Target) -> Workload {
    let mut workload = Workload { at, ..workload.clone() };
    let mut parts: Vec<&mut Tree> = workload.ops.iter_mut().collect();
    while let Some(part) = parts.pop() {
        match part {
            Tree::Map(fields) => parts.extend(fields.values_mut()),
            Tree::Text(text) => {
                if let Some(gap @ (" {n}" | " {last}")) = text.strip_prefix(from) {
                    *text = format!("{to}{gap}");
                }
            }
            Tree::Bool(_) | Tree::Int(_) | Tree::List(_) => {}
        }
    }
    workload
}

/// Sets the key in the file that is printed of a scenario, and reads that.
fn set(scenario: &Scenario, key: &str, value: &str) -> Result<Scenario, Unsettable> {
    let unsettable =
        |reason: Misread| Unsettable { key: key.to_owned(), value: value.to_owned(), reason: Box::new(reason) };
    let not_toml = |error: toml::de::Error| unsettable(Misread::NotToml(error.message().to_owned()));
    let part = |part: &str| !part.is_empty() && part.bytes().all(|b| b.is_ascii_alphanumeric() || b"-_".contains(&b));
    if !key.split('.').all(part) || value.contains(['\n', '\r']) {
        return Err(unsettable(Misread::NotAKey));
    }
    let (file, quoted) = (print::whole(scenario), value.replace('\\', "\\\\").replace('"', "\\\""));
    let (as_it_is, as_text) = (format!("{key} = {value}"), format!("{key} = \"{quoted}\""));
    let mut document = DeTable::parse(&file).map_err(not_toml)?;
    let set = DeTable::parse(&as_it_is).or_else(|_| DeTable::parse(&as_text));
    let set = set.map_err(not_toml)?;
    lay(document.get_mut(), set.into_inner());
    let altered = read::scenario(Fields::document(&document)).map_err(|bad| unsettable(*bad.misread))?.scenario;
    check(&altered).map_err(|unplayable| unsettable(Misread::Problem(*unplayable.problem)))?;
    Ok(altered)
}

/// Lays one table over another.
fn lay<'t>(below: &mut DeTable<'t>, above: DeTable<'t>) {
    for (key, value) in above {
        let name: &str = key.get_ref();
        match below.get_mut(name) {
            Some(there) => lay_value(there, value),
            None => drop(below.insert(key, value)),
        }
    }
}

fn lay_value<'t>(below: &mut Spanned<DeValue<'t>>, above: Spanned<DeValue<'t>>) {
    match (below.get_mut(), above.get_ref()) {
        (DeValue::Table(below), DeValue::Table(above)) => lay(below, above.clone()),
        (DeValue::Array(items), DeValue::Table(_)) => {
            items.iter_mut().for_each(|item| lay_value(item, above.clone()));
        }
        _ => *below = above,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::gallery;
    use netsplit_sim::{Latency, Span};

    fn calm() -> Scenario {
        gallery::find(&gallery::first()).unwrap()
    }

    #[test]
    fn any_key_of_the_file_can_be_set() {
        let calm = calm();
        assert_eq!(alter(&calm, "nodes.server", "7").unwrap().nodes["server"], 7);
        assert_eq!(alter(&calm, "seed", "9").unwrap(), Scenario { seed: 9, ..calm.clone() });
        let slow = alter(&calm, "network.latency", "20ms").unwrap();
        assert_eq!(slow.link.latency, Latency::Constant(Span::millis(20)));
        let drawn = alter(&calm, "network.latency", "{ uniform = [\"1ms\", \"2ms\"] }").unwrap();
        assert_eq!(drawn.link.latency, Latency::Uniform(Span::millis(1), Span::millis(2)));
        let often = alter(&calm, "workload.every", "3ms").unwrap();
        assert!(!often.workload.is_empty() && often.workload.iter().all(|workload| workload.every == Span::millis(3)));
        let timed = alter(&calm, "config.election-timeout", "[\"150ms\", \"151ms\"]").unwrap();
        assert_eq!(timed.config.len(), calm.config.len().max(1));
    }

    #[test]
    fn what_makes_no_sense_is_refused_with_its_reason() {
        let cases = [
            ("nodes.sever", "3", "server"),
            ("network.latency", "20 parsecs", "150ms"),
            ("network", "1%", "table"),
            ("until", "2s\nseed = 3", "one line"),
            ("a b", "1", "network.loss"),
            ("", "1", "network.loss"),
        ];
        for (key, value, word) in cases {
            let error = alter(&calm(), key, value).unwrap_err().to_string();
            assert!(error.contains(word) && error.contains(value), "{key}: {error}");
        }
    }
}
