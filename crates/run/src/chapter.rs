//! The reading of a chapter of Netsplit's course. Each of its parts stands beside a note of a run.

use netsplit_text::Bilingual;

/// The reading of a chapter.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Reading {
    /// What it is called. The chapter's own title is in the course's file.
    pub title: Bilingual,
    /// The chapter's problem, in a line.
    pub about: Bilingual,
    /// The papers and books that it follows.
    pub sources: Vec<String>,
    /// Its parts, in order. There is at least one.
    pub parts: Vec<Part>,
}

/// A few paragraphs with their figure.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Part {
    /// Its heading.
    pub caption: Bilingual,
    /// Its Markdown. Bold marks a term where it is defined, and `[words](raft.md)` links to a protocol's article.
    pub text: Bilingual,
    /// The run in its figure.
    pub figure: Figure,
    /// The place of the note that the figure shows, from 0.
    pub note: usize,
}

/// The run that a part shows.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Figure {
    /// A scenario of the gallery that has notes, by its full name.
    Gallery(String),
    /// A file of notes that was made for the reading, by its name in `crates/teaching/course/figures`.
    Own(String),
}

impl Figure {
    /// The path of its notes in the site.
    pub fn file(&self) -> String {
        match self {
            Figure::Gallery(scenario) => format!("notes/{scenario}.toml"),
            Figure::Own(name) => format!("netsplit-course/figures/{name}.toml"),
        }
    }

    /// The address that plays it.
    pub fn address(&self) -> String {
        match self {
            Figure::Gallery(scenario) => scenario.clone(),
            Figure::Own(_) => format!("file/{}", self.file()),
        }
    }
}

impl Part {
    /// The terms that it defines, in English and in Chinese.
    pub fn terms(&self) -> Bilingual<Vec<&str>> {
        let bold = |text| str::split(text, "**").skip(1).step_by(2).collect();
        Bilingual { en: bold(&self.text.en), zh: bold(&self.text.zh) }
    }
}
