//! The drawings of a theory page: one canvas for each run.

use super::run_picture::{Frame, RunPicture};
use crate::app::browser;
use crate::app::state::lessons::theory::Theory;
use crate::canvas::{self, OnCanvas};
use netsplit_draw::{Language, Palette, Surface, Thing};
use netsplit_run::Session;
use netsplit_sim::NodeId;
use netsplit_teaching::lesson::Direction;
use netsplit_teaching::theory::{Page, request_times, show_of, wrong_nodes};
use wasm_bindgen::JsCast;
use web_sys::HtmlCanvasElement;

/// All drawings of a page.
#[derive(Default)]
pub(crate) struct TheoryViews {
    theory_views: Vec<TheoryView>,
}

/// What all drawings have in common in a frame.
pub(crate) struct FrameContext<'a> {
    pub palette: &'a Palette,
    pub language: Language,
    pub wall_ms: f64,
    pub calm: bool,
    pub stale: bool,
}

struct TheoryView {
    picture: RunPicture,
    surface: Option<Surface>,
    hover: Option<Thing>,
    /// After how many events, with which hash and in which language the wrong nodes were last looked for.
    judged: Option<(u32, u64, Language)>,
}

/// The canvas of a run.
pub(crate) fn canvas_id(run: usize) -> String {
    format!("run-{run}")
}

impl TheoryViews {
    /// Other runs are to be drawn.
    pub fn forget(&mut self) {
        self.theory_views.clear();
    }

    /// Draws what has changed or still moves.
    pub fn frame(&mut self, theory: &Theory, context: &FrameContext) {
        let new = theory.game.runs().enumerate().skip(self.theory_views.len());
        self.theory_views.extend(new.map(|(place, run)| TheoryView::new(theory.game.page(), place, run)));
        for (place, (view, run)) in self.theory_views.iter_mut().zip(theory.game.runs()).enumerate() {
            view.frame(place, run, theory, context);
        }
    }

    /// The node at a place of a drawing.
    pub fn node_at(&self, run: usize, at: (f64, f64)) -> Option<NodeId> {
        self.theory_views.get(run)?.picture.node_at(at)
    }
    /// The pointer is there.
    pub fn point(&mut self, run: usize, at: Option<(f64, f64)>) {
        let thing = at.and_then(|at| self.node_at(run, at)).map(Thing::Node);
        let Some(view) = self.theory_views.get_mut(run) else { return };
        view.hover = thing;
        if let Some(surface) = &view.surface {
            let _ = surface.canvas().class_list().toggle_with_force("pointing", thing.is_some());
        }
    }
}

impl TheoryView {
    fn new(page: &Page, place: usize, run: &dyn Session) -> TheoryView {
        let show = show_of(page, place, run).unwrap_or_default();
        let mut picture = RunPicture::new(show.picture, Direction::of_show(&show, run));
        picture.times = request_times(run);
        picture.deeds = page.deeds.iter().map(|deed| (deed.what)()).collect();
        TheoryView { picture, surface: None, hover: None, judged: None }
    }

    fn frame(&mut self, place: usize, run: &dyn Session, theory: &Theory, context: &FrameContext) {
        let Some((mut surface, new)) = self.surface(place) else { return };
        let (resized, lang) = (surface.fit() || new, context.language);
        let now = Some((run.cursor().events, run.hash(), lang));
        if std::mem::replace(&mut self.judged, now) != now {
            let wrong = wrong_nodes(theory.game.page(), run).into_iter();
            self.picture.wrong = wrong.map(|(node, word)| (node, lang.of(word).to_owned())).collect();
        }
        if !surface.is_empty() {
            let frame = Frame {
                hover: self.hover,
                group: &theory.picked_in(run),
                wall_ms: context.wall_ms,
                pace: if theory.playing() { theory.pace().0 as f64 / 1000.0 } else { 0.0 },
                calm: context.calm,
                stale: context.stale || resized,
                ..Frame::still(context.palette, lang)
            };
            self.picture.paint(&surface, run, &frame);
        }
        self.surface = Some(surface);
    }

    /// The surface of the canvas, if it is in the page, and whether the canvas is new.
    fn surface(&mut self, place: usize) -> Option<(Surface, bool)> {
        if let Some(known) = self.surface.take().filter(|surface| surface.canvas().is_connected()) {
            return Some((known, false));
        }
        let canvas: HtmlCanvasElement = browser::element(&canvas_id(place))?.dyn_into().ok()?;
        Some((canvas::surface(canvas)?, true))
    }
}
