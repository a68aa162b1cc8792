//! Prints grades: for people, for spreadsheets, or as JSON.

use super::points::{Scale, Score};
use super::schedule::Grade;
use super::solutions::Submission;
use super::table::{Entry, Table};
use crate::args::GradeArgs;
use netsplit_explore::internal::Assignment;
use netsplit_text::{Bilingual, cell, line};
use serde_json::json;
use std::io::{Result, Write};

/// Longer names push the rest of their line to the right.
const WIDEST_NAME: usize = 40;
/// Excel breaks a row that has a longer cell.
const LONGEST_CELL: usize = 32_767;

/// The grades that were printed so far.
pub struct Report<'a> {
    how: &'a GradeArgs,
    levels: Vec<Bilingual>,
    /// The input, if that is written again.
    table: Option<Table>,
    scale: Scale,
    /// Whether points say more than the number of passed levels.
    has_points: bool,
    width: usize,
    rows: usize,
    complete: usize,
}

impl<'a> Report<'a> {
    /// Prints what stands above the grades.
    pub fn begin(
        how: &'a GradeArgs,
        assignment: &Assignment,
        all: &[Submission],
        mut table: Option<Table>,
        scale: Scale,
        out: &mut impl Write,
    ) -> Result<Self> {
        let has_points = scale.is_weighted() || table.as_ref().is_some_and(|table| table.maximum(0).is_some());
        if how.csv {
            writeln!(out, "name,passed,levels,reason,link,source{}", if has_points { ",points" } else { "" })?;
        }
        if let Some(table) = &mut table {
            table.begin(has_points);
        }
        let width = all.iter().map(|it| it.name.chars().count()).max().unwrap_or(0).min(WIDEST_NAME);
        Ok(Report { how, levels: assignment.levels(), table, scale, has_points, width, rows: 0, complete: 0 })
    }

    /// Prints a grade.
    pub fn row(
        &mut self,
        Submission { name, source, same_as, .. }: &Submission,
        grade: &Grade,
        out: &mut impl Write,
    ) -> Result<()> {
        let (passed, levels, reason) = (grade.passed().count(), self.levels.len(), grade.reason.as_deref());
        let Score { points, maximum } =
            self.scale.score(grade, self.table.as_ref().and_then(|it| it.maximum(self.rows)));
        let link = grade.run.as_ref().map(|run| match &self.how.site {
            Some(site) => format!("{}#{}", site.split('#').next().unwrap_or(site), run.link),
            None => run.link.clone(),
        });
        let scored = if self.has_points { format!(", {points} of {maximum} points") } else { String::new() };
        let real = if grade.is_real { ", as real processes" } else { "" };
        let (summary, explained) =
            (format!("{passed} of {levels} levels{scored}{real}"), grade.explained(&self.levels));
        if let Some(table) = &mut self.table {
            let text = explained.as_ref().map_or(summary.clone(), |why| format!("{summary}; {why}"));
            let linked = link.as_ref().map(|link| format!("{text}. The failing run: {link}"));
            let feedback = &linked.filter(|it| it.len() <= LONGEST_CELL).unwrap_or(text);
            table.row(self.rows, &Entry { passed, levels, reason: reason.unwrap_or(""), points, feedback });
        }
        (self.rows, self.complete) = (self.rows + 1, self.complete + usize::from(passed == levels));
        let folder = grade.folder.as_ref().map(|folder| folder.display().to_string());
        if self.how.json {
            let row = json!({
                "name": name, "passed": passed, "levels": levels, "reason": reason, "link": link, "source": source,
                "points": points, "maximum": maximum, "same_as": same_as, "repeatable": !grade.is_real, "folder": folder,
            });
            return writeln!(out, "{row}");
        }
        if self.how.csv {
            let [name, reason, link, source] =
                [name, reason.unwrap_or(""), link.as_deref().unwrap_or(""), source].map(cell);
            let points = if self.has_points { format!(",{points}") } else { String::new() };
            return writeln!(out, "{name},{passed},{levels},{reason},{link},{source}{points}");
        }
        writeln!(out, "{:<width$}  {summary}", line(name), width = self.width)?;
        let recorded = folder.map(|folder| format!("recorded in {folder}"));
        [explained, link, recorded].iter().flatten().try_for_each(|text| writeln!(out, "  {}", line(text)))
    }

    /// How many grades are printed.
    pub fn rows(&self) -> usize {
        self.rows
    }

    /// Saves the table, and prints what stands below the grades. The notes are for the teacher, so no table gets them.
    pub fn end(&self, notes: &[String], out: &mut impl Write) -> Result<()> {
        self.table.iter().try_for_each(Table::save)?;
        for note in notes {
            if self.how.csv || self.how.json {
                crate::remark(note);
            } else {
                writeln!(out, "{}", line(note))?;
            }
        }
        if self.how.csv || self.how.json || self.how.table.is_some() {
            return Ok(());
        }
        writeln!(out, "passed every level: {} of {}", self.complete, self.rows)
    }

    /// Whether all have passed every level.
    pub fn have_all_passed(&self) -> bool {
        self.complete == self.rows
    }
}
