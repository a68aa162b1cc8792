//! Below the script: what it printed last. The list of events has all that it printed.

use crate::app::actions::run;
use crate::app::describe;
use crate::app::panels::use_app;
use crate::locale::word;
use netsplit_scenario::script::{may_print, printed_in};
use yew::prelude::*;

/// So many events before the cursor are searched.
const BEHIND: u32 = 2_000;

#[component]
pub(super) fn LatestOutput() -> Html {
    let app = use_app();
    let state = app.state();
    let (lab, session) = (&state.lab, state.lab.session());
    let until = lab.event_shown().map_or(0, |event| event.0 + 1);
    let prints = session.about().lines.iter().any(|line| line.text.en.contains("print"));
    let recent = session.trace().events_in(if prints { until.saturating_sub(BEHIND)..until } else { 0..0 });
    let latest = recent.rev().find(|(event, _)| may_print(session, *event));
    // The text takes a replay. While the run plays, its hash changes and its past does not.
    let run = (std::ptr::from_ref(session.about()), (!lab.moving()).then(|| session.hash()));
    let texts =
        use_memo((latest.map(|(event, _)| event), run), |(event, _)| printed_in(session, event.as_slice()).pop());
    let Some(((_, row), (event, texts))) = latest.zip((*texts).clone()) else { return Html::default() };
    let (node, time) = (row.somewhere().map_or("", |node| lab.name(node)), describe::when(lab, row.at));
    let onclick = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| run::go_to(&app, event))
    };
    html! {
        <p class="editor-output">
            <button type="button" class="link" {onclick}>{ app.language().pick(word::printed_at(node, &time)) }</button>
            <samp class="printed" title={texts.join("\n")}>{ texts.join(" · ") }</samp>
        </p>
    }
}
