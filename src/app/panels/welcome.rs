//! The first-visit view: what Netsplit is, a running cluster, and one suggested action. Panels appear when they become
//! useful, or on request.
//!
//! It is shown to somebody who comes for the first time and without a link. Its run is `src/app/first_visit.toml`, and
//! `netsplit_study::plain_narration` tells only the main steps of it.

use super::controls::{button, run};
use crate::app::actions::{interventions, lesson, visit};
use crate::app::command::Command;
use crate::app::context_actions;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::lab::Lab;
use crate::locale::{Language, word};
use netsplit_study::lesson::NAMES;
use yew::prelude::*;

pub(super) fn welcome(app: &App, lab: &Lab, language: Language) -> Html {
    let acted = !lab.session().interventions().is_empty();
    let first = context_actions::to_try(lab, language).into_iter().next().filter(|_| !acted);
    let first = first.map(|action| {
        let app = app.clone();
        let onclick = Callback::from(move |_: MouseEvent| interventions::act(&app, &action.act));
        html! {
            <button type="button" class="button primary" {onclick} data-action="welcome-try">
                { icon(action.icon) }<span>{ action.label }</span>
            </button>
        }
    });
    let learn = NAMES.first().map(|name| {
        let app = app.clone();
        let onclick = Callback::from(move |_: MouseEvent| lesson::open(&app, name, 0));
        html! {
            <button type="button" class={classes!("button", acted.then_some("primary"))} {onclick} data-action="first-lesson">
                { language.of(word::FIRST_LESSON) }
            </button>
        }
    });
    let everything = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| visit::show_everything(&app))
    };
    html! {
        <section class="welcome" data-welcome={if acted { "acted" } else { "first" }}>
            <p>
                if acted {
                    { language.of(word::WELCOME_ACTED) }
                } else {
                    <strong>{ language.of(word::WELCOME_WHAT) }</strong>{ " " }{ language.of(word::WELCOME_RAFT) }
                }
            </p>
            <div class="welcome-do">
                { for first }
                { for learn }
                { button(None, language.of(word::OPEN_LABS), run(app, Command::Labs)) }
                { button(Some(Icon::Grow), language.of(word::WHOLE_LABORATORY), everything) }
            </div>
        </section>
    }
}
