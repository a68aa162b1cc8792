//! All protocols of Netsplit, their [`catalogue`], and what a protocol of your own needs: [`Entry`], [`About`] and the macros
//! [`lines!`], [`scenario!`] and [`register!`]. Each family of protocols is a crate of its own, which this one re-exports.

pub mod catalogue;

pub use catalogue::label;
pub use netsplit_clocks::*;
pub use netsplit_common::*;
pub use netsplit_consensus::*;
pub use netsplit_coordination::*;
pub use netsplit_groups::*;
pub use netsplit_raft::*;
pub use netsplit_script::script;
pub use netsplit_stores::*;
pub use netsplit_systems::*;
