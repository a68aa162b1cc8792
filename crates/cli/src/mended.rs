//! Compares a shrunk find with the same run of another program. Such a run has too few requests for a verdict, but it can show
//! that the failure is gone.

use crate::input::Input;
use crate::programs;
use netsplit_scenario::internal::held;
use netsplit_scenario::{Session, open_to_judge, program};
use netsplit_sim::Time;

/// What became of the failure, in a run that has no verdict. Nothing if `--program` has replaced no program that fails.
pub fn comparison(input: &Input, mended: &dyn Session, until: Time) -> Option<String> {
    let find = input.replaced_find.clone().filter(|_| program::report(mended).is_some_and(|it| it.is_complete))?;
    if let Some(bundle) = held::bundle_of(&find) {
        programs::add(&program::named(&find)?.name, bundle).ok()?;
    }
    let mut original = open_to_judge(find).ok()?;
    original.plan(&input.interventions).ok()?;
    original.advance(until, u32::MAX);
    let failure = original.violations().first()?.invariant;
    let (before, after) = (program::report(&*original)?.statistics, program::report(mended)?.statistics);
    let served = format!("{} of {} requests succeeded", after.ok, after.operations);
    // Refusing a request can be the cure. But a program that serves nobody, or falls silent, gives no wrong answer either.
    let outcome = if after.ok >= after.operations.min(1) && after.indefinite <= before.indefinite {
        format!("the failure is gone: {failure} is no longer violated, and {served}")
    } else {
        format!("{failure} is no longer violated, but only {served}")
    };
    Some(format!("{outcome}. A shrunk run is too short to show more, so ask `netsplit retest`"))
}
