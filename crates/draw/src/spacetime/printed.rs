//! The diagram of a range of events, for a file. It has no cursor, and is as large as its events and nodes need.

use super::{SpaceTimeView, caption};
use crate::geometry::{Point, point};
use crate::metrics::Font;
use crate::palette::{Ink, Palette};
use crate::ruler::AXIS;
use crate::surface::{Align, Recording, Surface};
use crate::{Asked, Glance, Now};
use netsplit_run::Session;
use netsplit_sim::{EventId, Time};
use std::ops::{Range, RangeInclusive};

/// The picture is so much wider for each event, in pixels...
const EVENT_WIDTH: f64 = 40.0;
/// ...within these limits.
const WIDTHS: RangeInclusive<f64> = 900.0..=12_000.0;
const LANE_HEIGHT: f64 = 96.0;
/// The room for the labels of the first and the last event.
const MARGIN: f64 = 60.0;
/// The height of a line below the diagram, and its distance from the left edge.
const LINE: f64 = 22.0;
const INDENT: f64 = 16.0;

/// A line of text below the diagram.
pub struct FooterLine<'a> {
    /// What it says.
    pub text: String,
    /// Its font.
    pub font: Font,
    /// Its colour.
    pub ink: &'a Ink,
}

/// A painted diagram.
pub struct PrintedDiagram {
    /// Its shapes.
    pub recording: Recording,
    /// Where each event is. Those of the network are on the axis.
    pub places: Vec<Point>,
}

impl PrintedDiagram {
    /// Paints some events of a run whose cursor is after the last of them.
    pub fn of(session: &dyn Session, events: Range<u32>, footer: &[FooterLine], palette: &Palette) -> PrintedDiagram {
        let widest_line = footer.iter().map(|line| line.font.width(&line.text) + 2.0 * INDENT).fold(0.0, f64::max);
        let width = (EVENT_WIDTH * events.len() as f64).max(widest_line).clamp(*WIDTHS.start(), *WIDTHS.end());
        let height = AXIS + LANE_HEIGHT * session.names().len() as f64 + caption::HEIGHT;
        let mut view = SpaceTimeView { is_large: true, printed: Some(events.clone()), ..SpaceTimeView::default() };
        view.layout(width, height, session);
        let time = |event: u32| session.trace().event(EventId(event)).map_or(Time::ZERO, |row| row.at);
        view.show_with_margins(time(events.start), time(events.end.saturating_sub(1)));

        let mut now = Now::default();
        now.look(session);
        let asked = Asked::of(session.history());
        let glance = Glance::bare(session, &now, &asked);
        view.frame(&glance);
        let surface = Surface::recorder((width, height + LINE * (footer.len() as f64 + 0.5)));
        view.paint(&surface, palette, &glance);
        for (nth, line) in footer.iter().enumerate() {
            let y = height + LINE * (nth as f64 + 0.5);
            surface.text(&line.text, INDENT, y, &line.font.css(&palette.fonts), line.ink, Align::Start);
        }

        let field = view.field(session.trace(), session.cursor().time);
        let place = |event| field.place(EventId(event)).unwrap_or_else(|| point(view.x_of(time(event)), AXIS));
        PrintedDiagram { recording: surface.take_recording(), places: events.map(place).collect() }
    }
}

impl SpaceTimeView {
    fn show_with_margins(&mut self, from: Time, to: Time) {
        let span = (to.since(from).0 as f64).max(1_000.0);
        let margin = span * MARGIN / (self.window.scale.width - 2.0 * MARGIN);
        self.window.fit(from.0 as f64 - margin, from.0 as f64 + span + margin);
        self.window.follows = false;
    }
}
