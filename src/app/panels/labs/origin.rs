//! Says so if an exercise or a lab is not its original, or has none.

use crate::app::actions::editor::script;
use crate::app::actions::labs::lab_code;
use crate::app::handle::App;
use crate::app::panels::widgets::controls::act;
use crate::app::state::labs::origin::Origin;
use netsplit_search::grade::Difference;
use netsplit_text::{Words, words};
use yew::prelude::*;

const OTHER_LEVELS: Words =
    words("This is not the original exercise: its levels differ.", "这不是原来的练习：级别有改动。");
const OTHER_EXAM: Words =
    words("This is not the original exercise: its exam differs.", "这不是原来的练习：考题有改动。");
const OTHER_SCENARIO: Words = words(
    "This is not the original exercise: its nodes, network, faults or requests differ.",
    "这不是原来的练习：节点、网络、故障或请求有改动。",
);
const OTHER_RUN: Words = words(
    "This run differs from the exercise. The check uses the original.",
    "这次运行与练习不同。检验使用原来的练习。",
);
const EARLIER: Words = words(
    "This exercise is from an earlier release, and keeps its own exam. The current exam is stricter.",
    "这份练习来自较早的版本，仍使用它自己的考题。当前版本的考题更严格。",
);
const OPEN_CURRENT: Words = words("Open the current exercise with my script", "用我的脚本打开当前版本的练习");
const EARLIER_LAB: Words = words(
    "This lab is from an earlier release, and keeps its own task and levels. The current levels may differ.",
    "这个实验来自较早的版本，仍使用它自己的任务和级别。当前版本的级别可能不同。",
);
const OPEN_CURRENT_LAB: Words = words("Open the current lab with my code", "用我的代码打开当前版本的实验");
const NO_ORIGINAL: Words = words(
    "This exam comes from a link or a file. The page has no original to compare it with.",
    "这份考题来自链接或文件。本页没有可供比对的原题。",
);
const OPEN_ORIGINAL: Words = words("Open the original with my script", "用我的脚本打开原来的练习");

pub(crate) fn origin(app: &App) -> Html {
    let (state, language) = (app.state(), app.language());
    let (origin, is_lab) = (&state.exercise_runner.origin, state.exercise_runner.lab().is_some());
    let onclick = act(app, if is_lab { lab_code::open_current } else { script::open_original });
    let (words, offer) = match origin {
        Origin::Original | Origin::Loading => return Html::default(),
        // The check itself has opened this run.
        Origin::OtherRun if state.exercise_runner.failure().is_some() => return Html::default(),
        Origin::OtherRun => (OTHER_RUN, None),
        Origin::Earlier(_) => (EARLIER, Some(OPEN_CURRENT)),
        Origin::EarlierLab => (EARLIER_LAB, Some(OPEN_CURRENT_LAB)),
        Origin::Unknown => (NO_ORIGINAL, None),
        Origin::Changed(Difference::Levels, _) => (OTHER_LEVELS, Some(OPEN_ORIGINAL)),
        Origin::Changed(Difference::Exam, _) => (OTHER_EXAM, Some(OPEN_ORIGINAL)),
        Origin::Changed(..) => (OTHER_SCENARIO, Some(OPEN_ORIGINAL)),
    };
    let is_changed = matches!(origin, Origin::Changed(..));
    html! {
        <p class={classes!("exercise-origin", if is_changed { "changed" } else { "faint" })}>
            { language.of(words) }
            if let Some(offer) = offer { { " " }<button type="button" class="link" {onclick}>{ language.of(offer) }</button> }
        </p>
    }
}
