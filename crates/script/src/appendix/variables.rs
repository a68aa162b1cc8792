//! Rewrites an appendix for rules in which variables have other names, or have moved from the disk to memory.

use super::code;
use crate::design::{Design, NodeKind};
use crate::inference::field_reads;
use crate::read::DURABLE;
use std::ops::Range;

/// The appendix of the `old` script, which begins at `start`, for the variables of the `new` one.
///
/// # Errors
/// The name of a variable that a check reads, and that is gone.
pub(super) fn follow(old: &Design, start: usize, new: &Design) -> Result<String, String> {
    let text = &old.text;
    let successors = Successors::between(old, start, new);
    let mut edits: Vec<(Range<usize>, String)> = Vec::new();
    for read in field_reads(old).unwrap_or_default() {
        let span = read.span.start as usize..read.span.end as usize;
        let name = read.name.strip_prefix(DURABLE).unwrap_or(&read.name);
        let owners = Vec::from_iter(old.kinds_among(read.nodes).filter(|kind| has(kind, name)));
        if span.start < start || owners.is_empty() {
            continue;
        }
        match successors.of(name, &owners) {
            Some((name, in_memory)) => {
                if in_memory && read.is_check && read.name.starts_with(DURABLE) {
                    edits.extend(durable_around(text, &span).into_iter().flatten().map(|it| (it, String::new())));
                }
                edits.push((span, name.to_owned()));
            }
            None if read.is_check => return Err(name.to_owned()),
            // The picture will say what it lacks.
            None => {}
        }
    }
    if let Some(list) = shown(&text[start..]).map(|it| start + it.start..start + it.end) {
        let all = Vec::from_iter(&old.kinds);
        let names = text[list.clone()].split([' ', ',']).filter_map(|name| Some(successors.of(name, &all)?.0));
        edits.push((list, format!("show {}", Vec::from_iter(names).join(", "))));
    }

    let mut followed = text.clone();
    while let Some(last) = (0..edits.len()).max_by_key(|at| edits[*at].0.start) {
        let (span, replacement) = edits.swap_remove(last);
        followed.replace_range(span, &replacement);
    }
    Ok(followed.split_off(start))
}

/// Where an appendix has its line `show NAME, NAME`.
pub(super) fn shown(appendix: &str) -> Option<Range<usize>> {
    let start = appendix.find("\nshow ")? + 1;
    Some(start..start + appendix[start..].find('\n')?)
}

/// Where `durable(` stands before a variable's name, and `)` after it.
fn durable_around(text: &str, name: &Range<usize>) -> Option<[Range<usize>; 2]> {
    let (open, close) = (text[..name.start].rfind("durable(")?, name.end + text[name.end..].find(')')?);
    Some([open..open + "durable(".len(), close..close + 1])
}

fn has(kind: &NodeKind, name: &str) -> bool {
    variables(kind).any(|known| known == name)
}

fn variables(kind: &NodeKind) -> impl Iterator<Item = &'static str> {
    kind.disk.iter().chain(kind.memory).copied().filter(|name| !name.is_empty())
}

/// What has become of the original's variables.
struct Successors<'a> {
    new: &'a Design,
    /// A kind of node, an old name, and the new one.
    renamed: Vec<(&'static str, &'static str, &'static str)>,
}

impl<'a> Successors<'a> {
    fn between(old: &Design, start: usize, new: &'a Design) -> Successors<'a> {
        let old_lines = code(&old.text[..start]);
        let mut edited = code(&new.text);
        edited.retain(|line| !old_lines.contains(line));
        let mut renamed = Vec::new();
        for was in &old.kinds {
            let Some(now) = new.kinds.iter().find(|kind| kind.name == was.name) else { continue };
            let gone = Vec::from_iter(variables(was).filter(|name| !has(now, name)));
            let added = Vec::from_iter(variables(now).filter(|name| !has(was, name)));
            for name in &added {
                renamed.extend(former_name(name, &gone, &added, &old_lines, &edited).map(|it| (was.name, it, *name)));
            }
        }
        Successors { new, renamed }
    }

    /// The one name that a variable of these kinds has now, and whether any of them has it in memory.
    fn of<'n>(&self, name: &'n str, kinds: &[&NodeKind]) -> Option<(&'n str, bool)> {
        let (mut successor, mut in_memory) = (None, false);
        for was in kinds {
            let now = self.new.kinds.iter().find(|kind| kind.name == was.name)?;
            let renamed = self.renamed.iter().find(|(kind, old, _)| (*kind, *old) == (was.name, name));
            let name = renamed.map_or(name, |(.., new)| new);
            if !has(now, name) || *successor.get_or_insert(name) != name {
                return None;
            }
            in_memory |= now.memory.contains(&name);
        }
        Some((successor?, in_memory))
    }
}

/// The variable among those that are `gone` whose place a new one has taken in most of its lines. A variable that is used in other
/// ways has another meaning, and a check that read it would be wrong.
fn former_name(
    name: &str,
    gone: &[&'static str],
    added: &[&str],
    old_lines: &[Vec<&str>],
    edited: &[Vec<&str>],
) -> Option<&'static str> {
    let uses = Vec::from_iter(edited.iter().filter(|line| line.contains(&name)));
    let kept_uses = |former: &&str| {
        let fits = |(was, now): (&&str, &&str)| match *now == name {
            true => was == former || was == now,
            false => was == now || gone.contains(was) && added.contains(now) || is_storage(was) && is_storage(now),
        };
        let was_there = |now: &Vec<&str>| {
            old_lines.iter().any(|was| was.len() == now.len() && was.contains(former) && was.iter().zip(now).all(fits))
        };
        uses.iter().filter(|line| was_there(line)).count()
    };
    let former = gone.iter().copied().max_by_key(kept_uses)?;
    // One of them is its declaration.
    (kept_uses(&former) > (uses.len() / 2).max(1)).then_some(former)
}

fn is_storage(word: &str) -> bool {
    matches!(word, "disk" | "memory")
}
