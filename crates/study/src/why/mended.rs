//! Finds the step at which a bug that is switched on makes the difference: it replays the events of the explanation
//! with the rule in place, at one node at a time.

use super::changes::{Change, changes, of_states};
use super::failure::Failure;
use super::goal::Goal;
use super::narrator::Narrator;
use super::needs::Answer;
use super::observe::{Observed, in_excerpt};
use super::step::rule;
use super::text::{at_most, carried, listed, name};
use netsplit_protocols::Bug;
use netsplit_protocols::any::{AnyExcerpts, AnyWorld};
use netsplit_run::script::SourceLine;
use netsplit_run::{Recorded, Scenario, Session, open_to_judge};
use netsplit_sim::trace::What;
use netsplit_sim::{Bilingual, EventId, NodeId, told};
use std::collections::BTreeSet;

/// With more events than this, the two replays take too long to compare.
const MOST_EVENTS: usize = 5_000;
/// The rule is put back at so many nodes, one by one.
const MOST_NODES: usize = 12;

/// An event that goes otherwise when a rule is in place.
pub(super) struct Divergence {
    /// The bug that switches the rule off.
    pub bug: &'static Bug,
    /// The event with the bug.
    pub with: Observed,
    /// The event with the rule; nothing if it does not happen then.
    pub without: Option<Observed>,
}

/// The step at which a bug that is switched on causes the failure.
pub(super) fn blame(narrator: &Narrator, failure: &Failure, needed: Option<(&Goal, &Answer)>) -> Option<Divergence> {
    let session = narrator.session;
    let Recorded::Run(recording) = session.recorded() else { return None };
    if session.scenario().bugs.is_empty() {
        return None;
    }
    let of = failure.event.0.saturating_add(1);
    let mut excerpts = recording.excerpts(of);
    let among_needed = needed.and_then(|(goal, Answer { events, .. })| {
        let fails = |excerpts: &dyn AnyExcerpts| goal.replay(excerpts, events, session.names(), &mut 0).is_some();
        divergence(narrator, &mut *excerpts, events, &fails)
    });
    // No excerpt shows a failure that is about time. Then every divergence counts, if the run is well without the bug.
    among_needed.or_else(|| {
        let all: Vec<EventId> = (0..of).map(EventId).collect();
        divergence(narrator, &mut *excerpts, &all, &|_| false).filter(|_| is_cured(session, failure))
    })
}

/// The divergence that matters to a failure. `fails` says whether the events still cause the failure; nothing is found if
/// they do so whichever bug is switched off.
fn divergence(
    narrator: &Narrator,
    excerpts: &mut dyn AnyExcerpts,
    events: &[EventId],
    fails: &dyn Fn(&dyn AnyExcerpts) -> bool,
) -> Option<Divergence> {
    let session = narrator.session;
    let bugs = &session.scenario().bugs;
    if events.len() > MOST_EVENTS {
        return None;
    }
    let (original, with) = (start(session)?, in_excerpt(narrator, excerpts, events));
    let node_of = |event: &EventId| session.trace().event(*event)?.somewhere();
    let active: BTreeSet<NodeId> = events.iter().filter_map(node_of).collect();
    let all: Vec<NodeId> = (0..session.names().len() as u16).map(NodeId).collect();
    session.about().bugs.iter().filter(|bug| bugs.iter().any(|on| on == bug.name)).find_map(|bug| {
        let others = bugs.iter().filter(|on| *on != bug.name).cloned().collect();
        let mended = start(&*open_to_judge(Scenario { bugs: others, ..session.scenario().clone() }).ok()?)?;
        // A divergence at nodes whose rule does not prevent the failure is beside the point.
        let mut mend = |nodes: &[NodeId]| {
            nodes.iter().for_each(|node| excerpts.seat(*node, &*mended));
            let without = (!fails(excerpts)).then(|| in_excerpt(narrator, excerpts, events));
            nodes.iter().for_each(|node| excerpts.seat(*node, &*original));
            first_difference(session, bug, &with, &without?)
        };
        let alone = active.iter().take(MOST_NODES).filter_map(|node| mend(&[*node]));
        alone.min_by_key(|found| found.with.event).or_else(|| mend(&all))
    })
}

/// The world before the first event.
fn start(session: &dyn Session) -> Option<Box<dyn AnyWorld>> {
    match session.recorded() {
        Recorded::Run(recording) => Some(recording.world_after(0)),
        Recorded::Log(_) => None,
    }
}

/// The first event that sends or answers something else; or, if its node was in another state already, the event since
/// which it has been. A difference that passes without an effect does not count.
fn first_difference(
    session: &dyn Session,
    bug: &'static Bug,
    with: &[Observed],
    without: &[Observed],
) -> Option<Divergence> {
    let twin = |it: &Observed| Some(&without[without.binary_search_by_key(&it.event, |it| it.event).ok()?]);
    let row = |it: &Observed| session.trace().event(it.event);
    let acts_otherwise =
        |it: &Observed| twin(it).is_none_or(|twin| (&it.sent, &it.answers) != (&twin.sent, &twin.answers));
    let differs = |it: &Observed| twin(it).is_none_or(|twin| it.after != twin.after || it.lines != twin.lines);
    let effect = with.iter().position(acts_otherwise).or_else(|| with.iter().rposition(differs))?;
    let node = row(&with[effect])?.node;
    let here = with[..effect].iter().rev().filter(|it| row(it).is_some_and(|row| row.node == node));
    let since = here.take_while(|it| twin(it).is_none_or(|twin| it.after != twin.after));
    let since = since.filter(|it| row(it).is_some_and(|row| row.what != What::Boot)).last();
    let first = since.unwrap_or(&with[effect]);
    Some(Divergence { bug, with: first.clone(), without: twin(first).cloned() })
}

impl Divergence {
    /// What the node would do with the rule in place, in a sentence. Nothing if that does not fit what it did in the `run`.
    pub fn instead(&self, narrator: &Narrator, run: &Observed) -> Option<Bilingual> {
        let (without, node) = (self.without.as_ref()?, name(narrator.session, narrator.node(run.event)?));
        let what = Self::otherwise(narrator, &self.with, without)
            .filter(|it| Self::otherwise(narrator, run, without).as_ref() == Some(it))?;
        Some(told!([what], " Without the bug, {node} would {what}.", "若没有这个缺陷，{node} 会{what}。"))
    }

    /// Whether a variable would have another value with the rule in place.
    pub fn affects(&self, variable: &str) -> bool {
        self.without.iter().flat_map(|it| of_states(&self.with.after, &it.after)).any(|it| it.variable() == variable)
    }

    /// The most visible difference: in the answers, else in the messages, else in the state.
    fn otherwise(narrator: &Narrator, with: &Observed, without: &Observed) -> Option<Bilingual> {
        let answers = narrator.answers(without);
        let kinds = |it: &Observed| it.sent.iter().map(|(mail, kind, _)| (mail.to, *kind)).collect::<Vec<_>>();
        let pairs = with.sent.iter().zip(&without.sent);
        Some(if with.answers != without.answers {
            match without.answers.is_empty() {
                true => told!("give no answer yet", "暂不响应"),
                false => told!([answers], "answer {answers}", "响应 {answers}"),
            }
        } else if kinds(with) != kinds(without) {
            let only = |one: &Observed, other: &Observed| {
                let sent = one.sent.iter().filter(|it| !kinds(other).contains(&(it.0.to, it.1))).cloned().collect();
                Some(narrator.would_send(&Observed { sent, ..one.clone() })).filter(|it| !it.en.is_empty())
            };
            match (only(without, with), only(with, without)) {
                (None, Some(sent)) => told!([sent], "not send {sent}", "不发送 {sent}"),
                (sent, _) => sent.map(|sent| told!([sent], "send {sent}", "发送 {sent}"))?,
            }
        } else if let Some(((_, kind, one), (.., other))) = pairs.into_iter().find(|(one, other)| one.2 != other.2) {
            let last_name =
                |it: Change| Change { path: it.path.rsplit('.').next().unwrap_or_default().to_owned(), ..it };
            let values = in_place_of(
                changes(kind, carried(kind, one), carried(kind, other)).into_iter().map(last_name).collect(),
            );
            told!([values], "send {kind} with {values}", "发送 {kind}，其中 {values}")
        } else if with.after != without.after {
            let values = in_place_of(of_states(&with.after, &without.after));
            match with.after.durable == without.after.durable || !with.after.durable.is_object() {
                true => told!([values], "have {values}", "有 {values}"),
                false => told!([values], "have on its disk {values}", "在磁盘上有 {values}"),
            }
        } else {
            return None;
        })
    }

    /// The rules that the bug switches off: in a script the lines that ask for it, else those that run only without it.
    pub fn rules(&self, narrator: &Narrator) -> Vec<Bilingual> {
        if let Some(design) = &narrator.design {
            let told = |SourceLine { row, text, .. }| told!("line {row}: {text}", "第 {row} 行：{text}");
            return at_most(design.bug_lines(self.bug.name).into_iter().map(told).collect(), 3, ("lines", "行"));
        }
        let lines = self.without.iter().flat_map(|without| &without.lines);
        let only = lines.filter(|line| !self.with.lines.contains(line));
        at_most(
            only.filter_map(|line| narrator.line(*line)).map(|(_, line)| rule(line)).collect(),
            3,
            ("rules", "条规则"),
        )
    }
}

/// `votedFor = none instead of n4`: the short changes, or else the first.
fn in_place_of(mut changes: Vec<Change>) -> Bilingual {
    match changes.iter().any(Change::is_short) {
        true => changes.retain(Change::is_short),
        false => changes.truncate(1),
    }
    let told = |Change { path, was, is }| told!("{path} = {is} instead of {was}", "{path} = {is} 而不是 {was}");
    listed(&at_most(changes.into_iter().map(told).collect(), 2, ("differences", "处不同")))
}

/// Whether the run keeps the promise when it is played with no bug switched on.
pub(super) fn is_cured(session: &dyn Session, failure: &Failure) -> bool {
    let Ok(mut mended) = open_to_judge(Scenario { bugs: Vec::new(), ..session.scenario().clone() }) else {
        return false;
    };
    mended.plan(session.interventions()).is_ok()
        && failure.recurs(&mut *mended, failure.horizon(session, false)) == Some(false)
}
