//! Shares the batches of all solutions between threads.

use crate::{progress, remark};
use netsplit_search::grade::{Answer, Assignment, Candidate, FailingRun, Failure, Finding, Grading};
use netsplit_text::Bilingual;
use std::io;
use std::path::PathBuf;
use std::sync::mpsc::{Sender, channel};
use std::thread::Scope;

/// How far a solution has come.
#[derive(Clone, Debug, Default)]
pub struct Grade {
    /// The level that it fails, from 0, or else the number of levels.
    pub reached: usize,
    /// The levels that it cannot take.
    pub skipped: Vec<usize>,
    /// Why it has not passed them all.
    pub reason: Option<String>,
    /// The run that shows it.
    pub run: Option<FailingRun>,
    /// Whether it ran as real processes.
    pub is_real: bool,
    /// What their failing test has left.
    pub folder: Option<PathBuf>,
    /// Why it gets no mark.
    pub ungraded: Option<String>,
}

/// Why a failure may not be the student's fault. Such a failure gets no mark.
pub enum Doubt {
    /// The program may not even start.
    FirstLevel(String),
    /// The student may have meant another solution.
    AnyLevel(String),
}

impl Grade {
    /// No level is passed.
    pub fn zero(reason: &str) -> Grade {
        Grade { reason: Some(reason.to_owned()), ..Grade::default() }
    }
    /// The result for a solution that could not be read.
    pub fn unread(reason: &str) -> Grade {
        Grade { ungraded: Some(reason.to_owned()), ..Grade::zero(reason) }
    }
    fn failed(reached: usize, Failure { reason, run, .. }: Failure) -> Grade {
        Grade { reached, run, ..Grade::zero(&reason) }
    }
    fn panicked(reached: usize) -> Grade {
        Grade { reached, ..Grade::unread("not graded to the end, because of a bug in Netsplit") }
    }

    /// The same without a mark, if one of the doubts may explain its failure.
    pub fn doubted(mut self, doubts: &[Doubt], levels: usize) -> Grade {
        for doubt in doubts {
            let (why, applies) = match doubt {
                Doubt::FirstLevel(why) => (why, self.reached == 0),
                Doubt::AnyLevel(why) => (why, self.reached < levels),
            };
            if applies && self.ungraded.is_none() {
                self.ungraded = Some(why.clone());
            }
        }
        self
    }

    /// The levels that it has passed, from 0.
    pub fn passed(&self) -> impl Iterator<Item = usize> {
        (0..self.reached).filter(|level| !self.skipped.contains(level))
    }

    /// The reason, with the title of its level if a run has failed.
    pub fn explained(&self, levels: &[Bilingual]) -> Option<String> {
        let reason = self.reason.as_ref()?;
        Some(match levels.get(self.reached).filter(|_| self.run.is_some() || self.is_real) {
            Some(title) => format!("level {} ({}): {reason}", self.reached + 1, title.en),
            None => reason.clone(),
        })
    }
}

/// Some work has ended in a panic.
#[derive(Debug)]
struct Panicked;

/// Keeps a panic to the solution that caused it. A build that aborts on a panic, as the release does, ends all the same.
fn caught<T>(work: impl FnOnce() -> T) -> Result<T, Panicked> {
    std::panic::catch_unwind(std::panic::AssertUnwindSafe(work)).map_err(|_| Panicked)
}

/// What a batch has found, and why that may be the simulation's fault.
type Found = (Finding, Option<Bilingual>);

fn play(solution: &Candidate, batch: usize) -> Option<Found> {
    let played = solution.play(batch);
    Some((played.finding?, played.doubt))
}

/// A solution whose grade is not known yet.
struct Open<'a> {
    place: usize,
    solution: &'a Candidate,
    grading: Grading<Result<Found, Panicked>>,
    /// The first batch that no thread has begun.
    next: usize,
    /// So many threads work on it.
    busy: usize,
}

/// What a thread has done for the solution at a place.
enum Done {
    Batch(usize, usize, Option<Result<Found, Panicked>>),
    Graded(usize, Grade),
}

/// Grades answers. `tell` hears the grades so far and how many batches are settled, at first and after every batch.
pub fn grade_all(
    assignment: &Assignment,
    answers: &[&Answer],
    threads: usize,
    shrinks: bool,
    mut tell: impl FnMut(&[Option<Grade>], usize) -> io::Result<()>,
) -> io::Result<Vec<Option<Grade>>> {
    let solutions: Vec<_> = answers.iter().map(|answer| caught(|| assignment.candidate(answer))).collect();
    let unplayable = solutions.iter().map(|it| match it {
        Ok(Ok(_)) => None,
        Ok(Err(failure)) => Some(Grade::failed(0, failure.clone())),
        Err(Panicked) => Some(Grade::panicked(0)),
    });
    let mut grades: Vec<_> = unplayable.collect();
    let playable =
        solutions.iter().enumerate().filter_map(|(place, it)| Some((place, it.as_ref().ok()?.as_ref().ok()?)));
    let begin = |(place, solution)| Open { place, solution, grading: assignment.grading(), next: 0, busy: 0 };
    let mut open: Vec<Open<'_>> = playable.map(begin).collect();
    let ((sender, results), batches) = (channel(), assignment.batches());
    std::thread::scope(|scope| {
        let mut busy = 0;
        loop {
            let left: usize = open.iter().map(|it| batches - it.grading.batches_passed()).sum();
            tell(&grades, answers.len() * batches - left)?;
            // A batch is wasted if one before it fails, so threads share a solution only when there is no other.
            while busy < threads
                && let Some(it) = open.iter_mut().filter(|it| it.grading.needs(it.next)).min_by_key(|it| it.busy)
            {
                let (place, solution, batch) = (it.place, it.solution, it.next);
                spawn(scope, &sender, move || Done::Batch(place, batch, caught(|| play(solution, batch)).transpose()));
                (it.next, it.busy, busy) = (batch + 1, it.busy + 1, busy + 1);
            }
            if busy == 0 {
                return Ok(grades);
            }
            busy -= 1;
            match results.recv().expect("this thread holds a sender") {
                Done::Graded(place, grade) => grades[place] = Some(grade),
                Done::Batch(place, batch, finding) => {
                    let Some(at) = open.iter().position(|it| it.place == place) else { continue };
                    open[at].busy -= 1;
                    open[at].grading.record(batch, finding);
                    if open[at].grading.is_over() {
                        let over = open.remove(at);
                        if shrinks && answers.len() == 1 {
                            tell_early(&over);
                        }
                        spawn(scope, &sender, move || Done::Graded(place, conclude(&over, shrinks)));
                        busy += 1;
                    }
                }
            }
        }
    })
}

/// Shrinking a program's run can take minutes, so somebody who waits for one grade hears it first.
fn tell_early(Open { solution, grading, .. }: &Open<'_>) {
    if let (Candidate::Program(_), Some(Ok((finding, _)))) = (solution, grading.failure())
        && let Ok(Some(failure)) = caught(|| solution.unshrunk(finding))
    {
        progress::clear();
        remark(&format!("level {} fails: {}", grading.levels_passed() + 1, failure.reason));
        remark("shrinking its run; --no-shrink skips that");
    }
}

fn conclude(Open { solution, grading, .. }: &Open<'_>, shrinks: bool) -> Grade {
    let passed = grading.levels_passed();
    let failure = |finding: &Finding| {
        let as_found = if shrinks { None } else { solution.unshrunk(finding) };
        as_found.unwrap_or_else(|| solution.explain(finding.clone()))
    };
    match grading.failure() {
        Some(Ok((finding, doubt))) => match caught(|| failure(finding)) {
            Ok(failure) => Grade { ungraded: doubt.clone().map(|why| why.en), ..Grade::failed(passed, failure) },
            Err(Panicked) => Grade::panicked(passed),
        },
        Some(Err(Panicked)) => Grade::panicked(passed),
        None => Grade { reached: passed, ..Grade::default() },
    }
}

/// Does some work on a thread of its own. It must not panic, or no result comes.
fn spawn<'scope>(scope: &'scope Scope<'scope, '_>, sender: &Sender<Done>, work: impl FnOnce() -> Done + Send + 'scope) {
    let sender = sender.clone();
    scope.spawn(move || {
        let _nobody_hears = sender.send(work());
    });
}
