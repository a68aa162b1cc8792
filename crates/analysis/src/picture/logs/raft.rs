//! The logs of Raft's servers, with what each candidate and leader is counting.

use super::Logs;
use super::raft_effects::without_effect;
use super::raft_read::confirmers;
use super::row::{LogCell, LogRow, Read, counted, remark};
use crate::picture::crashed::BeforeCrashes;
use crate::picture::no_effect::NoEffect;
use crate::picture::tone::{tone, value_text};
use crate::picture::{card_of, requests};
use netsplit_protocols::raft::{Bug, Command, Disk, Line, Raft, Reads, Role, Server, View};
use netsplit_run::start_table::has_start;
use netsplit_run::{NodeNow, Session};
use netsplit_sim::card::{Item, Row, Topic, Value, words};
use netsplit_sim::{Bilingual, EventId, NodeId, World, told};
use netsplit_text::words::bilingual_list;

/// An overwritten entry is shown for so many events of its server.
const RECENT: usize = 8;

/// What the caption can be about. A later one is more important.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Subject {
    PreVote,
    Election,
    Leader,
}

/// Servers have a row, and clients have none.
pub(super) fn has_row(part: usize) -> bool {
    part == 0
}

pub(super) fn logs(session: &dyn Session, world: &World<Raft>, names: &[String], before: &mut BeforeCrashes) -> Logs {
    let mut cluster = Cluster { session, world, names, committed: 0, rows: Vec::new() };
    let (mut rows, mut statuses, mut captions) = (Vec::new(), Vec::new(), Vec::new());
    for now in session.nodes().iter().filter(|now| has_row(session.parts()[now.id.index()])) {
        let mut card = card_of(session, now.id);
        before.keep_settled(session, now.id, &mut card);
        let [data, log, status] = &card.rows[..] else { continue };
        let row = cluster.row(now, data, log);
        rows.push(LogRow { overwritten: overwritten(session, now, &row, before).unwrap_or_default(), ..row });
        statuses.push(status.clone());
    }
    if has_start(session.scenario()) {
        rows.iter_mut().for_each(|row| mark_bare(world, row));
    }
    cluster.mark_without_effect(&mut rows, before);
    cluster.committed = rows.iter().filter_map(|row| row.committed).max().unwrap_or(0);
    cluster.rows.clone_from(&rows);
    for (row, status) in rows.iter_mut().zip(&statuses) {
        let caption = cluster.server(row.node).and_then(|server| cluster.count(server, status, row));
        captions.extend(caption.map(|(subject, text)| ((row.term, subject), text)));
    }
    cluster.name_voters(&mut rows);
    let caption = cluster.two_leaders(&rows).or(captions.into_iter().max_by(|a, b| a.0.cmp(&b.0)).map(|it| it.1));
    let waiting = || match rows.iter().all(|row| row.fault.is_some()) {
        true => told!("No server runs. The disks keep the logs", "没有服务器在运行，日志保存在磁盘上"),
        false => told!(
            "No leader: the server whose timer ends first asks for votes",
            "没有领导者：定时器最先到期的服务器将请求投票"
        ),
    };
    Logs { caption: Some(caption.unwrap_or_else(waiting)), rows, ..Logs::default() }
}

/// The entries of a given start hold no command. The paper draws them as their terms, with a colour for each term.
fn mark_bare(world: &World<Raft>, row: &mut LogRow) {
    let Some(disk) = world.node(row.node).typed_disk().downcast_ref::<Disk>() else { return };
    for cell in &mut row.entries {
        if let Some(entry) = disk.log.get(cell.index).filter(|entry| entry.command == Command::Noop) {
            cell.is_bare = true;
            cell.tone = tone(&Value::new(entry.term.to_string()));
        }
    }
}

fn overwritten(session: &dyn Session, now: &NodeNow, row: &LogRow, before: &mut BeforeCrashes) -> Option<Vec<LogCell>> {
    let (trace, deletes): (_, u16) = (session.trace(), Line::DeleteConflict.into());
    let earlier = |event: &EventId| trace.event(*event).map(|it| it.before).filter(|it| *it != EventId::NONE);
    let mut recent = std::iter::successors(now.latest.filter(|_| row.fault.is_none()), earlier).take(RECENT);
    let event = recent.find(|event| trace.lines_of(*event).any(|line| line == deletes))?;
    let [_, log, _] = &before.before_deletion(session, now.id, event)?.rows[..] else { return None };
    let is_replaced = |old: &LogCell| row.entry(old.index).is_some_and(|new| new.term != old.term);
    let mut deleted = LogRow::from_card(session, now, log).entries.into_iter().skip_while(|old| !is_replaced(old));
    let first = deleted.next()?;
    if first.has_data() {
        return Some(std::iter::once(first).chain(deleted).collect());
    }
    // Without a command, only their terms tell the entries apart.
    let mut terms: Vec<String> = first.term.iter().cloned().chain(deleted.filter_map(|old| old.term)).collect();
    terms.dedup();
    let listed = bilingual_list(terms.iter().map(String::as_str));
    let command = match terms.len() {
        1 => told!([listed], "term {listed}", "任期 {listed}"),
        _ => told!([listed], "terms {listed}", "任期 {listed}"),
    };
    Some(vec![LogCell { command, is_bare: true, ..first }])
}

/// `old` is what `leader` has overwritten at `follower`, with `entry`.
fn overwritten_text(old: &LogCell, entry: &Bilingual, (leader, follower): (&str, &str), has_failed: bool) -> Bilingual {
    let command = &old.command;
    match (old.is_bare, has_failed) {
        (true, true) => told!(
            [command],
            "{leader} overwrites what {follower} had from {command}",
            "{leader} 覆盖了 {follower} 在{command} 存下的条目"
        ),
        (true, false) => told!(
            [command],
            "What {follower} had from {command} was never committed, so {leader} may overwrite it",
            "{follower} 在{command} 存下的条目从未提交，所以 {leader} 可以覆盖"
        ),
        (false, true) => {
            told!(
                [command, entry],
                "{leader} overwrites {command} with {entry}",
                "{leader} 用 {entry} 覆盖了 {command}"
            )
        }
        (false, false) => told!(
            [command, entry],
            "{command} was never committed, so {leader} may overwrite it with {entry}",
            "{command} 从未提交，所以 {leader} 可以用 {entry} 覆盖它"
        ),
    }
}

fn committed_text(leader: &str, entry: &Bilingual, no_effect: Option<NoEffect>) -> Bilingual {
    match no_effect {
        Some(NoEffect::SessionExpired) => told!(
            [entry],
            "{entry} is committed, but refused: its session has expired",
            "{entry} 已提交，但被拒绝：它的会话已过期"
        ),
        Some(NoEffect::OtherValue) => told!(
            [entry],
            "{entry} is committed, but refused: it expected another value",
            "{entry} 已提交，但被拒绝：它期望的是另一个值"
        ),
        Some(NoEffect::Retry) => told!(
            [entry],
            "{entry} is committed twice, but runs once: its session knows the retry",
            "{entry} 提交了两次，但只执行一次：会话认出了这次重试"
        ),
        Some(NoEffect::Conflict) | None => told!(
            [entry],
            "The leader {leader} has committed {entry}: a majority stores it",
            "领导者 {leader} 已提交 {entry}：多数派已存储它"
        ),
    }
}

struct Cluster<'a> {
    session: &'a dyn Session,
    world: &'a World<Raft>,
    names: &'a [String],
    /// The highest index that any server knows to be committed.
    committed: u64,
    /// The rows without their tallies.
    rows: Vec<LogRow>,
}

impl Cluster<'_> {
    fn server(&self, node: NodeId) -> Option<&Server> {
        if let View::Server(server) = self.world.view(node)? { Some(server) } else { None }
    }

    fn row(&self, now: &NodeNow, data: &Row, log: &Row) -> LogRow {
        let (row, server) = (LogRow::from_card(self.session, now, log), self.server(now.id));
        let kept = row.entries.iter().rfind(|entry| entry.is_committed).map_or(row.compacted, |entry| entry.index);
        LogRow {
            term: server.map(Server::current_term),
            vote: server.and_then(|server| server.disk().voted_for).map(Item::Node),
            committed: Some(server.map_or(kept, Server::commit_index)),
            data: Some(data.clone()),
            ..row
        }
    }

    /// While servers go by different configurations, each follower says whose votes count in its own.
    fn name_voters(&self, rows: &mut [LogRow]) {
        let voters = |node: NodeId| Some(self.server(node)?.configuration()).filter(|it| it.all().any(|it| it == node));
        let all: Vec<_> = rows.iter().filter_map(|row| voters(row.node)).collect();
        if all.iter().all(|it| *it == all[0]) {
            return;
        }
        for row in rows.iter_mut().filter(|row| row.remark.is_empty()) {
            let Some(configuration) = voters(row.node).filter(|it| !it.is_joint()) else { continue };
            let names: Vec<&str> = configuration.all().map(|node| &*self.names[node.index()]).collect();
            row.remark = vec![Item::note(told!("voters {}", "投票者 {}", names.join(" ")))];
        }
    }

    /// All servers do the same with a committed entry, so the one that has applied most is asked.
    fn mark_without_effect(&self, rows: &mut [LogRow], before: &mut BeforeCrashes) {
        let servers = rows.iter().filter_map(|row| Some((row.node, self.server(row.node)?)));
        let Some((node, server)) = servers.max_by_key(|(_, server)| server.last_applied()) else { return };
        let applied = (node, server.last_applied());
        if before.applied != Some(applied) {
            before.applied = Some(applied);
            before.without_effect = without_effect(self.session.trace(), self.world.latest(node), server);
        }
        for entry in rows.iter_mut().flat_map(|row| &mut row.entries) {
            if entry.term == server.log().term_at(entry.index).map(|term| term.to_string()) {
                entry.no_effect = before.without_effect.get(&entry.index).copied();
            }
        }
    }

    /// Adds a server's tally to its row, and returns a caption about that. `status` is the last row of its card.
    fn count(&self, server: &Server, status: &Row, row: &mut LogRow) -> Option<(Subject, Bilingual)> {
        let (name, term) = (&self.names[row.node.index()], server.current_term());
        let (count, all) = (counted(&status.items).len(), server.configuration().all().count());
        let caption = match server.role() {
            Role::Follower => return None,
            Role::Leader { .. } => return Some((Subject::Leader, self.count_for_leader(server, status, row))),
            Role::Candidate { .. } => (
                Subject::Election,
                told!(
                    "{name} needs a majority to lead term {term}. It has {count} of {all} votes",
                    "{name} 竞选任期 {term}：已得 {count}/{all} 票，需要多数"
                ),
            ),
            Role::PreCandidate { .. } => (
                Subject::PreVote,
                told!(
                    "{name} asks whether it could win an election: {count} of {all} say yes",
                    "{name} 询问自己能否当选：{count}/{all} 认为能"
                ),
            ),
        };
        (row.remark, row.supporters) = (remark(status), counted(&status.items));
        Some(caption)
    }

    fn count_for_leader(&self, leader: &Server, status: &Row, row: &mut LogRow) -> Bilingual {
        let (name, term, last) = (&self.names[row.node.index()], leader.current_term(), leader.log().last_index());
        let (members, all) = (counted(&status.items), leader.configuration().all().count());
        let is_older = leader.log().last_term() < term;
        row.remark = remark(status);
        if status.topic == Some(Topic::Confirmations) {
            (row.supporters, row.read) = (members, Some(Read::Waiting));
            return told!(
                "A read waits until a majority confirms that {name} still leads",
                "读请求在等待多数派确认 {name} 仍是领导者"
            );
        }
        let is_open = if is_older { self.committed } else { leader.commit_index() } < last;
        let is_new = (is_older && !is_open) || self.is_unknown(row.node, term);
        if let Some(voters) = self.voters(row.node, leader).filter(|_| is_new) {
            let count = voters.len();
            row.remark = vec![Item::note(words("votes", "得票")), Item::votes(voters.clone(), all / 2 + 1)];
            row.supporters = voters;
            return told!(
                "{name} leads term {term}, with {count} of {all} votes",
                "{name} 以 {count}/{all} 票成为任期 {term} 的领导者"
            );
        }
        let command = row.entry(last).map(|it| it.command.clone());
        let is_data = leader.log().get(last).is_some_and(|entry| entry.command.op().is_some());
        let entry = command.filter(|_| is_data).unwrap_or_else(|| told!("entry {last}", "条目 {last}"));
        if !is_open && let Some((reader, members)) = self.confirmed_read(row.node, leader) {
            row.remark = vec![Item::note(words("confirmed", "已确认")), Item::votes(members.clone(), all / 2 + 1)];
            row.supporters = members;
            row.reader = Some(reader);
            row.read = Some(Read::Answered);
        }
        match self.answered_read(leader) {
            _ if leader.configuration().is_joint() => told!(
                "The members change: {name} needs an old and a new majority",
                "成员正在变更：{name} 需要新旧两个多数派"
            ),
            Some((value, read)) if !is_open => {
                let has_it = row.data.as_ref().is_some_and(|data| data.items.contains(&value));
                if has_it && leader.settings().config.reads != Reads::Stale {
                    row.read = Some(Read::Answered);
                }
                read
            }
            _ if row.read.is_some() => told!(
                "A majority has confirmed {name}, so it answers the read",
                "多数派已确认 {name}，所以它响应读请求"
            ),
            _ if status.topic != Some(Topic::Copies) || (is_older && !is_open) => {
                told!("{name} leads term {term}", "{name} 是任期 {term} 的领导者")
            }
            _ if !is_open => committed_text(name, &entry, row.entry(last).and_then(|it| it.no_effect)),
            _ => self.open_entry(leader, &entry, row),
        }
    }

    /// The caption while a leader's last entry is not committed. It goes by the rows, which are ahead of the leader's tally.
    fn open_entry(&self, leader: &Server, entry: &Bilingual, row: &mut LogRow) -> Bilingual {
        let (name, last) = (&self.names[row.node.index()], leader.log().last_index());
        let is_older = leader.log().last_term() < leader.current_term();
        let term = Some(leader.log().last_term().to_string());
        let holders = || self.rows.iter().filter(|it| it.entry(last).is_some_and(|it| it.term == term));
        let has_majority = leader.configuration().decided(|node| holders().any(|it| it.node == node));
        let is_barred = is_older && !leader.settings().bugs.on(Bug::CommitOlderTerms as usize);
        if has_majority {
            // A full tally would say that the entry is committed, and a short one would contradict the rows.
            let word = if is_barred {
                words("may not commit", "不能提交")
            } else {
                words("awaits replies", "等待回复")
            };
            row.remark = vec![Item::note(word)];
        }
        for follower in holders() {
            if let Some(old) = follower.overwritten.first().filter(|it| it.index == last) {
                let has_failed = self.session.violations().iter().any(|it| it.event.0 < self.session.cursor().events);
                return overwritten_text(old, entry, (name, &self.names[follower.node.index()]), has_failed);
            }
        }
        match (has_majority, is_barred) {
            (true, true) => told!(
                [entry],
                "A majority has {entry}, but {name} may not commit it: its term is old",
                "多数派已有 {entry}，但它属于更早的任期，{name} 不能提交"
            ),
            (true, false) => told!(
                [entry],
                "A majority has {entry}, but the leader {name} does not know yet",
                "多数派已有 {entry}，但领导者 {name} 还不知道"
            ),
            (false, true) => told!(
                [entry],
                "The leader {name} copies {entry}, which is from an old term",
                "领导者 {name} 复制更早任期的 {entry}"
            ),
            (false, false) => told!(
                [entry],
                "The leader {name} copies {entry}, and waits for a majority",
                "领导者 {name} 复制 {entry}，等待多数派存储"
            ),
        }
    }

    /// Whether no other server has heard that a node leads this term.
    fn is_unknown(&self, node: NodeId, term: u64) -> bool {
        let mut others = self.world.ids().filter(|id| *id != node).filter_map(|id| self.server(id)).peekable();
        others.peek().is_some() && others.all(|it| it.current_term() != term || it.leader_id() != Some(node))
    }

    /// A leader forgets its votes, so this asks the voters. Nothing if too few of them still know.
    fn voters(&self, node: NodeId, leader: &Server) -> Option<Vec<NodeId>> {
        let (mail, configuration) = (self.session.in_flight(), leader.configuration());
        let is_in_flight =
            |id| mail.iter().any(|it| (it.name.from, it.name.to, it.tag.name) == (id, node, "RequestVoteReply"));
        let has_voted = |it: &Server| (it.current_term(), it.disk().voted_for) == (leader.current_term(), Some(node));
        let counts = |id: NodeId| self.server(id).is_some_and(has_voted) && !is_in_flight(id);
        (!configuration.is_joint() && configuration.decided(counts))
            .then(|| configuration.all().filter(|id| counts(*id)).collect())
    }

    /// The client of the latest request and the majority that confirmed the leader for it, if it is such a read.
    fn confirmed_read(&self, node: NodeId, leader: &Server) -> Option<(NodeId, Vec<NodeId>)> {
        let configuration = leader.configuration();
        if leader.settings().config.reads != Reads::ReadIndex || configuration.is_joint() {
            return None;
        }
        let read = requests(self.session).into_iter().max_by_key(|it| it.id.0)?;
        let mut members = confirmers(self.session.trace(), self.world.latest(node), &read)?;
        members.retain(|id| configuration.all().any(|member| member == *id));
        configuration.decided(|id| members.contains(&id)).then_some((read.node, members))
    }

    /// The answer to the latest request and how it came about, if it is a read that bypassed the log.
    fn answered_read(&self, leader: &Server) -> Option<(Item, Bilingual)> {
        let settings = leader.settings();
        let how = match settings.config.reads {
            Reads::Log => return None,
            reads if reads == Reads::Stale || settings.bugs.on(Bug::StaleRead as usize) => {
                told!("one server answered alone", "一台服务器独自响应")
            }
            Reads::Lease => told!("the leader relies on its lease", "领导者依靠它的租约"),
            _ => told!("a majority confirmed the leader", "多数派确认了领导者"),
        };
        let read = requests(self.session).into_iter().max_by_key(|it| it.id.0)?;
        if read.asked.topic != Some(Topic::Read) {
            return None;
        }
        let answer = read.answer?.0.into_iter().next()?;
        let Item::Value(value) = &answer else { return None };
        let (name, value) = (&self.names[read.node.index()], value_text(value));
        Some((
            answer,
            told!([value, how], "{name} read {value} with no log entry: {how}", "{name} 不经日志读到 {value}：{how}"),
        ))
    }

    fn two_leaders(&self, rows: &[LogRow]) -> Option<Bilingual> {
        let leaders = || rows.iter().filter(|row| self.server(row.node).is_some_and(Server::is_leader));
        let (old, new) = (leaders().min_by_key(|row| row.term)?, leaders().max_by_key(|row| row.term)?);
        let (one, other) = (&self.names[old.node.index()], &self.names[new.node.index()]);
        let (earlier, term) = (old.term?, new.term?);
        (old.node != new.node).then(|| match earlier == term {
            true => told!("{one} and {other} both lead term {term}", "{one} 和 {other} 都是任期 {term} 的领导者"),
            false => told!(
                "{other} leads term {term}. {one} does not know, and still leads term {earlier}",
                "{other} 是任期 {term} 的领导者；{one} 尚不知情，仍停在任期 {earlier}"
            ),
        })
    }
}
