//! The catalogue of protocols.

use crate::problem::Problem;
use netsplit_protocols::About;
use netsplit_protocols::catalogue::all;
use netsplit_query::words::Misspelt;
use std::sync::LazyLock;

/// The protocol whose setting of the same name is a script.
pub const SCRIPT: &str = "script";

static ABOUT: LazyLock<Vec<&'static About>> = LazyLock::new(|| all().map(|one| one.about).collect());

/// No protocol has this name.
pub(crate) fn unknown(name: &str) -> Problem {
    let names: Vec<_> = protocols().iter().map(|about| about.name).collect();
    Problem::NoProtocol(Misspelt::new(name, &names))
}

/// All protocols, in the order of showing.
pub fn protocols() -> &'static [&'static About] {
    &ABOUT
}

/// The protocol of that name.
pub fn about(name: &str) -> Option<&'static About> {
    protocols().iter().find(|about| about.name == name).copied()
}
