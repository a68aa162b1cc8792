//! Draws a lab's picture: a small sequence diagram.

use crate::locale::Language;
use netsplit_run::lab::Stroke;
use netsplit_text::told;
use yew::prelude::*;

/// In the units of the drawing, which are about pixels on a telephone.
const WIDTH: usize = 360;
const MARGIN: usize = 36;
const HEAD: usize = 26;
const ROW: usize = 28;

pub(super) fn sequence(strokes: &[Stroke], language: Language) -> Html {
    let mut names: Vec<&String> = Vec::new();
    for name in strokes.iter().flat_map(|it| [&it.from].into_iter().chain(&it.to)) {
        if !names.contains(&name) {
            names.push(name);
        }
    }
    if names.is_empty() {
        return Html::default();
    }
    let place = |name: &String| {
        let nth = names.iter().position(|it| *it == name).unwrap_or(0);
        (nth * (WIDTH - 2 * MARGIN)).checked_div(names.len() - 1).map_or(WIDTH / 2, |x| MARGIN + x)
    };
    let height = HEAD + ROW * strokes.len() + 8;
    let lifeline = |name: &&String| {
        let x = place(name);
        html! { <>{ text("name", x, 16, name) }<path class="lifeline" d={format!("M{x} {HEAD}V{height}")} /></> }
    };
    let row = |(nth, stroke): (usize, &Stroke)| {
        let (from, y) = (place(&stroke.from), HEAD + ROW * (nth + 1) - 4);
        match &stroke.to {
            Some(to) => message(stroke, from, place(to), y),
            // At the edges it runs inwards.
            None if from == MARGIN => text("note first", 4, y - 6, &stroke.label),
            None if from == WIDTH - MARGIN => text("note last", WIDTH - 4, y - 6, &stroke.label),
            None => text("note", from, y - 6, &stroke.label),
        }
    };
    let said: Vec<String> = strokes.iter().map(|stroke| in_words(stroke, language)).collect();
    html! {
        <svg class="sequence" viewBox={format!("0 0 {WIDTH} {height}")} role="img" aria-label={said.join(" ")}>
            { for names.iter().map(lifeline) }
            { for strokes.iter().enumerate().map(row) }
        </svg>
    }
}

fn text(class: &'static str, x: usize, y: usize, text: &str) -> Html {
    html! { <text {class} x={x.to_string()} y={y.to_string()}>{ text }</text> }
}

/// A lost one ends in a cross, a little before its receiver.
fn message(stroke: &Stroke, from: usize, to: usize, y: usize) -> Html {
    let back: isize = if from < to { -7 } else { 7 };
    let d = match stroke.is_lost {
        true => format!("M{from} {y}H{}m-4 -4l8 8m0 -8l-8 8", to.saturating_add_signed(3 * back)),
        false => format!("M{from} {y}H{to}m{back} -4L{to} {y}l{back} 4"),
    };
    html! { <>{ text("label", (from + to) / 2, y - 7, &stroke.label) }<path class={classes!("message", stroke.is_lost.then_some("lost"))} {d} /></> }
}

fn in_words(Stroke { from, to, is_lost, label }: &Stroke, language: Language) -> String {
    language.pick(match to {
        Some(to) if *is_lost => told!("{from} to {to}, lost: {label}.", "{from} 发往 {to}，已丢失：{label}。"),
        Some(to) => told!("{from} to {to}: {label}.", "{from} 发往 {to}：{label}。"),
        None => told!("{from}: {label}.", "{from}：{label}。"),
    })
}
