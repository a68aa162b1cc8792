//! `netsplit lesson`: plays a lesson as intended, so that its author can check it.

mod misses;
pub(crate) mod notes;
mod puzzle;
mod question;

use crate::args::LessonArgs;
use crate::input::LONGEST_LESSON;
use crate::input::{self, InputError, LessonFile};
use crate::{CommandError, ExitStatus, list};
use misses::Before;
use netsplit_analysis::transcript::Transcript;
use netsplit_run::puzzle::Effect;
use netsplit_run::{Refusal, Session, file};
use netsplit_sim::{EventId, Localise, Target, Time};
use netsplit_teaching::address::Address;
use netsplit_teaching::lesson::puzzle::play_start;
use netsplit_teaching::lesson::{Attempt, Direction, Lesson, NAMES, Picking, Step, unseen};
use netsplit_teaching::{PUZZLES, lesson};
use netsplit_text::Bilingual;
use std::io::Write;
use std::rc::Rc;

/// Plays a lesson, or lists those that there are.
pub fn lesson(how: &LessonArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let say = |text: &Bilingual| lesson::plain(if how.chinese { &text.zh } else { &text.en });
    let Some(name) = &how.lesson else {
        if how.json {
            return list::list(Some("lessons"), true, out);
        }
        for name in NAMES.iter().chain(PUZZLES) {
            let lesson = read(name, lesson::text(name).unwrap_or_default())?;
            writeln!(out, "{name}: {} ({} min)", say(&lesson.title), lesson.minutes)?;
        }
        return Ok(ExitStatus::Well);
    };
    let address =
        Address::of_lesson(name).or_else(|| Some(Address::parse(name).ok()?.0).filter(|_| name.contains('/')));
    let address = address.filter(|it| matches!(it, Address::Lesson(_) | Address::Puzzle(_) | Address::Scenario(_)));
    let (name, given) = match address.and_then(|address| input::built_in_text(&address)) {
        Some(text) => (name.as_str(), LessonFile::from(text.to_owned())),
        None => {
            let file = input::file_text(name).transpose()?;
            match input::lesson_link(file.as_deref().unwrap_or(name)) {
                Some(link) => ("the lesson of this link", link.map_err(InputError::from)?),
                None => (name.as_str(), file.ok_or_else(|| unknown(name))?.into()),
            }
        }
    };
    let mut steps: &mut dyn Write = if how.json { &mut std::io::sink() } else { &mut *out };
    let mistakes = if file::has_notes(&given.text) {
        let (read, moves) = notes::read(&given).map_err(|error| CommandError::Lesson(name.to_owned(), error))?;
        notes::print(&read, moves, &say, &mut steps)?
    } else {
        let lesson = read(name, &given.text)?;
        play(&lesson, &say, &mut steps)?
    };
    if how.json {
        writeln!(out, "{}", serde_json::json!({ "lesson": name, "mistakes": mistakes }))?;
    }
    Ok(if mistakes.is_empty() { ExitStatus::Well } else { ExitStatus::Violated })
}

/// The mistakes that playing a lesson's file shows, or why it cannot be played.
pub fn mistakes(given: &LessonFile) -> Result<Vec<String>, String> {
    let (say, out) = (&|_: &Bilingual| String::new(), &mut std::io::sink());
    let played = if file::has_notes(&given.text) {
        let (read, moves) = notes::read(given).map_err(|error| error.to_string())?;
        notes::print(&read, moves, say, out)
    } else {
        let lesson = lesson::read(&given.text).map_err(|error| error.to_string())?;
        play(&lesson, say, out)
    };
    played.map_err(|error| error.to_string())
}

/// Prints what comes of each step, and returns the mistakes.
fn play(
    lesson: &Lesson,
    say: &impl Fn(&Bilingual) -> String,
    out: &mut impl Write,
) -> Result<Vec<String>, CommandError> {
    writeln!(out, "{}: {}", say(&lesson.title), say(&lesson.about))?;
    let mut session = lesson::begin(lesson).map_err(InputError::from)?;
    let mut mistakes = Vec::new();
    if let Some(puzzle) = &lesson.puzzle {
        play_start(puzzle, &mut *session);
        if let Some(question) = puzzle.question() {
            question::print(question, say, out)?;
        }
        let last = lesson.steps.len() - 1;
        let direction = Direction::of(&lesson.steps[last], &*session);
        writeln!(out, "\n{}", say(&direction.say(&lesson.steps[last].text, &*session)))?;
        mistakes.extend(match puzzle.question() {
            Some(question) if question.answer != Effect::Unsafe => {
                question::check(puzzle, question, &*session, say, out)?
            }
            _ => puzzle::solve(puzzle, &mut *session, say, out)?,
        });
    } else {
        for (number, step) in (1..).zip(&lesson.steps) {
            let direction = Direction::of(step, &*session);
            writeln!(out, "\n{number}. at {}: {}", session.cursor().time, say(&direction.say(&step.text, &*session)))?;
            if let Some(caption) = &step.caption {
                writeln!(out, "   caption: {}", say(&direction.say(caption, &*session)))?;
            }
            for mistake in take(step, &mut session, say, out)? {
                writeln!(out, "   {mistake}")?;
                mistakes.push(format!("step {number}: {mistake}"));
            }
        }
    }
    for it in unseen(lesson).map_err(failed)? {
        let mistake = format!("NEVER OCCURS, in `{}` of step {}: {}", it.key, it.place + 1, it.name);
        writeln!(out, "\n{mistake}")?;
        mistakes.push(mistake);
    }
    for place in (0..lesson.steps.len()).filter(|_| lesson.puzzle.is_none()) {
        let (attempt, session) = Attempt::begin(Rc::new(lesson.clone()), place).map_err(failed)?;
        for missing in attempt.subject(&*session).missing {
            let mistake = format!("step {}: {}", place + 1, say(&missing.localise()));
            writeln!(out, "\n{mistake}")?;
            mistakes.push(mistake);
        }
    }
    Ok(mistakes)
}

fn failed(refusal: Refusal) -> InputError {
    InputError::Unknown(format!("this step's `do` action failed: {refusal}"))
}

fn unknown(name: &str) -> InputError {
    if let Some(refusal) = input::practice::refusal(name) {
        return refusal;
    }
    if netsplit_run::gallery::find(name).is_some() {
        return InputError::Unknown(format!(
            "the scenario {name} has no notes. `netsplit run {name}` prints its events"
        ));
    }
    let meant = lesson::nearest(name).map(|name| format!(" (did you mean {name}?)")).unwrap_or_default();
    InputError::Unknown(format!("no such lesson or file: {name:?}{meant}. `netsplit lesson` lists the lessons"))
}

fn read(name: &str, text: &str) -> Result<Lesson, CommandError> {
    lesson::read(text).map_err(|error| CommandError::Lesson(name.to_owned(), error))
}

/// Takes a step, and returns its mistakes.
fn take(
    step: &Step,
    run: &mut Box<dyn Session>,
    say: &impl Fn(&Bilingual) -> String,
    out: &mut impl Write,
) -> Result<Vec<String>, CommandError> {
    let session = &**run;
    let direction = Direction::of(step, session);
    let named = |target: &Target| {
        let nodes = lesson::nodes(target, session).into_iter();
        nodes.map(|node| session.names()[node.index()].clone()).collect::<Vec<_>>().join(", ")
    };
    if !step.look.is_empty() {
        writeln!(out, "   look at: {}", step.look.iter().map(named).collect::<Vec<_>>().join(", "))?;
    }
    if let Some(mut picking) = step.pick.clone().map(Picking::new) {
        picking.complete(session);
        writeln!(out, "   picked: {}", say(&picking.status(session)))?;
    }
    let (before, start) = (session.trace().len(), session.cursor().time);
    let (state, end) = (Before::of(session), Time::ZERO + LONGEST_LESSON);
    let over = lesson::play(step, &mut **run, end).map_err(failed)?;
    let mut mistakes = state.misses(step, &**run);
    // A rerun replaces the trace that shows the misses, so it comes after them.
    if let Some(rerun) = &step.rerun {
        *run = lesson::start_again(rerun, &**run).map_err(failed)?;
        writeln!(out, "   rerun: {}", say(&rerun.label))?;
    }
    let session = &mut **run;
    let transcript = Transcript::of(session);
    if !step.deeds.is_empty() {
        let here = session.cursor();
        session.seek(before + 1);
        writeln!(out, "   done: {}", transcript.tell(session, EventId(before), None).text())?;
        session.seek(here.events);
        // `for` ends between two events.
        if step.lasts.is_some() {
            session.seek_time(here.time);
        }
    }
    match over {
        Some(event) => {
            let watched = session.cursor().time.since(start).0 as f64 / session.scenario().pace.0 as f64;
            writeln!(
                out,
                "   over after {watched:.1} s of watching: {}",
                transcript.tell(session, event, None).text()
            )?;
        }
        None if !step.is_read() => {
            mistakes.push(format!("NEVER OVER: its condition does not come true within {LONGEST_LESSON}"));
            return Ok(mistakes);
        }
        None => {}
    }
    let right = lesson::right(step, session);
    for (answer, right) in step.answers.iter().zip(&right) {
        writeln!(
            out,
            "   {} {}",
            if *right { "right:" } else { "wrong:" },
            say(&direction.renamed(&answer.text, session))
        )?;
        if let Some(why) = answer.explanation.as_ref().filter(|_| !right) {
            writeln!(out, "      {}", say(&direction.say(why, session)))?;
        }
    }
    let count = right.iter().filter(|right| **right).count();
    if !right.is_empty() && count != 1 {
        mistakes.push(format!("{count} ANSWERS ARE RIGHT: there must be one"));
    }
    Ok(mistakes)
}
