//! The toolbar of the space-time diagram: its tabs, its options, and its filters.

use crate::app::actions::playing::run::{pin, select, unpick_events};
use crate::app::actions::shell::view;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::shell::tools::Tool;
use crate::app::panels::widgets::controls::{icon_button, on_command};
use crate::app::state::State;
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::shell::command::Command;
use crate::locale::{Language, word};
use netsplit_analysis::picture::has_replicas;
use netsplit_draw::spacetime::{clocks_in_words, compared_events};
use netsplit_draw::{Axis, Group, Kind, Showing};
use netsplit_run::Selection;
use netsplit_run::link::{Diagram, Middle};
use netsplit_sim::{NodeId, Shape};
use netsplit_text::{Words, words};
use web_sys::HtmlInputElement;
use yew::prelude::*;

const NOW: Words = words("Now", "当前");
const COMPARE: Words = words("Compare events", "比较事件");
const COMPARE_HOW: Words = words(
    "Compare this event with another: click it, or go there with ← and →",
    "把这个事件与另一个比较：点击它，或用 ← 和 → 走到那里",
);
const WHOLE_RUN: Words = words("Whole run", "整个运行");

const OPTIONS: [Tool; 5] = [
    (Command::Logical, Icon::Clock, "logical"),
    (Command::Downward, Icon::Downward, "downward"),
    (Command::Collapse, Icon::Collapse, "collapse"),
    (Command::Sift, Icon::Sift, "sift"),
    (Command::Cut, Icon::Snapshot, "cut"),
];

/// So many nodes can be chosen here; all on themselves.
const MOST_NODES: usize = 120;

/// The diagrams that a run has.
pub(crate) fn offered(run: &CurrentRun) -> Vec<Diagram> {
    let operations = (!run.about().ops.is_empty()).then_some(Diagram::Operations);
    let replicas = has_replicas(run.session()).then_some(Diagram::Replicas);
    [Diagram::SpaceTime].into_iter().chain(operations).chain(replicas).collect()
}

/// The diagram's tools.
pub(crate) fn bar(app: &App, offered: &[Diagram], diagram: Diagram) -> Html {
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    let has_all = !state.is_figure_only() || diagram != Diagram::SpaceTime;
    html! {
        <div class="diagram-bar" role="toolbar" aria-label={language.of(word::DIAGRAM_TOOLS)}>
            if has_all && offered.len() > 1 { { for offered.iter().map(|it| tab(app, *it, *it == diagram)) } }
            <span class="diagram-bar-rest"></span>
            if diagram == Diagram::SpaceTime {
                { for OPTIONS.into_iter().map(|tool| option(app, tool)) }
                { left_out(app, &run.showing, language) }
                if state.picks_events() { { compare_button(app) } }
            }
            if has_all && diagram != Diagram::Replicas {
                { worded(app, Command::Follow, Icon::Target, NOW) }
                { worded(app, Command::ShowAll, Icon::Fit, WHOLE_RUN) }
            }
            if state.ui.middle == Middle::SpaceTime {
                <span class="large-only">
                    { icon_button(Icon::Shrink, language.of(word::SHOW_BOTH), on_command(app, Command::FillSpaceTime)) }
                </span>
            }
        </div>
    }
}

/// Pins the event at the cursor, so that each step compares another with it.
fn compare_button(app: &App) -> Html {
    let (is_on, clicked) = (app.state().run.pinned.is_some(), app.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        let latest = clicked.state().run.cursor().latest();
        if is_on {
            return unpick_events(&clicked);
        }
        pin(&clicked, latest);
        select(&clicked, latest.map(Selection::Event));
    });
    html! {
        <button type="button" class="button bare turn" aria-pressed={is_on.to_string()} data-action="compare-events" {onclick}
            title={app.say(COMPARE_HOW)}>{ app.say(COMPARE) }</button>
    }
}

/// What the diagram's caption says of clocks, for screen readers.
pub(crate) fn clocks(app: &App) -> Html {
    let state = app.state();
    if !state.picks_events() {
        return Html::default();
    }
    let (run, marked) = (&state.run, state.lesson.as_ref().map_or(&[][..], |lesson| lesson.marked()));
    let compared = compared_events(run.session(), run.pinned, run.selection, marked);
    let said = if run.moving() { None } else { clocks_in_words(run.session(), run.names(), compared) };
    html! { <p class="hidden" aria-live="polite" data-clocks="">{ said.map(|it| state.ui.language.pick(it)).unwrap_or_default() }</p> }
}

fn is_on(State { run, ui, .. }: &State, command: Command) -> bool {
    match command {
        Command::Logical => run.showing.axis == Axis::Logical,
        Command::Downward => run.showing.vertical,
        Command::Collapse => run.showing.collapsed,
        Command::Sift => ui.sifting,
        _ => run.cut.is_some(),
    }
}

/// An option that is on always stands here, so that one sees why the diagram looks different. The others need room,
/// and the two that few people use appear with the filters.
fn option(app: &App, (command, which, action): Tool) -> Html {
    let (state, language) = (app.state(), app.language());
    let is_on = is_on(&state, command);
    let is_wanted = state.ui.sifting || !matches!(command, Command::Downward | Command::Collapse);
    html! {
        if is_on || (is_wanted && state.has_panels() && !state.is_workbench()) {
            <button type="button" class={classes!("button", "bare", (!is_on).then_some("large-only"))} aria-pressed={is_on.to_string()}
                data-action={action} onclick={on_command(app, command)} title={command.title(language)}
                aria-label={language.of(command.word())}>{ icon(which) }</button>
        }
    }
}

fn worded(app: &App, command: Command, which: Icon, word: Words) -> Html {
    html! {
        <button type="button" class="button bare turn" onclick={on_command(app, command)} title={command.title(app.language())}
            data-action={format!("{command:?}")}>{ icon(which) }<span>{ app.say(word) }</span></button>
    }
}

/// The button that shows a diagram.
fn tab(app: &App, diagram: Diagram, is_shown: bool) -> Html {
    let (id, word, command) = match diagram {
        Diagram::SpaceTime => ("space-time", word::DRAW_MESSAGES, Command::Operations),
        Diagram::Operations => ("operations", word::DRAW_REQUESTS, Command::Operations),
        Diagram::Replicas => ("replicas", word::DRAW_REPLICAS, Command::Replicas),
    };
    let (app, language) = (app.clone(), app.language());
    let onclick = Callback::from(move |_: MouseEvent| app.change(|state| state.ui.show_diagram(diagram)));
    html! {
        <button type="button" class="button bare turn" aria-pressed={is_shown.to_string()} data-diagram={id} {onclick}
            title={command.title(language)}>{ language.of(word) }</button>
    }
}

/// What is left out, and a way back.
fn left_out(app: &App, showing: &Showing, language: Language) -> Html {
    let mut said = Vec::new();
    if !showing.hidden.is_empty() {
        said.push(language.pick(word::hidden_nodes(showing.hidden.len())));
    }
    if !showing.silent.is_empty() {
        said.push(language.pick(word::hidden_types(showing.silent.len())));
    }
    if !showing.saying.trim().is_empty() {
        said.push(language.pick(word::only_saying(showing.saying.trim())));
    }
    if said.is_empty() {
        return Html::default();
    }
    let back = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| {
            view::show(&app, |showing| {
                showing.hidden.clear();
                showing.silent.clear();
                showing.saying.clear();
            });
        })
    };
    html! {
        <span class="left-out" data-left-out="">
            <span title={language.of(word::DASHED_MEANS)}>{ said.join(", ") }</span>
            { icon_button(Icon::Eye, language.of(word::SHOW_EVERYTHING), back) }
        </span>
    }
}

/// What can be left out of the diagram, and laid together.
pub(crate) fn sieve(app: &App) -> Html {
    let state = app.state();
    if !state.ui.sifting {
        return Html::default();
    }
    let (run, language) = (&state.run, state.ui.language);
    let kinds = app.stage().try_borrow().map(|stage| stage.kinds().to_vec()).unwrap_or_default();
    let types = kinds.iter().map(|kind| type_box(app, run, kind));
    let parts = groups(run);
    html! {
        <div class="sieve" id="sieve" role="group" aria-label={language.of(word::SIFT_DIAGRAM)}>
            { nodes(app, run, language) }
            <fieldset>
                <legend>{ language.of(word::TYPES_SHOWN) }</legend>
                if kinds.is_empty() { <span class="faint">{ language.of(word::NO_TYPES) }</span> }
                { for types }
            </fieldset>
            if run.capabilities().has_full_state { { saying(app, run, language) } }
            if !parts.is_empty() {
                <fieldset>
                    <legend>{ language.of(word::GROUPS_SHOWN) }</legend>
                    { for parts.into_iter().map(|group| group_box(app, run, group)) }
                </fieldset>
            }
            <span class="sieve-close">{ icon_button(Icon::Close, language.of(word::CLOSE), on_command(app, Command::Sift)) }</span>
        </div>
    }
}

fn nodes(app: &App, run: &CurrentRun, language: Language) -> Html {
    let one = |(at, name): (usize, &String)| {
        let node = NodeId(at as u16);
        let app = app.clone();
        let turned = Callback::from(move |()| view::turn_node(&app, node));
        check(name.clone(), !run.showing.hides(node), turned, Html::default())
    };
    html! {
        <fieldset data-sieve="nodes">
            <legend>{ language.of(word::NODES_SHOWN) }</legend>
            { for run.session().names().iter().take(MOST_NODES).enumerate().map(one) }
        </fieldset>
    }
}

fn type_box(app: &App, run: &CurrentRun, kind: &Kind) -> Html {
    let name = kind.name;
    let app = app.clone();
    let turned = Callback::from(move |()| view::show(&app, |showing| showing.turn_type(name)));
    let shape = (kind.shape == Shape::Reply).then_some("reply");
    let count = html! { <><span class={classes!("kind", shape)}></span><span class="faint">{ kind.count }</span></> };
    check(name.to_owned(), !run.showing.silent.contains(&name), turned, count)
}

/// What messages must say to be drawn.
fn saying(app: &App, run: &CurrentRun, language: Language) -> Html {
    let oninput = {
        let app = app.clone();
        Callback::from(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            view::show(&app, |showing| showing.saying = text);
        })
    };
    html! {
        <label class="saying"><span>{ language.of(word::SAYING) }</span>
            <input class="field mono" type="text" autocomplete="off" spellcheck="false" maxlength="200" data-saying=""
                placeholder="term 3" value={run.showing.saying.clone()} {oninput} /></label>
    }
}

/// The parts that several nodes play.
fn groups(run: &CurrentRun) -> Vec<Group> {
    let parts = run.session().parts();
    let of = |part: usize| {
        let nodes = (0..).map(NodeId).zip(parts).filter(|(_, its)| **its == part).map(|(node, _)| node);
        let name = run.about().parts.get(part).map_or("", |part| part.name).to_owned();
        Group { name, nodes: nodes.collect() }
    };
    let all = (0..run.about().parts.len()).map(of);
    all.filter(|group| group.nodes.len() > 1 && group.nodes.len() < parts.len()).collect()
}

fn group_box(app: &App, run: &CurrentRun, group: Group) -> Html {
    let on = run.showing.groups.iter().any(|it| it.name == group.name);
    let count = html! { <span class="faint">{ group.nodes.len() }</span> };
    let (app, name) = (app.clone(), group.name.clone());
    let turned = Callback::from(move |()| view::show(&app, |showing| showing.turn_group(group.clone())));
    check(name, on, turned, count)
}

fn check(name: String, on: bool, turned: Callback<()>, more: Html) -> Html {
    let onchange = Callback::from(move |_: Event| turned.emit(()));
    html! { <label class="check"><input type="checkbox" checked={on} {onchange} /><span>{ name }</span>{ more }</label> }
}
