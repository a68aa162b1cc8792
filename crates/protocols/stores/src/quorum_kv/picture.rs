//! The picture of the quorum store, for the key of the latest request: who has stored its latest write, and who has answered
//! the read.

use super::{Bug, Client, Dot, How, Msg, Phase, QuorumKv, Ret, Settings, Siblings, Text, Trouble, View};
use crate::card::value;
use netsplit_common::picture::{Cell, Grid, LatestRequest, Picture, mention};
use netsplit_common::shared::kv;
use netsplit_sim::card::{Item, Value, words};
use netsplit_sim::ordered::Map;
use netsplit_sim::process::Choose;
use netsplit_sim::trace::Fate;
use netsplit_sim::{Bilingual, Cx, EventId, NodeId, World, told};

/// More nodes have no room side by side.
const MOST: usize = 12;

/// Gives the message that an event delivered.
pub(super) type Delivered<'a> = &'a dyn Fn(EventId) -> Option<Msg>;

/// The two sets of a request.
#[derive(Default)]
struct Sets {
    written: Option<Value>,
    stored: Vec<NodeId>,
    answered: Vec<NodeId>,
    /// Those that got the write only after they had answered, for example by read repair.
    late: Vec<NodeId>,
    /// Whether the read has ended without the write.
    is_missed: bool,
}

pub(super) fn picture(
    world: &World<QuorumKv>,
    latest: Option<&LatestRequest<QuorumKv>>,
    delivered: Delivered,
) -> Option<Picture> {
    let settings: &Settings = match world.ids().find_map(|id| world.view(id))? {
        View::Node(node) => &node.settings,
        View::Client(client) => client.settings(),
    };
    if settings.nodes.len() > MOST {
        return None;
    }
    let latest = latest.filter(|it| settings.clients.contains(&it.node) && !it.op.key().is_empty());
    let key = latest.map(|it| it.op.key()).or(settings.start.known.as_ref().map(|(key, _)| key));
    let homes = key.map_or_else(|| settings.nodes.clone(), |key| settings.homes(key));
    let copies: Map<NodeId, Siblings> =
        homes.iter().map(|home| (*home, key.and_then(|key| copy(world, *home, key)).unwrap_or_default())).collect();
    let sets = latest.map(|it| Sets::of(world, settings, it, &copies, delivered)).unwrap_or_default();
    let (writes, reads) = needed(settings);
    // A count of 0 beside a write that the replicas have confirmed and dropped would say that it still waits.
    let is_dropped = sets.stored.is_empty() && latest.is_some_and(|it| it.answer == Some(&Ret::Key(kv::Ret::Ok)));
    let written = if is_dropped { None } else { sets.written.clone().map(Item::Value) };
    let stored = [Item::word(words("stored the write", "存下了写入"))].into_iter().chain(written);
    // A client that counts hints needs fewer replicas, and the count must be the one that it goes by.
    let has_hint =
        |node: &NodeId| hint(world, *node, key).is_some_and(|(_, it)| Some(it.settled(true)) == sets.written);
    let hints = settings.nodes.iter().copied().filter(|node| settings.broken(Bug::QuorumCountsHints) && has_hint(node));
    let counted: Vec<NodeId> = sets.stored.iter().copied().chain(hints).collect();
    let heads = [
        vec![Item::word(words("the value", "值"))],
        stored.chain([Item::votes(counted.iter().copied(), writes)]).collect(),
        vec![Item::word(words("answered the read", "响应了读取")), Item::votes(sets.answered.iter().copied(), reads)],
    ];
    let mut grid = Grid::new(words("has", "持有"), heads);
    for node in &settings.nodes {
        let mut held = copies.get(node).map_or_else(|| stand_in(world, *node, key), |copy| versions(key, copy));
        held.items.extend(copies.get(node).and_then(|copy| given_version(settings, key?, copy)));
        held.items.extend(copies.get(node).and_then(|copy| super::card::clock_stamp(settings, copy)));
        let is_stale = sets.is_missed && sets.answered.contains(node);
        if sets.late.contains(node) {
            held.items.push(Item::note(words("got it later", "之后才收到")));
        } else if is_stale {
            held.items.push(Item::note(words("lacked the write", "当时没有该写入")));
        }
        let member = |set: &[NodeId]| Cell::new(set.contains(node).then(|| Item::yes(words("yes", "是"))));
        grid.add_row(*node, [held, member(&counted), member(&sets.answered)]);
    }
    Some(Picture::new(grid).captioned(caption(settings, latest, &sets)))
}

/// How many replicas a write needs, and how many a read.
fn needed(settings: &Settings) -> (usize, usize) {
    if settings.primary_decides() {
        (settings.home_count(), 1)
    } else {
        (settings.write_quorum(), settings.read_quorum())
    }
}

/// What a node has of a key. A crashed one still counts, so a copy of it is started to read its disk.
fn copy(world: &World<QuorumKv>, id: NodeId, key: &Text) -> Option<Siblings> {
    struct First;
    impl Choose for First {
        fn choose(&mut self, _among: u64) -> u64 {
            0
        }
    }
    if let Some(View::Node(node)) = world.view(id) {
        return Some(node.siblings(key));
    }
    let mut started = world.node(id).fork();
    let (mut choices, mut effects) = (First, Vec::new());
    std::rc::Rc::get_mut(&mut started)?.boot(&mut Cx::new(id, &[], world.now(), &mut choices, &mut effects));
    let View::Node(node) = started.view()? else { return None };
    Some(node.siblings(key))
}

fn versions(key: Option<&Text>, copy: &Siblings) -> Cell {
    // Siblings need the room.
    let key = key.filter(|_| copy.versions.len() == 1);
    let none = copy.versions.is_empty().then(|| Item::note(words("no value", "没有值")));
    Cell::new(copy.versions.values().map(|it| Item::Value(value(key, it.value.as_ref()))).chain(none))
}

/// The number of a copy's version, if the start has given it. It decides which value a read returns.
fn given_version(settings: &Settings, key: &Text, copy: &Siblings) -> Option<Item> {
    let (given_key, given) = settings.start.known.as_ref()?;
    let dot = copy.versions.keys().find(|dot| given_key == key && given.has(**dot))?;
    Some(Item::note(told!("version {}", "版本 {}", dot.number)))
}

/// The hint that a node holds of a key, with the replica that it is for.
fn hint(world: &World<QuorumKv>, id: NodeId, key: Option<&Text>) -> Option<(NodeId, Value)> {
    let View::Node(node) = world.view(id)? else { return None };
    let (home, hint) = node.disk.hints.iter().find_map(|(home, held)| Some((*home, held.get(key?)?)))?;
    Some((home, value(key, hint.versions.values().last()?.value.as_ref()).settled(false)))
}

/// A node that is no replica of the key may hold a hint.
fn stand_in(world: &World<QuorumKv>, id: NodeId, key: Option<&Text>) -> Cell {
    match hint(world, id, key) {
        Some((home, held)) => Cell::new([held.into(), Item::note(words("hint for", "代管给")), Item::Node(home)]),
        None => Cell::new([Item::note(words("not a replica", "不是副本"))]),
    }
}

impl Sets {
    fn of(
        world: &World<QuorumKv>,
        settings: &Settings,
        request: &LatestRequest<QuorumKv>,
        copies: &Map<NodeId, Siblings>,
        delivered: Delivered,
    ) -> Sets {
        let client = if let Some(View::Client(client)) = world.view(request.node) { Some(client) } else { None };
        let key = request.op.key();
        let mut merged = Siblings::default();
        copies.values().for_each(|copy| settings.put_together(&mut merged, copy));
        let newest = merged.versions.iter().max_by_key(|(_, it)| it.stamp).map(|(dot, it)| (*dot, it.value.as_ref()));
        let write =
            client.and_then(|client| own_write(client, request)).map(|dot| (dot, request.op.value())).or(newest);
        let answers = if request.op.is_read() {
            answers(world, client, request, needed(settings).1, delivered)
        } else {
            Vec::new()
        };
        let answered = answers.iter().map(|(node, _)| *node).collect();
        let Some((dot, text)) = write else { return Sets { answered, ..Sets::default() } };
        let ended = client.and_then(Client::ended).filter(|_| request.op.is_read() && request.answer.is_some());
        let is_missed = ended.is_some_and(|it| matches!(&it.how, How::Read(dots) if !dots.contains(&dot)));
        // A repair after the read must not make the sets overlap.
        let holders = copies.iter().filter(|(_, copy)| copy.versions.contains_key(&dot)).map(|(node, _)| *node);
        let lacks_write =
            |copy: &Option<Siblings>| copy.as_ref().map_or(is_missed, |it| !it.versions.contains_key(&dot));
        let (late, stored) =
            holders.partition(|node| answers.iter().any(|(from, copy)| from == node && lacks_write(copy)));
        Sets { written: Some(value(Some(key), text)), stored, answered, late, is_missed }
    }
}

/// The write that a request has sent out.
fn own_write(client: &Client, request: &LatestRequest<QuorumKv>) -> Option<Dot> {
    if request.answer.is_none() {
        let (_, work) = client.current().filter(|(_, work)| work.phase == Phase::Put && work.op == *request.op)?;
        return work.siblings.dots().first().copied();
    }
    let is_done = request.answer == Some(&Ret::Key(kv::Ret::Ok));
    if let (How::Wrote(dot), true) = (&client.ended()?.how, is_done) { Some(*dot) } else { None }
}

/// The nodes whose answers a read has used, with the copies that they sent. The client forgets them when the read is over, so
/// they come from the trace then.
fn answers(
    world: &World<QuorumKv>,
    client: Option<&Client>,
    read: &LatestRequest<QuorumKv>,
    needed: usize,
    delivered: Delivered,
) -> Vec<(NodeId, Option<Siblings>)> {
    if let Some((_, work)) = client.and_then(Client::current).filter(|(_, work)| work.op == *read.op) {
        return work.answers.iter().map(|(node, copy)| (*node, Some(copy.clone()))).collect();
    }
    let arrivals = read.messages().into_iter().filter_map(|message| match message.fate {
        Fate::Delivered(at) if at.0 < world.events() && message.name.to == read.node => Some((at.0, message.name.from)),
        _ => None,
    });
    let mut answers = Vec::new();
    for (event, node) in arrivals.collect::<Map<u32, NodeId>>() {
        if answers.len() < needed && answers.iter().all(|(from, _)| *from != node) {
            let copy =
                if let Some(Msg::Have { siblings, .. }) = delivered(EventId(event)) { Some(siblings) } else { None };
            answers.push((node, copy));
        }
    }
    answers
}

fn caption(settings: &Settings, latest: Option<&LatestRequest<QuorumKv>>, sets: &Sets) -> Bilingual {
    let ((writes, reads), all) = (needed(settings), settings.home_count());
    let answer = latest.and_then(|it| it.answer);
    let both: Vec<String> = sets.stored.iter().filter(|it| sets.answered.contains(it)).map(|it| mention(*it)).collect();
    match answer {
        Some(Ret::Trouble(Trouble::Unavailable)) => {
            told!("Too few replicas answered in time: no quorum", "及时响应的副本太少：凑不齐 Quorum")
        }
        Some(Ret::Trouble(Trouble::Disagree(_))) => {
            told!("The read finds concurrent writes, and returns them all", "读取发现了并发的写入，并全部返回")
        }
        Some(Ret::Key(kv::Ret::Ok))
            if sets.written.is_some() && sets.stored.len() < writes && !settings.primary_decides() =>
        {
            let count = sets.stored.len();
            told!(
                "The write is acknowledged, but is on {count} of {all} replicas",
                "写入已被确认，但 {all} 个副本中只有 {count} 个存有它"
            )
        }
        Some(_) if sets.is_missed => {
            told!("No overlap: the read has missed the latest write", "没有交集：读取错过了最新的写入")
        }
        Some(_) if both.len() > 1 => {
            told!("The quorums overlap, so the read sees the write", "读写集合相交，所以读取看到了写入")
        }
        Some(_) if !both.is_empty() => {
            let who = &both[0];
            told!(
                "The quorums overlap in {who}, so the read sees the write",
                "读写集合相交于 {who}，所以读取看到了写入"
            )
        }
        _ => told!(
            "A write needs {writes} of {all} replicas, and a read needs {reads}",
            "写入需要 {all} 个副本中的 {writes} 个，读取需要 {reads} 个"
        ),
    }
}
