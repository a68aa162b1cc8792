//! The parts that panels of all subjects are made of.

pub(super) mod code_field;
pub(super) mod controls;
pub(super) mod dialog;
pub(super) mod divider;
pub(super) mod edits;
pub(super) mod guide;
pub(super) mod items;
pub(super) mod loaded;
pub(super) mod markdown;
pub(super) mod parts;
pub(super) mod shape;
pub(super) mod tree;
