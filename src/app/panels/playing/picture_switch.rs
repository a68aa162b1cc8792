//! The switch between the pictures of a run, and the protocol's own picture in words.

use crate::app::actions::shell::link;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::state::State;
use netsplit_analysis::picture::{
    BeforeCrashes, Clients, Logs, Partition, PictureHistory, diagram, of_kind, throughput,
};
use netsplit_protocols::picture::{Body, PictureKind};
use netsplit_sim::card::{Words, words};
use yew::prelude::*;

const PICTURE: Words = words("Picture", "图");
/// A longer picture is cut off.
const MOST_LINES: usize = 200;

fn word(app: &App, kind: PictureKind) -> Words {
    if app.state().run.is_logs(kind) { words("Logs", "日志") } else { kind.word() }
}

/// Whether the switch stands beside the picture. The menu of tools has it everywhere.
pub(crate) fn is_shown(state: &State) -> bool {
    let is_arranged = state.ui.is_bare() || state.ui.welcome || state.lesson.is_some();
    let has_choice = state.run.pictures().len() > 1 && !state.hides_answers();
    !is_arranged && !browser::is_small() && !state.is_figure_only() && has_choice
}

/// A button for each picture.
pub(crate) fn switch(app: &App) -> Html {
    let (offered, shown, language) = (app.state().run.pictures(), app.state().picture(), app.state().ui.language);

    let button = |kind: PictureKind| {
        let (word, app) = (word(app, kind), app.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            app.change(|state| state.run.choose_picture(kind));
            link::save(&app);
        });
        html! {
            <button type="button" class="tab" aria-pressed={(kind == shown).to_string()} data-picture={kind.name()} {onclick}>
                { language.of(word) }
            </button>
        }
    };
    html! { <div class="tabs pictures" role="group" aria-label={language.of(PICTURE)}>{ for offered.into_iter().map(button) }</div> }
}

/// What the large picture shows, for screen readers.
pub(crate) fn twin(app: &App) -> Html {
    let state = app.state();
    let (session, language, shown) = (state.run.session(), state.ui.language, state.picture());
    let network_and_clients = || {
        let clients = Clients::of(session, None, !state.wrong_nodes().is_empty());
        [Partition::of(session).text(state.run.names()), clients.text(session)].concat()
    };
    let lines = match shown {
        PictureKind::Cards if !state.run.capabilities().is_maelstrom_test => return Html::default(),
        // It takes a replay, and nobody can listen to it while it changes.
        _ if state.run.moving() => return Html::default(),
        PictureKind::Diagram => diagram::lines(session, state.run.names()),
        // The list of nodes has the cards themselves.
        PictureKind::Cards => network_and_clients(),
        _ if state.run.is_logs(shown) => {
            let mut logs = Logs::of(session, state.run.names(), &mut BeforeCrashes::default()).unwrap_or_default();
            logs.caption = logs.caption.map(|own| state.failure_caption().unwrap_or(own));
            [logs.text(state.run.names()), network_and_clients()].concat()
        }
        _ => of_kind(session, shown, &mut PictureHistory::default()).map_or_else(Vec::new, |mut picture| {
            picture.caption = state.failure_caption().unwrap_or(picture.caption);
            let has_chart = matches!(&picture.body, Body::Pipeline(pipeline) if pipeline.has_curve);
            let chart = if has_chart { throughput(session).text() } else { Vec::new() };
            [picture.text(state.run.names()), chart].concat()
        }),
    };
    if lines.is_empty() {
        return Html::default();
    }
    let lines = lines.into_iter().take(MOST_LINES);
    html! {
        <ul class="hidden" aria-label={language.of(word(app, shown))} data-picture-text="">
            { for lines.map(|line| html! { <li>{ language.pick(line) }</li> }) }
        </ul>
    }
}
