//! Turns pointer gestures into actions: select, open the context menu, scrub, group nodes and link them.

use super::{by_hand, edit, interventions, run};
use crate::app::actions::analysis::compare;
use crate::app::actions::lessons::{lesson, practice};
use crate::app::handle::{App, with_tools};
use crate::app::stage::{Board, Gesture};
use crate::app::state::lessons::lesson_action;
use crate::app::state::shell::ui::{Inspector, Menu};
use netsplit_draw::Thing;
use netsplit_protocols::picture::PictureKind;
use netsplit_run::Selection;
use netsplit_run::edit::Change;
use netsplit_run::link::Middle;
use netsplit_sim::NodeId;
use netsplit_teaching::practice::Spot;
use wasm_bindgen::JsCast;
use web_sys::{Element, MouseEvent, PointerEvent, WheelEvent};

/// How far scrubbing plays ahead of what is recorded, in events.
const AHEAD: u32 = 50_000;

/// Where it is on a drawing, in the drawing's own pixels.
fn place(app: &App, board: Board, event: &MouseEvent) -> (f64, f64) {
    app.stage().borrow().under(board, (f64::from(event.offset_x()), f64::from(event.offset_y())))
}

/// It goes down on a drawing.
pub(crate) fn press(app: &App, board: Board, event: &PointerEvent) {
    if event.button() != 0 {
        return;
    }
    let milestone = app.stage().borrow().milestone_at(place(app, board, event));
    if let (Board::Timeline, Some(at)) = (board, milestone) {
        return run::go_to_milestone(app, at);
    }
    if let Some(canvas) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) {
        let _ = canvas.set_pointer_capture(event.pointer_id());
    }
    let gathering = app.state().run.gathering;
    let at = place(app, board, event);
    let gesture = app.stage().borrow_mut().press(board, event.pointer_id(), at, gathering);
    handle_gesture(app, board, gesture, event);
}

/// It moves.
pub(crate) fn point(app: &App, board: Board, event: &PointerEvent) {
    let (pointer, at, shift) = (event.pointer_id(), place(app, board, event), event.shift_key());
    let gesture = app.stage().borrow_mut().point(board, pointer, at, shift, &app.state().run);
    handle_gesture(app, board, gesture, event);
}

/// It goes up.
pub(crate) fn release(app: &App, board: Board, event: &PointerEvent) {
    let nodes = app.state().run.session().names().len();
    let gesture = app.stage().borrow_mut().release(event.pointer_id(), nodes);
    handle_gesture(app, board, gesture, event);
}

/// It leaves.
pub(crate) fn leave(app: &App) {
    app.stage().borrow_mut().leave();
}

/// The browser has taken it away.
pub(crate) fn lose(app: &App, event: &PointerEvent) {
    app.stage().borrow_mut().lose(event.pointer_id());
}

/// The wheel turns over a drawing. Over the cluster it only counts with Ctrl, as which browsers report a pinch on a touchpad.
pub(crate) fn wheel(app: &App, board: Board, event: &WheelEvent) {
    if board == Board::Cluster && !event.ctrl_key() {
        return;
    }
    event.prevent_default();
    app.stage().borrow_mut().turn_wheel(board, event);
}

/// The other button, or a long press: what can be done with the thing.
pub(crate) fn ask(app: &App, board: Board, event: &MouseEvent) {
    event.prevent_default();
    let hit = app.stage().borrow().hit(board, place(app, board, event));
    // What can be done is done to the current run.
    if let Some(thing) = hit.filter(|_| board != Board::Compared && !app.state().is_posed()) {
        keep_picture_still(app, board, || open_menu(app, thing, event));
    }
}

/// Carries out a click. What it selects in the picture or on the time line leaves a folded inspector folded.
pub(super) fn keep_picture_still(app: &App, board: Board, click: impl FnOnce()) {
    let is_picture = matches!(board, Board::Cluster | Board::Timeline) || app.state().picture() == PictureKind::Diagram;
    let stays_folded = is_picture && app.state().inspector() == Inspector::Waiting;
    click();
    if stays_folded {
        app.change(|state| state.ui.clicked = state.run.selection);
    }
}

fn handle_gesture(app: &App, board: Board, gesture: Gesture, event: &MouseEvent) {
    match gesture {
        Gesture::None => {}
        Gesture::Scrub(x) => {
            let Some(time) = app.stage().borrow().time_at(board, x) else { return };
            app.change(|state| {
                state.run.set_playing(false);
                state.run.reach(time, AHEAD);
            });
        }
        Gesture::Cut(node, time) => app.change(|state| state.run.cut.iter_mut().for_each(|cut| cut.drag(node, time))),
        Gesture::Link(from, to) => edit::change(app, &Change::Link(from, to)),
        Gesture::Gather(_) if app.state().is_posed() => {}
        Gesture::Gather(nodes) => app.change(|state| {
            state.run.gathered.extend(nodes);
            state.run.gathered.sort_unstable();
            state.run.gathered.dedup();
        }),
        Gesture::Drop => app.change(|_| ()), // Where nodes were dragged to is part of the link.
        Gesture::Click(thing) => keep_picture_still(app, board, || click(app, board, thing, event)),
    }
}

fn click(app: &App, board: Board, thing: Option<Thing>, event: &MouseEvent) {
    if app.state().is_posed() {
        if let Some(Thing::Node(node)) = thing {
            with_tools!(|app, node: NodeId| practice::pick_at(app, Spot::Node(node)));
        }
        return;
    }
    let shift = event.shift_key();
    let picks = |node| app.state().picking().is_some_and(|picking| picking.among().contains(&node));
    // As the large picture, the diagram stands for the cluster.
    let is_picture =
        board == Board::SpaceTime && app.state().middle() == Middle::SpaceTime && !app.state().is_comparing();
    let board =
        if is_picture && matches!(thing, Some(Thing::Node(_) | Thing::Message(..))) { Board::Cluster } else { board };
    if is_picture && board == Board::SpaceTime && app.state().ui.menu.is_some() {
        app.change(|state| {
            state.ui.menu = None;
            state.run.hold(false);
        });
    }
    if let (Board::Cluster, Some(Thing::Message(_, name))) = (board, thing) {
        let delivery = by_hand::deliveries(&app.state().run, |waiting| waiting == name).pop();
        if let Some(delivery) = delivery {
            return interventions::intervene(app, delivery);
        }
    }
    match (board, thing) {
        (Board::Cluster, Some(Thing::Node(node))) if picks(node) => {
            with_tools!(|app, node: NodeId| lesson::pick(app, node))
        }
        (Board::Cluster, Some(Thing::Node(node))) if shift || app.state().run.gathering => {
            app.change(|state| state.run.gather(node));
        }
        (Board::SpaceTime, Some(Thing::Event(event))) if shift => run::compare_events(app, event),
        (Board::SpaceTime, Some(Thing::Event(event))) if app.state().picks_events() => run::pick_event(app, event),
        (Board::SpaceTime, Some(Thing::Moment(_)))
            if app.state().picks_events() && app.state().run.selection.is_some() =>
        {
            run::unpick_events(app)
        }
        (Board::Cluster, Some(thing)) => open_menu(app, thing, event),
        (_, Some(Thing::Moment(time))) => {
            app.change(|state| {
                state.run.set_playing(false);
                state.run.go_to_time(time);
            });
        }
        (Board::Cluster, None) => {
            app.change_ui(|ui| ui.menu = None);
            app.change(|state| state.run.hold(false));
            run::select(app, None);
        }
        (Board::Compared, Some(Thing::Event(event))) => compare::choose(app, event),
        (Board::Compared, thing) => {
            thing.and_then(selectable).into_iter().for_each(|it| compare::select_in_both(app, it));
        }
        (_, thing) => {
            if let Some(thing) = thing.and_then(selectable) {
                run::select(app, Some(thing));
            }
        }
    }
}

/// Opens a node's menu at a button that stands for the node.
pub(crate) fn open_node_menu(app: &App, node: NodeId, event: &MouseEvent) {
    keep_picture_still(app, Board::Cluster, || open_menu(app, Thing::Node(node), event));
}

fn open_menu(app: &App, thing: Thing, event: &MouseEvent) {
    let Some(thing) = selectable(thing) else { return };
    // A node's menu stands beside it, where it hides nothing of it.
    let beside = match thing {
        Selection::Node(node) => app.stage().borrow().place_of(node),
        _ => None,
    };
    let x = f64::from(event.client_x());
    let (left, right, y) = beside.unwrap_or((x, x, f64::from(event.client_y())));
    // A selection would open the inspector, with all its actions.
    if lesson_action::awaited(&app.state(), thing).is_none() {
        run::select(app, Some(thing));
    }
    if !matches!(thing, Selection::Event(_)) {
        app.change(|state| {
            // A message would be gone before one has chosen what to do with it.
            state.run.hold(matches!(thing, Selection::Message(_)));
            state.ui.menu = Some(Menu { thing, left, right, y });
        });
    }
}

/// What can be selected of what lies under the pointer.
fn selectable(thing: Thing) -> Option<Selection> {
    match thing {
        Thing::Node(node) => Some(Selection::Node(node)),
        Thing::Message(_, name) => Some(Selection::Message(name)),
        Thing::Link(from, to) => Some(Selection::Link(from, to)),
        Thing::Event(event) => Some(Selection::Event(event)),
        Thing::Moment(_) | Thing::Handle(_) | Thing::Window => None,
    }
}
