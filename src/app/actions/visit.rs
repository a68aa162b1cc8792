//! What somebody who comes to the page finds there.

use super::{lesson, run, theory};
use crate::app::desk::Desk;
use crate::app::lab::Lab;
use crate::app::ui::{Middle, Place, Ui};
use crate::app::{address, browser};
use crate::locale::{Complaint, Gripe, Word};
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

/// Fills the gallery with the scenarios that `www/boot.js` has downloaded and put into the page.
pub(crate) fn load_scenarios() {
    if let Some(texts) = browser::element("scenario-texts") {
        gallery::shelve(texts.text_content().unwrap_or_default());
        texts.remove();
    }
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
        Ok(address::Wish::Link(link)) => run::follow(desk, &link).map_err(Complaint::from),
        Ok(address::Wish::Scenario(scenario)) => {
            run::begin(*scenario).map(|lab| run::put(desk, lab, true)).map_err(Complaint::from)
        }
        Ok(address::Wish::Theory(page)) => theory::open(desk, page, 0).map_err(Complaint::from),
        Ok(address::Wish::Lesson(name, step)) => {
            lesson::open(desk, name, step);
            Ok(())
        }
        Ok(address::Wish::Log) => Err(Gripe(Word::LogIsGone, Vec::new()).into()),
        Err(reason) => Err(reason),
    };
    desk.address().borrow_mut().adopt(&fragment);
    if let Err(reason) = opened {
        desk.complain(Place::Address, reason);
    }
}
