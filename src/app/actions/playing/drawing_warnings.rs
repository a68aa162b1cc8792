//! Says what a file or a link that is meant as a drawing does not show, and why.

use crate::app::handle::App;
use crate::app::state::shell::ui::Place;
use netsplit_analysis::drawing::Drawing;
use netsplit_run::{Scenario, drawing};
use netsplit_text::{Bilingual, Localise, told};

/// Shows the warnings for the run that has just been opened, if it has any.
pub(crate) fn show(app: &App) {
    let found = warnings(app.state().run.session().scenario());
    let joined = found.into_iter().reduce(|all, next| told!([all, next], "{all}; {next}", "{all}；{next}"));
    if let Some(text) = joined {
        app.show_error(Place::Drawing, text);
    }
}

fn warnings(scenario: &Scenario) -> Vec<Bilingual> {
    let mut found: Vec<Bilingual> = drawing::warnings(scenario).iter().map(Localise::localise).collect();
    if let Some(drawing) = Drawing::of(scenario)
        && let Some(at) = drawing.missed().first()
    {
        let (node, time) = (&drawing.lanes[at.node.index()], at.time());
        found.push(told!(
            "timeline: the entry for {node} at {time} is not drawn, because its message is not in flight",
            "timeline: {node} 在 {time} 的条目没有画出，因为它的消息不在传输途中"
        ));
    }
    found
}
