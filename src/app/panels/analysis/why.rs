//! The panel that explains a value: which event wrote it, and which events it needed.

use super::changes::{change, changed};
use crate::app::actions::analysis::story;
use crate::app::actions::playing::run;
use crate::app::handle::App;
use crate::app::icons::Icon;
use crate::app::panels::use_app;
use crate::app::panels::widgets::controls::{button, icon_button};
use crate::app::state::State;
use crate::app::state::analysis::why::{Subject, Why};
use crate::app::state::playing::describe;
use crate::app::state::playing::run::CurrentRun;
use crate::locale::{Language, word};
use netsplit_analysis::flaws::TEST_PASSES;
use netsplit_analysis::why::{Answer, ChainLink, Reason, StateField, Unanswered};
use netsplit_sim::{EventId, Evidence, NodeId, Violation};
use netsplit_text::grouped;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Longer lists are cut off.
const MOST: usize = 200;

/// What the inspector says of it, above what is selected.
pub(crate) fn why(app: &App) -> Html {
    let state = app.state();
    let Some(why) = state.why_state.why().filter(|why| why.failure().is_none()) else { return Html::default() };
    let key = format!("{:?} {:?}", why.subject, why.at);
    html! { <Answered {key} /> }
}

#[component]
fn Answered() -> Html {
    let (app, heading) = (use_app(), use_node_ref());
    {
        let heading = heading.clone();
        use_effect_with((), move |()| {
            if let Some(heading) = heading.cast::<HtmlElement>() {
                let _ = heading.focus();
            }
        });
    }
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    let Some(why) = state.why_state.why() else { return Html::default() };
    let Subject::Field(node, field) = &why.subject else { return Html::default() };
    let path = field.to_string();
    let name = path.split_once('.').map_or(&*path, |(_, name)| name); // without `volatile` or `durable`
    let title = language.pick(word::why_field(run.name(*node), name));
    let close = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| {
            app.change(|state| state.why_state.put_away());
        })
    };
    html! {
        <section class="part why" aria-label={title.clone()} data-why="field" aria-busy={why.works().to_string()}>
            <div class="why-head">
                <h2 ref={heading} tabindex="-1">{ title }</h2>
                { icon_button(Icon::Close, language.of(word::WHY_PUT_AWAY), close) }
            </div>
            { writes(&app, run, why, language) }
            { needed(&app, run, why, language) }
        </section>
    }
}

/// What shows a violation.
pub(crate) fn evidence(app: &App, run: &CurrentRun, violation: &Violation, language: Language) -> Html {
    let piece = |piece: &Evidence| {
        let (app, event) = (app.clone(), piece.event);
        let go = Callback::from(move |_: MouseEvent| run::go_to(&app, event));
        html! {
            <li>
                // A test's evidence names its own clients and nodes.
                if violation.invariant != TEST_PASSES { <strong>{ run.name(piece.node) }</strong>{ " " } }
                { language.told(&piece.text, &piece.zh) }{ " " }
                <button type="button" class="link" onclick={go}>
                    { language.pick(word::go_to_event(event)) }
                </button>
            </li>
        }
    };
    html! { <ul>{ for violation.evidence.iter().map(piece) }</ul> }
}

/// The writes of a field and what triggered them.
fn writes(app: &App, run: &CurrentRun, why: &Why, language: Language) -> Html {
    let Some(chain) = &why.chain else {
        let word = if why.works() { word::WHY_SEARCHING } else { word::WHY_NEVER_WRITTEN };
        return html! { <p class="said" role="status">{ language.of(word) }</p> };
    };
    let further = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| {
            app.change(|state| {
                let State { run, why_state, .. } = state;
                why_state.further(run);
            });
        })
    };
    let name = chain.field.as_ref().map(StateField::name).unwrap_or_default();
    let row = |link: &ChainLink| row(app, run, link.event, reason(run, link, &name, language), language);
    html! {
        <>
            <ol class="rows" data-why-list="writes">{ for chain.links.iter().rev().take(MOST).rev().map(row) }</ol>
            if chain.goes_on(run.session().trace()) {
                <p class="why-more">{ button(Some(Icon::StepBack), language.of(word::WHY_FURTHER), further) }</p>
            }
        </>
    }
}

fn reason(run: &CurrentRun, link: &ChainLink, field: &str, language: Language) -> String {
    match &link.reason {
        Reason::Wrote { was, is } => change(field, &was.to_string(), &is.to_string()),
        Reason::Sent(by) => {
            let trace = run.session().trace();
            let message = trace.event(*by).and_then(|row| match row.what {
                netsplit_sim::trace::What::Deliver(id) => trace.message(id),
                _ => None,
            });
            let name = message.map_or("", |message| message.tag.name);
            language.pick(word::why_sent(name, by))
        }
        Reason::Armed(by) => language.pick(word::why_armed(by)),
        Reason::Stored(by) => language.pick(word::why_stored(by)),
    }
}

/// What it needed: by these events alone it comes about, and none can be left out.
fn needed(app: &App, run: &CurrentRun, why: &Why, language: Language) -> Html {
    let said = match (&why.answer, why.works()) {
        (Some(Ok(answer)), _) => counted(answer, language),
        (Some(Err(Unanswered::NoSuchEvents | Unanswered::NotInTheRun)), _) => {
            language.of(word::WHY_NO_EVENTS).to_owned()
        }
        (None, true) if why.chain.is_some() => language.of(word::WHY_LOOKING).to_owned(),
        (None, _) => return Html::default(),
    };
    let found = matches!(why.answer, Some(Ok(_)));
    let events = why.events();
    let changes = |event: &EventId| {
        let passage = why.passages.iter().find(|passage| passage.event == *event);
        passage.map(|passage| changed(&passage.changes, language)).unwrap_or_default()
    };
    let row = |event: &EventId| row(app, run, *event, changes(event), language);
    html! {
        <>
            <h3 class="why-needed">{ language.of(word::WHY_NEEDED) }</h3>
            <p class="said" role="status" data-why-count="">{ said }</p>
            if found {
                { stepper(app, run, &events, language) }
                <ol class="rows" data-why-list="needed">{ for events.iter().take(MOST).map(row) }</ol>
            }
        </>
    }
}

fn counted(answer: &Answer, language: Language) -> String {
    let (count, of) = (grouped(answer.events.len() as u64), grouped(answer.of.into()));
    language.pick(match (answer.events.len(), answer.minimal) {
        (0, _) => word::why_nothing(of, count),
        (_, true) => word::why_count(count, of),
        (_, false) => word::why_count_more(count, of),
    })
}

/// From one of the events to the next, and how far one has come.
fn stepper(app: &App, run: &CurrentRun, events: &[EventId], language: Language) -> Html {
    let here = run.cursor().latest();
    let passed = events.iter().filter(|event| Some(**event) <= here).count();
    let to = |event: Option<EventId>| {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| event.into_iter().for_each(|event| run::go_to(&app, event)))
    };
    let on_one = here.is_some_and(|here| events.binary_search(&here).is_ok());
    let before = passed.checked_sub(if on_one { 2 } else { 1 }).and_then(|at| events.get(at)).copied();
    let after = events.get(passed).copied();
    html! {
        <div class="why-steps" role="group" aria-label={language.of(word::WHY_STEPS)}>
            { icon_button(Icon::StepBack, language.of(word::WHY_BEFORE), to(before)) }
            <span>{ language.pick(word::why_place(passed, events.len())) }</span>
            { icon_button(Icon::StepOn, language.of(word::WHY_AFTER), to(after)) }
        </div>
    }
}

fn row(app: &App, run: &CurrentRun, event: EventId, remark: String, language: Language) -> Html {
    let app = app.clone();
    let onclick = Callback::from(move |_: MouseEvent| run::go_to(&app, event));
    let here = (run.cursor().latest() == Some(event)).then_some("true");
    html! {
        <li key={event.0}>
            <button type="button" class="row" {onclick} aria-current={here} data-event={event.0.to_string()}>
                <span class="row-at">{ event.to_string() }</span>
                <span class="row-text">
                    { describe::sentence(run, event, language) }
                    if !remark.is_empty() { <span class="row-remark">{ remark }</span> }
                </span>
            </button>
        </li>
    }
}

/// The button that shows why an invariant or a consistency model is violated.
pub(super) fn show_why(app: &App, name: &'static str, language: Language) -> Html {
    button(None, language.of(word::WHY_SHOW), open_why(app, name))
}

/// Opens the story of a failure.
pub(crate) fn open_why(app: &App, name: &'static str) -> Callback<MouseEvent> {
    let app = app.clone();
    Callback::from(move |_: MouseEvent| story::open(&app, name))
}

/// How the fields of a tree are asked about.
#[derive(Clone, PartialEq)]
pub(crate) struct WhyButton {
    /// What the tree shows.
    pub field: StateField,
    /// Whose it is.
    pub node: NodeId,
    /// Who answers.
    pub ask: Callback<StateField>,
    /// The page's language.
    pub language: Language,
}

impl WhyButton {
    /// About a node's durable or volatile state.
    pub fn of(app: &App, node: NodeId, durable: bool) -> WhyButton {
        let (language, app) = (app.language(), app.clone());
        let ask = Callback::from(move |field: StateField| {
            app.change(|state| {
                let State { run, why_state, .. } = state;
                run.set_playing(false);
                why_state.ask(run, node, field);
            });
        });
        WhyButton { field: StateField { durable, path: Vec::new() }, node, ask, language }
    }
    /// The button that asks.
    pub fn button(&self) -> Html {
        let (ask, field) = (self.ask.clone(), self.field.clone());
        let label = self.language.pick(word::why_ask(&field));
        let onclick = Callback::from(move |_: MouseEvent| ask.emit(field.clone()));
        html! {
            <button type="button" class="link ask" {onclick} aria-label={label} data-ask={self.field.to_string()}>
                { self.language.of(word::WHY_BUTTON) }
            </button>
        }
    }
}
