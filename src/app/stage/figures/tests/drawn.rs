//! What a figure must have: its subject, and the nodes and values that its sentence marks. Each text must be readable.
//!
//! `crates/draw/src/surface/` finds the unreadable texts, with the letters' widths of `crates/draw/src/metrics/inter.rs`. A text is
//! unreadable if it is cut, lies on another, or is crossed or covered.

use super::super::{Figure, Format, RunPicture};
use super::{PALETTE, reviews, verbs};
use netsplit_analysis::picture::{Act, value_text};
use netsplit_draw::geometry::Point;
use netsplit_draw::subject::{Undrawn, undrawn};
use netsplit_draw::surface::{Meaning, Recording};
use netsplit_run::Session;
use netsplit_sim::Localise;
use netsplit_teaching::lesson::subject::{Acts, Mark, Message};
use netsplit_teaching::lesson::{Piece, Subject, pieces, plain};
use netsplit_text::Bilingual;
use std::path::PathBuf;
use std::rc::Rc;

/// A figure in one format.
pub struct Drawn {
    /// The note or the step.
    pub name: String,
    format: Format,
    text: Bilingual,
    /// A step's caption, whose values must be drawn, too.
    pub caption: Option<Bilingual>,
    /// The name of its picture.
    picture: &'static str,
    subject: Rc<Subject>,
    /// The messages of the subject, with their ends and their fates.
    messages: Vec<String>,
    /// What it lacks of those, and of its subject.
    undrawn: Vec<String>,
    /// The nodes that it marks, and their tags.
    marked: Vec<Meaning>,
    /// The words of the tags that do not clearly belong to their nodes.
    stray_tags: Vec<String>,
    recording: Recording,
}

impl Drawn {
    pub fn all_of(name: &str, mut figure: Figure) -> Vec<Drawn> {
        let recordings = figure.record(&PALETTE);
        let one = |(recording, (format, picture)): (Recording, &(Format, RunPicture))| {
            let subject = picture.subject();
            let fate = |it: &Message| {
                let progress = format!("{:?}", it.progress);
                format!("{} {}", act_in_words(Act::Message(it.id), figure.run), progress.split('(').next().unwrap())
            };
            let marked = picture.marks();
            let unmarked =
                marked.iter().filter(|it| recording.texts_of(**it).next().is_none()).map(|it| Undrawn::Missing(*it));
            let lacks = unmarked.chain(undrawn(&subject, &recording)).map(|it| in_words(it, figure.run)).collect();
            Drawn {
                name: format!("{name} {}", figure.place + 1),
                format: *format,
                text: figure.text.clone(),
                caption: None,
                picture: picture.kind.name(),
                messages: subject.messages().map(fate).collect(),
                undrawn: lacks,
                subject,
                marked,
                stray_tags: picture.stray_tags(),
                recording,
            }
        };
        recordings.into_iter().zip(figure.pictures.iter()).map(one).collect()
    }

    /// Each flaw, after its name. A step that plays may mark the values that it ends with, in the figure `after` it.
    pub fn flaws(&self, after: Option<&Drawn>) -> Vec<String> {
        let (background, lang) = (&PALETTE.surface, self.format.lang);
        let mut found: Vec<(String, Point)> =
            self.recording.flaws(background).into_iter().map(|(flaw, at)| (flaw.to_string(), at)).collect();
        let mut missing = Vec::new();
        for piece in self.caption.iter().chain([&self.text]).flat_map(|text| pieces(lang.either(text))) {
            let Piece::Value(value) = piece else { continue };
            let value = lang.pick(value_text(&value));
            if !self.has_value(&value) && !after.is_some_and(|after| after.has_value(&value)) {
                missing.push(value);
            }
        }
        let mut others = Vec::from_iter(missing.into_iter().map(|it| format!("{it} is not drawn")));
        others.extend(self.stray_tags.iter().map(|it| format!("{it:?} could be another node's tag")));
        others.extend(self.undrawn.iter().cloned());
        others.extend(self.subject.missing.iter().map(|it| it.localise().en));
        found.extend(others.into_iter().map(|flaw| (flaw, Point::default())));
        let label = format!("{} {} {lang:?}", self.name, self.format.size.0);
        self.write(&label, &found);
        found.iter().map(|(flaw, _)| format!("{label}: {flaw}")).collect()
    }

    /// The flaw of a text that tells of a message, while its subject has none. A request from outside has no arrow, but a mark.
    pub fn untold_message(&self) -> Option<String> {
        let is_said = |what: &Acts| matches!(what, Acts::Messages(..) | Acts::Mark(.., Mark::Request(_)));
        let verb = verbs::of_a_message(&plain(&self.text.en))
            .filter(|_| !self.subject.acts.iter().any(|it| is_said(&it.what)))?;
        Some(format!("{}: it says {verb:?}, but its subject has no message", self.name))
    }

    /// The digest of the sentence with what is drawn, without positions.
    pub fn digest(&self) -> String {
        let mut drawn: Vec<&str> = self.recording.texts().chain(self.messages.iter().map(String::as_str)).collect();
        drawn.sort_unstable();
        let marked = Vec::from_iter(self.marked.iter().flat_map(|it| self.recording.texts_of(*it).next())).join(" ");
        reviews::digest(&[&[&*self.text.en, self.picture], &drawn[..], &[&marked]].concat())
    }

    fn has(&self, words: &str) -> bool {
        self.recording.texts().any(|text| has_words(text, words))
    }

    /// A table has the key at the head of a row or a column, and the value in a cell.
    fn has_value(&self, value: &str) -> bool {
        let is_in_table = |(key, cell): (&str, &str)| self.has(key) && self.recording.texts().any(|text| text == cell);
        self.has(value) || value.split_once('=').is_some_and(is_in_table)
    }

    fn write(&self, label: &str, flaws: &[(String, Point)]) {
        let Some(folder) = std::env::var_os("NETSPLIT_FIGURES").map(PathBuf::from) else { return };
        let file = folder.join(label.replace(['/', ' '], "_"));
        let sentence = plain(self.format.lang.either(&self.text)).replace('\n', " ");
        let mut lines = vec![sentence, format!("{} {}: {}", self.digest(), self.picture, self.messages.join(", "))];
        lines.extend(flaws.iter().map(|(flaw, at)| format!("{:.0} {:.0} {flaw}", at.x, at.y)));
        std::fs::create_dir_all(&folder).unwrap();
        std::fs::write(file.with_extension("svg"), self.recording.svg_file(&PALETTE.surface)).unwrap();
        std::fs::write(file.with_extension("txt"), lines.join("\n")).unwrap();
    }
}

/// Whether a text has these words, and not just as a part of a longer name or number.
fn has_words(text: &str, words: &str) -> bool {
    let is_in_word = |letter: char| letter.is_ascii_alphanumeric();
    text.match_indices(words)
        .any(|(at, _)| !text[..at].ends_with(is_in_word) && !text[at + words.len()..].starts_with(is_in_word))
}

fn in_words(undrawn: Undrawn, run: &dyn Session) -> String {
    let (meaning, lack) = match undrawn {
        Undrawn::Missing(meaning) => (meaning, "is not drawn"),
        Undrawn::Covered(meaning) => (meaning, "is covered"),
    };
    match meaning {
        Meaning::Node(node) => format!("{} {lack}", run.names()[node.index()]),
        Meaning::Wrong(node) => format!("the tag of {} {lack}", run.names()[node.index()]),
        Meaning::Line(id) => format!("the line of {} {lack}", act_in_words(Act::Message(id), run)),
        Meaning::Tip(id) => format!("the tip of {} {lack}", act_in_words(Act::Message(id), run)),
        Meaning::Label(act) => format!("the label of {} {lack}", act_in_words(act, run)),
        Meaning::Row(nth) => format!("row {} of the subject {lack}", nth + 1),
        Meaning::Count(nth) => format!("count {} of the subject {lack}", nth + 1),
    }
}

fn act_in_words(act: Act, run: &dyn Session) -> String {
    match act {
        Act::Message(id) => {
            let row = run.trace().message(id).unwrap();
            format!("{} {}→{}", row.tag.name, run.names()[row.name.from.index()], run.names()[row.name.to.index()])
        }
        Act::Event(event) => format!("event {event}"),
    }
}
