//! Shows the performance metrics as tables.

use crate::app::state::analysis::performance::Kept;
use crate::app::state::playing::describe::span;
use crate::locale::{Language, word};
use netsplit_analysis::performance::Served;
use netsplit_analysis::performance::chart::Shown;
use netsplit_analysis::performance::figure::{FIGURES, Unit, share};
use netsplit_analysis::performance::uptime::Uptime;
use netsplit_sim::Span;
use netsplit_text::Bilingual;
use yew::prelude::*;

/// What became of the requests, in a sentence.
pub(super) fn requests(run: &Kept, language: Language) -> Html {
    let performance = &run.performance;
    let tally = &performance.all.tally;
    if tally.asked() == 0 {
        return html! { <p class="faint" data-requests="">{ language.of(word::NOBODY_ASKED) }</p> };
    }
    let other = |text: fn(u32) -> Bilingual, count: u32| {
        (count > 0).then(|| html! { <span class="request-fate">{ language.pick(text(count)) }</span> })
    };
    let others = [
        other(word::late, tally.late),
        other(word::refused, tally.refused),
        other(word::unanswered, tally.unanswered),
        other(word::still_open, tally.open),
        other(word::unsupported, tally.unsupported),
    ];
    let share = share(tally.in_time.into(), tally.settled().into()).map(|share| Unit::Share.text(share));
    html! {
        <p class="requests" data-requests="">
            <strong>{ share.unwrap_or_else(|| "–".to_owned()) }</strong>
            <span>{ language.pick(word::answered_in_time(tally.in_time, tally.settled())) }{ for others.into_iter().flatten() }</span>
        </p>
    }
}

/// A table with a heading; the first column says what the others are of.
fn table(heading: &str, heads: &[&str], rows: Vec<Vec<String>>) -> Html {
    if rows.is_empty() {
        return Html::default();
    }
    let row = |cells: Vec<String>| {
        let mut cells = cells.into_iter();
        let first = cells.next().unwrap_or_default();
        html! { <tr><th scope="row">{ first }</th>{ for cells.map(|cell| html! { <td>{ cell }</td> }) }</tr> }
    };
    html! {
        <div class="table-scroll" tabindex="0" role="group" aria-label={heading.to_owned()}>
            <table class="numbers">
                <thead><tr><th scope="col">{ heading }</th>{ for heads.iter().map(|head| html! { <th scope="col">{ *head }</th> }) }</tr></thead>
                <tbody>{ for rows.into_iter().map(row) }</tbody>
            </table>
        </div>
    }
}

/// A number as the page writes it.
fn number(unit: Unit, number: u64) -> String {
    if unit == Unit::Time { span(Span(number)) } else { unit.text(number) }
}

fn time(nanos: Option<u64>) -> String {
    nanos.map_or_else(|| "–".to_owned(), |nanos| span(Span(nanos)))
}

/// Latency by type of operation.
pub(super) fn latencies(run: &Kept, language: Language, wide: bool) -> Html {
    let performance = &run.performance;
    let several = performance.kinds.len() > 1;
    let all = several.then_some((language.of(word::ALL_TOGETHER), &performance.all));
    let kinds = performance.kinds.iter().map(|(kind, served)| (kind.as_str(), served)).chain(all);
    let row = |(kind, Served { latency, .. }): (&str, &Served)| {
        let at = |thousandths| time(latency.percentile(thousandths));
        let mut cells = vec![kind.to_owned(), latency.count().to_string()];
        match wide {
            true => cells.extend([
                time(latency.mean()),
                time(latency.min()),
                at(500),
                at(950),
                at(990),
                time(latency.max()),
            ]),
            false => cells.extend([at(500), at(950), time(latency.max())]),
        }
        cells
    };
    let (mean, least, most) = (language.of(word::MEAN), language.of(word::LEAST), language.of(word::MOST));
    let count = language.of(word::ANSWERS);
    let heads: &[&str] = match wide {
        true => &[count, mean, least, "p50", "p95", "p99", most],
        false => &[count, "p50", "p95", most],
    };
    let rows = kinds.filter(|(_, served)| !served.latency.is_empty()).map(row).collect();
    table(language.of(word::LATENCY), heads, rows)
}

/// Who was there for how long: the system, the leader, and each node.
pub(super) fn whereabouts(run: &Kept, language: Language) -> Html {
    let performance = &run.performance;
    let row = |name: String, uptime: &Uptime| {
        let up = share(uptime.up.0, uptime.whole().0).map_or_else(|| "–".to_owned(), |share| Unit::Share.text(share));
        let repair = |span: Option<Span>| time(span.map(|span| span.0));
        vec![name, up, uptime.outages.len().to_string(), repair(uptime.mttf()), repair(uptime.mttr())]
    };
    let mut rows = Vec::new();
    rows.extend(performance.service.as_ref().map(|service| row(language.of(word::THE_SERVICE).to_owned(), service)));
    rows.extend(performance.led.as_ref().map(|led| row(led.role.to_owned(), &led.uptime)));
    let few = performance.nodes.len() <= 12;
    for node in performance.nodes.iter().filter(|node| few || !node.uptime.outages.is_empty()) {
        let name = run.names().get(node.node.index()).cloned().unwrap_or_default();
        rows.push(row(name, &node.uptime));
    }
    table(language.of(word::THERE), &[language.of(word::TIME_SHARE), language.of(word::OUTAGES), "MTTF", "MTTR"], rows)
}

/// What was sent, in all and for each request.
pub(super) fn traffic(run: &Kept, language: Language) -> Html {
    let names = ["messages", "bytes", "messages-per-request", "bytes-per-request", "messages-set-off", "bytes-set-off"];
    let figures = FIGURES.iter().filter(|figure| names.contains(&figure.name));
    let row = |figure: &netsplit_analysis::performance::figure::Figure| {
        let number = figure.of(&run.performance)?;
        Some(vec![language.of(figure.word).to_owned(), self::number(figure.unit, number)])
    };
    table(language.of(word::COST), &[""], figures.filter_map(row).collect())
}

/// What was sent, by type of message.
pub(super) fn types(run: &Kept, language: Language) -> Html {
    let row = |(name, volume): &(&str, netsplit_analysis::performance::traffic::Volume)| {
        vec![(*name).to_owned(), volume.messages.to_string(), volume.bytes.to_string()]
    };
    let heads = [language.of(word::COUNT), language.of(word::BYTES)];
    table(language.of(word::MESSAGE_TYPES), &heads, run.performance.traffic.types.iter().map(row).collect())
}

/// Every figure of the runs, side by side.
pub(super) fn figures(runs: &[Shown], language: Language) -> Html {
    let row = |figure: &netsplit_analysis::performance::figure::Figure| {
        let numbers: Vec<Option<u64>> = runs.iter().map(|run| figure.of(run.performance)).collect();
        let text =
            |number: &Option<u64>| number.map_or_else(|| "–".to_owned(), |known| self::number(figure.unit, known));
        let known = numbers.iter().any(Option::is_some);
        known.then(|| std::iter::once(language.of(figure.word).to_owned()).chain(numbers.iter().map(text)).collect())
    };
    let heads: Vec<String> = match runs {
        [_] => vec![language.of(word::THIS_RUN).to_owned()],
        runs => (1..).zip(runs).map(|(nth, run): (usize, &Shown)| format!("{nth} {}", run.name)).collect(),
    };
    let heads: Vec<&str> = heads.iter().map(String::as_str).collect();
    table(language.of(word::FIGURES), &heads, FIGURES.iter().filter_map(row).collect())
}
