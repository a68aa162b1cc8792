//! The drawings of a theory page: one canvas with a cluster for each run.

use super::browser;
use super::theory::Theory;
use crate::draw::{Asked, ClusterView, Glance, Language, Now, Palette, Surface, Thing};
use netsplit_scenario::Session;
use netsplit_sim::NodeId;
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

#[derive(Default)]
struct TheoryView {
    cluster: ClusterView,
    now: Now,
    surface: Option<Surface>,
    hover: Option<Thing>,
    /// What clients asked is not drawn here.
    asked: Asked,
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
        self.theory_views.resize_with(theory.game.runs().len(), TheoryView::default);
        for (place, (view, run)) in self.theory_views.iter_mut().zip(theory.game.runs()).enumerate() {
            view.frame(place, run, theory, context);
        }
    }

    /// The node at a place of a drawing.
    pub fn node_at(&self, run: usize, at: (f64, f64)) -> Option<NodeId> {
        match self.theory_views.get(run)?.cluster.hit(at.0, at.1) {
            Some(Thing::Node(node)) => Some(node),
            _ => None,
        }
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
    fn frame(&mut self, place: usize, run: &dyn Session, theory: &Theory, context: &FrameContext) {
        let Some((mut surface, new)) = self.surface(place) else { return };
        self.now.look(run);
        let resized = surface.fit() || new;
        if !surface.is_empty() {
            if resized {
                let deeds: Vec<_> = theory.game.page().deeds.iter().map(|deed| (deed.what)()).collect();
                self.cluster.layout(surface.width(), surface.height(), run);
                self.cluster.prepare_for(&deeds);
            }
            self.paint(&surface, run, theory, context, resized);
        }
        self.surface = Some(surface);
    }

    fn paint(&mut self, surface: &Surface, run: &dyn Session, theory: &Theory, context: &FrameContext, resized: bool) {
        let glance = Glance {
            hover: self.hover,
            group: &theory.picked_in(run),
            wall_ms: context.wall_ms,
            pace: if theory.playing() { theory.pace().0 as f64 / 1000.0 } else { 0.0 },
            calm: context.calm,
            lang: context.language,
            ..Glance::bare(run, &self.now, &self.asked)
        };
        if self.cluster.frame(&glance) || context.stale || resized {
            self.cluster.paint(surface, context.palette, &glance);
        }
    }

    /// The surface of the canvas, if it is in the page, and whether the canvas is new.
    fn surface(&mut self, place: usize) -> Option<(Surface, bool)> {
        if let Some(known) = self.surface.take().filter(|surface| surface.canvas().is_connected()) {
            return Some((known, false));
        }
        let canvas: HtmlCanvasElement = browser::element(&canvas_id(place))?.dyn_into().ok()?;
        Some((Surface::new(canvas)?, true))
    }
}
