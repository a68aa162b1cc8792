//! The faults that have a second name. Conditions, timelines, budgets and the nemesis all read both.

/// Pairs of a fault's name in budgets or in `--nemesis`, and its key in a timeline.
pub const SECOND_NAMES: [(&str, &str); 5] =
    [("kill", "crash"), ("early", "fire"), ("lost", "drop"), ("twice", "duplicate"), ("late", "delay")];

/// The timeline's key for a second name. Any other word stays as it is.
pub fn timeline_key(name: &str) -> &str {
    SECOND_NAMES.iter().find(|(second, _)| *second == name).map_or(name, |(_, key)| key)
}
