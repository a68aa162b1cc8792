//! A course as data: sections that list scenarios, lessons and exercises in order (`docs/teaching.md`).

use netsplit_sim::Bilingual;

/// A course. Its Chinese is the English where nobody has translated it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Course {
    /// What it is called.
    pub title: Bilingual,
    /// What it teaches; may be empty.
    pub about: Bilingual,
    /// Its sections, in order.
    pub sections: Vec<Section>,
    /// Further files and folders beside the course file that are published with it, as written.
    pub files: Vec<String>,
}

/// A part of a course, such as a week.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Section {
    /// What it is called.
    pub title: Bilingual,
    /// The few sentences that open it; may be empty.
    pub about: Bilingual,
    /// What it lists, as written: files beside the course file, and names such as `lesson/split-brain`.
    pub items: Vec<String>,
}
