//! The form's parts for all links at once, and for sites.

use super::field::Form;
use crate::app::state::gallery::builder::format::Format;
use crate::app::state::gallery::builder::{changes, path};
use netsplit_protocols::words;
use netsplit_run::check::Step;
use netsplit_run::sites::{MOST_SITES, USUAL_LATENCY};
use netsplit_sim::Latency;
use yew::prelude::*;

/// With more sites than this, only the pairs that the file names have a field.
const MOST_PAIRED: usize = 5;

/// The keys of `[network]` that are about sites.
const OF_SITES: [&str; 3] = ["sites", "site-latency", "site-pairs"];

pub(super) fn section(form: &Form) -> Html {
    let network = path!["network"];
    let is_of_sites = |place: &[Step]| OF_SITES.iter().any(|key| place.starts_with(&path!["network", *key]));
    let content = html! {
        <>
            <div class="builder-fields">{ link(form, &network) }</div>
            if !form.wrong.is_some_and(|(place, _)| is_of_sites(place)) { { form.mistake(&network) } }
        </>
    };
    form.section(words("All links", "所有链路"), &[], content)
}

/// The fields of a table that says how links behave. What it leaves out is as in `[network]`.
pub(super) fn link(form: &Form, table: &[Step]) -> Html {
    let latency = match Latency::default() {
        Latency::Uniform(least, most) => format!("{} – {}", least.exact(), most.exact()),
        _ => String::new(),
    };
    let field = |key: &str, label, format: Format, usual: &str| {
        let usual = form.document.get(&path!["network", key]).map_or(usual.to_owned(), |value| format.show(value));
        form.input(&[table, &path![key]].concat(), label, format, &usual)
    };
    html! {
        <>
            { field("latency", form.say(words("Latency", "延迟")), Format::Latency, &latency) }
            { field("loss", form.say(words("Loss", "丢包率")), Format::Share, "0%") }
            { field("duplicate", form.say(words("Duplicates", "重复率")), Format::Share, "0%") }
        </>
    }
}

pub(super) fn sites(form: &Form) -> Html {
    let (place, latency) = (path!["network", "sites"], path!["network", "site-latency"]);
    let count = form.document.list(&place).len().min(MOST_SITES);
    let most = form.outline.most_sites().max(1);
    let commit = form.change(|document, typed: String| changes::set_sites(document, typed.parse().unwrap_or(0)));
    let usual = form.document.get(&latency).map_or(USUAL_LATENCY.exact(), |value| Format::Time.show(value));
    let site = |site: usize| {
        let label = format!("{} {}", form.say(words("Site", "站点")), site + 1);
        form.input(&path!["network", "sites", site], &label, Format::Names, "")
    };
    let pair = |(a, b): (usize, usize)| {
        let places = [format!("{a}-{b}"), format!("{b}-{a}")].map(|key| path!["network", "site-pairs", &*key]);
        let written = places.iter().find(|place| form.document.get(&place[..]).is_some());
        let label = format!("{} {a} ↔ {b}", form.say(words("Sites", "站点")));
        let is_shown = written.is_some() || (3..=MOST_PAIRED).contains(&count);
        is_shown.then(|| form.input(written.unwrap_or(&places[0]), &label, Format::Time, &usual))
    };
    let pairs: Vec<Html> = (1..=count).flat_map(|a| (a + 1..=count).map(move |b| (a, b))).filter_map(pair).collect();
    let content = html! {
        <>
            <div class="builder-fields">
                { form.count(&place, form.say(words("Number of sites", "站点数")), count.max(1).to_string(), (1, Some(most)), commit) }
                if count > 0 {
                    { form.input(&latency, form.say(words("Added between sites", "站点间附加延迟")), Format::Time, &usual) }
                } else {
                    <p class="builder-hint beside">
                        { form.say(words("A message from one site to another takes longer.", "从一个站点发往另一个站点的消息耗时更长。")) }
                    </p>
                }
            </div>
            if count >= most && most < MOST_SITES {
                <p class="builder-hint">{ form.say(words("More sites need more nodes.", "要增加站点，请先增加节点。")) }</p>
            }
            if count > 0 { <div class="builder-fields">{ for (0..count).map(site) }</div> }
            if !pairs.is_empty() {
                <details class="builder-fold" data-fold="pairs">
                    <summary>{ form.say(words("Latency of each pair", "每对站点的延迟")) }</summary>
                    <div class="builder-fields">{ for pairs }</div>
                </details>
            }
            { for OF_SITES.iter().map(|key| form.mistake(&path!["network", *key])) }
        </>
    };
    form.section(words("Sites", "站点"), &[], content)
}
