//! The area round the members of each quorum, with a caption that says what they did and how many are needed.

use super::captions::{Caption, Placer};
use crate::geometry::{Point, Rect, point};
use crate::phrase::Typesetter;
use crate::{Glance, area};
use netsplit_analysis::picture::tone;
use netsplit_protocols::picture::first_value;
use netsplit_sim::NodeId;
use netsplit_sim::card::{Item, Quorum};
use netsplit_text::SharedSort;

/// How far the first and the second area reach beyond their members, in pixels.
const APART: [f64; 2] = [7.0, 13.0];
/// Among more nodes than this, an area would be a maze.
const MOST_NODES: usize = 40;

/// A quorum as it is drawn.
#[derive(Clone, PartialEq, Debug)]
pub struct Area {
    pub members: Vec<NodeId>,
    /// The tone of its value, if it has one.
    pub tone: Option<usize>,
    /// Whether it has enough members, and its value is settled. Otherwise it is dashed.
    pub is_settled: bool,
    pub outline: Vec<Vec<Point>>,
    pub caption: Caption,
}

/// The areas of up to two quorums among `boxes`. One without members, or without room for its caption, is left out.
/// An area keeps off the `grounds` of a partition's sides on which it has no member.
pub fn areas(
    quorums: &[Quorum],
    boxes: &[(NodeId, Rect)],
    grounds: &[(u16, Rect)],
    room: Rect,
    placer: &mut Placer,
    glance: &Glance,
) -> Vec<Area> {
    let typesetter = Typesetter { names: glance.names(), lang: glance.lang };
    let area = |(quorum, apart): (&Quorum, f64)| {
        let those = |wanted: bool| -> Vec<Rect> {
            boxes.iter().filter(|(node, _)| quorum.members.contains(node) == wanted).map(|(_, rect)| *rect).collect()
        };
        let (members, mut others) = (those(true), those(false));
        let has_member = |side: u16| {
            grounds.iter().any(|(of, cell)| *of == side && members.iter().any(|member| cell.contains(member.middle)))
        };
        others.extend(grounds.iter().filter(|(side, _)| !has_member(*side)).map(|(_, cell)| *cell));
        let outline = area::outline(&members, &others, apart, room.grown(-1.5));
        let count = Item::votes(quorum.members.clone(), quorum.needed);
        let items = [Item::group(quorum.label.iter().cloned().chain([count]))];
        let phrase = typesetter.fitted(&items, 0, false, None, room.size.x - 24.0);
        let spots = on_edges(&outline, Placer::size(&phrase));
        // Far from its area, a caption would seem to be about another side.
        let reach = if grounds.is_empty() { room.size.length() } else { 10.0 };
        let far = spots.first().map(|spot| (*spot, reach, room));
        let caption = placer.place(phrase, spots.iter().map(|spot| (*spot, 1.0, room)).chain(far))?;
        let value = first_value(&quorum.label);
        let is_settled = quorum.members.len() >= quorum.needed && value.is_none_or(|value| value.settled);
        Some(Area { members: quorum.members.clone(), tone: value.map(tone), is_settled, outline, caption })
    };
    quorums.iter().zip(APART).filter(|_| boxes.len() <= MOST_NODES).filter_map(area).collect()
}

/// Places for a caption on the level stretches of an outline, the highest first.
fn on_edges(outline: &[Vec<Point>], size: Point) -> Vec<Point> {
    let stretches = outline.iter().flat_map(|path| path.iter().zip(path.iter().cycle().skip(1)));
    let mut level: Vec<_> = stretches.filter(|(a, b)| a.y == b.y && (a.x - b.x).abs() > size.x / 2.0).collect();
    level.shared_sort_by(|a, b| a.0.y.total_cmp(&b.0.y));
    let spots = |(a, b): (&Point, &Point)| {
        // The paths go clockwise, so the outside is above a stretch that goes to the right.
        let y = a.y + if a.x < b.x { -7.0 } else { 7.0 };
        let inset = (size.x / 2.0 + 8.0).min((a.x - b.x).abs() / 2.0);
        [a.x.min(b.x) + inset, (a.x + b.x) / 2.0, a.x.max(b.x) - inset].map(|x| point(x, y))
    };
    let all: Vec<Point> = level.into_iter().flat_map(spots).collect();
    if all.is_empty() { outline.iter().flatten().take(1).copied().collect() } else { all }
}

/// The nodes that are in both quorums.
pub fn shared(areas: &[Area]) -> impl Iterator<Item = NodeId> {
    let both = move |node: &NodeId| areas.get(1).is_some_and(|other| other.members.contains(node));
    areas.first().into_iter().flat_map(|area| area.members.iter().copied()).filter(both)
}
