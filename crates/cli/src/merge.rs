//! `netsplit hunt --merge`: adds up what the parts of a hunt wrote as JSON.

use crate::args::{HuntArgs, Part};
use crate::hunt::{Summary, tell};
use crate::input::InputError;
use crate::{CommandError, ExitStatus, remark};
use serde_json::Value;
use std::io::Write;

/// Prints each find once, and the sum of all.
pub fn merge(how: &HuntArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let mut merged = Merged { summary: Summary::default(), parts: Vec::new(), whole: true };
    merged.summary.condition.clone_from(&how.find);
    for file in &how.merge {
        for find in merged.read(file)? {
            tell(&find, how.json, out)?;
        }
    }
    merged.tell_what_is_missing();
    merged.summary.tell(how.json, out)?;
    Ok(merged.summary.verdict())
}

struct Merged {
    summary: Summary,
    /// What has been added up, and the file that had it.
    parts: Vec<(Part, String)>,
    /// No hunt was cut off.
    whole: bool,
}

impl Merged {
    /// Adds what a file has. Returns the finds that are new.
    fn read(&mut self, file: &str) -> Result<Vec<Value>, CommandError> {
        let bytes = std::fs::read(file).map_err(|error| InputError::Unreadable(file.to_owned(), error))?;
        let text = netsplit_text::text(bytes);
        let (mut new, mut open) = (Vec::new(), Vec::new());
        let mut ended = false;
        for (number, line) in (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty()) {
            let unknown = || InputError::Unknown(format!("{file}:{number}: not a line of `netsplit hunt --json`"));
            let value: Value = serde_json::from_str(line).map_err(|_| unknown())?;
            ended = value["find"].is_null();
            if let Some(find) = value["find"].as_str() {
                let times = self.summary.finds.entry(find.to_owned()).or_insert(0);
                if *times == 0 && !open.iter().any(|known| known == find) {
                    new.push(value.clone());
                }
                open.push(find.to_owned());
            } else {
                self.add(file, &value).ok_or_else(unknown)??;
                open.clear();
            }
        }
        if !ended {
            self.whole = false;
            remark(&format!("warning: {file} ends before its hunt did: what it found counts, and its runs do not"));
        }
        for find in open {
            self.summary.finds.entry(find).and_modify(|times| *times += 1);
        }
        Ok(new)
    }

    /// Adds the totals of one part. Nothing if they are none.
    fn add(&mut self, file: &str, totals: &Value) -> Option<Result<(), InputError>> {
        let number = |key: &str| totals[key].as_u64();
        let (runs, walks, events) = (number("runs")?, number("walks")?, number("events")?);
        let part: Part = totals["part"].as_str()?.parse().ok()?;
        let searched = totals["searched"].as_str().map(str::to_owned);
        let condition = totals["condition"].as_str().map(str::to_owned);
        if let Some((_, first)) = self.parts.first() {
            let same = |of: &(Part, String)| of.0.of == part.of;
            if (&searched, &condition) != (&self.summary.searched, &self.summary.condition)
                || !self.parts.iter().all(same)
            {
                let why = format!("{file} and {first} are not parts of one hunt: add up each hunt by itself");
                return Some(Err(InputError::Unknown(why)));
            }
        }
        if let Some((_, other)) = self.parts.iter().find(|(known, _)| *known == part) {
            let why = format!("{file} and {other} are both part {part}: the same runs would count twice");
            return Some(Err(InputError::Unknown(why)));
        }
        self.parts.push((part, file.to_owned()));
        self.summary.searched = searched;
        self.summary.condition = condition;
        self.summary.add(runs, walks, events);
        self.summary.seconds += totals["seconds"].as_f64().unwrap_or_default();
        for (what, times) in totals["found"].as_object().into_iter().flatten() {
            *self.summary.finds.entry(what.clone()).or_insert(0) += times.as_u64().unwrap_or_default();
        }
        Some(Ok(()))
    }

    fn tell_what_is_missing(&mut self) {
        let of = self.parts.first().map_or(0, |(part, _)| part.of);
        let is_here = |part: &u64| self.parts.iter().any(|(known, _)| known.part == *part);
        let missing = (1..=of).filter(|part| !is_here(part)).count();
        if missing > 0 {
            remark(&format!("warning: {missing} of the {of} parts of this hunt are missing"));
        } else if self.whole {
            self.summary.part = Some(Part::default());
        }
    }
}
