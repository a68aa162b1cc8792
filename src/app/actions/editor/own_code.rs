//! Takes the code of a link, or goes back to one's own.

use super::{code, script};
use crate::app::actions::labs::open_lab::begin_own;
use crate::app::actions::playing::run;
use crate::app::actions::shell::link;
use crate::app::handle::App;
use crate::app::state::shell::ui::Place;
use crate::locale::ErrorMessage;
use netsplit_run::script::with_other_script;

/// Makes the code of a link the person's own. Their earlier code stays among the versions.
pub(crate) fn take(app: &App) {
    app.change(|state| state.editor.take(&mut state.drafts));
    script::open(app);
}

/// Shows the code that the person typed last, or else the first version.
pub(crate) fn go_back(app: &App) {
    let latest = app.state().editor.newer_text().map(str::to_owned);
    match latest {
        Some(text) => code::put_text(app, text),
        None => leave_link(app).unwrap_or_else(|reason| app.show_error(Place::Intervention, reason)),
    }
    script::open(app);
}

/// Opens a run of the person's own code. The browser's Back returns to the link.
fn leave_link(app: &App) -> Result<(), ErrorMessage> {
    let lab = app.state().open_lab.file().cloned();
    if let Some(lab) = lab {
        return begin_own(app, lab);
    }
    let scenario = {
        let state = app.state();
        // The latest text may not compile. The editor finds it by the script that ran meanwhile.
        let latest = state.editor.own_drafts(&state.drafts).into_iter().next().map(|it| it.running.unwrap_or(it.text));
        let Some(base) = state.exercise_runner.original().or(state.editor.base()) else { return Ok(()) };
        let first = state.exercise_runner.first_version().unwrap_or(&state.editor.original);
        with_other_script(base, latest.as_deref().unwrap_or(first))?
    };
    link::save(app);
    Ok(run::start(app, scenario)?)
}
