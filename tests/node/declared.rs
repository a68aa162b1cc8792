//! Holds values against `src/api.d.ts`: enough of TypeScript's grammar to read that one file.

use js_sys::{Array, JSON, Object, Reflect};
use std::collections::BTreeMap;
use std::iter::Peekable;
use std::vec::IntoIter;
use wasm_bindgen::{JsCast, JsValue};

/// A type as the file writes it.
#[derive(Clone, Debug)]
enum Type {
    /// `number`, `unknown`, or an interface of the file.
    Name(String),
    /// `"up"`.
    Literal(String),
    /// One of several.
    Union(Vec<Type>),
    /// `T[]`.
    List(Box<Type>),
    /// `[A, B]`.
    Tuple(Vec<Type>),
    /// `{ name: T }`, and what every other field is, if there can be others.
    Table(BTreeMap<String, Type>, Option<Box<Type>>),
}

/// All that the file declares.
pub struct Declared(BTreeMap<String, Type>);

impl Declared {
    pub fn read() -> Declared {
        let mut words = Words(words(include_str!("../../src/api.d.ts")).into_iter().peekable());
        let mut all = BTreeMap::new();
        while words.0.peek().is_some() {
            words.expect("export");
            let interface = words.next() == "interface";
            let name = words.next();
            if !interface {
                words.expect("=");
            }
            all.insert(name, words.union());
            words.skip(";");
        }
        Declared(all)
    }

    /// A value is of a type, and `JSON.stringify` can write it.
    pub fn hold(&self, value: Result<JsValue, JsValue>, name: &str, of: &str) {
        let value = value.unwrap_or_else(|error| panic!("{of}: {name} is refused: {error:?}"));
        let mut words = Words(words(name).into_iter().peekable());
        self.check(&value, &words.union()).unwrap_or_else(|why| panic!("{of}: {name}{why}"));
        let text = JSON::stringify(&value).unwrap_or_else(|error| panic!("{of}: {name} is not written: {error:?}"));
        assert!(text.length() > 0);
    }

    fn check(&self, value: &JsValue, is: &Type) -> Result<(), String> {
        let fits = |fits: bool| if fits { Ok(()) } else { Err(format!(" is {value:?}, not {is:?}")) };
        match is {
            Type::Literal(text) => fits(value.as_string().as_ref() == Some(text)),
            Type::Union(types) => {
                let mut flaws = types.iter().map(|one| self.check(value, one));
                let first = flaws.next().unwrap_or(Ok(()));
                first.or_else(|why| flaws.find(Result::is_ok).unwrap_or(Err(why)))
            }
            Type::List(item) => {
                fits(Array::is_array(value))?;
                let items = value.unchecked_ref::<Array>().iter().enumerate();
                items
                    .into_iter()
                    .try_for_each(|(at, value)| self.check(&value, item).map_err(|why| format!("[{at}]{why}")))
            }
            Type::Tuple(types) => {
                fits(Array::is_array(value) && value.unchecked_ref::<Array>().length() as usize == types.len())?;
                let items = value.unchecked_ref::<Array>().iter().zip(types);
                items.into_iter().try_for_each(|(value, one)| self.check(&value, one))
            }
            Type::Table(fields, others) => {
                fits(value.is_object() && !Array::is_array(value))?;
                let keys: Vec<String> =
                    Object::keys(value.unchecked_ref::<Object>()).iter().filter_map(|key| key.as_string()).collect();
                if let Some(missing) = fields.keys().find(|field| !keys.contains(field)) {
                    return Err(format!(" has no {missing}"));
                }
                keys.iter().try_for_each(|key| {
                    let one = fields.get(key).or(others.as_deref()).ok_or_else(|| format!(".{key} is not declared"))?;
                    let field = Reflect::get(value, &key.into()).unwrap();
                    self.check(&field, one).map_err(|why| format!(".{key}{why}"))
                })
            }
            Type::Name(name) => match name.as_str() {
                "unknown" => Ok(()),
                "null" => fits(value.is_null()),
                "number" => fits(value.as_f64().is_some_and(f64::is_finite)),
                "string" => fits(value.is_string()),
                "boolean" => fits(value.as_bool().is_some()),
                "bigint" => fits(value.is_bigint()),
                name => self.check(value, self.0.get(name).unwrap_or_else(|| panic!("{name} is not declared"))),
            },
        }
    }
}

/// Names, texts with their quotation marks, and signs; comments are left out.
fn words(text: &str) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        let length = match first {
            '/' if rest.starts_with("//") => rest.find('\n').unwrap_or(rest.len()),
            '/' if rest.starts_with("/*") => rest.find("*/").map_or(rest.len(), |end| end + 2),
            '"' => rest[1..].find('"').map_or(rest.len(), |end| end + 2),
            c if c.is_alphanumeric() || c == '_' => {
                rest.find(|c: char| !c.is_alphanumeric() && c != '_').unwrap_or(rest.len())
            }
            c => c.len_utf8(),
        };
        if first != '/' && !first.is_whitespace() {
            words.push(rest[..length].to_owned());
        }
        rest = &rest[length..];
    }
    words
}

struct Words(Peekable<IntoIter<String>>);

impl Words {
    fn next(&mut self) -> String {
        self.0.next().expect("the file goes on")
    }
    fn skip(&mut self, word: &str) -> bool {
        self.0.next_if(|next| next == word).is_some()
    }
    fn expect(&mut self, word: &str) {
        assert_eq!(self.next(), word);
    }

    fn union(&mut self) -> Type {
        self.skip("|");
        let mut types = vec![self.list()];
        while self.skip("|") {
            types.push(self.list());
        }
        if types.len() == 1 { types.remove(0) } else { Type::Union(types) }
    }

    fn list(&mut self) -> Type {
        let mut one = self.one();
        while self.skip("[") {
            self.expect("]");
            one = Type::List(Box::new(one));
        }
        one
    }

    fn one(&mut self) -> Type {
        let word = self.next();
        match word.as_str() {
            "{" => self.table(),
            "[" => {
                let mut types = vec![self.union()];
                while self.skip(",") {
                    types.push(self.union());
                }
                self.expect("]");
                Type::Tuple(types)
            }
            "Record" => {
                ["<", "string", ","].iter().for_each(|word| self.expect(word));
                let other = self.union();
                self.expect(">");
                Type::Table(BTreeMap::new(), Some(Box::new(other)))
            }
            text if text.starts_with('"') => Type::Literal(text.trim_matches('"').to_owned()),
            _ => Type::Name(word),
        }
    }

    fn table(&mut self) -> Type {
        let (mut fields, mut others) = (BTreeMap::new(), None);
        while !self.skip("}") {
            if self.skip("[") {
                // [name: string]: type
                while self.next() != "]" {}
                self.expect(":");
                others = Some(Box::new(self.union()));
            } else {
                let name = self.next();
                self.expect(":");
                fields.insert(name.trim_matches('"').to_owned(), self.union());
            }
            self.skip(";");
        }
        Type::Table(fields, others)
    }
}
