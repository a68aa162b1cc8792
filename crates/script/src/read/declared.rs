//! Scans a script for its declarations without parsing the rest, so that completion works in an unfinished script.

use crate::token::{Kind, Token};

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

impl<'a> Declared<'a> {
    /// What the tokens of a text declare.
    pub fn of(text: &'a str, tokens: &[Token]) -> Declared<'a> {
        let mut declared = Declared::default();
        for at in 0..tokens.len() {
            let word = |further: usize| tokens.get(at + further).map_or("", |token| token.of(text));
            let name = |further: usize| tokens.get(at + further).is_some_and(|token| token.kind == Kind::Name);
            let signature = |further: usize| {
                let takes = tokens[at + further + 1..].iter().take_while(|token| token.of(text) != ")");
                let takes =
                    takes.filter(|token| matches!(token.kind, Kind::Name | Kind::Keyword)).map(|token| token.of(text));
                let has_some = word(further + 1) == "(";
                Signature { name: word(further), takes: if has_some { takes.collect() } else { Vec::new() } }
            };
            match (word(0), word(1)) {
                _ if tokens[at].kind != Kind::Keyword => {}
                ("disk", first) if name(1) => declared.disk.push(first),
                ("memory", first) if name(1) => declared.memory.push(first),
                ("ghost", first) if name(1) => declared.ghosts.push(first),
                ("function", _) if name(1) => declared.functions.push(signature(1)),
                ("on", "timer") if name(2) => declared.timers.push(word(2)),
                ("on", "request") if name(2) => declared.requests.push(signature(2)),
                ("on", _) if name(1) => declared.messages.push(signature(1)),
                _ => {}
            }
        }
        declared
    }
}
