//! The variables of the current event's node. A click on a value goes to the step that last changed it, and from there to the
//! step that sent its message.

use crate::app::actions::analysis::story;
use crate::app::handle::App;
use crate::app::panels::use_app;
use crate::app::panels::widgets::controls::{act, through};
use crate::app::state::State;
use crate::app::state::editor::variables::{Variables, sender_of};
use crate::app::state::playing::describe;
use netsplit_analysis::why::{Printer, TreeStep, part_at, path_text};
use netsplit_sim::EventId;
use netsplit_text::{Words, told, words};
use serde_json::Value;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// Of a long list or table, so many of the last items are shown, besides those that have changed...
const LAST_ITEMS: usize = 4;
/// ...and so many on request.
const MOST_ITEMS: usize = 300;
/// A value deeper within its variable is one piece, and so is an item of a list.
const DEEPEST: usize = 3;

const VARIABLES: Words = words("Variables", "变量");
const HOW: Words = words("Click a value to see where it came from.", "点击一个值，查看它从何而来。");
const AT_A_STEP: Words = words("Pause, or choose a step of a running node.", "请暂停，或选择某个运行中节点的一步。");
const NONE_AT_TOP: Words = words("The code has no top-level variables with data.", "代码中没有保存数据的顶层变量。");
const TO_CHANGE: Words = words("Go to the step that last changed it", "前往最后一次改变它的那一步");
const TO_LINE: Words = words("Mark the line that made it", "标出产生它的那一行");
const TO_OLD: Words = words("Go to the step that made this earlier value", "前往产生这个旧值的那一步");
const TO_SENDER: Words = words("Go to the step that sent the message", "前往发出这条消息的那一步");
const NO_CHANGE: Words = words("No earlier step has changed this value.", "此前没有哪一步改变过这个值。");

#[derive(Properties, PartialEq)]
pub(super) struct VariablesProps {
    pub variables: Option<Rc<Variables>>,
    /// The variable whose line the editor marks.
    pub marked: Option<String>,
    /// Hears the step that a click has led to, and the variable that it has changed.
    pub on_follow: Callback<(EventId, String)>,
}

#[component]
pub(super) fn VariablesBar(VariablesProps { variables, marked, on_follow }: &VariablesProps) -> Html {
    let app = use_app();
    let (state, language) = (app.state(), app.language());
    let (is_open, opened, list) = (use_state(|| true), use_state(Vec::new), use_node_ref());
    use_effect_with(variables.as_ref().map(|it| it.event), {
        let list = list.clone();
        move |_| list.cast::<Element>().iter().for_each(reveal_change)
    });
    let names = variables.as_ref().map(|it| ordered(&it.now)).unwrap_or_default();
    // It keeps its height at steps without variables, or the code would move under the pointer.
    let is_filled = use_mut_ref(|| false);
    *is_filled.borrow_mut() |= !names.is_empty();
    let is_shown = *is_filled.borrow() && *is_open;
    let scope = match variables {
        Some(_) if names.is_empty() => language.of(NONE_AT_TOP).to_owned(),
        Some(it) => {
            let node = state.run.name(it.node);
            language.pick(told!("of {node} after this step. ", "{node}，在这一步之后。")) + language.of(HOW)
        }
        None => language.of(AT_A_STEP).to_owned(),
    };
    let rows = variables.iter().filter(|_| is_shown).flat_map(|variables| {
        let view = View { app: &app, state: &state, variables, opened: &opened, marked: marked.as_deref(), on_follow };
        names.iter().map(|name| view.variable(name)).collect::<Vec<_>>()
    });
    let toggle = Callback::from(move |_: MouseEvent| is_open.set(!*is_open));
    html! {
        <section class={classes!("variables", is_shown.then_some("filled"))} aria-label={language.of(VARIABLES)}>
            <p>
                if *is_filled.borrow() {
                    <button type="button" class="link" aria-expanded={is_shown.to_string()} onclick={toggle}>
                        { language.of(VARIABLES) }
                    </button>
                } else {
                    <strong>{ language.of(VARIABLES) }</strong>
                }
                <span class="faint">{ scope }</span>
                { for variables.as_ref().and_then(|it| to_sender(&app, &state, it.event)) }
            </p>
            // All values are one stop for the Tab key; from there the arrows lead on.
            <div class="variable-list" id={LIST} ref={list} hidden={!is_shown} tabindex="0" role="group"
                aria-label={language.of(VARIABLES)} onkeydown={Callback::from(enter_list)}>{ for rows }</div>
        </section>
    }
}

const LIST: &str = "variable-list";

/// An arrow key leads from the list to its first value.
fn enter_list(event: KeyboardEvent) {
    let list: Element = event.target_unchecked_into();
    if list.id() == LIST
        && event.key() == "ArrowDown"
        && let Ok(Some(first)) = list.query_selector("button")
    {
        event.prevent_default();
        let _ = wasm_bindgen::JsCast::unchecked_into::<web_sys::HtmlElement>(first).focus();
    }
}

/// Scrolls to the first change, or else to the top.
fn reveal_change(list: &Element) {
    list.set_scroll_top(0);
    if let Ok(Some(changed)) = list.query_selector(".changed") {
        let below = changed.get_bounding_client_rect().bottom() - list.get_bounding_client_rect().bottom();
        list.set_scroll_top(below.max(0.0).ceil() as i32);
    }
}

/// Single values come first, because long lists would push them out of view.
fn ordered(variables: &Value) -> Vec<String> {
    let all = || variables.as_object().into_iter().flatten();
    let single = all().filter(|(_, value)| !value.is_array() && !value.is_object());
    let others = all().filter(|(_, value)| value.is_object()).chain(all().filter(|(_, value)| value.is_array()));
    single.chain(others).map(|(name, _)| name.clone()).collect()
}

fn to_sender(app: &App, state: &State, event: EventId) -> Option<Html> {
    let sender = sender_of(state, event)?;
    let row = state.run.session().trace().event(sender)?;
    let (node, time) = (state.run.name(row.node), describe::when(&state.run, row.at));
    let label = match state.step_number(sender) {
        Some(step) => told!("Message from {node}, step {step}", "消息来自 {node}，第 {step} 步"),
        None => told!("Message from {node}, {time}", "消息来自 {node}，{time}"),
    };
    Some(html! {
        <button type="button" class="link" title={app.say(TO_SENDER)} data-action="to-sender"
            onclick={act(app, move |app| story::go_to(app, sender))}>{ app.language().pick(label) }</button>
    })
}

/// The variables while they are rendered.
struct View<'a> {
    app: &'a App,
    state: &'a State,
    variables: &'a Rc<Variables>,
    /// The lists and tables whose items are all shown.
    opened: &'a UseStateHandle<Vec<Vec<TreeStep>>>,
    marked: Option<&'a str>,
    on_follow: &'a Callback<(EventId, String)>,
}

impl View<'_> {
    fn variable(&self, name: &str) -> Html {
        html! { <div class="variable" data-variable={name.to_owned()}><b>{ name }</b>{ " = " }{ self.value(&[TreeStep::Key(name.to_owned())]) }</div> }
    }

    fn value(&self, path: &[TreeStep]) -> Html {
        let Variables { now, before, .. } = &**self.variables;
        let now = part_at(now, path);
        let before = before.as_ref().map_or(now, |before| part_at(before, path));
        let steps = parts(now, before);
        if steps.is_empty() || path.len() >= DEEPEST || matches!(path.last(), Some(TreeStep::Item(_))) {
            return self.piece(path, now, before);
        }
        let is_open = self.opened.iter().any(|it| it == path);
        let first_shown = steps.len().saturating_sub(if is_open { MOST_ITEMS } else { LAST_ITEMS });
        let mut shown = Vec::new();
        let mut hidden = 0;
        for (nth, step) in steps.iter().enumerate() {
            let path = [path, std::slice::from_ref(step)].concat();
            if nth < first_shown && (!self.variables.has_changed(&path) || shown.len() >= MOST_ITEMS) {
                hidden += 1;
                continue;
            }
            let key = match step {
                TreeStep::Key(key) => key.clone(),
                TreeStep::Item(index) => index.to_string(),
            };
            let comma = if nth + 1 < steps.len() { ", " } else { "" };
            shown.push(html! { <><span class="faint">{ key }{ ":\u{a0}" }</span>{ self.value(&path) }{ comma }</> });
        }
        let (open, close) = if now.is_array() { ("[", "]") } else { ("{", "}") };
        html! { <>{ open }if hidden > 0 { { self.more(path, hidden) }{ " " } }{ for shown }{ close }</> }
    }

    fn more(&self, path: &[TreeStep], count: usize) -> Html {
        let (opened, path) = (self.opened.clone(), path.to_vec());
        let onclick = move |_: MouseEvent| opened.set([opened.to_vec(), vec![path.clone()]].concat());
        html! {
            <button type="button" class="variable-value faint" tabindex="-1" {onclick} onkeydown={arrows()}>
                { self.app.language().pick(told!("… {count} more", "… 另有 {count} 项")) }
            </button>
        }
    }

    /// A value without parts of its own to click, after its old value if it has changed.
    fn piece(&self, path: &[TreeStep], now: &Value, before: &Value) -> Html {
        let printer = Printer::new(self.state.run.session().names());
        let button = |text: Html, class: Option<&'static str>, title: Words, onclick| {
            html! {
                <button type="button" class={classes!("variable-value", class)} tabindex="-1" {onclick} onkeydown={arrows()}
                    data-path={path_text(path)} title={format!("{}: {}", path_text(path), self.app.say(title))}>{ text }</button>
            }
        };
        let text = html! { { printer.value(now) } };
        if now == before {
            return button(text, None, TO_CHANGE, self.to_earlier_change(path));
        }
        let (event, name) = (self.variables.event, path_text(&path[..1]));
        let (title, onclick) = match sender_of(self.state, event) {
            _ if self.marked != Some(&name) && self.variables.writer(self.state, &name).is_some() => {
                (TO_LINE, self.on_follow.reform(move |_| (event, name.clone())))
            }
            Some(sender) => (TO_SENDER, act(self.app, move |app| story::go_to(app, sender))),
            None => (TO_OLD, self.to_earlier_change(path)),
        };
        let old = button(html! { <del>{ printer.value(before) }</del> }, None, TO_OLD, self.to_earlier_change(path));
        html! { <>if !before.is_null() { { old }{ "→" } }{ button(text, Some("changed"), title, onclick) }</> }
    }

    fn to_earlier_change(&self, path: &[TreeStep]) -> Callback<MouseEvent> {
        let (variables, path, on_follow) = (self.variables.clone(), path.to_vec(), self.on_follow.clone());
        act(self.app, move |app| {
            let Some(event) = variables.earlier_change(&app.state(), &path) else { return app.remark(NO_CHANGE) };
            on_follow.emit((event, path_text(&path[..1])));
            story::go_to(app, event);
            // The button that has the focus is about to be replaced.
            story::focus_later(LIST);
        })
    }
}

fn arrows() -> Callback<KeyboardEvent> {
    through(".variable-list", ".variable-value")
}

/// The keys or indexes of a table or list, with those that it has just lost.
fn parts(now: &Value, before: &Value) -> Vec<TreeStep> {
    match now {
        Value::Array(items) => {
            (0..items.len().max(before.as_array().map_or(0, Vec::len))).map(TreeStep::Item).collect()
        }
        Value::Object(fields) => {
            let lost = before.as_object().into_iter().flat_map(|it| it.keys()).filter(|key| !fields.contains_key(*key));
            let mut keys: Vec<&String> = fields.keys().chain(lost).collect();
            // Numbers are texts as keys, where 10 would come before 9.
            netsplit_text::SharedSort::shared_sort_by_key(&mut keys[..], |key| key.parse::<i64>().ok());
            keys.into_iter().cloned().map(TreeStep::Key).collect()
        }
        _ => Vec::new(),
    }
}
