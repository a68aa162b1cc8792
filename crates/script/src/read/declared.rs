//! Scans a script for its declarations without parsing the rest, so that completion works in an unfinished script.

use crate::token::{Kind, Token};
use std::ops::Range;

/// The names that a script declares.
#[derive(Clone, Debug, Default)]
pub struct Declared<'a> {
    /// Variables on the disk.
    pub disk: Vec<&'a str>,
    /// Variables in memory.
    pub memory: Vec<&'a str>,
    /// Variables of invariants.
    pub ghosts: Vec<&'a str>,
    /// Messages.
    pub messages: Vec<Signature<'a>>,
    /// Requests.
    pub requests: Vec<Signature<'a>>,
    /// Functions.
    pub functions: Vec<Signature<'a>>,
    /// Timers.
    pub timers: Vec<&'a str>,
}

/// A name with the names of what it takes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Signature<'a> {
    /// The name.
    pub name: &'a str,
    /// What it takes.
    pub takes: Vec<&'a str>,
}

/// The number of the kind of node that a declaration stands in; `None` if all nodes have it.
pub(super) type Owner = Option<u16>;

/// The rest of what the scan finds. The lists of owners go with those of [`Declared`].
#[derive(Clone, Debug, Default)]
pub(super) struct Outline<'a> {
    pub kinds: Vec<KindBlock<'a>>,
    /// Each with the number of the token that its declaration begins with.
    pub settings: Vec<(&'a str, usize)>,
    pub bugs: Vec<&'a str>,
    /// The tokens at which declarations begin whose first word is no keyword.
    pub starts: Vec<usize>,
    /// How many arguments each timer takes.
    pub timer_takes: Vec<usize>,
    pub disk: Vec<Owner>,
    pub memory: Vec<Owner>,
    pub messages: Vec<Owner>,
    pub requests: Vec<Owner>,
    pub functions: Vec<Owner>,
    pub timers: Vec<Owner>,
}

/// `kind server = 3 { }`.
#[derive(Clone, Debug)]
pub(super) struct KindBlock<'a> {
    pub name: &'a str,
    /// The name of the list of its nodes.
    pub plural: String,
    /// From its first token up to its closing brace.
    pub tokens: Range<usize>,
    pub is_closed: bool,
}

impl<'a> Declared<'a> {}

pub(super) fn scan<'a>(text: &'a str, tokens: &[Token]) -> (Declared<'a>, Outline<'a>) {
    let (mut declared, mut outline) = (Declared::default(), Outline::default());
    let (mut depth, mut owner): (usize, Owner) = (0, None);
    for at in 0..tokens.len() {
        let word = |further: usize| tokens.get(at + further).map_or("", |token| token.of(text));
        let name = |further: usize| tokens.get(at + further).is_some_and(|token| token.kind == Kind::Name);
        let is_count =
            |further: usize| name(further) || tokens.get(at + further).is_some_and(|token| token.kind == Kind::Number);
        let signature = |further: usize| {
            let takes =
                if word(further + 1) == "(" { parameters(text, &tokens[at + further + 1..]) } else { Vec::new() };
            Signature { name: word(further), takes }
        };
        // These words are names wherever they do not begin a declaration.
        let declares = depth == usize::from(owner.is_some()) && name(1);
        match (word(0), word(1), word(2)) {
            ("{", ..) => depth += 1,
            ("}", ..) => depth = depth.saturating_sub(1),
            ("kind", kind, next) if name(1) && (next == "{" || next == "=" && is_count(3) && word(4) == "{") => {
                (depth, owner) = (0, Some(outline.kinds.len() as u16));
                outline.kinds.push(KindBlock { name: kind, plural: plural(kind), tokens: at..at, is_closed: false });
                outline.starts.push(at);
            }
            ("setting", setting, "=") if declares => {
                outline.settings.push((setting, at));
                outline.starts.push(at);
            }
            ("bug", bug, "breaks") if declares => {
                outline.bugs.push(bug);
                outline.starts.push(at);
            }
            ("eventually", _, "{" | "within" | "with") | ("ring", _, "of") | ("picture" | "sometimes", _, "{")
                if declares =>
            {
                outline.starts.push(at)
            }
            ("moments", "{", _) if depth == 0 && tokens[at].first => outline.starts.push(at),
            ("disk", first, _) if name(1) => {
                declared.disk.push(first);
                outline.disk.push(owner);
            }
            ("memory", first, _) if name(1) => {
                declared.memory.push(first);
                outline.memory.push(owner);
            }
            ("ghost", first, _) if name(1) => declared.ghosts.push(first),
            ("function", ..) if name(1) => {
                declared.functions.push(signature(1));
                outline.functions.push(owner);
            }
            ("on", "timer", timer) if name(2) => {
                declared.timers.push(timer);
                outline.timer_takes.push(signature(2).takes.len());
                outline.timers.push(owner);
            }
            ("on", "request", _) if name(2) => {
                declared.requests.push(signature(2));
                outline.requests.push(owner);
            }
            ("on", ..) if name(1) => {
                declared.messages.push(signature(1));
                outline.messages.push(owner);
            }
            _ => {}
        }
        if let Some(kind) = outline.kinds.last_mut().filter(|_| owner.is_some()) {
            kind.is_closed = depth == 0 && word(0) == "}";
            kind.tokens.end = at + usize::from(!kind.is_closed);
            owner = owner.filter(|_| !kind.is_closed);
        }
    }
    (declared, outline)
}

/// The names in the list that the tokens begin with, without their types and values.
fn parameters<'a>(text: &'a str, tokens: &[Token]) -> Vec<&'a str> {
    let (mut names, mut depth) = (Vec::new(), 0);
    for pair in tokens.windows(2) {
        let (before, word) = (pair[0].of(text), pair[1].of(text));
        match word {
            ")" => break,
            "[" => depth += 1,
            "]" => depth -= 1,
            _ if depth == 0 && matches!(before, "(" | ",") && matches!(pair[1].kind, Kind::Name | Kind::Keyword) => {
                names.push(word);
            }
            _ => {}
        }
    }
    names
}

/// `servers`, `proxies`, `switches`.
fn plural(name: &str) -> String {
    match name.strip_suffix('y').filter(|stem| !stem.ends_with(['a', 'e', 'o', 'u'])) {
        Some(stem) => format!("{stem}ies"),
        None if ["s", "x", "ch", "sh"].iter().any(|end| name.ends_with(end)) => format!("{name}es"),
        None => format!("{name}s"),
    }
}
