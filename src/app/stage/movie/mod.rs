//! A run as a moving picture: its title and clock, the sentence of its note, and its figure.
//!
//! `shots.rs` says which moments are painted, and `frames.rs` writes them as a GIF. So the file does not depend on how long that takes.

mod frames;
mod shots;

use super::run_picture::{Frame, RunPicture};
use super::strip::{FIGURE, Heading, LINE, MOST_LINES, PADDING, TITLE_LINE, as_shown, change_lines};
use crate::app::state::State;
use crate::app::state::playing::describe;
use crate::app::state::playing::run::CurrentRun;
use crate::canvas::{self, OnCanvas};
use frames::GifFile;
use netsplit_draw::surface::Align;
use netsplit_draw::{Font, Language, Palette, Surface};
use netsplit_run::{Cursor, Progress, Session};
use netsplit_sim::{NodeId, Time};
use netsplit_teaching::lesson::notes::{PlacedNote, begin};
use shots::{FRAME, Shot};
use std::ops::Range;

/// The width of the file, in pixels.
const WIDTH: f64 = 800.0;
/// The room for the clock beside the title, in the figure's pixels.
const CLOCK: f64 = 90.0;
/// How opaque a note's sentence is on the way to the next one.
const STANDING_BACK: f64 = 0.45;
/// Between two looks at the clock, this many events are played.
const BATCH: u32 = 256;

/// What a moving picture shows of a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Content {
    Notes,
    Stretch(Range<Time>),
}

/// Whether a second session can play the run. Otherwise the picture shows what the page has recorded.
fn can_play_again(run: &CurrentRun) -> bool {
    run.capabilities().can_replay && !run.capabilities().needs_runtime
}

/// The latest time that a stretch can end at.
pub(crate) fn latest_time(run: &CurrentRun) -> Time {
    let recorded = run.session().recorded_until();
    if can_play_again(run) { recorded.max(run.session().scenario().until) } else { recorded }
}

/// What the page calls the run. A scenario's title tells what happens without the reader's moves, so with them it is the protocol's.
fn title(state: &State) -> &str {
    let (run, language, shown) = (&state.run, state.ui.language, state.guide_title());
    let is_taken_over = !run.session().interventions().is_empty() && run.notes().is_empty();
    let is_outdated = is_taken_over && shown == describe::title(run.session().scenario(), language);
    if is_outdated { language.of(run.about().title) } else { shown }
}

/// A moving picture that is being made.
pub(crate) struct Movie {
    /// A session of its own, in which a diagram cannot show the future.
    session: Option<Box<dyn Session>>,
    /// Where the session stands for the picture.
    at: Cursor,
    shots: Vec<Shot>,
    /// How many of them are in the file.
    done: usize,
    /// How long those last, in milliseconds.
    clock: f64,
    /// The number of events at which the picture has last read the clients' operations.
    read_at: Option<u32>,
    notes: Vec<(PlacedNote, Heading)>,
    title: Vec<String>,
    edits: Vec<String>,
    picture: RunPicture,
    figure: Surface,
    sheet: Surface,
    palette: Palette,
    language: Language,
    file: GifFile,
}

impl Movie {
    /// Begins one of the current run, whose nodes have been dragged to `places`. Nothing if the browser refuses a canvas.
    pub fn begin(state: &State, content: Content, places: &[(NodeId, u16, u16)], palette: Palette) -> Option<Movie> {
        let (run, language) = (&state.run, state.ui.language);
        let (scenario, moves) = (run.session().scenario(), run.session().interventions());
        let session = if can_play_again(run) { Some(begin(&[], scenario, moves).ok()?) } else { None };
        let mut picture = RunPicture::new(state.picture(), run.direction().clone());
        picture.set_places(places);
        let pace = run.pace().unwrap_or(scenario.pace);
        let (notes, shots) = match content {
            Content::Notes => (run.notes(), shots::of_notes(run.notes(), pace)),
            Content::Stretch(times) => (&[][..], shots::of_stretch(times, pace)),
        };
        picture.follow_notes(notes, run.session(), language);
        picture.stays_told = !notes.is_empty();
        let with_heading = |note| (as_shown(note, run), Heading::of(note, run.session(), language));
        let notes = Vec::from_iter(notes.iter().map(with_heading));

        let width = FIGURE.0 - 2.0 * PADDING;
        let title = Font::Large.wrapped(&title(state).replace('`', ""), width - CLOCK, MOST_LINES);
        let edits = change_lines(run, width);
        let heading = notes.iter().map(|(_, heading)| heading.height()).fold(PADDING, f64::max);
        let height = PADDING + TITLE_LINE * title.len() as f64 + LINE * edits.len() as f64 + heading + FIGURE.1;
        let sheet = canvas::detached((FIGURE.0, height), WIDTH / FIGURE.0, &palette.surface)?;
        let figure = canvas::detached(FIGURE, WIDTH / FIGURE.0, &palette.surface)?;
        sheet.begin();
        let file = GifFile::new(sheet.canvas().width() as u16, sheet.canvas().height() as u16);
        Some(Movie {
            session,
            at: Cursor::default(),
            shots,
            done: 0,
            clock: 0.0,
            read_at: None,
            notes,
            title,
            edits,
            picture,
            figure,
            sheet,
            palette,
            language,
            file,
        })
    }

    /// How much of it is made.
    pub fn percent(&self) -> usize {
        100 * self.done / self.shots.len().max(1)
    }

    /// Whether all of it is.
    pub fn is_done(&self) -> bool {
        self.done == self.shots.len()
    }

    /// Adds frames until `enough` says so. `run` stands where it stood afterwards. False if the browser refuses to give the pixels.
    pub fn work(&mut self, run: &mut CurrentRun, enough: impl Fn() -> bool) -> bool {
        let (mut own, here) = (self.session.take(), run.cursor());
        if own.is_none() {
            run.return_to(self.at);
        }
        let mut has_pixels = true;
        while has_pixels && !self.is_done() && !enough() {
            let shot = self.shots[self.done];
            let session: &mut dyn Session = match &mut own {
                Some(own) => &mut **own,
                None => run.session_mut(),
            };
            let has_arrived = self.approach(shot, session);
            self.at = session.cursor();
            if has_arrived {
                let session: &dyn Session = match &own {
                    Some(own) => &**own,
                    None => run.session(),
                };
                self.paint(shot, session, &describe::when(run, shot.time));
                has_pixels = self.add_frame(shot).is_some();
            }
        }
        if own.is_none() {
            run.return_to(here);
        }
        self.session = own;
        has_pixels
    }

    /// The GIF file.
    pub fn finish(self) -> Vec<u8> {
        self.file.finish()
    }

    /// Plays on towards a shot. True if the session is there.
    fn approach(&self, shot: Shot, session: &mut dyn Session) -> bool {
        match shot.note.filter(|_| shot.is_still) {
            // Several events may have the time of a note.
            Some(place) => session.fast_forward(self.notes[place].0.at),
            None => return matches!(session.advance(shot.time, BATCH), Progress::Reached | Progress::Full),
        }
        true
    }

    fn paint(&mut self, shot: Shot, session: &dyn Session, clock: &str) {
        let events = session.cursor().events;
        let has_events = self.read_at.replace(events) != Some(events);
        match shot.note {
            Some(place) if shot.is_still => self.picture.show_note(place, &self.notes[place].0, session, self.language),
            None if shot.is_still => self.picture.judge(session),
            _ => self.picture.leave_note(),
        }
        // Judging them in every frame would take too long.
        if has_events && !shot.is_still {
            self.picture.hide_verdict(session);
        }
        let step = self.shots.get(self.done + 1).filter(|_| !shot.is_still).map(|next| next.time.since(shot.time));
        let pace = step.map_or(0.0, |step| step.0 as f64 / f64::from(FRAME));
        let still = Frame::still(&self.palette, self.language);
        let frame = Frame { wall_ms: self.clock, pace, calm: shot.is_still, ..still };
        self.picture.paint_enlarged(&mut self.figure, session, &frame);

        let Movie { sheet, palette, .. } = &*self;
        let (large, usual) = (Font::Large.css(&palette.fonts), Font::Text.css(&palette.fonts));
        sheet.begin();
        let mut top = PADDING;
        sheet.text(clock, FIGURE.0 - PADDING, top + TITLE_LINE / 2.0, &usual, &palette.muted, Align::End);
        for (lines, font, height) in [(&self.title, &large, TITLE_LINE), (&self.edits, &usual, LINE)] {
            for line in lines {
                sheet.text(line, PADDING, top + height / 2.0, font, &palette.text, Align::Start);
                top += height;
            }
        }
        if let Some(place) = shot.note {
            sheet.context().set_global_alpha(if shot.is_still { 1.0 } else { STANDING_BACK });
            self.notes[place].1.paint(sheet, palette, place + 1, (0.0, top));
            sheet.context().set_global_alpha(1.0);
        }
    }

    /// Puts the figure below the words, pixel for pixel, and adds both to the file.
    fn add_frame(&mut self, shot: Shot) -> Option<()> {
        let pixels = |surface: &Surface| {
            let (width, height) = (surface.canvas().width().into(), surface.canvas().height().into());
            Some(surface.context().get_image_data(0.0, 0.0, width, height).ok()?.data().0)
        };
        let (mut sheet, figure) = (pixels(&self.sheet)?, pixels(&self.figure)?);
        let above = sheet.len().checked_sub(figure.len())?;
        sheet[above..].copy_from_slice(&figure);
        self.file.add(sheet, shot.lasts);
        self.clock += f64::from(shot.lasts);
        self.done += 1;
        Some(())
    }
}
