//! The logs that a script draws with `picture logs`.

use super::Logs;
use super::row::LogRow;
use crate::picture::crashed::BeforeCrashes;
use crate::picture::own::started;
use crate::picture::recording;
use netsplit_run::Session;
use netsplit_script::script::logs as drawn_logs;
use netsplit_sim::card::Item;

/// Nothing if the script has no such picture.
pub(super) fn logs(session: &dyn Session, before: &mut BeforeCrashes) -> Option<Logs> {
    // Before its first event, a node has no variables.
    let start = if session.cursor().events == 0 { started(session) } else { None };
    let session = start.as_deref().unwrap_or(session);
    let recording = recording(session)?;
    let drawn = drawn_logs(recording, recording.world())?;
    let (nodes, mut rows) = (session.nodes(), Vec::new());
    for it in drawn.rows {
        let Some(now) = nodes.get(it.node.index()) else { continue };
        let plain = LogRow::from_card(session, now, &it.log);
        let mut row = LogRow {
            role: it.role.or(plain.role.clone()),
            term: it.term,
            vote: it.vote.map(Item::Node),
            committed: it.committed,
            remark: it.remark,
            supporters: it.supporters,
            ..plain
        };
        // A crash does not undo a commit.
        if let Some(committed) = before.shown(session, it.node).and_then(|(_, state)| state?.committed) {
            row.committed = Some(committed.min(row.last.unwrap_or(0)));
            row.entries.iter_mut().for_each(|entry| entry.is_committed = entry.index <= committed);
        }
        rows.push(row);
    }
    Some(Logs { rows, caption: drawn.caption, ..Logs::default() })
}
