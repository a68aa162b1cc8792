//! The deliberate differences between raft-rs ("theirs", "there") and our Raft ("ours", "here"). This folder
//! compensates for each of them, so any remaining difference is a bug. No other code stands between the two.
//!
//! - **Names.** Their servers are numbered from 1, and 0 means none. Their entries are bytes; a no-op is empty.
//! - **A no-op opens every term** (§8). Theirs always writes it, ours only with `noop_on_election`, which the twin
//!   sets.
//! - **Heartbeats are separate messages** there, and carry only the index that is committed and known to be stored
//!   ([`ours`]). For us, one becomes an empty AppendEntries that follows that index. Its answer says nothing about the
//!   log.
//! - **State after a crash.** They store the commit index and Figure 2 does not, so the twin makes theirs forget it.
//! - **Votes carry the commit index** there, so candidates and voters learn of commits from each other. Figure 2 does
//!   not do this, so the fields are cleared ([`theirs`], [`plain`]).
//! - **A message that starts below the receiver's commit index** is dropped there, and answered with that index; ours
//!   takes the new entries from it. Both get only the part above that index, which is the same message without the
//!   common prefix ([`above`]). The match index in an answer is taken to be at least the commit index
//!   ([`Said::of_ours`], [`Said::of_theirs`]).
//! - **A message from an earlier term** is answered here, as in Figure 2, so that its sender learns the new term.
//!   Theirs answers only some ([`Said::comparable`]). A vote refused for that reason is not a vote in the new term
//!   ([`theirs`]).
//! - **A rejection says where to continue**: in both, the last entry up to which the logs may match. Theirs also names
//!   the rejected entry, ours the leader's attempt. Both must agree that it was rejected.
//! - **When a leader sends which entries.** Theirs pipelines once a follower has matched, and announces every commit at
//!   once. Ours waits for the answer (by default), and announces commits with the next message. So leaders' messages
//!   are not compared. Instead each implementation is the host in turn, and must handle the other's messages.
//! - **An election that can no longer be won** is abandoned there: the candidate becomes a follower, and keeps its term
//!   and vote. Ours counts votes, not refusals, and waits for its timer ([`Excuses::lost`]).
//! - **A server that knows the leader of a term** grants no vote there. Ours may, if it has not voted yet; the
//!   candidate is too late anyway, because the leader has a majority ([`Excuses::late`]). Ours could still win if a
//!   majority changed its answer to a PreVote, so second answers are not delivered.
//! - **A server that hears a leader** refuses a PreVote here and ignores it there ([`Said::comparable`]). This needs
//!   CheckQuorum there, and PreVote or CheckQuorum here, so the twin never uses PreVote alone.
//! - **Leader stickiness.** A server of ours that hears a leader helps to elect no other until that leader has been
//!   silent for long enough, even if the term rises. Our leases depend on that. Theirs does so only while the term
//!   stays the same. In between, vote requests are not delivered ([`too_early`]).
//! - **A PreVote for the current term** is refused here, because no further leader is to be elected in it. There it is
//!   answered like a vote ([`Said::comparable`]).
//! - **An answer to a PreVote** carries the voter's term here; there, a yes carries the requested term. Once that term
//!   has passed, theirs ignores the answer, while ours counts it and starts an election that it cannot win. So it is
//!   not delivered.
//! - **Snapshots** are taken there on request, and the twin requests one when ours takes one. Their leader's snapshot
//!   has no contents, so our server gets the snapshot of our corresponding leader.
//! - **Configurations** take effect there once they are committed and applied, and here as soon as they are in the log
//!   (thesis, §4.1). raft-rs leaves applying them to its user. The twin applies them when they are stored, and reverts
//!   them when they are deleted ([`crate::Theirs`]).
//! - **Non-voting servers** are learners there, and part of the configuration. Here only the leader knows which new
//!   servers are catching up. So their leader is told which servers ours replicates to, and the change itself is
//!   proposed there when ours appends it. Servers that leave become learners there: their vote counting does not expect
//!   a leader outside its own configuration, while the thesis lets such a leader continue.
//! - **Answers from non-members** are dropped by their outer layer (`RawNode`) without a look at the term. Figure 2
//!   checks every term, so the twin passes messages to the inner layer (`Raft`), which does so too.
//! - **A new leader that finds an unfinished change** continues it there once it has applied all entries that it had
//!   when it was elected. Ours continues as soon as it knows that the change is committed, and the twin lets theirs do
//!   the same. For the same reason theirs accepts no new change before then, so neither is asked for one.
//! - **A leader outside the new configuration** steps down here once that is committed (§4.2.2). Theirs keeps leading,
//!   so the twin makes it step down.
//! - **A non-voter that hears no leader** does not stand for election in either. Ours forgets its leader, and the twin
//!   makes theirs do so. But while the configuration without it may be uncommitted, it may still be needed (§4.2.2),
//!   and ours stands. Theirs would not normally know that configuration yet, so the twin tells it to stand.
//! - **Reads** (ReadIndex) are acknowledged one by one there, by heartbeats that carry their identifiers. Here they are
//!   acknowledged by rounds, each of which serves all earlier reads. So in both, acknowledging a later read counts for
//!   the earlier ones ([`Reads`]). Ours has one round in flight at a time, so it may answer later than theirs, but
//!   never earlier. The exception is a change of voters after a read was requested: ours recounts at the next answer,
//!   while theirs recounts at once, but only for the latest read and not on a non-voter. Then either may be first
//!   ([`crate::Twin`]). A leader that has committed nothing in its term keeps a read here and drops it there, so it is
//!   not asked.
//! - **Leases.** Theirs answers by lease for as long as it leads, and relies on CheckQuorum. Ours measures the time
//!   since a round began. They cannot be compared step by step.
//! - **Sessions.** raft-rs has none; it leaves applying entries to its user.
//! - **Timers.** Theirs has its own random source, and restarts its timer whenever the term rises; ours keeps running
//!   then. The twin copies our timeout and elapsed time to theirs ([`Excuses::timer`]). When ours restarts, theirs must
//!   too, except after a late vote. Their leader checks its quorum when ours does, which draws that interval too.

mod configurations;
mod excuses;
mod reads;
mod said;

pub(crate) use configurations::{after, change_in, change_to, members, of_theirs, tracker};
pub(crate) use excuses::{Excuses, late_vote};
pub(crate) use reads::Reads;
pub(crate) use said::Said;

use crate::{State, ours};
use netsplit_protocols::raft::{
    AppendEntries, AppendEntriesReply, Command, Configuration, Entry, Index, InstallSnapshot, Msg, RequestPreVote,
    RequestPreVoteReply, RequestVote, RequestVoteReply, Snapshot, Term, TimeoutNow,
};
use netsplit_sim::NodeId;
use netsplit_sim::digest::Added;
use raft::CAMPAIGN_TRANSFER;
use raft::eraftpb::{self, Message, MessageType};
use std::sync::Arc;

/// Their name for a server.
pub(crate) fn id(node: NodeId) -> u64 {
    u64::from(node.0) + 1
}

/// Our name for a server of theirs.
pub(crate) fn node(id: u64) -> Option<NodeId> {
    Some(NodeId(u16::try_from(id.checked_sub(1)?).expect("one of a few servers")))
}

/// Our entry as one of theirs.
pub(crate) fn entry_of_theirs(index: Index, entry: &Entry) -> eraftpb::Entry {
    let bytes = |text: String| eraftpb::Entry { data: text.into_bytes().into(), ..eraftpb::Entry::default() };
    let entry_of = match &entry.command {
        Command::Configure(configuration) => configurations::entry_with(&change_to(configuration)),
        _ => ours::value(entry).map_or_else(eraftpb::Entry::default, bytes),
    };
    eraftpb::Entry { term: entry.term, index, ..entry_of }
}

/// The value of an entry of theirs.
pub(crate) fn value_of_theirs(entry: &eraftpb::Entry) -> Option<String> {
    let text = || (!entry.data.is_empty()).then(|| String::from_utf8_lossy(&entry.data).into_owned());
    change_in(entry).map(|change| configurations::name_of(&change)).or_else(text)
}

/// What a configuration is called in the logs that are compared.
pub(crate) fn name_of(configuration: &Configuration) -> String {
    configurations::name_of(&change_to(configuration))
}

fn entry_of_ours(entry: &eraftpb::Entry, configuration_at: impl Fn(Index) -> Option<Configuration>) -> Entry {
    let value = || value_of_theirs(entry).map(|value| Command::Run(Arc::new(ours::command(&value))));
    let configure = |configuration| Command::Configure(Arc::new(configuration));
    let command = match change_in(entry) {
        Some(_) => configuration_at(entry.index).map(configure),
        None => value(),
    };
    Entry { term: entry.term, command: command.unwrap_or(Command::Noop) }
}

/// What a message of ours is in their words; nothing if it is not for servers. The answer to a candidate
/// needs the term that was asked about, and a snapshot all the servers that there are.
pub(crate) fn theirs(from: NodeId, to: NodeId, msg: &Msg, asked: Term, servers: &[NodeId]) -> Option<Message> {
    let mut out = Message { from: id(from), to: id(to), ..Message::default() };
    match msg {
        Msg::RequestVote(ask) => {
            out.set_msg_type(MessageType::MsgRequestVote);
            (out.term, out.index, out.log_term) = (ask.term, ask.last_log_index, ask.last_log_term);
            if *ask.disrupt {
                out.context = CAMPAIGN_TRANSFER.into();
            }
        }
        Msg::RequestPreVote(ask) => {
            out.set_msg_type(MessageType::MsgRequestPreVote);
            (out.term, out.index, out.log_term) = (ask.next_term, ask.last_log_index, ask.last_log_term);
        }
        Msg::RequestPreVoteReply(reply) => {
            out.set_msg_type(MessageType::MsgRequestPreVoteResponse);
            out.term = if reply.vote_granted { asked } else { reply.term };
            out.reject = !reply.vote_granted;
        }
        Msg::TimeoutNow(msg) => {
            out.set_msg_type(MessageType::MsgTimeoutNow);
            out.term = msg.term;
        }
        Msg::InstallSnapshot(msg) => {
            out.set_msg_type(MessageType::MsgSnapshot);
            out.term = msg.term;
            let metadata = out.mut_snapshot().mut_metadata();
            (metadata.index, metadata.term) = (msg.snapshot.last_index, msg.snapshot.last_term);
            metadata.set_conf_state(members(&msg.snapshot.configuration, servers));
        }
        Msg::InstallSnapshotReply(reply) => {
            out.set_msg_type(MessageType::MsgAppendResponse);
            (out.term, out.index) = (reply.term, reply.last_index);
        }
        Msg::RequestVoteReply(reply) => {
            out.set_msg_type(MessageType::MsgRequestVoteResponse);
            (out.term, out.reject) = (reply.term, !reply.vote_granted);
            if reply.term > asked {
                out.set_msg_type(MessageType::MsgHeartbeatResponse); // which tells a candidate the term, and no more
                out.reject = false;
            }
        }
        Msg::AppendEntries(msg) => {
            out.set_msg_type(MessageType::MsgAppend);
            (out.term, out.index, out.log_term) = (msg.term, msg.prev_log_index, msg.prev_log_term);
            out.commit = msg.leader_commit;
            let entries = (msg.prev_log_index + 1..).zip(&msg.entries);
            out.set_entries(entries.map(|(index, entry)| entry_of_theirs(index, entry)).collect());
        }
        Msg::AppendEntriesReply(reply) => {
            out.set_msg_type(MessageType::MsgAppendResponse);
            (out.term, out.reject) = (reply.term, !reply.success);
            out.index = reply.last_index;
            if out.reject {
                // Which message was refused, only their leader's probing wants to know.
                (out.index, out.reject_hint) = (reply.last_index + 1, reply.last_index);
                out.log_term = *reply.last_term;
            }
        }
        Msg::Request(_) | Msg::Response(_) => return None,
        Msg::RegisterClient(_) | Msg::RegisterClientReply(_) | Msg::ClientRequest(_) | Msg::ClientQuery(_) => {
            return None;
        }
        Msg::SessionExpired(_) => return None,
    }
    Some(out)
}

/// What there is to know besides a message of theirs to put it in our words.
pub(crate) struct Context<'a> {
    /// The sender's log, or the receiver's, who is known to have the same there.
    pub term_at: &'a dyn Fn(Index) -> Option<Term>,
    /// The configurations in the sender's log.
    pub configuration_at: &'a dyn Fn(Index) -> Option<Configuration>,
    /// What stands for the beginning of the sender's log, or did before it sent this.
    pub snapshots: [Option<Arc<Snapshot>>; 2],
    /// The round in which the sender leads.
    pub round: u64,
    /// How often the sender, if it leads, has gone back in its log for the receiver.
    pub attempt: u32,
    /// The round and the attempt of what is answered.
    pub asked_in: (u64, u32),
}

/// What a message of theirs is in our words, if ours has such a message.
pub(crate) fn ours(message: &Message, context: Context) -> Option<Msg> {
    let term = message.term;
    Some(match message.get_msg_type() {
        MessageType::MsgRequestVote => Msg::RequestVote(RequestVote {
            term,
            candidate_id: node(message.from)?,
            last_log_index: message.index,
            last_log_term: message.log_term,
            disrupt: Added(message.context == CAMPAIGN_TRANSFER),
        }),
        MessageType::MsgRequestPreVote => Msg::RequestPreVote(RequestPreVote {
            next_term: term,
            last_log_index: message.index,
            last_log_term: message.log_term,
        }),
        MessageType::MsgRequestPreVoteResponse => {
            let vote_granted = !message.reject;
            let term = term - Term::from(vote_granted);
            Msg::RequestPreVoteReply(RequestPreVoteReply { term, vote_granted })
        }
        MessageType::MsgTimeoutNow => Msg::TimeoutNow(TimeoutNow { term }),
        MessageType::MsgSnapshot => {
            let index = message.get_snapshot().get_metadata().index;
            let snapshot = context.snapshots.into_iter().flatten().find(|snapshot| snapshot.last_index == index)?;
            Msg::InstallSnapshot(InstallSnapshot { term, leader_id: node(message.from)?, snapshot })
        }
        MessageType::MsgRequestVoteResponse => {
            Msg::RequestVoteReply(RequestVoteReply { term, vote_granted: !message.reject })
        }
        MessageType::MsgAppend => Msg::AppendEntries(AppendEntries {
            term,
            leader_id: node(message.from)?,
            prev_log_index: message.index,
            prev_log_term: message.log_term,
            entries: message.entries.iter().map(|entry| entry_of_ours(entry, context.configuration_at)).collect(),
            leader_commit: message.commit,
            round: Added(0),
            attempt: Added(context.attempt),
        }),
        MessageType::MsgHeartbeat => Msg::AppendEntries(AppendEntries {
            term,
            leader_id: node(message.from)?,
            prev_log_index: message.commit,
            prev_log_term: (context.term_at)(message.commit).unwrap_or(0),
            entries: Vec::new(),
            leader_commit: message.commit,
            round: Added(context.round),
            attempt: Added(context.attempt),
        }),
        MessageType::MsgAppendResponse => Msg::AppendEntriesReply(AppendEntriesReply {
            term,
            success: !message.reject,
            last_index: if message.reject { message.reject_hint } else { message.index },
            last_term: Added(message.log_term),
            round: Added(0),
            attempt: Added(context.asked_in.1),
        }),
        MessageType::MsgHeartbeatResponse => {
            let (round, attempt) = context.asked_in;
            Msg::AppendEntriesReply(AppendEntriesReply {
                term,
                success: true,
                round: Added(round),
                attempt: Added(attempt),
                ..AppendEntriesReply::default()
            })
        }
        _ => return None, // a proposal or a read on its way to the leader
    })
}

/// Whether a server that has heard a leader of ours, and has forgotten it there, is asked for its vote.
pub(crate) fn too_early(msg: &Msg, theirs: &State) -> bool {
    let asks = match msg {
        Msg::RequestVote(ask) => !*ask.disrupt,
        Msg::RequestPreVote(_) => true,
        _ => false,
    };
    asks && theirs.leader.is_none()
}

/// Their message without what Figure 2 has no room for.
pub(crate) fn plain(mut message: Message) -> Message {
    use MessageType::{MsgRequestPreVote, MsgRequestPreVoteResponse, MsgRequestVote, MsgRequestVoteResponse};
    if matches!(
        message.get_msg_type(),
        MsgRequestVote | MsgRequestVoteResponse | MsgRequestPreVote | MsgRequestPreVoteResponse
    ) {
        (message.commit, message.commit_term) = (0, 0);
    }
    message
}

/// Their message without the entries that its receiver knows to be committed, if there are others in it.
pub(crate) fn above(commit: Index, mut message: Message) -> Message {
    let below = commit.saturating_sub(message.index) as usize;
    if message.get_msg_type() == MessageType::MsgAppend && (1..=message.entries.len()).contains(&below) {
        let mut entries = message.take_entries().into_vec();
        message.log_term = entries[below - 1].term;
        message.index = commit;
        message.set_entries(entries.split_off(below).into());
    }
    message
}
