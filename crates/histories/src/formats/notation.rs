//! A parser for the subset of EDN and JSON that histories need: a sequence of values. Numbers of any length are kept as
//! written.

use super::source::{self, Mistake, Position, Source};
use super::value::Value;
use std::io::BufRead;

/// Which of the two.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Notation {
    /// What Clojure writes.
    Edn,
    /// What everybody else writes: the same with colons between keys and values.
    Json,
}

/// The first values in a text that begins at a place of a file, at most so many. What comes after them need not be EDN.
pub fn values(at: Position, text: &str, most: usize) -> Result<Vec<Value>, Mistake> {
    let place = |mistake: Mistake| {
        let column = at.column + mistake.at.column - 1;
        Mistake { at: Position { line: at.line, column }, ..mistake }
    };
    let mut reader = Reader::new(Source::new(text.as_bytes()), Notation::Edn);
    let mut values = Vec::new();
    while values.len() < most && reader.next_token().map_err(place)?.is_some() {
        values.push(reader.form(0).map_err(place)?);
    }
    Ok(values)
}

/// So deep may brackets be nested.
const DEEPEST: usize = 64;

/// A file that is read value by value.
pub struct Reader<R> {
    source: Source<R>,
    notation: Notation,
}

impl<R: BufRead> Reader<R> {
    /// At the beginning.
    pub fn new(source: Source<R>, notation: Notation) -> Self {
        Reader { source, notation }
    }

    /// The maps of a file, one after the other, or all of them in one vector, list or array. Each with its place.
    /// Returns how many comments with `#` or `//` stood between them.
    pub fn maps(mut self, mut take: impl FnMut(Position, Value) -> Result<(), Mistake>) -> Result<u64, Mistake> {
        let (mut inside, mut comments) = (None, 0);
        loop {
            let byte = self.next_token()?;
            let at = self.source.position();
            match byte {
                None if inside.is_some() => {
                    return Err(Mistake::new(at, "the end of the file", "another operation, or ]"));
                }
                None => return Ok(comments),
                Some(open @ (b'[' | b'(')) if inside.is_none() => {
                    self.source.skip()?;
                    inside = Some(closing(open));
                }
                Some(close) if inside == Some(close) => {
                    self.source.skip()?;
                    inside = None;
                }
                Some(first @ (b'#' | b'/')) => {
                    self.source.skip()?;
                    let next = self.source.peek()?.unwrap_or(b'\n');
                    if first == b'/' && next != b'/' {
                        return Err(Mistake::new(at, "`/` alone", "an operation, or `//` before a comment"));
                    }
                    if first == b'/' || self.notation == Notation::Json || next.is_ascii_whitespace() {
                        self.source.line()?;
                        comments += 1;
                    } else if let Some(value) = self.after_hash_or_discarded(0)? {
                        take(at, value)?;
                    }
                }
                Some(b'`') => {
                    let fence = self.source.take_while(|byte| byte == b'`' || byte.is_ascii_alphanumeric())?;
                    if !fence.starts_with("```") {
                        return Err(Mistake::new(at, fence, "an operation"));
                    }
                }
                Some(_) => take(at, self.form(0)?)?,
            }
        }
    }

    /// Goes to where something begins; with which byte. `None` at the end.
    fn next_token(&mut self) -> Result<Option<u8>, Mistake> {
        loop {
            match self.source.peek()? {
                Some(byte) if byte.is_ascii_whitespace() || byte == b',' => self.source.skip()?,
                Some(b':') if self.notation == Notation::Json => self.source.skip()?,
                Some(b';') => while self.source.next()?.is_some_and(|byte| byte != b'\n') {},
                other => return Ok(other),
            }
        }
    }

    /// The next value.
    fn form(&mut self, depth: usize) -> Result<Value, Mistake> {
        let byte = self.next_token()?;
        let at = self.source.position();
        if depth > DEEPEST {
            return Err(Mistake::new(at, "brackets in brackets", format!("at most {DEEPEST} of them")));
        }
        match byte {
            None => Err(Mistake::new(at, "the end of the file", "a value")),
            Some(b'"') => self.text(),
            Some(b'\\') => self.character(),
            Some(b'#') => self.dispatched(depth),
            Some(open @ (b'[' | b'(')) => Ok(Value::List(self.until(closing(open), depth)?)),
            Some(b'{') => self.map(depth),
            Some(close @ (b']' | b')' | b'}')) => Err(Mistake::new(
                at,
                format!("`{}`", char::from(close)),
                "a value, or what the bracket was opened with",
            )),
            // Metadata is about a value, which follows.
            Some(b'^') => {
                self.source.skip()?;
                self.form(depth + 1)?;
                self.form(depth + 1)
            }
            Some(_) => self.atom(),
        }
    }

    /// The values up to a closing bracket, from the opening one.
    fn until(&mut self, close: u8, depth: usize) -> Result<Vec<Value>, Mistake> {
        let opened = self.source.position();
        self.source.skip()?;
        let mut values = Vec::new();
        loop {
            match self.next_token()? {
                Some(byte) if byte == close => break self.source.skip()?,
                Some(b'#') => values.extend(self.maybe_discarded(depth)?),
                Some(_) => values.push(self.form(depth + 1)?),
                None => {
                    let bracket = format!("`{}`, which line {} asks for", char::from(close), opened.line);
                    return Err(Mistake::new(self.source.position(), "the end of the file", bracket));
                }
            }
        }
        Ok(values)
    }

    fn map(&mut self, depth: usize) -> Result<Value, Mistake> {
        let at = self.source.position();
        let mut values = self.until(b'}', depth)?.into_iter();
        let mut entries = Vec::new();
        while let Some(key) = values.next() {
            let value = values.next();
            let value = value.ok_or_else(|| Mistake::new(at, format!("the key {key} without a value"), "pairs"))?;
            entries.push((key, value));
        }
        Ok(Value::Map(entries))
    }

    /// What begins with `#`, unless it says that it is nothing.
    fn maybe_discarded(&mut self, depth: usize) -> Result<Option<Value>, Mistake> {
        self.source.skip()?;
        self.after_hash_or_discarded(depth)
    }

    fn after_hash_or_discarded(&mut self, depth: usize) -> Result<Option<Value>, Mistake> {
        if self.source.peek()? == Some(b'_') {
            self.source.skip()?;
            self.form(depth + 1)?;
            return Ok(None);
        }
        self.after_hash(depth).map(Some)
    }

    fn dispatched(&mut self, depth: usize) -> Result<Value, Mistake> {
        match self.maybe_discarded(depth)? {
            Some(value) => Ok(value),
            None => self.form(depth + 1),
        }
    }

    /// A set, a number that is none, or a value with a tag, which is left out.
    fn after_hash(&mut self, depth: usize) -> Result<Value, Mistake> {
        match self.source.peek()? {
            Some(b'{') => Ok(Value::Set(self.until(b'}', depth)?)),
            Some(b'#') => {
                self.source.skip()?;
                self.atom()
            }
            _ => {
                let at = self.source.position();
                if self.source.take_while(is_of_a_name)?.is_empty() {
                    return Err(Mistake::new(at, "`#` alone", "a tag or a set behind it"));
                }
                self.form(depth + 1)
            }
        }
    }

    fn text(&mut self) -> Result<Value, Mistake> {
        let at = self.source.position();
        self.source.skip()?;
        let mut bytes = Vec::new();
        loop {
            let here = self.source.position();
            match self.source.next()? {
                None => return Err(Mistake::new(here, "the end of the file", format!("the `\"` of line {}", at.line))),
                Some(b'"') => break Ok(Value::Text(source::text(bytes, at)?)),
                Some(b'\\') => {
                    let mut buffer = [0; 4];
                    let escaped = self.escaped(here)?;
                    for byte in escaped.encode_utf8(&mut buffer).bytes() {
                        source::push(&mut bytes, byte, at)?;
                    }
                }
                Some(byte) => source::push(&mut bytes, byte, at)?,
            }
        }
    }

    fn escaped(&mut self, at: Position) -> Result<char, Mistake> {
        match self.source.next()? {
            Some(b'n') => Ok('\n'),
            Some(b't') => Ok('\t'),
            Some(b'r') => Ok('\r'),
            Some(b'b') => Ok('\u{8}'),
            Some(b'f') => Ok('\u{c}'),
            Some(b'u') => {
                let first = self.unit(at)?;
                let is_half = (0xd800..0xdc00).contains(&first);
                let pair = if is_half && self.source.next()? == Some(b'\\') && self.source.next()? == Some(b'u') {
                    [first, self.unit(at)?]
                } else {
                    [first, 0]
                };
                match char::decode_utf16(pair).next() {
                    Some(Ok(c)) => Ok(c),
                    _ => Err(Mistake::new(
                        at,
                        format!("\\u{first:04x} alone"),
                        "the other half of the character behind it",
                    )),
                }
            }
            Some(byte @ (b'"' | b'\\' | b'/')) => Ok(char::from(byte)),
            _ => Err(Mistake::new(at, "a backslash", "one of n t r b f u \" \\ behind it")),
        }
    }

    /// The four digits after `\u`.
    fn unit(&mut self, at: Position) -> Result<u16, Mistake> {
        let mut unit = 0;
        for _ in 0..4 {
            let digit = self.source.next()?.and_then(|byte| char::from(byte).to_digit(16));
            let digit = digit.ok_or_else(|| Mistake::new(at, "\\u", "four hexadecimal digits behind it"))?;
            unit = 16 * unit + digit as u16;
        }
        Ok(unit)
    }

    fn character(&mut self) -> Result<Value, Mistake> {
        let at = self.source.position();
        self.source.skip()?;
        let mut bytes = Vec::new();
        if let Some(first) = self.source.next()? {
            bytes.push(first);
        }
        let rest = self.source.take_while(|byte| is_of_a_name(byte) || byte >= 0x80)?;
        bytes.extend(rest.bytes());
        Ok(Value::Text(source::text(bytes, at)?))
    }

    /// A number, a keyword, a symbol, or one of nil, true and false.
    fn atom(&mut self) -> Result<Value, Mistake> {
        let at = self.source.position();
        let colons = self.notation == Notation::Edn;
        let text = self.source.take_while(|byte| is_of_a_name(byte) && (colons || byte != b':'))?;
        Ok(match text.as_str() {
            "" => {
                let byte = self.source.peek()?.unwrap_or_default();
                return Err(Mistake::new(at, format!("`{}`", byte.escape_ascii()), "a value"));
            }
            "nil" | "null" => Value::Nil,
            "true" => Value::Bool(true),
            "false" => Value::Bool(false),
            ":" => return Err(Mistake::new(at, "`:` alone", "a keyword")),
            _ => number(self.notation, &text)
                .unwrap_or_else(|| Value::Name(text.strip_prefix(':').unwrap_or(&text).to_owned())),
        })
    }
}

/// A number, if it begins as one. Whole numbers that are the same come to the same value, however they are written. JSON has one
/// kind of number: what many programs write as 2.0 is 2.
fn number(notation: Notation, text: &str) -> Option<Value> {
    let is_zero = |fraction: &str| !fraction.is_empty() && fraction.bytes().all(|byte| byte == b'0');
    let text = match text.split_once('.') {
        Some((whole, fraction)) if notation == Notation::Json && is_zero(fraction) => whole,
        _ => text,
    };
    let (sign, digits) = match text.strip_prefix('-') {
        Some(digits) => ("-", digits),
        None => ("", text.strip_prefix('+').unwrap_or(text)),
    };
    let whole = digits.strip_suffix('N').unwrap_or(digits);
    if !whole.starts_with(|first: char| first.is_ascii_digit()) {
        return None;
    }
    if !whole.bytes().all(|byte| byte.is_ascii_digit()) {
        return Some(Value::Number(text.to_owned()));
    }
    let written = format!("{sign}{}", whole.trim_start_matches('0'));
    let small = if matches!(written.as_str(), "" | "-") { Ok(0) } else { written.parse() };
    Some(small.map_or(Value::Number(written), Value::Int))
}

fn closing(open: u8) -> u8 {
    if open == b'[' { b']' } else { b')' }
}

fn is_of_a_name(byte: u8) -> bool {
    byte >= 0x80 || byte.is_ascii_alphanumeric() || b"-+.*!_?$%&=<>:/'|#".contains(&byte)
}
