//! Sequential specifications: how each kind of object behaves when its operations run one at a time.

pub mod counter;
pub mod kv;
pub mod lock;
pub mod queue;
pub mod set;
