//! The sentences of a story that name the faults before a failure, and tell single steps.

use super::faults::fault_in_words;
use super::observe::{Observed, find};
use super::step::Narrator;
use super::text::{Sentence, clauses};
use netsplit_sim::trace::FaultRow;
use netsplit_sim::{Bilingual, EventId, InterventionKind, told};

/// So many faults are named.
const MOST_FAULTS: usize = 5;

/// An event in a clause. `whole` has the events as they went in the run; if it went otherwise there, the clause says so.
pub(super) fn clause(narrator: &Narrator, it: &Observed, whole: &[Observed]) -> Bilingual {
    let what = narrator.clause(it);
    if find(whole, it.event).is_none_or(|run| narrator.clause(run) == what) {
        return what;
    }
    told!(
        [what],
        "{what} (when only the needed events happen; the whole run has other values)",
        "{what}（这是只发生必要事件时的值，完整的运行中有所不同）"
    )
}

/// The faults and restarts before an event.
fn before<'a>(narrator: &Narrator<'a>, end: EventId) -> impl DoubleEndedIterator<Item = &'a FaultRow> + use<'a> {
    let all = narrator.session.trace().faults().iter();
    all.filter(move |fault| fault.event <= end && (fault.kind.is_fault() || fault.kind == InterventionKind::Restart))
}

/// The faults that the story names, in order: those among the steps, then the latest others.
pub(super) fn faults(narrator: &Narrator, end: EventId, steps: &[EventId]) -> Vec<EventId> {
    let latest = before(narrator, end).rev().map(|fault| fault.event);
    let (among, others): (Vec<_>, Vec<_>) = latest.partition(|event| steps.binary_search(event).is_ok());
    let mut named: Vec<EventId> = among.into_iter().chain(others).take(MOST_FAULTS).collect();
    named.sort_unstable();
    named
}

/// The faults before the event `end`, in a sentence.
pub(super) fn setting(narrator: &Narrator, end: EventId, steps: &[EventId]) -> Sentence {
    let (named, trace) = (faults(narrator, end, steps), narrator.session.trace());
    let Some(first) = named.first() else {
        let sent = trace.messages_in(0..trace.sent_before(end.0));
        let lost = sent.filter(|(_, mail)| mail.fate == netsplit_sim::trace::Fate::Lost).count();
        return Sentence::plain(match lost {
            0 => told!("No node fails and no message is lost before it.", "此前没有节点故障，也没有消息丢失。"),
            _ => told!(
                "No node fails before it, but the network loses {lost} of the messages.",
                "此前没有节点故障，但网络丢失了 {lost} 条消息。"
            ),
        });
    };
    let told = before(narrator, end).filter(|fault| named.contains(&fault.event)).map(|fault| {
        let (what, event) = (fault_in_words(narrator.session, fault), fault.event);
        told!([what], "{what} ({event})", "{what}（{event}）")
    });
    let (told, count) = (clauses(&told.collect::<Vec<_>>()), before(narrator, end).count());
    Sentence::at(
        *first,
        match count > named.len() {
            false => told!([told], "Earlier, {told}.", "在此之前，{told}。"),
            true => told!(
                [told],
                "Earlier come {count} faults and restarts, among them: {told}.",
                "此前有 {count} 次故障和重启，其中：{told}。"
            ),
        },
    )
}
