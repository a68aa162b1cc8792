//! `netsplit hunt --merge`: combines the JSON results of the parts of a hunt.

use crate::args::{HuntArgs, Part};
use crate::hunt_summary::{Summary, tell};
use crate::input::{self, InputError};
use crate::input_files;
use crate::{CommandError, ExitStatus, find_file, remark};
use netsplit_run::link::decode;
use netsplit_run::program;
use netsplit_search::hunt::{Covered, RunsWithoutVerdict, add_evidence, add_runs_without_verdict};
use serde_json::Value;
use std::collections::BTreeMap;
use std::io::Write;
use std::path::Path;

/// Prints the shortest run of each find, and the sum of all.
pub fn merge(how: &HuntArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let mut merged = Merged { whole: true, all_say_lines: true, ..Merged::default() };
    merged.summary.condition.clone_from(&how.find);
    for file in &how.merge {
        merged.read(file)?;
    }
    // Neither the file nor the output is lost if the other cannot be written.
    let saved = how.save.iter().try_for_each(|path| merged.save(path));
    for find in merged.shortest.values() {
        tell(find, how.json, out)?;
    }
    merged.tell_what_is_missing();
    let searched = merged.summary.searched.as_deref().filter(|_| merged.all_say_lines);
    merged.summary.scenario = searched.and_then(|link| decode(link).ok()).map(|link| link.scenario);
    merged.summary.tell(how.json, out)?;
    saved?;
    Ok(merged.summary.verdict())
}

#[derive(Default)]
struct Merged {
    summary: Summary,
    /// What has been added up, and the file that had it.
    parts: Vec<(Part, String)>,
    /// Of each find, the line with the fewest events.
    shortest: BTreeMap<String, Value>,
    /// No hunt was cut off.
    whole: bool,
    /// Every part says which lines ran.
    all_say_lines: bool,
}

impl Merged {
    /// Saves the find with the fewest events, if there is one.
    fn save(&self, path: &Path) -> Result<(), CommandError> {
        let shortest = self.shortest.values().min_by_key(|find| find["events"].as_u64());
        let Some(link) = shortest.and_then(|find| find["link"].as_str()) else { return Ok(()) };
        // Reading a link also takes the program that it carries.
        let found = input::read(link)?.scenario;
        if program::named(&found).is_some_and(|named| named.digest.and_then(program::program_bytes).is_none()) {
            let why = "this find's link does not hold its program: use --save in the parts";
            return Err(InputError::Unknown(format!("--save {}: {why}", path.display())).into());
        }
        find_file::check(path, &found)?;
        let only = self.summary.only.as_deref().and_then(|only| only.parse().ok());
        find_file::write_within(path, &found, link, only)
    }

    /// Adds what a file has.
    fn read(&mut self, file: &str) -> Result<(), CommandError> {
        crate::input_files::add(Path::new(file));
        let bytes = std::fs::read(file).map_err(|error| InputError::Unreadable(file.to_owned(), error))?;
        let text = input_files::text(&bytes);
        let mut open = Vec::new();
        let mut ended = false;
        for (number, line) in (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty()) {
            let unknown = || InputError::Unknown(format!("{file}:{number}: not a line of `netsplit hunt --json`"));
            let value: Value = match serde_json::from_str(line) {
                Ok(value) => value,
                // The hunt was stopped while it wrote this line.
                Err(error) if error.is_eof() && line.starts_with('{') && text.trim_end().ends_with(line.trim_end()) => {
                    ended = false;
                    break;
                }
                Err(_) => return Err(unknown().into()),
            };
            ended = value["find"].is_null();
            if let Some(find) = value["find"].as_str() {
                if self.shortest.get(find).is_none_or(|known| value["events"].as_u64() < known["events"].as_u64()) {
                    self.shortest.insert(find.to_owned(), value.clone());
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
            *self.summary.finds.entry(find).or_insert(0) += 1;
        }
        Ok(())
    }

    /// Adds the totals of one part. Nothing if they are none.
    fn add(&mut self, file: &str, totals: &Value) -> Option<Result<(), InputError>> {
        let number = |key: &str| totals[key].as_u64();
        let (runs, walks, events) = (number("runs")?, number("walks")?, number("events")?);
        let part: Part = totals["part"].as_str()?.parse().ok()?;
        let searched = totals["searched"].as_str().map(str::to_owned);
        let condition = totals["condition"].as_str().map(str::to_owned);
        let only = totals["only"].as_str().map(str::to_owned);
        let (seed, most_faults) =
            (number("seed").unwrap_or(0), number("most-faults").and_then(|most| most.try_into().ok()));
        if let Some((known, first)) = self.parts.first() {
            let differences = [
                (searched != self.summary.searched, "the run or its bugs"),
                (condition != self.summary.condition, "--find"),
                (only != self.summary.only, "--only"),
                (seed != self.summary.seed, "--seed"),
                (most_faults != self.summary.most_faults, "--faults"),
                (known.of != part.of, "the number of parts"),
            ];
            if let Some((_, what)) = differences.into_iter().find(|(differs, _)| *differs) {
                let why = format!("{file} and {first} are not parts of one hunt, because they differ in {what}");
                return Some(Err(InputError::Unknown(why)));
            }
        }
        if let Some((_, other)) = self.parts.iter().find(|(known, _)| *known == part) {
            let why = format!("{file} and {other} are both part {part}: the same runs would count twice");
            return Some(Err(InputError::Unknown(why)));
        }
        self.parts.push((part, file.to_owned()));
        self.summary.searched = searched;
        (self.summary.condition, self.summary.only) = (condition, only);
        (self.summary.seed, self.summary.most_faults) = (seed, most_faults);
        self.summary.is_unfinished |= totals["unfinished"] == true;
        self.summary.is_stopped |= totals["stopped"] == true;
        self.summary.add(runs, walks, events);
        self.summary.covered.add(&covered(totals));
        self.all_say_lines &= totals["reached"].is_object();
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

/// What a part has covered, as far as its totals say it.
fn covered(totals: &Value) -> Covered {
    let reached = |key: &str| serde_json::from_value(totals["reached"][key].clone()).unwrap_or_default();
    let mut covered = Covered::default();
    (covered.lines, covered.branches) = (reached("lines"), reached("branches"));
    add_evidence(&mut covered, &serde_json::from_value(totals.clone()).unwrap_or_default());
    covered.points.points = totals["points"].as_u64().unwrap_or_default();
    covered.points.runs = serde_json::from_value(totals["runs-by-faults"].clone()).unwrap_or_default();
    // No hunt plays so many runs, and the sum must not overflow.
    let runs = |key: &str| totals[key].as_u64().unwrap_or_default().min(u32::MAX.into());
    (covered.without_verdict, covered.at_limit) = (runs("without-verdict"), runs("at-limit"));
    covered.first_without_verdict = totals["without-verdict-reason"].as_str().map(str::to_owned);
    let by_reason: Vec<RunsWithoutVerdict> =
        serde_json::from_value(totals["without-verdict-by-reason"].clone()).unwrap_or_default();
    for runs in &by_reason {
        add_runs_without_verdict(&mut covered, runs);
    }
    covered
}
