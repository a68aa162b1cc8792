//! The space-time diagram of the compared branch. It always shows the same time range as that of the current run.

use super::{Board, Stage};
use crate::app::state::State;
use crate::app::state::analysis::comparison::leaf_through;
use netsplit_analysis::compare::Side;
use netsplit_draw::{Asked, Glance, Now, Palette, SpaceTimeView, Surface, Thing};
use netsplit_run::Session;
use netsplit_sim::{EventId, Time};

/// The diagram of the compared branch.
#[derive(Default)]
pub(super) struct ComparedDiagram {
    pub view: SpaceTimeView,
    now: Now,
    /// What clients asked is not drawn here.
    asked: Asked,
    /// The compared branch's `turn` when both runs were last scanned.
    turn: u32,
}

/// How nodes stood is looked up at so many moments, if there is one node; with more nodes at fewer.
const MOMENTS: u32 = 10_000;

impl Stage {
    /// The event that is pointed at, in whichever run.
    pub(super) fn pointed(&self) -> Option<(Side, EventId)> {
        match self.hover? {
            (Board::SpaceTime, Thing::Event(event)) => Some((Side::Here, event)),
            (Board::Compared, Thing::Event(event)) => Some((Side::There, event)),
            _ => None,
        }
    }

    /// Resets the diagram for another compared branch.
    pub fn reset_compared(&mut self) {
        self.compared_diagram.turn = 0;
    }

    /// Looks once through both runs when a comparison begins: along their lanes it is drawn how nodes stood, and what
    /// is drawn must not depend on who was watched.
    pub fn watch(&mut self, state: &mut State) {
        let State { run, compared: Some(compared), ui, .. } = state else { return };
        if compared.turn() == self.compared_diagram.turn {
            return;
        }
        self.compared_diagram.turn = compared.turn();
        let moments = MOMENTS / run.session().names().len().max(1) as u32;
        let (now, asked, lang) = (&mut Now::default(), &Asked::default(), ui.language);
        let mut watch = |view: &mut SpaceTimeView, session: &mut dyn Session| {
            view.forget_standings();
            now.forget();
            leaf_through(session, moments, |session| {
                now.look(session);
                view.watch(&Glance { lang, ..Glance::bare(session, now, asked) });
            });
        };
        let here = run.cursor();
        watch(&mut self.spacetime, run.session_mut());
        run.return_to(here);
        watch(&mut self.compared_diagram.view, compared.session_mut());
        compared.align(run);
        self.compared_diagram.now.forget();
        self.stale = true;
    }

    /// Paints the compared branch.
    pub(super) fn paint_compared(
        &mut self,
        surface: &Surface,
        palette: &Palette,
        state: &State,
        wall_ms: f64,
        stale: bool,
    ) {
        let (run, Some(compared)) = (&state.run, &state.compared) else { return };
        let pointed = self.pointed();
        let ComparedDiagram { view, now, asked, .. } = &mut self.compared_diagram;
        now.look(compared.session());
        let pace = run.pace().map_or(1e9, |span| span.0 as f64 / 1000.0);
        let glance = Glance {
            selection: compared.selection(run),
            contrast: Some(compared.contrast(run, Side::There, pointed)),
            hover: self.hover.filter(|(over, _)| *over == Board::Compared).map(|(_, thing)| thing),
            wall_ms,
            pace: if run.moving() { pace } else { 0.0 },
            calm: self.calm,
            lang: state.ui.language,
            ..Glance::bare(compared.session(), now, asked)
        };
        let moved = view.align(&self.spacetime);
        if view.frame(&glance) || moved || stale {
            view.paint(surface, palette, &glance);
        }
    }

    /// Shows where two runs part, and what comes after it, in as much detail as what was shown before.
    pub fn show_parting(&mut self, at: Time) {
        self.spacetime.show_from(at);
        self.stale = true;
    }
    /// Brings a time into view.
    pub fn reveal(&mut self, at: Time) {
        self.spacetime.reveal(at);
        self.stale = true;
    }
}
