//! What the picture shows of Raft: each server's data, log and place in the election, and what messages carry.

use super::{
    AppendEntries, Client, Command, Configuration, Disk, Entry, Index, Log, Msg, Op, Raft, Reads, Ret, Role, Server,
    Settings, Store, Term, View,
};
use netsplit_common::shared::disk_card::{entry_at, with_crashed};
use netsplit_common::shared::{kv, kv_card};
use netsplit_sim::card::{Card, Content, Item, MOST_VALUES, Quorum, Row, RowKind, Topic, Value, Words, words};
use netsplit_sim::{NodeId, SharedSort, Span, World, told};
use std::cmp::Reverse;

const VOTED_FOR: Words = words("voted for", "投票给");

pub(super) fn server(server: &Server, counted: Span) -> Card {
    let data = kv_card::data(server.state_machine.store());
    let card = Card::new([data, log(server.log(), server.commit_index), election(server, counted)]);
    voting(card, Some(server.configuration()).filter(|configuration| configuration.has(server.me.0)))
}

/// The commit index is not on the disk, so only the snapshot is known to be committed.
pub(super) fn disk(settings: &Settings, disk: &Disk) -> Card {
    let (snapshot, empty) = (disk.snapshot.as_deref(), Store::default());
    let data = kv_card::data(snapshot.map_or(&empty, |snapshot| snapshot.state_machine.store()));
    let nobody = (disk.current_term > 0).then(|| Item::word(words("nobody", "无人")));
    let vote = disk.voted_for.map(Item::Node).or(nobody).into_iter().flat_map(|it| [it, term(disk.current_term)]);
    let card = Card::new([data, log(&disk.log, 0), Row::new(VOTED_FOR, vote)]);
    // A disk does not know its server. If some servers have no vote, it cannot tell whether it counts.
    let everybody = Some(&*settings.members).filter(|members| members.servers == settings.servers);
    voting(card, everybody)
}

pub(super) fn client(client: &Client) -> Card {
    Card::new([Row::new(words("asks", "询问"), client.queue.front().map(|_| Item::Node(client.leader)))])
}

/// A joint configuration has two majorities, which one pair of numbers cannot describe.
fn voting(card: Card, configuration: Option<&Configuration>) -> Card {
    match configuration {
        Some(Configuration { servers, next: None }) => card.voting(super::quorum::majority(servers), servers.len()),
        _ => card,
    }
}

fn log(log: &Log, committed: Index) -> Row {
    let item = |index| match log.get(index) {
        Some(it) => entry(it).settled(index <= committed).into(),
        None => Item::number("–"),
    };
    Row::log(words("log", "日志"), log.base_index() + 1, log.last_index(), item)
}

fn entry(entry: &Entry) -> Value {
    let value = match &entry.command {
        Command::Run(op) => kv_card::entry(op),
        Command::Once(once) => kv_card::entry(&once.op),
        Command::Noop => Value::new("empty").neutral(),
        Command::Register => Value::new("session").neutral(),
        Command::Foreign(_) => Value::new("…").neutral(),
        Command::Configure(configuration) => {
            let next = configuration.next.as_ref().map_or_else(String::new, |next| format!("→{}", next.len()));
            Value::new(format!("config {}{next}", configuration.servers.len())).neutral()
        }
    };
    value.in_term(entry.term).detailed(told!("term {}", "任期 {}", entry.term))
}

/// Whom a server follows or has voted for, or whose answers it is counting.
fn election(server: &Server, counted: Span) -> Row {
    match (&server.role, server.leader_id) {
        (Role::Candidate { votes }, _) => Row::new(words("votes", "得票"), tally(server, |id| votes.contains(&id))),
        (Role::PreCandidate { votes }, _) => {
            Row::new(words("pre-votes", "预投票"), tally(server, |id| votes.contains(&id)))
        }
        (Role::Follower, Some(leader)) => Row::new(words("follows", "跟随"), [Item::Node(leader)]),
        (Role::Follower, None) => Row::new(VOTED_FOR, server.disk.voted_for.map(Item::Node)),
        (Role::Leader { peers }, _) => {
            let (me, last) = (server.me.0, server.log().last_index());
            let stores = |id| id == me || peers.iter().any(|peer| peer.server == id && peer.match_index >= last);
            if let Some(transfer) = *server.transfer {
                Row::new(words("hands to", "移交给"), [Item::Node(transfer.to)])
            } else if !server.queries.none_waits() {
                let confirms = |id| id == me || server.queries.confirms(id);
                Topic::Confirmations.mark(Row::new(words("confirmed", "已确认"), tally(server, confirms)))
            } else if server.commit_index >= last && server.settings.config.reads == Reads::Lease {
                Row::new(words("lease", "租约"), [lease(server, counted)])
            } else if last > 0 {
                Topic::Copies.mark(Row::new(words("known copies", "已知副本"), tally(server, stores)))
            } else {
                Row::new(VOTED_FOR, server.disk.voted_for.map(Item::Node))
            }
        }
    }
}

/// What is left of a leader's lease, by its own clock.
fn lease(server: &Server, counted: Span) -> Item {
    match server.lease().map_or(Span::ZERO, |end| Span(end.0.saturating_sub(counted.0))) {
        Span::ZERO => Item::refusal(words("none", "无")),
        left => Item::Span(left),
    }
}

/// The servers that count, against a majority. A joint configuration has two counts: the old servers and the new ones.
fn tally(server: &Server, counts: impl Fn(NodeId) -> bool) -> Vec<Item> {
    let count =
        |set: &Vec<NodeId>| Item::votes(set.iter().copied().filter(|id| counts(*id)), super::quorum::majority(set));
    server.configuration().sets().map(count).collect()
}

fn term(term: Term) -> Item {
    Item::note(told!("term {term}", "任期 {term}"))
}

fn up_to(index: Index) -> Item {
    Item::word(told!("up to {index}", "至第 {index} 条"))
}

/// A candidate's term, and the end of its log, by which voters judge it.
fn candidacy(of: Term, last_index: Index, last_term: Term) -> Content {
    let log = Item::note(told!("log {last_index} in term {last_term}", "日志 {last_index} 条，任期 {last_term}"));
    let log = (last_index > 0 || last_term > 0).then_some(log);
    Content::new([Item::word(told!("term {of}", "任期 {of}"))].into_iter().chain(log))
}

fn append_entries(msg: &AppendEntries) -> Content {
    let Some(first) = msg.entries.first() else {
        let commit = Item::note(told!("commit {}", "提交 {}", msg.leader_commit));
        return Content::new([term(msg.term), commit]).heartbeat(true);
    };
    let indexed = (1..).map(|nth| msg.prev_log_index.saturating_add(nth)).zip(&msg.entries);
    let entries = indexed.map(|(index, it)| entry(it).settled(index <= msg.leader_commit).into());
    // An entry without data says nothing but its term.
    Content::new(entries.chain(first.command.op().is_none().then(|| term(first.term))))
}

pub(super) fn content(msg: &Msg) -> Content {
    let asked = |op: &kv::Op| Item::from(kv_card::entry(op).settled(false));
    match msg {
        Msg::RequestVote(it) => candidacy(it.term, it.last_log_index, it.last_log_term),
        Msg::RequestPreVote(it) => candidacy(it.next_term, it.last_log_index, it.last_log_term),
        Msg::RequestVoteReply(it) => Content::new([term(it.term)]).agreeing(it.vote_granted),
        Msg::RequestPreVoteReply(it) => Content::new([term(it.term)]).agreeing(it.vote_granted),
        Msg::AppendEntries(it) => append_entries(it),
        // A reply does not say whether it answers a heartbeat, and most do.
        Msg::AppendEntriesReply(it) if it.success => {
            Content::new((it.last_index > 0).then(|| up_to(it.last_index))).agreeing(true).heartbeat(true)
        }
        Msg::AppendEntriesReply(it) => Content::new([term(it.term)]).agreeing(false),
        Msg::TimeoutNow(it) => Content::new([term(it.term)]),
        Msg::InstallSnapshot(it) => {
            let data = kv_card::data(it.snapshot.state_machine.store()).items;
            Content::new([up_to(it.snapshot.last_index), term(it.term)].into_iter().chain(data))
        }
        Msg::InstallSnapshotReply(it) => Content::new([up_to(it.last_index)]),
        Msg::Request(it) => Content::new([asked(&it.command)]),
        Msg::ClientQuery(it) => Content::new([asked(&it.query)]),
        Msg::ClientRequest(it) => {
            let number = Item::word(told!("no. {}", "{} 号", it.command.sequence_num));
            Content::new([asked(&it.command.op), number])
        }
        Msg::Response(it) => Content::new(kv_card::answer(None, &it.ret)),
        Msg::RegisterClient(_) => Content::default(),
        Msg::RegisterClientReply(it) => Content::new([Item::word(told!("session {}", "会话 {}", it.client_id))]),
        Msg::SessionExpired(_) => Content::default().agreeing(false),
    }
}

pub(super) fn request(op: &Op) -> Row {
    match op {
        Op::Run(op) => kv_card::request(op),
        Op::Transfer { to } => Row::new(words("transfer", "移交"), [Item::Node(*to)]),
        Op::Configure { servers } => Row::new(words("configure", "变更成员"), servers.iter().copied().map(Item::Node)),
        Op::Foreign(_) => Row::new(words("command", "命令"), []),
    }
}

pub(super) fn answer(op: &Op, ret: &Ret) -> Vec<Item> {
    let key = if let Op::Run(op) = op { Some(&**op.key()) } else { None };
    kv_card::answer(key, ret)
}

/// During an election: who stores the last committed entry, and who has voted. While two servers lead: who stores the
/// last entry of each. Otherwise nothing, because outlines that change with every write explain little.
pub(super) fn quorums(world: &World<Raft>) -> Vec<Quorum> {
    let server = |id| if let View::Server(server) = world.view(id)? { Some(server) } else { None };
    let servers: Vec<&Server> = world.ids().filter_map(server).collect();
    let quorum = |of: &Server, label: [Item; 2], member: &dyn Fn(&Server) -> bool, kept: &dyn Fn(&Row) -> bool| {
        let Configuration { servers: voters, next: None } = of.configuration() else { return None };
        let members = servers.iter().filter(|server| member(server)).map(|server| server.me.0);
        let members = with_crashed(world, members, kept).into_iter();
        Some(Quorum::new(label, members.filter(|id| voters.contains(id)), super::quorum::majority(voters)))
    };
    let stored = |of: &Server, index: Index| {
        let it = of.log().get(index)?;
        let label = [Item::note(words("stored", "已存储")), entry(it).settled(index <= of.commit_index).into()];
        let has = |other: &Server| other.log().base_index() >= index || other.log().term_at(index) == Some(it.term);
        let kept = Item::from(entry(it).settled(false));
        // A row that is not full begins where the snapshot ends.
        let is_in_snapshot = |row: &Row| row.kind == RowKind::Log && row.items.len() < MOST_VALUES && row.more >= index;
        quorum(of, label, &has, &|row| entry_at(row, index) == Some(&kept) || is_in_snapshot(row))
    };
    let voted = |of: &Server| {
        let vote = (of.current_term(), Some(of.me.0));
        let label = [Item::note(VOTED_FOR), Item::Node(of.me.0)];
        let kept = Row::new(VOTED_FOR, [Item::Node(of.me.0), term(vote.0)]);
        quorum(of, label, &|other| (other.current_term(), other.disk.voted_for) == vote, &|row| *row == kept)
    };
    let is_followed = |of: &Server| {
        let follows = |other: &&Server| other.current_term() == of.current_term() && other.leader_id == Some(of.me.0);
        servers.iter().filter(|other| !other.is_leader()).any(follows)
    };

    let mut leaders: Vec<&Server> = servers.iter().copied().filter(|server| server.is_leader()).collect();
    leaders.shared_sort_by_key(|leader| leader.current_term());
    if let [.., old, new] = leaders[..] {
        return [old, new].into_iter().filter_map(|leader| stored(leader, leader.log().last_index())).collect();
    }
    // An election lasts until a follower has heard of the winner.
    let stands = |server: &&Server| match server.role {
        Role::Candidate { .. } => true,
        Role::Leader { .. } => !server.is_majority() && !is_followed(server),
        Role::Follower | Role::PreCandidate { .. } => false,
    };
    let mut candidates: Vec<&Server> = servers.iter().copied().filter(stands).collect();
    candidates.shared_sort_by_key(|candidate| Reverse(candidate.current_term()));
    match candidates[..] {
        [] => Vec::new(),
        [one, other, ..] if one.current_term() == other.current_term() => {
            voted(one).into_iter().chain(voted(other)).collect()
        }
        [one, ..] => {
            let furthest = servers.iter().max_by_key(|server| server.commit_index);
            furthest.and_then(|server| stored(server, server.commit_index)).into_iter().chain(voted(one)).collect()
        }
    }
}
