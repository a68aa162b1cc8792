//! Errors in a condition, with their positions.

use crate::words::quoted;
use std::fmt;

/// What is wrong, where, and what would be accepted there.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mistake {
    /// How many characters stand before it...
    pub at: usize,
    /// ...and how many are wrong; at least one.
    pub length: usize,
    /// What is wrong with them, and what would be right...
    pub slip: Slip,
    /// ...in English.
    pub what: String,
}

/// What can be wrong with a condition.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Slip {
    /// It has so many bytes, and may have so many.
    TooLong(usize, usize),
    /// More conditions than this stand in each other.
    TooDeep(usize),
    /// The language has no such character.
    Character(char),
    /// It begins like a number and is neither a whole number nor a time.
    Number(String),
    /// A text has no closing quote.
    OpenText,
    /// What follows `#` is no number.
    EventNumber,
    /// A field is named, and no node that has it.
    WhoseField,
    /// The run has no event of this number; it has so many.
    NoEvent(u32, u32),
    /// The pseudo-code has no such line; it has so many.
    NoLine(usize),
    /// The condition ends where something must follow.
    Missing(Expected),
    /// Something else must stand here.
    Misplaced(String, Expected),
    /// Nothing in this run has the name.
    Unknown {
        /// What was written.
        given: String,
        /// What it should name.
        kind: Named,
        /// The name that was probably meant.
        meant: Option<String>,
        /// The names there are, as many as one reads.
        known: Vec<String>,
    },
}

/// What can stand at a place of a condition.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Expected {
    /// `and`, `or`, or the end.
    Conjunction,
    /// This sign.
    Sign(&'static str),
    /// A sign or word that compares.
    Relation,
    /// Something that can be compared.
    Operand,
    /// Any name.
    Name,
    /// The name of a field.
    FieldName,
    /// A whole number or a name.
    Index,
    /// The number of an event.
    EventNumber,
    /// One of so many lines of the pseudo-code.
    Line(usize),
    /// One of these names.
    One(Named, Vec<String>),
}

/// What names stand for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Named {
    /// A kind of nodes.
    Group,
    /// A node.
    Node,
    /// A field.
    Field,
    /// A field of a field.
    FieldHere,
    /// A kind of event.
    Event,
    /// A type of message.
    Message,
    /// A timer.
    Timer,
    /// Something that people do to a run.
    Deed,
    /// An invariant.
    Invariant,
    /// What a condition can begin with.
    Beginning,
    /// A word that states hold.
    Word,
}

/// So much of a long condition is shown on each side of the mistake.
const AROUND: usize = 36;

impl Mistake {
    pub(crate) fn new(at: usize, length: usize, slip: Slip) -> Mistake {
        Mistake { at, length, what: slip.to_string(), slip }
    }
    /// The condition with a line under it that points at the mistake.
    pub fn under(&self, text: &str) -> String {
        let shown = |c: char| if c.is_control() { ' ' } else { c };
        let first = self.at.saturating_sub(AROUND);
        let last = self.at + self.length.min(AROUND) + AROUND;
        let (before, after) =
            (if first > 0 { "…" } else { "" }, if text.chars().nth(last).is_some() { "…" } else { "" });
        let line: String = text.chars().skip(first).take(last - first).map(shown).collect();
        let indent = " ".repeat(self.at - first + before.chars().count());
        format!("{before}{line}{after}\n{indent}{}", "^".repeat(self.length.min(AROUND)))
    }
}

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "at character {}: {}", self.at + 1, self.what)
    }
}
impl std::error::Error for Mistake {}

impl fmt::Display for Slip {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Slip::TooLong(bytes, most) => write!(f, "a condition has {most} bytes at most, and this one has {bytes}"),
            Slip::TooDeep(most) => write!(f, "conditions may stand in each other {most} deep, and not deeper"),
            Slip::Character(c) => write!(f, "{} means nothing here; texts stand in quotes", quoted(&c.to_string())),
            Slip::Number(given) => write!(
                f,
                "{} is neither a whole number nor a time: a time has a unit (ns, us, ms, s), like 150ms",
                quoted(given)
            ),
            Slip::OpenText => f.write_str("this text has no end: the closing quote is missing"),
            Slip::EventNumber => f.write_str("an event is written with its number, as #120"),
            Slip::WhoseField => f.write_str(
                "whose? A field belongs to a node: write `any node.…`, `all nodes.…`, or a node's name before the dot",
            ),
            Slip::NoEvent(number, 0) => write!(f, "there is no event #{number} so far: there are none yet"),
            Slip::NoEvent(number, events) => {
                write!(f, "there is no event #{number} so far: there are up to #{}", events - 1)
            }
            Slip::NoLine(count) => write!(f, "there is no such line: {} can stand here", Expected::Line(*count)),
            Slip::Missing(expected) => write!(f, "something is missing here: {expected} can follow"),
            Slip::Misplaced(given, expected) => write!(f, "{} cannot stand here: {expected} can", quoted(given)),
            Slip::Unknown { given, kind, meant, known } => {
                write!(f, "{} is not {kind}: ", quoted(given))?;
                if let Some(meant) = meant {
                    write!(f, "did you mean {meant}? ")?;
                }
                write!(f, "known: {}", listed(known))?;
                if *kind == Named::Word { f.write_str(" (a text in quotes is taken as it is)") } else { Ok(()) }
            }
        }
    }
}

impl fmt::Display for Expected {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Expected::Conjunction => "`and`, `or` or nothing more",
            Expected::Sign(sign) => return write!(f, "`{sign}`"),
            Expected::Relation => "==, !=, <, <=, >, >= or `contains`",
            Expected::Operand => "a field, a word, a number, a time or a text in quotes",
            Expected::Name => "a name",
            Expected::FieldName => "the name of a field",
            Expected::Index => "a whole number or a name",
            Expected::EventNumber => "the number of an event, as #120,",
            Expected::Line(count) => {
                return write!(f, "the number of a line (1 to {count}), or some of its words in quotes");
            }
            Expected::One(kind, known) => return write!(f, "{kind} ({})", listed(known)),
        })
    }
}

impl fmt::Display for Named {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Named::Group => "a kind of nodes",
            Named::Node => "a node",
            Named::Field => "a field",
            Named::FieldHere => "a field here (in quotes any name is taken as it is)",
            Named::Event => "a kind of event",
            Named::Message => "a type of message of this protocol",
            Named::Timer => "a timer of this protocol",
            Named::Deed => "anything that can be done to a run",
            Named::Invariant => "an invariant of this protocol",
            Named::Beginning => "how a condition begins",
            Named::Word => "a word that this run knows",
        })
    }
}

/// `a, b, c`.
fn listed(names: &[String]) -> String {
    if names.is_empty() { "none".to_owned() } else { names.join(", ") }
}
