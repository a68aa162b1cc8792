//! The state that a program shows of itself, in a line of standard error (docs/your-own-program.md, "Show a node's state").

use crate::letter::{self, short};
use netsplit_maelstrom::Body;
use netsplit_sim::card::{Item, Row, Value};
use netsplit_sim::{Bilingual, Localise, Prominence, told};
use netsplit_wasi_types::shortened;
use serde_json::Value as Json;
use serde_json::value::RawValue;
use std::sync::Arc;

const PREFIX: &str = "netsplit:state ";
pub(crate) const ROLE: &str = "role";
pub(crate) const TERM: &str = "term";
pub(crate) const LEADER: &str = "leader";
/// The entries of a log, the index of the first of them, and the index of the last one that is committed.
pub(crate) const LOG: &str = "log";
pub(crate) const FIRST: &str = "first";
pub(crate) const COMMITTED: &str = "committed";
/// What an entry with a term holds.
pub(crate) const OP: &str = "op";

/// The roles by which a fault can name a node. Any other word is more likely a misspelt name.
pub const SHOWN_ROLES: [&str; 9] =
    ["leader", "follower", "candidate", "primary", "backup", "coordinator", "participant", "proposer", "acceptor"];

/// More would not be read, and are still in the inspector.
const MOST_ROWS: usize = 8;
const LONGEST_LABEL: usize = 9;

/// What a node says of an election.
#[derive(Clone, PartialEq, Eq, Default)]
pub(crate) struct Claim {
    pub is_leader: bool,
    /// 0 if it shows none.
    pub term: u64,
    /// The name of the node that it follows, or its own.
    pub leader: Option<String>,
}

impl Localise for Claim {
    fn localise(&self) -> Bilingual {
        let term = self.term;
        match (&self.leader, self.is_leader) {
            (Some(leader), true) => told!(
                "has the role leader in term {term}, and names {leader} as the leader",
                "在任期 {term} 的角色是 leader，并以 {leader} 为领导者"
            ),
            (None, true) => told!(
                "has the role leader in term {term}, but does not name itself as `leader`",
                "在任期 {term} 的角色是 leader，但没有把 `leader` 设为自己"
            ),
            (Some(leader), false) => told!("follows {leader} in term {term}", "在任期 {term} 跟随 {leader}"),
            (None, false) => told!("knows no leader in term {term}", "在任期 {term} 不知道领导者是谁"),
        }
    }
}

/// Such a line. It is only parsed when somebody looks, or when elections are judged.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Shown(Arc<str>);

impl Shown {
    pub fn of(line: &Arc<str>) -> Option<Shown> {
        line.starts_with(PREFIX).then(|| Shown(line.clone()))
    }

    fn object(&self) -> Option<Body> {
        Body::parse(&self.0[PREFIX.len()..]).ok()
    }

    /// For the inspector and for conditions.
    pub fn json(&self) -> Json {
        self.object().map_or(Json::Null, |object| letter::object(&object, &[]))
    }

    /// In small letters.
    pub fn role(&self) -> Option<String> {
        self.object()?.field(ROLE).map(|role| short(role).to_lowercase())
    }

    pub fn prominence(&self) -> Prominence {
        match self.role().as_deref() {
            Some("leader" | "primary" | "coordinator") => Prominence::Leading,
            Some("candidate" | "proposer") => Prominence::Striving,
            _ => Prominence::Plain,
        }
    }

    pub fn claim(&self) -> Claim {
        let Some(object) = self.object() else { return Claim::default() };
        let text = |name| object.field(name).filter(|text| text.starts_with('"')).map(short);
        Claim {
            is_leader: text(ROLE).is_some_and(|role| role.eq_ignore_ascii_case(LEADER)),
            term: object.field(TERM).and_then(|term| term.parse().ok()).unwrap_or(0),
            leader: text(LEADER),
        }
    }

    /// A row for each field, in their order.
    pub fn rows(&self) -> Vec<Row> {
        let Some(object) = self.object() else {
            return vec![Row::new(told!("state", "状态"), [Item::no(told!("no JSON object", "不是 JSON 对象"))])];
        };
        let log = object.field(LOG).and_then(elements);
        let index = |name| object.field(name).and_then(|text| text.parse::<u32>().ok()).map(u64::from);
        let fields = object.fields().filter(|(name, _)| log.is_none() || ![FIRST, COMMITTED].contains(&&**name));
        let row = |name: &str, text: &str| {
            let label = shortened(name, LONGEST_LABEL);
            let label = Bilingual { zh: label.clone(), en: label };
            if let (LOG, Some(entries)) = (name, &log) {
                let (first, committed) = (index(FIRST).unwrap_or(1).max(1), index(COMMITTED).unwrap_or(u64::MAX));
                let entry = |at: u64| log_entry(entries[(at - first) as usize]).settled(at <= committed).into();
                Row::log(label, first, first + entries.len() as u64 - 1, entry)
            } else if let Some(items) = elements(text) {
                Row::new(label, items.into_iter().map(|it| value(it).into()))
            } else if let Ok(keys) = Body::parse(text) {
                let keys: std::collections::BTreeMap<_, _> = keys.fields().collect();
                Row::keys(label, keys.into_iter().map(|(key, text)| Value::keyed(short(&key), short(text))))
            } else if text.starts_with('"') && name != ROLE {
                Row::new(label, [value(text).into()])
            } else {
                Row::new(label, (text != "null").then(|| Item::number(short(text))))
            }
        };
        fields.take(MOST_ROWS).map(|(name, text)| row(&name, text)).collect()
    }
}

fn value(json: &str) -> Value {
    Value::new(short(json))
}

/// An entry with a term shows its operation: of a request, the values without their names.
fn log_entry(json: &str) -> Value {
    let entry = Body::parse(json).ok();
    let Some((entry, term)) = entry.as_ref().and_then(|it| Some((it, short(it.field(TERM)?)))) else {
        return value(json);
    };
    let Some(op) = entry.field(OP) else { return Value::new(format!("t{term}")) };
    let values =
        |op: Body| op.fields().filter(|(name, _)| name != "msg_id").map(|(_, it)| short(it)).collect::<Vec<_>>();
    let text = Body::parse(op).map_or_else(|_| op.to_owned(), |op| values(op).join(" "));
    value(&text).detailed(told!("term {term}", "任期 {term}"))
}

fn elements(json: &str) -> Option<Vec<&str>> {
    Some(serde_json::from_str::<Vec<&RawValue>>(json).ok()?.into_iter().map(RawValue::get).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::card::{Card, RowKind};

    fn shown(json: &str) -> Shown {
        Shown::of(&format!("{PREFIX}{json}").into()).expect("a line of state")
    }

    fn card(json: &str) -> String {
        Card::new(shown(json).rows()).text(&[]).en
    }

    #[test]
    fn fields_become_rows_in_their_order() {
        let state = r#"{"role":"Leader","term":3,"vote":null,"seen":[2,"a"],"data":{"y":2,"x":"one"},"value":"red"}"#;
        assert_eq!(card(state), "role Leader; term 3; vote none; seen 2 a; data x=one y=2; value red");
        assert_eq!(shown(state).prominence(), Prominence::Leading);
        assert_eq!(shown(state).rows()[4].kind, RowKind::Keys);
    }

    #[test]
    fn a_log_may_begin_late_and_have_entries_that_are_not_committed() {
        assert_eq!(card(r#"{"first":5,"log":["a","b"],"committed":5}"#), "log 4 earlier, a b (pending)");
        assert_eq!(card(r#"{"log":[],"first":0}"#), "log none");
        assert_eq!(card(r#"{"log":7,"committed":5}"#), "log 7; committed 5");
    }

    #[test]
    fn rubbish_is_named_and_other_lines_are_no_state() {
        assert_eq!([card("{role"), card("[1]")], ["state no JSON object"; 2]);
        assert!(Shown::of(&"state {}".into()).is_none());
    }
}
