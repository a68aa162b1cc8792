//! The words beside the nodes and events that the reader has picked, or should have.

use crate::app::handle::App;
use crate::app::stage::REASONS;
use crate::app::state::lessons::practice::PracticeState;
use netsplit_protocols::picture::PictureKind;
use netsplit_teaching::practice::{Form, Picks, Spot};
use netsplit_text::{Bilingual, told};
use yew::prelude::*;

/// The words at one choice.
pub(crate) struct Tag {
    pub spot: Spot,
    pub text: Bilingual,
    /// Nothing before the answer, and where a single choice is neither right nor wrong.
    pub is_right: Option<bool>,
}

/// The tags of all choices that are in the figure.
pub(crate) fn of(open: &PracticeState) -> Vec<Tag> {
    let Form::Choices(how, choices) = &open.problem.form else { return Vec::new() };
    // Where several answers are right, no single choice is to blame.
    let key = open.key().filter(|_| open.problem.right.len() == 1 || open.mark.as_ref().is_some_and(|it| it.is_right));
    let mut all = Vec::new();
    for (place, choice) in choices.iter().enumerate() {
        let Some(spot) = choice.spot else { continue };
        let picked = open.work.entry.picks.iter().position(|it| *it == place);
        let wanted = key.map(|key| key.picks().iter().position(|it| *it == place));
        let (text, is_right) = match (picked, wanted) {
            (Some(nth), _) if *how == Picks::Sequence => {
                (told!("pick {}", "第 {} 个", nth + 1), wanted.map(|it| it == picked))
            }
            (Some(_), _) => (told!("your pick", "你选的"), wanted.map(|it| it.is_some())),
            (None, Some(Some(_))) => (told!("missed", "漏选"), Some(false)),
            (None, _) => continue,
        };
        let sign =
            if picked.is_some() { is_right.map_or("", |is_right| if is_right { " ✓" } else { " ✗" }) } else { "" };
        all.push(Tag { spot, text: told!([text], "{text}{sign}", "{text}{sign}"), is_right });
    }
    all
}

/// Those of nodes. `src/app/stage/anchored.rs` places them as it does the nodes' reasons. The form says the same to a screen reader.
pub(crate) fn at_nodes(app: &App) -> Html {
    let state = app.state();
    // A diagram has no room beside the names of its lanes.
    let has_room = state.picture() != PictureKind::Diagram && !state.run.playing();
    let tags = state.practice.as_ref().filter(|_| has_room).map(of).unwrap_or_default();
    let one = |tag: &Tag| match tag.spot {
        Spot::Node(node) if state.run.direction().shows_node(node) => html! {
            <span class="practice-tag" key={node.0} data-at={node.0.to_string()} data-right={tag.is_right.map(|it| it.to_string())}>
                { state.ui.language.either(&tag.text) }
            </span>
        },
        _ => Html::default(),
    };
    html! { <div id={REASONS} class="practice-tags" aria-hidden="true">{ for tags.iter().map(one) }</div> }
}
