//! Chooses the mixed problems that end a chapter.

use super::log::MIXED;
use crate::app::state::lessons::course::Listing;
use netsplit_teaching::address::Address;
use netsplit_teaching::course::Chapter;
use netsplit_teaching::practice::{Kind, Size};

/// The kind and the size of a chapter's problem after those that were `asked`. In a course that lists no kinds beside the item,
/// they are those of Netsplit's own. `chance`, from 0 to below 1, chooses among the kinds that were asked least often.
pub(crate) fn next(
    listing: &Listing,
    chapter: &'static Chapter,
    asked: &[&'static Kind],
    chance: f64,
) -> Option<(&'static Kind, Size)> {
    let (own, earlier) = kinds(listing, chapter).or_else(|| kinds(&Listing::built_in(), chapter))?;
    let place = asked.len() % MIXED;
    let size = if place < MIXED / 2 { Size::Medium } else { Size::Large };
    // A chapter with few kinds takes turns with the earlier ones, so that the reader must first see which rule applies.
    let mut due = if own.len() >= MIXED || earlier.is_empty() || place.is_multiple_of(2) { own } else { earlier };
    let count = |kind: &&Kind| asked.iter().filter(|it| *it == kind).count();
    let least = due.iter().map(count).min()?;
    due.retain(|kind| count(kind) == least);
    Some((*due.get((chance * due.len() as f64) as usize)?, size))
}

/// The kinds in the item's section, of which there is at least one, and those in the sections before it.
fn kinds(listing: &Listing, chapter: &'static Chapter) -> Option<(Vec<&'static Kind>, Vec<&'static Kind>)> {
    let section = listing.entries.iter().find(|entry| entry.address == Ok(Address::Mixed(chapter)))?.section;
    let (mut own, mut earlier) = (Vec::new(), Vec::new());
    for entry in listing.entries.iter().filter(|entry| entry.section <= section) {
        if let Ok(Address::Practice(kind)) = entry.address {
            if entry.section == section { own.push(kind) } else { earlier.push(kind) }
        }
    }
    (!own.is_empty()).then_some((own, earlier))
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_run::file;
    use netsplit_teaching::course::CHAPTERS;

    #[test]
    fn a_chapter_mixes_its_kinds_with_those_that_its_course_has_taught() {
        let text = "title = 'Mine'\n[[section]]\ntitle = 'A'\nitems = ['practice/retries']\n[[section]]\ntitle = 'B'\n\
                    items = ['practice/who-can-win', 'practice/safe-entries', 'practice/mixed/raft', 'practice/mixed/none']\n\
                    [[section]]\ntitle = 'C'\nitems = ['practice/bully']";
        let listing = Listing::new(None, file::course(text).unwrap());
        let raft = CHAPTERS.iter().find(|chapter| chapter.name == "raft").unwrap();
        assert_eq!(round(&listing, raft, 0.0), ["who-can-win", "retries", "safe-entries", "retries", "who-can-win"]);
        assert!(CHAPTERS.iter().all(|chapter| round(&listing, chapter, 0.99).len() == MIXED));
    }

    #[test]
    fn any_kind_can_come_in_the_first_round() {
        let listing = Listing::built_in();
        for chapter in CHAPTERS {
            let rounds = Vec::from_iter((0..50).map(|nth| round(&listing, chapter, f64::from(nth) / 50.0)));
            let (own, earlier) = kinds(&listing, chapter).unwrap();
            assert!(own.iter().all(|kind| rounds.iter().any(|round| round[0] == kind.name)), "{}", chapter.name);
            if own.len() >= MIXED {
                assert!(rounds.iter().all(|round| (1..MIXED).all(|place| !round[..place].contains(&round[place]))));
            } else {
                assert!(
                    earlier.iter().all(|kind| rounds.iter().any(|round| round[1] == kind.name)),
                    "{}",
                    chapter.name
                );
            }
        }
    }

    fn round(listing: &Listing, chapter: &'static Chapter, chance: f64) -> Vec<&'static str> {
        let mut asked = Vec::new();
        for _ in 0..MIXED {
            asked.extend(next(listing, chapter, &asked, chance).map(|(kind, _)| kind));
        }
        asked.iter().map(|kind| kind.name).collect()
    }
}
