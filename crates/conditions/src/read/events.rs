//! Parses conditions on an event: its kind, its node, the pseudo-code line that ran, and the invariant that it
//! violated.

use super::{Read, Reader};
use crate::expr::{EventTest, Expr, Kind, Order};
use crate::fault_names::timeline_key;
use crate::mistake::{Expected, Named, Slip};
use crate::token::Token;
use netsplit_sim::{DEEDS, EventId, NodeId};

/// What an event can be, besides what people do.
const KINDS: [&str; 6] = ["boot", "deliver", "send", "timer", "durable", "deed"];
/// What can follow that.
const QUALIFIERS: [&str; 8] = ["at", "from", "to", "after", "before", "concurrent", "happens-before", "happens-after"];

impl Reader<'_> {
    pub(super) fn event(&mut self) -> Read<Expr> {
        self.next();
        let mut test = EventTest { kind: self.kind()?, ..EventTest::default() };
        while let Some(word) = self.word().filter(|word| QUALIFIERS.contains(word)) {
            self.next();
            match word {
                "at" => test.at = Some(self.node()?),
                "from" => test.from = Some(self.node()?),
                "to" => test.to = Some(self.node()?),
                "after" | "happens-after" => test.clock.push((Order::After, self.event_number()?)),
                "before" | "happens-before" => test.clock.push((Order::Before, self.event_number()?)),
                _ => {
                    self.take("with");
                    test.clock.push((Order::Concurrent, self.event_number()?));
                }
            }
        }
        Ok(Expr::Event(test))
    }

    fn kind(&mut self) -> Read<Option<Kind>> {
        let Some(word) = self.word().filter(|word| !QUALIFIERS.contains(word) && !["and", "or"].contains(word)) else {
            return Ok(None);
        };
        let deed = DEEDS.iter().find(|deed| **deed == timeline_key(word)).copied();
        let names = self.names;
        match word {
            "boot" | "starts" => self.next(),
            "deliver" | "gets" | "receive" => {
                self.next();
                return Ok(Some(Kind::Deliver(self.name(Named::Message, &mut names.messages.iter())?)));
            }
            "send" | "sends" => {
                self.next();
                return Ok(Some(Kind::Send(self.name(Named::Message, &mut names.messages.iter())?)));
            }
            "timer" => {
                self.next();
                return Ok(Some(Kind::Timer(self.name(Named::Timer, &mut names.timers.iter())?)));
            }
            "durable" => {
                self.next();
                return Ok(Some(Kind::Durable));
            }
            "deed" | "intervention" => {
                self.next();
                return Ok(Some(Kind::Deed(self.deed()?)));
            }
            _ if deed.is_some() => {
                self.next();
                return Ok(Some(Kind::Deed(deed)));
            }
            _ => return Err(self.unknown(Named::Event, KINDS.iter().chain(&DEEDS).copied())),
        };
        Ok(Some(Kind::Boot))
    }

    /// A name of what there is, if one follows; one in quotes is taken as it is.
    fn name(&mut self, kind: Named, known: &mut dyn Iterator<Item = &String>) -> Read<Option<String>> {
        let known: Vec<&str> = known.map(String::as_str).collect();
        match self.token() {
            Token::Text(text) => {
                let text = text.clone();
                self.next();
                Ok(Some(text))
            }
            Token::Word(word) if known.contains(word) => {
                let word = (*word).to_owned();
                self.next();
                Ok(Some(word))
            }
            Token::Word(word) if !QUALIFIERS.contains(word) && !["and", "or"].contains(word) => {
                Err(self.unknown(kind, known))
            }
            _ => Ok(None),
        }
    }

    fn deed(&mut self) -> Read<Option<&'static str>> {
        let Some(word) = self.word().filter(|word| !QUALIFIERS.contains(word) && !["and", "or"].contains(word)) else {
            return Ok(None);
        };
        let deed = DEEDS.iter().find(|deed| **deed == timeline_key(word)).copied();
        if deed.is_none() {
            return Err(self.unknown(Named::Deed, DEEDS.iter().copied()));
        }
        self.next();
        Ok(deed)
    }

    fn node(&mut self) -> Read<NodeId> {
        let name = match self.token() {
            Token::Word(word) => *word,
            Token::Text(text) => text,
            _ => "",
        };
        let Some(node) = self.node_called(name) else {
            return Err(self.unknown(Named::Node, self.names.nodes.iter().map(String::as_str)));
        };
        self.next();
        Ok(node)
    }

    /// The number of an event that has happened: `#120`, `e120` or `120`.
    fn event_number(&mut self) -> Read<EventId> {
        let number = match self.token() {
            Token::Event(number) => Some(*number),
            Token::Number(number) => u32::try_from(*number).ok(),
            Token::Word(word) => word.strip_prefix('e').and_then(|digits| digits.parse().ok()),
            _ => None,
        };
        let Some(number) = number else { return Err(self.unexpected(Expected::EventNumber)) };
        if number >= self.names.events {
            return Err(self.wrong(Slip::NoEvent(number, self.names.events)));
        }
        self.next();
        Ok(EventId(number))
    }

    /// A line of the pseudo-code: its number, counted from 1 over all of it, or words that it has.
    pub(super) fn line(&mut self) -> Read<Expr> {
        self.next();
        let count = self.names.lines.len();
        let lines: Vec<u16> = match self.token() {
            Token::Number(number) => {
                let found = usize::try_from(*number).ok().filter(|number| (1..=count).contains(number));
                found.and_then(|number| u16::try_from(number - 1).ok()).into_iter().collect()
            }
            Token::Text(text) if !text.trim().is_empty() => {
                let wanted = text.to_lowercase();
                let has = |line: &Vec<String>| line.iter().any(|text| text.to_lowercase().contains(&wanted));
                let found = self.names.lines.iter().enumerate().filter(|(_, line)| has(line));
                found.filter_map(|(number, _)| u16::try_from(number).ok()).collect()
            }
            _ => return Err(self.unexpected(Expected::Line(count))),
        };
        if lines.is_empty() {
            return Err(self.wrong(Slip::NoLine(count)));
        }
        self.next();
        Ok(Expr::Line(lines))
    }

    pub(super) fn violated(&mut self) -> Read<Expr> {
        self.next();
        if !self.take_sign("(") {
            return Ok(Expr::Violated(None));
        }
        let name = match self.token() {
            Token::Word(word) => *word,
            Token::Text(text) => text,
            _ => "",
        };
        let Some(found) = self.names.invariants.iter().find(|known| **known == name).copied() else {
            return Err(self.unknown(Named::Invariant, self.names.invariants.iter().copied()));
        };
        self.next();
        self.need_sign(")")?;
        Ok(Expr::Violated(Some(found)))
    }
}
