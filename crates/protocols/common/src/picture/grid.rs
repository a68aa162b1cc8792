//! The grid: who thinks what of whom, or slots, rounds and regions by nodes.

use super::Body;
use netsplit_sim::card::{Item, text};
use netsplit_sim::{Bilingual, Localise, NodeId, told};

/// A row for each node, under common columns.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Grid {
    /// What a row says of the columns, as a verb: `thinks of`, `has accepted`.
    pub title: Bilingual,
    /// The head of each column. Where not all fit, the last ones are shown, unless the heads are nodes.
    pub columns: Vec<Vec<Item>>,
    /// Each node with its cells, from the first column on. A node that is down may have none.
    pub rows: Vec<(NodeId, Vec<Cell>)>,
}

/// What one node says of one column, or of several.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cell {
    /// The first item is the cell's content, and the others stand below it. A cell without items is not drawn.
    pub items: Vec<Item>,
    /// How it stands out.
    pub emphasis: Emphasis,
    /// How many columns it covers: at least one.
    pub columns: usize,
}

/// How much a cell stands out.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Emphasis {
    /// Not at all.
    #[default]
    Plain,
    /// Amber: something may be wrong.
    Warning,
    /// Red: something is wrong.
    Alarm,
    /// Dark, with a crown: the node leads here.
    Leading,
}

impl Grid {
    /// A grid without rows.
    pub fn new(title: impl Localise, columns: impl IntoIterator<Item = Vec<Item>>) -> Grid {
        Grid { title: title.localise(), columns: columns.into_iter().collect(), rows: Vec::new() }
    }
    /// Adds a row at the bottom.
    pub fn add_row(&mut self, node: NodeId, cells: impl IntoIterator<Item = Cell>) {
        self.rows.push((node, cells.into_iter().collect()));
    }

    pub(super) fn text(&self, names: &[String]) -> Vec<Bilingual> {
        let line = |(node, cells): &(NodeId, Vec<Cell>)| {
            let (mut column, mut said) = (0, Vec::new());
            for cell in cells {
                let heads: Vec<Item> = self.columns.iter().skip(column).take(cell.columns).flatten().cloned().collect();
                let (head, content) = (text(&heads, names), text(&cell.items, names));
                said.extend(
                    (!cell.items.is_empty()).then(|| told!([head, content], "{head}: {content}", "{head}：{content}")),
                );
                column += cell.columns;
            }
            let (name, title) = (text(&[Item::Node(*node)], names), &self.title);
            let all = said.into_iter().reduce(|all, one| told!([all, one], "{all}; {one}", "{all}；{one}"))?;
            Some(told!([name, title, all], "{name} {title} {all}", "{name} {title} {all}"))
        };
        self.rows.iter().filter_map(line).collect()
    }
}

impl Cell {
    /// A plain cell in one column.
    pub fn new(items: impl IntoIterator<Item = Item>) -> Cell {
        Cell { items: items.into_iter().collect(), emphasis: Emphasis::Plain, columns: 1 }
    }
    /// Makes it stand out.
    #[must_use]
    pub fn with(self, emphasis: Emphasis) -> Cell {
        Cell { emphasis, ..self }
    }
    /// Makes it cover several columns.
    #[must_use]
    pub fn spanning(self, columns: usize) -> Cell {
        Cell { columns: columns.max(1), ..self }
    }
}

impl From<Grid> for Body {
    fn from(grid: Grid) -> Body {
        Body::Grid(grid)
    }
}
