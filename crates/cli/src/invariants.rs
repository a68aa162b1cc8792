//! Refuses a condition of the user's that names a field which no node shows.

use crate::input::{Input, InputError};
use netsplit_program::unshown;
use netsplit_run::program::{self, Additions};
use netsplit_run::{Progress, Recorded, Scenario, Session};

/// Looks at a test that has been played. One that has failed or broken off may only lack the field because of that.
pub fn require_fields(session: &dyn Session) -> Result<(), InputError> {
    if let Recorded::Run(run) = session.recorded()
        && let Some(missing) = unshown(run).into_iter().find(|it| it.is_field)
        && session.violations().is_empty()
        && program::report(session).is_some_and(|it| it.is_complete)
    {
        return Err(InputError::Unknown(missing.why.en));
    }
    Ok(())
}

/// Plays a test until its nodes have shown the fields, so that a search does not spend all its time on a misspelt name.
pub fn require_fields_in(scenario: &Scenario) -> Result<(), InputError> {
    const EVENTS_AT_ONCE: u32 = 100;
    if !Additions::of(scenario).has_conditions() {
        return Ok(());
    }
    let mut session = Input::from(scenario.clone()).start()?;
    while session.advance(scenario.until, EVENTS_AT_ONCE) == Progress::Paused {
        if matches!(session.recorded(), Recorded::Run(run) if !unshown(run).iter().any(|it| it.is_field)) {
            break;
        }
    }
    require_fields(&*session)
}
