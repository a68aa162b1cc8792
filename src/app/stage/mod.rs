//! Owns the canvases. It paints them once per frame, independently of the panels, and handles the pointer on them.

mod anchored;
mod compared_diagram;
pub(crate) mod figures;
pub(crate) mod movie;
mod pointing;
pub(crate) mod printed;
mod run_picture;
pub(crate) mod strip;
pub(crate) mod theory_views;
mod thumbnails;

use super::browser;
use super::state::State;
use super::state::lessons::theory::Theory;
use super::state::shell::ui::Dialog;
use crate::canvas::{self, OnCanvas};
pub(crate) use anchored::{INBOXES, REASONS};
use compared_diagram::ComparedDiagram;
use netsplit_analysis::compare::Side;
use netsplit_draw::{
    ClusterView, Glance, Kind, Language, Lit, MeasuresView, Now, OperationsView, Palette, Showing, SpaceTimeView,
    Surface, Thing, TimelineView,
};
use netsplit_parts::later;
use netsplit_run::link::Middle;
use netsplit_run::{Cursor, Selection, Session, View};
use netsplit_sim::{NodeId, Time};
use netsplit_teaching::lesson::Lesson;
pub(crate) use pointing::Gesture;
use pointing::Grip;
use std::rc::Rc;
use theory_views::{FrameContext, TheoryViews};
use wasm_bindgen::JsCast;
use web_sys::HtmlCanvasElement;

/// On a screen of this width, what is written in a drawing can be read from the last row, in pixels.
const READABLE: f64 = 850.0;
/// Enlarging leaves the cluster this height, in its own pixels, so that it still has room for cards.
const LOWEST_CLUSTER: f64 = 400.0;
/// The same for its width, which inboxes and reasons take from.
const NARROWEST_CLUSTER: f64 = 540.0;
/// From this height on, the diagram of a lesson is drawn as a large picture, in pixels.
const LARGE_DIAGRAM: i32 = 320;

/// A drawing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Board {
    Cluster,
    SpaceTime,
    /// The space-time of the compared branch.
    Compared,
    Operations,
    Timeline,
    Measures,
}

impl Board {
    const ALL: [Board; 6] =
        [Board::Cluster, Board::SpaceTime, Board::Compared, Board::Operations, Board::Timeline, Board::Measures];

    /// Its canvas in the page.
    pub fn id(self) -> &'static str {
        match self {
            Board::Cluster => "cluster",
            Board::SpaceTime => "space-time",
            Board::Compared => "beside",
            Board::Operations => "operations",
            Board::Timeline => "timeline",
            Board::Measures => "measures",
        }
    }
}

/// One notch of the wheel zooms by this much.
const NOTCH: f64 = 1.2;

/// All drawings.
#[derive(Default)]
pub(crate) struct Stage {
    cluster: ClusterView,
    spacetime: SpaceTimeView,
    compared_diagram: ComparedDiagram,
    operations: OperationsView,
    timeline: TimelineView,
    measures: MeasuresView,
    /// The drawings of a page of theory.
    pub theory_views: TheoryViews,
    /// By board.
    surfaces: [Option<Surface>; 6],
    palette: Option<Palette>,
    now: Now,
    hover: Option<(Board, Thing)>,
    grips: Vec<Grip>,
    /// A line drawn round nodes to gather them.
    lasso: Vec<(f64, f64)>,
    /// A link being drawn from a node to the pointer.
    wire: Option<(NodeId, (f64, f64))>,
    /// How many times larger than usual everything is drawn, if it is.
    enlarged: Option<f64>,
    /// The same for the space-time diagram alone.
    diagram_enlarged: Option<f64>,
    inbox_lines: Option<usize>,
    stale: bool,
    fresh: bool,
    /// All of the run is to be shown.
    whole: bool,
    /// The lesson that the cluster is laid out for.
    lesson: Option<Rc<Lesson>>,
    /// Somebody asked for less motion.
    calm: bool,
}

impl Stage {
    /// Something has changed: paint again.
    pub fn stale(&mut self) {
        self.stale = true;
    }
    /// The colours have changed.
    pub fn recolour(&mut self) {
        self.palette = None;
        self.stale = true;
        thumbnails::forget();
    }
    /// Resets the state for another run.
    pub fn forget(&mut self) {
        self.cluster.forget();
        self.forget_time();
    }
    /// The same run comes to something else from here on.
    pub fn another_future(&mut self) {
        self.spacetime.forget_standings();
        self.cluster.another_future();
        self.look_anew();
    }
    /// Forgets all that is drawn along the time of a run.
    fn forget_time(&mut self) {
        self.spacetime.forget();
        self.operations.forget();
        self.timeline.forget();
        self.measures.forget();
        self.look_anew();
    }
    fn look_anew(&mut self) {
        self.now.forget();
        self.hover = None;
        self.fresh = true;
        self.stale = true;
    }
    /// A changed run is open: for each of its nodes, which one it was.
    pub fn renumber(&mut self, before: &[Option<NodeId>]) {
        self.cluster.renumber(before);
        self.forget_time();
    }
    /// Has nodes stay where they are.
    pub fn pin_nodes(&mut self) {
        self.cluster.pin();
    }
    /// What links say of the drawings.
    pub fn view(&self) -> View {
        View { places: self.cluster.places(), ..View::default() }
    }
    /// Puts nodes where people had dragged them to.
    pub fn set_places(&mut self, places: &[(NodeId, u16, u16)]) {
        self.cluster.set_places(places);
    }
    /// What is being drawn round nodes.
    pub fn is_lassoing(&self) -> bool {
        !self.lasso.is_empty()
    }
    /// How many times larger than usual everything is drawn.
    pub fn larger(&self) -> f64 {
        self.enlarged.unwrap_or(1.0)
    }
    /// The same for one drawing.
    fn larger_on(&self, board: Board) -> f64 {
        let own = self.diagram_enlarged.filter(|_| board == Board::SpaceTime);
        self.larger().max(own.unwrap_or(1.0))
    }
    /// Tells the diagram whether it is the large picture, and enlarges it if it has room.
    fn size_diagram(&mut self, surface: &Surface, state: &State) {
        let (width, height) = (surface.canvas().client_width(), surface.canvas().client_height());
        // On a telephone, the diagram of a lesson takes the cluster's place.
        let is_large = state.middle() == Middle::SpaceTime || (state.lesson.is_some() && height >= LARGE_DIAGRAM);
        self.spacetime.set_large(is_large && !state.is_comparing(), state.run.session());
        self.diagram_enlarged = Some(self.spacetime.enlargement(width.into(), height.into()));
    }
    /// Where a node is on the page: its left edge, its right edge, and the height of its middle.
    pub fn place_of(&self, node: NodeId) -> Option<(f64, f64, f64)> {
        let canvas = self.surfaces[Board::Cluster as usize].as_ref()?.canvas().get_bounding_client_rect();
        let ((x, y), radius) = (self.cluster.position(node), self.cluster.radius());
        let [(left, y), (right, _)] = [x - radius, x + radius].map(|x| self.cluster.on_canvas(x, y));
        let larger = self.larger();
        Some((canvas.left() + left * larger, canvas.left() + right * larger, canvas.top() + y * larger))
    }
    /// Shows all of the run in the diagram.
    pub fn show_all(&mut self, session: &dyn Session) {
        self.spacetime.zoom_out(session);
        self.operations.zoom_out(session);
        self.stale = true;
    }
    /// Shows all of the run as soon as there is a place to show it.
    pub fn show_whole(&mut self) {
        self.whole = true;
        self.stale = true;
    }
    /// The events between the edges of the space-time diagram.
    pub fn events_in_view(&self, state: &State) -> std::ops::Range<u32> {
        let trace = state.run.session().trace();
        let (first, last) = self.spacetime.visible();
        trace.first_after(Time(first.0.saturating_sub(1)))..trace.first_after(last)
    }
    /// Shows the diagram in more detail, or in less.
    pub fn zoom(&mut self, closer: bool) {
        let width = |board: Board| self.surfaces[board as usize].as_ref().map(|surface| surface.width());
        let middle = width(Board::SpaceTime).or(width(Board::Operations)).unwrap_or(0.0) / 2.0;
        let factor = if closer { NOTCH * NOTCH } else { 1.0 / (NOTCH * NOTCH) };
        self.spacetime.zoom(factor, middle);
        self.operations.zoom(factor, middle);
        self.stale = true;
    }
    /// Brings what is further on into the diagram, or what is further back.
    pub fn pan(&mut self, on: bool) {
        let by = self.surfaces[Board::SpaceTime as usize].as_ref().map_or(300.0, |surface| surface.width() / 3.0);
        self.spacetime.pan_along(if on { -by } else { by });
        self.operations.pan(if on { -by } else { by }, 0.0);
        self.stale = true;
    }
    /// The types of the messages in the diagram.
    pub fn kinds(&self) -> &[Kind] {
        self.spacetime.kinds()
    }
    /// Shows the stretch of time in which some operations took place.
    pub fn show_operations(&mut self, from: Time, to: Time) {
        self.operations.show(from, to);
        self.stale = true;
    }
    /// Brings what stands out into view.
    pub fn bring(&mut self, lit: &Lit, session: &dyn Session) {
        self.spacetime.bring(lit, session);
        self.stale = true;
    }
    /// Goes back from an overview to the moment shown.
    pub fn show_now(&mut self, state: &State) {
        self.spacetime.reset_step_width();
        self.follow(state);
    }
    /// Keeps the moment shown in view.
    pub fn follow(&mut self, state: &State) {
        match state.run.selection {
            Some(Selection::Event(event)) => {
                self.spacetime.center_on(event, state.run.session());
                self.operations.center_on(event, state.run.session());
            }
            _ => {
                self.spacetime.follow();
                self.operations.follow();
            }
        }
        self.stale = true;
    }

    // --- painting ---

    /// Paints what has changed or still moves.
    pub fn frame(&mut self, state: &State, wall_ms: f64) {
        let palette = self.palette.take().unwrap_or_else(canvas::palette);
        let session = state.run.session();
        if self.now.direct(state.run.direction(), session, state.ui.language) {
            self.spacetime.redirect(state.run.names());
            self.fresh = true;
        }
        self.now.look(session);
        self.now.wrong = state.wrong_nodes();
        self.now.caption = state.failure_caption();
        self.now.is_told = state.shows_notes() || state.lesson.is_some() || state.is_posed();
        self.fresh |= self.cluster.set_inboxes(self.inbox_place());
        self.now.step = state.drawn_step();
        let before = std::mem::replace(&mut self.lesson, state.lesson.as_ref().map(|open| open.lesson().clone()));
        let is_same = before.as_ref().map(Rc::as_ptr) == self.lesson.as_ref().map(Rc::as_ptr);
        let lesson = state.lesson.as_ref().map(|open| &**open.lesson());
        self.fresh |= self.cluster.follow_lesson(lesson, is_same, state.ui.language);
        self.cluster.follow_notes(state.run.notes(), session, state.ui.language);
        self.cluster.pick(state.lesson.as_ref().map(|lesson| lesson.quorums(&state.run)).unwrap_or_default());
        (self.timeline.until, self.measures.until) = (Some(state.timeline_end()), Some(state.timeline_end()));
        self.timeline.mark(&state.timeline_marks());
        self.enlarged = state.ui.presenting.then(enlargement);
        self.calm = browser::wants_calm();
        let stale = std::mem::take(&mut self.stale);
        let fresh = std::mem::take(&mut self.fresh) | self.cluster.show(state.picture());
        for board in Board::ALL {
            let Some((mut surface, new)) = self.surface(board) else { continue };
            if board == Board::SpaceTime {
                self.size_diagram(&surface, state);
            }
            surface.enlarge(self.larger_on(board));
            let resized = surface.fit() || new || fresh;
            if !surface.is_empty() {
                if resized {
                    // A diagram shows the times that it is given at any size.
                    self.whole |= state.run.direction().times().is_some();
                    self.lay_out(board, &surface, session);
                }
                match board {
                    Board::Compared => self.paint_compared(&surface, &palette, state, wall_ms, stale || resized),
                    _ => self.paint(board, &surface, &palette, state, wall_ms, stale || resized),
                }
            }
            self.surfaces[board as usize] = Some(surface);
        }
        self.place_inboxes();
        self.place_reasons();
        if state.ui.dialog == Some(Dialog::Gallery) {
            let (palette, language) = (&palette, state.ui.language);
            later!(|palette: &Palette, language: Language| { thumbnails::frame(palette, language) });
        }
        self.palette = Some(palette);
        if std::mem::take(&mut self.whole) {
            self.show_all(session);
            if let Some(times) = state.run.direction().times() {
                self.spacetime.hold_times(times);
            }
        }
    }

    /// Paints the large picture once more, as it is shown, on the surface that `create` makes for its size.
    pub fn copy_picture(
        &mut self,
        state: &State,
        palette: &Palette,
        create: impl FnOnce((f64, f64)) -> Option<Surface>,
    ) -> Option<Surface> {
        // On a phone, a lesson's diagram takes the cluster's place.
        let shown = |board: Board| Some((board, self.surfaces[board as usize].as_ref().filter(|it| !it.is_empty())?));
        let (board, shown) = shown(Board::Cluster).or_else(|| shown(Board::SpaceTime))?;
        let copy = create((shown.width(), shown.height()))?;
        self.paint(board, &copy, palette, state, browser::now(), true);
        Some(copy)
    }

    /// Paints what has changed or still moves on a page of theory.
    pub fn frame_tables(&mut self, theory: &Theory, language: Language, wall_ms: f64) {
        let palette = self.palette.take().unwrap_or_else(canvas::palette);
        self.calm = browser::wants_calm();
        let stale = std::mem::take(&mut self.stale);
        self.theory_views.frame(theory, &FrameContext { palette: &palette, language, wall_ms, calm: self.calm, stale });
        self.palette = Some(palette);
    }

    /// The surface of a canvas, if it is in the page, and whether the canvas is new.
    fn surface(&mut self, board: Board) -> Option<(Surface, bool)> {
        let known = self.surfaces[board as usize].take().filter(|surface| surface.canvas().is_connected());
        if let Some(surface) = known {
            return Some((surface, false));
        }
        let canvas: HtmlCanvasElement = browser::element(board.id())?.dyn_into().ok()?;
        Some((canvas::surface(canvas)?, true))
    }

    fn lay_out(&mut self, board: Board, surface: &Surface, session: &dyn Session) {
        let (width, height) = (surface.width(), surface.height());
        match board {
            Board::Cluster => self.cluster.layout(width, height, session),
            Board::SpaceTime => self.spacetime.layout(width, height, session),
            Board::Compared => self.compared_diagram.view.layout(width, height, session),
            Board::Operations => self.operations.layout(width, height, session),
            Board::Timeline => self.timeline.layout(width, height, session),
            Board::Measures => self.measures.layout(width, height, session),
        }
    }

    fn paint(&mut self, board: Board, surface: &Surface, palette: &Palette, state: &State, wall_ms: f64, stale: bool) {
        let run = &state.run;
        let pace = run.pace().map_or(1e9, |span| span.0 as f64 / 1000.0);
        let glance = Glance {
            session: run.session(),
            now: &self.now,
            asked: match state.posed() {
                Some((practice, _)) if !run.moving() && run.cursor() == practice.note.at => &practice.history,
                _ if board == Board::Cluster => state.consistency.as_promised(),
                _ => state.consistency.asked(),
            },
            selection: run.selection,
            pinned: run.pinned,
            lit: (state.why_state.why().map(|why| &why.lit).or(state.finder.lit())).filter(|_| !run.moving()),
            cut: run.cut.as_ref(),
            contrast: state.compared.as_ref().map(|compared| compared.contrast(run, Side::Here, self.pointed())),
            hover: self.hover.filter(|(over, _)| *over == board).map(|(_, thing)| thing),
            marked: state.marked_nodes(),
            group: &run.gathered,
            editing: run.editing,
            wall_ms,
            pace: if run.moving() { pace } else { 0.0 },
            calm: self.calm,
            lang: state.ui.language,
        };
        let moving = match board {
            Board::Cluster => self.cluster.frame(&glance),
            Board::SpaceTime => {
                // Two runs are laid beside each other along the time that passed, with every node.
                let plain = state.compared.is_some().then(Showing::default);
                let showing = plain.unwrap_or_else(|| {
                    let mut showing = run.showing.directed(run.direction(), self.spacetime.kinds());
                    showing.hide(self.spacetime.unused_services(&glance));
                    showing
                });
                self.spacetime.show(&showing, glance.session);
                let is_moving = self.spacetime.frame(&glance);
                // The time line shows its range.
                self.stale |= is_moving;
                is_moving
            }
            Board::Operations => self.operations.frame(&glance),
            Board::Timeline => {
                let shown = self.surfaces[Board::SpaceTime as usize].as_ref().filter(|surface| !surface.is_empty());
                self.timeline.show_window(shown.map(|_| self.spacetime.visible()));
                self.timeline.frame(&glance)
            }
            Board::Measures => self.measures.frame(&glance),
            Board::Compared => false, // another run
        };
        if !(moving || stale) {
            return;
        }
        match board {
            Board::Cluster => {
                self.cluster.paint(surface, palette, &glance);
                self.paint_lasso(surface, palette);
                self.paint_wire(surface, palette);
            }
            Board::SpaceTime => self.spacetime.paint(surface, palette, &glance),
            Board::Operations => self.operations.paint(surface, palette, &glance),
            Board::Timeline => self.timeline.paint(surface, palette, &glance),
            Board::Measures => self.measures.paint(surface, palette, &glance),
            Board::Compared => {}
        }
    }

    fn paint_lasso(&self, surface: &Surface, palette: &Palette) {
        let Some((first, rest)) = self.lasso.split_first() else { return };
        surface.begin_path();
        surface.move_to(first.0, first.1);
        rest.iter().for_each(|point| surface.line_to(point.0, point.1));
        surface.dashes(&[4.0, 4.0]);
        surface.stroke(&palette.accent, 1.5);
        surface.dashes(&[]);
    }

    /// A link on its way from a node to the pointer, or to the node under it.
    fn paint_wire(&self, surface: &Surface, palette: &Palette) {
        let Some((from, pointer)) = self.wire else { return };
        let start = self.cluster.position(from);
        let over = self.wire_end(from, pointer);
        let end = over.map_or(pointer, |node| self.cluster.position(node));
        surface.begin_path();
        surface.add_line(start.0, start.1, end.0, end.1);
        if over.is_none() {
            surface.dashes(&[4.0, 4.0]);
        }
        surface.stroke(&palette.accent, 2.0);
        surface.dashes(&[]);
        for node in std::iter::once(from).chain(over) {
            self.cluster.outline(surface, node, 4.0);
            surface.stroke(&palette.accent, 2.0);
        }
    }
    /// The node that a link would end at.
    fn wire_end(&self, from: NodeId, pointer: (f64, f64)) -> Option<NodeId> {
        match self.cluster.hit(pointer.0, pointer.1) {
            Some(Thing::Node(node)) if node != from => Some(node),
            _ => None,
        }
    }

    // --- pointing ---

    /// What of a drawing is at a place of its canvas, in the drawing's own pixels.
    pub fn under(&self, board: Board, at: (f64, f64)) -> (f64, f64) {
        let at = (at.0 / self.larger_on(board), at.1 / self.larger_on(board));
        if board == Board::Cluster { self.cluster.under(at.0, at.1) } else { at }
    }

    /// What lies at a place of a drawing.
    pub fn hit(&self, board: Board, at: (f64, f64)) -> Option<Thing> {
        match board {
            Board::Cluster => self.cluster.hit(at.0, at.1),
            Board::SpaceTime => self.spacetime.hit(at.0, at.1),
            Board::Compared => self.compared_diagram.view.hit(at.0, at.1),
            Board::Operations => self.operations.hit(at.0, at.1),
            Board::Timeline => self.timeline.hit(at.0, at.1),
            Board::Measures => self.measures.hit(at.0, at.1),
        }
    }

    /// The milestone whose label is at a place of the time line.
    pub fn milestone_at(&self, at: (f64, f64)) -> Option<Cursor> {
        self.timeline.milestone_at(at.0, at.1)
    }

    /// The time at a place along a drawing.
    pub fn time_at(&self, board: Board, x: f64) -> Option<Time> {
        match board {
            Board::Cluster => None,
            Board::SpaceTime | Board::Compared => Some(self.spacetime.time_at(x)),
            Board::Operations => Some(self.operations.time_at(x)),
            Board::Timeline => Some(self.timeline.time_at(x)),
            Board::Measures => Some(self.measures.time_at(x)),
        }
    }

    fn hover_at(&mut self, board: Board, at: (f64, f64)) {
        let hover = self.hit(board, at).map(|thing| (board, thing));
        if hover == self.hover {
            return;
        }
        self.hover = hover;
        self.stale = true;
        let is_label = board == Board::Timeline && self.milestone_at(at).is_some();
        let points = is_label || !matches!(hover, None | Some((_, Thing::Moment(_))));
        if let Some(surface) = &self.surfaces[board as usize] {
            let _ = surface.canvas().class_list().toggle_with_force("pointing", points);
        }
    }

    /// The nodes inside the line drawn round them.
    fn lassoed(&self, nodes: usize) -> Vec<NodeId> {
        let inside = |node: &NodeId| contains(&self.lasso, self.cluster.position(*node));
        (0..nodes).map(|node| NodeId(node as u16)).filter(inside).collect()
    }
}

/// How many times larger than usual everything is drawn for a room.
fn enlargement() -> f64 {
    let large = browser::element(Board::Cluster.id()).or_else(|| browser::element(Board::SpaceTime.id()));
    let size = large.map(|canvas| (canvas.client_width().into(), canvas.client_height().into()));
    let (width, height) = size.unwrap_or((f64::MAX, f64::MAX));
    (browser::width() / READABLE).min(width / NARROWEST_CLUSTER).min(height / LOWEST_CLUSTER).clamp(1.0, 3.0)
}

/// Whether a closed line goes round a point (even-odd rule).
fn contains(line: &[(f64, f64)], (x, y): (f64, f64)) -> bool {
    let ends = line.iter().cycle().skip(1);
    let crossings = line
        .iter()
        .zip(ends)
        .filter(|((x1, y1), (x2, y2))| (*y1 > y) != (*y2 > y) && x < (x2 - x1) * (y - y1) / (y2 - y1) + x1);
    crossings.count() % 2 == 1
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_round_a_point_contains_it() {
        let square = [(0.0, 0.0), (10.0, 0.0), (10.0, 10.0), (0.0, 10.0)];
        assert!(contains(&square, (5.0, 5.0)));
        assert!(!contains(&square, (15.0, 5.0)));
        assert!(!contains(&[], (0.0, 0.0)));
    }
}
