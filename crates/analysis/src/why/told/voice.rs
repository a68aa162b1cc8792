//! Whose words tell a run: the author's moments, a protocol's sentences, or nobody's.

use crate::why::record::Record;
use netsplit_protocols::script::systems;
use netsplit_protocols::{About, Line, Words, words};
use netsplit_run::{Capabilities, Recorded, Scenario, Session, catalogue};
use netsplit_script::Moment;
use netsplit_script::script::{moments, running_design};
use netsplit_sim::{Bilingual, EventId, NodeId, Span, told};
use std::ops::Range;

/// Moments are looked for in so many events before the failure.
const LAST_EVENTS: u32 = 3_000;

pub(super) enum Voice {
    /// What begins to hold after each event, and what ends. In the order of the run.
    Moments(Vec<(EventId, Moment)>),
    /// The protocol that has a sentence for its rules. The run's script may be a changed one of that protocol's.
    Sentences(&'static About),
    Changes,
}

impl Voice {
    pub fn of(session: &dyn Session, original: Option<&Scenario>, end: EventId) -> Voice {
        if !matches!(session.recorded(), Recorded::Run(_)) {
            return Voice::Changes;
        }
        // Moments with a mistake would leave gaps, so the run is then told as if it had none.
        if let Some(Ok(all)) = marked(session, told_events(end)) {
            return Voice::Moments(all);
        }
        let can = Capabilities::of(session.scenario());
        if !can.can_edit_source && !can.is_maelstrom_test {
            return Voice::Sentences(session.about());
        }
        let unchanged = original.unwrap_or(session.scenario());
        let is_its = |name: &str, text| unchanged.protocol == name || unchanged.script() == Some(text);
        let system = systems::SYSTEMS.iter().find(|system| is_its(system.name, system.script));
        system.and_then(|it| catalogue::about(it.name)).map_or(Voice::Changes, Voice::Sentences)
    }
}

fn told_events(end: EventId) -> Range<u32> {
    end.0.saturating_sub(LAST_EVENTS)..end.0 + 1
}

/// A warning with the first mistake that a script's `moments` block makes in the events that a story up to `end` would tell.
pub fn mistake_in_moments(session: &dyn Session, end: EventId) -> Option<Bilingual> {
    marked(session, told_events(end))?.err()
}

/// What begins to hold and what ends in these events, but for the first, or else the block's first mistake. Nothing if the run's
/// script marks no moments.
fn marked(session: &dyn Session, events: Range<u32>) -> Option<Result<Vec<(EventId, Moment)>, Bilingual>> {
    let Recorded::Run(recording) = session.recorded() else { return None };
    if !running_design(recording)?.has_moments() {
        return None;
    }
    let mut all = Vec::new();
    let mut before: Option<Vec<Moment>> = None;
    let mut warning = None;
    let crashes = Vec::from_iter(session.trace().faults().iter().filter(|it| it.kind.is_crash()).map(|it| it.event));
    recording.watch(events, &mut |event, world| {
        // An endless loop would use up its steps at every event.
        if warning.is_some() {
            return;
        }
        match moments(recording, world) {
            Ok(now) => {
                if let Some(before) = &before {
                    all.extend(ended(before, &now).into_iter().map(|moment| (event, moment)));
                    // A node does nothing by crashing, though the loss of its memory may make a state look new.
                    if !crashes.contains(&event) {
                        all.extend(now.iter().filter(|it| it.begins_after(before)).map(|it| (event, it.clone())));
                    }
                }
                before = Some(now);
            }
            // While the nodes start, a block that is right for the whole cluster can miss some of them.
            Err(_) if event.index() + 1 < session.names().len() => before = Some(before.take().unwrap_or_default()),
            Err(mistake) => {
                warning = Some(told!(
                    [mistake],
                    "`moments` has a mistake at {event}, so it is not used. {mistake}",
                    "`moments` 在 {event} 出错，因此未被使用。{mistake}"
                ));
            }
        }
    });
    Some(warning.map_or(Ok(all), Err))
}

/// What a node does in an event, in the words of its script's moments: `n1 loses A, stores B`. Nothing if none begins or ends,
/// and a warning if the block makes a mistake.
pub fn moments_of_event(session: &dyn Session, event: EventId) -> Option<Result<Bilingual, Bilingual>> {
    let node = session.trace().event(event)?.somewhere()?;
    let all = match marked(session, event.0.saturating_sub(1)..event.0 + 1)? {
        Ok(all) => all,
        Err(warning) => return Some(Err(warning)),
    };
    let texts = all.into_iter().filter(|(_, moment)| moment.node == node).map(|(_, moment)| moment.text);
    let done = texts.reduce(|all, next| told!([all, next], "{all}, {next}", "{all}，{next}"))?;
    let name = &session.names()[node.index()];
    Some(Ok(told!([done], "{name} {done}", "{name} {done}")))
}

/// The moments that have ended, in their words for that.
fn ended(before: &[Moment], now: &[Moment]) -> Vec<Moment> {
    let mut all = Vec::new();
    for moment in before.iter().filter(|it| !now.iter().any(|other| other.says_the_same(it))) {
        if let Some(text) = moment.ended.clone() {
            let (node, detail) = (moment.node, Bilingual::default());
            all.push(Moment { node, text, detail, is_major: false, ended: None, messages: Vec::new() });
        }
    }
    all
}

/// The sentence that a protocol has for a line, and the values of its placeholders.
#[derive(Clone, PartialEq)]
pub(super) struct Rule {
    template: Words,
    pub weight: u8,
    /// Each is there only if the words need it.
    node: Option<NodeId>,
    pub from: Option<NodeId>,
    figure: Option<u64>,
    waited: Option<Span>,
}

impl Rule {
    /// The weightiest one among the lines of an event. A changed script finds its lines by their texts.
    pub fn of(about: &About, session: &dyn Session, record: &Record, event: EventId) -> Option<Rule> {
        let mut best: Option<&Line> = None;
        for number in session.trace().lines_of(event).map(usize::from) {
            let own = session.about().lines.get(number)?;
            let is_alike = |it: &&Line| it.text.en == own.text.en && it.block.en == own.block.en;
            if let Some(line) = about.lines.iter().find(is_alike)
                && !line.say.en.is_empty()
                && best.is_none_or(|best| line.weight >= best.weight)
            {
                best = Some(line);
            }
        }
        let Line { say, weight, .. } = *best?;
        let template = words(say.en, say.chinese());
        let mut rule = Rule { template, weight, node: None, from: None, figure: None, waited: None };
        match (without_subject(template.en), without_subject(template.zh)) {
            (Some(en), Some(zh)) => rule.template = words(en, zh),
            _ => rule.node = Some(record[event].node?),
        }
        if say.en.contains("{from}") {
            rule.from = Some(record.received(event)?.from);
        }
        if say.en.contains("{waited}") {
            rule.waited = Some(record[event].at.since(record[record[event].cause?].at));
        }
        if say.en.contains("{figure}") {
            let Recorded::Run(recording) = session.recorded() else { return None };
            rule.figure = Some(recording.said(event, true).figure?);
        }
        Some(rule)
    }

    /// Whether its words follow the name of its node.
    pub fn is_predicate(&self) -> bool {
        self.node.is_none()
    }

    pub fn text(&self, record: &Record) -> Bilingual {
        let values = [
            ("{node}", self.node.map(|node| record.name(node).to_owned())),
            ("{from}", self.from.map(|node| record.name(node).to_owned())),
            ("{figure}", self.figure.map(|figure| figure.to_string())),
            ("{waited}", self.waited.map(|span| span.to_string())),
        ];
        let filled = |template: &str| {
            let mut text = template.trim_end_matches(['.', '。']).to_owned();
            for (placeholder, value) in &values {
                if let Some(value) = value {
                    text = text.replace(placeholder, value);
                }
            }
            text
        };
        Bilingual { en: filled(self.template.en), zh: filled(self.template.zh) }
    }
}

/// The rest of a template whose subject is the placeholder of its node, if that stands nowhere else.
fn without_subject(template: &'static str) -> Option<&'static str> {
    template.strip_prefix("{node} ").filter(|rest| !rest.contains("{node}"))
}
