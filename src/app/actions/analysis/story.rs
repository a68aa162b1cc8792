//! Opens the story of a failure, walks its steps, and exports it.

use crate::app::actions::playing::run;
use crate::app::browser;
use crate::app::handle::{App, with_tools};
use crate::app::state::State;
use crate::app::state::analysis::why::{Autoplay, InterruptedStory, Rewound, Why};
use crate::app::state::playing::run::MOST_AT_ONCE;
use netsplit_run::Selection;
use netsplit_run::link::Diagram;
use netsplit_sim::EventId;
use netsplit_text::{Words, words};

/// The id of the story's panel.
pub(crate) const PANEL: &str = "panel-story";
/// The id of the part that holds the diagram.
pub(crate) const BODY: &str = "story-body";
/// The id of the list of steps.
pub(crate) const STEPS_LIST: &str = "story-steps";
/// The id of the button that opens the story.
pub(crate) const SHOW_WHY: &str = "show-why";
/// The time to read a step, in milliseconds.
const STEP_TIME: f64 = 2200.0;

const COPIED: Words = words("The story is copied. Paste it into Markdown.", "故障经过已复制，可粘贴到 Markdown 中。");
const SAVED_INSTEAD: Words = words(
    "The browser does not allow copying, so the story is saved as a file.",
    "浏览器不允许复制，故障经过已保存为文件。",
);

/// Shows the story of a violated invariant or consistency model.
pub(crate) fn open(app: &App, name: &'static str) {
    with_tools!(|app, name: &'static str| {
        app.change(|state| {
            state.run.set_playing(false);
            if state.why_state.why().and_then(Why::failure) != Some(name) {
                state.why_state.ask_of(&state.run, name);
            }
            if let Some(why) = state.why_state.why().filter(|why| state.run.cursor() < why.at) {
                state.run.return_to(why.at);
            }
            state.why_state.set_shown(false);
            (state.compared, state.run.editing) = (None, false);
            state.ui.uncover_run();
            state.ui.leave_comparison();
            state.ui.show_story();
        });
        focus_later(PANEL);
    });
}

/// Closes the story, and stops a search for it.
pub(crate) fn close(app: &App) {
    app.change(|state| state.why_state.put_away());
    focus_later(SHOW_WHY);
}

/// Shows the space-time diagram, in which the story's events stand out.
pub(crate) fn show_whole_run(app: &App) {
    app.change(|state| state.ui.show_diagram(Diagram::SpaceTime));
    app.stage().borrow_mut().show_whole();
    focus_later(SHOW_WHY);
}

/// The button that was pressed leaves the page, and its successor is not rendered yet.
pub(crate) fn focus_later(id: &'static str) {
    wasm_bindgen_futures::spawn_local(async move {
        browser::after_painting().await;
        browser::focus(id);
    });
}

/// Follows an arrow key. A story opens at its end, so the first step follows the last. False if no steps are shown.
pub(crate) fn walk(app: &App, is_forward: bool) -> bool {
    let Some(first) = app.state().story().and_then(|why| why.events().first().copied()) else { return false };
    if !step(app, is_forward) {
        run::go_to(app, first);
    }
    true
}

/// Goes to the next step or the previous one. False if there is none.
fn step(app: &App, is_forward: bool) -> bool {
    let here = app.state().marked_event();
    let mut events = app.state().story().map(Why::events).unwrap_or_default().into_iter();
    let to = if is_forward { events.find(|it| Some(*it) > here) } else { events.rfind(|it| Some(*it) < here) };
    to.inspect(|event| run::go_to(app, *event)).is_some()
}

/// Goes to an event, and opens its fold. A program's restart is the step of its start.
pub(crate) fn go_to(app: &App, mut event: EventId) {
    app.change(|state| {
        let cause = state.run.session().trace().event(event).map(|row| row.cause);
        let is_start = state.run.code_of(event).is_some_and(|code| code.is_start);
        event = cause.filter(|cause| is_start && state.step_number(*cause).is_some()).unwrap_or(event);
        state.why_state.unfold(event);
    });
    run::go_to(app, event);
    if app.state().step_number(event).is_none() {
        run::select(app, None); // The diagram would show the event's vector clock and causal past.
    }
}

/// Plays the steps from the first one, or stops that.
pub(crate) fn play(app: &App) {
    let first = app.state().story().filter(|why| why.autoplay.is_none()).and_then(|why| why.events().first().copied());
    first.into_iter().for_each(|event| run::go_to(app, event));
    set_autoplay(app, first.is_some());
}

fn set_autoplay(app: &App, is_on: bool) {
    app.change(|state| {
        let autoplay = Autoplay { at: state.run.cursor(), until: browser::now() + STEP_TIME };
        state.why_state.set_autoplay(is_on.then_some(autoplay));
    });
}

/// Replaces the run with that of edited code. If that fails too, its story opens at the same step.
pub(crate) fn keep_open(app: &App, replace: impl FnOnce()) {
    let (step, earlier) = (app.state().run.cursor(), app.state().why_state.interrupted);
    let earlier = earlier.filter(|it| it.resumed_at.is_none_or(|at| at == step)).map(|it| (it.step, it.end));
    let story = earlier.or(app.state().story().map(|why| (step, why.at)));
    let story = story.map(|(step, end)| InterruptedStory { step, end, resumed_at: None });
    replace();
    app.change(|state| state.why_state.interrupted = story);
}

/// Opens an interrupted story again, once the run can be played to its failure.
fn resume(app: &App) {
    let (step, end) = {
        let State { run, programs, why_state, .. } = &*app.state();
        let Some(story) =
            why_state.interrupted.filter(|it| it.resumed_at.is_none() && run.session().awaited().is_none())
        else {
            return;
        };
        match programs.outcome(run) {
            Some(outcome) if outcome.is_violated => (story.step, outcome.at),
            None if run.capabilities().needs_runtime => return,
            _ => (story.step, story.end),
        }
    };
    app.change(|State { run, why_state, .. }| {
        let story = why_state.interrupted.take();
        if run.playing() || run.cursor().time != step.time {
            return; // The reader has gone elsewhere meanwhile.
        }
        run.record(end.time, MOST_AT_ONCE);
        // Several events may have the step's time.
        if step.latest().and_then(|event| run.session().trace().event(event)).is_some_and(|row| row.at == step.time) {
            run.go_to(step.events);
        }
        why_state.interrupted = story.map(|it| InterruptedStory { resumed_at: Some(run.cursor()), ..it });
        if let Some(violation) = run.session().violations().first() {
            why_state.notice(run, violation.invariant);
        }
    });
}

/// A story opens at the moment of its failure, or beside JavaScript at the code that a fatal kill cut short.
/// A reader who stands at an earlier step, as after an edit, stays there.
fn show_first(state: &mut State) {
    let shows_program = state.is_workbench() && state.editor.is_javascript;
    let State { run, why_state, .. } = state;
    why_state.set_shown(true);
    let Some(why) = why_state.why() else { return };
    let from = run.cursor();
    let to = why.before_fatal_kill().filter(|_| shows_program).unwrap_or_else(|| why.moment(run));
    if from.events >= why.at.events {
        run.selection.take_if(|it| matches!(it, Selection::Event(_)));
        if from.events > to.events && !run.moving() {
            why_state.rewound = Some(Rewound { from, hash: run.session().hash(), to });
            run.return_to(to);
        }
    } else if let Some(event) = from.latest() {
        why_state.unfold(event);
    }
}

/// Returns to where the run stood before its story opened, unless the reader has gone elsewhere.
pub(crate) fn undo_rewind(app: &App) {
    let Some(Rewound { from, to, .. }) = app.state().why_state.rewound else { return };
    app.change(|State { run, why_state, .. }| {
        why_state.rewound = None;
        if run.cursor() == to && !run.moving() {
            run.return_to(from);
            why_state.set_shown(false);
        }
    });
}

/// Fits the diagram to its panel, and plays the next step when it is due.
pub(crate) fn frame(app: &App) {
    resume(app);
    if app.state().story().is_none() {
        return undo_rewind(app);
    }
    if app.state().story().is_some_and(|why| why.story().is_some() && !why.was_shown) {
        app.change(show_first);
    }
    let autoplay = app.state().story().and_then(|why| why.autoplay);
    let width = browser::element(BODY).map_or(0, |body| body.client_width());
    if width > 0 && width != app.state().ui.story_width {
        app.change_ui(|ui| ui.story_width = width);
    }
    let cursor = app.state().run.cursor();
    match autoplay {
        // The reader has gone elsewhere.
        Some(Autoplay { at, .. }) if at != cursor => set_autoplay(app, false),
        Some(Autoplay { until, .. }) if until < browser::now() => set_autoplay(app, step(app, true)),
        _ => {}
    }
}

/// Saves the story as a picture.
pub(crate) fn save_svg(app: &App) {
    let state = app.state();
    if let Some(sequence) = state.sequence() {
        browser::save(&format!("{}-story.svg", state.run.file_name()), "image/svg+xml", &sequence.svg());
    }
}

/// Copies the story as a block of Markdown.
pub(crate) fn copy_mermaid(app: &App) {
    let Some(text) = app.state().sequence().map(|sequence| sequence.mermaid()) else { return };
    let app = app.clone();
    browser::copy(&format!("```mermaid\n{text}```\n"), move |is_copied| {
        if !is_copied {
            browser::save(&format!("{}-story.mmd", app.state().run.file_name()), "text/plain", &text);
        }
        app.remark(if is_copied { COPIED } else { SAVED_INSTEAD });
    });
}
