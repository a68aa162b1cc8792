//! Opens a lesson and moves through its steps.

use crate::app::actions::playing::{edit, interventions, run};
use crate::app::actions::shell::{dialog, link, view};
use crate::app::browser::site_files;
use crate::app::handle::App;
use crate::app::state::lessons::left_lesson::LeftLesson;
use crate::app::state::lessons::lesson::{LessonFile, LessonState, Task};
use crate::app::state::lessons::progress;
use crate::app::state::playing::replaced_run::ReplacedRun;
use crate::app::state::playing::run::{CurrentRun, NORMAL};
use crate::app::state::shell::address;
use crate::app::state::shell::ui::{Dialog, Place, Shelf};
use netsplit_run::link::lesson as lesson_link;
use netsplit_run::link::{Diagram, Middle};
use netsplit_run::{Refusal, View};
use netsplit_sim::NodeId;
use netsplit_teaching::address::Address;
use netsplit_teaching::lesson::Picking;
use std::rc::Rc;

/// Opens the built-in lesson or puzzle that the address asks for.
pub(crate) fn follow_address(app: &App, address: Address, step: usize) {
    let loading = async move { site_files::built_in(&address, |text| LessonFile::read(address.clone(), text)).await };
    app.open_when_loaded(loading, move |app, file| Ok(begin_in_place(app, file, step)?));
}

/// Begins a lesson that the address has asked for, without a new entry in the browser's history.
pub(crate) fn begin_in_place(app: &App, file: Rc<LessonFile>, step: usize) -> Result<(), Refusal> {
    let (lesson, mut run) = LessonState::begin(file, step)?;
    let moves = lesson_link::moves(&address::fragment()).filter(|_| lesson.puzzle.is_some());
    let resumed = moves.map(|link| lesson.resume(&mut run, link?));
    app.address().borrow_mut().replace(&lesson.file.address.at_step(lesson.place()));
    show(app, (lesson, run));
    app.change(|state| state.run.speed = NORMAL);
    if let Some(Err(reason)) = resumed {
        app.show_error(Place::Link, reason);
    }
    Ok(())
}

/// Begins a lesson. Whoever has changed the text of the open one stays at its step.
pub(crate) fn begin_own(app: &App, file: Rc<LessonFile>) -> Result<(), Refusal> {
    let step = app.state().lesson.as_ref().filter(|open| open.file.title() == file.title()).map(LessonState::place);
    link::save(app); // The way back.
    begin(app, file, step.unwrap_or(0))
}

fn begin(app: &App, file: Rc<LessonFile>, step: usize) -> Result<(), Refusal> {
    show(app, LessonState::begin(file, step)?);
    app.change(|state| state.run.speed = NORMAL);
    Ok(())
}

/// Shows the text of the open lesson, to be changed.
pub(crate) fn edit(app: &App) {
    app.change_ui(|ui| ui.shelf = Shelf::File);
    dialog::open(app, Dialog::Gallery);
}

pub(crate) fn show(app: &App, (lesson, run): (LessonState, CurrentRun)) {
    // A lesson begins with its figure alone. A text that the reader has opened stays from step to step.
    let keeps_text = app.state().lesson.as_ref().is_some_and(|open| open.file.address == lesson.file.address)
        && app.state().ui.left_open;
    run::put(app, run, false);
    app.change(|state| {
        state.lesson = Some(lesson);
        (state.ui.left_open, state.ui.right_open, state.ui.measures_open) = (keeps_text, false, false);
    });
    settle(app);
}

/// A step has begun: the page shows what it needs, and the address holds it.
pub(crate) fn settle(app: &App) {
    let fragment = app.change(|state| {
        let lesson = state.lesson.as_ref()?;
        let (diagram, table) = (lesson.step().diagram, lesson.step().table);
        state.ui.middle = if diagram || table { Middle::Both } else { Middle::Cluster };
        state.ui.diagram = if table { Diagram::Replicas } else { Diagram::SpaceTime };
        lesson.file.predictions.reach(lesson.place());
        if lesson.is_finished() {
            progress::take(&lesson.file.address);
        }
        Some(lesson.file.address.at_step(lesson.place()))
    });
    // What the step speaks of may have happened at any time.
    app.stage().borrow_mut().show_whole();
    // With the rule on, and back from there, the address keeps the player's moves.
    let has_moves =
        app.state().lesson.as_ref().and_then(|it| it.puzzle.as_ref()).is_some_and(|it| it.rule_on.is_some())
            || (is_puzzle(app) && !app.state().run.session().interventions().is_empty());
    if has_moves {
        link::save(app);
    } else if let Some(fragment) = fragment.filter(|fragment| !app.address().borrow().shows(fragment)) {
        link::push_fragment(app, &fragment);
    }
    view::title(app);
}

/// Goes on: to the next step if this one has been read, and else the run plays, or stops.
pub(crate) fn go_on(app: &App) {
    let read = app.change(|state| {
        let lesson = state.lesson.as_mut()?;
        match lesson.task(&state.run) {
            Task::Read => {
                lesson.go_on(&mut state.run);
                return Some(());
            }
            _ => state.run.set_playing(!state.run.playing()),
        }
        None
    });
    if read.is_some() {
        settle(app);
    }
}

/// Lets the run play, whatever somebody would have predicted. A question about a changed rule goes on to its answer.
pub(crate) fn play(app: &App) {
    let begun = app.change(|state| {
        if let Some(lesson) = state.lesson.as_mut().filter(|lesson| lesson.asks_about_change()) {
            return Some(lesson.go_to_puzzle(&mut state.run));
        }
        state.run.set_playing(true);
        None
    });
    match begun {
        Some(Ok(begun)) => show(app, begun),
        Some(Err(reason)) => app.show_error(Place::Intervention, reason),
        None => {}
    }
}

/// Chooses an answer, and lets the run show whether it is right.
pub(crate) fn choose(app: &App, answer: usize) {
    app.change(|state| state.lesson.iter_mut().for_each(|lesson| lesson.choose(answer)));
    play(app);
}

/// Does what the step asks for.
pub(crate) fn show_how(app: &App) {
    let asked = app.state().lesson.as_ref().map(|lesson| lesson.step().deeds.clone());
    asked.into_iter().flatten().for_each(|what| interventions::intervene(app, what));
}

/// Adds a node to the quorum that the reader picks, or takes it out.
pub(crate) fn pick(app: &App, node: NodeId) {
    change_picking(app, |picking, _| picking.toggle(node));
}

/// Picks the rest of both quorums.
pub(crate) fn pick_rest(app: &App) {
    change_picking(app, |picking, run| picking.complete(run.session()));
}

/// Forgets the quorums that were picked.
pub(crate) fn pick_again(app: &App) {
    change_picking(app, |picking, _| picking.clear());
}

fn change_picking(app: &App, change: impl FnOnce(&mut Picking, &CurrentRun)) {
    app.change(|state| {
        if let Some(picking) = state.lesson.as_mut().and_then(|lesson| lesson.picking.as_mut()) {
            change(picking, &state.run);
        }
    });
}

fn is_puzzle(app: &App) -> bool {
    app.state().lesson.as_ref().is_some_and(|lesson| lesson.puzzle.is_some())
}

/// Begins the step again. In a puzzle, that can be undone.
pub(crate) fn again(app: &App) {
    let mut earlier = app.earlier().take();
    if let Some(puzzle) = app.state().lesson.as_ref().and_then(|lesson| lesson.puzzle.as_ref()) {
        let run = &app.state().run;
        if puzzle.rule_on.is_none() && !run.session().interventions().is_empty() {
            let before = edit::same(run.names().len());
            earlier.push(ReplacedRun { link: run.link(View::default()), before, was_by_hand: true });
        }
    }
    move_by(app, 0);
    if is_puzzle(app) {
        app.earlier().replace(earlier);
        edit::store_undo(app);
    }
}

/// Goes back to the step before.
pub(crate) fn back(app: &App) {
    move_by(app, -1);
}

/// Goes on to the next step without waiting for this one to end. After a step with a rerun, that begins the new run.
pub(crate) fn skip(app: &App) {
    move_by(app, 1);
}

/// Goes to the next prediction that has never been right: from the end to the first one, and after the last one to the end.
pub(crate) fn retake(app: &App) {
    let next = app.state().lesson.as_ref().map(|lesson| {
        let predictions = &lesson.file.predictions;
        let missed = predictions.next_missed(if lesson.is_finished() { 0 } else { lesson.place() });
        predictions.retake(missed);
        missed.unwrap_or(lesson.lesson().steps.len() - 1)
    });
    if let Some(place) = next {
        go_to(app, place);
    }
}

fn move_by(app: &App, steps: isize) {
    let place = app.state().lesson.as_ref().map(|lesson| lesson.place().saturating_add_signed(steps));
    place.into_iter().for_each(|place| go_to(app, place));
}

/// Goes to a step, with the run as the lesson means it: what the reader did may have left no way to its end.
pub(crate) fn go_to(app: &App, place: usize) {
    let Some(file) = app.state().lesson.as_ref().map(|lesson| lesson.file.clone()) else { return };
    match LessonState::begin(file, place) {
        Ok(begun) => show(app, begun),
        Err(reason) => app.show_error(Place::Intervention, reason),
    }
}

/// Ends the lesson. The run stays, with all there is to do with it. After the last step, so do its text and the way on.
pub(crate) fn leave(app: &App) {
    // Back leads to the lesson itself, which must not find what is stored for its run.
    app.address().borrow_mut().begin_series();
    let storage = app.run_storage();
    app.change(|state| {
        state.left_lesson = state.lesson.as_ref().map(|lesson| LeftLesson::of(lesson, state.run.session()));
        state.left_lesson.iter().for_each(|left| left.keep(storage));
        state.end_lesson();
    });
    link::push(app);
    view::title(app);
}
