//! A scenario file that a form edits. A change rewrites only the lines that it is about, and never removes a comment.

mod statements;

use super::FileError;
use super::print::{name, tree};
use crate::check::Step;
use crate::tree::Tree;
use netsplit_text::CollectMap;
use statements::{Statement, statements};
use std::collections::BTreeMap;
use std::ops::Range;
use toml::de::{DeTable, DeValue};

/// A text that is valid TOML. It need not be a valid scenario: a form must be able to show a mistake, and to mend it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Document {
    text: String,
    top: Tree,
    statements: Vec<Statement>,
}

impl Document {
    /// Reads a text.
    ///
    /// # Errors
    /// It is not TOML, or too long.
    pub fn read(text: &str) -> Result<Document, FileError> {
        let text = &super::pasted::mended(text);
        let top = table(super::document(text)?.get_ref());
        Ok(Document { text: text.to_owned(), top, statements: statements(text) })
    }

    /// The text.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// The value at a path. A fraction or a date, which no scenario has, is given as a text.
    pub fn get(&self, path: &[Step]) -> Option<&Tree> {
        below(&self.top, path)
    }

    /// The items of the list at a path; none if there is no list.
    pub fn list(&self, path: &[Step]) -> &[Tree] {
        if let Some(Tree::List(items)) = self.get(path) { items } else { &[] }
    }

    /// The path of the table or value that is defined on a line, counted from 1.
    pub fn path_at(&self, line: u32) -> Option<&[Step]> {
        let start: usize = self.text.split_inclusive('\n').take((line as usize).saturating_sub(1)).map(str::len).sum();
        self.statements.iter().find(|it| it.lines.contains(&start)).map(|it| &it.path[..])
    }

    /// Sets the value at a path, or removes it. The tables above it are made as they are needed.
    ///
    /// # Errors
    /// The text would be too long, or the path leads through a list that has no such item.
    pub fn set(&mut self, path: &[Step], value: Option<Tree>) -> Result<(), FileError> {
        if self.get(path) == value.as_ref() {
            return Ok(());
        }
        if let Some((pair, old)) = self.pair_around(path) {
            let new = put(self.get(&pair.path).cloned(), &path[pair.path.len()..], value);
            return match new {
                Some(new) => self.replace(pair.clone(), old, &new),
                None => self.remove(&pair.path.clone()),
            };
        }
        let mut next = self.clone();
        next.remove(path)?;
        value.map_or(Ok(()), |value| next.insert(path, &value))?;
        *self = next;
        Ok(())
    }

    /// Adds a table to the list under a key of the top level, such as `timeline`. Its keys are written in this order.
    ///
    /// # Errors
    /// The text would be too long, or the key holds a table.
    pub fn push(&mut self, list: &str, fields: &[(&str, Tree)]) -> Result<(), FileError> {
        let path = [Step::from(list), Step::Index(self.list(&[list.into()]).len())];
        if self.pair_around(&path).is_some() {
            let fields = fields.iter().map(|(key, value)| ((*key).to_owned(), value.clone()));
            return self.set(&path, Some(Tree::Map(fields.collect_map())));
        }
        let last = self.statements.iter().rfind(|it| it.path.starts_with(&path[..1]));
        let pairs: String = fields.iter().map(|(key, value)| format!("{} = {}\n", name(key), tree(value))).collect();
        self.add_lines(last.map_or(self.text.len(), |it| it.lines.end), &format!("\n[[{}]]\n{pairs}", name(list)))
    }

    /// The pair whose value is or contains that of the path, and where that value is written.
    fn pair_around(&self, path: &[Step]) -> Option<(&Statement, Range<usize>)> {
        self.statements.iter().filter(|it| path.starts_with(&it.path)).find_map(|it| Some((it, it.value.clone()?)))
    }

    /// The comments within the old value move above the pair.
    fn replace(&mut self, pair: Statement, old: Range<usize>, new: &Tree) -> Result<(), FileError> {
        let mut text = self.text.clone();
        text.replace_range(old.clone(), &tree(new));
        text.insert_str(pair.lines.start, &self.comments(&pair, old));
        self.take(&text)
    }

    /// Removes all that is defined at a path or below it, and the header above it if its table is left empty.
    fn remove(&mut self, path: &[Step]) -> Result<(), FileError> {
        let is_below = |it: &Statement| it.path.starts_with(path);
        let is_left_empty = |header: &Statement| {
            let mut others = self.statements.iter().filter(|it| it.path.starts_with(&header.path) && *it != header);
            matches!(header.path[..], [Step::Key(_)]) && path.starts_with(&header.path) && others.all(is_below)
        };
        let mut text = self.text.clone();
        for gone in self.statements.iter().rev().filter(|it| is_below(it) || (it.value.is_none() && is_left_empty(it)))
        {
            let comments = self.comments(gone, gone.lines.clone());
            let has_gap = gone.value.is_none() && comments.is_empty() && text[..gone.lines.start].ends_with("\n\n");
            text.replace_range(gone.lines.start - usize::from(has_gap)..gone.lines.end, &comments);
        }
        self.take(&text)
    }

    /// Adds a pair under the nearest header, or under a new one.
    fn insert(&mut self, path: &[Step], value: &Tree) -> Result<(), FileError> {
        let headers = || self.statements.iter().enumerate().filter(|(_, it)| it.value.is_none());
        let nearest = headers().filter(|(_, it)| path.starts_with(&it.path)).max_by_key(|(_, it)| it.path.len());
        let (first, depth) = nearest.map_or((0, 0), |(at, header)| (at + 1, header.path.len()));
        let count = self.statements[first..].iter().take_while(|it| it.value.is_some()).count();
        let end_before = |next: usize| self.statements[..next].last().map_or(0, |it| it.lines.end);
        let is_dotted = self.statements[..first + count].iter().any(|it| it.path.first() == path.first());
        if let ([Step::Key(table), _, ..], 0, false) = (path, depth, is_dotted) {
            // Plain tables stand before the lists of tables.
            let list = headers().find(|(_, it)| it.path.iter().any(|step| matches!(step, Step::Index(_))));
            let at = end_before(list.map_or(self.statements.len(), |(at, _)| at));
            return self.add_lines(at, &format!("\n[{}]\n{}", name(table), pair(&path[1..], value)));
        }
        self.add_lines(end_before(first + count), &pair(&path[depth..], value))
    }

    fn add_lines(&mut self, at: usize, lines: &str) -> Result<(), FileError> {
        let (before, after) = self.text.split_at(at);
        let open = if before.is_empty() || before.ends_with('\n') { "" } else { "\n" };
        self.take(&format!("{before}{open}{lines}{after}"))
    }

    /// The comments of a statement that begin within a range, one on each line.
    fn comments(&self, of: &Statement, within: Range<usize>) -> String {
        let comments = of.comments.iter().filter(|comment| within.contains(&comment.start));
        comments.flat_map(|comment| [&self.text[comment.clone()], "\n"]).collect()
    }

    fn take(&mut self, text: &str) -> Result<(), FileError> {
        Document::read(text).map(|document| *self = document)
    }
}

/// A value as a file has it, on one line.
pub fn written(value: &Tree) -> String {
    tree(value)
}

/// The value that is written like this in a file, if it is one.
pub fn value(written: &str) -> Option<Tree> {
    DeValue::parse(written).ok().map(|value| lenient(value.get_ref()))
}

fn pair(keys: &[Step], value: &Tree) -> String {
    let key = |step: &Step| match step {
        Step::Key(key) => name(key),
        // No key can look like this, so the change is refused.
        Step::Index(index) => format!("[{index}]"),
    };
    format!("{} = {}\n", keys.iter().map(key).collect::<Vec<_>>().join("."), tree(value))
}

fn below<'t>(tree: &'t Tree, path: &[Step]) -> Option<&'t Tree> {
    path.iter().try_fold(tree, |tree, step| match (tree, step) {
        (Tree::Map(fields), Step::Key(key)) => fields.get(key),
        (Tree::List(items), Step::Index(index)) => items.get(*index),
        _ => None,
    })
}

/// A tree with another value at a path, or without it.
fn put(tree: Option<Tree>, path: &[Step], value: Option<Tree>) -> Option<Tree> {
    let Some((step, rest)) = path.split_first() else { return value };
    match step {
        Step::Key(key) => {
            let mut fields = if let Some(Tree::Map(fields)) = tree { fields } else { BTreeMap::new() };
            let inner = put(fields.remove(key), rest, value);
            fields.extend(inner.map(|inner| (key.clone(), inner)));
            Some(Tree::Map(fields))
        }
        Step::Index(index) => {
            let mut items = if let Some(Tree::List(items)) = tree { items } else { Vec::new() };
            let at = items.len().min(*index);
            let old = (at < items.len()).then(|| items.remove(at));
            put(old, rest, value).into_iter().for_each(|inner| items.insert(at, inner));
            Some(Tree::List(items))
        }
    }
}

fn table(fields: &DeTable<'_>) -> Tree {
    Tree::Map(fields.iter().map(|(key, value)| (key.get_ref().to_string(), lenient(value.get_ref()))).collect_map())
}

fn lenient(value: &DeValue<'_>) -> Tree {
    match value {
        DeValue::Boolean(truth) => Tree::Bool(*truth),
        DeValue::String(text) => Tree::Text(text.to_string()),
        DeValue::Integer(number) => i64::from_str_radix(number.as_str(), number.radix())
            .map_or_else(|_| Tree::Text(number.to_string()), Tree::Int),
        DeValue::Float(number) => Tree::Text(number.as_str().to_owned()),
        DeValue::Datetime(date) => Tree::Text(date.to_string()),
        DeValue::Array(items) => Tree::List(items.iter().map(|item| lenient(item.get_ref())).collect()),
        DeValue::Table(fields) => table(fields),
    }
}
