//! Exports the page's space-time diagram as a self-contained SVG, in the light theme.

use crate::story::Story;
use netsplit_draw::spacetime::{FooterLine, PrintedDiagram};
use netsplit_draw::{Font, Palette};
use netsplit_sim::Time;

/// A longer picture is nothing that anybody can look at.
pub const MOST_EVENTS: u32 = 2_000;

/// The picture. Each event has its line of the transcript as a tooltip.
pub fn write(story: &Story<'_>) -> String {
    let [palette, _dark] = Palette::of_site();
    let diagram = PrintedDiagram::of(story.session(), story.events(), &footer(story, &palette), &palette);
    let lines = story.scenes().map(|scene| format!("#{} {} {}", scene.id.0, scene.row.at, scene.line()));
    let tooltips: Vec<_> = diagram.places.into_iter().zip(lines).collect();
    diagram.recording.titled_svg_file(&palette.surface, &story.title(), &tooltips)
}

/// The title, the range of events, and the verdict.
fn footer<'a>(story: &Story<'_>, palette: &'a Palette) -> Vec<FooterLine<'a>> {
    let times = || story.scenes().map(|scene| scene.row.at);
    let from = times().next().unwrap_or(Time::ZERO);
    let to = times().last().unwrap_or(Time::ZERO);
    let range = format!("events {} to {}, {from} to {to}", story.events().start, story.events().end);
    let mut lines = vec![
        FooterLine { text: story.title(), font: Font::Caption, ink: &palette.text },
        FooterLine { text: range, font: Font::Small, ink: &palette.muted },
    ];
    if let (Some(conclusion), Some(text)) = (story.conclusion(), story.short_verdict()) {
        let ink = if conclusion.holds() == Some(false) { &palette.danger } else { &palette.text };
        lines.push(FooterLine { text, font: Font::Text, ink });
    }
    lines
}
