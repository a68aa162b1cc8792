//! A replicated key-value store on Raft, with the extensions of the Raft thesis switched on. Sessions make each request
//! take effect exactly once, and reads need no log entries. PreVote and CheckQuorum keep servers that leave and rejoin
//! from disturbing the cluster.
//!
//! The processes are those of `raft`. Only the settings and the description differ.

mod about;

pub use about::ABOUT;

use crate::raft::{Bug, Config, Invariants, Raft, start};
use netsplit_common::about::{About, Bugs};
use netsplit_common::start::Setup;
use netsplit_common::{Cast, Entry, Impossible, Listed};
use netsplit_sim::{Node, World};
use std::rc::Rc;

/// The store.
#[derive(Clone, Copy, Debug)]
pub struct RaftKv;

/// In the order of [`ABOUT`].
const BROKEN: [Bug; 3] = [Bug::DoubleApply, Bug::StaleRead, Bug::LeaderForgotten];

/// The store's bugs, by their numbers in Raft.
fn of_raft(bugs: Bugs) -> Bugs {
    let broken = BROKEN.iter().enumerate().filter(|(number, _)| bugs.on(*number));
    broken.fold(Bugs::NONE, |all, (_, bug)| all.with(*bug as usize))
}

netsplit_common::register!(RaftKv);

impl Listed for RaftKv {
    type Of = Raft;
    const ABOUT: &'static About = &ABOUT;
    const USUAL: &'static str = r#"{
        "noop-on-election": true, "pre-vote": true, "check-quorum": true, "sessions": true, "reads": "read-index"
    }"#;
    const SETUP: Option<Setup<Raft>> = Some(Setup {
        processes: |config, bugs, cast, given| start::processes(config, of_raft(bugs), cast, given),
        ..start::SETUP
    });

    fn processes(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Vec<Rc<dyn Node<Raft>>>, Impossible> {
        <Raft as Entry>::processes(config, of_raft(bugs), cast)
    }

    fn measure(world: &World<Raft>, monitor: &Invariants) -> Vec<u64> {
        let raft = <Raft as Entry>::measure(world, monitor);
        raft.into_iter().take(2).chain([monitor.stale_reads()]).collect()
    }
}
