//! The names of the commit protocols' transactions.

use netsplit_sim::{Bilingual, OpId, told};

/// The transaction of a given start. The others are numbered by their requests, from 0, so its number is out of their way.
pub const GIVEN: OpId = OpId(999_999);

/// A transaction in a sentence.
pub fn txn_name(txn: OpId) -> Bilingual {
    if txn == GIVEN {
        return told!("the given transaction", "给定的事务");
    }
    told!("transaction {}", "第 {} 号事务", txn.0)
}
