//! The tests of this family. Those of a protocol are in its folder.

#[path = "../src/failure_detector"]
mod failure_detector {
    mod tests;
}

#[path = "../src/gossip"]
mod gossip {
    mod tests;
}

#[path = "../src/load_balancer"]
mod load_balancer {
    mod tests;
}

#[path = "../src/membership"]
mod membership {
    mod tests;
}

#[path = "../src/routing"]
mod routing {
    mod tests;
}
