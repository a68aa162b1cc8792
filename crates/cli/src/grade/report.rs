//! Prints grades: for people, for spreadsheets, or as JSON.

use super::feedback::Mark;
use super::points::{Scale, Score};
use super::schedule::Grade;
use super::solutions::Submission;
use super::table::{Entry, Table};
use crate::args::GradeArgs;
use crate::{CommandError, remark};
use netsplit_search::grade::Assignment;
use netsplit_text::csv;
use netsplit_text::{Bilingual, line};
use serde_json::json;
use std::io::{Result, Write};

/// Longer names push the rest of their line to the right.
const WIDEST_NAME: usize = 40;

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
    /// The names of those who get no mark.
    ungraded: Vec<String>,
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
        Ok(Report {
            how,
            levels: assignment.levels(),
            table,
            scale,
            has_points,
            width,
            rows: 0,
            complete: 0,
            ungraded: Vec::new(),
        })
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
        let score = self.has_points.then_some(Score { points, maximum });
        let real = if grade.is_real { ", as real processes" } else { "" };
        let explained = grade.explained(&self.levels);
        let ungraded = grade.ungraded.as_deref();
        let mut summary = Mark::write(passed, levels, score) + real;
        if let Some(why) = ungraded {
            "not graded".clone_into(&mut summary);
            self.ungraded.push(name.clone());
            if self.table.is_some() || self.how.csv || self.how.json {
                remark(&format!("warning: {name} is not graded: {why}"));
            }
        }
        if let Some(table) = &mut self.table {
            let feedback = &explained.as_ref().map_or(summary.clone(), |why| format!("{summary}; {why}"));
            let reason = ungraded.or(reason).unwrap_or("");
            let has_mark = ungraded.is_none();
            let link = link.as_deref();
            let entry = Entry { name, has_mark, passed, levels, reason, points, summary: &summary, feedback, link };
            table.row(self.rows, &entry);
        }
        (self.rows, self.complete) = (self.rows + 1, self.complete + usize::from(passed == levels));
        let folder = grade.folder.as_ref().map(|folder| folder.display().to_string());
        if self.how.json {
            let row = json!({
                "name": name, "passed": passed, "levels": levels, "reason": reason, "link": link, "source": source,
                "points": points, "maximum": maximum, "same_as": same_as, "repeatable": !grade.is_real, "folder": folder,
                "ungraded": ungraded,
            });
            return writeln!(out, "{row}");
        }
        if self.how.csv {
            let [name, reason, link, source] =
                [name, ungraded.or(reason).unwrap_or(""), link.as_deref().unwrap_or(""), source].map(csv::cell);
            let [passed, points] =
                if ungraded.is_some() { Default::default() } else { [passed.to_string(), points.to_string()] };
            let points = if self.has_points { format!(",{points}") } else { String::new() };
            return writeln!(out, "{name},{passed},{levels},{reason},{link},{source}{points}");
        }
        writeln!(out, "{:<width$}  {summary}", line(name), width = self.width)?;
        // With a table, the warning has said it.
        let doubt = if self.table.is_some() { None } else { grade.ungraded.clone() };
        let explained = explained.filter(|why| Some(why.as_str()) != ungraded);
        let recorded = folder.map(|folder| format!("recorded in {folder}"));
        [doubt, explained, link, recorded].iter().flatten().try_for_each(|text| writeln!(out, "  {}", line(text)))
    }

    /// How many grades are printed.
    pub fn rows(&self) -> usize {
        self.rows
    }

    /// Saves the table, and prints what stands below the grades. The notes are for the teacher, so no table gets them.
    pub fn end(&self, notes: &[String], out: &mut impl Write) -> std::result::Result<(), CommandError> {
        self.table.iter().try_for_each(Table::save)?;
        if !self.ungraded.is_empty() && self.rows > 1 {
            remark(&format!(
                "warning: {} of {} get no mark from this grading: {}",
                self.ungraded.len(),
                self.rows,
                self.ungraded.join("; ")
            ));
        }
        for note in notes {
            if self.how.csv || self.how.json {
                remark(note);
            } else {
                writeln!(out, "{}", line(note))?;
            }
        }
        if self.how.csv || self.how.json || self.how.table.is_some() {
            return Ok(());
        }
        Ok(writeln!(out, "passed every level: {} of {}", self.complete, self.rows)?)
    }

    /// Whether all have passed every level.
    pub fn have_all_passed(&self) -> bool {
        self.complete == self.rows
    }
}
