//! Ends a search with its answer. A find takes over the frame, as a run that is told in notes.

use crate::app::actions::analysis::story;
use crate::app::actions::playing::{edit, run};
use crate::app::actions::shell::{link, view};
use crate::app::handle::App;
use crate::app::state::State;
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::searches::told_find::{Change, FindSearch};
use crate::app::state::shell::guide::LEAD;
use crate::app::state::shell::ui::{Detail, Place};
use netsplit_analysis::Conclusion;
use netsplit_analysis::why::{mistake_in_moments, notes_without_find};
use netsplit_run::Scenario;
use netsplit_teaching::address::Address;

/// Searches for a run that fails with the changed script, and holds with the original.
pub(crate) fn search_change(app: &App, original: Scenario, changed: Scenario) {
    begin(app, FindSearch::of_change(Change { original, changed }, false));
}

/// Has the notes of a failing run written, and then opens it.
pub(crate) fn tell(app: &App, find: Scenario, original: Option<Scenario>) {
    begin(app, FindSearch::of_find(find, original));
}

pub(crate) fn begin(app: &App, search: FindSearch) {
    app.change(|state| {
        state.run.set_playing(false);
        state.hunt.stop();
        state.find_search = Some(search);
    });
}

/// Goes on after nothing was found.
pub(crate) fn search_on(app: &App) {
    app.change(|state| state.find_search.as_mut().map(FindSearch::search_on));
}

/// Ends the search with what it has so far. A second time, it puts that answer away.
pub(crate) fn stop(app: &App) {
    app.change(|State { find_search, .. }| match find_search {
        Some(search) if search.is_running() => search.stop(),
        _ => *find_search = None,
    });
}

/// Follows the work for a frame, and shows its answer.
pub(crate) fn go_on(app: &App) {
    let Some(mut state) = app.borrow_mut() else { return };
    let Some(search) = state.find_search.as_mut().filter(|search| search.is_running()) else { return };
    if !search.listen() {
        return;
    }
    let is_running = search.is_running();
    let ended = state.find_search.take_if(|search| !is_running && search.find.is_some());
    drop(state);
    match ended {
        Some(FindSearch { find: Some(find), notes, .. }) => show(app, find, notes.as_deref()),
        _ if is_running => app.notify(),
        _ => app.change(keep_answer),
    }
}

/// Puts "nothing found" into the link of the run, if that has the changed script.
fn keep_answer(State { run, find_search, editor, lesson, .. }: &mut State) {
    find_search.take_if(|search| search.error.is_none() && search.covered().is_none());
    let Some((search, Change { original, changed })) =
        find_search.as_ref().and_then(|it| Some((it, it.change.as_ref()?)))
    else {
        return;
    };
    // The person's own notes matter more.
    let has_room = lesson.is_none() && (run.own_notes().is_none() || run.search_result().is_some());
    if let (Some(covered), Some(original), Some(changed)) = (search.covered(), original.script(), changed.script())
        && has_room
        && search.doubt().is_none()
        && editor.runs(changed)
    {
        // If the file is refused, the answer is still on the page.
        let _ = run.set_own_notes(&notes_without_find(original, changed, covered));
    }
}

/// Opens a failing run at the first of its notes. Without notes, it opens the story of the failure.
pub(crate) fn show(app: &App, find: Scenario, notes: Option<&str>) {
    let mut run = match CurrentRun::start(find) {
        Ok(run) => run,
        Err(reason) => return app.show_error(Place::Intervention, reason),
    };
    // All of it is recorded, so the verdict is red at every note.
    run.reach(run.session().scenario().until, u32::MAX);
    let failure = Conclusion::of(run.session()).failure_name();
    let end = run.session().violations().first().map(|it| it.event).or(run.session().cursor().latest());
    let warning = end.and_then(|end| mistake_in_moments(run.session(), end));
    link::save(app); // The way back.
    let lesson = app.state().lesson.as_ref().map(|lesson| lesson.file.address.clone());
    if let Some(address) = lesson {
        run::put(app, run, false);
        // The last note leads on in the course. The address of a file would be taken for that of the notes.
        app.change(|state| state.course.open_run(Some(address).filter(|it| !matches!(it, Address::File(_)))));
        link::push(app);
    } else {
        edit::begin_anew(app, run, false, None);
        app.stage().borrow_mut().forget();
    }
    app.stage().borrow_mut().show_whole();
    let first_note = app.change(|State { run, ui, .. }| {
        ui.shows_notes |= notes.is_some();
        run.follow_notes(ui.shows_notes);
        run.set_own_notes(notes?).ok()?;
        run.set_reading(true);
        Some(run.notes().first()?.at)
    });
    if let Some(at) = first_note {
        app.change_ui(|ui| {
            ui.show_figure_only();
            (ui.text, ui.editor_fills, ui.welcome) = (None, false, false);
        });
        run::go_to_milestone(app, at);
        view::title(app);
        story::focus_later(LEAD);
    } else if let Some(failure) = failure {
        app.change(|State { run, why_state, ui, .. }| {
            why_state.ask_of(run, failure);
            ui.detail = Detail::Thing;
            ui.show_story();
        });
    }
    if let Some(warning) = warning {
        app.show_error(Place::Moments, warning);
    }
    link::save(app);
}
