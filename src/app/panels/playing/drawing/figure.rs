//! Renders lanes, arrows, events, the cut and the comparison: all that a saved figure has.

use super::layout::{ROW, payload_size};
use super::shapes::{arrow, circle, cut_line, label, polyline, rectangle};
use super::{Editor, FIGURE, comparison, cut, exercise, wording};
use netsplit_analysis::drawing::{ArrowEnd, DrawnArrow, DrawnEvent, EventEffect};
use netsplit_analysis::picture::tone;
use netsplit_draw::geometry::{Point, point};
use netsplit_draw::spacetime::lane_tone;
use netsplit_run::drawing::Position;
use netsplit_sim::{NodeId, told};
use yew::prelude::*;

/// How a message crosses the cut that is shown.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Crosses {
    Not,
    /// It is in transit.
    Forwards,
    /// It is received before the cut, and sent after it.
    Backwards,
}

pub(super) fn figure(editor: &Editor) -> Html {
    let Editor { drawing, layout, .. } = editor;
    let used = layout.size(drawing.last_step().max(cut::last_of_all(editor)) + 1);
    let shows_results = exercise::shows_results(editor);
    let solved_snapshot = editor.snapshot().filter(|_| shows_results);
    // A fresh problem may ask where the nodes record their states.
    let is_printed = editor.printed_blanks.is_some();
    let shown_snapshot = if is_printed || editor.app.state().is_posed() { solved_snapshot } else { editor.snapshot() };
    let crossing = cut::crossing(editor);
    let crosses = |arrow: &DrawnArrow| {
        let is_among = |arrows: &[&DrawnArrow]| arrows.iter().any(|it| std::ptr::eq(*it, arrow));
        match &crossing {
            Some(crossing) if is_among(&crossing.backwards) => Crosses::Backwards,
            Some(crossing) if is_among(&crossing.in_transit) => Crosses::Forwards,
            None if solved_snapshot.is_some_and(|cut| cut.has_in_transit(arrow)) => Crosses::Forwards,
            _ => Crosses::Not,
        }
    };
    let payloads = layout.payloads(drawing, &|it| payload_text(editor, it, crosses(it)));
    // Only a verdict has a reason.
    let verdict = cut::statement(editor).or_else(|| comparison::statement(editor)).filter(|it| it.reason.is_some());
    let caption = verdict.map(|it| it.text).or_else(|| Some(wording::sum(drawing, solved_snapshot?)));
    let recorded: Vec<Point> = shown_snapshot.iter().flat_map(|it| &it.events).map(|at| layout.point(*at)).collect();
    html! {
        <g id={(!is_printed).then_some(FIGURE)} class={classes!(layout.is_vertical.then_some("vertical"))} aria-hidden="true"
            data-width={used.x.to_string()} data-height={used.y.to_string()}
            data-caption={caption.map(|text| editor.language.pick(text))}>
            <g>{ cut_line(layout, &recorded) }</g>
            <g>{ for crossing.as_ref().map(|it| cut::line(editor, it)) }</g>
            <g>{ comparison::chain(editor) }</g>
            <g>{ for layout.nodes().map(|node| lane(editor, node)) }</g>
            <g>{ for drawing.arrows.iter().map(|it| message(editor, it, crosses(it))) }</g>
            <g>{ for drawing.arrows.iter().zip(payloads).map(|(it, at)| payload(editor, it, at, crosses(it))) }</g>
            <g>{ for drawing.events.iter().map(|it| event(editor, it, shows_results)) }</g>
            <g>{ comparison::marks(editor) }</g>
        </g>
    }
}

fn lane(editor: &Editor, node: NodeId) -> Html {
    let Editor { drawing, layout, .. } = editor;
    let start = layout.point(Position { step: 0, node });
    let offset = if layout.is_vertical { point(20.0, -ROW / 2.0) } else { point(-layout.stamp / 2.0, -22.0 - ROW) };
    let initial = &drawing.initial[node.index()];
    html! {
        <g data-tone={lane_tone(node.index()).to_string()}>
            { polyline("drawn-lane", &[start, layout.on_lane(node, f64::from(layout.steps) + 0.5)]) }
            { lane_name(editor, node) }
            { numbers(editor, start.plus(offset), initial, initial) }
        </g>
    }
}

fn lane_name(editor: &Editor, node: NodeId) -> Html {
    let start = editor.layout.point(Position { step: 0, node });
    html! { <>{ circle("drawn-node", start, 17.0) }{ label("drawn-node-name", start, &editor.drawing.lanes[node.index()]) }</> }
}

/// The lanes' names once more, which stay in view while a figure of this scale scrolls beneath them.
pub(super) fn lane_names(editor: &Editor, scale: f64) -> Html {
    let size = editor.layout.size(0);
    let shown = size.times(scale);
    let name =
        |node: NodeId| html! { <g data-tone={lane_tone(node.index()).to_string()}>{ lane_name(editor, node) }</g> };
    html! {
        <svg class={classes!("drawing-names", editor.layout.is_vertical.then_some("vertical"))} aria-hidden="true"
            width={shown.x.floor().to_string()} height={shown.y.floor().to_string()} viewBox={format!("0 0 {} {}", size.x, size.y)}>
            { for editor.layout.nodes().map(name) }
        </svg>
    }
}

/// The entries that differ from `before` are marked. Each entry of a vector has the colour of its lane.
fn numbers(editor: &Editor, corner: Point, now: &[u64], before: &[u64]) -> Html {
    let cell = editor.layout.cell;
    let entry = |(index, number): (usize, &u64)| {
        let corner = corner.plus(point(cell * index as f64, 0.0));
        html! {
            <g class={classes!((before.get(index) != Some(number)).then_some("drawn-changed"))}
                data-tone={(now.len() > 1).then(|| lane_tone(index).to_string())}>
                { rectangle("drawn-cell", corner, point(cell, ROW)) }
                { label("drawn-number", corner.plus(point(cell / 2.0, ROW / 2.0)), &number.to_string()) }
            </g>
        }
    };
    now.iter().enumerate().map(entry).collect()
}

fn event(editor: &Editor, event: &DrawnEvent, shows_results: bool) -> Html {
    let Editor { drawing, layout, language, .. } = editor;
    let at = event.at;
    let labels = layout.labels(drawing, at);
    let previous = drawing.events.iter().rfind(|it| it.at.node == at.node && it.at < at && !it.numbers.is_empty());
    let before = previous.map_or(&drawing.initial[at.node.index()], |it| &it.numbers);
    let is_bare = drawing.is_exercise && !exercise::has_blank(editor, at);
    let name = if is_bare { layout.bare_labels(drawing, at)[0] } else { labels.name };
    let effect = event.effect.as_ref().filter(|_| shows_results);
    let dot = if effect == Some(&EventEffect::HoldsBack) { "drawn-dot hollow" } else { "drawn-dot" };
    html! {
        <g data-tone={lane_tone(at.node.index()).to_string()} data-event={drawing.lanes[at.node.index()].clone()}>
            if !event.is_lost { { circle(dot, layout.point(at), 7.0) } }
            if !event.name.is_empty() { { label("drawn-name", name, &event.name) } }
            if !drawing.is_exercise {
                { numbers(editor, labels.numbers, &event.numbers, before) }
            } else if !is_bare {
                { rectangle("drawn-blank", labels.numbers, point(layout.stamp, ROW)) }
            }
            if let Some(effect) = effect {
                { label("drawn-effect", labels.effect, &language.pick(wording::effect(effect))) }
            }
        </g>
    }
}

fn message(editor: &Editor, message: &DrawnArrow, crosses: Crosses) -> Html {
    let class = classes!(
        message.is_marker.then_some("drawn-marker"),
        (crosses == Crosses::Forwards).then_some("drawn-in-transit"),
        (crosses == Crosses::Backwards).then_some("drawn-backwards")
    );
    let (from, to) = (editor.layout.point(message.from), editor.layout.head(message));
    if message.end != ArrowEnd::Lost {
        return html! { <g {class}>{ arrow(from, to) }</g> };
    }
    let stroke = |half: Point| polyline("drawn-cross", &[to.minus(half), to.plus(half)]);
    html! {
        <g {class} data-lost="">
            { polyline("drawn-shaft", &[from, to]) }{ stroke(point(6.0, 6.0)) }{ stroke(point(6.0, -6.0)) }
        </g>
    }
}

/// What a message carries and how it crosses the cut.
fn payload_text(editor: &Editor, message: &DrawnArrow, crosses: Crosses) -> String {
    let language = editor.language;
    // One name explains all dashed arrows.
    let first_marker = editor.drawing.arrows.iter().find(|it| it.is_marker).map(|it| it.to);
    let carried = match &message.value {
        Some(value) => value.text.as_str(),
        None if first_marker == Some(message.to) => language.of(wording::MARKER),
        None => "",
    };
    let text = match crosses {
        Crosses::Not => carried.to_owned(),
        Crosses::Forwards => language.pick(told!("{carried} in transit", "{carried} 在途")),
        Crosses::Backwards => language.pick(told!("{carried} not sent yet", "{carried} 尚未发出")),
    };
    text.trim_start().to_owned()
}

fn payload(editor: &Editor, message: &DrawnArrow, at: Point, crosses: Crosses) -> Html {
    let text = &payload_text(editor, message, crosses);
    if text.is_empty() {
        return Html::default();
    }
    let class = match &message.value {
        Some(_) => "drawn-changed",
        None if crosses == Crosses::Backwards => "drawn-backwards-name",
        None if message.is_marker => "drawn-marker-name",
        None => "",
    };
    let size = payload_size(text);
    html! {
        <g {class} data-tone={message.value.as_ref().map(|value| tone(value).to_string())}>
            { rectangle("drawn-cell", at.minus(size.times(0.5)), size) }{ label("drawn-value", at, text) }
        </g>
    }
}
