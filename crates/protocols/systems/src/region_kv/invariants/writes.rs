//! `nothing-lost`: a write that was answered stays in the region that has its key, until a later write replaces it.

use super::{Verdict, Witness, broken};
use crate::region_kv::{Row, State, Text, Timestamp};
use netsplit_common::shared::record::Record;
use netsplit_sim::ordered::Map;
use netsplit_sim::{Bilingual, OpId, told};

/// What regions must hold, by key.
#[derive(Clone, Default)]
pub struct Writes(Map<Text, Written>);

#[derive(Clone, Default)]
struct Written {
    /// The last answered write outside transactions and those applied after it, with the values that they left.
    values: Vec<(OpId, Option<Text>)>,
    /// Where the first of those was answered.
    answered: Option<Witness>,
    /// The start and the commit of the last answered transaction, and where it was answered.
    committed: Option<(Timestamp, Timestamp, Witness)>,
}

impl Writes {
    /// A write outside transactions was applied for the first time.
    pub fn applied(&mut self, key: &Text, id: OpId, value: Option<Text>) {
        self.0.entry(key.clone()).or_default().values.push((id, value));
    }

    /// A client was told that such a write is done. `state` is that of the key's region.
    pub fn answered(&mut self, key: &Text, id: OpId, state: &State, client: Witness) -> Verdict {
        if state.answered(client.node) < Some(id) {
            return lost(key, state, client, client);
        }
        if let Some(written) = self.0.get_mut(key)
            && let Some(place) = written.values.iter().position(|(one, _)| *one == id)
        {
            written.values.drain(..place);
            written.answered = Some(client);
        }
        self.check_key(key, state, client)
    }

    /// A client was told that a transaction has committed.
    pub fn committed(&mut self, record: &Record, client: Witness) {
        for key in &record.wrote {
            let committed = &mut self.0.entry(key.clone()).or_default().committed;
            if committed.is_none_or(|(_, commit, _)| commit < record.commit) {
                *committed = Some((record.start, record.commit, client));
            }
        }
    }

    /// Checks all keys of a region.
    pub fn check_region(&self, state: &State, here: Witness) -> Verdict {
        let keys = self.0.range::<std::ops::RangeFrom<Text>>(state.region.start.clone()..).map(|(key, _)| key);
        keys.take_while(|key| state.region.covers(key)).try_for_each(|key| self.check_key(key, state, here))
    }

    /// Checks one key against the state of its region.
    pub fn check_key(&self, key: &Text, state: &State, here: Witness) -> Verdict {
        let Some(Written { values, answered, committed }) = self.0.get(key) else { return Ok(()) };
        let has_value = values.iter().any(|(_, value)| value.as_ref() == state.get(key));
        match (*answered, *committed) {
            (Some(client), _) if !has_value => lost(key, state, client, here),
            (_, Some((start, commit, client))) if !state.row(key).is_some_and(|row| holds(row, start, commit)) => {
                lost(key, state, client, here)
            }
            _ => Ok(()),
        }
    }
}

/// Whether a row has a transaction's value, still locked or as its latest version, or has a later version.
fn holds(row: &Row, start: Timestamp, commit: Timestamp) -> bool {
    let locked = row.lock.as_ref().is_some_and(|lock| lock.txn.start == start && lock.value.is_some());
    locked || row.versions.last().is_some_and(|version| version.at >= commit)
}

fn lost(key: &Text, state: &State, client: Witness, here: Witness) -> Verdict {
    let region = state.region.id;
    let told: Bilingual = told!("was told that its write of {key} is done", "得知它对 {key} 的写入已完成");
    let lacks = told!(
        "finds neither that write nor a later one in region {region}, which has the key",
        "在拥有该键的 Region {region} 中，既找不到该写入，也找不到更晚的写入"
    );
    broken("nothing-lost", here.event, vec![client.says(told), here.says(lacks)])
}
