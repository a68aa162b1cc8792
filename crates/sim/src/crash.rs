//! Crashes in the middle of a handler, and power cuts. Only people's own programs have them: any other process changes its disk
//! in one step, before it sends anything.
//!
//! A handler takes no time, so such a crash comes after it, and takes back its later effects. Nobody can tell the
//! difference, as long as the node has had no other input and its messages have not left. And whoever plans the crash has
//! seen the handler already.
//!
//! [`Intervention`] is released and gets no variant. So the crash is stored as a `Fire` with a name that no timer can have,
//! and its [kind](Intervention::kind) is `Crash`. Only this file reads and writes that name.

use crate::intervention::{CRASH_PREFIX, Intervention, Target};

/// How a node crashes. The default is an ordinary crash.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct CrashMode {
    /// Only so many effects of its latest handler have happened; more, if a later one is a message that has left.
    pub effects: Option<u16>,
    /// If it is a power cut: the seed of what it loses. With 0, that is everything that was not synced.
    pub power_cut: Option<u32>,
}

impl CrashMode {
    /// The intervention that crashes a node in this way.
    pub fn at<Op>(self, target: Target) -> Intervention<Op> {
        if self == CrashMode::default() {
            return Intervention::Crash(target);
        }
        let effects = self.effects.map(|it| it.to_string()).unwrap_or_default();
        let power_cut = self.power_cut.map(|it| it.to_string()).unwrap_or_default();
        Intervention::Fire(target, Some(format!("{CRASH_PREFIX}{effects}/{power_cut}")))
    }

    /// Nothing if the intervention is no crash.
    pub fn of<Op>(what: &Intervention<Op>) -> Option<CrashMode> {
        match what {
            Intervention::Crash(_) => Some(CrashMode::default()),
            Intervention::Fire(_, Some(name)) => CrashMode::named(name),
            _ => None,
        }
    }

    fn named(name: &str) -> Option<CrashMode> {
        let (effects, power_cut) = name.strip_prefix(CRASH_PREFIX)?.split_once('/').unwrap_or_default();
        Some(CrashMode { effects: effects.parse().ok(), power_cut: power_cut.parse().ok() })
    }
}
