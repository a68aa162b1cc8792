//! Lessons: taking one, and what one does in it.

use super::{deeds, link, run, view};
use crate::app::desk::Desk;
use crate::app::lab::{Lab, NORMAL};
use crate::app::state::State;
use crate::app::tutor::{Task, Tutor};
use crate::app::ui::{Diagram, Middle, Place, Small};
use crate::app::{address, browser};
use crate::locale::{ErrorMessage, Word};
use netsplit_scenario::Refusal;
use netsplit_study::lesson::{self, Lesson};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;

/// What the browser remembers: the names of the lessons that were taken to their end.
const TAKEN: &str = "lessons";

/// The file of a lesson. The page loads it when somebody wants it.
pub(crate) async fn load(name: &str) -> Option<String> {
    browser::fetch(&format!("lessons/{name}.toml")).await
}

/// Opens a lesson that comes with Netsplit, at one of its steps.
pub(crate) fn open(desk: &Desk, name: &'static str, step: usize) {
    let desk = desk.clone();
    spawn_local(async move {
        let Some(text) = load(name).await else {
            return desk.complain(Place::Address, ErrorMessage::new(Word::LessonUnreachable, &[]));
        };
        let begun = match lesson::read(&text) {
            Ok(lesson) => begin(&desk, Some(name), lesson, step).map_err(ErrorMessage::from),
            Err(error) => Err(error.into()),
        };
        if let Err(reason) = begun {
            desk.complain(Place::Address, reason);
        }
    });
}

/// Begins a lesson.
pub(crate) fn begin(desk: &Desk, name: Option<&'static str>, lesson: Lesson, step: usize) -> Result<(), Refusal> {
    let (tutor, lab) = Tutor::begin(name, Rc::new(lesson), step)?;
    run::put(desk, lab, false);
    desk.change(|state| {
        state.lab.speed = NORMAL;
        state.tutor = Some(tutor);
        (state.ui.left_open, state.ui.right_open, state.ui.measures_open) = (true, false, false);
        (state.ui.small, state.ui.diagram) = (Small::Text, Diagram::SpaceTime);
    });
    settle(desk);
    Ok(())
}

/// A step has begun: the page shows what it needs, and the address holds it.
pub(crate) fn settle(desk: &Desk) {
    let fragment = desk.change(|state| {
        let tutor = state.tutor.as_ref()?;
        state.ui.middle = if tutor.step().diagram { Middle::Both } else { Middle::Cluster };
        if tutor.task(&state.lab) == Task::Done {
            tutor.name.into_iter().for_each(keep);
        }
        Some(address::of_lesson(tutor.name?, tutor.place()))
    });
    // What the step speaks of may have happened at any time.
    desk.stage().borrow_mut().show_all(desk.state().lab.session());
    if let Some(fragment) = fragment.filter(|fragment| !desk.address().borrow().shows(fragment)) {
        link::push_fragment(desk, &fragment);
    }
    view::title(desk);
}

/// The names of the lessons that were taken to their end.
pub(crate) fn taken() -> Vec<String> {
    browser::recall(TAKEN).map(|names| names.split(' ').map(str::to_owned).collect()).unwrap_or_default()
}

fn keep(name: &str) {
    let mut names = taken();
    if !names.iter().any(|known| known == name) {
        names.push(name.to_owned());
        browser::remember(TAKEN, &names.join(" "));
    }
}

/// Goes on: to the next step if this one has been read, and else the run plays, or stops.
pub(crate) fn go_on(desk: &Desk) {
    let read = desk.change(|state| {
        let tutor = state.tutor.as_mut()?;
        match tutor.task(&state.lab) {
            Task::Read => {
                tutor.go_on(&mut state.lab);
                return Some(());
            }
            _ => state.lab.set_playing(!state.lab.playing()),
        }
        None
    });
    if read.is_some() {
        settle(desk);
    }
}

/// Lets the run play, whatever somebody would have predicted.
pub(crate) fn play(desk: &Desk) {
    desk.change(|state| state.lab.set_playing(true));
}

/// Chooses an answer, and lets the run show whether it is right.
pub(crate) fn choose(desk: &Desk, answer: usize) {
    desk.change(|state| {
        state.tutor.iter_mut().for_each(|tutor| tutor.choose(answer));
        state.lab.set_playing(true);
    });
}

/// Does what the step asks for.
pub(crate) fn show_how(desk: &Desk) {
    let asked = desk.state().tutor.as_ref().map(|tutor| tutor.step().deeds.clone());
    asked.into_iter().flatten().for_each(|deed| deeds::intervene(desk, deed));
}

/// Begins the step again, with the run as it stood then.
pub(crate) fn again(desk: &Desk) {
    let begun = desk.change(|state| state.tutor.as_mut().map(Tutor::again));
    if let Some(begun) = begun {
        replace(desk, begun);
    }
}

/// Goes back to the step before.
pub(crate) fn back(desk: &Desk) {
    let known = desk.state().tutor.as_ref().map(|tutor| (tutor.name, tutor.lesson().clone(), tutor.place()));
    if let Some((name, lesson, place)) = known
        && let Err(reason) = begin(desk, name, lesson, place.saturating_sub(1))
    {
        desk.complain(Place::Deed, reason);
    }
}

fn replace(desk: &Desk, begun: Result<Lab, Refusal>) {
    match begun {
        Ok(lab) => {
            let tutor = desk.change(|state| state.tutor.take());
            run::put(desk, lab, false);
            desk.change(|state| state.tutor = tutor);
        }
        Err(reason) => desk.complain(Place::Deed, reason),
    }
}

/// Ends the lesson. The run stays, with all there is to do with it.
pub(crate) fn leave(desk: &Desk) {
    desk.change(State::end_lesson);
    link::push(desk);
    view::title(desk);
}
