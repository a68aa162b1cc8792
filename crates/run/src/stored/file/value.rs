//! A TOML value with its position, and typed accessors whose errors say what was expected.

use super::misread::{Example, Given, Misread, Pair, Table, Wanted};
use crate::tree::Tree;
use netsplit_sim::{Ratio, Span, Time};
use netsplit_text::CollectMap;
use netsplit_text::words::{Misspelt, nearest};
use std::borrow::Cow;
use std::fmt::Display;
use std::ops::{Range, RangeInclusive};
use toml::Spanned;
use toml::de::{DeInteger, DeTable, DeValue};

/// Something wrong, at these bytes of the file.
pub(super) struct Bad {
    pub span: Range<usize>,
    pub misread: Box<Misread>,
}

pub(super) type Read<T> = Result<T, Bad>;

/// A table whose keys are asked for one by one; what has not been asked for in the end is unknown.
pub(super) struct Fields<'a, 't> {
    name: Table,
    span: Range<usize>,
    table: &'a DeTable<'t>,
    asked: Vec<&'static str>,
    /// Keys that say something only beside another.
    companions: &'static [(&'static str, &'static str)],
}

/// A value, and the key it stands under.
#[derive(Clone)]
pub(super) struct Value<'a, 't> {
    name: String,
    value: &'a Spanned<DeValue<'t>>,
}

impl<'a, 't> Fields<'a, 't> {
    pub fn document(document: &'a Spanned<DeTable<'t>>) -> Self {
        Fields::of(Table::Top, 0..0, document.get_ref())
    }
    fn of(name: Table, span: Range<usize>, table: &'a DeTable<'t>) -> Self {
        Fields { name, span, table, asked: Vec::new(), companions: &[] }
    }
    /// Keys that will be asked for later: they are not unknown, whatever else is wrong.
    pub fn knows(&mut self, keys: &[&'static str]) {
        self.asked.extend(keys);
    }
    /// Keys that say something only beside another, each with that other.
    pub fn companions(&mut self, pairs: &'static [(&'static str, &'static str)]) {
        self.companions = pairs;
    }
    /// An error about the table as a whole.
    pub fn bad<T>(&self, misread: impl Into<Misread>) -> Read<T> {
        Err(Bad { span: self.span.clone(), misread: Box::new(misread.into()) })
    }
    pub fn get(&mut self, key: &'static str) -> Option<Value<'a, 't>> {
        if !self.asked.contains(&key) {
            self.asked.push(key);
        }
        self.table.get(key).map(|value| Value { name: key.to_owned(), value })
    }
    pub fn need(&mut self, key: &'static str) -> Read<Value<'a, 't>> {
        match self.get(key) {
            Some(value) => Ok(value),
            None => {
                self.refuse_misspelt(key)?;
                self.bad(Misread::Missing { key, table: self.name.clone() })
            }
        }
    }
    /// The table itself.
    pub fn inner(&self) -> &'a DeTable<'t> {
        self.table
    }
    /// Which one of the keys there is.
    pub fn one_of(&mut self, keys: &[&'static str]) -> Read<(&'static str, Value<'a, 't>)> {
        self.one_of_such(keys, None)
    }
    /// The same with an example of what to write, for where there is none.
    pub fn one_of_such(
        &mut self,
        keys: &[&'static str],
        example: Option<Example>,
    ) -> Read<(&'static str, Value<'a, 't>)> {
        let mut given = Vec::new();
        for key in keys {
            given.extend(self.get(key).map(|value| (*key, value)));
        }
        match given.as_slice() {
            [(key, value)] => Ok((key, value.clone())),
            [] => {
                self.refuse_unknown()?;
                let table = self.name.clone();
                self.bad(match *keys {
                    [one, other] => Misread::Neither { keys: [one, other], table, example },
                    _ => Misread::NoneOf { keys: keys.to_vec(), table },
                })
            }
            [(first, _), (second, value), ..] => {
                value.bad(Misread::Both { keys: [first, second], table: self.name.clone() })
            }
        }
    }
    /// A key if it is there, read.
    pub fn read<T>(&mut self, key: &'static str, read: impl FnOnce(Value<'a, 't>) -> Read<T>) -> Read<Option<T>> {
        self.get(key).map(read).transpose()
    }
    /// All keys, for a table whose keys are names.
    pub fn entries(&self) -> Vec<(String, Value<'a, 't>)> {
        let entry = |(key, value): (&Spanned<_>, &'a Spanned<DeValue<'t>>)| {
            let key: &std::borrow::Cow<'_, str> = key.get_ref();
            (key.to_string(), Value { name: key.to_string(), value })
        };
        self.table.iter().map(entry).collect()
    }
    /// Something that nobody has asked for is probably meant to be this key.
    fn refuse_misspelt(&self, key: &'static str) -> Read<()> {
        let unknown = |given: &&Spanned<Cow<'t, str>>| !self.asked.contains(&given.get_ref().as_ref());
        let meant = |given: &&Spanned<Cow<'t, str>>| nearest(given.get_ref(), &[key]).is_some();
        let Some(given) = self.table.keys().filter(unknown).find(meant) else { return Ok(()) };
        let misread =
            Misread::UnknownKey { key: Misspelt::new(given.get_ref(), &self.asked), table: self.name.clone() };
        Err(Bad { span: given.span(), misread: Box::new(misread) })
    }
    fn refuse_unknown(&self) -> Read<()> {
        for (key, _) in self.table {
            let given: &str = key.get_ref();
            if self.asked.contains(&given) {
                continue;
            }
            let table = self.name.clone();
            let misread = match self.companions.iter().find(|(companion, _)| *companion == given) {
                Some((_, beside)) => Misread::Alone { key: given.to_owned(), beside, table },
                None => Misread::UnknownKey { key: Misspelt::new(given, &self.asked), table },
            };
            return Err(Bad { span: key.span(), misread: Box::new(misread) });
        }
        Ok(())
    }
    /// All keys have been asked for: what is left is unknown.
    pub fn done(self) -> Read<()> {
        self.refuse_unknown()
    }
}

impl<'a, 't> Value<'a, 't> {
    /// Where it stands: these bytes.
    pub fn span_in_file(&self) -> Range<usize> {
        self.value.span()
    }
    /// What is wrong here.
    pub fn wrong(&self, misread: impl Into<Misread>) -> Bad {
        Bad { span: self.value.span(), misread: Box::new(misread.into()) }
    }
    pub fn bad<T>(&self, misread: impl Into<Misread>) -> Read<T> {
        Err(self.wrong(misread))
    }
    fn not<T>(&self, wanted: Wanted) -> Read<T> {
        self.bad(Misread::Not { key: self.name.clone(), given: given(self.value.get_ref()), wanted })
    }
    pub fn text(&self) -> Read<&'a str> {
        self.text_as(Wanted::Text)
    }
    fn text_as(&self, wanted: Wanted) -> Read<&'a str> {
        match self.value.get_ref() {
            DeValue::String(text) => Ok(text),
            _ => self.not(wanted),
        }
    }
    pub fn string(self) -> Read<String> {
        self.text().map(str::to_owned)
    }
    pub fn bool(self) -> Read<bool> {
        match self.value.get_ref() {
            DeValue::Boolean(value) => Ok(*value),
            _ => self.not(Wanted::Bool),
        }
    }
    /// A whole number within bounds.
    pub fn whole<N>(self, bounds: RangeInclusive<N>) -> Read<N>
    where
        N: TryFrom<i128> + PartialOrd + Display,
    {
        let wanted = || Wanted::Whole(bounds.start().to_string(), bounds.end().to_string());
        let number = match self.value.get_ref() {
            DeValue::Integer(number) => integer(number),
            // Times and ratios need quotes, so people put them around numbers too.
            DeValue::String(text) => text.parse().ok(),
            _ => None,
        };
        let number = number.and_then(|number| N::try_from(number).ok());
        number.filter(|number| bounds.contains(number)).map_or_else(|| self.not(wanted()), Ok)
    }
    /// A seed: TOML's own whole numbers end at half of what a seed can be, so a text will do too.
    pub fn seed(self) -> Read<u64> {
        let DeValue::String(text) = self.value.get_ref() else { return self.whole(0..=u64::MAX) };
        let hex = text.strip_prefix("0x").map(|digits| u64::from_str_radix(digits, 16));
        let number = hex.unwrap_or_else(|| text.parse());
        number.or_else(|_| self.not(Wanted::Seed))
    }
    fn length(&self, text: &str) -> Read<Span> {
        text.parse().or_else(|error| self.bad(Misread::Span(self.name.clone(), error)))
    }
    pub fn span(self) -> Read<Span> {
        self.length(self.text_as(Wanted::Span)?)
    }
    pub fn time(self) -> Read<Time> {
        self.span().map(|span| Time::ZERO + span)
    }
    pub fn ratio(self) -> Read<Ratio> {
        self.text_as(Wanted::Ratio)?.parse().or_else(|error| self.bad(Misread::Ratio(self.name.clone(), error)))
    }
    /// Nanoseconds forward, or back with a minus sign.
    pub fn offset(self) -> Read<i64> {
        let text = self.text_as(Wanted::Offset)?;
        let (sign, length) = text.strip_prefix('-').map_or((1, text), |rest| (-1, rest));
        let span = self.length(length)?;
        i64::try_from(span.0).map(|nanos| sign * nanos).or_else(|_| self.not(Wanted::OffsetInBounds))
    }
    /// Parts per million.
    pub fn drift(self) -> Read<i32> {
        let text = self.text_as(Wanted::Drift)?;
        let number = text.strip_suffix("ppm").and_then(|number| number.trim().parse().ok());
        number.map_or_else(|| self.not(Wanted::Drift), Ok)
    }
    pub fn list(self) -> Read<Vec<Value<'a, 't>>> {
        let DeValue::Array(items) = self.value.get_ref() else { return self.not(Wanted::List) };
        Ok(items.iter().map(|value| Value { name: self.name.clone(), value }).collect())
    }
    pub fn pair(self, of: Pair) -> Read<[Value<'a, 't>; 2]> {
        match self.value.get_ref() {
            DeValue::Array(items) if items.len() == 2 => {
                Ok([&items[0], &items[1]].map(|value| Value { name: self.name.clone(), value }))
            }
            _ => self.not(Wanted::Pair(of)),
        }
    }
    pub fn is_list(&self) -> bool {
        matches!(self.value.get_ref(), DeValue::Array(_))
    }
    pub fn is_text(&self) -> bool {
        matches!(self.value.get_ref(), DeValue::String(_))
    }
    pub fn is_table(&self) -> bool {
        matches!(self.value.get_ref(), DeValue::Table(_))
    }
    pub fn table(self) -> Read<Fields<'a, 't>> {
        let DeValue::Table(table) = self.value.get_ref() else { return self.not(Wanted::Table) };
        Ok(Fields::of(Table::Under(self.name), self.value.span(), table))
    }
    pub fn tables(self) -> Read<Vec<Fields<'a, 't>>> {
        let DeValue::Array(_) = self.value.get_ref() else { return self.not(Wanted::Tables(self.name.clone())) };
        self.list()?.into_iter().map(Value::table).collect()
    }
    /// Looks at every text in the value, however deep it is.
    pub fn texts(&self, look: &mut impl FnMut(&Value<'a, 't>, &str) -> Read<()>) -> Read<()> {
        let within = |value| Value { name: self.name.clone(), value };
        match self.value.get_ref() {
            DeValue::String(text) => look(self, text),
            DeValue::Array(items) => items.iter().try_for_each(|item| within(item).texts(look)),
            DeValue::Table(fields) => fields.iter().try_for_each(|(_, value)| within(value).texts(look)),
            _ => Ok(()),
        }
    }
    /// A cell of the start, as the text that one would type into the page. It needs no quotes if it is a number or a list.
    pub fn cell(self) -> Read<String> {
        match self.value.get_ref() {
            DeValue::String(text) => Ok(text.to_string()),
            DeValue::Boolean(is) => Ok(is.to_string()),
            DeValue::Integer(_) => Ok(self.whole(i64::MIN..=i64::MAX)?.to_string()),
            DeValue::Float(number) => Ok(number.as_str().to_owned()),
            DeValue::Array(_) => {
                let items: Vec<String> = self.list()?.into_iter().map(Value::cell).collect::<Read<_>>()?;
                Ok(format!("[{}]", items.join(", ")))
            }
            DeValue::Table(_) | DeValue::Datetime(_) => self.not(Wanted::Text),
        }
    }
    /// Any value that scenarios have a place for.
    pub fn tree(self) -> Read<Tree> {
        Ok(match self.value.get_ref() {
            DeValue::Boolean(value) => Tree::Bool(*value),
            DeValue::String(text) => Tree::Text(text.to_string()),
            DeValue::Integer(_) => Tree::Int(self.whole(i64::MIN..=i64::MAX)?),
            DeValue::Array(_) => Tree::List(self.list()?.into_iter().map(Value::tree).collect::<Read<_>>()?),
            DeValue::Table(_) => {
                let entries = self.table()?.entries().into_iter();
                Tree::Map(entries.map(|(key, value)| Ok((key, value.tree()?))).collect::<Read<Vec<_>>>()?.collect_map())
            }
            DeValue::Float(_) | DeValue::Datetime(_) => return self.not(Wanted::Tree),
        })
    }
}

fn integer(number: &DeInteger<'_>) -> Option<i128> {
    i128::from_str_radix(number.as_str(), number.radix()).ok()
}

fn given(value: &DeValue<'_>) -> Given {
    match value {
        DeValue::String(text) => Given::Text(text.to_string()),
        DeValue::Integer(number) => Given::Number(shortened(&number.to_string())),
        DeValue::Float(number) => Given::Number(shortened(number.as_str())),
        DeValue::Boolean(value) => Given::Bool(*value),
        DeValue::Datetime(_) => Given::Date,
        DeValue::Array(items) => Given::List(items.len()),
        DeValue::Table(_) => Given::Table,
    }
}

fn shortened(number: &str) -> String {
    number.chars().take(40).collect()
}
