//! What stands in the table of a sandbox's start while somebody types, or a cell is wrong.

use crate::app::browser::RunStorage;
use netsplit_run::Scenario;
use netsplit_run::start_table::{StartTable, WrongCell, edited, start_of};
use netsplit_sim::NodeId;

/// Its name in the tab's storage.
const KEY: &str = "start";

/// A table as it is stored: the node, column and text of each cell.
type Cells = Vec<(Option<u16>, String, String)>;

fn cells(table: &StartTable) -> Cells {
    table.cells().map(|(node, column, text)| (node.map(|node| node.0), column.to_owned(), text.to_owned())).collect()
}

/// A table that the run has not begun from.
pub(crate) struct StartDraft {
    pub typed: StartTable,
    pub wrong: Option<WrongCell>,
    /// Whether it would outlast a reload.
    pub is_stored: bool,
    /// The protocol and the start of the run that it was begun in.
    base: (String, StartTable),
}

impl StartDraft {
    /// A draft of the scenario's start.
    pub fn of(scenario: &Scenario) -> StartDraft {
        let base = (scenario.protocol.clone(), start_of(scenario));
        StartDraft { typed: start_of(scenario), wrong: None, is_stored: false, base }
    }

    /// Stores a run's draft, or that it has none.
    pub fn keep(storage: RunStorage, draft: Option<&mut StartDraft>) {
        let is_stored = storage.keep(KEY, &draft.as_ref().map(|draft| (cells(&draft.base.1), cells(&draft.typed))));
        if let Some(draft) = draft {
            draft.is_stored = is_stored;
        }
    }

    /// The stored draft of a run that the person has reloaded, or has come back to.
    pub fn recall(storage: RunStorage, scenario: &Scenario) -> Option<StartDraft> {
        let (base, stored): (Cells, Cells) = storage.recall(KEY)?;
        let mut typed = StartTable::default();
        for (node, column, text) in stored {
            typed.set(node.map(NodeId), &column, &text);
        }
        let wrong = edited(scenario, &typed).err();
        let draft = StartDraft { typed, wrong, is_stored: true, ..StartDraft::of(scenario) };
        (cells(&draft.base.1) == base).then_some(draft)
    }

    /// Whether it was begun from this scenario's start. After an undo, the table shows the start that has come back.
    pub fn belongs_to(&self, scenario: &Scenario) -> bool {
        self.base.0 == scenario.protocol && self.base.1 == start_of(scenario)
    }
}
