//! Prints a story in the terminal: each step is a heading, with its effects indented below it.

use crate::input::Input;
use crate::terminal::{Style, wrapped};
use netsplit_analysis::why::{Story, StoryStep};
use netsplit_exchange::Sequence;
use netsplit_run::Session;
use netsplit_script::script::NO_MISTAKES;
use netsplit_text::line;
use std::io::{Result, Write};

/// Effects stand so much further right than their heading.
const INDENT: usize = 2;

/// Prints the contradiction and the steps. A recording has no `input`.
pub fn print_story(session: &dyn Session, story: &Story, input: Option<&Input>, out: &mut impl Write) -> Result<()> {
    let values = Sequence { story, names: session.names(), is_chinese: false, opened: &[] }.values();
    let contradiction = match input.and_then(|input| input.mistake_in_file(session)) {
        Some((_, node, place)) if story.name == NO_MISTAKES => format!("{node} fails in {place}."),
        _ => story.contradiction.en.clone(),
    };
    print_text(&story.settings.en, Some(Style::Doubtful), out)?;
    print_text(&contradiction, Some(Style::Bad), out)?;
    print_text(&values, Some(Style::Bad), out)?;
    print_text(&story.cause.en, None, out)?;
    writeln!(out)?;
    let digits = story.steps.len().to_string().len();
    let width = story.steps.iter().map(|step| place(step).len()).max().unwrap_or(0);
    let column = margin_width(digits, width);
    for (index, step) in story.steps.iter().enumerate().filter(|(_, step)| !step.is_folded) {
        if let Some(fold) = story.fold_text(index) {
            print_indented("", column, &format!("[{}]", fold.en), Some(Style::Faint), out)?;
        }
        let (mark, style) = mark(step);
        let number = style.unwrap_or(Style::Strong).paint(&format!("{mark} {:>digits$}", step.number));
        let margin = format!("{number}  {}  ", Style::Faint.paint(&format!("{:width$}", place(step))));
        print_indented(&margin, column, &step.heading.en, style.or(Some(Style::Strong)), out)?;
        for effect in &step.effects {
            print_indented("", column + INDENT, &effect.text.en, effect.is_disputed.then_some(Style::Bad), out)?;
        }
        print_indented("", column + INDENT, &code(step), Some(Style::Faint), out)?;
    }
    writeln!(out)?;
    print_text(&story.origin.en, Some(Style::Doubtful), out)?;
    print_text(&story.trigger.en, Some(Style::Noted), out)?;
    print_text(&story.left_out.en, Some(Style::Faint), out)
}

/// Prints some sentences, if there are any.
pub fn print_text(text: &str, style: Option<Style>, out: &mut impl Write) -> Result<()> {
    print_indented("", 0, text, style, out)
}

/// Prints a text from a column on. Its first line has the `margin` before it, if there is one.
pub(super) fn print_indented(
    margin: &str,
    column: usize,
    text: &str,
    style: Option<Style>,
    out: &mut impl Write,
) -> Result<()> {
    if text.is_empty() {
        return Ok(());
    }
    let blank = " ".repeat(column);
    for (nth, text) in wrapped(&line(text), column).into_iter().enumerate() {
        let margin = if nth == 0 && !margin.is_empty() { margin } else { &blank };
        writeln!(out, "{margin}{}", style.map_or(text.clone(), |style| style.paint(&text)))?;
    }
    Ok(())
}

/// The mark, the number and the place, with their gaps.
fn margin_width(digits: usize, place: usize) -> usize {
    "! ".len() + digits + "  ".len() + place + "  ".len()
}

fn place(step: &StoryStep) -> String {
    format!("{} {}ms", step.event, step.at.0 / 1_000_000)
}

fn mark(step: &StoryStep) -> (char, Option<Style>) {
    match step {
        StoryStep { is_decisive: true, .. } => ('>', Some(Style::Doubtful)),
        StoryStep { is_trigger: true, .. } => ('*', Some(Style::Noted)),
        StoryStep { is_conflict: true, .. } => ('!', Some(Style::Bad)),
        _ => (' ', None),
    }
}

/// A step's function and line, as a comment.
fn code(step: &StoryStep) -> String {
    let mut parts = vec![step.handler.en.clone()];
    parts.extend(step.line.as_ref().map(|(number, text)| format!("line {number}: {text}")));
    parts.retain(|part| !part.is_empty());
    if parts.is_empty() { String::new() } else { format!("// {}", parts.join("; ")) }
}
