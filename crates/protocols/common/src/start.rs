//! The start of a run, written as a book writes it: a small table with a row for each node.
//!
//! A protocol describes the table in a [`Form`], and makes its disks or settings from the cells. Every cell is a text, so
//! files, links and the page need to know no protocol. An empty table gives the ordinary start.

use crate::picture::PictureKind;
use crate::{Bugs, Cast, Entry, Impossible, Words};
use netsplit_sim::{Bilingual, Node, NodeId, told};
use serde_json::Value;
use std::ops::RangeInclusive;
use std::rc::Rc;

/// The processes of a world, before they start.
pub type Nodes<E> = Vec<Rc<dyn Node<E>>>;

/// As [`Entry::processes`], from what is given.
pub(crate) type MakeNodes<E> = fn(&<E as Entry>::Config, Bugs, &Cast, &Given) -> Result<Nodes<E>, Unfit>;

/// How a protocol lets a question set it up.
pub struct Setup<E: Entry> {
    /// Describes the table and the settings that questions vary.
    pub form: fn(&E::Config, &Cast, &Given) -> Form,
    /// It takes the place of [`Entry::processes`] if anything is given.
    pub processes: MakeNodes<E>,
}

/// What a question can set.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Form {
    /// The columns of the table. Without any, the start cannot be set.
    pub columns: Vec<Column>,
    /// How to write the cells, with examples between backticks.
    pub help: Option<Words>,
    /// The picture that shows the table's state, if the protocol's usual picture does not.
    pub picture: Option<PictureKind>,
    /// The two or three settings that questions vary.
    pub varied: Vec<Varied>,
    /// The key that offered requests ask for, if the usual one does not fit the start.
    pub key: Option<String>,
}

/// A column of the table.
#[derive(Clone, PartialEq, Debug)]
pub struct Column {
    /// Its key in files.
    pub name: &'static str,
    /// Its heading.
    pub word: Words,
    /// The parts whose nodes have this cell. Without any, it is one cell for the whole run.
    pub parts: Vec<usize>,
    /// Whether its cells hold only a number or a name.
    pub is_short: bool,
    /// Whether its cells may name nodes. Such names change when a node is removed.
    pub names_nodes: bool,
}

impl Column {
    /// A column of short cells that name no node.
    pub fn new(name: &'static str, word: Words, parts: &[usize]) -> Column {
        Column { name, word, parts: parts.to_vec(), is_short: true, names_nodes: false }
    }
}

/// A setting with a few values to choose from.
#[derive(Clone, PartialEq, Debug)]
pub struct Varied {
    /// Its key under `[config]`.
    pub name: &'static str,
    /// Its short label: `R`.
    pub word: Words,
    /// What it means.
    pub meaning: Words,
    /// Each value, with its label.
    pub choices: Vec<(Value, Bilingual)>,
    /// The value in this run.
    pub current: Value,
}

/// The cells that are not empty.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct StartTable {
    /// Sorted by node and column. A cell of the whole run has no node.
    cells: Vec<(Option<NodeId>, String, String)>,
}

impl StartTable {
    /// Whether all cells are empty.
    pub fn is_empty(&self) -> bool {
        self.cells.is_empty()
    }
    /// The node, column and text of each cell that is not empty.
    pub fn cells(&self) -> impl Iterator<Item = (Option<NodeId>, &str, &str)> {
        self.cells.iter().map(|(node, column, text)| (*node, column.as_str(), text.as_str()))
    }
    /// The text of a cell.
    pub fn get(&self, node: Option<NodeId>, column: &str) -> &str {
        self.place(node, column).map_or("", |place| &self.cells[place].2)
    }
    /// Writes a cell. An empty text clears it.
    pub fn set(&mut self, node: Option<NodeId>, column: &str, text: &str) {
        match (self.place(node, column), text.is_empty()) {
            (Ok(place), true) => drop(self.cells.remove(place)),
            (Ok(place), false) => text.clone_into(&mut self.cells[place].2),
            (Err(_), true) => {}
            (Err(place), false) => self.cells.insert(place, (node, column.to_owned(), text.to_owned())),
        }
    }
    fn place(&self, node: Option<NodeId>, column: &str) -> Result<usize, usize> {
        self.cells.binary_search_by(|cell| (cell.0, cell.1.as_str()).cmp(&(node, column)))
    }
}

/// What a scenario gives a protocol besides its `Config`.
#[derive(Clone, Debug, Default)]
pub struct Given {
    /// The table of the start.
    pub table: StartTable,
    /// The names of all nodes, if there is a table.
    pub names: Vec<String>,
}

impl Given {
    /// Whether the protocol starts as it always does.
    pub fn is_empty(&self) -> bool {
        self.table.is_empty()
    }
    /// A cell of a node.
    pub fn cell(&self, node: NodeId, column: &'static str) -> Cell<'_> {
        Cell { node: Some(node), column, text: self.table.get(Some(node), column).trim() }
    }
    /// A cell of the whole run.
    pub fn shared(&self, column: &'static str) -> Cell<'_> {
        Cell { node: None, column, text: self.table.get(None, column).trim() }
    }
    /// The name of a node.
    pub fn name(&self, node: NodeId) -> &str {
        self.names.get(node.index()).map_or("?", String::as_str)
    }
    /// The node of a name.
    pub fn node(&self, name: &str) -> Option<NodeId> {
        self.names.iter().position(|known| known.eq_ignore_ascii_case(name)).map(|id| NodeId(id as u16))
    }
}

/// A cell, as a protocol reads it.
#[derive(Clone, Copy, Debug)]
pub struct Cell<'a> {
    node: Option<NodeId>,
    column: &'static str,
    /// What is written, without the spaces around it.
    pub text: &'a str,
}

impl<'a> Cell<'a> {
    /// Whether nothing is written, so that the cell has its default.
    pub fn is_empty(self) -> bool {
        self.text.is_empty()
    }
    /// Whether it says that there is nothing, as books do with a dash.
    pub fn says_none(self) -> bool {
        ["-", "–", "—", "none", "nobody", "null", "nil", "⊥", "∅", "无"].contains(&&*self.text.to_lowercase())
    }
    /// Its words. Books separate them with spaces or commas, and may put them in brackets.
    pub fn words(self) -> Vec<&'a str> {
        let is_between = |sign: char| sign.is_whitespace() || ",;()[]<>⟨⟩\"，、（）".contains(sign);
        self.text.split(is_between).filter(|word| !word.is_empty()).collect()
    }
    /// One of its words, or its whole text, as a number.
    ///
    /// # Errors
    /// It is no whole number of this range.
    pub fn number(self, word: &str, range: RangeInclusive<u64>) -> Result<u64, WrongCell> {
        let (least, most) = (range.start(), range.end());
        match word.parse() {
            Ok(number) if range.contains(&number) => Ok(number),
            _ => Err(self.wrong(told!(
                "\"{word}\" is not a whole number from {least} to {most}",
                "“{word}”不是 {least} 到 {most} 之间的整数"
            ))),
        }
    }
    /// Says what is wrong with it, and what to write instead.
    pub fn wrong(self, why: Bilingual) -> WrongCell {
        WrongCell { node: self.node, column: self.column.to_owned(), why }
    }
}

/// A cell that a protocol cannot start from.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WrongCell {
    /// Its row; nothing for a cell of the whole run.
    pub node: Option<NodeId>,
    /// The name of its column.
    pub column: String,
    /// What is wrong, and what to write instead.
    pub why: Bilingual,
}

/// Why a protocol cannot start from what is given.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Unfit {
    /// A setting is impossible.
    Setting(Impossible),
    /// A cell is wrong.
    Cell(WrongCell),
}

impl From<Impossible> for Unfit {
    fn from(setting: Impossible) -> Unfit {
        Unfit::Setting(setting)
    }
}

impl From<WrongCell> for Unfit {
    fn from(cell: WrongCell) -> Unfit {
        Unfit::Cell(cell)
    }
}

impl From<Unfit> for Impossible {
    fn from(unfit: Unfit) -> Impossible {
        match unfit {
            Unfit::Setting(setting) => setting,
            Unfit::Cell(WrongCell { why, .. }) => Impossible::told("start", why),
        }
    }
}

/// A protocol's form for a scenario, and its opinion of the scenario's table.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Review {
    /// The form.
    pub form: Form,
    /// The first cell that is wrong.
    pub wrong: Option<WrongCell>,
}

/// Reviews the table of a scenario with these settings. Wrong settings are left to the start of the run.
pub type Reviewer = fn(Value, &Given, &Cast) -> Review;

/// The [`Reviewer`] of a protocol that has a [`Setup`].
pub const fn reviewer<L: crate::Listed>() -> Option<Reviewer> {
    if L::SETUP.is_some() { Some(review::<L>) } else { None }
}

#[cold]
fn review<L: crate::Listed>(settings: Value, given: &Given, cast: &Cast) -> Review {
    let (Some(setup), Ok(config)) = (L::SETUP, crate::any::config::<L>(settings)) else {
        return Review::default();
    };
    let mut review = Review { form: (setup.form)(&config, cast, given), wrong: None };
    if !given.table.is_empty()
        && let Err(Unfit::Cell(cell)) = (setup.processes)(&config, Bugs::NONE, cast, given)
    {
        review.wrong = Some(cell);
    }
    review
}
