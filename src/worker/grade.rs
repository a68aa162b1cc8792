//! Plays a worker's share of a grade.

use super::news::{News, tell};
use js_sys::Function;
use netsplit_run::Scenario;
use netsplit_run::lab::{Costs, LabFile};
use netsplit_search::grade::{Answer, Assignment, Exercise, Failure, Played};
use serde::{Deserialize, Serialize};
use wasm_bindgen::JsError;

/// One worker's share of an answer's grade.
#[derive(Serialize, Deserialize)]
pub struct GradeTask {
    assignment: Written,
    /// What is graded.
    pub answer: Answer,
    /// The batches of this worker, in the order of playing.
    batches: Vec<usize>,
}

/// An assignment on its way to a worker.
#[derive(Serialize, Deserialize)]
enum Written {
    Exercise(Box<Scenario>),
    Lab { text: String, address: Option<String> },
}

impl GradeTask {
    /// The task of one worker.
    pub fn new(assignment: &Assignment, answer: Answer, batches: Vec<usize>) -> GradeTask {
        let assignment = match assignment {
            Assignment::Exercise(exercise) => Written::Exercise(exercise.scenario().clone().into()),
            Assignment::Lab(lab) => Written::Lab { text: lab.written.clone(), address: lab.address.clone() },
        };
        GradeTask { assignment, answer, batches }
    }
}

/// A batch has ended.
#[derive(Serialize, Deserialize)]
pub struct Graded {
    /// Its number.
    pub batch: usize,
    /// Whether it has passed.
    pub result: BatchResult,
    /// What it has cost, if it is a lab's test that has held.
    pub costs: Option<Costs>,
}

/// How a batch has ended.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub enum BatchResult {
    Passed,
    /// It has failed, and `Failed` follows when its run is shrunk.
    Shrinking(Failure),
    Failed(Failure),
}

pub(super) fn grade(GradeTask { assignment, answer, batches }: GradeTask, say: &Function) -> Result<(), JsError> {
    let assignment = match assignment {
        Written::Exercise(scenario) => {
            Assignment::Exercise(Exercise::new(*scenario).ok_or_else(|| JsError::new("the exam has no levels"))?.into())
        }
        Written::Lab { text, address } => Assignment::Lab(LabFile::read(&text, address.as_deref())?.into()),
    };
    let candidate = assignment.candidate(&answer);
    for batch in batches {
        let report = |result, costs| tell(say, &News::Graded(Graded { batch, result, costs }));
        let (failure, costs) = match candidate.as_ref().map(|candidate| (candidate, candidate.play(batch))) {
            Ok((_, Played { finding: None, costs, .. })) => {
                report(BatchResult::Passed, costs);
                continue;
            }
            Ok((candidate, Played { finding: Some(finding), costs, .. })) => {
                if let Some(first) = candidate.unshrunk(&finding) {
                    report(BatchResult::Shrinking(first), costs);
                }
                (candidate.explain(finding), costs)
            }
            Err(failure) => (failure.clone(), None),
        };
        report(BatchResult::Failed(failure), costs);
        break;
    }
    Ok(())
}
