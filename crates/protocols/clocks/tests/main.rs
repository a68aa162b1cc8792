//! The tests of this family. Those of a protocol are in its folder.

#[path = "../src/causal_broadcast"]
mod causal_broadcast {
    mod tests;
}

#[path = "../src/chandy_lamport"]
mod chandy_lamport {
    mod tests;
}

#[path = "../src/clock_sync"]
mod clock_sync {
    mod tests;
}

#[path = "../src/lamport_clock"]
mod lamport_clock {
    mod tests;
}

#[path = "../src/ping"]
mod ping {
    mod tests;
}

#[path = "../src/reliable_link"]
mod reliable_link {
    mod tests;
}

#[path = "../src/vector_clock"]
mod vector_clock {
    mod tests;
}
