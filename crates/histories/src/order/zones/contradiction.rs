//! Describes a contradiction between zones in the user's terms.

use super::accesses::Found;
use super::chains::{Clash, Zone};
use super::{FIRST, Search};
use crate::verdict::Contradiction;

impl Clash {
    /// The operations that it names.
    pub(super) fn operations(&self) -> Vec<usize> {
        match self {
            Clash::NoSource(read) => vec![*read],
            Clash::Twice { write, replaced: [one, other] } => vec![*write, *one, *other],
            Clash::Round(all) => all.clone(),
            Clash::Within { first, then } => vec![*first, *then],
            Clash::Between(one, other) => vec![one.answered.1, one.asked.1, other.answered.1, other.asked.1],
        }
    }
}

impl Search {
    /// What is wrong, by places in the history; nothing if that takes more than a sentence.
    pub(super) fn contradiction(&self, clash: &Clash) -> Option<Contradiction> {
        match clash {
            Clash::NoSource(read) => self.found_nothing(*read),
            Clash::Round(_) => None,
            Clash::Twice { write, replaced: [one, other] } => Some(Contradiction::ReplacedTwice {
                wrote: self.place(*write),
                first: self.place(*one)?,
                second: self.place(*other)?,
            }),
            Clash::Within { first, then } if self.sources[*then] == Some(*first) => {
                Some(Contradiction::NotYetWritten { read: self.place(*then)?, write: self.place(*first)? })
            }
            Clash::Within { first, then } => self.stale(*first, *then, self.sources[*first]),
            Clash::Between(one, other) => self.between(*one, *other),
        }
    }

    fn place(&self, access: usize) -> Option<usize> {
        Some(self.accesses.places[access]).filter(|_| access != FIRST)
    }

    fn found_nothing(&self, read: usize) -> Option<Contradiction> {
        let all = &self.accesses.all;
        if all[read].to == super::NEVER {
            return None;
        }
        if let Found::IsNot(_) = all[read].found {
            return Some(Contradiction::RefusedWrongly { refused: self.place(read)? });
        }
        let before = |write: &usize| *write != read && all[*write].from < all[read].to;
        let writers = || self.accesses.wrote_what_was_read(read);
        let Some(first) = writers().find(|write| *write != read) else {
            return Some(Contradiction::NeverWritten { read: self.place(read)? });
        };
        match writers().filter(before).max_by_key(|write| all[*write].from) {
            None => Some(Contradiction::NotYetWritten { read: self.place(read)?, write: self.place(first)? }),
            older => self.stale(read, self.accesses.shown_otherwise(read)?, older),
        }
    }

    /// A value was found although a newer one had been there before that was asked for.
    fn stale(&self, read: usize, newer: usize, older: Option<usize>) -> Option<Contradiction> {
        if self.accesses.all[read].found == Found::Nothing {
            return None;
        }
        let overwrote = if self.accesses.all[newer].wrote.is_some() { None } else { self.sources[newer] };
        Some(Contradiction::Stale {
            read: self.place(read)?,
            newer: self.place(newer)?,
            overwrote: overwrote.and_then(|write| self.place(write)),
            older: older.and_then(|older| self.place(older)),
        })
    }

    /// Of two chains, each of which would have to come first: the one whose last question was asked later was over.
    fn between(&self, one: Zone, other: Zone) -> Option<Contradiction> {
        let all = &self.accesses.all;
        let (old, new) = if one.asked.0 > other.asked.0 { (one, other) } else { (other, one) };
        let read = old.asked.1;
        // Of the newer value one operation alone may show both that it was newer and that it was there in time.
        let alone = |at: &usize| all[*at].from > old.answered.0 && all[*at].to < old.asked.0;
        let newer = [new.asked.1, new.answered.1].into_iter().find(alone).unwrap_or(new.answered.1);
        let wrote = self.sources[read].filter(|write| all[*write].to < all[newer].from);
        self.stale(read, newer, Some(wrote.unwrap_or(old.answered.1)))
    }
}
