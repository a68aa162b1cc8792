//! The phases of PBFT. A round is one request in one view, or a view change. Checkpoints and catching up are left out.

use super::card::{content_in, entry};
use super::{Asked, Client, Line, Msg, Pbft, Phase, Replica, Settings, View, Vote};
use netsplit_common::picture::{Mark, Outgoing, Phases, Picture, Replayed, Round, RoundKey, first_value, mention};
use netsplit_common::shared::kv_card;
use netsplit_sim::card::{Item, Words, words};
use netsplit_sim::{Bilingual, NodeId, OpId, World, told};

const COLUMNS: [Words; 5] = [
    words("request", "请求"),
    words("pre-prepare", "预准备"),
    words("prepare", "准备"),
    words("commit", "提交"),
    words("reply", "回复"),
];
const REQUEST: usize = 0;
const PRE_PREPARE: usize = 1;
const PREPARE: usize = 2;
const COMMIT: usize = 3;
const REPLY: usize = 4;

const CHANGE_COLUMNS: [Words; 2] = [words("view change", "视图变更"), words("new view", "新视图")];
const VIEW_CHANGE: usize = 0;
const NEW_VIEW: usize = 1;

/// The key of a round that has a view and a sequence number.
const SLOT: &str = "slot";
/// The key of a view change.
const VIEW: &str = "view";
/// Of the numbers that a primary gives in one event, so many of the last get a round.
const MOST_ORDERS: usize = 4;

pub(super) fn empty() -> Picture {
    let caption = words(
        "The replicas vote twice on each request, because some may lie",
        "有的副本可能说谎，所以每个请求要投两轮票",
    );
    Picture::new(Phases::empty(&COLUMNS)).captioned(caption)
}

pub(super) fn add(phases: &mut Phases, event: &Replayed<Pbft>) {
    let view = event.node.and_then(|node| event.world.view(node));
    if let Some(View::Replica(replica)) = view {
        change_view(phases, replica, event);
        if event.ran(Line::PrePrepare) || event.ran(Line::NewView) {
            let orders: Vec<_> =
                replica.disk.log.values().rev().filter_map(|it| it.order.as_ref()).take(MOST_ORDERS).collect();
            orders.into_iter().rev().for_each(|(order, request)| assign(phases, order, request.as_ref()));
        }
        phases.rounds.iter_mut().for_each(|round| add_votes(round, replica));
    }
    event.sent.iter().for_each(|message| send(phases, message, event.world));
    let Some((node, view)) = event.node.zip(view) else { return };
    let role = match view {
        View::Replica(replica) if replica.is_primary(node) => told!("primary", "主节点"),
        View::Replica(_) => Bilingual::default(),
        View::Client(client) => {
            add_reply(phases, client, event);
            Bilingual::default()
        }
    };
    phases.roles.insert(node, role);
    if let Some(latest) = phases.rounds.last_mut().filter(|it| !is_view_change(it)) {
        latest.caption = caption(latest, view.settings());
    }
}

fn request_key(timestamp: OpId) -> RoundKey {
    ("request", u64::from(timestamp.0), 0)
}

fn slot_of(round: &Round) -> Option<(u64, u64)> {
    round.keys.iter().find(|key| key.0 == SLOT).map(|key| (key.1, key.2))
}

fn is_view_change(round: &Round) -> bool {
    round.keys.iter().any(|key| key.0 == VIEW)
}

fn pending(request: Option<&Asked>) -> Item {
    entry(request).settled(false).into()
}

/// Gives a request's round its number. After a view change the request begins another round.
fn assign(phases: &mut Phases, order: &Vote, request: Option<&Asked>) {
    if phases.rounds.iter().filter_map(slot_of).any(|slot| slot >= (order.view, order.seq)) {
        return;
    }
    let (slot, asked) = ((SLOT, order.view, order.seq), request.map(|it| request_key(it.timestamp)));
    let title = vec![Item::word(told!("Request no. {}:", "{} 号请求：", order.seq)), pending(request)];
    let change = phases.round((VIEW, order.view, 0)).map(|it| it.number);
    if let Some(round) = asked.and_then(|key| phases.round(key))
        && slot_of(round).is_none()
        && change < Some(round.number)
    {
        round.keys.push(slot);
        round.title = title;
        return;
    }
    let attempts = phases.latest(&|it| {
        asked.is_some_and(|key| it.keys.contains(&key)) || slot_of(it).is_some_and(|(_, seq)| seq == order.seq)
    });
    let round = phases.begin(asked.into_iter().chain([slot]).collect(), title, &COLUMNS);
    round.related = change.into_iter().chain(attempts).collect();
    round.columns[REQUEST].is_optional = true;
}

fn change_view(phases: &mut Phases, replica: &Replica, event: &Replayed<Pbft>) {
    let (view, settings) = (replica.disk.view, replica.settings());
    let (key, primary, needed) = ((VIEW, view, 0), settings.primary(view), settings.quorum());
    if event.ran(Line::ViewChange) && phases.round(key).is_none() {
        let related = phases.latest(&|it| !is_view_change(it)).into_iter().take(1).collect();
        let round = phases.begin(vec![key], vec![Item::word(told!("View {view}", "视图 {view}"))], &CHANGE_COLUMNS);
        let who = mention(primary);
        round.caption = told!(
            "{who} becomes the primary when {needed} replicas ask for it",
            "有 {needed} 个副本要求时，{who} 就成为主节点"
        );
        // A single replica may ask in vain for ever.
        (round.related, round.is_over) = (related, true);
    }
    if event.ran(Line::NewView) {
        phases.rounds.iter_mut().for_each(|it| it.is_over = true);
    }
    let Some(round) = phases.round(key).filter(|_| replica.me == primary) else { return };
    let changes = replica.changes.values().chain(replica.disk.begun.iter().flat_map(|it| &it.changes));
    let from: Vec<NodeId> = changes.filter(|it| it.view == view).map(|it| it.by()).collect();
    round.columns[VIEW_CHANGE].mark(primary).add(VOTES, &from, needed, settings.replicas.len());
    if !replica.disk.changing {
        round.outcome = vec![Item::Node(primary), Item::word(words("takes over", "接任"))];
    }
}

fn add_votes(round: &mut Round, replica: &Replica) {
    let Some((view, seq)) = slot_of(round) else { return };
    let (me, settings, all) = (replica.me, replica.settings(), replica.settings.replicas.len());
    if round.columns[COMMIT].marks.get(&me).is_some_and(|it| !it.items.is_empty()) {
        return;
    }
    let Some(slot) = replica.disk.log.get(&seq) else {
        // A checkpoint has discarded the votes.
        if let Some(done) = replica.just_executed.iter().find(|it| it.seq == seq && replica.disk.view == view) {
            *round.columns[COMMIT].mark(me) =
                Mark { items: vec![entry(done.request.as_ref()).into()], ..Mark::default() };
        }
        return;
    };
    if let Some((order, request)) = slot.order.as_ref().filter(|(order, _)| order.view == view) {
        let agreeing = |phase| replica.agreeing(phase, order).iter().map(|it| it.by()).collect::<Vec<_>>();
        round.columns[PRE_PREPARE].mark(me).items = vec![pending(request.as_ref())];
        // The primary's pre-prepare counts as its prepare.
        round.columns[PREPARE].mark(me).add(
            VOTES,
            &[vec![order.by()], agreeing(Phase::Prepare)].concat(),
            settings.quorum(),
            all,
        );
        // A count is for the round's request, unless it names another.
        if round.title.last() != Some(&pending(request.as_ref())) {
            round.columns[PREPARE].mark(me).items = vec![pending(request.as_ref())];
        }
        if slot.prepared.as_ref().is_some_and(|it| it.order.view == view) {
            let mark = round.columns[COMMIT].mark(me);
            mark.add(VOTES, &agreeing(Phase::Commit), settings.commits(), all);
            if mark.count.as_ref().is_some_and(|it| it.is_complete()) {
                mark.items = slot.committed.iter().map(|it| entry(it.request.as_ref()).into()).collect();
                // Nobody waits for a reply to a request that a new view repeats.
                round.is_over |= round.columns[REQUEST].is_optional;
                return;
            }
        }
    }
    if let Some(proof) = slot.committed.as_ref().filter(|it| it.commits.iter().any(|vote| vote.view == view)) {
        let items = vec![entry(proof.request.as_ref()).into(), Item::note(words("caught up", "已补上"))];
        *round.columns[COMMIT].mark(me) = Mark { items, ..Mark::default() };
    }
}

fn send(phases: &mut Phases, message: &Outgoing<Msg>, world: &World<Pbft>) {
    let (key, column) = match &message.truth {
        Msg::Request(asked) => {
            let key = request_key(asked.timestamp);
            if phases.round(key).is_none() && asked.by() == message.sent.name.from {
                phases.begin(vec![key], vec![Item::word(words("Request:", "请求：")), pending(Some(asked))], &COLUMNS);
            }
            (key, REQUEST)
        }
        Msg::PrePrepare(it, _) => ((SLOT, it.view, it.seq), PRE_PREPARE),
        Msg::Vote(it) => ((SLOT, it.view, it.seq), if it.phase == Phase::Commit { COMMIT } else { PREPARE }),
        Msg::Reply(it) => (request_key(it.timestamp), REPLY),
        Msg::ViewChange(it) => ((VIEW, it.view, 0), VIEW_CHANGE),
        Msg::NewView(it) => ((VIEW, it.view, 0), NEW_VIEW),
        _ => return,
    };
    let Some(round) = phases.round(key) else { return };
    let mut items = content_in(world, &message.body).items;
    if message.sent.lie {
        let truth = content_in(world, &message.truth).items;
        items.retain(|it| !truth.contains(it) && !matches!(it, Item::Note(_)));
        // A forged digest names no request.
        if items.is_empty() && matches!(message.body, Msg::Vote(_)) {
            items.extend(first_value(&truth).map(|it| Item::word(told!("not {it}", "不是 {it}"))));
        }
    }
    items.truncate(1);
    round.columns[column].send(message.sent, items, false);
}

const VOTES: Words = words("votes", "票");
const REPLIES: Words = words("replies", "回复");

/// Counts the replies that say what most of them say, until the client believes them.
fn add_reply(phases: &mut Phases, client: &Client, event: &Replayed<Pbft>) {
    let Some((round, REPLY, arrow)) = phases.find(event.delivered) else { return };
    let (needed, all) = (client.settings().one_is_honest(), client.settings().replicas.len());
    let is_awaited = client.waiting().is_some_and(|(id, _)| round.keys.contains(&request_key(*id)));
    let mut mark = Mark::default();
    if let Some((_, ret)) = client.believed().filter(|_| event.ran(Line::Believe)) {
        mark.items = kv_card::answer(None, ret);
        // The client has forgotten who replied, so this takes those of the last count who have said the same.
        let column = &round.columns[REPLY];
        let agrees = |node: &NodeId| column.arrows.iter().any(|it| it.name.from == *node && it.items == arrow.items);
        let counted = column.marks.get(&arrow.name.to).map_or(&[][..], Mark::counted);
        let from: Vec<NodeId> = counted.iter().copied().filter(agrees).chain([arrow.name.from]).collect();
        if from.len() >= needed {
            mark.add(REPLIES, &from, needed, all);
        }
        round.is_over = true;
    } else {
        let groups = client.replies.values().map(|ret| {
            (ret, client.replies.iter().filter(|(_, other)| *other == ret).map(|(by, _)| *by).collect::<Vec<_>>())
        });
        let Some((ret, from)) = groups.max_by_key(|(_, from)| from.len()).filter(|_| is_awaited) else { return };
        mark.items.extend(first_value(&kv_card::answer(None, ret)).map(|it| Item::from(it.clone().settled(false))));
        mark.add(REPLIES, &from, needed, all);
    }
    *round.columns[REPLY].mark(arrow.name.to) = mark;
}

fn caption(round: &Round, settings: &Settings) -> Bilingual {
    let (needed, all) = (settings.quorum(), settings.replicas.len());
    let mut committed = round.columns[COMMIT].marks.values().filter_map(|it| first_value(&it.items));
    let liar = || round.columns.iter().flat_map(|it| &it.arrows).find(|it| it.is_lie).map(|it| mention(it.name.from));
    let prepared =
        round.columns[PREPARE].marks.iter().filter(|(_, it)| it.count.as_ref().is_some_and(|it| it.is_complete()));
    let mut prepared = prepared.filter_map(|(node, _)| first_value(&round.columns[PRE_PREPARE].marks.get(node)?.items));
    if let Some(one) = prepared.next()
        && let Some(other) = prepared.find(|it| *it != one)
    {
        return told!(
            "One number, two requests with enough votes: {one} and {other}",
            "同一个序号下，{one} 和 {other} 都得到了足够的票"
        );
    }
    match committed.next() {
        Some(one) => match (committed.find(|it| *it != one), liar()) {
            (Some(other), _) => {
                told!("Replicas commit different requests: {one} and {other}", "副本提交了不同的请求：{one} 和 {other}")
            }
            _ if settings.commits() < needed => {
                told!("{one} is committed without a second vote", "{one} 未经第二轮投票就提交了")
            }
            (_, Some(liar)) => told!(
                "{liar} lies, but {needed} of {all} agree twice: {one} is committed",
                "{liar} 说谎，但 {needed} 个副本两次一致：{one} 已提交"
            ),
            _ => told!(
                "{needed} of {all} agree twice, so {one} is committed",
                "{all} 个副本中有 {needed} 个两次一致，{one} 已提交"
            ),
        },
        None if liar().is_some() && !round.columns[PREPARE].arrows.is_empty() => {
            let liar = liar().unwrap_or_default();
            told!(
                "{liar} lies, but a replica goes on only when {needed} of {all} agree",
                "{liar} 说谎，但要有 {needed} 个副本一致才能继续"
            )
        }
        None if round.columns[PREPARE].is_complete() => told!(
            "Second vote: {needed} of {all} must know that they agree",
            "第二轮投票：须有 {needed} 个副本知道大家已一致"
        ),
        None if !round.columns[PREPARE].arrows.is_empty() => told!(
            "First vote: {needed} of {all} must have heard the same request",
            "第一轮投票：须有 {needed} 个副本听到同一个请求"
        ),
        None => told!("The primary must give the request a number, and tell all", "主节点须给请求编号，并告诉所有副本"),
    }
}
