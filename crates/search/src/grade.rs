//! Grades solutions of exercises and labs, for the page and the command alike (docs/teaching.md, docs/labs.md).
//!
//! Each level of an exam is [`RUNS`] runs of a hunt with that level's faults. A hunt learns from its earlier runs, so
//! its runs depend on how it is shared out. Every level is therefore cut into the same batches, each a hunt of its own.
//! The first batch that fails decides. So neither the grade nor the failing run depends on the number of threads.
//!
//! An exercise is a scenario with a second script, the exam, which has the invariants and the levels. So a link holds a
//! whole exercise. `tests/exercises.rs` checks that each first version fails and each solution passes, and does the
//! same for the wrong and right ones in `tests/solutions/`.

pub(crate) mod assignment;
pub(crate) mod lab;

pub use assignment::{Answer, Assignment, Candidate};
pub use lab::{Played, too_hard, why_not_passed};

use crate::hunt::{Catch, Covered, FaultBudget, Hunter};
use crate::shrink::shrinking_gave_up;
use netsplit_run::check::check;
use netsplit_run::{Prose, Scenario, Unplayable, exam, gallery, link, names, open_link, script};
use netsplit_sim::NodeId;
use netsplit_text::{Bilingual, Localise, told};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// So many runs must be without fault at each level.
pub const RUNS: u64 = 200;
/// The runs of a level come in so many batches.
pub const BATCHES: usize = 8;
/// The seed of a level's first run, for an exercise that has no namesake in the gallery.
const SEED: u64 = 1;

/// A scenario with an exam that has levels.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Exercise {
    scenario: Scenario,
    levels: Vec<&'static [&'static str]>,
    /// Decides its runs. It is 0, unless a teacher grades with another.
    seed: u32,
}

/// What in an exercise is not as in another.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Difference {
    /// The levels of its exam.
    Levels,
    /// Something else in its exam.
    Exam,
    /// What is around the exam: nodes, network, faults, requests or expectations.
    Scenario,
}

impl Exercise {
    /// Nothing if the scenario has no exam with a level.
    pub fn new(scenario: Scenario) -> Option<Exercise> {
        let levels = script::levels(&scenario);
        (!levels.is_empty()).then_some(Exercise { scenario, levels, seed: 0 })
    }
    /// Its scenario, with the first version of the script.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }
    /// The kinds of faults at each level.
    pub fn levels(&self) -> &[&'static [&'static str]] {
        &self.levels
    }
    /// The number of batches in all levels.
    pub fn batches(&self) -> usize {
        self.levels.len() * BATCHES
    }

    /// The gallery's exercise with the same name, or with the same title if this one has no name. If this one has
    /// the exam of an earlier release, so has the result.
    pub fn namesake(&self) -> Option<Exercise> {
        match self.newer_version() {
            Some(newer) => Exercise::new(newer.scenario.with_exam(Some(exam::as_written(&self.scenario)))),
            None => self.in_gallery(),
        }
    }

    /// The gallery's exercise, if this one has the exam that an earlier release had for it.
    pub fn newer_version(&self) -> Option<Exercise> {
        self.in_gallery().filter(|current| netsplit_run::is_earlier_exam(&current.scenario.name, &self.scenario))
    }

    fn in_gallery(&self) -> Option<Exercise> {
        let Scenario { name, prose, protocol, .. } = &self.scenario;
        if !name.is_empty() {
            return Exercise::new(gallery::find(name)?);
        }
        let all = gallery::entries().filter(|entry| entry.about.name == protocol);
        Exercise::new(all.filter_map(|entry| entry.scenario().ok()).find(|it| it.prose.title == prose.title)?)
    }

    /// How it differs from another. The script, the seed, the pace and what people read do not count.
    pub fn difference(&self, other: &Exercise) -> Option<Difference> {
        let around = |it: &Exercise| {
            let scenario = it.scenario.clone().with_script("").with_exam(None);
            let pace = self.scenario.pace;
            Scenario { name: String::new(), prose: Prose::default(), prose_zh: None, seed: 0, pace, ..scenario }
        };
        if self.levels != other.levels {
            Some(Difference::Levels)
        } else if exam::as_written(&self.scenario) != exam::as_written(&other.scenario) {
            Some(Difference::Exam)
        } else {
            (around(self) != around(other)).then_some(Difference::Scenario)
        }
    }

    /// The exercise with somebody's script.
    ///
    /// # Errors
    /// The script has a mistake, lacks something that the exercise uses, or has too few or too many nodes.
    pub fn solution(&self, text: &str) -> Result<Solution, Failure> {
        // The link to a failing run has that run's seed, and whoever goes on from it must get the same grade.
        let seed = self.namesake().map_or(SEED, |original| original.scenario.seed);
        let scenario = Scenario { seed, ..script::with_other_script(&self.scenario, text)? };
        // A script can declare its own kinds of nodes, and with few nodes most problems are none.
        let (nodes, least) = (names::size(&scenario), names::size(&self.scenario));
        if nodes < least {
            return Err(Failure::without_run(told!(
                "the script declares {nodes} nodes, and the exercise needs at least {least}",
                "脚本声明了 {nodes} 个节点，而练习至少需要 {least} 个"
            )));
        }
        // Among many nodes, faults would seldom strike the one that matters.
        if nodes > 2 * least {
            let most = 2 * least;
            return Err(Failure::without_run(told!(
                "the script declares {nodes} nodes, and the exercise allows at most {most}",
                "脚本声明了 {nodes} 个节点，而练习最多允许 {most} 个"
            )));
        }
        self.check_handlers(&scenario)?;
        let in_gallery = gallery::find(&scenario.name).as_ref() == Some(&self.scenario);
        Ok(Solution { exercise: Exercise { scenario, levels: self.levels.clone(), seed: self.seed }, in_gallery })
    }

    /// Checks that a solution takes each request of the exam, at every node at which the first version takes it.
    fn check_handlers(&self, solved: &Scenario) -> Result<(), Failure> {
        let (Some(exam), Some(design)) = (exam::design(solved), script::design(solved)) else { return Ok(()) };
        let (about, first) = (check(solved)?, check(&self.scenario)?);
        for request in exam::requests(&exam) {
            let (name, head) = (request.name, format!("on request {}({})", request.name, request.fields.join(", ")));
            let fits = design.requests.iter().any(|it| it.name == name && it.fields.len() == request.fields.len());
            let able = if fits { names::handlers(about, solved, name) } else { Vec::new() };
            let lacking = names::handlers(first, &self.scenario, name).into_iter().find(|node| !able.contains(node));
            if let Some(node) = lacking.or((!fits).then_some(NodeId(0))) {
                let node = names::names(about, solved).swap_remove(node.index());
                return Err(Failure::without_run(told!(
                    "the script does not fit the exercise: {node} needs a handler `{head}`",
                    "脚本与练习不匹配：{node} 需要处理程序 `{head}`"
                )));
            }
        }
        Ok(())
    }
}

/// An exercise with a script that can be played.
#[derive(Clone, Debug)]
pub struct Solution {
    exercise: Exercise,
    in_gallery: bool,
}

/// What a batch has found. [`Solution::explain`] takes longer than finding it, and only the first one needs that.
#[derive(Clone, Debug)]
pub struct Finding(Result<Box<Catch>, Failure>);

/// Why a solution does not pass a level.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Failure {
    /// The reason, in English...
    pub reason: String,
    /// ...and in Chinese, where there is a translation.
    pub reason_zh: String,
    /// The run that shows it, if there is one.
    pub run: Option<FailingRun>,
}

/// A run in which a solution breaks a promise.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct FailingRun {
    /// What it breaks: an invariant, a consistency model or an expectation.
    pub subject: String,
    /// How many events it has.
    pub events: u32,
    /// The link to it. Whoever opens it can go on with the exercise there.
    pub link: String,
}

impl Failure {
    fn without_run(Bilingual { en, zh }: Bilingual) -> Failure {
        Failure { reason: en, reason_zh: zh, run: None }
    }

    /// Adds to the reason that the shrinking of its run gave up, if it did.
    fn noting_shrinking(mut self, gave_up: bool) -> Failure {
        let Bilingual { en, zh } = shrinking_gave_up();
        for (reason, stop, note) in [(&mut self.reason, ". ", en), (&mut self.reason_zh, "。", zh)] {
            if gave_up && !reason.is_empty() {
                reason.extend([stop, note.trim_end_matches(['.', '。'])]);
            }
        }
        self
    }

    /// A run that broke off has not passed, and neither has one whose check gave up.
    fn of_missing_verdict(covered: Covered) -> Option<Failure> {
        let why = covered.first_without_verdict?;
        Some(Failure::without_run(match covered.at_limit {
            0 => told!("a run has no verdict: {why}", "一次运行没有结论：{why}"),
            _ => told!("a run reached a limit: {why}", "一次运行达到了上限：{why}"),
        }))
    }
}

impl From<Unplayable> for Failure {
    fn from(unplayable: Unplayable) -> Failure {
        Failure::without_run(match &*unplayable.problem {
            netsplit_run::Problem::Impossible(it) if it.place.is_some() => {
                let (line, what) = (it.place.unwrap_or_default().0, it.localise());
                told!([what], "line {line} of the script: {what}", "脚本第 {line} 行：{what}")
            }
            _ => {
                let what = unplayable.localise();
                told!([what], "the script does not fit the exercise: {what}", "脚本与练习不匹配：{what}")
            }
        })
    }
}

impl Solution {
    /// Plays a batch, counted from 0 through all levels. Nothing if all its runs are without fault.
    pub fn play(&self, batch: usize) -> Option<Finding> {
        self.played(batch).finding
    }

    fn played(&self, batch: usize) -> Played {
        let (found, doubt) = match self.hunt(batch) {
            Ok((Some(catch), _)) => (Some(Ok(Box::new(catch))), None),
            Ok((None, covered)) => {
                let is_too_hard = covered.without_verdict > covered.at_limit;
                (Failure::of_missing_verdict(covered).map(Err), is_too_hard.then(too_hard))
            }
            Err(failure) => (Some(Err(failure)), None),
        };
        Played { finding: found.map(Finding), costs: None, doubt }
    }

    /// Plays a batch up to its first run that fails or has no verdict.
    fn hunt(&self, batch: usize) -> Result<(Option<Catch>, Covered), Failure> {
        let Exercise { scenario, levels, seed } = &self.exercise;
        let budget = levels[batch / BATCHES].join(",").parse::<FaultBudget>();
        let budget = budget.map_err(|error| Failure::without_run(told!("the exam: {error}", "考题：{error}")))?;
        let exam = exam::design(scenario).unwrap_or_default();
        let first = u64::from(*seed) * RUNS + (batch % BATCHES) as u64;
        let mut hunter = Hunter::new(scenario.clone(), None, first, BATCHES as u64)?.grading(exam, budget);
        let mut catch = None;
        while catch.is_none() && hunter.covered().without_verdict == 0 && hunter.done.runs < RUNS / BATCHES as u64 {
            catch = hunter.turn()?;
        }
        Ok((catch, hunter.covered()))
    }

    /// The reason of a finding, with its run made small.
    pub fn explain(&self, Finding(found): Finding) -> Failure {
        found.and_then(|catch| Ok(self.failure(*catch, true)?)).unwrap_or_else(|failure| failure)
    }

    fn failure(&self, mut catch: Catch, shrinks: bool) -> Result<Failure, Unplayable> {
        let own = &self.exercise.scenario;
        // The page finds the gallery's exercises by their name. The link to any other must hold all of it.
        catch.trunk = (!self.in_gallery).then(|| Scenario { seed: catch.scenario.seed, ..own.clone() });
        let mut gave_up = false;
        let small = catch.shrink(&mut |state| {
            gave_up = shrinks && state.gave_up;
            shrinks
        })?;
        let subject = catch.flaw.as_ref().map(|flaw| flaw.subject()).unwrap_or_default();
        let mut run = FailingRun { subject, events: small.events, link: small.link };
        let mut reason = catch.subject();
        if let Ok(mut link) = link::decode(&run.link) {
            link.scenario.name.clone_from(&own.name);
            (link.scenario.prose, link.scenario.prose_zh) = (own.prose.clone(), own.prose_zh.clone());
            run.link = link::encode(&link).unwrap_or(run.link);
            let session = open_link(&link)?.session;
            let violation = session.violations().iter().find(|it| it.invariant == run.subject);
            if let Some(fact) = violation.and_then(|it| it.evidence.last()) {
                let node = session.names().get(fact.node.index()).map_or("", String::as_str);
                reason = format!("{reason}: {node} {}", fact.text);
            }
        }
        Ok(Failure { reason, reason_zh: String::new(), run: Some(run) }.noting_shrinking(gave_up))
    }
}

/// The results of a solution's batches, which may come in any order. `F` is what a failed batch leaves.
#[derive(Clone, Debug)]
pub struct Grading<F> {
    /// For each level, the number of the first batch after it.
    ends: Vec<usize>,
    results: BTreeMap<usize, Option<F>>,
}

impl<F> Grading<F> {
    /// Before any batch of an exercise.
    pub fn new(exercise: &Exercise) -> Grading<F> {
        Grading { ends: (1..=exercise.levels.len()).map(|level| level * BATCHES).collect(), results: BTreeMap::new() }
    }
    fn batches(&self) -> usize {
        self.ends.last().copied().unwrap_or(0)
    }
    /// Takes the result of a batch.
    pub fn record(&mut self, batch: usize, failure: Option<F>) {
        self.results.insert(batch, failure);
    }
    /// How many batches from the first on have passed.
    pub fn batches_passed(&self) -> usize {
        (0..self.batches()).take_while(|batch| matches!(self.results.get(batch), Some(None))).count()
    }
    /// How many levels have been passed.
    pub fn levels_passed(&self) -> usize {
        self.ends.partition_point(|end| *end <= self.batches_passed())
    }
    /// The failure that decides: all batches before it have passed.
    pub fn failure(&self) -> Option<&F> {
        self.results.get(&self.batches_passed())?.as_ref()
    }
    /// Whether the result of a batch can still change the grade: none before it has failed.
    pub fn needs(&self, batch: usize) -> bool {
        batch < self.batches() && self.results.range(..batch).all(|(_, failure)| failure.is_none())
    }
    /// Whether the grade is known.
    pub fn is_over(&self) -> bool {
        self.failure().is_some() || self.batches_passed() == self.batches()
    }
}
