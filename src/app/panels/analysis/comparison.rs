//! Compares two branches: their space-time diagrams, one above the other, and a list of differences.

use super::compared_requests::{self, letter};
use crate::app::actions::analysis::compare;
use crate::app::actions::playing::run;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::shell::middle::Drawing;
use crate::app::panels::widgets::controls::{icon_button, on_command, roving};
use crate::app::panels::widgets::tree::plain;
use crate::app::stage::Board;
use crate::app::state::analysis::comparison::{ComparisonState, name_of_number};
use crate::app::state::playing::describe;
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::shell::command::Command;
use crate::locale::{Language, Words, word};
use netsplit_analysis::compare::{ComparedField, Parting, Side, fields};
use netsplit_run::{Selection, StateNow};
use netsplit_sim::trace::EventRow;
use netsplit_sim::{EventId, NodeId};
use netsplit_text::SharedSort;
use netsplit_text::words::shortened;
use serde_json::{Map, Value};
use std::sync::LazyLock;
use yew::prelude::*;

/// So many differences are listed.
const LISTED: usize = 60;
/// So many nodes are counted in the table.
const NODES: usize = 60;

/// Two runs, to be told of.
struct Pair<'a> {
    app: &'a App,
    run: &'a CurrentRun,
    compared: &'a ComparisonState,
    language: Language,
}

/// The two diagrams.
pub(crate) fn comparison(app: &App) -> Html {
    let state = app.state();
    let Some(compared) = &state.compared else { return Html::default() };
    let pair = Pair { app, run: &state.run, compared, language: state.ui.language };
    let parting = compared.comparison().parting();
    html! {
        <main class="middle">
            <section class="board comparison" aria-label={pair.say(word::COMPARE_BRANCHES)} data-compare={compared.number().to_string()}
                data-differ-here={pair.count(Side::Here)} data-differ-there={pair.count(Side::There)}
                data-parting={parting.map(|it| it.at.0.to_string())} data-beside-time={compared.session().cursor().time.0.to_string()}>
                { pair.head(parting) }
                { pair.caption(Side::Here) }
                <Drawing key="space-time" board={Board::SpaceTime} />
                { pair.caption(Side::There) }
                <Drawing key="beside" board={Board::Compared} />
            </section>
        </main>
    }
}

/// What differs, in words: what clients noticed or a chosen node's state, where the runs part, and the events.
pub(super) fn differences(app: &App) -> Html {
    let state = app.state();
    let Some(compared) = &state.compared else { return Html::default() };
    let pair = Pair { app, run: &state.run, compared, language: state.ui.language };
    html! {
        <div class="thing differences" data-differences="">
            <h2 class="hidden">{ pair.say(word::COMPARISON) }</h2>
            <ul class="plain pair-names">
                { for Side::BOTH.into_iter().map(|side| html! { <li>{ pair.badge(side) }{ pair.name(side) }</li> }) }
            </ul>
            if let Some(node) = compared.node(pair.run) {
                { pair.state_of(node) }
            } else if let Some(requests) = compared.requests() {
                { compared_requests::list(requests, Side::BOTH.map(|side| pair.run(side)), pair.language, &|side, event| pair.go(side, event)) }
            }
            <p class="said">{ pair.told(compared.comparison().parting()) }</p>
            { pair.by_node() }
            { pair.first() }
        </div>
    }
}

impl Pair<'_> {
    fn say(&self, word: Words) -> &'static str {
        self.language.of(word)
    }
    /// The run of a side.
    fn run(&self, side: Side) -> &CurrentRun {
        match side {
            Side::Here => self.run,
            Side::There => self.compared.run(),
        }
    }
    /// The branch's name.
    fn name(&self, side: Side) -> String {
        let number = match side {
            Side::Here => self.run.branches().current(),
            Side::There => self.compared.number(),
        };
        name_of_number(self.run, number, self.language)
    }
    fn badge(&self, side: Side) -> Html {
        html! { <abbr class={classes!("side", letter(side))} title={self.name(side)}>{ letter(side) }</abbr> }
    }
    fn count(&self, side: Side) -> String {
        self.compared.comparison().differing(side).len().to_string()
    }
    fn event(&self, side: Side, event: EventId) -> String {
        describe::event(self.run(side), event, self.language)
    }
    fn node(&self, node: NodeId) -> String {
        if node == EventRow::NOWHERE {
            self.say(word::NETWORK_AS_A_WHOLE).to_owned()
        } else {
            self.run.name(node).to_owned()
        }
    }
    fn is_otherwise(&self, side: Side, event: EventId) -> bool {
        self.compared.comparison().counterpart(side, event).is_some()
    }
    /// Where the runs part: the runs as a whole, or the events of one node.
    fn part_words(&self, parting: Parting, of_node: bool) -> String {
        let Parting { at, event, side } = parting;
        let (at, said, name) = (describe::moment(at), self.event(side, event), letter(side));
        self.language.pick(match (of_node, self.is_otherwise(side, event)) {
            (false, false) => word::part_here(at, said, name),
            (false, true) => word::part_otherwise(at, said, name, letter(side.other())),
            (true, false) => word::differs_first(at, said, name),
            (true, true) => word::differs_first_otherwise(at, said, name),
        })
    }
    fn told(&self, parting: Option<Parting>) -> String {
        match parting {
            Some(parting) => self.part_words(parting, false),
            None => {
                let until = describe::moment(self.compared.comparison().until());
                self.language.pick(word::nothing_differs(&until))
            }
        }
    }

    // --- above the diagrams ---

    fn head(&self, parting: Option<Parting>) -> Html {
        let step = |command: Command, icon: Icon| {
            icon_button(icon, &command.title(self.language), on_command(self.app, command))
        };
        let first = {
            let app = self.app.clone();
            Callback::from(move |_: MouseEvent| compare::go_to_parting(&app))
        };
        let stop = {
            let app = self.app.clone();
            Callback::from(move |_: MouseEvent| compare::end(&app))
        };
        let name = self.say(word::FIRST_DIFFERENCE);
        html! {
            <div class="comparison-head">
                <p role="status">
                    if let Some(requests) = self.compared.requests().filter(|_| parting.is_some()) {
                        <strong>{ compared_requests::summary(requests, self.language) }</strong>{ " " }
                    }
                    { self.told(parting) }
                </p>
                <div class="comparison-tools" role="toolbar" aria-label={self.say(word::COMPARISON)}>
                    if parting.is_some() {
                        <button type="button" class="button" onclick={first} aria-label={name} title={name}>
                            { icon(Icon::Target) }<span class="large-only">{ name }</span>
                        </button>
                        { step(Command::PreviousDifference, Icon::StepBack) }
                        { step(Command::NextDifference, Icon::StepOn) }
                    }
                    { step(Command::ShowAll, Icon::Fit) }
                    { icon_button(Icon::Close, &format!("{} (Esc)", self.say(word::STOP_COMPARING)), stop) }
                </div>
            </div>
        }
    }

    fn caption(&self, side: Side) -> Html {
        let all = self.compared.comparison().compared(side);
        let mut told = self.language.pick(word::events_differ(self.count(side), all));
        // What only one of them has come to is faded, but not because it is the same.
        let until = self.compared.comparison().until();
        if self.run(side).session().recorded_until() > until {
            let until = describe::moment(until);
            told = format!("{told} · {}", self.language.pick(word::compared_until(&until)));
        }
        html! {
            <p class="comparison-name">
                { self.badge(side) }<strong>{ self.name(side) }</strong>
                <span class="faint">{ told }</span>
            </p>
        }
    }

    // --- states ---

    /// A node's state at this moment, field by field.
    fn state_of(&self, node: NodeId) -> Html {
        let now = describe::moment(self.run.cursor().time);
        let states = (self.run.session().state(node), self.compared.session().state(node));
        let (Some(here), Some(there)) = states else { return Html::default() };
        let first = match self.compared.comparison().parting_at(node) {
            Some(parting) => self.part_words(parting, true),
            None => self.say(word::NODE_NEVER_DIFFERS).to_owned(),
        };
        let all = all_fields(&here, &there);
        let (apart, alike): (Vec<&ComparedField>, Vec<&ComparedField>) = all.iter().partition(|field| field.differs());
        let agree = self.language.pick(word::fields_agree(alike.len()));
        html! {
            <section class="part" data-state-of={self.node(node)} data-fields={apart.len().to_string()}>
                <h3>{ self.language.pick(word::state_of(self.node(node))) }<span class="remark-inline">{ now }</span></h3>
                <p class="said">{ first }</p>
                if apart.is_empty() {
                    <p class="faint">{ self.say(word::STATE_SAME) }</p>
                } else {
                    { self.table(&apart) }
                }
                if !alike.is_empty() {
                    <details class="alike"><summary>{ agree }</summary>{ self.table(&alike) }</details>
                }
            </section>
        }
    }

    fn table(&self, rows: &[&ComparedField]) -> Html {
        let row = |field: &&ComparedField| {
            html! {
                <tr class={classes!(field.differs().then_some("apart"))}>
                    <th scope="row">{ if field.path.is_empty() { self.say(word::WHOLE_STATE) } else { &field.path } }</th>
                    <td>{ short(field.here) }</td>
                    <td>{ short(field.there) }</td>
                </tr>
            }
        };
        html! {
            <table class="fields">
                <thead><tr>
                    <th scope="col">{ self.say(word::FIELD_NAME) }</th>
                    { for Side::BOTH.into_iter().map(|side| html! { <th scope="col">{ self.badge(side) }</th> }) }
                </tr></thead>
                <tbody>{ for rows.iter().map(row) }</tbody>
            </table>
        }
    }

    // --- events ---

    /// How many events differ at each node, and since when.
    fn by_node(&self) -> Html {
        let comparison = self.compared.comparison();
        let nodes = (0..self.run.session().names().len() as u16).map(NodeId).chain([EventRow::NOWHERE]);
        let apart = nodes.filter_map(|node| Some((node, comparison.parting_at(node)?)));
        let row = |(node, parting): (NodeId, Parting)| {
            let app = self.app.clone();
            let select = Callback::from(move |_: MouseEvent| run::select(&app, Some(Selection::Node(node))));
            let count = |side| html! { <td class="number">{ comparison.differing_at(side, node) }</td> };
            html! {
                <tr data-apart={self.node(node)}>
                    <th scope="row">
                        if node == EventRow::NOWHERE {
                            { self.node(node) }
                        } else {
                            <button type="button" class="link" onclick={select}>{ self.node(node) }</button>
                        }
                    </th>
                    { for Side::BOTH.into_iter().map(count) }
                    <td class="number">{ self.to_event(parting.side, parting.event, describe::moment(parting.at)) }</td>
                </tr>
            }
        };
        let rows: Vec<Html> = apart.take(NODES).map(row).collect();
        if rows.is_empty() {
            return Html::default();
        }
        html! {
            <section class="part">
                <h3>{ self.say(word::DIFFER_BY_NODE) }</h3>
                <table class="fields counts">
                    <thead><tr>
                        <th scope="col">{ self.say(word::NODE_NAME) }</th>
                        { for Side::BOTH.into_iter().map(|side| html! { <th scope="col" class="number">{ self.badge(side) }</th> }) }
                        <th scope="col" class="number">{ self.say(word::FIRST_AT) }</th>
                    </tr></thead>
                    <tbody>{ for rows }</tbody>
                </table>
            </section>
        }
    }

    fn go(&self, side: Side, event: EventId) -> Callback<MouseEvent> {
        let app = self.app.clone();
        Callback::from(move |_: MouseEvent| match side {
            Side::Here => run::go_to(&app, event),
            Side::There => compare::choose(&app, event),
        })
    }
    fn to_event(&self, side: Side, event: EventId, text: String) -> Html {
        html! { <button type="button" class="link" onclick={self.go(side, event)}>{ text }</button> }
    }

    /// The first events that differ: the diagrams' twin.
    fn first(&self) -> Html {
        let comparison = self.compared.comparison();
        let mut list: Vec<Parting> = Vec::new();
        for side in Side::BOTH {
            let trace = self.run(side).session().trace();
            let some = comparison.differing(side).iter().take(LISTED);
            list.extend(some.filter_map(|event| Some(Parting { at: trace.event(*event)?.at, event: *event, side })));
        }
        list.shared_sort();
        list.truncate(LISTED);
        if list.is_empty() {
            return Html::default();
        }
        let (shown, all) =
            (list.len(), Side::BOTH.into_iter().map(|side| comparison.differing(side).len()).sum::<usize>());
        let row = |(at, parting): (usize, &Parting)| {
            let Parting { event, side, .. } = *parting;
            let how = if self.is_otherwise(side, event) { word::otherwise_in } else { word::only_in };
            let how = self.language.pick(how(letter(side)));
            html! {
                <li><button type="button" class="row" onclick={self.go(side, event)} onkeydown={roving(at, shown)}
                    data-difference={letter(side)} title={how.clone()}>
                    <span class="row-at">{ describe::moment(parting.at) }</span>
                    { self.badge(side) }
                    <span class="row-text">{ self.event(side, event) }</span>
                    <span class="hidden">{ how }</span>
                </button></li>
            }
        };
        html! {
            <section class="part">
                <h3>{ self.say(word::FIRST_DIFFERENCES) }</h3>
                <ol class="rows" aria-label={self.say(word::FIRST_DIFFERENCES)}>{ for list.iter().enumerate().map(row) }</ol>
                if all > shown {
                    <p class="faint">{ self.language.pick(word::more_differences(all - shown)) }</p>
                }
            </section>
        }
    }
}

/// What a node has of a state that is not there.
static NOTHING: LazyLock<Value> = LazyLock::new(|| Value::Object(Map::new()));

/// All of a node's state, field by field; what a crash has taken is nothing.
fn all_fields<'a>(here: &'a StateNow, there: &'a StateNow) -> Vec<ComparedField<'a>> {
    let volatile = |state: &'a StateNow| state.volatile.as_ref().unwrap_or(&NOTHING);
    let mut all = fields(&here.durable, &there.durable);
    all.extend(fields(volatile(here), volatile(there)));
    all
}

/// A value as it fits a cell.
fn short(value: Option<&Value>) -> String {
    const MOST: usize = 80;
    let Some(value) = value else { return "–".to_owned() };
    let text = plain(value).unwrap_or_else(|| describe::brief(value));
    shortened(&text, MOST)
}
