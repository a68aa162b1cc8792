//! `netsplit run`, `link` and `show`: the commands for a single run.

use crate::args::{NamedRun, OutputForm, RunArgs};
use crate::input::{self, Input, InputError};
use crate::mended::Verdict;
use crate::terminal;
use crate::{CommandError, ExitStatus, find_file, mended, misses, remark};
use netsplit_analysis::Bodies;
use netsplit_analysis::flaws::{Flaw, unfinished};
use netsplit_analysis::performance::ledger::Ledger;
use netsplit_analysis::performance::{Performance, measure_by, report};
use netsplit_analysis::transcript::{Summary, Violated, tell_run};
use netsplit_program::ignored_locales;
use netsplit_run::branches::Branches;
use netsplit_run::check::{TimelineSize, check};
use netsplit_run::sometimes::Sometimes;
use netsplit_run::{Cursor, Link, Progress, Recorded, Scenario, Session, View, file, link as codec, script, sometimes};
use netsplit_script::script::NO_MISTAKES;
use netsplit_sim::{EventId, Time};
use netsplit_teaching::course;
use serde_json::json;
use std::io::Write;

/// Plays a run to its end and tells what happened.
pub fn run(how: &RunArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let mut input = input::read_to_judge(&how.run, how.until)?;
    input.reseed(how.seed);
    input.add_bugs(&how.bug);
    how.save.iter().try_for_each(|path| find_file::check(path, &input.scenario))?;
    let mut session = input.start()?;
    let ledger = Ledger::observing(&mut *session);
    let verified = verify(&input, &mut *session);
    let until = how.until.unwrap_or_else(|| input.end());
    play(&mut *session, until);
    let Verdict { conclusion, doubt, comparison, ignores_expectations } = mended::judge(&input, &*session, until);
    if doubt.is_none() {
        misses::warn(&*session);
    }
    if let Some(end) = session.cursor().latest() {
        warn_of_moments(&*session, end);
    }
    input.locate_mistake(&*session);
    if input.notes.is_some() || input.lesson.as_ref().is_some_and(|(text, _)| file::has_notes(text)) {
        remark("this run has notes. `netsplit lesson` prints them");
    } else if input.lesson.is_some() {
        remark("this is the run of a lesson. `netsplit lesson` prints its steps");
    } else if !script::levels(&input.scenario).is_empty() {
        remark(
            "this is an exercise, and one run says little. `netsplit grade EXERCISE SOLUTION` checks all its levels",
        );
    }
    let conclusion = conclusion.verified(verified);
    if let Recorded::Run(run) = session.recorded()
        && let Some(ignored) = ignored_locales(run)
    {
        remark(&ignored.en);
    }
    if let Some(path) = &how.save {
        let scenario = Scenario { until, ..input.scenario.clone() }.with_deeds(&input.interventions);
        match netsplit_run::program::named(&scenario) {
            Some(_) => find_file::write(path, &scenario, &of(&*session)?)?,
            // It may be too large for a link.
            None => crate::saved_failure::replace(path, file::print(&scenario).as_bytes())?,
        }
    }
    let measure = |session: &dyn Session| {
        let mut ledger = ledger.take();
        ledger.go_on(session, u32::MAX);
        measure_by(&ledger, session, how.limit)
    };
    if let Some(form) = how.measures {
        measures(&measure(&*session), session.names(), form, out)?;
        if !conclusion.is_well() {
            out.flush()?;
            remark(&conclusion.to_string());
        }
        return Ok(ExitStatus::of(&conclusion));
    }
    let mistake = input.mistake_in_file(&*session).map(|(event, node, place)| format!("{event} {node} {place}"));
    let bodies = how.bodies.then(|| Bodies::of(&*session, 0..session.cursor().events));
    if how.json {
        tell_run(&mut *session, bodies.as_ref(), |told| writeln!(out, "{}", json!(told)))?;
    } else if !how.quiet {
        tell_run(&mut *session, bodies.as_ref(), |told| {
            let mut told = told.clone();
            for violated in &mut told.violated {
                place_mistake(violated, mistake.as_deref());
            }
            writeln!(out, "{}", told.text())
        })?;
    }
    let mut summary = conclusion.summary(&*session);
    if ignores_expectations {
        summary.expectations.clear();
    }
    let comparison = comparison.filter(|_| conclusion.holds().is_none());
    if how.json {
        comparison.iter().for_each(|said| remark(said));
        in_json(&summary, out)?;
        for (name, event) in sightings(&*session) {
            writeln!(out, "{}", json!({ "sometimes": name, "seen": event.is_some(), "event": event }))?;
        }
        let performance = report::json(&measure(&*session), session.names());
        writeln!(out, "{}", conclusion.added_to(json!({ "performance": performance })))?;
    } else {
        for (_, violated) in &mut summary.invariants {
            if let Some(violated) = violated {
                place_mistake(violated, mistake.as_deref());
            }
        }
        out.write_all(summary.text().as_bytes())?;
        for (name, event) in sightings(&*session) {
            let said = event.map_or("not seen in this run".to_owned(), |event| format!("seen at {event}"));
            writeln!(out, "sometimes {name}: {said}")?;
        }
        measures(&measure(&*session), session.names(), OutputForm::Table, out)?;
        let text = comparison.map_or_else(|| conclusion.to_string(), |said| format!("{}: {said}", conclusion.word()));
        writeln!(out, "{}", terminal::verdict(conclusion.holds(), &text))?;
    }
    Ok(ExitStatus::of(&conclusion))
}

/// The name of each `sometimes`, and the first event after which it was true. One run need not reach them, so they leave its verdict alone.
fn sightings(session: &dyn Session) -> Vec<(String, Option<EventId>)> {
    let seen = sometimes::seen(session);
    let mut all = Vec::new();
    for Sometimes { name, .. } in sometimes::declared(session.scenario()) {
        let event = seen.iter().find(|(known, _)| *known == name).map(|(_, event)| *event);
        all.push((name, event));
    }
    all
}

/// Warns if the script's `moments` block makes a mistake in the events that a story up to `end` would tell.
pub fn warn_of_moments(session: &dyn Session, end: EventId) {
    if let Some(mistake) = netsplit_analysis::why::mistake_in_moments(session, end) {
        remark(&format!("warning: {}", mistake.en));
    }
}

/// Replaces the evidence of a script's mistake by that of [`Input::mistake_in_file`].
fn place_mistake(violated: &mut Violated, in_file: Option<&str>) {
    if violated.invariant == NO_MISTAKES
        && let Some(evidence) = in_file
    {
        violated.evidence = vec![evidence.to_owned()];
    }
}

/// How well a run went.
fn measures(
    performance: &Performance,
    names: &[String],
    form: OutputForm,
    out: &mut impl Write,
) -> std::io::Result<()> {
    match form {
        OutputForm::Table => out.write_all(report::text(performance, names).as_bytes()),
        OutputForm::Csv => out.write_all(report::csv(performance, names).as_bytes()),
        OutputForm::Json => writeln!(out, "{:#}", report::json(performance, names)),
    }
}

/// Whether the run is the one that the link was made of; says so on standard error.
fn verify(input: &Input, session: &mut dyn Session) -> bool {
    let Some((cursor, hash)) = input.claim else { return true };
    session.fast_forward(cursor);
    let same = session.cursor().events == cursor.events && session.hash() == hash;
    let events = cursor.events;
    if same {
        remark(&format!("verified: this is the link's run, event for event ({events} events, hash {hash:016x})"));
    } else {
        let found = session.hash();
        remark(&format!(
            "this run differs from the link, which was made by another version of Netsplit: after {events} events its hash is \
             {found:016x}, and the link's is {hash:016x}"
        ));
        remark(
            "settings, seed and faults are the same, but the outcome may differ from what the sender saw. To share this run, give \
             the link to `netsplit link`, which prints a new one",
        );
    }
    same
}

/// Plays to a time. If the run cannot be that long, that is said on standard error.
pub fn to_the_end(session: &mut dyn Session, until: Time) {
    if let Some((_, unfinished)) = play(session, until) {
        remark(&unfinished.to_string());
    }
}

/// Plays to a time, or says why that is not possible.
pub fn play(session: &mut dyn Session, until: Time) -> Option<(EventId, Flaw)> {
    // A violation stops it once; what comes after is worth knowing too.
    while session.advance(until, u32::MAX) == Progress::Violated {}
    let unfinished = unfinished(session, until)?;
    if let Some(limit) = session.limit_reached() {
        remark(&format!("the run reached a limit: {}", limit.en));
    }
    Some(unfinished)
}

fn in_json(summary: &Summary, out: &mut impl Write) -> std::io::Result<()> {
    let Summary { hash, events, time, .. } = summary;
    writeln!(out, "{}", json!({ "hash": format!("{hash:016x}"), "events": events, "time": time.0 }))?;
    for curve in &summary.measures {
        writeln!(out, "{}", json!({ "measure": curve.name, "unit": curve.unit, "points": curve.points }))?;
    }
    for outcome in &summary.expectations {
        writeln!(out, "{}", json!({ "expectation": outcome.text, "holds": outcome.met }))?;
    }
    for (name, violated) in &summary.invariants {
        let holds = (!summary.open.contains(name)).then_some(violated.is_none());
        let mut line = json!({ "invariant": name, "holds": holds });
        if let Some(violated) = violated {
            line["event"] = json!(violated.event);
            line["evidence"] = json!(violated.evidence);
        }
        writeln!(out, "{line}")?;
    }
    Ok(())
}

/// Prints the link to a run or a lesson.
pub fn link(how: &NamedRun, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    writeln!(out, "{}", fragment(how)?)?;
    Ok(ExitStatus::Well)
}

/// The link, without `#`, to a lesson, or to a run that is played to the first violation or else to its end.
pub fn fragment(how: &NamedRun) -> Result<String, CommandError> {
    fragment_of(changed(input::read(&how.run)?, how)?)
}

/// The run with the seed and the bugs of the options.
fn changed(mut input: Input, how: &NamedRun) -> Result<Input, InputError> {
    if input.lesson.is_some() && (how.seed.is_some() || !how.bug.is_empty()) {
        return Err(InputError::Unknown("a lesson takes no --seed or --bug: write it in its scenario".to_owned()));
    }
    input.reseed(how.seed);
    input.add_bugs(&how.bug);
    if !how.bug.is_empty() {
        check(&input.scenario)?;
    }
    Ok(input)
}

/// The same as [`fragment`], for a run that has been read.
pub fn fragment_of(input: Input) -> Result<String, CommandError> {
    match &input.lesson {
        Some((text, 0)) => return Ok(of_lesson(text)?),
        Some((text, step)) => return Ok(format!("{}/{}", of_lesson(text)?, step + 1)),
        None => {}
    }
    if let Some(doubt) = mended::doubt(&input).filter(|_| input.left_out.is_none()) {
        remark(&format!("this is another run: {}", doubt.en));
    }
    let mut session = input.start()?;
    match input.claim {
        Some((cursor, _)) => session.fast_forward(cursor),
        None => {
            session.advance(input.end(), u32::MAX);
            if let Some((_, unfinished)) = unfinished(&*session, input.end()) {
                remark(&unfinished.to_string());
            }
        }
    }
    Ok(match &input.notes {
        Some(notes) => codec::lesson::with_moves(&of_lesson(notes)?, &of(&*session)?),
        None => of(&*session)?,
    })
}

/// The link to the file of a lesson or of notes, unless it is too large to open.
fn of_lesson(file: &str) -> Result<String, InputError> {
    let link = codec::lesson::encode(file);
    codec::lesson::decode(&link).transpose()?;
    Ok(link)
}

/// The link to a run at its cursor.
pub fn of(session: &dyn Session) -> Result<String, InputError> {
    let Cursor { events, time } = session.cursor();
    Ok(codec::encode(&Link {
        scenario: session.scenario().clone(),
        interventions: session.interventions().to_vec(),
        cursor: Cursor { events, time },
        hash: session.hash(),
        view: View::default(),
        branches: Branches::default(),
    })?)
}

/// Prints the scenario file of a run. What people did becomes part of its timeline, and the run goes on until all of it has
/// happened. Of a lesson it prints the lesson's file.
pub fn show(how: &NamedRun, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    if input::names_course(&how.run) {
        out.write_all(course::FILE.replace("\r\n", "\n").as_bytes())?;
        return Ok(ExitStatus::Well);
    }
    let input = changed(input::read_to_print(&how.run)?, how)?;
    let text = match input.lesson {
        Some((text, _)) => text.replace("\r\n", "\n"),
        None => {
            let scenario = input.scenario.with_deeds(&input.interventions);
            // A link has room for a whole timeline and as many interventions, and a file only for the timeline.
            let mut size = TimelineSize::default();
            if let Err(why) = scenario.timeline.iter().try_for_each(|planned| size.add(&planned.what, 1)) {
                remark(&format!("this file cannot be read back, so keep the link: {why}"));
            }
            file::print(&scenario)
        }
    };
    out.write_all(text.as_bytes())?;
    Ok(ExitStatus::Well)
}
