//! Parsers for option values, and their error messages.

use super::{FormatArgument, Levels};
use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use netsplit_analysis::find::Pattern;
use netsplit_exchange::ExportFormat;
use netsplit_histories::formats::Format;
use netsplit_histories::workload::{Promise, Workload};
use netsplit_sim::{Span, Time};
use std::ops::Range;

pub(super) fn pattern(text: &str) -> Result<Pattern, String> {
    let found = Pattern::ALL.into_iter().find(|pattern| pattern.name() == text);
    found.ok_or_else(|| format!("expected one of {}", Pattern::ALL.map(Pattern::name).join(", ")))
}

/// A time that may be in minutes: people hunt for long.
pub(super) fn minutes(text: &str) -> Result<Span, String> {
    match text.strip_suffix('m').and_then(|minutes| minutes.parse::<u64>().ok()) {
        Some(minutes) => Ok(Span::secs(minutes.saturating_mul(60))),
        None => text.parse::<Span>().map_err(|_| {
            format!("{text:?} is not a length of time: write a whole number of minutes like 5m, or seconds like 90s")
        }),
    }
}

pub(super) fn setting(text: &str) -> Result<(String, String), String> {
    let (key, values) = text.split_once('=').ok_or("write a setting and its values as nodes.server=3,5,7")?;
    Ok((key.trim().to_owned(), values.to_owned()))
}

pub(super) fn model_names() -> Vec<&'static str> {
    Workload::all().map(Workload::name).collect()
}

pub(super) fn model(text: &str) -> Result<Workload, String> {
    Workload::named(text).ok_or_else(|| format!("expected one of {}", model_names().join(", ")))
}

pub(super) fn level_names() -> Vec<&'static str> {
    ["usual", "all"].into_iter().chain(Promise::all().map(Promise::name)).collect()
}

pub(super) fn levels(text: &str) -> Result<Levels, String> {
    match text {
        "usual" => Ok(Levels::Usual),
        "all" => Ok(Levels::All),
        _ => {
            let found = Promise::all().find(|promise| promise.name() == text).map(Levels::One);
            found.ok_or_else(|| format!("expected one of {}", level_names().join(", ")))
        }
    }
}

pub(super) fn format(text: &str) -> Result<FormatArgument, String> {
    let found = Format::ALL.into_iter().find(|format| format.name() == text);
    match found {
        None if text != "auto" => Err(format!("expected one of auto, {}", Format::ALL.map(Format::name).join(", "))),
        found => Ok(found),
    }
}

pub(super) fn help(names: &[&str]) -> String {
    format!("One of {}", names.join(", "))
}

pub(super) fn seed(text: &str) -> Result<u64, String> {
    let hex = text.strip_prefix("0x").map(|digits| u64::from_str_radix(digits, 16));
    hex.unwrap_or_else(|| text.parse()).map_err(|_| "a seed is a whole number, such as 7 or 0xfe".to_owned())
}

pub(super) fn seeds(text: &str) -> Result<Range<u64>, String> {
    let expected = || "write a range of seeds as 0..1000, which means 0 to 999".to_owned();
    let (from, to) = text.split_once("..").ok_or_else(expected)?;
    let range = seed(from).map_err(|_| expected())?..seed(to).map_err(|_| expected())?;
    if range.is_empty() {
        return Err(format!("{text} is empty; {}", expected()));
    }
    Ok(range)
}

pub(super) fn export_format() -> impl TypedValueParser<Value = ExportFormat> {
    let offered = ExportFormat::ALL.map(|format| PossibleValue::new(format.name()).help(format.purpose().en));
    PossibleValuesParser::new(offered).try_map(|name| ExportFormat::named(&name).ok_or("there is no such format"))
}

pub(super) fn events(text: &str) -> Result<Range<u32>, String> {
    let number = |digits: &str| digits.parse::<u32>().ok();
    let range = text.split_once("..").and_then(|(from, to)| Some(number(from)?..number(to)?));
    let range = range.filter(|range| !range.is_empty());
    range.ok_or_else(|| "write a range of events as 0..500, which means 0 to 499".to_owned())
}

pub(super) fn span(text: &str) -> Result<Span, String> {
    text.parse().map_err(|error: netsplit_sim::time::NotASpan| error.to_string())
}

pub(super) fn time(text: &str) -> Result<Time, String> {
    span(text).map(|span| Time::ZERO + span)
}
