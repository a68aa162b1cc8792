//! The phases of Paxos: the latest ballot, beside those that it outbids or takes its value from.

use super::card::{acceptor, acceptor_state, pending, shown};
use super::{Ballot, Line, Msg, Paxos, Server};
use netsplit_common::picture::{Outgoing, Phases, Picture, Replayed, Round, RoundKey, first_value, mention};
use netsplit_sim::card::{Item, Value, Words, words};
use netsplit_sim::{Bilingual, NodeId, World, told};

const COLUMNS: [Words; 5] = [
    words("prepare", "准备"),
    words("promise", "承诺"),
    words("accept", "请求接受"),
    words("accepted", "已接受"),
    words("learn", "学习"),
];
const PREPARE: usize = 0;
const PROMISE: usize = 1;
const ACCEPT: usize = 2;
const ACCEPTED: usize = 3;
const LEARN: usize = 4;
/// While nothing is chosen, so many earlier ballots are shown if they fit.
const MOST_EARLIER: usize = 4;

/// The acceptors as they are. The replay adds the ballots.
pub(super) fn now(world: &World<Paxos>) -> Picture {
    let caption =
        words("A value is chosen when a majority promises, and then accepts", "多数派先承诺、再接受，值就被选定");
    let states = world.ids().map(|node| (node, acceptor(world, node))).collect();
    Picture::new(Phases { states, ..Phases::empty(&COLUMNS) }).captioned(caption)
}

pub(super) fn add(phases: &mut Phases, event: &Replayed<Paxos>) {
    if let Some(server) = event.node.and_then(|node| event.world.view(node)) {
        if event.ran(Line::Prepare) {
            begin(phases, server);
        }
        if event.ran(Line::Chosen)
            && let Some(learned) = server.learned()
        {
            // A retry that is still in its first phase has become pointless, and would hide the ballot that succeeded.
            let is_retry = |it: Ballot| it.server == server.me && it > learned.ballot;
            phases.rounds.retain(|it| !is_retry(ballot_of(it)) || it.columns[PROMISE].is_complete());
        }
        receive(phases, server, event);
        add_state(phases, server);
        note_chosen(phases, server, event.world);
        for round in phases.rounds.iter_mut().filter(|it| chosen(it).is_none()) {
            conclude(round, event.world, server.settings.quorum());
        }
    }
    event.sent.iter().for_each(|message| send(phases, message));
    let Some((latest, earlier)) = phases.rounds.split_last_mut() else { return };
    let decisive: Vec<u32> = earlier.iter().filter(|it| chosen(it).is_some()).map(|it| it.number).take(2).collect();
    let recent = || earlier.iter().rev().map(|it| it.number).take(MOST_EARLIER).collect();
    latest.related = if decisive.is_empty() { recent() } else { decisive };
    latest.caption = caption(latest, earlier);
}

fn key(ballot: Ballot) -> RoundKey {
    ("ballot", ballot.round, u64::from(ballot.server.0))
}

fn ballot_of(round: &Round) -> Ballot {
    Ballot { round: round.keys[0].1, server: NodeId(round.keys[0].2 as u16) }
}

fn chosen(round: &Round) -> Option<&Value> {
    first_value(&round.outcome)
}

fn count(round: &mut Round, column: usize, server: &Server, from: NodeId) {
    let what = if column == PROMISE { words("promises", "承诺") } else { words("accepted", "已接受") };
    round.columns[column].mark(server.me).add(what, &[from], server.settings.quorum(), server.settings.servers.len());
}

/// A server's promise, with what it has accepted before the ballot.
fn promise(server: &Server, ballot: Ballot) -> Vec<Item> {
    let Some(accepted) = server.accepted().filter(|it| it.ballot < ballot) else {
        return vec![Item::yes(words("ok", "同意"))];
    };
    vec![pending(&accepted.value), Item::note(told!("from {}", "来自 {}", accepted.ballot))]
}

fn begin(phases: &mut Phases, server: &Server) {
    let ballot = Ballot { round: server.round(), server: server.me };
    // A server that is a quorum by itself has already answered its client.
    let wish = server.learned().map_or_else(|| server.wish(), |it| it.value.clone());
    let parts = told!("Round {} of server {} =", "第 {} 轮，{} 号服务器 =", ballot.round, ballot.server.0 + 1);
    let mut title =
        vec![Item::note(parts), Item::word(words("ballot", "提案")), Item::word(told!("{ballot}:", "{ballot}："))];
    let wants = if wish == server.own() {
        words("wants its own name", "想要自己的名字")
    } else {
        words("wants", "想要")
    };
    title.extend([Item::Node(server.me), Item::word(wants), pending(&wish)]);
    // To a later ballot it only matters who has accepted.
    let is_crowded = phases.rounds.len() > 2;
    for earlier in &mut phases.rounds {
        for column in [PREPARE, PROMISE, ACCEPTED] {
            earlier.columns[column].is_folded = chosen(earlier).is_some() || is_crowded && column != PROMISE;
        }
        earlier.columns[LEARN].is_folded = true;
    }
    let round = phases.begin(vec![key(ballot)], title, &COLUMNS);
    count(round, PROMISE, server, server.me);
    round.columns[PREPARE].mark(server.me).items = promise(server, ballot);
}

fn receive(phases: &mut Phases, server: &Server, event: &Replayed<Paxos>) {
    let Some((round, column, arrow)) = phases.find(event.delivered) else { return };
    let is_first = !round.columns[column].marks.contains_key(&server.me);
    if [Line::CountPromise, Line::TakeOver, Line::OwnValue, Line::CountAccepted].into_iter().any(|it| event.ran(it)) {
        count(round, column, server, arrow.name.from);
    } else if let Some(learned) = server.learned().filter(|_| column == LEARN) {
        round.columns[LEARN].mark(server.me).items = vec![shown(&learned.value).into()];
    } else if is_first && event.ran(Line::Promise) {
        let items = promise(server, ballot_of(round));
        round.columns[column].mark(server.me).items = items;
    } else if is_first && (event.ran(Line::RefusePrepare) || event.ran(Line::RefuseAccept)) {
        let reason = server.promised.map(|it| Item::note(told!("promised {it}", "已承诺 {it}")));
        round.columns[column].mark(server.me).items =
            [Item::word(words("no", "拒绝"))].into_iter().chain(reason).collect();
    }
}

fn add_state(phases: &mut Phases, server: &Server) {
    if let Some(accepted) = server.accepted()
        && let Some(round) = phases.round(key(accepted.ballot))
    {
        let is_chosen = chosen(round).is_some_and(|it| it.text == shown(&accepted.value).text);
        round.columns[ACCEPT].mark(server.me).items = vec![shown(&accepted.value).settled(is_chosen).into()];
        if accepted.ballot.server == server.me {
            count(round, ACCEPTED, server, server.me);
        }
    }
    if let Some(learned) = server.learned()
        && let Some(round) = phases.round(key(learned.ballot))
    {
        round.columns[LEARN].mark(server.me).items = vec![shown(&learned.value).into()];
    }
}

/// A given start has no rounds, so its chosen value is found at the acceptors.
fn note_chosen(phases: &mut Phases, server: &Server, world: &World<Paxos>) {
    let Some(proposal) = server.accepted() else { return };
    let text = shown(&proposal.value).text;
    let votes = || world.ids().filter(|node| acceptor_state(world, *node).1 == Some(proposal)).count();
    if !phases.settled.contains(&text) && votes() >= server.settings.quorum() {
        phases.settled.push(text);
    }
}

fn send(phases: &mut Phases, message: &Outgoing<Msg>) {
    let (ballot, column) = match &message.truth {
        Msg::Prepare { ballot } => (*ballot, PREPARE),
        Msg::Promise { ballot, .. } => (*ballot, PROMISE),
        Msg::Accept(it) => (it.ballot, ACCEPT),
        Msg::Accepted(it) => (it.ballot, ACCEPTED),
        Msg::Nack { ballot, .. } => {
            let is_second = |it: &mut Round| it.columns[ACCEPT].marks.contains_key(&message.sent.name.from);
            (*ballot, if phases.round(key(*ballot)).is_some_and(is_second) { ACCEPTED } else { PROMISE })
        }
        Msg::Learn(it) => (it.ballot, LEARN),
    };
    let Some(round) = phases.round(key(ballot)) else { return };
    let items = match &message.body {
        Msg::Promise { accepted: Some(it), .. } | Msg::Accept(it) | Msg::Accepted(it) => vec![pending(&it.value)],
        Msg::Learn(it) => vec![shown(&it.value).into()],
        _ => Vec::new(),
    };
    round.columns[column].send(message.sent, items, matches!(message.body, Msg::Nack { .. }));
    if let Msg::Accept(it) = &message.truth
        && first_value(&round.title).is_some_and(|wish| wish.text != shown(&it.value).text)
    {
        round.columns[PROMISE].mark(ballot.server).items = vec![Item::word(words("takes", "改用")), pending(&it.value)];
    }
}

/// A ballot has chosen its value once a quorum has accepted it, whether or not anybody knows that.
fn conclude(round: &mut Round, world: &World<Paxos>, needed: usize) {
    let ballot = ballot_of(round);
    let marks = &mut round.columns[ACCEPT].marks;
    let value = marks.values().find_map(|it| first_value(&it.items)).cloned();
    let has_accepted =
        |node: &NodeId| value.is_some() && marks.get(node).and_then(|it| first_value(&it.items)) == value.as_ref();
    let (voters, others): (Vec<NodeId>, Vec<NodeId>) = world.ids().partition(has_accepted);
    let higher = || others.iter().filter_map(|node| world.view(*node)?.promised).filter(|it| *it > ballot);
    if let Some(value) = value.filter(|_| voters.len() >= needed) {
        let value = Item::from(value.settled(true));
        voters.iter().for_each(|node| marks.entry(*node).or_default().items = vec![value.clone()]);
        round.outcome = vec![value, Item::yes(words("chosen", "已选定"))];
    } else if round.outcome.is_empty()
        && world.size() - higher().count() < needed
        && let Some(rival) = higher().min()
    {
        round.outcome =
            vec![Item::word(words("outbid", "被抢先")), Item::note(told!("by ballot {rival}", "{rival} 编号更大"))];
    }
}

fn caption(latest: &Round, earlier: &[Round]) -> Bilingual {
    let proposer = ballot_of(latest).server;
    let (who, wish) = (mention(proposer), first_value(&latest.title).map_or("", |it| it.text.as_str()));
    let values = || earlier.iter().chain([latest]).filter_map(chosen);
    let first = values().next();
    if let Some((one, other)) = first.zip(values().find(|it| Some(*it) != first)) {
        return told!("Two values are chosen: {one} and {other}", "选定了两个值：{one} 和 {other}");
    }
    let taken = latest.columns[PROMISE].marks.get(&proposer).and_then(|it| first_value(&it.items));
    match (first, taken) {
        (None, _) if earlier.iter().rev().take(3).filter(|it| !it.outcome.is_empty()).count() >= 2 => {
            told!("Each ballot outbids the one before, and nothing is chosen", "每个提案都打断前一个，什么也选不定")
        }
        (Some(value), Some(taken)) if value.text == taken.text && earlier.iter().any(|it| chosen(it).is_some()) => {
            told!(
                "A quorum has accepted {value}, so {who} must propose {value}, not {wish}",
                "Quorum 已接受 {value}，所以 {who} 只能提议 {value}，而不是 {wish}"
            )
        }
        (_, Some(value)) => told!(
            "{who} wants {wish}, but finds {value} and must propose it",
            "{who} 想要 {wish}，却发现了 {value}，只能提议它"
        ),
        (Some(value), _) if chosen(latest).is_some() => {
            told!(
                "Enough servers have promised and then accepted: {value} is chosen",
                "足够多的服务器先承诺、再接受：{value} 已选定"
            )
        }
        (Some(value), _) => {
            told!("{value} is chosen, but {who} has begun another ballot", "{value} 已选定，但 {who} 又发起了一个提案")
        }
        _ if latest.columns[PROMISE].is_complete() => {
            told!("{who} has its promises, and asks all to accept {wish}", "{who} 已得到承诺，请大家接受 {wish}")
        }
        _ => told!("{who} asks all to promise that they refuse lower ballots", "{who} 请大家承诺拒绝编号更小的提案"),
    }
}
