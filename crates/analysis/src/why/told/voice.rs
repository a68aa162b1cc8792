//! Whose words tell a run: the author's moments, a protocol's sentences, or nobody's.

use crate::why::record::Record;
use netsplit_protocols::script::systems;
use netsplit_protocols::{About, Line};
use netsplit_run::{Capabilities, Recorded, Scenario, Session, catalogue, script};
use netsplit_script::Moment;
use netsplit_script::script::{moments, running_design};
use netsplit_sim::{Bilingual, EventId, told};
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
    recording.watch(events, &mut |event, world| {
        // An endless loop would use up its steps at every event.
        if warning.is_some() {
            return;
        }
        match moments(recording, world) {
            Ok(now) => {
                if let Some(before) = &before {
                    all.extend(news(before, &now).into_iter().map(|moment| (event, moment)));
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

/// The moments that have ended, in their words for that, and then those that have begun.
fn news(before: &[Moment], now: &[Moment]) -> Vec<Moment> {
    let is_same = |one: &Moment, it: &Moment| (one.node, &one.text, &one.detail) == (it.node, &it.text, &it.detail);
    let is_in = |all: &[Moment], it: &Moment| all.iter().any(|other| is_same(other, it));
    let mut all = Vec::new();
    for moment in before.iter().filter(|it| !is_in(now, it)) {
        if let Some(text) = moment.ended.clone() {
            let mut ended = moment.clone();
            (ended.text, ended.detail, ended.is_major) = (text, Bilingual::default(), false);
            all.push(ended);
        }
    }
    all.extend(now.iter().filter(|it| !is_in(before, it)).cloned());
    all
}

/// The weightiest sentence that a protocol has for the lines of an event. A changed script finds its lines by their texts.
pub(super) fn sentence(
    about: &About,
    session: &dyn Session,
    record: &Record,
    event: EventId,
) -> Option<(Bilingual, u8)> {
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
    let line = best?;
    if script::design(session.scenario()).is_none() {
        // Only a replay can fill in the gaps of a protocol in Rust.
        return Some((crate::narration::narrate(session, event, |span| span.to_string())?.action, line.weight));
    }
    let node = record.name(record[event].node?);
    let from = record.received(event).map_or("", |message| record.name(message.from));
    let filled = |text: &str| text.replace("{node}", node).replace("{from}", from);
    Some((Bilingual { en: filled(line.say.en), zh: filled(line.say.zh) }, line.weight))
}
