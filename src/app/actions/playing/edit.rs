//! Edits the network. Each edit restarts the run with the changed scenario, and can be undone.

use super::run;
use crate::app::actions::shell::link;
use crate::app::handle::{App, with_tools};
use crate::app::state::playing::replaced_run::{self, REMEMBERED, ReplacedRun};
use crate::app::state::playing::run::{CurrentRun, Standing};
use crate::app::state::shell::ui::Place;
use crate::locale::word;
use netsplit_analysis::drawing::Drawing;
use netsplit_run::edit::{Change, Edited, edit};
use netsplit_run::{Selection, View};
use netsplit_sim::{NodeId, Topology};

/// To see whether a protocol keeps to the links, it is played for so many events.
const PROBE: u32 = 2_000;

/// Takes up the work on the network, or lays it aside.
pub(crate) fn set_on(app: &App, editing: bool) {
    app.change(|state| {
        state.run.editing = editing;
        state.run.gathering = false;
        state.run.gathered.clear();
        state.run.hold(false);
        state.ui.menu = None;
        state.ui.form = None;
        state.ui.edited = None;
        state.ui.trouble = None;
        if editing {
            state.run.set_playing(false);
        }
    });
}

/// Changes the network. What is wrong with that is told where it was done.
pub(crate) fn change(app: &App, change: &Change) {
    let change = change.clone();
    with_tools!(|app, change: Change| apply(app, &change));
}

fn apply(app: &App, change: &Change) {
    let (scenario, interventions, selection) = {
        let state = app.state();
        let run = &state.run;
        (run.session().scenario().clone(), run.session().interventions().len(), run.selection)
    };
    let edited = edit(&scenario, change).map(with_all_arrows);
    let begun = edited.and_then(|edited| Ok((CurrentRun::start(edited.scenario.clone())?, edited)));
    app.change_ui(|ui| (ui.menu, ui.form) = (None, None));
    let (mut run, edited) = match begun {
        Ok(begun) => begun,
        Err(refused) => return app.show_error(Place::Network, refused),
    };
    if edited.scenario == scenario {
        return;
    }
    run.wake();
    run.selection = selection.and_then(|thing| moved(thing, &edited.before));
    let said = consequences(app, change, &edited, interventions);
    let shaped = matches!(scenario.topology, Topology::Star | Topology::Tree | Topology::Grid);
    if shaped && matches!(edited.scenario.topology, Topology::Edges(_)) {
        // Links drawn by hand say nothing of where nodes belong: they stay where the shape had them. Not in a row,
        // where one link would lie on another.
        app.stage().borrow_mut().pin_nodes();
    }
    begin_anew(app, run, false, Some(edited.before));
    app.change_ui(|ui| ui.edited = Some(said));
}

/// In a drawing, broadcasts and markers also reach a node that was added.
fn with_all_arrows(edited: Edited) -> Edited {
    let drawing = Drawing::of(&edited.scenario).filter(|drawing| !drawing.events.is_empty());
    match drawing.map(|drawing| drawing.completed()) {
        Some(Ok(scenario)) => Edited { scenario, ..edited },
        _ => edited,
    }
}

/// What the change has led to, in words.
fn consequences(app: &App, change: &Change, edited: &Edited, interventions: usize) -> String {
    let language = app.language();
    let mut said = vec![language.of(word::BEGUN_ANEW).to_owned()];
    if let Change::Remove(node) = change {
        said.extend(moved_up(app, *node));
    }
    if interventions > 0 {
        said.push(language.pick(word::deeds_gone(interventions)));
    }
    if edited.dropped > 0 {
        said.push(language.pick(word::plans_gone(edited.dropped)));
    }
    if let Ok(mut probe) = CurrentRun::start(edited.scenario.clone())
        && let Some((from, to)) = probe.first_stray(PROBE)
    {
        said.push(language.pick(word::links_ignored(probe.name(from), probe.name(to))));
    }
    said.join(" ")
}

/// Who has another name once a node is gone: names are counted.
fn moved_up(app: &App, gone: NodeId) -> Option<String> {
    let state = app.state();
    let (run, next) = (&state.run, NodeId(gone.0.checked_add(1)?));
    let parts = run.session().parts();
    let alike = parts.get(next.index())? == parts.get(gone.index())?;
    alike.then(|| app.language().pick(word::moved_up(run.name(next), run.name(gone))))
}

/// Puts a run in the place of the current one that can be undone. `before` says who was who, if nodes have
/// other numbers now.
pub(crate) fn begin_anew(app: &App, mut run: CurrentRun, playing: bool, before: Option<Vec<Option<NodeId>>>) {
    let now = app.state().run.link(app.stage().borrow().view());
    let was_by_hand = app.state().run.is_by_hand();
    let before = before.unwrap_or_else(|| same(run.session().names().len()));
    run.editing = app.state().run.editing;
    run::replace(app, run, playing);
    app.stage().borrow_mut().renumber(&before);
    {
        let mut earlier = app.earlier().borrow_mut();
        earlier.push(ReplacedRun { link: now, before, was_by_hand });
        if earlier.len() > REMEMBERED {
            earlier.remove(0);
        }
    }
    store_undo(app);
    link::push(app);
}

/// Lets the runs that can be brought back outlast a reload.
pub(crate) fn store_undo(app: &App) {
    replaced_run::keep(app.run_storage(), &app.earlier().borrow(), &app.state().run.link(View::default()));
}

/// Whether there is something to undo. The moves that somebody's notes tell are not the reader's.
pub(crate) fn can_undo(app: &App) -> bool {
    let run = &app.state().run;
    let has_moves = !run.session().interventions().is_empty() && !run.is_reading();
    has_moves || run.notes_before_deletion().is_some() || !app.earlier().borrow().is_empty()
}

/// Goes back to the run that the latest change has replaced; false if there is none.
pub(crate) fn go_back(app: &App) -> bool {
    let Some(ReplacedRun { link, before, .. }) = app.earlier().borrow_mut().pop() else { return false };
    let Ok(mut run) = CurrentRun::follow(&link) else { return false };
    run.standing = Standing::Fresh;
    run.editing = app.state().run.editing;
    let mut back = vec![None; run.session().names().len()];
    for (id, was) in before.iter().enumerate() {
        if let Some(slot) = was.and_then(|was| back.get_mut(was.index())) {
            *slot = Some(NodeId(id as u16));
        }
    }
    // The run before a puzzle was started again belongs to the same puzzle.
    let puzzle = app.change(|state| state.lesson.take_if(|lesson| lesson.puzzle.is_some()));
    if let Some(puzzle) = &puzzle {
        run.open_on(puzzle.step().show.picture);
    }
    run::replace(app, run, false);
    app.change(|state| state.lesson = puzzle);
    let mut stage = app.stage().borrow_mut();
    stage.renumber(&back);
    stage.set_places(&link.view.places);
    drop(stage);
    store_undo(app);
    link::push(app);
    true
}

/// Says that each of so many nodes keeps its number.
pub(crate) fn same(count: usize) -> Vec<Option<NodeId>> {
    (0..count).map(|id| Some(NodeId(id as u16))).collect()
}

/// What was selected, by its new numbers.
fn moved(thing: Selection, before: &[Option<NodeId>]) -> Option<Selection> {
    let now = |node: NodeId| before.iter().position(|it| *it == Some(node)).map(|id| NodeId(id as u16));
    match thing {
        Selection::Node(node) => now(node).map(Selection::Node),
        Selection::Link(from, to) => Some(Selection::Link(now(from)?, now(to)?)),
        Selection::Event(_) | Selection::Message(_) => None,
    }
}
