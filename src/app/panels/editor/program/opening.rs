//! The dialog that takes a program: with the options of a test, or for a run that names it.

use super::{BUILDING_INTERPRETER, progress, short};
use crate::app::actions::editor::program;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::use_app;
use crate::app::panels::widgets::controls::button;
use crate::app::panels::widgets::dialog::{Frame, head};
use crate::app::state::editor::program::{Field, Pending, ProgramFile, WantedRun};
use crate::app::state::shell::ui::Dialog;
use crate::locale::{Language, word};
use netsplit_text::{Words, told, words};
use web_sys::HtmlInputElement;
use yew::prelude::*;

const FIRST_FIELD: &str = "program-workload";

const HOW: Words = words(
    "Netsplit runs a node that was written for Maelstrom, unchanged, on its simulated network. JavaScript for Node.js runs as it is. Build Go or Rust as WebAssembly for WASI:",
    "Netsplit 在模拟网络上原样运行为 Maelstrom 编写的节点。为 Node.js 编写的 JavaScript 可直接运行。Go 或 Rust 请构建为面向 WASI 的 WebAssembly：",
);
const BUILDS: [(&str, &str); 2] = [
    ("Go", "GOOS=wasip1 GOARCH=wasm go build -o node.wasm ."),
    ("Rust", "cargo build --release --target wasm32-wasip1"),
];
const DROP: Words = words(
    "Drop a .wasm file, all .js files of a node, or a saved run here.",
    "把 .wasm 文件、节点的全部 .js 文件或保存的运行拖到这里。",
);
const EXAMPLE: Words = words("Try the example", "试用示例");
const EXAMPLE_IS: Words = words(
    "A broadcast node in Rust. It has a bug that a calm run misses.",
    "用 Rust 编写的广播节点。它有一个平稳运行发现不了的缺陷。",
);
const STAYS: Words = words(
    "Your program stays on this machine. The browser keeps the latest ones, so that their links open.",
    "你的程序不会离开这台机器。浏览器会保存最近的程序，以便打开它们的链接。",
);
const DELETE: Words = words("Delete them", "删除它们");
const READING: Words = words("Reading the program…", "正在读取程序……");
const BUILDING_EXAMPLE: Words = words(
    "The example is still being built. It will start by itself when it is ready.",
    "示例仍在构建，完成后会自动运行。",
);
const ANYWAY: Words = words("Run it anyway", "仍然运行");
const OWN_CHECKS: Words = words("Your own requests and checks", "自定义请求与检查");
const OWN_CHECKS_HOW: Words = words(
    "Write one on each line. A check is a name, =, and a condition on the state that the nodes show.",
    "每行写一条。检查由名称、= 和一个关于节点所显示状态的条件组成。",
);
const NO_FAULTS: Words = words("none", "无");

#[component]
pub(crate) fn OpenProgram() -> Html {
    let app = use_app();
    let onclose = {
        let app = app.clone();
        Callback::from(move |()| program::closed(&app))
    };
    html! {
        <Frame of={Dialog::Program} label={app.say(word::RUN_PROGRAM)} {onclose}>
            { head(&app, Dialog::Program, word::RUN_PROGRAM, Html::default()) }
            <div class="dialog-body">if app.state().ui.dialog == Some(Dialog::Program) { <Opening /> }</div>
        </Frame>
    }
}

#[component]
fn Opening() -> Html {
    let (app, deleted) = (use_app(), use_state(|| None::<Words>));
    let state = app.state();
    let (programs, language) = (&state.programs, state.ui.language);
    let delete = {
        let deleted = deleted.clone();
        Callback::from(move |_: MouseEvent| {
            let deleted = deleted.clone();
            program::delete_kept(move |said| deleted.set(Some(said)));
        })
    };
    // Whoever has given a file goes on with the options.
    use_effect_with(programs.chosen.clone(), |_| {
        browser::focus(FIRST_FIELD);
    });
    let is_busy = programs.is_reading || programs.pending().is_some();
    let busy_with = if programs.is_reading && programs.awaits_example {
        BUILDING_EXAMPLE
    } else if programs.awaits_interpreter() {
        BUILDING_INTERPRETER
    } else {
        READING
    };
    html! {
        <div class="writing">
            { match &programs.wanted {
                Some(wanted) => asking(wanted, is_busy || programs.chosen.is_some(), language),
                None if programs.chosen.is_some() => Html::default(),
                None => how(language),
            } }
            { choice(&app, programs.chosen.as_ref(), language) }
            { match (programs.pending(), &programs.chosen, &programs.wanted) {
                (Some(Pending::Follow(_)), ..) => progress(programs, language),
                _ if is_busy => html! { <p role="status">{ language.of(busy_with) }</p> },
                (_, Some(chosen), Some(wanted)) => differing(&app, chosen, wanted, language),
                (_, Some(_), None) => options(&app, language),
                (_, None, Some(_)) => Html::default(),
                (_, None, None) => html! {
                    <p class="program-example">
                        <button type="button" class="button" onclick={act(&app, program::open_example)} data-action="example">
                            { icon(Icon::Play) }<span>{ language.of(EXAMPLE) }</span>
                        </button>
                        <span>{ language.of(EXAMPLE_IS) }</span>
                    </p>
                },
            } }
            if let Some(reason) = &programs.wrong {
                <p class="wrong" role="alert" data-program-error="">{ reason.told(language) }</p>
            }
            <p class="faint program-stays">
                { language.of(STAYS) }{ " " }
                <button type="button" class="link" onclick={delete} data-action="delete-programs">{ language.of(DELETE) }</button>{ " " }
                <span role="status">{ deleted.map(|said| language.of(said)).unwrap_or_default() }</span>
            </p>
        </div>
    }
}

fn act(app: &App, act: fn(&App)) -> Callback<MouseEvent> {
    let app = app.clone();
    Callback::from(move |_| act(&app))
}

/// How to get a file that can be run.
fn how(language: Language) -> Html {
    let build = |(name, command): (&'static str, &'static str)| html! { <><dt>{ name }</dt><dd><code>{ command }</code></dd></> };
    html! { <><p>{ language.of(HOW) }</p><dl class="program-builds">{ for BUILDS.map(build) }</dl></> }
}

/// Which program a run needs.
fn asking(wanted: &WantedRun, is_found: bool, language: Language) -> Html {
    let Some(named) = wanted.program() else { return Html::default() };
    let name = named.name;
    let said = match (named.digest.map(short), is_found) {
        (Some(digest), true) => {
            told!("This run is of {name}, with the digest {digest}.", "这次运行使用 {name}，摘要为 {digest}。")
        }
        (Some(digest), false) => told!(
            "This run needs {name}, with the digest {digest}. A link does not hold the program, and this browser has not kept it.",
            "这次运行需要 {name}，摘要为 {digest}。链接不包含程序，此浏览器也没有保存它。"
        ),
        (None, _) => told!("This scenario runs {name}. Choose that file.", "这个场景运行 {name}。请选择该文件。"),
    };
    html! { <p data-program-wanted="">{ language.pick(said) }</p> }
}

/// Where a file is dropped or chosen. The whole page takes drops.
fn choice(app: &App, chosen: Option<&ProgramFile>, language: Language) -> Html {
    let app = app.clone();
    let onchange = Callback::from(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        program::open_files(&app, browser::files(field.files()));
        field.set_value(""); // So that the same file can be chosen again.
    });
    html! {
        <div class={classes!("program-drop", chosen.map(|_| "filled"))}>
            <p data-program-file="">
                if let Some(ProgramFile { name, digest }) = chosen {
                    <strong>{ name }</strong>{ " " }<span class="mono faint">{ short(*digest) }</span>
                } else {
                    { language.of(DROP) }
                }
            </p>
            <label class="button">
                { icon(Icon::Folder) }<span>{ language.of(word::CHOOSE_FILE) }</span>
                <input type="file" multiple=true class="hidden" {onchange} data-program-choice="" />
            </label>
        </div>
    }
}

/// The chosen file is not the one that the run names.
fn differing(app: &App, chosen: &ProgramFile, wanted: &WantedRun, language: Language) -> Html {
    if wanted.program().and_then(|named| named.digest).is_none_or(|digest| digest == chosen.digest) {
        return Html::default();
    }
    let name = &chosen.name;
    let said = told!(
        "{name} has another digest: it is another program, or another build. It gets the same requests and faults, but the run may differ.",
        "{name} 的摘要不同：它是另一个程序或另一次构建。它会收到相同的请求和故障，但运行结果可能不同。"
    );
    html! {
        <>
            <p role="alert" data-program-differs="">{ language.pick(said) }</p>
            <div class="form-actions">{ button(Some(Icon::Play), language.of(ANYWAY), act(app, program::start)) }</div>
        </>
    }
}

fn options(app: &App, language: Language) -> Html {
    let form = &app.state().programs.form;
    let one = |field: Field| {
        let oninput = on_input(app, field);
        let (value, choices) = (form.get(field), field.choices());
        let option = |choice: &&'static str| {
            let label = if choice.is_empty() { language.of(NO_FAULTS) } else { choice };
            html! { <option value={*choice} selected={*choice == value}>{ label }</option> }
        };
        html! {
            <label key={field.flag()} class="log-field"><span>{ language.of(field.label()) }</span>
                if choices.is_empty() {
                    <input class="field" name={field.flag()} inputmode="numeric" autocomplete="off" value={value.to_owned()} {oninput} />
                } else {
                    <select id={(field == Field::Workload).then_some(FIRST_FIELD)} class="field" name={field.flag()} {oninput}>{ for choices.iter().map(option) }</select>
                }
            </label>
        }
    };
    let onsubmit = {
        let app = app.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            program::start(&app);
        })
    };
    html! {
        <form class="program-options" {onsubmit}>
            <div class="program-fields">{ for Field::SINGLE.into_iter().filter(|field| form.shows(*field)).map(one) }</div>
            <OwnChecks />
            <div class="form-actions">
                <button type="submit" class="button primary" data-action="run-program">
                    { icon(Icon::Play) }<span>{ language.of(word::RUN_IT) }</span>
                </button>
            </div>
        </form>
    }
}

/// The fields for the person's own requests and conditions.
#[component]
fn OwnChecks() -> Html {
    let app = use_app();
    let state = app.state();
    let (form, language) = (&state.programs.form, state.ui.language);
    // What is left from another program must not act unseen. After that, the person opens and closes it.
    let begins_open = *use_state(|| !form.additions().is_empty());
    let one = |(field, example): (Field, &'static str)| {
        html! {
            <label class="log-field"><span>{ language.of(field.label()) }</span>
                <textarea class="field mono" name={field.flag()} rows="2" spellcheck="false" autocapitalize="off" placeholder={example}
                    value={form.get(field).to_owned()} oninput={on_input(&app, field)} />
            </label>
        }
    };
    html! {
        <details class="program-own" open={begins_open}>
            <summary>{ language.of(OWN_CHECKS) }</summary>
            <p class="faint">{ language.of(OWN_CHECKS_HOW) }</p>
            { for Field::OWN.map(one) }
        </details>
    }
}

fn on_input(app: &App, field: Field) -> Callback<InputEvent> {
    let app = app.clone();
    // A `select` and a `textarea` have a value and send this event, too.
    Callback::from(move |event: InputEvent| {
        let text = event.target_unchecked_into::<HtmlInputElement>().value();
        app.change(|state| {
            state.programs.form.set(field, text);
            state.programs.form.remember();
            state.programs.wrong = None;
        });
    })
}
