//! Makes mechanical mutants of a scenario file's script: each has one line changed by a rule that knows nothing of the
//! protocol (DeMillo, Lipton, Sayward: Hints on Test Data Selection, 1978).

use std::ops::RangeInclusive;

/// A scenario file with one line changed.
pub struct Mutant {
    /// The line before and after. It stays the same when other lines of the script change.
    pub name: String,
    pub file: String,
    /// Where the change is.
    pub site: Site,
}

/// Where a script is changed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Site {
    /// In the handler or function with these lines of the script, counted from 1.
    Handler(RangeInclusive<usize>),
    /// In the declaration of this variable.
    Variable(String),
}

/// Each comparison is changed to the one beside it.
const BOUNDS: [(&str, &str); 4] = [(" < ", " <= "), (" <= ", " < "), (" > ", " >= "), (" >= ", " > ")];

/// All mutants of a file. The script's invariants must come last, and stay as they are.
pub fn mutants(file: &str) -> Vec<Mutant> {
    let lines: Vec<&str> = file.lines().collect();
    let first = lines.iter().position(|line| line.starts_with("script = '''")).map_or(lines.len(), |at| at + 1);
    let is_last = |line: &str| ["ghost ", "invariant ", "eventually ", "'''"].iter().any(|end| line.starts_with(end));
    let (mut all, mut block) = (Vec::new(), "");
    let is_outermost = |at: &usize| !lines[*at].starts_with(' ') && !lines[*at].is_empty();
    for at in (first..lines.len()).take_while(|at| !is_last(lines[*at])) {
        let line = lines[at].split("//").next().unwrap_or_default().trim_end();
        if !line.is_empty() && !line.starts_with(' ') {
            block = line.split(['(', '{', '=']).next().unwrap_or_default().trim();
        }
        let ends = [(first..=at).rfind(is_outermost), (at..lines.len()).find(is_outermost)];
        let [head, end] = ends.map(|end| end.unwrap_or(at) + 1 - first);
        let site =
            block.strip_prefix("disk ").map_or(Site::Handler(head..=end), |name| Site::Variable(name.to_owned()));
        for changed in changes(line) {
            let name = format!("{block}: {} => {}", line.trim(), changed.trim());
            let file = [&lines[..at], &[changed.as_str()], &lines[at + 1..], &[""]].concat().join("\n");
            all.push(Mutant { name: name.trim_end().to_owned(), file, site: site.clone() });
        }
    }
    all
}

/// What a line can become: `disk` is `memory`, a condition is dropped or has another bound, a statement is gone.
fn changes(line: &str) -> Vec<String> {
    let mut all: Vec<String> = line.strip_prefix("disk ").map(|rest| format!("memory {rest}")).into_iter().collect();
    if let Some((before, rest)) = line.split_once("if ")
        && let Some((condition, after)) = rest.split_once(" {")
    {
        all.extend(without_a_part(condition).into_iter().map(|condition| format!("{before}if {condition} {{{after}")));
    }
    for (old, new) in BOUNDS {
        all.extend(line.match_indices(old).map(|(at, _)| format!("{}{new}{}", &line[..at], &line[at + old.len()..])));
    }
    let is_whole = line.matches('{').count() == line.matches('}').count();
    let is_needed = ["let ", "else ", "} "].iter().any(|start| line.trim().starts_with(start));
    if line.starts_with(' ') && is_whole && !is_needed {
        all.push(String::new());
    }
    all
}

/// A condition without each of the parts that `and` or `or` join; `true` if it has only one.
fn without_a_part(condition: &str) -> Vec<String> {
    for word in [" or ", " and "] {
        let is_outside = |at: &usize| condition[..*at].matches('(').count() == condition[..*at].matches(')').count();
        if let Some(at) = condition.match_indices(word).map(|(at, _)| at).find(is_outside) {
            return vec![condition[..at].to_owned(), condition[at + word.len()..].to_owned()];
        }
    }
    vec!["true".to_owned()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_mutant_changes_one_line_and_none_an_invariant() {
        let file = "script = '''\ndisk a = 0 // a < b\non m(b) {\n    if a < b and (b or a) { a = b }\n}\ninvariant i {\n    fail\n}\n'''\n";
        let all = mutants(file);
        let changed: Vec<&str> = all.iter().filter_map(|it| it.name.split("=>").nth(1)).map(str::trim).collect();
        let expected =
            ["memory a = 0", "if a < b { a = b }", "if (b or a) { a = b }", "if a <= b and (b or a) { a = b }", ""];
        assert_eq!(changed, expected);
        assert_eq!([&all[0].site, &all[1].site], [&Site::Variable("a".to_owned()), &Site::Handler(2..=4)]);
        assert!(all.iter().all(|it| it.file.lines().zip(file.lines()).filter(|(new, old)| new != old).count() == 1));
    }
}
