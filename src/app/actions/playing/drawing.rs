//! Edits the drawn diagram, picks its events and moves its cut. Each stroke replaces the run, and can be undone.

use super::{edit, pointer, run};
use crate::app::handle::App;
use crate::app::stage::Board;
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::shell::ui::Ui;
use netsplit_analysis::drawing::{Drawing, DrawingEdit, DrawingError};
use netsplit_draw::CutLine;
use netsplit_run::drawing::Position;
use netsplit_run::{Refusal, Selection};
use netsplit_sim::{EventId, Time};

/// Makes a stroke, and returns the position of the event that it has placed, if any.
pub(crate) fn apply(app: &App, stroke: &DrawingEdit) -> Result<Option<Position>, DrawingError> {
    let Some(drawing) = Drawing::of(app.state().run.session().scenario()) else { return Ok(None) };
    let (scenario, placed) = drawing.edited(stroke)?;
    if *stroke == DrawingEdit::Exercise(true) {
        // The link says which panels are open, and a student needs only the figure.
        app.change_ui(Ui::show_figure_only);
    }
    if scenario != *app.state().run.session().scenario() {
        edit::begin_anew(app, CurrentRun::start(scenario).map_err(Refusal::from)?, false, None);
    }
    Ok(placed)
}

/// Picks an event for a comparison, or ends the comparison.
pub(crate) fn pick(app: &App, event: Option<EventId>) {
    match event {
        Some(event) => pointer::keep_picture_still(app, Board::SpaceTime, || run::pick_event(app, event)),
        None => run::unpick_events(app),
    }
}

/// Switches the cut on or off. It begins straight: after the picked event, or in the middle of the drawing.
pub(crate) fn turn_cut(app: &App) {
    app.change(|state| {
        let run = &mut state.run;
        let time = match run.selection {
            Some(Selection::Event(_)) => run.cursor().time,
            _ => Time(run.session().scenario().timeline.iter().map(|it| it.when.at.0).max().unwrap_or(0) / 2),
        };
        let straight = CutLine::straight(run.session().names().len(), time);
        run.cut = run.cut.is_none().then_some(straight);
    });
    run::unpick_events(app);
}

/// Lets the cut pass right after each of these positions.
pub(crate) fn move_cut(app: &App, positions: &[Position]) {
    app.change(|state| {
        if let Some(line) = &mut state.run.cut {
            positions.iter().for_each(|at| line.drag(at.node, at.time()));
        }
    });
}
