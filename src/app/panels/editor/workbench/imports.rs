//! The tab with the files that a node in JavaScript imports.

use crate::app::actions::editor::script_file;
use crate::app::handle::App;
use crate::app::icons::Icon;
use crate::app::panels::widgets::code_field::CodeField;
use crate::app::panels::widgets::controls::{act, button};
use crate::app::state::editor::settings::{Mode, Settings, Syntax};
use netsplit_run::program::held;
use netsplit_text::{Words, words};
use yew::prelude::*;

const SAVE_ALL: Words = words("Save it with your code", "与你的代码一起保存");

pub(super) fn imports(app: &App) -> Html {
    let one = |(name, text): (String, String)| {
        html! {
            <section class="imported">
                <div><code>{ name.clone() }</code>{ button(Some(Icon::Save), app.say(SAVE_ALL), act(app, script_file::save_all)) }</div>
                { source(&name, text) }
            </section>
        }
    };
    held::imports(app.state().run.session().scenario()).into_iter().map(one).collect()
}

fn source(name: &str, text: String) -> Html {
    let settings =
        Settings { syntax: Syntax::JavaScript, mode: Mode::ReadOnly, label: name.to_owned(), ..Settings::default() };
    html! { <CodeField key={name} id={format!("imported-{name}")} text={Callback::from(move |()| text.clone())} {settings} /> }
}
