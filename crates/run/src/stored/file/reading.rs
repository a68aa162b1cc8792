//! Parses the reading of a chapter. Only Netsplit has such files, so this is no public item.

use super::{FileError, at, document, read};
use crate::chapter::Reading;

/// Parses the reading of a chapter.
///
/// # Errors
/// What is wrong with it, and where.
pub fn parse_reading(text: &str) -> Result<Reading, FileError> {
    read::reading(&document(text)?).map_err(|bad| at(text, bad.span, *bad.misread))
}
