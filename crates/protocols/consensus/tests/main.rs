//! The tests of this family. Those of a protocol are in its folder.

#[path = "../src/ben_or"]
mod ben_or {
    mod tests;
}

#[path = "../src/multi_paxos"]
mod multi_paxos {
    mod tests;
}

#[path = "../src/paxos"]
mod paxos {
    mod tests;
}

#[path = "../src/pbft"]
mod pbft {
    mod tests;
}
