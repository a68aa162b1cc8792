//! Thumbnails of scenarios and lessons: the picture that each opens on, at a telling moment and scaled down. They are drawn
//! when they become visible, one in every other frame.

use super::run_picture::{Frame, RunPicture};
use crate::app::browser::{self, site_files};
use crate::canvas;
use netsplit_analysis::picture::{go_to_telling_moment, opening};
use netsplit_draw::{Language, Palette};
use netsplit_run::{Session, gallery, open_unhashed};
use netsplit_teaching::address::Address;
use netsplit_teaching::lesson;
use netsplit_teaching::lesson::Direction;
use netsplit_teaching::lesson::puzzle::play_start;
use netsplit_teaching::theory::Game;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlCanvasElement;

/// Those that have not been drawn yet.
const BLANK: &str = "canvas[data-thumbnail]:not([data-drawn])";

/// The width for which a picture is laid out, in CSS pixels. With less, cards would lose their rows.
const WIDTH: f64 = 600.0;

/// A run at the moment to show, and its picture.
type Subject = (Box<dyn Session>, RunPicture);

/// Draws the next one that is in sight.
pub(crate) fn frame(palette: &Palette, lang: Language) {
    let Ok(blank) = browser::document().query_selector_all(BLANK) else { return };
    let canvases = (0..blank.length()).filter_map(|at| blank.item(at)?.dyn_into::<HtmlCanvasElement>().ok());
    let Some(canvas) = canvases.into_iter().find(browser::is_in_sight) else { return };
    // A frame without work comes first, so that the dialog and what is typed appear at once.
    if canvas.toggle_attribute("data-next") == Ok(true) {
        return;
    }
    let _ = canvas.set_attribute("data-drawn", "");
    let name = canvas.get_attribute("data-thumbnail").unwrap_or_default();
    let Ok((address, _)) = Address::parse(&name) else { return };
    let palette = palette.clone();
    // Each canvas has its own file, so no result can replace a later one.
    spawn_local(async move { paint(canvas, subject(&address).await, &palette, lang) });
}

fn paint(canvas: HtmlCanvasElement, subject: Option<Subject>, palette: &Palette, lang: Language) {
    let (Some((run, mut picture)), Some(mut surface)) = (subject, canvas::surface(canvas)) else { return };
    // The gallery may have closed while a lesson loaded.
    if !surface.is_empty() {
        surface.enlarge((surface.width() / WIDTH).min(1.0));
        surface.fit();
        picture.paint(&surface, &*run, &Frame::still(palette, lang));
    }
}

/// A theory page is shown by its first run, and a chapter by that of its first protocol.
async fn subject(address: &Address) -> Option<Subject> {
    let scenario = match address {
        Address::Lesson(_) | Address::Puzzle(_) => return of_lesson(&site_files::built_in(address, Ok).await.ok()?),
        Address::Chapter(chapter) => {
            gallery::entries().find(|entry| Some(&entry.about.name) == chapter.protocols.first())?.scenario().ok()?
        }
        Address::Theory(page) => Game::open(page, 0).ok()?.runs().next()?.scenario().clone(),
        Address::Scenario(name) => gallery::find(name)?,
        // No list has pictures of the others.
        _ => return None,
    };
    let mut run = open_unhashed(scenario).ok()?;
    let kind = opening(&*run);
    go_to_telling_moment(&mut *run);
    Some((run, RunPicture::new(kind, Direction::default())))
}

/// A lesson is shown at its middle step: its subject is there by then, and its outcome is not yet.
fn of_lesson(text: &str) -> Option<Subject> {
    let read = lesson::read(text).ok()?;
    let shown = read.steps.len() / 2;
    let mut run = lesson::begin(&read).ok()?;
    if let Some(puzzle) = &read.puzzle {
        match puzzle.question() {
            Some(question) => run = question.original_run().ok()?,
            None => play_start(puzzle, &mut *run),
        }
    }
    for step in read.steps.iter().take(shown) {
        lesson::take(step, &mut run, read.scenario.until).ok()?;
    }
    let picture = RunPicture::new(read.steps[shown].show.picture, Direction::of(&read.steps[shown], &*run));
    Some((run, picture))
}

/// All are to be drawn anew, in other colours.
pub(crate) fn forget() {
    let Ok(drawn) = browser::document().query_selector_all("canvas[data-drawn]") else { return };
    for element in (0..drawn.length()).filter_map(|at| drawn.item(at)?.dyn_into::<HtmlCanvasElement>().ok()) {
        let _ = element.remove_attribute("data-drawn");
    }
}
