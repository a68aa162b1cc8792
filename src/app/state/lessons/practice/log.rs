//! The answers that the reader has given. All that the page knows of their practice follows from this list, so two browsers' lists
//! can simply be joined.

use crate::app::state::labs::sites;
use netsplit_teaching::address::Address;
use netsplit_teaching::course::Chapter;
use netsplit_teaching::practice::{KINDS, Kind, Size};
use netsplit_text::SharedSort;

/// Its key in the browser's storage. Each answer is a word: `KIND,SEED,right,SECONDS,ITEM`.
const KEY: &str = "practice";
/// A kind is done after so many right answers in a row.
pub(crate) const IN_A_ROW: usize = 3;
/// A chapter ends with so many mixed problems, and so many of them must be right.
pub(crate) const MIXED: usize = 5;
pub(crate) const MIXED_RIGHT: usize = 4;
/// A kind that has not been asked for so many seconds is reviewed.
const WEEK: u64 = 7 * 24 * 60 * 60;

/// The first answer to a problem. Later ones do not count, because the reader has seen the key.
pub(crate) struct Attempt {
    pub kind: &'static Kind,
    pub seed: u32,
    pub is_right: bool,
    /// In seconds since 1970.
    pub time: u64,
    /// What the reader was working on: the kind, a chapter's mixed problems, or the review.
    pub item: Address,
}

impl Attempt {
    /// Nothing if it is damaged, or of a kind that a later release has added.
    fn read(word: &str) -> Option<Attempt> {
        let [kind, seed, result, time, item] = *Vec::from_iter(word.split(',')) else { return None };
        let (seed, time) = (seed.parse().ok()?, time.parse().ok()?);
        Some(Attempt {
            kind: Kind::named(kind)?,
            seed,
            is_right: result == "right",
            time,
            item: Address::parse(item).ok()?.0,
        })
    }

    /// Adds it to the stored list.
    pub fn keep(&self) {
        let Attempt { kind, seed, time, item, .. } = self;
        let result = if self.is_right { "right" } else { "wrong" };
        let all = format!("{} {},{seed},{result},{time},{item}", sites::recall(KEY).unwrap_or_default(), kind.name);
        sites::store(KEY, all.trim_start());
    }
}

/// All attempts, the earliest first.
pub(crate) struct Log(Vec<Attempt>);

/// The time, as an attempt has it.
pub(crate) fn now() -> u64 {
    (js_sys::Date::now() / 1000.0) as u64
}

impl Log {
    pub fn load() -> Log {
        Log::read(&sites::recall(KEY).unwrap_or_default())
    }

    fn read(stored: &str) -> Log {
        let mut all = Vec::from_iter(stored.split_whitespace().filter_map(Attempt::read));
        all.shared_sort_by_key(|attempt| attempt.time);
        Log(all)
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The latest first.
    fn of(&self, kind: &'static Kind) -> impl Iterator<Item = &Attempt> {
        self.0.iter().rev().filter(move |attempt| attempt.kind == kind)
    }

    pub fn has(&self, kind: &'static Kind, seed: u32) -> bool {
        self.of(kind).any(|attempt| attempt.seed == seed)
    }

    /// How many of a kind's latest answers were right.
    pub fn in_a_row(&self, kind: &'static Kind) -> usize {
        self.of(kind).take_while(|attempt| attempt.is_right).count()
    }

    /// The size of its next problem. Three right answers in a row go from small to large.
    pub fn next_size(&self, kind: &'static Kind) -> Size {
        Size::ALL.get(self.in_a_row(kind)).copied().unwrap_or(Size::Large)
    }

    /// Whether each answer to a chapter's mixed problems was right, the earliest first.
    pub fn mixed(&self, chapter: &'static Chapter) -> Vec<bool> {
        self.0
            .iter()
            .filter(|attempt| attempt.item == Address::Mixed(chapter))
            .map(|attempt| attempt.is_right)
            .collect()
    }

    /// The kinds of those problems.
    pub fn mixed_kinds(&self, chapter: &'static Chapter) -> Vec<&'static Kind> {
        self.0.iter().filter(|attempt| attempt.item == Address::Mixed(chapter)).map(|attempt| attempt.kind).collect()
    }

    /// The kinds to review, each with the size of its problem. That which was asked longest ago comes first.
    pub fn to_review(&self, now: u64) -> Vec<(&'static Kind, Size)> {
        let mut due = Vec::new();
        for kind in KINDS {
            let Some(latest) = self.of(kind).next() else { continue };
            // A right answer just after the explanation proves little, so only one in a review settles a miss.
            let mut unsettled = self.of(kind).take_while(|it| !(it.is_right && it.item == Address::Review));
            let stale = (now.saturating_sub(latest.time) >= WEEK).then_some(latest);
            if let Some(attempt) = unsettled.find(|attempt| !attempt.is_right).or(stale) {
                due.push((latest.time, kind, Size::of(attempt.seed)));
            }
        }
        due.shared_sort_by_key(|(time, ..)| *time);
        due.into_iter().map(|(_, kind, size)| (kind, size)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `A` and `B` stand for two kinds.
    fn log(stored: &str) -> Log {
        Log::read(&stored.replace('A', KINDS[0].name).replace('B', KINDS[1].name))
    }

    #[test]
    fn a_row_follows_the_times_of_joined_lists_and_skips_what_is_damaged() {
        let row = |stored| log(stored).in_a_row(&KINDS[0]);
        assert_eq!(row("A,1,right,1,practice/A B,1,wrong,2,practice/B A,2,right,3,practice/review"), 2);
        assert_eq!(row("A,1,right,1,practice/A A,3,right,3,practice/A A,2,wrong,2,practice/A"), 1);
        assert_eq!(row("A,1,right,1,practice/A A,x,wrong,2,practice/A later-kind,1,wrong,3,course , A"), 1);
    }

    #[test]
    fn the_review_asks_what_was_missed_and_what_is_a_week_old() {
        let due = |stored: &str, now| log(stored).to_review(now);
        let missed = "B,1,right,5,practice/B A,15,wrong,10,practice/A A,1,right,20,practice/A";
        assert_eq!(due(missed, 30), [(&KINDS[0], Size::Medium)]);
        assert_eq!(due(missed, WEEK + 5), [(&KINDS[1], Size::Small), (&KINDS[0], Size::Medium)]);
        assert_eq!(due(&format!("{missed} A,16,right,30,practice/review"), 40), []);
        assert_eq!(due(&format!("{missed} A,50,wrong,30,practice/review"), 40), [(&KINDS[0], Size::Large)]);
    }
}
