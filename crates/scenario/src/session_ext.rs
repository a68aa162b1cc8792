//! Functions of `netsplit-study` as methods of a session.

use netsplit_run::Session;
use netsplit_sim::{EventId, MsgId, NodeId};
use netsplit_study::find::{self, Sight};
use netsplit_study::theory::Configuration;
use netsplit_study::why::{self, FieldWrite, Passage, StateField};
use serde_json::Value;
use std::ops::{ControlFlow, Range};

/// Questions about a run, as methods of `dyn Session`.
pub trait SessionExt {
    /// Calls [`why::passages`].
    fn passages(&self, events: &[EventId], changes: bool) -> Vec<Passage>;
    /// Calls [`why::writes`].
    fn writes(&self, node: NodeId, field: &StateField, events: Range<u32>) -> Vec<FieldWrite>;
    /// Calls [`find::bodies`].
    fn bodies(&self, events: Range<u32>, see: &mut dyn FnMut(MsgId, Value));
    /// Calls [`find::sight`].
    fn sight(&self) -> Box<dyn Sight + '_>;
    /// Calls [`find::sights`].
    fn sights(&self, after: Range<u32>, see: &mut dyn FnMut(&dyn Sight) -> ControlFlow<()>);
    /// Calls [`Configuration::of`].
    fn configuration(&self) -> Option<Configuration>;
}

impl SessionExt for dyn Session + '_ {
    fn passages(&self, events: &[EventId], changes: bool) -> Vec<Passage> {
        why::passages(self, events, changes)
    }
    fn writes(&self, node: NodeId, field: &StateField, events: Range<u32>) -> Vec<FieldWrite> {
        why::writes(self, node, field, events)
    }
    fn bodies(&self, events: Range<u32>, see: &mut dyn FnMut(MsgId, Value)) {
        find::bodies(self, events, see);
    }
    fn sight(&self) -> Box<dyn Sight + '_> {
        find::sight(self)
    }
    fn sights(&self, after: Range<u32>, see: &mut dyn FnMut(&dyn Sight) -> ControlFlow<()>) {
        find::sights(self, after, see);
    }
    fn configuration(&self) -> Option<Configuration> {
        Configuration::of(self)
    }
}
