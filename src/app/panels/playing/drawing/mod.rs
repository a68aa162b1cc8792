//! The diagram that one draws in. It is SVG, so that it holds an exercise's fields and can be saved at any size.

mod comparison;
mod cut;
mod exercise;
mod export;
mod figure;
mod input;
mod layout;
mod printed;
mod shapes;
mod toolbar;
mod wording;

use crate::app::actions::playing::drawing::apply;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::panels::use_app;
use crate::app::panels::widgets::items::Items;
use crate::locale::{Language, Localise};
pub(crate) use export::{save_png, save_svg};
use layout::Layout;
use netsplit_analysis::drawing::{Anchor, Drawing, DrawingEdit, DrawingError, DrawnCut, DrawnEvent};
use netsplit_draw::CutLine;
use netsplit_draw::geometry::{Point, point};
use netsplit_protocols::DiagramKind;
use netsplit_run::Selection;
use netsplit_run::drawing::Position;
use netsplit_sim::{EventId, NodeId};
use netsplit_text::Bilingual;
pub(crate) use printed::PrintedDrawing;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The ids of the element that scrolls and takes the keys, of the figure in it, and of the field for a name.
const AREA: &str = "drawing";
const FIGURE: &str = "drawing-figure";
const NAME: &str = "drawing-name";
/// A figure that would have to shrink below this share of its size scrolls instead.
const SMALLEST: f64 = 0.6;
/// The same for a solution, whose numbers and words are small.
const SMALLEST_SOLUTION: f64 = 0.8;

/// What is not part of the run.
#[derive(Default)]
struct Interaction {
    /// Where keys act. An event there is selected.
    cursor: Option<Position>,
    /// Whether the keys have moved the cursor since it was last scrolled into view.
    has_cursor_moved: bool,
    /// Whether the figure takes the focus once it is rendered.
    wants_focus: bool,
    /// Where the line that is being drawn begins.
    start: Option<Anchor>,
    /// Where a click would act, or that line would end.
    target: Option<Anchor>,
    /// Whether the next line takes two clicks instead of a drag.
    takes_two_clicks: bool,
    /// The points of the stroke that is drawing a cut.
    cut_stroke: Vec<Point>,
    error: Option<DrawingError>,
}

/// What the parts of the panel share.
#[derive(Clone)]
struct Editor {
    app: App,
    language: Language,
    drawing: Rc<Drawing>,
    /// The size of the figure's area on the page, in pixels.
    room: Point,
    layout: Layout,
    /// The run's cut, if it is on.
    cut_line: Option<CutLine>,
    /// The events that are picked for a comparison: at most two, in the order of picking.
    picked: Vec<EventId>,
    /// On a worksheet, the events that have an empty box. The open problem then has no bearing on the figure.
    printed_blanks: Option<Vec<Position>>,
    interaction: Rc<RefCell<Interaction>>,
    render: UseForceUpdateHandle,
}

/// What the line above the figure says.
struct Statement {
    text: Bilingual,
    reason: Option<Bilingual>,
    is_bad: bool,
}

impl Statement {
    fn plain(text: Bilingual) -> Statement {
        Statement { text, reason: None, is_bad: false }
    }
}

impl Editor {
    fn new(
        app: App,
        drawing: Rc<Drawing>,
        room: Point,
        interaction: Rc<RefCell<Interaction>>,
        render: UseForceUpdateHandle,
    ) -> Editor {
        let layout = Layout::new(&drawing, room.x, room.y);
        let layout = if app.state().is_posed() { layout.without_spare(&drawing, room.x, room.y) } else { layout };
        let cut_line = app.state().run.cut.clone();
        // A comparison would give an exercise's answers away.
        let picked = if drawing.is_exercise || cut_line.is_some() { Vec::new() } else { picked(&app, &drawing) };
        let language = app.language();
        Editor { app, language, drawing, room, layout, cut_line, picked, printed_blanks: None, interaction, render }
    }

    /// Keys can come faster than the page renders, so each acts on the run as it is now. A pointer acts on what is shown.
    fn key(&self, event: &KeyboardEvent) {
        let Some(drawing) = Drawing::of(self.app.state().run.session().scenario()) else { return };
        let now =
            Editor::new(self.app.clone(), drawing.into(), self.room, self.interaction.clone(), self.render.clone());
        if now.cut_line.is_some() {
            cut::key(&now, event);
        } else if !now.is_fixed() {
            input::key(&now, event);
        }
    }

    /// Whether the drawing is given, so that nobody draws in it.
    fn is_fixed(&self) -> bool {
        self.drawing.is_exercise || self.app.state().is_posed()
    }

    fn on<E: 'static>(&self, handle: impl Fn(&Editor, &E) + 'static) -> Callback<E> {
        let editor = self.clone();
        Callback::from(move |event| handle(&editor, &event))
    }

    fn change(&self, change: impl FnOnce(&mut Interaction)) {
        change(&mut self.interaction.borrow_mut());
        self.render.force_update();
    }

    fn apply(&self, edit: &DrawingEdit) {
        let result = apply(&self.app, edit);
        self.change(|it| {
            if let Ok(Some(placed)) = result {
                it.cursor = Some(placed);
            }
            it.error = result.err();
        });
    }

    fn cursor(&self) -> Position {
        self.layout.clamp(self.interaction.borrow().cursor.unwrap_or(Position { step: 1, node: NodeId(0) }))
    }

    fn selected(&self) -> Option<&DrawnEvent> {
        if self.is_fixed() || self.cut_line.is_some() {
            return None;
        }
        self.drawing.event(self.interaction.borrow().cursor?)
    }

    /// The snapshot that is shown. It gives way to the person's own cut.
    fn snapshot(&self) -> Option<&DrawnCut> {
        if self.cut_line.is_some() {
            return None;
        }
        self.drawing.cut(self.selected().map(|event| event.at))
    }
}

#[component]
pub(crate) fn DrawingPanel() -> Html {
    let app = use_app();
    let interaction = use_mut_ref(Interaction::default);
    let panel = input::use_touch_drawing(interaction.clone());
    let render = use_force_update();
    let scenario = app.state().run.session().scenario().clone();
    let drawing = use_memo(scenario, |scenario| {
        interaction.borrow_mut().error = None;
        Drawing::of(scenario).map(Rc::new)
    });
    let size = use_state_eq(|| (0, 0));
    {
        let (size, interaction) = (size.clone(), interaction.clone());
        use_effect(move || {
            let Some(area) = browser::element(AREA) else { return };
            if std::mem::take(&mut interaction.borrow_mut().has_cursor_moved) {
                input::reveal_cursor(&area);
            }
            let wants_focus = std::mem::take(&mut interaction.borrow_mut().wants_focus);
            if wants_focus {
                browser::focus(AREA);
            }
            // With the scroll bars, or they could come and go for ever.
            size.set((area.offset_width(), area.offset_height()));
        });
    }
    // Once for each figure and size, so that the reader can scroll elsewhere.
    let shown = app.state().posed().map(|(open, origin)| (origin.clone(), open.shows_why, *size));
    use_effect_with(shown, |shown| {
        if let Some(area) = browser::element(AREA).filter(|_| shown.is_some()) {
            exercise::reveal_explained(&area);
        }
    });
    let Some(drawing) = (*drawing).clone() else { return Html::default() };
    let is_posed = app.state().is_posed();
    let editor = Editor::new(app, drawing, point(size.0.into(), size.1.into()), interaction, render);
    html! {
        <div class="drawing" ref={panel} data-exercise={editor.drawing.is_exercise.then_some("")}>
            if !is_posed { { headline(&editor) } }
            { area(&editor) }
            { summary(&editor) }
            if !is_posed { { toolbar::toolbar(&editor) } }
            if editor.cut_line.is_some() { { cut::for_screen_readers(&editor) } } else { { wording::for_screen_readers(&editor) } }
        </div>
    }
}

fn picked(app: &App, drawing: &Drawing) -> Vec<EventId> {
    if let Some((practice, _)) = app.state().posed() {
        return practice.compared.iter().flatten().filter_map(|at| Some(drawing.event(*at)?.id)).collect();
    }
    let run = &app.state().run;
    let Some(Selection::Event(selected)) = run.selection else { return Vec::new() };
    run.pinned.into_iter().filter(|pinned| *pinned != selected).chain([selected]).collect()
}

/// The verdict on a cut or a comparison, why a stroke was refused, or what to do next.
fn headline(editor: &Editor) -> Html {
    let error = editor.interaction.borrow().error.as_ref().map(Localise::localise);
    let is_refused = error.is_some() && editor.cut_line.is_none();
    let takes_two_clicks = editor.interaction.borrow().takes_two_clicks;
    let Statement { text, reason, is_bad } = match (cut::statement(editor), error) {
        (Some(verdict), _) => verdict,
        (None, Some(error)) => Statement::plain(error),
        (None, None) if editor.drawing.is_exercise => Statement::plain(Bilingual::default()),
        (None, None) if takes_two_clicks => Statement::plain(wording::instruction(editor)),
        (None, None) => comparison::statement(editor)
            .or_else(|| wording::loss(editor))
            .unwrap_or_else(|| Statement::plain(wording::instruction(editor))),
    };
    html! {
        <p class={classes!("drawing-headline", is_refused.then_some("refused"), is_bad.then_some("bad"))} role="status">
            <span>{ editor.language.pick(text) }</span>
            if let Some(reason) = reason { <span class="drawing-reason">{ " " }{ editor.language.pick(reason) }</span> }
        </p>
    }
}

fn area(editor: &Editor) -> Html {
    let Editor { language, layout, drawing, room, .. } = editor;
    let is_cutting = editor.cut_line.is_some();
    let is_fixed = editor.is_fixed();
    let size = layout.size(layout.steps);
    // The question of a fresh problem shares a phone's height with it, and all of it is given.
    let whole = (room.x / size.x).min(room.y / size.y);
    let across = if layout.is_vertical { room.x / size.x } else { room.y / size.y };
    let fitting = if drawing.is_exercise || whole >= SMALLEST_SOLUTION { whole } else { across };
    let scale = if editor.app.state().is_posed() { fitting.clamp(SMALLEST, 1.0) } else { 1.0 };
    let shown = size.times(scale);
    let overlay = if is_cutting {
        cut::overlay(editor)
    } else if is_fixed {
        exercise::overlay(editor)
    } else {
        input::overlay(editor)
    };
    let content = html! {
        <svg width={shown.x.floor().to_string()} height={shown.y.floor().to_string()} viewBox={format!("0 0 {} {}", size.x, size.y)}>
            { figure::figure(editor) }{ overlay }
        </svg>
    };
    let label = language.of(wording::DIAGRAM);
    if is_fixed && !is_cutting {
        // It may scroll, and must do so by keyboard, too.
        let scrolls = if layout.is_vertical { shown.y.floor() > room.y } else { shown.x.floor() > room.x };
        return html! {
            <div class="drawing-area" id={AREA} tabindex="0" role="group" aria-label={label}>
                { content }
                if scrolls && editor.app.state().is_posed() { { figure::lane_names(editor, scale) } }
            </div>
        };
    }
    let handlers: [fn(&Editor, &PointerEvent); 5] = if is_cutting {
        [cut::press, cut::hover, cut::release, cut::cancel, cut::release]
    } else {
        [input::press, input::hover, input::release, input::leave, input::leave]
    };
    let [onpointerdown, onpointermove, onpointerup, onpointercancel, onpointerleave] = handlers.map(|it| editor.on(it));
    let onkeydown = editor.on(Editor::key);
    html! {
        <>
            <div class="drawing-area" id={AREA} role="application" tabindex="0" aria-label={label} aria-describedby="drawing-keys"
                data-cutting={is_cutting.then_some("")}
                {onpointerdown} {onpointermove} {onpointerup} {onpointercancel} {onpointerleave} {onkeydown}>
                { content }
            </div>
            <p class="drawing-keys" id="drawing-keys">{ language.of(if is_cutting { wording::CUT_KEYS } else { wording::KEYS }) }</p>
        </>
    }
}

/// The sum of a snapshot. Its room is kept, so that the lanes do not move when it appears.
fn summary(editor: &Editor) -> Html {
    let is_unanswered = editor.app.state().is_posed() && editor.drawing.is_exercise;
    if editor.drawing.notation.kind != DiagramKind::Snapshots || is_unanswered {
        return Html::default();
    }
    let items = Items { names: &editor.drawing.lanes, language: editor.language };
    let cut = editor.snapshot().filter(|_| exercise::shows_results(editor));
    html! { <p class="drawing-summary" role="status">{ for cut.map(|cut| items.all(&cut.summary)) }</p> }
}
