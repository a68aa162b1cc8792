//! `netsplit site`: writes the files that `netsplit serve` would serve into one folder, for any web server.

use crate::args::SiteArgs;
use crate::input::InputError;
use crate::serve::inside;
use crate::{CommandError, ExitStatus, remark, site};
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use walkdir::{DirEntry, WalkDir};

/// The warning names at most so many files.
const MOST_NAMED: usize = 20;

/// A file's path from its folder, with `/`, and the path that it is read from.
type Source = (String, PathBuf);

/// Writes the site and a person's own files. Whatever can be refused is refused before the first file is written.
pub fn write(how: &SiteArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let (built, own) = sources(how).map_err(InputError::Unknown)?;
    for (name, from) in built.iter().chain(&own) {
        let to = how.output.join(name);
        let mut from = File::open(from).map_err(|error| InputError::Unreadable(from.display().to_string(), error))?;
        let copied = fs::create_dir_all(to.parent().unwrap_or(&how.output))
            .and_then(|()| io::copy(&mut from, &mut File::create_new(&to)?));
        copied.map_err(|error| CommandError::File(to.display().to_string(), error))?;
    }
    if !own.is_empty() {
        let names: Vec<_> = own.iter().take(MOST_NAMED).map(|(name, _)| name.as_str()).collect();
        let more = if own.len() > MOST_NAMED { format!(" and {} more", own.len() - MOST_NAMED) } else { String::new() };
        remark(&format!(
            "warning: everybody who can open the page can read these files, so check that none holds solutions or grades: \
             {}{more}",
            names.join(", ")
        ));
    }
    let yours = if own.is_empty() { String::new() } else { format!(", and {} of your files", own.len()) };
    writeln!(out, "{} holds the site{yours}. It works under any path of a web server.", how.output.display())?;
    Ok(ExitStatus::Well)
}

/// The files of the site, and the person's own.
fn sources(how: &SiteArgs) -> Result<(Vec<Source>, Vec<Source>), String> {
    let is_empty = fs::read_dir(&how.output).is_ok_and(|mut entries| entries.next().is_none());
    if how.output.symlink_metadata().is_ok() && !is_empty {
        return Err(format!("{} exists and is no empty folder. Remove it, or name another", how.output.display()));
    }
    let site = site::find(how.site.as_deref())?;
    let own = how.folder.as_deref().map(|folder| files(&site::folder(folder)?)).transpose()?.unwrap_or_default();
    let is_taken = |name: &&String| {
        let path = site.join(name);
        path.exists() || path.ancestors().any(Path::is_file)
    };
    if let Some(name) = own.iter().map(|(name, _)| name).find(is_taken) {
        return Err(format!("your file {name} clashes with one of the site. Rename it, or move it into a folder"));
    }
    Ok((files(&site)?, own))
}

/// The files below a folder, without hidden ones, and without copies of the site that an earlier call has written there.
fn files(folder: &Path) -> Result<Vec<Source>, String> {
    let name = |entry: &DirEntry| {
        let parts = entry.path().strip_prefix(folder).unwrap_or(entry.path()).iter();
        parts.map(|part| part.to_string_lossy()).collect::<Vec<_>>().join("/")
    };
    let is_wanted = |entry: &DirEntry| {
        let why = match inside(folder, &name(entry)) {
            _ if entry.depth() == 0 => return true,
            _ if is_hidden(entry.path()) => return false,
            None => "it leads out of the folder or to a hidden file, or no address can name it",
            Some(path) if site::is_site(&path) => "it is a copy of the site",
            Some(_) => return true,
        };
        remark(&format!("{} is left out: {why}", name(entry)));
        false
    };
    let mut found = Vec::new();
    for entry in WalkDir::new(folder).follow_links(true).sort_by_file_name().into_iter().filter_entry(is_wanted) {
        match entry {
            Ok(entry) if entry.file_type().is_file() => found.push((name(&entry), entry.into_path())),
            Ok(_) => {}
            // The lock file of an editor is a hidden link that leads nowhere.
            Err(error) if error.depth() > 0 && error.path().is_some_and(is_hidden) => {}
            Err(error) => return Err(error.to_string()),
        }
    }
    Ok(found)
}

fn is_hidden(path: &Path) -> bool {
    path.file_name().is_some_and(|name| name.as_encoded_bytes().starts_with(b"."))
}
