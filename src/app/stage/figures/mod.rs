//! The figures of notes and of lessons' steps, drawn without a browser: for the plain pages, and for the loading screen.

use super::run_picture::RunPicture;
use crate::app::state::gallery::front_page;
use crate::app::state::lessons::lesson::{LessonFile, LessonState};
use netsplit_draw::surface::Recording;
use netsplit_draw::{Language, Palette};
use netsplit_run::{Scenario, Session};
use netsplit_sim::Localise;
use netsplit_teaching::lesson::notes::Note;
use netsplit_teaching::lesson::{Direction, notes};
use netsplit_text::Bilingual;
use std::error::Error;

/// How a figure is drawn.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Format {
    /// In CSS pixels.
    pub size: (f64, f64),
    pub lang: Language,
}

/// A run that stands at one of its notes or steps, with its picture in each format.
pub(crate) struct Figure<'a> {
    /// The note or the step, from 0.
    pub place: usize,
    /// What is said of it, with its markup.
    pub text: &'a Bilingual,
    run: &'a dyn Session,
    pictures: &'a mut [(Format, RunPicture)],
}

impl Figure<'_> {
    /// Draws it in each format.
    pub fn record(&mut self, palette: &Palette) -> Vec<Recording> {
        let run = self.run;
        self.pictures
            .iter_mut()
            .map(|(format, picture)| picture.record(format.size, run, palette, format.lang))
            .collect()
    }

    /// The same as SVG elements that follow a page's theme.
    pub fn svg(&mut self, [light, dark]: &[Palette; 2]) -> Vec<String> {
        let light = self.record(light);
        light.iter().zip(self.record(dark)).map(|(light, dark)| light.svg_element(&dark)).collect()
    }
}

fn pictures(formats: &[Format]) -> Vec<(Format, RunPicture)> {
    formats.iter().map(|format| (*format, RunPicture::default())).collect()
}

/// Calls `see` at each note of a scenario.
///
/// # Errors
/// The scenario cannot be played, or does not show a note.
pub(crate) fn of_notes(
    scenario: &Scenario,
    written: &[Note],
    formats: &[Format],
    see: &mut dyn FnMut(Figure),
) -> Result<(), Box<dyn Error>> {
    let mut placed = Vec::new();
    for (place, note) in notes::place(written, &mut *notes::begin(written, scenario, &[])?).into_iter().enumerate() {
        placed.push(note.map_err(|why| format!("note {}: {}", place + 1, why.localise().en))?);
    }
    // Another run, because a diagram would show the future that the first one has recorded.
    let mut run = notes::begin(&[], scenario, &[])?;
    let mut pictures = pictures(formats);
    for (format, picture) in &mut pictures {
        picture.follow_notes(&placed, &*run, format.lang);
    }
    for (place, note) in placed.iter().enumerate() {
        run.fast_forward(note.at);
        for (format, picture) in &mut pictures {
            picture.show_note(place, note, &*run, format.lang);
        }
        see(Figure { place, text: &note.text, run: &*run, pictures: &mut pictures });
    }
    Ok(())
}

/// Calls `see` at the beginning of each step of a lesson.
///
/// # Errors
/// The file has a mistake, or a step cannot be taken.
pub(crate) fn of_lesson(text: &str, formats: &[Format], see: &mut dyn FnMut(Figure)) -> Result<(), Box<dyn Error>> {
    let file = LessonFile::own(text.to_owned())?;
    let mut pictures = pictures(formats);
    for place in 0..file.step_count() {
        let (lesson, run) = LessonState::begin(file.clone(), place)?;
        for (format, picture) in &mut pictures {
            picture.show_step(&lesson, &run, format.lang);
        }
        see(Figure { place, text: lesson.text(), run: run.session(), pictures: &mut pictures });
    }
    Ok(())
}

/// Calls `see` with the figure that the front page opens on.
pub(crate) fn of_front_page(formats: &[Format], see: &mut dyn FnMut(Figure)) {
    let Some(run) = front_page::run() else { return };
    let picture = |format: &Format| (*format, RunPicture::new(run.picture(), Direction::default()));
    let mut pictures: Vec<_> = formats.iter().map(picture).collect();
    see(Figure { place: 0, text: &Bilingual::default(), run: run.session(), pictures: &mut pictures });
}

#[cfg(test)]
mod tests;
