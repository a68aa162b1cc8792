//! The slots of Multi-Paxos: what the active leader proposes, and what each acceptor has accepted.

use super::Logs;
use super::row::{LogCell, LogRow, counted, remark};
use crate::picture::card_of;
use netsplit_run::Session;
use netsplit_sim::card::{Item, MOST_VALUES, Row, Topic, text};
use netsplit_sim::{Bilingual, Prominence, told};

/// Leaders and acceptors have a row. The replicas take the requests, and stand where clients do.
pub(super) fn has_row(part: usize) -> bool {
    part > 0
}

pub(super) fn logs(session: &dyn Session, names: &[String]) -> Logs {
    let (mut leaders, mut acceptors, mut election) = (Vec::new(), Vec::new(), None);
    for now in session.nodes().iter().filter(|now| has_row(session.parts()[now.id.index()])) {
        let row = |log: &Row| {
            let mut row = LogRow::from_card(session, now, log);
            row.entries.retain(|it| matches!(log.items[(it.index - log.more - 1) as usize], Item::Value(_)));
            row
        };
        let card = card_of(session, now.id);
        let Some(ballot) = Topic::Ballot.find(&card) else { continue };
        if let Some(accepted) = Topic::Log.find(&card) {
            let adopted = ballot.items.iter().map(|it| Item::Note(text(it.parts(), names)));
            acceptors.push(LogRow { remark: adopted.collect(), ..row(accepted) });
        } else if let Some(proposes) = Topic::Proposals.find(&card)
            && let Some(answers) = Topic::Answers.find(&card)
        {
            let mut row = row(proposes);
            if row.prominence == Prominence::Leading {
                row.remark = remark(if answers.items.is_empty() { ballot } else { answers });
            } else {
                // Only an active leader sends its proposals.
                (row.entries, row.last) = (Vec::new(), Some(0));
            }
            if row.prominence == Prominence::Striving {
                (row.remark, row.supporters, row.timer) = (remark(answers), counted(&answers.items), None);
                let (name, ballot) = (&names[now.id.index()], text(&ballot.items, names).en);
                election = Some(told!(
                    "{name} asks a majority to adopt ballot {ballot}, once for all slots",
                    "{name} 请求多数派采用提案编号 {ballot}，一次适用于所有槽位"
                ));
            }
            leaders.push(row);
        }
    }
    mark_chosen(&mut acceptors, &leaders);
    let caption = election.unwrap_or_else(|| progress(&leaders, &acceptors, names));
    let committed = Some(chosen_up_to(&acceptors));
    // An empty tally beside a chosen slot would seem to contradict it.
    for leader in &mut leaders {
        let is_chosen = |own: &LogCell| {
            acceptors
                .iter()
                .filter_map(|row| row.entry(own.index))
                .any(|it| it.is_committed && it.command == own.command)
        };
        let mut open = leader.entries.iter().filter(|it| !it.is_committed).peekable();
        if open.peek().is_some() && open.all(is_chosen) {
            leader.remark = vec![Item::Note(told!("no reply yet", "等待回复"))];
        }
    }
    let mut rows = leaders;
    rows.extend(acceptors);
    Logs { rows, committed, caption: Some(caption), has_slots: true, wrong: None }
}

/// The number of acceptors that have accepted the same command for a slot, in the same ballot.
fn votes(acceptors: &[LogRow], vote: &LogCell) -> usize {
    let same = |it: &&LogCell| it.term == vote.term && it.command == vote.command;
    acceptors.iter().filter_map(|row| row.entry(vote.index)).filter(same).count()
}

/// An acceptor never learns what is chosen, so the picture counts. It also trusts a leader that has counted.
fn mark_chosen(acceptors: &mut [LogRow], leaders: &[LogRow]) {
    let all = acceptors.iter().chain(leaders).flat_map(|row| &row.entries);
    let chosen: Vec<LogCell> =
        all.filter(|it| it.is_committed || 2 * votes(acceptors, it) > acceptors.len()).cloned().collect();
    for entry in acceptors.iter_mut().flat_map(|row| &mut row.entries) {
        entry.is_committed = chosen.iter().any(|it| it.index == entry.index && it.command == entry.command);
    }
}

/// The last of the latest slots before which none is open.
fn chosen_up_to(acceptors: &[LogRow]) -> u64 {
    let last = acceptors.iter().filter_map(|row| row.last).max().unwrap_or(0);
    let unseen = last.saturating_sub(MOST_VALUES as u64);
    let is_chosen = |slot: &u64| acceptors.iter().filter_map(|row| row.entry(*slot)).any(|it| it.is_committed);
    (unseen + 1..=last).take_while(is_chosen).last().unwrap_or(unseen)
}

fn progress(leaders: &[LogRow], acceptors: &[LogRow], names: &[String]) -> Bilingual {
    let active: Vec<&LogRow> = leaders.iter().filter(|row| row.prominence == Prominence::Leading).collect();
    let name = Bilingual::list(&active.iter().map(|row| names[row.node.index()].clone()).collect::<Vec<_>>());
    let last = match active[..] {
        [] => {
            return told!(
                "No leader is active. The acceptors keep their slots",
                "没有主动领导者，接受者保留着各自的槽位"
            );
        }
        [leader] => leader.entries.last(),
        _ => {
            return told!(
                [name],
                "{name} are active. Acceptors obey the higher ballot",
                "{name} 都是主动领导者，接受者只服从它所知的最大提案编号"
            );
        }
    };
    let Some(LogCell { index, command, .. }) = last else {
        return told!([name], "{name} leads: each slot takes one round trip", "{name} 是领导者：每个槽位只需一次往返");
    };
    let accepted = || acceptors.iter().filter_map(|row| row.entry(*index)).filter(|it| it.command == *command);
    let (count, all) = (accepted().count(), acceptors.len());
    match accepted().any(|it| it.is_committed) {
        true => told!(
            [name, command],
            "{name} leads, and slot {index} is chosen: {count} of {all} acceptors have {command}",
            "{name} 领导，槽位 {index} 已选定：{count}/{all} 个接受者有 {command}"
        ),
        false => told!(
            [name, command],
            "{name} proposes {command} for slot {index}, and needs a majority",
            "{name} 为槽位 {index} 提议 {command}，需要多数接受者同意"
        ),
    }
}
