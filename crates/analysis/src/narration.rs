//! What a node did in an event, and why: the one narration of the page, of transcripts and of stories.
//!
//! A protocol's `lines.rs` has the actions, and its `reasons.rs` the causes. `crates/sim/src/remark.rs` collects those
//! in a replay, and `crates/protocols/common/src/narration.rs` makes the sentence. The page, transcripts and stories
//! get it from here.

use netsplit_protocols::{Narration, Narrator};
use netsplit_run::{Capabilities, Recorded, Session};
use netsplit_script::script::running_design;
use netsplit_sim::{EventId, Span};

/// A recorded event in its protocol's own words, if it has any. `span` writes how long a timer ran.
///
/// It replays the run up to the event, and goes on from there the next time. So ask for events in order.
pub fn narrate(session: &dyn Session, event: EventId, span: fn(Span) -> String) -> Option<Narration> {
    let Recorded::Run(recording) = session.recorded() else { return None };
    // Only protocols in Rust make remarks, and to replay other code can be slow.
    let has_remarks = running_design(recording).is_none() && !Capabilities::of(session.scenario()).is_maelstrom_test;
    let replay = &|event, with_figure| recording.said(event, with_figure);
    Narrator { about: session.about(), trace: session.trace(), replay, names: session.names(), has_remarks, span }
        .tell(event)
}
