//! Why a node cannot read its input.

use std::{fmt, io};

/// The number of characters that an error quotes of a line, and of a reason, which may repeat a value.
const QUOTED: usize = 400;

/// The input failed, or a message cannot be read. The text gives the reason and quotes the message.
pub struct Error(pub(crate) Cause);

pub(crate) enum Cause {
    Io(io::Error),
    NoInit,
    Unreadable { line: String, reason: serde_json::Error },
}

impl Error {
    pub(crate) fn io(error: io::Error) -> Error {
        Error(Cause::Io(error))
    }

    pub(crate) fn unreadable(line: &[u8], reason: serde_json::Error) -> Error {
        Error(Cause::Unreadable { line: shortened(String::from_utf8_lossy(line).trim()), reason })
    }
}

fn shortened(text: &str) -> String {
    match text.char_indices().nth(QUOTED) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.0 {
            Cause::Io(error) => write!(f, "cannot read standard input: {error}"),
            Cause::NoInit => write!(f, "the input ended before `init`. Run this program with `netsplit test --bin`"),
            Cause::Unreadable { line, reason } => {
                write!(f, "cannot read a message: {}. The message is: {line}", shortened(&reason.to_string()))
            }
        }
    }
}

/// The same text as `Display`, because this is what `main` and `unwrap` print.
impl fmt::Debug for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl std::error::Error for Error {}
