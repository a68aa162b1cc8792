//! Describes events, messages and times in the user's language.

use super::run::CurrentRun;
use crate::locale::{Language, Localise, word};
use netsplit_analysis::picture;
use netsplit_analysis::picture::diagram::is_client;
use netsplit_analysis::why::{deciding_conditions, fault_in_words, moments_of_event};
use netsplit_analysis::{missed_message_in_words, narrate, variant_name};
use netsplit_draw::spacetime::Topic;
use netsplit_exchange::replay::TICK;
use netsplit_parts::later;
use netsplit_program::WAKE_TIMER;
use netsplit_protocols::about::{REFUSALS, UNSUPPORTED};
use netsplit_protocols::told_line;
use netsplit_protocols::{Line, label};
use netsplit_run::{Scenario, Session, form};
use netsplit_sim::trace::{EventRow, What};
use netsplit_sim::{Bilingual, EventId, InterventionKind, Manner, MsgName, NodeId, Span, Time};
use netsplit_teaching::lesson::Direction;
use netsplit_text::told;

/// While the run plays, the weightiest event of this many wall milliseconds is told: faster, and nobody could read it.
const TOLD_FOR: u64 = 1600;
/// The narration ranks interventions above almost all other events. Client requests are routine and rank lower.
const FAULT_WEIGHT: u8 = 9;
const REQUEST_WEIGHT: u8 = 5;
/// The weight of heartbeats and periodic updates.
const ROUTINE_WEIGHT: u8 = 1;
/// Further back than this nobody looks for something to tell.
const FAR: u32 = 4000;

/// The line of narration: the heaviest of what happened lately, or of what has just happened if the run stands still.
/// It follows the cursor as the picture does, whatever is selected. A headline passes over routine events.
pub(crate) fn narration(run: &CurrentRun, is_headline: bool, language: Language) -> Option<String> {
    let shown = run.cursor().latest()?;
    let trace = run.session().trace();
    // Whoever steps through a picture that hides nothing is told each event, however little happens in it.
    let is_stepping = !run.moving() && trace.event(shown)?.at == run.cursor().time;
    if !is_headline && is_stepping && *run.direction() == Direction::default() {
        return Some(tell(run, shown, language).map_or_else(|| event(run, shown, language), |(_, said)| said));
    }
    let now = trace.event(shown)?.at.max(run.cursor().time);
    let pace = run.pace().unwrap_or(Span::secs(1));
    let since = now.0.saturating_sub(pace.scale(TOLD_FOR, 1000).0);
    let routine = (is_headline && run.capabilities().has_full_state).then_some(ROUTINE_WEIGHT);
    // Only the winner is put into words, because that takes a replay.
    let mut best: Option<(u8, EventId)> = None;
    for (id, row) in trace.events_in(shown.0.saturating_sub(FAR)..shown.0 + 1).rev() {
        if best.is_some() && (row.at.0 < since || !run.moving()) {
            break;
        }
        let to_beat = best.map(|(most, _)| most).or(routine);
        if let Some(weight) = weight(run, id, row).filter(|weight| Some(*weight) > to_beat) {
            // What came before an outdated sentence has led up to it, and is outdated too.
            if row.somewhere().is_some_and(|node| run.direction().shows_node(node) && run.has_changed_role(node, id)) {
                break;
            }
            if can_be_told(run, id, row) {
                best = Some((weight, id));
            }
        }
    }
    let said = match best {
        Some((_, id)) => tell(run, id, language),
        None => tell(run, shown, language).filter(|(weight, _)| Some(*weight) > routine),
    };
    let said = said.map(|(_, said)| said);
    // People's own code has no sentences, so its events are all that can be told.
    let has_sentences = run.about().lines.iter().any(|line| !line.say.en.is_empty());
    Some(said.unwrap_or_else(|| match has_sentences {
        true if is_headline => String::new(),
        true => title(run.session().scenario(), language).to_owned(),
        false => event(run, shown, language),
    }))
}

fn weight(run: &CurrentRun, id: EventId, row: &EventRow) -> Option<u8> {
    if !run.capabilities().has_full_state {
        return Some(0);
    }
    if let What::Fault(index) = row.what {
        return fault_weight(run, index);
    }
    spoken(run, id).map(|line| line.weight)
}

/// Whether the picture shows an event, and there is a sentence for it.
fn can_be_told(run: &CurrentRun, id: EventId, row: &EventRow) -> bool {
    let has_sentence =
        run.session().said(id).is_some() || matches!(row.what, What::Fault(_)) || spoken(run, id).is_some();
    has_sentence && row.somewhere().is_none_or(|node| run.direction().shows_node(node))
}

/// An event as its heaviest line tells it, with the line's weight.
fn tell(run: &CurrentRun, id: EventId, language: Language) -> Option<(u8, String)> {
    let row = run.session().trace().event(id)?;
    if row.somewhere().is_some_and(|node| !run.direction().shows_node(node)) {
        return None;
    }
    if run.session().said(id).is_some() {
        return Some((0, event(run, id, language)));
    }
    if let What::Fault(index) = row.what {
        let weight = fault_weight(run, index)?;
        // In a diagram of clocks or snapshots, a request only stands for what the node does.
        let is_action = weight == REQUEST_WEIGHT && Topic::of(run.session()).is_some();
        let done = if is_action { in_words(run, id, language) } else { None };
        let said = done.or_else(|| request(run, id, language)).unwrap_or_else(|| event(run, id, language));
        if weight == REQUEST_WEIGHT && is_queued(run, row) {
            return Some((weight, language.pick(told!("Queued: {said}", "排队中：{said}"))));
        }
        return Some((weight, said));
    }
    Some((spoken(run, id).map_or(0, |line| line.weight), in_words(run, id, language)?))
}

/// Whether the picture still shows an earlier request at the node that was asked in this event.
fn is_queued(run: &CurrentRun, asked: &EventRow) -> bool {
    let shown = picture::requests(run.session());
    shown.iter().any(|it| it.node == asked.node && it.invoked < asked.at && it.answer.is_none())
}

/// Of the lines that ran in an event and have something to say, the heaviest.
fn spoken(run: &CurrentRun, id: EventId) -> Option<&'static Line> {
    run.about().lines.get(usize::from(told_line(run.about(), run.session().trace(), id)?))
}

/// The rule that an event is told by: the heaviest that has something to say, or else the heaviest that ran.
pub(crate) fn rule(run: &CurrentRun, id: EventId) -> Option<&'static Line> {
    let lines = || run.session().trace().lines_of(id).filter_map(|line| run.about().lines.get(usize::from(line)));
    spoken(run, id).or_else(|| lines().max_by_key(|line| line.weight))
}

/// For each node that has acted, the event with the weightiest rule. The node of the latest event comes first.
pub(crate) fn weightiest_events(run: &CurrentRun) -> Vec<(NodeId, EventId)> {
    let weight = |event: EventId| rule(run, event).map(|line| line.weight);
    let mut chosen: Vec<(NodeId, EventId)> = Vec::new();
    for event in run.explained_events() {
        let Some(node) = run.node_of(event).filter(|node| run.direction().shows_node(*node)) else { continue };
        match chosen.iter_mut().find(|(other, _)| *other == node) {
            Some((_, later)) if weight(event) > weight(*later) => *later = event,
            Some(_) => {}
            None => chosen.push((node, event)),
        }
    }
    chosen
}

/// An event in a sentence.
pub(crate) fn sentence(run: &CurrentRun, id: EventId, language: Language) -> String {
    let told = match run.session().trace().event(id).map(|row| row.what) {
        Some(What::Fault(_)) => request(run, id, language),
        _ => in_words(run, id, language),
    };
    told.unwrap_or_else(|| event(run, id, language))
}

fn in_words(run: &CurrentRun, id: EventId, language: Language) -> Option<String> {
    narrate(run.session(), id, span).map(|told| language.pick(told.sentence()))
}

/// What a node did in an event, and why. Neither text ends with a full stop.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Reason {
    /// `n3 refuses its vote to n2`.
    pub action: String,
    /// `Its log ends in term 3, and n2's in term 2`.
    pub cause: Option<String>,
    /// The rule or the script's line that decided, by its position in `About::lines`.
    pub line: Option<u16>,
}

/// Only the run of a script has any, and the code that finds them comes with the part of scripts.
fn conditions_of_script(session: &dyn Session, id: EventId) -> Option<(Bilingual, Option<u16>)> {
    later!(netsplit_script, |session: &dyn Session, id: EventId| -> Option<(Bilingual, Option<u16>)> {
        deciding_conditions(session, id)
    })?
}

/// The reason of a recorded event. It takes a replay, so keep the result, and ask for events in order.
pub(crate) fn reason(run: &CurrentRun, id: EventId, language: Language) -> Option<Reason> {
    let session = run.session();
    session.trace().event(id)?;
    let said = |text: &Bilingual| language.pick(run.direction().renamed(text, session));
    let (mut action, mut cause, mut line) = match narrate(session, id, span) {
        Some(told) => (said(&told.action), told.cause, told.line),
        None => (request(run, id, language).unwrap_or_else(|| event(run, id, language)), refusal(run, id), None),
    };
    if cause.is_none()
        && let Some((conditions, deciding)) = conditions_of_script(session, id)
    {
        (cause, line) = (Some(conditions), deciding.or(line));
    }
    // The author's words say more than the code, which is one click away.
    match moments_of_event(session, id) {
        Some(Ok(done)) => (action, cause) = (said(&done), None),
        Some(Err(warning)) => cause = Some(warning),
        None => {}
    }
    Some(Reason {
        action: action.trim_end_matches(['.', '。']).to_owned(),
        cause: cause.map(|cause| capitalised(said(&cause), session.names())),
        line: line.or_else(|| session.trace().lines_of(id).rfind(|ran| usize::from(*ran) < run.about().lines.len())),
    })
}

/// That a node has refused a request at once, in the answer's words.
fn refusal(run: &CurrentRun, id: EventId) -> Option<Bilingual> {
    let is_request = matches!(run.session().trace().event(id)?.what, What::Fault(_));
    let history = if is_request { run.session().history() } else { Vec::new() };
    let (answered, _, answer) = history.into_iter().rfind(|op| op.invoked.0 == id)?.answer?;
    let name = variant_name(&answer);
    let is_refusal = answered == id && (REFUSALS.contains(&name) || name == UNSUPPORTED);
    let answer = brief(&answer);
    is_refusal.then(|| told!("it refuses, and answers “{answer}”", "它拒绝了，响应是“{answer}”"))
}

/// A clause as a sentence. The name of a node keeps its spelling.
pub(crate) fn capitalised(mut clause: String, names: &[String]) -> String {
    let first = clause.split([' ', '\'']).next().unwrap_or_default();
    let is_word = first.chars().all(|letter| letter.is_ascii_lowercase()) && names.iter().all(|name| name != first);
    if is_word && let Some(letter) = clause.get_mut(..1) {
        letter.make_ascii_uppercase();
    }
    clause
}

fn fault_weight(run: &CurrentRun, index: u32) -> Option<u8> {
    let fault = run.session().trace().faults().get(index as usize)?;
    Some(if fault.kind == InterventionKind::Invoke { REQUEST_WEIGHT } else { FAULT_WEIGHT })
}

/// What a client asks for in an event, if it is one of those.
fn request(run: &CurrentRun, id: EventId, language: Language) -> Option<String> {
    let history = run.session().history();
    let op = history.iter().rev().find(|op| op.invoked.0 == id)?;
    let (name, fields) = op.op.as_object()?.iter().next()?;
    let field = |name: &str| fields.get(name).map(form::short);
    if let (Some(key), true) = (field("key"), is_client(run.session(), op.node)) {
        let node = run.name(op.node);
        match name.as_str() {
            "put" => return Some(language.pick(word::writes(node, key, field("value").unwrap_or_default()))),
            "get" => return Some(language.pick(word::reads(node, key))),
            "delete" => return Some(language.pick(word::deletes(node, key))),
            _ => {}
        }
    }
    let (node, request) = (run.name(op.node), form::asked(run.about(), &op.op));
    // In a program's test, requests begin at its clients.
    let begins_here = run.capabilities().is_maelstrom_test;
    Some(language.pick(if begins_here { word::asks(node, request) } else { word::asked(node, request) }))
}

/// A value in a few words, with the names of its fields: `put key x, value 1`.
pub(crate) fn brief(value: &serde_json::Value) -> String {
    use serde_json::Value;
    match value {
        Value::String(text) => text.clone(),
        Value::Object(fields) => {
            let parts = fields.iter().map(|(name, value)| format!("{name} {}", brief(value)));
            parts.collect::<Vec<_>>().join(", ")
        }
        Value::Array(items) => format!("[{}]", items.iter().map(brief).collect::<Vec<_>>().join(", ")),
        Value::Null => "–".to_owned(),
        other => other.to_string(),
    }
}

/// An event in a few words, whatever it is.
pub(crate) fn event(run: &CurrentRun, id: EventId, language: Language) -> String {
    let Some(row) = run.session().trace().event(id) else { return String::new() };
    if let (Some(said), Some(node)) = (run.session().said(id), row.somewhere()) {
        return format!("{}: {said}", run.name(node));
    }
    let node = row.somewhere().map_or("", |node| run.name(node));
    match row.what {
        What::Boot => language.pick(word::event_boot(node)),
        What::Durable => language.pick(word::event_durable(node)),
        What::Timer(WAKE_TIMER) if run.capabilities().is_maelstrom_test => {
            let timer = run.code_of(id).map(|code| code.timer.clone()).unwrap_or_default().localise();
            language.pick(told!([timer], "{node}: {timer} expires", "{node}：{timer}到期"))
        }
        What::Timer(timer) => language.pick(word::event_timer(node, language.of(label(timer)))),
        What::Deliver(msg) => match run.session().trace().message(msg) {
            Some(msg) => language.pick(word::event_deliver(node, msg.tag.name, run.name(msg.name.from))),
            None => String::new(),
        },
        What::Fault(index) => match run.session().trace().faults().get(index as usize) {
            Some(done) => {
                // A find keeps its moves when its script is fixed, and the fixed one may send other messages.
                let session = run.session();
                let text = missed_message_in_words(session, done).unwrap_or_else(|| fault_in_words(session, done));
                language.pick(run.direction().renamed(&text, session))
            }
            None => String::new(),
        },
    }
}

/// The name of a timer that is armed at the cursor. Of a program's timers, that is the one that is due next.
pub(crate) fn armed_timer(run: &CurrentRun, node: NodeId, name: &'static str, language: Language) -> String {
    if name != WAKE_TIMER || !run.capabilities().is_maelstrom_test {
        return language.of(label(name)).to_owned();
    }
    let events = run.cursor().events;
    let recent = run.session().trace().events_in(events.saturating_sub(FAR)..events).rev();
    let latest =
        recent.filter(|(_, row)| row.node == node).find(|(_, row)| !matches!(row.what, What::Fault(_) | What::Durable));
    let timer = latest.and_then(|(id, _)| run.code_of(id)).map(|code| code.next_timer.clone());
    language.pick(timer.unwrap_or_default().localise())
}

/// How a node lies, if it does.
pub(crate) fn liar(manner: Manner, language: Language) -> Option<&'static str> {
    let word = match manner {
        Manner::Honest => return None,
        Manner::Silent => word::IS_SILENT,
        Manner::Equivocating => word::IS_EQUIVOCATING,
        Manner::Replaying => word::IS_REPLAYING,
        Manner::Corrupting => word::IS_CORRUPTING,
        Manner::Deceiving => word::IS_DECEIVING,
    };
    Some(language.of(word))
}

/// A message's name for people: `RequestVote n1 → n3`.
pub(crate) fn message(run: &CurrentRun, name: MsgName) -> String {
    let id = run.message(name);
    let kind = id.and_then(|id| run.session().trace().message(id)).map_or("", |row| row.tag.name);
    let copy = if name.copy > 0 { format!(" ({})", name.copy + 1) } else { String::new() };
    format!("{kind} {} → {}{copy}", run.name(name.from), run.name(name.to))
}

/// A span with its unit set off: `212.4 ms`.
pub(crate) fn span(span: Span) -> String {
    let text = rounded(span).to_string();
    let unit = text.find(char::is_alphabetic).unwrap_or(text.len());
    format!("{} {}", &text[..unit], &text[unit..])
}

/// A moment of the run: in a log, which knows no times, how many steps of Lamport's there were.
pub(crate) fn when(run: &CurrentRun, time: Time) -> String {
    if run.capabilities().has_physical_time { moment(time) } else { format!("L {}", time.0 / TICK.0) }
}

/// A time of the run; from a second on with milliseconds, so that one can be read against the next.
pub(crate) fn moment(time: Time) -> String {
    if time.0 < 1_000_000_000 {
        return span(Span(time.0));
    }
    let millis = time.0 / 1_000_000;
    format!("{}.{:03} s", millis / 1000, millis % 1000)
}

/// To a tenth of its unit: more digits than that nobody compares by eye.
fn rounded(span: Span) -> Span {
    let step = match span.0 {
        0..1_000 => 1,
        1_000..1_000_000 => 100,
        1_000_000..10_000_000 => 10_000,
        10_000_000..100_000_000 => 100_000,
        100_000_000..1_000_000_000 => 1_000_000,
        _ => 1_000_000,
    };
    Span(span.0 / step * step)
}

/// A scenario's title in a language.
pub(crate) fn title(scenario: &Scenario, language: Language) -> &str {
    let prose = match (&scenario.prose_zh, language) {
        (Some(zh), Language::Zh) => zh,
        _ => &scenario.prose,
    };
    [&prose.title, &scenario.name].into_iter().find(|title| !title.is_empty()).unwrap_or(&scenario.protocol)
}

/// What to watch for in a scenario, in a language.
pub(crate) fn watch(scenario: &Scenario, language: Language) -> &str {
    match (&scenario.prose_zh, language) {
        (Some(zh), Language::Zh) => &zh.watch,
        _ => &scenario.prose.watch,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cause_begins_with_a_capital_unless_it_begins_with_a_name_or_code() {
        let sentence = |clause: &str| capitalised(clause.to_owned(), &["alice".to_owned()]);
        assert_eq!(sentence("its log is empty"), "Its log is empty");
        for kept in ["alice's log is empty", "n2 is not the leader", "`x > 1` is true", "它的日志是空的", ""] {
            assert_eq!(sentence(kept), kept);
        }
    }
}
