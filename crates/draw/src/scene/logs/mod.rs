//! Lays out logs: a row for each node, and a column for each index. From left to right stand the clients, the nodes, their
//! roles, their entries and their data.
//!
//! Where there is room, the nodes form a ring in which each has the height of its row, so messages cross open space.
//! Beside inboxes or people's own code they stand in a column, which leaves more room for entries.

mod entries;
mod legend;
mod nodes;

use super::room::CLIENT;
use super::rows::GUTTER;
use super::sides::{gather, without_rows};
use super::{Colour, SEAT, Scene, Setting, Shape};
use crate::geometry::{Point, Rect, point};
use crate::metrics::Font;
use crate::surface::Align;
use crate::wrong;
use netsplit_analysis::picture::{LogRow, Logs};
use netsplit_sim::card::Value;
use netsplit_sim::{Bilingual, NodeId, Prominence, told};
use netsplit_teaching::lesson::Direction;
use std::ops::Range;

/// A narrower picture has short words, and one narrower than the second has no columns for clients and data. All lengths
/// are in pixels.
const WIDE: (f64, f64) = (520.0, 760.0);
/// The height of a line of text, and of the lines above and below the rows.
const LINE: f64 = 14.0;
const HEAD: f64 = 18.0;
/// The least height of a row in a ring, and the greatest.
const RING_ROW: (f64, f64) = (34.0, 110.0);
const GAP: f64 = 6.0;
/// The room above the rows of a partition's side, for its caption.
const SIDE_CAPTION: f64 = 29.0;

/// The logs, and what else their picture shows.
pub(crate) struct LogsView<'a> {
    pub logs: &'a Logs,
    pub direction: &'a Direction,
}

/// The commands that no log has committed. Only a built-in protocol's messages say that themselves.
fn uncommitted(logs: &Logs) -> Vec<Value> {
    let cells = || logs.rows.iter().flat_map(|row| &row.entries);
    let is_committed = |command: &Bilingual| cells().any(|it| it.is_committed && it.command == *command);
    cells().filter(|it| !it.is_committed && !is_committed(&it.command)).map(|it| Value::new(&it.command.en)).collect()
}

impl Scene {
    /// Lays out logs in a picture of this size.
    pub fn of_logs(view: &LogsView, size: Point, setting: &Setting) -> Scene {
        let mut scene = Scene { seats: vec![None; setting.names.len()], ..Scene::default() };
        let (logs, is_built_in) = (view.logs, view.logs.caption.is_some());
        if !is_built_in {
            scene.pending = uncommitted(logs);
        }
        let mut room = Rect::from_corner(Point::default(), size).grown(if is_built_in { -8.0 } else { -3.0 });
        if let (Some(caption), Some(font)) = (&logs.caption, setting.caption)
            && size.y >= 280.0
        {
            // These captions are long, so they get two lines sooner than others do.
            let width = if room.size.x < WIDE.1 { room.size.x.min(WIDE.0) } else { room.size.x };
            let rest = scene.caption(
                setting.lang.either(caption),
                font,
                Rect { size: point(width, room.size.y), ..room }.below(4.0),
            );
            room = room.below(room.size.y - rest.size.y);
        }
        let mut rows: Vec<&LogRow> = logs.rows.iter().filter(|row| setting.shows(row.node)).collect();
        gather(&mut rows, |row| row.node, setting);
        let mut clients = setting.shown(|node| logs.rows.iter().all(|row| row.node != node));
        let lacks_room = room.size.x < WIDE.0 || 0.65 * CLIENT.y * clients.len() as f64 > room.size.y - 2.0 * HEAD;
        let servers: Vec<NodeId> = rows.iter().map(|row| row.node).collect();
        let is_beside = is_built_in && !lacks_room && !setting.has_inboxes;
        let around =
            if is_beside { without_rows(&mut clients, &servers, setting) } else { std::mem::take(&mut clients) };
        room = scene.seat_around(&around, &servers, room, setting);
        let mut table = Table::new(view, &rows, !clients.is_empty(), room, setting, scene);
        table.choose_window();
        for (nth, row) in rows.iter().enumerate() {
            table.seat(row, nth);
            table.band(row, table.y(nth));
        }
        let column = Rect::from_corner(table.body.corner(), point(CLIENT.x - 2.0, table.body.size.y));
        table.scene.seat_clients(&clients, &servers, column, setting);
        table.scene.claim_rows(&servers, table.body);
        for (nth, row) in rows.iter().enumerate() {
            table.signs(row);
            table.heading(row, table.y(nth));
            table.log(row, table.y(nth));
        }
        table.heads();
        table.commit_line();
        table.cuts();
        table.legend();
        for row in &rows {
            table.arrows(row);
        }
        table.scene
    }
}

struct Table<'a> {
    view: &'a LogsView<'a>,
    rows: &'a [&'a LogRow],
    setting: &'a Setting<'a>,
    scene: Scene,
    /// The box of all rows.
    body: Rect,
    is_wide: bool,
    is_ring: bool,
    /// Where the columns begin.
    nodes: f64,
    role: f64,
    entries: f64,
    data: Option<f64>,
    /// Where the entries end.
    end: f64,
    /// The room for one entry.
    cell: Point,
    /// The indexes that have a column.
    window: Range<u64>,
    /// Whether the columns are too narrow for commands.
    has_only_terms: bool,
}

impl<'a> Table<'a> {
    fn new(
        view: &'a LogsView<'a>,
        rows: &'a [&'a LogRow],
        has_clients: bool,
        room: Rect,
        setting: &'a Setting<'a>,
        mut scene: Scene,
    ) -> Table<'a> {
        let (is_wide, is_built_in, count) = (room.size.x >= WIDE.0, view.logs.caption.is_some(), rows.len() as f64);
        let either = |wide: f64, narrow: f64| if is_wide { wide } else { narrow };
        let widest = |width: &dyn Fn(&LogRow) -> f64| rows.iter().map(|row| width(row)).fold(0.0, f64::max);
        let height =
            ((room.size.y - 2.0 * HEAD) / count.max(1.0)).clamp(GAP, if is_built_in { RING_ROW.1 } else { 52.0 });
        let is_ring = is_built_in && height >= RING_ROW.0;
        let has_entries = view.logs.has_slots || view.direction.shows_row(&told!("log", "日志"));
        let clients = if has_clients { CLIENT.x.max(0.12 * room.size.x) } else { 0.0 };
        let heading = match is_built_in {
            true if is_wide || !has_entries => 154.0,
            true => 96.0,
            false if rows.iter().any(|row| row.term.is_some()) => either(120.0, 96.0),
            false => 76.0,
        };
        scene.gutter = match is_ring {
            _ if setting.has_inboxes => GUTTER,
            true => 0.0,
            false => either(56.0, 17.0),
        };
        // A lesson cannot borrow empty columns for its labelled arrows, so its ring is wider throughout.
        let share = if setting.is_of_lesson && is_wide { 0.43 } else { 0.32 };
        let seats = match is_ring {
            true if setting.has_inboxes => GUTTER + SEAT + 3.0 * GAP,
            true if has_entries => ((room.size.x - clients - 140.0) * share).clamp(78.0, 300.0),
            true => (room.size.x - clients - heading - GAP).min(400.0),
            false => scene.gutter + widest(&|row| Font::Name.width(setting.name(row.node))).min(80.0) + 28.0,
        };
        (scene.has_pills, scene.has_short_pills) = (is_ring && seats >= 150.0, true);
        let width = if has_entries { room.size.x } else { clients + seats + heading + GAP };
        let body = Rect { middle: room.middle, size: point(width, height * count) };
        let (nodes, right) = (body.corner().x + clients, body.at(1.0, 0.0).x);
        let data = widest(&|row| match row.data.as_ref().filter(|data| view.direction.shows_row(&data.label)) {
            Some(data) if has_entries && room.size.x >= WIDE.1 => {
                if data.items.len() > 1 {
                    96.0
                } else {
                    76.0
                }
            }
            _ => 0.0,
        });
        // A marked entry says more than a tag, which then has only the room that is left.
        let tag = |row: &LogRow| setting.tag(row.node).map_or(0.0, |it| wrong::size(it).x.min(wrong::WIDEST) + GAP);
        let tags = if is_wide && !is_ring && view.logs.wrong.is_none() { widest(&tag) } else { 0.0 };
        Table {
            view,
            rows,
            setting,
            scene,
            body,
            is_wide,
            is_ring,
            nodes,
            role: nodes + seats,
            entries: nodes + seats + heading,
            data: (data > 0.0).then_some(right - data),
            end: right - data - tags - 3.0,
            cell: point(0.0, height),
            window: 1..1,
            has_only_terms: false,
        }
    }

    /// The side whose caption needs room. A lesson keeps that room before and after its partition, so that no seat moves.
    fn side(&self, row: &LogRow) -> Option<usize> {
        if self.setting.is_of_lesson && !self.setting.planned.is_empty() {
            return Some(self.setting.side(row.node));
        }
        self.setting.partition.side(row.node)
    }

    /// The middle of a row. The rows of a side move closer together, so that its caption fits above them.
    fn y(&self, nth: usize) -> f64 {
        let even = self.body.corner().y + self.cell.y * (nth as f64 + 0.5);
        let side = self.side(self.rows[nth]);
        if !self.is_ring || self.setting.has_inboxes || side.is_none() {
            return even;
        }
        let is_on_side = |row: &&&LogRow| self.side(row) == side;
        let count = self.rows.iter().filter(is_on_side).count() as f64;
        let below = self.rows[nth + 1..].iter().filter(is_on_side).count() as f64;
        let spare = (self.cell.y - self.band_height() - GAP).max(0.0);
        let lacking = (SIDE_CAPTION - spare / 2.0).max(0.0);
        if count == 1.0 {
            return even + lacking.min(spare / 2.0);
        }
        // The last row stays, because a break may run below it.
        even + below * spare.min(lacking / (count - 1.0))
    }

    /// The border between a row and the one before.
    fn top(&self, nth: usize) -> f64 {
        match nth {
            0 => self.y(0) - self.cell.y / 2.0,
            _ if nth == self.rows.len() => self.body.at(0.0, 1.0).y,
            _ => self.y(nth - 1).midpoint(self.y(nth)),
        }
    }

    /// Whether a note has said which acts matter. The picture then adds none of its own.
    fn has_subject(&self) -> bool {
        self.setting.subject.is_some_and(|subject| subject.is_complete)
    }

    /// The height of a row without the gap to the next.
    fn band_height(&self) -> f64 {
        (self.cell.y * if self.is_ring { 0.88 } else { 0.96 }).min(58.0)
    }

    fn add(&mut self, shape: Shape) {
        self.scene.shapes.push(shape);
    }

    /// Writes as much of a text as fits into `width`, unless the rows are too low for that.
    fn write(&mut self, text: &str, (at, align): (Point, Align), width: f64, font: Font, colour: Colour) {
        if self.cell.y >= LINE {
            self.add(Shape::text(font.shortened(text, width), at, align, font, colour));
        }
    }

    fn band(&mut self, row: &LogRow, y: f64) {
        let Some(seat) = self.scene.rect(row.node).filter(|_| self.is_ring) else { return };
        let half = self.band_height() / 2.0;
        let right = self.data.unwrap_or(self.body.at(1.0, 0.0).x);
        let rect = Rect::between(point((seat.middle.x - half).max(self.nodes), y - half), point(right, y + half));
        let fill = if row.prominence == Prominence::Leading { Colour::PaleTone(2) } else { Colour::Well };
        self.scene.band(rect, row.fault.is_none().then_some(fill));
    }

    /// The cut links in words, below the rows.
    fn cuts(&mut self) {
        let Some(cuts) = self.setting.partition.cuts_text(self.setting.names) else { return };
        let (at, all) = (self.body.at(0.0, 1.0).plus(point(0.0, HEAD / 2.0 + 1.0)), self.setting.lang.pick(cuts));
        let beside = self.scene.labels().filter(|it| (it.middle.y - at.y).abs() < LINE).map(|it| it.corner().x - GAP);
        let width = beside.fold(self.body.at(1.0, 0.0).x, f64::min) - at.x;
        let text =
            if Font::Small.width(&all) <= width { &all } else { all.split([':', '：']).next().unwrap_or_default() };
        self.write(text, (at, Align::Start), width, Font::Small, Colour::Danger);
    }
}
