//! Shows [items](Item) as HTML, with the look that `draw/phrase` gives them on a canvas. What the look alone says, such as
//! "pending", is also there as hidden text for screen readers.

use crate::app::icons::{Icon, icon};
use crate::app::state::playing::describe;
use crate::locale::{Language, word};
use netsplit_analysis::picture::{tone, value_text};
use netsplit_draw::dots;
use netsplit_sim::card::{self, Content, Item, Row, RowKind, Value};
use netsplit_sim::{NodeId, told};
use yew::prelude::*;

/// Turns items into HTML.
#[derive(Clone, Copy)]
pub(crate) struct Items<'a> {
    /// The nodes' names, by id.
    pub names: &'a [String],
    pub language: Language,
}

impl Items<'_> {
    /// The rows of a card, each with at most `most` items. A log keeps its end.
    pub fn rows(&self, rows: &[Row], most: usize) -> Html {
        let one = |row: &Row| {
            html! { <div><dt>{ self.language.either(&row.label) }</dt>{ " " }<dd>{ self.row(row, most) }</dd></div> }
        };
        html! { if !rows.is_empty() { <dl class="item-rows">{ for rows.iter().map(one) }</dl> } }
    }

    fn row(&self, row: &Row, most: usize) -> Html {
        let cut = row.items.len().saturating_sub(most);
        let more = row.more + cut as u64;
        let count = match row.kind {
            RowKind::Log => netsplit_sim::told!("{more} earlier", "此前 {more} 项"),
            _ => netsplit_sim::told!("and {more} more", "另有 {more} 项"),
        };
        let more = html! { if more > 0 { <span class="item-note">{ self.language.pick(count) }</span> } };
        match row.kind {
            _ if row.items.is_empty() && row.more == 0 => self.none(),
            RowKind::Log => html! { <>{ more }{ " " }{ self.all(&row.items[cut..]) }</> },
            _ => html! { <>{ self.all(&row.items[..row.items.len() - cut]) }{ more }</> },
        }
    }

    /// A dash, which is read out as "none".
    pub fn none(&self) -> Html {
        sign("–", self.language.of(word::NO_ITEMS))
    }

    /// What a message carries.
    pub fn content(&self, content: &Content) -> Html {
        let answer = |yes| match yes {
            true => outcome(true, self.language.of(word::ANSWER_YES)),
            false => refusal(self.language.of(word::ANSWER_NO)),
        };
        html! { <>{ for content.agrees.map(answer) }{ " " }{ self.all(&content.items) }</> }
    }

    /// Items one after the other.
    pub fn all(&self, items: &[Item]) -> Html {
        items.iter().map(|item| html! { <>{ self.item(item) }{ " " }</> }).collect()
    }

    /// One item.
    pub fn item(&self, item: &Item) -> Html {
        let language = self.language;
        let strong = |text: &str| html! { <span class="item-text">{ text }</span> };
        match item {
            Item::Value(value) => self.value(value, false),
            Item::Text(text) => strong(language.either(text)),
            Item::Note(text) => html! { <span class="item-note">{ language.either(text) }</span> },
            Item::Yes(text) => outcome(true, language.either(text)),
            Item::No(text) => wrong(language.either(text)),
            Item::Refusal(text) => refusal(language.either(text)),
            Item::Vector(entries) => self.vector(entries, |_| false),
            Item::Votes { from, needed } => self.votes(item, from, *needed),
            Item::Bar { value, of } => html! {
                <><meter class="item-bar" value={value.to_string()} max={of.max(&1).to_string()} aria-hidden="true" />
                <span class="hidden">{ self.words(item) }</span></>
            },
            Item::Span(span) => strong(&describe::span(*span)),
            // The names of a vector's entries may follow it.
            Item::Group(items) if matches!(items[..], [Item::Vector(_), Item::Node(_), ..]) => {
                let unnamed = Items { names: &[], language };
                html! { <span class="item-group">{ unnamed.all(&items[..1]) }{ self.all(&items[1..]) }</span> }
            }
            Item::Group(items) => html! { <span class="item-group">{ self.all(items) }</span> },
            _ => strong(&self.words(item)),
        }
    }

    /// A value; `detailed` adds what tells it from an equal one, such as its term.
    pub fn value(&self, value: &Value, detailed: bool) -> Html {
        let detail = value.detail.as_ref().map(|detail| self.language.either(detail).to_owned());
        html! {
            <span class={classes!("item-value", (!value.settled).then_some("pending"))} data-tone={tone(value).to_string()}
                title={detail.clone()}>
                { self.language.either(&value_text(value)) }
                if let Some(detail) = detail.filter(|_| detailed) { <span class="item-detail">{ " " }{ detail }</span> }
                if !value.settled { <span class="hidden">{ self.language.of(word::IS_PENDING) }</span> }
            </span>
        }
    }

    /// A vector, with the entries marked for whose place `is_marked` is true.
    pub fn vector(&self, entries: &[u64], is_marked: impl Fn(usize) -> bool) -> Html {
        let one = |(at, count): (usize, &u64)| {
            html! { <><span class={entry_class(is_marked(at))} title={self.names.get(at).cloned()}>{ count }</span>{ " " }</> }
        };
        html! { <span class="item-vector">{ for entries.iter().enumerate().map(one) }</span> }
    }

    fn votes(&self, item: &Item, from: &[NodeId], needed: usize) -> Html {
        let dots = dots(from.len(), needed);
        let dot = |nth: usize| html! { <span class={classes!("item-dot", (nth < from.len()).then_some("full"))} /> };
        let missing = told!("need {needed}", "需 {needed}");
        html! {
            <span class="item-group" title={self.words(item)}>
                <span aria-hidden="true">
                    <span class="item-text">{ for (0..dots).map(dot) }{ " " }{ from.len() }</span>{ " " }
                    if from.len() >= needed { { outcome(true, "") } } else { <span class="item-note">{ self.language.either(&missing) }</span> }
                </span>
                <span class="hidden">{ self.words(item) }</span>
            </span>
        }
    }

    fn words(&self, item: &Item) -> String {
        self.language.pick(card::text(std::slice::from_ref(item), self.names))
    }
}

/// The classes of one entry of a vector.
pub(crate) fn entry_class(is_marked: bool) -> Classes {
    classes!("item-entry", is_marked.then_some("marked"))
}

/// A word with a tick or a cross.
pub(crate) fn outcome(is_good: bool, text: &str) -> Html {
    let (class, which) = if is_good { ("item-yes", Icon::Check) } else { ("item-no", Icon::Close) };
    with_icon(class, which, text)
}

/// A word for what is wrong.
pub(crate) fn wrong(text: &str) -> Html {
    with_icon("item-no", Icon::Alert, text)
}

fn refusal(text: &str) -> Html {
    with_icon("item-refusal", Icon::Close, text)
}

fn with_icon(class: &'static str, which: Icon, text: &str) -> Html {
    html! { <span {class}>{ icon(which) }{ text }</span> }
}

/// A grey sign, and the words that are read out in its place.
pub(crate) fn sign(sign: &'static str, words: &'static str) -> Html {
    html! { <span class="item-note" title={words}><span aria-hidden="true">{ sign }</span><span class="hidden">{ words }</span></span> }
}
