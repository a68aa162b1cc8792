//! The terminal behind standard output: its colours and its width. A pipe or a file gets neither, unless `CLICOLOR_FORCE` or
//! `COLUMNS` asks for them.

use anstream::{AutoStream, ColorChoice};
use anstyle::{AnsiColor, Reset};
use netsplit_text::Printed;
use std::io::{self, BufWriter, ErrorKind, Write};
use std::sync::LazyLock;
use std::sync::atomic::{AtomicBool, Ordering};

/// Nothing fits into fewer columns.
const NARROWEST: usize = 40;
const ESCAPE: u8 = 0x1b;

static HAS_COLOUR: LazyLock<bool> = LazyLock::new(|| AutoStream::choice(&io::stdout()) != ColorChoice::Never);
/// The escape sequences that the command itself writes.
static OWN_ESCAPES: LazyLock<Vec<String>> =
    LazyLock::new(|| Style::ALL.iter().map(|style| style.ansi().to_string()).chain([Reset.to_string()]).collect());
static IS_CLOSED: AtomicBool = AtomicBool::new(false);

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

    fn ansi(self) -> anstyle::Style {
        match self {
            Style::Strong => anstyle::Style::new().bold(),
            Style::Faint => anstyle::Style::new().dimmed(),
            Style::Good => AnsiColor::Green.on_default(),
            Style::Bad => AnsiColor::Red.on_default(),
            Style::Doubtful => AnsiColor::Yellow.on_default(),
            Style::Noted => AnsiColor::Cyan.on_default(),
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
        if *HAS_COLOUR && !text.is_empty() { format!("{}{text}{Reset}", self.ansi()) } else { text.to_owned() }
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

/// Standard output. A closed pipe is no error: the command goes on to its verdict, and the rest of its output is dropped.
pub fn output() -> impl Write {
    // `Always` falls back on the console's own colours where Windows reads no escapes. `AlwaysAnsi` changes no byte.
    let choice = if *HAS_COLOUR { ColorChoice::Always } else { ColorChoice::AlwaysAnsi };
    Output(BufWriter::new(Pipe(AutoStream::new(io::stdout().lock(), choice))))
}

/// Whether the reader of standard output has gone. Work without an end stops then, with an exit code that is not 0.
pub fn is_closed() -> bool {
    IS_CLOSED.load(Ordering::Relaxed)
}

/// Takes all bytes, even if nobody reads them.
struct Pipe<W>(W);

impl<W: Write> Pipe<W> {
    fn unless_closed(&mut self, write: impl FnOnce(&mut W) -> io::Result<()>) -> io::Result<()> {
        if is_closed() {
            return Ok(());
        }
        match write(&mut self.0) {
            Err(error) if error.kind() == ErrorKind::BrokenPipe => {
                IS_CLOSED.store(true, Ordering::Relaxed);
                Ok(())
            }
            result => result,
        }
    }
}

impl<W: Write> Write for Pipe<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.unless_closed(|out| out.write_all(bytes))?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.unless_closed(W::flush)
    }
}

/// What files and links hold must not command the terminal, so only our own styles pass.
struct Output<W>(W);

impl<W: Write> Write for Output<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        for piece in bytes.chunk_by(|_, next| *next != ESCAPE) {
            let mut escapes = OWN_ESCAPES.iter().map(String::as_str);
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
