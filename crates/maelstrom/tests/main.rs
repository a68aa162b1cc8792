//! The crate's tests. Those that need a node are with the command's tests, which have both drivers.

mod clients;
mod judging;
mod messages;
mod schedules;
mod services;
mod thorough;

use netsplit_maelstrom::Body;

/// Seeded random numbers.
fn random(seed: u64) -> impl FnMut(u64) -> u64 {
    let mut state = seed;
    move |bound| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 24) % bound
    }
}

fn body(text: &str) -> Body {
    Body::parse(text).unwrap()
}
