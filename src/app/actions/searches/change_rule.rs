//! "Change a rule": opens a protocol's script, asks whether the reader's edit keeps it right, and leads from a find back to the editor.

use super::told_find;
use crate::app::actions::editor::{code, script};
use crate::app::actions::playing::{edit, run};
use crate::app::actions::shell::link;
use crate::app::handle::App;
use crate::app::state::State;
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::searches::told_find::{Change, FindSearch};
use crate::app::state::shell::ui::Place;
use netsplit_run::script::with_other_script;
use netsplit_script::Changed;
use netsplit_teaching::changed_rule;
use netsplit_text::{Words, words};

const NO_SCRIPT: Words =
    words("This protocol has no script whose rules you could change.", "这个协议没有可供修改规则的脚本。");

/// Opens the script of the open run's protocol, with the reader's latest draft.
pub(crate) fn open(app: &App) {
    if app.state().run.told_find().is_some() && app.state().editor.rule_change.is_some() {
        return edit_again(app);
    }
    if app.state().editor.rule_change.is_none() || app.state().lesson.is_some() {
        let Some(original) = changed_rule::original(app.state().run.session().scenario()) else {
            return app.remark(NO_SCRIPT);
        };
        link::save(app); // The way back.
        if let Err(reason) = run::start(app, original) {
            return app.show_error(Place::Intervention, reason);
        }
    }
    open_editor(app);
}

/// Opens the editor at the first changed line, or else at the top.
fn open_editor(app: &App) {
    script::open(app);
    let line = app.state().editor.rule_change.as_ref().map(|change| change.edits.first().map_or(1, |edit| edit.line));
    line.into_iter().for_each(|line| code::select_line(app, line));
}

/// The editor's text as a change of its original, if there is something to search.
fn change(State { editor, .. }: &State) -> Option<Change> {
    let original = editor.rule_change.as_ref().filter(|it| matches!(it.changed, Changed::Rules(_)))?.original.clone();
    let changed = with_other_script(&original, &editor.text).ok().filter(|_| editor.refused.is_none())?;
    Some(Change { original, changed })
}

/// Asks whether the changed script is still right.
pub(crate) fn ask(app: &App) {
    let fitted = app.state().editor.fitted_text().map(str::to_owned);
    fitted.into_iter().for_each(|text| code::put_text(app, text));
    script::run_pending(app); // Or it would end the search a moment later.
    app.change(|state| state.editor.rule_change.iter_mut().for_each(|change| change.is_asked = true));
    let Some(Change { original, changed }) = change(&app.state()) else { return };
    told_find::search_change(app, original, changed);
}

/// Searches on after nothing was found. An answer that came with a link has no search to go on with.
pub(crate) fn search_on(app: &App) {
    if app.state().find_search.is_some() {
        return told_find::search_on(app);
    }
    let Some(change) = change(&app.state()) else { return };
    told_find::begin(app, FindSearch::of_change(change, true));
}

/// Puts the original script back. The changed one stays among the versions.
pub(crate) fn take_back(app: &App) {
    let Some(script) = app.state().editor.rule_change.as_ref().map(|it| it.original_script().to_owned()) else {
        return;
    };
    code::put_text(app, script);
    app.change(|state| state.editor.wants_focus = true);
}

/// Leaves a told find for the editor. A changed rule gets its own scenario back. Any other script keeps the failing run,
/// against which its edits are retested.
pub(crate) fn edit_again(app: &App) {
    let Some(find) = app.state().run.own_notes().map(|notes| notes.scenario.clone()) else { return };
    let text = find.script().unwrap_or_default().to_owned();
    let again = changed_rule::original(&find).and_then(|original| with_other_script(&original, &text).ok());
    let is_find = again.is_none();
    let mut run = match CurrentRun::start(again.unwrap_or(find)) {
        Ok(run) => run,
        Err(reason) => return app.show_error(Place::Intervention, reason),
    };
    if is_find {
        run.reach(run.session().scenario().until, u32::MAX);
    }
    link::save(app); // The way back.
    app.change(|state| state.run.forget_own_notes());
    edit::begin_anew(app, run, !is_find, None);
    app.stage().borrow_mut().forget();
    code::put_text(app, text);
    open_editor(app);
}
