//! Replaces the current run, and changes the selection.

use super::drawing_warnings;
use crate::app::actions::shell::{link, view};
use crate::app::browser::{self, RunStorage};
use crate::app::handle::App;
use crate::app::state::lessons::left_lesson::LeftLesson;
use crate::app::state::lessons::practice::PracticeState;
use crate::app::state::playing::replaced_run;
use crate::app::state::playing::run::{CurrentRun, Standing};
use crate::app::state::playing::start_draft::StartDraft;
use crate::app::state::searches::hunt::HuntState;
use crate::app::state::shell::settings;
use crate::app::state::shell::ui::{Detail, Place, Text, was_open};
use crate::locale::{ErrorMessage, word};
use netsplit_parts::later;
use netsplit_run::link::Diagram;
use netsplit_run::sandbox::is_sandbox;
use netsplit_run::{Cursor, Link, Scenario, Selection, Session, Unplayable};
use netsplit_sim::{Control, EventId};
use netsplit_teaching::address::Address;
use netsplit_teaching::best_scenarios;

/// Makes another run the current one.
pub(crate) fn put(app: &App, run: CurrentRun, playing: bool) {
    let asked = app.address().borrow_mut().take_asked();
    app.address().borrow_mut().answer();
    // It is empty unless the person has reloaded the run, or has come back to it.
    let storage = app.run_storage();
    app.earlier().replace(replaced_run::recall(storage, run.session().scenario()));
    app.change(|state| {
        state.hunt = HuntState::default();
        state.opened_find = None;
        state.start_draft = None;
        state.left_lesson = LeftLesson::recall(storage);
        state.run.forget_own_notes();
    });
    // Before the run changes, so that the draft of the old one is not taken for an edit of the new one.
    app.change(|state| state.editor.open(&run, &state.drafts));
    app.change_ui(|ui| ui.editor_fills &= run.capabilities().can_edit_source);
    let has_notes = app.state().ui.shows_notes && best_scenarios::has_notes(run.session().scenario());
    // Whoever has read one protocol's code does not get the next one's script in place of its story.
    app.change_ui(|ui| ui.text = ui.text.filter(|text| matches!(text, Text::Rules | Text::Page)));
    replace(app, run, playing);
    app.change(|state| {
        state.start_draft = StartDraft::recall(storage, state.run.session().scenario());
        state.course.open_run(asked);
        state.ui.welcome = false;
        state.ui.restore();
        // The code or the result of its test is the subject of such a run. But a script with notes is read first.
        let can = state.run.capabilities();
        state.ui.left_open |= (can.can_edit_source && !has_notes) || can.is_maelstrom_test;
    });
    // In the course, the reader turns every page.
    if app.state().course.has_led_here() && app.state().run.has_notes() {
        app.change(|state| state.run.set_playing(false));
    }
    app.stage().borrow_mut().forget();
}

/// Puts another run in the place of the current one; `playing` is heeded unless the person asked for less motion.
pub(crate) fn replace(app: &App, run: CurrentRun, playing: bool) {
    let storage = app.run_storage();
    app.change(|state| {
        let speed = state.run.speed;
        state.end_lesson();
        state.theory = None;
        state.chapter = None;
        state.practice = None;
        state.compared = None;
        state.ui.leave_comparison();
        let mut before = std::mem::replace(&mut state.run, run);
        state.run.keep_notes_of(&before);
        state.finder.follow(&mut before, &mut state.run);
        state.editor.follow(&state.run, &mut state.drafts);
        state.run.showing = settings::showing(state.run.session());
        state.consistency.dismiss();
        state.verdict = Default::default();
        state.retest = Default::default();
        state.why_state.forget();
        state.rule_trial.take_if(|trial| trial.is_searching());
        state.find_search = None;
        state.programs.drop_pending();
        state.run.speed = speed;
        state.run.set_playing(playing && !browser::wants_calm());
        if state.is_drawing() {
            // The figure shows the whole run, so the verdict and the link must cover it.
            state.run.wake();
            while state.run.session_mut().step() {}
            state.run.set_playing(false);
            // A selected event would have to be the moment that is shown.
            state.run.selection.take_if(|it| matches!(it, Selection::Event(_)));
        }
        if state.hides_answers() {
            let run = &state.run;
            let posed = later!(|run: &CurrentRun, storage: RunStorage| -> Option<PracticeState> {
                PracticeState::of_drawing(run, storage)
            });
            state.practice = posed.flatten();
        }
        state.ui.menu = None;
        state.ui.form = None;
        state.ui.trouble = None;
        state.ui.edited = None;
        state.ui.unfolded_inbox = None;
    });
    app.metrics().borrow_mut().forget();
    view::title(app);
}

/// A run of a scenario, shortly before something happens. It is at its beginning for those who asked for less motion, and
/// while it waits for its notes.
pub(crate) fn begin(scenario: Scenario) -> Result<CurrentRun, Unplayable> {
    let awaits_notes = was_open("notes", true) && best_scenarios::has_notes(&scenario);
    if browser::wants_calm() || awaits_notes { CurrentRun::start(scenario) } else { CurrentRun::start_lively(scenario) }
}

/// Starts a scenario of the gallery, or one that somebody wrote; why not, if it cannot be played.
pub(crate) fn start(app: &App, scenario: Scenario) -> Result<(), Unplayable> {
    let run = begin(scenario)?;
    put(app, run, true);
    drawing_warnings::show(app);
    link::push(app);
    Ok(())
}

/// Shows a run that somebody's own scenario file has begun.
pub(crate) fn show_session(app: &App, session: Box<dyn Session>) {
    put(app, CurrentRun::around(session), true);
    drawing_warnings::show(app);
    link::push(app);
}

/// Shows the log of a real system, all of it.
pub(crate) fn show_log(app: &App, log: Box<dyn Session>) {
    link::save(app); // The way back.
    let mut run = CurrentRun::around(log);
    run.go_to(u32::MAX);
    put(app, run, false);
    app.change_ui(|ui| {
        (ui.text, ui.left_open) = (Some(Text::Page), true);
        ui.show_diagram(Diagram::SpaceTime);
    });
    app.stage().borrow_mut().show_whole();
    link::push_fragment(app, &Address::Log.to_string());
}

/// Shows the run that a link holds; true if there is one.
pub(crate) fn follow(app: &App, link: &Link) -> Result<(), Unplayable> {
    let run = CurrentRun::follow(link)?;
    let differs = run.standing == Standing::Differs;
    put(app, run, false);
    app.stage().borrow_mut().set_places(&link.view.places);
    if app.state().run.alarm().is_some() {
        enlarge_short_run(app);
    }
    // The command's links say nothing of panels, which reads as an open inspector.
    let needs_room = link.view.leaves_layout_open() && app.state().run.capabilities().can_edit_source;
    // Inboxes and reasons need the whole width.
    let is_by_hand = link.scenario.timeline.iter().any(|it| Control::of(&it.what) == Some(Control::ByHand(true)));
    let needs_all_room = link.view.leaves_layout_open() && is_by_hand && is_sandbox(&link.scenario);
    app.change_ui(|ui| {
        ui.set_panels(link.view.panels);
        ui.right_pinned &= !needs_room;
        if needs_all_room {
            ui.show_figure_only();
        }
        ui.trouble = differs.then(|| (Place::Link, ErrorMessage::from(word::DIFFERS_WHY)));
    });
    if !differs {
        drawing_warnings::show(app);
    }
    Ok(())
}

/// Whoever reads the page around a frame sees its run play. Browsers give no frames to what is out of sight.
pub(crate) fn play_if_embedded(app: &App) {
    if app.state().ui.embedded && !app.address().borrow().is_unanswered() {
        app.change(|state| state.run.set_playing(!browser::wants_calm()));
    }
}

/// Lets a run fill the diagram if it plays for less than a second. Many finds are that short.
pub(crate) fn enlarge_short_run(app: &App) {
    let state = app.state();
    let session = state.run.session();
    if (1..session.scenario().pace.0).contains(&session.recorded_until().0) {
        app.stage().borrow_mut().show_whole();
    }
}

/// Selects something, and shows it.
pub(crate) fn select(app: &App, thing: Option<Selection>) {
    app.change(|state| {
        state.run.select(thing);
        if thing.is_none() && state.is_drawing() {
            // A drawing has no time line that would lead back to its end.
            state.run.pinned = None;
            state.run.go_to(u32::MAX);
        }
        (state.ui.form, state.ui.clicked) = (None, None);
        if state.ui.trouble.as_ref().is_some_and(|(place, _)| *place == Place::Intervention) {
            state.ui.trouble = None;
        }
        if thing.is_some() && state.ui.detail != Detail::Comparison {
            state.ui.detail = Detail::Thing;
        }
    });
}

/// Compares an event with the one that is selected.
pub(crate) fn compare_events(app: &App, with: EventId) {
    app.change(|state| {
        if let Some(Selection::Event(event)) = state.run.selection {
            state.run.pinned = Some(event);
        }
    });
    select(app, Some(Selection::Event(with)));
}

/// Picks the first of two events to compare, or the second. A third one begins anew.
pub(crate) fn pick_event(app: &App, event: EventId) {
    app.change(|state| {
        state.run.pinned = match state.run.selection {
            Some(Selection::Event(first)) if first != event && state.run.pinned.is_none_or(|it| it == first) => {
                Some(first)
            }
            _ => None,
        };
    });
    select(app, Some(Selection::Event(event)));
}

/// Ends a comparison of events.
pub(crate) fn unpick_events(app: &App) {
    pin(app, None);
    select(app, None);
}

/// Keeps an event for comparison with others, or no longer.
pub(crate) fn pin(app: &App, event: Option<EventId>) {
    app.change(|state| state.run.pinned = event);
}

/// Shows a moment that matters.
pub(crate) fn go_to_milestone(app: &App, at: Cursor) {
    app.change(|state| {
        state.run.selection.take_if(|it| matches!(it, Selection::Event(_)));
        state.run.go_to_milestone(at);
    });
    app.stage().borrow_mut().follow(&app.state());
}

/// Brings the diagram to the moment of an event.
pub(crate) fn go_to(app: &App, event: EventId) {
    select(app, Some(Selection::Event(event)));
    app.stage().borrow_mut().follow(&app.state());
}
