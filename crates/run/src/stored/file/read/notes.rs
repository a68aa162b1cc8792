//! Parses a file of notes. A note has the keys of a lesson's step that say and show something.

use super::Reader;
use super::direction::filter;
use super::lesson::{bilingual, of_gallery, only_text, pair, scenario, text, translated, written};
use crate::edits::Edit;
use crate::file::misread::Misread;
use crate::file::value::{Fields, Read, Value};
use crate::lesson::{Show, Step, Written};
use crate::model::{Prose, Scenario};
use crate::notes::{LONGEST_ANSWER, LONGEST_NOTE, LONGEST_TITLE, MOST_NOTES, Note, Notes, SearchResult, WithRule};
use crate::open::open_unhashed;
use crate::problem::Problem;
use crate::stored::config::set_config;
use crate::{catalogue, gallery};
use netsplit_protocols::picture::PictureKind;
use netsplit_protocols::{Impossible, Words, words};
use netsplit_sim::{EventId, told};
use netsplit_text::Bilingual;
use std::cell::RefCell;
use toml::Spanned;
use toml::de::DeTable;

const TOO_MANY: Words = words("a run can have at most {most} notes", "一次运行最多有 {most} 条注释");
const TOO_LONG: Words = words("this text can have at most {most} characters", "这段文字最多 {most} 个字符");
const BOTH_PLACES: Words = words("write either `when` or `event`", "`when` 和 `event` 只能写一个");
const NO_SUCH_EDITS: Words = words("the script does not have these lines", "脚本中没有这些行");
const NO_HASH: Words = words("a hash has up to 16 hexadecimal digits", "哈希值最多由 16 位十六进制数字组成");

pub(in crate::stored::file) fn notes(
    file: &str,
    document: &Spanned<DeTable<'_>>,
    given: Option<&Scenario>,
    opening: &dyn Fn(&Scenario) -> PictureKind,
) -> Read<Notes<Written>> {
    let mut top = Fields::document(document);
    let scenario = match given {
        Some(given) => given.clone(),
        None => scenario(top.need("scenario")?)?,
    };
    let title = top.read("title", Value::string)?;
    let (title_zh, _) = top.read("zh", translated)?.unwrap_or_default();
    let title = title.map(|title| bilingual(title, title_zh));
    check_length(&mut top, "title", title.as_ref(), LONGEST_TITLE)?;
    let question = pair(&mut top, "question", "question-zh")?;
    check_length(&mut top, "question", question.as_ref(), LONGEST_TITLE)?;
    let answer = pair(&mut top, "answer", "answer-zh")?;
    check_length(&mut top, "answer", answer.as_ref(), LONGEST_ANSWER)?;
    let next = top.read("next", name_in_gallery)?;
    let allowed = pair(&mut top, "allowed", "allowed-zh")?;
    check_length(&mut top, "allowed", allowed.as_ref(), LONGEST_TITLE)?;
    let Ok(about) = crate::check::protocol(&scenario) else { return top.bad(catalogue::unknown(&scenario.protocol)) };
    let doubts = RefCell::default();
    let reader = Reader { about, scenario: &scenario, doubts: &doubts };
    let usual = Show { picture: opening(&scenario), ..Show::default() };
    let show = unless_outdated(given.is_some(), top.read("show", |value| reader.show(value, &usual)))?.unwrap_or(usual);
    let notes = top.read("note", |value| reader.notes(&value, &show))?.unwrap_or_default();
    let search = top.read("search", |value| search(value, &scenario))?;
    let original = search.as_ref().and_then(|it| it.original_script(&scenario));
    let with_rule = top.read("with-rule", |value| reader.with_rule(&value, &show, original.as_deref()));
    let with_rule = unless_outdated(given.is_some(), with_rule)?;
    top.done()?;
    Ok(Notes { text: file.to_owned(), title, question, answer, next, allowed, scenario, notes, with_rule, search })
}

/// It reads no file, because the page may not have that yet.
fn name_in_gallery(value: Value<'_, '_>) -> Read<String> {
    if gallery::has(value.text()?) { value.string() } else { Ok(of_gallery(&value)?.name) }
}

fn search(table: Value<'_, '_>, scenario: &Scenario) -> Read<SearchResult> {
    let mut fields = table.table()?;
    let acts_at = fields.read("acts-at", events)?.unwrap_or_default();
    let edits = fields.read("edits", |value| value.tables()?.into_iter().map(edit).collect())?.unwrap_or_default();
    let is_generated = fields.read("generated", Value::bool)?.unwrap_or(false);
    let search = SearchResult { edits, acts_at, is_generated };
    if !search.edits.is_empty() && search.original_script(scenario).is_none() {
        return fields.need("edits")?.bad(Problem::Impossible(Impossible::new("edits", NO_SUCH_EDITS)));
    }
    fields.done()?;
    Ok(search)
}

/// The number of an event, or a list of them.
fn events(value: Value<'_, '_>) -> Read<Vec<EventId>> {
    let all = value.clone().list().unwrap_or_else(|_| vec![value]);
    all.into_iter().map(|it| it.whole(0..=u32::MAX - 1).map(EventId)).collect()
}

fn edit(mut fields: Fields<'_, '_>) -> Read<Edit> {
    let line = fields.need("line")?.whole(1..=u32::MAX)?;
    let lines = |value: Value<'_, '_>| value.list()?.into_iter().map(Value::string).collect::<Read<Vec<_>>>();
    let (was, now) = (lines(fields.need("was")?)?, lines(fields.need("now")?)?);
    fields.done()?;
    Ok(Edit { line, was, now })
}

/// Own notes stay when their author removes a node. If the run `may_have_changed`, a key that names such a node is left out.
fn unless_outdated<T>(may_have_changed: bool, read: Read<Option<T>>) -> Read<Option<T>> {
    match read {
        Err(bad) if may_have_changed && matches!(*bad.misread, Misread::Nobody { .. } | Misread::NoNode { .. }) => {
            Ok(None)
        }
        other => other,
    }
}

fn beyond(key: &'static str, why: Words, most: usize) -> Problem {
    Problem::Impossible(Impossible::new(key, why).with("most", most.to_string()))
}

fn check_length(fields: &mut Fields<'_, '_>, key: &'static str, text: Option<&Bilingual>, most: usize) -> Read<()> {
    let is_long = text.is_some_and(|it| it.en.chars().count().max(it.zh.chars().count()) > most);
    if is_long { fields.need(key)?.bad(beyond(key, TOO_LONG, most)) } else { Ok(()) }
}

impl Reader<'_> {
    fn notes(&self, list: &Value<'_, '_>, show: &Show) -> Read<Vec<Note<Written>>> {
        let tables = list.clone().tables()?;
        if tables.len() > MOST_NOTES {
            return list.bad(beyond("note", TOO_MANY, MOST_NOTES));
        }
        tables.into_iter().map(|fields| self.note(fields, show)).collect()
    }

    fn note(&self, mut fields: Fields<'_, '_>, usual: &Show) -> Read<Note<Written>> {
        let text = text(&mut fields)?;
        check_length(&mut fields, "text", Some(&text), LONGEST_NOTE)?;
        let caption = pair(&mut fields, "caption", "caption-zh")?;
        check_length(&mut fields, "caption", caption.as_ref(), LONGEST_TITLE)?;
        let until = fields.read("when", |value| written(&value))?;
        let event = fields.read("event", |value| match until {
            Some(_) => value.bad(Problem::Impossible(Impossible::new("event", BOTH_PLACES))),
            None => value.whole(0..=u32::MAX - 1).map(EventId),
        })?;
        let hash = fields.read("hash", |value| match u64::from_str_radix(value.text()?, 16) {
            Ok(hash) => Ok(hash),
            Err(_) => value.bad(Problem::Impossible(Impossible::new("hash", NO_HASH))),
        })?;
        let lasts = fields.read("after", Value::span)?;
        let look = fields.read("look", |value| value.list()?.into_iter().map(|it| self.target(it)).collect());
        let look = unless_outdated(hash.is_some(), look)?;
        let wrong =
            unless_outdated(hash.is_some(), fields.read("wrong", |value| self.wrong(value)))?.unwrap_or_default();
        let changes = fields.read("changes", |value| filter(value, Value::string))?.flatten();
        let show = unless_outdated(hash.is_some(), fields.read("show", |value| self.show(value, usual)))?;
        let show = show.unwrap_or_else(|| usual.clone());
        let subject = unless_outdated(hash.is_some(), fields.read("subject", |value| self.subject(value)))?;
        fields.done()?;
        let (look, subject) = (look.unwrap_or_default(), subject.unwrap_or_default());
        let step = Step { caption, show, subject, look, wrong, until, lasts, ..only_text(text) };
        Ok(Note { step, event, hash, changes })
    }

    /// A note in the run without bugs, with the `original` of a changed script, and with the settings of its `config`.
    fn with_rule(&self, table: &Value<'_, '_>, show: &Show, original: Option<&str>) -> Read<WithRule<Written>> {
        let mut fields = table.clone().table()?;
        let titled = |title: String| Prose { title, watch: String::new() };
        // The scenario's texts and expectations are about the failure.
        let mut scenario = Scenario {
            bugs: Vec::new(),
            expect: Vec::new(),
            prose: titled("The same run with the fix".to_owned()),
            prose_zh: Some(titled("修复后的同一次运行".to_owned())),
            ..self.scenario.clone()
        };
        if let Some(script) = original {
            scenario = scenario.with_script(script);
        }
        for (key, value) in fields.read("config", Value::table)?.map(|config| config.entries()).unwrap_or_default() {
            set_config(&mut scenario, &key, value.clone().tree()?).or_else(|problem| value.bad(problem))?;
        }
        if let Err(error) = open_unhashed(scenario.clone()) {
            return table.bad(*error.problem);
        }
        let mut note = self.note(fields, show)?;
        note.step.caption.get_or_insert_with(|| told!("With the rule on", "开启规则"));
        Ok(WithRule { scenario, note })
    }
}
