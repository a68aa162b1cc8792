//! What a search looks at in a scenario, a lesson and a theory page, in both languages.

use super::words::{stems, words};
use crate::tag::Tag;
use crate::theory::Page;
use netsplit_protocols::{About, Words};
use netsplit_run::lesson::Lesson;
use netsplit_run::{Expectation, Scenario};

/// How much a match counts in a title, in a summary, and anywhere else.
const TITLE: u32 = 8;
const SUMMARY: u32 = 3;
const DETAIL: u32 = 1;

/// The texts of one entry of the gallery, prepared for searching.
#[derive(Debug)]
pub struct Document {
    /// Each has a weight, and its stems followed by its words as written, one a line.
    fields: Vec<(u32, String)>,
}

impl Document {
    /// A scenario, with what its protocol is called and promises.
    pub fn of_scenario(about: &About, scenario: &Scenario, tags: &[Tag]) -> Document {
        let prose = || [&scenario.prose].into_iter().chain(&scenario.prose_zh);
        let own_name = scenario.name.rsplit('/').take(1);
        let models = scenario.expect.iter().filter_map(|expected| match expected {
            Expectation::Consistent(level, _) => Some(level.name()),
            _ => None,
        });
        let invariants = about.invariants.iter().flat_map(|it| both(it.statement).chain([it.name]));
        let fields = vec![
            field(TITLE, both(about.title).chain([about.name])),
            field(TITLE, prose().map(|it| &*it.title).chain(own_name)),
            field(SUMMARY, both(about.summary).chain(models).chain(tags.iter().flat_map(|tag| both(tag.word())))),
            field(SUMMARY, prose().map(|it| &*it.watch)),
            field(DETAIL, invariants.chain([about.source])),
        ];
        Document { fields }
    }

    /// A lesson. Its title counts twice, as it stands for the titles of a protocol and a scenario.
    pub fn of_lesson<C>(name: &str, lesson: &Lesson<C>) -> Document {
        let fields = vec![
            field(2 * TITLE, [name, &lesson.title.en, &lesson.title.zh].into_iter()),
            field(SUMMARY, [&*lesson.about.en, &*lesson.about.zh].into_iter()),
            field(DETAIL, lesson.steps.iter().flat_map(|step| [&*step.text.en, &*step.text.zh])),
        ];
        Document { fields }
    }

    /// A theory page. Its title counts as a lesson's does.
    pub fn of_theory(page: &Page) -> Document {
        let fields = vec![
            field(2 * TITLE, both(page.title).chain(both(page.short))),
            field(SUMMARY, both(page.invitation()).chain(both(page.reason()))),
            field(DETAIL, page.counts.iter().flat_map(|count| both(count.title())).chain([page.source])),
        ];
        Document { fields }
    }

    pub(super) fn of_text(text: &str) -> Document {
        Document { fields: vec![field(DETAIL, [text].into_iter())] }
    }

    /// The sum of the weights of the fields that have any of these patterns.
    pub(super) fn weight_of(&self, patterns: &[String]) -> u32 {
        let fitting = self.fields.iter().filter(|(_, text)| patterns.iter().any(|pattern| text.contains(pattern)));
        fitting.map(|(weight, _)| weight).sum()
    }
}

fn field<'a>(weight: u32, texts: impl Iterator<Item = &'a str>) -> (u32, String) {
    let text = texts.fold(String::new(), |all, text| all + text + "\n");
    let written = words(&text).into_iter().filter(|word| word.is_ascii());
    (weight, written.fold(stems(&text), |all, word| all + "\n" + &word))
}

fn both<'a>(words: Words) -> impl Iterator<Item = &'a str> {
    [words.en, words.chinese()].into_iter()
}
