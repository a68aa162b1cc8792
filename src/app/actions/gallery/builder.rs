//! Opens the dialog that builds a scenario, changes its file, and runs it.

use crate::app::actions::editor::program;
use crate::app::actions::playing::run;
use crate::app::actions::shell::dialog;
use crate::app::handle::App;
use crate::app::state::editor::drafts::SCENARIO_FILES;
use crate::app::state::gallery::builder::changes::Changed;
use crate::app::state::gallery::builder::faults::Kind;
use crate::app::state::gallery::builder::{BuilderState, changes, faults, field_id, mistake, path};
use crate::app::state::shell::ui::Dialog;
use crate::locale::word;
use netsplit_run::file::document::Document;
use netsplit_run::{Scenario, catalogue, file};
use netsplit_sim::Span;

/// Begins a scenario of the catalogue's first protocol.
pub(crate) fn begin_new(app: &App) {
    let protocol = catalogue::protocols().first().map_or("", |about| about.name);
    open(app, format!("protocol = {}\nuntil = \"5s\"\n", file::quoted(protocol)), true, field_id(&path!["protocol"]));
}

/// Opens the current scenario, with what was done to its run, and puts the focus on the field for these keys.
pub(crate) fn edit_at(app: &App, keys: &[&str]) {
    if !app.state().run.capabilities().can_replay {
        return app.remark(word::IS_LOG);
    }
    let text = {
        let state = app.state();
        let (scenario, deeds) = (state.run.session().scenario(), state.run.session().interventions());
        // A run has no comments, but the file that it came from may be among the drafts.
        let own =
            state.drafts.of(SCENARIO_FILES).iter().find_map(|draft| changes::resume(&draft.text, scenario, deeds));
        own.unwrap_or_else(|| file::print(&Scenario { name: String::new(), ..scenario.clone() }.with_deeds(deeds)))
    };
    open(app, text, false, field_id(&keys.iter().map(|key| (*key).into()).collect::<Vec<_>>()));
}

/// Opens the current scenario with a partition: at the moment that is shown, if the run has begun.
pub(crate) fn plan_partition(app: &App) {
    let now = Span::millis(app.state().run.cursor().time.0.div_ceil(Span::millis(1).0));
    edit_at(app, &["protocol"]);
    if app.state().ui.dialog == Some(Dialog::Builder) {
        add_fault(app, &faults::PARTITION, Some(now).filter(|now| *now > Span::ZERO));
    }
}

/// Opens a file that somebody has brought.
pub(crate) fn edit_file(app: &App, text: String) {
    open(app, text, false, field_id(&path!["protocol"]));
}

/// Opens a file. Whoever closed the dialog before running their changes to the same one finds them again.
fn open(app: &App, text: String, is_new: bool, focus: String) {
    dialog::close(app, Dialog::Gallery);
    app.change(|state| {
        if !state.builder.is_changed || state.builder.original != text {
            state.builder = BuilderState::of(text, is_new);
        }
        state.builder.focus = Some(focus);
        state.run.set_playing(false);
    });
    dialog::open(app, Dialog::Builder);
}

/// Takes another text of the file, and keeps it as a draft. `typed_in` is the id of the field, if it is a keystroke.
pub(crate) fn put(app: &App, text: String, typed_in: Option<String>) {
    app.change(|state| {
        let builder = &mut state.builder;
        if text != builder.text {
            state.drafts.keep(SCENARIO_FILES, builder.is_changed.then_some(&builder.text), &text);
            builder.put(text, typed_in);
        }
    });
}

/// Changes the file as the form asks.
pub(crate) fn change(app: &App, typed_in: Option<String>, how: impl FnOnce(&mut Document) -> Changed) {
    let Some(mut document) = app.state().builder.document().cloned() else { return };
    match how(&mut document) {
        Ok(()) => put(app, document.text().to_owned(), typed_in),
        Err(error) => app.change(|state| state.builder.error = Some(error)),
    }
}

/// Changes the protocol, and says what had to go. Each of several choices in a row begins with the same file, so a protocol
/// that the arrow keys only pass removes nothing.
pub(crate) fn set_protocol(app: &App, name: &str) {
    let (field, mut adapted) = (field_id(&path!["protocol"]), changes::Adapted::default());
    let before = app.state().builder.before_changes_in(&field);
    let is_new = app.state().builder.is_new;
    change(app, Some(field), |document| {
        before.into_iter().for_each(|before| *document = before);
        adapted = changes::set_protocol(document, name)?;
        if is_new { changes::begin_drawing(document, name) } else { Ok(()) }
    });
    app.change(|state| state.builder.adapted = adapted);
}

/// Adds an entry to the timeline, and asks for its time.
pub(crate) fn add_fault(app: &App, kind: &Kind, at: Option<Span>) {
    let entry = app.state().builder.document().map_or(0, |document| document.list(&path!["timeline"]).len());
    change(app, None, |document| faults::add(document, kind, at));
    focus(app, field_id(&path!["timeline", entry, "at"]));
}

/// Puts the focus on an element as soon as it is rendered.
pub(crate) fn focus(app: &App, id: String) {
    app.change(|state| state.builder.focus = Some(id));
}

/// Plays the file, unless it has a mistake: then the focus goes to that.
pub(crate) fn run(app: &App) {
    let text = app.state().builder.text.clone();
    if mistake(&text).is_some() {
        return focus(app, MISTAKE.to_owned());
    }
    app.change(|state| {
        state.drafts.keep(SCENARIO_FILES, None, &text);
        state.builder.is_changed = false;
    });
    dialog::close(app, Dialog::Builder);
    if !program::open_scenario_file(app, &text)
        && let Ok(session) = file::open(&text)
    {
        run::show_session(app, session);
    }
}

/// The id of the button that leads to the mistake in the file.
pub(crate) const MISTAKE: &str = "builder-mistake";
