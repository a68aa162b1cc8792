//! The form's part for the protocol, with what it says about itself: its kinds of nodes, its settings and its bugs.

use super::field::{Form, option_list};
use crate::app::actions::gallery::builder;
use crate::app::state::gallery::builder::changes::{self, text};
use crate::app::state::gallery::builder::format::Format;
use crate::app::state::gallery::builder::path;
use crate::locale::keys;
use netsplit_protocols::subjects::subjects;
use netsplit_protocols::{About, Bug, Part, Words, words};
use netsplit_run::settings::SettingForm;
use netsplit_run::{Capabilities, Tree, settings};
use yew::prelude::*;

pub(super) fn section(form: &Form) -> Html {
    let about = form.outline.about;
    let settings = settings::forms(&form.outline.scenario);
    let set = settings.iter().filter(|it| form.document.get(&path!["config", &*it.name]).is_some()).count();
    let bugs_on = form.document.list(&path!["bugs"]).len();
    let fold = |name: &'static str, title: &str, changed: usize, all: usize, content: Html| {
        let state = match changed {
            0 => all.to_string(),
            _ => format!("{changed} / {all}"),
        };
        html! {
            if all > 0 {
                <details class="builder-fold" data-fold={name}>
                    <summary>{ title }<span class="faint">{ state }</span></summary>{ content }
                </details>
            }
        }
    };
    let fields =
        html! { <div class="builder-fields settings">{ for settings.iter().map(|it| setting(form, it)) }</div> };
    let content = html! {
        <>
            <div class="builder-fields">
                <div class="double">{ choice(form) }</div>
                // A list of its own: as siblings, another number of them would make Yew build the choice anew.
                <>{ for about.parts.iter().map(|part| count(form, part)) }</>
            </div>
            <p class="faint">{ form.language.of(about.summary) }</p>
            { fold("settings", form.say(words("Settings", "设置")), set, settings.len(), fields) }
            { fold("bugs", form.say(words("Bugs to switch on", "可开启的缺陷")), bugs_on, about.bugs.len(), about.bugs.iter().map(|it| bug(form, it)).collect()) }
        </>
    };
    form.section(words("Cluster", "集群"), &["protocol", "nodes", "config", "bugs"], content)
}

fn choice(form: &Form) -> Html {
    let current = form.outline.about.name;
    // A script or a program is chosen by bringing one.
    let is_brought =
        |about: &About| Capabilities::of_protocol(about.name).can_edit_source || about.scenarios.is_empty();
    let is_offered = |about: &&About| about.name == current || !is_brought(about);
    let group = |(subject, all): (Words, Vec<&'static About>)| {
        let named = |about: &About| (about.name.to_owned(), form.language.of(about.title).to_owned());
        let all: Vec<_> = all.into_iter().filter(is_offered).map(named).collect();
        html! { if !all.is_empty() { <optgroup label={form.language.of(subject)}>{ option_list(all, current) }</optgroup> } }
    };
    let options = html! {
        <>if current.is_empty() { <option selected=true disabled=true>{ "–" }</option> }{ for subjects().into_iter().map(group) }</>
    };
    let app = form.app.clone();
    let choose = Callback::from(move |name: String| builder::set_protocol(&app, &name));
    form.select(&path!["protocol"], form.say(words("Protocol", "协议")), options, choose)
}

fn count(form: &Form, part: &'static Part) -> Html {
    let place = path!["nodes", part.name];
    let value = form.document.get(&place).map_or(part.usual.to_string(), |count| Format::Value.show(count));
    let commit =
        form.change(|document, typed: String| changes::set_count(document, part.name, Format::Value.read(&typed)));
    let name = keys::part(&form.outline.scenario.protocol, part.name, form.language);
    let label = format!("{name} {}", form.say(words("nodes", "数量")));
    form.count(&place, &label, value, (part.least, None), commit)
}

fn setting(form: &Form, setting: &SettingForm) -> Html {
    let (place, format) = (path!["config", &*setting.name], Format::like(setting.default.as_ref()));
    let default = setting.default.as_ref().map(|default| format.show(default)).unwrap_or_default();
    let label = keys::setting(&form.outline.scenario.protocol, &setting.name, form.language);
    let field = if setting.choices.is_empty() {
        form.input(&place, &label, format, &default)
    } else {
        let usual = format!("{default} ({})", form.say(words("default", "默认")));
        let others = setting.choices.iter().filter(|it| Some(*it) != setting.default.as_ref());
        form.choice(&place, &label, others.cloned().collect(), Some(usual))
    };
    let meaning = form.language.of(setting.meaning);
    // A script's setting without a comment has its name as its meaning.
    let has_hint = !meaning.is_empty() && meaning.replace(' ', "-") != setting.name;
    html! { <div key={setting.name.clone()}>{ field }if has_hint { <p class="builder-hint">{ meaning }</p> }</div> }
}

fn bug(form: &Form, bug: &'static Bug) -> Html {
    let checked = form.document.list(&path!["bugs"]).contains(&text(bug.name));
    let onchange = form.change(move |document, _: Event| {
        let others = document.list(&path!["bugs"]).iter().filter(|it| **it != text(bug.name)).cloned();
        let all: Vec<Tree> = others.chain((!checked).then(|| text(bug.name))).collect();
        if checked {
            changes::expect_no_failure(document)?;
        }
        document.set(&path!["bugs"], (!all.is_empty()).then_some(Tree::List(all)))
    });
    html! {
        <label class="check"><input type="checkbox" {checked} {onchange} />
            <span><strong>{ bug.name }</strong>{ " " }<span class="faint">{ form.language.of(bug.what) }</span></span>
        </label>
    }
}
