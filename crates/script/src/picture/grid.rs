//! The marks of a grid. Rows and columns appear in the order in which they are first named.

use super::{Given, Mark};
use crate::mistake::Wrong;
use netsplit_common::picture::{Cell, Emphasis, Grid};

pub(super) const MARKS: &[Mark] = &[
    Mark { name: "cell", takes: &["node", "column", "label", "emphasis"], optional: 1 },
    Mark { name: "title", takes: &["text"], optional: 0 },
];

pub(super) const EMPHASES: [(&str, Emphasis); 4] = [
    ("plain", Emphasis::Plain),
    ("warning", Emphasis::Warning),
    ("alarm", Emphasis::Alarm),
    ("leading", Emphasis::Leading),
];

pub(super) fn draw(grid: &mut Grid, given: &Given) -> Result<(), Wrong> {
    if given.mark.name == "title" {
        grid.title = given.words(0);
        return Ok(());
    }
    let (node, head) = (given.node(0)?, given.label(1));
    let cell = Cell::new(given.label(2)).with(given.choice(3, &EMPHASES)?);
    let column = grid.columns.iter().position(|known| *known == head).unwrap_or_else(|| {
        grid.columns.push(head);
        grid.columns.len() - 1
    });
    let row = grid.rows.iter().position(|(known, _)| *known == node).unwrap_or_else(|| {
        grid.add_row(node, []);
        grid.rows.len() - 1
    });
    let cells = &mut grid.rows[row].1;
    cells.resize(cells.len().max(column + 1), Cell::new([]));
    cells[column] = cell;
    Ok(())
}
