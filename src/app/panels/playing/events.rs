//! Lists the events near the cursor, each with its node, input, rule and changes. This is the diagram's text
//! alternative.

use crate::app::actions::playing::run;
use crate::app::handle::App;
use crate::app::panels::analysis::changes::changed;
use crate::app::panels::widgets::controls::roving;
use crate::app::state::playing::describe;
use crate::app::state::playing::run::CurrentRun;
use crate::locale::word;
use netsplit_analysis::why::{Passage, passages};
use netsplit_run::script::printed_in;
use netsplit_sim::EventId;
use netsplit_sim::trace::EventRow;
use netsplit_text::Localise;
use yew::prelude::*;

/// How many events before and after the cursor are listed.
const BEHIND: u32 = 40;
const AHEAD: u32 = 12;

pub(crate) fn events(app: &App) -> Html {
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    let events = run.cursor().events;
    let first = events.saturating_sub(BEHIND);
    let all: Vec<_> = run.session().trace().events_in(first..events.saturating_add(AHEAD)).collect();
    if all.is_empty() {
        return html! { <p class="empty">{ language.of(word::NOTHING_YET) }</p> };
    }
    // While the run plays nobody can read what changed, and to find it is to compare whole states.
    let ids: Vec<EventId> = all.iter().map(|(id, _)| *id).collect();
    let passages = passages(run.session(), &ids, !run.moving());
    let printed = printed_in(run.session(), &ids);
    let count = all.len();
    let row = |(at, (id, event)): (usize, &(EventId, &EventRow))| {
        let passage = passages.iter().find(|passage| passage.event == *id);
        let printed = printed.iter().find(|(event, _)| event == id).map(|(_, texts)| texts.join("\n"));
        row(app, run, *id, event, passage, printed, roving(count - 1 - at, count))
    };
    // Sentences take a replay, so they are made in order. But the newest is on top: that is where one looks.
    let rows: Vec<Html> = all.iter().enumerate().map(row).collect();
    html! { <ol class="rows told" aria-label={language.of(word::EVENTS)}>{ for rows.into_iter().rev() }</ol> }
}

fn row(
    app: &App,
    run: &CurrentRun,
    id: EventId,
    event: &EventRow,
    passage: Option<&Passage>,
    printed: Option<String>,
    onkeydown: Callback<KeyboardEvent>,
) -> Html {
    let (to, cursor, language) = (app.clone(), run.cursor(), app.language());
    let onclick = Callback::from(move |_: MouseEvent| run::go_to(&to, id));
    let class = classes!("row", (id.0 >= cursor.events).then_some("future"));
    let rule = match run.capabilities().is_maelstrom_test {
        true => run.code_of(id).and_then(|code| code.handlers.first()).map(|it| language.pick(it.localise())),
        false => describe::rule(run, id).map(|line| language.of(line.block).to_owned()),
    };
    let changed = passage.map(|passage| changed(&passage.changes, language)).unwrap_or_default();
    html! {
        <li key={id.0}>
            <button type="button" {class} {onclick} {onkeydown} data-event={id.0.to_string()}
                aria-current={(Some(id) == cursor.latest()).then_some("true")}>
                <span class="row-at">{ describe::when(run, event.at) }</span>
                <span class="row-text">
                    { describe::sentence(run, id, language) }
                    if !changed.is_empty() { <span class="row-remark changed-words">{ changed }</span> }
                    if let Some(printed) = printed { <samp class="printed">{ printed }</samp> }
                    if let Some(rule) = rule { <span class="row-rule">{ rule }</span> }
                </span>
            </button>
        </li>
    }
}
