//! Writes the file of notes that tells what a search has found.

use super::tell_failure;
use crate::why::failure::Failure;
use crate::why::mended::original::OriginalRun;
use netsplit_run::edits::{Edit, edits};
use netsplit_run::file::document::written;
use netsplit_run::notes::LONGEST_TITLE;
use netsplit_run::{Scenario, Session, Tree, open};
use netsplit_script::script::NO_MISTAKES;
use netsplit_text::{Bilingual, told};

/// The file of notes that tells a failing run. With the `original` of its script, it also holds the change.
/// Nothing if the run does not fail.
pub fn notes_of_find(find: &Scenario, original: Option<&Scenario>) -> Option<String> {
    let mut session = played(find)?;
    let failure = Failure::all(&*session).into_iter().next()?;
    let mut told = tell_failure(&mut *session, &failure, original);
    let headline = &told.headline;
    let title = match failure.name {
        NO_MISTAKES => told!([headline], "A mistake: {headline}", "脚本有错：{headline}"),
        _ if told.is_stall => told!([headline], "It stalls: {headline}", "会停滞：{headline}"),
        _ => told!([headline], "Unsafe: {headline}", "不安全：{headline}"),
    };
    let fitted = |text: &str| text.chars().take(LONGEST_TITLE).collect();
    told.headline = Bilingual { en: fitted(&title.en), zh: fitted(&title.zh) };

    let scripts = original.and_then(Scenario::script).zip(find.script());
    let mut acts_at = Vec::new();
    for place in &told.marked {
        let note = &mut told.notes[*place];
        acts_at.push(Tree::Int(note.event.0.into()));
        if scripts.is_some() && note.wrong.is_empty() {
            let node = session.trace().event(note.event).and_then(|row| row.somewhere());
            note.wrong.extend(node.map(|node| (node, told!("your change", "你的改动"))));
        }
    }
    let mut search = vec![("acts-at", Tree::List(acts_at))];
    if let Some((original, changed)) = scripts {
        search.extend([edits_entry(original, changed), ("generated", Tree::Bool(true))]);
    }
    let may_hold = told.original.as_ref().is_none_or(OriginalRun::blames_change);
    let with_rule = if may_hold { with_rule(find, scripts.map(|(original, _)| original)) } else { None };
    let with_rule = with_rule.map(|note| line("with-rule", &note));
    Some(line("search", &table(search)) + &with_rule.unwrap_or_default() + &told.file(&*session))
}

/// The file that says of a change that nothing was found, and what was `covered`.
pub fn notes_without_find(original: &str, changed: &str, covered: Bilingual) -> String {
    let entries = [
        ("search", table(vec![edits_entry(original, changed)])),
        ("answer", Tree::Text(covered.en)),
        ("answer-zh", Tree::Text(covered.zh)),
        ("note", Tree::List(Vec::new())),
    ];
    entries.iter().map(|(key, value)| line(key, value)).collect()
}

/// The run up to its first violation, or else to its end.
fn played(scenario: &Scenario) -> Option<Box<dyn Session>> {
    let mut session = open(scenario.clone()).ok()?;
    session.advance(scenario.until, u32::MAX);
    Some(session)
}

/// The note at the end of the same run with the `original` script, or else without its bugs. Nothing if that fails, too.
fn with_rule(find: &Scenario, original: Option<&str>) -> Option<Tree> {
    let mended = Scenario { bugs: Vec::new(), expect: Vec::new(), ..find.clone() };
    let (mended, caption) = match original {
        Some(script) => {
            (mended.with_script(script), told!("The same run without your change", "去掉你的改动后的同一次运行"))
        }
        None if find.bugs.is_empty() => return None,
        None => (mended, told!("The same run with the rule on", "开启规则后的同一次运行")),
    };
    let session = played(&mended).filter(|session| Failure::all(&**session).is_empty())?;
    let text = told!(
        "The same faults and requests now do no harm: every check holds to the end of this run.",
        "同样的故障和请求不再造成损害：直到这次运行结束，所有检查都通过。"
    );
    Some(table(vec![
        ("event", Tree::Int(session.cursor().latest()?.0.into())),
        ("text", Tree::Text(text.en)),
        ("zh", Tree::Text(text.zh)),
        ("caption", Tree::Text(caption.en)),
        ("caption-zh", Tree::Text(caption.zh)),
    ]))
}

fn edits_entry(original: &str, changed: &str) -> (&'static str, Tree) {
    let lines = |lines: Vec<String>| Tree::List(lines.into_iter().map(Tree::Text).collect());
    let one = |Edit { line, was, now }| {
        table(vec![("line", Tree::Int(line.into())), ("was", lines(was)), ("now", lines(now))])
    };
    ("edits", Tree::List(edits(original, changed).into_iter().map(one).collect()))
}

fn table(entries: Vec<(&str, Tree)>) -> Tree {
    Tree::Map(entries.into_iter().map(|(key, value)| (key.to_owned(), value)).collect())
}

fn line(key: &str, value: &Tree) -> String {
    format!("{key} = {}\n", written(value))
}
