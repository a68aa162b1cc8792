//! Tells `cargo xtask dist` what the plain pages say of protocols and lessons, and draws their runs
//! (tools/xtask/site/plain.mjs). It asks the page's own program, in Node.js, so nothing is compiled a second time.

use netsplit_exchange::{ExportFormat, export};
use netsplit_protocols::About;
use netsplit_protocols::subjects::subjects;
use netsplit_scenario::{Progress, Session, gallery, open};
use netsplit_script::token::Kind;
use netsplit_sim::trace::What;
use netsplit_sim::{InterventionKind, Span};
use netsplit_study::lesson::{self, Aids, Step};
use netsplit_text::Bilingual;
use serde_json::{Value, json};
use wasm_bindgen::prelude::*;

/// A picture shows some of the first events of a scenario, at most up to this one.
const MOST_EVENTS: u32 = 5_000;
/// No step of a lesson takes longer.
const LONGEST_STEP: Span = Span::secs(60);

/// All protocols by subject, and the names of the lessons, in the order of showing, as JSON. Texts are pairs of English and Chinese.
#[wasm_bindgen]
pub fn outline() -> String {
    let subjects = subjects().into_iter().map(|(title, protocols)| {
        json!({ "title": pair(title), "protocols": protocols.into_iter().map(protocol).collect::<Value>() })
    });
    json!({ "subjects": subjects.collect::<Value>(), "lessons": lesson::NAMES }).to_string()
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
    json!({
        "name": about.name,
        "title": pair(about.title),
        "summary": pair(about.summary),
        "source": about.source,
        "lines": about.lines.iter().map(|it| json!({ "block": pair(it.block), "text": pair(it.text) })).collect::<Value>(),
        "invariants": about.invariants.iter().map(|it| json!({ "name": it.name, "text": pair(it.statement) })).collect::<Value>(),
        "bugs": about.bugs.iter().map(|it| json!({ "name": it.name, "text": pair(it.what) })).collect::<Value>(),
        "scenarios": scenarios.collect::<Value>(),
    })
}

/// A run that has been played, to take a picture of.
#[wasm_bindgen]
pub struct Played {
    session: Box<dyn Session>,
    lesson: Value,
}

#[wasm_bindgen]
impl Played {
    /// Plays a scenario of the gallery.
    ///
    /// # Errors
    /// There is none of this name, or it cannot be played.
    pub fn scenario(name: &str) -> Result<Played, JsError> {
        let mut session = open(gallery::find(name).ok_or_else(|| JsError::new("there is no such scenario"))?)?;
        let end = session.scenario().until;
        // It stops at the first violation, which the picture then shows.
        if session.advance(end, MOST_EVENTS) == Progress::Violated {
            session.advance(end, 4);
        }
        Ok(Played { session, lesson: Value::Null })
    }

    /// Plays the file of a lesson as intended.
    ///
    /// # Errors
    /// The file has a mistake, or a step cannot be taken.
    pub fn lesson(text: &str) -> Result<Played, JsError> {
        let (read, aids) = lesson::read_with_aids(text)?;
        let mut session = lesson::begin(&read)?;
        let steps = read.steps.iter().zip(&aids).map(|(step, aids)| take(step, aids, &mut session));
        let steps = steps.collect::<Result<Value, JsError>>()?;
        let lesson =
            json!({ "title": pair(&read.title), "about": pair(&read.about), "minutes": read.minutes, "steps": steps });
        Ok(Played { session, lesson })
    }

    /// As JSON: the lesson if it is one, the first violating event, and each event's kind and time in nanoseconds.
    pub fn outline(&self) -> String {
        let trace = self.session.trace();
        let is_request =
            |fault: u32| trace.faults().get(fault as usize).is_some_and(|it| it.kind == InterventionKind::Invoke);
        let events = trace.events_in(0..self.session.cursor().events).map(|(_, row)| {
            let kind = match row.what {
                What::Boot => "boot",
                What::Deliver(_) => "deliver",
                What::Timer(_) | What::Durable => "local",
                What::Fault(fault) if is_request(fault) => "request",
                What::Fault(_) => "fault",
            };
            json!({ "kind": kind, "at": row.at.0 })
        });
        let violation = self.session.violations().first().map(|it| it.event.0);
        json!({ "lesson": self.lesson, "violation": violation, "events": events.collect::<Value>() }).to_string()
    }

    /// The space-time diagram of the events from `start` to before `end`, as SVG.
    pub fn picture(&mut self, start: u32, end: u32) -> String {
        export(&mut *self.session, ExportFormat::Svg, start..end).text
    }
}

/// Takes a step of a lesson, and returns its texts with the names that the nodes have in this run.
fn take(step: &Step, aids: &Aids, run: &mut Box<dyn Session>) -> Result<Value, JsError> {
    let session = &**run;
    let text = pair(&lesson::filled(&step.text, session));
    let answers: Vec<Bilingual> = step.answers.iter().map(|answer| lesson::filled(&answer.text, session)).collect();
    let end = session.cursor().time + LONGEST_STEP;
    lesson::play_with_aids(step, aids, run, end)?;
    let session = &**run;
    let answers =
        answers.iter().zip(lesson::right(step, session)).zip(&aids.explanations).map(|((text, right), why)| {
            let why = why.as_ref().filter(|_| !right).map(|why| pair(&lesson::filled(why, session)));
            json!({ "text": pair(text), "right": right, "why": why })
        });
    Ok(json!({ "text": text, "answers": answers.collect::<Value>() }))
}
