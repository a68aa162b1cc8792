//! The catalogue of protocols.

use crate::problem::Problem;
use crate::tree::Tree;
use netsplit_protocols::About;
use netsplit_protocols::any::AnyProtocol;
use netsplit_protocols::catalogue::all;
use netsplit_protocols::script::{self, Design, systems};
use netsplit_text::words::Misspelt;
use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};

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

/// The protocol of that name, with its code. Programs are in no list, because they cannot run without somebody's file.
pub(crate) fn find(name: &str) -> Option<&'static AnyProtocol> {
    all().chain([&netsplit_program::PROTOCOL]).find(|one| one.about.name == name)
}

/// The protocol of that name.
pub fn about(name: &str) -> Option<&'static About> {
    find(name).map(|protocol| protocol.about)
}

/// The same for a scenario's settings: a script has its own kinds of nodes. If it has a mistake, scripts in general.
pub(crate) fn about_with(name: &str, config: &BTreeMap<String, Tree>) -> Option<&'static About> {
    let protocol = find(name)?;
    let script = config.get_key_value(SCRIPT).filter(|_| name == SCRIPT);
    let settings = script.map(|(key, text)| Tree::Map([(key.clone(), text.clone())].into()));
    Some(settings.and_then(|settings| (protocol.about_with)(settings.into()).ok()).unwrap_or(protocol.about))
}

/// The script that a protocol runs with these settings, if it is one and has no mistake.
pub(crate) fn design(name: &str, config: &BTreeMap<String, Tree>) -> Option<Arc<Design>> {
    let text = match config.get(SCRIPT) {
        Some(Tree::Text(text)) if name == SCRIPT => text,
        _ => systems::find(name)?.script,
    };
    script::design(text).ok()
}
