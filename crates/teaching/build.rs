//! Reads the course's file and those that it lists, and writes the tables of `src/contents.rs`. So a lesson, a puzzle or a chapter
//! needs only its own file, and its line in the course.

use std::error::Error;
use std::path::Path;
use std::{env, fs};
use toml::de::{DeTable, DeValue};

const COURSE: &str = "course/course.toml";

type Failure = Box<dyn Error>;

/// The rows of each table, as Rust.
#[derive(Default)]
struct Tables {
    lessons: String,
    puzzles: String,
    subjects: String,
    texts: String,
    chapters: String,
    readings: String,
}

fn main() -> Result<(), Failure> {
    let root = &env::current_dir()?;
    for folder in ["course", "lessons", "puzzles"] {
        println!("cargo::rerun-if-changed={}", root.join(folder).display());
    }
    let mut tables = Tables::default();
    let course = fs::read_to_string(root.join(COURSE))?;
    for section in list(&parse(&course)?, "section") {
        for item in list(section, "items").filter_map(DeValue::as_str) {
            let added = match item.split_once('/') {
                Some(("lesson", name)) => tables.add_lesson(root, name),
                Some(("chapter", name)) => tables.add_chapter(root, name),
                _ => Ok(()),
            };
            added.map_err(|why| format!("{COURSE} lists {item}: {why}"))?;
        }
    }
    tables.write(Path::new(&env::var("OUT_DIR")?))
}

impl Tables {
    fn add_lesson(&mut self, root: &Path, name: &str) -> Result<(), Failure> {
        let puzzle = root.join(format!("puzzles/{name}.toml"));
        let (path, names) = match puzzle.is_file() {
            true => (puzzle, &mut self.puzzles),
            false => (root.join(format!("lessons/{name}.toml")), &mut self.lessons),
        };
        let text = fs::read_to_string(&path)?;
        let file = parse(&text)?;
        let of_gallery = file.get("scenario").and_then(|name| name.get_ref().as_str()?.split('/').next());
        let protocol = of_gallery.or(text_at(&file, "scenario", "protocol")).ok_or("its `scenario` has no protocol")?;
        *names += &format!("{name:?},\n");
        self.subjects += &format!("({name:?}, {protocol:?}, {:?}),\n", text_at(&file, "puzzle", "bug"));
        self.texts += &format!("({name:?}, include_str!({:?})),\n", path.to_string_lossy());
        Ok(())
    }

    fn add_chapter(&mut self, root: &Path, name: &str) -> Result<(), Failure> {
        let path = root.join(format!("course/{name}.toml"));
        let text = fs::read_to_string(&path)?;
        let file = parse(&text)?;
        let protocols = Vec::from_iter(list(&file, "articles").filter_map(DeValue::as_str));
        self.chapters += &format!("Chapter {{ name: {name:?}, protocols: &{protocols:?} }},\n");
        self.readings += &format!("({name:?}, include_str!({:?})),\n", path.to_string_lossy());
        Ok(())
    }

    fn write(self, folder: &Path) -> Result<(), Failure> {
        let Tables { lessons, puzzles, subjects, texts, chapters, readings } = self;
        for (name, rows) in [
            ("lessons", lessons),
            ("puzzles", puzzles),
            ("subjects", subjects),
            ("texts", texts),
            ("chapters", chapters),
            ("readings", readings),
        ] {
            fs::write(folder.join(format!("{name}.rs")), format!("&[\n{rows}]"))?;
        }
        Ok(())
    }
}

fn parse(text: &str) -> Result<DeValue<'_>, Failure> {
    Ok(DeValue::Table(DeTable::parse(text).map_err(|error| error.to_string())?.into_inner()))
}

fn list<'a, 'i>(table: &'a DeValue<'i>, key: &str) -> impl Iterator<Item = &'a DeValue<'i>> {
    let items = table.get(key).and_then(|value| value.get_ref().as_array());
    items.into_iter().flatten().map(|item| item.get_ref())
}

fn text_at<'a>(file: &'a DeValue<'_>, table: &str, key: &str) -> Option<&'a str> {
    file.get(table)?.get_ref().get(key)?.get_ref().as_str()
}
