//! Compares the clocks of two events, entry by entry.

use crate::app::panels::widgets::items::entry_class;
use crate::app::state::playing::run::CurrentRun;
use crate::locale::{Language, word};
use netsplit_analysis::picture;
use netsplit_sim::causality::{Relation, relation, vector};
use netsplit_sim::{EventId, NodeId};
use netsplit_text::SharedSort;
use yew::prelude::*;

/// Of longer vectors, only so many entries that differ are shown.
const MOST_ENTRIES: usize = 7;

/// The protocol's own clocks at two events. Unless those are vectors, also the events' vector times.
pub(super) fn compared(run: &CurrentRun, events: [EventId; 2], language: Language) -> Html {
    let (session, trace) = (run.session(), run.session().trace());
    let own = |event: EventId| {
        let mut counts = None;
        picture::clocks(session, event.0..event.0 + 1, &mut |_, clock, _| counts = picture::counts(clock));
        counts
    };
    let own = own(events[0]).zip(own(events[1])).map(<[Vec<u64>; 2]>::from);
    let is_vector = own.as_ref().is_some_and(|own| own[0].len() > 1);
    let own = own.map(|own| table(run, events, &own, language));
    if is_vector {
        return own.unwrap_or_default();
    }
    let times = events.map(|it| vector(trace, it, session.names().len()).into_iter().map(u64::from).collect());
    let is_concurrent = relation(trace, events[0], events[1]) == Relation::Concurrent;
    html! {
        <>
            { for own }
            { table(run, events, &times, language) }
            if is_concurrent { <ul class="plain">{ for [0, 1].into_iter().filter_map(|it| knows_more(run, events, &times, it, language)) }</ul> }
        </>
    }
}

/// A row for each clock. Where they differ, the greater entry is marked.
fn table(run: &CurrentRun, events: [EventId; 2], clocks: &[Vec<u64>; 2], language: Language) -> Html {
    let count = |row: usize, at: usize| clocks[row].get(at).copied().unwrap_or(0);
    let nodes = events.map(|event| node_of(run, event));
    let mut columns: Vec<usize> = (0..clocks[0].len().max(clocks[1].len())).collect();
    let is_lamport = columns.len() == 1;
    // The entries of the events' own nodes decide how they are ordered.
    columns.shared_sort_by_key(|at| (!nodes.contains(&Some(NodeId(*at as u16))), count(0, *at) == count(1, *at)));
    columns.truncate(MOST_ENTRIES);
    columns.shared_sort();
    let head = |at: &usize| {
        html! { <th scope="col">{ if is_lamport { language.of(word::LAMPORT) } else { run.name(NodeId(*at as u16)) } }</th> }
    };
    let row = |row: usize| {
        let cell = |at: &usize| html! { <td><span class={entry_class(count(row, *at) > count(1 - row, *at))}>{ count(row, *at) }</span></td> };
        let name = format!("{} {}", events[row], nodes[row].map_or("", |node| run.name(node)));
        html! { <tr><th scope="row">{ name }</th>{ for columns.iter().map(cell) }</tr> }
    };
    let sign = |at: &usize| html! { <td class="faint">{ ["<", "=", ">"][(count(0, *at).cmp(&count(1, *at)) as i8 + 1) as usize] }</td> };
    html! {
        <table class="compared-clocks" aria-label={language.of(word::ENTRY_BY_ENTRY)}>
            <thead><tr><td />{ for columns.iter().map(head) }</tr></thead>
            <tbody>{ row(0) }<tr><td />{ for columns.iter().map(sign) }</tr>{ row(1) }</tbody>
        </table>
    }
}

/// Says that one of two concurrent events knows more of its own node than the other does.
fn knows_more(
    run: &CurrentRun,
    events: [EventId; 2],
    times: &[Vec<u64>; 2],
    one: usize,
    language: Language,
) -> Option<Html> {
    let node = node_of(run, events[one])?;
    let (more, less) = (times[one].get(node.index())?, times[1 - one].get(node.index())?);
    let text = word::knows_more(events[one], more, run.name(node), events[1 - one], less);
    Some(html! { <li>{ language.pick(text) }</li> })
}

fn node_of(run: &CurrentRun, event: EventId) -> Option<NodeId> {
    run.session().trace().event(event)?.somewhere()
}
