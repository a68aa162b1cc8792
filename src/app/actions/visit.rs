//! The start of a visit: loads the scenarios, chooses the first run, and opens what the address names.

use super::{dialog, lesson, open_lab, program, run, site_file, theory};
use crate::app::handle::App;
use crate::app::lab::Lab;
use crate::app::programs::WantedRun;
use crate::app::ui::{Dialog, Place, Shelf, Ui};
use crate::app::{address, browser, front_page};
use crate::locale::{ErrorMessage, word};
use netsplit_protocols::About;
use netsplit_scenario::internal::Capabilities;
use netsplit_scenario::{catalogue, file, gallery};

/// Whether the address asks for the front page.
pub(crate) fn is_front_page() -> bool {
    address::fragment().is_empty() && !address::is_embedded()
}

/// Shows the front page around the run that is open.
pub(crate) fn welcome(app: &App) {
    app.change_ui(Ui::begin_welcome);
}

/// Fills the gallery with the scenarios that `www/boot.js` has downloaded and put into the page.
pub(crate) fn load_scenarios() {
    if let Some(texts) = browser::element("scenario-texts") {
        gallery::shelve(texts.text_content().unwrap_or_default());
        texts.remove();
    }
}

/// What the page begins with: the front page's run, a calm run of the gallery, or whatever else there is to play.
pub(crate) fn first_run() -> Option<Lab> {
    let welcome = is_front_page().then(front_page::run).flatten();
    let first = welcome.or_else(|| run::begin(gallery::find(&gallery::first())?).ok());
    let bare = |about: &&About| Some(Lab::around(file::open(&format!("protocol = {:?}", about.name)).ok()?));
    first.or_else(|| catalogue::protocols().iter().find_map(bare))
}

/// Opens what the address asks for, if that is not what is open.
pub(crate) fn open_address(app: &App) {
    let fragment = address::fragment();
    if app.address().borrow().shows(&fragment) {
        return;
    }
    // The browser's Forward leads on from a course as a click on one of its items does.
    if matches!(app.state().ui.shelf, Shelf::Course | Shelf::Labs) {
        dialog::close(app, Dialog::Gallery);
    }
    if let Some(lab) = is_front_page().then(front_page::run).flatten() {
        run::put(app, lab, true);
        app.address().borrow_mut().adopt(&fragment, true);
        return welcome(app);
    }
    let route = address::read(&fragment);
    let needs_runtime =
        matches!(&route, Ok(address::Route::Link(link)) if Capabilities::of(&link.scenario).needs_runtime);
    if !needs_runtime && !matches!(route, Ok(address::Route::Program)) {
        dialog::close(app, Dialog::Program);
    }
    let opened = match route {
        Ok(address::Route::Link(link)) if needs_runtime => {
            app.address().borrow_mut().adopt(&fragment, false);
            return program::open_run(app, WantedRun::Link(link));
        }
        Ok(address::Route::Program) => {
            app.address().borrow_mut().adopt(&fragment, false);
            return program::open(app);
        }
        Ok(address::Route::Link(link)) => {
            run::follow(app, &link).map(|()| super::compare::restore(app, &link)).map_err(ErrorMessage::from)
        }
        Ok(address::Route::Scenario(scenario)) => {
            run::begin(*scenario).map(|lab| run::put(app, lab, true)).map_err(ErrorMessage::from)
        }
        Ok(address::Route::Theory(page)) => theory::open(app, page, 0).map_err(ErrorMessage::from),
        Ok(address::Route::Lesson(name, step)) => {
            app.address().borrow_mut().adopt(&fragment, false);
            return lesson::follow_address(app, name, step);
        }
        Ok(address::Route::OwnLesson(text, step)) => {
            app.address().borrow_mut().adopt(&fragment, false);
            return lesson::follow_link(app, text, step);
        }
        Ok(address::Route::Lab(asked)) => {
            app.address().borrow_mut().adopt(&fragment, false);
            return open_lab::follow_address(app, asked);
        }
        Ok(address::Route::File(path, step)) => {
            app.address().borrow_mut().adopt(&fragment, false);
            return site_file::follow_address(app, path, step);
        }
        Ok(address::Route::Log) => Err(ErrorMessage::from(word::LOG_IS_GONE)),
        Err(reason) => Err(reason),
    };
    app.address().borrow_mut().adopt(&fragment, opened.is_ok());
    if let Err(reason) = opened {
        app.show_error(Place::Address, reason);
    }
}
