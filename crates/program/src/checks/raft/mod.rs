//! Judges Raft's own rules by the states that nodes show. A bug then fails at its first wrong step, and needs no rare race to
//! reach a client. Messages between nodes are never read, because their form is the program's own.

mod cluster;
mod entries;
mod invariants;
mod state;
#[cfg(test)]
mod tests;

pub use invariants::checked_fields;
pub(super) use invariants::{OF_LOGS, OF_VOTES};

use super::breach::{At, Checked, Fact, breach};
use crate::activity::Activity;
use crate::crash::loss_at;
use crate::deployment::{Deployment, Rules};
use crate::protocol::Program;
use crate::shown::Shown;
use cluster::Cluster;
use invariants::SHOWS;
use netsplit_maelstrom::{Address, Message, Op};
use netsplit_sim::trace::What;
use netsplit_sim::{EventId, NodeId, Scene, Span, Time, told};
use state::State;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

#[derive(Clone, Default)]
pub(super) struct RaftWatch {
    /// Checkpoints share it until it changes.
    cluster: Option<Rc<Cluster>>,
    /// What each node has shown last since its start.
    shown: BTreeMap<NodeId, Shown>,
    /// The nodes whose latest handler has sent something to another, and whether that was an answer, or came of a timer.
    has_promised: BTreeMap<NodeId, bool>,
    /// The nodes that have ever received a message from another.
    informed: BTreeSet<NodeId>,
    /// Each client's latest write.
    writes: BTreeMap<NodeId, Write>,
    /// Why the first state that could not be read was wrong.
    unreadable: Option<Vec<Fact>>,
}

#[derive(Clone)]
struct Write {
    op: Op,
    msg_id: Option<u64>,
    asked: EventId,
}

impl RaftWatch {
    /// A state that cannot be read ends these checks, but fails only at the time limit. What else goes wrong until then says more.
    pub fn after(
        &mut self,
        rules: Rules,
        deployment: &Deployment,
        scene: &Scene<Program>,
        activity: &Activity,
    ) -> Checked {
        if self.unreadable.is_none() {
            match self.check(rules, deployment, scene, activity) {
                Err(breach) if breach.invariant == SHOWS.name => self.unreadable = Some(breach.facts),
                checked => return checked,
            }
        }
        let is_due = scene.world.now() >= Time::ZERO + Span::micros(deployment.test.time_limit);
        self.unreadable.take_if(|_| is_due).map_or(Ok(()), |facts| breach(SHOWS, facts))
    }

    fn check(&mut self, rules: Rules, deployment: &Deployment, scene: &Scene<Program>, activity: &Activity) -> Checked {
        let Some(node) = scene.node else { return Ok(()) };
        let (at, nodes) = (At { node, event: scene.event }, deployment.test.nodes as usize);
        if node.index() >= nodes {
            self.writes.extend(write(scene, activity).filter(|_| rules == Rules::Raft).map(|it| (node, it)));
            return Ok(());
        }
        let cluster = Rc::make_mut(self.cluster.get_or_insert_with(|| Cluster::new(nodes).into()));
        let sender = activity.received.as_ref().map(|it| it.src);
        if sender.is_some_and(is_node) {
            self.informed.insert(node);
        }
        if sender.is_some() || scene.trace.event(scene.event).is_some_and(|row| matches!(row.what, What::Timer(_))) {
            self.has_promised.remove(&node);
        }
        // Nobody knows which of a handler's messages depend on its new state. The last one does, if any.
        if let Some(loss) = loss_at(scene.world, node).filter(|loss| loss.before.is_some())
            && let Some(has_promised) = self.has_promised.remove(&node)
            && (!has_promised || loss.unsent.iter().copied().any(is_node))
        {
            cluster.takes_back(node);
        }
        let Some(shown) = scene.world.view(node).and_then(|view| view.shown) else {
            self.shown.remove(&node);
            if activity.sent.iter().all(|it| it.body.kind().as_deref() == Some("error")) {
                return Ok(());
            }
            let fact = told!(
                "sends a message before it has shown its state. Show it in `init`, and whenever it changes",
                "还没有显示状态就发送了消息。请在 `init` 时以及每次状态变化时显示它"
            );
            return breach(SHOWS, [(at, fact)]);
        };
        let before = self.shown.insert(node, shown.clone());
        if before.as_ref() != Some(shown) {
            let json = shown.json();
            let state = State::read(&json, rules, nodes).or_else(|fact| breach(SHOWS, [(at, fact)]))?;
            if deployment.test.strict {
                let flaw = state.implausible(&json, node, self.informed.contains(&node));
                flaw.map_or(Ok(()), |fact| breach(SHOWS, [(at, fact)]))?;
                if before.is_none() {
                    cluster.check_restored_term(at, &state)?;
                }
            }
            cluster.shows(at, &state, before.is_none())?;
        }
        // A follower that passes a request on promises nothing with it.
        let forwards = matches!(sender, Some(Address::Client(_))) && !shown.claim().is_leader;
        let tells = activity.sent.iter().any(|it| is_node(it.dest));
        if tells && !forwards && scene.world.unsynced(node) == 0 {
            cluster.tells(at);
            let promises = |it: &Message| {
                is_node(it.dest)
                    && sender.is_none_or(|sender| it.dest == sender)
                    && it.body.kind().as_deref() != Some("error")
            };
            self.has_promised.insert(node, activity.sent.iter().any(promises));
        }
        for Message { dest, body, .. } in &activity.sent {
            if let Some(write) = deployment.id(*dest).and_then(|client| self.writes.get(&client))
                && body.in_reply_to() == write.msg_id
                && body.kind().is_some_and(|kind| kind.ends_with("_ok"))
            {
                cluster.acknowledges(at, &write.op.to_string(), write.asked)?;
            }
        }
        Ok(())
    }
}

fn is_node(address: Address) -> bool {
    matches!(address, Address::Node(_))
}

/// The write that a client sends in this event.
fn write(scene: &Scene<Program>, activity: &Activity) -> Option<Write> {
    let op = scene.history.invoked_in(scene.event)?.op.op()?;
    let msg_id = activity.sent.first()?.body.field("msg_id")?.parse().ok();
    let changes = matches!(op, Op::Write { .. }) || matches!(op, Op::Cas { from, to, .. } if from != to);
    changes.then(|| Write { op: op.clone(), msg_id, asked: scene.event })
}
