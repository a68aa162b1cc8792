//! The page without a run: what the address asks for is loading, has failed to load, or waits for a choice.

use super::other_release;
use super::tools::Tools;
use super::top::brand;
use crate::app::actions::shell::visit;
use crate::app::browser::parts::has_tools;
use crate::app::handle::App;
use crate::app::panels::editor::program;
use crate::app::panels::gallery::front_page;
use crate::app::panels::widgets::controls::act;
use crate::app::panels::widgets::parts::{self, tool_html};
use crate::app::state::editor::program::Pending;
use crate::locale::word;
use netsplit_text::{Words, words};
use yew::prelude::*;

const FAILED: Words = words("This link cannot be opened", "无法打开此链接");
const NOTHING_OPEN: Words = words("Nothing is open", "尚未打开任何内容");
const OPEN_AGAIN: Words = words("Open the link again", "重新打开链接");
const FRONT_PAGE: Words = words("Go to the front page", "前往首页");

pub(crate) fn page(app: &App) -> Html {
    let state = app.state();
    let (ui, language) = (&state.ui, state.ui.language);
    let is_executing = matches!(state.programs.pending(), Some(Pending::Follow(_)));
    let (name, body) = if let Some((place, reason)) = &ui.trouble {
        let body = html! {
            <>
                <div role="alert" data-trouble="">
                    <h2>{ language.of(FAILED) }</h2>
                    <p>{ reason.told(language) }</p>
                    { other_release::offer(app, *place) }
                </div>
                { ways_on(app, word::TRY_AGAIN) }
            </>
        };
        ("failed", body)
    } else if is_executing {
        (
            "executing",
            html! { <><p>{ language.of(word::LOADING) }</p>{ for tool_html!(|app| program::notice(app)) }</> },
        )
    } else if !has_tools() {
        ("loading", parts::status(app))
    } else if app.address().borrow().is_loading() {
        let loading = language.of(word::LOADING);
        ("loading", html! { <><p role="status">{ loading }</p><progress aria-label={loading} /></> })
    } else {
        ("empty", html! { <><h2>{ language.of(NOTHING_OPEN) }</h2>{ ways_on(app, OPEN_AGAIN) }</> })
    };
    html! {
        <div class="no-run" data-no-run={name}>
            { header(app) }
            <main>{ body }</main>
        </div>
    }
}

/// The top bar of a page without a run.
pub(crate) fn header(app: &App) -> Html {
    html! {
        if app.state().ui.is_bare() {
            <header><h1 class="hidden">{ "Netsplit" }</h1></header>
        } else {
            <header class="top">{ brand() }{ front_page::contents(app) }<span class="spacer" /><Tools /></header>
        }
    }
}

fn ways_on(app: &App, again: Words) -> Html {
    html! {
        <div class="no-run-actions">
            <button type="button" class="button primary" onclick={act(app, visit::open_address_again)} data-action="open-again">
                { app.say(again) }
            </button>
            if !app.state().ui.embedded { <a class="button" href="#">{ app.say(FRONT_PAGE) }</a> }
        </div>
    }
}
