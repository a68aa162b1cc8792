//! Opens a chapter's reading, and moves through its parts.

use super::notes;
use crate::app::actions::playing::run;
use crate::app::actions::shell::{link, view};
use crate::app::browser::site_files;
use crate::app::handle::App;
use crate::app::state::lessons::chapter::OpenChapter;
use crate::app::state::lessons::progress;
use crate::app::state::playing::run::CurrentRun;
use crate::locale::ErrorMessage;
use netsplit_run::file::parse_reading;
use netsplit_teaching::address::Address;
use netsplit_teaching::course::Chapter;
use netsplit_teaching::lesson::notes::read;
use std::rc::Rc;

/// Opens the part that the address asks for.
pub(crate) fn follow_address(app: &App, chapter: &'static Chapter, place: usize) {
    app.open_when_loaded(load(chapter, place), |app, (open, figure)| {
        show(app, open, figure);
        Ok(())
    });
}

/// A part, and the run of its figure with that run's notes.
async fn load(chapter: &'static Chapter, place: usize) -> Result<(OpenChapter, CurrentRun), ErrorMessage> {
    let reading = site_files::built_in(&Address::Chapter(chapter), |text| parse_reading(&text)).await?;
    let place = place.min(reading.parts.len().saturating_sub(1));
    let notes = site_files::built_in_text(&reading.parts[place].figure.file()).await?;
    let file = read(&notes, None).map_err(site_files::outdated)?;
    let mut figure = CurrentRun::start(file.scenario.clone())?;
    figure.set_notes(Rc::new(file), Vec::new());
    Ok((OpenChapter { chapter, reading, place }, figure))
}

fn show(app: &App, open: OpenChapter, figure: CurrentRun) {
    let note = open.reading.parts[open.place].note;
    if open.is_at_end() {
        progress::take(&Address::Chapter(open.chapter));
    }
    run::put(app, figure, false);
    app.change(|state| {
        state.chapter = Some(open);
        state.ui.show_figure_only();
    });
    notes::go_to(app, note);
    view::title(app);
}

/// Goes to a part of the open chapter, by its place from 0, with an entry in the browser's history.
pub(crate) fn go_to(app: &App, place: usize) {
    let Some(chapter) = app.state().chapter.as_ref().map(|it| it.chapter) else { return };
    let fragment = Address::Chapter(chapter).at_step(place);
    link::push_fragment(app, &fragment);
    link::wait_for(app, &fragment);
    follow_address(app, chapter, place);
}

/// Goes to the next part, or to the one before, if there is one.
pub(crate) fn turn(app: &App, is_forward: bool) {
    let place = app.state().chapter.as_ref().and_then(|open| match is_forward {
        true => (!open.is_at_end()).then_some(open.place + 1),
        false => open.place.checked_sub(1),
    });
    if let Some(place) = place {
        go_to(app, place);
    }
}
