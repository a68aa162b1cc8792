//! An item of a course. Its file says its title, and what the reader must do to finish it.

use crate::app::browser::site_files;
use crate::app::state::editor::code::key_of_lab;
use crate::app::state::labs::exam::Exam;
use crate::app::state::labs::open_lab;
use crate::app::state::labs::origin::to_check;
use crate::app::state::lessons::progress;
use crate::locale::{ErrorMessage, word};
use netsplit_run::file::Kind;
use netsplit_run::lab::LabFile;
use netsplit_run::{Scenario, file, gallery};
use netsplit_search::grade::Exercise;
use netsplit_teaching::address::{Address, SitePath, Summary};
use netsplit_text::{Words, words};
use std::cell::RefCell;
use std::rc::Rc;

const EXERCISE: Words = words("Exercise", "练习");
const NO_ITEM: Words = words("A course cannot be an item of a course.", "课程不能作为另一门课程的条目。");

pub(crate) struct Item {
    pub address: Address,
    pub summary: Summary,
    pub goal: Goal,
}

/// When an item is done.
pub(crate) enum Goal {
    /// A lesson, a puzzle or a reading of so many minutes: at its end.
    Take(u32),
    /// Practice: when enough answers are right.
    Answer,
    /// An exercise or a lab with this exam: when so many levels are passed.
    Pass(Exam, usize),
    /// Anything else: when it was opened from the course.
    Open,
}

thread_local! {
    /// The items that come with Netsplit, once they are loaded. A teacher's file may change at any time.
    static KEPT: RefCell<Vec<Rc<Item>>> = const { RefCell::new(Vec::new()) };
}

/// The item at an address.
pub(crate) async fn load(address: Address) -> Result<Rc<Item>, ErrorMessage> {
    if let Some(item) = KEPT.with_borrow(|kept| kept.iter().find(|item| item.address == address).cloned()) {
        return Ok(item);
    }
    let (summary, goal) = read(&address).await?;
    let item = Rc::new(Item { address, summary, goal });
    if !matches!(item.address, Address::File(_)) {
        KEPT.with_borrow_mut(|kept| kept.push(item.clone()));
    }
    Ok(item)
}

async fn read(address: &Address) -> Result<(Summary, Goal), ErrorMessage> {
    let summary = match address {
        Address::File(path) if path.is_text() => {
            let text = site_files::text(path).await?;
            match file::kind(&text) {
                Kind::Scenario => {
                    let scenario = site_files::scenario(path, &text).await?;
                    return Ok(of_run(Summary::of_scenario(&scenario), Some(&scenario)));
                }
                Kind::Lab => return Ok(of_lab(open_lab::of_file(path, &text)?)),
                Kind::Course => return Err(path.error(NO_ITEM).into()),
                _ => address.summary(Some(&text)).map_err(|error| path.error(error))?,
            }
        }
        Address::Lab(_) => return Ok(of_lab(open_lab::load(address).await?)),
        Address::Chapter(_) | Address::Lesson(_) | Address::Puzzle(_) => load_summary(address).await?,
        Address::Scenario(name) => {
            // It plays without its notes, too.
            let summary = load_summary(address).await.or_else(|_| address.summary(None))?;
            return Ok(of_run(summary, gallery::find(name).as_ref()));
        }
        Address::Link(link) | Address::Notes(_, Some(link)) => {
            return Ok(of_run(address.summary(None)?, Some(&link.scenario)));
        }
        Address::File(_) | Address::OwnLesson(_) | Address::Notes(..) | Address::Theory(_) | Address::Program => {
            address.summary(None)?
        }
        Address::Practice(_) | Address::Problem(..) | Address::Mixed(_) => {
            return Ok((address.summary(None)?, Goal::Answer));
        }
        Address::Review | Address::Worksheet => address.summary(None)?,
        Address::Course | Address::List(_) => return Err(NO_ITEM.into()),
        Address::Log => return Err(word::LOG_IS_GONE.into()),
    };
    let goal = summary.minutes.map_or(Goal::Open, Goal::Take);
    Ok((summary, goal))
}

async fn load_summary(address: &Address) -> Result<Summary, ErrorMessage> {
    site_files::built_in(address, |text| address.summary(Some(&text))).await
}

fn of_lab(lab: LabFile) -> (Summary, Goal) {
    let exam = Exam::of_lab(&lab, key_of_lab(lab.address.clone().unwrap_or_default()));
    let goal = Goal::Pass(exam, lab.levels.len());
    (Summary::of_lab(lab), goal)
}

/// A run, which may be an exercise.
fn of_run(summary: Summary, scenario: Option<&Scenario>) -> (Summary, Goal) {
    let Some(open) = scenario.cloned().and_then(Exercise::new) else { return (summary, Goal::Open) };
    // The course's own file is the original.
    let original = if SitePath::is_in_name(&open.scenario().name) { Some(open.clone()) } else { open.namesake() };
    let (exercise, origin) = to_check(open, original);
    let goal = Goal::Pass(Exam::of_exercise(exercise.scenario(), &origin), exercise.levels().len());
    (Summary { kind: EXERCISE, ..summary }, goal)
}

impl Item {
    /// Whether the reader has finished it. The course lists it as `fragment`.
    pub fn is_done(&self, fragment: &str) -> bool {
        match &self.goal {
            // The course goes on after a puzzle that was only shown.
            Goal::Take(_) => progress::is_taken(&self.address) || progress::is_only_shown(&self.address),
            Goal::Answer => progress::is_taken(&self.address),
            Goal::Pass(exam, all) => exam.passed().levels >= *all,
            Goal::Open => progress::is_opened(&self.address, fragment),
        }
    }
}
