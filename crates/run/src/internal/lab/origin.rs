//! How a scenario names its lab, and where the site keeps its own.

use crate::model::Scenario;
use crate::program::held;
use crate::tree::Tree;

/// What the addresses of the site's labs begin with.
pub const PREFIX: &str = "lab/";
/// The site's labs, in their order.
pub const NAMES: [&str; 10] = [
    "echo",
    "unique-ids",
    "broadcast",
    "partitions",
    "few-messages",
    "counter",
    "log",
    "transactions",
    "election",
    "raft",
];

const SETTING: &str = "lab";

/// Where a scenario's lab is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Origin<'s> {
    /// At an address of the page, such as `lab/echo` or `file/week3/mine.toml`.
    Address(&'s str),
    /// In the scenario: this is its file.
    Text(&'s str),
}

/// The lab that a scenario belongs to.
pub fn origin(scenario: &Scenario) -> Option<Origin<'_>> {
    held::text(scenario, SETTING)
        .map(|text| if text.contains('\n') { Origin::Text(text) } else { Origin::Address(text) })
}

/// The path in the site of the lab at an address, if that is one of the site's own.
pub fn path_in_site(address: &str) -> Option<String> {
    address.strip_prefix(PREFIX).filter(|name| NAMES.contains(name)).map(|name| format!("labs/{name}.toml"))
}

/// The same scenario as a test of the lab at an address. Without an address, it holds the lab's file.
pub(super) fn with_origin(mut scenario: Scenario, address: Option<&str>, written: &str) -> Scenario {
    // Its line break tells a file from an address.
    let origin = address.map_or_else(|| format!("{}\n", written.trim_end()), str::to_owned);
    scenario.config.insert(SETTING.to_owned(), Tree::Text(origin));
    scenario
}
