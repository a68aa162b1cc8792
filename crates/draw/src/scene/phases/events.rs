//! Places the crashes, restarts and timeouts of a note's subject on the lanes.

use super::Panel;
use super::lanes::Lanes;
use super::marks::Boxes;
use crate::geometry::{Rect, point};
use crate::scene::Scene;
use crate::scene::setting::Setting;
use crate::scene::shape::{Colour, Pen, Shape};
use netsplit_protocols::picture::Progress;
use netsplit_sim::trace::Fate;
use netsplit_sim::{EventId, InterventionKind, NodeId};
use netsplit_teaching::lesson::subject::{Acts, Mark, Message};
use std::ops::Range;

/// The height of the tick that an event has on its lane, and its distance from a mark or another tick. In pixels.
const TICK: f64 = 16.0;
const APART: f64 = 20.0;

/// An event on a lane.
struct Tick {
    event: EventId,
    x: f64,
    is_crash: bool,
}

/// Gives each event of the subject a place on its node's lane.
pub(super) fn lay_out(panels: &[Panel], boxes: &[Boxes], lanes: &Lanes, setting: &Setting, scene: &mut Scene) {
    let (Some(subject), Some(last)) = (setting.subject, panels.last()) else { return };
    let (left, right) = (panels[0].area.corner().x, last.area.at(1.0, 0.0).x);
    for (node, y) in &lanes.rows {
        let (outage, latest) = (outage(*node, panels, boxes), last_activity(*node, panels, boxes));
        let mut ticks: Vec<Tick> = Vec::new();
        for acts in subject.acts.iter().filter(|it| it.node() == Some(*node)) {
            let Acts::Mark(event, _, mark) = &acts.what else { continue };
            let is_crash = matches!(mark, Mark::Fault(kind) if kind.is_crash());
            let drawn = match mark {
                _ if is_crash => outage.as_ref().map(|it| it.start),
                Mark::Fault(InterventionKind::Restart) => outage.as_ref().map(|it| it.end),
                _ => None,
            };
            let x = match (drawn.or_else(|| before_next_message(*node, *event, mark, panels, boxes, setting)), latest) {
                (Some(x), _) => x,
                // A timeout that sends nothing has led to the node's last mark.
                (None, Some(rect)) if matches!(mark, Mark::Timeout(_)) => {
                    scene.events.push((*event, rect));
                    continue;
                }
                // A request may be older than all that is drawn, so its tag stands at the node.
                (None, _) if matches!(mark, Mark::Request(_)) => continue,
                (None, _) => {
                    let busy = latest.map_or(left, |it| it.at(1.0, 0.0).x);
                    ticks.last().map_or(busy + APART, |it| it.x.max(busy) + 3.0 * APART)
                }
            };
            // Events between the same two messages follow each other.
            if let Some(before) = ticks.last_mut() {
                before.x = before.x.min(x - 2.0 * APART).max(left);
            }
            ticks.push(Tick { event: *event, x: x.min(right).max(left), is_crash });
        }
        for (nth, tick) in ticks.iter().enumerate() {
            let rect = Rect { middle: point(tick.x, *y), size: point(3.0, TICK) };
            let colour = if tick.is_crash { Colour::Danger } else { Colour::Accent };
            if scene.is_free(rect) {
                scene.shapes.push(Shape::line(rect.at(0.5, 0.0), rect.at(0.5, 1.0), Pen::solid(colour, 3.0)));
            }
            // The node has missed no whole column, so its lane does not show the outage yet.
            let end = ticks
                .get(nth + 1)
                .map(|it| it.x)
                .or(setting.is_down(*node).then(|| last.edge(last.round.columns.len())));
            if let Some(end) = end.filter(|end| tick.is_crash && outage.is_none() && *end > tick.x) {
                scene.shapes.push(Shape::line(rect.middle, point(end, *y), Pen::dashed(Colour::Danger, 1.25)));
            }
            scene.events.push((tick.event, rect));
        }
    }
}

/// From where to where a node's lane was last drawn as down.
fn outage(node: NodeId, panels: &[Panel], boxes: &[Boxes]) -> Option<Range<f64>> {
    let (mut found, mut was_down): (Option<Range<f64>>, bool) = (None, false);
    for (panel, boxes) in panels.iter().zip(boxes) {
        for (nth, column) in panel.round.columns.iter().enumerate() {
            let is_down = column.down.contains(&node);
            if is_down {
                let start = if nth == 0 && !panel.round.start.contains_key(&node) {
                    panel.area.corner().x
                } else {
                    boxes[&(node, nth)].at(1.0, 0.0).x + APART / 3.0
                };
                let is_last = nth + 1 == panel.round.columns.len();
                let end = if is_last { panel.area.at(1.0, 0.0).x } else { panel.edge(nth + 1) };
                found = Some(found.filter(|_| was_down).map_or(start, |it| it.start)..end);
            }
            was_down = is_down;
        }
    }
    found
}

/// The place just before the first message of the subject that a node sends or gets at or after an event.
/// What it gets after a timeout is an answer, so the timeout stands before that column. So does an event from before
/// the message was sent, if the lane is free there.
fn before_next_message(
    node: NodeId,
    event: EventId,
    mark: &Mark,
    panels: &[Panel],
    boxes: &[Boxes],
    setting: &Setting,
) -> Option<f64> {
    for (panel, boxes) in panels.iter().zip(boxes) {
        for (nth, column) in panel.round.columns.iter().enumerate() {
            for Message { row, .. } in column.arrows.iter().filter_map(|it| setting.told(it.id)) {
                let edge = match row.fate {
                    _ if row.name.from == node && row.cause >= event => nth,
                    Fate::Delivered(arrival) if row.name.to == node && arrival > event => {
                        let was_idle = panel.round.columns[..nth].last().is_some_and(|it| {
                            !it.marks.contains_key(&node) && it.arrows.iter().all(|it| it.name.to != node)
                        });
                        let is_before_column = matches!(mark, Mark::Timeout(_)) || (row.cause > event && was_idle);
                        nth + usize::from(!is_before_column)
                    }
                    _ => continue,
                };
                return Some(boxes[&(node, edge)].corner().x - APART);
            }
        }
    }
    None
}

/// A node's last mark, or the last place where it sends or gets a message.
fn last_activity(node: NodeId, panels: &[Panel], boxes: &[Boxes]) -> Option<Rect> {
    let mut last = None;
    for (panel, boxes) in panels.iter().zip(boxes) {
        for (nth, column) in panel.round.columns.iter().enumerate() {
            if column.arrows.iter().any(|it| it.name.from == node) {
                last = Some(boxes[&(node, nth)]);
            }
            if column.marks.contains_key(&node)
                || column.arrows.iter().any(|it| it.name.to == node && it.progress == Progress::Arrived)
            {
                last = Some(boxes[&(node, nth + 1)]);
            }
        }
    }
    last
}
