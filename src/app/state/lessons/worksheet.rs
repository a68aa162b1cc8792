//! What a teacher has chosen for a worksheet. The browser keeps it, so a reload gives the same problems.

use crate::app::browser;
use netsplit_teaching::practice::{KINDS, Kind, Size};

/// A sheet has at most so many problems, and so many of one kind.
pub(crate) const MOST: usize = 60;
pub(crate) const MOST_OF_KIND: usize = 10;
/// A sheet begins among the first so many seeds of its size, so that its addresses stay short.
const SEEDS: u32 = 1000;
const KEY: &str = "worksheet";

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Worksheet {
    pub size: Size,
    /// The place, among the seeds of that size, of each kind's first problem.
    first: u32,
    /// The kind of each problem, in the order of the course.
    kinds: Vec<&'static Kind>,
}

impl Worksheet {
    /// The one that was chosen last, or an empty one.
    pub fn load() -> Worksheet {
        browser::recall(KEY).and_then(|text| Worksheet::read(&text)).unwrap_or_else(|| {
            // Two teachers do not hand out the same sheet.
            Worksheet {
                size: Size::Medium,
                first: (js_sys::Math::random() * f64::from(SEEDS)) as u32,
                kinds: Vec::new(),
            }
        })
    }

    pub fn store(&self) {
        browser::remember(KEY, &self.write());
    }

    /// `SIZE FIRST KIND KIND …`
    fn write(&self) -> String {
        self.kinds.iter().fold(format!("{} {}", self.size as u8, self.first), |text, kind| text + " " + kind.name)
    }

    fn read(text: &str) -> Option<Worksheet> {
        let mut words = text.split(' ');
        let mut number = || words.next()?.parse::<u32>().ok();
        let mut sheet =
            Worksheet { size: *Size::ALL.get(number()? as usize)?, first: number()? % SEEDS, kinds: Vec::new() };
        for kind in words.filter_map(Kind::named) {
            sheet.set_count(kind, sheet.count(kind) + 1);
        }
        Some(sheet)
    }

    pub fn kinds(&self) -> &[&'static Kind] {
        &self.kinds
    }

    pub fn count(&self, kind: &Kind) -> usize {
        self.kinds.iter().filter(|it| **it == kind).count()
    }

    /// The most problems of a kind that the other kinds leave room for.
    pub fn most(&self, kind: &Kind) -> usize {
        MOST_OF_KIND.min(MOST - self.kinds.len() + self.count(kind))
    }

    pub fn set_count(&mut self, changed: &Kind, count: usize) {
        let mut kinds = Vec::new();
        for kind in KINDS {
            let count = if kind == changed { count.min(self.most(kind)) } else { self.count(kind) };
            kinds.resize(kinds.len() + count, kind);
        }
        self.kinds = kinds;
    }

    /// Goes on to other problems of the same kinds.
    pub fn draw_others(&mut self) {
        self.first = (self.first + 2 * MOST_OF_KIND as u32) % SEEDS;
    }

    /// The seeds from which each kind takes its problems, in order. There are spare ones, because two may give the same problem.
    pub fn seeds(&self) -> impl Iterator<Item = u32> {
        (self.first..self.first + 10 * MOST_OF_KIND as u32).map(|nth| self.size.seed(nth))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stored_sheet_is_read_in_the_order_of_the_course_and_within_the_bounds() {
        assert_eq!(Worksheet::read("2 1007 bully gone retries bully").unwrap().write(), "2 7 retries bully bully");
        assert_eq!([Worksheet::read(""), Worksheet::read("3 0 bully")], [None, None]);
        let names = String::from_iter(KINDS.iter().map(|kind| format!(" {}", kind.name).repeat(MOST_OF_KIND + 1)));
        let full = Worksheet::read(&format!("0 0{names}")).unwrap();
        assert_eq!((full.kinds.len(), full.count(&KINDS[0])), (MOST, MOST_OF_KIND));
    }
}
