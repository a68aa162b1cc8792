//! Lays out the lines below a program's servers: the services that are used, the clients that matter, and a count of the others.

use super::{Colour, Scene, Setting, Shape};
use crate::Glance;
use crate::geometry::{Point, Rect, point};
use crate::metrics::Font;
use crate::requests::client_rows;
use crate::surface::Align;
use netsplit_analysis::picture::Clients;
use netsplit_sim::NodeId;
use netsplit_sim::card::{Item, words};

/// The height of a line, and of a node in it. All lengths are in pixels.
const LINE: f64 = 26.0;
const NODE: f64 = 18.0;
const GAP: f64 = 8.0;
/// The least width of a client with its request, and the width of the count.
const CLIENT: f64 = 220.0;
const COUNT: f64 = 200.0;

impl Scene {
    /// The footer of a picture of this size, and its height.
    pub fn footer(
        services: &[NodeId],
        clients: &Clients,
        size: Point,
        setting: &Setting,
        glance: &Glance,
    ) -> (Scene, f64) {
        let mut scene = Scene { seats: vec![None; setting.names.len()], ..Scene::default() };
        let (count, listed) = (clients.count(), clients.listed.len());
        let is_beside = count.is_some() && listed > 0 && COUNT + CLIENT * listed as f64 <= size.x;
        // On a phone every client takes a line, and the servers need the rest.
        let count = count.filter(|_| listed < 2 || size.x >= 2.0 * CLIENT);
        let left = if is_beside { COUNT } else { GAP };
        let across = (((size.x - left) / CLIENT) as usize).min(listed).max(listed.div_ceil(2)).max(1);
        let lines = services.len() + listed.div_ceil(across) + usize::from(count.is_some() && !is_beside);
        let y = |line: usize| size.y - LINE * ((lines - line) as f64 - 0.5);
        for (line, node) in services.iter().enumerate() {
            let at = scene.seat_in_line(*node, point(GAP, y(line)), setting);
            scene.shapes.push(Shape::phrase(setting.summary(*node, size.x - at.x - GAP), at, Align::Start));
        }
        let width = (size.x - left) / across as f64;
        for (nth, (node, request)) in clients.listed.iter().enumerate() {
            let start = point(left + width * (nth % across) as f64, y(services.len() + nth / across));
            let at = scene.seat_in_line(*node, start, setting);
            let Some(request) = request else { continue };
            let [asked, answer] = client_rows(Some(request), glance.now.cursor().time, glance.asked);
            let room = start.x + width - at.x - GAP;
            let asked = [Item::Note(asked.label)].into_iter().chain(asked.items).chain([Item::note(words("→", "→"))]);
            let needed = setting.phrase(&answer.items, room / 2.0).width + GAP;
            let mut phrase = setting.phrase(&[Item::group(asked)], room - needed);
            phrase.append(setting.phrase(&answer.items, room - phrase.width - GAP));
            scene.shapes.push(Shape::phrase(phrase, at, Align::Start));
        }
        if let Some(count) = count {
            let symbol = Rect { middle: point(GAP + NODE / 2.0, y(lines - 1)), size: point(NODE, NODE) };
            let (text, at) = (setting.lang.pick(count), symbol.at(1.2, 0.5));
            scene.shapes.push(Shape::Person { at: symbol.middle });
            scene.shapes.push(Shape::text(text, at, Align::Start, Font::Small, Colour::Muted));
            scene.inlets.extend(clients.counted.iter().map(|node| (*node, symbol)));
        }
        (scene, LINE * lines as f64)
    }

    /// Seats a node from `at` on, and returns where its text begins. That text says what a tag would say.
    fn seat_in_line(&mut self, node: NodeId, at: Point, setting: &Setting) -> Point {
        let size = point(Font::Name.width(setting.name(node)) + 18.0, NODE);
        self.seat(node, Rect { middle: at.plus(point(size.x / 2.0, 0.0)), size });
        self.tags.push((node, None));
        at.plus(point(size.x + GAP, 0.0))
    }
}
