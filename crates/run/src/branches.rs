//! Branches: alternative futures of a run. An intervention in the past of a recorded run starts a branch, and the old
//! future is kept. A branch stores only its interventions and how far it was played. Replay is deterministic, so the
//! rest can be recomputed.

use crate::check::Unplayable;
use crate::problem::Problem;
use crate::session::{Cursor, Session};
use crate::start::open;
use crate::tree::Tree;
use netsplit_sim::{Moment, PlanPart, Planned, Time, Trace};
use serde::{Deserialize, Serialize};

/// A branch.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Branch {
    /// Its number: it stays the same whatever comes and goes.
    pub number: u32,
    /// What it is called.
    pub name: String,
    /// The number of the branch that it leaves; none for the first.
    pub parent: Option<u32>,
    /// Where it leaves it.
    pub forked: Cursor,
    /// How far it is recorded.
    pub upto: Cursor,
    /// What people did in it, from the run's beginning on.
    pub deeds: Vec<Planned<Tree>>,
    /// How many of these were done before it left.
    pub inherited: usize,
}

/// The branches of a run, one of which is being played.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Branches {
    all: Vec<Branch>,
    /// The number of the one that is played; what is said of it here is as it was when it was left.
    current: u32,
    next: u32,
    /// How far the run was recorded when the latest thing had been taken back, while nothing else has happened since.
    #[serde(skip)]
    undone: Option<Cursor>,
}

impl Default for Branches {
    fn default() -> Self {
        let first = Branch {
            number: 0,
            name: String::new(),
            parent: None,
            forked: Cursor::default(),
            upto: Cursor::default(),
            deeds: Vec::new(),
            inherited: 0,
        };
        Branches { all: vec![first], current: 0, next: 1, undone: None }
    }
}

impl Branches {
    /// Branches as a link has them.
    pub(crate) fn of(all: Vec<Branch>, current: u32) -> Result<Branches, Unplayable> {
        let wrong = |problem| Err(Unplayable::new(problem));
        if !all.windows(2).all(|pair| pair[0].number < pair[1].number) {
            return wrong(Problem::BranchOrder);
        }
        if all.iter().filter(|branch| branch.parent.is_none()).count() != 1 {
            return wrong(Problem::BranchRoots);
        }
        for branch in &all {
            let (number, known) = (branch.number, |parent: u32| all.iter().any(|other| other.number == parent));
            if branch.parent.is_some_and(|parent| parent >= number || !known(parent)) {
                return wrong(Problem::BranchParent(number));
            }
            if branch.inherited > branch.deeds.len() || branch.name.chars().count() > LONGEST_NAME {
                return wrong(Problem::BranchLength(number));
            }
        }
        let next = all.last().map_or(1, |last| last.number.saturating_add(1));
        let branches = Branches { all, current, next, undone: None };
        if branches.get(current).is_none() { wrong(Problem::NoBranch(current)) } else { Ok(branches) }
    }
    /// Whether the current branch has a parent, and no interventions besides those that it inherited.
    pub fn is_empty(&self, session: &dyn Session) -> bool {
        let current = self.get(self.current);
        current.is_some_and(|branch| branch.parent.is_some() && session.interventions().len() <= branch.inherited)
    }
    /// All, in the order in which they were begun.
    pub fn all(&self) -> &[Branch] {
        &self.all
    }
    /// The number of the one that is played.
    pub fn current(&self) -> u32 {
        self.current
    }
    /// The branch with a number.
    pub fn get(&self, number: u32) -> Option<&Branch> {
        self.all.iter().find(|branch| branch.number == number)
    }
    fn get_mut(&mut self, number: u32) -> Option<&mut Branch> {
        self.all.iter_mut().find(|branch| branch.number == number)
    }

    /// Notes how far the branch that is played has come.
    pub fn note(&mut self, session: &dyn Session) {
        let upto = recorded(session);
        let deeds = session.interventions().to_vec();
        if let Some(branch) = self.get_mut(self.current) {
            (branch.upto, branch.deeds) = (upto, deeds);
        }
    }

    /// The same, with how far the branch that is played has come.
    pub fn noted(&self, session: &dyn Session) -> Branches {
        let mut noted = Branches { undone: None, ..self.clone() };
        if noted.all.len() > 1 {
            noted.note(session);
        }
        noted
    }

    /// Somebody is about to intervene. If that is in the past of what is recorded, a branch begins here; answers whether it
    /// does.
    pub fn before_intervening(&mut self, session: &dyn Session) -> bool {
        let is_in_past = session.cursor().events < session.trace().len();
        if is_in_past {
            self.begin(session);
        }
        is_in_past
    }

    /// Begins a branch at the cursor, even if nothing is recorded after it.
    pub fn begin(&mut self, session: &dyn Session) {
        let here = session.cursor();
        self.note(session);
        let over = |deed: &&Planned<Tree>| begun(deed.when, session.trace()).events < here.events;
        let inherited = session.interventions().iter().take_while(over).count();
        let (number, parent) = (self.next, Some(self.current));
        let branch = Branch {
            number,
            name: String::new(),
            parent,
            forked: here,
            upto: here,
            deeds: session.interventions()[..inherited].to_vec(),
            inherited,
        };
        self.all.push(branch);
        (self.current, self.next, self.undone) = (number, number + 1, None);
    }

    /// Adds a branch in which all this is done, in order, and which is recorded so far. It leaves the one that is played where
    /// they first differ. Answers with its number, or with that of a branch that does the same already.
    pub fn add(&mut self, session: &dyn Session, deeds: Vec<Planned<Tree>>, upto: Cursor) -> u32 {
        self.note(session);
        if let Some(same) = self.all.iter().find(|branch| branch.deeds == deeds) {
            return same.number;
        }
        let done = session.interventions();
        let inherited = deeds.iter().zip(done).take_while(|(one, other)| one == other).count();
        let first = deeds.get(inherited).into_iter().chain(done.get(inherited)).map(|deed| deed.when).min();
        let (number, forked) = (self.next, begun(first.unwrap_or_default(), session.trace()));
        self.all.push(Branch {
            number,
            name: String::new(),
            parent: Some(self.current),
            forked,
            upto,
            deeds,
            inherited,
        });
        self.next += 1;
        number
    }

    /// The intervention that a branch began with was refused: there is no such branch.
    pub fn refused(&mut self) {
        let parent = self.all.pop().and_then(|branch| branch.parent);
        self.current = parent.unwrap_or(0);
    }

    /// Takes back the latest thing that people did in `session`, which keeps its time. What it led to stays: in the branch that
    /// began with it, or in a new one. Whoever takes back one thing after the other leaves one branch, which holds them all.
    /// False if there is nothing to take back.
    ///
    /// # Errors
    /// The branch that this one left cannot be played.
    pub fn undo(&mut self, session: &mut Box<dyn Session>) -> Result<bool, Unplayable> {
        let Some((latest, earlier)) = session.interventions().split_last() else { return Ok(false) };
        let cancellations = earlier.iter().rev().take_while(|deed| PlanPart::cancelled_by(&deed.what).is_some());
        let before = earlier.len() - cancellations.count();
        let current = self.current;
        let began = self.get(current).filter(|branch| branch.inherited == before).and_then(|branch| branch.parent);
        if let Some(parent) = began {
            *session = self.switch(parent, &**session)?;
            return Ok(true);
        }
        let forked = begun(latest.when, session.trace());
        self.note(&**session);
        let kept = self.get(current).filter(|branch| self.undone != Some(branch.upto)).cloned();
        session.undo();
        // What was done later in this branch's future had this behind it: it leaves the branch here.
        for branch in self.all.iter_mut().filter(|it| it.parent == Some(current) && it.inherited > before) {
            (branch.inherited, branch.forked) = (before, forked);
        }
        if let Some(kept) = kept {
            let (number, parent) = (self.next, Some(current));
            self.all.push(Branch { number, name: String::new(), parent, forked, inherited: before, ..kept });
            self.next += 1;
        }
        self.undone = Some(recorded(&**session));
        Ok(true)
    }

    /// Plays another branch: its run, at the time where `session` stands if it goes that far.
    ///
    /// # Errors
    /// Its run cannot be played; or there is no such branch.
    pub fn switch(&mut self, to: u32, session: &dyn Session) -> Result<Box<dyn Session>, Unplayable> {
        self.note(session);
        let branch = self.get(to).ok_or_else(|| Unplayable::new(Problem::NoBranch(to)))?;
        let other = branch.play(session)?;
        (self.current, self.undone) = (to, None);
        Ok(other)
    }

    /// Forgets a branch that is not being played; those that left it are from then on its parent's.
    pub fn remove(&mut self, number: u32) {
        if number == self.current || self.all.len() < 2 {
            return;
        }
        let Some(place) = self.all.iter().position(|branch| branch.number == number) else { return };
        let removed = self.all.remove(place);
        let (parent, left) = match removed.parent {
            Some(parent) => (parent, removed),
            // Without the first, the earliest that left it is the first.
            None => {
                let Some(heir) = self.all.iter_mut().find(|branch| branch.parent == Some(number)) else { return };
                let before = heir.clone();
                (heir.parent, heir.inherited, heir.forked) = (None, 0, Cursor::default());
                (heir.number, before)
            }
        };
        for branch in self.all.iter_mut().filter(|branch| branch.parent == Some(number)) {
            branch.parent = Some(parent);
            // What both have behind them is what the one had that left earlier.
            if left.inherited < branch.inherited {
                (branch.inherited, branch.forked) = (left.inherited, left.forked);
            }
        }
    }

    /// Calls a branch something.
    pub fn rename(&mut self, number: u32, name: &str) {
        let short: String = name.trim().chars().take(LONGEST_NAME).collect();
        self.get_mut(number).into_iter().for_each(|branch| branch.name = short.clone());
    }
}

/// What was over when an intervention took place.
pub fn begun(when: Moment, trace: &Trace) -> Cursor {
    let earlier = when.at.0.checked_sub(1).map_or(0, |before| trace.first_after(Time(before)));
    Cursor { events: (earlier + when.after).min(trace.len()), time: when.at }
}

/// How far a run is recorded.
fn recorded(session: &dyn Session) -> Cursor {
    Cursor { events: session.trace().len(), time: session.recorded_until().max(session.cursor().time) }
}

/// A branch's name has at most so many letters.
pub const LONGEST_NAME: usize = 60;

impl Branch {
    /// Its run, played as far as it is recorded, at the time where `like` stands if it goes that far.
    ///
    /// # Errors
    /// It cannot be played.
    pub fn play(&self, like: &dyn Session) -> Result<Box<dyn Session>, Unplayable> {
        let mut session = open(like.scenario().clone())?;
        session.plan(&self.deeds)?;
        session.fast_forward(self.upto);
        session.seek_time(like.cursor().time.min(self.upto.time));
        Ok(session)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn branch(number: u32, parent: Option<u32>) -> Branch {
        let first = Branches::default().all.remove(0);
        Branch { number, parent, ..first }
    }

    #[test]
    fn branches_that_cannot_be_are_refused_in_words() {
        let long = Branch { name: "x".repeat(LONGEST_NAME + 1), ..branch(1, Some(0)) };
        let more = Branch { inherited: 1, ..branch(1, Some(0)) };
        for (all, current, words) in [
            (vec![], 0, "exactly one branch"),
            (vec![branch(0, None)], 1, "branch 1 does not exist"),
            (vec![branch(0, None), branch(0, Some(0))], 0, "numbered"),
            (vec![branch(0, None), branch(1, None)], 0, "exactly one branch"),
            (vec![branch(0, None), branch(1, Some(1))], 0, "must be an earlier branch"),
            (vec![branch(1, None), branch(2, Some(0))], 1, "must be an earlier branch"),
            (vec![branch(0, None), long], 0, "name is too long"),
            (vec![branch(0, None), more], 0, "inherits more"),
        ] {
            let error = Branches::of(all, current).unwrap_err().to_string();
            assert!(error.contains(words), "{error}");
        }
        assert!(Branches::of(vec![branch(3, None), branch(7, Some(3))], 7).is_ok());
    }
}
