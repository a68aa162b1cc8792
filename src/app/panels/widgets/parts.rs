//! What stands in the place of a tool that has not arrived.

use super::controls::{act, icon_button};
use crate::app::actions::shell::parts::load_rest;
use crate::app::browser::parts;
use crate::app::handle::App;
use crate::app::icons::Icon;
use crate::locale::word;
use netsplit_text::{Words, words};
use yew::prelude::*;

pub(crate) const NOT_LOADED: Words = words(
    "A part of the page did not load. Check your connection, or reload the page.",
    "页面的一部分加载失败。请检查网络连接，或重新加载页面。",
);
const LOADING_TOOLS: Words = words("Loading the rest of the page…", "正在加载页面的其余部分…");

/// Renders something whose code is among the tools. Nothing if they have not arrived. It is written as for
/// [`later!`](netsplit_parts::later), and its first parameter is the app.
macro_rules! tool_html {
    (|$app:ident $(, $name:ident: $kind:ty)*| $body:expr) => {
        netsplit_parts::later!(|$app: &$crate::app::handle::App $(, $name: $kind)*| -> yew::Html { $body })
    };
}
pub(crate) use tool_html;

/// Says how much of the tools has arrived, or that this has failed.
pub(crate) fn status(app: &App) -> Html {
    html! {
        if app.state().ui.has_download_failed {
            <div class="missing-part" data-part="failed">
                <p role="alert">{ app.say(NOT_LOADED) }</p>
                <button type="button" class="button" data-action="load-again" onclick={act(app, load_rest)}>{ app.say(word::TRY_AGAIN) }</button>
            </div>
        } else {
            <div class="missing-part" data-part="loading">
                <p role="status">{ app.say(LOADING_TOOLS) }</p>
                <progress max="100" value={parts::percent().to_string()} aria-label={app.say(word::LOADING)} />
            </div>
        }
    }
}

/// The same at the foot of the page, while something that the person has asked for waits.
pub(crate) fn notice(app: &App) -> Html {
    html! {
        if app.is_waiting() && !app.address().borrow().hides_run() {
            <aside class="search-notice" aria-label={app.say(word::LOADING)}>
                { status(app) }
                { icon_button(Icon::Close, app.say(word::CANCEL), act(app, |app| drop(app.take_waiting()))) }
            </aside>
        }
    }
}
