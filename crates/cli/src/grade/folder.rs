//! Lists a class's folder or zip file: a folder, a file or some files for each student.

use super::file::{File, is_ignored};
use super::{archive, names};
use crate::io_error::describe;
use netsplit_program::javascript::LIBRARY;
use std::collections::BTreeMap;
use std::path::Path;
use unicode_normalization::UnicodeNormalization;
use walkdir::WalkDir;

/// What one student has handed in at one time.
#[derive(Clone)]
pub struct Entry {
    /// The name of its folder, or of its first file...
    pub name: String,
    /// ...and where the teacher finds that.
    pub source: String,
    pub is_folder: bool,
    pub files: Vec<File>,
}

impl Entry {
    /// A file, or a folder with all its files. A symbolic link is left out, because it may lead to somebody else's solution.
    pub fn at(path: &Path) -> Entry {
        let File { name, source, .. } = File::at(path);
        let mut files = Vec::new();
        let all = WalkDir::new(path).follow_root_links(false).sort_by_file_name().into_iter();
        let all = all.filter_entry(|it| it.depth() == 0 || !is_ignored(&it.file_name().to_string_lossy()));
        for found in all.flatten().filter(|it| it.file_type().is_file()) {
            let mut file = File::at(found.path());
            if found.depth() > 0 {
                file.name = found.path().strip_prefix(path).unwrap_or(path).to_string_lossy().replace('\\', "/");
            }
            files.push(file);
        }
        Entry { name, source, is_folder: path.is_dir() && !path.is_symlink(), files }
    }

    pub fn of(file: File) -> Entry {
        Entry { name: file.name.clone(), source: file.source.clone(), is_folder: false, files: vec![file] }
    }

    /// The entries inside a folder or a zip file; none for other files.
    pub fn open(&self) -> Result<Vec<Entry>, String> {
        let files = match self.files.as_slice() {
            files if self.is_folder => files.to_vec(),
            [zip] if archive::is_zip(&zip.name) => archive::unpack(zip, &mut archive::Usage::default())?,
            _ => Vec::new(),
        };
        let entry = |file: File| {
            let Some((folder, name)) = file.name.split_once('/') else { return Entry::of(file) };
            let files = vec![File { name: name.to_owned(), ..file.clone() }];
            Entry { name: folder.to_owned(), source: format!("{}/{folder}", self.source), is_folder: true, files }
        };
        Ok(joined(files.into_iter().map(entry).collect()))
    }
}

/// The entries of a folder or a zip file, by name.
pub fn entries(path: &Path) -> Result<Vec<Entry>, String> {
    let all = if path.is_dir() { joined(listed(path, "")?) } else { Entry::of(File::at(path)).open()? };
    if all.is_empty() { Err("the folder is empty".to_owned()) } else { Ok(all) }
}

/// The file or folder at a path among these entries. Nothing outside them can be named.
pub fn find(entries: &[Entry], path: &str) -> Option<Entry> {
    // macOS separates accents from their letters.
    let is_called = |entry: &Entry, name: &str| {
        let loose = entry.files.iter().filter(|_| !entry.is_folder).map(|file| &file.name);
        loose.chain([&entry.name]).any(|own| own.nfc().eq(name.nfc()))
    };
    let mut parts = path.split(['/', '\\']).filter(|part| !["", "."].contains(part));
    let first = parts.next()?;
    let mut found = entries.iter().find(|entry| is_called(entry, first))?.clone();
    for part in parts {
        found = found.open().ok()?.into_iter().find(|entry| is_called(entry, part))?;
    }
    Some(found)
}

/// The whole upload that a file belongs to, if a platform has named it.
pub fn upload_of(path: &Path) -> Option<Entry> {
    let name = File::at(path).name;
    let folder = path.parent().filter(|it| *it != Path::new("")).unwrap_or(Path::new("."));
    let all = joined(listed(folder, names::exported(&name)?.prefix).ok()?);
    all.into_iter().find(|entry| entry.files.iter().any(|file| file.name == name))
}

fn listed(folder: &Path, prefix: &str) -> Result<Vec<Entry>, String> {
    let mut all = Vec::new();
    for found in folder.read_dir().map_err(|error| describe(&error))? {
        let found = found.map_err(|error| describe(&error))?;
        let name = found.file_name().to_string_lossy().into_owned();
        if name.starts_with(prefix) && !is_ignored(&name) {
            all.push(Entry::at(&found.path()));
        }
    }
    Ok(all)
}

/// Joins the files of each folder, and those that a platform has marked as one upload.
fn joined(mut all: Vec<Entry>) -> Vec<Entry> {
    all.retain(|entry| entry.name != LIBRARY.0);
    all.sort_by(|one, other| one.name.cmp(&other.name));
    let mut uploads: BTreeMap<String, Entry> = BTreeMap::new();
    for entry in all {
        let key = match names::exported(&entry.name) {
            Some(exported) if !entry.is_folder => exported.prefix.to_owned(),
            _ => entry.name.clone(),
        };
        if let Some(upload) = uploads.get_mut(&key) {
            upload.files.extend(entry.files);
        } else {
            uploads.insert(key, entry);
        }
    }
    uploads.into_values().collect()
}
