//! Shrinks a failing run to the few faults that matter (Zeller, Hildebrandt: Simplifying and Isolating Failure-Inducing
//! Input, 2002). It removes half of the faults at a time, then a quarter, down to single ones, as long as the run fails
//! in the same way. Then it shortens the long pauses between the remaining faults.
//!
//! In a long run, removing any one fault changes the timing of everything after it. So the shrinker also removes whole
//! kinds of fault, and cuts whole time ranges out of the run.

use super::{Judge, cut_short, first_flaw};
use crate::flaws::Flaw;
use netsplit_run::model::{Prose, Scenario};
use netsplit_run::open::open_to_judge;
use netsplit_run::session::Session;
use netsplit_sim::intervention::DEEDS;
use netsplit_sim::{Span, Time};
use std::ops::Range;

/// How many events may be replayed in all: some seconds of work at most.
pub const SHRINK_BUDGET: u32 = 3_000_000;
/// A shorter pause between two interventions is left as it is.
const LONG_PAUSE: Span = Span::millis(500);
/// With no more interventions than this, leaving them out one by one is enough.
const FEW: usize = 12;

/// The scenario with what it takes to fail like this, and little else. It ends soon after.
pub fn shrink(scenario: Scenario, flaw: &Flaw) -> Scenario {
    let mut budget = SHRINK_BUDGET;
    let mut fails = |scenario: &Scenario| fails_at(&mut *open_to_judge(scenario.clone()).ok()?, flaw, &mut budget);
    let scenario = smallest(scenario, flaw.is_final(), &mut fails);
    let (bugs, bugs_zh) = match scenario.bugs.join(", ") {
        none if none.is_empty() => Default::default(),
        bugs => (format!(" Switched-on bug: {bugs}."), format!("已开启的缺陷：{bugs}。")),
    };
    let watch = format!("A search found this run: {flaw}. It has only the faults and requests that this takes.{bugs}");
    let found = match flaw {
        Flaw::Invariant(name) => format!("{name} 被破坏"),
        Flaw::Consistency(level) => format!("客户端看到的结果不满足存储承诺的 {}", level.name()),
        _ => "场景的期望落空".to_owned(),
    };
    let watch_zh = format!("这次运行由搜索找到：{found}。其中只留下了造成它所需的故障和请求。{bugs_zh}");
    Scenario {
        prose: Prose { watch, ..scenario.prose },
        prose_zh: scenario.prose_zh.map(|prose| Prose { watch: watch_zh, ..prose }),
        ..scenario
    }
}

/// Plays a run, and says when it has this flaw, if that is its first. The events are taken from `budget`.
pub fn fails_at(session: &mut dyn Session, flaw: &Flaw, budget: &mut u32) -> Option<Time> {
    let judge = if flaw.is_final() { Judge::Invariants } else { Judge::Everything };
    let (found, _) = first_flaw(session, *budget, judge);
    *budget = budget.saturating_sub(session.cursor().events);
    let (event, _) = found.filter(|(_, it)| it == flaw)?;
    session.trace().event(event).map(|row| row.at)
}

/// The smallest scenario to be had by leaving out workloads and what is on the timeline, in which something still happens.
/// `happens` says when; if it is `settled` at that moment, what comes later does not matter.
pub fn smallest(scenario: Scenario, settled: bool, happens: &mut dyn FnMut(&Scenario) -> Option<Time>) -> Scenario {
    let mut smaller = Smaller { scenario, settled, happens };
    if smaller.try_instead(smaller.scenario.clone()) {
        smaller.drop_workloads();
        smaller.drop_kinds();
        smaller.drop_faults();
        while smaller.drop_kinds() | smaller.cut_beginning() {
            smaller.drop_faults();
        }
        if smaller.cut_pauses() {
            smaller.drop_faults();
        }
    }
    smaller.scenario
}

/// The scenario in which all interventions from a time on come so much sooner.
fn sooner(mut scenario: Scenario, from: Time, by: Span) -> Scenario {
    for planned in scenario.timeline.iter_mut().filter(|planned| planned.when.at >= from) {
        planned.when.at.0 -= by.0;
    }
    scenario
}

struct Smaller<'a> {
    /// The smallest in which it is known to happen.
    scenario: Scenario,
    settled: bool,
    happens: &'a mut dyn FnMut(&Scenario) -> Option<Time>,
}

impl Smaller<'_> {
    fn drop_workloads(&mut self) {
        for at in (0..self.scenario.workload.len()).rev() {
            let mut without = self.scenario.clone();
            without.workload.remove(at);
            self.try_instead(without);
        }
    }

    fn is_long(&self) -> bool {
        self.scenario.timeline.len() > FEW
    }

    /// Leaves out all interventions of one kind at once; says whether any have gone.
    fn drop_kinds(&mut self) -> bool {
        let mut dropped = false;
        for kind in DEEDS {
            if self.is_long() && self.scenario.timeline.iter().any(|planned| planned.what.name() == kind) {
                let mut without = self.scenario.clone();
                without.timeline.retain(|planned| planned.what.name() != kind);
                dropped |= self.try_instead(without);
            }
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
        let mut without = self.scenario.clone();
        without.timeline.drain(stretch);
        self.try_instead(sooner(without, to, to.since(from)))
    }

    fn drop_faults(&mut self) {
        let mut chunk = self.scenario.timeline.len().div_ceil(2);
        while chunk > 0 {
            let (mut at, before) = (0, self.scenario.timeline.len());
            while at < self.scenario.timeline.len() {
                let mut without = self.scenario.clone();
                let end = (at + chunk).min(without.timeline.len());
                without.timeline.drain(at..end);
                if !self.try_instead(without) && (chunk == 1 || !self.cut_out(at..end)) {
                    at = end;
                }
            }
            let stuck = self.scenario.timeline.len() == before;
            chunk = if chunk == 1 && stuck { 0 } else { chunk.div_ceil(2) };
        }
    }

    /// Moves what follows a long pause to an earlier time; says whether anything has moved.
    fn cut_pauses(&mut self) -> bool {
        let mut moved = false;
        for nth in 0..self.scenario.timeline.len() {
            let times = || self.scenario.timeline.iter().map(|planned| planned.when.at);
            let Some(end) = times().nth(nth) else { break };
            let pause = end.since(times().filter(|at| *at < end).max().unwrap_or_default());
            if pause < LONG_PAUSE || times().take(nth).any(|at| at == end) {
                continue;
            }
            // A move changes how timers and messages fall, so several lengths are tried.
            moved |= (1..=8).rev().any(|halvings| {
                self.try_instead(sooner(self.scenario.clone(), end, Span(pause.0 - (pause.0 >> halvings))))
            });
        }
        moved
    }

    /// Takes another scenario if it happens there as well, up to there; says whether it does.
    fn try_instead(&mut self, other: Scenario) -> bool {
        let Some(end) = (self.happens)(&other) else { return false };
        let mut shorter = other.clone();
        cut_short(&mut shorter, end);
        let still = self.settled || (self.happens)(&shorter).is_some();
        self.scenario = if still { shorter } else { other };
        true
    }
}
