//! Exercises and labs behind one interface, so that the page and the command grade both in the same way.

use super::lab::{LabSolution, Played};
use super::{BATCHES, Exercise, Failure, Finding, Grading, Solution};
use crate::hunt::FaultKind;
use netsplit_program::Digest;
use netsplit_run::faults::plural;
use netsplit_run::lab::LabFile;
use netsplit_text::{Bilingual, told};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::ops::Range;

/// What students are asked to solve.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Assignment {
    /// It takes a script. Each level has [`BATCHES`] batches.
    Exercise(Box<Exercise>),
    /// It takes a program. Each test is a batch.
    Lab(Box<LabFile>),
}

/// What a student hands in.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub enum Answer {
    /// The text of a script.
    Script(String),
    /// A program that was added.
    Program {
        /// The name of its main file.
        name: String,
        /// Its digest.
        digest: Digest,
    },
}

/// An answer that fits its assignment.
#[derive(Clone, Debug)]
pub enum Candidate {
    /// Of an exercise.
    Script(Box<Solution>),
    /// Of a lab.
    Program(Box<LabSolution>),
}

impl Assignment {
    /// The same with other runs. The page grades with the seed 0.
    #[must_use]
    pub fn with_seed(mut self, seed: u32) -> Assignment {
        match &mut self {
            Assignment::Exercise(exercise) => exercise.seed = seed,
            Assignment::Lab(lab) => lab.seed = seed,
        }
        self
    }

    /// What each level is called.
    pub fn levels(&self) -> Vec<Bilingual> {
        match self {
            Assignment::Exercise(exercise) => exercise.levels().iter().map(|faults| in_words(faults)).collect(),
            Assignment::Lab(lab) => lab.levels.iter().map(|level| level.title.clone()).collect(),
        }
    }

    /// The batches of a level.
    pub fn batches_of(&self, level: usize) -> Range<usize> {
        match self {
            Assignment::Exercise(_) => level * BATCHES..(level + 1) * BATCHES,
            Assignment::Lab(lab) => lab.first_test(level)..lab.first_test(level + 1),
        }
    }

    /// The number of batches in all levels.
    pub fn batches(&self) -> usize {
        self.batches_of(self.levels().len()).start
    }

    /// The grade before any batch.
    pub fn grading<F>(&self) -> Grading<F> {
        let ends = (0..self.levels().len()).map(|level| self.batches_of(level).end).collect();
        Grading { ends, results: BTreeMap::new() }
    }

    /// The assignment with somebody's answer.
    ///
    /// # Errors
    /// The answer is of the other kind, or as for [`Exercise::solution`].
    pub fn candidate(&self, answer: &Answer) -> Result<Candidate, Failure> {
        match (self, answer) {
            (Assignment::Exercise(exercise), Answer::Script(text)) => {
                Ok(Candidate::Script(exercise.solution(text)?.into()))
            }
            (Assignment::Lab(lab), Answer::Program { name, digest }) => {
                Ok(Candidate::Program(LabSolution { lab: (**lab).clone(), name: name.clone(), digest: *digest }.into()))
            }
            (Assignment::Exercise(_), Answer::Program { .. }) => Err(Failure::without_run(told!(
                "this holds a program, and an exercise takes a script",
                "其中是一个程序，而练习需要脚本"
            ))),
            (Assignment::Lab(_), Answer::Script(_)) => Err(Failure::without_run(told!(
                "a lab takes JavaScript in a file that ends in .js or .mjs, a .wasm program, or a link from a lab",
                "实验需要以 .js 或 .mjs 结尾的 JavaScript 文件、.wasm 程序，或来自实验的链接"
            ))),
        }
    }
}

impl Candidate {
    /// Plays a batch, counted from 0 through all levels.
    pub fn play(&self, batch: usize) -> Played {
        match self {
            Candidate::Script(solution) => solution.played(batch),
            Candidate::Program(solution) => solution.play(batch),
        }
    }

    /// The reason of a finding, with its run as it was found. Nothing if [`Candidate::explain`] has no run to shrink.
    pub fn unshrunk(&self, Finding(found): &Finding) -> Option<Failure> {
        let catch = found.as_deref().ok()?;
        match self {
            Candidate::Script(solution) => solution.failure(catch.clone(), false).ok(),
            Candidate::Program(solution) => Some(solution.unshrunk(catch)),
        }
    }

    /// The reason of a finding, with its run made small.
    pub fn explain(&self, finding: Finding) -> Failure {
        match self {
            Candidate::Script(solution) => solution.explain(finding),
            Candidate::Program(solution) => solution.explain(finding),
        }
    }
}

fn in_words(faults: &[&str]) -> Bilingual {
    let plurals: Vec<_> = faults.iter().filter_map(|name| FaultKind::named(name)).map(plural).collect();
    if plurals.is_empty() {
        return told!("no faults", "没有故障");
    }
    let (en, zh): (Vec<_>, Vec<_>) = plurals.iter().map(|words| (words.en, words.chinese())).unzip();
    Bilingual { en: en.join(", "), zh: zh.join("、") }
}
