//! What clients noticed of the difference between two branches: in one sentence, and request by request.

use crate::app::panels::widgets::items::Items;
use crate::app::state::playing::describe;
use crate::app::state::playing::run::CurrentRun;
use crate::locale::Language;
use netsplit_analysis::compare::{ComparedRequest, Noticed, Side};
use netsplit_analysis::picture;
use netsplit_run::OpNow;
use netsplit_sim::EventId;
use netsplit_text::{Bilingual, Words, told, words};
use yew::prelude::*;

const TITLE: Words = words("What clients noticed", "客户端察觉到的差别");
const NOTHING: Words = words(
    "Clients got the same answers, and none took more than twice as long.",
    "客户端得到的响应相同，耗时相差都不超过一倍。",
);
const NOT_ASKED: Words = words("not asked", "未发出");
const NO_ANSWER: Words = words("no answer yet", "尚无响应");

/// So many requests are listed.
const LISTED: usize = 4;

/// The letters of the two runs.
pub(super) fn letter(side: Side) -> &'static str {
    match side {
        Side::Here => "A",
        Side::There => "B",
    }
}

/// How many requests differ in which way.
pub(super) fn summary(requests: &[ComparedRequest], language: Language) -> String {
    if requests.is_empty() {
        return language.of(NOTHING).to_owned();
    }
    let kinds = requests.chunk_by(|one, next| one.noticed == next.noticed);
    kinds.map(|alike| language.pick(counted(alike[0].noticed, alike.len()))).collect::<Vec<_>>().join(" ")
}

fn counted(noticed: Noticed, count: usize) -> Bilingual {
    let requests = if count == 1 { "request" } else { "requests" };
    let (Noticed::Unanswered(side) | Noticed::Slower(side) | Noticed::OnlyAsked(side)) = noticed else {
        return told!("{count} {requests} got different answers.", "{count} 个请求得到了不同的响应。");
    };
    let run = letter(side);
    match noticed {
        Noticed::Unanswered(_) => {
            told!("{run} has not answered {count} {requests}.", "{count} 个请求在 {run} 中尚无响应。")
        }
        Noticed::Slower(_) => {
            told!("{count} {requests} took much longer in {run}.", "{count} 个请求在 {run} 中慢得多。")
        }
        _ => told!("Clients made {count} {requests} only in {run}.", "{count} 个请求只在 {run} 中发出。"),
    }
}

/// The gravest of them, each with both answers. `go` leads to an event of one of the `runs`.
pub(super) fn list(
    requests: &[ComparedRequest],
    runs: [&CurrentRun; 2],
    language: Language,
    go: &dyn Fn(Side, EventId) -> Callback<MouseEvent>,
) -> Html {
    let items = Items { names: runs[0].names(), language };
    let answer = |side: Side, request: &OpNow| {
        let (_, answer) = picture::operation(runs[side as usize].session(), request);
        let (event, text) = request.answer.as_ref().map_or_else(
            || (request.invoked.0, language.of(NO_ANSWER).to_owned()),
            |(event, at, _)| (*event, describe::span(at.since(request.invoked.1))),
        );
        html! { <>{ items.all(&answer.unwrap_or_default()) }<button type="button" class="link" onclick={go(side, event)}>{ text }</button></> }
    };
    let entry = |ComparedRequest { sides, .. }: &ComparedRequest| {
        let (run, request) = runs.iter().zip(sides).find_map(|(run, request)| Some((run, request.as_ref()?)))?;
        let (asked, _) = picture::operation(run.session(), request);
        let line = |(side, request): (Side, &Option<OpNow>)| {
            html! {
                <dd>
                    <span class={classes!("side", letter(side))}>{ letter(side) }</span>
                    if let Some(request) = request { { answer(side, request) } } else { { language.of(NOT_ASKED) } }
                </dd>
            }
        };
        Some(html! {
            <div>
                <dt>{ format!("{}: {} ", run.name(request.node), language.either(&asked.label)) }{ items.all(&asked.items) }</dt>
                { for Side::BOTH.into_iter().zip(sides).map(line) }
            </div>
        })
    };
    html! {
        <section class="part" data-noticed="">
            <h3>{ language.of(TITLE) }</h3>
            <p>{ summary(requests, language) }</p>
            <dl class="compared-requests">{ for requests.iter().take(LISTED).filter_map(entry) }</dl>
        </section>
    }
}
