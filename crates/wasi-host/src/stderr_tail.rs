//! The last lines of standard error, and what they say about why a program stopped.

use netsplit_wasi_types::{Reason, Stop, shortened};

const LINES: usize = 20;
const CHARACTERS: usize = 300;

/// Go's runtime exits with this code after a panic or a fatal error.
const GO_FAILED: Reason = Reason::Exited { code: 2 };

#[derive(Default)]
pub struct StderrTail {
    lines: Vec<String>,
    /// The first lines of a crash report of Go's. It prints the message and then the stacks, which can be long.
    go_report: Vec<String>,
}

impl StderrTail {
    pub fn extend(&mut self, lines: &[String]) {
        self.lines.extend(lines[lines.len().saturating_sub(LINES)..].iter().map(|line| shortened(line, CHARACTERS)));
        self.lines.drain(..self.lines.len().saturating_sub(LINES));
        for line in lines {
            if line.starts_with("panic: ") || line.starts_with("fatal error: ") {
                self.go_report = vec![shortened(line, CHARACTERS)];
            } else if (1..LINES).contains(&self.go_report.len()) {
                self.go_report.push(shortened(line, CHARACTERS));
            }
        }
    }

    pub fn stop(&self, reason: Reason) -> Stop {
        match self.go_report.first() {
            Some(message) if reason == GO_FAILED => {
                let reason = if message.ends_with("deadlock!") { Reason::Deadlocked } else { Reason::Panicked };
                Stop { reason, stderr: self.go_report.clone() }
            }
            _ => Stop { reason, stderr: self.lines.clone() },
        }
    }
}
