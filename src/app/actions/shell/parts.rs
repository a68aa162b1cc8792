//! Brings the rest of the released page, and catches up on what needed it.

use super::visit;
use crate::app::actions::lessons::course;
use crate::app::actions::playing::run;
use crate::app::browser;
use crate::app::browser::parts::{self, Download};
use crate::app::handle::App;

/// Downloads all that is missing, also after that has failed.
pub(crate) fn load_rest(app: &App) {
    app.change_ui(|ui| ui.has_download_failed = false);
    let app = app.clone();
    wasm_bindgen_futures::spawn_local(async move {
        if parts::load(Download::Rest).await {
            catch_up(&app).await;
        } else {
            app.change_ui(|ui| ui.has_download_failed = true);
        }
    });
}

async fn catch_up(app: &App) {
    // The run was judged without a worker, and a failure could not open its story.
    app.change(|state| (state.consistency, state.verdict) = Default::default());
    let waiting = app.take_waiting();
    if app.address().borrow().is_loading() {
        visit::open_address_again(app);
        run::play_if_embedded(app);
    }
    course::resume(app);
    // The dialogs are rendered by then.
    browser::pause().await;
    if let Some(action) = waiting {
        action(app);
    }
    browser::set_root_attribute("data-loading", None);
}
