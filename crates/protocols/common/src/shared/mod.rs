//! Building blocks that several protocols share: key-value operations, the core of the commit protocols, reliable FIFO
//! channels, consistent hashing, and checks for monitors.

pub mod answers;
pub mod calm;
pub mod channel;
pub mod circle;
pub mod commit;
pub mod disk_card;
pub mod election;
pub mod flood;
pub mod ghost;
pub mod kv;
pub mod kv_card;
pub mod record;
pub mod refusals;
pub mod table;
