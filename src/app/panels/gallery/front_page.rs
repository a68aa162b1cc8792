//! The front page: its guide of three steps, and the ways to all that there is.

use crate::app::actions::analysis::story;
use crate::app::actions::lessons::course;
use crate::app::actions::lessons::notes::has_rule_on;
use crate::app::actions::playing::{edit, interventions};
use crate::app::actions::shell::visit;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::lessons::course::ways;
use crate::app::panels::widgets::controls::{act, on_command};
use crate::app::panels::widgets::guide::{self, Content, Forward, Step, side_way, steps};
use crate::app::state::gallery::front_page::{self, Progress};
use crate::app::state::lessons::progress;
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::shell::command::Command;
use crate::locale::word;
use netsplit_run::{Capabilities, catalogue, lab};
use netsplit_sim::Intervention;
use netsplit_teaching::changed_rule;
use netsplit_text::{Bilingual, Localise, Words, told, words};
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const STEPS: [Words; 3] = [
    words("Crash the leader", "让领导者崩溃"),
    words("Switch a rule off", "关闭一条规则"),
    words("Take the course", "学习课程"),
];
const TITLE: Words = words("Break a distributed system", "亲手破坏分布式系统");
const ASK: Words = words("Or ask a question…", "或者提一个问题……");
const FIND_ANSWER: Words = words("Find the answer", "查找答案");
/// The id of the field for a question.
const QUESTION: &str = "question";
const CHANGE_ANY_RULE: Words = words("Change any rule yourself", "自己修改任意一条规则");
const SEE_STORY: Words = words("See the story", "查看故障经过");

pub(crate) fn guide(app: &App) -> Content {
    let state = app.state();
    let Some(rule) = front_page::rule(&state.run).and_then(|bug| bug.rule) else { return Content::default() };
    let progress = Progress::of(&state);
    let (next, sentence) = match progress {
        Progress::Arrived => (
            0,
            told!(
                "Netsplit lets you break distributed systems. These five Raft servers keep the same data.",
                "Netsplit 让你亲手破坏分布式系统。这五台 Raft 服务器保存着同样的数据。"
            ),
        ),
        Progress::Electing if !state.run.playing() => {
            (1, told!("Press play to see what the others do.", "按下播放，看看其他服务器会怎么做。"))
        }
        Progress::Electing => (
            1,
            told!(
                "Watch the timers. Three servers are enough to elect another leader.",
                "注意看定时器。三台服务器就足以选出新的领导者。"
            ),
        ),
        Progress::Recovered => (
            1,
            told!(
                [rule],
                "Raft has another leader. Is it also safe without its rule “{rule}”?",
                "Raft 有了新的领导者。没有“{rule}”这条规则，它还安全吗？"
            ),
        ),
        Progress::Broken(_) => {
            (1, told!("Your faults broke Raft. How did it happen?", "你制造的故障破坏了 Raft。这是怎么发生的？"))
        }
        Progress::SeeingFailure => (
            2,
            told!(
                "The course explains such rules, from the first message on.",
                "课程从第一条消息讲起，解释这样的规则。"
            ),
        ),
    };
    let step = |(place, caption): (usize, Words)| {
        let body = (place == next)
            .then(|| html! { <p class="guide-text" role="status">{ app.language().pick(sentence.clone()) }</p> });
        Step { progress: guide::Progress::of(place, next), caption: app.say(caption).into(), body, onclick: None }
    };
    let label = if matches!(progress, Progress::Broken(_)) { SEE_STORY } else { STEPS[next] };
    let is_below = state.is_guide_below();
    Content {
        title: app.say(TITLE).to_owned(),
        words: html! { <div data-welcome-step={(next + 1).to_string()}>{ steps(STEPS.into_iter().enumerate().map(step)) }</div> },
        offers: html! { <div class="ways-in">{ course_button(app) }if !is_below { { rule_button(app) } }{ question_field(app) }</div> },
        // Below the figure, a further row would take its room.
        between: html! { if is_below { { rule_button(app) } } },
        back: edit::can_undo(app).then(|| on_command(app, Command::Undo)),
        forward: forward(app, label, progress != Progress::Electing),
        ..Content::default()
    }
}

fn course_button(app: &App) -> Html {
    let label = app.say(ways::start_label(progress::has_begun()));
    html! { <button type="button" class="button" data-action="start-course" onclick={act(app, course::go_on)}>{ label }</button> }
}

fn rule_button(app: &App) -> Html {
    let onclick = act(app, |app| app.once_loaded(change_rule));
    html! { <button type="button" class="button" data-action="open-rules" {onclick}>{ app.say(word::CHANGE_RULE) }</button> }
}

fn change_rule(app: &App) {
    // By its address, so that the browser's Back returns to the front page.
    let script = changed_rule::original(app.state().run.session().scenario());
    script.into_iter().for_each(|script| visit::go_to_fragment(app, &script.name));
    Command::ChangeRule.run(app);
}

/// It opens the gallery's search on Enter. To move the focus at the first letter would break the input of Chinese.
fn question_field(app: &App) -> Html {
    let onsubmit = {
        let app = app.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let field = browser::element(QUESTION).and_then(|it| it.dyn_into::<HtmlInputElement>().ok());
            app.change_ui(|ui| {
                ui.question = field.map(|it| it.value()).unwrap_or_default();
                ui.focuses_first_hit = browser::is_small() && !ui.question.trim().is_empty();
            });
            Command::Gallery.run(&app);
        })
    };
    let label = app.say(word::SEARCH);
    html! {
        <form class="question-field" role="search" {onsubmit}>
            <input class="field" id={QUESTION} type="search" aria-label={label} placeholder={app.say(ASK)} autocomplete="off" />
            <button class="button" aria-label={app.say(FIND_ANSWER)} title={app.say(FIND_ANSWER)} aria-haspopup="dialog">{ icon(Icon::Search) }</button>
        </form>
    }
}

/// On the front page, the failure's notes lead to the course, and to Raft's script.
pub(crate) fn after_notes(app: &App, notes: Content) -> Content {
    let is_over = app.state().run.reached_notes() > 0 && app.state().run.next_note().is_none();
    if !is_over {
        return notes;
    }
    // Until the rule is on, the way forward is the run that has it.
    let has_rule = has_rule_on(&app.state().run);
    let offers = html! {
        <>
            { notes.offers }
            <div class="guide-outcome">
                if !has_rule { { side_way(app.say(STEPS[2]), "welcome-next", act(app, go_on)) } }
                { side_way(app.say(CHANGE_ANY_RULE), "to-rules", on_command(app, Command::ChangeRule)) }
            </div>
        </>
    };
    Content { offers, forward: if has_rule { forward(app, STEPS[2], true) } else { notes.forward }, ..notes }
}

fn forward(app: &App, label: Words, is_primary: bool) -> Option<Html> {
    Forward { is_primary, ..Forward::to(app.say(label), "welcome-next") }.on(act(app, go_on))
}

fn go_on(app: &App) {
    let progress = Progress::of(&app.state());
    match progress {
        Progress::Arrived => crash_leader(app),
        Progress::Electing | Progress::Recovered => show_failure(app),
        Progress::Broken(invariant) => story::open(app, invariant),
        Progress::SeeingFailure => course::go_on(app),
    }
}

fn show_failure(app: &App) {
    let failure = front_page::failure(&app.state().run).and_then(|scenario| CurrentRun::start(scenario).ok());
    let Some(run) = failure else { return };
    edit::begin_anew(app, run, true, None);
    app.stage().borrow_mut().forget();
}

fn crash_leader(app: &App) {
    // The visitor may have gone back to before the election.
    if app.state().run.leader().is_none() {
        Command::End.run(app);
    }
    let Some(leader) = app.state().run.leader() else { return };
    interventions::intervene(app, Intervention::crash(leader.into()));
    app.change(|state| state.run.set_playing(!browser::wants_calm()));
}

/// The ways to the course, the protocols and the labs, for the top bar.
pub(crate) fn contents(app: &App) -> Html {
    let protocols = catalogue::protocols().iter().map(|about| Capabilities::of_protocol(about.name));
    let protocols = protocols.filter(|it| !it.can_edit_source && !it.needs_runtime).count();
    let labs = lab::NAMES.len();
    let way = |command: Command, action: &'static str, label: Bilingual| {
        html! {
            <button type="button" class="button" onclick={on_command(app, command)} data-action={action} aria-haspopup="dialog">
                { app.language().pick(label) }
            </button>
        }
    };
    html! {
        <>
            { way(Command::Course, "open-course", word::COURSE.localise()) }
            { way(Command::Gallery, "gallery", told!("{protocols} protocols", "{protocols} 个协议")) }
            { way(Command::Labs, "labs", told!("{labs} labs", "{labs} 个实验")) }
        </>
    }
}
