//! Imports the log of a real system. The user chooses, drops or pastes it, then picks a parser and an execution.

use crate::app::actions::editor::{program, script_file};
use crate::app::actions::labs::work;
use crate::app::actions::playing::run;
use crate::app::actions::shell::dialog::{self, close};
use crate::app::browser;
use crate::app::browser::file_errors::{too_large, unreadable};
use crate::app::handle::{App, with_tools};
use crate::app::icons::Icon;
use crate::app::panels::use_app;
use crate::app::panels::widgets::controls::button;
use crate::app::panels::widgets::dialog::{Frame, head};
use crate::app::state::gallery::logs::{Draft, Import, Reading};
use crate::app::state::shell::ui::Dialog;
use crate::locale::{Words, word};
use netsplit_exchange::Replay;
use netsplit_exchange::shiviz::{self, CLOCK_FIRST, Execution, Remark, USUAL_PARSER};
use netsplit_text::Localise;
use wasm_bindgen_futures::spawn_local;
use web_sys::{DragEvent, File, HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// The longest log that is read, in bytes: a browser's memory ends before a file does.
const LONGEST: f64 = 268_435_456.0;
/// Longer texts than this are not put into the field: it would take longer than reading them.
const EDITABLE: usize = 100_000;
/// So much of a line is shown, in characters.
const LONGEST_LINE: usize = 200;
/// More executions than this are not listed.
const MOST: usize = 200;

#[component]
pub(crate) fn Logs() -> Html {
    let app = use_app();
    html! {
        <Frame of={Dialog::Log} label={app.say(word::OPEN_LOG)}>
            { head(&app, Dialog::Log, word::OPEN_LOG, Html::default()) }
            <div class="dialog-body"><Choosing /></div>
        </Frame>
    }
}

#[component]
fn Choosing() -> Html {
    let app = use_app();
    let language = app.language();
    let Import { draft, reading } = app.state().ui.import.clone();
    let onchange = {
        let app = app.clone();
        Callback::from(move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            let file = field.files().and_then(|files| files.get(0));
            file.into_iter().for_each(|file| take(&app, file));
            field.set_value(""); // So that the same file can be chosen again.
        })
    };
    let written = |set: fn(&mut Draft, String)| {
        let app = app.clone();
        Callback::from(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            app.change_ui(|ui| set(&mut ui.import.draft, text));
        })
    };
    let oninput = {
        let app = app.clone();
        Callback::from(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
            app.change_ui(|ui| {
                ui.import = Import {
                    draft: Draft { name: String::new(), text: text.into(), ..ui.import.draft.clone() },
                    reading: Reading::NotYet,
                };
            });
        })
    };
    let again = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| read(&app))
    };
    let field = |id: &'static str, word: Words, value: String, hint: &'static str, oninput: Callback<InputEvent>| {
        html! {
            <label class="log-field" for={id}><span>{ language.of(word) }</span>
                <input {id} class="field mono" type="text" autocomplete="off" spellcheck="false" {value} placeholder={hint} {oninput} /></label>
        }
    };
    let parser = |parser: &'static str, word: Words| {
        let app = app.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            app.change_ui(|ui| ui.import.draft.parser = parser.to_owned());
            read(&app);
        });
        button(None, language.of(word), onclick)
    };
    let long = draft.text.len() > EDITABLE;
    html! {
        <div class="writing" data-log="">
            <p id="log-how">{ language.of(word::LOG_HOW) }</p>
            <label class="file-choice"><span>{ language.of(word::CHOOSE_FILE) }</span>
                <input type="file" accept=".log,.txt,text/plain" {onchange} data-log-file="" /></label>
            if long {
                <p class="faint" data-log-size="">{ language.pick(word::log_too_long_to_show(&draft.name, size(draft.text.len()))) }</p>
            } else {
                <textarea class="field writing-text" rows="12" spellcheck="false" aria-describedby="log-how"
                    aria-label={language.of(word::LOG_TEXT)} value={draft.text.to_string()} {oninput} />
            }
            { field("log-parser", word::LOG_PARSER, draft.parser.clone(), USUAL_PARSER, written(|draft, text| draft.parser = text)) }
            <p class="log-parsers">{ parser(USUAL_PARSER, word::EVENT_FIRST) }{ parser(CLOCK_FIRST, word::CLOCK_FIRST) }</p>
            { field("log-delimiter", word::LOG_DELIMITER, draft.delimiter.clone(), "", written(|draft, text| draft.delimiter = text)) }
            <div class="form-actions">{ button(Some(Icon::File), language.of(word::READ_LOG), again) }</div>
            { outcome(&app, &reading) }
        </div>
    }
}

/// What is wrong with the log, or what is in it.
fn outcome(app: &App, reading: &Reading) -> Html {
    let language = app.language();
    let log = match reading {
        Reading::NotYet => return Html::default(),
        Reading::UnderWay => return html! { <p role="status">{ language.of(word::READING_LOG) }</p> },
        Reading::Wrong(reason, line) => {
            return html! {
                <div class="wrong" role="alert" data-log-error="">
                    <p>{ reason.told(language) }</p>
                    if let Some(line) = line { <p class="mono" data-log-line="">{ line }</p> }
                </div>
            };
        }
        Reading::Found(log) => log,
    };
    let all = &log.executions;
    let remark = |remark: &Remark| {
        html! { <p role="status" data-log-remark="">{ language.pick(remark.localise()) }</p> }
    };
    let row = |(place, execution): (usize, &Execution)| {
        let onclick = {
            let app = app.clone();
            Callback::from(move |_: MouseEvent| open(&app, place))
        };
        let name = if execution.name.is_empty() { format!("{}", place + 1) } else { execution.name.clone() };
        let counts = word::log_counts(execution.events.len(), execution.hosts.len(), execution.edges());
        html! {
            <li><button type="button" class="row" {onclick} data-execution={name.clone()}>
                <span class="row-name">{ name }</span>
                <span class="row-role">{ language.pick(counts) }</span>
            </button></li>
        }
    };
    let beyond = all.len().saturating_sub(MOST);
    html! {
        <section class="part" aria-label={language.of(word::EXECUTIONS)}>
            <h3>{ language.of(word::EXECUTIONS) }<span class="remark-inline">{ all.len() }</span></h3>
            { for log.remarks.iter().map(remark) }
            <ul class="rows">{ for all.iter().take(MOST).enumerate().map(row) }</ul>
            if beyond > 0 { <p class="faint">{ language.pick(word::and_more(beyond)) }</p> }
        </section>
    }
}

fn size(bytes: usize) -> String {
    match bytes {
        0..1_000_000 => format!("{} kB", bytes / 1_000),
        _ => format!("{}.{} MB", bytes / 1_000_000, bytes / 100_000 % 10),
    }
}

/// Takes up a file, and reads it.
fn take(app: &App, file: File) {
    if file.size() > LONGEST {
        let reason = too_large(&file, LONGEST);
        return app.change_ui(|ui| ui.import = Import { reading: Reading::Wrong(reason, None), ..Import::default() });
    }
    let app = app.clone();
    spawn_local(async move {
        match browser::text_of(&file).await {
            Some(text) => {
                let name = file.name();
                app.change_ui(|ui| ui.import.draft = Draft { name, text: text.into(), ..ui.import.draft.clone() });
                read(&app);
            }
            None => app.change_ui(|ui| ui.import.reading = Reading::Wrong(unreadable(&file), None)),
        }
    });
}

/// Reads the log as its draft says. A log of a single execution is opened at once, unless it has lost events.
fn read(app: &App) {
    app.change_ui(|ui| ui.import.reading = Reading::UnderWay);
    let app = app.clone();
    spawn_local(async move {
        browser::after_painting().await;
        let draft = app.state().ui.import.draft.clone();
        let asked = |text: &str| Some(text.trim().to_owned()).filter(|text| !text.is_empty());
        let (parser, delimiter) = (asked(&draft.parser), asked(&draft.delimiter));
        let found = shiviz::read_log(&draft.text, parser.as_deref(), delimiter.as_deref());
        let is_loss = |remark: &Remark| matches!(remark, Remark::ClocksLeftOut { .. });
        let single = matches!(&found, Ok(log) if log.executions.len() == 1 && !log.remarks.iter().any(is_loss));
        app.change_ui(|ui| {
            ui.import.reading = match found {
                Ok(log) => Reading::Found(log.into()),
                Err(flaw) => {
                    let line = flaw.line().and_then(|line| quoted(&draft.text, line));
                    Reading::Wrong(flaw.into(), line)
                }
            };
        });
        if single {
            open(&app, 0);
        }
    });
}

/// A line of a log as it may be shown, with its number.
fn quoted(text: &str, line: u32) -> Option<String> {
    let found: String = text.lines().nth(line.checked_sub(1)? as usize)?.chars().take(LONGEST_LINE).collect();
    (!found.trim().is_empty()).then(|| format!("{line}: {found}"))
}

/// Opens an execution.
fn open(app: &App, place: usize) {
    let import = app.state().ui.import.clone();
    let Reading::Found(log) = &import.reading else { return };
    let Some(execution) = log.executions.get(place) else { return };
    let replay = Replay::new(execution.clone(), &import.draft.name);
    close(app, Dialog::Log);
    run::show_log(app, Box::new(replay));
    // The dialog keeps these for whoever opens it again.
    let language = app.language();
    let remarks: Vec<String> = log.remarks.iter().map(|remark| language.pick(remark.localise())).collect();
    if !remarks.is_empty() {
        app.change_ui(|ui| ui.remark(remarks.join(" · "), browser::now()));
    }
}

/// Files may be dropped anywhere on the page; what is no scenario, program or saved work is a log.
pub(crate) fn listen_for_drops(app: &App) {
    let window = browser::window();
    browser::listen(&window, "dragover", |event: DragEvent| event.prevent_default());
    let app = app.clone();
    browser::listen(&window, "drop", move |event: DragEvent| {
        if event.default_prevented() {
            return; // Somebody has taken it.
        }
        event.prevent_default();
        let (app, files) = (&app, browser::files(event.data_transfer().and_then(|data| data.files())));
        with_tools!(|app, files: Vec<File>| match &files[..] {
            all @ [first, _, ..] if program::takes(app, first) => program::open_files(app, all.to_vec()),
            [first, ..] => work::load_or(app, first.clone(), open_dropped),
            [] => {}
        });
    });
}

/// Opens a file that was dropped on the page, or that the address names.
pub(crate) fn open_dropped(app: &App, file: File) {
    if file.name().to_lowercase().ends_with(".toml") {
        return script_file::open_dropped(app, file);
    }
    // Browsers put a number into the name of a second download, as in `raft.link (1).txt`.
    if file.name().contains(".link") && (file.name().ends_with(".link") || file.name().ends_with(".txt")) {
        return script_file::open_link(app, file);
    }
    if program::takes(app, &file) {
        return program::open_files(app, vec![file]);
    }
    app.change_ui(|ui| ui.dialog = Some(Dialog::Log));
    dialog::show(Dialog::Log);
    take(app, file);
}
