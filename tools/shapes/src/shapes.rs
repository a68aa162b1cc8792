//! Facts about public items, their file format, and which changes to them break programs.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::str::FromStr;

/// Begins the fact that whoever implements a trait must write this member.
pub const REQUIRES: &str = "requires ";

const SEPARATOR: &str = " | ";

/// For each public path, the facts that a program can rely on. A file has a line for each: `PATH | FACT | FACT`.
#[derive(Default, PartialEq, Eq, Debug)]
pub struct Shapes(BTreeMap<String, BTreeSet<String>>);

impl Shapes {
    pub fn add(&mut self, path: &str, fact: impl Into<String>) {
        self.0.entry(path.to_owned()).or_default().insert(fact.into());
    }

    pub fn facts(&self, path: &str) -> impl Iterator<Item = &str> {
        self.0.get(path).into_iter().flatten().map(String::as_str)
    }

    /// The facts that `other` lacks.
    pub fn without(&self, other: &Self) -> Self {
        let none = BTreeSet::new();
        let rest = self.0.iter().map(|(path, facts)| (path.clone(), facts - other.0.get(path).unwrap_or(&none)));
        Self(rest.filter(|(_, facts)| !facts.is_empty()).collect())
    }

    /// A paragraph for each released item that has lost a fact, and for each that demands more of programs.
    ///
    /// An exhaustive type has a fact that lists all its fields or variants. So it loses a fact when it gains one of them.
    pub fn breaks(&self, released: &Self) -> Vec<String> {
        let (lost, gained) = (released.without(self), self.without(released));
        // No field can be moved out of a type with a destructor.
        let is_drop = |fact: &str| fact.starts_with("impl") && fact.split(' ').any(|word| word == "Drop");
        let is_demand = |fact: &str| fact.starts_with(REQUIRES) || is_drop(fact);
        let is_broken = |path: &&String| !lost.facts(path).all(is_demand) || gained.facts(path).any(is_demand);
        let paragraph = |path: &String| {
            let list =
                |sign, shapes: &Self| shapes.facts(path).map(|it| format!("  {sign} {it}\n")).collect::<String>();
            format!("{path}\n{}{}", list('-', &lost), list('+', &gained))
        };
        released.0.keys().filter(is_broken).map(paragraph).collect()
    }
}

impl fmt::Display for Shapes {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        for path in self.0.keys() {
            writeln!(out, "{path}{SEPARATOR}{}", self.facts(path).collect::<Vec<_>>().join(SEPARATOR))?;
        }
        Ok(())
    }
}

impl FromStr for Shapes {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let mut shapes = Self::default();
        for line in text.lines() {
            let (path, facts) = line.split_once(SEPARATOR).ok_or_else(|| format!("`{line}` is not `PATH | FACT`"))?;
            facts.split(SEPARATOR).for_each(|fact| shapes.add(path, fact));
        }
        Ok(shapes)
    }
}
