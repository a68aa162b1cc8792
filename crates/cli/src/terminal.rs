//! The terminal behind standard output: its colours and its width. A pipe or a file gets neither, unless `CLICOLOR_FORCE` or
//! `COLUMNS` asks for them.

use netsplit_text::Printed;
use std::io::{self, IsTerminal, Write};
use std::sync::LazyLock;

/// Nothing fits into fewer columns.
const NARROWEST: usize = 40;
const RESET: &str = "\x1b[0m";

static HAS_COLOUR: LazyLock<bool> = LazyLock::new(|| {
    let is_able = io::stdout().is_terminal()
        && anstyle_query::clicolor() != Some(false)
        && anstyle_query::windows::enable_ansi_colors().unwrap_or_else(anstyle_query::term_supports_color);
    !anstyle_query::no_color() && (is_able || anstyle_query::clicolor_force())
});

/// How a text stands out. Colour is never the only sign.
#[derive(Clone, Copy)]
pub enum Style {
    Strong,
    Faint,
    Good,
    Bad,
    Doubtful,
    Noted,
}

impl Style {
    const ALL: [Style; 6] = [Style::Strong, Style::Faint, Style::Good, Style::Bad, Style::Doubtful, Style::Noted];

    fn escape(self) -> &'static str {
        match self {
            Style::Strong => "\x1b[1m",
            Style::Faint => "\x1b[2m",
            Style::Good => "\x1b[32m",
            Style::Bad => "\x1b[31m",
            Style::Doubtful => "\x1b[33m",
            Style::Noted => "\x1b[36m",
        }
    }

    /// That of a verdict.
    pub fn of(holds: Option<bool>) -> Style {
        match holds {
            Some(true) => Style::Good,
            Some(false) => Style::Bad,
            None => Style::Doubtful,
        }
    }

    /// The text in this style, if standard output has colours.
    pub fn paint(self, text: &str) -> String {
        if *HAS_COLOUR && !text.is_empty() { format!("{}{text}{RESET}", self.escape()) } else { text.to_owned() }
    }
}

/// The last line of a run or a test.
pub fn verdict(holds: Option<bool>, text: &str) -> String {
    Style::of(holds).paint(&format!("verdict: {text}"))
}

/// The lines of a text that begins in some column. It is one line if standard output has no width.
pub fn wrapped(text: &str, column: usize) -> Vec<String> {
    let asked = std::env::var("COLUMNS").ok().and_then(|columns| columns.parse().ok());
    let own = || terminal_size::terminal_size_of(io::stdout()).map(|(width, _)| usize::from(width.0));
    let Some(width) = asked.filter(|columns| *columns > 0).or_else(own) else { return vec![text.to_owned()] };
    let options = textwrap::Options::new(width.max(NARROWEST).saturating_sub(column))
        .subsequent_indent(if column > 0 { "  " } else { "" })
        .word_splitter(textwrap::WordSplitter::NoHyphenation);
    textwrap::wrap(text, options).into_iter().map(Into::into).collect()
}

/// Standard output. What files and links hold must not command the terminal, so only our own styles pass.
pub struct Output<W>(pub W);

impl<W: Write> Write for Output<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        for piece in bytes.chunk_by(|_, next| *next != RESET.as_bytes()[0]) {
            let mut escapes = Style::ALL.map(Style::escape).into_iter().chain([RESET]);
            let own = escapes.find(|escape| *HAS_COLOUR && piece.starts_with(escape.as_bytes())).unwrap_or_default();
            self.0.write_all(own.as_bytes())?;
            Printed(&mut self.0).write_all(&piece[own.len()..])?;
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}
