//! The tests of this family. Those of a protocol are in its folder.

#[path = "../src/bully"]
mod bully {
    mod tests;
}

#[path = "../src/lock"]
mod lock {
    mod tests;
}

#[path = "../src/ring_election"]
mod ring_election {
    mod tests;
}

#[path = "../src/three_phase_commit"]
mod three_phase_commit {
    mod tests;
}

#[path = "../src/two_phase_commit"]
mod two_phase_commit {
    mod tests;
}
