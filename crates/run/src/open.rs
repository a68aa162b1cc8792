//! Opens a link as a run.

use crate::check::Unplayable;
use crate::link::Link;
use crate::session::Session;
pub use crate::start::{locals, open, open_to_judge, open_unhashed};

/// A link, opened.
pub struct Opened {
    /// The run, with the cursor where the link has it.
    pub session: Box<dyn Session>,
    /// Whether it is the run that was linked to.
    pub verdict: Verdict,
}

/// Whether a run came out as its link says.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// The same events, with the same state after each.
    Verified,
    /// This build behaves differently from the one that made the link.
    Differs {
        /// The hash that the link carries.
        linked: u64,
        /// The hash that came out.
        found: u64,
    },
}

/// Replays what a link holds, up to its cursor.
pub fn open_link(link: &Link) -> Result<Opened, Unplayable> {
    let mut session = open(link.scenario.clone())?;
    session.plan(&link.interventions)?;
    session.fast_forward(link.cursor);
    let found = session.hash();
    let same = session.cursor().events == link.cursor.events && found == link.hash;
    let verdict = if same { Verdict::Verified } else { Verdict::Differs { linked: link.hash, found } };
    Ok(Opened { session, verdict })
}
