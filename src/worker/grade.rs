//! Plays a worker's share of a grade. `Task` and `SearchReport` are released and cannot grow, so this has types of its own.

use super::news::tell;
use js_sys::Function;
use netsplit_explore::grade::{Exercise, Failure};
use netsplit_explore::internal::{Answer, Assignment, Played};
use netsplit_scenario::Scenario;
use netsplit_scenario::internal::lab::{Costs, LabFile};
use serde::{Deserialize, Serialize};
use wasm_bindgen::JsError;

/// Play batches of an answer's grade until one fails; says [`Graded`] for each.
#[derive(Serialize, Deserialize)]
pub struct GradeTask {
    assignment: Written,
    /// What is graded.
    pub answer: Answer,
    /// The first batch of this worker...
    part: usize,
    /// ...and how far apart its batches are.
    of: usize,
}

/// An assignment on its way to a worker.
#[derive(Serialize, Deserialize)]
enum Written {
    Exercise(Box<Scenario>),
    Lab { text: String, address: Option<String> },
}

impl GradeTask {
    /// The share `part` of `of`.
    pub fn new(assignment: &Assignment, answer: Answer, part: usize, of: usize) -> GradeTask {
        let assignment = match assignment {
            Assignment::Exercise(exercise) => Written::Exercise(exercise.scenario().clone().into()),
            Assignment::Lab(lab) => Written::Lab { text: lab.written.clone(), address: lab.address.clone() },
        };
        GradeTask { assignment, answer, part, of }
    }
}

/// A batch has ended.
#[derive(Serialize, Deserialize)]
pub struct Graded {
    /// Its number.
    pub batch: usize,
    /// Why it has not passed.
    pub failure: Option<Failure>,
    /// What it has cost, if it is a lab's test that has held.
    pub costs: Option<Costs>,
}

pub(super) fn grade(GradeTask { assignment, answer, part, of }: GradeTask, say: &Function) -> Result<(), JsError> {
    let assignment = match assignment {
        Written::Exercise(scenario) => {
            Assignment::Exercise(Exercise::new(*scenario).ok_or_else(|| JsError::new("the exam has no levels"))?.into())
        }
        Written::Lab { text, address } => Assignment::Lab(LabFile::read(&text, address.as_deref())?.into()),
    };
    let candidate = assignment.candidate(&answer);
    for batch in (part..assignment.batches()).step_by(of) {
        let (failure, costs) = match &candidate {
            Ok(candidate) => {
                let Played { finding, costs } = candidate.play(batch);
                (finding.map(|finding| candidate.explain(finding)), costs)
            }
            Err(failure) => (Some(failure.clone()), None),
        };
        let has_failed = failure.is_some();
        tell(say, &Graded { batch, failure, costs });
        if has_failed {
            break;
        }
    }
    Ok(())
}
