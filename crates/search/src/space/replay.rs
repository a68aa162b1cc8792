//! Replays an untimed order of events on the ordinary engine, as a run that is played by hand.

use super::Event;
use super::steps::Steps;
use netsplit_run::{Expectation, Prose, Scenario, Tree, Unplayable, fitted_title, open};
use netsplit_sim::locals::Act;
use netsplit_sim::{Control, Intervention, Link, Moment, MsgName, NodeId, Planned, Span, Time};
use std::collections::BTreeMap;

/// All happens within this time, because the explored processes saw a clock that stands still.
const SOON: Span = Span::millis(20);
/// So many seeds are tried for one whose random choices come out as they did.
const SEEDS: u64 = 2_000;

/// The scenario in which these events happen, if the ordinary engine comes to the same violation: `base` as it was explored,
/// `first` the messages that the nodes sent when they started, and what clients asked.
///
/// # Errors
/// The scenario cannot be played.
pub fn scenario(
    steps: &mut Steps,
    first: &[u32],
    way: &[Event],
    invariant: &'static str,
    base: &Scenario,
    asks: &[Planned<Tree>],
) -> Result<Option<Scenario>, Unplayable> {
    let pace = Span(SOON.0 / (way.len() as u64 + 1)).min(Span::millis(1));
    let mut names = Names::default();
    names.send(steps, first);
    let mut timeline = vec![Planned { when: Moment::default(), what: Intervention::Control(Control::ByHand(true)) }];
    let mut now = Time::ZERO;
    for event in way {
        now += pace;
        let deeds = deeds(event, &mut names, asks);
        timeline.extend(deeds.into_iter().map(|what| Planned { when: Moment { at: now, after: 0 }, what }));
        names.send(steps, &event.sent);
    }
    let scenario = Scenario {
        // The nodes start before the switch, and their first messages must not be lost.
        link: Link { fifo: base.link.fifo, ..Link::default() },
        special: Vec::new(),
        disk: Span::ZERO,
        until: now + pace,
        timeline,
        workload: Vec::new(),
        expect: vec![Expectation::Violated(invariant.to_owned())],
        name: String::new(),
        prose: Prose { title: fitted_title(format!("{invariant} is violated")), watch: String::new() },
        prose_zh: Some(Prose { title: fitted_title(format!("{invariant} 被破坏")), watch: String::new() }),
        ..base.clone()
    };
    let tossed = way.iter().any(|event| !event.choices.is_empty());
    for seed in std::iter::once(base.seed).chain(0..if tossed { SEEDS } else { 0 }) {
        let scenario = Scenario { seed, ..scenario.clone() };
        let mut session = open(scenario.clone())?;
        session.advance(scenario.until, u32::MAX);
        if session.violations().iter().any(|violation| violation.invariant == invariant) {
            return Ok(Some(scenario));
        }
    }
    Ok(None)
}

/// What the ordinary engine calls the messages that are on their way.
#[derive(Default)]
struct Names {
    sent: BTreeMap<(NodeId, NodeId), u32>,
    waiting: BTreeMap<u32, Vec<MsgName>>,
}

impl Names {
    /// Messages are sent, in this order.
    fn send(&mut self, steps: &mut Steps, letters: &[u32]) {
        for letter in letters {
            let (from, to) = steps.ends(*letter);
            let count = self.sent.entry((from, to)).or_insert(0);
            self.waiting.entry(*letter).or_default().push(MsgName { from, to, nth: *count, copy: 0 });
            *count += 1;
        }
    }
}

/// What somebody has to do so that an event comes.
fn deeds(event: &Event, names: &mut Names, asks: &[Planned<Tree>]) -> Vec<Intervention<Tree>> {
    let at = event.at;
    match event.act {
        Act::Deliver(letter) => {
            let waiting = names.waiting.entry(letter).or_default();
            let Some(name) = waiting.pop() else { return Vec::new() };
            if !event.again {
                return vec![Intervention::Deliver(name)];
            }
            // The copy stays on its way.
            waiting.push(name.duplicated());
            vec![Intervention::Duplicate(name), Intervention::Deliver(name)]
        }
        Act::Fire(_) => vec![Intervention::Fire(at.into(), event.timer.map(str::to_owned))],
        Act::Ask { request, .. } => asks.get(request as usize).map(|asked| asked.what.clone()).into_iter().collect(),
        Act::Restart => vec![Intervention::crash(at.into()), Intervention::Restart(at.into())],
        // Nothing is cut, so this changes nothing.
        Act::Stutter => vec![Intervention::Heal],
        Act::Boot => Vec::new(),
    }
}
