//! How a problem is answered: by picking among choices, or by filling in fields.

use super::wording::NONE;
use netsplit_run::drawing::Position;
use netsplit_sim::NodeId;
use netsplit_text::{Bilingual, Localise, told, words};

/// What the learner is asked to give.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Form {
    /// Some of these choices.
    Choices(Picks, Vec<Choice>),
    /// A value in each of these fields.
    Fields(Vec<Field>),
}

/// How many choices an answer has.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Picks {
    /// Exactly one.
    One,
    /// Any number of them, or none. Their order does not count.
    Set,
    /// At least one, each at most once, in an order.
    Sequence,
}

/// Something to pick.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Choice {
    /// The text of its button. `[[x=1]]` is a value.
    pub label: Bilingual,
    /// What can be clicked for it in the figure.
    pub spot: Option<Spot>,
}

/// A part of a figure.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Spot {
    /// A node of any picture.
    Node(NodeId),
    /// An event of a drawing.
    Event(Position),
}

/// A field to type into.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Field {
    /// What it asks for, in a few words.
    pub label: Bilingual,
    /// What it takes.
    pub quantity: Quantity,
    /// The event of a drawing at which it stands. Without one, it stands below the question.
    pub at: Option<Position>,
}

/// What a field takes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Quantity {
    /// A whole number.
    Number(Counted),
    /// So many whole numbers.
    Vector(usize),
    /// A time, which is in milliseconds unless a unit is typed. An answer holds it in microseconds.
    Millis,
    /// The same in seconds.
    Seconds,
    /// A bound on an error in milliseconds, which may follow a ±.
    Tolerance,
}

/// What a number counts. Only the words for that may stand beside it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Counted {
    /// The ticks of a logical clock.
    Ticks,
    /// Messages, or how often one is sent or delivered.
    Messages,
    /// Replicas, or their replies.
    Replicas,
    /// The entries of a log up to an index.
    Entries,
    /// Money.
    Money,
}

/// What somebody has given.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Answer {
    /// The places of the choices, from 0. Those of a set are in order.
    Picks(Vec<usize>),
    /// The numbers of all fields in one row.
    Numbers(Vec<i64>),
}

impl Choice {
    /// A choice that is not in the figure.
    pub(super) fn of(label: impl Localise) -> Choice {
        Choice { label: label.localise(), spot: None }
    }

    /// A node, under its name in a run with these `names`.
    pub(super) fn node(node: NodeId, names: &[String]) -> Choice {
        Choice { label: told!("{}", "{}", names[node.index()]), spot: Some(Spot::Node(node)) }
    }
}

impl Field {
    /// A field below the question.
    pub(super) fn of(label: impl Localise, quantity: Quantity) -> Field {
        Field { label: label.localise(), quantity, at: None }
    }
}

impl Quantity {
    /// How many numbers it adds to an answer.
    pub(crate) fn width(self) -> usize {
        if let Quantity::Vector(width) = self { width } else { 1 }
    }

    /// The unit that stands beside its field; may be empty.
    pub fn unit(self) -> &'static str {
        match self {
            Quantity::Number(_) | Quantity::Vector(_) => "",
            Quantity::Millis | Quantity::Tolerance => "ms",
            Quantity::Seconds => "s",
        }
    }

    /// Its numbers as people write them: `[1,2,0]` or `130.2 s`. A vector has no spaces, at which a line could break.
    pub fn write(self, numbers: &[i64]) -> String {
        let all = Vec::from_iter(numbers.iter().map(i64::to_string)).join(",");
        let digits = match self {
            Quantity::Number(_) => return all,
            Quantity::Vector(_) => return format!("[{all}]"),
            Quantity::Millis | Quantity::Tolerance => 3,
            Quantity::Seconds => 6,
        };
        let (micros, per_unit) = (numbers.first().copied().unwrap_or(0), 10_u64.pow(digits as u32));
        let (sign, micros) = (if micros < 0 { "-" } else { "" }, micros.unsigned_abs());
        let exact = format!("{sign}{}.{:0digits$}", micros / per_unit, micros % per_unit);
        format!("{} {}", exact.trim_end_matches('0').trim_end_matches('.'), self.unit())
    }
}

impl Answer {
    /// The places of its choices. Empty if it fills fields.
    pub fn picks(&self) -> &[usize] {
        if let Answer::Picks(picks) = self { picks } else { &[] }
    }

    /// Its numbers. Empty if it picks choices.
    pub(crate) fn numbers(&self) -> &[i64] {
        if let Answer::Numbers(numbers) = self { numbers } else { &[] }
    }
}

impl Form {
    /// Its choices, if it has any.
    pub fn choices(&self) -> &[Choice] {
        if let Form::Choices(_, choices) = self { choices } else { &[] }
    }

    /// Its fields, if it has any.
    pub fn fields(&self) -> &[Field] {
        if let Form::Fields(fields) = self { fields } else { &[] }
    }

    /// Each field with its part of an answer.
    pub fn filled<'a>(&'a self, answer: &'a Answer) -> Vec<(&'a Field, &'a [i64])> {
        let (mut rest, mut all) = (answer.numbers(), Vec::new());
        for field in self.fields() {
            let Some((own, later)) = rest.split_at_checked(field.quantity.width()) else { break };
            all.push((field, own));
            rest = later;
        }
        all
    }

    /// An answer in words.
    pub fn write(&self, answer: &Answer) -> Bilingual {
        let mut parts = Vec::new();
        for choice in answer.picks().iter().filter_map(|place| self.choices().get(*place)) {
            parts.push(choice.label.clone());
        }
        for (Field { label, quantity, .. }, numbers) in self.filled(answer) {
            let value = quantity.write(numbers);
            parts.push(match self.fields() {
                [_] => told!("{value}", "{value}"),
                _ => told!([label], "{label}: {value}", "{label}：{value}"),
            });
        }
        let between = match self {
            Form::Choices(Picks::Sequence, _) => words(" → ", " → "),
            Form::Choices(..) => words(", ", "、"),
            Form::Fields(_) => words("; ", "；"),
        };
        if parts.is_empty() { NONE.localise() } else { Bilingual::joined(&parts, between) }
    }
}
