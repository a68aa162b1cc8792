//! The scripts whose rules a reader can change (`docs/changed-rules.md`).
//!
//! A changed script keeps the name of the gallery's scenario that it began from. That name leads back to the original.

use netsplit_protocols::About;
use netsplit_protocols::script::systems;
use netsplit_run::gallery::base;
use netsplit_run::script::editable;
use netsplit_run::{Capabilities, Expectation, Scenario, catalogue, gallery};
use netsplit_text::Words;

/// The protocol in Rust that is also written as a script, if a scenario runs either of the two.
fn with_textbook_script(scenario: &Scenario) -> Option<&'static About> {
    catalogue::protocols().iter().copied().find(|about| {
        about.textbook_script.is_some_and(|script| about.name == scenario.protocol || script == scenario.name)
    })
}

/// The protocol whose rules a scenario has, or had before they were changed. Nothing if nobody is offered to change them.
pub fn protocol_title(scenario: &Scenario) -> Option<Words> {
    match with_textbook_script(scenario) {
        Some(about) => Some(about.title),
        None => Some(systems::find(&scenario.protocol).or(systems::find(scenario.name.split('/').next()?))?.title),
    }
}

/// The scenario with the unchanged script, for a run of such a protocol or of a changed script.
pub fn original(scenario: &Scenario) -> Option<Scenario> {
    if let Some(about) = with_textbook_script(scenario) {
        return gallery::find(about.textbook_script?);
    }
    let named = gallery::find(&scenario.name);
    let chosen = if Capabilities::of(scenario).can_edit_source {
        named?
    } else {
        let calm = base(catalogue::about(&scenario.protocol)?);
        // Settings may choose another algorithm, whose rules the calm scenario would never run.
        named.filter(|it| (&it.config, &it.code) != (&calm.config, &calm.code) && keeps_promises(it)).unwrap_or(calm)
    };
    Some(Scenario { name: chosen.name.clone(), expect: Vec::new(), ..editable(&chosen)? })
}

fn keeps_promises(scenario: &Scenario) -> bool {
    let is_failure = |it: &Expectation| matches!(it, Expectation::Violated(_) | Expectation::Consistent(_, false));
    scenario.bugs.is_empty() && !scenario.expect.iter().any(is_failure)
}
