//! Finds the subject of a note in the rounds.

use crate::scene::setting::Setting;
use netsplit_protocols::picture::{Column, Round};
use netsplit_sim::{InterventionKind, NodeId};
use netsplit_teaching::lesson::subject::{Acts, Mark};
use std::ops::Range;

/// Whether the subject has messages, and they are all that the note tells. The others then stand back.
pub(super) fn is_exclusive(setting: &Setting) -> bool {
    setting.subject.is_some_and(|it| it.is_complete && it.messages().next().is_some())
}

pub(super) fn is_told(column: &Column, setting: &Setting) -> bool {
    setting.subject.is_some() && column.arrows.iter().any(|it| setting.told(it.id).is_some())
}

/// The columns of a round from the first that has a message of the subject to the last.
pub(super) fn columns(round: &Round, setting: &Setting) -> Option<Range<usize>> {
    let first = round.columns.iter().position(|it| is_told(it, setting))?;
    Some(first..round.columns.iter().rposition(|it| is_told(it, setting))? + 1)
}

/// Whether the subject has a crash or a restart of a node.
pub(super) fn has_fault(node: NodeId, is_restart: bool, setting: &Setting) -> bool {
    setting.subject.into_iter().flat_map(|it| &it.acts).any(|it| match it.what {
        Acts::Mark(_, Some(other), Mark::Fault(kind)) => {
            other == node && if is_restart { kind == InterventionKind::Restart } else { kind.is_crash() }
        }
        _ => false,
    })
}
