//! Saves the run's notes, or a stretch of its time, as a GIF.

use crate::app::browser;
use crate::app::browser::parts::{self, Download};
use crate::app::handle::App;
use crate::app::panels::use_app;
use crate::app::panels::widgets::dialog::{Frame, head};
use crate::app::panels::widgets::parts::NOT_LOADED;
use crate::app::stage::movie::{Content, Movie, latest_time};
use crate::app::stage::printed::palette_of;
use crate::app::state::playing::describe;
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::shell::ui::{Dialog, Theme};
use crate::locale::word;
use netsplit_parts::later;
use netsplit_sim::{Span, Time};
use netsplit_text::{Bilingual, Localise, Words, grouped, told, words};
use std::cell::Cell;
use std::ops::Range;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

pub(super) const TITLE: Words = words("Save a moving picture", "保存动图");
const SHOWS: Words = words("It shows", "内容");
const NOTES: Words = words("The notes, one after the other", "逐条显示注释");
const STRETCH: Words = words("A stretch of time", "一段时间");
const FROM: Words = words("From", "从");
const TO: Words = words("To", "到");
const COLOURS: Words = words("Colours", "配色");
const LIGHT: Words = words("Light", "浅色");
const DARK: Words = words("Dark", "深色");
const SAVE: Words = words("Save the GIF", "保存 GIF");
const MAKING: Words = words("Making the picture…", "正在生成动图…");
const STOPPED: Words = words("Stopped. Nothing is saved.", "已停止，没有保存任何内容。");
const REFUSED: Words = words("The browser has refused to paint the picture.", "浏览器拒绝绘制此图。");
/// The id of the button that saves, and stops.
const BUTTON: &str = "save-gif";
/// The stretch that is offered takes so many seconds to watch.
const OFFERED_SECONDS: u64 = 8;
/// Input and painting have their turn after so many milliseconds of work.
const SLICE: f64 = 40.0;

#[component]
pub(crate) fn MovingPicture() -> Html {
    let app = use_app();
    html! {
        <Frame of={Dialog::MovingPicture} label={app.say(TITLE)}>
            { head(&app, Dialog::MovingPicture, TITLE, Html::default()) }
            // Closing the dialog removes the form, and that stops its work.
            if app.state().ui.dialog == Some(Dialog::MovingPicture) { <Form /> }
        </Frame>
    }
}

#[derive(Clone, PartialEq)]
struct Choices {
    shows_notes: bool,
    from: String,
    to: String,
    theme: Theme,
}

#[derive(Clone, PartialEq)]
enum Status {
    /// Nothing is being made, and this is said of the latest attempt.
    Idle(Bilingual),
    Loading,
    Making {
        percent: usize,
    },
}

#[component]
fn Form() -> Html {
    let app = use_app();
    let language = app.language();
    let choices = use_state(|| offered(&app));
    let status = use_state(|| Status::Idle(Bilingual::default()));
    let is_wanted = use_mut_ref(|| Rc::new(Cell::new(false)));
    {
        let is_wanted = is_wanted.clone();
        use_effect_with((), move |()| {
            browser::focus(BUTTON);
            move || is_wanted.borrow().set(false)
        });
    }
    let is_busy = !matches!(*status, Status::Idle(_));
    let onsubmit = {
        let (app, choices, status) = (app.clone(), choices.clone(), status.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            is_wanted.replace(Rc::new(Cell::new(!is_busy))).set(false);
            if is_busy {
                return status.set(Status::Idle(STOPPED.localise()));
            }
            let content = if choices.shows_notes {
                Ok(Content::Notes)
            } else {
                stretch(&choices, &app.state().run).map(Content::Stretch)
            };
            let content = match content {
                Ok(content) => content,
                Err(mistake) => return status.set(Status::Idle(mistake)),
            };
            let (app, theme, status, is_wanted) =
                (app.clone(), choices.theme, status.clone(), is_wanted.borrow().clone());
            wasm_bindgen_futures::spawn_local(async move {
                let report = |now| {
                    if is_wanted.get() {
                        status.set(now);
                    }
                };
                let outcome = save(&app, content, theme, &is_wanted, report).await;
                report(Status::Idle(outcome.unwrap_or_else(|reason| reason.localise())));
            });
        })
    };
    let radio = |name: &'static str, value: &'static str, label: Words, chosen: Choices| {
        let (checked, choices) = (chosen == *choices, choices.clone());
        let onchange = Callback::from(move |_: Event| choices.set(chosen.clone()));
        html! { <label class="choice"><input type="radio" {name} {value} {checked} {onchange} />{ language.of(label) }</label> }
    };
    let time = |name: &'static str, label: Words, field: fn(&mut Choices) -> &mut String| {
        let (value, choices) = (field(&mut (*choices).clone()).clone(), choices.clone());
        let oninput = Callback::from(move |event: InputEvent| {
            let mut changed = (*choices).clone();
            *field(&mut changed) = event.target_unchecked_into::<HtmlInputElement>().value();
            choices.set(changed);
        });
        html! { <label>{ language.of(label) }<input class="field" {name} {value} {oninput} autocomplete="off" spellcheck="false" /></label> }
    };
    let now = || (*choices).clone();
    let (said, percent) = match &*status {
        Status::Idle(said) => (language.either(said), None),
        Status::Loading => (language.of(word::LOADING), None),
        Status::Making { percent } => (language.of(MAKING), Some(percent.to_string())),
    };
    html! {
        <form class="dialog-body" {onsubmit}>
            <fieldset class="choices" disabled={is_busy}><legend>{ language.of(SHOWS) }</legend>
                if !app.state().run.notes().is_empty() {
                    { radio("content", "notes", NOTES, Choices { shows_notes: true, ..now() }) }
                    { radio("content", "stretch", STRETCH, Choices { shows_notes: false, ..now() }) }
                }
                if !choices.shows_notes {
                    <div class="gif-times">{ time("from", FROM, |it| &mut it.from) }{ time("to", TO, |it| &mut it.to) }</div>
                }
            </fieldset>
            <fieldset class="choices" disabled={is_busy}><legend>{ language.of(COLOURS) }</legend>
                { radio("theme", "light", LIGHT, Choices { theme: Theme::Light, ..now() }) }
                { radio("theme", "dark", DARK, Choices { theme: Theme::Dark, ..now() }) }
            </fieldset>
            <div class="gif-actions">
                <button class={classes!("button", (!is_busy).then_some("primary"))} id={BUTTON}>{ language.of(if is_busy { word::GIVE_UP } else { SAVE }) }</button>
                if is_busy { <progress max="100" value={percent} aria-label={language.of(MAKING)} /> }
            </div>
            <p role="status" data-saved="">{ said }</p>
        </form>
    }
}

/// The notes if there are any, or else the seconds that lead to the moment that is shown, in the page's own theme.
fn offered(app: &App) -> Choices {
    let state = app.state();
    let run = &state.run;
    let length = run.pace().unwrap_or(run.session().scenario().pace).scale(OFFERED_SECONDS, 1);
    let to = if run.cursor().time > Time::ZERO { run.cursor().time } else { latest_time(run).min(Time::ZERO + length) };
    let from = Time(to.0.saturating_sub(length.0));
    let millisecond = Span::millis(1).0;
    let is_dark = match state.ui.theme {
        Theme::System => browser::matches("(prefers-color-scheme: dark)"),
        theme => theme == Theme::Dark,
    };
    Choices {
        shows_notes: !run.notes().is_empty(),
        from: Span(from.0 / millisecond * millisecond).to_string(),
        to: Span(to.0.next_multiple_of(millisecond)).to_string(),
        theme: if is_dark { Theme::Dark } else { Theme::Light },
    }
}

/// The stretch that somebody has typed, as far as the run goes, or what is wrong with it.
fn stretch(choices: &Choices, run: &CurrentRun) -> Result<Range<Time>, Bilingual> {
    let read = |text: &str| match text.trim() {
        "0" => Ok(Time::ZERO),
        text => text.parse::<Span>().map(|span| Time::ZERO + span).map_err(|error| error.localise()),
    };
    let (from, to, latest) = (read(&choices.from)?, read(&choices.to)?, latest_time(run));
    if from >= latest {
        let end = describe::moment(latest);
        return Err(told!(
            "The run ends at {end}. Choose an earlier beginning.",
            "运行在 {end} 结束。请选择更早的起点。"
        ));
    }
    if from >= to {
        return Err(told!("The end must come after the beginning.", "终点必须晚于起点。"));
    }
    Ok(from..to.min(latest))
}

/// Makes the picture for as long as it is wanted, and says what has become of it.
async fn save(
    app: &App,
    content: Content,
    theme: Theme,
    is_wanted: &Cell<bool>,
    report: impl Fn(Status),
) -> Result<Bilingual, Words> {
    report(Status::Loading);
    if !parts::load(Download::Encoder).await {
        return Err(NOT_LOADED);
    }
    let begun = later!(gif, |app: &App, content: Content, theme: Theme| -> Option<Movie> {
        let state = app.state();
        Movie::begin(&state, content, &app.stage().borrow().view().places, palette_of(theme, state.ui.theme))
    });
    let mut making = begun.flatten().ok_or(REFUSED)?;
    while !making.is_done() {
        report(Status::Making { percent: making.percent() });
        browser::pause().await;
        if !is_wanted.get() {
            return Err(STOPPED);
        }
        let movie = &mut making;
        let has_pixels = later!(gif, |app: &App, movie: &mut Movie| -> bool {
            let end = browser::now() + SLICE;
            app.borrow_mut().is_none_or(|mut state| movie.work(&mut state.run, || browser::now() > end))
        });
        if has_pixels != Some(true) {
            return Err(REFUSED);
        }
    }
    let file = later!(gif, |making: Movie| -> Vec<u8> { making.finish() }).ok_or(NOT_LOADED)?;
    browser::save_bytes(&format!("{}.gif", app.state().run.file_name()), "image/gif", &file);
    let size = grouped(file.len().div_ceil(1000) as u64);
    Ok(told!("The picture is saved: {size} kB.", "动图已保存：{size} kB。"))
}
