//! Sets a sandbox's start, and the settings that questions vary. Each change begins the run again, and can be undone.

use super::{edit, sandbox};
use crate::app::handle::App;
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::playing::start_draft::StartDraft;
use crate::app::state::shell::ui::Place;
use netsplit_run::edit::Change;
use netsplit_run::start_table::{StartTable, start_of};
use netsplit_run::{Scenario, Tree, start_table};
use netsplit_sim::NodeId;
use netsplit_text::{Words, words};

const CELLS_CLEARED: Words = words(
    "Some cells of the start no longer fit, and were cleared. Undo brings them back.",
    "初始状态中有些格不再适用，已被清空。撤销可以恢复。",
);
const LINES_LEFT: Words = words(
    "There are more lines than rows. Add nodes, and paste again.",
    "粘贴的行数多于表格的行数。请先添加节点，再重新粘贴。",
);

/// Changes what stands in the table. The run stays as it is.
pub(crate) fn edit_table(app: &App, edit: impl FnOnce(&mut StartTable)) {
    app.change(|state| {
        let scenario = state.run.session().scenario();
        edit(&mut state.start_draft.get_or_insert_with(|| StartDraft::of(scenario)).typed);
    });
    store_draft(app);
}

fn store_draft(app: &App) {
    let storage = app.run_storage();
    app.change(|state| StartDraft::keep(storage, state.start_draft.as_mut()));
}

/// Begins again from what stands in the table. If a cell is wrong, the run stays as it is, and so does the text.
pub(crate) fn apply_table(app: &App) {
    let Some(mut draft) = app.change(|state| state.start_draft.take()) else { return };
    let is_done = match start_table::edited(&scenario(app), &draft.typed) {
        Ok(next) => begin(app, next),
        Err(wrong) => {
            draft.wrong = Some(wrong);
            false
        }
    };
    if !is_done {
        app.change(|state| state.start_draft = Some(draft));
    }
    store_draft(app);
}

/// Fills the table from a cell on, with rows and columns from a spreadsheet.
pub(crate) fn paste(app: &App, cell: (NodeId, &str), text: &str) {
    let (scenario, mut left) = (scenario(app), 0);
    edit_table(app, |table| left = start_table::paste(&scenario, table, cell, text));
    apply_table(app);
    if left > 0 {
        app.remark(LINES_LEFT);
    }
}

/// Begins again with another value of a setting. False if the protocol refuses it.
pub(crate) fn set_setting(app: &App, name: &str, value: Tree) -> bool {
    let mut scenario = scenario(app);
    let cells = start_of(&scenario).cells().count();
    scenario.config.insert(name.to_owned(), value);
    let is_done = begin(app, start_table::fitted(scenario));
    tell_of_cleared_cells(app, cells);
    apply_table(app);
    is_done
}

/// Begins again on links that keep their order, or do not.
pub(crate) fn set_fifo(app: &App, is_fifo: bool) {
    begin(app, start_table::with_fifo(scenario(app), is_fifo));
}

/// Adds or removes a node. A removed node takes its own row along, which needs no remark.
pub(crate) fn resize(app: &App, change: &Change) {
    let is_removed = |node| matches!(change, Change::Remove(gone) if Some(*gone) == node);
    let cells = start_of(&scenario(app)).cells().filter(|(node, ..)| !is_removed(*node)).count();
    let draft = app.change(|state| state.start_draft.take());
    sandbox::resize(app, change);
    tell_of_cleared_cells(app, cells);
    // A table that is still wrong keeps its text. It may be right with this number of nodes.
    if let Some(draft) = draft {
        let nodes = app.state().run.session().names().len();
        let kept = draft.typed.cells().filter(|(node, ..)| node.is_none_or(|node| node.index() < nodes));
        edit_table(app, |table| {
            kept.filter(|(node, ..)| !is_removed(*node)).for_each(|(node, column, text)| table.set(node, column, text))
        });
        apply_table(app);
    }
}

fn tell_of_cleared_cells(app: &App, expected: usize) {
    if start_of(&scenario(app)).cells().count() < expected {
        app.remark(CELLS_CLEARED);
    }
}

fn scenario(app: &App) -> Scenario {
    app.state().run.session().scenario().clone()
}

fn begin(app: &App, next: Scenario) -> bool {
    let before = scenario(app);
    if next == before {
        return true;
    }
    let has_same_picture = next.picture == before.picture;
    let mut run = match CurrentRun::start(next) {
        Ok(run) => run,
        Err(refused) => {
            app.show_error(Place::Network, refused);
            return false;
        }
    };
    run.wake();
    // Waking stops at a broken invariant, and the figure must show all rows.
    while (run.cursor().events as usize) < run.session().names().len() && run.session_mut().step() {}
    if has_same_picture {
        run.keep_picture_of(&app.state().run);
    }
    sandbox::go_on_after(app, || edit::begin_anew(app, run, false, None));
    // Half a table often breaks an invariant. The table and the badge say so; a story would take the table's place.
    app.change(|state| {
        let broken: Vec<_> = state.run.session().violations().iter().map(|it| it.invariant).collect();
        broken.into_iter().for_each(|invariant| state.run.dismiss(invariant));
    });
    true
}
