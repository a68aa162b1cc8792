//! A person's own moves in a run: they replace what the scenario had planned, and show their result at once.
//! [`Session::intervene`] does neither, and lessons, labs and the JavaScript API rely on that.

use crate::branches::begun;
use crate::session::{MailNow, Recorded, Refusal, Session};
use crate::tree::Tree;
use netsplit_sim::{Condition, Control, EventId, Intervention, PlanPart, Planned};
use netsplit_text::SharedSort;

/// Links without latency can make the events of one instant endless.
const MOST_IN_INSTANT: u32 = 1_000;

/// Whether messages and timers wait for a person at the cursor.
pub fn is_by_hand(session: &dyn Session) -> bool {
    session.trace().is_by_hand(session.cursor().events)
}

/// The parts of the scenario's plan that a move at the cursor would cancel: its own kind, and by hand everything.
pub fn cancelled_by(session: &dyn Session, what: &Intervention<Tree>) -> Vec<PlanPart> {
    let Recorded::Run(recording) = session.recorded() else { return Vec::new() };
    let cancels_all = is_by_hand(session) || Control::of(what).is_some();
    let is_cancelled = |part: &PlanPart| (cancels_all || *part == PlanPart::of(what)) && recording.has_ahead(*part);
    PlanPart::ALL.into_iter().filter(is_cancelled).collect()
}

/// Makes a move at the cursor, plays what follows from it at once, and returns the move's own event.
///
/// # Errors
/// The move makes no sense in this run, or the run is full.
pub fn make_move(session: &mut dyn Session, what: Intervention<Tree>) -> Result<EventId, Refusal> {
    session.validate(&what)?;
    for part in cancelled_by(session, &what) {
        session.intervene(Intervention::Control(Control::Cancel(part)))?;
    }
    let only_makes_due = matches!(what, Intervention::Deliver(_) | Intervention::Fire(..) | Intervention::Resume(_));
    let event = session.intervene(what)?;
    if is_by_hand(session) {
        // Only writes and losses are left to happen by themselves.
        while session.step() {}
    } else if only_makes_due {
        session.advance(session.cursor().time, MOST_IN_INSTANT);
    }
    Ok(event)
}

/// Completes a person's move by hand: timers that only pace sending expire, so that their messages wait in the inboxes.
/// Each timeout is an ordinary intervention, so a link needs no rule to replay it. Returns their number.
pub fn send_paced(session: &mut dyn Session) -> usize {
    let about = session.about();
    if !is_by_hand(session) || !about.all_timers().any(|timer| timer.only_paces) {
        return 0;
    }
    let mut count = 0;
    loop {
        let mut due = Vec::new();
        for node in session.nodes().into_iter().filter(|node| node.condition == Condition::Up) {
            let pacing = node.timers.iter().filter(|timer| about.only_paces(timer.name));
            due.extend(pacing.map(|timer| (timer.due, node.id, timer.name)));
        }
        if due.is_empty() {
            return count;
        }
        due.shared_sort_by_key(|(due, ..)| *due);
        for (_, node, name) in due {
            // A full run takes no more moves, and the person's next one says so.
            if make_move(session, Intervention::Fire(node.into(), Some(name.to_owned()))).is_err() {
                return count;
            }
            count += 1;
        }
    }
}

/// Whether an intervention is a timeout of [`send_paced`]. It belongs to the move before it, and does not count as one.
pub fn is_paced(session: &dyn Session, done: &Planned<Tree>) -> bool {
    let Intervention::Fire(_, Some(name)) = &done.what else { return false };
    session.about().only_paces(name) && session.trace().is_by_hand(begun(done.when, session.trace()).events)
}

/// The messages that wait at the cursor, the oldest first. One that cannot arrive is lost by itself.
pub fn waiting(session: &dyn Session) -> Vec<MailNow> {
    let mut all = session.in_flight();
    all.retain(|mail| !mail.doomed && !session.network().severed(mail.name.from, mail.name.to));
    all
}

/// The moves that run a handler: a delivery for each waiting message, then a timeout for each name of a node's timers.
pub fn possible_moves(session: &dyn Session) -> Vec<Intervention<Tree>> {
    let nodes = session.nodes();
    let mut moves = Vec::new();
    for mail in waiting(session) {
        if nodes[mail.name.to.index()].condition == Condition::Up {
            moves.push(Intervention::Deliver(mail.name));
        }
    }
    for node in nodes.iter().filter(|node| node.condition == Condition::Up) {
        for timer in &node.timers {
            let timeout = Intervention::Fire(node.id.into(), Some(timer.name.to_owned()));
            if !moves.contains(&timeout) {
                moves.push(timeout);
            }
        }
    }
    moves
}
