//! Lays out phases: a lane for each node, and as many rounds side by side as fit. The scene draws its messages itself,
//! because they stay when they have arrived.

mod arrows;
mod groups;
mod lanes;
mod marks;

use super::{Colour, Scene, Setting, Shape};
use crate::draw::geometry::{Rect, point};
use crate::draw::metrics::Font;
use crate::draw::phrase::{first_value, tone};
use crate::draw::surface::Align;
use lanes::Lanes;
use marks::phrase;
use netsplit_protocols::picture::internal::{Phases, Round};

/// The height of a round's title, and of its outcome. All lengths are in pixels.
const BAND: f64 = 28.0;
/// A lower picture leaves out titles and outcomes, so that the lanes have room.
const LOWEST: f64 = 170.0;
/// The height of a line of headings.
const HEADING: f64 = 15.0;
/// The distance between two rounds.
const GAP: f64 = 8.0;
/// The width of the quorums that a reader picks. In a narrow picture they replace the rounds.
const GROUPS: f64 = 320.0;
/// The room for the marks after a round's last column, in columns.
const TAIL: f64 = 0.5;
/// The least width of a column with which a second and a third round are shown.
const NARROWEST: [f64; 2] = [26.0, 42.0];

pub(super) fn lay_out(phases: &Phases, room: Rect, setting: &Setting, scene: &mut Scene) {
    scene.messages = Some(Vec::new());
    let has_bands = room.size.y >= LOWEST;
    let band = if has_bands { BAND } else { 0.0 };
    let top = room.corner().plus(point(0.0, band + 2.0 * HEADING));
    let lanes = Lanes::new(phases, Rect::between(top, room.at(1.0, 1.0).minus(point(0.0, band))), setting, scene);
    let mut room = Rect::between(point(lanes.left, room.corner().y), room.at(1.0, 1.0));
    if !setting.picked.is_empty() {
        if room.size.x < 2.0 * GROUPS {
            return groups::lay_out(&lanes, room, setting, scene);
        }
        let edge = room.at(1.0, 0.0).minus(point(GROUPS, 0.0));
        groups::lay_out(&lanes, Rect::between(edge, room.at(1.0, 1.0)), setting, scene);
        room = Rect::from_corner(room.corner(), room.size.minus(point(GROUPS + 2.0 * GAP, 0.0)));
    }
    let mut rounds = fitting(phases, room.size.x);
    if !setting.picked.is_empty() {
        rounds = phases.rounds.iter().max_by_key(|it| !it.outcome.is_empty()).into_iter().collect();
    }
    let (width, mut corner) = (column_width(&rounds, room.size.x), room.corner());
    let mut places = Vec::new();
    for round in rounds {
        let area = Rect::from_corner(corner, point(width * (round.columns.len() as f64 + TAIL), room.size.y));
        let own_tone = first_value(&round.title).map_or(0, tone);
        if has_bands {
            title_and_outcome(round, area, own_tone, setting, scene);
        }
        columns(round, Rect { size: area.size.minus(point(0.0, 2.0 * band)), ..area }, width, setting, scene);
        lanes.draw(&round.columns, area, width, scene);
        let behind_marks = scene.shapes.len();
        let boxes = marks::lay_out(round, &lanes, (corner.x, width), setting, scene);
        let arrows = arrows::lay_out(round, &boxes, own_tone, area, setting, scene);
        scene.shapes.splice(behind_marks..behind_marks, arrows);
        lanes.name_outages(&round.columns, area, width, setting, scene);
        places.extend(round.columns.iter().enumerate().map(|(nth, it)| (it, corner.x + width * nth as f64)));
        corner.x += area.size.x + GAP;
    }
    lanes.name_restarts(&places, room, setting, scene);
}

fn column_width(rounds: &[&Round], room: f64) -> f64 {
    let columns: f64 = rounds.iter().map(|it| it.columns.len() as f64 + TAIL).sum();
    ((room - GAP * (rounds.len() as f64 - 1.0)) / columns).max(1.0)
}

/// The latest round and as many of its related ones as fit, from left to right.
fn fitting(phases: &Phases, room: f64) -> Vec<&Round> {
    let Some(latest) = phases.rounds.last() else { return Vec::new() };
    let with = |others: usize| -> Vec<&Round> {
        let is_shown =
            |number: u32| number == latest.number || latest.related.iter().take(others).any(|it| *it == number);
        phases.rounds.iter().filter(|it| is_shown(it.number)).collect()
    };
    with((1..=NARROWEST.len()).rfind(|others| column_width(&with(*others), room) >= NARROWEST[others - 1]).unwrap_or(0))
}

fn title_and_outcome(round: &Round, area: Rect, own_tone: usize, setting: &Setting, scene: &mut Scene) {
    let band = Rect::from_corner(area.corner(), point(area.size.x, BAND));
    let mut titles = (0..round.title.len()).map(|first| phrase(&round.title[first..], setting));
    if let Some(title) = titles.find(|it| it.width <= area.size.x) {
        scene.shapes.push(Shape::filled(band, 6.0, Colour::PaleTone(own_tone)));
        scene.shapes.push(Shape::phrase(title, band.middle, Align::Middle));
    }
    let mut outcomes = (1..=round.outcome.len()).rev().map(|count| phrase(&round.outcome[..count], setting));
    if let Some(outcome) = outcomes.find(|it| it.width <= area.size.x) {
        let band = Rect { middle: area.at(0.5, 1.0).minus(point(0.0, BAND / 2.0)), ..band };
        scene.shapes.push(Shape::filled(band, 6.0, Colour::PaleTone(first_value(&round.outcome).map_or(0, tone))));
        scene.shapes.push(Shape::phrase(outcome, band.middle, Align::Middle));
    }
}

/// Every second column is shaded. Headings that would touch take turns on two lines.
fn columns(round: &Round, area: Rect, width: f64, setting: &Setting, scene: &mut Scene) {
    let names: Vec<&str> = round.columns.iter().map(|it| setting.lang.of(it.name)).collect();
    let fits = |font: &Font| {
        let apart = names.windows(2).all(|pair| font.width(pair[0]) + font.width(pair[1]) + 10.0 <= 2.0 * width);
        apart && names.first().is_none_or(|first| font.width(first) <= width)
    };
    let one_line = [Font::Name, Font::SmallStrong]
        .into_iter()
        .find(|font| names.iter().all(|it| font.width(it) + 6.0 <= width))
        .or(Some(Font::Small).filter(fits));
    let font = one_line.unwrap_or(Font::Small);
    for (nth, (name, column)) in names.iter().zip(&round.columns).enumerate() {
        let corner = area.corner().plus(point(width * nth as f64, 2.0));
        if nth % 2 == 1 {
            let size = point(width, (area.size.y - 4.0).max(0.0));
            scene.shapes.push(Shape::filled(Rect::from_corner(corner, size), 6.0, Colour::Well));
        }
        let lines = if one_line.is_some() { [1.0; 2] } else { [nth % 2, 1 - nth % 2].map(|line| line as f64 + 0.4) };
        let x = (corner.x + width / 2.0).min(area.at(1.0, 0.0).x - font.width(name) / 2.0);
        let colour = if column.arrows.is_empty() { Colour::Muted } else { Colour::Text };
        let places = lines
            .into_iter()
            .flat_map(|line| [0.0, 5.0, 10.0].map(|shift| point(x + shift, corner.y + HEADING * line)));
        scene.label_first_free(places.map(|at| Shape::text((*name).to_owned(), at, Align::Middle, font, colour)));
    }
}
