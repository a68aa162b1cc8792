//! What the search looks at in each kind of entry, and what it shows of each.

use super::corpus::{Corpus, FieldKind};
use super::features::{FEATURES, Feature, Tool};
use super::query::Query;
use crate::address::Address;
use crate::changed_rule::protocol_title;
use crate::contents::{PUZZLES, SUBJECTS};
use crate::course::{self, CHAPTERS, Chapter};
use crate::lesson::NAMES;
use crate::practice::{KINDS, Kind};
use crate::theory::{PAGES, Page};
use netsplit_analysis::tag::Tag;
use netsplit_protocols::picture::PictureKind;
use netsplit_protocols::{About, Words, words};
use netsplit_run::chapter::Reading;
use netsplit_run::file::parse_reading;
use netsplit_run::gallery::is_intro;
use netsplit_run::lab::{LabFile, SiteLab};
use netsplit_run::lesson::{Lesson, Written};
use netsplit_run::notes::Notes;
use netsplit_run::sandbox::sandbox_name;
use netsplit_run::{Capabilities, Expectation, Scenario, catalogue, file, gallery, lab};
use netsplit_text::{Bilingual, Localise};

/// The weight of a scenario without notes. It shows the same as one with notes, but does not explain it.
const UNEXPLAINED: f32 = 0.75;
/// That of a textbook script. Whoever types its protocol's name should see the told runs first.
const TEXTBOOK: f32 = 0.5;
/// That of a protocol's first scenario, which whoever types only a name should see first.
const INTRODUCTION: f32 = 1.1;
/// That of a puzzle, a lab or practice. They ask, and do not explain.
const TASK: f32 = 0.85;

/// What people call practice.
const PRACTICE: [&str; 7] = ["practice", "practise", "exam", "quiz", "做题", "练习", "习题"];
const FEATURE: Words = words("Feature", "功能");

/// What the search finds.
pub struct Answer {
    /// Where it is.
    pub address: Address,
    /// The place of the part of a reading that it is, from 0.
    pub part: Option<usize>,
    /// The tool that the page opens there.
    pub tool: Option<Tool>,
    /// What people call its kind. A scenario goes by its protocol.
    pub kind: Words,
    /// The question that it answers, or else its title.
    pub question: Bilingual,
    /// The answer, or else its description.
    pub text: Bilingual,
    /// Its score is multiplied by this.
    pub(super) weight: f32,
}

impl Answer {
    /// The fragment that opens it.
    pub fn fragment(&self) -> String {
        self.part.map_or_else(|| self.address.to_string(), |part| self.address.at_step(part))
    }

    /// Whether a question asks for it by its title, or for its kind.
    pub(super) fn is_named_by(&self, query: &Query) -> bool {
        let has_title = || both(&self.question).any(|title| query.has_name(title));
        let has_kind = || both(self.kind).any(|kind| query.has_name(kind));
        match self.address {
            _ if self.kind == FEATURE => has_title(),
            // A short name, such as `gossip`, stands in many questions that are about something narrower.
            Address::Lesson(name) | Address::Puzzle(name) => has_title() || has_kind() || query.is_only(name),
            Address::Lab(_) => has_kind(),
            Address::Practice(_) => PRACTICE.iter().any(|name| query.has_name(name)),
            _ => false,
        }
    }
}

/// Adds the texts of all entries to the corpus. Of two that score the same, the earlier one ranks higher.
pub(super) fn read_all<'a>(file: &dyn Fn(&Address) -> Option<&'a str>, corpus: &mut Corpus) -> Vec<Answer> {
    let mut all = Vec::new();
    for entry in gallery::entries() {
        let Ok(scenario) = entry.scenario() else { continue };
        let notes = file(&Address::Scenario(entry.full_name()))
            .and_then(|text| file::notes(text, None, &|_| PictureKind::Cards).ok());
        all.push(Entry { number: all.len(), corpus }.scenario(entry.about, scenario, notes));
    }
    for about in catalogue::protocols() {
        let Some(sandbox) = gallery::find(&sandbox_name(about.name)) else { continue };
        all.push(Entry { number: all.len(), corpus }.scenario(about, sandbox, None));
    }
    for name in NAMES.iter().chain(PUZZLES) {
        let Some(address) = Address::of_lesson(name) else { continue };
        let Some(Ok(lesson)) = file(&address).map(file::lesson) else { continue };
        all.push(Entry { number: all.len(), corpus }.lesson(address, name, lesson));
    }
    for page in PAGES {
        all.push(Entry { number: all.len(), corpus }.theory(page));
    }
    for (chapter, section) in CHAPTERS.iter().zip(course::built_in().sections) {
        let Some(Ok(reading)) = file(&Address::Chapter(chapter)).map(parse_reading) else { continue };
        all.push(Entry { number: all.len(), corpus }.chapter(chapter, section.title, &reading));
        for place in 0..reading.parts.len() {
            all.push(Entry { number: all.len(), corpus }.part(chapter, &reading, place));
        }
    }
    for name in lab::NAMES {
        let Some(address) = SiteLab::at(&format!("{}{name}", lab::PREFIX)).map(Address::Lab) else { continue };
        let Some(Ok(lab)) = file(&address).map(|text| LabFile::read(text, None)) else { continue };
        all.push(Entry { number: all.len(), corpus }.lab(address, name, lab));
    }
    for kind in KINDS {
        all.push(Entry { number: all.len(), corpus }.practice(kind));
    }
    for feature in FEATURES {
        let Ok((address, _)) = Address::parse(feature.fragment) else { continue };
        all.push(Entry { number: all.len(), corpus }.feature(address, feature));
    }
    all
}

/// An entry whose texts are being added.
struct Entry<'a> {
    number: usize,
    corpus: &'a mut Corpus,
}

impl Entry<'_> {
    fn add<'a>(&mut self, kind: FieldKind, texts: impl IntoIterator<Item = &'a str>) {
        self.corpus.add(self.number, kind, texts);
    }

    fn scenario(mut self, about: &'static About, scenario: Scenario, notes: Option<Notes<Written>>) -> Answer {
        let (en, zh) = (&scenario.prose, scenario.prose_zh.as_ref().unwrap_or(&scenario.prose));
        let title = Bilingual { en: en.title.clone(), zh: zh.title.clone() };
        let watch = Bilingual { en: en.watch.clone(), zh: zh.watch.clone() };
        let models = scenario.expect.iter().filter_map(|expected| match expected {
            Expectation::Consistent(level, _) => Some(level.name()),
            _ => None,
        });
        let tags = Tag::of(&scenario).into_iter().flat_map(|tag| both(tag.word()));
        let invariants = about.invariants.iter().flat_map(|it| both(it.statement).chain([it.name]));
        self.add(FieldKind::Subject, both(about.title).chain([about.name]));
        self.add(FieldKind::Title, both(&title).chain(scenario.name.rsplit('/').take(1)));
        self.add(FieldKind::Summary, both(&watch).chain(models).chain(tags));
        self.add(FieldKind::Background, both(about.summary).chain(invariants).chain([about.source]));

        let is_script = Capabilities::of_protocol(about.name).can_edit_source;
        let kind = if is_script { words("Script", "脚本") } else { about.title };
        let address = Address::Scenario(scenario.name.clone());
        let Some(Notes { question: Some(question), answer: Some(answer), notes, with_rule, .. }) = notes else {
            let weight = if is_script && protocol_title(&scenario).is_some() { TEXTBOOK } else { UNEXPLAINED };
            return Answer { address, part: None, tool: None, kind, question: title, text: watch, weight };
        };
        let all_notes = notes.iter().chain(with_rule.as_ref().map(|it| &it.note));
        self.add(FieldKind::Question, both(&question));
        self.add(FieldKind::Answer, both(&answer));
        self.add(FieldKind::Body, all_notes.flat_map(|note| both(&note.step.text)));
        let weight = if is_intro(&scenario) { INTRODUCTION } else { 1.0 };
        Answer { address, part: None, tool: None, kind, question, text: answer, weight }
    }

    /// Its title stands for a question and for a scenario's title.
    fn lesson(mut self, address: Address, name: &str, lesson: Lesson<Written>) -> Answer {
        let kind = address.kind();
        // A question about a changed rule plays its protocol's script.
        let protocol =
            protocol_title(&lesson.scenario).or(catalogue::about(&lesson.scenario.protocol).map(|it| it.title));
        let weight = if matches!(address, Address::Lesson(_)) { 1.0 } else { TASK };
        self.add(FieldKind::Subject, protocol.into_iter().flat_map(both));
        self.add(FieldKind::Question, both(&lesson.title));
        self.add(FieldKind::Title, both(kind).chain([name]));
        self.add(FieldKind::Answer, both(&lesson.about));
        self.add(FieldKind::Body, lesson.steps.iter().flat_map(|step| both(&step.text)));
        Answer { address, part: None, tool: None, kind, question: lesson.title, text: lesson.about, weight }
    }

    fn lab(mut self, address: Address, name: &str, lab: LabFile) -> Answer {
        let kind = address.kind();
        self.add(FieldKind::Question, both(&lab.title));
        self.add(FieldKind::Title, both(kind).chain([name]));
        self.add(FieldKind::Answer, both(&lab.about));
        self.add(FieldKind::Background, both(&lab.text));
        Answer { address, part: None, tool: None, kind, question: lab.title, text: lab.about, weight: TASK }
    }

    fn practice(mut self, kind: &'static Kind) -> Answer {
        let address = Address::Practice(kind);
        // Its title may not name its protocol, but its lesson does.
        let (folder, name) = kind.lesson.split_once('/').unwrap_or_default();
        let protocol = SUBJECTS.iter().find(|(lesson, ..)| *lesson == name).map_or(folder, |(_, protocol, _)| protocol);
        self.add(FieldKind::Subject, catalogue::about(protocol).into_iter().flat_map(|about| both(about.title)));
        self.add(FieldKind::Question, both(kind.title));
        self.add(FieldKind::Title, PRACTICE.into_iter().chain([kind.name]));
        self.add(FieldKind::Summary, both(kind.rule));
        let (question, text) = (kind.title.localise(), kind.rule.localise());
        Answer { kind: address.kind(), address, part: None, tool: None, question, text, weight: TASK }
    }

    fn feature(mut self, address: Address, feature: &Feature) -> Answer {
        self.add(FieldKind::Question, both(feature.title));
        self.add(FieldKind::Title, [feature.aliases]);
        self.add(FieldKind::Answer, both(feature.about));
        let (question, text) = (feature.title.localise(), feature.about.localise());
        Answer { address, part: None, tool: feature.tool, kind: FEATURE, question, text, weight: 1.0 }
    }

    fn chapter(mut self, chapter: &'static Chapter, title: Bilingual, reading: &Reading) -> Answer {
        self.add(FieldKind::Question, both(&title));
        self.add(FieldKind::Title, both(&reading.title));
        self.add(FieldKind::Answer, both(&reading.about));
        let address = Address::Chapter(chapter);
        Answer {
            kind: address.kind(),
            address,
            part: None,
            tool: None,
            question: title,
            text: reading.about.clone(),
            weight: 1.0,
        }
    }

    /// It answers the question in its caption, and whoever asks what one of its terms means.
    fn part(mut self, chapter: &'static Chapter, reading: &Reading, place: usize) -> Answer {
        let part = &reading.parts[place];
        let terms = part.terms();
        self.add(FieldKind::Question, both(&part.caption));
        self.add(FieldKind::Title, terms.en.into_iter().chain(terms.zh));
        self.add(FieldKind::Body, both(&part.text));
        let (address, question, text) = (Address::Chapter(chapter), part.caption.clone(), reading.title.clone());
        Answer { kind: address.kind(), address, part: Some(place), tool: None, question, text, weight: 1.0 }
    }

    fn theory(mut self, page: &'static Page) -> Answer {
        let counts = page.counts.iter().flat_map(|count| both(count.title()));
        self.add(FieldKind::Subject, both(page.short));
        self.add(FieldKind::Question, both(page.title));
        self.add(FieldKind::Title, both(page.title));
        self.add(FieldKind::Answer, both(page.reason()));
        self.add(FieldKind::Summary, both(page.invitation()));
        self.add(FieldKind::Background, counts.chain([page.source]));
        let (question, text) = (page.title.localise(), page.reason().localise());
        let address = Address::Theory(page);
        Answer { kind: address.kind(), address, part: None, tool: None, question, text, weight: 1.0 }
    }
}

fn both<'a>(text: impl Into<Bilingual<&'a str>>) -> impl Iterator<Item = &'a str> {
    let Bilingual { en, zh } = text.into();
    [en, zh].into_iter()
}
