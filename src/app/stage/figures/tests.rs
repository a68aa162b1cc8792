//! Draws every note and every lesson's step, on a laptop and on a phone, in both languages. Each text must be readable, and the
//! figure must have the nodes and the values that the sentence marks.
//!
//! With `NETSPLIT_FIGURES=FOLDER`, it also writes the figures there, and their flaws, to be looked at (docs/recipes.md).
//!
//! `crates/draw/src/surface/` finds the unreadable texts, with the letters' widths of `crates/draw/src/metrics/inter.rs`. A text is
//! unreadable if it is cut, lies on another, or is crossed or covered.

use super::*;
use netsplit_analysis::picture::{Partition, value_text};
use netsplit_draw::geometry::Point;
use netsplit_protocols::picture::PictureKind;
use netsplit_teaching::lesson;
use netsplit_teaching::lesson::{Piece, pieces, plain};
use std::path::{Path, PathBuf};

/// The figure's size in windows of 1366x650 and 390x844. A lesson's words take more of a phone than a note's do.
const LAPTOP: (f64, f64) = (1068.0, 558.0);
const PHONE: (f64, f64) = (390.0, 608.0);
const PHONE_IN_LESSON: (f64, f64) = (390.0, 533.0);

fn formats(phone: (f64, f64)) -> [Format; 4] {
    [(LAPTOP, Language::En), (LAPTOP, Language::Zh), (phone, Language::En), (phone, Language::Zh)]
        .map(|(size, lang)| Format { size, lang })
}

/// A figure in one format.
struct Drawn {
    /// The note or the step.
    name: String,
    format: Format,
    sentence: String,
    /// The name of its picture, and whether the network is partitioned, to choose figures for a contact sheet.
    subject: String,
    /// The names of the nodes that it marks, and the words on their tags.
    marked: Vec<String>,
    /// The words of the tags that do not clearly belong to their nodes.
    stray_tags: Vec<String>,
    recording: Recording,
}

impl Drawn {
    fn all_of(name: &str, mut figure: Figure) -> Vec<Drawn> {
        let recordings = figure.record(&Palette::of_site()[0]);
        let partition = if Partition::of(figure.run).groups.is_empty() { "" } else { " partition" };
        let one = |(recording, (format, picture)): (Recording, &(Format, RunPicture))| Drawn {
            name: format!("{name} {}", figure.place + 1),
            format: *format,
            sentence: format.lang.either(figure.text).to_owned(),
            subject: format!("{}{partition}", picture.kind.name()),
            marked: picture.marked_words(figure.run),
            stray_tags: picture.stray_tags(),
            recording,
        };
        recordings.into_iter().zip(figure.pictures.iter()).map(one).collect()
    }

    /// Each flaw, after its name. A step that plays may mark the values that it ends with, in the figure `after` it.
    fn flaws(&self, after: Option<&Drawn>) -> Vec<String> {
        let (background, lang) = (&Palette::of_site()[0].surface, self.format.lang);
        let mut found: Vec<(String, Point)> =
            self.recording.flaws(background).into_iter().map(|(flaw, at)| (flaw.to_string(), at)).collect();
        let mut missing: Vec<String> = self.marked.iter().filter(|words| !self.has(words)).cloned().collect();
        for piece in pieces(&self.sentence) {
            let Piece::Value(value) = piece else { continue };
            let value = lang.pick(value_text(&value));
            if !self.has_value(&value) && !after.is_some_and(|after| after.has_value(&value)) {
                missing.push(value);
            }
        }
        found.extend(missing.into_iter().map(|it| (format!("{it} is not drawn"), Point::default())));
        found
            .extend(self.stray_tags.iter().map(|it| (format!("{it:?} could be another node's tag"), Point::default())));
        let label = format!("{} {} {lang:?}", self.name, self.format.size.0);
        let about = format!("{}\n{}", plain(&self.sentence).replace('\n', " "), self.subject);
        write(&label, &about, &self.recording.svg_file(background), &found);
        found.iter().map(|(flaw, _)| format!("{label}: {flaw}")).collect()
    }

    fn has(&self, words: &str) -> bool {
        self.recording.texts().any(|text| has_words(text, words))
    }

    /// A table has the key at the head of a row or a column, and the value in a cell.
    fn has_value(&self, value: &str) -> bool {
        let is_in_table = |(key, cell): (&str, &str)| self.has(key) && self.recording.texts().any(|text| text == cell);
        self.has(value) || value.split_once('=').is_some_and(is_in_table)
    }
}

fn assert_readable(flaws: &[Vec<String>]) {
    assert!(flaws.iter().all(Vec::is_empty), "{}", flaws.concat().join("\n"));
}

/// Whether a text has these words, and not just as a part of a longer name or number.
fn has_words(text: &str, words: &str) -> bool {
    let is_in_word = |letter: char| letter.is_ascii_alphanumeric();
    text.match_indices(words)
        .any(|(at, _)| !text[..at].ends_with(is_in_word) && !text[at + words.len()..].starts_with(is_in_word))
}

fn write(name: &str, about: &str, svg: &str, flaws: &[(String, Point)]) {
    let Some(folder) = std::env::var_os("NETSPLIT_FIGURES").map(PathBuf::from) else { return };
    let file = folder.join(name.replace(['/', ' '], "_"));
    let flaws: String = flaws.iter().map(|(flaw, at)| format!("{:.0} {:.0} {flaw}\n", at.x, at.y)).collect();
    std::fs::create_dir_all(&folder).unwrap();
    std::fs::write(file.with_extension("svg"), svg).unwrap();
    std::fs::write(file.with_extension("txt"), format!("{about}\n{flaws}")).unwrap();
}

fn files_of_notes(folder: &Path, found: &mut Vec<PathBuf>) {
    for path in std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
        if path.is_dir() {
            files_of_notes(&path, found);
        } else if folder.ends_with("notes") && path.extension().is_some_and(|it| it == "toml") {
            found.push(path);
        }
    }
}

/// The flaws of the figures of some notes.
fn flaws_of_notes(name: &str, scenario: &Scenario, notes: &[Note], formats: &[Format]) -> Vec<Vec<String>> {
    let mut found = Vec::new();
    let mut see = |figure: Figure| found.extend(Drawn::all_of(name, figure).iter().map(|drawn| drawn.flaws(None)));
    of_notes(scenario, notes, formats, &mut see).unwrap();
    found
}

#[test]
fn the_figure_of_every_note_can_be_read_and_has_what_the_note_marks() {
    let (mut files, mut found, formats) = (Vec::new(), Vec::new(), formats(PHONE));
    files_of_notes(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../crates"), &mut files);
    files.sort();
    for path in files {
        let file = notes::read(&std::fs::read_to_string(path).unwrap(), None).unwrap();
        let name = &file.scenario.name;
        found.extend(flaws_of_notes(name, &file.scenario, &file.notes, &formats));
        let is_cards = |note: &Note| note.step.show.picture == PictureKind::Cards;
        let falls_back = file.notes.last().is_some_and(is_cards) && !file.notes.iter().all(is_cards);
        found.push(Vec::from_iter(
            falls_back.then(|| format!("{name} gives up its picture for cards at its last note")),
        ));
        if let Some(fixed) = &file.with_rule {
            let note = std::slice::from_ref(&fixed.note);
            found.extend(flaws_of_notes(&format!("{name} with the rule"), &fixed.scenario, note, &formats));
        }
    }
    assert!(found.len() > 500 * formats.len(), "{}", found.len());
    assert_readable(&found);
}

#[test]
fn the_figures_that_were_made_for_the_readings_can_be_read_and_have_what_their_notes_mark() {
    let mut found = Vec::new();
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../crates/teaching/course/figures");
    for path in std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
        let file = notes::read(&std::fs::read_to_string(&path).unwrap(), None).unwrap();
        let name = format!("figures/{}", path.file_stem().unwrap().display());
        found.extend(flaws_of_notes(&name, &file.scenario, &file.notes, &formats(PHONE_IN_LESSON)));
    }
    assert_readable(&found);
}

#[test]
fn the_figure_of_every_step_can_be_read_and_has_what_the_step_marks() {
    let mut found = Vec::new();
    for name in lesson::NAMES {
        let (text, mut steps) = (lesson::text(name).unwrap(), Vec::new());
        let mut see = |figure: Figure| steps.push(Drawn::all_of(&format!("lesson/{name}"), figure));
        of_lesson(text, &formats(PHONE_IN_LESSON), &mut see).unwrap();
        for (place, step) in lesson::read(text).unwrap().steps.iter().enumerate() {
            let after = steps.get(place + 1).filter(|_| !step.is_read());
            found.extend(steps[place].iter().enumerate().map(|(nth, drawn)| drawn.flaws(after.map(|it| &it[nth]))));
        }
    }
    assert_readable(&found);
}

#[test]
fn a_note_that_marks_a_hidden_node_or_another_value_is_found() {
    let file = "scenario = 'raft/intro'\n[[note]]\nwhen = 'time >= 300ms'\ntext = '[[x=1]], not [[x=77]].'\n\
        look = ['n1', 'n2']\nshow = { picture = 'logs', nodes = ['n1', 'n3'] }";
    let file = notes::read(file, None).unwrap();
    let found = flaws_of_notes("mine", &file.scenario, &file.notes, &formats(PHONE)[..1]);
    assert_eq!(found[0], ["mine 1 1068 En: n2 is not drawn", "mine 1 1068 En: x=77 is not drawn"]);
}
