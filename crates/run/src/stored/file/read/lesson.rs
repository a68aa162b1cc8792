//! Parses a lesson file: a scenario and the lesson's steps.

use super::{Reader, playable};
use crate::file::misread::{Misread, Table};
use crate::file::value::{Fields, Read, Value};
use crate::lesson::{Answer, Lesson, NamedSubject, Pick, Show, Step, Written};
use crate::model::Scenario;
use crate::open::open_unhashed;
use crate::problem::Problem;
use crate::puzzle::Effect;
use crate::{catalogue, gallery, names};
use netsplit_protocols::{Impossible, Part, Words, words};
use netsplit_sim::{Localise, Time, told};
use netsplit_text::Bilingual;
use netsplit_text::words::Misspelt;
use std::cell::RefCell;
use toml::Spanned;
use toml::de::DeTable;

/// What stands in a condition for the node that an answer names.
const IT: &str = "{it}";

const RERUN_AT_END: Words = words(
    "the last step cannot have `rerun`: add a step that shows the new run",
    "最后一步不能有 `rerun`：请再加一步来展示新的运行",
);

pub(in crate::stored::file) fn lesson(document: &Spanned<DeTable<'_>>) -> Read<Lesson<Written>> {
    let mut top = Fields::document(document);
    let title = top.need("title")?.string()?;
    let about = top.need("about")?.string()?;
    let (title_zh, about_zh) = top.read("zh", translated)?.unwrap_or_default();
    let minutes = top.need("minutes")?.whole(1..=60)?;
    let after = top.read("after", |value| value.list()?.into_iter().map(Value::string).collect())?;
    let mut scenario = scenario(top.need("scenario")?)?;
    let show = top.get("show");
    let is_puzzle = top.get("puzzle").is_some();
    let steps = if is_puzzle { top.one_of(&["puzzle", "step"])?.1 } else { top.need("step")? };
    top.done()?;
    let Ok(protocol) = crate::check::protocol(&scenario) else {
        return steps.bad(catalogue::unknown(&scenario.protocol));
    };
    let doubts = RefCell::default();
    let reader = Reader { about: protocol, scenario: &scenario, doubts: &doubts };
    let show = show.map(|value| reader.show(value, &Show::default())).transpose()?.unwrap_or_default();
    let (steps, puzzle) = if is_puzzle {
        let (puzzle, text, started) = reader.puzzle(&steps)?;
        scenario = started;
        let mut list = Vec::new();
        if let Some(question) = puzzle.question() {
            list.push(Step { show: show.clone(), ..prediction(question.answer) });
        }
        list.push(Step { show, ..only_text(text) });
        (list, Some(puzzle))
    } else {
        (reader.steps(&steps, &show)?, None)
    };
    Ok(Lesson {
        title: bilingual(title, title_zh),
        about: bilingual(about, about_zh),
        minutes,
        after: after.unwrap_or_default(),
        scenario,
        steps,
        puzzle,
    })
}

/// The first step of a question. No run can judge its answers, so their conditions are constants.
fn prediction(right: Effect) -> Step<Written> {
    let mut answers = Vec::new();
    for effect in Effect::ALL {
        let right = Written { text: (effect == right).to_string(), span: 0..0 };
        answers.push(Answer { text: effect.localise(), right, explanation: None });
    }
    Step { answers, ..only_text(told!("Is the protocol still correct?", "协议还正确吗？")) }
}

pub(super) fn only_text(text: Bilingual) -> Step<Written> {
    Step {
        text,
        caption: None,
        show: Show::default(),
        subject: NamedSubject::default(),
        look: Vec::new(),
        wrong: Vec::new(),
        diagram: false,
        table: false,
        pick: None,
        deeds: Vec::new(),
        answers: Vec::new(),
        until: None,
        lasts: None,
        rerun: None,
    }
}

pub(super) fn bilingual(en: String, zh: Option<String>) -> Bilingual {
    Bilingual { zh: zh.unwrap_or_else(|| en.clone()), en }
}

pub(super) fn translated(value: Value<'_, '_>) -> Read<(Option<String>, Option<String>)> {
    let mut fields = value.table()?;
    let texts = (fields.read("title", Value::string)?, fields.read("about", Value::string)?);
    fields.done()?;
    Ok(texts)
}

/// A scenario of the gallery by its name, or one that stands here.
pub(super) fn scenario(value: Value<'_, '_>) -> Read<Scenario> {
    if value.is_text() {
        return of_gallery(&value);
    }
    let scenario = playable(value.clone().table()?, Time::ZERO)?.scenario;
    match open_unhashed(scenario.clone()) {
        Ok(_) => Ok(scenario),
        Err(error) => value.bad(*error.problem),
    }
}

/// The scenario of the gallery that a text names.
pub(super) fn of_gallery(value: &Value<'_, '_>) -> Read<Scenario> {
    let name = value.text()?;
    match gallery::find(name) {
        Some(scenario) => Ok(scenario),
        None => value.bad(Misread::NoScenario { given: name.to_owned(), meant: gallery::nearest(name) }),
    }
}

/// The `show` table that a document has under `name`.
pub(in crate::stored::file) fn show_of(
    document: &Spanned<DeTable<'_>>,
    name: &'static str,
    scenario: &Scenario,
) -> Read<Show> {
    let table = Fields::document(document).need(name)?;
    let Ok(about) = crate::check::protocol(scenario) else { return table.bad(catalogue::unknown(&scenario.protocol)) };
    Reader { about, scenario, doubts: &RefCell::default() }.show(table, &Show::default())
}

impl Reader<'_> {
    fn steps(&self, steps: &Value<'_, '_>, show: &Show) -> Read<Vec<Step<Written>>> {
        let tables = steps.clone().tables()?;
        if tables.is_empty() {
            return steps.bad(Misread::Missing { key: "step", table: Table::Top });
        }
        let mut list = Vec::<Step<Written>>::new();
        for fields in tables {
            let rerun = list.iter().rev().find_map(|earlier| earlier.rerun.as_ref());
            let reader = Reader { scenario: rerun.map_or(self.scenario, |rerun| &rerun.scenario), ..*self };
            let step = reader.step(fields, show)?;
            list.push(step);
        }
        if list.last().is_some_and(|last| !last.is_read()) {
            return steps.bad(Misread::OpenEnd);
        }
        if list.last().is_some_and(|last| last.rerun.is_some()) {
            return steps.bad(Problem::Impossible(Impossible::new("rerun", RERUN_AT_END)));
        }
        Ok(list)
    }

    fn step(&self, mut fields: Fields<'_, '_>, usual: &Show) -> Read<Step<Written>> {
        let text = text(&mut fields)?;
        let caption = pair(&mut fields, "caption", "caption-zh")?;
        let show = fields.read("show", |value| self.show(value, usual))?.unwrap_or_else(|| usual.clone());
        let wrong = fields.read("wrong", |value| self.wrong(value))?.unwrap_or_default();
        let subject = fields.read("subject", |value| self.subject(value))?.unwrap_or_default();
        let rerun = self.rerun(&mut fields)?;
        let look = fields.read("look", |value| value.list()?.into_iter().map(|it| self.target(it)).collect())?;
        let diagram = fields.read("diagram", Value::bool)?.unwrap_or(false);
        let table = fields.read("table", Value::bool)?.unwrap_or(false);
        let pick = fields.read("pick", |value| self.pick(value))?;
        let deeds = fields.read("do", |value| {
            let mut fields = value.table()?;
            let deeds = self.interventions(&mut fields)?;
            fields.done()?;
            Ok(deeds)
        })?;
        let answers = fields.read("answers", |value| self.answers(value))?;
        let lasts = fields.read("for", Value::span)?;
        // Whoever does or predicts something waits for what comes of it.
        let until = match (deeds.is_some() || answers.is_some()) && lasts.is_none() {
            true => Some(written(&fields.need("until")?)?),
            false => fields.read("until", |value| written(&value))?,
        };
        fields.done()?;
        let look = look.unwrap_or_default();
        let deeds = deeds.unwrap_or_default();
        let answers = answers.unwrap_or_default();
        Ok(Step {
            text,
            caption,
            show,
            subject,
            look,
            wrong,
            diagram,
            table,
            pick,
            deeds,
            answers,
            until,
            lasts,
            rerun,
        })
    }

    fn pick(&self, value: Value<'_, '_>) -> Read<Pick> {
        let mut fields = value.table()?;
        let part = self.part(&fields.need("among")?)?;
        let node = |number| names::find(self.about, self.scenario, &format!("{}{number}", part.prefix));
        let among: Vec<_> = (1..=names::count(self.scenario, part)).filter_map(node).collect();
        let size = fields.need("size")?.whole(1..=among.len())?;
        fields.done()?;
        Ok(Pick { among, size })
    }

    /// A list of answers, or one for each node of a part.
    fn answers(&self, value: Value<'_, '_>) -> Read<Vec<Answer<Written>>> {
        if value.is_list() {
            return value.list()?.into_iter().map(answer).collect();
        }
        let mut fields = value.table()?;
        let part = self.part(&fields.need("each")?)?;
        let right = written(&fields.need("right")?)?;
        let why = pair(&mut fields, "why", "why-zh")?;
        fields.done()?;
        let one = |number: u16| {
            let name = format!("{}{number}", part.prefix);
            let right = Written { text: right.text.replace(IT, &name), span: right.span.clone() };
            let named = |why: &Bilingual| Bilingual { en: why.en.replace(IT, &name), zh: why.zh.replace(IT, &name) };
            let explanation = why.as_ref().map(named);
            Answer { text: bilingual(name, None), right, explanation }
        };
        Ok((1..=names::count(self.scenario, part)).map(one).collect())
    }

    fn part(&self, value: &Value<'_, '_>) -> Read<&'static Part> {
        let name = value.text()?;
        let parts: Vec<_> = self.about.parts.iter().map(|part| part.name).collect();
        let found = self.about.parts.iter().find(|part| part.name == name);
        let unknown = || Problem::NoPart { protocol: self.about.name, part: Misspelt::new(name, &parts) };
        found.ok_or_else(|| value.wrong(unknown()))
    }
}

fn answer(value: Value<'_, '_>) -> Read<Answer<Written>> {
    let mut fields = value.table()?;
    let text = text(&mut fields)?;
    let right = written(&fields.need("right")?)?;
    let explanation = pair(&mut fields, "why", "why-zh")?;
    fields.done()?;
    Ok(Answer { text, right, explanation })
}

/// A text that may be missing, under one key for each language.
pub(super) fn pair(fields: &mut Fields<'_, '_>, en: &'static str, zh: &'static str) -> Read<Option<Bilingual>> {
    let zh = fields.read(zh, Value::string)?;
    let en = if zh.is_some() { Some(fields.need(en)?.string()?) } else { fields.read(en, Value::string)? };
    Ok(en.map(|en| bilingual(en, zh)))
}

pub(super) fn text(fields: &mut Fields<'_, '_>) -> Read<Bilingual> {
    Ok(bilingual(fields.need("text")?.string()?, fields.read("zh", Value::string)?))
}

pub(super) fn written(value: &Value<'_, '_>) -> Read<Written> {
    Ok(Written { text: value.text()?.to_owned(), span: value.span_in_file() })
}
