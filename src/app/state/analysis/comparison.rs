//! The branch that the current run is compared with. It is kept at the same simulated time, with the differences
//! between the two.

use crate::app::state::playing::run::CurrentRun;
use crate::locale::{Language, word};
use netsplit_analysis::compare::{ComparedRequest, Comparison, Side, compare_requests};
use netsplit_draw::Contrast;
use netsplit_run::branches::Branch;
use netsplit_run::{Cursor, Problem, Selection, Session, Unplayable};
use netsplit_sim::{EventId, NodeId, Trace};

/// So many events at most are played at a time to bring one run as far as the other.
pub(crate) const MOST: u32 = 50_000;
/// While a run of more events plays, its requests are not compared: that takes longer than a frame.
const LONG: u32 = 5_000;

/// The branch that the current run is compared with.
pub(crate) struct ComparisonState {
    number: u32,
    /// The current branch when this was looked at last.
    against: u32,
    run: CurrentRun,
    comparison: Comparison,
    /// The requests that differ, if there are clients.
    requests: Option<Vec<ComparedRequest>>,
    /// Whether the runs have changed since the requests were compared.
    has_stale_requests: bool,
    /// An event of it that somebody picked.
    chosen: Option<EventId>,
    /// How the current run stood when this was looked at last.
    seen: Option<(Cursor, u32, usize, u64)>,
    /// Grows whenever the compared branch is replaced.
    turn: u32,
}

/// The result of [`ComparisonState::sync`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Synced {
    /// There is nothing new.
    Same,
    /// The runs are at another moment, or have changed.
    Moved,
    /// The branch is no more, or there is nothing else to compare it with.
    Gone,
}

impl ComparisonState {
    /// Compares the current run with a branch, and plays either as far as the other is recorded.
    pub fn open(run: &mut CurrentRun, number: u32) -> Result<ComparisonState, Unplayable> {
        let other = play(run, number)?;
        run.record(other.session().recorded_until(), MOST);
        let mut compared = ComparisonState {
            number,
            against: run.branches().current(),
            run: other,
            comparison: Comparison::default(),
            requests: None,
            has_stale_requests: true,
            chosen: None,
            seen: None,
            turn: 1,
        };
        compared.keep_up(run);
        Ok(compared)
    }

    /// The number of the branch.
    pub fn number(&self) -> u32 {
        self.number
    }
    /// It as a run, to be looked at.
    pub fn run(&self) -> &CurrentRun {
        &self.run
    }
    /// Its session.
    pub fn session(&self) -> &dyn Session {
        self.run.session()
    }
    /// What both have in common: the current run is the one here.
    pub fn comparison(&self) -> &Comparison {
        &self.comparison
    }
    /// The requests that differ. Nothing without clients, or while a long run plays.
    pub fn requests(&self) -> Option<&[ComparedRequest]> {
        self.requests.as_deref().filter(|_| !self.has_stale_requests)
    }
    /// A number that changes whenever the compared branch is replaced.
    pub fn turn(&self) -> u32 {
        self.turn
    }
    /// Both traces, that of the current run first.
    pub fn traces<'a>(&'a self, run: &'a CurrentRun) -> [&'a Trace; 2] {
        [run.session().trace(), self.session().trace()]
    }
    /// What a drawing of one of the two is told of the other.
    pub fn contrast<'a>(&'a self, run: &'a CurrentRun, side: Side, pointed: Option<(Side, EventId)>) -> Contrast<'a> {
        let echo = pointed.filter(|(at, _)| *at != side);
        let echo = echo.and_then(|(at, event)| self.comparison.counterpart(at, event));
        Contrast { comparison: &self.comparison, side, traces: self.traces(run), echo }
    }
    /// What is selected in it: an event picked here, or what is selected in the current run.
    pub fn selection(&self, run: &CurrentRun) -> Option<Selection> {
        match (self.chosen, run.selection?) {
            (Some(event), _) => Some(Selection::Event(event)),
            (None, Selection::Event(event)) => self.comparison.counterpart(Side::Here, event).map(Selection::Event),
            (None, thing) => Some(thing),
        }
    }
    /// The node that is looked at in both.
    pub fn node(&self, run: &CurrentRun) -> Option<NodeId> {
        let node_of = |trace: &Trace, event: EventId| trace.event(event).and_then(|row| row.somewhere());
        if let Some(event) = self.chosen {
            return node_of(self.session().trace(), event);
        }
        match run.selection? {
            Selection::Node(node) => Some(node),
            Selection::Event(event) => node_of(run.session().trace(), event),
            Selection::Message(name) => Some(name.to),
            Selection::Link(..) => None,
        }
    }

    /// Keeps it at the same moment as the current run.
    pub fn sync(&mut self, run: &mut CurrentRun) -> Synced {
        let current = run.branches().current();
        let swapped = current == self.number;
        if swapped {
            // The compared branch has become the current one, so the two swap.
            self.number = self.against;
        }
        if current != self.against || swapped {
            (self.against, self.seen, self.chosen) = (current, None, None);
        }
        if self.number == current || run.branches().get(self.number).is_none() {
            return Synced::Gone;
        }
        if swapped {
            let Ok(other) = play(run, self.number) else { return Synced::Gone };
            (self.run, self.turn) = (other, self.turn + 1);
            run.record(self.session().recorded_until(), MOST);
        }
        let session = run.session();
        let now = (session.cursor(), session.trace().len(), session.interventions().len(), session.hash());
        if self.seen == Some(now) && (run.moving() || !self.has_stale_requests) {
            return Synced::Same;
        }
        self.keep_up(run);
        Synced::Moved
    }

    /// Goes on if it had to wait for its program.
    pub fn catch_up(&mut self, run: &CurrentRun) {
        if self.session().recorded_until() < run.cursor().time {
            self.keep_up(run);
        }
    }

    fn keep_up(&mut self, run: &CurrentRun) {
        let session = run.session();
        self.seen = Some((session.cursor(), session.trace().len(), session.interventions().len(), session.hash()));
        self.has_stale_requests |= self.comparison.follow(session, self.run.session());
        self.align(run);
        self.has_stale_requests |= self.comparison.follow(session, self.run.session());
        if self.has_stale_requests && !(run.moving() && session.trace().len() > LONG) {
            self.requests = compare_requests([session, self.run.session()], self.comparison.until());
            self.has_stale_requests = false;
        }
        let now = session.cursor().time;
        let trace = self.run.session().trace();
        self.chosen = self.chosen.filter(|event| trace.event(*event).is_some_and(|row| row.at == now));
    }

    /// Somebody has picked an event of it.
    pub fn choose(&mut self, event: EventId) {
        self.chosen = Some(event);
    }
    /// Its session, to be moved through; [`ComparisonState::align`] brings it back.
    pub fn session_mut(&mut self) -> &mut dyn Session {
        self.run.session_mut()
    }
    /// Brings it to the moment of the current run.
    pub fn align(&mut self, run: &CurrentRun) {
        self.comparison.align(run.session(), self.run.session_mut(), MOST);
    }
}

/// Shows so many moments of a run, evenly spread over what is recorded; the cursor stays at the last.
pub(crate) fn leaf_through(session: &mut dyn Session, moments: u32, mut see: impl FnMut(&dyn Session)) {
    let events = session.trace().len();
    for at in (1..=events).step_by((events / moments.max(1)).max(1) as usize) {
        session.seek(at);
        see(session);
    }
}

fn play(run: &CurrentRun, number: u32) -> Result<CurrentRun, Unplayable> {
    let branch = run.branches().get(number).ok_or_else(|| Unplayable::new(Problem::NoBranch(number)))?;
    branch.play(run.session()).map(CurrentRun::around)
}

/// What a branch is called.
pub(crate) fn name_of(branch: &Branch, language: Language) -> String {
    if branch.name.is_empty() { usual_name(branch, language) } else { branch.name.clone() }
}

/// What a branch is called that nobody has given a name.
pub(crate) fn usual_name(branch: &Branch, language: Language) -> String {
    match branch.parent {
        None => language.of(word::FIRST_BRANCH).to_owned(),
        Some(_) => language.pick(word::branch_number(branch.number)),
    }
}

/// What the branch with a number is called.
pub(crate) fn name_of_number(run: &CurrentRun, number: u32, language: Language) -> String {
    run.branches().get(number).map(|branch| name_of(branch, language)).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_run::file;
    use netsplit_sim::{Intervention, Time};

    /// A run in which a node crashed in the past, beside the one in which it did not.
    fn pair() -> (CurrentRun, ComparisonState) {
        let mut run = CurrentRun::around(file::open("protocol = \"raft\"\nseed = 3\n").expect("it is a scenario"));
        run.reach(Time(1_500_000_000), 100_000);
        run.go_to_time(Time(600_000_000));
        run.intervene(Intervention::crash(NodeId(0).into()), false).expect("it is up");
        let compared = ComparisonState::open(&mut run, 0).expect("there is such a branch");
        (run, compared)
    }

    fn times(run: &CurrentRun, compared: &ComparisonState) -> (Time, Time) {
        (run.cursor().time, compared.session().cursor().time)
    }

    #[test]
    fn both_are_played_as_far_as_either_is_recorded_and_stand_at_the_same_moment() {
        let (mut run, mut compared) = pair();
        assert!(run.session().recorded_until() >= Time(1_500_000_000));
        assert_eq!(run.cursor().time, Time(600_000_000), "the moment that is shown stays");
        assert_eq!(compared.comparison().parting().map(|it| (it.at, it.side)), Some((Time(600_000_000), Side::Here)));
        for at in [900, 50, 1_400, 0, 2_000].map(|ms| Time(ms * 1_000_000)) {
            run.reach(at, 100_000);
            assert_eq!(compared.sync(&mut run), Synced::Moved);
            let (here, there) = times(&run, &compared);
            assert_eq!(here, there);
            assert_eq!(compared.sync(&mut run), Synced::Same);
        }
    }

    #[test]
    fn opening_the_compared_branch_swaps_the_two() {
        let (mut run, mut compared) = pair();
        let before = compared.comparison().parting().expect("they differ");
        run.switch_branch(0).expect("it is there");
        assert_eq!(compared.sync(&mut run), Synced::Moved);
        assert_eq!(compared.number(), 1);
        let after = compared.comparison().parting().expect("they differ");
        assert_eq!((after.at, after.event, after.side), (before.at, before.event, before.side.other()));
    }

    #[test]
    fn nothing_is_compared_with_a_branch_that_is_gone() {
        let (mut run, mut compared) = pair();
        run.remove_branch(0);
        assert_eq!(compared.sync(&mut run), Synced::Gone);
    }

    #[test]
    fn an_undone_branch_can_be_compared_with_the_run() {
        let (mut run, mut compared) = pair();
        assert_eq!(run.undo(""), Ok(crate::app::state::playing::run::Undone::KeptAsBranch));
        assert_eq!(compared.sync(&mut run), Synced::Moved);
        assert_eq!((run.branches().current(), compared.number()), (0, 1));
    }

    #[test]
    fn whatever_is_done_meanwhile_is_compared_as_well() {
        let (mut run, mut compared) = pair();
        let before = compared.comparison().differing(Side::Here).len();
        run.go_to_time(Time(300_000_000));
        run.intervene(Intervention::crash(NodeId(1).into()), false).expect("it is up");
        run.reach(Time(1_500_000_000), 100_000);
        assert_eq!(compared.sync(&mut run), Synced::Moved);
        assert_eq!(compared.comparison().parting().map(|it| it.at), Some(Time(300_000_000)));
        assert_ne!(compared.comparison().differing(Side::Here).len(), before);
    }
}
