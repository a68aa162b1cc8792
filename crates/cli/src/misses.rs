//! Warns of the timeline's entries that hit nothing. A run without its faults may hold for that reason alone.

use crate::remark;
use netsplit_analysis::{Miss, misses};
use netsplit_run::{Session, Tree, faults};
use netsplit_sim::{EventId, Intervention, MsgName, NodeId, Target};

/// The number of entries that get a line of their own.
const MOST_NAMED: usize = 5;

/// Prints the warnings for a run that has been played.
pub fn warn(session: &dyn Session) {
    let mut all = misses(session, EventId(0));
    all.retain(|_, (entry, _)| !session.interventions().contains(entry));
    for (event, (entry, miss)) in all.iter().take(MOST_NAMED) {
        let key = faults::of(&entry.what).key;
        let why = reason(*miss, &entry.what, session.names());
        remark(&format!("warning: the timeline's `{key}` at {} ({event}) hit nothing: {why}", entry.when.at));
    }
    if all.len() > MOST_NAMED {
        remark(&format!("warning: {} entries of the timeline hit nothing in all", all.len()));
    }
}

/// A clause that says why an intervention hit nothing.
pub fn reason(miss: Miss, what: &Intervention<Tree>, names: &[String]) -> String {
    let name = |node: NodeId| &names[node.index()];
    match miss {
        Miss::Role => lacking_role(what),
        Miss::Down(node) => format!("{} is down already", name(node)),
        Miss::NotDown(node) => format!("{} is not down", name(node)),
        Miss::NotPaused(node) => format!("{} is not paused", name(node)),
        Miss::Timer(node) => format!("{} has no such timer running", name(node)),
        Miss::Message(MsgName { from, to, nth, copy }) => {
            let copy = if copy > 0 { format!("copy {copy} of ") } else { String::new() };
            format!("{copy}message {nth} from {} to {} is not in flight", name(from), name(to))
        }
    }
}

fn lacking_role(what: &Intervention<Tree>) -> String {
    let mut roles = Vec::new();
    for target in what.targets() {
        if let Target::Role(role) = target {
            roles.push(role.as_str());
        }
    }
    match roles[..] {
        [role] if what.targets().len() == 1 => format!("no node has the role {role}"),
        _ => format!("too few nodes have the roles that it names ({})", roles.join(", ")),
    }
}
