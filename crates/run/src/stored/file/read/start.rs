//! Parses the `[start]` table. The protocol judges its cells when the scenario is checked.

use super::Reader;
use crate::file::value::{Read, Value};
use crate::names;
use crate::start_table::{form, problem};
use netsplit_protocols::start::StartTable;
use netsplit_sim::told;

impl Reader<'_> {
    pub(super) fn start(&self, value: Value<'_, '_>) -> Read<StartTable> {
        let mut table = StartTable::default();
        for (key, entry) in value.table()?.entries() {
            if entry.is_table() {
                let node = self.node_called(&key, &entry)?;
                for (column, cell) in entry.table()?.entries() {
                    table.set(Some(node), &column, &cell.cell()?);
                }
            } else if names::find(self.about, self.scenario, &key).is_some() {
                let columns = form(self.scenario).columns;
                let column = columns.iter().find(|it| !it.parts.is_empty()).map_or("column", |it| it.name);
                return entry.bad(problem(told!(
                    "a row names its columns: write {key} = {{ {column} = ... }}",
                    "每一行都须写出列名：请写 {key} = {{ {column} = ... }}"
                )));
            } else {
                table.set(None, &key, &entry.cell()?);
            }
        }
        Ok(table)
    }
}
