//! Tells `cargo xtask dist` what the plain pages say of protocols, notes and the course, and draws their figures
//! (tools/xtask/site). It asks the page's own program, in Node.js, so nothing is compiled a second time.

use crate::app::stage::figures::{self, Figure, Format};
use netsplit_draw::{Language, Palette};
use netsplit_parts::export;
use netsplit_protocols::About;
use netsplit_protocols::subjects::subjects;
use netsplit_run::file::parse_reading;
use netsplit_run::{Scenario, Session, gallery};
use netsplit_script::token::Kind;
use netsplit_sim::Span;
use netsplit_teaching::address::Address;
use netsplit_teaching::course::CHAPTERS;
use netsplit_teaching::lesson::notes::{Note, Notes};
use netsplit_teaching::lesson::{Direction, Step, notes};
use netsplit_teaching::{best_scenarios, course, lesson};
use netsplit_text::Bilingual;
use serde_json::{Value, json};
use wasm_bindgen::prelude::*;

/// No step of a lesson takes longer.
const LONGEST_STEP: Span = Span::secs(60);

/// All protocols by subject, the course and the names of the lessons, as JSON. Texts are pairs of English and Chinese.
#[wasm_bindgen]
pub fn outline() -> String {
    export!(|| -> String {
        let subjects = subjects().into_iter().map(|(title, protocols)| {
        json!({ "title": pair(title), "protocols": protocols.into_iter().map(protocol).collect::<Value>() })
    });
        let outline = json!({
            "subjects": subjects.collect::<Value>(),
            "course": course_outline(),
            "lessons": lesson::NAMES,
        });
        outline.to_string()
    })
}

fn course_outline() -> Value {
    let course = course::built_in();
    let chapters = CHAPTERS.iter().zip(&course.sections).map(|(chapter, section)| {
        let items: Value = section.items.iter().filter_map(|it| Some(item(&Address::parse(it).ok()?.0))).collect();
        json!({
            "name": chapter.name,
            "protocols": chapter.protocols,
            "title": pair(&section.title),
            "opening": pair(&section.about),
            "reading": item(&Address::Chapter(chapter)),
            "items": items,
        })
    });
    json!({ "about": pair(&course.about), "chapters": chapters.collect::<Value>() })
}

/// An item's address, its kind, the site's file that holds it, and its plain page.
fn item(address: &Address) -> Value {
    let page = match address {
        Address::Chapter(chapter) => Some(format!("chapters/{}.html", chapter.name)),
        Address::Lesson(name) => Some(format!("lessons/{name}.html")),
        Address::Scenario(name) => Some(format!("questions/{name}.html")),
        // These have to be played.
        Address::Puzzle(_) | Address::Theory(_) | Address::Lab(_) | Address::Practice(_) | Address::Mixed(_) => None,
        // Our course lists none of these.
        Address::Problem(..) | Address::Review | Address::Worksheet => None,
        Address::Course | Address::List(_) | Address::File(_) | Address::Program | Address::Log => None,
        Address::OwnLesson(_) | Address::Notes(..) | Address::Link(_) => None,
    };
    json!({ "address": address.to_string(), "kind": pair(address.kind()), "file": address.built_in_file(), "page": page })
}

/// The texts of a chapter's reading, as JSON. A part's figure is a `note`, from 0, of the `file` that the address `run` plays.
///
/// # Errors
/// The file has a mistake.
#[wasm_bindgen]
pub fn reading_outline(text: &str) -> Result<String, JsError> {
    export!(|text: &str| -> Result<String, JsError> {
        let reading = parse_reading(text)?;
        let parts = reading.parts.iter().map(|part| {
            json!({
                "caption": pair(&part.caption),
                "text": pair(&part.text),
                "run": part.figure.address(),
                "file": part.figure.file(),
                "note": part.note,
            })
        });
        Ok(json!({ "about": pair(&reading.about), "sources": reading.sources, "parts": parts.collect::<Value>() })
            .to_string())
    })
}

/// The title of an item, given the text of its file, as JSON.
///
/// # Errors
/// The address or the file has a mistake.
#[wasm_bindgen]
pub fn title_of(address: &str, text: Option<String>) -> Result<String, JsError> {
    export!(|address: &str, text: Option<String>| -> Result<String, JsError> {
        Ok(pair(&Address::parse(address)?.0.summary(text.as_deref())?.title).to_string())
    })
}

/// The tokens of a script that have a colour, as JSON: the kind of each, and its start and end in bytes.
#[wasm_bindgen]
pub fn script_colours(text: &str) -> String {
    let mut coloured = Vec::new();
    for token in netsplit_script::highlight(text) {
        let kind = match token.kind {
            Kind::Keyword => "keyword",
            Kind::Comment => "comment",
            Kind::Number => "number",
            Kind::Text => "string",
            _ => continue,
        };
        coloured.push(json!([kind, token.from, token.to]));
    }
    Value::from(coloured).to_string()
}

fn pair<'a>(text: impl Into<Bilingual<&'a str>>) -> Value {
    let Bilingual { en, zh } = text.into();
    vec![en, if zh.is_empty() { en } else { zh }].into()
}

fn protocol(about: &'static About) -> Value {
    let scenarios = gallery::of(about).filter_map(|entry| entry.scenario().ok()).map(|scenario| {
        let (en, zh) = (&scenario.prose, scenario.prose_zh.as_ref().unwrap_or(&scenario.prose));
        json!({ "name": scenario.name, "title": [en.title, zh.title], "watch": [en.watch, zh.watch] })
    });
    let lessons = lesson::of_protocol(about.name).filter_map(Address::of_lesson);
    json!({
        "name": about.name,
        "title": pair(about.title),
        "summary": pair(about.summary),
        "source": about.source,
        "lines": about.lines.iter().map(|it| json!({ "block": pair(it.block), "text": pair(it.text) })).collect::<Value>(),
        "invariants": about.invariants.iter().map(|it| json!({ "name": it.name, "text": pair(it.statement) })).collect::<Value>(),
        "bugs": about.bugs.iter().map(|it| json!({ "name": it.name, "text": pair(it.what) })).collect::<Value>(),
        "scenarios": scenarios.collect::<Value>(),
        "lessons": Vec::from_iter(lessons.map(|address| address.to_string())),
        "withNotes": best_scenarios::with_first(about.name).unwrap_or_default(),
    })
}

/// The texts of a lesson when it is played as intended, as JSON.
///
/// # Errors
/// The file has a mistake, or a step cannot be taken.
#[wasm_bindgen]
pub fn lesson_outline(text: &str) -> Result<String, JsError> {
    export!(|text: &str| -> Result<String, JsError> {
        let read = lesson::read(text)?;
        let mut session = lesson::begin(&read)?;
        let steps = read.steps.iter().map(|step| take(step, &mut session));
        let steps = steps.collect::<Result<Value, JsError>>()?;
        let (title, about) = (pair(&read.title), pair(&read.about));
        Ok(json!({ "title": title, "about": about, "minutes": read.minutes, "steps": steps }).to_string())
    })
}

/// The texts of a file of notes, as JSON. `next` is the scenario to see next, and `puzzle` the address of the one about the run's bug.
///
/// # Errors
/// The file has a mistake, or its run does not show a note.
#[wasm_bindgen]
pub fn notes_outline(text: &str) -> Result<String, JsError> {
    export!(|text: &str| -> Result<String, JsError> {
        let file = notes::read(text, None)?;
        let mut told = Vec::new();
        for (scenario, written) in runs(&file) {
            for placed in notes::place(written, &mut *notes::begin(written, scenario, &[])?) {
                let note = placed.map_err(|why| JsError::new(&format!("{}: {why:?}", file.scenario.name)))?;
                told.push(json!({ "text": pair(&note.text), "caption": note.caption.as_ref().map(pair) }));
            }
        }
        let Scenario { name, protocol, bugs, .. } = &file.scenario;
        let outline = json!({
            "question": file.question.as_ref().map(pair),
            "answer": file.answer.as_ref().map(pair),
            "notes": told,
            "hasRule": file.with_rule.is_some(),
            "next": file.next.clone().or_else(|| best_scenarios::after(name).map(|it| it.full_name())),
            "puzzle": bugs.first().and_then(|bug| lesson::puzzle_of_bug(protocol, bug)).map(|name| Address::Puzzle(name).to_string()),
        });
        Ok(outline.to_string())
    })
}

/// The run of a file of notes and the one with the rule on, each with its notes.
fn runs(file: &Notes) -> impl Iterator<Item = (&Scenario, &[Note])> {
    let with_rule = file.with_rule.iter().map(|it| (&it.scenario, std::slice::from_ref(&it.note)));
    [(&file.scenario, &file.notes[..])].into_iter().chain(with_rule)
}

/// A file of notes, read once for all its figures: checking its conditions plays the protocol's scenarios.
#[wasm_bindgen]
pub struct NotesFile(Notes);

#[wasm_bindgen]
impl NotesFile {
    /// # Errors
    /// The file has a mistake.
    #[wasm_bindgen(constructor)]
    pub fn new(text: &str) -> Result<NotesFile, JsError> {
        export!(|text: &str| -> Result<NotesFile, JsError> { Ok(NotesFile(notes::read(text, None)?)) })
    }
}

/// Draws figures in one language. `sizes` are widths and heights in turn, in CSS pixels. Each answer is JSON: what is said of
/// the figure, as `text` with its markup and as `sentence` without, and in `figures` an SVG element for each size.
#[wasm_bindgen]
pub struct Painter {
    themes: [Palette; 2],
    lang: Language,
}

#[wasm_bindgen]
impl Painter {
    /// `tokens` is the text of `www/styles/tokens.css`.
    #[wasm_bindgen(constructor)]
    pub fn new(tokens: &str, is_chinese: bool) -> Painter {
        Painter { themes: Palette::of_themes(tokens), lang: if is_chinese { Language::Zh } else { Language::En } }
    }

    /// The figure that the front page opens on.
    pub fn front_page(&self, sizes: &[f64]) -> String {
        let painter = self;
        export!(|painter: &Painter, sizes: &[f64]| -> String {
            let mut drawn = Value::Null;
            figures::of_front_page(&painter.formats(sizes), &mut |figure| drawn = painter.draw(figure));
            drawn.to_string()
        })
    }

    /// The figure of the note at a place, from 0.
    ///
    /// # Errors
    /// The run does not show a note.
    pub fn nth_note(&self, file: &NotesFile, place: usize, sizes: &[f64]) -> Result<String, JsError> {
        let (painter, file) = (self, &file.0);
        export!(|painter: &Painter, file: &Notes, place: usize, sizes: &[f64]| -> Result<String, JsError> {
            let mut drawn = Value::Null;
            let mut see = |figure: Figure| {
                if figure.place == place {
                    drawn = painter.draw(figure);
                }
            };
            let until_then = file.notes.get(..=place).unwrap_or_default();
            figures::of_notes(&file.scenario, until_then, &painter.formats(sizes), &mut see).map_err(for_js)?;
            Ok(drawn.to_string())
        })
    }

    /// That of its middle note: the run's subject is there by then.
    ///
    /// # Errors
    /// The same.
    pub fn middle_note(&self, file: &NotesFile, sizes: &[f64]) -> Result<String, JsError> {
        self.nth_note(file, file.0.notes.len() / 2, sizes)
    }

    /// A list with the figure of each note, and then that of the run with the rule on, which `hasRuleOn`.
    ///
    /// # Errors
    /// The same.
    pub fn all_notes(&self, file: &NotesFile, sizes: &[f64]) -> Result<String, JsError> {
        let (painter, file) = (self, &file.0);
        export!(|painter: &Painter, file: &Notes, sizes: &[f64]| -> Result<String, JsError> {
            let mut drawn = Vec::new();
            for (nth, (scenario, written)) in runs(file).enumerate() {
                let mut see = |figure: Figure| {
                    let mut one = painter.draw(figure);
                    one["hasRuleOn"] = (nth > 0).into();
                    drawn.push(one);
                };
                figures::of_notes(scenario, written, &painter.formats(sizes), &mut see).map_err(for_js)?;
            }
            Ok(Value::from(drawn).to_string())
        })
    }

    /// A list with the figure of each step of a lesson.
    ///
    /// # Errors
    /// The file has a mistake, or a step cannot be taken.
    pub fn lesson(&self, file: &str, sizes: &[f64]) -> Result<String, JsError> {
        let painter = self;
        export!(|painter: &Painter, file: &str, sizes: &[f64]| -> Result<String, JsError> {
            let mut drawn = Vec::new();
            figures::of_lesson(file, &painter.formats(sizes), &mut |figure| drawn.push(painter.draw(figure)))
                .map_err(for_js)?;
            Ok(Value::from(drawn).to_string())
        })
    }
}

impl Painter {
    fn formats(&self, sizes: &[f64]) -> Vec<Format> {
        sizes.chunks_exact(2).map(|size| Format { size: (size[0], size[1]), lang: self.lang }).collect()
    }

    fn draw(&self, mut figure: Figure) -> Value {
        let text = self.lang.either(figure.text);
        json!({ "text": text, "sentence": lesson::plain(text).replace('`', ""), "figures": figure.svg(&self.themes) })
    }
}

fn for_js(error: Box<dyn std::error::Error>) -> JsError {
    JsError::new(&error.to_string())
}

/// Takes a step of a lesson, and returns its texts with the names that the nodes have in its figure.
fn take(step: &Step, run: &mut Box<dyn Session>) -> Result<Value, JsError> {
    let session = &**run;
    let direction = Direction::of(step, session);
    let text = pair(&direction.say(&step.text, session));
    let answers: Vec<Bilingual> = step.answers.iter().map(|answer| direction.say(&answer.text, session)).collect();
    let end = session.cursor().time + LONGEST_STEP;
    lesson::take(step, run, end)?;
    let session = &**run;
    let answers = answers.iter().zip(lesson::right(step, session)).zip(&step.answers).map(|((text, right), answer)| {
        let why = answer.explanation.as_ref().filter(|_| !right).map(|why| pair(&direction.say(why, session)));
        json!({ "text": pair(text), "right": right, "why": why })
    });
    Ok(json!({ "text": text, "answers": answers.collect::<Value>() }))
}
