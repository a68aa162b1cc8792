//! `netsplit new`: writes files to begin with.

mod course;
mod files;
mod node;

pub use course::course;
pub use node::node;
