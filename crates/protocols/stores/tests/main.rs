//! The tests of this family. Those of a protocol are in its folder.

#[path = "../src/abd"]
mod abd {
    mod tests;
}

#[path = "../src/causal_kv"]
mod causal_kv {
    mod tests;
}

#[path = "../src/crdt"]
mod crdt {
    mod tests;
}

#[path = "../src/quorum_kv"]
mod quorum_kv {
    mod tests;
}

#[path = "../src/sharded_kv"]
mod sharded_kv {
    mod tests;
}
