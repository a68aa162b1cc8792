//! The tests of this family. Those of a protocol are in its folder.

#[path = "../src/raft"]
mod raft {
    pub mod tests;
}

#[path = "../src/raft_kv"]
mod raft_kv {
    mod tests;
}
