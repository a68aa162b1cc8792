//! Progress on standard error: a bar for seeds, solutions or simulated time, and a line while a find is shrunk or retested.

use crate::remark;
use netsplit_search::shrink::Shrinking;
use std::io::{IsTerminal, Write};
use std::time::{Duration, Instant};

/// How often the line of a terminal is drawn anew.
const EVERY: Duration = Duration::from_millis(100);
/// How often a log gets another line.
const EVERY_IN_LOGS: Duration = Duration::from_secs(2);
const WIDTH: u64 = 30;

/// Replaces the last line of a terminal.
fn draw(line: &str) {
    // Progress that cannot be drawn is no reason to stop.
    let _ = std::io::stderr().write_all(format!("\r{line}\x1b[K").as_bytes());
}

/// Clears the line of progress, before something else is printed.
pub fn clear() {
    if std::io::stderr().is_terminal() {
        draw("");
    }
}

/// How far the work has come. Only a terminal shows the bar itself.
pub struct Bar {
    total: u64,
    started: Instant,
    drawn: Option<Instant>,
    shown: bool,
}

impl Bar {
    /// A bar for so many pieces of work.
    pub fn new(total: u64) -> Bar {
        Bar { total, started: Instant::now(), drawn: None, shown: std::io::stderr().is_terminal() }
    }

    /// Shows that so many are done, and so many of them failed.
    pub fn show(&mut self, done: u64, failed: u64) {
        let total = self.total;
        self.draw(done, format_args!("{done}/{total} seeds, {failed} failed"));
    }

    /// Shows that so many are done, in these words. A log gets them in a line now and then.
    pub fn show_also_in_logs(&mut self, done: u64, words: impl std::fmt::Display) {
        if !self.shown && self.drawn.unwrap_or(self.started).elapsed() >= 5 * EVERY_IN_LOGS {
            self.drawn = Some(Instant::now());
            remark(&words.to_string());
        }
        self.draw(done, words);
    }

    /// Shows that so many are done, in these words.
    fn draw(&mut self, done: u64, words: impl std::fmt::Display) {
        if !self.shown || self.drawn.is_some_and(|drawn| drawn.elapsed() < EVERY) {
            return;
        }
        self.drawn = Some(Instant::now());
        let filled = (done * WIDTH / self.total.max(1)).min(WIDTH) as usize;
        let (full, empty) = ("█".repeat(filled), "░".repeat(WIDTH as usize - filled));
        let elapsed = self.started.elapsed().as_secs_f64();
        let left = if done > 0 { elapsed / done as f64 * (self.total - done.min(self.total)) as f64 } else { 0.0 };
        draw(&format!("{full}{empty} {words}, {left:.0} s left "));
    }
}

/// A line that says how far work of unknown length has come.
pub struct Status {
    told: Instant,
    is_terminal: bool,
    in_logs: bool,
}

impl Status {
    /// A report that only a terminal shows.
    pub fn on_a_terminal() -> Status {
        Status { told: Instant::now(), is_terminal: std::io::stderr().is_terminal(), in_logs: false }
    }
    /// A report that adds a line to a log now and then.
    pub fn also_in_logs() -> Status {
        Status { in_logs: true, ..Status::on_a_terminal() }
    }

    /// Shows the smallest run so far, if it is time.
    pub fn show_shrinking(&mut self, Shrinking { events, entries, spent, budget, .. }: Shrinking) {
        let share = (100 * spent / budget.max(1)).min(100);
        self.show(format_args!("shrinking: {events} events, {entries} timeline entries, {share}% of the budget"));
    }

    /// Shows these words, if it is time.
    pub fn show(&mut self, words: impl std::fmt::Display) {
        let every = if self.is_terminal { EVERY } else { EVERY_IN_LOGS };
        if self.told.elapsed() < every {
            return;
        }
        self.told = Instant::now();
        let line = netsplit_text::line(&words.to_string()).to_string();
        if self.is_terminal {
            draw(&format!("{line}; Ctrl-C stops"));
        } else if self.in_logs {
            remark(&line);
        }
    }
}
