//! What somebody who comes to the page finds there.

use super::{lesson, run, theory};
use crate::app::desk::Desk;
use crate::app::lab::Lab;
use crate::app::ui::{Middle, Place, Ui};
use crate::app::{address, browser};
use crate::locale::{ErrorMessage, Word};
use netsplit_protocols::About;
use netsplit_scenario::{catalogue, file, gallery};

/// Whether somebody comes for the first time, and with no link.
pub(crate) fn is_first() -> bool {
    address::fragment().is_empty() && !address::is_embedded() && browser::recall("visited").is_none()
}

/// Shows somebody who is new only the picture, and what to do first.
pub(crate) fn welcome(desk: &Desk) {
    browser::remember("visited", "yes");
    desk.dress(|ui| (ui.welcome, ui.middle) = (true, Middle::Cluster));
}

/// Shows all panels to somebody who was new.
pub(crate) fn show_everything(desk: &Desk) {
    desk.dress(Ui::end_welcome);
}

/// Loads the scenarios that are not part of the program, all but the first. Says whether they came.
pub(crate) async fn bring_scenarios() -> bool {
    let texts = match browser::loader().and_then(|loader| loader.get_attribute("data-scenarios")) {
        Some(path) => browser::fetch(&path).await,
        None => None,
    };
    texts.map(gallery::shelve).is_some()
}

/// What the page begins with: the first run of the gallery, or whatever else there is to play.
pub(crate) fn first_run() -> Option<Lab> {
    let first = gallery::entries().find_map(|entry| run::begin(entry.scenario().ok()?).ok());
    let bare = |about: &&About| Some(Lab::around(file::open(&format!("protocol = {:?}", about.name)).ok()?));
    first.or_else(|| catalogue::protocols().iter().find_map(bare))
}

/// Opens what the address asks for, if that is not what is on the table.
pub(crate) fn heed_address(desk: &Desk) {
    let fragment = address::fragment();
    if desk.address().borrow().shows(&fragment) {
        return;
    }
    let opened = match address::read(&fragment) {
        Ok(address::Wish::Link(link)) => run::follow(desk, &link).map_err(ErrorMessage::from),
        Ok(address::Wish::Scenario(scenario)) => {
            run::begin(*scenario).map(|lab| run::put(desk, lab, true)).map_err(ErrorMessage::from)
        }
        Ok(address::Wish::Theory(page)) => theory::open(desk, page, 0).map_err(ErrorMessage::from),
        Ok(address::Wish::Lesson(name, step)) => {
            lesson::open(desk, name, step);
            Ok(())
        }
        Ok(address::Wish::Log) => Err(ErrorMessage::new(Word::LogIsGone, &[])),
        Err(reason) => Err(reason),
    };
    desk.address().borrow_mut().adopt(&fragment);
    if let Err(reason) = opened {
        desk.complain(Place::Address, reason);
    }
}
