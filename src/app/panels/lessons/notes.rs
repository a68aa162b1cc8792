//! The guide of a run with notes: its question, their list, and at the end the outcome, the answer and where to go next.

use super::course::ways;
use crate::app::actions::lessons::notes;
use crate::app::actions::searches::{break_rule, change_rule};
use crate::app::handle::{App, with_tools};
use crate::app::icons::Icon;
use crate::app::panels::analysis::badge;
use crate::app::panels::playing::{description, to_try};
use crate::app::panels::shell::help::has_plain_pages;
use crate::app::panels::widgets::controls::act;
use crate::app::panels::widgets::edits::edits;
use crate::app::panels::widgets::guide::{Content, Forward, Progress, Step, open_step, side_way, steps};
use crate::app::panels::widgets::items::Items;
use crate::app::panels::widgets::markdown::with_code;
use crate::app::state::State;
use crate::app::state::playing::run::CurrentRun;
use crate::locale::{Language, word};
use netsplit_run::edits::Edit;
use netsplit_sim::card::Item;
use netsplit_teaching::lesson::notes::{PlacedNote, RowChange};
use netsplit_teaching::lesson::{Piece, pieces};
use netsplit_text::{Words, words};
use yew::prelude::*;

const NEXT: Words = words("Next", "下一步");
const ANSWER: Words = words("The answer", "答案");
const AS_PAGE: Words = words("Read it all on one page", "在一页中阅读全部内容");
const PLAY_AGAIN: Words = words("Play again", "再播放一遍");
const EVERY_STEP: Words = words("Every step", "每一步");
const EDIT_AGAIN: Words = words("Edit again", "再次编辑");
const ACTS_HERE: Words = words("Your change acts here: ", "你的改动在这里起作用：");
const OTHER_RULES: Words = words("Other rules", "其他规则");
/// So many faults are offered beside the notes. *Change a rule* takes the place of one.
const FAULTS: usize = 2;

pub(crate) fn guide(app: &App) -> Content {
    let state = app.state();
    let run = &state.run;
    let items = run.notes().iter().enumerate().map(|(place, note)| step(app, place, note)).chain(answer_step(app));
    let find = run.told_find();
    let words = html! {
        <>
            if find.is_some() && !notes::has_rule_on(run) { { changed_rules(app) } }
            if run.reached_notes() == 0 && find.is_none() { { description::text(app) } }
            { steps(items) }
        </>
    };
    let is_over = !run.notes().is_empty() && run.next_note().is_none();
    // By hand, the inboxes have the moves. The answer needs the room.
    let has_faults = state.tries_in_guide() && !run.is_by_hand() && !run.shows_answer() && find.is_none();
    let room = FAULTS - usize::from(state.offers_rule_change());
    let faults = if has_faults { to_try::actions(app).into_iter().take(room).collect() } else { Vec::new() };
    let has_way_back = run.previous_note().is_some() || notes::has_rule_on(run) || run.shows_answer();
    let forward = if is_over { ending(app) } else { Forward::to(app.say(NEXT), "next-note").on(act(app, notes::next)) };
    Content {
        title: state.given_title().or(question(&state)).unwrap_or(state.title()).replace('`', ""),
        words,
        offers: html! { <>if is_over || find.is_some() { { outcome(app, is_over) } }{ to_try::buttons(app, faults) }</> },
        back: has_way_back.then(|| act(app, notes::back)),
        between: html! { if find.is_some() { { try_again(app) } } },
        forward,
        ..Content::default()
    }
}

/// What a find fails with: the edits of its script. A rule that is switched off looks like a deleted line.
fn changed_rules(app: &App) -> Html {
    let run = &app.state().run;
    let mut all = run.told_find().map(|find| find.edits.clone()).unwrap_or_default();
    for rule in run.about().bugs_with_rules() {
        if run.session().scenario().bugs.iter().any(|bug| bug == rule.name) {
            all.push(Edit { line: 1, was: vec![app.say(rule.rule_text()).to_owned()], now: Vec::new() });
        }
    }
    edits(app, &all)
}

/// The way from a find back to the code or to the protocol's rules.
fn try_again(app: &App) -> Html {
    let state = app.state();
    let (label, onclick) = match state.run.capabilities().can_edit_source {
        _ if state.ui.is_bare() => return Html::default(),
        true => (EDIT_AGAIN, act(app, |app| with_tools!(|app| change_rule::edit_again(app)))),
        false if !state.run.about().has_rules() => return Html::default(),
        false => (OTHER_RULES, act(app, |app| with_tools!(|app| break_rule::open(app)))),
    };
    html! { <button type="button" class="button" data-action="edit-again" {onclick}>{ app.say(label) }</button> }
}

fn question(state: &State) -> Option<&str> {
    Some(state.ui.language.either(state.run.notes_file()?.question.as_ref()?))
}

/// The question stands above the first note and the answer, where it is not the heading.
fn repeated_question(state: &State) -> Html {
    let is_heading = state.has_title() && state.given_title().is_none();
    html! { if let Some(question) = question(state).filter(|_| !is_heading) { <p class="note-question">{ with_code(question) }</p> } }
}

/// The last item of the list, once the reader has turned to it.
fn answer_step(app: &App) -> Option<Step> {
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    let answer = run.answer().filter(|_| run.shows_answer())?;
    let name = &run.notes_file()?.scenario.name;
    let page = format!("{}{name}.html", language.told("read/questions/", "read/zh/questions/"));
    let body = html! {
        <div class="note" data-note="answer">
            { repeated_question(&state) }
            <p class="guide-text" role="status">{ with_values(language.either(answer), language) }</p>
            if has_plain_pages() && run.own_notes().is_none() {
                <a href={page} target="_blank" data-action="question-page">{ app.say(AS_PAGE) }</a>
            }
        </div>
    };
    Some(Step { progress: Progress::Current, caption: app.say(ANSWER).into(), body: Some(body), onclick: None })
}

/// A note in the list. On the way to the next one it stays open, but stands back.
fn step(app: &App, place: usize, note: &PlacedNote) -> Step {
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    let progress = Progress::of(place + 1, run.reached_notes() + usize::from(run.shows_answer()));
    let text = with_values(language.either(&note.text), language);
    let caption = match &note.caption {
        // It is the title there.
        Some(_) if run.told_find().is_some() && notes::has_rule_on(run) => Html::default(),
        Some(caption) => with_values(language.either(caption), language),
        None if progress == Progress::Current => Html::default(),
        None => text.clone(),
    };
    let number = (note.at == run.cursor() && !run.shows_answer()).then(|| (place + 1).to_string());
    let is_here = |event: &_| Some(*event) == note.at.latest();
    let acting = run.told_find().filter(|find| find.acts_at.iter().any(is_here) && !notes::has_rule_on(run));
    // The style sheet hides the others. Where the guide shares its height with the figure, they keep that from changing.
    let body = html! {
        <div class={classes!("note", (!note.marks.wrong.is_empty()).then_some("failure-note"), acting.map(|_| "acting-note"))} data-note={number}>
            if place == 0 && !notes::has_rule_on(run) { { repeated_question(&state) } }
            <p class="guide-text">{ text }</p>
            if acting.is_some() { { changed_rules(app) } }
            <p class="note-changes">{ for note.changes.iter().map(|it| change(it, run, language)) }</p>
        </div>
    };
    // Its red number must not be the only sign.
    let is_marked = acting.is_some_and(|find| !find.edits.is_empty()) && progress != Progress::Current;
    let caption = if is_marked {
        html! { <><span class="acts-here">{ app.say(ACTS_HERE) }</span>{ caption }</> }
    } else {
        caption
    };
    Step { progress, caption, body: Some(body), onclick: Some(open_step(app, place, notes::go_to)) }
}

/// The label of the button that shows the same run with the rule on, if the run has one.
fn with_rule(run: &CurrentRun, language: Language) -> Option<&str> {
    // The other run has no moves.
    let file = run.notes_file().filter(|_| run.session().interventions().is_empty() && !notes::has_rule_on(run))?;
    Some(language.either(file.with_rule.as_ref()?.note.step.caption.as_ref()?))
}

/// Where the gallery leads on to. Notes in another page or for a room end here, and so do own ones that name no next run.
fn onward(app: &App) -> Option<(String, &'static str, Callback<MouseEvent>)> {
    let state = app.state();
    if state.run.own_notes().is_some_and(|own| own.next.is_none()) || state.ui.is_bare() || state.ui.welcome {
        None
    } else {
        description::onward(app)
    }
}

/// The front page has its own way forward.
fn is_answer_ahead(state: &State) -> bool {
    state.run.answer().is_some() && !state.run.shows_answer() && !state.ui.welcome
}

/// The way forward from the last note: the remedy, then the answer, then the next run.
fn ending(app: &App) -> Option<Html> {
    let state = app.state();
    if let Some(label) = with_rule(&state.run, app.language()) {
        return Forward::to(label, "with-rule").on(act(app, notes::switch_rule));
    }
    if is_answer_ahead(&state) {
        return Forward::to(app.say(ANSWER), "answer").on(act(app, notes::next));
    }
    if state.course.has_led_here() && !state.ui.is_bare() {
        return ways::forward(app, true);
    }
    match onward(app) {
        Some((label, action, onclick)) => Forward::to(&label, action).on(onclick),
        None => {
            let again =
                Forward { label: app.say(PLAY_AGAIN), icon: Icon::Restart, action: "play-again", is_primary: false };
            again.on(act(app, notes::play_again))
        }
    }
}

/// The verdict, and the ways on that the foot does not have. A find offers some of them before its notes are over.
fn outcome(app: &App, is_over: bool) -> Html {
    let state = app.state();
    let with_rule = with_rule(&state.run, state.ui.language);
    let leads_to_rule = with_rule.is_some();
    let is_told = is_over && !is_answer_ahead(&state);
    // Below the figure, the guide has no room for that button among the things to try.
    let offers_rule_change = state.is_guide_below() && state.offers_rule_change() && state.run.told_find().is_none();
    // The title of a find is its verdict.
    let has_verdict = state.run.told_find().is_none() || notes::has_rule_on(&state.run);
    let is_led = state.course.has_led_here();
    let next = if leads_to_rule && is_told && !is_led { onward(app) } else { None };
    html! {
        <div class="guide-outcome">
            if state.is_reading() && has_verdict { { badge::in_guide(app) } }
            if state.run.told_failure().is_some() && !state.ui.presenting {
                { side_way(app.say(EVERY_STEP), "every-step", act(app, notes::show_every_step)) }
            }
            if let Some(label) = with_rule.filter(|_| !is_over) { { side_way(label, "with-rule", act(app, notes::switch_rule)) } }
            if offers_rule_change { { side_way(app.say(word::CHANGE_RULE), "to-rules", act(app, |app| with_tools!(|app| change_rule::open(app)))) } }
            if leads_to_rule && is_answer_ahead(&state) { { side_way(app.say(ANSWER), "answer", act(app, notes::next)) } }
            if let Some((label, action, onclick)) = next { { side_way(&label, action, onclick) } }
            if is_told && (leads_to_rule || !is_led) { { ways::aside(app) } }
        </div>
    }
}

/// A note is text. Only values and code stand out, and nothing in it is a link.
pub(super) fn with_values(text: &str, language: Language) -> Html {
    let one = |piece| match piece {
        Piece::Text(text) => with_code(text),
        Piece::Value(value) => Items { names: &[], language }.value(&value, false),
    };
    pieces(text).into_iter().map(one).collect()
}

fn change(RowChange { node, was, row }: &RowChange, run: &CurrentRun, language: Language) -> Html {
    let items = Items { names: run.names(), language };
    let all = |all: &[Item]| if all.is_empty() { items.none() } else { items.all(all) };
    html! {
        <span class="note-change">
            <strong>{ run.name(*node) }</strong>{ " " }{ language.either(&row.label) }{ " " }
            if !was.is_empty() { <del>{ all(was) }</del>{ "→ " } }
            <ins>{ all(&row.items) }</ins>{ " " }
        </span>
    }
}
