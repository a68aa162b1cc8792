//! Every protocol there is. Adding one is adding its line here, or in `netsplit_script::systems` if it is a script.
//! A program that has protocols of its own adds them when it starts.

use netsplit_common::any::{self, AnyProtocol, Settings};
use netsplit_common::start::{Given, Review, Reviewer, reviewer};
use netsplit_common::{Cast, Listed, Words};
use netsplit_script::systems;
use std::sync::OnceLock;

static OWN: OnceLock<Vec<AnyProtocol>> = OnceLock::new();

/// Adds the protocols of another crate behind those that come with Netsplit. This is the first thing that a program does: false if
/// somebody has looked at the catalogue before, and nothing is added.
pub fn add(protocols: impl Into<Vec<AnyProtocol>>) -> bool {
    OWN.set(protocols.into()).is_ok()
}

/// All protocols, in the order of showing.
pub fn all() -> impl Iterator<Item = &'static AnyProtocol> {
    // The last one is `script` itself. The entries that are written in its language stand before it.
    let (compiled, script) = PROTOCOLS.split_at(PROTOCOLS.len() - 1);
    compiled.iter().chain(systems::PROTOCOLS.iter()).chain(script).chain(OWN.get_or_init(Vec::new).iter())
}

/// A label at a node in both languages. One that no protocol of Netsplit has, such as a log's, stays as it is.
pub fn label(en: &'static str) -> Words {
    let mut known = LABELS.iter().copied().chain(systems::SYSTEMS.iter().map(|system| system.labels)).flatten();
    known.find(|label| label.en == en).copied().unwrap_or(Words { en, zh: en })
}

/// All settings of a compiled protocol of Netsplit, with their defaults. A script declares its own.
pub fn usual_settings(name: &str) -> Option<Settings> {
    let (_, usual) = PROTOCOLS.iter().zip(SETTINGS).find(|(protocol, _)| protocol.about.name == name)?;
    Some(usual())
}

/// Reviews a scenario's table of the start, with its settings. A protocol without a form has an empty one.
pub fn review(name: &str, settings: Settings, given: &Given, cast: &Cast) -> Review {
    if let Some(system) = systems::find(name) {
        return system.review(settings.into(), given, cast);
    }
    // A script has settings that its `Config` does not know.
    if name == netsplit_script::script::ABOUT.name {
        return netsplit_script::script::review(settings.into(), given, cast);
    }
    match PROTOCOLS.iter().zip(REVIEWERS).find(|(protocol, _)| protocol.about.name == name) {
        Some((_, Some(review))) => review(settings.into(), given, cast),
        _ => Review::default(),
    }
}

macro_rules! catalogue {
    ($($family:ident :: $folder:ident :: $protocol:ident),+ $(,)?) => {
        /// The protocols that come with Netsplit, but for those that are scripts.
        // Each function calls through the family's static. A copy of its pointers would compile the engine here again.
        pub static PROTOCOLS: &[AnyProtocol] = &[$({
            use $family::$folder::PROTOCOL;
            AnyProtocol {
                about: PROTOCOL.about,
                about_with: |settings| (PROTOCOL.about_with)(settings),
                start: |outset| (PROTOCOL.start)(outset),
                refuses: |settings| (PROTOCOL.refuses)(settings),
                locals: match PROTOCOL.locals {
                    Some(_) => Some(|outset| PROTOCOL.locals.expect("it was there at compile time")(outset)),
                    None => None,
                },
            }
        }),+];

        static SETTINGS: &[fn() -> Settings] = &[$(any::usual_settings::<$family::$folder::$protocol>),+];

        static REVIEWERS: &[Option<Reviewer>] = &[$(reviewer::<$family::$folder::$protocol>()),+];

        static LABELS: &[&[Words]] = &[netsplit_common::LABELS, $(<$family::$folder::$protocol as Listed>::LABELS),+];
    };
}

catalogue! {
    netsplit_raft::raft::Raft,
    netsplit_raft::raft_kv::RaftKv,
    netsplit_clocks::ping::Ping,
    netsplit_clocks::lamport_clock::LamportClock,
    netsplit_groups::gossip::Gossip,
    netsplit_clocks::vector_clock::VectorClock,
    netsplit_coordination::two_phase_commit::TwoPhaseCommit,
    netsplit_coordination::three_phase_commit::ThreePhaseCommit,
    netsplit_groups::failure_detector::FailureDetection,
    netsplit_clocks::causal_broadcast::CausalBroadcast,
    netsplit_coordination::bully::Bully,
    netsplit_clocks::chandy_lamport::ChandyLamport,
    netsplit_groups::routing::Routing,
    netsplit_clocks::reliable_link::ReliableLink,
    netsplit_clocks::clock_sync::ClockSync,
    netsplit_groups::membership::Membership,
    netsplit_coordination::lock::Lock,
    netsplit_coordination::ring_election::RingElection,
    netsplit_consensus::paxos::Paxos,
    netsplit_consensus::multi_paxos::MultiPaxos,
    netsplit_consensus::ben_or::BenOr,
    netsplit_stores::abd::Abd,
    netsplit_stores::crdt::Crdt,
    netsplit_consensus::pbft::Pbft,
    netsplit_stores::sharded_kv::ShardedKv,
    netsplit_stores::quorum_kv::QuorumKv,
    netsplit_stores::causal_kv::CausalKv,
    netsplit_systems::region_kv::RegionKv,
    netsplit_systems::device_coordinator::DeviceCoordinator,
    netsplit_groups::load_balancer::LoadBalancer,
    netsplit_script::script::Script,
}
