//! Assigns a run's operations to clients, each of which has one operation open at a time.
//!
//! A run records only the node at which an operation was invoked. An operation invoked there while another is pending
//! belongs to a different client, as in Jepsen's histories. So a client whose operation is never answered, or abandoned,
//! makes no more requests. A crash of the node also ends its clients: later clients do not know the earlier responses, and a
//! store's session guarantees do not carry over to them.

use crate::now::OpNow;
use netsplit_sim::{EventId, NodeId};
use std::collections::BTreeMap;

/// A client.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Client {
    /// Where it asks.
    pub node: NodeId,
    /// Which of the clients there, from 0 on.
    pub nth: u32,
}

/// The clients of a history, sorted, and for each of its operations whose it is: a place among them.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Clients {
    /// The clients.
    pub all: Vec<Client>,
    /// By operation.
    pub asked_by: Vec<usize>,
}

impl Clients {
    /// Who asked what. Of those who are free at a node, the one asks whose latest answer is the latest: so there are few
    /// clients, and their histories are long.
    pub fn of(history: &[OpNow]) -> Clients {
        let mut assignment = Assignment::default();
        for now in history {
            assignment.push(now);
        }
        assignment.finish()
    }
}

/// Finds the [`Clients`] of a history, one operation at a time.
#[derive(Default)]
pub(crate) struct Assignment {
    free: BTreeMap<NodeId, Vec<Lane>>,
    asked: Vec<Client>,
}

impl Assignment {
    /// Returns the operation's place in the history.
    pub fn push(&mut self, now: &OpNow) -> usize {
        self.asked.push(ask(self.free.entry(now.node).or_default(), now));
        self.asked.len() - 1
    }

    pub fn finish(self) -> Clients {
        let Assignment { free, asked } = self;
        let of_node = |(node, lanes): (&NodeId, &Vec<_>)| {
            (0..lanes.len() as u32).map({
                let node = *node;
                move |nth| Client { node, nth }
            })
        };
        let all: Vec<Client> = free.iter().flat_map(of_node).collect();
        let asked_by = asked.iter().map(|client| all.partition_point(|one| one < client)).collect();
        Clients { all, asked_by }
    }
}

/// How a client stands.
struct Lane {
    /// In which of its node's lives it asks.
    life: u32,
    /// When it was answered last; nothing while it waits.
    answered: Option<EventId>,
}

/// Who asks at a node.
fn ask(there: &mut Vec<Lane>, now: &OpNow) -> Client {
    let answered = now.answer.as_ref().map(|(event, ..)| *event).filter(|_| now.abandoned().is_none());
    let is_free = |lane: &Lane| lane.life == now.life && lane.answered.is_some_and(|until| until < now.invoked.0);
    let free = (0..there.len()).filter(|nth| is_free(&there[*nth]));
    let nth = free.max_by_key(|nth| (there[*nth].answered, usize::MAX - nth)).unwrap_or(there.len());
    let lane = Lane { life: now.life, answered };
    match there.get_mut(nth) {
        Some(before) => *before = lane,
        None => there.push(lane),
    }
    Client { node: now.node, nth: nth as u32 }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::{OpId, Time};
    use serde_json::Value;

    fn op(node: u16, invoked: u32, answered: Option<u32>) -> OpNow {
        let at = |event: u32| (EventId(event), Time(u64::from(event)));
        OpNow {
            id: OpId(invoked),
            node: NodeId(node),
            life: 0,
            op: Value::Null,
            invoked: at(invoked),
            answer: answered.map(|event| (at(event).0, at(event).1, Value::Null)),
        }
    }

    #[test]
    fn what_is_asked_meanwhile_is_asked_by_somebody_else() {
        let history = [op(1, 0, Some(5)), op(0, 1, Some(2)), op(1, 3, Some(4)), op(1, 6, None), op(1, 7, Some(8))];
        let clients = Clients::of(&history);
        let client = |node, nth| Client { node: NodeId(node), nth };
        assert_eq!(clients.all, [client(0, 0), client(1, 0), client(1, 1)]);
        // The fourth goes on from the first, which was answered last; as that stays unanswered, the fifth is the second's.
        assert_eq!(clients.asked_by, [1, 0, 2, 1, 2]);
    }

    #[test]
    fn whoever_was_never_answered_asks_no_more() {
        let clients = Clients::of(&[op(0, 0, None), op(0, 1, None), op(0, 2, Some(3))]);
        assert_eq!(clients.asked_by, [0, 1, 2]);
    }

    #[test]
    fn whoever_starts_again_is_somebody_else() {
        let again = OpNow { life: 1, ..op(0, 5, Some(6)) };
        let clients = Clients::of(&[op(0, 0, Some(1)), op(0, 2, Some(3)), again]);
        assert_eq!(clients.asked_by, [0, 0, 1]);
    }
}
