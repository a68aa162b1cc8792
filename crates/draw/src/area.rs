//! The outline of one area round some boxes that leaves the others outside: a rectangle, with a notch for each of those.

use crate::geometry::{Point, Rect, point};
use netsplit_text::SharedSort;

/// A notch leaves no strip narrower than this beside it, in pixels.
const NARROWEST: f64 = 140.0;
/// How much further an area may reach to get round a box.
const DETOURS: [f64; 2] = [44.0, 100.0];
/// The least and the most room between a notch's edge and the box in it.
const CLEAR: (f64, f64) = (3.0, 24.0);

/// Closed paths of upright and level stretches, `apart` pixels from the outermost `members`, within `room`.
pub fn outline(members: &[Rect], others: &[Rect], apart: f64, room: Rect) -> Vec<Vec<Point>> {
    let Some(all) = members.iter().copied().reduce(Rect::union) else { return Vec::new() };
    let all = all.grown(apart);
    let round = |whole: Rect, narrowest: f64| {
        let whole = Rect::between(whole.corner().max(room.corner()), whole.at(1.0, 1.0).min(room.at(1.0, 1.0)));
        let intruders = others.iter().filter(|other| other.overlaps(whole));
        notched(whole, &intruders.map(|other| notch(*other, members, apart, whole, narrowest)).collect::<Vec<_>>())
    };
    // A box between two members would cut the area in two. The area then reaches round it.
    let ways = [point(0.0, 1.0), point(0.0, -1.0), point(1.0, 0.0), point(-1.0, 0.0)];
    let shifts = DETOURS.into_iter().flat_map(|far| ways.map(|way| way.times(far)));
    let detours = shifts.map(|shift| round(all.union(Rect { middle: all.middle.plus(shift), ..all }), 0.0));
    let mut tries = [NARROWEST, 0.0].into_iter().map(|narrowest| round(all, narrowest)).chain(detours);
    tries.find(|paths| paths.len() == 1).unwrap_or_else(|| round(all, NARROWEST))
}

/// The paths round a rectangle without its notches.
fn notched(whole: Rect, notches: &[Rect]) -> Vec<Vec<Point>> {
    let edges = |axis: fn(Point) -> f64| {
        let ends = notches.iter().chain([&whole]).flat_map(|rect| [rect.corner(), rect.at(1.0, 1.0)]);
        let mut all: Vec<f64> = ends.map(|at| axis(at.max(whole.corner()).min(whole.at(1.0, 1.0))).round()).collect();
        all.shared_sort_by(f64::total_cmp);
        all.dedup();
        all
    };
    let (xs, ys) = (edges(|at| at.x), edges(|at| at.y));
    let is_inside = |(x, y): (usize, usize)| {
        let middle = |edges: &[f64], nth: usize| Some((edges.get(nth)? + edges.get(nth + 1)?) / 2.0);
        let at = middle(&xs, x).zip(middle(&ys, y));
        at.is_some_and(|(x, y)| !notches.iter().any(|notch| notch.grown(0.1).contains(point(x, y))))
    };
    let paths = trace((xs.len(), ys.len()), &is_inside);
    paths.into_iter().map(|path| path.into_iter().map(|(x, y)| point(xs[x], ys[y])).collect()).collect()
}

/// The room round a box that is no member, opened to the nearest edge of `whole` where no member is in the way, and to
/// others that are nearer than `narrowest`.
fn notch(other: Rect, members: &[Rect], apart: f64, whole: Rect, narrowest: f64) -> Rect {
    let nearest = members.iter().map(|member| member.gap(other)).map(|gap| gap.x.max(gap.y)).fold(f64::MAX, f64::min);
    let mut notch = other.grown((nearest - apart).clamp(CLEAR.0, CLEAR.1));
    let (start, end, middle) = (whole.corner(), whole.at(1.0, 1.0), other.middle);
    let mut exits =
        [point(start.x, middle.y), point(end.x, middle.y), point(middle.x, start.y), point(middle.x, end.y)];
    let way = |exit: &Point| exit.distance(other.edge_toward(*exit));
    exits.shared_sort_by(|a, b| way(a).total_cmp(&way(b)));
    let mut is_open = false;
    for exit in exits {
        let wider = notch.union(Rect { middle: exit, size: point(2.0, 2.0) });
        if (!is_open || way(&exit) < narrowest) && !members.iter().any(|member| member.overlaps(wider)) {
            (notch, is_open) = (wider, true);
        }
    }
    notch
}

/// A crossing of a grid's lines, or the cell to the right of it and below.
type Crossing = (usize, usize);

/// The corners of the paths round the cells that are inside, clockwise.
fn trace((columns, rows): Crossing, is_inside: &dyn Fn(Crossing) -> bool) -> Vec<Vec<Crossing>> {
    let mut steps: Vec<(Crossing, Crossing)> = Vec::new();
    for (x, y) in (0..columns).flat_map(|x| (0..rows).map(move |y| (x, y))).filter(|cell| is_inside(*cell)) {
        let corners = [(x, y), (x + 1, y), (x + 1, y + 1), (x, y + 1)];
        let beyond = [(x, y.wrapping_sub(1)), (x + 1, y), (x, y + 1), (x.wrapping_sub(1), y)];
        steps.extend((0..4).filter(|nth| !is_inside(beyond[*nth])).map(|nth| (corners[nth], corners[(nth + 1) % 4])));
    }
    let mut paths = Vec::new();
    while let Some((start, mut at)) = steps.pop() {
        let mut path = vec![start];
        while let Some(next) = steps.iter().position(|(from, _)| *from == at).filter(|_| at != start) {
            path.push(at);
            at = steps.swap_remove(next).1;
        }
        let turns = |nth: &usize| {
            let (before, after) = (path[(nth + path.len() - 1) % path.len()], path[(nth + 1) % path.len()]);
            before.0 != after.0 && before.1 != after.1
        };
        paths.push((0..path.len()).filter(turns).map(|nth| path[nth]).collect());
    }
    paths
}

/// Whether a place lies within an outline.
#[cfg(test)]
pub fn encloses(outline: &[Vec<Point>], at: Point) -> bool {
    let stretches = outline.iter().flat_map(|path| path.iter().zip(path.iter().cycle().skip(1)));
    let crossed = stretches.filter(|(a, b)| (a.y > at.y) != (b.y > at.y));
    crossed.filter(|(a, b)| a.toward(**b, (at.y - a.y) / (b.y - a.y)).x > at.x).count() % 2 == 1
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_group_of_a_rim_has_its_members_inside_and_the_others_outside() {
        let room = Rect::from_corner(Point::default(), point(800.0, 500.0));
        let seats = [(100.0, 250.0), (100.0, 60.0), (400.0, 60.0), (700.0, 60.0), (700.0, 250.0), (400.0, 440.0)];
        let boxes = seats.map(|(x, y)| Rect { middle: point(x, y), size: point(160.0, 80.0) });
        for group in 1..64 {
            let those = |wanted| (0..6).filter(|nth| (group >> nth) & 1 == wanted).map(|nth| boxes[nth]).collect();
            let (members, others): (Vec<Rect>, Vec<Rect>) = (those(1), those(0));
            let outline = outline(&members, &others, 8.0, room);
            assert_eq!(outline.len(), 1, "{group:06b}");
            for rect in boxes {
                let corners = [rect.corner(), rect.at(1.0, 0.0), rect.at(1.0, 1.0), rect.at(0.0, 1.0)];
                assert!(corners.iter().all(|at| encloses(&outline, *at) == members.contains(&rect)), "{group:06b}");
            }
        }
    }
}
