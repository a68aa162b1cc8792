//! `netsplit site`: writes the files that `netsplit serve` would serve into one folder, for any web server.

use crate::args::SiteArgs;
use crate::input::InputError;
use crate::published::{MANIFEST, Source, files};
use crate::serve::inside;
use crate::{CommandError, ExitStatus, course, remark, site};
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

/// The warning names at most so many files.
const MOST_NAMED: usize = 20;

/// Writes the site and a person's own files. Whatever can be refused is refused before the first file is written.
pub fn write(how: &SiteArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let (built, own) = sources(how).map_err(InputError::Unknown)?;
    let new: Vec<_> = built.iter().chain(&own).collect();
    let old = replaced(how, &new).map_err(InputError::Unknown)?;
    course::check(course::courses(&own), &own, how.solutions.as_deref(), |item, finding| {
        if let Err(mistake) = finding {
            remark(&format!("warning: {item}: {mistake}"));
        }
        Ok(())
    })?;
    prepare(&how.output, &old, [&built, &own])
        .map_err(|error| CommandError::File(how.output.display().to_string(), error))?;
    for (name, from) in new {
        let to = how.output.join(name);
        let mut from = File::open(from).map_err(|error| InputError::Unreadable(from.display().to_string(), error))?;
        let copied = fs::create_dir_all(to.parent().unwrap_or(&how.output))
            .and_then(|()| io::copy(&mut from, &mut File::create_new(&to)?));
        copied.map_err(|error| CommandError::File(to.display().to_string(), error))?;
    }
    if !old.is_empty() {
        remark(&format!("replaced the earlier site in {}", how.output.display()));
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
    let site = site::find(how.site.as_deref())?;
    site::choose(&site);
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

/// The files that an earlier call has written into the output. Refuses if any other is in the way of the `new` ones.
fn replaced(how: &SiteArgs, new: &[&Source]) -> Result<BTreeSet<PathBuf>, String> {
    let output = &how.output;
    let is_empty = fs::read_dir(output).is_ok_and(|mut entries| entries.next().is_none());
    if is_empty || output.symlink_metadata().is_err() {
        return Ok(BTreeSet::new());
    }
    let shown = output.display();
    let manifest = fs::read_to_string(output.join(MANIFEST)).map_err(|_| {
        format!("{shown} is no empty folder, and has no {MANIFEST} from this command. Remove it, or name another")
    })?;
    let output = site::folder(output)?;
    if new.iter().any(|(_, from)| from.canonicalize().is_ok_and(|from| from.starts_with(&output))) {
        return Err(format!("{shown} holds files that are to be copied. Name another folder"));
    }
    if how.folder.is_none()
        && let Some(name) = manifest.lines().skip_while(|line| !line.is_empty()).nth(1)
    {
        return Err(format!(
            "this would remove your files from {shown}, such as {name}. Name your course's folder, or remove {shown} first"
        ));
    }
    let own = |name| inside(&output, name).filter(|path| *path == output.join(name) && path.is_file());
    let old: BTreeSet<_> = manifest.lines().filter_map(own).collect();
    for (name, _) in new {
        let to = output.join(name);
        let is_in_way =
            |path: &&Path| !old.contains(*path) && path.symlink_metadata().is_ok_and(|it| *path == to || !it.is_dir());
        if let Some(other) = to.ancestors().find(is_in_way) {
            return Err(format!("{} is in the way, and this command did not write it. Remove it", other.display()));
        }
    }
    Ok(old)
}

/// Removes the old files, and lists the new ones before any is written. So an interrupted call can be repeated.
fn prepare(output: &Path, old: &BTreeSet<PathBuf>, new: [&[Source]; 2]) -> io::Result<()> {
    for path in old {
        fs::remove_file(path)?;
        // This ends at the output, which holds the manifest.
        let _is_not_empty = path.ancestors().skip(1).try_for_each(fs::remove_dir);
    }
    fs::create_dir_all(output)?;
    let lists = new.map(|files| files.iter().flat_map(|(name, _)| [name.as_str(), "\n"]).collect::<String>());
    fs::write(output.join(MANIFEST), lists.join("\n"))
}
