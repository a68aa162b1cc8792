//! The layout for more nodes than there is room for boxes: discs with names, or dots.

use super::{CAPTION, Detail, Layout, Plan, shapes};
use crate::geometry::{Point, Rect, point};
use netsplit_sim::ordered::Map;
use netsplit_text::SharedSort;

/// The largest radius, in pixels.
const LARGEST: f64 = 18.0;
/// From this radius on, a disc carries its name.
pub const NAMED: f64 = 12.0;
/// The distance between clients.
const STEP: f64 = 34.0;

/// The group by the shape of its network, and the clients in columns beside it.
pub fn layout(plan: &Plan) -> Layout {
    let margin = (plan.room.size.y / 12.0).min(LARGEST + 14.0);
    let room = plan.room.grown(-margin);
    let room = Rect { size: point(room.size.x.max(1.0), room.size.y.max(1.0)), ..room };
    let (inside, outside) = plan.inside_and_outside(0..plan.outside.len());
    let columns = outside.len().div_ceil((room.size.y / STEP) as usize + 1);
    let aside = (STEP * columns as f64).min(room.size.x / 3.0);
    let width = room.size.x - aside - if outside.is_empty() { 0.0 } else { aside.min(STEP) };
    let sites: Vec<u16> = inside.iter().map(|node| plan.site(*node)).collect();
    let group = shapes::positions(plan.topology, &sites, Rect::from_corner(room.corner(), point(width, room.size.y)));
    let beside = Rect::from_corner(room.at(1.0 - aside / room.size.x, 0.0), point(aside, room.size.y));
    let clients = shapes::grid(outside.len(), columns.max(1), beside);
    let mut at = vec![Point::default(); plan.outside.len()];
    inside.iter().chain(&outside).zip(group.into_iter().chain(clients)).for_each(|(node, seat)| at[*node] = seat);
    let across = 2.0 * (nearest(&at) * 0.36).min(margin - 2.0).clamp(2.5, LARGEST);
    Layout { at, detail: Detail::Discs, size: point(across, across), grounds: Vec::new() }
}

/// The same with a ground for each site.
pub fn by_site(plan: &Plan) -> Layout {
    let mut sites: Map<u16, Vec<usize>> = Map::new();
    (0..plan.outside.len()).for_each(|node| sites.entry(plan.site(node)).or_default().push(node));
    let sites: Vec<_> = sites.into_iter().collect();
    let grounds = plan.cells(&sites, (sites.len() as f64).sqrt().ceil() as usize);
    let (mut at, mut across) = (vec![Point::default(); plan.outside.len()], f64::MAX);
    for ((_, members), (_, ground)) in sites.iter().zip(&grounds) {
        let outside: Vec<bool> = members.iter().map(|node| plan.outside[*node]).collect();
        let room = ground.below(CAPTION.min(ground.size.y / 3.0));
        let site = layout(&Plan { room, outside: &outside, sites: &[], ..*plan });
        members.iter().zip(site.at).for_each(|(node, seat)| at[*node] = seat);
        across = across.min(site.size.x);
    }
    Layout { at, detail: Detail::Discs, size: point(across, across), grounds }
}

/// The distance between the two points nearest to each other.
fn nearest(points: &[Point]) -> f64 {
    let mut sorted = points.to_vec();
    sorted.shared_sort_by(|a, b| a.x.total_cmp(&b.x));
    let mut least = f64::MAX;
    for (at, here) in sorted.iter().enumerate() {
        for other in &sorted[at + 1..] {
            if other.x - here.x >= least {
                break;
            }
            least = least.min(here.distance(*other));
        }
    }
    least
}
