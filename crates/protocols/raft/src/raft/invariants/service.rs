//! Liveness checks: once the system is healthy, every request is answered, and there is no message storm. Raft promises
//! the first only if the timing allows it to elect a leader (§5.6).

use crate::raft::{Configuration, Raft, Server, Settings, View};
use netsplit_common::shared::answers::Answers;
use netsplit_common::shared::calm::{Healed, usual_latency};
use netsplit_common::shared::flood::Flood;
use netsplit_sim::{NodeId, Operation, Scene, Span, Time, Violation, World};
use std::sync::Arc;

/// The state of the liveness checks.
#[derive(Clone, Default)]
pub(super) struct Service {
    healed: Healed,
    answers: Answers,
    flood: Flood,
    members: Members,
}

/// The current configuration of each server.
#[derive(Clone, Default)]
struct Members {
    known: Vec<Option<Arc<Configuration>>>,
    /// When a server last changed its configuration.
    changed: Time,
}

impl Members {
    fn after(&mut self, scene: &Scene<Raft>) {
        let Some(node) = scene.node else { return };
        let Some(View::Server(server)) = scene.world.view(node) else { return };
        let configuration = server.shared_configuration();
        if self.known.len() <= node.index() {
            self.known.resize(node.index() + 1, None);
        }
        let known = &mut self.known[node.index()];
        if !known.as_ref().is_some_and(|known| Arc::ptr_eq(known, configuration)) {
            *known = Some(configuration.clone());
            self.changed = scene.world.now();
        }
    }
}

impl Service {
    /// Checks both invariants; call it after every event.
    pub fn after(&mut self, scene: &Scene<Raft>) -> Result<(), Violation> {
        self.healed.after(scene);
        self.members.after(scene);
        let Some(settings) = scene.world.ids().find_map(|node| scene.world.view(node)).map(View::settings) else {
            return Ok(()); // everybody is down
        };
        let is_client = |node| !settings.servers.contains(&node);
        self.flood.after_except(scene, scene.world.size() * settings.config.pipeline as usize, is_client)?;
        let now = scene.world.now();
        // Whether the servers agree on the membership, and none has changed its configuration for `span`.
        let agreed = |span| now.since(self.members.changed) > span && agree_on_members(scene.world);
        let protected = settings.config.check_quorum || settings.config.pre_vote;
        let works =
            |span| self.healed.lasted(scene, span) && can_elect(scene.world, settings) && (protected || agreed(span));
        self.answers.after_unless(scene, |request| is_given_up(scene.world, request), || patience(settings), works)
    }
}

/// Whether no answer is owed. The outcome may be unknown, because a leader's entry was overwritten or a client's
/// session expired. Or the cluster has removed the server, which may never learn the outcome.
fn is_given_up(world: &World<Raft>, request: &Operation<Raft>) -> bool {
    match world.view(request.node) {
        Some(View::Server(server)) => {
            !server.owes(request.id) || is_removed(world, request.node) || waits_for_next_request(world, request)
        }
        Some(View::Client(client)) => !client.waits_for(request.id),
        None => false,
    }
}

/// Without a no-op, a leader commits the entries of earlier terms only with one of its own (§5.4.2). A client would ask again, but
/// a request at a server waits until somebody else does.
fn waits_for_next_request(world: &World<Raft>, request: &Operation<Raft>) -> bool {
    let age = world.now().since(request.invoked.1);
    servers(world).any(|(_, it)| {
        let cannot_commit =
            it.is_leader() && it.log().last_term() < it.current_term() && it.commit_index() < it.log().last_index();
        cannot_commit && !it.settings().config.opens_with_noop() && age > patience(it.settings())
    })
}

/// Whether the server is missing from the configuration of the leader with the highest term.
fn is_removed(world: &World<Raft>, server: NodeId) -> bool {
    let leader = servers(world).map(|(_, it)| it).filter(|it| it.is_leader()).max_by_key(|it| it.current_term());
    leader.is_some_and(|leader| !leader.configuration().has(server))
}

fn servers(world: &World<Raft>) -> impl Iterator<Item = (NodeId, &Server)> {
    world.ids().filter_map(|node| match world.view(node) {
        Some(View::Server(server)) => Some((node, server)),
        _ => None,
    })
}

/// The deadline for an answer: time for a few failed elections, and for the client to find the leader.
fn patience(settings: &Settings) -> Span {
    let (_, longest) = settings.config.election_timeout;
    longest.scale(10, 1) + settings.config.client_timeout.scale(2 * settings.servers.len() as u64, 1)
}

/// Whether heartbeats arrive before election timeouts, and split votes are rare (§5.6, §9.3).
fn can_elect(world: &World<Raft>, settings: &Settings) -> bool {
    let (shortest, longest) = settings.config.election_timeout;
    let latency = usual_latency(world);
    let honest = world.ids().all(|node| !world.has_lied(node));
    honest && settings.config.heartbeat + latency.scale(3, 1) < shortest && shortest + latency.scale(2, 1) < longest
}

/// Whether all active servers use the same configuration, and are in it. A removed server deposes leaders (§6) if it
/// has not heard of its removal, or does not know that the removal is committed.
fn agree_on_members(world: &World<Raft>) -> bool {
    let taking_part = || servers(world).filter(|(_, server)| !server.is_outside());
    let first = taking_part().next().map(|(_, server)| server.configuration());
    taking_part().all(|(node, server)| Some(server.configuration()) == first && server.configuration().has(node))
}
