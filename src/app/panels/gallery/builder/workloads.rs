//! The form's part for workloads: who asks what, and how often.

use super::field::{Form, adder_id, option_list};
use crate::app::actions::gallery::builder;
use crate::app::icons::{Icon, icon};
use crate::app::state::gallery::builder::changes::{self, length, request};
use crate::app::state::gallery::builder::format::Format;
use crate::app::state::gallery::builder::{field_id, path};
use netsplit_protocols::{Field, FieldKind, OpForm, words};
use netsplit_run::Tree;
use netsplit_run::check::Step;
use yew::prelude::*;

/// The file has the rest.
const MOST_SHOWN: usize = 32;

pub(super) fn section(form: &Form) -> Html {
    let count = form.document.list(&path!["workload"]).len();
    if form.outline.about.ops.is_empty() && count == 0 {
        return Html::default();
    }
    let app = form.app.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        builder::change(&app, None, changes::add_workload);
        builder::focus(&app, field_id(&path!["workload", count, "at"]));
    });
    let content = html! {
        <>
            { for (0..count.min(MOST_SHOWN)).map(|index| workload(form, index)) }
            if count > MOST_SHOWN { <p class="faint">{ form.say(words("The file has more workloads.", "文件中还有更多负载。")) }</p> }
            <div class="builder-buttons">
                <button type="button" class="button" id={adder_id(&path!["workload"])} {onclick}>
                    { icon(Icon::Add) }<span>{ form.say(words("Add a workload", "添加负载")) }</span>
                </button>
            </div>
        </>
    };
    form.section(words("Workloads", "负载"), &[], content)
}

fn workload(form: &Form, index: usize) -> Html {
    let (table, key) = (path!["workload", index], |key: &str| path!["workload", index, key]);
    let name = format!("{} {}", form.say(words("Workload", "负载")), index + 1);
    let waits = form.document.get(&key("think")).is_some();
    let rhythms = [
        ("every", form.say(words("at a steady rate", "固定速率"))),
        ("think", form.say(words("after each answer", "收到响应之后"))),
    ];
    let rhythms = rhythms.map(|(key, name)| (key.to_owned(), name.to_owned())).to_vec();
    let rhythm = form.change(move |document, chosen: String| {
        let table = path!["workload", index];
        document.set(&path!["workload", index, "patience"], None)?;
        changes::rename(document, &table, if chosen == "think" { "every" } else { "think" }, &chosen)
    });
    let skews = [50, 100, 150, 200].map(Tree::Int).to_vec();
    html! {
        <div class="builder-entry" role="group" aria-label={name.clone()}>
            <div class="builder-content">
                <div class="builder-fields">
                    { form.target(&key("at"), form.say(words("Who asks", "请求者")), Some(form.say(words("every client", "每个客户端")))) }
                    { form.select(&key("loop"), form.say(words("When", "时机")), option_list(rhythms, if waits { "think" } else { "every" }), rhythm) }
                    if waits {
                        { form.input(&key("think"), form.say(words("Think time", "思考时间")), Format::Time, "") }
                        { form.input(&key("patience"), form.say(words("Longest wait", "最长等待")), Format::Time, "1s") }
                    } else {
                        { form.input(&key("every"), form.say(words("Every", "间隔")), Format::Time, "") }
                    }
                    { form.input(&key("from"), form.say(words("From", "开始")), Format::Time, "0s") }
                    { form.input(&key("until"), form.say(words("Until", "结束")), Format::Time, &length(form.document).exact()) }
                    { form.input(&key("keys"), form.say(words("Keys", "键的数量")), Format::Value, "1") }
                    { form.choice(&key("skew"), form.say(words("Skew of keys", "键的倾斜度")), skews, Some(form.say(words("none", "无")).to_owned())) }
                </div>
                if form.document.get(&key("mix")).is_some() { { mix(form, index) } } else { { requests(form, index) } }
                { form.mistake(&table) }
            </div>
            { form.remover(&table, format!("{} {name}", form.say(words("Remove:", "移除：")))) }
        </div>
    }
}

/// The relative frequency of each kind of request.
fn mix(form: &Form, index: usize) -> Html {
    let field = |op: &OpForm| form.input(&path!["workload", index, "mix", op.name], op.name, Format::Value, "0");
    html! { <div class="builder-fields">{ for form.outline.about.ops.iter().filter(|op| !op.cluster).map(field) }</div> }
}

/// The requests of which each turn draws one.
fn requests(form: &Form, index: usize) -> Html {
    let list = path!["workload", index, "ops"];
    let count = form.document.list(&list).len();
    let row = |nth: usize| {
        let place = path!["workload", index, "ops", nth];
        let remove = format!("{} {}", form.say(words("Remove request", "移除请求")), nth + 1);
        html! {
            <div class="builder-row"><div class="builder-fields">{ request_fields(form, &place, true) }</div>{ form.remover(&place, remove) }</div>
        }
    };
    let first = form.outline.about.ops.first();
    let onclick = form.change(move |document, _: MouseEvent| {
        let op = first.map(|op| request(op, true));
        match count {
            0 => document.set(&path!["workload", index, "ops"], Some(Tree::List(op.into_iter().collect()))),
            _ => document.set(&path!["workload", index, "ops", count], op),
        }
    });
    html! {
        <>
            { for (0..count.min(MOST_SHOWN)).map(row) }
            <p class="builder-hint">
                <button type="button" class="link" id={adder_id(&list)} {onclick}>{ form.say(words("Add a request", "添加请求")) }</button>
                { form.say(words(
                    " Each turn draws one. {k} becomes a key, {n} the turn's number, and {node} a node.",
                    " 每轮随机抽取一个。{k} 代表一个键，{n} 代表轮次，{node} 代表一个节点。",
                )) }
            </p>
        </>
    }
}

/// The kind of a request, and the fields that the protocol says it has. Only a workload's requests are drawn.
pub(super) fn request_fields(form: &Form, place: &[Step], is_drawn: bool) -> Html {
    let ops = form.outline.about.ops;
    let below = |keys: &[Step]| [place, keys].concat();
    let Some(op) = ops.iter().find(|op| form.document.get(&below(&path![op.name])).is_some()) else {
        return form.input(place, form.say(words("Request", "请求")), Format::Value, "");
    };
    let whole = place.to_vec();
    let choose = form.change(move |document, name: String| {
        document.set(&whole, ops.iter().find(|op| op.name == name).map(|op| request(op, is_drawn)))
    });
    let field = |field: &Field| {
        let format = match field.kind {
            FieldKind::Text | FieldKind::Node => Format::Text,
            FieldKind::Number => Format::Value,
            FieldKind::Nodes => Format::Names,
        };
        form.input(&below(&path![op.name, field.name]), field.name, format, "")
    };
    let names = ops.iter().map(|op| (op.name.to_owned(), op.name.to_owned())).collect();
    html! {
        <>{ form.select(place, form.say(words("Request", "请求")), option_list(names, op.name), choose) }<>{ for op.fields.iter().map(field) }</></>
    }
}
