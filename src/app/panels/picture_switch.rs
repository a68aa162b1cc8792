//! The switch between the pictures of a run, and the protocol's own picture in words.

use crate::app::actions::link;
use crate::app::handle::App;
use netsplit_protocols::picture::PictureKind;
use netsplit_sim::card::{Words, words};
use netsplit_study::picture::internal::own;
use yew::prelude::*;

const PICTURE: Words = words("Picture", "图");
/// A longer picture is cut off.
const MOST_LINES: usize = 200;

/// A button for each picture, if there is more than one.
pub(super) fn switch(app: &App) -> Html {
    let (offered, shown, language) = (app.state().lab.pictures(), app.state().picture(), app.state().ui.language);
    if offered.len() < 2 {
        return Html::default();
    }
    let button = |kind: PictureKind| {
        let app = app.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            app.change(|state| state.lab.picture = kind);
            link::save(&app);
        });
        html! {
            <button type="button" class="tab" aria-pressed={(kind == shown).to_string()} data-picture={kind.name()} {onclick}>
                { language.of(kind.word()) }
            </button>
        }
    };
    html! { <div class="tabs pictures" role="group" aria-label={language.of(PICTURE)}>{ for offered.into_iter().map(button) }</div> }
}

/// What the protocol's own picture shows, for screen readers.
pub(super) fn twin(app: &App) -> Html {
    let state = app.state();
    let (session, language, shown) = (state.lab.session(), state.ui.language, state.picture());
    let is_own = !matches!(shown, PictureKind::Cards | PictureKind::Diagram);
    let Some(picture) = is_own.then(|| own(session)).flatten() else { return Html::default() };
    let lines = picture.text(state.lab.names()).into_iter().take(MOST_LINES);
    html! {
        <ul class="hidden" aria-label={language.of(shown.word())} data-picture-text="">
            { for lines.map(|line| html! { <li>{ language.pick(line) }</li> }) }
        </ul>
    }
}
