//! The run that a hunt found, and how it is shrunk.

use super::needed_faults::NeededFaults;
use super::silence::shrink_with_short_wait;
use crate::shrink::{SHRINK_BUDGET, Scope, Shrinking, open_branch, shrink, shrinking_gave_up, smallest};
use crate::sweep::link_to;
use netsplit_analysis::find::{Lexicon, Pursued, Pursuit, Way};
use netsplit_analysis::flaws::{Flaw, is_stall};
use netsplit_analysis::replay::{Replay, fails_at};
use netsplit_analysis::tolerance::{Allowance, NetworkExcess};
use netsplit_conditions::{Mistake, Query};
use netsplit_run::branches::Branches;
use netsplit_run::link::encode;
use netsplit_run::{
    Capabilities, Link, Progress, Prose, Scenario, Session, Unplayable, View, fitted_title, open, open_to_judge,
};
use netsplit_sim::{Localise, Span, Time};

/// On a changed network, a failure may come this much later and still be the same.
const GRACE: Span = Span::secs(1);

/// A condition that is looked for.
#[derive(Clone, Debug)]
pub struct Wanted {
    /// As somebody wrote it.
    pub text: String,
    /// As it was read.
    pub query: Query,
}

impl Wanted {
    /// A condition in the words of a scenario's protocol.
    ///
    /// # Errors
    /// It cannot be read, which is said with `Ok`; or the scenario cannot be played.
    pub fn read(text: &str, base: &Scenario) -> Result<Result<Wanted, Mistake>, Unplayable> {
        let session = open_to_judge(base.clone())?;
        let names = Lexicon::of(&*session).names(&*session);
        Ok(Query::read(text, &names).map(|query| Wanted { text: text.to_owned(), query }))
    }
}

/// A run in which what was looked for is so.
#[derive(Clone, Debug)]
pub struct Catch {
    /// In which turn of the hunt.
    pub number: u64,
    /// What is wrong; nothing if a condition was looked for.
    pub flaw: Option<Flaw>,
    /// The run, with all that was done to it.
    pub scenario: Scenario,
    /// So many events it has.
    pub events: u32,
    /// The condition.
    pub wanted: Option<Wanted>,
    /// The scenario that it is a branch of, if it is one. Its timeline then begins with that of the trunk.
    pub trunk: Option<Scenario>,
}

/// A catch, made as small as it gets.
#[derive(Clone, Debug)]
pub struct Small {
    /// The run in which it shows, and little else.
    pub scenario: Scenario,
    /// So many events it has.
    pub events: u32,
    /// The link to it.
    pub link: String,
    /// Whether the link has the trunk as its scenario, and the rest as interventions.
    pub is_branch: bool,
}

impl Catch {
    /// What was found, in a few words.
    pub fn subject(&self) -> String {
        match (&self.flaw, &self.wanted) {
            (Some(flaw), _) => flaw.to_string(),
            (None, Some(wanted)) => wanted.text.clone(),
            (None, None) => String::new(),
        }
    }

    /// Whether its flaw is a lack of progress.
    pub(super) fn is_stall(&self) -> bool {
        self.flaw.as_ref().is_some_and(|flaw| is_stall(&self.scenario, flaw))
    }

    /// Shrinks the run: removes as much as possible while the same thing is still found. `progress` is called after every
    /// replay, and says whether to go on.
    ///
    /// # Errors
    /// The scenario cannot be played.
    pub fn shrink(&self, progress: &mut dyn FnMut(Shrinking) -> bool) -> Result<Small, Unplayable> {
        self.shrink_towards(&self.scenario, None, progress)
    }

    /// The same, on the network of the searched scenario if it shows there too, and within the faults of its search.
    pub(super) fn shrink_towards(
        &self,
        base: &Scenario,
        allowance: Option<&Allowance>,
        progress: &mut dyn FnMut(Shrinking) -> bool,
    ) -> Result<Small, Unplayable> {
        if let Some(branch) = self.trunk.as_ref().and_then(|trunk| self.small_branch(trunk, allowance, progress)) {
            return Ok(branch);
        }
        let title = fitted_title(self.subject());
        let prose = Prose { title, watch: String::new() };
        let whole = Scenario { name: String::new(), prose, prose_zh: None, ..self.scenario.clone() };
        let mut replay = |scenario: &Scenario| self.replay(open_to_judge(scenario.clone()).ok());
        let mut gave_up = false;
        let progress = &mut |state: Shrinking| {
            let goes_on = progress(state);
            gave_up = state.gave_up || !goes_on;
            goes_on
        };
        let scope = Scope { searched: Some(base), allowance, ..Scope::default() };
        let mut scenario = match &self.flaw {
            Some(flaw) => {
                let mut shrunk = |run| shrink(run, flaw, Scope { removes_nodes: true, ..scope }, progress);
                let fails = |run: &Scenario| {
                    open_to_judge(run.clone()).is_ok_and(|mut session| self.shows_at(&mut *session).is_some())
                };
                shrink_with_short_wait(&whole, &fails, &mut shrunk).unwrap_or_else(|| shrunk(whole))
            }
            None => smallest(whole, true, scope, &mut replay, progress),
        };
        if gave_up && self.flaw.is_none() {
            scenario.prose.watch = shrinking_gave_up().en;
        } else if !gave_up && self.flaw.is_some() && Capabilities::of(base).is_maelstrom_test {
            scenario.prose.watch += &format!(" It {}.", needed_faults(self, &scenario, base));
        }
        for excess in NetworkExcess::of(&scenario, base) {
            scenario.prose.watch = format!("{} {}", scenario.prose.watch, excess.localise().en).trim().to_owned();
        }
        let mut session = open(scenario.clone())?;
        session.advance(scenario.until, u32::MAX);
        Ok(Small { events: session.trace().len(), link: link_to(scenario.clone())?, scenario, is_branch: false })
    }

    /// The trunk with the fewest interventions that lead to the same. Nothing if they do that only as a part of the timeline.
    fn small_branch(
        &self,
        trunk: &Scenario,
        allowance: Option<&Allowance>,
        progress: &mut dyn FnMut(Shrinking) -> bool,
    ) -> Option<Small> {
        let branch = |added: &Scenario| open_branch(trunk, added);
        let timeline = self.scenario.timeline.get(trunk.timeline.len()..)?.to_vec();
        let added = Scenario { timeline, workload: Vec::new(), ..self.scenario.clone() };
        let settled = self.flaw.as_ref().is_none_or(Flaw::is_final);
        let scope = Scope { trunk: Some(trunk), allowance, ..Scope::default() };
        let added = smallest(added, settled, scope, &mut |added| self.replay(branch(added)), progress);
        let moment = self.shows_at(&mut *branch(&added)?)?;
        let mut session = open(trunk.clone()).ok()?;
        session.plan(&added.timeline).ok()?;
        let end = if settled { moment } else { added.until };
        // The link shows the violation itself. A condition may come true after one.
        while session.advance(end, u32::MAX) == Progress::Violated && self.flaw.is_none() {}
        let link = Link {
            scenario: trunk.clone(),
            interventions: session.interventions().to_vec(),
            cursor: session.cursor(),
            hash: session.hash(),
            view: View::default(),
            branches: Branches::default(),
        };
        let scenario = Scenario { until: added.until, ..trunk.clone() }.with_deeds(&added.timeline);
        Some(Small { scenario, events: link.cursor.events, link: encode(&link).ok()?, is_branch: true })
    }

    fn replay(&self, session: Option<Box<dyn Session>>) -> Replay {
        let Some(mut session) = session else { return Replay::default() };
        let at = self.shows_at(&mut *session);
        Replay::of(&*session, at)
    }

    /// Plays a run, and says when the same shows in it.
    fn shows_at(&self, session: &mut dyn Session) -> Option<Time> {
        if let Some(flaw) = &self.flaw {
            return fails_at(session, flaw, SHRINK_BUDGET);
        }
        let query = self.wanted.as_ref()?.query.clone();
        let pursued =
            Pursuit::new(query, Way::Forward(session.scenario().until), session).go_on(session, SHRINK_BUDGET);
        matches!(pursued, Pursued::Found(_)).then(|| session.cursor().time)
    }
}

/// What the `shrunk` run of a catch needs, after a search of `base`.
pub fn needed_faults(caught: &Catch, shrunk: &Scenario, base: &Scenario) -> NeededFaults {
    NeededFaults::of(shrunk, base, &|changed| {
        let shows_by = |until| {
            // A run that cannot be played proves no need.
            let session = open_to_judge(Scenario { until, ..changed.clone() });
            session.map_or(true, |mut session| caught.shows_at(&mut *session).is_some())
        };
        shows_by(changed.until) || shows_by(changed.until + GRACE)
    })
}
