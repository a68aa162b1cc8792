//! The course that the reader follows, which is Netsplit's own or a teacher's, and where they stand in it.

pub(crate) mod item;

use super::progress;
use crate::app::browser::load::Load;
use crate::app::browser::site_files;
use crate::locale::ErrorMessage;
use netsplit_run::course::{Course, Section};
use netsplit_run::file;
use netsplit_teaching::address::{Address, AddressError, SitePath};
use std::rc::Rc;

/// A course file with its items in one row.
#[derive(PartialEq)]
pub(crate) struct Listing {
    /// Nothing for Netsplit's own course.
    pub path: Option<SitePath>,
    pub course: Course,
    pub entries: Vec<Entry>,
}

/// An item, before its file is loaded.
#[derive(PartialEq)]
pub(crate) struct Entry {
    /// The place of its section, and its own place there, both from 0.
    pub section: usize,
    pub place: usize,
    /// The fragment that opens it, which may name a step.
    pub fragment: String,
    /// What that is, or why it is nothing.
    pub address: Result<Address, AddressError>,
}

impl Entry {
    /// Its item, with the title from its file.
    pub async fn load(&self) -> Result<Rc<item::Item>, ErrorMessage> {
        item::load(self.address.clone()?).await
    }
}

impl Listing {
    pub fn new(path: Option<SitePath>, course: Course) -> Listing {
        let mut entries = Vec::new();
        for (section, Section { items, .. }) in course.sections.iter().enumerate() {
            for (place, written) in items.iter().enumerate() {
                let fragment = Address::fragment_of_item(written, path.as_ref());
                let address = fragment.clone().and_then(|fragment| Ok(Address::parse(&fragment)?.0));
                entries.push(Entry { section, place, fragment: fragment.unwrap_or_default(), address });
            }
        }
        Listing { path, course, entries }
    }

    pub fn built_in() -> Listing {
        Listing::new(None, netsplit_teaching::course::built_in())
    }

    /// The site's labs, which are listed like any course.
    pub async fn of_labs() -> Result<Listing, ErrorMessage> {
        let text = site_files::built_in_text("labs/course.toml").await?;
        Ok(Listing::new(None, file::course(&text).map_err(site_files::outdated)?))
    }

    /// The course of a file beside the page.
    pub async fn load(path: SitePath) -> Result<Listing, ErrorMessage> {
        let course = file::course(&site_files::text(&path).await?).map_err(|error| path.error(error))?;
        Ok(Listing::new(Some(path), course))
    }

    /// Whether the item with this index is the first of a section that has an opening.
    pub fn has_opening_before(&self, index: usize) -> bool {
        let has_opening = |entry: &Entry| !self.course.sections[entry.section].about.en.is_empty();
        self.entries.get(index).is_some_and(|entry| entry.place == 0 && has_opening(entry))
    }

    /// The address of the item with this index, if it has one.
    pub fn address(&self, index: usize) -> Option<&Address> {
        self.entries.get(index)?.address.as_ref().ok()
    }
}

pub(crate) struct CourseState {
    pub listing: Rc<Listing>,
    /// The teacher's course that was opened last, even if the reader has gone back to Netsplit's.
    pub teachers: Option<SitePath>,
    /// The index of the item that was last opened from the course.
    pub entered: Option<usize>,
    /// The index of the item that the opening of its section was last shown for.
    pub announced: Option<usize>,
    /// The teacher's course that the reader is about to follow, and the item that they are about to continue with.
    pub next_course: Load,
    pub next_item: Load,
    /// The address that asked for the open run. A link or a file of notes is known only by this, and not by its scenario's name.
    asked: Option<Address>,
    /// The address of what is open, and its index if the course has it.
    open: Option<(Address, Option<usize>)>,
}

impl CourseState {
    pub fn new(listing: Listing) -> CourseState {
        let mut state = CourseState::unvisited(listing);
        state.read_progress();
        state
    }

    /// Reads where the reader stands from the browser's storage.
    pub fn read_progress(&mut self) {
        let fragments = Vec::from_iter(self.listing.entries.iter().map(|entry| entry.fragment.as_str()));
        self.entered = progress::entered(self.listing.path.as_ref(), &fragments);
        self.teachers = progress::course();
    }

    fn unvisited(listing: Listing) -> CourseState {
        let (listing, next_course, next_item) = (Rc::new(listing), Load::default(), Load::default());
        CourseState {
            listing,
            teachers: None,
            entered: None,
            announced: None,
            next_course,
            next_item,
            asked: None,
            open: None,
        }
    }

    /// Follows another course, with the same thing open.
    pub fn choose(&mut self, listing: Listing) {
        *self = CourseState { asked: self.asked.take(), ..CourseState::new(listing) };
    }

    /// Takes note of the address that has asked for another run, if one has.
    pub fn open_run(&mut self, asked: Option<Address>) {
        (self.asked, self.open, self.next_item) = (asked, None, Load::default());
    }
    /// That address.
    pub fn asked(&self) -> Option<&Address> {
        self.asked.as_ref()
    }

    /// Takes note of what is open: a run, or else a lesson, a chapter or a theory page.
    pub fn follow(&mut self, address: Address, is_run: bool) {
        if self.open.as_ref().is_some_and(|(known, _)| *known == address) {
            return;
        }
        if !is_run {
            self.asked = None;
        }
        let index = self.asked.as_ref().and_then(|asked| self.find(asked)).or_else(|| self.find(&address));
        self.open = Some((address, index));
    }

    /// Whether the course lists an address.
    pub fn has(&self, address: &Address) -> bool {
        self.find(address).is_some()
    }

    fn find(&self, address: &Address) -> Option<usize> {
        let is_it = |index: &usize| self.listing.address(*index) == Some(address);
        // A course may list an item twice.
        self.entered.filter(is_it).or_else(|| (0..self.listing.entries.len()).find(is_it))
    }

    /// Notes that an item is opened from the course.
    pub fn enter(&mut self, index: usize) {
        let Some(Entry { fragment, address: Ok(address), .. }) = self.listing.entries.get(index) else { return };
        progress::open(address, fragment);
        progress::enter(self.listing.path.as_ref(), index, fragment);
        (self.entered, self.open) = (Some(index), None);
    }

    /// The index of what is open, if the course has it.
    pub fn current(&self) -> Option<usize> {
        self.open.as_ref()?.1
    }
    /// Whether the reader has come to what is open through the course. A run or a lab has its own sequel otherwise.
    pub fn has_led_here(&self) -> bool {
        self.current().is_some() && self.current() == self.entered
    }
    /// The index of the item after what is open.
    pub fn next(&self) -> Option<usize> {
        (self.current()? + 1..self.listing.entries.len()).find(|index| self.listing.address(*index).is_some())
    }
}

/// The indices of so many items, in the order in which to look for one to continue with. It begins where the reader was last,
/// so an item that they have skipped does not hold them up.
pub(crate) fn order_to_continue(count: usize, entered: Option<usize>) -> impl Iterator<Item = usize> {
    let first = entered.unwrap_or(0);
    (first..count).chain(0..first)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_item_is_found_under_any_spelling_and_where_it_was_entered() {
        let text = "title = 'Mine'\n[[section]]\ntitle = 'A'\nitems = ['raft/calm', 'lesson/gossip/2', 'file/a.toml', 'raft/calm']";
        let parse = |fragment| Address::parse(fragment).unwrap().0;
        let asked_place = |asked: Option<&'static str>, address, entered| {
            let listing = Listing::new(None, file::course(text).unwrap());
            let mut state = CourseState { entered, asked: asked.map(parse), ..CourseState::unvisited(listing) };
            state.follow(parse(address), true);
            (state.current(), state.next(), state.has_led_here())
        };
        let place = |address, entered| asked_place(None, address, entered);
        assert_eq!(asked_place(Some("file/a.toml/2"), "raft/calm", Some(2)), (Some(2), Some(3), true));
        assert_eq!(place("lesson/gossip", None), (Some(1), Some(2), false));
        assert_eq!(place("file/%61.toml", Some(2)), (Some(2), Some(3), true));
        assert_eq!(place("raft/calm", Some(1)), (Some(0), Some(1), false));
        assert_eq!(place("raft/calm", Some(3)), (Some(3), None, true));
        assert_eq!(place("raft/intro", Some(3)), (None, None, false));
    }
}
