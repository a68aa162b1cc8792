//! The first-visit view: one sentence, a running cluster, and one suggested action. Panels appear when they become
//! useful, or on request.

use super::controls::button;
use crate::app::actions::{interventions, lesson, visit};
use crate::app::context_actions;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::lab::Lab;
use crate::locale::{Language, Word};
use netsplit_study::lesson::NAMES;
use yew::prelude::*;

pub(super) fn welcome(app: &App, lab: &Lab, language: Language) -> Html {
    let acted = !lab.session().interventions().is_empty();
    let about = lab.about();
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
                { language.say(Word::FirstLesson) }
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
                    { language.say(Word::WelcomeActed) }
                } else {
                    <strong>{ language.of(about.title) }</strong>{ ": " }{ sentence(language.of(about.summary)) }
                }
            </p>
            <div class="welcome-do">
                { for first }
                { for learn }
                { button(Some(Icon::Grow), language.say(Word::WholeLaboratory), everything) }
            </div>
        </section>
    }
}

/// The first sentence of a text.
fn sentence(text: &str) -> &str {
    let ends = [text.find(". ").map(|at| at + 1), text.find('。').map(|at| at + '。'.len_utf8())];
    ends.into_iter().flatten().min().map_or(text, |end| &text[..end])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_sentence_ends_at_its_full_stop() {
        assert_eq!(sentence("One leads. Others follow."), "One leads.");
        assert_eq!(sentence("其中一台领导。其他跟随。"), "其中一台领导。");
        assert_eq!(sentence("No. 1"), "No.");
        assert_eq!(sentence("alone"), "alone");
    }
}
