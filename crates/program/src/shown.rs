//! The state that a program shows of itself, in a line of standard error (docs/your-own-program.md, "Show a node's state").

use crate::letter::{self, short};
use netsplit_maelstrom::Body;
use netsplit_sim::card::{Item, MOST_VALUES, Row, Topic, Value};
use netsplit_sim::{Bilingual, Localise, Prominence, told};
use netsplit_wasi_types::shortened;
use serde_json::Value as Json;
use serde_json::value::RawValue;
use std::sync::Arc;

const PREFIX: &str = "netsplit:state ";
/// The field for a node's role.
pub const ROLE: &str = "role";
/// The field for the term of a node or of an entry.
pub const TERM: &str = "term";
pub(crate) const VOTED_FOR: &str = "votedFor";
pub(crate) const LEADER: &str = "leader";
/// The field for the entries of a log.
pub const LOG: &str = "log";
/// The field for the index of the first entry that a node shows.
pub const FIRST: &str = "first";
/// The index of the last entry that is committed.
pub(crate) const COMMITTED: &str = "committed";
/// What an entry with a term holds.
pub(crate) const OP: &str = "op";

/// The roles by which a fault can name a node. Any other word is more likely a misspelt name.
pub const SHOWN_ROLES: [&str; 9] =
    ["leader", "follower", "candidate", "primary", "backup", "coordinator", "participant", "proposer", "acceptor"];

/// More would not be read, and are still in the inspector.
const MOST_ROWS: usize = 8;
const LONGEST_LABEL: usize = 9;
/// A command is looked for so deep within an entry.
const DEEPEST: usize = 3;

/// Whether a line of standard error shows a node's state, and is no part of its log.
pub fn shows_state(line: &str) -> bool {
    line.starts_with(PREFIX)
}

/// The state of a node that keeps a log. All that it does not show is empty.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Replica {
    /// In small letters.
    pub role: Option<String>,
    /// Its current term.
    pub term: Option<u64>,
    /// The name of the node that it voted for in that term.
    pub vote: Option<String>,
    /// Some of its entries, in order.
    pub entries: Vec<LogEntry>,
    /// The index of its last entry, or 0 for an empty log.
    pub last: Option<u64>,
    /// The index of its last committed entry.
    pub committed: Option<u64>,
    /// Whether its program has ended.
    pub has_stopped: bool,
}

/// An entry of a log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogEntry {
    /// From 1.
    pub index: u64,
    /// The term in which it was made.
    pub term: Option<u64>,
    /// In a few characters, or none: `write 0 3`.
    pub command: String,
}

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
        shows_state(line).then(|| Shown(line.clone()))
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

    pub fn has_log(&self) -> bool {
        self.0.contains("\"log\"") && self.object().is_some_and(|object| Log::of(&object).is_some())
    }

    /// With the last entries of its log, and those `near` an index.
    pub fn replica(&self, near: Option<u64>) -> Option<Replica> {
        let (object, most) = (self.object()?, MOST_VALUES as u64);
        let log = Log::of(&object);
        let entries = log.iter().flat_map(|log| {
            let is_wanted = move |at: &u64| at + most > log.last() || near.is_some_and(|it| it.abs_diff(*at) < most);
            (log.first.max(1)..=log.last()).filter(is_wanted).map(|index| log.entry(index))
        });
        let name = |field| object.field(field).filter(|it| it.starts_with('"') && it.len() > 2).map(short);
        Some(Replica {
            role: name(ROLE).map(|role| role.to_lowercase()),
            term: number(&object, TERM),
            vote: name(VOTED_FOR),
            entries: entries.collect(),
            last: log.as_ref().map(Log::last),
            committed: number(&object, COMMITTED),
            has_stopped: false,
        })
    }

    /// A row for each field: role, term and log, and then the others in their order.
    pub fn rows(&self) -> Vec<Row> {
        let Some(object) = self.object() else {
            return vec![Row::new(told!("state", "状态"), [Item::no(told!("no JSON object", "不是 JSON 对象"))])];
        };
        let (log, leading) = (Log::of(&object), [ROLE, TERM, LOG]);
        let is_told = |name: &str| leading.contains(&name) || (log.is_some() && [FIRST, COMMITTED].contains(&name));
        let row = |name: &str, text: &str| {
            let label = shortened(name, LONGEST_LABEL);
            let label = Bilingual { zh: label.clone(), en: label };
            if let (LOG, Some(log)) = (name, &log) {
                let committed = number(&object, COMMITTED).unwrap_or(u64::MAX);
                Row::log(label, log.first, log.last(), |at| log.entry(at).value().settled(at <= committed).into())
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
        let topics = [(ROLE, Topic::Role), (TERM, Topic::Term(number(&object, TERM))), (LOG, Topic::Log)];
        let first = topics.into_iter().filter_map(|(name, topic)| Some(topic.mark(row(name, object.field(name)?))));
        let others = object.fields().filter(|(name, _)| !is_told(name)).map(|(name, text)| row(&name, text));
        first.chain(others).take(MOST_ROWS).collect()
    }
}

fn value(json: &str) -> Value {
    Value::new(short(json))
}

fn number(object: &Body, name: &str) -> Option<u64> {
    object.field(name)?.parse().ok().filter(|it| *it < 1 << 53)
}

/// The part of a log that a node shows.
struct Log<'a> {
    entries: Vec<&'a str>,
    /// The index of the first. A placeholder has the index 0.
    first: u64,
    /// Whether the node has a term. An entry that is only a number is a term then.
    has_terms: bool,
}

impl<'a> Log<'a> {
    fn of(state: &'a Body) -> Option<Log<'a>> {
        let log = Log { entries: elements(state.field(LOG)?)?, first: 0, has_terms: state.field(TERM).is_some() };
        let has_placeholder = log.entries.first().is_some_and(|it| *it == "null" || log.entry(0).term == Some(0));
        Some(Log { first: number(state, FIRST).unwrap_or(0).max((!has_placeholder).into()), ..log })
    }

    fn last(&self) -> u64 {
        self.first + self.entries.len() as u64 - 1
    }

    fn entry(&self, index: u64) -> LogEntry {
        let json = self.entries[(index - self.first) as usize];
        let (term, op) = match (Body::parse(json), json.parse()) {
            (Ok(entry), _) => (number(&entry, TERM), command(entry.field(OP).unwrap_or(json), DEEPEST)),
            (_, Ok(term)) if self.has_terms => (Some(term), String::new()),
            _ => (None, command(json, DEEPEST)),
        };
        LogEntry { index, term, command: short(&op) }
    }
}

impl LogEntry {
    fn value(&self) -> Value {
        match self.term {
            Some(term) if self.command.is_empty() => Value::new(format!("t{term}")),
            Some(term) => Value::new(&self.command).in_term(term).detailed(told!("term {term}", "任期 {term}")),
            None => Value::new(&self.command),
        }
    }
}

/// Of a request, its type and its values without their names. Of a batch, the first command and a count of the others.
fn command(json: &str, depth: usize) -> String {
    let Ok(object) = Body::parse(json) else {
        return match elements(json).filter(|_| depth > 0).as_deref() {
            Some([only]) => command(only, depth - 1),
            Some([first, rest @ ..]) => format!("{} +{}", command(first, depth - 1), rest.len()),
            _ if ["null", "[]"].contains(&json) => String::new(),
            _ => short(json),
        };
    };
    let fields = object.fields().filter(|(name, _)| !["type", "msg_id", TERM].contains(&&**name));
    let (kind, values) = (object.field("type"), fields.map(|(_, it)| it).collect::<Vec<_>>());
    match values.iter().find(|it| it.starts_with('{')) {
        Some(request) if kind.is_none() && depth > 0 => command(request, depth - 1),
        _ => kind.into_iter().chain(values).filter(|it| *it != "null").map(short).collect::<Vec<_>>().join(" "),
    }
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
    fn role_and_term_come_first() {
        assert_eq!(card(r#"{"votedFor":"n1","term":2,"role":"follower"}"#), "role follower; term 2; votedFor n1");
    }

    #[test]
    fn entries_have_their_index_term_and_command_in_every_shape() {
        let log = r#"[{"term":0},{"term":1,"op":{"key":0,"value":3,"type":"write","msg_id":7}},2,"x=1",
            {"term":3,"client":"c1","request":{"type":"read","key":4}},{"term":3,"op":null},{"term":4,"op":["a","b"]}]"#;
        let replica = shown(&format!(r#"{{"term":4,"log":{log}}}"#)).replica(None).unwrap();
        let all = replica.entries.iter().map(|it| format!("{} t{} {}", it.index, it.term.unwrap_or(0), it.command));
        assert_eq!(Vec::from_iter(all), ["1 t1 write 0 3", "2 t2 ", "3 t0 x=1", "4 t3 read 4", "5 t3 ", "6 t4 a +1"]);
        assert_eq!(card(r#"{"log":[0,5]}"#), "log 0 5");
    }

    #[test]
    fn rubbish_is_named_and_other_lines_are_no_state() {
        assert_eq!([card("{role"), card("[1]")], ["state no JSON object"; 2]);
        assert!(Shown::of(&"state {}".into()).is_none());
    }
}
