//! Prints grades: for people, for spreadsheets, or as JSON.

use super::schedule::Grade;
use super::solutions::Submission;
use super::table::Table;
use crate::args::GradeArgs;
use netsplit_explore::internal::Assignment;
use netsplit_text::{Bilingual, cell, line};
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
        table: Option<Table>,
        out: &mut impl Write,
    ) -> Result<Self> {
        if how.csv {
            writeln!(out, "name,passed,levels,reason,link,source")?;
        }
        if let Some(table) = &table {
            table.begin()?;
        }
        let width = all.iter().map(|it| it.name.chars().count()).max().unwrap_or(0).min(WIDEST_NAME);
        Ok(Report { how, levels: assignment.levels(), table, width, rows: 0, complete: 0 })
    }

    /// Prints a grade.
    pub fn row(
        &mut self,
        Submission { name, source, .. }: &Submission,
        grade: &Grade,
        out: &mut impl Write,
    ) -> Result<()> {
        let (passed, levels, reason) = (grade.passed, self.levels.len(), grade.reason.as_deref());
        (self.rows, self.complete) = (self.rows + 1, self.complete + usize::from(passed == levels));
        if let Some(table) = &self.table {
            table.row(self.rows - 1, passed, levels, reason.unwrap_or(""))?;
        }
        let link = grade.run.as_ref().map(|run| match &self.how.site {
            Some(site) => format!("{}#{}", site.split('#').next().unwrap_or(site), run.link),
            None => run.link.clone(),
        });
        if self.how.json {
            let row = json!({
                "name": name, "passed": passed, "levels": levels, "reason": reason, "link": link, "source": source,
            });
            return writeln!(out, "{row}");
        }
        if self.how.csv {
            let [name, reason, link, source] = [name, reason.unwrap_or(""), link.as_deref().unwrap_or(""), source];
            return writeln!(out, "{},{passed},{levels},{},{},{}", cell(name), cell(reason), cell(link), cell(source));
        }
        writeln!(out, "{:<width$}  {passed} of {levels} levels", line(name), width = self.width)?;
        match (reason, link) {
            (Some(reason), Some(link)) => {
                writeln!(out, "  level {} ({}): {}\n  {link}", passed + 1, line(&self.levels[passed].en), line(reason))
            }
            (Some(reason), None) => writeln!(out, "  {}", line(reason)),
            (None, _) => Ok(()),
        }
    }

    /// Prints what stands below the grades.
    pub fn end(&self, out: &mut impl Write) -> Result<()> {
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
