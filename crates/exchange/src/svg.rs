//! Exports the space-time diagram as a self-contained SVG on a light background: a lane for each node, time from left
//! to right, an arrow with its content for each message, and the protocol's clock at each event.

use crate::story::{Outcome, Scene, Story};
use crate::svg_phrase::{Labels, Phrase};
use netsplit_analysis::picture;
use netsplit_sim::trace::{MessageRow, What};
use netsplit_sim::{InterventionKind, NodeId, Time};
use netsplit_text::{SharedSort, markup};
use std::collections::BTreeMap;

/// A longer picture is nothing that anybody can look at.
pub const MOST_EVENTS: u32 = 2_000;

const LEFT: u64 = 90;
const RIGHT: u64 = 40;
const TOP: u64 = 104;
const LANE: u64 = 80;
const LEAST_WIDTH: u64 = 720;
const MOST_WIDTH: u64 = 12_000;
const EVENT_WIDTH: u64 = 32;
/// How far a stamp is from its lane.
const STAMP: u64 = 18;
/// Longer vectors are left out.
const MOST_ENTRIES: usize = 12;
/// A message shows so many of its items.
const MOST_ITEMS: usize = 4;
/// The colour of arrows. Other colours belong to values.
const ARROW: &str = "#59626f";

/// The picture.
pub fn write(story: &Story<'_>) -> String {
    let picture = Picture::of(story);
    let mut text = picture.head();
    picture.verdict(&mut text);
    picture.lanes(&mut text);
    picture.ticks(&mut text);
    picture.messages(&mut text);
    picture.events(&mut text);
    let mut labels = Labels::within(LEFT + picture.width + RIGHT);
    picture.stamps(&mut text, &mut labels);
    picture.contents(&mut text, &mut labels);
    text.push_str("</svg>\n");
    text
}

struct Picture<'a> {
    story: &'a Story<'a>,
    from: Time,
    to: Time,
    width: u64,
}

impl<'a> Picture<'a> {
    fn of(story: &'a Story<'a>) -> Picture<'a> {
        let times = || story.scenes().map(|scene| scene.row.at);
        let from = times().next().unwrap_or(Time::ZERO);
        let to = times().last().unwrap_or(Time::ZERO).max(Time(from.0 + 1));
        let width = (story.events().len() as u64 * EVENT_WIDTH).clamp(LEAST_WIDTH, MOST_WIDTH);
        Picture { story, from, to, width }
    }

    fn x(&self, at: Time) -> u64 {
        let at = at.clamp(self.from, self.to);
        let (since, whole) = (at.since(self.from).0, self.to.since(self.from).0);
        LEFT + (u128::from(since) * u128::from(self.width) / u128::from(whole)) as u64
    }
    fn y(&self, node: NodeId) -> u64 {
        TOP + node.index() as u64 * LANE
    }
    fn bottom(&self) -> u64 {
        TOP + (self.story.session().names().len().max(1) as u64 - 1) * LANE
    }

    fn head(&self) -> String {
        let (width, height) = (LEFT + self.width + RIGHT, self.bottom() + 80);
        let title = markup(&self.story.title());
        let events = self.story.events();
        let described = format!("events {} to {}, {} to {}", events.start, events.end, self.from, self.to);
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
             role=\"img\" aria-label=\"{title}\" font-family=\"system-ui, sans-serif\" font-size=\"12\">\n\
             <title>{title}</title>\n<desc>{described}</desc>\n\
             <rect width=\"100%\" height=\"100%\" fill=\"#ffffff\"/>\n\
             <text x=\"16\" y=\"24\" font-size=\"15\" font-weight=\"600\" fill=\"#111827\">{title}</text>\n\
             <text x=\"16\" y=\"42\" fill=\"#4b5563\">{described}</text>\n"
        )
    }

    fn verdict(&self, text: &mut String) {
        let (Some(conclusion), Some(verdict)) = (self.story.conclusion(), self.story.short_verdict()) else { return };
        let colour = conclusion.holds().map_or("#4b5563", |holds| if holds { "#047857" } else { "#b91c1c" });
        let y = self.bottom() + 70;
        text.push_str(&format!("<text x=\"16\" y=\"{y}\" fill=\"{colour}\">{}</text>\n", markup(&verdict)));
    }

    /// A line for each node, broken while it is down.
    fn lanes(&self, text: &mut String) {
        let end = LEFT + self.width;
        for (node, name) in (0..).map(NodeId).zip(self.story.session().names()) {
            let (y, mut x, mut up) = (self.y(node), LEFT, true);
            text.push_str(&format!(
                "<text x=\"{}\" y=\"{}\" text-anchor=\"end\" font-weight=\"600\" fill=\"#111827\">{}</text>\n",
                LEFT - 16,
                y + 4,
                markup(name)
            ));
            let mut line = |from, to, up| {
                let dashed = if up { "stroke=\"#9ca3af\"" } else { "stroke=\"#d1d5db\" stroke-dasharray=\"2 5\"" };
                text.push_str(&format!("<path d=\"M{from} {y}H{to}\" {dashed}/>\n"));
            };
            for (at, is_up) in self.turns(node) {
                let to = self.x(at);
                line(x, to, up);
                (x, up) = (to, is_up);
            }
            line(x, end, up);
        }
    }

    /// When a node went down or up.
    fn turns(&self, node: NodeId) -> impl Iterator<Item = (Time, bool)> {
        let trace = self.story.session().trace();
        trace.faults().iter().filter(move |fault| fault.aim.nodes.first() == Some(&node)).filter_map(move |fault| {
            let up = match fault.kind {
                InterventionKind::Crash | InterventionKind::Wipe => false,
                InterventionKind::Restart => true,
                _ => return None,
            };
            let at = trace.event(fault.event)?.at;
            self.story.events().contains(&fault.event.0).then_some((at, up))
        })
    }

    fn ticks(&self, text: &mut String) {
        let whole = self.to.since(self.from).0;
        let wanted = (self.width / 140).max(1);
        let mut step = 1;
        while whole / step > wanted {
            step *= if whole / (step * 2) <= wanted {
                2
            } else if whole / (step * 5) <= wanted {
                5
            } else {
                10
            };
        }
        let (top, bottom) = (TOP - 32, self.bottom() + 32);
        let first = self.from.0.div_ceil(step) * step;
        for at in (0..=wanted + 1).map(|nth| first + nth * step).take_while(|at| *at <= self.to.0).map(Time) {
            let x = self.x(at);
            text.push_str(&format!("<path d=\"M{x} {top}V{bottom}\" stroke=\"#f3f4f6\"/>\n"));
            let y = bottom + 14;
            text.push_str(&format!("<text x=\"{x}\" y=\"{y}\" text-anchor=\"middle\" fill=\"#6b7280\">{at}</text>\n"));
        }
    }

    fn messages(&self, text: &mut String) {
        for (_, message) in self.story.messages() {
            let (from, to) = self.ends(message);
            self.message(text, message, from, to);
        }
    }

    /// The protocol's clock above or below each event, where there is room.
    fn stamps(&self, text: &mut String, labels: &mut Labels) {
        let session = self.story.session();
        picture::clocks(session, self.story.events(), &mut |event, now, before| {
            let entries = picture::counts(now).filter(|entries| entries.len() <= MOST_ENTRIES);
            let Some((row, entries)) = session.trace().event(event).zip(entries) else { return };
            let mut phrase = Phrase::default();
            phrase.vector(&entries, &before.and_then(picture::counts).unwrap_or_default());
            let (x, y, aside) = (self.x(row.at), self.y(row.node), phrase.width.saturating_sub(12) / 2);
            let places = [x, x.saturating_sub(aside), x + aside].map(|x| [(x, y - STAMP), (x, y + STAMP)]);
            labels.write(text, &phrase, places.as_flattened());
        });
    }

    /// The name and content of each message, or its name alone, where there is room. A broadcast has one label, and
    /// heartbeats come last.
    fn contents(&self, text: &mut String, labels: &mut Labels) {
        let (session, mut contents) = (self.story.session(), BTreeMap::new());
        picture::sent(session, self.story.events(), &mut |id, content| drop(contents.insert(id, content)));
        let mut messages: Vec<_> = self.story.messages().collect();
        messages.shared_sort_by_key(|(id, _)| contents.get(id).is_some_and(|content| content.is_heartbeat));
        let mut labelled = None;
        for (id, message) in messages.into_iter().filter(|(_, message)| message.name.from != message.name.to) {
            let ((from, to), content) = (self.ends(message), contents.get(&id));
            let said = Some((message.cause, message.tag.name, content));
            if said == labelled {
                continue;
            }
            for shown in [MOST_ITEMS, 0] {
                let mut phrase = Phrase::default();
                phrase.answer(message.tag.name, content.and_then(|content| content.agrees));
                content.iter().flat_map(|it| &it.items).take(shown).for_each(|item| phrase.item(item, session.names()));
                if labels.write(text, &phrase, &between_lanes(from, to)) {
                    labelled = said;
                    break;
                }
            }
        }
    }

    fn ends(&self, message: &MessageRow) -> ((u64, u64), (u64, u64)) {
        let from = (self.x(message.sent), self.y(message.name.from));
        let (x, y) = (self.x(message.ends), self.y(message.name.to));
        match self.story.outcome(message) {
            Outcome::Arrived(_) => (from, (x, y)),
            // It is not known where a message was lost: the line ends before its receiver.
            Outcome::Lost => (from, ((from.0 + 3 * x) / 4, (from.1 + 3 * y) / 4)),
            Outcome::OnItsWay => (from, ((from.0 + x) / 2, (from.1 + y) / 2)),
        }
    }

    fn message(&self, text: &mut String, message: &MessageRow, from: (u64, u64), to: (u64, u64)) {
        let (dashed, words) = match self.story.outcome(message) {
            Outcome::Arrived(_) => ("", ""),
            Outcome::Lost => (" stroke-dasharray=\"4 3\"", " (lost)"),
            Outcome::OnItsWay => (" stroke-dasharray=\"1 3\"", " (on its way)"),
        };
        let name = |node| markup(self.story.name(node));
        let (tag, sender, receiver) = (markup(message.tag.name), name(message.name.from), name(message.name.to));
        text.push_str(&format!(
            "<g stroke=\"{ARROW}\" fill=\"none\"><title>{tag} from {sender} to {receiver}{words}, sent {}</title>\
             <path d=\"M{} {}L{} {}\"{dashed}/>",
            message.sent, from.0, from.1, to.0, to.1
        ));
        let (x, y) = to;
        match self.story.outcome(message) {
            Outcome::Arrived(_) => text.push_str(&head(from, to)),
            Outcome::Lost => text.push_str(&format!(
                "<path d=\"M{0} {1}l8 8m0 -8l-8 8\" stroke-width=\"2\"/>",
                x.saturating_sub(4),
                y.saturating_sub(4)
            )),
            Outcome::OnItsWay => {}
        }
        text.push_str("</g>\n");
    }

    fn events(&self, text: &mut String) {
        for scene in self.story.scenes() {
            let (x, words) =
                (self.x(scene.row.at), markup(&format!("#{} {} {}", scene.id.0, scene.row.at, scene.line())));
            match scene.row.somewhere() {
                Some(node) => text.push_str(&self.dot(x, self.y(node), scene, &words)),
                None => {
                    let (top, bottom, label) = (TOP - 18, self.bottom() + 18, markup(&scene.told.what));
                    text.push_str(&format!(
                        "<g><title>{words}</title><path d=\"M{x} {top}V{bottom}\" stroke=\"#b91c1c\" stroke-dasharray=\"6 4\"/>\
                         <text x=\"{x}\" y=\"{}\" text-anchor=\"middle\" fill=\"#b91c1c\">{label}</text></g>\n",
                        top - 4
                    ));
                }
            }
        }
    }

    /// An event: a circle, an open one for a timer, a red ring for a violation, and a mark for what somebody did.
    fn dot(&self, x: u64, y: u64, scene: Scene<'_>, words: &str) -> String {
        let shape = match scene.row.what {
            What::Fault(number) => {
                let faults = self.story.session().trace().faults();
                intervention(x, y, faults.get(number as usize).map(|fault| fault.kind))
            }
            What::Timer(_) => format!("<circle cx=\"{x}\" cy=\"{y}\" r=\"3.5\" fill=\"#ffffff\" stroke=\"#111827\"/>"),
            _ => format!("<circle cx=\"{x}\" cy=\"{y}\" r=\"3.5\" fill=\"#111827\"/>"),
        };
        let ring = if scene.told.violated.is_empty() {
            String::new()
        } else {
            format!("<circle cx=\"{x}\" cy=\"{y}\" r=\"9\" fill=\"none\" stroke=\"#b91c1c\" stroke-width=\"2.5\"/>")
        };
        format!("<g><title>{words}</title>{shape}{ring}</g>\n")
    }
}

/// Where a line is halfway from one lane to the next: a label hides neither events nor arrowheads there. Only
/// the two places nearest the sender count: further on, nobody could tell whose label it is.
fn between_lanes(from: (u64, u64), to: (u64, u64)) -> Vec<(u64, u64)> {
    let rise = from.1.abs_diff(to.1).max(1);
    let at = |part: u64| {
        let y = if to.1 > from.1 { from.1 + part } else { from.1 - part };
        (from.0 + to.0.saturating_sub(from.0) * part / rise, y)
    };
    ((LANE / 2).min(rise)..=rise).step_by(LANE as usize).take(2).map(at).collect()
}

/// The head of an arrow: a triangle with its tip at the end, turned as the line is.
fn head(from: (u64, u64), to: (u64, u64)) -> String {
    let (dx, dy) = (to.0 as f64 - from.0 as f64, to.1 as f64 - from.1 as f64);
    let angle = dy.atan2(dx).to_degrees().round() as i64;
    let (x, y) = to;
    format!(
        "<path d=\"M-4 0L-11 -3.5V3.5Z\" transform=\"translate({x} {y}) rotate({angle})\" fill=\"{ARROW}\" stroke=\"none\"/>"
    )
}

/// The mark of something that was done: a cross for a crash, a diamond for a request, a square for the rest.
fn intervention(x: u64, y: u64, kind: Option<InterventionKind>) -> String {
    match kind {
        Some(InterventionKind::Invoke) => format!("<path d=\"M{x} {}l5 5l-5 5l-5 -5z\" fill=\"#111827\"/>", y - 5),
        Some(InterventionKind::Crash | InterventionKind::Wipe) => {
            format!("<path d=\"M{} {}l10 10m0 -10l-10 10\" stroke=\"#b91c1c\" stroke-width=\"3\"/>", x - 5, y - 5)
        }
        _ => format!("<rect x=\"{}\" y=\"{}\" width=\"9\" height=\"9\" fill=\"#b91c1c\"/>", x - 4, y - 4),
    }
}
