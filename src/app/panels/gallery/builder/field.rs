//! The fields of the form. Each shows the value at one place of the file, and changes it.

use crate::app::actions::gallery::builder;
use crate::app::actions::shell::keyboard::undo_key;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::state::gallery::builder::changes::{Changed, text};
use crate::app::state::gallery::builder::field_id;
use crate::app::state::gallery::builder::format::Format;
use crate::app::state::gallery::builder::outline::Outline;
use crate::locale::{Language, Localise};
use netsplit_protocols::Words;
use netsplit_run::Tree;
use netsplit_run::check::Step;
use netsplit_run::file::FileError;
use netsplit_run::file::document::Document;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// A choice among more nodes than this is typed.
const MOST_LISTED: usize = 60;

/// All that rendering the form needs.
pub(super) struct Form<'a> {
    pub app: &'a App,
    pub language: Language,
    pub document: &'a Document,
    pub outline: &'a Outline,
    /// The file's mistake, and its place.
    pub wrong: Option<(&'a [Step], &'a FileError)>,
}

impl Form<'_> {
    pub fn say(&self, text: Words) -> &'static str {
        self.language.of(text)
    }

    /// A callback that changes the file.
    pub fn change<T: 'static>(&self, how: impl Fn(&mut Document, T) -> Changed + 'static) -> Callback<T> {
        let app = self.app.clone();
        Callback::from(move |input| builder::change(&app, None, |document| how(document, input)))
    }

    /// A part of the form. `keys` are the keys of the file whose mistakes stand at its end.
    pub fn section(&self, title: Words, keys: &[&str], content: Html) -> Html {
        html! {
            <section class="builder-section">
                <h3>{ self.language.of(title) }</h3>
                <div class="builder-content">{ content }{ for keys.iter().map(|key| self.mistake(&[(*key).into()])) }</div>
            </section>
        }
    }

    /// The file's mistake, if it is at this place or below it.
    pub fn mistake(&self, path: &[Step]) -> Html {
        let Some((_, error)) = self.wrong.filter(|(place, _)| place.starts_with(path)) else { return Html::default() };
        html! { <p class="wrong">{ self.language.either(&error.misread.localise()) }</p> }
    }

    fn is_wrong(&self, path: &[Step]) -> bool {
        self.wrong.is_some_and(|(place, _)| place.starts_with(path) || path.starts_with(place))
    }

    /// A field that changes the file with every keystroke. `usual` stands in it, faint, while the file says nothing.
    pub fn input(&self, path: &[Step], label: &str, format: Format, usual: &str) -> Html {
        self.typed(path, label, format, usual, Control::Line)
    }

    /// The same for several lines of text.
    pub fn area(&self, path: &[Step], label: &str, usual: &str) -> Html {
        self.typed(path, label, Format::Text, usual, Control::Area)
    }

    fn typed(&self, path: &[Step], label: &str, format: Format, usual: &str, control: Control) -> Html {
        let (app, place) = (self.app.clone(), path.to_vec());
        let commit = Callback::from(move |typed: String| {
            builder::change(&app, Some(field_id(&place)), |document| document.set(&place, format.read(&typed)));
        });
        let value = self.document.get(path).map(|value| format.show(value)).unwrap_or_default();
        let (id, usual, is_wrong) = (field_id(path), usual.to_owned(), self.is_wrong(path));
        labelled(&id, label, html! { <Input id={id.clone()} {value} {usual} {control} {is_wrong} {commit} /> })
    }

    /// A number on which other places depend. A smaller one changes the file only when it is complete: it would
    /// remove things, and may be the first digit of a larger one.
    pub fn count(
        &self,
        path: &[Step],
        label: &str,
        value: String,
        (least, most): (u16, Option<usize>),
        commit: Callback<String>,
    ) -> Html {
        let (id, control, is_wrong) = (field_id(path), Control::Count { least, most }, self.is_wrong(path));
        labelled(&id, label, html! { <Input id={id.clone()} {value} usual="" {control} {is_wrong} {commit} /> })
    }

    /// A choice among values. `usual` names the choice that leaves the key out, if there is one.
    pub fn choice(&self, path: &[Step], label: &str, values: Vec<Tree>, usual: Option<String>) -> Html {
        let current = self.document.get(path).cloned();
        let mut all: Vec<_> = usual.iter().map(|_| None).chain(values.into_iter().map(Some)).collect();
        // What the file says is shown even if it is no choice.
        all.extend((!all.contains(&current)).then(|| current.clone()));
        let name = |it: &Option<Tree>| it.as_ref().map(|it| Format::Value.show(it));
        let options: Vec<_> = all
            .iter()
            .map(|it| (name(it).unwrap_or_default(), name(it).or(usual.clone()).unwrap_or_default()))
            .collect();
        let place = path.to_vec();
        let choose = self.change(move |document, chosen: String| {
            let value = all.iter().flatten().find(|it| Format::Value.show(it) == chosen);
            document.set(&place, value.cloned())
        });
        self.select(path, label, option_list(options, &name(&current).unwrap_or_default()), choose)
    }

    /// A choice among the nodes and the roles.
    pub fn target(&self, path: &[Step], label: &str, usual: Option<&str>) -> Html {
        if self.outline.names().count() > MOST_LISTED {
            return self.input(path, label, Format::Text, usual.unwrap_or_default());
        }
        let roles = self.outline.about.roles.iter().map(|role| role.name).chain(["down"]);
        let all = self.outline.names().map(|name| text(name)).chain(roles.map(text));
        self.choice(path, label, all.collect(), usual.map(str::to_owned))
    }

    /// A list of options, and what choosing one does.
    pub fn select(&self, path: &[Step], label: &str, options: Html, choose: Callback<String>) -> Html {
        let onchange = choose.reform(|event: Event| event.target_unchecked_into::<HtmlSelectElement>().value());
        let (id, is_wrong) = (field_id(path), self.is_wrong(path).to_string());
        labelled(
            &id,
            label,
            html! { <select id={id.clone()} class="field" aria-invalid={is_wrong} {onchange}>{ options }</select> },
        )
    }

    /// A button that removes an item of a list, and leaves the focus on the button that adds one.
    pub fn remover(&self, path: &[Step], label: String) -> Html {
        let (app, place) = (self.app.clone(), path.to_vec());
        let onclick = Callback::from(move |_: MouseEvent| remove(&app, &place));
        html! {
            <button type="button" class="button bare builder-remove" title={label.clone()} aria-label={label} {onclick}>
                { icon(Icon::Close) }
            </button>
        }
    }
}

/// Removes an item of a list.
pub(super) fn remove(app: &App, path: &[Step]) {
    builder::change(app, None, |document| document.set(path, None));
    builder::focus(app, adder_id(&path[..path.len().saturating_sub(1)]));
}

/// The id of the button that adds to a list.
pub(super) fn adder_id(list: &[Step]) -> String {
    format!("{}-add", field_id(list))
}

/// Options, each a value and its name.
pub(super) fn option_list(all: Vec<(String, String)>, current: &str) -> Html {
    let option = |(value, name): (String, String)| {
        let selected = value == current;
        // An option that somebody has chosen no longer follows its attribute, so each is made anew when that changes.
        html! { <option key={format!("{value} {selected}")} value={value.clone()} {selected}>{ name }</option> }
    };
    let mut seen = std::collections::BTreeSet::new();
    all.into_iter().filter(|(value, _)| seen.insert(value.clone())).map(option).collect()
}

fn labelled(id: &str, label: &str, control: Html) -> Html {
    html! { <div class="builder-field"><label for={id.to_owned()}>{ label }</label>{ control }</div> }
}

#[derive(Clone, Copy, PartialEq)]
enum Control {
    Line,
    Area,
    Count { least: u16, most: Option<usize> },
}

#[derive(Properties, PartialEq)]
struct InputProps {
    id: String,
    value: String,
    usual: AttrValue,
    control: Control,
    is_wrong: bool,
    commit: Callback<String>,
}

/// While somebody types, it shows their text and not the file's spelling of it.
#[component]
fn Input(InputProps { id, value, usual, control, is_wrong, commit }: &InputProps) -> Html {
    let typed = use_state(|| None::<String>);
    let shown = typed.as_ref().unwrap_or(value).clone();
    let text = |event: &Event| event.target_unchecked_into::<HtmlInputElement>().value();
    let oninput = {
        let (typed, commit) = (typed.clone(), commit.clone());
        let count = matches!(control, Control::Count { .. }).then(|| value.parse::<u32>().unwrap_or(0));
        Callback::from(move |event: InputEvent| {
            typed.set(Some(text(&event)));
            if count.is_none_or(|count| text(&event).parse().is_ok_and(|typed: u32| typed > count)) {
                commit.emit(text(&event));
            }
        })
    };
    let onkeydown = {
        let typed = typed.clone();
        let is_count = matches!(control, Control::Count { .. });
        let is_uncommitted = is_count && shown != *value;
        Callback::from(move |event: KeyboardEvent| {
            if undo_key(&event).is_some() {
                typed.set(None);
                // The file has not changed, so only the field goes back.
                if is_uncommitted {
                    event.prevent_default();
                }
            }
        })
    };
    let onfocusout = Callback::from(move |_: FocusEvent| typed.set(None));
    let (id, invalid) = (id.clone(), is_wrong.to_string());
    match control {
        Control::Line => html! {
            <input {id} class="field" value={shown} placeholder={usual} aria-invalid={invalid} {oninput} {onkeydown} {onfocusout}
                autocomplete="off" autocapitalize="off" spellcheck="false" />
        },
        Control::Area => html! {
            <textarea {id} class="field" rows="2" value={shown} placeholder={usual} aria-invalid={invalid} {oninput} {onkeydown} {onfocusout} />
        },
        Control::Count { least, most } => html! {
            <input {id} class="field" type="number" min={least.to_string()} max={most.map(|it| it.to_string())}
                value={shown} aria-invalid={invalid} {oninput}
                {onkeydown} {onfocusout} onchange={commit.reform(move |event| text(&event))} />
        },
    }
}
