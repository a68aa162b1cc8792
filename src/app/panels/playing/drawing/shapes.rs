//! The SVG shapes that the figure and its overlays are made of.

use super::layout::Layout;
use netsplit_draw::geometry::Point;
use yew::prelude::*;

pub(super) fn circle(class: &'static str, at: Point, radius: f64) -> Html {
    html! { <circle {class} cx={at.x.to_string()} cy={at.y.to_string()} r={radius.to_string()} /> }
}

pub(super) fn rectangle(class: &'static str, corner: Point, size: Point) -> Html {
    html! { <rect {class} x={corner.x.to_string()} y={corner.y.to_string()} width={size.x.to_string()} height={size.y.to_string()} rx="4" /> }
}

pub(super) fn polyline(class: &'static str, points: &[Point]) -> Html {
    let points: Vec<String> = points.iter().map(|at| format!("{:.1},{:.1}", at.x, at.y)).collect();
    html! { <polyline {class} points={points.join(" ")} /> }
}

/// `dy` centres the text, because programs for slides ignore `dominant-baseline`.
pub(super) fn label(class: &'static str, at: Point, text: &str) -> Html {
    html! { <text {class} x={at.x.to_string()} y={at.y.to_string()} dy="0.35em">{ text }</text> }
}

pub(super) fn arrow(from: Point, to: Point) -> Html {
    let along = to.minus(from).unit();
    let base = to.minus(along.times(20.0));
    let wing = along.right().times(5.0);
    let head = [base.plus(wing), to.minus(along.times(8.0)), base.minus(wing)];
    html! { <>{ polyline("drawn-shaft", &[from, base]) }{ polyline("drawn-head", &head) }</> }
}

/// A cut through a point of each lane, with all that is before it tinted.
pub(super) fn cut_line(layout: &Layout, points: &[Point]) -> Html {
    let (Some(first), Some(last)) = (points.first(), points.last()) else { return Html::default() };
    let margin = layout.turned(0.0, if layout.is_vertical { 30.0 } else { 80.0 });
    let ends = [last.plus(margin), first.minus(margin)];
    let line = [&ends[1..], points, &ends[..1]].concat();
    let at_start = |end: Point| layout.turned(0.0, layout.turned(end.x, end.y).y);
    let region = [&line[..], &ends.map(at_start)].concat();
    html! { <>{ polyline("drawn-past", &region) }{ polyline("drawn-cut", &line) }</> }
}
