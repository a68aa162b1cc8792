//! The guide: a title, the words, and at its foot the way back and one way forward.

mod fit;

use crate::app::browser;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::gallery::front_page;
use crate::app::panels::lessons::{chapter, lesson, notes, practice, theory};
use crate::app::panels::playing::description;
use crate::app::panels::use_app;
use crate::app::panels::widgets::guide::{Content, LEAD};
use crate::app::state::shell::guide::Guide;
use crate::locale::word;
use netsplit_parts::later;
use yew::prelude::*;

#[component]
pub(crate) fn GuidePanel() -> Html {
    let app = use_app();
    let state = app.state();
    let lesson = state.lesson.as_ref().filter(|_| !state.has_theory());
    let stand = lesson.map(|it| (it.place(), it.task(&state.run), it.puzzle.as_ref().map(|open| open.verdict)));
    // Whoever goes through a lesson by keyboard finds the next thing to press under the same key.
    use_effect_with(stand, |stand| _ = stand.is_some() && browser::focus(LEAD));
    let part = state.chapter.as_ref().map(|open| (open.chapter.name, open.place));
    use_effect_with(part, |part| _ = part.is_some() && browser::focus(LEAD));
    // A phone's keyboard would cover the figure before it is read.
    let problem = state
        .posed()
        .map(|(open, origin)| (origin.clone(), open.is_closed(), practice::form::start(&open.problem.form)));
    use_effect_with(problem, |problem| match problem {
        Some((_, true, _)) => _ = browser::focus(LEAD),
        Some((_, false, start)) if !browser::is_small() => _ = browser::focus(start),
        _ => {}
    });
    fit::use_fitted_words();
    let Some(guide) = state.guide() else { return Html::default() };
    let Content { title, tools, words, offers, back, between, forward } = match guide {
        Guide::Welcome => front_page::guide(&app),
        Guide::Notes if state.ui.welcome => front_page::after_notes(&app, notes::guide(&app)),
        Guide::Notes => notes::guide(&app),
        Guide::Description if state.explored_step().is_none() => description::guide(&app),
        _ => {
            let app = &app;
            later!(|app: &App, guide: Guide| -> Content { of_course(app, guide) }).unwrap_or_default()
        }
    };
    let back_label = app.say(if guide == Guide::Practice { word::TO_PROBLEM } else { word::STEP_BEFORE });
    // It shares its height with the figure, the pseudo-code or a run beside code.
    let is_low = state.is_guide_below() || (state.ui.left_open && !state.ui.presenting && guide != Guide::Theory);
    let is_compact = (is_low || state.ui.presenting) && guide != Guide::Theory;
    html! {
        <aside class={classes!("guide", is_low.then_some("low"), is_compact.then_some("compact"))} aria-label={title.clone()}
            data-notes={(guide == Guide::Notes).then(|| state.run.notes().len().to_string())}
            data-lesson={lesson.map(|it| it.file.name().unwrap_or_default())}
            data-step={stand.map(|(place, ..)| (place + 1).to_string())} data-task={stand.map(|(_, task, _)| format!("{task:?}"))}>
            <h2 class={classes!((!state.has_title()).then_some("hidden"))}>{ title }</h2>
            <div class="guide-tools">{ tools }</div>
            <div class="guide-words" id={fit::WORDS}>{ words }</div>
            <div class="guide-offers">{ offers }</div>
            <div class="guide-foot">
                if let Some(forward) = forward {
                    // A button that is disabled would lose the keyboard's focus.
                    <button type="button" class="button back" data-action="back" title={back_label} aria-label={back_label}
                        aria-disabled={back.is_none().to_string()} onclick={back}>{ icon(Icon::Back) }</button>
                    { between }
                    { forward }
                }
            </div>
        </aside>
    }
}

/// The content of the guides that only the tools open.
fn of_course(app: &App, guide: Guide) -> Content {
    match guide {
        Guide::Welcome | Guide::Notes | Guide::Description => lesson::with_last_step(app, description::guide(app)),
        Guide::Chapter => chapter::guide(app),
        Guide::Lesson | Guide::Puzzle => lesson::guide(app),
        Guide::Practice => practice::guide(app),
        Guide::Theory => theory::guide(app),
    }
}
