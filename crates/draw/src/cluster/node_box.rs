//! The motion of one node in the picture.

use crate::geometry::{EASE_MS, Point, ease};
use crate::{Glance, Standing};
use netsplit_run::NodeNow;

/// A node in the picture.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct NodeBox {
    /// Its middle.
    pub at: Point,
    /// Where it is on its way from and to, and since when by the browser's clock.
    pub from: Point,
    pub to: Point,
    pub moved: f64,
    pub standing: Standing,
}

impl NodeBox {
    /// Brings the node to the present moment. True while it moves.
    pub fn frame(&mut self, now: &NodeNow, glance: &Glance, gently: bool) -> bool {
        self.standing = Standing::of(now);
        let moving = self.from != self.to;
        let t = if gently { (glance.wall_ms - self.moved) / EASE_MS } else { 1.0 };
        if t >= 1.0 {
            self.from = self.to;
        }
        self.at = self.from.toward(self.to, ease(t));
        moving
    }
}
