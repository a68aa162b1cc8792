//! Parses what makes a puzzle a question: the change of a script's text, and the answer.

use super::Reader;
use crate::check::{MOST_NODES, check};
use crate::edits::edits;
use crate::file::value::{Fields, Read, Value};
use crate::problem::Problem;
use crate::puzzle::{Effect, Question};
use crate::script::editable;
use netsplit_protocols::Impossible;
use netsplit_sim::{Localise, told};
use netsplit_text::Bilingual;

impl Reader<'_> {
    /// Reads `change`, and the keys of the puzzle that go with it.
    pub(super) fn question(&self, change: &Value<'_, '_>, fields: &mut Fields<'_, '_>) -> Read<Question> {
        let answer = effect(&fields.need("answer")?)?;
        let mut original = editable(self.scenario).unwrap_or_else(|| self.scenario.clone());
        // The name leads from a changed script back to its original. The expectations are about the original's plan.
        original.name.clone_from(&self.scenario.name);
        original.expect.clear();
        if let Some(nodes) = fields.get("nodes") {
            for (part, count) in nodes.clone().table()?.entries() {
                original.nodes.insert(part, count.whole(0..=MOST_NODES)?);
            }
            check(&original).or_else(|error| nodes.bad(*error.problem))?;
        }
        let Some(original_script) = original.script() else {
            return change.bad(problem(told!(
                "only a script can be changed, and {} is none: name one of its bugs with `bug`",
                "只有脚本才能修改，而 {} 不是脚本：请用 `bug` 指定它的一个缺陷",
                original.protocol
            )));
        };
        let mut script = original_script.to_owned();
        let tables = if change.is_table() { vec![change.clone().table()?] } else { change.clone().tables()? };
        for mut edit in tables {
            let old = edit.need("old")?;
            let new = edit.need("new")?;
            edit.done()?;
            script = replace_lines(&script, old.text()?, new.text()?).or_else(|reason| old.bad(problem(reason)))?;
        }
        if code_lines(&script).map(|(_, code)| code).eq(code_lines(original_script).map(|(_, code)| code)) {
            return change.bad(problem(told!("this changes nothing in the script", "这没有改变脚本的任何内容")));
        }
        let changed = original.clone().with_script(&script);
        if let Err(error) = check(&changed) {
            let reason = error.problem.localise();
            let reason = told!([reason], "the changed script cannot run: {reason}", "修改后的脚本无法运行：{reason}");
            return change.bad(problem(reason));
        }
        let edits = edits(original_script, &script);
        Ok(Question { original, changed, edits, answer })
    }
}

fn effect(value: &Value<'_, '_>) -> Read<Effect> {
    let name = value.text()?;
    match Effect::ALL.into_iter().find(|effect| effect.name() == name) {
        Some(effect) => Ok(effect),
        None => value.bad(problem(told!(
            "the answer is \"unsafe\", \"stalls\" or \"harmless\"",
            "答案只能是 \"unsafe\"、\"stalls\" 或 \"harmless\""
        ))),
    }
}

/// The lines that hold code, each with its index, and without its indentation and comment.
fn code_lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let codes = text.lines().map(|line| line.split_once("//").map_or(line, |(code, _)| code).trim());
    codes.enumerate().filter(|(_, code)| !code.is_empty())
}

/// The script with the lines `new` in the one place that has the lines `old`, indented as those were.
fn replace_lines(script: &str, old: &str, new: &str) -> Result<String, Bilingual> {
    let (indices, codes): (Vec<usize>, Vec<&str>) = code_lines(script).unzip();
    let wanted = Vec::from_iter(code_lines(old).map(|(_, code)| code));
    if wanted.is_empty() {
        return Err(told!("write at least one line of the script", "请至少写出脚本中的一行"));
    }
    if let Some(missing) = wanted.iter().find(|line| !codes.contains(line)) {
        return Err(told!(
            "the script has no line `{missing}`: copy whole lines from it",
            "脚本中没有 `{missing}` 这一行：请从脚本中整行复制"
        ));
    }
    let mut places = (0..codes.len()).filter(|place| codes[*place..].starts_with(&wanted));
    let Some(place) = places.next() else {
        return Err(told!(
            "these lines do not follow each other in the script: write a change for each place",
            "这几行在脚本中并不相连：请为每一处各写一个改动"
        ));
    };
    if let Some(second) = places.next() {
        return Err(told!(
            "the script has this twice, in lines {} and {}: add a neighbouring line to `old` and `new`",
            "脚本的第 {} 行和第 {} 行都有这段内容：请在 `old` 和 `new` 中加上相邻的一行",
            indices[place] + 1,
            indices[second] + 1
        ));
    }
    let (first, last) = (indices[place], indices[place + wanted.len() - 1]);
    let mut lines = Vec::from_iter(script.lines().map(str::to_owned));
    let indent = " ".repeat(lines[first].len() - lines[first].trim_start().len());
    let own_indent = &new[..new.len() - new.trim_start_matches(' ').len()];
    let replacement = new.lines().map(|line| indent.clone() + line.strip_prefix(own_indent).unwrap_or(line));
    lines.splice(first..=last, replacement);
    Ok(lines.join("\n") + "\n")
}

/// What is wrong with a puzzle.
pub(super) fn problem(reason: Bilingual) -> Problem {
    Problem::Impossible(Impossible::told("puzzle", reason))
}
