//! People's own programs: the dialog that opens one, its result beside the run, and the notice that the page waits for it.

mod opening;
mod result;

pub(crate) use opening::OpenProgram;
pub(crate) use result::{ProgramResult, SAVE};

use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::widgets::controls::button;
use crate::app::state::State;
use crate::app::state::editor::program::{Pending, ProgramState, digest};
use crate::app::state::playing::describe;
use crate::app::state::shell::ui::Dialog;
use crate::locale::{Language, word};
use netsplit_sim::{Span, Time};
use netsplit_text::{Words, told, words};
use yew::prelude::*;

const RETRY: Words = words("Try again", "重试");
const RUNNING: Words = words("Running your program", "正在运行你的程序");
pub(super) const BUILDING_INTERPRETER: Words = words(
    "The interpreter for this browser is still being built. Your program will start by itself in a few minutes.",
    "此浏览器所需的解释器仍在构建。几分钟后，你的程序会自动运行。",
);

/// How the run stands with its program, for tests and style sheets; nothing if it has none.
pub(crate) fn standing(state: &State) -> Option<&'static str> {
    digest(state.run.session().scenario())?;
    Some(match () {
        () if state.programs.failure().is_some() => "failed",
        () if waits(state) => "waiting",
        () if state.programs.progress().is_some() => "working",
        () => "ready",
    })
}

fn waits(state: &State) -> bool {
    match state.programs.pending() {
        Some(Pending::End | Pending::ShowFind(_) | Pending::ShowRetest(_) | Pending::ShowNeighbour(_)) => true,
        // The dialog says so itself.
        Some(Pending::Follow(_)) if state.ui.dialog != Some(Dialog::Program) => true,
        _ if state.programs.awaits_interpreter() => state.ui.dialog != Some(Dialog::Program),
        _ => state.run.session().awaited().is_some(),
    }
}

/// Says that the run waits for its program, or why the program has failed.
pub(crate) fn notice(app: &App) -> Html {
    let state = app.state();
    let language = state.ui.language;
    let act = |act: fn(&mut ProgramState)| {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| app.change(|state| act(&mut state.programs)))
    };
    if let Some(reason) = state.programs.failure() {
        return html! {
            <div class="trouble" role="alert" data-program-failure="">
                { icon(Icon::Alert) }<p>{ reason.told(language) }</p>{ button(None, language.of(RETRY), act(ProgramState::retry)) }
            </div>
        };
    }
    if !waits(&state) {
        return Html::default();
    }
    html! {
        <div class="program-notice">
            { progress(&state.programs, language) }
            if state.programs.pending().is_some() { { button(None, language.of(word::CANCEL), act(ProgramState::cancel)) } }
        </div>
    }
}

/// How far the worker has come. Screen readers hear only that it works.
fn progress(programs: &ProgramState, language: Language) -> Html {
    if programs.awaits_interpreter() {
        return html! { <p class="program-progress"><span role="status">{ language.of(BUILDING_INTERPRETER) }</span></p> };
    }
    let (reached, of) = programs.progress().unwrap_or_default();
    let whole = |time: Time| describe::span(Span::secs(time.0 / Span::secs(1).0));
    let (done, all) = (whole(reached), whole(of));
    let amount = told!("{done} of {all}", "{done} / {all}");
    html! {
        <p class="program-progress">
            <span role="status">{ language.of(RUNNING) }</span>
            <progress max={of.0.max(1).to_string()} value={reached.0.to_string()} aria-label={language.of(RUNNING)} />
            if of.0 >= Span::secs(1).0 { <span class="faint">{ language.pick(amount) }</span> }
        </p>
    }
}

/// The first digits of a digest, which is enough to tell two builds apart.
fn short(digest: netsplit_program::Digest) -> String {
    digest.to_string().chars().take(12).collect()
}
