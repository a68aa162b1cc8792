//! The bar below a script whose rules the reader changes: the question whether it is still right, and its answer.

use super::status::{cannot_run, warnings};
use super::toolbar::link;
use crate::app::actions::searches::{change_rule, hunt, told_find};
use crate::app::browser;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::editor::script_settings;
use crate::app::panels::widgets::controls::act;
use crate::app::state::State;
use crate::app::state::editor::rule_change::RuleChange;
use crate::locale::word;
use netsplit_script::Changed;
use netsplit_text::{Localise, Words, told, words};
use yew::prelude::*;

/// The id of the button that asks.
const ASK_ID: &str = "ask";

const ASK: Words = words("Is it still right?", "它还正确吗？");
const TAKE_BACK: Words = words("Take back my change", "撤回我的改动");
const INVITATION: Words = words(
    "Change a rule above: weaken a condition, or delete a line. Then ask.",
    "请修改上面的某条规则：放宽一个条件，或删掉一行。然后提问。",
);
const UNCHANGED: Words = words(
    "You have changed no rule yet, so this is still the original. Edit a line above first.",
    "你还没有修改任何规则，这仍是原来的协议。请先编辑上面的某一行。",
);
const READY: Words = words(
    "Netsplit will search for a run that fails with your change, and holds without it.",
    "Netsplit 会寻找这样的运行：有你的改动就失败，没有就通过。",
);
const WILL_FIT: Words = words(
    "When you ask, the original's checks below will be fitted to your variables.",
    "你提问时，下方原有的检查会随你的变量作相应调整。",
);
const HAS_MISTAKE: Words = words("The script cannot run, so it cannot be searched.", "脚本无法运行，因此无法搜索。");
const CHECKS: Words = words(
    "You have changed a promise, an invariant or the drawing. The question is whether your rules keep the original promises, so undo that edit.",
    "你修改了承诺、不变式或绘图。这里问的是你的规则是否仍满足原来的承诺，所以请撤销那处改动。",
);
const OWN_CHECKS: Words = words("Or search with your own invariants", "或者用你自己的不变式搜索");

pub(super) fn question(app: &App, state: &State, change: &RuleChange) -> Html {
    let language = state.ui.language;
    let search = state.find_search.as_ref().filter(|search| search.is_running());
    let (sign, label, action, onclick) = match search {
        Some(_) => (Icon::Close, word::GIVE_UP, "stop-search", act(app, told_find::stop)),
        None => (Icon::Search, ASK, "ask", act(app, change_rule::ask)),
    };
    let (name, answer) = answer(app, state, change);
    html! {
        <div class="question">
            <div class="question-answer" role="group" tabindex="0" aria-label={language.of(word::RESULT)} data-answer={name}>
                <div id="script-said" role="status">{ answer }{ warnings(app, state) }</div>
                if let Some(reason) = &state.editor.file_error { <p class="wrong" role="alert">{ reason.told(language) }</p> }
                { script_settings::overrides(&state.run, language) }
            </div>
            // One element for both, so that it keeps the focus.
            <button type="button" id={ASK_ID} class={classes!("button", "check-button", search.is_none().then_some("primary"))} {onclick}
                data-action={action} title={search.is_none().then_some("Ctrl+Enter")}>{ icon(sign) }<span>{ language.of(label) }</span></button>
            if let Some(search) = search {
                <p class="faint">
                    <progress max="100" value={search.percent().to_string()} aria-labelledby="script-said" />
                    { language.pick(search.status().1) }
                </p>
            } else if !change.edits.is_empty() {
                <button type="button" class="button" onclick={act(app, change_rule::take_back)} data-action="take-back">
                    { icon(Icon::Undo) }<span>{ language.of(TAKE_BACK) }</span>
                </button>
            }
        </div>
    }
}

/// The answer's name for styles and tests, and its text.
fn answer(app: &App, state: &State, change: &RuleChange) -> (&'static str, Html) {
    let language = state.ui.language;
    let say = |class: &'static str, text: &str| html! { <p {class}>{ text.to_owned() }</p> };
    // Until the checks fit the rules, their mistakes are not the reader's.
    if let Changed::Blinds(why) = &change.changed {
        let why = told!([why], "Nothing can be judged, because {why}.", "无法评判，因为{why}。");
        return (
            "unknown",
            html! { <p><strong>{ language.of(word::UNKNOWN_ANSWER) }</strong>{ " " }{ language.pick(why) }</p> },
        );
    }
    if state.editor.fitted_text().is_some() {
        return ("none", say("faint", language.of(WILL_FIT)));
    }
    if let Some(reasons) = cannot_run(app, state) {
        let has_mistake = !state.editor.mistakes.is_empty() || state.editor.refused.is_some();
        return (
            "mistake",
            html! { <>if change.is_asked && has_mistake { { say("wrong", language.of(HAS_MISTAKE)) } }{ reasons }</> },
        );
    }
    let search = state.find_search.as_ref();
    if let Some(search) = search.filter(|search| search.is_running()) {
        return ("searching", say("", &language.pick(search.status().0)));
    }
    if let Some(error) = search.and_then(|search| search.error.as_ref()) {
        return ("error", say("wrong", &language.pick(error.localise())));
    }
    let linked = state.run.own_notes().filter(|own| own.search.is_some() && !state.editor.is_ahead());
    if let Some(covered) = linked.and_then(|own| own.answer.clone()).or_else(|| search?.covered()) {
        let search_on = act(app, |app| {
            browser::focus(ASK_ID);
            change_rule::search_on(app);
        });
        let is_unknown = search.is_some_and(|search| search.doubt().is_some());
        let (name, headline) = if is_unknown { ("unknown", word::UNKNOWN_ANSWER) } else { ("nothing", word::NO_FIND) };
        let text = html! {
            <p>
                <strong>{ language.of(headline) }</strong>{ " " }{ language.pick(covered) }
                { link("search-on", language.of(word::SEARCH_ON), search_on) }
            </p>
        };
        return (name, text);
    }
    match change.changed {
        Changed::Nothing if change.is_asked => ("unchanged", say("unsure", language.of(UNCHANGED))),
        Changed::Nothing => ("none", say("", language.of(INVITATION))),
        Changed::Rules(_) | Changed::Blinds(_) => ("none", say("faint", language.of(READY))),
        Changed::Checks => {
            let hunt = link("own-checks", language.of(OWN_CHECKS), act(app, hunt::open));
            ("checks", html! { <p class="unsure">{ language.of(CHECKS) }{ hunt }</p> })
        }
    }
}
