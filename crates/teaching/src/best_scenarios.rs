//! The scenarios that the gallery shows first. Each has notes, in the folder `notes` beside its protocol's `scenarios`.

use netsplit_run::gallery::{self, Entry};
use netsplit_run::{Capabilities, Scenario};

/// For each protocol, in the order in which one would teach them. They follow its first scenario and its sandbox.
const BEST: &str = "
raft: calm leader-crash split-vote four-servers no-majority minority-partition vote-not-durable commit-not-announced no-up-to-date-check figure-8-rule-off no-op lost-disk pre-vote check-quorum snapshots single-step-change
raft-kv: follower-read cut-off-stale stale-read cut-off-read-index lost-answers-no-sessions lease-under-drift
ping: crossing wrong-asker
lamport-clock: figure-1 total-order no-max-on-receive
gossip: push pull split-town dies-out
vector-clock: concurrent hearsay no-merge no-tick-on-receive
two-phase-commit: one-no blocked told-by-a-peer presumes-abort decision-not-forced vote-not-forced
three-phase-commit: calm coordinator-crash partition no-pre-commit-ack
failure-detector: slow-or-dead jitter-timeout jitter-phi
causal-broadcast: no-order-needed deliver-on-receipt
bully: worst-case comeback slow-is-dead two-sides
chandy-lamport: never-was channel-dropped not-fifo
routing: counting-to-infinity three-routers link-state
reliable-link: receiver-crash gives-up no-deduplication
clock-sync: server-gone lopsided round-trip-not-halved adjusts-backwards berkeley
membership: crash asked-by-others long-pause partition
lock: holder-crash no-fencing renewal clock-runs-wild
ring-election: leader-crash not-swallowed
paxos: calm outvoted duel promise-not-durable own-value
multi-paxos: leader-crash same-slot cut-off-leader
ben-or: unanimous half-and-half decides-at-f
abd: no-majority no-write-back
crdt: add-wins non-idempotent-merge below-zero
pbft: calm silent-primary equivocating-primary no-commit-phase one-too-few
sharded-kv: join one-point fallback modulo-placement
quorum-kv: stale-at-one refused-at-quorum siblings last-write-wins read-repair no-tombstones quorum-counts-hints not-linearizable
causal-kv: no-dependency-check not-sequential
region-kv: split store-lost write-skew
device-coordinator: policy-on-the-way liar-over-raft
load-balancer: slow-server-in-turn slow-server metastable retry-budget back-pressure circuit-breaker
mutual-exclusion: ricart-agrawala token-ring tie-deadlock duplicate-token
primary-backup: async-failover semi-sync-timeout replica-lag two-primaries
kafka-replication: acks-one min-insync-one unclean-election truncate-to-watermark
chain-replication: calm removed-tail gap
spanner: no-commit-wait clock-outside-bound wound-wait no-safe-time
chord: calm fingers join-without-list one-founder
cache: stale-set stampede lost-invalidation
script: cache-order outbox late-cancel clock-steps-back retry-jitter consumer-rebalance producer-retries lock-failover
";

/// The full names of a protocol's best scenarios. Nothing if it has no scenarios.
pub fn of(protocol: &str) -> Option<Vec<String>> {
    let line = BEST.lines().find_map(|line| line.strip_prefix(protocol)?.strip_prefix(": "))?;
    Some(line.split(' ').map(|name| format!("{protocol}/{name}")).collect())
}

/// The same after the protocol's first scenario. That of `script` is only a start for people's own, and has no notes.
pub fn with_first(protocol: &str) -> Option<Vec<String>> {
    let first = gallery::entries().find(|entry| entry.about.name == protocol)?.full_name();
    let intro = (!Capabilities::of_protocol(protocol).can_edit_source).then_some(first);
    Some(intro.into_iter().chain(of(protocol)?).collect())
}

/// Whether the gallery has notes that may be about a run. Only their file can say for sure, as it also has the run with the fix.
pub fn has_notes(scenario: &Scenario) -> bool {
    let is_listed = with_first(&scenario.protocol).is_some_and(|names| names.contains(&scenario.name));
    is_listed && gallery::find(&scenario.name).is_some_and(|it| it.seed == scenario.seed && it.nodes == scenario.nodes)
}

/// The scenario of the same protocol that follows one: the next best. Those under "more" follow each other.
pub fn after(name: &str) -> Option<Entry> {
    let protocol = gallery::entries().find(|entry| entry.full_name() == name)?.about;
    let best = with_first(protocol.name).unwrap_or_default();
    match best.iter().position(|it| it == name) {
        Some(place) => gallery::of(protocol).find(|entry| Some(&entry.full_name()) == best.get(place + 1)),
        None => gallery::of(protocol).skip_while(|entry| entry.full_name() != name).nth(1),
    }
}
