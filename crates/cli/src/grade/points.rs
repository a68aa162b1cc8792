//! Turns passed levels into points.

use super::schedule::Grade;
use crate::args::GradeArgs;
use netsplit_search::grade::Assignment;

/// What the levels are worth.
pub struct Scale {
    /// By level. Their sum is above 0.
    points: Vec<f64>,
    out_of: Option<f64>,
}

/// A grade in points, to two decimal places.
#[derive(Clone, Copy)]
pub struct Score {
    pub points: f64,
    pub maximum: f64,
}

impl Scale {
    /// By the options, or else by the lab's file, or else a point for each level.
    pub fn new(assignment: &Assignment, how: &GradeArgs) -> Result<Scale, String> {
        let levels = assignment.levels().len();
        let points = match assignment {
            _ if !how.points.is_empty() => how.points.clone(),
            Assignment::Lab(lab) => lab.levels.iter().map(|level| level.points.into()).collect(),
            Assignment::Exercise(_) => vec![1.0; levels],
        };
        if points.len() != levels {
            return Err(format!("--points needs a number for each level: {levels}, and not {}", points.len()));
        }
        if points.iter().sum::<f64>() <= 0.0 {
            return Err("all levels have 0 points: give some to at least one".to_owned());
        }
        Ok(Scale { points, out_of: how.out_of })
    }

    /// Whether points say more than the number of passed levels.
    pub fn is_weighted(&self) -> bool {
        self.out_of.is_some() || self.points.iter().any(|points| *points != 1.0)
    }

    /// A grade's points, scaled to `--out-of`, or else to the table's maximum.
    pub fn score(&self, grade: &Grade, of_table: Option<f64>) -> Score {
        let all: f64 = self.points.iter().sum();
        let maximum = self.out_of.or(of_table).unwrap_or(all);
        // The sum of no numbers would be -0.
        let earned = grade.passed().fold(0.0, |sum, level| sum + self.points[level]);
        let rounded = |points: f64| (points * 100.0).round() / 100.0;
        Score { points: rounded(earned / all * maximum), maximum: rounded(maximum) }
    }
}
