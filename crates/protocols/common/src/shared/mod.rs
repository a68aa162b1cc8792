//! What several protocols are made of: the operations of replicated stores, the core that both commit protocols are,
//! first-in-first-out channels, the circle of consistent hashing; and what several monitors ask of a run.

pub mod answers;
pub mod calm;
pub mod channel;
pub mod circle;
pub mod commit;
#[cfg(test)]
mod echo;
pub mod election;
pub mod flood;
pub mod ghost;
pub mod kv;
pub mod record;
pub mod refusals;
pub mod table;
