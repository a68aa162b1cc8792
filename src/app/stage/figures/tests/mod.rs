//! Draws every note and every lesson's step, on a laptop and on a phone, in both languages. `drawn.rs` says what each must have,
//! and `reviews.rs` lists those that have changed since somebody looked at them.
//!
//! With `NETSPLIT_FIGURES=FOLDER`, it also writes the figures there, and `NETSPLIT_ONLY=raft/,lesson/gossip` picks some by the
//! beginnings of their names (docs/recipes.md).

mod drawn;
mod reviews;
mod verbs;

use super::super::run_picture::Frame;
use super::*;
use drawn::Drawn;
use netsplit_draw::{Surface, Thing};
use netsplit_protocols::picture::PictureKind;
use netsplit_teaching::lesson;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

/// The figure's size in windows of 1366x650 and 390x844. A lesson's words take more of a phone than a note's do.
const LAPTOP: (f64, f64) = (1068.0, 558.0);
const PHONE: (f64, f64) = (390.0, 608.0);
const PHONE_IN_LESSON: (f64, f64) = (390.0, 533.0);

/// The light theme. It is read from the style sheet once, and not for each of thousands of figures.
static PALETTE: LazyLock<Palette> = LazyLock::new(|| Palette::of_site()[0].clone());

/// The first one is the one that is reviewed.
fn formats(phone: (f64, f64)) -> [Format; 4] {
    [(LAPTOP, Language::En), (LAPTOP, Language::Zh), (phone, Language::En), (phone, Language::Zh)]
        .map(|(size, lang)| Format { size, lang })
}

fn crates() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../crates")
}

fn is_picked(name: &str) -> bool {
    let only = std::env::var("NETSPLIT_ONLY").unwrap_or_default();
    only.split(',').any(|beginning| name.starts_with(beginning))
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

/// The flaws of some figures, and their digests.
#[derive(Default)]
struct Findings {
    flaws: Vec<String>,
    digests: Vec<(String, String)>,
}

impl Findings {
    /// Adds a figure in all its formats. A step that plays may mark the values that it ends with, in the figures `after` it.
    fn add(&mut self, formats: &[Drawn], after: Option<&Vec<Drawn>>) {
        for (nth, drawn) in formats.iter().enumerate() {
            self.flaws.extend(drawn.flaws(after.map(|after| &after[nth])));
        }
        self.flaws.extend(formats[0].untold_message());
        self.digests.push((formats[0].name.clone(), formats[0].digest()));
    }

    fn add_notes(&mut self, name: &str, scenario: &Scenario, notes: &[Note], formats: &[Format]) {
        let mut see = |figure: Figure| self.add(&Drawn::all_of(name, figure), None);
        match of_notes(scenario, notes, formats, &mut see) {
            Ok(()) => self.flaws.extend(differences_by_path(name, scenario, notes)),
            Err(error) => self.flaws.push(format!("{name}: {error}")),
        }
    }

    /// Adds a file of notes, and its run with the rule.
    fn add_file(&mut self, name: &str, path: &Path, formats: &[Format]) {
        let file = match notes::read(&std::fs::read_to_string(path).unwrap(), None) {
            Ok(file) => file,
            Err(error) => return self.flaws.push(format!("{name}: {error}")),
        };
        self.add_notes(name, &file.scenario, &file.notes, formats);
        let is_cards = |note: &Note| note.step.show.picture == PictureKind::Cards;
        if file.question.is_some() && file.notes.last().is_some_and(is_cards) && !file.notes.iter().all(is_cards) {
            self.flaws.push(format!("{name} gives up its picture for cards at its last note"));
        }
        if let Some(fixed) = &file.with_rule {
            self.add_notes(
                &format!("{name} with the rule"),
                &fixed.scenario,
                std::slice::from_ref(&fixed.note),
                formats,
            );
        }
    }

    fn assert_none(mut self, is_of_kind: impl Fn(&str) -> bool) {
        self.flaws.extend(reviews::outdated(&self.digests, &|name| is_of_kind(name) && is_picked(name)));
        assert!(self.flaws.is_empty(), "\n{}", self.flaws.join("\n"));
    }
}

/// The notes whose figure is another after *Next* than by their link. *Next* paints frames on its way.
fn differences_by_path(name: &str, scenario: &Scenario, written: &[Note]) -> Vec<String> {
    let placed = notes::place(written, &mut *notes::begin(written, scenario, &[]).unwrap());
    let placed: Vec<_> = placed.into_iter().flatten().collect();
    let lang = Language::En;
    let mut run = notes::begin(&[], scenario, &[]).unwrap();
    let mut by_next = RunPicture::default();
    by_next.follow_notes(&placed, &*run, lang);
    let mut found = Vec::new();
    for (place, note) in placed.iter().enumerate() {
        let halfway = run.cursor().events.midpoint(note.at.events);
        if place > 0 && halfway > run.cursor().events {
            while run.cursor().events < halfway && run.step() {}
            by_next.leave_note();
            by_next.paint(&Surface::recorder(LAPTOP), &*run, &Frame { pace: 1.0, ..Frame::still(&PALETTE, lang) });
        }
        run.fast_forward(note.at);
        let mut by_link = RunPicture::default();
        by_link.follow_notes(&placed, &*run, lang);
        let [one, other] = [&mut by_next, &mut by_link].map(|picture| {
            picture.show_note(place, note, &*run, lang);
            picture.record(LAPTOP, &*run, &PALETTE, lang).svg_file(&PALETTE.surface)
        });
        if one != other {
            found.push(format!("{name} {}: it is another figure by Next than by its link", place + 1));
        }
    }
    found
}

#[test]
fn the_figure_of_every_note_can_be_read_and_has_its_subject() {
    let (mut files, mut found) = (Vec::new(), Findings::default());
    files_of_notes(&crates(), &mut files);
    files.sort();
    for path in files {
        let text = std::fs::read_to_string(&path).unwrap();
        let name = text.lines().find_map(|line| line.strip_prefix("scenario = ")).unwrap().trim_matches('"');
        if is_picked(name) {
            found.add_file(name, &path, &formats(PHONE));
        }
    }
    found.assert_none(|name| !name.starts_with("figures/") && !name.starts_with("lesson/"));
}

#[test]
fn the_figure_of_every_reading_can_be_read_and_has_its_subject() {
    let mut found = Findings::default();
    for path in std::fs::read_dir(crates().join("teaching/course/figures")).unwrap().map(|entry| entry.unwrap().path())
    {
        let name = format!("figures/{}", path.file_stem().unwrap().display());
        if is_picked(&name) {
            found.add_file(&name, &path, &formats(PHONE_IN_LESSON));
        }
    }
    found.assert_none(|name| name.starts_with("figures/"));
}

#[test]
fn the_figure_of_every_step_can_be_read_and_has_its_subject() {
    let mut found = Findings::default();
    for name in lesson::NAMES.iter().map(|name| format!("lesson/{name}")).filter(|name| is_picked(name)) {
        let path = crates().join("teaching").join(name.replace("lesson/", "lessons/")).with_extension("toml");
        let (text, mut steps) = (std::fs::read_to_string(path).unwrap(), Vec::new());
        let mut see = |figure: Figure| steps.push(Drawn::all_of(&name, figure));
        if let Err(error) = of_lesson(&text, &formats(PHONE_IN_LESSON), &mut see) {
            found.flaws.push(format!("{name}: {error}"));
            continue;
        }
        for (place, step) in lesson::read(&text).unwrap().steps.iter().enumerate() {
            // The last step suggests values to try.
            let caption = step.caption.as_ref().filter(|_| place + 1 < steps.len());
            steps[place].iter_mut().for_each(|drawn| drawn.caption = caption.cloned());
            found.add(&steps[place], steps.get(place + 1).filter(|_| !step.is_read()));
        }
    }
    found.assert_none(|name| name.starts_with("lesson/"));
}

fn flaws_of(note: &str) -> Vec<String> {
    let file = notes::read(&format!("scenario = 'raft/intro'\n[[note]]\n{note}"), None).unwrap();
    let mut found = Findings::default();
    found.add_notes("mine", &file.scenario, &file.notes, &formats(PHONE)[..1]);
    found.flaws
}

#[test]
fn a_note_that_marks_a_hidden_node_or_another_value_is_found() {
    let note = "when = 'time >= 300ms'\ntext = '[[x=1]], not [[x=77]].'\n\
        look = ['n1', 'n2']\nshow = { picture = 'logs', nodes = ['n1', 'n3'] }";
    assert_eq!(flaws_of(note), ["mine 1 1068 En: x=77 is not drawn", "mine 1 1068 En: n2 is not drawn"]);
}

#[test]
fn a_note_that_tells_of_a_message_and_has_none_is_found() {
    let note = |keys: &str| flaws_of(&format!("text = 'It asks for votes.'\n{keys}"));
    assert_eq!(note("when = 'time >= 300ms'"), ["mine 1: it says \"asks\", but its subject has no message"]);
    assert_eq!(note("when = 'event send RequestVote'"), [""; 0]);
}

#[test]
fn a_subject_that_is_not_drawn_is_found_and_a_drawn_message_can_be_clicked() {
    let file = "scenario = 'raft/intro'\n[[note]]\nwhen = 'event send RequestVote'\ntext = 'Look.'";
    let file = notes::read(file, None).unwrap();
    let mut see = |mut figure: Figure| {
        let drawn = figure.record(&PALETTE).remove(0);
        let picture = &mut figure.pictures[0].1;
        let subject = picture.subject();
        let first = subject.messages().next().unwrap();
        assert_eq!(netsplit_draw::subject::undrawn(&subject, &drawn), []);
        let mut places =
            (0..1068).step_by(6).flat_map(|x| (0..558).step_by(6).map(move |y| (f64::from(x), f64::from(y))));
        assert!(places.any(|at| picture.thing_at(at) == Some(Thing::Message(first.id, first.row.name))));
        picture.leave_note();
        let bare = figure.record(&PALETTE).remove(0);
        assert_eq!(netsplit_draw::subject::undrawn(&subject, &bare).len(), 3 * subject.messages().count());
    };
    of_notes(&file.scenario, &file.notes, &formats(PHONE)[..1], &mut see).unwrap();
}
