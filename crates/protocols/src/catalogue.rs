//! Every protocol there is. Adding one is adding its line here, or in `netsplit_script::systems` if it is a script.
//! A program that has protocols of its own adds them when it starts.

use netsplit_common::any::{self, AnyProtocol, Settings};
use netsplit_common::start::{Given, Review, Reviewer, reviewer};
use netsplit_common::{Cast, Listed, Words, once_loaded};
use netsplit_parts::later;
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

/// Whether a protocol can be played. Only the released page lacks the code of some at first.
pub fn is_loaded(name: &str) -> bool {
    let engine = if systems::find(name).is_some() { netsplit_script::script::ABOUT.name } else { name };
    code(engine).is_some() || OWN.get().is_some_and(|own| own.iter().any(|protocol| protocol.about.name == name))
}

/// All settings of a compiled protocol of Netsplit, with their defaults. A script declares its own.
pub fn usual_settings(name: &str) -> Option<Settings> {
    Some((code(name)?.usual_settings)())
}

/// Reviews a scenario's table of the start, with its settings. A protocol without a form has an empty one.
pub fn review(name: &str, settings: Settings, given: &Given, cast: &Cast) -> Review {
    if systems::find(name).is_some() || name == netsplit_script::script::ABOUT.name {
        let review = later!(netsplit_script, |name: &str, settings: Settings, given: &Given, cast: &Cast| -> Review {
            match systems::find(name) {
                Some(system) => system.review(settings.into(), given, cast),
                // A script has settings that its `Config` does not know.
                None => netsplit_script::script::review(settings.into(), given, cast),
            }
        });
        return review.unwrap_or_default();
    }
    code(name)
        .and_then(|code| code.reviewer)
        .map_or_else(Review::default, |review| review(settings.into(), given, cast))
}

/// What a compiled protocol has beside its description. In the released page, it comes with the part of its family.
struct Code {
    protocol: &'static AnyProtocol,
    usual_settings: fn() -> Settings,
    reviewer: Option<Reviewer>,
}

impl Code {
    fn of<L: Listed>(protocol: &'static AnyProtocol) -> Code {
        Code { protocol, usual_settings: any::usual_settings::<L>, reviewer: reviewer::<L>() }
    }
}

fn code(name: &str) -> Option<Code> {
    match PROTOCOLS.iter().position(|protocol| protocol.about.name == name)? {
        // The page begins with a run of the first protocol, so that is in its first part.
        0 => Some(Code::of::<netsplit_raft::raft::Raft>(&netsplit_raft::raft::PROTOCOL)),
        place => CODE[place](),
    }
}

macro_rules! catalogue {
    ($($family:ident :: $folder:ident :: $protocol:ident),+ $(,)?) => {
        /// The protocols that come with Netsplit, but for those that are scripts.
        pub static PROTOCOLS: &[AnyProtocol] = &[$({
            const NAME: &str = $family::$folder::PROTOCOL.about.name;
            once_loaded!($family::$folder::PROTOCOL, code(NAME).map(|code| code.protocol))
        }),+];

        static CODE: &[fn() -> Option<Code>] = &[$(|| {
            later!($family, || -> Code { Code::of::<$family::$folder::$protocol>(&$family::$folder::PROTOCOL) })
        }),+];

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
