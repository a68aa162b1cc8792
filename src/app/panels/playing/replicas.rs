//! The tables that line the replicas up: a row for each replica, and a column for each index of the log or each key.

use crate::app::icons::{Icon, icon};
use crate::app::panels::widgets::items::{Items, sign};
use crate::app::state::playing::run::CurrentRun;
use crate::locale::{Language, word};
use netsplit_analysis::picture::{self, Column, Entry, Table};
use netsplit_run::NodeNow;
use netsplit_sim::card::Item;
use netsplit_sim::{Condition, NodeId};
use std::ops::Range;
use yew::prelude::*;

/// More replicas are counted, but get no row.
const MOST_ROWS: usize = 40;
/// A log with more columns is folded, so that the place where logs part is in view together with their end.
const MOST_COLUMNS: usize = 6;

/// All tables of the run at the cursor.
pub(crate) fn replicas(run: &CurrentRun, language: Language) -> Html {
    let (nodes, items) = (run.session().nodes(), Items { names: run.names(), language });
    let view = |table: &Table| View { table, ranges: table.folded(MOST_COLUMNS), nodes: &nodes, items }.html();
    let tables = picture::replicas(run.session());
    html! { <div class="replicas">{ for tables.iter().filter(|table| run.direction().shows_row(&table.label)).map(view) }</div> }
}

struct View<'a> {
    table: &'a Table,
    /// The table's columns that each column on the page stands for.
    ranges: Vec<Range<usize>>,
    nodes: &'a [NodeNow],
    items: Items<'a>,
}

impl View<'_> {
    fn html(&self) -> Html {
        let (table, language) = (self.table, self.items.language);
        let label = language.either(&table.label);
        let name = language.pick(word::replicas_of(label));
        let rows = table.replicas.iter().take(MOST_ROWS).enumerate().map(|(at, node)| self.row(at, *node));
        let more = table.replicas.len().saturating_sub(MOST_ROWS);
        html! {
            <div class={classes!("replica-table", table.is_log.then_some("log"))} role="group" tabindex="0" aria-label={name}>
                <table>
                    <thead>
                        <tr>
                            <th scope="col">{ label }</th>
                            if table.columns.is_empty() { <td class="item-note">{ language.of(word::REPLICAS_EMPTY) }</td> }
                            { for self.ranges.iter().map(|range| self.head(&table.columns[range.clone()])) }
                        </tr>
                    </thead>
                    <tbody>
                        { for rows }
                        if more > 0 { <tr><td class="item-note">{ language.pick(word::replicas_more(more)) }</td></tr> }
                    </tbody>
                </table>
            </div>
        }
    }

    /// A column's index or key, and how many hold its entry. If there are several, the counts are in the cells.
    fn head(&self, columns: &[Column]) -> Html {
        let (language, column) = (self.items.language, &columns[0]);
        let word = language.of(if self.table.is_log { word::REPLICA_INDEX } else { word::REPLICA_KEY });
        let rest = match (&columns[1..], &column.entries[..]) {
            ([.., last], _) => html! { format!("–{}", last.name) },
            (_, []) => Html::default(),
            (_, [entry]) => html! { <>{ " " }{ self.count(column, entry, false) }</> },
            _ => html! { <>{ " " }<span class="item-note">{ language.of(word::ENTRIES_DIFFER) }</span></> },
        };
        html! { <th scope="col" class={class(column)}><span class="hidden">{ word }{ " " }</span>{ &column.name }{ rest }</th> }
    }

    fn row(&self, at: usize, node: NodeId) -> Html {
        let language = self.items.language;
        let is_down = self.nodes.get(node.index()).is_some_and(|node| node.condition == Condition::Down);
        let name = self.items.names.get(node.index()).cloned();
        let cell = |range: &Range<usize>| {
            let column = &self.table.columns[range.start];
            let inside = match &column.cells[at] {
                None => sign("?", language.of(word::REPLICA_UNKNOWN)),
                Some(held) if held.is_empty() => self.items.none(),
                Some(_) if range.len() > 1 => sign("•••", language.of(word::REPLICA_FOLDED)),
                Some(held) => held.iter().map(|item| self.entry(range.start, at, item)).collect(),
            };
            html! { <td class={class(column)}>{ inside }</td> }
        };
        html! {
            <tr data-replica={name.clone()}>
                <th scope="row">
                    { name }
                    if is_down { { " " }<span class="item-note">{ language.of(word::REPLICA_ON_DISK) }</span> }
                </th>
                { for self.ranges.iter().map(cell) }
            </tr>
        }
    }

    /// An item of a cell. Among rival entries, the first copy of each has its count. A detail, such as the term, is shown
    /// among rivals and where it changes along a log.
    fn entry(&self, index: usize, replica: usize, item: &Item) -> Html {
        let column = &self.table.columns[index];
        let rival = column.entry(item).filter(|_| column.entries.len() > 1);
        let mut above = column.cells[..replica].iter().flatten().flatten();
        let count = rival.filter(|_| !above.any(|other| column.entry(other) == rival));
        let before = self.table.columns[..index].last().filter(|_| self.table.is_log);
        let before = before.and_then(|column| column.cells[replica].as_ref()?.first());
        let shown = match (item, before) {
            (Item::Value(value), Some(Item::Value(before))) => {
                self.items.value(value, rival.is_some() || value.detail != before.detail)
            }
            (Item::Value(value), _) => self.items.value(value, true),
            _ => self.items.item(item),
        };
        html! { <>{ shown }{ " " }{ for count.map(|entry| self.count(column, entry, true)) }{ " " }</> }
    }

    /// "3 of 5", with a tick if that is a quorum. Unless it is `spelled` out, only screen readers get the word for that.
    fn count(&self, column: &Column, entry: &Entry, spelled: bool) -> Html {
        let (language, all) = (self.items.language, self.table.replicas.len());
        let count = format!("{}{}", if column.is_complete() { "" } else { "≥" }, entry.holders);
        let held = language.pick(word::held_by(&count, all));
        let word = match self.table.quorum {
            Some(_) if entry.is_on_quorum => Some(language.of(word::ON_QUORUM)),
            Some(_) if column.is_complete() => Some(language.of(word::NOT_ON_QUORUM)),
            _ => None,
        };
        html! {
            <span class={if entry.is_on_quorum { "item-yes" } else { "item-note" }} title={word}>
                if entry.is_on_quorum { { icon(Icon::Check) } }
                { held }
                if let Some(word) = word { <span class={classes!((!spelled).then_some("hidden"))}>{ " · " }{ word }</span> }
            </span>
        }
    }
}

/// A column stands out unless all replicas hold the same.
fn class(column: &Column) -> Option<&'static str> {
    let known = column.cells.iter().flatten().count();
    column.entries.iter().any(|entry| entry.holders < known).then_some("differs")
}
