//! `netsplit find`: lists the moments of a run at which a condition matches.

use crate::args::FindArgs;
use crate::play::to_the_end;
use crate::{CommandError, ExitStatus, input, remark};
use netsplit_analysis::find::{Lexicon, Match, Pattern, Query, matches, pattern};
use netsplit_analysis::transcript::Transcript;
use netsplit_run::Session;
use netsplit_sim::{EventId, MsgId};
use netsplit_text::words::Misspelt;
use serde_json::json;
use std::io::Write;

/// Plays a run to its end and tells where a condition or a pattern is found.
pub fn find(how: &FindArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let mut input = input::read_until(&how.run, how.until)?;
    input.reseed(how.seed);
    input.add_bugs(&how.bug);
    let mut session = input.start()?;
    to_the_end(&mut *session, how.until.unwrap_or_else(|| input.end()));
    let found = match (how.condition.as_deref(), how.pattern) {
        (_, Some(pattern)) => patterns(how, pattern, &*session, out)?,
        (Some(condition), None) => conditions(condition, how.json, &mut *session, out)?,
        (None, None) => 0,
    };
    Ok(if found > 0 { ExitStatus::Well } else { ExitStatus::Violated })
}

/// Tells every event that a condition matches, and how many there are.
fn conditions(text: &str, json: bool, session: &mut dyn Session, out: &mut impl Write) -> Result<usize, CommandError> {
    let names = Lexicon::of(session).names(session);
    let query = Query::read(text, &names)
        .map_err(|mistake| CommandError::Condition { mistake: mistake.into(), text: text.to_owned() })?;
    let transcript = Transcript::of(session);
    let found = matches(&query, session);
    for event in &found {
        session.seek(event.0 + 1);
        let told = transcript.tell(session, *event, None);
        if json {
            writeln!(out, "{}", json!(told))?;
        } else {
            writeln!(out, "{}", told.text())?;
        }
    }
    Ok(found.len())
}

/// Tells every place where a pattern is found, and how many there are.
fn patterns(
    how: &FindArgs,
    wanted: Pattern,
    session: &dyn Session,
    out: &mut impl Write,
) -> Result<usize, CommandError> {
    if let Some(kind) = &how.kind {
        let names = Lexicon::of(session).names(session);
        let known: Vec<&str> = names.messages.iter().map(String::as_str).collect();
        if !known.contains(&kind.as_str()) {
            remark(&format!("warning: there is no message {}", Misspelt::new(kind, &known)));
        }
    }
    let wanted = how.least.map_or(wanted, |least| wanted.sized(least));
    let found = pattern::find(session.trace(), wanted, how.kind.as_deref());
    for Match { events, messages } in &found {
        let told: Vec<String> = messages.iter().filter_map(|id| message(session, *id)).collect();
        if how.json {
            let events: Vec<u32> = events.iter().map(|event| event.0).collect();
            let messages: Vec<u32> = messages.iter().map(|message| message.0).collect();
            writeln!(out, "{}", json!({ "events": events, "messages": messages, "told": told }))?;
        } else {
            let events: Vec<String> = events.iter().map(EventId::to_string).collect();
            writeln!(out, "{}: {}", events.join(" "), told.join(", "))?;
        }
    }
    Ok(found.len())
}

/// A message: `Vote n2 to n1`.
fn message(session: &dyn Session, id: MsgId) -> Option<String> {
    let row = session.trace().message(id)?;
    let [from, to] =
        [row.name.from, row.name.to].map(|node| session.names().get(node.index()).map_or("?", String::as_str));
    Some(format!("{} {from} to {to}", row.tag.name))
}
