//! The notes of a run as one picture for a handout: the title, and each note's sentence above its figure.

use super::run_picture::RunPicture;
use crate::app::browser::MOST_PIXELS;
use crate::app::state::State;
use crate::app::state::playing::run::CurrentRun;
use crate::canvas::{self, OnCanvas};
use netsplit_draw::geometry::point;
use netsplit_draw::surface::Align;
use netsplit_draw::{Font, Language, Palette, Phrase, Surface, Typesetter};
use netsplit_run::Session;
use netsplit_sim::card::{self, Item};
use netsplit_teaching::lesson::notes::{PlacedNote, begin};
use netsplit_teaching::lesson::{Piece, code_spans, pieces};

/// The size of each figure, and the room around it, in CSS pixels.
pub(super) const FIGURE: (f64, f64) = (720.0, 440.0);
const GAP: f64 = 24.0;
pub(super) const PADDING: f64 = 14.0;
/// The room for a note's number, before its sentence.
const INDENT: f64 = 34.0;
pub(super) const TITLE_LINE: f64 = 28.0;
pub(super) const LINE: f64 = 23.0;
/// No title is longer, even in Chinese.
pub(super) const MOST_LINES: usize = 7;
const MOST_CHANGED_LINES: usize = 20;

/// A part of a sentence that stays on one line.
enum Word {
    Text(String),
    Value(Phrase),
}

impl Word {
    fn width(&self) -> f64 {
        match self {
            Word::Text(text) => Font::Caption.width(text),
            Word::Value(value) => value.width,
        }
    }
}

/// Breaks a note into lines of this width. Its values look as they do in the figure.
fn lines(text: &str, typesetter: Typesetter, width: f64) -> Vec<Vec<Word>> {
    let mut words = Vec::new();
    for piece in pieces(text) {
        match piece {
            Piece::Value(value) => words.push(Word::Value(typesetter.phrase(&[Item::Value(value)], None))),
            Piece::Text(text) => {
                let text: String = code_spans(text).into_iter().map(|(part, _)| part).collect();
                let letters: Vec<char> = text.chars().collect();
                // A line may end after a space, or before a Chinese character.
                for word in letters.chunk_by(|one, next| *one != ' ' && !('\u{4e00}'..='\u{9fff}').contains(next)) {
                    words.push(Word::Text(Font::Caption.shortened(&String::from_iter(word), width)));
                }
            }
        }
    }
    let mut lines: Vec<Vec<Word>> = Vec::new();
    for word in words {
        match lines.last_mut() {
            Some(line) if line.iter().map(Word::width).sum::<f64>() + word.width() <= width => line.push(word),
            _ => lines.push(vec![word]),
        }
    }
    lines
}

/// The text above one figure, in lines.
pub(super) struct Heading {
    sentence: Vec<Vec<Word>>,
    changes: Vec<String>,
}

impl Heading {
    pub fn of(note: &PlacedNote, session: &dyn Session, language: Language) -> Heading {
        let width = FIGURE.0 - 2.0 * PADDING - INDENT;
        let names = note.direction.names(session, |name| language.either(name));
        let names = names.as_deref().unwrap_or(session.names());
        let words =
            |items: &[Item]| if items.is_empty() { "–".to_owned() } else { language.pick(card::text(items, names)) };
        let mut changes = Vec::new();
        for change in &note.changes {
            let (node, label) = (&names[change.node.index()], language.either(&change.row.label));
            changes.push(format!("{node} {label}: {} → {}", words(&change.was), words(&change.row.items)));
        }
        Heading {
            sentence: lines(language.either(&note.text), Typesetter { names, lang: language }, width),
            changes: if changes.is_empty() { changes } else { Font::Text.wrapped(&changes.join("  ·  "), width, 2) },
        }
    }

    pub fn height(&self) -> f64 {
        2.0 * PADDING + LINE * (self.sentence.len() + self.changes.len()) as f64
    }

    pub fn paint(&self, sheet: &Surface, palette: &Palette, number: usize, (left, top): (f64, f64)) {
        let (strong, usual) = (Font::Caption.css(&palette.fonts), Font::Text.css(&palette.fonts));
        let (x, mut y) = (left + PADDING + INDENT, top + PADDING + LINE / 2.0);
        sheet.disc(x - INDENT + 12.0, y, 12.0);
        sheet.fill(&palette.accent);
        sheet.text(&number.to_string(), x - INDENT + 12.0, y, &palette.fonts.name, &palette.on_accent, Align::Middle);
        for line in &self.sentence {
            let mut x = x;
            for word in line {
                match word {
                    Word::Text(text) => sheet.text(text, x, y, &strong, &palette.text, Align::Start),
                    Word::Value(value) => value.paint(sheet, palette, point(x, y), 0.0),
                }
                x += word.width();
            }
            y += LINE;
        }
        for line in &self.changes {
            sheet.text(line, x, y, &usual, &palette.muted, Align::Start);
            y += LINE;
        }
    }
}

/// The edits that a find fails with. Its title would say little without them.
pub(super) fn change_lines(run: &CurrentRun, width: f64) -> Vec<String> {
    let mut lines = Vec::new();
    for edit in run.told_find().filter(|_| !run.is_own_with_rule()).iter().flat_map(|find| &find.edits) {
        for (sign, all) in [('−', &edit.was), ('+', &edit.now)] {
            lines.extend(all.iter().map(|line| Font::Text.shortened(&format!("{sign}  {}", line.trim()), width)));
        }
    }
    if lines.len() > MOST_CHANGED_LINES {
        lines.truncate(MOST_CHANGED_LINES);
        lines.push("…".to_owned());
    }
    lines
}

/// A note with the picture that the page shows at it. One that somebody has chosen stays until a note asks for another.
pub(super) fn as_shown(note: &PlacedNote, run: &CurrentRun) -> PlacedNote {
    let picture = if note.picture == run.pictures()[0] { run.picture() } else { note.picture };
    PlacedNote { picture, ..note.clone() }
}

/// Paints the strip. Nothing if the run has no notes, or the browser refuses a canvas.
pub(crate) fn paint(state: &State, palette: &Palette) -> Option<Surface> {
    let (run, language) = (&state.run, state.ui.language);
    let notes = Some(run.notes()).filter(|notes| !notes.is_empty())?;
    let mut session = begin(&[], run.session().scenario(), run.session().interventions()).ok()?;
    let headings: Vec<Heading> = notes.iter().map(|note| Heading::of(note, &*session, language)).collect();
    // Three figures fill an upright page.
    let columns = if notes.len() <= 3 { 1 } else { 2 };
    let width = GAP + (FIGURE.0 + GAP) * columns as f64;
    let title = Font::Large.wrapped(state.title(), width - 2.0 * GAP, MOST_LINES);
    let change = change_lines(run, width - 2.0 * GAP);
    let below_title = GAP + TITLE_LINE * title.len() as f64;
    let heights: Vec<f64> =
        headings.chunks(columns).map(|row| row.iter().map(Heading::height).fold(0.0, f64::max)).collect();
    let top_of = |row: usize| {
        let above: f64 = heights[..row].iter().map(|height| height + FIGURE.1 + GAP).sum();
        below_title + LINE * change.len() as f64 + GAP / 2.0 + above
    };
    let height = top_of(heights.len());
    let ratio = (MOST_PIXELS / (width * height)).sqrt().min(2.0);

    let sheet = canvas::detached((width, height), ratio, &palette.surface)?;
    sheet.begin();
    for (nth, line) in title.iter().enumerate() {
        let y = GAP + TITLE_LINE * (nth as f64 + 0.5);
        sheet.text(line, GAP, y, &Font::Large.css(&palette.fonts), &palette.text, Align::Start);
    }
    for (nth, line) in change.iter().enumerate() {
        let y = below_title + LINE * (nth as f64 + 0.5);
        sheet.text(line, GAP, y, &Font::Text.css(&palette.fonts), &palette.text, Align::Start);
    }
    let mut figure = canvas::detached(FIGURE, ratio, &palette.surface)?;
    let mut picture = RunPicture::default();
    picture.follow_notes(notes, &*session, language);
    for (place, (note, heading)) in notes.iter().zip(&headings).enumerate() {
        session.fast_forward(note.at);
        picture.show_note(place, &as_shown(note, run), &*session, language);
        picture.paint_still(&mut figure, &*session, palette, language);

        let row = place / columns;
        let (left, top) = (GAP + (FIGURE.0 + GAP) * (place % columns) as f64, top_of(row));
        let (context, below) = (sheet.context(), top + heights[row]);
        context
            .draw_image_with_html_canvas_element_and_dw_and_dh(figure.canvas(), left, below, FIGURE.0, FIGURE.1)
            .ok()?;
        heading.paint(&sheet, palette, place + 1, (left, top));
        sheet.rounded(left, top, FIGURE.0, heights[row] + FIGURE.1, 6.0);
        sheet.stroke(&palette.line_strong, 1.0);
    }
    Some(sheet)
}
