//! The gallery's tab for files: a scenario or a lesson as text, which people write, paste, choose or drop.

use crate::app::actions::editor::program;
use crate::app::actions::gallery::builder;
use crate::app::actions::labs::{open_lab, work};
use crate::app::actions::lessons::{lesson, own_notes};
use crate::app::actions::playing::run;
use crate::app::actions::shell::dialog::close;
use crate::app::browser;
use crate::app::browser::file_errors::{too_large, unreadable};
use crate::app::handle::App;
use crate::app::icons::Icon;
use crate::app::panels::editor::drafts;
use crate::app::panels::use_app;
use crate::app::panels::widgets::code_field::CodeField;
use crate::app::panels::widgets::controls::button;
use crate::app::state::editor::codemirror::{self, Edit};
use crate::app::state::editor::drafts::SCENARIO_FILES;
use crate::app::state::editor::offsets::rest_of_line;
use crate::app::state::editor::settings::{Diagnostic, Settings, Severity};
use crate::app::state::lessons::lesson::LessonFile;
use crate::app::state::shell::command::Command;
use crate::app::state::shell::ui::Dialog;
use crate::locale::{ErrorMessage, word};
use netsplit_run::file;
use netsplit_run::file::{FileError, Kind};
use netsplit_run::lab::LabFile;
use netsplit_teaching::lesson::notes;
use netsplit_text::{Words, words};
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const MAKE_LESSON: Words = words("Make it a lesson", "改写成一课");
const TO_FORM: Words = words("Edit in the form", "在表单中编辑");
const SAVE: Words = words("Save the file", "保存文件");
const LESSON_HOW: Words = words(
    "This is a lesson. Change its steps and run it. \"Share\" then gives a link that holds all of it.",
    "这是一课。修改各个步骤后运行它，再用“分享”即可得到包含整课内容的链接。",
);
const NOTES_HOW: Words = words(
    "These are notes on a run. Run it to read them. \"Share\" then gives a link that holds all of it.",
    "这是一次运行的注释。运行后即可阅读，再用“分享”即可得到包含全部内容的链接。",
);
const IS_COURSE: Words = words(
    "This is a course. Put it beside the page, and open it by its address, such as #file/course.toml.",
    "这是一份课程文件。请把它放在页面旁，并用地址打开，例如 #file/course.toml。",
);

/// The id of the file's text.
const FILE: &str = "gallery-file";
/// The largest file that is read, in bytes: the longest scenario file, in UTF-16.
const LARGEST: f64 = 2.0 * file::LONGEST_FILE as f64;

/// The open run or lesson as text, or another that somebody brings.
#[component]
pub(super) fn Writing() -> Html {
    let app = use_app();
    let language = app.language();
    let current = use_memo((), |()| {
        let state = app.state();
        let lesson = state.lesson.as_ref().map(|open| open.file.text.replace("\r\n", "\n"));
        let lab = || state.open_lab.file().map(|lab| lab.written.clone());
        lesson.or_else(lab).unwrap_or_else(|| state.run.scenario_file())
    });
    let given = use_memo((), |()| app.borrow_mut().and_then(|mut state| state.ui.given_file.take()));
    let text = use_state(|| given.as_deref().unwrap_or(&current).to_owned());
    // The draft that the next keystroke continues.
    let draft = use_mut_ref(|| None::<String>);
    let wrong = use_state(|| given.as_deref().and_then(mistake));
    let on_edit = {
        let (app, text, draft, wrong) = (app.clone(), text.clone(), draft.clone(), wrong.clone());
        Callback::from(move |Edit { text: typed, .. }| {
            let before = draft.replace(Some(typed.clone()));
            app.change(|state| state.drafts.keep(SCENARIO_FILES, before.as_deref(), &typed));
            // The mark must follow the mistake, and go when it is mended.
            if wrong.is_some() {
                wrong.set(mistake(&typed));
            }
            text.set(typed);
        })
    };
    let put = {
        let text = text.clone();
        Callback::from(move |other| {
            draft.take();
            text.set(other);
        })
    };
    let open = {
        let (app, text, wrong) = (app.clone(), text.clone(), wrong.clone());
        Callback::from(move |_: MouseEvent| match open_text(&app, &text) {
            Ok(()) => close(&app, Dialog::Gallery),
            Err(flawed) => wrong.set(Some(flawed)),
        })
    };
    let to_form = {
        let (app, text) = (app.clone(), text.clone());
        Callback::from(move |_: MouseEvent| builder::edit_file(&app, (*text).clone()))
    };
    let kind = *use_memo((*text).clone(), |text| file::kind(text));
    let (is_lesson, is_scenario) = (kind == Kind::Lesson, !matches!(kind, Kind::Lesson | Kind::Lab));
    let make_lesson = {
        let (text, wrong, put) = (text.clone(), wrong.clone(), put.clone());
        Callback::from(move |_: MouseEvent| {
            let lesson = file::parse(&text).map(|scenario| put.emit(file::new_lesson(&scenario)));
            wrong.set(lesson.err().map(OpenError::from));
            browser::focus(FILE);
        })
    };
    let save = {
        let (text, name) = (
            text.clone(),
            if is_lesson {
                "lesson.toml"
            } else if kind == Kind::Lab {
                "lab.toml"
            } else {
                "scenario.toml"
            },
        );
        // With `text/plain`, some browsers would add `.txt` to the name.
        Callback::from(move |_: MouseEvent| browser::save(name, "application/octet-stream", &text))
    };
    let load = {
        let (app, put, wrong) = (app.clone(), put.clone(), wrong.clone());
        Callback::from(move |file: web_sys::File| {
            let (put, wrong) = (put.clone(), wrong.clone());
            work::load_or(&app, file, |_, file| read_file(file, put, wrong));
        })
    };
    let onchange = {
        let load = load.clone();
        Callback::from(move |event: Event| {
            let files = event.target_unchecked_into::<HtmlInputElement>().files();
            files.and_then(|files| files.get(0)).into_iter().for_each(|file| load.emit(file));
        })
    };
    let log = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| {
            close(&app, Dialog::Gallery);
            Command::OpenLog.run(&app);
        })
    };
    let span = wrong.as_ref().and_then(|wrong| wrong.place).map(|place| rest_of_line(&text, place));
    let marked = wrong.iter().zip(span.clone());
    let how = language.of(match kind {
        Kind::Lesson if file::has_notes(&text) => NOTES_HOW,
        Kind::Lesson => LESSON_HOW,
        _ => word::FILE_HOW,
    });
    let settings = Settings {
        label: language.of(word::SCENARIO_FILE).to_owned(),
        description: how.to_owned(),
        diagnostics: marked
            .map(|(it, span)| Diagnostic::new(Severity::Error, span, it.complaint.told(language)))
            .collect(),
        ..Settings::default()
    };
    let show = Callback::from(move |_: MouseEvent| span.iter().for_each(|span| codemirror::select(FILE, span.clone())));
    let read = {
        let text = text.clone();
        Callback::from(move |()| (*text).clone())
    };
    html! {
        <div class="writing">
            <p>{ how }</p>
            <label class="file-choice"><span>{ language.of(word::CHOOSE_FILE) }</span>
                <input type="file" accept=".toml,text/plain" {onchange} /></label>
            { drafts::file_versions(&app, &text, &current, &put) }
            <CodeField id={FILE} text={read} {settings} {on_edit} on_file={load} />
            { drafts::unstored(&app) }
            if let Some(OpenError { place, complaint }) = &*wrong {
                <p class="wrong" role="alert" data-file-error="">
                    if let Some((line, column)) = place {
                        <button type="button" class="link" onclick={show}>
                            { language.pick(word::line_column(line, column)) }
                        </button>{ " " }
                    }
                    { complaint.told(language) }
                </p>
            }
            <div class="form-actions">
                { button(Some(Icon::Play), language.of(word::RUN_IT), open) }
                if is_scenario { { button(Some(Icon::Edit), language.of(TO_FORM), to_form) } }
                if is_scenario { { button(None, language.of(MAKE_LESSON), make_lesson) } }
                { button(Some(Icon::Save), language.of(SAVE), save) }
                { button(Some(Icon::File), language.of(word::OPEN_LOG), log) }
            </div>
        </div>
    }
}

/// What is wrong with a scenario file or a lesson, if anything is.
fn mistake(text: &str) -> Option<OpenError> {
    match file::kind(text) {
        Kind::Lesson if file::has_notes(text) => notes::read(text, None).err().map(OpenError::from),
        Kind::Lesson => netsplit_teaching::lesson::read(text).err().map(OpenError::from),
        Kind::Lab => LabFile::read(text, None).err().map(OpenError::from),
        Kind::Course => Some(OpenError { place: None, complaint: IS_COURSE.into() }),
        _ => crate::app::state::gallery::builder::mistake(text).map(OpenError::from),
    }
}

/// Plays a scenario file, or begins a lesson.
fn open_text(app: &App, text: &str) -> Result<(), OpenError> {
    let unplaced = |complaint| OpenError { place: None, complaint };
    match file::kind(text) {
        Kind::Lesson if file::has_notes(text) => own_notes::open_file(app, &notes::read(text, None)?).map_err(unplaced),
        Kind::Lesson => lesson::begin_own(app, LessonFile::own(text.to_owned())?).map_err(|it| unplaced(it.into())),
        Kind::Lab => open_lab::begin_own(app, LabFile::read(text, None)?).map_err(unplaced),
        Kind::Course => Err(unplaced(IS_COURSE.into())),
        _ if program::open_scenario_file(app, text) => Ok(()),
        _ => {
            run::show_session(app, file::open(text)?);
            Ok(())
        }
    }
}

/// What is wrong with a file, and at which line and column if that is known.
struct OpenError {
    place: Option<(u32, u32)>,
    complaint: ErrorMessage,
}

impl From<FileError> for OpenError {
    fn from(error: FileError) -> OpenError {
        OpenError { place: Some((error.line, error.column)), complaint: (*error.misread).into() }
    }
}

fn read_file(file: web_sys::File, put: Callback<String>, wrong: UseStateHandle<Option<OpenError>>) {
    if file.size() > LARGEST {
        let complaint = too_large(&file, LARGEST);
        return wrong.set(Some(OpenError { place: None, complaint }));
    }
    spawn_local(async move {
        match browser::text_of(&file).await {
            Some(read) => {
                wrong.set(mistake(&read));
                put.emit(read);
            }
            None => wrong.set(Some(OpenError { place: None, complaint: unreadable(&file) })),
        }
    });
}
