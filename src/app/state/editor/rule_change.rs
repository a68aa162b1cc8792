//! How the editor's text differs from the protocol whose rules the reader changes.

use netsplit_run::Scenario;
use netsplit_run::edits::{Edit, edits};
use netsplit_script::{Changed, appendix_line};
use netsplit_teaching::changed_rule;

pub(crate) struct RuleChange {
    /// The scenario with the unchanged script.
    pub original: Scenario,
    pub edits: Vec<Edit>,
    pub changed: Changed,
    /// The line from which the text is folded when it opens.
    pub appendix_line: Option<u32>,
    /// Whether the reader has asked about this text.
    pub is_asked: bool,
}

impl RuleChange {
    /// Nothing if the scenario has no such script.
    pub fn of(scenario: &Scenario) -> Option<RuleChange> {
        scenario.script()?;
        let original = changed_rule::original(scenario)?;
        Some(RuleChange {
            original,
            edits: Vec::new(),
            changed: Changed::Nothing,
            appendix_line: None,
            is_asked: false,
        })
    }

    pub fn original_script(&self) -> &str {
        self.original.script().unwrap_or_default()
    }

    /// Compares another text with the original.
    pub fn follow(&mut self, text: &str) {
        self.edits = edits(self.original_script(), text);
        self.changed = Changed::between(self.original_script(), text);
        // A fold must not hide an edit.
        let is_below_edits = |line: &u32| self.edits.iter().all(|edit| edit.line + edit.now.len() as u32 <= *line);
        self.appendix_line = appendix_line(text).filter(is_below_edits);
        self.is_asked = false;
    }
}
