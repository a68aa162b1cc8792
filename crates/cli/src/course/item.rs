//! Opens an item of a course as the page does, from the files of the teacher's folder.

use crate::input::{self, LessonFile, labs};
use crate::published::Source;
use crate::site;
use netsplit_run::file::Kind;
use netsplit_run::{Scenario, file, gallery};
use netsplit_teaching::address::{Address, AddressError, SitePath};
use netsplit_text::words::{listed, nearest};

const NO_ITEM: &str = "a course cannot be an item of a course";

/// An item that opens.
pub enum Item {
    /// A teacher's own lesson or notes.
    Lesson(LessonFile),
    /// A run, which may be that of an exercise or a lab.
    Run { scenario: Box<Scenario>, is_own: bool },
    /// There is no more to check.
    Other,
}

/// Opens an item of the course file with this path.
pub fn open(written: &str, course: &str, files: &[Source]) -> Result<Item, String> {
    let course = SitePath::new(course).map_err(mistake)?;
    let fragment = Address::fragment_of_item(written, Some(&course)).map_err(mistake)?;
    let (address, _) = Address::parse(&fragment).map_err(|error| {
        let file = course.beside(&format!("{fragment}.toml"));
        match error {
            _ if file.is_ok_and(|file| find(&file, files).is_ok()) => {
                format!("a file needs its ending: write {fragment}.toml")
            }
            error => mistake(error),
        }
    })?;
    match address {
        Address::File(path) => open_file(&path, files),
        Address::OwnLesson(text) => Ok(Item::Lesson(text.into())),
        Address::Notes(text, run) => Ok(Item::Lesson(LessonFile { run, ..text.into() })),
        Address::Scenario(_) | Address::Lab(_) => run(&address.to_string(), false),
        Address::Link(_) => run(&fragment, true),
        Address::Chapter(_) | Address::Lesson(_) | Address::Puzzle(_) | Address::Theory(_) | Address::Program => {
            Ok(Item::Other)
        }
        Address::Practice(_) | Address::Problem(..) | Address::Mixed(_) | Address::Review | Address::Worksheet => {
            Ok(Item::Other)
        }
        Address::Course | Address::List(_) => Err(NO_ITEM.to_owned()),
        Address::Log => Err("no address holds a log. List its file".to_owned()),
    }
}

/// An error in the few words that follow an item's name.
fn mistake(error: AddressError) -> String {
    match error {
        AddressError::Unknown { kind, name } if name.meant.is_some() => {
            format!("no such {}{}", kind.en, meant(name.meant))
        }
        AddressError::Unknown { kind, name } => {
            format!("no such {}. There are {}", kind.en, listed(name.known.iter().map(String::as_str)))
        }
        AddressError::NoScenario(name) => format!("no such scenario{}", meant(gallery::nearest(&name))),
        AddressError::Link(_) | AddressError::NoLink | AddressError::Path(_) | AddressError::Seed(_) => {
            error.to_string()
        }
    }
}

fn meant(name: Option<impl std::fmt::Display>) -> String {
    name.map(|name| format!(" (did you mean {name}?)")).unwrap_or_default()
}

fn run(given: &str, is_own: bool) -> Result<Item, String> {
    let input = input::read_to_print(given).map_err(|error| error.to_string())?;
    Ok(Item::Run { scenario: input.scenario.into(), is_own })
}

/// Where a file is. Capitals count, as they do on most web servers.
pub fn find(file: &SitePath, files: &[Source]) -> Result<String, String> {
    let name = file.as_str();
    let own = files.iter().find(|(it, _)| it == name).map(|(_, path)| path.clone());
    let path = own.or_else(|| Some(site::release_folder().ok()?.join(name)).filter(|path| path.is_file()));
    let names: Vec<_> = files.iter().map(|(name, _)| name.as_str()).collect();
    path.map(|path| path.display().to_string()).ok_or_else(|| format!("no such file{}", meant(nearest(name, &names))))
}

fn open_file(file: &SitePath, files: &[Source]) -> Result<Item, String> {
    let (name, path) = (file.as_str(), find(file, files)?);
    let opened = || run(&path, true).map_err(|why| why.replace(&format!("{path}: "), ""));
    if !name.ends_with(".toml") {
        return if name.ends_with(".script") || name.ends_with(".netsplit") { opened() } else { Ok(Item::Other) };
    }
    let text = input::file_text(&path).transpose().map_err(|error| error.to_string())?.unwrap_or_default();
    match file::kind(&text) {
        Kind::Lesson => return Ok(Item::Lesson(text.into())),
        Kind::Course => return Err(NO_ITEM.to_owned()),
        _ => {}
    }
    if let Some(other) = labs::needed_file(&text)? {
        let found = file.beside(&other).map_err(mistake).and_then(|other| find(&other, files));
        found.map_err(|why| format!("it names {other}: {why}"))?;
    }
    opened()
}
