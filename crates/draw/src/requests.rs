//! A client's current request as rows of a card, with the checker's verdict on the answer.

use super::Asked;
use super::phrase::first_value;
use netsplit_analysis::picture::Request;
use netsplit_sim::Time;
use netsplit_sim::card::{Item, Row, Value, words};

/// A client's request, and its answer or how long it has waited.
pub fn client_rows(request: Option<&Request>, time: Time, asked: &Asked) -> [Row; 2] {
    let Some(request) = request else {
        return [Row::new(words("request", "请求"), []), Row::new(words("answer", "响应"), [])];
    };
    let mut answer = request.answer_row(time);
    if let Some(verdict) = verdict(request, asked) {
        answer.items = vec![Item::group(answer.items.iter().take(1).flat_map(Item::parts).cloned().chain([verdict]))];
    }
    let mut question = request.asked.clone();
    let is_refused =
        |(items, _): &(Vec<Item>, _)| items.iter().flat_map(Item::parts).any(|it| matches!(it, Item::Refusal(_)));
    if request.answer.as_ref().is_none_or(is_refused) {
        question.items.iter_mut().for_each(unsettle);
    }
    [question, answer]
}

/// A write that has no answer yet, or was refused, is dashed, as it is in the logs.
fn unsettle(item: &mut Item) {
    if let Item::Value(value) = item {
        value.settled = false;
    }
}

/// A request and its answer on one row, for nodes that have data of their own.
pub(crate) fn request_row(request: &Request, time: Time, asked: &Asked) -> Row {
    let [mut row, answer] = client_rows(Some(request), time, asked);
    // A list of nodes is one argument.
    let first = if row.items.iter().all(|it| matches!(it, Item::Node(_))) { row.items.len() } else { 1 };
    let with =
        |sign: Item| vec![Item::group(row.items.iter().take(first).flat_map(Item::parts).cloned().chain([sign]))];
    let parts = || answer.items.iter().flat_map(Item::parts);
    let names_something = row.items.iter().flat_map(Item::parts).any(|it| matches!(it, Item::Value(_) | Item::Node(_)));
    let tells_more = parts().any(|it| matches!(it, Item::Value(_) | Item::No(_) | Item::Refusal(_)));
    let is_done = match row.items[..] {
        [] => !tells_more && matches!(parts().next(), Some(Item::Note(_))),
        _ => parts().all(|it| matches!(it, Item::Yes(_))),
    };
    row.items = match request.answer {
        None => with(Item::note(words("…", "…"))),
        Some(_) if is_done || (names_something && !tells_more && row.items.len() == 1) => {
            with(Item::yes(words("", "")))
        }
        Some(_) => answer.items,
    };
    // The answer need not repeat the row's label.
    row.items.retain(|item| !matches!(item, Item::Note(note) if *note == row.label));
    row
}

/// What is wrong with an answer, if the checker blames it: the operation that fits nowhere, or the last of a cycle.
fn verdict(request: &Request, asked: &Asked) -> Option<Item> {
    let blamed = asked.shown.stuck.or(asked.shown.culprits.iter().copied().max())?;
    let (answer, _) =
        request.answer.as_ref().filter(|_| asked.history.get(blamed).is_some_and(|op| op.id == request.id))?;
    let was_written = |value: &Value| {
        let fields = asked.history.iter().filter_map(|op| op.op.as_object()?.values().next());
        fields.filter_map(|fields| fields.get("value")?.as_str()).any(|written| written == value.text)
    };
    Some(Item::no(match (first_value(answer), &answer[..]) {
        (Some(value), _) if was_written(value) => words("stale", "过期"),
        (None, [Item::Text(_)]) => words("lost", "丢失"),
        _ => words("wrong", "有误"),
    }))
}
