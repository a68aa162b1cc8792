//! The centre of the page: the narration, the cluster, and the space-time diagram.

use crate::app::actions::analysis::story;
use crate::app::actions::playing::pointer;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::analysis::assumptions;
use crate::app::panels::analysis::why::{evidence, open_why};
use crate::app::panels::lessons::note_form;
use crate::app::panels::lessons::practice::tags;
use crate::app::panels::playing::drawing::DrawingPanel;
use crate::app::panels::playing::inboxes::{Inboxes, common_moves};
use crate::app::panels::playing::network::network;
use crate::app::panels::playing::reasons::Reasons;
use crate::app::panels::playing::replicas::replicas;
use crate::app::panels::playing::transport::pointer;
use crate::app::panels::playing::{diagram, picture_switch, to_try};
use crate::app::panels::widgets::controls::{button, icon_button, on_command};
use crate::app::panels::widgets::divider::{Divider, Split};
use crate::app::panels::widgets::parts::{self, tool_html};
use crate::app::panels::{trouble, use_app};
use crate::app::stage::Board;
use crate::app::state::analysis::comparison::name_of_number;
use crate::app::state::playing::describe;
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::shell::command::Command;
use crate::app::state::shell::ui::Place;
use crate::locale::{Language, word};
use netsplit_analysis::flaws::TEST_PASSES;
use netsplit_draw::Axis;
use netsplit_parts::later;
use netsplit_protocols::picture::PictureKind;
use netsplit_run::Selection;
use netsplit_run::link::{Diagram, Middle};
use netsplit_sim::NodeId;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{AddEventListenerOptions, HtmlElement, WheelEvent};
use yew::prelude::*;

/// In a lower frame, the picture of logs leaves its headline out. In pixels.
const LOWEST_WITH_HEADLINE: f64 = 330.0;
/// So many nodes can be moved by buttons; all by dragging.
const MOST_CUT: usize = 12;

pub(crate) fn middle(app: &App) -> Html {
    let state = app.state();
    if state.is_posed() {
        return tool_html!(|app| of_problem(app)).unwrap_or_default();
    }
    let (run, language) = (&state.run, state.ui.language);
    let bare = state.ui.is_bare();
    let (filled, is_diagram) = (state.middle(), state.picture() == PictureKind::Diagram);
    let is_led = state.lesson.is_some() || state.story().is_some() || state.is_drawing();
    let has_tries = !is_led && !bare && !state.tries_in_guide();
    html! {
        <main class="middle">
            // There is always a heading, if only for those who listen.
            if bare { <h1 class="hidden">{ state.title() }</h1> }
            { trouble(app, Place::Link) }
            { trouble(app, Place::Drawing) }
            { trouble(app, Place::Moments) }
            { for tool_html!(|app| crate::app::panels::editor::program::notice(app)) }
            if filled != Middle::SpaceTime || is_diagram {
                <section class="board cluster" aria-label={language.of(word::CLUSTER)}>
                    if state.is_drawing() {
                        { later!(|| -> Html { html! { <DrawingPanel /> } }).unwrap_or_else(|| parts::status(app)) }
                    } else {
                        { narration(app) }
                        <div class="figure-row">
                            if state.has_inboxes() { <Inboxes /> }
                            if is_diagram { { below(app, run, language) } } else { <Drawing board={Board::Cluster} /> }
                            if !is_diagram || state.has_inboxes() { <Reasons /> }
                        </div>
                        { picture_switch::twin(app) }
                    }
                    if picture_switch::is_shown(&state) { { picture_switch::switch(app) } }
                    if run.editing {
                        { for tool_html!(|app| network(app)) }
                    } else {
                        { note_form::stray_line(app) }
                        { gathered(app, run, language) }
                        if state.has_inboxes() {
                            { common_moves(app) }
                        } else if !run.is_reading() {
                            if has_tries {
                                { to_try::below_figure(app) }
                            }
                            { crate::app::panels::playing::own_run::line(app) }
                        }
                        if state.story().is_none() { { for tool_html!(|app| crate::app::panels::searches::shorter_run::offer(app)) } }
                    }
                </section>
            }
            if filled == Middle::Both && !bare && !state.is_workbench() { <Divider of={Split::Cluster} /> }
            if filled != Middle::Cluster && !is_diagram { { below(app, run, language) } }
            { for tool_html!(|app| crate::app::panels::analysis::story::story(app)) }
        </main>
    }
}

/// The figure of a problem, without the words and tools that could give its answer away.
fn of_problem(app: &App) -> Html {
    let state = app.state();
    html! {
        <main class="middle">
            if state.ui.is_bare() { <h1 class="hidden">{ state.guide_title() }</h1> }
            { trouble(app, Place::Link) }
            <section class="board cluster" aria-label={app.say(word::CLUSTER)}>
                if state.is_drawing() {
                    <DrawingPanel />
                } else {
                    <div class="figure-row">
                        if state.picture() == PictureKind::Diagram {
                            <div class="board space-time"><Drawing board={Board::SpaceTime} /></div>
                        } else {
                            <Drawing board={Board::Cluster} />
                        }
                        { tags::at_nodes(app) }
                    </div>
                }
            </section>
        </main>
    }
}

/// The line above the picture: what has just happened, unless the guide, a headline, a story or a reason says more.
fn narration(app: &App) -> Html {
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    let has_caption = state.lesson.as_ref().is_some_and(|lesson| lesson.caption().is_some());
    if has_caption || (state.is_reading() && state.lesson.is_none()) {
        return Html::default();
    }
    let height = browser::window().inner_height().ok().and_then(|it| it.as_f64());
    let lacks_room = run.is_logs(state.picture()) && height.is_some_and(|it| it < LOWEST_WITH_HEADLINE);
    if state.story().is_some() || state.has_inboxes() || (run.has_headline(state.picture()) && !lacks_room) {
        // The empty line keeps the room for the switch.
        return html! { if picture_switch::is_shown(&state) { <p class="narration" /> } };
    }
    let told = describe::narration(run, state.is_figure_only(), language);
    html! { <p class="narration" data-narration="">{ told.unwrap_or_else(|| language.of(word::NOTHING_YET).to_owned()) }</p> }
}

/// The diagram or the table: below the cluster, or in its place.
fn below(app: &App, run: &CurrentRun, language: Language) -> Html {
    let offered = diagram::offered(run);
    let shown = Some(app.state().ui.diagram).filter(|it| offered.contains(it)).unwrap_or(Diagram::SpaceTime);
    let board = if shown == Diagram::Operations { Board::Operations } else { Board::SpaceTime };
    html! {
        <section class="board space-time" id="panel-space-time" aria-label={language.of(word::SPACE_TIME)}
            data-axis={if run.showing.axis == Axis::Logical { "logical" } else { "physical" }}
            data-time={if run.showing.vertical { "down" } else { "onward" }}>
            { diagram::bar(app, &offered, shown) }
            if shown == Diagram::SpaceTime {
                { diagram::sieve(app) }
                { diagram::clocks(app) }
                { cut(app, run, language) }
            }
            if shown == Diagram::Replicas {
                { replicas(run, language) }
            } else {
                { chosen(run, language) }
                <Drawing key={board.id()} {board} />
            }
        </section>
    }
}

/// What is selected, in a sentence: on a small screen, the panel that says more is behind a tab.
fn chosen(run: &CurrentRun, language: Language) -> Html {
    let said = match run.selection {
        Some(Selection::Event(event)) => describe::sentence(run, event, language),
        Some(Selection::Message(name)) => describe::message(run, name),
        Some(Selection::Node(_) | Selection::Link(..)) | None => return Html::default(),
    };
    html! { <p class="small-only chosen" role="status" data-chosen="">{ said }</p> }
}

/// Whether the cut is consistent: if not, the message that goes back over it; if so, how many messages it finds in the
/// channels. With the arrow keys it can be moved without a pointer.
fn cut(app: &App, run: &CurrentRun, language: Language) -> Html {
    let Some(line) = &run.cut else { return Html::default() };
    let (trace, nodes) = (run.session().trace(), run.session().names());
    let cut = line.cut(trace);
    let backwards = cut.backwards(trace);
    let (class, said) = match backwards.first().and_then(|id| trace.message(*id)) {
        None => {
            let count = cut.channels(trace).len().to_string();
            ("ok", language.pick(word::cut_consistent(&count)))
        }
        Some(row) => {
            let (from, to) = (run.name(row.name.from), run.name(row.name.to));
            ("bad", language.pick(word::cut_inconsistent(row.tag.name, from, to)))
        }
    };
    let step = |node: usize, on: bool| {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| {
            app.change(|state| {
                let run = &mut state.run;
                let Some(mut line) = run.cut.take() else { return };
                line.step(NodeId(node as u16), on, run.session().trace());
                run.cut = Some(line);
            });
        })
    };
    let row = |(node, name): (usize, &String)| {
        html! {
            <span class="cut-node">
                { icon_button(Icon::StepBack, &language.pick(word::cut_back(name)), step(node, false)) }
                { name }
                { icon_button(Icon::StepOn, &language.pick(word::cut_on(name)), step(node, true)) }
            </span>
        }
    };
    html! {
        <div class={classes!("cut", class)} role="group" aria-label={language.of(word::CUT_THROUGH)} data-cut={class}>
            <p role="status">{ said }</p>
            <div class="cut-nodes">{ for nodes.iter().take(MOST_CUT).enumerate().map(row) }</div>
        </div>
    }
}

/// What was gathered, and what can be done with it.
fn gathered(app: &App, run: &CurrentRun, language: Language) -> Html {
    if !run.gathering && run.gathered.is_empty() {
        return Html::default();
    }
    let names = run.gathered.iter().map(|node| run.name(*node)).collect::<Vec<_>>().join(", ");
    let told = if names.is_empty() { language.of(word::GATHER_HOW).to_owned() } else { names };
    let stop = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| {
            app.change(|state| {
                state.run.gathering = false;
                state.run.gathered.clear();
            });
        })
    };
    html! {
        <div class="gathered" role="group" aria-label={language.of(word::GATHER_NODES)} data-gathered="">
            <span>{ told }</span>
            if !run.gathered.is_empty() {
                { button(Some(Icon::Cut), language.of(word::CUT_OFF_GATHERED), on_command(app, Command::CutOff)) }
            }
            { icon_button(Icon::Close, language.of(word::CLOSE), stop) }
        </div>
    }
}

/// A violated invariant: which, where, and what shows it.
pub(crate) fn alarm(app: &App, run: &CurrentRun, language: Language) -> Html {
    let Some(violation) = run.alarm() else { return Html::default() };
    let invariant = violation.invariant;
    let hides_answers = app.state().hides_answers();
    let statement = run.about().invariants.iter().find(|it| it.name == invariant).map(|it| language.of(it.statement));
    let nodes = violation.nodes().into_iter().map(|node| run.name(node)).collect::<Vec<_>>().join(", ");
    let (title, statement) = match invariant {
        TEST_PASSES => (language.of(word::TEST_FAILED).to_owned(), None),
        _ => (language.pick(word::violated(invariant, violation.event, nodes)), statement),
    };
    let close = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| app.change(|state| state.run.dismiss(invariant)))
    };
    html! {
        <section class="alarm" role="alert" data-alarm={invariant}>
            { icon(Icon::Alert) }
            <div class="alarm-text">
                <div class="alarm-head">
                    <p class="alarm-title">{ title }</p>{ " " }
                    if let Some(statement) = statement { <p class="alarm-statement">{ statement }</p> }
                </div>
                { for assumptions::excuse(app) }
                { for assumptions::first(app) }
                if !hides_answers { { evidence(app, run, violation, language) } }
                if run.capabilities().can_replay && !hides_answers {
                    <button type="button" class="button alarm-why" id={story::SHOW_WHY} onclick={open_why(app, invariant)}>
                        { language.of(word::WHY_SHOW) }
                    </button>
                }
            </div>
            <div class="alarm-actions">
                if run.capabilities().can_replay {
                    { button(Some(Icon::Link), language.of(word::COPY_LINK), on_command(app, Command::CopyLink)) }
                }
                { icon_button(Icon::Close, language.of(word::CLOSE), close) }
            </div>
        </section>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct DrawingProps {
    pub board: Board,
}

/// A canvas, led by the pointer. Lists beside it say the same in words.
#[component]
pub(crate) fn Drawing(props: &DrawingProps) -> Html {
    let app = use_app();
    let canvas = use_node_ref();
    let board = props.board;
    {
        let (app, canvas) = (app.clone(), canvas.clone());
        use_effect_with((), move |()| turn_wheel(&app, board, &canvas));
    }
    let on = |act: fn(&App, Board, &PointerEvent)| {
        let app = app.clone();
        Callback::from(move |event: PointerEvent| act(&app, board, &event))
    };
    let oncontextmenu = {
        let app = app.clone();
        Callback::from(move |event: MouseEvent| pointer::ask(&app, board, &event))
    };
    let label = match board {
        Board::Cluster => app.say(word::CLUSTER_PICTURE).to_owned(),
        Board::Operations => app.say(word::OPERATIONS_PICTURE).to_owned(),
        Board::Compared => {
            let state = app.state();
            let name = state.compared.as_ref().map(|it| name_of_number(&state.run, it.number(), state.ui.language));
            state.ui.language.pick(word::beside_picture(name.unwrap_or_default()))
        }
        _ => app.say(word::SPACE_TIME_PICTURE).to_owned(),
    };
    html! {
        <canvas ref={canvas} id={board.id()} role="img" aria-label={label}
            onpointerdown={on(pointer::press)}
            onpointermove={on(pointer::point)}
            onpointerup={on(pointer::release)}
            onpointercancel={pointer(&app, pointer::lose)}
            onpointerleave={pointer(&app, |app, _| pointer::leave(app))} {oncontextmenu} />
    }
}

/// Listens to the wheel as a listener that may keep the page from zooming, which Yew's may not.
fn turn_wheel(app: &App, board: Board, canvas: &NodeRef) -> Box<dyn FnOnce()> {
    let Some(canvas) = canvas.cast::<HtmlElement>() else { return Box::new(|| ()) };
    let app = app.clone();
    let turned = Closure::<dyn Fn(WheelEvent)>::new(move |event: WheelEvent| pointer::wheel(&app, board, &event));
    let options = AddEventListenerOptions::new();
    options.set_passive(false);
    let function = turned.as_ref().unchecked_ref::<js_sys::Function>().clone();
    let _ = canvas.add_event_listener_with_callback_and_add_event_listener_options("wheel", &function, &options);
    Box::new(move || {
        let _ = canvas.remove_event_listener_with_callback("wheel", &function);
        drop(turned);
    })
}
