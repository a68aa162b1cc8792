//! The lines in which a changed script differs from its original.

use serde::Serialize;

/// Texts that differ in more pairs of lines than this get one edit for all of them, because typing must not wait.
const MOST_PAIRS: usize = 1 << 20;

/// Neighbouring lines that were replaced. One of its two lists may be empty.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Edit {
    /// Where it begins in the changed text, from 1.
    pub line: u32,
    /// The lines of the original.
    pub was: Vec<String>,
    /// The lines that stand in their place.
    pub now: Vec<String>,
}

/// The edits that keep as many lines as possible, in their order.
pub fn edits(original: &str, changed: &str) -> Vec<Edit> {
    let (old, new) = (Vec::from_iter(original.lines()), Vec::from_iter(changed.lines()));
    let head = old.iter().zip(&new).take_while(|(one, other)| one == other).count();
    let (old, new) = (&old[head..], &new[head..]);
    let tail = old.iter().rev().zip(new.iter().rev()).take_while(|(one, other)| one == other).count();
    let (old, new) = (&old[..old.len() - tail], &new[..new.len() - tail]);

    let owned = |lines: &[&str]| lines.iter().map(|line| (*line).to_owned()).collect();
    let mut all = Vec::new();
    let (mut old_from, mut new_from) = (0, 0);
    for (old_to, new_to) in common_lines(old, new).into_iter().chain([(old.len(), new.len())]) {
        if (old_from, new_from) != (old_to, new_to) {
            let line = (head + new_from + 1) as u32;
            all.push(Edit { line, was: owned(&old[old_from..old_to]), now: owned(&new[new_from..new_to]) });
        }
        (old_from, new_from) = (old_to + 1, new_to + 1);
    }
    all
}

/// A longest common subsequence, as pairs of places.
fn common_lines(old: &[&str], new: &[&str]) -> Vec<(usize, usize)> {
    if old.len().saturating_mul(new.len()) > MOST_PAIRS {
        return Vec::new();
    }
    // `lengths[i][j]` is its length for `old[i..]` and `new[j..]`.
    let mut lengths = vec![vec![0_u16; new.len() + 1]; old.len() + 1];
    for i in (0..old.len()).rev() {
        for j in (0..new.len()).rev() {
            lengths[i][j] =
                if old[i] == new[j] { lengths[i + 1][j + 1] + 1 } else { lengths[i + 1][j].max(lengths[i][j + 1]) };
        }
    }
    let (mut pairs, mut i, mut j) = (Vec::new(), 0, 0);
    while i < old.len() && j < new.len() {
        if old[i] == new[j] {
            pairs.push((i, j));
            (i, j) = (i + 1, j + 1);
        } else if lengths[i + 1][j] >= lengths[i][j + 1] {
            i += 1;
        } else {
            j += 1;
        }
    }
    pairs
}

/// The original of a changed text. Nothing if the text does not have these edits.
pub fn undone(changed: &str, edits: &[Edit]) -> Option<String> {
    let lines = Vec::from_iter(changed.lines());
    let (mut original, mut from) = (Vec::new(), 0);
    for edit in edits {
        let to = (edit.line as usize).checked_sub(1)?;
        original.extend_from_slice(lines.get(from..to)?);
        from = to + edit.now.len();
        if lines.get(to..from)? != edit.now {
            return None;
        }
        original.extend(edit.was.iter().map(String::as_str));
    }
    original.extend_from_slice(&lines[from..]);
    Some(original.join("\n") + "\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn edits_name_only_the_changed_lines_and_can_be_undone() {
        let (original, changed) = ("a\nb\nc\nd\ne\n", "a\nB\nc\ne\nf\n");
        let all = edits(original, changed);
        let short = Vec::from_iter(all.iter().map(|it| (it.line, it.was.concat(), it.now.concat())));
        assert_eq!(
            short,
            [(2, "b", "B"), (4, "d", ""), (5, "", "f")].map(|(at, was, now)| (at, was.into(), now.into()))
        );
        assert_eq!(undone(changed, &all).as_deref(), Some(original));
        assert_eq!(undone(original, &all), None);
        assert_eq!(undone("a\n", &all), None);
        assert_eq!(edits(original, original), []);
    }
}
