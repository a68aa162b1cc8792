//! Recovers the contents of messages, which the trace does not keep.

use netsplit_protocols::any::Seen;
use netsplit_run::state::tree;
use netsplit_run::{Recorded, Session};
use netsplit_sim::MsgId;
use serde_json::Value;
use std::ops::{ControlFlow, Range};

/// What the messages say that recorded events sent, from one number up to another, in the order of sending. Of a log nothing
/// is known.
pub fn bodies(session: &dyn Session, events: Range<u32>, see: &mut dyn FnMut(MsgId, Value)) {
    let Recorded::Run(recording) = session.recorded() else { return };
    let mut next = MsgId(session.trace().sent_before(events.start));
    recording.review(events, &mut |seen| {
        if let Seen::Sent(body) = seen {
            see(next, tree(body, session.names()));
            next.0 += 1;
        }
        ControlFlow::Continue(())
    });
}
