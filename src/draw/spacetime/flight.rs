//! The position of a message's arrow in the diagram.

use crate::draw::geometry::Point;
use netsplit_sim::{MsgId, MsgName, Shape};

/// How a message's line ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum End {
    /// It arrived.
    Arrow,
    /// It was lost.
    Cross,
    /// It is on its way.
    Open,
}

/// A message in view.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Flight {
    /// Which.
    pub id: MsgId,
    /// Its name.
    pub name: MsgName,
    /// The part it plays.
    pub shape: Shape,
    /// Where its line begins.
    pub from: Point,
    /// Where its line ends.
    pub to: Point,
    /// How.
    pub end: End,
}
