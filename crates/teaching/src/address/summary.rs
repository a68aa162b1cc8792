//! What a list says of an address: its kind, its title and its length.

use super::Address;
use crate::practice::Kind;
use netsplit_protocols::picture::PictureKind;
use netsplit_run::file::{self, FileError, parse_reading};
use netsplit_run::lab::LabFile;
use netsplit_run::{Scenario, gallery};
use netsplit_text::{Bilingual, Localise, Words, told, words};

/// How fast somebody reads who also looks at the figures.
const WORDS_A_MINUTE: u32 = 130;
const LESSON: Words = words("Lesson", "互动课");
const LAB: Words = words("Lab", "实验");
const RUN: Words = words("Run", "运行");

/// What a list says of an item.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Summary {
    /// What it is, such as a lesson.
    pub kind: Words,
    /// What it is called. A run with notes goes by its question.
    pub title: Bilingual,
    /// A sentence about it; may be empty.
    pub about: Bilingual,
    /// How long it takes, if it has steps that come to an end.
    pub minutes: Option<u32>,
}

impl Address {
    /// What people call its kind. Only a file's text can say more than that it is a run.
    pub fn kind(&self) -> Words {
        match self {
            Address::Course => words("Course", "课程"),
            Address::List(list) => list.title(),
            Address::Chapter(_) => words("Reading", "阅读"),
            Address::Lesson(_) | Address::OwnLesson(_) => LESSON,
            Address::Puzzle(_) => words("Puzzle", "谜题"),
            Address::Theory(_) => words("Theory", "理论"),
            Address::Lab(_) => LAB,
            Address::Practice(_) | Address::Problem(..) | Address::Mixed(_) => words("Practice", "做题"),
            Address::Review => words("Review", "复习"),
            Address::Worksheet => words("Worksheet", "练习卷"),
            Address::Scenario(_) | Address::File(_) | Address::Notes(..) | Address::Link(_) => RUN,
            Address::Program | Address::Log => RUN,
        }
    }

    /// Its summary. `text` is that of its file in the site, if it has one. A scenario's file beside the page may name further
    /// files, so it goes by its own name here.
    ///
    /// # Errors
    /// The file has a mistake.
    pub fn summary(&self, text: Option<&str>) -> Result<Summary, FileError> {
        let titled = |title| Summary { kind: self.kind(), title, about: Bilingual::default(), minutes: None };
        let written = text.unwrap_or_default();
        Ok(match self {
            Address::Chapter(_) => {
                let reading = parse_reading(written)?;
                let words = reading.parts.iter().flat_map(|part| part.text.en.split_whitespace()).count() as u32;
                Summary { about: reading.about, minutes: Some(words.div_ceil(WORDS_A_MINUTE)), ..titled(reading.title) }
            }
            Address::Lesson(_) | Address::Puzzle(_) => Summary { kind: self.kind(), ..Summary::of_lesson(written)? },
            Address::OwnLesson(own) => Summary::of_lesson(own)?,
            Address::Notes(own, run) => Summary::of_notes(own, run.as_ref().map(|run| &run.scenario))?,
            Address::Theory(page) => titled(page.title.localise()),
            Address::Lab(_) => Summary::of_lab(LabFile::read(written, None)?),
            Address::Scenario(_) if text.is_some() => Summary::of_notes(written, None)?,
            Address::Scenario(name) => {
                gallery::find(name).as_ref().map_or(titled(Bilingual::default()), Summary::of_scenario)
            }
            Address::Link(run) => Summary::of_scenario(&run.scenario),
            Address::File(path) => match file::kind(written) {
                file::Kind::Lesson if file::has_notes(written) => Summary::of_notes(written, None)?,
                file::Kind::Lesson => Summary::of_lesson(written)?,
                file::Kind::Lab => Summary::of_lab(LabFile::read(written, None)?),
                _ => titled(Bilingual { en: path.file_name().to_owned(), zh: String::new() }),
            },
            Address::Program => titled(words("Run your own program", "运行你自己的程序").localise()),
            Address::Practice(kind) => titled(kind.title.localise()),
            Address::Problem(Kind { title, .. }, seed) => {
                titled(told!([title], "{title} (problem {seed})", "{title}（第 {seed} 题）"))
            }
            Address::Mixed(_) => titled(told!("Five mixed problems", "五道综合题")),
            Address::Course | Address::List(_) | Address::Review | Address::Worksheet | Address::Log => {
                titled(self.kind().localise())
            }
        })
    }
}

impl Summary {
    /// That of a run without notes.
    pub fn of_scenario(scenario: &Scenario) -> Summary {
        let (en, zh) = (&scenario.prose, scenario.prose_zh.as_ref().unwrap_or(&scenario.prose));
        let or_name = |title: &String| {
            [title, &scenario.name].into_iter().find(|it| !it.is_empty()).unwrap_or(&scenario.protocol).clone()
        };
        let title = Bilingual { en: or_name(&en.title), zh: or_name(&zh.title) };
        Summary { kind: RUN, title, about: Bilingual { en: en.watch.clone(), zh: zh.watch.clone() }, minutes: None }
    }

    /// That of a lab.
    pub fn of_lab(lab: LabFile) -> Summary {
        Summary { kind: LAB, title: lab.title, about: lab.about, minutes: None }
    }

    fn of_lesson(text: &str) -> Result<Summary, FileError> {
        let lesson = file::lesson(text)?;
        Ok(Summary { kind: LESSON, title: lesson.title, about: lesson.about, minutes: Some(lesson.minutes) })
    }

    fn of_notes(text: &str, given: Option<&Scenario>) -> Result<Summary, FileError> {
        let notes = file::notes(text, given, &|_| PictureKind::Cards)?;
        Ok(match notes.title.or(notes.question) {
            // The scenario's own text would give the answer away, or be about something else.
            Some(title) => Summary { kind: RUN, title, about: Bilingual::default(), minutes: None },
            None => Summary::of_scenario(&notes.scenario),
        })
    }
}
