//! The remark that hunts, sweeps and retests add to a find whose program has asked for something that the simulation lacks.

use netsplit_program::javascript::lacking_remark;
use netsplit_program::lacking_names;
use netsplit_run::{Capabilities, Recorded, Scenario, open_to_judge};
use netsplit_text::Bilingual;

/// Plays a program's find up to its failure, and returns the remark if it needs one.
pub fn find_remark(find: &Scenario) -> Option<Bilingual> {
    if !Capabilities::of(find).is_maelstrom_test {
        return None;
    }
    let mut session = open_to_judge(find.clone()).ok()?;
    session.advance(find.until, u32::MAX);
    let Recorded::Run(run) = session.recorded() else { return None };
    Some(lacking_remark(&lacking_names(run)?))
}
