//! The two quorums that the reader of a lesson picks: a column for each, and one for their overlap.

use super::lanes::Lanes;
use super::marks::phrase;
use crate::geometry::{Rect, point};
use crate::scene::Scene;
use crate::scene::setting::Setting;
use crate::scene::shape::{Colour, Pen, Shape};
use crate::surface::Align;
use netsplit_analysis::picture::{Symbol, tone};
use netsplit_protocols::picture::{Phases, first_value};
use netsplit_sim::card::{Item, words};
use netsplit_sim::{Manner, told};
use netsplit_text::SharedSort;

/// The tones from which the two quorums take theirs.
const TONES: [usize; 6] = [5, 1, 6, 2, 3, 4];
/// The height of a line of headings, in pixels.
const LINE: f64 = 22.0;

/// A quorum must not seem to stand for a value, so the tones that no round has come first.
fn tones(phases: &Phases) -> [usize; 2] {
    let taken: Vec<usize> = phases.rounds.iter().filter_map(|round| first_value(&round.title)).map(tone).collect();
    let mut tones = TONES;
    tones.shared_sort_by_key(|tone| taken.contains(tone));
    [tones[0], tones[1]]
}

pub(super) fn lay_out(phases: &Phases, lanes: &Lanes, room: Rect, setting: &Setting, scene: &mut Scene) {
    let tones = tones(phases);
    let quorums = setting.picked;
    let x = |column: usize| room.at((column as f64 + 0.5) / 3.0, 0.0).x;
    let write = |items: &[Item], column: usize, y: f64| {
        Shape::phrase(phrase(items, setting), point(x(column), y), Align::Middle)
    };
    let is_narrow = quorums.iter().any(|it| phrase(&it.label, setting).width > room.size.x / 3.0);
    let top = room.corner().y + 0.7 * LINE;
    for (nth, (quorum, tone)) in quorums.iter().zip(tones).enumerate() {
        let column = Rect { middle: point(x(nth), room.middle.y), size: point(room.size.x / 3.0 - 6.0, room.size.y) };
        let count = [Item::votes(quorum.members.iter().copied(), quorum.needed)];
        scene.shapes.push(Shape::filled(column, 6.0, Colour::PaleTone(tone)));
        if is_narrow {
            let count = Item::word(told!("{} of {}", "{}/{}", quorum.members.len(), quorum.needed));
            let name = Item::word(told!("group {}", "第 {} 组", nth + 1));
            scene.shapes.extend([write(&[name], nth, top), write(&[count], nth, top + LINE)]);
        } else {
            scene.shapes.extend([write(&quorum.label, nth, top), write(&count, nth, top + LINE)]);
        }
    }
    scene.shapes.push(write(&[Item::word(words("in both", "两组共有"))], 2, top));
    let has_liars = setting.nodes.iter().any(|it| it.manner != Manner::Honest);
    let is_client = |node: usize| setting.symbols.get(node) == Some(&Symbol::Person);
    for (node, y) in lanes.rows.iter().filter(|(node, _)| !is_client(node.index())) {
        let is_shared = quorums.iter().all(|it| it.members.contains(node));
        let pen = if is_shared { Pen::solid(Colour::Text, 2.0) } else { Pen::solid(Colour::Line, 1.25) };
        scene.shapes.push(Shape::line(
            point(room.corner().x, *y),
            point(x(2) - (room.size.x / 7.0).min(44.0), *y),
            pen,
        ));
        scene.targets.push((*node, Rect { middle: point(room.middle.x, *y), size: point(room.size.x, lanes.height) }));
        for (nth, (quorum, tone)) in quorums.iter().zip(tones).enumerate() {
            let rect = Rect { middle: point(x(nth), *y), size: point(1.0, 1.0).times((lanes.height * 0.6).min(30.0)) };
            let (colour, is_member) = (Colour::Tone(tone), quorum.members.contains(node));
            let (fill, pen) =
                (if is_member { colour } else { Colour::Surface }, Pen { colour, width: 1.5, is_dashed: !is_member });
            scene.shapes.push(Shape::Box { rect, corner: rect.size.x, fill: Some(fill), pen: Some(pen) });
        }
        let verdict = match setting.nodes.get(node.index()).map(|it| it.manner) {
            _ if !has_liars => Item::Node(*node),
            Some(Manner::Honest) => Item::yes(words("honest", "诚实")),
            _ => Item::no(words("liar", "说谎者")),
        };
        scene.shapes.extend(is_shared.then(|| write(&[verdict], 2, *y)));
    }
}
