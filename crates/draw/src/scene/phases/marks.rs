//! What each node has at the end of a phase: a count of answers, a value, a word.

use super::lanes::Lanes;
use super::mesh::{followed, is_drawn, is_thinned};
use super::{GAP, Panel, is_reduced, subject, write};
use crate::geometry::{Point, Rect, point};
use crate::metrics::Font;
use crate::phrase::{HEIGHT, Look, Phrase, Piece};
use crate::scene::Scene;
use crate::scene::setting::Setting;
use crate::scene::shape::{Colour, Pen, Shape};
use crate::surface::Align;
use netsplit_analysis::picture::tone;
use netsplit_protocols::picture::{Mark, Progress, first_value};
use netsplit_sim::card::{Item, words};
use netsplit_sim::ordered::Map;
use netsplit_sim::{NodeId, told};
use netsplit_text::SharedSort;

/// The room round the content of a mark. All lengths are in pixels.
const PADDING: Point = point(5.0, 3.0);
/// The size of the dot at which arrows meet where there is no mark.
pub(super) const DOT: Point = point(7.0, 7.0);
/// A larger count has no dots.
const MOST_DOTS: usize = 5;
/// A larger count has no names.
const MOST_NAMES: usize = 3;
/// The largest diameter of a coin.
const COIN: f64 = 52.0;

/// Where arrows begin and end, by node and by the number of columns to the left.
pub(super) type Boxes = Map<(NodeId, usize), Rect>;

/// Items, with words in the font of headings.
pub(super) fn phrase(items: &[Item], setting: &Setting) -> Phrase {
    let mut phrase = Phrase::default();
    for item in items {
        phrase.append(match item {
            Item::Text(text) => Phrase::of(setting.lang.either(text).to_owned(), Look::Name, false),
            Item::Note(text) => Phrase::of(setting.lang.either(text).to_owned(), Look::Note, false),
            Item::Node(node) => Phrase::of(setting.name(*node).to_owned(), Look::Name, false),
            _ => setting.phrase(std::slice::from_ref(item), 160.0),
        });
    }
    phrase
}

/// Whether a mark has nothing but a count, and perhaps the pending value that is counted.
pub(super) fn is_only_count(mark: &Mark) -> bool {
    mark.count.is_some() && mark.items.iter().all(|it| matches!(it, Item::Value(value) if !value.settled))
}

/// Draws the marks of a round.
pub(super) fn lay_out(panel: &Panel, lanes: &Lanes, setting: &Setting, scene: &mut Scene) -> Boxes {
    let Panel { round, area, width, .. } = *panel;
    let mut boxes = Boxes::new();
    let widest = (0.66 * width).max((width - 6.0).clamp(44.0, 84.0));
    let highest = (0.85 * lanes.height).max(HEIGHT).min(lanes.height);
    let is_passed = passed_edges(panel, lanes);
    let followed = followed(&round.columns, setting);
    let meshes: Vec<_> =
        [None].into_iter().chain(round.columns.iter().map(|it| is_thinned(it, setting).then_some(it))).collect();
    for (node, y) in &lanes.rows {
        let mut free = area.corner().x;
        for (edge, marks) in [&round.start].into_iter().chain(round.columns.iter().map(|it| &it.marks)).enumerate() {
            let at = point(panel.edge(edge), *y);
            let place = boxes.entry((*node, edge)).or_insert(Rect { middle: at, size: DOT });
            let Some(mark) = &mut marks.get(node).cloned() else { continue };
            // Without its arrows, a count is only of interest if it is stuck.
            if let Some(mesh) = meshes[edge]
                && !mesh.arrows.iter().any(|it| it.name.to == *node && is_drawn(it, mesh, followed, setting))
                && (followed != Some(*node) || subject::is_told(mesh, setting))
            {
                let is_open = mesh.arrows.iter().any(|it| matches!(it.progress, Progress::InFlight(_)));
                // A count that names its value is the exception.
                let is_plain = mark.items.is_empty() || !is_only_count(mark);
                mark.count.take_if(|it| is_plain && (is_open || it.is_complete() || subject::is_exclusive(setting)));
            }
            let is_told = edge > 0 && subject::is_told(&round.columns[edge - 1], setting);
            // A column of long marks has no room for their counts, too.
            if !is_told && mark.items.len() > 1 && marks.values().filter(|it| it.count.is_some()).count() > 1 {
                mark.count = None;
            }
            let diameter = COIN.min(0.7 * width).min(0.6 * lanes.height);
            if mark.is_coin && diameter >= HEIGHT {
                place.size = point(diameter, diameter);
                draw_coin(mark, *place, scene);
                if marks.range(..*node).all(|(_, it)| !it.is_coin) {
                    let above = place.at(0.5, 0.0).minus(point(0.0, 10.0));
                    write(setting.lang.of(words("coin", "硬币")), Colour::Muted, [above], area, scene);
                }
                free = place.at(1.0, 0.0).x;
                continue;
            }
            let forms = forms(mark, edge > 0 && !is_reduced(round), is_told, setting);
            for (nth, lines) in forms.iter().enumerate() {
                let text = point(lines.iter().map(|it| it.width).fold(0.0, f64::max), HEIGHT * lines.len() as f64);
                let is_bare =
                    matches!(&lines[..], [line] if matches!(line.pieces[..], [Piece { look: Look::Value(..), .. }]));
                let size = if is_bare { text } else { text.plus(PADDING.times(2.0)) };
                let rect = Rect { middle: point(at.x.min(area.at(1.0, 0.0).x + GAP - size.x / 2.0), *y), size };
                let is_shortest = nth + 1 == forms.len();
                let fits = if is_bare {
                    text.x <= widest.max(1.4 * width).min(widest + 20.0)
                } else if is_passed[edge] {
                    size.x <= 0.75 * width
                } else {
                    text.x <= widest
                };
                if (fits || is_shortest) && text.y <= highest && rect.corner().x >= free {
                    if !is_bare {
                        scene.shapes.push(Shape::Box {
                            rect,
                            corner: 7.0,
                            fill: Some(Colour::Surface),
                            pen: Some(outline(mark, panel)),
                        });
                    }
                    for (row, line) in lines.iter().enumerate() {
                        let middle = rect.middle.plus(point(0.0, HEIGHT * (row as f64 + 0.5) - text.y / 2.0));
                        scene.shapes.push(Shape::phrase(line.clone(), middle, Align::Middle));
                    }
                    *place = rect;
                    scene.marks.push(rect);
                    free = rect.at(1.0, 0.0).x + 3.0;
                    break;
                }
            }
        }
    }
    boxes
}

/// For each edge of a column, whether an arrow must get past one of its marks to reach another lane.
fn passed_edges(panel: &Panel, lanes: &Lanes) -> Vec<bool> {
    let rows: Map<_, _> = lanes.rows.iter().enumerate().map(|(row, (node, _))| (*node, row)).collect();
    let columns = &panel.round.columns;
    let mut edges = vec![false];
    for (nth, column) in columns.iter().enumerate() {
        let marked: Vec<_> = column.marks.keys().map(|node| rows.get(node)).collect();
        let mut arrows = columns[nth..].iter().take(2).flat_map(|it| &it.arrows);
        edges.push(
            marked.len() > 1
                && arrows.any(|it| {
                    let (from, to) = (rows.get(&it.name.from), rows.get(&it.name.to));
                    it.progress != Progress::Lost && marked.iter().any(|row| from.min(to) < *row && *row < from.max(to))
                }),
        );
    }
    edges
}

/// The ways to write a mark, the fullest first. Only below the heading of its phase can a count do without its word.
/// The count of a phase that a note tells of names who is counted, because a node's own vote has no arrow.
fn forms(mark: &Mark, has_heading: bool, is_told: bool, setting: &Setting) -> Vec<Vec<Phrase>> {
    let line = |items: &[Item]| phrase(items, setting);
    let value = first_value(&mark.items).map(|it| [Item::from(it.clone())]);
    let mut texts = Vec::new();
    if !mark.items.is_empty() {
        texts.push(vec![line(&mark.items)]);
    }
    if mark.items.len() > 1 {
        let (most, last) = mark.items.split_at(mark.items.len() - 1);
        texts.push(vec![line(most), line(last)]);
        texts.push(mark.items.chunks(1).map(line).collect());
        texts.extend((first_value(last).is_none() || first_value(most).is_some()).then(|| vec![line(most)]));
    }
    texts.extend(value.iter().map(|it| vec![line(it)]));
    let Some(count) = &mark.count else {
        // The round's title has the key, and half a value would say nothing.
        if let Some(mut bare) = first_value(&mark.items).cloned() {
            bare.key = None;
            texts.push(vec![setting.phrase(&[bare.into()], 90.0)]);
        }
        return texts;
    };
    let figure = line(&[if count.is_complete() { Item::yes(count.text()) } else { Item::note(count.text()) }]);
    // Dots say without a word how many have answered, and how many are needed.
    let dots = Phrase::of(String::new(), Look::Dots(count.from.len().min(count.needed), count.needed), false);
    let dots = if count.needed <= MOST_DOTS { dots } else { figure.clone() };
    // What is counted is a plural, which would not go with "needs 1".
    let is_singular = count.needed == 1 && !count.is_complete();
    let what = (!is_singular).then(|| line(&[Item::note(count.what)]));
    let mut counts = vec![Vec::from_iter([figure.clone()].into_iter().chain(what))];
    if is_told && (1..=MOST_NAMES).contains(&count.from.len()) && count.from.len() < count.of {
        let mut from = count.from.clone();
        from.shared_sort();
        let names = Vec::from_iter(from.into_iter().map(|node| setting.name(node))).join(", ");
        // One name alone could be taken for a value.
        let names =
            if count.from.len() == 1 { setting.lang.pick(told!("from {names}", "来自 {names}")) } else { names };
        let names = Phrase::of(names, Look::Note, false);
        counts.insert(0, vec![figure.clone(), names.clone()]);
        if mark.items.is_empty() {
            counts.insert(0, vec![figure.clone(), line(&[Item::note(count.what)]), names]);
        }
    }
    if has_heading || mark.items.is_empty() {
        counts.extend([vec![figure], vec![dots]]);
    }
    texts.push(Vec::new());
    let both = texts.iter().flat_map(|text| counts.iter().map(move |count| [&count[..], &text[..]].concat()));
    let mut forms: Vec<Vec<Phrase>> = both.collect();
    // A settled value says more than the count that led to it.
    if let Some(value) = value.filter(|_| !has_heading || first_value(&mark.items).is_some_and(|it| it.settled)) {
        forms.insert(forms.len() - counts.len(), vec![line(&value)]);
    }
    forms
}

fn outline(mark: &Mark, panel: &Panel) -> Pen {
    match &mark.count {
        _ if panel.is_faded => Pen::solid(Colour::Line, 1.0),
        Some(count) if count.is_complete() => Pen::solid(Colour::Ok, 1.5),
        Some(_) => Pen::dashed(Colour::Muted, 1.0),
        None => Pen::solid(Colour::StrongLine, 1.0),
    }
}

fn draw_coin(mark: &Mark, rect: Rect, scene: &mut Scene) {
    let Some(value) = first_value(&mark.items) else { return };
    let colour = Colour::Tone(tone(value));
    for (rect, pen) in [(rect, Pen::solid(colour, 2.0)), (rect.grown(-4.0), Pen::solid(colour, 0.75))] {
        scene.shapes.push(Shape::Box { rect, corner: COIN, fill: Some(Colour::PaleWarning), pen: Some(pen) });
    }
    scene.shapes.push(Shape::text(value.text.clone(), rect.middle, Align::Middle, Font::Large, Colour::Text));
}
