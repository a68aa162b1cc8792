//! The story as `netsplit why --json` prints it. docs/why.md describes the fields.

use netsplit_analysis::why::{Arrow, Change, Conflict, OriginalRun, Story, StoryStep, ToldRun, recorded_fault};
use netsplit_run::Session;
use netsplit_sim::{Bilingual, NodeId};
use serde_json::{Map, Value, json};
use std::collections::BTreeSet;

pub fn story(session: &dyn Session, story: &Story, told: Option<&ToldRun>) -> Value {
    let mut all = json!({
        "check": story.name,
        "settings": sentence(&story.settings),
        "contradiction": story.contradiction.en,
        "conflicts": Value::from_iter(story.conflicts.iter().map(|it| conflict(session, it))),
        "bug": story.bug,
        "cause": sentence(&story.cause),
        "steps": Value::from_iter(story.steps.iter().map(|it| step(session, it))),
        "messages": Value::from_iter(story.arrows.iter().map(|it| message(session, it))),
        "decisive": sentence(&story.origin),
        "trigger": sentence(&story.trigger),
        "link": story.neighbour.as_ref().map(|neighbour| &neighbour.link),
    });
    if let Some(told) = told {
        all["headline"] = json!(told.headline.en);
        all["stall"] = json!(told.is_stall);
        all["caused_by_change"] = json!(told.original.as_ref().is_some_and(OriginalRun::blames_change));
        all["original"] = json!(told.original.as_ref().map(|original| match original {
            OriginalRun::Holds => "holds",
            OriginalRun::Fails(_) => "fails",
            OriginalRun::LeavesProgressOpen | OriginalRun::Unknown(_) => "unknown",
        }));
        all["notes"] = notes(session, told);
    }
    all
}

fn notes(session: &dyn Session, told: &ToldRun) -> Value {
    let mut all = Vec::new();
    for (index, note) in told.notes.iter().enumerate() {
        all.push(json!({
            "event": note.event,
            "text": note.text.en,
            "zh": note.text.zh,
            "caption": note.caption.en,
            "look": Vec::from_iter(note.look.iter().map(|node| name(session, Some(*node)))),
            "wrong": Vec::from_iter(note.wrong.iter().map(|(node, _)| name(session, Some(*node)))),
            "decisive": told.marked.contains(&index),
        }));
    }
    all.into()
}

fn sentence(text: &Bilingual) -> Option<&str> {
    filled(&text.en)
}

fn filled(text: &str) -> Option<&str> {
    (!text.is_empty()).then_some(text)
}

fn name(session: &dyn Session, node: Option<NodeId>) -> Option<&String> {
    session.names().get(node?.index())
}

fn conflict(session: &dyn Session, Conflict { node, variable, request, value, step }: &Conflict) -> Value {
    json!({
        "node": name(session, *node),
        "variable": filled(variable),
        "request": filled(request),
        "value": filled(value),
        "step": step,
    })
}

fn step(session: &dyn Session, step: &StoryStep) -> Value {
    let mut faults = Vec::new();
    for event in BTreeSet::from_iter(step.faults.iter().copied()) {
        let simulated = session.trace().faults().iter().find(|fault| fault.event == event).map(|fault| fault.name());
        let recorded = recorded_fault(session, event).map(|kind| kind.name());
        faults.push(json!({ "event": event, "kind": simulated.or(recorded) }));
    }
    json!({
        "number": step.number,
        "event": step.event,
        "at": step.at.0,
        "node": name(session, step.node),
        "text": step.text().en,
        "reads": Map::from_iter(step.reads.clone()),
        "changes": Value::from_iter(step.changes.iter().map(change)),
        "faults": faults,
        "handler": sentence(&step.handler),
        "line": step.line.as_ref().map(|(number, text)| json!({ "number": number, "text": text })),
        "folded": step.is_folded,
        "conflict": step.is_conflict,
        "decisive": step.is_decisive,
        "trigger": step.is_trigger,
    })
}

fn change(change: &Change) -> Value {
    let [old, new] = if change.is_items { ["lost", "gained"] } else { ["old", "new"] };
    json!({ "variable": change.place(), old: change.old, new: change.new })
}

fn message(session: &dyn Session, arrow: &Arrow) -> Value {
    json!({
        "from": name(session, Some(arrow.from)),
        "to": name(session, Some(arrow.to)),
        "type": arrow.kind,
        "fields": arrow.fields,
        "sent": arrow.sent.map(|index| index + 1),
        "received": arrow.received.map(|index| index + 1),
        "lost": arrow.is_lost,
    })
}
