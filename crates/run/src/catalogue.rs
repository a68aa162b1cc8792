//! The catalogue of protocols.

use crate::problem::Problem;
use netsplit_parts::later;
use netsplit_protocols::any::AnyProtocol;
use netsplit_protocols::catalogue::all;
use netsplit_protocols::script::{self, Design, systems};
use netsplit_protocols::{About, once_loaded};
use netsplit_text::words::Misspelt;
use serde_json::json;
use std::sync::{Arc, LazyLock};

pub use netsplit_protocols::catalogue::is_loaded;

/// The protocol whose nodes run a scenario's own script.
pub const SCRIPT: &str = "script";

static ABOUT: LazyLock<Vec<&'static About>> = LazyLock::new(|| all().map(|one| one.about).collect());

static PROGRAM: AnyProtocol =
    once_loaded!(netsplit_program::PROTOCOL, later!(|| -> &'static AnyProtocol { &netsplit_program::PROTOCOL }));

/// No protocol has this name.
pub(crate) fn unknown(name: &str) -> Problem {
    let names: Vec<_> = protocols().iter().map(|about| about.name).collect();
    Problem::NoProtocol(Misspelt::new(name, &names))
}

/// All protocols, in the order of showing.
pub fn protocols() -> &'static [&'static About] {
    &ABOUT
}

/// The protocol of that name, with its code. Programs are in no list, because they cannot run without somebody's file.
pub(crate) fn find(name: &str) -> Option<&'static AnyProtocol> {
    all().chain([&PROGRAM]).find(|one| one.about.name == name)
}

/// The protocol of that name.
pub fn about(name: &str) -> Option<&'static About> {
    find(name).map(|protocol| protocol.about)
}

/// The same for a scenario's script, which has its own kinds of nodes. If it has a mistake, scripts in general.
pub(crate) fn about_with(name: &str, script: Option<&str>) -> Option<&'static About> {
    let protocol = find(name)?;
    let own = script.and_then(|text| (protocol.about_with)(json!({ SCRIPT: text })).ok());
    Some(own.unwrap_or(protocol.about))
}

/// A scenario's own script, or else that of its protocol. Nothing if there is none, or it has a mistake.
pub(crate) fn design(name: &str, own: Option<&str>) -> Option<Arc<Design>> {
    script::design(own.or_else(|| Some(systems::find(name)?.script))?).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_bug_has_a_rule() {
        for about in protocols() {
            for bug in about.bugs {
                assert!(bug.rule.is_some(), "{}: {}", about.name, bug.name);
            }
        }
        for system in systems::SYSTEMS {
            assert_eq!(Some(system.rules.len()), about(system.name).map(|it| it.bugs.len()), "{}", system.name);
        }
    }
}
