//! After a move or a single step, the node that has acted says beside it what it did, and why. The words are the narration's.
//! `src/app/stage/anchored.rs` finds their places.
//! `src/app/state/playing/run/latest_moves.rs` chooses the events.

use crate::app::icons::{Icon, icon};
use crate::app::panels::use_app;
use crate::app::panels::widgets::items::Items;
use crate::app::panels::widgets::markdown::{inline, with_code};
use crate::app::stage::REASONS;
use crate::app::state::playing::describe::{self, Reason};
use crate::app::state::playing::run::CurrentRun;
use crate::locale::{Language, word};
use netsplit_analysis::picture;
use netsplit_analysis::picture::diagram::is_client;
use netsplit_protocols::picture::PictureKind;
use netsplit_run::script::design;
use netsplit_sim::{EventId, NodeId};
use netsplit_text::{Words, told, words};
use yew::prelude::*;

const TITLE: Words = words("What the nodes did, and why", "各节点做了什么，为什么");
const HOW: Words = words(
    "Pick a timer, a request or a waiting message. The node then says here what it did, and why.",
    "请点击定时器、请求或等待中的消息。节点随后会在这里说明它做了什么，以及原因。",
);
const THEN: Words = words("Then ", "随后 ");
const ANSWER: Words = words("It answers: ", "它的响应：");
const RULE: Words = words("rule", "规则");
/// More reasons than this would hide the picture.
const MOST: usize = 9;
/// A rule is shown with up to so many lines before it, and as many after it.
const CONTEXT: usize = 3;

#[component]
pub(crate) fn Reasons() -> Html {
    let app = use_app();
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    // A story or a note tells the step itself.
    let is_told = state.story().is_some() || state.note().is_some() || (run.is_reading() && run.playing());
    let mut events = if is_told || run.editing { Vec::new() } else { describe::weightiest_events(run) };
    events.truncate(MOST);
    // The first card is marked, so it must tell the selected move, even if its node has done something weightier in this round.
    let latest = run.explained_events().first().copied();
    let selected = events.first().and_then(|&(node, weightiest)| {
        latest.filter(|latest| *latest != weightiest && run.node_of(*latest) == Some(node))
    });
    // Finding a reason can take a replay.
    let key = (events.clone(), selected, latest.and_then(|event| run.session().digest(event)), language);
    let found = use_memo(key, |(events, selected, ..)| {
        // The replay goes forward, and the latest event is the first here.
        let reasons: Vec<_> = events.iter().rev().map(|(_, event)| describe::reason(run, *event, language)).collect();
        (reasons, selected.and_then(|event| describe::reason(run, event, language)))
    });
    let (reasons, selected) = &*found;
    let told = events.iter().zip(reasons.iter().rev()).enumerate().filter_map(|(place, (&(node, event), reason))| {
        let reason = reason.as_ref()?;
        let selected = selected.as_ref().filter(|_| place == 0);
        Some(html! {
            <div class="reason" key={node.0} data-at={node.0.to_string()} data-reason={run.name(node).to_owned()}>
                <p>
                    { action_and_cause(reason, language) }
                    { for answer(run, event, language) }
                    if let Some(selected) = selected {
                        <span class="reason-selected">{ language.of(THEN) }{ action_and_cause(selected, language) }</span>
                    }
                </p>
                { for rule(run, node, reason, language) }
            </div>
        })
    });
    html! {
        <div id={REASONS} class="node-reasons" role="group" aria-label={language.of(TITLE)}>
            <>{ for told }</>
            if events.is_empty() && !is_told && state.has_inboxes() { <p class="faint">{ language.of(HOW) }</p> }
        </div>
    }
}

fn action_and_cause(reason: &Reason, language: Language) -> Html {
    html! {
        <>
            <strong>{ sentence(&reason.action, language) }</strong>{ " " }
            if let Some(cause) = &reason.cause { <span>{ with_code(&sentence(cause, language)) }{ " " }</span> }
        </>
    }
}

pub(super) fn sentence(text: &str, language: Language) -> String {
    language.pick(told!("{text}.", "{text}。"))
}

/// What a server has answered at once to a request. All pictures show what clients are told, but only cards show this.
fn answer(run: &CurrentRun, event: EventId, language: Language) -> Option<Html> {
    let session = run.session();
    let row = session.trace().event(event)?;
    if run.picture() == PictureKind::Cards || row.somewhere().is_none_or(|node| is_client(session, node)) {
        return None;
    }
    let request = picture::requests(session).into_iter().find(|it| it.node == row.node)?;
    let (answer, _) = request.answer.as_ref().filter(|(_, took)| request.invoked + *took >= row.at)?;
    let items = Items { names: run.names(), language };
    Some(html! { <span class="reason-answer">{ language.of(ANSWER) }{ items.all(answer) }</span> })
}

/// A button that shows the rule among its neighbours in the pseudo-code. A lesson or a phone has no panel free for that.
fn rule(run: &CurrentRun, node: NodeId, reason: &Reason, language: Language) -> Option<Html> {
    let (lines, number) = (run.about().lines, usize::from(reason.line?));
    let block = lines.get(number)?.block;
    let is_source = design(run.session().scenario()).is_some();
    let near =
        lines.iter().enumerate().filter(|(other, line)| other.abs_diff(number) <= CONTEXT && line.block == block);
    let items = near.map(|(other, line)| {
        let (text, is_lit) = (language.of(line.text), other == number);
        html! {
            <li class={classes!("code-line", is_lit.then_some("lit"))} aria-current={is_lit.then_some("step")}>
                if is_source { <code>{ text.trim_matches('`') }</code> } else { { for inline(text) } }
            </li>
        }
    });
    let id = format!("rule-{}", node.0);
    Some(html! {
        <>
            <button type="button" class="link" popovertarget={id.clone()} data-action="rule">{ language.of(RULE) }</button>
            <section id={id.clone()} class="reason-rule" popover="auto">
                <h2>{ language.of(block) }</h2>
                // A phone has no Escape, and in some a tap outside closes nothing.
                <button type="button" class="button bare" popovertarget={id} aria-label={language.of(word::CLOSE)}>{ icon(Icon::Close) }</button>
                <ol>{ for items }</ol>
            </section>
        </>
    })
}
