//! Builds the link to the current run, and saves it in the address bar.

use crate::app::address::{self, EMBED};
use crate::app::browser;
use crate::app::handle::App;
use crate::locale::Word;
use netsplit_scenario::View;

/// The link to the run as it stands.
pub(crate) fn compose(app: &App) -> String {
    let view = View { folded: app.state().ui.folded(), ..app.stage().borrow().view() };
    app.address().borrow().compose(&app.state().lab, view)
}

/// Makes a new entry in the browser's history: from here one can come back.
pub(crate) fn push(app: &App) {
    if is_missing(app) {
        return;
    }
    let link = compose(app);
    app.address().borrow_mut().push(&link);
}

/// A new entry in the browser's history for what is no run.
pub(crate) fn push_fragment(app: &App, fragment: &str) {
    app.address().borrow_mut().push(fragment);
}

/// Whether what is open is no run that a link could hold, or belongs to a lesson, which has an address of its own.
fn is_missing(app: &App) -> bool {
    let state = app.state();
    state.has_theory() || state.lesson.is_some() || state.lab.session().is_log()
}

/// Writes the run as it stands into the address; what no link holds stays at its own.
pub(crate) fn save(app: &App) {
    if is_missing(app) {
        return;
    }
    let link = compose(app);
    app.address().borrow_mut().replace(&link);
}

/// Copies what another page must contain to show the run.
pub(crate) fn copy_embed(app: &App) {
    if app.state().lab.session().is_log() {
        return app.remark(Word::LogHasNoLink);
    }
    save(app);
    let whole = address::whole();
    let (page, run) = whole.split_once('#').unwrap_or((&whole, ""));
    let page = page.split('?').next().unwrap_or(page);
    let title = browser::document().title().replace('&', "&amp;").replace('"', "&quot;");
    let (app, code) = (
        app.clone(),
        format!(
            "<iframe src=\"{page}?{EMBED}#{run}\" title=\"{title}\" width=\"640\" height=\"420\" loading=\"lazy\"></iframe>"
        ),
    );
    browser::copy(&code, move |done| {
        app.remark(if done { Word::EmbedCopied } else { Word::LinkNotCopied });
    });
}

/// Copies the link.
pub(crate) fn copy(app: &App) {
    if app.state().lab.session().is_log() {
        return app.remark(Word::LogHasNoLink);
    }
    save(app);
    let app = app.clone();
    browser::copy(&address::whole(), move |done| {
        app.remark(if done { Word::LinkCopied } else { Word::LinkNotCopied });
    });
}
