//! The messages that wait for each node in a run by hand, with equal ones stacked.

use netsplit_run::by_hand::waiting;
use netsplit_run::{MailNow, Session};
use netsplit_sim::card::Content;
use netsplit_text::CollectMap;

/// Where a waiting message is drawn, in thousandths of its way.
pub const WAITS_AT: u64 = 750;

/// Equal messages from one sender to one receiver.
#[derive(Clone, PartialEq, Debug)]
pub struct Stack {
    /// The one that a move takes.
    pub oldest: MailNow,
    /// What each carries.
    pub content: Content,
    /// How many there are.
    pub count: usize,
}

/// The stacks that wait at the cursor, by receiver, the oldest first. Heartbeats count as equal if they look the same.
pub fn inboxes(session: &dyn Session) -> Vec<Vec<Stack>> {
    let mut all: Vec<Vec<Stack>> = vec![Vec::new(); session.names().len()];
    let Some(recording) = super::recording(session) else { return all };
    let mut contents = super::in_flight(session, &|_| true).collect_map();
    let digests = recording.world().letters().collect_map();
    for mail in waiting(session) {
        let content = contents.remove(&mail.id).unwrap_or_default();
        let is_equal = |stack: &&mut Stack| {
            let other = stack.oldest;
            let looks_alike = other.name.from == mail.name.from && other.tag == mail.tag && stack.content == content;
            looks_alike && (content.is_heartbeat || digests.get(&other.name) == digests.get(&mail.name))
        };
        let inbox = &mut all[mail.name.to.index()];
        match inbox.iter_mut().find(is_equal) {
            Some(stack) => stack.count += 1,
            None => inbox.push(Stack { oldest: mail, content, count: 1 }),
        }
    }
    all
}
