//! Poses problems, checks their answers, and shows the runs that explain them.

use super::course;
use crate::app::actions::playing::run;
use crate::app::actions::shell::{link, view};
use crate::app::handle::App;
use crate::app::state::lessons::left_lesson::{LastStep, LeftLesson};
use crate::app::state::lessons::practice::log::{self, Attempt, IN_A_ROW, Log, MIXED, MIXED_RIGHT};
use crate::app::state::lessons::practice::{Origin, PracticeState, mixed};
use crate::app::state::lessons::progress;
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::shell::ui::Place;
use crate::locale::ErrorMessage;
use netsplit_run::Unplayable;
use netsplit_run::by_hand::make_move;
use netsplit_sim::{Control, Intervention, Span};
use netsplit_teaching::address::Address;
use netsplit_teaching::practice::{Kind, Scene, Size, Spot};
use netsplit_text::{Localise, Words, told, words};

/// The name under which the tab stores the item that a problem belongs to. The address has only the problem.
const ITEM: &str = "practice-item";
/// A fresh problem is one of the first so many of its size, so that its number stays short.
const SEEDS: f64 = 1000.0;
/// A replay takes so many seconds.
const REPLAY_SECONDS: u64 = 5;
const NOTHING_DUE: Words = words("There is nothing to review.", "没有需要复习的内容。");

/// Opens the problem that the address asks for, or the next one of a kind, of a chapter or of the review.
pub(crate) fn follow_address(app: &App, address: Address) -> Result<(), ErrorMessage> {
    if let Address::Problem(kind, seed) = address {
        let is_listed = app.state().course.has(&address);
        let own = if is_listed { address } else { Address::Practice(kind) };
        return pose(app, Origin { kind, seed, item: app.run_storage().recall(ITEM).unwrap_or(own) });
    }
    let Some(origin) = next_of(app, address) else {
        app.address().borrow_mut().stop_loading();
        app.remark(NOTHING_DUE);
        course::show(app);
        return Ok(());
    };
    pose(app, origin)
}

/// A problem of an item that the reader has not seen. Nothing if there is nothing to review.
fn next_of(app: &App, item: Address) -> Option<Origin> {
    let log = Log::load();
    let (kind, size, item) = match item {
        Address::Practice(kind) | Address::Problem(kind, _) => (kind, log.next_size(kind), Address::Practice(kind)),
        Address::Mixed(chapter) => {
            let asked = log.mixed_kinds(chapter);
            let (kind, size) = mixed::next(&app.state().course.listing, chapter, &asked, js_sys::Math::random())?;
            (kind, size, item)
        }
        _ => log.to_review(log::now()).first().map(|&(kind, size)| (kind, size, Address::Review))?,
    };
    Some(Origin { kind, seed: fresh_seed(&log, kind, size), item })
}

fn fresh_seed(log: &Log, kind: &'static Kind, size: Size) -> u32 {
    let mut nth = (js_sys::Math::random() * SEEDS) as u32;
    while log.has(kind, size.seed(nth)) {
        nth += 1;
    }
    size.seed(nth)
}

/// Goes on to another problem of the same item, with an entry in the browser's history.
pub(crate) fn another(app: &App) {
    let item = app.state().posed().map(|(_, origin)| origin.item.clone());
    let Some(origin) = item.and_then(|item| next_of(app, item)) else { return course::show(app) };
    link::push_fragment(app, &Address::Problem(origin.kind, origin.seed).to_string());
    if let Err(reason) = pose(app, origin) {
        app.show_error(Place::Link, reason);
    }
}

fn pose(app: &App, origin: Origin) -> Result<(), ErrorMessage> {
    let address = Address::Problem(origin.kind, origin.seed);
    let missing =
        || told!("There is no problem {address}. Take the next number.", "没有题目 {address}。请换下一个题号。");
    let problem = origin.kind.problem(origin.seed).ok_or_else(missing)?;
    run::put(app, run_of(&problem.figure)?, false);
    app.address().borrow_mut().replace(&address.to_string());
    let storage = app.run_storage();
    storage.keep(ITEM, &origin.item);
    app.change(|state| {
        state.practice = Some(PracticeState::new(Some(origin), problem, state.run.session(), storage));
        state.ui.show_figure_only();
    });
    app.stage().borrow_mut().show_whole();
    view::title(app);
    // The reader has come back to a problem that they have answered.
    if app.state().practice.as_ref().is_some_and(PracticeState::is_closed) {
        show(app, true);
    }
    Ok(())
}

fn run_of(scene: &Scene) -> Result<CurrentRun, Unplayable> {
    let mut scene = scene.clone();
    scene.scenario.pace = scene.at.time.since(scene.since).scale(1, REPLAY_SECONDS).max(Span::millis(1));
    let mut run = CurrentRun::around(scene.open()?);
    run.open_on(scene.show.picture);
    Ok(run)
}

/// Changes the open problem.
pub(crate) fn change(app: &App, change: impl FnOnce(&mut PracticeState)) {
    app.change(|state| state.practice.as_mut().map(change));
}

/// A part of the figure was clicked.
pub(crate) fn pick_at(app: &App, spot: Spot) {
    change(app, |practice| practice.choice_at(spot).into_iter().for_each(|place| practice.pick(place)));
}

/// Marks the answer if it can be read, counts it, and shows why.
pub(crate) fn check(app: &App) {
    if app.state().practice.as_ref().is_none_or(PracticeState::is_closed) {
        return;
    }
    change(app, |practice| {
        practice.check();
        if let (Some(origin), Some(mark)) = (&practice.origin, &practice.mark) {
            practice.work.is_repeated = !count(origin, mark.is_right);
            practice.store();
        }
    });
    if app.state().practice.as_ref().is_some_and(PracticeState::is_closed) {
        show(app, true);
    }
}

/// Adds an answer to the log, and notes what it has finished. False if the problem was answered before.
fn count(Origin { kind, seed, item }: &Origin, is_right: bool) -> bool {
    if is_right && matches!(item, Address::Problem(..)) {
        progress::take(item);
    }
    if Log::load().has(kind, *seed) {
        return false;
    }
    Attempt { kind, seed: *seed, is_right, time: log::now(), item: item.clone() }.keep();
    let log = Log::load();
    if log.in_a_row(kind) >= IN_A_ROW {
        progress::take(&Address::Practice(kind));
    }
    if let Address::Mixed(chapter) = item {
        let is_passed = |round: &[bool]| round.iter().filter(|is_right| **is_right).count() >= MIXED_RIGHT;
        if log.mixed(chapter).chunks_exact(MIXED).any(is_passed) {
            progress::take(item);
        }
    }
    true
}

/// Shows the run that explains the answer, or the problem's own figure again.
pub(crate) fn show(app: &App, shows_why: bool) {
    let Some(mut practice) = app.change(|state| state.practice.take()) else { return };
    match run_of(practice.scene(shows_why)) {
        Ok(shown) => {
            practice.turn_to(shows_why, shown.session());
            run::replace(app, shown, false);
        }
        Err(reason) => app.show_error(Place::Link, reason),
    }
    app.change(|state| state.practice = Some(practice));
    app.stage().borrow_mut().forget();
    app.stage().borrow_mut().show_whole();
    view::title(app);
}

/// Plays the run that is shown up to its moment, from the start if it is there. A second press pauses.
pub(crate) fn replay(app: &App) {
    app.change(|state| {
        let Some(&Scene { since, at: end, .. }) = state.practice.as_ref().map(|it| it.scene(it.shows_why)) else {
            return;
        };
        if state.run.playing() {
            return state.run.set_playing(false);
        }
        if state.run.cursor() >= end {
            state.run.go_to_time(since);
        }
        state.run.play_to(end);
    });
}

/// Leaves the problem, and hands its run to the reader. The browser's Back returns to the problem.
pub(crate) fn play_on(app: &App) {
    let state = app.state();
    let Some((practice, origin)) = state.posed() else { return };
    let Ok(mut own) = run_of(practice.scene(practice.shows_why)) else { return };
    let last_step = LastStep::new(origin.item.clone(), &practice.note.text, &practice.note.direction, own.session());
    let left = LeftLesson { title: origin.kind.title.localise(), last_step: Some(last_step) };
    drop(state);
    // Not as an action, which would put a further entry between the run and its problem.
    if !own.is_by_hand() {
        let _stays_as_it_is_if_refused = make_move(own.session_mut(), Intervention::Control(Control::ByHand(true)));
    }
    run::put(app, own, false);
    left.keep(app.run_storage());
    app.change(|state| {
        state.left_lesson = Some(left);
        state.ui.show_figure_only();
    });
    link::push(app);
    view::title(app);
}
