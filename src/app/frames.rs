//! The frame loop. Each frame advances, draws and measures the run. Some frames also update the panels and the address.

use super::actions::analysis::story;
use super::actions::editor::{program, script};
use super::actions::labs::work::Persistence;
use super::actions::lessons::{lesson, notes, own_notes};
use super::actions::playing::by_hand;
use super::actions::searches::{break_rule, hunt, retest, told_find};
use super::actions::shell::link;
use super::browser::{self, parts};
use super::handle::App;
use super::state::State;
use super::state::analysis::comparison::name_of_number;
use super::state::lessons::lesson::StepEnd;
use super::state::playing::describe;
use super::state::searches::progress;
use super::state::shell::ui::{Detail, Dialog};
use netsplit_parts::later;

/// A frame that comes after so many milliseconds is late.
const LATE: f64 = 25.0;
/// A frame's budget for playing, in milliseconds; drawing needs the rest.
const BUDGET: f64 = 6.0;
/// Where drawing alone makes frames late, as in a flood, playing gets a third of the time, up to so many milliseconds.
const LARGEST_BUDGET: f64 = 100.0;
/// While a run plays, panels look again this often, in milliseconds; if that makes frames late, less often.
const BREATH: std::ops::RangeInclusive<f64> = 100.0..=400.0;

/// Frame after frame.
pub(crate) struct Frames {
    app: App,
    /// How often panels look again, and whether they did right before this frame.
    breath: f64,
    breathed: bool,
    persistence: Persistence,
    /// Whether the visit's first address has been answered.
    has_arrived: bool,
}

impl Frames {
    /// The frame loop of an app.
    pub fn new(app: App) -> Frames {
        Frames {
            app,
            breath: *BREATH.start(),
            breathed: false,
            persistence: Persistence::default(),
            has_arrived: false,
        }
    }

    /// A frame at a time, so many milliseconds after the one before.
    pub fn next(&mut self, time: f64, wall: f64) {
        let begun = browser::now();
        let app = &self.app;
        if app.address().borrow().is_late(begun) {
            app.address().borrow_mut().hide_run();
            app.notify();
        }
        later!(|app: &App| { follow_searches(app) });
        notes::load(app);
        let Some(mut guard) = app.borrow_mut() else { return };
        let state = &mut *guard;
        let executed = later!(|state: &mut State| -> bool { state.hear_program() }) == Some(true);
        if state.theory.is_some() {
            let faded = state.ui.fade(begun);
            let news = later!(|app: &App, state: &mut State, time: f64, wall: f64| -> bool {
                play_theory(app, state, time, wall)
            });
            drop(guard);
            return if news == Some(true) || faded || executed {
                app.notify()
            };
        }
        let step_end = state.advance_lesson();
        let (was_playing, was_moving) = (state.run.playing(), state.run.moving());
        let budget = (wall / 3.0).clamp(BUDGET, LARGEST_BUDGET);
        let moved = state.run.play(wall, || browser::now() - begun > budget);
        let stopped = was_playing && !state.run.playing();
        let has_met_note = was_moving != state.run.moving();
        let exercise = later!(|state: &mut State| -> ExerciseNews { hear_exercise(state) }).unwrap_or_default();
        state.sync();
        if stopped && state.run.alarm().is_some() && state.lesson.is_none() {
            // The inspector would take the room of the story.
            state.run.selection = None;
        }
        let faded = state.ui.fade(begun);
        if stopped && let Some(text) = state.run.limit_here(state.ui.language) {
            state.ui.remark(text, begun);
        }
        if stopped && state.run.awaits_move() && state.can_switch_by_hand() && state.has_inboxes() {
            state.tell_last_move(begun);
        }
        let moved = moved || state.run.breakpoints.underway().is_some();
        let pursued = state.run.pursue(|| browser::now() - begun > BUDGET);
        state.tell_break(begun);
        let has_milestones = state.offers_milestones() && state.run.find_milestones(|| browser::now() - begun > BUDGET);
        let tools = later!(|app: &App, state: &mut State, begun: f64| -> ToolNews { hear_tools(app, state, begun) });
        let ToolNews { hunted, learned, is_script_due } = tools.unwrap_or_default();
        let State { run, consistency, verdict, .. } = state;
        let has_history_news = consistency.frame(run, begun);
        let judged = has_history_news | verdict.frame(run, consistency, has_history_news);
        let has_story =
            later!(|state: &mut State, judged: bool| -> bool { state.notice_failure(judged) }) == Some(true);
        let news = has_story | judged | learned | executed | has_milestones | has_met_note;
        let mut stage = app.stage().borrow_mut();
        if news || moved {
            stage.stale();
        }
        if moved || executed {
            app.address().borrow_mut().stale();
        }
        if pursued {
            stage.follow(state);
        }
        stage.watch(state);
        stage.frame(state, time);
        drop((stage, guard));
        let (frames, has_failed) = (&mut *self, exercise.has_failed);
        later!(|frames: &mut Frames, step_end: Option<StepEnd>, is_script_due: bool, has_failed: bool| {
            frames.act_on(step_end, is_script_due, has_failed);
        });
        by_hand::fit_inboxes(&self.app);
        self.pace_panels(wall);
        // The panels show how much of the rest has arrived, too.
        let is_loading = !parts::has_tools() && !self.app.state().ui.has_download_failed;
        self.breathed = (moved || is_loading) && self.app.since_notified() > self.breath;
        let app = &self.app;
        let measured = later!(|app: &App| -> bool { measure(app) }) == Some(true);
        let has_tool_news = measured || hunted || exercise.has_news || step_end.is_some();
        if stopped || faded || self.breathed || news || pursued || has_tool_news {
            app.notify();
        }
        let due = app.address().borrow().due(time);
        if due {
            link::save(app);
            app.address().borrow_mut().written(time);
        }
    }

    /// Does what a frame has made due in lessons, the editor and stories. It needs the state not to be borrowed.
    fn act_on(&mut self, step_end: Option<StepEnd>, is_script_due: bool, has_exercise_failed: bool) {
        let app = &self.app;
        match step_end {
            Some(StepEnd::Passed) => lesson::settle(app),
            Some(StepEnd::WithoutAction) => lesson::skip(app),
            None => {}
        }
        if is_script_due {
            script::rerun(app);
        }
        if has_exercise_failed {
            script::show_failure(app);
        }
        self.persistence.frame(app);
        if !self.has_arrived && !app.address().borrow().is_unanswered() {
            self.has_arrived = true;
            own_notes::reopen_form(app);
        }
        story::frame(app);
        retest::go_on(app);
    }

    /// Panels of a large run take a while to render: then they look less often, so that most frames are on time.
    fn pace_panels(&mut self, wall: f64) {
        if self.breathed {
            let factor = if wall > LATE { 1.5 } else { 0.9 };
            self.breath = (self.breath * factor).clamp(*BREATH.start(), *BREATH.end());
        }
    }
}

fn follow_searches(app: &App) {
    break_rule::go_on(app);
    hunt::go_on(app);
    told_find::go_on(app);
    program::go_on(app);
}

#[derive(Default)]
struct ExerciseNews {
    has_news: bool,
    /// Whether the check of the code has failed in this frame.
    has_failed: bool,
}

fn hear_exercise(state: &mut State) -> ExerciseNews {
    let had_failed = state.exercise_runner.failure().is_some();
    let has_news = state.open_lab.listen() | state.exercise_runner.listen();
    ExerciseNews { has_news, has_failed: !had_failed && state.exercise_runner.has_failed(&state.editor.text) }
}

#[derive(Default)]
struct ToolNews {
    /// Whether the hunt has something new to show.
    hunted: bool,
    /// The same for the open question or story.
    learned: bool,
    is_script_due: bool,
}

fn hear_tools(app: &App, state: &mut State, begun: f64) -> ToolNews {
    state.hunt.has_unseen_end &= !progress::shows_hunt(state);
    let State { run, why_state, hunt, editor, .. } = state;
    let hunted = hunt.listen(begun);
    let is_script_due = editor.is_due(begun);
    let learned = why_state.frame(run, || browser::now() - begun > BUDGET);
    if let Some(lit) = why_state.found().filter(|_| learned) {
        app.stage().borrow_mut().bring(lit, run.session());
    }
    ToolNews { hunted, learned, is_script_due }
}

/// A frame of a page of theory; true if panels should look again.
fn play_theory(app: &App, state: &mut State, time: f64, wall: f64) -> bool {
    let language = state.ui.language;
    let Some(theory) = &mut state.theory else { return false };
    let (moved, news) = theory.frame(wall, app.since_notified() > *BREATH.start());
    let mut stage = app.stage().borrow_mut();
    if moved {
        stage.stale();
    }
    stage.frame_tables(theory, language, time);
    news
}

/// Measures the run while somebody looks at the measures, and plays the background runs; true if there is something new.
fn measure(app: &App) -> bool {
    let state = app.state();
    let mut metrics = app.metrics().borrow_mut();
    metrics.work();
    let measured = metrics.news && app.since_notified() > *BREATH.start();
    metrics.news &= !measured;
    let inspected = state.ui.detail == Detail::Performance && state.inspector().is_shown();
    let shown = inspected || state.ui.dialog == Some(Dialog::Performance);
    let language = state.ui.language;
    let other = state.compared.as_ref();
    let title = match other {
        Some(_) => name_of_number(&state.run, state.run.branches().current(), language),
        None => describe::title(state.run.session().scenario(), language).to_owned(),
    };
    let other = other.map(|it| (it.session(), name_of_number(&state.run, it.number(), language)));
    (shown && metrics.look(&state.run, &title, other)) || measured
}
