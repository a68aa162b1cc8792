//! Shrinks a failing run to the few faults that matter (Zeller, Hildebrandt: Simplifying and Isolating Failure-Inducing
//! Input, 2002). It removes half of the faults at a time, then a quarter, down to single ones, as long as the run fails
//! in the same way. Then it shortens the pauses between the remaining faults.
//!
//! In a long run, removing any one fault changes the timing of everything after it. So the shrinker also removes whole
//! kinds of fault, and cuts whole time ranges out of the run. Then it tries random variants of what is left
//! (`variants.rs`), and at last fewer nodes (`nodes.rs`). A large run begins with what its story needs (`story.rs`), and a
//! program's test has stages of its own (`program.rs`).

mod enact;
mod nodes;
mod program;
mod steps;
mod story;
mod variants;

use super::cut_short;
use super::early_timeouts::early_timeouts;
use super::replay::{Replay, fails_at};
use super::request_rate::count_too_close;
use crate::flaws::{Flaw, FlawKind};
use netsplit_run::OpNow;
use netsplit_run::model::{Prose, Scenario};
use netsplit_run::open::open_to_judge;
use netsplit_run::program::with_clients_beside_nodes;
use netsplit_run::session::Session;
use netsplit_run::tree::Tree;
use netsplit_sim::intervention::DEEDS;
use netsplit_sim::{Intervention, InterventionKind, Link, Moment, Planned, Ratio, Span, Time, in_order};
use netsplit_text::{Bilingual, Localise, told};
use std::ops::Range;

/// How much [work](super::work) the replays may take in all: some seconds.
pub const SHRINK_BUDGET: u32 = 4_000_000;
/// A shorter pause between two interventions is left as it is.
const PAUSE: Span = Span::millis(20);
/// With no more interventions than this, leaving them out one by one is enough.
const FEW: usize = 12;
/// More requests of workloads than this are not put on the timeline.
const MOST_REQUESTS: usize = 200;
/// The budget of a lab's test, besides a few replays of all of it. A student waits for the result.
const LAB_BUDGET: u64 = 1_500_000;
/// Each replay of a lab's test may start its nodes again, which counts as this much work.
const LAB_START: u64 = 10_000;

/// What shrinking may change, besides leaving out workloads and moving or leaving out entries of the timeline.
#[derive(Clone, Copy, Debug)]
pub enum Leeway<'a> {
    /// Nothing: only the caller knows how the scenario is played.
    None,
    /// The timeline holds interventions in this trunk. They may come to name other messages.
    Branch(&'a Scenario),
    /// The messages that entries name.
    SameSeed,
    /// The same within a smaller budget. Nodes and services stay, because the student's next version may need them.
    Lab,
    /// Also the seed, and the network and disks may become those of this scenario.
    Any(&'a Scenario),
}

impl Leeway<'_> {
    /// The run that a scenario stands for.
    fn open(self, scenario: &Scenario) -> Option<Box<dyn Session>> {
        match self {
            Leeway::None => None,
            Leeway::Branch(trunk) => open_branch(trunk, scenario),
            Leeway::SameSeed | Leeway::Lab | Leeway::Any(_) => open_to_judge(scenario.clone()).ok(),
        }
    }
}

/// A trunk with the end and the expectations of `added`, and with its timeline as interventions.
pub fn open_branch(trunk: &Scenario, added: &Scenario) -> Option<Box<dyn Session>> {
    let scenario = Scenario { until: added.until, expect: added.expect.clone(), ..trunk.clone() };
    let mut session = open_to_judge(scenario).ok()?;
    session.plan(&added.timeline).ok().map(|()| session)
}

/// How far shrinking has come.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Shrinking {
    /// The events of the smallest run so far.
    pub events: u64,
    /// The entries of its timeline.
    pub entries: u64,
    /// The [work](super::work) so far.
    pub spent: u64,
    /// Shrinking ends at this much work, and as a rule long before.
    pub budget: u64,
    /// Whether the budget ran out while there was more to try. The last report says so.
    pub gave_up: bool,
}

impl Shrinking {
    /// The beginning, with a run of so many events.
    pub fn of(scenario: &Scenario, events: u32) -> Shrinking {
        let entries = scenario.timeline.len() as u64;
        Shrinking { events: events.into(), entries, spent: 0, budget: SHRINK_BUDGET.into(), gave_up: false }
    }
}

/// The sentence for a run whose shrinking ran out of budget, or was stopped.
pub fn shrinking_gave_up() -> Bilingual {
    told!(
        "Shrinking gave up, so the run may have faults and requests that it does not need.",
        "缩减未能完成，因此这次运行可能含有不必要的故障和请求。"
    )
}

/// The scenario with what it takes to fail like this, and little else. It ends soon after.
pub fn shrink(scenario: Scenario, flaw: &Flaw) -> Scenario {
    shrink_with(scenario, flaw, &mut |_| true)
}

/// Like [`shrink`]. `progress` is called after every replay, and says whether to go on.
pub fn shrink_with(scenario: Scenario, flaw: &Flaw, progress: &mut dyn FnMut(Shrinking) -> bool) -> Scenario {
    shrink_within(scenario, flaw, Leeway::SameSeed, progress)
}

/// Like [`shrink_with`], with another leeway. It may also leave out nodes, so this is not for branches.
pub fn shrink_within(
    scenario: Scenario,
    flaw: &Flaw,
    leeway: Leeway,
    progress: &mut dyn FnMut(Shrinking) -> bool,
) -> Scenario {
    let mut replay = |scenario: &Scenario| {
        let Ok(mut session) = open_to_judge(scenario.clone()) else { return Replay::default() };
        let at = fails_at(&mut *session, flaw, &mut { SHRINK_BUDGET });
        Replay::of(&*session, at)
    };
    let mut smaller = reduced(scenario, flaw.is_final(), leeway, &mut replay, progress);
    // What a scenario expects, like a condition, can count its nodes.
    if !matches!(flaw, Flaw::Expectation(_)) && !matches!(leeway, Leeway::Lab) {
        smaller.drop_nodes();
    }
    let needed = told!("It has only the faults and requests that this takes.", "其中只留下了造成它所需的故障和请求。");
    let Bilingual { en, zh } = if smaller.state.gave_up { shrinking_gave_up() } else { needed };
    let scenario = smaller.finish();
    let (bugs, bugs_zh) = match scenario.bugs.join(", ") {
        none if none.is_empty() => Default::default(),
        bugs => (format!(" Switched-on bug: {bugs}."), format!("已开启的缺陷：{bugs}。")),
    };
    let watch = format!("A search found this run: {flaw}. {en}{bugs}");
    let found = FlawKind::from(flaw).localise().zh;
    let watch_zh = format!("这次运行由搜索找到：{found}。{zh}{bugs_zh}");
    Scenario {
        prose: Prose { watch, ..scenario.prose },
        prose_zh: scenario.prose_zh.map(|prose| Prose { watch: watch_zh, ..prose }),
        ..scenario
    }
}

/// The smallest scenario to be had by leaving out workloads and what is on the timeline, in which something still happens.
/// `happens` says when; if it is `settled` at that moment, what comes later does not matter.
pub fn smallest(scenario: Scenario, settled: bool, happens: &mut dyn FnMut(&Scenario) -> Option<Time>) -> Scenario {
    smallest_with(scenario, settled, &mut |scenario| Replay::at(happens(scenario)), &mut |_| true)
}

/// Like [`smallest`], within [`SHRINK_BUDGET`] and within what the scenario tolerates. `progress` is called after every
/// replay, and says whether to go on.
pub fn smallest_with(
    scenario: Scenario,
    settled: bool,
    replay: &mut dyn FnMut(&Scenario) -> Replay,
    progress: &mut dyn FnMut(Shrinking) -> bool,
) -> Scenario {
    smallest_within(scenario, settled, Leeway::None, replay, progress)
}

/// Like [`smallest_with`], with more leeway.
pub fn smallest_within(
    scenario: Scenario,
    settled: bool,
    leeway: Leeway,
    replay: &mut dyn FnMut(&Scenario) -> Replay,
    progress: &mut dyn FnMut(Shrinking) -> bool,
) -> Scenario {
    reduced(scenario, settled, leeway, replay, progress).finish()
}

fn reduced<'a>(
    scenario: Scenario,
    settled: bool,
    leeway: Leeway<'a>,
    replay: &'a mut dyn FnMut(&Scenario) -> Replay,
    progress: &'a mut dyn FnMut(Shrinking) -> bool,
) -> Smaller<'a> {
    let first = replay(&scenario);
    // Without its restart, a node stays down while others fail.
    let most_down = scenario.tolerates().down.map_or(usize::MAX, |most| first.down.max(most.into()));
    let budget = if matches!(leeway, Leeway::Lab) { LAB_BUDGET + 8 * first.work } else { SHRINK_BUDGET.into() };
    let state = Shrinking { spent: first.work, budget, ..Shrinking::of(&scenario, first.events) };
    let mut smaller = Smaller {
        scenario: scenario.clone(),
        end: Time::ZERO,
        settled,
        leeway,
        most_down,
        may_break_fifo: first.breaks_fifo,
        most_early: None,
        state,
        limit: 0,
        stopped: false,
        replay,
        progress,
    };
    let Some(end) = first.at else {
        return Smaller { stopped: true, state: Shrinking { gave_up: true, ..state }, ..smaller };
    };
    smaller.accept(scenario, end, first.events);
    if fires_at_resume(&smaller.scenario) {
        smaller.most_early = smaller.early_timeouts(smaller.scenario.clone());
    }
    if smaller.time_limit().is_some() {
        smaller.run_test();
    } else {
        smaller.run();
    }
    smaller
}

/// Lets all interventions from a time on come so much sooner.
fn move_up(scenario: &mut Scenario, from: Time, by: Span) {
    for planned in scenario.timeline.iter_mut().filter(|planned| planned.when.at >= from) {
        planned.when.at.0 -= by.0;
    }
}

/// The scenario with the requests of its workloads on the timeline, where they can be left out one by one.
fn without_workloads(scenario: &Scenario) -> Option<Scenario> {
    let mut session = open_to_judge(scenario.clone()).ok()?;
    session.advance(scenario.until, SHRINK_BUDGET);
    with_requests(scenario, session.history())
}

/// The scenario with some requests of its run in place of its workloads.
fn with_requests(scenario: &Scenario, mut history: Vec<OpNow>) -> Option<Scenario> {
    let asks_at =
        |planned: &Planned<Tree>, at| planned.when.at == at && matches!(planned.what, Intervention::Invoke(..));
    history.retain(|op| !scenario.timeline.iter().any(|planned| asks_at(planned, op.invoked.1)));
    if history.len() > MOST_REQUESTS {
        return None;
    }
    let mut timeline = scenario.timeline.clone();
    for op in history {
        let what = Intervention::Invoke(op.node.into(), Tree::try_from(op.op).ok()?);
        timeline.push(Planned { when: Moment { at: op.invoked.1, after: 0 }, what });
    }
    Some(Scenario { timeline: in_order(timeline), workload: Vec::new(), ..scenario.clone() })
}

/// Leaves each item of a request's lists in them once.
fn drop_repeats(op: &mut Tree) {
    match op {
        Tree::List(items) => {
            *items =
                (0..items.len()).filter(|at| !items[..*at].contains(&items[*at])).map(|at| items[at].clone()).collect();
        }
        Tree::Map(fields) => fields.values_mut().for_each(drop_repeats),
        _ => {}
    }
}

/// Whether a timer is made to expire in the instant in which its node resumes.
fn fires_at_resume(scenario: &Scenario) -> bool {
    scenario.timeline.iter().filter(|it| it.what.kind() == InterventionKind::Fire).any(|fire| {
        let Intervention::Fire(node, _) = &fire.what else { return false };
        scenario.timeline.iter().any(|it| it.when.at == fire.when.at && it.what == Intervention::Resume(node.clone()))
    })
}

struct Smaller<'a> {
    /// The smallest in which it is known to happen...
    scenario: Scenario,
    /// ...and when it does.
    end: Time,
    settled: bool,
    leeway: Leeway<'a>,
    most_down: usize,
    /// Only if the first run does, by the scenario's own network or timeline.
    may_break_fifo: bool,
    /// The early timeouts of the first run, if it has late ones too. A shorter pause would make those early.
    most_early: Option<usize>,
    state: Shrinking,
    /// The current stage ends at this much work.
    limit: u64,
    stopped: bool,
    replay: &'a mut dyn FnMut(&Scenario) -> Replay,
    progress: &'a mut dyn FnMut(Shrinking) -> bool,
}

impl Smaller<'_> {
    /// All stages. The first ones leave some of the budget to the later ones.
    fn run(&mut self) {
        let budget = self.state.budget;
        let can_vary = !matches!(self.leeway, Leeway::None);
        self.limit = budget / 2;
        self.drop_workloads();
        if can_vary && self.is_large() {
            self.limit = budget / 8;
            self.follow_story();
            // Most variants of a large run are far cheaper to play than the run itself.
            self.limit = (self.state.spent + budget / 8).min(budget / 2);
            self.try_variants();
            self.limit = budget / 2;
        }
        self.reduce();
        let was_cut_off = self.is_over();
        self.limit = budget - budget / 8;
        let has_varied = can_vary && self.try_variants();
        self.limit = budget;
        if has_varied || was_cut_off {
            self.drop_workloads();
            self.reduce();
        }
        self.state.gave_up = self.is_over();
        self.end_early();
    }

    fn finish(mut self) -> Scenario {
        self.try_changed(|scenario| *scenario = with_clients_beside_nodes(scenario.clone()));
        if self.state.gave_up {
            self.report();
        }
        self.scenario
    }

    /// Delta debugging, until no entry and no pause can go.
    fn reduce(&mut self) {
        self.drop_kinds();
        self.drop_faults();
        while self.drop_kinds() | self.cut_beginning() {
            self.drop_faults();
        }
        while self.simplify() | self.cut_pauses() {
            self.drop_faults();
        }
    }

    fn is_over(&self) -> bool {
        self.stopped || self.state.spent >= self.limit
    }

    fn drop_workloads(&mut self) {
        for at in (0..self.scenario.workload.len()).rev() {
            self.try_changed(|scenario| drop(scenario.workload.remove(at)));
        }
        if !self.is_over()
            && !self.scenario.workload.is_empty()
            && let Some(other) = without_workloads(&self.scenario)
        {
            self.try_changed(|scenario| *scenario = other);
        }
    }

    /// Lets a run that is judged at its end, end when its failure shows.
    fn end_early(&mut self) {
        let end = Time::ZERO + Span::millis(self.end.0 / 1_000_000 + 1);
        if !self.settled && end < self.scenario.until {
            self.try_changed(|scenario| scenario.until = end);
        }
    }

    /// Tries the searched network, one without random faults, and requests without repeats; says whether anything has changed.
    fn simplify(&mut self) -> bool {
        let plain = Link { loss: Ratio::ZERO, duplicate: Ratio::ZERO, reorder: Ratio::ZERO, ..self.scenario.link };
        let once = |planned: &mut Planned<Tree>| {
            if let Intervention::Invoke(_, op) = &mut planned.what {
                drop_repeats(op);
            }
        };
        let (link, disk) = match self.leeway {
            Leeway::Any(base) => (base.link, base.disk),
            _ => (self.scenario.link, self.scenario.disk),
        };
        let in_order = |scenario: &mut Scenario| scenario.link.fifo |= link.fifo;
        // The searched network may have random faults itself, and must not come back once they are gone.
        let is_searched = plain == Link { loss: Ratio::ZERO, duplicate: Ratio::ZERO, reorder: Ratio::ZERO, ..link };
        (!is_searched && self.try_changed(|scenario| scenario.link = link)
            || self.try_changed(|scenario| scenario.link = plain))
            | self.try_changed(in_order)
            | self.try_changed(|scenario| scenario.disk = disk)
            | self.try_changed(|scenario| scenario.timeline.iter_mut().for_each(once))
    }

    fn is_long(&self) -> bool {
        self.scenario.timeline.len() > FEW
    }

    /// Leaves out all interventions of one kind at once; says whether any have gone.
    fn drop_kinds(&mut self) -> bool {
        let mut dropped = false;
        for kind in DEEDS {
            dropped |= self.is_long() && self.try_changed(|it| it.timeline.retain(|it| it.what.name() != kind));
        }
        dropped
    }

    /// Begins with as late an intervention as possible; says whether that is another one.
    fn cut_beginning(&mut self) -> bool {
        (1..self.scenario.timeline.len()).rev().any(|first| self.cut_out(0..first))
    }

    /// Leaves out some interventions of a long run, and moves the later ones to where those began; says whether that worked.
    fn cut_out(&mut self, stretch: Range<usize>) -> bool {
        let time = |nth: usize| self.scenario.timeline.get(nth).map(|planned| planned.when.at);
        let ends = time(stretch.start).zip(time(stretch.end));
        let Some((from, to)) = ends.filter(|(from, to)| from < to && self.is_long()) else { return false };
        self.try_changed(|scenario| {
            scenario.timeline.drain(stretch);
            move_up(scenario, to, to.since(from));
        })
    }

    fn drop_faults(&mut self) {
        let mut chunk = self.scenario.timeline.len().div_ceil(2);
        while chunk > 0 {
            let (mut at, before) = (0, self.scenario.timeline.len());
            while at < self.scenario.timeline.len() {
                let end = (at + chunk).min(self.scenario.timeline.len());
                let dropped = self.try_changed(|scenario| drop(scenario.timeline.drain(at..end)));
                if !dropped && (chunk == 1 || !self.cut_out(at..end)) {
                    at = end;
                }
            }
            let stuck = self.scenario.timeline.len() == before;
            chunk = if chunk == 1 && stuck { 0 } else { chunk.div_ceil(2) };
        }
    }

    /// Moves what follows a pause to an earlier time; says whether the run has fewer events for it.
    fn cut_pauses(&mut self) -> bool {
        let before = self.state.events;
        for nth in 0..self.scenario.timeline.len() {
            let times = || self.scenario.timeline.iter().map(|planned| planned.when.at);
            let Some(end) = times().nth(nth) else { break };
            let pause = end.since(times().filter(|at| *at < end).max().unwrap_or_default());
            if pause < PAUSE || times().take(nth).any(|at| at == end) {
                continue;
            }
            // A move changes how timers and messages fall, so several lengths are tried.
            let most = ((pause.0 / PAUSE.0).ilog2() + 2).min(8);
            (1..=most)
                .rev()
                .any(|halvings| self.try_changed(|it| move_up(it, end, Span(pause.0 - (pause.0 >> halvings)))));
        }
        self.state.events < before
    }

    /// Keeps a change if it still happens after it; says whether it did.
    fn try_changed(&mut self, change: impl FnOnce(&mut Scenario)) -> bool {
        if self.is_over() {
            return false;
        }
        let mut other = self.scenario.clone();
        change(&mut other);
        self.admitted(&other).map(|(end, events)| self.accept(other, end, events)).is_some()
    }

    /// Like [`Smaller::happens`], for a run that differs and is as tolerable as the smallest one.
    fn admitted(&mut self, other: &Scenario) -> Option<(Time, u32)> {
        // Shorter pauses bring requests closer together.
        let tolerance = other.tolerates();
        let keeps_rate = count_too_close(&tolerance, other) <= count_too_close(&tolerance, &self.scenario);
        let found = (*other != self.scenario && keeps_rate && !self.is_over()).then(|| self.happens(other))??;
        self.most_early.is_none_or(|most| self.early_timeouts(other.clone()) <= Some(most)).then_some(found)
    }

    fn early_timeouts(&mut self, scenario: Scenario) -> Option<usize> {
        let mut session = self.leeway.open(&scenario)?;
        session.advance(scenario.until, SHRINK_BUDGET);
        self.state.spent += 2 * super::work(&*session);
        Some(early_timeouts(&mut *session))
    }

    /// When it happens in a scenario, and the events of that run.
    fn happens(&mut self, scenario: &Scenario) -> Option<(Time, u32)> {
        let replay = (self.replay)(scenario);
        self.state.spent += replay.work + if matches!(self.leeway, Leeway::Lab) { LAB_START } else { 0 };
        self.report();
        let is_tolerated = replay.down <= self.most_down && (self.may_break_fifo || !replay.breaks_fifo);
        Some((replay.at.filter(|_| is_tolerated)?, replay.events))
    }

    fn report(&mut self) {
        self.stopped = self.stopped || !(self.progress)(self.state);
    }

    /// The smallest run, played to its first violation or its end. Nothing if the stage is over.
    fn played(&mut self) -> Option<Box<dyn Session>> {
        let mut session = (!self.is_over()).then(|| self.leeway.open(&self.scenario))??;
        session.advance(self.scenario.until, SHRINK_BUDGET);
        self.state.spent += super::work(&*session);
        Some(session)
    }

    /// Takes a scenario in which it happens at `end`, up to there.
    fn accept(&mut self, other: Scenario, end: Time, events: u32) {
        let mut shorter = other.clone();
        cut_short(&mut shorter, end);
        let cut = if self.settled || shorter == other { Some((end, events)) } else { self.happens(&shorter) };
        self.scenario = if cut.is_some() { shorter } else { other };
        let (end, events) = cut.unwrap_or((end, events));
        (self.end, self.state.events) = (end, events.into());
        self.state.entries = self.scenario.timeline.len() as u64;
    }
}
