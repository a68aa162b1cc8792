//! Builds the link to the current run, and saves it in the address bar.

use super::view;
use crate::app::browser::load::Load;
use crate::app::browser::{self, releases};
use crate::app::handle::App;
use crate::app::state::State;
use crate::app::state::analysis::comparison::ComparisonState;
use crate::app::state::shell::address::{self, EMBED, Encoded};
use crate::app::state::shell::history_entry;
use crate::app::state::shell::ui::Inspector;
use crate::locale::{Words, word};
use netsplit_run::View;
use netsplit_run::link::lesson::with_moves;
use netsplit_run::link::{LONGEST_LINK, lesson};
use netsplit_teaching::address::Address;
use netsplit_teaching::lesson::OwnNotes;

/// The link to the run as it stands.
pub(crate) fn compose(app: &App) -> Encoded {
    let state = app.state();
    let mut panels = state.ui.panels();
    // A node that was only clicked would open the inspector for whoever gets the link.
    panels.is_right_folded |= state.run.selection.is_some() && state.inspector() == Inspector::Waiting;
    let mut link = state.run.link(View {
        panels,
        picture: state.run.chosen_picture(),
        is_reading: state.run.is_reading(),
        compared: state.compared.as_ref().map(ComparisonState::number),
        ..app.stage().borrow().view()
    });
    if let Some(rewound) = state.why_state.rewound.filter(|it| it.to == link.cursor) {
        link.cursor = rewound.from;
        link.hash = rewound.hash;
        link.view.selection = None;
    }
    Encoded::of(&link)
}

/// Makes a new entry in the browser's history: from here one can come back.
pub(crate) fn push(app: &App) {
    // Every move ends here.
    if app.state().ui.is_front_page() {
        app.change_ui(|ui| ui.has_moved = true);
    }
    if let Some(link) = fragment(app) {
        app.address().borrow_mut().push(link.fragment());
    } else if app.state().run.is_own_with_rule() {
        app.address().borrow_mut().push_again();
    }
}

/// What the address says of the run as it stands, if it follows the run.
fn fragment(app: &App) -> Option<Encoded> {
    if app.address().borrow().is_unanswered() {
        return None;
    }
    if is_missing(app) {
        return of_puzzle(app);
    }
    let State { run, course, .. } = &*app.state();
    // A file of notes keeps its address while it is read, so that a reload finds its place in a course.
    if let Some(file @ Address::File(_)) = course.asked().filter(|_| run.is_reading()) {
        return Some(Encoded::Whole(file.at_step(run.reached_notes().saturating_sub(1))));
    }
    match run.own_notes() {
        Some(own) if !run.is_own_with_rule() => {
            Some(compose(app).map(|run| with_moves(&lesson::encode(&OwnNotes::for_link(own)), run)))
        }
        // With the rule on, the address stays that of the failure, which leads here.
        Some(_) if run.session().interventions().is_empty() => None,
        _ => Some(compose(app)),
    }
}

/// The address of the open puzzle with the player's moves. Their replay with the rule on is another scenario, and has none.
fn of_puzzle(app: &App) -> Option<Encoded> {
    let state = app.state();
    let lesson = state.lesson.as_ref().filter(|_| !state.has_theory())?;
    if lesson.puzzle.as_ref()?.rule_on.is_some() {
        return None;
    }
    let puzzle = lesson.file.address.at_step(lesson.place());
    if state.run.session().interventions().is_empty() {
        return Some(Encoded::Whole(puzzle));
    }
    Some(Encoded::of(&state.run.link(View::default())).map(|moves| with_moves(&puzzle, moves)))
}

/// A new entry in the browser's history for what is no run.
pub(crate) fn push_fragment(app: &App, fragment: &str) {
    let mut address = app.address().borrow_mut();
    address.begin_series();
    address.push(fragment);
}

/// The address asks for something else than what is open, so that stops.
pub(crate) fn wait_for(app: &App, fragment: &str) {
    app.address().borrow_mut().adopt(fragment);
    app.take_waiting();
    app.change(|state| {
        state.run.set_playing(false);
        state.hunt.stop();
        state.find_search = None;
        state.programs.drop_pending();
        state.course.next_item = Load::default();
        state.ui.menu = None;
        state.ui.trouble = None;
    });
    view::title(app);
}

/// Whether what is open is no run that a link could hold, or belongs to a lesson, a chapter, a problem or the front page.
fn is_missing(app: &App) -> bool {
    let state = app.state();
    let has_own_address =
        state.ui.is_front_page() || state.lesson.is_some() || state.chapter.is_some() || state.is_posed();
    state.has_theory() || has_own_address || !state.run.capabilities().can_replay
}

/// Writes the run as it stands into the address; what no link holds stays at its own, and so does a request that
/// has failed.
pub(crate) fn save(app: &App) {
    history_entry::catch_up();
    let Some(link) = fragment(app) else { return };
    // Back must lead to the front page.
    if address::fragment().is_empty() {
        return push(app);
    }
    app.address().borrow_mut().replace(link.fragment());
}

/// The whole address that others get of what is open. It does not depend on what the address bar has taken.
pub(crate) fn shared(app: &App) -> Encoded {
    let link = fragment(app).unwrap_or_else(|| Encoded::Whole(address::fragment()));
    // The file of a lesson or of notes can be too large as well.
    if link.text().is_some_and(|text| text.len() > LONGEST_LINK && address::read(text).is_err()) {
        return Encoded::TooLarge;
    }
    link.map(|fragment| releases::lasting(&address::in_own_page(fragment)))
}

/// Copies what another page must contain to show the run.
pub(crate) fn copy_embed(app: &App) {
    copy_with(app, word::EMBED_COPIED, |link| {
        let (page, run) = link.split_once('#').unwrap_or((link, ""));
        let page = page.split('?').next().unwrap_or(page);
        let title = netsplit_text::markup(&browser::document().title());
        let how = r#"width="640" height="560" style="max-width:100%;box-sizing:border-box" loading="lazy" allow="clipboard-write""#;
        format!("<iframe src=\"{page}?{EMBED}#{run}\" title=\"{title}\" {how}></iframe>")
    });
}

/// Copies the link.
pub(crate) fn copy(app: &App) {
    let copied = match is_missing(app) {
        true if of_puzzle(app).is_some() || app.state().is_posed() => word::LINK_COPIED,
        true if app.state().lesson.is_some() || app.state().chapter.is_some() => word::LINK_TO_STEP_COPIED,
        true => word::LINK_TO_START_COPIED,
        false => word::LINK_COPIED,
    };
    copy_with(app, copied, str::to_owned);
}

/// Brings the address up to date, copies a text made of it, and says what that lacks, or else `copied`.
fn copy_with(app: &App, copied: Words, text: impl FnOnce(&str) -> String) {
    if !app.state().run.capabilities().can_replay && !app.state().has_theory() {
        return app.remark(word::LOG_HAS_NO_LINK);
    }
    save(app);
    let link = shared(app);
    let Some(address) = link.text() else { return app.remark(word::NO_LINK) };
    let lacks_branches = matches!(link, Encoded::PlayedBranch(_));
    let lacks_edit = app.state().editor.is_ahead() && !is_missing(app);
    let app = app.clone();
    browser::copy(&text(address), move |done| {
        app.remark(match done {
            true if lacks_edit => word::LINK_LACKS_EDIT,
            true if lacks_branches => word::LINK_LACKS_BRANCHES,
            true => copied,
            false if browser::is_framed() => word::FRAME_CANNOT_COPY,
            false if history_entry::is_behind() => word::ADDRESS_IS_BEHIND,
            false => word::LINK_NOT_COPIED,
        });
    });
}
