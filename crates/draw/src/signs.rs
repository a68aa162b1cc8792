//! Symbols for node states, message kinds and interventions, so that colour is never the only cue.
//!
//! Each function adds its symbol to the current path. Filled shapes stay open: filling closes them, and Chromium's
//! `closePath` gets slower as the path grows.

use super::Surface;
use super::geometry::Point;
use std::f64::consts::{PI, TAU};

/// A crown: leading. `size` is half its width.
pub(super) fn crown(surface: &Surface, at: Point, size: f64) {
    let (x, y) = (at.x, at.y);
    let (foot, shoulder) = (size * 0.62, size * 0.1);
    surface.move_to(x - size, y - size * 0.5);
    surface.line_to(x - size * 0.5, y + shoulder);
    surface.line_to(x, y - size * 0.78);
    surface.line_to(x + size * 0.5, y + shoulder);
    surface.line_to(x + size, y - size * 0.5);
    surface.line_to(x + size * 0.78, y + foot);
    surface.line_to(x - size * 0.78, y + foot);
}

/// A head above shoulders: a client. `size` is half its height.
pub(super) fn person(surface: &Surface, at: Point, size: f64) {
    surface.add_disc(at.x, at.y - size * 0.53, size * 0.47);
    surface.move_to(at.x + size * 0.85, at.y + size);
    surface.line_to(at.x - size * 0.85, at.y + size);
    surface.add_arc(at.x, at.y + size, size * 0.85, PI, TAU);
}

/// Two chevrons upward: striving to lead. To be stroked.
pub(super) fn chevrons(surface: &Surface, at: Point, size: f64) {
    for down in [-0.35, 0.45] {
        let y = at.y + size * down;
        surface.move_to(at.x - size * 0.75, y + size * 0.4);
        surface.line_to(at.x, y - size * 0.3);
        surface.line_to(at.x + size * 0.75, y + size * 0.4);
    }
}

/// Two bars: paused.
pub(super) fn bars(surface: &Surface, at: Point, size: f64) {
    for side in [-1.0, 1.0] {
        surface.add_rect(at.x + side * size * 0.42 - size * 0.19, at.y - size * 0.65, size * 0.38, size * 1.3);
    }
}

/// A mask: a liar. Its [`eyes`] are for whoever fills it.
pub(super) fn mask(surface: &Surface, at: Point, size: f64) {
    let (x, y) = (at.x, at.y);
    surface.move_to(x - size, y - size * 0.42);
    surface.curve_to(x - size * 0.45, y - size * 0.68, x, y - size * 0.36);
    surface.curve_to(x + size * 0.45, y - size * 0.68, x + size, y - size * 0.42);
    surface.curve_to(x + size * 0.95, y + size * 0.62, x + size * 0.4, y + size * 0.5);
    surface.curve_to(x + size * 0.16, y + size * 0.44, x, y + size * 0.16);
    surface.curve_to(x - size * 0.16, y + size * 0.44, x - size * 0.4, y + size * 0.5);
    surface.curve_to(x - size * 0.95, y + size * 0.62, x - size, y - size * 0.42);
}

/// The eyes of a mask.
pub(super) fn eyes(surface: &Surface, at: Point, size: f64) {
    for side in [-1.0, 1.0] {
        surface.add_disc(at.x + side * size * 0.46, at.y - size * 0.06, size * 0.17);
    }
}

/// A cross: lost. To be stroked.
pub(super) fn cross(surface: &Surface, at: Point, size: f64) {
    surface.add_line(at.x - size, at.y - size, at.x + size, at.y + size);
    surface.add_line(at.x - size, at.y + size, at.x + size, at.y - size);
}

/// An exclamation mark: wrong. `size` is half its height.
pub(super) fn exclamation_mark(surface: &Surface, at: Point, size: f64) {
    surface.add_rect(at.x - size * 0.22, at.y - size, size * 0.44, size * 1.25);
    surface.add_disc(at.x, at.y + size * 0.76, size * 0.26);
}

/// A tick: yes. To be stroked.
pub(super) fn tick(surface: &Surface, at: Point, size: f64) {
    surface.move_to(at.x - size, at.y + size * 0.1);
    surface.line_to(at.x - size * 0.3, at.y + size * 0.75);
    surface.line_to(at.x + size, at.y - size * 0.75);
}

/// A drop that points where it goes: a message that asks.
pub(super) fn dart(surface: &Surface, at: Point, along: Point, size: f64) {
    let tip = at.plus(along.times(size * 1.25));
    let back = at.minus(along.times(size * 0.85));
    let side = along.right().times(size * 0.85);
    let notch = at.minus(along.times(size * 0.4));
    surface.move_to(tip.x, tip.y);
    surface.line_to(back.x + side.x, back.y + side.y);
    surface.line_to(notch.x, notch.y);
    surface.line_to(back.x - side.x, back.y - side.y);
}

/// A square standing on its corner: to or from a client.
pub(super) fn diamond(surface: &Surface, at: Point, size: f64) {
    surface.move_to(at.x, at.y - size);
    surface.line_to(at.x + size, at.y);
    surface.line_to(at.x, at.y + size);
    surface.line_to(at.x - size, at.y);
}

/// The head of an arrow, its tip at `at`.
pub(super) fn arrow_head(surface: &Surface, at: Point, along: Point, size: f64) {
    let back = at.minus(along.times(size));
    let side = along.right().times(size * 0.42);
    surface.move_to(at.x, at.y);
    surface.line_to(back.x + side.x, back.y + side.y);
    surface.line_to(back.x - side.x, back.y - side.y);
}

/// A triangle to the right: it goes on.
pub(super) fn onward(surface: &Surface, at: Point, size: f64) {
    surface.move_to(at.x - size * 0.7, at.y - size);
    surface.line_to(at.x + size, at.y);
    surface.line_to(at.x - size * 0.7, at.y + size);
}

/// A bolt: somebody did something else.
pub(super) fn bolt(surface: &Surface, at: Point, size: f64) {
    surface.move_to(at.x + size * 0.3, at.y - size);
    surface.line_to(at.x - size * 0.65, at.y + size * 0.2);
    surface.line_to(at.x - size * 0.05, at.y + size * 0.2);
    surface.line_to(at.x - size * 0.3, at.y + size);
    surface.line_to(at.x + size * 0.65, at.y - size * 0.2);
    surface.line_to(at.x + size * 0.05, at.y - size * 0.2);
}

/// A triangle that points down at `at`: a fault at this moment.
pub(super) fn flag(surface: &Surface, at: Point, size: f64) {
    surface.move_to(at.x, at.y);
    surface.line_to(at.x - size * 0.8, at.y - size * 1.3);
    surface.line_to(at.x + size * 0.8, at.y - size * 1.3);
}
