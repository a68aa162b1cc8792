//! The open lesson as a whole: the captions of its steps, and the time at which it ends.

use super::lesson::LessonState;
use netsplit_sim::Time;
use netsplit_teaching::address::Address;
use netsplit_teaching::lesson::{Outline, outline};
use netsplit_text::Bilingual;

/// Finding them plays the whole lesson, so they are kept while the lesson's address stays the same.
#[derive(Default)]
pub(crate) struct LessonOutline(Option<(Address, Option<Outline>)>);

impl LessonOutline {
    /// Takes note of the lesson that is open, if one is.
    pub fn follow(&mut self, open: Option<&LessonState>) {
        if self.0.as_ref().map(|(address, _)| address) != open.map(|open| &open.file.address) {
            self.0 = open.map(|open| (open.file.address.clone(), outline(open.lesson())));
        }
    }

    fn get(&self) -> Option<&Outline> {
        self.0.as_ref()?.1.as_ref()
    }
    /// The caption of a step, from 0.
    pub fn caption(&self, place: usize) -> Option<&Bilingual> {
        self.get()?.captions.get(place)?.as_ref()
    }
    /// A little after the lesson's last moment; nothing outside a lesson.
    pub fn end(&self) -> Option<Time> {
        let Time(end) = self.get()?.end;
        Some(Time(end + end / 20))
    }
}
