//! The requests of a graded run: only those that the exam declares, with values that a solution cannot guess.

use super::Attack;
use crate::sweep::Draw;
use netsplit_run::Tree;
use netsplit_run::arguments::{change_texts, draw_value};
use netsplit_script::{Design, requests};
use netsplit_text::SharedSort;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// `{n}` is drawn from these numbers: above a workload's own, and more than a script can list.
const FRESH: (u64, u64) = (100_000, 999_999);

/// An exam, and the numbers that its requests have had in a run.
#[derive(Clone)]
pub struct ExamLoad {
    exam: Arc<Design>,
    used: BTreeSet<u64>,
    /// The latest of them.
    last: u64,
}

impl ExamLoad {
    pub fn new(exam: Arc<Design>) -> ExamLoad {
        ExamLoad { exam, used: BTreeSet::new(), last: 0 }
    }

    /// The names of its requests. Those without parameters come first, since they tend to be reads.
    pub fn names(&self) -> Vec<Tree> {
        let mut all: Vec<_> = requests(&self.exam).iter().collect();
        all.shared_sort_by_key(|request| request.fields.len());
        all.into_iter().map(|request| Tree::Text(request.name.to_owned())).collect()
    }

    /// The request of this name with its values, in which `{k}` and `{node}` are still open.
    fn request(&mut self, name: &str, draw: &mut Draw) -> Option<Tree> {
        let exam = self.exam.clone();
        let request = requests(&exam).iter().find(|request| request.name == name)?;
        let mut fields = BTreeMap::new();
        for (field, domain) in request.fields.iter().zip(&request.values) {
            let mut value = draw_value(domain, &mut draw.0);
            change_texts(&mut value, &mut |text| self.with_numbers(text, draw));
            fields.insert((*field).to_owned(), value);
        }
        Some(Tree::Map(BTreeMap::from([(name.to_owned(), Tree::Map(fields))])))
    }

    fn with_numbers(&mut self, text: &str, draw: &mut Draw) -> String {
        let text = text.replace("{last}", &self.last.to_string());
        if text.contains("{n}") {
            self.last = draw.between(FRESH.0, FRESH.1);
            while !self.used.insert(self.last) {
                self.last += 1;
            }
        }
        text.replace("{n}", &self.last.to_string())
    }
}

impl Attack {
    /// One of the load's operations as a request that can be sent.
    pub(super) fn completed(&mut self, op: Tree) -> Tree {
        let declared = match (&mut self.exam_load, &op) {
            (Some(load), Tree::Text(name)) => load.request(name, &mut self.draw),
            _ => None,
        };
        let mut op = declared.unwrap_or(op);
        self.arguments.fill_in(&mut op, &self.last_value.to_string(), &mut self.draw.0);
        self.filled_in(op)
    }
}
