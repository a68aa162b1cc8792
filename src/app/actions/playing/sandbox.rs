//! Opens a protocol's sandbox, and changes its number of nodes.

use super::{by_hand, edit, run};
use crate::app::actions::editor::script;
use crate::app::handle::App;
use crate::app::state::shell::ui::Place;
use netsplit_run::edit::Change;
use netsplit_run::gallery;
use netsplit_run::sandbox::{sandbox_like, sandbox_name};
use netsplit_text::{Words, words};

const NO_SANDBOX: Words = words("Programs and logs have no sandbox.", "程序和日志没有沙盒。");

/// Opens the sandbox of the current run's protocol. A person's own script comes along.
pub(crate) fn open(app: &App) {
    script::run_pending(app);
    let sandbox = {
        let run = &app.state().run;
        match run.capabilities() {
            can if !can.can_play_by_hand => None,
            can if can.can_edit_source => Some(sandbox_like(run.session().scenario().clone(), run.about())),
            _ => gallery::find(&sandbox_name(run.about().name)),
        }
    };
    let Some(sandbox) = sandbox else { return app.remark(NO_SANDBOX) };
    if let Err(reason) = run::start(app, sandbox) {
        app.show_error(Place::Intervention, reason);
    }
}

/// Begins again with a node more or less.
pub(crate) fn resize(app: &App, change: &Change) {
    go_on_after(app, || edit::change(app, change));
}

/// Replaces the run, and goes on as before: by hand, playing or paused.
pub(super) fn go_on_after(app: &App, replace: impl FnOnce()) {
    let was_by_hand = app.state().run.is_by_hand();
    let was_playing = app.state().run.playing();
    replace();
    if was_by_hand && !app.state().run.is_by_hand() {
        by_hand::switch(app);
    }
    app.change(|state| state.run.set_playing(was_playing));
}
