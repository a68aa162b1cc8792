//! The start of a visit: loads the scenarios, chooses the first run, and opens what the address names.

use super::{dialog, link, site_file, view};
use crate::app::actions::editor::program;
use crate::app::actions::gallery::search;
use crate::app::actions::labs::open_lab;
use crate::app::actions::lessons::{chapter, course, lesson, own_notes, practice, theory};
use crate::app::actions::playing::run;
use crate::app::browser::{self, parts};
use crate::app::handle::App;
use crate::app::state::editor::program::WantedRun;
use crate::app::state::gallery::front_page;
use crate::app::state::lessons::course::Listing;
use crate::app::state::lessons::lesson::LessonFile;
use crate::app::state::playing::replaced_run;
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::shell::address;
use crate::app::state::shell::ui::{Dialog, Place, Shelf, Ui};
use crate::locale::{ErrorMessage, word};
use netsplit_parts::later;
use netsplit_protocols::About;
use netsplit_run::drawing::is_drawing;
use netsplit_run::{Capabilities, Link, Scenario, catalogue, file, gallery};
use netsplit_teaching::address::{Address, AddressError, List};
use netsplit_teaching::lesson::notes;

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
pub(crate) fn first_run() -> Option<CurrentRun> {
    let welcome = is_front_page().then(front_page::run).flatten();
    let first = welcome.or_else(|| run::begin(gallery::find(&gallery::first())?).ok());
    let bare = |about: &&About| Some(CurrentRun::around(file::open(&format!("protocol = {:?}", about.name)).ok()?));
    first.or_else(|| catalogue::protocols().iter().find_map(bare))
}

/// Opens what the address asks for, if that is not what is open.
pub(crate) fn open_address(app: &App) {
    if !app.address().borrow().shows(&address::fragment()) {
        open_address_again(app);
    }
    search::restore(app);
}

/// Opens what the address asks for, also if that has failed before.
pub(crate) fn open_address_again(app: &App) {
    let fragment = address::fragment();
    own_notes::leave(app);
    link::wait_for(app, &fragment);
    // A dialog would cover what opens. That for programs may be needed again, so `open` decides on it.
    let covering = app.state().ui.dialog.filter(|open| *open != Dialog::Program || is_front_page());
    if let Some(covering) = covering {
        dialog::close(app, covering);
    }
    if is_front_page() {
        return open_front_page(app);
    }
    let read = address::read(&fragment);
    if !parts::has_tools() && !read.as_ref().is_ok_and(|(address, _)| opens_without_tools(app, address)) {
        return; // It is opened again when they have arrived.
    }
    if let Err(reason) = read.map_err(ErrorMessage::from).and_then(|(address, step)| open(app, address, step)) {
        dialog::close(app, Dialog::Program);
        app.show_error(Place::Address, reason);
    }
}

/// Whether an address asks for a run that the first part of the page can show, with the protocols that it has.
fn opens_without_tools(app: &App, address: &Address) -> bool {
    let is_plain = |scenario: &Scenario| catalogue::is_loaded(&scenario.protocol) && !is_drawing(scenario);
    let is_plain_link = |link: &Link| is_plain(&link.scenario) && link.view.compared.is_none();
    let is_plain_run = match address {
        Address::Scenario(name) => gallery::find(name).as_ref().is_some_and(is_plain),
        Address::Link(link) => is_plain_link(link),
        // A worker writes the notes that a link has left out.
        Address::Notes(text, Some(link)) => {
            is_plain_link(link)
                && notes::read(text, Some(&link.scenario)).is_ok_and(|it| it.original_to_tell().is_none())
        }
        _ => false,
    };
    // The runs that *Undo* leads back to may be of any protocol.
    is_plain_run && !replaced_run::are_stored(app.run_storage())
}

/// Goes to an address, with a new entry in the browser's history.
pub(crate) fn go_to(app: &App, address: &Address) {
    go_to_fragment(app, &address.to_string());
}

/// The same for a fragment, which may name a step.
pub(crate) fn go_to_fragment(app: &App, fragment: &str) {
    link::push_fragment(app, fragment);
    open_address_again(app);
}

/// Opens what the address bar asks for, or begins to load it.
fn open(app: &App, address: Address, step: usize) -> Result<(), ErrorMessage> {
    app.address().borrow_mut().ask(address.clone());
    let needs_runtime = matches!(&address, Address::Link(link) if Capabilities::of(&link.scenario).needs_runtime);
    if needs_runtime || address == Address::Program {
        // The program's dialog or its worker takes over, and the person can give either up.
        app.address().borrow_mut().stop_loading();
    } else {
        dialog::close(app, Dialog::Program);
    }
    match address {
        Address::Link(link) if !needs_runtime => {
            run::follow(app, &link)?;
            crate::app::actions::analysis::compare::restore(app, &link);
            own_notes::restore(app)?;
        }
        Address::Scenario(name) => {
            let scenario = gallery::find(&name).ok_or(AddressError::NoScenario(name))?;
            run::put(app, run::begin(scenario)?.opening_at_note(step), true);
            own_notes::restore(app)?;
        }
        Address::Notes(text, link) => own_notes::follow_link(app, &text, link.as_deref(), step)?,
        _ => {
            let opened = later!(|app: &App, address: Address, step: usize| -> Result<(), ErrorMessage> {
                open_with_tools(app, address, step)
            });
            opened.transpose()?;
        }
    }
    Ok(())
}

fn open_with_tools(app: &App, address: Address, step: usize) -> Result<(), ErrorMessage> {
    match address {
        // Only the run of a program comes here.
        Address::Link(link) => program::open_run(app, WantedRun::Link(link)),
        Address::Scenario(_) | Address::Notes(..) => unreachable!("`open` has opened it"),
        Address::Theory(page) => theory::open(app, page, 0)?,
        Address::Course => open_own_course(app),
        Address::List(list) => open_list(app, list),
        Address::Chapter(chapter) => chapter::follow_address(app, chapter, step),
        Address::Lesson(_) | Address::Puzzle(_) => lesson::follow_address(app, address, step),
        Address::OwnLesson(text) => lesson::begin_in_place(app, LessonFile::own(text)?, step)?,
        Address::Lab(_) => open_lab::follow_address(app, address),
        Address::Practice(_) | Address::Problem(..) | Address::Mixed(_) | Address::Review => {
            practice::follow_address(app, address)?;
        }
        Address::Worksheet => {
            app.address().borrow_mut().show_worksheet();
            view::title(app);
        }
        Address::File(path) => site_file::follow_address(app, path, step),
        Address::Program => program::open(app),
        Address::Log => return Err(word::LOG_IS_GONE.into()),
    }
    Ok(())
}

/// Shows the list of Netsplit's own course, above the front page.
fn open_own_course(app: &App) {
    open_front_page(app);
    course::choose(app, Listing::built_in());
    course::show(app);
}

/// Shows all things of a kind, above the front page.
fn open_list(app: &App, list: List) {
    open_front_page(app);
    let shelf = match list {
        List::Protocols => Shelf::Protocols,
        List::Labs => Shelf::Labs,
        _ => Shelf::Part(list),
    };
    app.change_ui(|ui| ui.shelf = shelf);
    dialog::open(app, Dialog::Gallery);
}

fn open_front_page(app: &App) {
    if let Some(run) = front_page::run() {
        run::put(app, run, true);
        welcome(app);
    }
}
