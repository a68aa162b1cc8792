//! The phases of one probe. All members probe at once, so the picture stays with a probe whose ping got no answer.

use super::{Line, Member, Membership, Msg, Status};
use netsplit_common::picture::{ANSWER, Outgoing, Phases, Replayed, Round, RoundKey, mention};
use netsplit_sim::card::{Item, Words, words};
use netsplit_sim::{NodeId, told};

const COLUMNS: [Words; 7] = [
    words("ping", "探测"),
    ANSWER,
    words("ask for help", "求助"),
    words("indirect ping", "间接探测"),
    ANSWER,
    words("pass on", "转交"),
    words("gossip", "传播"),
];
const PING: usize = 0;
const ACK: usize = 1;
const HELP: usize = 2;
const INDIRECT: usize = 3;
const INDIRECT_ACK: usize = 4;
const PASS_ON: usize = 5;
const GOSSIP: usize = 6;

pub(super) fn add(phases: &mut Phases, event: &Replayed<Membership>) {
    phases.introduce(&COLUMNS[..HELP], super::picture::PURPOSE);
    if let Some(node) = event.node
        && let Some(member) = event.world.view(node)
    {
        phases.rounds.iter_mut().for_each(|round| add_state(round, node, member, event));
        if event.ran(Line::Probe) || event.ran(Line::Indirect) {
            follow(phases, node, member, event);
        }
    }
    event.sent.iter().for_each(|message| send(phases, message));
}

fn key(asker: NodeId, period: u64) -> RoundKey {
    ("probe", u64::from(asker.0), period)
}

/// The member that probes, and its target.
fn ends(round: &Round) -> (NodeId, NodeId) {
    (NodeId(round.keys[0].1 as u16), NodeId(round.keys[1].1 as u16))
}

fn suspects(member: &Member, target: NodeId) -> bool {
    member.table().get(target).is_some_and(|it| it.status == Status::Suspect)
}

/// Begins a probe or its indirect part, and shows it unless the current one has more to say.
fn follow(phases: &mut Phases, node: NodeId, member: &Member, event: &Replayed<Membership>) {
    let Some(target) = member.probe else { return };
    let (key, who, whom) = (key(node, member.periods), mention(node), mention(target));
    let is_indirect = event.ran(Line::Indirect);
    if !is_indirect {
        let round = phases.begin(vec![key, ("target", u64::from(target.0), 0)], Vec::new(), &COLUMNS);
        round.related.clear();
        round.columns[HELP..].iter_mut().for_each(|it| it.is_optional = true);
        round.caption = told!("{who} pings {whom} to learn whether it is alive", "{who} 探测 {whom}，看它是否存活");
    }
    let Some(round) = phases.round(key) else { return };
    if is_indirect {
        round.columns[PING].mark(node).items = vec![Item::word(words("no answer", "没有响应"))];
        round.columns[ACK].is_optional = true;
        round.columns[INDIRECT].is_optional = false;
        round.caption = told!(
            "{whom} does not answer, so {who} asks another member to ping it",
            "{whom} 没有响应，于是 {who} 请别的成员代为探测"
        );
    }
    let number = round.number;
    let takes_over = phases.current().is_none_or(|current| {
        let is_old = number > current.number + 2 * event.world.size() as u32;
        if current.columns[HELP].arrows.is_empty() {
            is_old || is_indirect || current.is_over
        } else {
            is_old || (is_indirect && current.is_over && !suspects(member, target))
        }
    });
    if takes_over || phases.current.is_none() {
        phases.current = Some(number);
    }
}

fn add_state(round: &mut Round, node: NodeId, member: &Member, event: &Replayed<Membership>) {
    let (asker, target) = ends(round);
    let arrival = round.columns.iter().position(|it| it.arrows.iter().any(|it| Some(it.id) == event.delivered));
    let (who, whom) = (mention(asker), mention(target));
    let suspicion = || vec![Item::no(words("suspects", "怀疑")), Item::Node(target)];
    match arrival {
        Some(column @ (ACK | PASS_ON)) if !round.is_over && member.probe.is_none() => {
            round.columns[column].mark(node).items = vec![Item::Node(target), Item::yes(words("alive", "存活"))];
            round.is_over = true;
            if column == PASS_ON {
                round.caption = told!(
                    "{whom} answers the indirect ping, so {who} does not suspect it",
                    "{whom} 响应了间接探测，所以 {who} 不怀疑它"
                );
            }
        }
        Some(GOSSIP) if suspects(member, target) => round.columns[GOSSIP].mark(node).items = suspicion(),
        _ if event.ran(Line::Suspect) && round.keys[0] == key(node, member.periods - 1) => {
            round.columns[INDIRECT].mark(node).items = suspicion();
            round.columns[GOSSIP].is_optional = false;
            round.is_over = true;
            round.caption = told!(
                "No ping gets an answer, so {who} suspects {whom} and spreads the news",
                "探测都没有响应，于是 {who} 怀疑 {whom}，并传开消息"
            );
        }
        _ => {}
    }
}

fn send(phases: &mut Phases, message: &Outgoing<Msg>) {
    let (from, to) = (message.sent.name.from, message.sent.name.to);
    let (asker, number, target, column) = match message.truth {
        Msg::Ping { asker, number, .. } => (asker, number, to, if from == asker { PING } else { INDIRECT }),
        Msg::PingReq { target, number } => (from, number, target, HELP),
        Msg::Ack { alive, asker, number, .. } if from != alive => (asker, number, alive, PASS_ON),
        Msg::Ack { alive, asker, number, .. } => (asker, number, alive, if to == asker { ACK } else { INDIRECT_ACK }),
        _ => return,
    };
    if let Some(round) = phases.round(key(asker, number)).filter(|it| ends(it).1 == target) {
        round.columns[column].send(message.sent, Vec::new(), false);
    }
    // A suspicion travels on the messages of later probes.
    let (Msg::Ping { news, .. } | Msg::Ack { news, .. }) = &message.body else { return };
    for round in &mut phases.rounds {
        let (asker, target) = ends(round);
        let gossip = &mut round.columns[GOSSIP];
        let is_news = to != target
            && !gossip.marks.contains_key(&to)
            && news.get(target).is_some_and(|it| it.status == Status::Suspect);
        if from == asker && !gossip.is_optional && is_news {
            gossip.send(message.sent, Vec::new(), false);
        }
    }
}
