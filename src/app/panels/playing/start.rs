//! What a question sets in a sandbox: a few settings beside the number of nodes, and the table of the start below them.
//! The protocol describes both.

use crate::app::actions::playing::start;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::panels::use_app;
use crate::app::panels::widgets::controls::act;
use crate::app::panels::widgets::markdown::inline;
use crate::app::state::State;
use netsplit_analysis::assumptions::broken_by_start;
use netsplit_run::start_table::{Column, Form, StartTable, Varied, WrongCell, start_of};
use netsplit_run::{Tree, start_table};
use netsplit_sim::NodeId;
use netsplit_text::{Words, told, words};
use std::rc::Rc;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

const SET_START: Words = words("Set the start…", "设置初始状态…");
const START: Words = words("The start", "初始状态");
const SETUP: Words = words("Nodes and settings", "节点与设置");
const NODE: Words = words("node", "节点");
const FIFO: Words = words("FIFO links", "FIFO 链路");
const DONE: Words = words("Done", "完成");
const NOT_APPLIED: Words =
    words("A cell of your table is wrong, so the run does not use it yet.", "表格中有一格不对，所以运行还没有采用它。");
const CLEAR: Words = words("Clear", "清空");

const BUTTON_ID: &str = "set-start";
const TABLE_ID: &str = "start-table";
const ERROR_ID: &str = "start-error";

#[derive(Properties, PartialEq)]
pub(super) struct SetupProps {
    /// The controls for the number of nodes.
    pub children: Html,
}

/// The row below a sandbox's figure, and the table that its button opens.
#[component]
pub(super) fn Setup(SetupProps { children }: &SetupProps) -> Html {
    let app = use_app();
    let is_open = use_state_eq(|| false);
    let state = app.state();
    let scenario = state.run.session().scenario();
    let form = use_memo((scenario.nodes.clone(), scenario.config.clone(), scenario.code.clone()), |_| {
        start_table::form(scenario)
    });
    let toggle = {
        let is_open = is_open.clone();
        act(&app, move |app| {
            // A run that plays on would leave its start before anybody has seen it.
            app.change(|state| state.run.set_playing(false));
            is_open.set(!*is_open);
        })
    };
    let close = {
        let (app, is_open) = (app.clone(), is_open.clone());
        Callback::from(move |()| {
            // No field reports a change for what was typed before a reload.
            start::apply_table(&app);
            browser::focus(BUTTON_ID);
            is_open.set(false);
        })
    };
    let has_table = !form.columns.is_empty();
    html! {
        <>
            <div class="own-run setup" role="group" aria-label={app.say(SETUP)}>
                { children.clone() }
                { for form.varied.iter().map(|varied| setting(&app, varied)) }
                if let Some(is_fifo) = start_table::fifo(scenario) { { fifo(&app, is_fifo) } }
                if has_table {
                    <button type="button" id={BUTTON_ID} class="button" data-action="set-start" aria-expanded={is_open.to_string()}
                        aria-controls={is_open.then_some(TABLE_ID)} onclick={toggle}>{ app.say(SET_START) }</button>
                }
            </div>
            if has_table && *is_open {
                <Table form={form.clone()} {close} />
            } else if wrong_cell(&state).is_some() {
                <p class="own-run start-error" role="status" data-start-kept="">{ app.say(NOT_APPLIED) }</p>
            }
        </>
    }
}

fn setting(app: &App, varied: &Varied) -> Html {
    let language = app.language();
    let current = varied.choices.iter().position(|(value, _)| *value == varied.current);
    let onchange = {
        let (app, varied) = (app.clone(), varied.clone());
        Callback::from(move |event: Event| {
            let select = event.target_unchecked_into::<HtmlSelectElement>();
            let chosen = select.value().parse().ok().and_then(|nth: usize| varied.choices.get(nth));
            let value = chosen.and_then(|(value, _)| Tree::try_from(value.clone()).ok());
            if !value.is_some_and(|value| start::set_setting(&app, varied.name, value)) {
                select.set_value(&current.map(|nth| nth.to_string()).unwrap_or_default());
            }
        })
    };
    // An option that somebody has chosen no longer follows its attribute, so each is made anew when that changes.
    let option = |nth: Option<usize>, label: &str| {
        let (value, selected) = (nth.map(|nth| nth.to_string()).unwrap_or_default(), nth == current);
        html! { <option key={format!("{value} {selected}")} {value} {selected}>{ label }</option> }
    };
    let other = current.is_none().then(|| option(None, "–"));
    let options = varied.choices.iter().enumerate().map(|(nth, (_, label))| option(Some(nth), language.either(label)));
    let (word, meaning) = (language.of(varied.word), language.of(varied.meaning));
    html! {
        <label class="varied" title={meaning}>{ word }
            <select class="field" data-setting={varied.name} aria-label={format!("{word}: {meaning}")} {onchange}>
                { for other.into_iter().chain(options) }
            </select>
        </label>
    }
}

fn fifo(app: &App, is_fifo: bool) -> Html {
    let onclick = act(app, move |app| start::set_fifo(app, !is_fifo));
    html! { <label class="varied"><input type="checkbox" data-setting="fifo" checked={is_fifo} {onclick} />{ app.say(FIFO) }</label> }
}

#[derive(Properties, PartialEq)]
struct TableProps {
    form: Rc<Form>,
    close: Callback<()>,
}

#[component]
fn Table(TableProps { form, close }: &TableProps) -> Html {
    let app = &use_app();
    let state = app.state();
    let session = state.run.session();
    let typed = state.start_draft.as_ref().map_or_else(|| start_of(session.scenario()), |draft| draft.typed.clone());
    let cell = |node, column: &Column, below| cell(app, (node, column), typed.get(node, column.name), below);
    let (shared, columns): (Vec<&Column>, Vec<&Column>) = form.columns.iter().partition(|it| it.parts.is_empty());
    let has_cell = |column: &Column, node: NodeId| column.parts.contains(&session.parts()[node.index()]);
    let ids = (0..session.names().len()).map(|id| NodeId(id as u16));
    let nodes: Vec<NodeId> = ids.filter(|node| columns.iter().any(|column| has_cell(column, *node))).collect();
    // The first cell from this node on, in one of these columns.
    let first_cell = |from: usize, columns: &[&Column]| {
        let of_node = |node: &NodeId| Some(cell_id(Some(*node), columns.iter().find(|it| has_cell(it, *node))?.name));
        nodes.iter().skip(from).find_map(of_node)
    };
    use_effect_with((), {
        let first = first_cell(0, &columns).unwrap_or_default();
        move |_| _ = browser::focus(&first)
    });

    let row = |(nth, node): (usize, &NodeId)| {
        let field = |column: &&Column| {
            let cell = has_cell(column, *node).then(|| cell(Some(*node), column, first_cell(nth + 1, &[column])));
            html! { <td>{ for cell }</td> }
        };
        let error = error(app, Some(*node));
        let error = error.map(|error| html! { <tr><td /><td colspan={columns.len().to_string()}>{ error }</td></tr> });
        html! { <><tr><th scope="row">{ state.run.name(*node) }</th>{ for columns.iter().map(field) }</tr>{ for error }</> }
    };
    let shared_field = |column: &&Column| {
        html! { <label class="varied">{ app.say(column.word) }{ cell(None, column, first_cell(0, &columns)) }</label> }
    };
    let onkeydown = {
        let close = close.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                event.stop_propagation();
                close.emit(());
            }
        })
    };
    let clear = act(app, |app| {
        start::edit_table(app, |table| *table = StartTable::default());
        start::apply_table(app);
    });
    html! {
        <section id={TABLE_ID} class="start" aria-label={app.say(START)} {onkeydown}>
            <div class="start-cells">
                { for shared.iter().map(shared_field) }
                { for error(app, None) }
                <table>
                    <thead><tr>
                        <th scope="col"><span class="hidden">{ app.say(NODE) }</span></th>
                        { for columns.iter().map(|column| html! { <th scope="col">{ app.say(column.word) }</th> }) }
                    </tr></thead>
                    <tbody>{ for nodes.iter().enumerate().map(row) }</tbody>
                </table>
            </div>
            <div class="start-notes">
                <p class="start-broken" role="status">{ for broken_invariant(app) }</p>
                if let Some(help) = form.help { <p class="faint">{ for inline(app.say(help)) }</p> }
                <p class="start-buttons">
                    <button type="button" class="button" data-action="close-start" onclick={close.reform(|_| ())}>{ app.say(DONE) }</button>
                    <button type="button" class="link" data-action="clear-start" onclick={clear}>{ app.say(CLEAR) }</button>
                </p>
            </div>
        </section>
    }
}

fn cell_id(node: Option<NodeId>, column: &str) -> String {
    format!("start-{}-{column}", node.map_or_else(|| "all".to_owned(), |node| node.0.to_string()))
}

/// Says which invariant the start breaks, if any.
fn broken_invariant(app: &App) -> Option<String> {
    let (state, language) = (app.state(), app.language());
    let name = broken_by_start(state.run.session())?;
    let invariant = state.run.about().invariants.iter().find(|it| it.name == name);
    let statement = invariant.map_or("", |it| language.of(it.statement));
    Some(language.pick(told!("This start breaks {name}. {statement}", "这个初始状态违反了 {name}。{statement}")))
}

/// The field of a cell. Enter leads to the field with the id `below`.
fn cell(app: &App, (node, column): (Option<NodeId>, &Column), text: &str, below: Option<String>) -> Html {
    let (name, word, state) = (column.name, app.say(column.word), app.state());
    let label = node.map_or_else(|| word.to_owned(), |node| format!("{} {word}", state.run.name(node)));
    let is_wrong = wrong_cell(&state).is_some_and(|wrong| wrong.node == node && wrong.column == name);
    let oninput = {
        let app = app.clone();
        Callback::from(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            start::edit_table(&app, |table| table.set(node, name, &text));
        })
    };
    // Not at each key: half a log is often wrong, and each change is one step of Undo.
    let onchange = {
        let app = app.clone();
        Callback::from(move |_: Event| start::apply_table(&app))
    };
    let onpaste = {
        let app = app.clone();
        Callback::from(move |event: Event| {
            let block = browser::pasted(&event).filter(|text| text.trim().contains(['\n', '\t']));
            if let Some((node, block)) = node.zip(block) {
                event.prevent_default();
                start::paste(&app, (node, name), &block);
            }
        })
    };
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if let Some(below) = below.as_ref().filter(|_| event.key() == "Enter") {
            event.prevent_default();
            browser::focus(below);
        }
    });
    html! {
        <input id={cell_id(node, name)} class={classes!("field", column.is_short.then_some("short"))} aria-label={label}
            value={text.to_owned()} {oninput} {onchange} {onpaste} {onkeydown}
            aria-invalid={is_wrong.to_string()} aria-describedby={is_wrong.then_some(ERROR_ID)}
            autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="next" />
    }
}

fn wrong_cell(state: &State) -> Option<&WrongCell> {
    state.start_draft.as_ref()?.wrong.as_ref()
}

/// The error of a row, or of the cells of the whole run.
fn error(app: &App, node: Option<NodeId>) -> Option<Html> {
    let state = app.state();
    let wrong = wrong_cell(&state).filter(|wrong| wrong.node == node)?;
    Some(html! { <p id={ERROR_ID} class="start-error" role="alert">{ app.language().either(&wrong.why) }</p> })
}
