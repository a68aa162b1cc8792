//! Plays a failing run with the original of its changed script. Nothing is said of a change before that.

use crate::conclusion::Conclusion;
use crate::displaced::displaced_fault;
use crate::flaws::{Flaw, flaws, is_stall};
use crate::steps::{Steps, follow};
use crate::why::failure::Failure;
use netsplit_run::puzzle::LONGEST_STALL;
use netsplit_run::{Progress, Scenario, Session, open_to_judge};
use netsplit_sim::{Bilingual, InterventionKind, Localise, Time, told};

/// A run that follows the steps may have this many times the events of the failing one, and [`MORE_EVENTS`].
const GROWTH: u32 = 4;
const MORE_EVENTS: u32 = 20_000;

/// What becomes of a failing run with the original of its script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum OriginalRun {
    /// Nothing fails, so the change causes the failure.
    Holds,
    /// The same, but it ends before a check of progress is judged. The failure was of another kind.
    LeavesProgressOpen,
    /// It fails in this way, which may be another.
    Fails(Bilingual),
    /// It has no verdict, for this reason.
    Unknown(Bilingual),
}

impl Localise for OriginalRun {
    fn localise(&self) -> Bilingual {
        match self {
            OriginalRun::Holds => told!("The original holds in this run.", "原来的规则在这次运行中没有出错。"),
            OriginalRun::LeavesProgressOpen => told!(
                "The original does not fail in this run, but its progress is not judged.",
                "原来的规则在这次运行中没有失败，但它的进展未作评判。"
            ),
            OriginalRun::Fails(how) => told!(
                [how],
                "The original fails too, so the change may not be the cause: {how}.",
                "原来的规则也会失败，因此原因未必是改动：{how}。"
            ),
            OriginalRun::Unknown(why) => told!(
                [why],
                "The original has no verdict in this run, so the change may not be the cause: {why}.",
                "原来的规则在这次运行中没有结论，因此原因未必是改动：{why}。"
            ),
        }
    }
}

impl OriginalRun {
    /// Whether the failure disappears with the original.
    pub fn blames_change(&self) -> bool {
        matches!(self, OriginalRun::Holds | OriginalRun::LeavesProgressOpen)
    }

    /// `mended` is the scenario of the failing run with the original's script.
    pub(in crate::why) fn of(session: &dyn Session, failure: &Failure, mended: &Scenario) -> OriginalRun {
        // What the scenario expects is about the changed script.
        let mended = Scenario { expect: Vec::new(), ..mended.clone() };
        let Some(mut run) = started(session, &mended) else {
            return OriginalRun::Unknown(told!(
                "it lacks some of the run's nodes or requests",
                "它缺少这次运行的某些节点或请求"
            ));
        };
        let failed = session.trace().event(failure.event).map_or(Time::ZERO, |row| row.at);
        let mut until = mended.until.max(failed);
        play(&mut *run, until);
        let mut conclusion = Conclusion::until(&*run, until);
        // A find ends before its deadline if nothing is left to happen in it. The original needs that time to recover.
        if failure.is_stall() && conclusion.holds().is_none() && conclusion.is_only_open() {
            until += LONGEST_STALL;
            play(&mut *run, until);
            conclusion = Conclusion::until(&*run, until);
        }
        let spared = match conclusion.holds() {
            Some(true) => OriginalRun::Holds,
            None if !failure.is_stall() && conclusion.is_only_open() => OriginalRun::LeavesProgressOpen,
            Some(false) => return OriginalRun::Fails(first_failure(&*run, &|_| true).unwrap_or(conclusion.reasons())),
            None => return OriginalRun::Unknown(conclusion.reasons()),
        };
        let is_displaced = displaced_fault(session, failure.event, &*run).is_some();

        // A find ends right after its failure, and the original may only be slower. But nobody repairs the find's faults, so a
        // later stall says nothing about a failure that is none.
        let is_safety = |flaw: &Flaw| !is_stall(&mended, flaw);
        play(&mut *run, failure.horizon(session, false));
        if let Some(how) = first_failure(&*run, &|flaw| failure.is_stall() || is_safety(flaw)) {
            return OriginalRun::Fails(told!([how], "{how}, if the run goes on", "如果运行继续下去，{how}"));
        }
        // The original may also be spared only because its messages have other numbers.
        if is_displaced
            && let Some(followed) = following(session, &mended)
            && let Some(how) = first_failure(&*followed, &is_safety)
        {
            return OriginalRun::Fails(told!(
                [how],
                "{how}, if the faults hit the same messages",
                "如果故障命中同样的消息，{how}"
            ));
        }
        spared
    }
}

/// The run of the original at its start. Nothing if it would lack a node or a request.
fn started(session: &dyn Session, mended: &Scenario) -> Option<Box<dyn Session>> {
    let requests = |scenario: &Scenario| {
        let listed = scenario.timeline.iter().filter(|it| it.what.kind() == InterventionKind::Invoke).count();
        listed + scenario.workload.iter().map(|workload| workload.ops.len()).sum::<usize>()
    };
    let mut run = open_to_judge(mended.clone()).ok()?;
    run.plan(session.interventions()).ok()?;
    (run.names() == session.names() && requests(mended) >= requests(session.scenario())).then_some(run)
}

fn play(run: &mut dyn Session, until: Time) {
    while run.advance(until, u32::MAX) == Progress::Violated {}
}

/// The earliest failure that `counts`, with its time.
fn first_failure(run: &dyn Session, counts: &dyn Fn(&Flaw) -> bool) -> Option<Bilingual> {
    let failures = flaws(run).into_iter().filter(|(_, flaw)| flaw.is_failure() && counts(flaw));
    let (event, flaw) = failures.min_by_key(|(event, _)| *event)?;
    let (flaw, at) = (flaw.localise(), run.trace().event(event)?.at.0 / 1_000_000);
    Some(told!([flaw], "{flaw} (at {at}ms)", "{flaw}（在 {at}ms）"))
}

/// A run of the original that takes the steps of the failing run, as far as it can.
fn following(session: &dyn Session, mended: &Scenario) -> Option<Box<dyn Session>> {
    let open = |scenario: &Scenario| open_to_judge(scenario.clone()).ok();
    let mut steps = Steps::read(&session.scenario().clone().with_deeds(session.interventions()), session);
    let Scenario { link, special, .. } = steps.scenario.clone();
    steps.scenario = Scenario { timeline: Vec::new(), link, special, ..mended.clone() };
    let allowance = steps.allowance(open(&steps.scenario)?.about(), &|_| false);
    let followed = follow(&steps, &open, allowance, GROWTH * session.trace().len() + MORE_EVENTS)?;
    Some(followed.session)
}
