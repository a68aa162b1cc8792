//! Building blocks that several protocols share: key-value operations, the core of the commit protocols, reliable FIFO
//! channels, consistent hashing, and checks for monitors.

pub(crate) mod answers;
pub(crate) mod calm;
pub mod channel;
pub(crate) mod circle;
pub(crate) mod commit;
#[cfg(test)]
mod echo;
pub mod election;
pub(crate) mod flood;
pub mod ghost;
pub mod kv;
pub mod record;
pub(crate) mod refusals;
pub(crate) mod table;
