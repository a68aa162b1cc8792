//! What an editor shows besides its text. The other side is `www/editor/settings.d.ts`.

use netsplit_run::edits::Edit;
use serde::Serialize;
use std::ops::{Range, RangeInclusive};

#[derive(Clone, Default, PartialEq, Serialize)]
pub(crate) struct Settings {
    pub syntax: Syntax,
    pub mode: Mode,
    /// While this number stays, the history outlasts the editor's element. Syntax and mode change only with it.
    pub document: Option<u32>,
    /// The accessible name.
    pub label: String,
    /// The accessible description. An id would not reach into the shadow root.
    pub description: String,
    pub diagnostics: Vec<Diagnostic>,
    pub marks: Marks,
    /// How the text differs from its original, if that is to be marked.
    pub edits: Vec<Edit>,
    /// The line from which a document is folded when it opens, and what stands in its place.
    pub appendix: Option<(u32, &'static str)>,
}

#[derive(Clone, Copy, Default, PartialEq, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Syntax {
    JavaScript,
    Script,
    #[default]
    Toml,
}

#[derive(Clone, Copy, Default, PartialEq, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Mode {
    /// Tab indents and completes, and Escape frees it.
    Code,
    /// Tab and Escape belong to the dialog around it.
    #[default]
    File,
    /// Undo also belongs to the dialog, whose form changes the same text.
    Form,
    ReadOnly,
}

/// A mistake or a warning, at a span in UTF-16 units.
#[derive(Clone, PartialEq, Serialize)]
pub(crate) struct Diagnostic {
    from: u32,
    to: u32,
    pub severity: Severity,
    message: String,
}

#[derive(Clone, Copy, PartialEq, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Severity {
    Error,
    Warning,
}

impl Diagnostic {
    pub fn new(severity: Severity, span: Range<u32>, message: impl Into<String>) -> Diagnostic {
        Diagnostic { from: span.start, to: span.end, severity, message: message.into() }
    }
}

/// The lines that ran, counted from 1.
#[derive(Clone, Default, PartialEq, Serialize)]
pub(crate) struct Marks {
    /// They have a bar in the gutter.
    pub handlers: Vec<RangeInclusive<u32>>,
    /// Lightly tinted.
    pub statements: Vec<u32>,
    /// Strongly marked, with a sign in the gutter.
    pub lines: Vec<u32>,
    /// Stands at the right of the first handler's first line, or else of the first line.
    pub label: String,
    /// The line that has changed the value which somebody follows, and what stands at its right.
    pub writer: Option<(u32, String)>,
    /// The line of an exception.
    pub thrown: Option<u32>,
    /// Any id, and a line. When this changes, the editor scrolls to the line.
    pub reveal: Option<(u32, u32)>,
}
