//! Finds the subject of a note in the rounds: the columns of its messages, and the places of its crashes and timeouts.

use super::Panel;
use super::lanes::Lanes;
use super::marks::{Boxes, phrase};
use crate::geometry::{Rect, point};
use crate::message_label::in_words;
use crate::phrase::{Look, Phrase};
use crate::scene::Scene;
use crate::scene::setting::Setting;
use crate::scene::shape::{Colour, Pen, Shape};
use netsplit_protocols::picture::{Column, PhaseArrow, Progress, Round, first_value};
use netsplit_sim::card::{Item, text, words};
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

/// Whether the subject has messages, and they are all that the note tells. The others then stand back.
pub(super) fn is_exclusive(setting: &Setting) -> bool {
    setting.subject.is_some_and(|it| it.is_complete && it.messages().next().is_some())
}

pub(super) fn is_told(column: &Column, setting: &Setting) -> bool {
    setting.subject.is_some() && column.arrows.iter().any(|it| setting.told(it.id).is_some())
}

/// The columns of a round from the first that has a message of the subject to the last.
pub(super) fn columns(round: &Round, setting: &Setting) -> Option<Range<usize>> {
    let first = round.columns.iter().position(|it| is_told(it, setting))?;
    Some(first..round.columns.iter().rposition(|it| is_told(it, setting))? + 1)
}

/// A message's type and its value. The round's title and the marks have the rest.
pub(super) fn wording(
    arrow: &PhaseArrow,
    message: &Message,
    column: &Column,
    title: &[Item],
    setting: &Setting,
) -> Phrase {
    if arrow.is_lie {
        let mut lie = Phrase::of(setting.lang.of(words("Lie:", "谎言：")).to_owned(), Look::Warning, false);
        lie.append(phrase(&arrow.items, setting));
        return lie;
    }
    let (tag, value) = (message.row.tag.name, first_value(&arrow.items));
    let letters = |text: &str| text.replace(['-', ' '], "").to_lowercase();
    let plain = |items: &[Item]| letters(&text(items, setting.names).en);
    // Some types have their value in their name.
    let bare = value.and_then(|it| tag.strip_suffix(&it.text)?.strip_suffix(' ')).unwrap_or(tag);
    let is_heading = letters(bare) == letters(column.name.en);
    let name = if is_heading { setting.lang.of(column.name).to_owned() } else { in_words(bare) };
    let mut wording = Phrase::of(name, Look::Name, false);
    if let Some(value) = value {
        wording.append(phrase(&[Item::from(value.clone())], setting));
    } else if ![letters(tag), plain(title)].contains(&plain(&arrow.items)) {
        wording.append(phrase(&arrow.items, setting));
    }
    wording
}

/// Whether the subject has a crash or a restart of a node.
pub(super) fn has_fault(node: NodeId, is_restart: bool, setting: &Setting) -> bool {
    setting.subject.into_iter().flat_map(|it| &it.acts).any(|it| match it.what {
        Acts::Mark(_, Some(other), Mark::Fault(kind)) => {
            other == node && if is_restart { kind == InterventionKind::Restart } else { kind.is_crash() }
        }
        _ => false,
    })
}

/// Gives each event of the subject a place on its node's lane.
pub(super) fn place_events(panels: &[Panel], boxes: &[Boxes], lanes: &Lanes, setting: &Setting, scene: &mut Scene) {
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
/// What it gets after a timeout is an answer, so the timeout stands before that column.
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
                        nth + usize::from(!matches!(mark, Mark::Timeout(_)))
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
