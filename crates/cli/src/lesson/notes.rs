//! Prints the notes of a run, each with its moment, and says which of them the run does not show.

use crate::CommandError;
use crate::input::{InputError, LessonFile};
use netsplit_analysis::transcript::Transcript;
use netsplit_analysis::why::notes_of_find;
use netsplit_run::file::FileError;
use netsplit_run::{Scenario, Session, Tree};
use netsplit_sim::card::{self, Item};
use netsplit_sim::{Localise, Planned};
use netsplit_teaching::lesson::OwnNotes;
use netsplit_teaching::lesson::notes;
use netsplit_teaching::lesson::notes::{Note, Notes, PlacedNote, begin, place};
use netsplit_text::Bilingual;
use std::io::Write;

/// The notes of a file or a link, and the moves of their run.
pub(super) fn read(given: &LessonFile) -> Result<(Notes, &[Planned<Tree>]), FileError> {
    let Some(link) = &given.run else { return Ok((notes::read(&given.text, None)?, &[])) };
    let mut file = notes::read(&given.text, Some(&link.scenario))?;
    if let Some(told) = file.original_to_tell().and_then(|original| notes_of_find(&link.scenario, Some(&original))) {
        // They are about the find itself, whatever moves somebody has made since.
        let tied = OwnNotes::of(&notes::read(&told, Some(&link.scenario))?, &[]);
        file = notes::read(&tied.print(), Some(&link.scenario))?;
    }
    Ok((file, &link.interventions))
}

/// Prints the notes of the run with these `moves`, and returns their mistakes.
pub(super) fn print(
    notes: &Notes,
    moves: &[Planned<Tree>],
    say: &impl Fn(&Bilingual) -> String,
    out: &mut impl Write,
) -> Result<Vec<String>, CommandError> {
    // Anybody can write a note, and a terminal would obey its control characters.
    let say = &|text: &Bilingual| say(text).replace(char::is_control, " ");
    writeln!(out, "{}", say(&notes.title.clone().unwrap_or_else(|| title(&notes.scenario))))?;
    if let Some(question) = &notes.question {
        writeln!(out, "Question: {}", say(question))?;
    }
    let mut mistakes = print_run(&notes.scenario, moves, &notes.notes, say, out)?;
    if let Some(with_rule) = notes.with_rule.as_ref().filter(|_| moves.is_empty()) {
        writeln!(out, "\n{}", say(&title(&with_rule.scenario)))?;
        mistakes.extend(print_run(&with_rule.scenario, moves, std::slice::from_ref(&with_rule.note), say, out)?);
    }
    if let Some(answer) = &notes.answer {
        writeln!(out, "\nAnswer: {}", say(answer))?;
    }
    if let Some(next) = &notes.next {
        writeln!(out, "Next: {next}")?;
    }
    Ok(mistakes)
}

fn title(scenario: &Scenario) -> Bilingual {
    let zh = scenario.prose_zh.as_ref().unwrap_or(&scenario.prose);
    Bilingual { en: scenario.prose.title.clone(), zh: zh.title.clone() }
}

fn print_run(
    scenario: &Scenario,
    moves: &[Planned<Tree>],
    notes: &[Note],
    say: &impl Fn(&Bilingual) -> String,
    out: &mut impl Write,
) -> Result<Vec<String>, CommandError> {
    let mut session = begin(notes, scenario, moves).map_err(InputError::from)?;
    let mut mistakes = Vec::new();
    for (number, (note, placed)) in (1..).zip(notes.iter().zip(place(notes, &mut *session))) {
        match placed {
            Ok(placed) => {
                writeln!(out, "\n{number}. at {}: {}", placed.at.time, say(&placed.text))?;
                print_details(&placed, &mut *session, say, out)?;
            }
            Err(why) => {
                writeln!(out, "\n{number}. {}\n   NOT SHOWN: {}", say(&note.step.text), say(&why.localise()))?;
                mistakes.push(format!("note {number}: {}", why.localise().en));
            }
        }
    }
    Ok(mistakes)
}

fn print_details(
    note: &PlacedNote,
    session: &mut dyn Session,
    say: &impl Fn(&Bilingual) -> String,
    out: &mut impl Write,
) -> Result<(), CommandError> {
    session.seek(note.at.events);
    let names = session.names().to_vec();
    if let Some(event) = note.at.latest() {
        writeln!(out, "   event #{}: {}", event.0, Transcript::of(session).tell(session, event, None).text())?;
    }
    if !note.marks.look.is_empty() {
        let look: Vec<&str> = note.marks.look.iter().map(|node| names[node.index()].as_str()).collect();
        writeln!(out, "   look at: {}", look.join(", "))?;
    }
    for (node, word) in &note.marks.wrong {
        writeln!(out, "   wrong: {} ({})", names[node.index()], say(word))?;
    }
    let words = |items: &[Item]| if items.is_empty() { "-".to_owned() } else { say(&card::text(items, &names)) };
    for change in &note.changes {
        let (node, label) = (&names[change.node.index()], say(&change.row.label));
        writeln!(out, "   changed: {node}, {label}: {} -> {}", words(&change.was), words(&change.row.items))?;
    }
    Ok(())
}
