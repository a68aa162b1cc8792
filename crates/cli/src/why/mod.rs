//! `netsplit why`: explains a failure or a field's value, and lists the events that it depends on.

mod against;
mod json;
mod story;

pub use story::{print_story, print_text};

use crate::args::{StoryFormat, WhyArgs};
use crate::input::{self, Input, InputError};
use crate::play::to_the_end;
use crate::terminal::Style;
use crate::{CommandError, ExitStatus, mended};
use netsplit_analysis::why::{
    Answer, Asked, Chain, DEADLOCK, Failure, Needs, StateField, Step, Story, ToldRun, WriteSearch, all_needed, explain,
    steps, tell_failure, unknown_verdict,
};
use netsplit_exchange::Sequence;
use netsplit_run::{Scenario, Session};
use netsplit_sim::{EventId, InterventionKind, NodeId, Time};
use netsplit_text::line;
use netsplit_text::words::Misspelt;
use std::io::Write;

const LEGEND: &str = "! is in the contradiction, > is where a bug acts or a value is lost, * is a trigger. `--all` opens the folds, and adds details";
const NO_EVENTS: &str = "no set of events is enough: the cause is timing, or a message that never arrived";

/// Says why, in causal order.
pub fn why(how: &WhyArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let mut input = input::read(&how.run)?;
    input.reseed(how.seed);
    input.add_bugs(&how.bug);
    let mut session = input.start()?;
    to_the_end(&mut *session, input.end());
    match &how.field {
        Some(field) => of_field(&*session, how, field, out)?,
        None => of_failure(&mut *session, how, &input, out)?,
    }
    Ok(ExitStatus::Well)
}

fn of_failure(
    session: &mut dyn Session,
    how: &WhyArgs,
    input: &Input,
    out: &mut impl Write,
) -> Result<(), CommandError> {
    let original = how.against.as_deref().map(|name| against::original(name, input)).transpose()?;
    let (failure, others) = failure(session, input, how.violation.as_deref().unwrap_or_default())?;
    let wants_notes = original.is_some() && !how.all && how.steps.is_none() && how.to.is_none();
    crate::play::warn_of_moments(session, failure.event);
    let told = wants_notes.then(|| tell_failure(session, &failure, original.as_ref()));
    if let Some(told) = told.as_ref().filter(|_| !how.json) {
        against::print_notes(told, out)?;
        return Ok(print_others(&others, out)?);
    }
    let story = explained(session, &failure, original.as_ref(), how);
    if how.json || how.to.is_some() {
        return Ok(export(session, how, &story, told.as_ref(), out)?);
    }
    print_story(session, &story, Some(input), out)?;
    let end = match failure.name {
        DEADLOCK => format!("the run ends in a deadlock at {}", failure.event),
        name if unknown_verdict(session).is_some_and(|it| it.name == name) => format!("{name} has no verdict"),
        name => format!("{name} is violated at {}", failure.event),
    };
    print_text(&end, Some(Style::Bad), out)?;
    match how.all {
        true => print_all(session, &failure, &story, out)?,
        false => print_text(LEGEND, Some(Style::Faint), out)?,
    }
    Ok(print_others(&others, out)?)
}

fn print_others(others: &[&str], out: &mut impl Write) -> std::io::Result<()> {
    if others.is_empty() {
        return Ok(());
    }
    print_text(&format!("also violated: {}. `--violation NAME` explains one", others.join(", ")), None, out)
}

/// With as many steps in view as `--all` and `--steps` ask for.
pub(crate) fn explained(
    session: &mut dyn Session,
    failure: &Failure,
    original: Option<&Scenario>,
    how: &WhyArgs,
) -> Story {
    explain(session, failure, original, if how.all { Some(usize::MAX) } else { how.steps }, &mut |_| {})
}

/// Writes a story as `--to` or else `--json` asks.
pub fn export(
    session: &dyn Session,
    how: &WhyArgs,
    story: &Story,
    told: Option<&ToldRun>,
    out: &mut impl Write,
) -> std::io::Result<()> {
    let sequence = Sequence { story, names: session.names(), is_chinese: false, opened: &[] };
    match how.to {
        Some(StoryFormat::Svg) => write!(out, "{}", sequence.svg()),
        Some(StoryFormat::Mermaid) => write!(out, "{}", sequence.mermaid()),
        None => writeln!(out, "{}", json::story(session, story, told)),
    }
}

/// The failure of that name; without a name the first one, and the names of the others.
fn failure(session: &dyn Session, input: &Input, wanted: &str) -> Result<(Failure, Vec<&'static str>), InputError> {
    if wanted.is_empty() {
        let mut all = Failure::all(session).into_iter().chain(unknown_verdict(session));
        let none = || {
            InputError::Unknown(match mended::judge(input, session, input.end()).conclusion.holds() {
                Some(_) => "no invariant is violated in this run, and no promise is broken".to_owned(),
                None => {
                    "this run has no failure to explain, but its verdict is unknown: `netsplit run` says why".to_owned()
                }
            })
        };
        return Ok((all.next().ok_or_else(none)?, all.map(|other| other.name).collect()));
    }
    let known = Failure::names(session);
    let failure = Failure::named(session, wanted).ok_or_else(|| match known.contains(&wanted) {
        true => InputError::Unknown(format!("{wanted} is not violated in this run")),
        false => InputError::Unknown(format!("there is no invariant {}", Misspelt::new(wanted, &known))),
    });
    Ok((failure?, Vec::new()))
}

fn print_all(session: &dyn Session, failure: &Failure, story: &Story, out: &mut impl Write) -> std::io::Result<()> {
    writeln!(out, "\nthe evidence:")?;
    story.evidence.iter().try_for_each(|sentence| writeln!(out, "  {}", line(&sentence.text.en)))?;
    out.flush()?;
    let (needed, all) = all_needed(session, failure, story);
    let (needed_steps, others): (Vec<_>, Vec<_>) =
        all.iter().partition(|step| needed.as_ref().is_some_and(|it| it.events.contains(&step.event)));
    let decisive = story.steps.iter().find(|step| step.is_decisive).map(|step| step.event);
    let mark = |step: &Step| if Some(step.event) == decisive { '>' } else { ' ' };
    writeln!(out, "\n{}", needed.as_ref().map_or(NO_EVENTS.to_owned(), counted))?;
    needed_steps.iter().try_for_each(|step| print_step(step, mark(step), out))?;
    if !others.is_empty() {
        writeln!(out, "\nthe story also has:")?;
        others.iter().try_for_each(|step| print_step(step, mark(step), out))?;
    }
    story
        .neighbour
        .iter()
        .try_for_each(|it| writeln!(out, "\nthe run that holds, with this one as its other branch:\n{}", it.link))
}

fn print_step(step: &Step, mark: char, out: &mut impl Write) -> std::io::Result<()> {
    writeln!(out, "{mark}{}  {}", &place(step.event, step.at)[1..], line(&step.text.en))?;
    step.details.iter().try_for_each(|it| writeln!(out, "{:>22}  {}", it.label.en, line(&it.text.en)))
}

/// An event's number and time, in columns.
fn place(event: EventId, at: Time) -> String {
    format!(" {:>7}  {:>6}.{:03}ms", event.to_string(), at.0 / 1_000_000, at.0 / 1_000 % 1_000)
}

fn of_field(
    session: &dyn Session,
    how: &WhyArgs,
    field: &StateField,
    out: &mut impl Write,
) -> Result<(), CommandError> {
    let node = node(session, how.node.as_deref().unwrap_or_default())?;
    let name = &session.names()[node.index()];
    let events = how.at.map_or(session.trace().len(), |at| at.saturating_add(1)).min(session.trace().len());
    let Some(write) = WriteSearch::new(node, field.clone(), events).run(session) else {
        let why = format!("{name} never had a field {field}. `netsplit export --to itf` shows all fields");
        return Err(InputError::Unknown(why).into());
    };
    writeln!(out, "{}", line(&format!("{field} of {name}: {} -> {}", write.was, write.is)))?;
    if field.durable && is_crash(session, write.event) {
        writeln!(out, "a write was lost: the node crashed at {} before it was durable", write.event)?;
    }
    let asked = Asked::Write { node, field: field.clone(), event: write.event, is: write.is.clone() };
    let mut chain = Chain::of(node, field.clone(), write);
    for _ in 0..how.back {
        chain.further(session);
    }
    writeln!(out, "the events that wrote it, and what triggered them:")?;
    tell(session, &chain.links.iter().map(|link| link.event).collect::<Vec<_>>(), out)?;
    if !how.all {
        return Ok(print_text("`--all` also searches for the events that this write needed", Some(Style::Faint), out)?);
    }
    out.flush()?;
    let Ok(answer) = Needs::new(session, asked).and_then(Needs::run) else { return Ok(writeln!(out, "{NO_EVENTS}")?) };
    writeln!(out, "{}", counted(&answer))?;
    Ok(tell(session, &answer.events, out)?)
}

fn node(session: &dyn Session, name: &str) -> Result<NodeId, InputError> {
    let place = session.names().iter().position(|known| known == name);
    let nodes = || format!("there is no node {name:?}: expected one of {}", session.names().join(", "));
    place.map(|place| NodeId(place as u16)).ok_or_else(|| InputError::Unknown(nodes()))
}

fn is_crash(session: &dyn Session, event: EventId) -> bool {
    session.trace().faults().iter().any(|fault| fault.event == event && fault.kind == InterventionKind::Crash)
}

fn counted(answer: &Answer) -> String {
    let least = if answer.minimal { "none can be left out" } else { "some may be unnecessary" };
    let (count, of, past) = (answer.events.len(), answer.of, answer.past);
    format!("it needed {count} of {of} events ({past} in the causal past); {least}:")
}

fn tell(session: &dyn Session, events: &[EventId], out: &mut impl Write) -> std::io::Result<()> {
    steps(session, events).iter().try_for_each(|step| print_step(step, ' ', out))
}
