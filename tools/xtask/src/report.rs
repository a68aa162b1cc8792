//! What the terminal shows: one line when something starts, a sign of life while it runs, one line when it ends.

use std::time::Duration;

use crate::counts::Counts;
use crate::slowest::Timed;

/// Lines of a failed command's output to show when it names no failure itself.
const TAIL: usize = 60;
/// The most to show of failures that a runner names; the log file has the rest.
const FAILURE_LINES: usize = 400;
/// Lines of a failure that are shown again at the end.
const REMINDER: usize = 12;
/// Characters of a command or of its output that a line of progress shows.
const LINE: usize = 100;

pub fn heading(text: &str) {
    println!("\n==> {text}");
}

pub fn note(text: &str) {
    println!("    {text}");
}

/// Steps run beside each other, so a line says which one it is about.
pub fn of_step(step: &str, text: &str) {
    note(&format!("{step}: {text}"));
}

/// Shows the command that a step runs. A long one is cut; the step's log has all of it.
pub fn command(step: &str, shown: &str) {
    match shown.char_indices().nth(LINE) {
        Some((end, _)) => of_step(step, &format!("{}…", &shown[..end])),
        None => of_step(step, shown),
    }
}

pub fn still_running(step: &str, elapsed: Duration, last_line: &str) {
    let line: String = last_line.trim().chars().take(LINE).collect();
    of_step(step, &format!("{} s … {line}", elapsed.as_secs()));
}

pub fn seconds(elapsed: Duration) -> String {
    format!("{:.1} s", elapsed.as_secs_f64())
}

/// The part of a failed command's output that says why.
pub fn excerpt(output: &str) -> String {
    let named = failure_sections(output);
    if named.is_empty() {
        let lines: Vec<&str> = output.lines().collect();
        lines[lines.len().saturating_sub(TAIL)..].join("\n")
    } else {
        named[..named.len().min(FAILURE_LINES)].join("\n")
    }
}

/// The last lines of why a step failed.
pub fn reminder(step: &str, output: &str) {
    heading(&format!("{step} failed"));
    reminder_lines(&excerpt(output)).into_iter().for_each(note);
}

/// Keeps only the first frame of a JavaScript stack, so that the error's message has room.
fn reminder_lines(excerpt: &str) -> Vec<&str> {
    let is_frame = |line: &str| line.trim_start().starts_with("at ");
    let mut lines: Vec<&str> = excerpt.lines().collect();
    lines.dedup_by(|line, previous| is_frame(line) && is_frame(previous));
    lines.split_off(lines.len().saturating_sub(REMINDER))
}

/// What libtest prints between `failures:` and the result, for each binary that has failures.
fn failure_sections(output: &str) -> Vec<&str> {
    let mut inside = false;
    let mut lines = Vec::new();
    for line in output.lines() {
        inside |= line.trim() == "failures:";
        if inside {
            lines.push(line);
        }
        inside &= !line.trim_start().starts_with("test result:");
    }
    lines
}

/// One row of the table at the end.
pub struct Row {
    pub step: &'static str,
    pub counts: Counts,
    /// Nothing if it did not have to run again.
    pub elapsed: Option<Duration>,
}

/// What a run has not tested.
pub struct LeftOut {
    /// Steps that were not chosen, or could not run. Those of `--long` count as long tests, unless that was asked for.
    pub steps: Vec<&'static str>,
    pub long_tests: bool,
}

pub fn slowest(tests: &[Timed]) {
    if !tests.is_empty() {
        heading("the slowest tests");
    }
    for Timed { elapsed, step, test } in tests {
        println!("    {:>8}  {step:<15} {test}", seconds(*elapsed));
    }
}

/// The table of all steps, after the times of what has `prepared` them, and the closing line alone on its line.
pub fn close(prepared: &[(&str, Duration)], rows: &[Row], left_out: &LeftOut, elapsed: Duration) {
    heading(&format!("all steps, {}", seconds(elapsed)));
    for (what, elapsed) in prepared {
        println!("            {what:<40} {:>9}", seconds(*elapsed));
    }
    for Row { step, counts, elapsed } in rows {
        let Counts { passed, failed } = counts;
        let mark = match (passed, failed) {
            (0, 0) => "none  ",
            (_, 0) => "ok    ",
            _ => "FAILED",
        };
        let elapsed = elapsed.map_or_else(|| "before".to_owned(), seconds);
        println!("    {mark}  {step:<16}{passed:>5} passed {failed:>4} failed {elapsed:>9}");
    }
    let Counts { passed, failed } = rows.iter().map(|row| row.counts).sum();
    println!("\n{}{passed} passed, {failed} failed", left_out_line(left_out));
}

/// With its line break, or empty.
fn left_out_line(LeftOut { steps, long_tests }: &LeftOut) -> String {
    let steps = steps.join(", ");
    match (steps.is_empty(), long_tests) {
        (true, false) => String::new(),
        (false, false) => format!("Left out: {steps}.\n"),
        (true, true) => "Left out: the long tests (--long).\n".to_owned(),
        (false, true) => format!("Left out: {steps} (--all), and the long tests (--long).\n"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_excerpt_is_the_failures_when_there_are_some() {
        let output = "Compiling\ntest a ... ok\nfailures:\n---- b ----\nleft: 1\ntest result: FAILED. 1 passed\nmore\n";
        assert_eq!(excerpt(output), "failures:\n---- b ----\nleft: 1\ntest result: FAILED. 1 passed");
    }

    #[test]
    fn a_reminder_keeps_the_message_above_a_long_stack() {
        let output = format!("Error: no such frame\n  at post\n{}", "  at async run\n".repeat(REMINDER));
        assert_eq!(reminder_lines(&output), ["Error: no such frame", "  at post"]);
    }

    #[test]
    fn one_line_says_what_was_left_out() {
        let line = |steps: &[&'static str], long_tests| left_out_line(&LeftOut { steps: steps.to_vec(), long_tests });
        assert_eq!(line(&[], false), "");
        assert_eq!(line(&["webkit"], false), "Left out: webkit.\n");
        assert_eq!(line(&["slow", "page"], true), "Left out: slow, page (--all), and the long tests (--long).\n");
    }

    #[test]
    fn an_excerpt_is_otherwise_the_tail() {
        let output: String = (0..100).map(|line| format!("{line}\n")).collect();
        let excerpt = excerpt(&output);
        assert_eq!(excerpt.lines().count(), TAIL);
        assert!(excerpt.ends_with("99"));
    }
}
