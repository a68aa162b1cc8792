//! Reads Raft's state from what a node shows.

use crate::deployment::Rules;
use crate::letter::short;
use crate::shown::{COMMITTED, FIRST, LEADER, LOG, OP, ROLE, TERM, VOTED_FOR};
use netsplit_sim::{Bilingual, NodeId, told};
use serde_json::Value as Json;

/// Where only the election is judged, every log is empty.
#[derive(Default)]
pub(super) struct State {
    pub leads: bool,
    pub term: u64,
    pub vote: Option<NodeId>,
    /// The end of the log.
    pub entries: Vec<Entry>,
    /// The index of the log's last entry.
    pub last: u64,
    pub committed: u64,
}

pub(super) struct Entry {
    pub index: u64,
    pub term: Option<u64>,
    pub op: Option<Json>,
}

impl State {
    /// The error is a clause that says what is missing.
    pub fn read(shown: &Json, rules: Rules, nodes: usize) -> Result<State, Bilingual> {
        let wrong = |name: &str, wanted: Bilingual| match shown.get(name).map(|it| short(&it.to_string())) {
            Some(it) => told!(
                [wanted],
                "shows {it} as `{name}`, which must be {wanted}",
                "显示的 `{name}` 是 {it}，但它必须是{wanted}"
            ),
            None => told!(
                [wanted],
                "shows a state without `{name}`, which must be {wanted}",
                "显示的状态缺少 `{name}`，它必须是{wanted}"
            ),
        };
        let number = |name| {
            let number = shown[name].as_u64().filter(|it| *it < 1 << 53);
            number.ok_or_else(|| wrong(name, told!("a whole number from 0 on", "非负整数")))
        };
        let role = shown[ROLE].as_str().ok_or_else(|| wrong(ROLE, told!("a string", "字符串")))?;
        let mut state = State { leads: role.eq_ignore_ascii_case(LEADER), term: number(TERM)?, ..State::default() };
        if !shown[VOTED_FOR].is_null() && shown[VOTED_FOR] != "" {
            let id = shown[VOTED_FOR].as_str().and_then(|name| name.strip_prefix('n')?.parse().ok());
            let node = id.map(NodeId).filter(|node| node.index() < nodes);
            state.vote = Some(node.ok_or_else(|| wrong(VOTED_FOR, told!("a node's name or null", "节点名或 null")))?);
        }
        if rules == Rules::Election {
            return Ok(state);
        }
        let log = shown[LOG]
            .as_array()
            .ok_or_else(|| wrong(LOG, told!("a list of its last entries", "最后几个条目的列表")))?;
        let term_of = |entry: &Json| entry.get(TERM).unwrap_or(entry).as_u64();
        let has_placeholder = log.first().is_some_and(|entry| entry.is_null() || term_of(entry) == Some(0));
        let first = if shown[FIRST].is_null() { (!has_placeholder).into() } else { number(FIRST)? };
        if first == 0 && !has_placeholder && !log.is_empty() {
            return Err(wrong(FIRST, told!("an index that counts from 1", "从 1 数起的索引")));
        }
        let entry = |(index, it): (u64, &Json)| {
            let op = it.get(OP).or(it.is_string().then_some(it)).filter(|op| !op.is_null());
            Entry { index, term: term_of(it), op: op.cloned() }
        };
        state.entries = (first..).zip(log).filter(|(index, _)| *index > 0).map(entry).collect();
        (state.last, state.committed) = ((first + log.len() as u64).saturating_sub(1), number(COMMITTED)?);
        Ok(state)
    }

    /// What a strict test finds wrong with the roles and names that `node` shows. `is_informed` if it has ever heard from another.
    pub fn implausible(&self, shown: &Json, node: NodeId, is_informed: bool) -> Option<Bilingual> {
        let role = short(shown[ROLE].as_str()?).to_ascii_lowercase();
        let own_name = format!("n{}", node.0);
        let leader = shown[LEADER].as_str().filter(|name| !name.is_empty());
        let follows = leader.is_some_and(|it| it != own_name);
        if (self.leads || role == "candidate") && self.vote != Some(node) {
            Some(told!(
                "is a {role}, but its `votedFor` is not {own_name}",
                "是 {role}，但它的 `votedFor` 不是 {own_name}"
            ))
        } else if self.leads && leader != Some(&own_name) {
            Some(told!("is a leader, but its `leader` is not {own_name}", "是领导者，但它的 `leader` 不是 {own_name}"))
        } else if follows && !is_informed {
            Some(told!(
                "follows a leader before it has received a message from any node",
                "还没有收到任何节点的消息，就跟随了某个领导者"
            ))
        } else {
            None
        }
    }
}
