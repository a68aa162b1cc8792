//! Says why a file cannot be read or written, in the same words on every system.

use std::io::{Error, ErrorKind};

/// The reason, without the system's error number where there are words for it.
pub fn describe(error: &Error) -> String {
    match error.kind() {
        ErrorKind::NotFound => "no such file or folder",
        ErrorKind::PermissionDenied => "permission denied",
        ErrorKind::IsADirectory => "this is a folder, and a file is expected",
        ErrorKind::NotADirectory => "a part of this path is a file, and not a folder",
        ErrorKind::AlreadyExists => "it exists already",
        ErrorKind::InvalidFilename => "the name is too long or not valid",
        ErrorKind::ReadOnlyFilesystem => "the disk is read-only",
        ErrorKind::StorageFull => "the disk is full",
        ErrorKind::AddrInUse => "it is in use",
        _ => return error.to_string(),
    }
    .to_owned()
}
