//! Paints the label of the hovered item, the stamps of events, and the labels of messages.

use super::Painter;
use crate::geometry::{Point, Rect, point};
use crate::phrase::HEIGHT;
use crate::scale::time_text;
use crate::spacetime::area::{Area, NAMES};
use crate::spacetime::flight::End;
use crate::spacetime::labels::{Label, Subject};
use crate::surface::Align;
use crate::wording::Term;
use crate::{Thing, wording, wrong};
use netsplit_program::WAKE_TIMER;
use netsplit_protocols::label;
use netsplit_run::Capabilities;
use netsplit_sim::trace::What;
use netsplit_sim::{EventId, MsgId, NodeId};

/// The diameter of the ring round a wrong event, in pixels.
const WRONG_RING: f64 = 18.0;

impl Painter<'_> {
    /// The moment under the pointer, or what lies there in words.
    pub(super) fn pointer(&self) {
        match self.glance.hover {
            Some(Thing::Moment(time)) => self.moment(time),
            Some(Thing::Event(_)) if self.field.has_steps && self.awaits_second_event() => {}
            Some(Thing::Event(event)) => self.tell_event(event),
            Some(Thing::Message(id, _)) => self.tell_message(id),
            _ => {}
        }
    }

    fn tell_event(&self, event: EventId) {
        let trace = self.glance.session.trace();
        let Some(row) = trace.event(event) else { return };
        let lang = self.glance.lang;
        let what = match row.what {
            What::Boot => wording::say(lang, Term::Starts).to_owned(),
            What::Durable => wording::say(lang, Term::Durable).to_owned(),
            What::Timer(WAKE_TIMER) if Capabilities::of(self.glance.session.scenario()).is_maelstrom_test => {
                wording::say(lang, Term::Timer).to_owned()
            }
            What::Timer(name) => format!("{} {}", wording::say(lang, Term::Timer), lang.of(label(name))),
            What::Fault(index) => {
                trace.faults().get(index as usize).map_or("", |fault| wording::deed(lang, fault.kind)).to_owned()
            }
            What::Deliver(id) => trace.message(id).map_or_else(String::new, |message| {
                format!("{} ← {}", message.tag.name, self.name_of(message.name.from))
            }),
        };
        let when = time_text(row.at.0, 3);
        let who: Vec<&str> = match row.what {
            What::Fault(index) => trace.faults().get(index as usize).map_or(&[][..], |fault| &fault.aim.nodes),
            _ => std::slice::from_ref(&row.node),
        }
        .iter()
        .map(|node| self.name_of(*node))
        .collect();
        let who = who.join(", ");
        let dot = self.view.rows.dots.iter().find(|dot| dot.id == event);
        let more = dot.filter(|dot| dot.count > 1).map_or_else(String::new, |dot| {
            wording::say(lang, Term::LocalEvents).replace("{count}", &dot.count.to_string())
        });
        let mark = self.view.rows.marks.iter().find(|mark| mark.id == event).map(|mark| point(mark.x, self.top()));
        let Some(at) = mark.or_else(|| self.field.place(event)) else { return };
        // Beside the event, it would cover the stamp.
        if self.field.has_steps {
            return self.remark(&format!("{who} · {what} · {when}"));
        }
        self.ruler().note(at, &[&who, &what, &more, &when]);
    }

    fn tell_message(&self, id: MsgId) {
        let Some(row) = self.glance.session.trace().message(id) else { return };
        let Some(flight) = self.view.rows.flights.iter().find(|flight| flight.id == id) else { return };
        let way = format!("{} → {}", self.name_of(row.name.from), self.name_of(row.name.to));
        let takes = match flight.end {
            End::Arrow => time_text(row.ends.since(row.sent).0, 2),
            End::Cross => wording::say(self.glance.lang, Term::Lost).to_owned(),
            End::Open => wording::say(self.glance.lang, Term::OnItsWay).to_owned(),
        };
        let copy = if flight.name.copy > 0 { wording::say(self.glance.lang, Term::Duplicate) } else { "" };
        self.ruler().note(flight.from.toward(flight.to, 0.5), &[row.tag.name, &way, &takes, copy]);
    }

    fn name_of(&self, node: NodeId) -> &str {
        self.glance.names().get(node.index()).map_or("", String::as_str)
    }

    /// The stamps of events and the labels of messages, each tied to its dot or arrow. Those of what is yet to come are faint.
    pub(super) fn labels(&self) {
        let (surface, trace) = (self.surface, self.glance.session.trace());
        let event_of = |label: &Label| match label.subject {
            Subject::Event(event) | Subject::Request(event) | Subject::Recorded(event) => Some(event),
            Subject::Lane(_) => None,
            Subject::Message(id) => trace.message(id).map(|row| row.cause),
        };
        let is_past = |label| event_of(label).is_none_or(|event| event.0 < self.view.done) || !self.fades_future();
        // All ties come first, so that none crosses another label.
        for label in &self.view.labels {
            surface.opacity(if is_past(label) { 1.0 } else { 0.7 });
            self.tie(label);
        }
        for label in &self.view.labels {
            let (at, width, event, is_past) = (label.at, label.phrase.width, event_of(label), is_past(label));
            surface.opacity(if is_past { 1.0 } else { 0.7 });
            let is_message = matches!(label.subject, Subject::Message(_));
            if label.has_names {
                self.entry_names(label);
            }
            surface.rounded(at.x - 2.0, at.y - HEIGHT / 2.0, width + 4.0, HEIGHT, 5.0);
            surface.fill(&self.palette.surface);
            // Without an edge, a message's label would seem to belong to the lane that it lies on.
            if is_message {
                surface.stroke(&self.palette.line, 1.0);
            }
            if matches!(label.subject, Subject::Recorded(_)) {
                surface.rounded(at.x - 5.0, at.y - HEIGHT / 2.0, width + 10.0, HEIGHT, 5.0);
                surface.fill(&self.palette.surface);
                surface.stroke(&self.palette.differs, 2.0);
            }
            self.stamp(&label.phrase, at, event.and_then(|event| trace.event(event)?.somewhere()), !is_past);
        }
        surface.opacity(1.0);
    }

    /// The line from a dot or an arrow to its label. It ends above the names of a vector's entries.
    fn tie(&self, label: &Label) {
        let (at, anchor) = (label.at, label.anchor);
        let is_adjacent =
            (at.x..at.x + label.phrase.width).contains(&anchor.x) && (at.y - anchor.y).abs() < 1.5 * HEIGHT;
        // A tick in the middle of a bar would read as the instant at which the request took effect.
        if is_adjacent && matches!(label.subject, Subject::Request(_)) {
            return;
        }
        let above = if label.has_names && anchor.y < at.y { HEIGHT / 2.0 + NAMES } else { 0.0 };
        let to = point(anchor.x.clamp(at.x, at.x + label.phrase.width), (at.y - above).max(anchor.y.min(at.y)));
        let apart = if matches!(label.subject, Subject::Message(_)) { 0.0 } else { self.dot_size() + 0.75 };
        let from = anchor.plus(to.minus(anchor).unit().times(apart));
        self.surface.begin_path();
        self.surface.add_line(from.x, from.y, to.x, to.y);
        self.surface.stroke(&self.palette.line_strong, 1.0);
    }

    /// Marks the nodes that a lesson says are wrong: in an illustration at their latest events, and elsewhere at their names.
    pub(super) fn wrong_nodes(&self) {
        let (view, lanes) = (self.view, &self.view.lanes);
        for mark @ (node, word) in &self.glance.now.wrong {
            let Some(lane) = view.tracks.lane(*node).filter(|lane| lanes.shows(*lane)) else { continue };
            if view.is_illustration
                && let Some(dot) = view.rows.dots.iter().rfind(|it| it.id.0 < view.done && it.at.y == lanes.y(lane))
            {
                self.wrong_event(dot.at, mark);
                continue;
            }
            let across = if view.showing.vertical { lanes.height - 8.0 } else { HEIGHT.min(lanes.height) };
            let (middle, size) = (point(self.left() / 2.0, lanes.y(lane)), point(self.left() - 10.0, across));
            let name = Rect { middle: view.turned(middle), size: view.turned(size) };
            let room = Rect::from_corner(point(0.0, 0.0), point(self.surface.width(), self.surface.height()));
            self.surface.round_rect(name.grown(3.5), 9.0);
            let is_free = |tag: Rect| !view.labels.iter().any(|label| label.is_under(tag));
            let place = wrong::place(name, word, room, &is_free).or_else(|| wrong::place(name, word, room, &|_| true));
            wrong::paint(self.surface, self.palette, mark, name.grown(3.5), place);
        }
    }

    fn wrong_event(&self, at: Point, mark @ (_, word): &(NodeId, String)) {
        let view = self.view;
        let ring = Rect { middle: view.turned(at), size: point(WRONG_RING, WRONG_RING) };
        let room = Rect::between(view.turned(point(self.left(), self.top())), view.turned(view.size));
        let hides_no_label = |tag: Rect| !view.labels.iter().any(|label| label.is_under(tag.grown(2.0)));
        let is_free = |tag: Rect| {
            let area = Area { least: tag.grown(3.0).corner(), most: tag.grown(3.0).at(1.0, 1.0) };
            hides_no_label(tag)
                && !view.arrows().any(|it| area.is_crossed(view.turned(it.from), view.turned(it.to)))
                && !view.rows.dots.iter().any(|it| area.holds(view.turned(it.at)))
        };
        // Further from the ring, a tag can pass the event's own stamp.
        let tests: [&dyn Fn(Rect) -> bool; 3] = [&is_free, &hides_no_label, &|_| true];
        let place = tests.into_iter().find_map(|test| {
            [3.0, 16.0, 30.0].into_iter().find_map(|away| wrong::place(ring.grown(away), word, room, test))
        });
        self.surface.disc(ring.middle.x, ring.middle.y, WRONG_RING / 2.0);
        wrong::paint(self.surface, self.palette, mark, ring, place);
    }

    /// The name of a node above each entry of a vector.
    fn entry_names(&self, label: &Label) {
        let (top, font) = (label.at.y - HEIGHT / 2.0 - NAMES, &self.palette.fonts.small);
        if !self.field.has_steps {
            self.surface.rounded(label.at.x - 1.0, top, label.phrase.width + 2.0, NAMES, 3.0);
            self.surface.fill(&self.palette.surface);
        }
        for (entry, node) in label.phrase.pieces.iter().zip((0..).map(NodeId)) {
            let x = label.at.x + entry.left + entry.width / 2.0;
            self.surface.text(self.name_of(node), x, top + NAMES / 2.0 - 1.0, font, &self.palette.faint, Align::Middle);
        }
    }

    /// How much there is, where not all of it is drawn one by one.
    pub(super) fn told(&self) {
        let rows = &self.view.rows;
        let mut said = Vec::new();
        if !rows.density.is_empty() {
            said.push(wording::say(self.glance.lang, Term::EventsInView).replace("{count}", &rows.events.to_string()));
        }
        if rows.stride > 1 {
            said.push(wording::say(self.glance.lang, Term::OneOf).replace("{count}", &rows.stride.to_string()));
        }
        if said.is_empty() {
            return;
        }
        let (said, font) = (said.join("  ·  "), &self.palette.fonts.small);
        let (least, most) = self.ruler().field();
        self.surface.upright(|| {
            let (left, y) = (least.x + 8.0, most.y - 10.0);
            self.surface.haloed(&said, left, y, font, &self.palette.muted, &self.palette.surface);
        });
    }
}
