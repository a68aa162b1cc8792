//! Suggests a scenario for a name that is none.

use netsplit_run::sandbox::{SANDBOX, sandbox_name};
use netsplit_run::{catalogue, gallery};
use netsplit_text::words::nearest;

/// The end of a sentence that refuses `name`. Whoever has named a protocol means one of its scenarios.
pub(super) fn of_scenario(name: &str) -> String {
    if name == SANDBOX {
        return format!(". Each protocol has one: write PROTOCOL/{SANDBOX}. `netsplit list` shows the protocols");
    }
    let (protocol, scenario) = name.split_once('/').unwrap_or((name, ""));
    let (meant, protocol) = if catalogue::protocols().iter().any(|about| about.name == protocol) {
        let all: Vec<_> = gallery::entries().map(|entry| entry.full_name()).chain([sandbox_name(protocol)]).collect();
        let own: Vec<_> = all.iter().filter_map(|name| name.strip_prefix(protocol)?.strip_prefix('/')).collect();
        (nearest(scenario, &own).map(|scenario| format!("{protocol}/{scenario}")), protocol)
    } else {
        (gallery::nearest(name), "PROTOCOL")
    };
    let meant = meant.map(|name| format!(" (did you mean {name}?)")).unwrap_or_default();
    format!("{meant}. `netsplit list {protocol}` shows the scenarios")
}
