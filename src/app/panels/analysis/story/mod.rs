//! The story of a failure: the contradiction, the steps as a sequence diagram, its origin and its triggers.

mod diagram;

use super::assumptions;
use super::why::evidence;
use crate::app::actions::analysis::{compare, story};
use crate::app::actions::searches::break_rule;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::icons::Icon;
use crate::app::panels::searches::shorter_run;
use crate::app::panels::widgets::controls::{act, button, icon_button};
use crate::app::state::State;
use crate::app::state::analysis::why::Why;
use crate::app::state::shell::ui::Text;
use crate::locale::word;
use netsplit_analysis::why::DEADLOCK;
use netsplit_exchange::Sequence;
use netsplit_text::{Words, words};
use std::collections::BTreeSet;
use yew::prelude::*;

pub(crate) const STORY: Words = words("Story", "经过");
const FAILS: Words = words("This run fails.", "这次运行出错了。");
const THE_BUG: Words = words("The bug: ", "缺陷：");
const CLOSE: Words = words("Close the story", "收起故障经过");
const PLAY: Words = words("Play the steps", "逐步播放");
const STOP: Words = words("Stop the steps", "停止播放");
const SWITCH_ON: Words = words("Switch the rule on", "开启这条规则");
const COMPARE: Words = words("Compare with the run that holds", "与不出错的运行对比");
const WHOLE_RUN: Words = words("Show the whole run", "显示完整的运行");
const SAVE_SVG: Words = words("Save as SVG", "保存为 SVG");
const PICTURE: Words = words("Picture", "图示");
const EVERY_STEP: Words = words("Every step", "每一步");
const COPY_MERMAID: Words = words("Copy as Mermaid", "复制为 Mermaid");

/// A story with so many nodes leaves the figure more of the width.
const FEW_LANES: usize = 3;

/// It takes the place of the space-time diagram and of the callout.
pub(crate) fn story(app: &App) -> Html {
    let state = app.state();
    let Some((why, name)) = state.story().and_then(|why| Some((why, why.failure()?))) else { return Html::default() };
    let (language, sequence) = (state.ui.language, state.sequence());
    let title = match why.story().map(|story| &story.contradiction).or(why.contradiction.as_ref()) {
        Some(contradiction) => Sequence::quoted(language.either(contradiction)),
        None if name == DEADLOCK => language.of(word::DEADLOCK).to_owned(),
        None if state.conclusion().holds().is_none() => language.of(word::NO_VERDICT).to_owned(),
        None if why.works() => language.of(FAILS).to_owned(),
        None => language.pick(word::one_broken(super::badge::in_words(&state.run, name))),
    };
    let cause = sequence.map(|it| it.say(&it.story.cause)).filter(|cause| !cause.is_empty());
    let settings = sequence.map(|it| it.say(&it.story.settings)).filter(|settings| !settings.is_empty());
    // Alone, the bug's sentence would read as a rule of the protocol.
    let has_bug = why.story().is_some_and(|story| story.bug.is_some());
    let (sign, play) = if why.autoplay.is_some() { (Icon::Pause, STOP) } else { (Icon::Play, PLAY) };
    let nodes: BTreeSet<_> = why
        .story()
        .iter()
        .flat_map(|it| &it.steps)
        .filter(|step| !step.is_folded)
        .filter_map(|step| step.node)
        .collect();
    let take_turns = act(app, |app| app.change_ui(|ui| ui.prefers_figure ^= true));
    let lanes = if why.story().is_some() && nodes.len() <= FEW_LANES { "few" } else { "many" };
    html! {
        <section class="failure-story" id={story::PANEL} tabindex="-1" aria-label={language.of(STORY)}
            data-why="violation" data-lanes={lanes} data-prefers-figure={state.ui.prefers_figure.then_some("")} data-busy={why.works().to_string()}>
            <div class="story-banner" data-alarm={name}>
                <div class="story-said" role="alert">
                    if let Some(settings) = settings { <p class="story-settings">{ settings }</p> }
                    <h2>{ title }</h2>
                    if why.worded_violation.is_none() { <code class="large-only">{ for sequence.map(Sequence::values) }</code> }
                    { for assumptions::excuse(app) }
                    if let Some(cause) = cause { <p>if has_bug { { language.of(THE_BUG) } }<span data-story-cause="">{ cause }</span></p> }
                </div>
                <div class="story-actions">
                    <button type="button" class="button" data-action="take-turns" onclick={take_turns.clone()}>
                        { language.of(if state.ui.prefers_figure { EVERY_STEP } else { PICTURE }) }
                    </button>
                    if why.events().len() > 1 { { button(Some(sign), language.of(play), act(app, story::play)) } }
                    { for switch_on(app, &state, why) }
                    if state.is_workbench() {
                        <button type="button" class="button" data-action="figure" aria-pressed={state.ui.prefers_figure.to_string()}
                            onclick={take_turns}>{ language.of(PICTURE) }</button>
                    }
                </div>
                { icon_button(Icon::Close, language.of(CLOSE), act(app, story::close)) }
            </div>
            { shorter_run::offer(app) }
            <div class="story-body" id={story::BODY}>
                if let Some(sequence) = sequence {
                    if !sequence.story.steps.is_empty() { <diagram::Diagram /> }
                    { footer(app, why, sequence) }
                } else {
                    { without_story(app, &state, why) }
                }
            </div>
        </section>
    }
}

/// The button that replays the run without its bug, unless the panel of rules is in view or has no room.
fn switch_on(app: &App, State { run, ui, lesson, .. }: &State, why: &Why) -> Option<Html> {
    let bug = why.story()?.bug.as_deref()?;
    let rule = run.about().bugs_with_rules().find(|rule| rule.name == bug)?;
    let is_in_view = ui.text == Some(Text::Break) && ui.left_open && !browser::is_small();
    let app = app.clone();
    let onclick = Callback::from(move |_| {
        break_rule::open(&app);
        break_rule::switch_on(&app, rule);
    });
    (!is_in_view && !ui.embedded && lesson.is_none()).then(|| button(None, ui.language.of(SWITCH_ON), onclick))
}

/// The check's own evidence, while the worker searches or after it has given up.
fn without_story(app: &App, state: &State, why: &Why) -> Html {
    let (run, language) = (&state.run, state.ui.language);
    let violation = run.session().violations().iter().find(|it| Some(it.invariant) == why.failure());
    html! {
        <div class="story-notes">
            if why.works() {
                <label>{ language.of(word::WHY_LOOKING) }<progress max="100" value={why.percent.to_string()} /></label>
            } else {
                <p role="status">{ language.of(word::WHY_UNEXPLAINED) }</p>
            }
            { for violation.map(|violation| evidence(app, run, violation, language)) }
        </div>
    }
}

fn footer(app: &App, why: &Why, sequence: Sequence) -> Html {
    let link = |label: Words, onclick: Callback<MouseEvent>| {
        html! { <button type="button" class="link" {onclick}>{ app.say(label) }</button> }
    };
    // An embedded page has no room for two runs.
    let neighbour = why.story().and_then(|it| it.neighbour.as_ref()).filter(|_| !app.state().ui.embedded);
    let compare = neighbour.map(|neighbour| {
        let (app, run) = (app.clone(), neighbour.link.clone());
        link(COMPARE, Callback::from(move |_| compare::with_neighbour(&app, &run)))
    });
    let origin = sequence.say(&sequence.story.origin);
    let trigger = sequence.say(&sequence.story.trigger);
    html! {
        <div class="story-notes">
            if !origin.is_empty() { <p class="story-origin">{ origin }</p> }
            if !trigger.is_empty() { <p class="story-trigger" data-story-change="">{ trigger }{ " " }{ for compare }</p> }
            <p class="faint">
                <span data-story-names="">{ sequence.small_print() }</span>{ " " }{ sequence.say(&sequence.story.left_out) }
            </p>
            <p class="story-links">
                { link(WHOLE_RUN, act(app, story::show_whole_run)) }
                { link(SAVE_SVG, act(app, story::save_svg)) }
                { link(COPY_MERMAID, act(app, story::copy_mermaid)) }
            </p>
        </div>
    }
}
