//! Exports the run in the formats of other tools, or its space-time diagram as a picture.

use crate::app::actions::editor::program;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::editor::program::SAVE;
use crate::app::panels::use_app;
use crate::app::panels::widgets::dialog::{Frame, head};
use crate::app::state::shell::ui::Dialog;
use crate::locale::word;
use netsplit_exchange::ExportFormat;
use netsplit_protocols::Words;
use netsplit_run::program::named;
use std::ops::Range;
use yew::prelude::*;

/// What a run can be saved as.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Text(ExportFormat),
    Png,
}

impl Kind {
    fn name(self) -> &'static str {
        match self {
            Kind::Text(format) => format.name(),
            Kind::Png => "png",
        }
    }
    fn words(self) -> Words {
        match self {
            Kind::Text(format) => format.purpose(),
            Kind::Png => word::SAVE_PNG,
        }
    }
    fn format(self) -> ExportFormat {
        match self {
            Kind::Text(format) => format,
            Kind::Png => ExportFormat::Svg,
        }
    }
}

#[component]
pub(crate) fn Save() -> Html {
    let app = use_app();
    let language = app.language();
    let in_view = use_state(|| false);
    let told = use_state(|| None::<String>);
    let choice = |on: bool, word: Words| {
        let (in_view, told) = (in_view.clone(), told.clone());
        let checked = *in_view == on;
        let onchange = Callback::from(move |_: Event| {
            in_view.set(on);
            told.set(None);
        });
        html! { <label class="choice"><input type="radio" name="save-range" {checked} {onchange} />{ language.of(word) }</label> }
    };
    let kinds = ExportFormat::ALL.map(Kind::Text).into_iter().chain([Kind::Png]);
    let one = |kind: Kind| {
        let (app, in_view, told) = (app.clone(), *in_view, told.clone());
        let onclick = Callback::from(move |_: MouseEvent| save(&app, kind, in_view, told.clone()));
        html! {
            <li><button type="button" class="row save-kind" {onclick} data-save={kind.name()}>
                { icon(Icon::File) }<span class="row-name">{ kind.name() }</span><span class="row-role">{ language.of(kind.words()) }</span>
            </button></li>
        }
    };
    let with_program = named(app.state().run.session().scenario()).map(|_| {
        let (app, told) = (app.clone(), told.clone());
        let onclick = Callback::from(move |_: MouseEvent| told.set(program::save(&app)));
        html! {
            <li><button type="button" class="row save-kind" {onclick} data-save="netsplit">
                { icon(Icon::Save) }<span class="row-name">{ "netsplit" }</span><span class="row-role">{ language.of(SAVE) }</span>
            </button></li>
        }
    });
    let onclose = {
        let told = told.clone();
        Callback::from(move |()| told.set(None))
    };
    html! {
        <Frame of={Dialog::Save} label={language.of(word::SAVE_RUN)} {onclose}>
            { head(&app, Dialog::Save, word::SAVE_RUN, Html::default()) }
            <div class="dialog-body">
                <fieldset class="choices"><legend>{ language.of(word::SAVE_WHAT) }</legend>
                    { choice(false, word::SAVE_ALL_SO_FAR) }{ choice(true, word::SAVE_IN_VIEW) }
                </fieldset>
                <ul class="rows" aria-label={language.of(word::SAVE_AS)}>{ for with_program }{ for kinds.map(one) }</ul>
                <p role="status" data-saved="">{ (*told).clone().unwrap_or_default() }</p>
            </div>
        </Frame>
    }
}

/// Saves a stretch of the run, and says what is in the file.
fn save(app: &App, kind: Kind, in_view: bool, told: UseStateHandle<Option<String>>) {
    let language = app.language();
    let wanted: Range<u32> = match in_view {
        true => app.stage().borrow().events_in_view(&app.state()),
        false => 0..u32::MAX,
    };
    let (text, events) = app.change(|state| state.run.export(kind.format(), wanted.clone()));
    let whole = wanted.end.min(app.state().run.cursor().events);
    let name = app.state().run.file_name();
    let (from, to) = (events.start, events.end);
    let said = language.pick(if to < whole { word::saved_in_part(from, to) } else { word::saved(from, to) });
    match kind {
        Kind::Text(format) => {
            browser::save(&format!("{name}.{}", format.ending()), format.media_type(), &text);
            told.set(Some(said));
        }
        // The dialog would cover a remark.
        Kind::Png => wasm_bindgen_futures::spawn_local(async move {
            let is_saved = browser::save_png(&format!("{name}.png"), &text).await;
            told.set(Some(if is_saved { said } else { language.of(word::PNG_NOT_SAVED).to_owned() }));
        }),
    }
}
