//! The typed view of an intervention.
//!
//! [`Intervention`] is the stored form. It is released and gets no variant, so it keeps a kill in a `Fire` (`crash.rs`) and a
//! control in a `Network` (`control.rs`). Code that asks what an intervention does matches on [`Decoded`], and misses neither.

use crate::control::Control;
use crate::crash::CrashMode;
use crate::ids::MsgName;
use crate::intervention::{Intervention, Lying, Target};
use crate::liar::Manner;
use crate::network::Link;
use crate::time::Span;

/// What an intervention does. A variant without a comment is that of [`Intervention`].
#[derive(PartialEq, Eq, Debug)]
#[allow(missing_docs)]
pub enum Decoded<'a, Op> {
    /// Any crash, also one in the middle of a handler, and a power cut.
    Crash(&'a Target, CrashMode),
    /// A timer expires. This is never a crash.
    Fire(&'a Target, Option<&'a str>),
    /// All links behave like this. This is never a control.
    Network(Link),
    /// A change in who drives the run.
    Control(Control),
    Restart(&'a Target),
    Pause(&'a Target),
    Resume(&'a Target),
    Clock(&'a Target, i64, i32),
    Disk(&'a Target, Span, Lying),
    Invoke(&'a Target, &'a Op),
    Cut(&'a Target, &'a Target),
    Mend(&'a Target, &'a Target),
    Partition(&'a [Vec<Target>]),
    Heal,
    Relink(&'a Target, &'a Target, Link),
    Drop(MsgName),
    Duplicate(MsgName),
    Deliver(MsgName),
    Delay(MsgName, Span),
    Turn(&'a Target, Manner),
    Wipe(&'a Target),
    Damage(MsgName),
}

impl<'a, Op> Decoded<'a, Op> {
    /// Reads the stored form.
    pub fn of(what: &'a Intervention<Op>) -> Self {
        match what {
            Intervention::Crash(target) => Decoded::Crash(target, CrashMode::default()),
            Intervention::Fire(target, name) => match CrashMode::of(what) {
                Some(mode) => Decoded::Crash(target, mode),
                None => Decoded::Fire(target, name.as_deref()),
            },
            Intervention::Network(link) => Control::of(what).map_or(Decoded::Network(*link), Decoded::Control),
            Intervention::Restart(target) => Decoded::Restart(target),
            Intervention::Pause(target) => Decoded::Pause(target),
            Intervention::Resume(target) => Decoded::Resume(target),
            Intervention::Clock(target, offset, drift) => Decoded::Clock(target, *offset, *drift),
            Intervention::Disk(target, latency, lying) => Decoded::Disk(target, *latency, *lying),
            Intervention::Invoke(target, op) => Decoded::Invoke(target, op),
            Intervention::Cut(from, to) => Decoded::Cut(from, to),
            Intervention::Mend(from, to) => Decoded::Mend(from, to),
            Intervention::Partition(groups) => Decoded::Partition(groups),
            Intervention::Heal => Decoded::Heal,
            Intervention::Relink(from, to, link) => Decoded::Relink(from, to, *link),
            Intervention::Drop(name) => Decoded::Drop(*name),
            Intervention::Duplicate(name) => Decoded::Duplicate(*name),
            Intervention::Deliver(name) => Decoded::Deliver(*name),
            Intervention::Delay(name, by) => Decoded::Delay(*name, *by),
            Intervention::Turn(target, manner) => Decoded::Turn(target, *manner),
            Intervention::Wipe(target) => Decoded::Wipe(target),
            Intervention::Damage(name) => Decoded::Damage(*name),
        }
    }
}
