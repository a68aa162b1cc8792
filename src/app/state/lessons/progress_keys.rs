//! The keys under which progress is stored, and the words by which its lists name items.

use netsplit_run::link::lesson::PREFIX;
use netsplit_sim::digest::digest;
use netsplit_teaching::address::Address;
use netsplit_teaching::course;
use std::collections::BTreeSet;
use std::sync::LazyLock;

/// The lessons that were taken to their end or the practice that is done, and the items of courses that were opened.
pub(crate) const TAKEN: &str = "lessons";
pub(crate) const OPENED: &str = "opened";
/// The puzzles that were finished with hints that name moves.
pub(crate) const SHOWN: &str = "shown";
/// The teacher's course, and whether the reader has left it.
pub(crate) const COURSE: &str = "course";
pub(crate) const HAS_LEFT: &str = "left-course";
/// The item that was opened last. For a teacher's course, its path follows the key.
pub(crate) const PLACE: &str = "place";
/// Releases before 0.2.0 kept one such item for all courses of a site. It is only read.
pub(crate) const ENTERED: &str = "entered";

/// What a list has for a fragment: the name of a built-in lesson, or else a digest, because a link can be long.
pub(super) fn entry(fragment: &str) -> String {
    let name = fragment.strip_prefix(PREFIX).filter(|name| Address::of_lesson(name).is_some());
    name.map_or_else(|| format!("{:x}", digest(fragment)), str::to_owned)
}

/// Whether a word of a list stands for something that comes with Netsplit, and so is the same on every site.
pub(crate) fn is_built_in(word: &str) -> bool {
    static ITEMS: LazyLock<BTreeSet<String>> = LazyLock::new(|| {
        course::built_in().sections.iter().flat_map(|section| &section.items).map(|item| entry(item)).collect()
    });
    ITEMS.contains(word) || Address::of_lesson(word).is_some()
}
