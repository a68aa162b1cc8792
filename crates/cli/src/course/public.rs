//! The files that get published with a course: those that it names, links to or lists. All others stay private.

use super::item;
use crate::input;
use crate::published::Source;
use netsplit_run::file;
use netsplit_run::file::Kind;
use netsplit_teaching::address::{Address, SitePath};
use std::collections::BTreeSet;

/// What some courses lead to.
pub struct Public<'a> {
    /// All files of the teacher's folder.
    folder: &'a [Source],
    reached: BTreeSet<&'a str>,
    /// The TOML files whose content is yet to be followed.
    unread: Vec<&'a Source>,
    /// Links and listed files that lead nowhere, each after the name of the file that has it.
    pub mistakes: Vec<(String, String)>,
}

impl<'a> Public<'a> {
    /// Follows the course files with these names.
    pub fn of(courses: &[String], folder: &'a [Source]) -> Public<'a> {
        let mut public = Public { folder, reached: BTreeSet::new(), unread: Vec::new(), mistakes: Vec::new() };
        for name in courses {
            public.add(|file| file == name);
        }
        while let Some((name, path)) = public.unread.pop() {
            // The check of an item says why it cannot be read.
            if let (Ok(name), Some(Ok(text))) = (SitePath::new(name), input::file_text(&path.to_string_lossy())) {
                public.follow(&name, &text);
            }
        }
        public
    }

    /// The public files, and the private ones.
    pub fn partition(&self) -> (Vec<Source>, Vec<Source>) {
        self.folder.iter().cloned().partition(|(name, _)| self.reached.contains(name.as_str()))
    }

    /// Adds the files whose names are wanted. Returns whether there is one.
    fn add(&mut self, is_wanted: impl Fn(&str) -> bool) -> bool {
        let mut has_any = false;
        for source @ (name, _) in self.folder.iter().filter(|(name, _)| is_wanted(name)) {
            has_any = true;
            if self.reached.insert(name) && name.ends_with(".toml") {
                self.unread.push(source);
            }
        }
        has_any
    }

    fn follow(&mut self, path: &SitePath, text: &str) {
        if file::kind(text) == Kind::Course {
            self.follow_course(path, text);
        } else if let Ok(Some(other)) = input::labs::needed_file(text)
            && let Ok(other) = path.beside(&other)
        {
            self.add(|name| name == other.as_str());
        }
        self.follow_links(path, text);
    }

    fn follow_course(&mut self, path: &SitePath, text: &str) {
        let Ok(course) = file::course(text) else { return };
        for written in course.sections.iter().flat_map(|section| &section.items) {
            if let Ok(fragment) = Address::fragment_of_item(written, Some(path)) {
                self.follow_address(path, &fragment);
            }
        }
        for written in &course.files {
            let is_there = path.beside(written.trim_end_matches('/')).is_ok_and(|listed| {
                let folder = format!("{}/", listed.as_str());
                self.add(|name| name == listed.as_str() || name.starts_with(&folder))
            });
            if !is_there {
                let why = format!("`files` lists {written}, but there is no such file or folder beside it or below");
                self.mistakes.push((path.as_str().to_owned(), why));
            }
        }
    }

    fn follow_links(&mut self, path: &SitePath, text: &str) {
        for string in file::strings(text) {
            for fragment in string.split("](#").skip(1).filter_map(until_closing_bracket) {
                if let Some(linked) = self.follow_address(path, fragment)
                    && let Err(why) = item::find(&linked, self.folder)
                {
                    self.mistakes.push((path.as_str().to_owned(), format!("it links to {}: {why}", linked.as_str())));
                }
            }
        }
    }

    /// Returns the file that the address names.
    fn follow_address(&mut self, from: &SitePath, fragment: &str) -> Option<SitePath> {
        match Address::parse(fragment).ok()?.0 {
            Address::File(path) => {
                self.add(|name| name == path.as_str());
                return Some(path);
            }
            Address::OwnLesson(text) | Address::Notes(text, _) => self.follow_links(from, &text),
            _ => {}
        }
        None
    }
}

/// The target of a link in Markdown, which may hold pairs of brackets.
fn until_closing_bracket(text: &str) -> Option<&str> {
    let mut open = 1;
    let end = text.find(|sign| {
        open += i32::from(sign == '(') - i32::from(sign == ')');
        open == 0
    })?;
    Some(&text[..end])
}
