//! The panel "Try to break it": the protocol's rules, each with a switch. It takes the place of the left panel.

mod outcome;

use crate::app::actions::searches::break_rule;
use crate::app::actions::shell::visit;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::icons::Icon;
use crate::app::panels::use_app;
use crate::app::panels::widgets::controls::{icon_button, on_command};
use crate::app::state::shell::command::Command;
use crate::locale::word;
use netsplit_protocols::Bug;
use netsplit_teaching::address::Address;
use netsplit_teaching::lesson::puzzle_of_bug;
use netsplit_text::{Words, told, words};
use yew::prelude::*;

const HEADING: &str = "break-heading";
const HUNT_AS_IT_IS: Words = words("Search this scenario as it is", "按原样搜索此场景");
const OTHER_RULE: Words = words("Change any other rule, in the script", "在脚本中修改任何其他规则");
const PUZZLE: Words = words("Puzzle: break it yourself", "谜题：亲手破坏它");
const DEEPER: Words =
    words("Search for a condition, or try every order of events", "搜索某个条件，或尝试事件的所有顺序");

#[component]
pub(crate) fn BreakPanel() -> Html {
    let app = use_app();
    use_effect_with((), |()| {
        browser::focus(HEADING);
    });
    let shown = {
        let state = app.state();
        state.rule_trial.as_ref().and_then(|trial| {
            let (name, _) = outcome::status(&state, trial, &trial.phase(&state.run)?);
            Some((trial.rule, name, trial.runs > 0))
        })
    };
    use_effect_with(shown, |shown| shown.iter().for_each(|(rule, ..)| reveal_outcome(rule)));
    let (about, language) = (app.state().run.about(), app.language());
    let protocol = about.title;
    let how = told!(
        [protocol],
        "{protocol}: switch a rule off, and Netsplit tries runs with random faults until one fails.",
        "{protocol}：关闭一条规则，Netsplit 就会尝试带有随机故障的运行，直到有一次失败。"
    );
    html! {
        <section class="text-panel break" id="panel-text" role="complementary" aria-labelledby={HEADING}>
            <div class="break-head">
                <h2 id={HEADING} tabindex="-1">{ language.of(word::TRY_TO_BREAK) }</h2>
                { icon_button(Icon::Close, language.of(word::CLOSE), act(&app, break_rule::close)) }
            </div>
            <p class="faint">{ language.pick(how) }</p>
            <ul>{ for about.bugs_with_rules().map(|it| rule(&app, it)) }</ul>
            if app.state().offers_rule_change() {
                <button type="button" class="link" onclick={on_command(&app, Command::ChangeRule)}>{ language.of(OTHER_RULE) }</button>
            }
            <button type="button" class="link" onclick={on_command(&app, Command::Hunt)} title={Command::Hunt.title(language)}
                data-action="hunt-as-it-is">{ language.of(HUNT_AS_IT_IS) }</button>
            <button type="button" class="link" onclick={on_command(&app, Command::Find)} title={Command::Find.title(language)}>
                { language.of(DEEPER) }
            </button>
        </section>
    }
}

fn rule(app: &App, rule: &'static Bug) -> Html {
    let state = app.state();
    let (run, language, trial) = (&state.run, state.ui.language, state.rule_trial.as_ref());
    let is_off = match trial.filter(|trial| trial.is_searching()) {
        Some(trial) => trial.rule == rule,
        None => run.session().scenario().bugs.iter().any(|name| name == rule.name),
    };
    let switch = if is_off { break_rule::switch_on } else { break_rule::switch_off };
    // A story or a find's notes say themselves what the bug does.
    let is_told = state.story().is_some() || run.told_find().is_some();
    html! {
        <li class="break-rule" data-rule={rule.name}>
            <button type="button" role="switch" id={switch_id(rule)} aria-checked={(!is_off).to_string()}
                onclick={act(app, move |app| switch(app, rule))}>{ language.of(rule.rule_text()) }</button>
            // It is there while the rule is on, too: the search would give the solution away.
            if let Some(name) = puzzle_of_bug(run.about().name, rule.name) {
                <button type="button" class="link break-puzzle" aria-describedby={switch_id(rule)} data-action="puzzle"
                    onclick={act(app, move |app| visit::go_to(app, &Address::Puzzle(name)))}>{ language.of(PUZZLE) }</button>
            }
            if is_off && !is_told { <p class="faint">{ language.of(rule.what) }</p> }
            { outcome::outcome(app, trial.filter(|trial| trial.rule == rule)) }
        </li>
    }
}

/// Scrolls to what stands below a rule, but not so far that its switch is hidden.
fn reveal_outcome(rule: &Bug) {
    let item = browser::element(&switch_id(rule)).and_then(|switch| switch.parent_element());
    let Some((item, panel)) = item.zip(browser::element("panel-text")) else { return };
    let (inner, outer) = (item.get_bounding_client_rect(), panel.get_bounding_client_rect());
    let hidden = (inner.bottom() - outer.bottom()).max(0.0).min(inner.top() - outer.top());
    panel.set_scroll_top(panel.scroll_top() + hidden as i32);
}

fn switch_id(rule: &Bug) -> String {
    format!("rule-{}", rule.name)
}

fn act(app: &App, action: impl Fn(&App) + 'static) -> Callback<MouseEvent> {
    let app = app.clone();
    Callback::from(move |_| action(&app))
}
