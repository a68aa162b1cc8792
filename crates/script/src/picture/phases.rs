//! The marks of the picture of phases. It shows the past, so its block runs twice over: at the cursor for the table of states, and
//! after each event of a replay for the rounds. What is drawn into a round stays there.

use super::given::field;
use super::{Given, Mark};
use crate::intern::lasting;
use crate::mistake::Wrong;
use crate::node::{Letter, Script};
use crate::value::Value;
use netsplit_common::picture::{ANSWERS, Column, Count, Outgoing, Phases, Replayed, Round, first_value};
use netsplit_sim::card::{Item, Row, Words, words};
use netsplit_sim::{Bilingual, told};

pub(super) const MARKS: &[Mark] = &[
    Mark { name: "column", takes: &["text", "shown"], optional: 1 },
    Mark { name: "state", takes: &["node", "text", "label"], optional: 0 },
    Mark { name: "role", takes: &["node", "text"], optional: 0 },
    Mark { name: "round", takes: &["number", "title"], optional: 1 },
    Mark { name: "message", takes: &["message", "column", "label", "refuses"], optional: 2 },
    Mark { name: "note", takes: &["node", "column", "label"], optional: 0 },
    Mark { name: "count", takes: &["node", "column", "from", "needed", "of"], optional: 0 },
    Mark { name: "outcome", takes: &["label"], optional: 0 },
];

const MOST_COLUMNS: usize = 12;
/// So many earlier rounds are shown beside the latest, if they fit.
const MOST_EARLIER: usize = 4;

/// When a column is shown.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Shown {
    Always,
    /// Once something is drawn in it.
    Used,
    /// Until a later round begins.
    Latest,
}

fn column(given: &Given, before: usize) -> Result<(Words, Shown), Wrong> {
    if before >= MOST_COLUMNS {
        return Err(Wrong(told!("a round can have {MOST_COLUMNS} columns", "一轮最多 {MOST_COLUMNS} 列")));
    }
    let shown = given.choice(1, &[("always", Shown::Always), ("used", Shown::Used), ("latest", Shown::Latest)])?;
    let Bilingual { en, zh } = given.words(0);
    Ok((words(lasting(&en), lasting(&zh)), shown))
}

/// Adds a mark to the picture at the cursor. Its one round is what is shown before the first.
pub(super) fn draw_present(phases: &mut Phases, given: &Given) -> Result<(), Wrong> {
    match (given.mark.name, phases.rounds.first_mut()) {
        ("column", Some(blank)) => {
            let (name, shown) = column(given, blank.columns.len())?;
            if shown != Shown::Used {
                blank.columns.extend(Phases::empty(&[name]).rounds.into_iter().flat_map(|round| round.columns));
            }
        }
        ("state", _) => phases.states.entry(given.node(0)?).or_default().push(Row::new(given.words(1), given.label(2))),
        _ => {}
    }
    Ok(())
}

/// Adds the marks that are drawn after one event of a replay.
pub(crate) struct Rounds<'a> {
    phases: &'a mut Phases,
    event: &'a Replayed<'a, Script>,
    columns: Vec<(Words, Shown)>,
    /// The place of the round that marks go into. They are dropped while there is none.
    selected: Option<usize>,
    caption: Bilingual,
}

impl<'a> Rounds<'a> {
    pub fn new(phases: &'a mut Phases, event: &'a Replayed<'a, Script>) -> Self {
        Rounds { phases, event, columns: Vec::new(), selected: None, caption: Bilingual::default() }
    }

    pub fn draw(&mut self, given: &Given) -> Result<(), Wrong> {
        match given.mark.name {
            "caption" => self.caption = given.words(0),
            "column" => self.columns.push(column(given, self.columns.len())?),
            "role" => {
                self.phases.roles.insert(given.node(0)?, given.words(1));
            }
            "round" => self.select(given)?,
            "state" => {}
            "note" if *given.value(1) == Value::None => {
                let node = given.node(0)?;
                if let Some((round, column, arrow)) = self.phases.find(self.event.delivered)
                    && arrow.name.to == node
                {
                    round.columns[column].mark(node).items = strong(given.label(2), 1);
                }
            }
            _ => {
                if let Some(at) = self.selected {
                    draw_in_round(&mut self.phases.rounds[at], &self.event.sent, given)?;
                }
            }
        }
        Ok(())
    }

    /// Chooses the rounds to show. A mistake takes the place of the caption.
    pub fn finish(self, mistake: Option<Bilingual>) {
        let Phases { rounds, settled, .. } = self.phases;
        for round in rounds.iter_mut() {
            let Some(text) = first_value(&round.outcome).map(|value| value.text.clone()) else { continue };
            let marks = round.columns.iter_mut().flat_map(|column| column.marks.values_mut());
            for mark in marks {
                if let [Item::Value(value)] = &mut mark.items[..] {
                    value.settled |= value.text == text;
                }
            }
            if !settled.contains(&text) {
                settled.push(text);
            }
        }
        let Some((latest, earlier)) = rounds.split_last_mut() else { return };
        // The first rounds that have settled a value explain the latest best. Then come the most recent ones.
        let decisive = earlier.iter().filter(|round| first_value(&round.outcome).is_some()).take(2);
        latest.related = decisive.map(|round| round.number).collect();
        for round in earlier.iter().rev() {
            if latest.related.len() < MOST_EARLIER && !latest.related.contains(&round.number) {
                latest.related.push(round.number);
            }
        }
        latest.caption = mistake.unwrap_or(self.caption);
    }

    /// Only a title begins a round. So a round that is long forgotten does not come back when a node still refers to it.
    fn select(&mut self, given: &Given) -> Result<(), Wrong> {
        let Some(number) = given.optional_count(0)? else {
            self.selected = None;
            return Ok(());
        };
        let key = ("round", number, 0);
        if self.phases.round(key).is_none() && *given.value(1) != Value::None {
            for earlier in &mut self.phases.rounds {
                for (column, (_, shown)) in earlier.columns.iter_mut().zip(&self.columns) {
                    column.is_folded = *shown == Shown::Latest;
                }
            }
            let names: Vec<Words> = self.columns.iter().map(|(name, _)| *name).collect();
            let round = self.phases.begin(vec![key], strong(given.label(1), usize::MAX), &names);
            for (column, (_, shown)) in round.columns.iter_mut().zip(&self.columns) {
                column.is_optional = *shown == Shown::Used;
            }
        }
        self.selected = self.phases.rounds.iter().position(|round| round.keys.contains(&key));
        Ok(())
    }
}

fn draw_in_round(round: &mut Round, sent: &[Outgoing<Letter>], given: &Given) -> Result<(), Wrong> {
    if given.mark.name == "outcome" {
        add_outcome(round, strong(given.label(0), usize::MAX));
        return Ok(());
    }
    let name = given.words(1).en;
    let column = round.columns.iter_mut().find(|column| column.name.en == name);
    let column = column.ok_or_else(|| given.expected(1, "the English text of a column", "某一列的英文名称"))?;
    match given.mark.name {
        "message" => send(column, sent, given)?,
        "note" => column.mark(given.node(0)?).items = strong(given.label(2), 1),
        _ => add_count(column, given)?,
    }
    Ok(())
}

/// A value that has come of a round stays. A second one stands beside it, because that is what a wrong rule leads to.
fn add_outcome(round: &mut Round, label: Vec<Item>) {
    let mut earlier = Vec::new();
    for item in &round.outcome {
        if let Item::Value(value) = item {
            earlier.push(value.text.clone());
        }
    }
    match first_value(&label).map(|value| earlier.contains(&value.text)) {
        Some(false) if !earlier.is_empty() => round.outcome.extend(label),
        Some(true) if earlier.len() > 1 => {}
        _ => round.outcome = label,
    }
}

/// It counts on when there are enough answers, because a wrong rule may act on a further one.
fn add_count(column: &mut Column, given: &Given) -> Result<(), Wrong> {
    let empty = Count { what: ANSWERS, from: Vec::new(), needed: given.count(3)?, of: given.count(4)? };
    let count = column.mark(given.node(0)?).count.get_or_insert(empty);
    for node in given.node_list(2)? {
        if !count.from.contains(&node) {
            count.from.push(node);
        }
    }
    Ok(())
}

fn send(column: &mut Column, sent: &[Outgoing<Letter>], given: &Given) -> Result<(), Wrong> {
    let id = field(given.value(0), "id");
    let message = sent.iter().find(|it| id == Some(&Value::Number(it.sent.id.0.into())));
    let sent = message.ok_or_else(|| given.expected(0, "an item of `node.sent`", " `node.sent` 中的一项"))?.sent;
    // A message of a node to itself would not leave its lane.
    if sent.name.from != sent.name.to && column.arrows.iter().all(|arrow| arrow.id != sent.id) {
        column.send(sent, strong(given.label(2), 1), *given.value(3) == Value::Bool(true));
    }
    Ok(())
}

/// Gives the texts among the first items the weight of words. Later ones stay remarks.
fn strong(mut label: Vec<Item>, count: usize) -> Vec<Item> {
    for item in label.iter_mut().take(count) {
        if let Item::Note(text) = item {
            *item = Item::Text(std::mem::take(text));
        }
    }
    label
}
