//! The form of a problem: a button for each choice, or its fields. A drawing has the fields of its events itself.

use crate::app::actions::lessons::practice;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::lessons::notes::with_values;
use crate::app::panels::widgets::controls::act;
use crate::app::panels::widgets::guide::LEAD;
use crate::app::state::lessons::practice::PracticeState;
use crate::app::state::lessons::practice::entry::Entry;
use netsplit_teaching::lesson::plain;
use netsplit_teaching::practice::{Choice, Field, Form, Picks};
use netsplit_text::{Words, words};
use web_sys::HtmlInputElement;
use yew::prelude::*;

const NONE: Words = words("None of these", "都不是");
const IN_FIGURE: Words = words("Type into the fields in the figure.", "请在图中的方框里填写。");
/// The ids of the line that says how to answer, and of the one that says why an entry is no answer.
const HOW: &str = "practice-how";
const COMPLAINT: &str = "practice-complaint";
/// The id of the group of choices.
const CHOICES: &str = "practice-choices";

/// The id of what has the focus when a problem opens. On the first choice, its ring would look like a pick.
pub(crate) fn start(form: &Form) -> String {
    if form.choices().is_empty() { id(0) } else { CHOICES.to_owned() }
}

/// The id of a choice's button or of a field, by its place.
pub(crate) fn id(place: usize) -> String {
    format!("practice-{place}")
}

pub(super) fn form(app: &App, open: &PracticeState) -> Html {
    let (form, language) = (&open.problem.form, app.language());
    let is_in_figure = form.choices().iter().any(|choice| choice.spot.is_some());
    let how = match form {
        Form::Choices(Picks::One, _) if is_in_figure => {
            Some(words("Pick one, here or in the figure.", "在这里或图中选一个。"))
        }
        Form::Choices(Picks::One, _) => Some(words("Pick one.", "请选一个。")),
        Form::Choices(Picks::Set, _) if is_in_figure => {
            Some(words("Pick all that fit, here or in the figure.", "在这里或图中选出所有符合的。"))
        }
        Form::Choices(Picks::Set, _) => Some(words("Pick all that fit.", "请选出所有符合的。")),
        Form::Choices(Picks::Sequence, _) if is_in_figure => {
            Some(words("Pick them in order, here or in the figure.", "在这里或图中按顺序选出。"))
        }
        Form::Choices(Picks::Sequence, _) => Some(words("Pick them in order.", "请按顺序选出。")),
        Form::Fields(fields) => fields.iter().any(|field| field.at.is_some()).then_some(IN_FIGURE),
    };
    // After the answer, the figure has the right numbers in place of its fields, so the wrong ones are listed here.
    let is_listed = |(place, field): &(usize, &Field)| {
        field.at.is_none() || (open.shows_why && open.is_field_right(*place) == Some(false))
    };
    html! {
        <div class="practice-form">
            if let Some(how) = how { <p id={HOW} class={classes!("practice-aside", open.mark.is_some().then_some("hidden"))}>{ language.of(how) }</p> }
            if let Form::Choices(picks, choices) = form {
                <div id={CHOICES} class="practice-choices" tabindex="-1" role="group" aria-labelledby={HOW}>
                    { for choices.iter().enumerate().map(|(place, it)| choice(app, open, *picks, place, it)) }
                    if *picks == Picks::Set {
                        <button type="button" class="button" data-choice="none" aria-pressed={open.work.entry.is_none.to_string()}
                            aria-disabled={open.is_closed().then_some("true")}
                            onclick={act(app, |app| practice::change(app, |open| open.enter(Entry::pick_none)))}>{ language.of(NONE) }</button>
                    }
                </div>
            }
            <div class="practice-fields">
                { for form.fields().iter().enumerate().filter(is_listed).map(|(place, field)| row(app, open, place, field)) }
            </div>
            <p id={COMPLAINT} class="practice-complaint" role="alert">
                { for open.complaint.as_ref().map(|it| with_values(language.either(&it.text), language)) }
            </p>
        </div>
    }
}

fn choice(app: &App, open: &PracticeState, how: Picks, place: usize, choice: &Choice) -> Html {
    let (language, nth) = (app.language(), open.work.entry.picks.iter().position(|it| *it == place));
    html! {
        <button type="button" id={id(place)} class="button" data-choice={plain(&choice.label.en)} aria-pressed={nth.is_some().to_string()}
            aria-disabled={open.is_closed().then_some("true")} onclick={act(app, move |app| practice::change(app, |open| open.pick(place)))}>
            if let Some(nth) = nth.filter(|_| how == Picks::Sequence) { <b>{ nth + 1 }</b> }
            <span>{ with_values(language.either(&choice.label), language) }</span>
        </button>
    }
}

/// A field with its label, and after a wrong answer the right value.
fn row(app: &App, open: &PracticeState, place: usize, field: &Field) -> Html {
    let (language, form, is_right) = (app.language(), &open.problem.form, open.is_field_right(place));
    let key = open.key().and_then(|key| Some(field.quantity.write(form.filled(key).get(place)?.1)));
    html! {
        <div class="practice-field" data-right={is_right.map(|it| it.to_string())}>
            <label for={id(place)}>{ with_values(language.either(&field.label), language) }</label>
            { input(app, open, place, field) }
            <span>
                if is_right == Some(true) {
                    { icon(Icon::Check) }
                } else if let Some(key) = key {
                    { "→ " }{ key }
                } else {
                    { field.quantity.unit() }
                }
            </span>
        </div>
    }
}

/// What is typed into. `Enter` goes to the next empty field, and else checks the answer.
pub(crate) fn input(app: &App, open: &PracticeState, place: usize, field: &Field) -> Html {
    let oninput = {
        let app = app.clone();
        Callback::from(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            practice::change(&app, |open| open.enter(|entry| entry.type_into(place, text)));
        })
    };
    let count = open.problem.form.fields().len();
    let onkeydown = {
        let app = app.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() != "Enter" || event.repeat() {
                return;
            }
            // The focus moves to a button, which this key must not press.
            event.prevent_default();
            let is_empty =
                |later: &usize| app.state().practice.as_ref().is_some_and(|it| it.work.entry.text(*later).is_empty());
            match (place + 1..count).find(is_empty) {
                Some(later) => _ = browser::focus(&id(later)),
                None => check(&app),
            }
        })
    };
    let is_unread = open.complaint.as_ref().is_some_and(|it| it.field == Some(place));
    let label = format!("{} {}", plain(app.language().either(&field.label)), field.quantity.unit());
    html! {
        <input id={id(place)} class="field" maxlength="80" autocomplete="off" autocapitalize="off" spellcheck="false" placeholder="?"
            value={open.work.entry.text(place).to_owned()} readonly={open.is_closed()} aria-label={label.trim_end().to_owned()}
            aria-invalid={(is_unread || open.is_field_right(place) == Some(false)).to_string()}
            aria-describedby={is_unread.then_some(COMPLAINT)} {oninput} {onkeydown} />
    }
}

/// Checks the answer. The focus goes to what cannot be read, or to the way forward.
pub(super) fn check(app: &App) {
    practice::check(app);
    let state = app.state();
    let target = match &state.practice {
        Some(PracticeState { complaint: Some(complaint), problem, .. }) => {
            complaint.field.map_or_else(|| start(&problem.form), id)
        }
        Some(open) if open.is_closed() => LEAD.to_owned(),
        _ => return,
    };
    drop(state);
    browser::focus(&target);
}
