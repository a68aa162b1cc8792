//! The inspector's view of the selection: its state, what the latest step changed, and its actions.

use super::clocks::compared;
use super::why::WhyButton;
use crate::app::actions::playing::run;
use crate::app::handle::App;
use crate::app::icons::Icon;
use crate::app::panels::playing::action_list::ActionList;
use crate::app::panels::playing::contents::Contents;
use crate::app::panels::playing::form::Asking;
use crate::app::panels::playing::network::linked;
use crate::app::panels::widgets::controls::button;
use crate::app::panels::widgets::items::Items;
use crate::app::panels::widgets::markdown::inline;
use crate::app::panels::widgets::tree::{tree, tree_with_logs};
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::playing::{context_actions, describe};
use crate::locale::{Language, Localise, Words, word};
use netsplit_analysis::picture;
use netsplit_program::{CallKind, Handler, HandlerKind};
use netsplit_protocols::words;
use netsplit_run::program::held::main_source;
use netsplit_run::{Selection, StateNow, script};
use netsplit_sim::causality::{Relation, path, relation};
use netsplit_sim::trace::{Fate, MessageRow, What};
use netsplit_sim::{Condition, EventId, MsgName, NodeId, Time};
use netsplit_text::told;
use serde_json::Value;
use std::borrow::Cow;
use yew::prelude::*;

pub(crate) fn selected(app: &App) -> Html {
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    let Some(thing) = run.selection else {
        return html! { <p class="empty">{ language.of(word::NOTHING_SELECTED) }</p> };
    };
    let look = Look { app, run, language };
    let body = match thing {
        Selection::Node(node) => look.node(node),
        Selection::Event(event) => look.event(event),
        Selection::Message(name) => look.message(name),
        Selection::Link(from, to) => look.link(from, to),
    };
    let form = state.ui.form.filter(|form| form.subject() == thing);
    html! {
        <div class="thing">
            { look.head(thing) }
            { look.actions(thing) }
            if let Some(form) = form { <Asking key={format!("{form:?}")} {form} /> }
            { body }
        </div>
    }
}

const WHOLE_CARD: Words = words("All values of the card", "卡片上的全部值");

/// More links than this are picked in the cluster.
const MOST_LINKS: usize = 60;

struct Look<'a> {
    app: &'a App,
    run: &'a CurrentRun,
    language: Language,
}

/// A titled part of the panel.
fn section(title: &str, remark: &str, body: Html) -> Html {
    html! {
        <section class="part">
            <h3>{ title }if !remark.is_empty() { <span class="remark-inline">{ remark }</span> }</h3>
            { body }
        </section>
    }
}

/// A script keeps what it has printed beside its variables. That is shown at the event.
fn without_output(state: &Value) -> Cow<'_, Value> {
    let mut state = Cow::Borrowed(state);
    if state.get(script::PRINTED).is_some()
        && let Value::Object(fields) = state.to_mut()
    {
        fields.retain(|name, _| name != script::PRINTED);
    }
    state
}

fn fact(name: &str, value: Html) -> Html {
    html! { <div class="tree-row"><dt>{ name }</dt><dd>{ value }</dd></div> }
}

impl Look<'_> {
    fn say(&self, word: Words) -> &'static str {
        self.language.of(word)
    }

    fn is_beside_javascript(&self) -> bool {
        self.app.state().is_workbench() && self.app.state().editor.is_javascript
    }

    fn head(&self, thing: Selection) -> Html {
        let (title, remark) = match thing {
            Selection::Node(node) => (self.run.name(node).to_owned(), self.node_remark(node)),
            Selection::Event(event) => {
                let at = self.run.session().trace().event(event).map(|row| self.at(row.at)).unwrap_or_default();
                (self.language.pick(word::event_title(event)), at)
            }
            Selection::Message(name) => {
                let id = self.run.message(name).and_then(|id| self.run.session().trace().message(id));
                let kind = id.map_or("", |row| row.tag.name).to_owned();
                (kind, format!("{} → {}", self.run.name(name.from), self.run.name(name.to)))
            }
            Selection::Link(from, to) => {
                (format!("{} → {}", self.run.name(from), self.run.name(to)), self.say(word::LINK_NAME).to_owned())
            }
        };
        html! { <h2 class="thing-title">{ title }<span class="thing-remark">{ remark }</span></h2> }
    }

    /// A node's card with all its values. It is folded, because the picture shows most of them.
    fn card(&self, node: NodeId) -> Html {
        let (state, requests) = (self.app.state(), picture::requests(self.run.session()));
        let rows =
            Contents::of(self.run, self.language).node(node, &requests, state.consistency.as_promised(), usize::MAX);
        html! { <details class="part" data-fold="card"><summary>{ self.say(WHOLE_CARD) }</summary>{ rows }</details> }
    }

    fn node_remark(&self, node: NodeId) -> String {
        let nodes = self.run.session().nodes();
        let Some(now) = nodes.get(node.index()) else { return String::new() };
        let stands = match now.condition {
            Condition::Down if now.latest.is_none() => self.say(word::IS_NOT_STARTED).to_owned(),
            Condition::Down => self.say(word::IS_DOWN).to_owned(),
            Condition::Paused => self.say(word::IS_PAUSED).to_owned(),
            Condition::Up => {
                now.face.as_ref().map(|face| role_word(self.run, face.role, self.language)).unwrap_or_default()
            }
        };
        match describe::liar(now.manner, self.language) {
            Some(lies) => format!("{stands} · {lies}"),
            None => stands,
        }
    }

    fn actions(&self, thing: Selection) -> Html {
        let actions = context_actions::actions(self.run, thing, self.language);
        // The menu beside the thing has them.
        if actions.is_empty() || self.app.state().ui.menu.is_some() {
            return Html::default();
        }
        html! {
            <div class="actions" role="group" aria-label={self.say(word::ACTIONS)}>
                <ActionList key={format!("{thing:?}")} {actions} />
            </div>
        }
    }

    fn at(&self, time: Time) -> String {
        describe::when(self.run, time)
    }

    fn to_event(&self, event: EventId) -> Html {
        let app = self.app.clone();
        let onclick = Callback::from(move |_: MouseEvent| run::go_to(&app, event));
        html! { <button type="button" class="link" {onclick}>{ event.to_string() }</button> }
    }
    fn to_thing(&self, thing: Selection, text: String) -> Html {
        let app = self.app.clone();
        let onclick = Callback::from(move |_: MouseEvent| run::select(&app, Some(thing)));
        html! { <button type="button" class="link" {onclick}>{ text }</button> }
    }

    // --- nodes ---

    fn node(&self, node: NodeId) -> Html {
        if self.run.editing {
            return linked(self.app, node);
        }
        let Some(state) = self.run.session().state(node) else { return Html::default() };
        // What an earlier event changed is not news.
        let here = self.run.cursor().latest().and_then(|id| self.run.session().trace().event(id));
        let news = here.is_some_and(|row| row.somewhere() == Some(node));
        let before = if news { self.run.session().state_before(node) } else { None };
        html! {
            <>
                { self.state(node, &state, before.as_ref()) }
                { self.timers(node) }
                if !self.is_beside_javascript() {
                    { self.clocks(&state, before.as_ref()) }
                    { self.disk(node, &state) }
                }
                { self.links(node) }
                { self.card(node) }
            </>
        }
    }

    fn timers(&self, node: NodeId) -> Html {
        let nodes = self.run.session().nodes();
        let timers = nodes.get(node.index()).map_or(&[][..], |now| &now.timers);
        if timers.is_empty() {
            return Html::default();
        }
        let now = self.run.cursor().time;
        let one = |timer: &netsplit_run::TimerNow| {
            let left = describe::span(timer.due.since(now));
            fact(
                &describe::armed_timer(self.run, node, timer.name, self.language),
                html! { self.language.pick(word::runs_out_in(&left)) },
            )
        };
        section(self.say(word::TIMERS), "", html! { <dl class="tree">{ for timers.iter().map(one) }</dl> })
    }

    fn state(&self, node: NodeId, now: &StateNow, before: Option<&StateNow>) -> Html {
        if !self.run.capabilities().has_full_state {
            let logged =
                now.volatile.as_ref().map(|state| tree(state, before.and_then(|it| it.volatile.as_ref()), None));
            return section(self.say(word::LOGGED), "", html! { <>{ for logged }</> });
        }
        let asking = |durable| WhyButton::of(self.app, node, durable);
        // People's own code counts from 0, and so do its lists here.
        let is_own = self.run.capabilities().can_edit_source;
        let card = if is_own { Vec::new() } else { picture::card_of(self.run.session(), node).rows };
        let durable = tree_with_logs(&now.durable, before.map(|it| &it.durable), Some(&asking(true)), &card);
        let volatile = match &now.volatile {
            // The rest is what the simulation notes about a program.
            Some(Value::Object(fields)) if self.is_beside_javascript() && fields.contains_key("stopped") => {
                let mut own = fields.clone();
                own.retain(|name, value| ["state", "stopped"].contains(&name.as_str()) && !value.is_null());
                tree(&own.into(), before.and_then(|it| it.volatile.as_ref()), Some(&asking(false)))
            }
            Some(state) => {
                tree(&without_output(state), before.and_then(|it| it.volatile.as_ref()), Some(&asking(false)))
            }
            None => html! { <p class="faint">{ self.say(word::LOST_IN_CRASH) }</p> },
        };
        html! {
            <>
                <div data-state="durable">{ section(self.say(word::DURABLE), self.say(word::DURABLE_WHY), durable) }</div>
                <div data-state="volatile">{ section(self.say(word::VOLATILE), self.say(word::VOLATILE_WHY), volatile) }</div>
            </>
        }
    }

    /// The simulator's clocks also count a node's start, so they would contradict those of a drawing.
    fn has_own_clocks(&self) -> bool {
        netsplit_run::drawing::is_drawing(self.run.session().scenario())
    }

    fn clocks(&self, now: &StateNow, before: Option<&StateNow>) -> Html {
        if self.has_own_clocks() {
            return Html::default();
        }
        let lamport = now.lamport.to_string();
        let drift = if now.drift == 0 { String::new() } else { format!(" ({:+} ppm)", now.drift) };
        section(
            self.say(word::CLOCKS),
            "",
            html! {
                <dl class="tree">
                    { fact(self.say(word::LAMPORT), html! { lamport }) }
                    { fact(self.say(word::VECTOR), self.vector(&now.vector, before.map(|it| &*it.vector))) }
                    if self.run.capabilities().has_physical_time {
                        { fact(self.say(word::OWN_CLOCK), html! { format!("{}{drift}", self.at(now.clock)) }) }
                    }
                </dl>
            },
        )
    }

    /// A vector clock; the entries that have just grown stand out.
    fn vector(&self, now: &[u32], before: Option<&[u32]>) -> Html {
        let entries: Vec<u64> = now.iter().copied().map(u64::from).collect();
        let items = Items { names: self.run.session().names(), language: self.language };
        items.vector(&entries, |at| before.is_some_and(|before| before.get(at) != now.get(at)))
    }

    fn disk(&self, node: NodeId, state: &StateNow) -> Html {
        if !self.run.capabilities().has_full_state {
            return Html::default();
        }
        let unsynced = self.run.session().nodes().get(node.index()).map_or(0, |now| now.unsynced);
        let lies = if state.disk_lies { self.say(word::DISK_LIES) } else { "" };
        section(
            self.say(word::DISK),
            "",
            html! {
                <dl class="tree">
                    { fact(self.say(word::WRITE_TAKES), html! { format!("{} {lies}", describe::span(state.disk)) }) }
                    { fact(self.say(word::UNSYNCED), html! { unsynced.to_string() }) }
                </dl>
            },
        )
    }

    /// Ways to the node's links, for those who cannot point at them.
    fn links(&self, node: NodeId) -> Html {
        let neighbours = self.run.session().neighbours(node);
        let one = |to: &NodeId| self.to_thing(Selection::Link(node, *to), format!("→ {}", self.run.name(*to)));
        let links = neighbours.iter().take(MOST_LINKS).map(one);
        html! { <details class="part"><summary>{ self.say(word::LINKS) }</summary><p class="links">{ for links }</p></details> }
    }

    // --- events ---

    fn event(&self, event: EventId) -> Html {
        let Some(row) = self.run.session().trace().event(event) else { return Html::default() };
        let mut causes = Vec::new();
        if let Some(cause) = row.cause.some() {
            causes.push(fact(self.say(word::CAUSE), self.to_event(cause)));
        }
        if let Some(before) = row.before.some() {
            causes.push(fact(self.say(word::BEFORE), self.to_event(before)));
        }
        html! {
            <>
                <p class="said">{ describe::event(self.run, event, self.language) }</p>
                { self.printed(event) }
                { self.order(event) }
                { self.lines(event) }
                <dl class="tree">
                    if let Some(node) = row.somewhere() {
                        { fact(self.say(word::NODE_NAME), self.to_thing(Selection::Node(node), self.run.name(node).to_owned())) }
                    }
                    { for causes }
                    if !self.has_own_clocks() { { fact(self.say(word::LAMPORT), html! { row.lamport.to_string() }) } }
                </dl>
                { self.mail_of(event, row.what) }
                if let Some(node) = row.somewhere() { { self.node_after(node) } }
            </>
        }
    }

    /// How the event is ordered with the one that it is compared with, and what shows it; or the offer to compare it.
    fn order(&self, event: EventId) -> Html {
        let pin = |to: Option<EventId>, word: Words, icon: Icon| {
            let app = self.app.clone();
            button(Some(icon), self.say(word), Callback::from(move |_: MouseEvent| run::pin(&app, to)))
        };
        let Some(pinned) = self.run.pinned.filter(|pinned| *pinned != event) else {
            let (to, word) = match self.run.pinned {
                Some(_) => (None, word::UNPIN),
                None => (Some(event), word::PIN),
            };
            let hint = self.run.pinned.map(|_| html! { <p class="faint">{ self.say(word::PIN_HINT) }</p> });
            return html! { <div class="pin" data-pin="">{ pin(to, word, Icon::Target) }{ for hint }</div> };
        };
        let trace = self.run.session().trace();
        let (order, told, from, to) = match relation(trace, pinned, event) {
            Relation::Before => ("IsAfter", word::is_after(event, pinned), pinned, event),
            Relation::After => ("IsBefore", word::is_before(event, pinned), event, pinned),
            Relation::Same | Relation::Concurrent => {
                ("IsConcurrent", word::is_concurrent(event, pinned), pinned, event)
            }
        };
        let told = self.language.pick(told);
        let shown = match path(trace, from, to) {
            Some(path) => {
                let step = |event: &EventId| html! { <li>{ self.to_event(*event) }{ " " }{ describe::event(self.run, *event, self.language) }</li> };
                html! { <ol class="plain">{ for path.iter().map(step) }</ol> }
            }
            None => Html::default(),
        };
        let body = html! { <><p>{ told }</p>{ compared(self.run, [pinned, event], self.language) }{ shown }{ pin(None, word::UNPIN, Icon::Close) }</> };
        html! { <div data-order={order}>{ section(self.say(word::ORDER), "", body) }</div> }
    }

    /// The node's state right after the event, which is where the cursor stands.
    fn node_after(&self, node: NodeId) -> Html {
        let Some(state) = self.run.session().state(node) else { return Html::default() };
        let before = self.run.session().state_before(node);
        html! { <>{ self.state(node, &state, before.as_ref()) }{ self.clocks(&state, before.as_ref()) }</> }
    }

    fn printed(&self, event: EventId) -> Html {
        let one = |(_, texts): (EventId, Vec<String>)| {
            section(self.say(word::PRINTED), "", html! { <samp class="printed">{ texts.join("\n") }</samp> })
        };
        script::printed_in(self.run.session(), &[event]).into_iter().map(one).collect()
    }

    /// The handlers of a node in JavaScript, and the lines that lead to its effects.
    fn program_lines(&self, event: EventId) -> Option<Html> {
        let state = self.app.state();
        let code = state.programs.code(self.run)?.get(&event).filter(|code| !code.handlers.is_empty())?;
        let source = main_source(self.run.session().scenario())?;
        let item = |title, line: Option<u32>| {
            let text = line
                .and_then(|line| source.lines().nth(line.checked_sub(1)? as usize))
                .map(|text| html! { <code>{ text.trim() }</code> });
            html! { <li><span class="block-name">{ self.language.pick(title) }</span>{ for text }</li> }
        };
        let handler = |it: &Handler| item(it.localise(), (it.kind != HandlerKind::TopLevel).then_some(it.line));
        let call = |(line, kind): (u32, Option<CallKind>)| match kind.map(|it| it.localise()) {
            Some(effect) => item(told!([effect], "line {line} {effect}", "第 {line} 行{effect}"), Some(line)),
            None => item(told!("line {line}", "第 {line} 行"), Some(line)),
        };
        let items = code
            .handlers
            .iter()
            .filter(|it| it.kind != HandlerKind::Called)
            .map(handler)
            .chain(code.lines().into_iter().map(call));
        Some(section(self.say(word::LINES_RAN), "", html! { <ul class="lines">{ for items }</ul> }))
    }

    fn lines(&self, event: EventId) -> Html {
        if self.run.capabilities().is_maelstrom_test {
            return self.program_lines(event).unwrap_or_default();
        }
        let lines = self.run.session().trace().lines_of(event);
        let lines: Vec<_> = lines.filter_map(|line| self.run.about().lines.get(usize::from(line))).collect();
        if lines.is_empty() {
            return Html::default();
        }
        let one = |line: &netsplit_protocols::Line| {
            html! { <li><span class="block-name">{ self.language.of(line.block) }</span>{ for inline(self.language.of(line.text)) }</li> }
        };
        section(self.say(word::LINES_RAN), "", html! { <ul class="lines">{ for lines.into_iter().map(one) }</ul> })
    }

    fn mail_of(&self, event: EventId, what: What) -> Html {
        let trace = self.run.session().trace();
        let came = match what {
            What::Deliver(id) => self.run.session().message(id),
            _ => None,
        };
        let sent: Vec<_> = trace.sent_by(event).collect();
        let one = |(_, row): (_, &MessageRow)| {
            let text = format!("{} → {}", row.tag.name, self.run.name(row.name.to));
            html! { <li>{ self.to_thing(Selection::Message(row.name), text) }{ " " }<span class="faint">{ self.fate(row) }</span></li> }
        };
        html! {
            <>
                if let Some(body) = came { { section(self.say(word::ARRIVED), "", tree(&body, None, None)) } }
                if !sent.is_empty() {
                    { section(self.say(word::SENT), "", html! { <ul class="plain">{ for sent.into_iter().map(one) }</ul> }) }
                }
            </>
        }
    }

    // --- messages and links ---

    fn fate(&self, row: &MessageRow) -> String {
        let now = self.run.cursor().time;
        let over = row.ends <= now;
        self.language.pick(match row.fate {
            Fate::Delivered(_) if over => word::fate_delivered(self.at(row.ends)),
            Fate::Lost | Fate::Doomed if over => word::fate_lost(self.at(row.ends)),
            Fate::NobodyThere if over => word::fate_nobody(self.at(row.ends)),
            Fate::Lost | Fate::Doomed => word::FATE_DOOMED.localise(),
            _ => word::fate_in_flight(describe::span(row.ends.since(now))),
        })
    }

    fn message(&self, name: MsgName) -> Html {
        let Some(id) = self.run.message(name) else { return Html::default() };
        let Some(row) = self.run.session().trace().message(id) else { return Html::default() };
        let arrived = match row.fate {
            Fate::Delivered(event) if row.ends <= self.run.cursor().time => Some(event),
            _ => None,
        };
        let link = Selection::Link(name.from, name.to);
        html! {
            <>
                { Contents::of(self.run, self.language).message(name) }
                <p class="said">{ self.fate(row) }</p>
                if Contents::of(self.run, self.language).is_damaged(name) { <p class="said" data-lie="">{ self.say(word::IS_DAMAGED) }</p> }
                if self.run.session().trace().is_lie(id) { <p class="said" data-lie="">{ self.say(word::IS_A_LIE) }</p> }
                <dl class="tree">
                    { fact(self.say(word::SENT_AT), html! { <>{ self.at(row.sent) }{ " " }{ for row.cause.some().map(|it| self.to_event(it)) }</> }) }
                    if let Some(event) = arrived { { fact(self.say(word::ARRIVED_AT), html! { <>{ self.at(row.ends) }{ " " }{ self.to_event(event) }</> }) } }
                    if self.run.capabilities().has_physical_time {
                        { fact(self.say(word::TRAVELS), html! { describe::span(row.ends.since(row.sent)) }) }
                    }
                    { fact(self.say(word::LINK_NAME), self.to_thing(link, format!("{} → {}", self.run.name(name.from), self.run.name(name.to)))) }
                    { fact(self.say(word::NUMBER), html! { (name.nth + 1).to_string() }) }
                </dl>
                if let Some(body) = self.run.session().message(id) { { section(self.say(word::BODY), "", tree(&body, None, None)) } }
            </>
        }
    }

    fn link(&self, from: NodeId, to: NodeId) -> Html {
        if !self.run.capabilities().has_full_state {
            return Html::default();
        }
        html! { <>{ self.one_way(from, to) }{ self.one_way(to, from) }</> }
    }

    fn one_way(&self, from: NodeId, to: NodeId) -> Html {
        let network = self.run.session().network();
        let link = network.link(from, to);
        let title = format!("{} → {}", self.run.name(from), self.run.name(to));
        let severed = network.severed(from, to);
        let carried = if severed { self.say(word::SEVERED) } else { self.say(word::CARRIES) };
        let mail = self.run.session().in_flight().iter().filter(|it| it.name.from == from && it.name.to == to).count();
        let behaviour = serde_json::to_value(link).unwrap_or_default();
        section(
            &title,
            carried,
            html! {
                <>
                    { tree(&behaviour, None, None) }
                    <dl class="tree">{ fact(self.say(word::IN_FLIGHT), html! { mail.to_string() }) }</dl>
                </>
            },
        )
    }
}

/// A role's word, or its name if the protocol has none for it.
pub(crate) fn role_word(run: &CurrentRun, role: &str, language: Language) -> String {
    run.role(role).map_or(role, |role| language.of(role.word)).to_owned()
}
