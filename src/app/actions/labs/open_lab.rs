//! Opens a lab.

use crate::app::actions::playing::run;
use crate::app::actions::shell::link;
use crate::app::handle::App;
use crate::app::state::labs::open_lab;
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::shell::ui::{Small, Text};
use crate::locale::ErrorMessage;
use netsplit_run::lab::LabFile;
use netsplit_teaching::address::Address;

/// Opens the lab that the address names, without a new entry in the browser's history.
pub(crate) fn follow_address(app: &App, address: Address) {
    app.open_when_loaded(async move { open_lab::load(&address).await }, begin);
}

/// Begins a lab that the address does not ask for, with a new entry in the browser's history.
pub(crate) fn begin_own(app: &App, lab: LabFile) -> Result<(), ErrorMessage> {
    link::save(app); // The way back.
    begin(app, lab)?;
    link::push(app);
    Ok(())
}

/// Begins a lab, and leaves the address alone. Whoever has typed in it before finds their code, and others its task.
pub(crate) fn begin(app: &App, lab: LabFile) -> Result<(), ErrorMessage> {
    let first_test = lab.test_of_source(0, &lab.first_version)?;
    run::put(app, CurrentRun::start(first_test.clone())?, true);
    app.change(|state| {
        state.open_lab.take(lab, &first_test);
        let tab = if state.editor.drafts.is_empty() { Text::Task } else { Text::Code };
        (state.ui.text, state.ui.small, state.ui.left_open) = (Some(tab), Small::Text, true);
    });
    Ok(())
}
