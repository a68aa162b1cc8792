//! This crate's public paths in the releases. The test is that this file compiles, which the step `clippy` checks.
#![allow(unused_imports, reason = "the paths are only named")]

use netsplit_twin::{
    Host as _, Letter as _, Ours as _, Plan as _, Role as _, State as _, TICK as _, Theirs as _, Twin as _,
};
