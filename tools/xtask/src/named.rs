//! Files of the page that are named after what is in them, so that no cache takes one for the one before.

use std::fs;
use std::hash::{DefaultHasher, Hasher};
use std::path::Path;

use crate::Failure;

/// Writes such a file and gives its name, as in `styles-0123456789abcdef.css`.
pub fn write(folder: &Path, stem: &str, ending: &str, contents: &[u8]) -> Result<String, Failure> {
    let mut hasher = DefaultHasher::new();
    hasher.write(contents);
    let name = format!("{stem}-{:016x}.{ending}", hasher.finish());
    fs::write(folder.join(&name), contents).map_err(|error| format!("{name}: {error}"))?;
    Ok(name)
}
