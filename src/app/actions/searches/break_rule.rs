//! "Try to break it": switches a rule off to get a run that fails, and on again to replay that run.

use super::{change_rule, hunt, told_find};
use crate::app::actions::playing::edit;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::state::State;
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::searches::break_rule::{Phase, RuleTrial, Source};
use crate::app::state::shell::ui::{Place, Small, Text, was_open};
use netsplit_protocols::Bug;
use netsplit_run::{Prose, Scenario};
use netsplit_script::Changed;
use netsplit_search::hunt::{scenario_of_bug, without_bug};
use netsplit_sim::{EventId, Span, Time};
use netsplit_text::{Bilingual, Words, told, words};

/// A replay takes about so many seconds of watching.
const REPLAY_SECONDS: u64 = 4;

const FOUND: Words = words(
    "A search found this run. It fails because this rule is off.",
    "这次运行由搜索找到。它因这条规则被关闭而失败。",
);
const REPLAYED: Words = words(
    "This run has the seed, the faults and the requests of the run without the rule.",
    "这次运行的种子、故障和请求与关闭规则时的运行相同。",
);

/// Shows the protocol's rules. Where there are none, or no place for them, it hunts in the scenario as it is.
/// A changed rule is searched in its own way.
pub(crate) fn open(app: &App) {
    if app
        .state()
        .editor
        .rule_change
        .as_ref()
        .is_some_and(|change| matches!(change.changed, Changed::Rules(_) | Changed::Blinds(_)))
    {
        return change_rule::ask(app);
    }
    let has_panel = {
        let State { run, lesson, ui, .. } = &*app.state();
        run.about().has_rules() && lesson.is_none() && !ui.embedded && !ui.presenting
    };
    if !has_panel {
        return hunt::open(app);
    }
    app.change_ui(|ui| {
        (ui.text, ui.left_open, ui.small) = (Some(Text::Break), true, Small::Text);
        ui.welcome = false;
    });
}

/// Closes the panel. The run stays.
pub(crate) fn close(app: &App) {
    app.change_ui(|ui| (ui.text, ui.left_open) = (None, was_open("left", false)));
    // The menu Tools opens it again, on every screen.
    browser::focus("more");
}

/// Searches for a run that fails without a rule. From the replay of such a run, it goes back to that run.
pub(crate) fn switch_off(app: &App, rule: &'static Bug) {
    let is_searching = app.change(|State { run, rule_trial, hunt, .. }| {
        hunt.stop();
        run.set_playing(false);
        let is_replayed = |it: &RuleTrial| it.failing.is_some() && matches!(it.phase(run), Some(Phase::Replaying));
        let earlier = rule_trial.take().filter(|it| it.rule == rule && is_replayed(it));
        rule_trial.insert(earlier.unwrap_or_else(|| RuleTrial::search(run.about().name, rule))).is_searching()
    });
    if !is_searching {
        show_failure(app);
    }
}

/// Gives the search up. The open run and its rules stay as they are.
pub(crate) fn stop(app: &App) {
    app.change(|state| state.rule_trial.take_if(|trial| trial.is_searching()));
}

/// Follows the search for a frame, and opens the failing run at its end.
pub(crate) fn go_on(app: &App) {
    let Some(mut state) = app.borrow_mut() else { return };
    let is_left = state.ui.text != Some(Text::Break) || state.has_theory();
    let Some(trial) = state.rule_trial.as_mut().filter(|trial| trial.is_searching()) else { return };
    if is_left {
        return trial.stop();
    }
    if !trial.listen(browser::now()) {
        return;
    }
    let is_over = !trial.is_searching();
    drop(state);
    if is_over { show_failure(app) } else { app.notify() }
}

/// Ends the search, and opens its find as a told run. Without a find, it opens the gallery's run of the bug.
pub(crate) fn show_failure(app: &App) {
    let failing = app.change(|State { run, rule_trial, .. }| {
        let trial = rule_trial.as_mut()?;
        trial.stop();
        let rule = trial.rule.rule_text();
        let failing = match trial.failing.take() {
            Some((found, source @ Source::Search(_))) => {
                (titled(found, told!([rule], "Rule off: {rule}", "关闭规则：{rule}"), FOUND), source)
            }
            _ => (scenario_of_bug(run.about().name, trial.rule.name)?, Source::Gallery),
        };
        Some((trial.failing.insert(failing).0.clone(), trial.notes.clone()))
    });
    let Some((scenario, notes)) = failing else { return };
    told_find::show(app, scenario, notes.as_deref());
    // A phone has no room for a story beside the panel, which says where the run comes from.
    if app.state().ui.left_open {
        app.change_ui(|ui| ui.small = Small::Text);
    }
}

/// Ends a search without the rule, or else replays the open run with the rule, and with all that was done to that run.
pub(crate) fn switch_on(app: &App, rule: &'static Bug) {
    let idle_until = idle_until(&app.state().run);
    let replay = app.change(|State { run, rule_trial, .. }| {
        if rule_trial.take_if(|trial| trial.is_searching()).is_some() {
            return None;
        }
        rule_trial.take_if(|trial| trial.rule != rule || trial.phase(run).is_none());
        let trial = rule_trial.get_or_insert_with(|| RuleTrial::new(rule));
        Some(trial.replay.insert(replay_of(run, rule)).clone())
    });
    let Some(mut run) = replay.and_then(|scenario| start(app, scenario)) else { return };
    run.reach(idle_until, u32::MAX);
    edit::begin_anew(app, run, true, None);
    if browser::wants_calm() {
        finish_replay(app);
    }
}

/// Goes to the end of the replay, where it has a verdict.
pub(crate) fn finish_replay(app: &App) {
    app.change(|state| state.run.go_to_end());
    app.stage().borrow_mut().show_whole();
}

fn replay_of(run: &CurrentRun, rule: &Bug) -> Scenario {
    let text = rule.rule_text();
    let session = run.session();
    let mut scenario = without_bug(session.scenario().clone().with_deeds(session.interventions()), rule.name);
    // They describe the run with the bug, such as who leads in it.
    scenario.expect.clear();
    scenario.until = scenario.until.max(session.recorded_until());
    let watched = scenario.until.since(idle_until(run));
    scenario.pace = Span::millis(watched.0.div_ceil(Span::millis(REPLAY_SECONDS).0).max(1));
    titled(scenario, told!([text], "Rule on: {text}", "开启规则：{text}"), REPLAYED)
}

/// The last moment before anything follows the start. Most of a short run can be the wait for its first timeout.
fn idle_until(run: &CurrentRun) -> Time {
    let trace = run.session().trace();
    trace.event(EventId(trace.first_after(Time::ZERO))).map_or(Time::ZERO, |row| Time(row.at.0 - 1))
}

fn titled(scenario: Scenario, title: Bilingual, watch: Words) -> Scenario {
    let prose = |title, watch: &str| Prose { title, watch: watch.to_owned() };
    Scenario {
        name: String::new(),
        prose: prose(title.en, watch.en),
        prose_zh: Some(prose(title.zh, watch.zh)),
        ..scenario
    }
}

fn start(app: &App, scenario: Scenario) -> Option<CurrentRun> {
    CurrentRun::start(scenario).map_err(|reason| app.show_error(Place::Intervention, reason)).ok()
}
