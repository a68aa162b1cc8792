//! The error with which a run fails. The name of its invariant says nothing about it, so hunts, sweeps and retests quote it.

use crate::flaws::Flaw;
use netsplit_program::first_stop;
use netsplit_protocols::shared::flood::BOUNDED;
use netsplit_run::program::KEEPS_RUNNING;
use netsplit_run::{Recorded, Scenario, Session, open_to_judge};
use netsplit_script::script::NO_MISTAKES;
use netsplit_text::Bilingual;

/// Why a program has stopped, or the mistake of a script, if that is the first violation of a run that has been played.
pub fn error_in(session: &dyn Session) -> Option<Bilingual> {
    let violation = session.violations().first()?;
    if violation.invariant == NO_MISTAKES {
        let fact = violation.evidence.first()?;
        return Some(Bilingual { en: fact.text.clone(), zh: fact.zh.clone() });
    }
    let Recorded::Run(run) = session.recorded() else { return None };
    if is_stop(violation.invariant) { first_stop(run) } else { None }
}

/// The same for a find with this flaw. It is played only if that can be an error.
pub fn find_error(find: &Scenario, flaw: &Flaw) -> Option<Bilingual> {
    if !matches!(flaw, Flaw::Invariant(name) if *name == NO_MISTAKES || is_stop(name)) {
        return None;
    }
    let mut session = open_to_judge(find.clone()).ok()?;
    session.advance(find.until, u32::MAX);
    error_in(&*session)
}

fn is_stop(invariant: &str) -> bool {
    [KEEPS_RUNNING, BOUNDED.name].contains(&invariant)
}
