//! The form's part for faults: the time line, and below it a row for each entry.

use super::field::{Form, adder_id, option_list};
use super::ruler::{Mark, Ruler};
use super::{network, workloads};
use crate::app::actions::gallery::builder;
use crate::app::icons::{Icon, icon};
use crate::app::state::gallery::builder::changes::{length, span_at};
use crate::app::state::gallery::builder::faults::{self, COMMON, Kind, Shape, fault_of, kind_of};
use crate::app::state::gallery::builder::format::Format;
use crate::app::state::gallery::builder::path;
use netsplit_protocols::words;
use netsplit_run::Scenario;
use yew::prelude::*;

/// The file has the rest.
const MOST_SHOWN: usize = 100;

pub(super) fn section(form: &Form) -> Html {
    let count = form.document.list(&path!["timeline"]).len();
    let shown = 0..count.min(MOST_SHOWN);
    let mark = |entry: usize| {
        let at = span_at(form.document, &path!["timeline", entry, "at"])?;
        let icon = fault_of(form.document, entry).map_or(Icon::Damage, |fault| fault.icon.into());
        Some(Mark { entry, at, icon, name: name(form, entry) })
    };
    let adder = |(nth, kind): (usize, &'static Kind)| {
        let app = form.app.clone();
        let onclick = Callback::from(move |_: MouseEvent| builder::add_fault(&app, kind, None));
        html! {
            <button type="button" class="button" id={(nth == 0).then(|| adder_id(&path!["timeline"]))} data-add={kind.fault.key} {onclick}>
                { icon(kind.fault.icon.into()) }<span>{ form.language.of(kind.fault.name) }</span>
            </button>
        }
    };
    let usual = Scenario::new("");
    let content = html! {
        <>
            <div class="builder-fields">
                { form.input(&path!["until"], form.say(words("The run ends at", "运行结束于")), Format::Time, &usual.until.to_string()) }
                { form.input(&path!["pace"], form.say(words("Shown per second", "每秒播放")), Format::Time, &usual.pace.exact()) }
                { form.input(&path!["seed"], form.say(words("Seed", "种子")), Format::Value, &usual.seed.to_string()) }
            </div>
            { for ["until", "pace", "seed"].map(|key| form.mistake(&path![key])) }
            <Ruler length={length(form.document)} marks={shown.clone().filter_map(mark).collect::<Vec<_>>()} />
            <div class="builder-buttons" role="group" aria-label={form.say(words("Add a fault", "添加故障"))}>
                { for faults::offered(form.outline.about).take(COMMON).enumerate().map(adder) }
            </div>
            <>{ for shown.map(|entry| row(form, entry)) }</>
            if count > MOST_SHOWN { <p class="faint">{ form.say(words("The file has more entries.", "文件中还有更多条目。")) }</p> }
        </>
    };
    form.section(words("Time line", "时间线"), &[], content)
}

/// `2. Partition`.
fn name(form: &Form, entry: usize) -> String {
    format!("{}. {}", entry + 1, fault_of(form.document, entry).map_or("?", |fault| form.language.of(fault.name)))
}

fn row(form: &Form, entry: usize) -> Html {
    let (table, key) = (path!["timeline", entry], |key: &str| path!["timeline", entry, key]);
    let (about, fault) = (form.outline.about, fault_of(form.document, entry));
    let current = fault.map_or("", |fault| fault.key);
    let known = faults::offered(about).map(|kind| kind.fault).chain(fault);
    let known = known.map(|fault| (fault.key.to_owned(), form.language.of(fault.name).to_owned()));
    let kinds = option_list(known.chain(fault.is_none().then(Default::default)).collect(), current);
    let choose = form.change(move |document, key: String| {
        faults::offered(about)
            .find(|kind| kind.fault.key == key)
            .map_or(Ok(()), |kind| faults::set_kind(document, entry, kind))
    });
    let repeats = ["every", "times"].iter().any(|it| form.document.get(&key(it)).is_some());
    html! {
        <div class="builder-entry" role="group" aria-label={name(form, entry)} data-entry={current}>
            <div class="builder-content">
                <div class="builder-fields">
                    { form.input(&key("at"), form.say(words("At", "时刻")), Format::Time, "") }
                    { form.select(&key("kind"), form.say(words("What happens", "发生什么")), kinds, choose) }
                    { details(form, entry, current) }
                    if repeats {
                        { form.input(&key("every"), form.say(words("Again every", "重复间隔")), Format::Time, "") }
                        { form.input(&key("times"), form.say(words("Times", "次数")), Format::Value, "") }
                    }
                </div>
                { form.mistake(&table) }
            </div>
            { form.remover(&table, format!("{} {}", form.say(words("Remove:", "移除：")), name(form, entry))) }
        </div>
    }
}

/// The fields for what an entry says besides its time. `own` is the key of its kind.
fn details(form: &Form, entry: usize, own: &'static str) -> Html {
    let key = |key: &str| path!["timeline", entry, key];
    let node = || form.target(&key(own), form.say(words("Node", "节点")), None);
    let (from, to) = (form.say(words("From", "从")), form.say(words("To", "到")));
    let wide = |label, format| html! { <div class="double">{ form.input(&key(own), label, format, "") }</div> };
    let fields = match kind_of(form.document, entry).map(|kind| kind.shape) {
        None if own.is_empty() => vec![],
        None => vec![wide(form.say(words("Message", "消息")), Format::Value)],
        Some(Shape::Nothing) => vec![],
        Some(Shape::Node) => vec![node()],
        Some(Shape::Clock) => vec![
            node(),
            form.input(&key("offset"), form.say(words("Offset", "偏移")), Format::Time, "0s"),
            form.input(&key("drift"), form.say(words("Drift", "漂移")), Format::Text, "0ppm"),
        ],
        Some(Shape::Disk) => {
            vec![node(), form.input(&key("write"), form.say(words("A write takes", "写入耗时")), Format::Time, "0s")]
        }
        Some(Shape::Request) => vec![node(), workloads::request_fields(form, &key("op"), false)],
        Some(Shape::TwoNodes) => [(0usize, from), (1, to)]
            .map(|(end, label)| form.target(&path!["timeline", entry, own, end], label, None))
            .into(),
        Some(Shape::Groups) => {
            vec![wide(
                form.say(words("Cut off from the rest (n1 n2 | n3)", "与其余节点隔开（n1 n2 | n3）")),
                Format::Groups,
            )]
        }
        Some(Shape::AllLinks) => vec![network::link(form, &key(own))],
        Some(Shape::OneLink) => {
            let end = |end: &str, label| form.target(&path!["timeline", entry, own, end], label, None);
            vec![end("from", from), end("to", to), network::link(form, &key(own))]
        }
    };
    fields.into_iter().collect()
}
