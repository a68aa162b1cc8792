//! The picture of the sharded store: whose each arc is, where the keys are, and what has moved since the start. It shows the
//! members as the node sees them that knows of most joins and leaves.

use super::invariants::nodes;
use super::{Bug, Members, Op, Ring, Settings, ShardedKv, Stored, Text, View};
use crate::card::value;
use netsplit_common::picture::{self, ArcStyle, Cell, Emphasis, Grid, LatestRequest, Picture, Tint, mention};
use netsplit_sim::card::{Item, Value, words};
use netsplit_sim::digest::digest;
use netsplit_sim::ordered::{Map, Set};
use netsplit_sim::{Bilingual, NodeId, World, told};

/// The positions of the circle.
const SIZE: u64 = 1 << 16;
/// The positions that are added for each node on the circle, so that it covers no key and no other node.
const NODE: u64 = SIZE / 10;
/// So many keys are drawn.
const MOST_KEYS: usize = 200;
/// Among more arcs, those that have moved are found only if the others are grey.
const MOST_COLOURED: usize = 24;

pub(super) fn picture(world: &World<ShardedKv>, latest: Option<&LatestRequest<ShardedKv>>) -> Option<Picture> {
    let (_, best) = nodes(world).max_by_key(|(_, node)| node.disk().members.changes())?;
    let (settings, members) = (best.settings(), &best.disk().members);
    let founders = Members::founded_by(settings.founders());
    let mut newest: Map<&Text, &Stored> = Map::new();
    for (key, stored) in nodes(world).flat_map(|(_, node)| node.disk().store.iter()) {
        let known = newest.entry(key).or_insert(stored);
        if stored.version > known.version {
            *known = stored;
        }
    }
    let asked = if let Some(Op::Key(op)) = latest.map(|it| it.op) { Some(op.key()) } else { None };
    let (now, before) = (best.ring(), Ring::of(&founders, settings));
    let store = Store { world, settings, members, founders, now, before, newest, asked };
    let picture = if store.is_modulo() { Picture::new(store.table()) } else { Picture::new(store.ring()) };
    Some(picture.captioned(store.caption()))
}

/// Where the nodes stand. It does not depend on who is a member, so nothing moves.
struct Places {
    /// Empty if a node has many points. At one of them, it would seem to own the keys before it.
    by_node: Map<NodeId, u64>,
    ascending: Vec<u64>,
}

impl Places {
    fn of(settings: &Settings) -> Places {
        let mut by_node: Map<NodeId, u64> = Map::new();
        let mut ascending = Vec::new();
        if settings.config.points == 1 {
            for (point, node) in points(&Ring::of(&Members::founded_by(&settings.nodes), settings)) {
                by_node.insert(node, point);
                ascending.push(point);
            }
        }
        Places { by_node, ascending }
    }

    /// Where a hash is drawn. The order of hashes stays.
    fn drawn(&self, hash: u64) -> u64 {
        match self.ascending.binary_search(&hash) {
            Ok(before) => hash + NODE * before as u64 + NODE / 2,
            Err(before) => hash + NODE * before as u64,
        }
    }
}

struct Store<'a> {
    world: &'a World<ShardedKv>,
    settings: &'a Settings,
    members: &'a Members,
    founders: Members,
    now: Ring,
    /// The ring of the founders.
    before: Ring,
    /// The newest version of each key that a running node has.
    newest: Map<&'a Text, &'a Stored>,
    /// The key of the latest request.
    asked: Option<&'a Text>,
}

impl Store<'_> {
    fn is_modulo(&self) -> bool {
        self.settings.broken(Bug::ModuloPlacement)
    }

    /// Modulo placement has no ring, so a table shows who owns which key. A move between two that stay is needless, and red.
    fn table(&self) -> Grid {
        // A narrow picture keeps the last columns, and the check names the first key that has moved.
        let keys = || self.newest.keys().take(MOST_KEYS).rev();
        let mut grid = Grid::new(words("owns", "拥有"), keys().map(|key| vec![Item::number(key)]));
        let has_left = |node: &NodeId| !self.members.has(*node);
        for node in &self.settings.nodes {
            let cell = |key: &&Text| {
                let before = self.before.owners(key);
                let is_needless = self.founders.has(*node) && !before.iter().any(has_left);
                let owners = self.now.owners(key);
                let mut cell = match (before.contains(node), owners.contains(node)) {
                    (true, true) => Cell::new([Item::word(words("owns", "拥有"))]),
                    (true, false) => Cell::new([Item::note(words("loses", "失去"))]),
                    (false, true) => Cell::new([Item::word(words("gets", "获得"))]).with(if is_needless {
                        Emphasis::Alarm
                    } else {
                        Emphasis::Warning
                    }),
                    (false, false) => Cell::new([]),
                };
                // The remainder picks the first owner.
                if owners.first() == Some(node) {
                    let count = self.members.all().count() as u64;
                    cell.items.push(Item::number(format!("mod {count} = {}", digest(&***key) % count)));
                }
                cell
            };
            grid.add_row(*node, keys().map(cell));
        }
        grid
    }

    fn ring(&self) -> picture::Ring {
        let places = Places::of(self.settings);
        let mut ring = picture::Ring::new(places.drawn(SIZE));
        let has_changed = self.change().is_some();
        for node in &self.settings.nodes {
            let member = ring.add_member(*node, places.by_node.get(node).map(|point| places.drawn(*point)));
            member.tint = if self.members.has(*node) { self.tint(*node) } else { Tint::Plain };
        }
        // With more keys, the shares of the nodes are of more interest.
        if self.is_in_ring_order() && !has_changed && self.newest.len() <= 1 {
            self.follow_key(&mut ring, &places);
            return ring;
        }
        for member in &mut ring.members {
            member.label.extend(self.share(member.node));
        }
        self.add_arcs(&mut ring, &places);
        let subject = self.subject();
        for key in self.newest.keys().take(MOST_KEYS) {
            let drawn = ring.add_key(places.drawn(position(key)), told!("{key}", "{key}"));
            // After a join or a leave, the keys that it concerns are the subject.
            if !has_changed || self.has_moved(key) || self.lacks_copy(key) {
                drawn.detail = self.copies(key);
            }
            if let Some(node) = self.now.gains(&self.before, key).first() {
                drawn.tint = self.tint(*node);
            }
            if subject == Some(*key) && !has_changed {
                drawn.owners = self.now.owners(key);
            }
        }
        ring
    }

    /// What stands beside a node: that it is no member, or else how many keys it owns alone.
    fn share(&self, node: NodeId) -> Option<Item> {
        if !self.members.has(node) {
            let has_left = self.founders.has(node);
            return Some(Item::word(if has_left {
                words("has left", "已离开")
            } else {
                words("not a member", "不是成员")
            }));
        }
        // The keys that only a crashed node has are not known.
        if self.settings.config.replicas > 1 || self.world.view(node).is_none() {
            return None;
        }
        Some(Item::word(match self.newest.keys().filter(|key| self.now.owners(key).contains(&node)).count() {
            1 => told!("1 key", "1 个键"),
            count => told!("{count} keys", "{count} 个键"),
        }))
    }

    /// The first member that is down.
    fn down(&self) -> Option<NodeId> {
        self.members.all().find(|node| self.world.view(*node).is_none())
    }

    /// The key whose owners are pointed at: that of the latest request, unless a crash concerns only other keys. In ring order
    /// the picture follows each request, and has no other key to show.
    fn subject(&self) -> Option<&Text> {
        let Some(down) = self.down().filter(|_| !self.is_in_ring_order()) else { return self.asked };
        let place = |key: &Text| self.now.owners(key).iter().position(|owner| *owner == down);
        if self.asked.is_some_and(|key| self.newest.contains_key(key) && place(key).is_some()) {
            return self.asked;
        }
        // A key that has lost its primary is affected most.
        let affected = self.newest.keys().copied().take(MOST_KEYS).filter(|key| place(key).is_some());
        affected.min_by_key(|key| place(key)).or(self.asked)
    }

    /// Whether a key's owners are the nodes that are drawn next.
    fn is_in_ring_order(&self) -> bool {
        self.settings.config.points == 1
    }

    /// Only the latest request's key and its owners have a colour. Each owner shows its copy.
    fn follow_key(&self, ring: &mut picture::Ring, places: &Places) {
        ring.add_arc(0, 0, Tint::Plain, ArcStyle::Share);
        for member in &mut ring.members {
            member.tint = Tint::Plain;
        }
        for key in self.newest.keys().filter(|key| self.asked != Some(**key)).take(MOST_KEYS) {
            ring.add_key(places.drawn(position(key)), told!("{key}", "{key}"));
        }
        let Some(key) = self.asked else { return };
        let owners = self.now.owners(key);
        for member in &mut ring.members {
            let Some(nth) = owners.iter().position(|owner| *owner == member.node) else { continue };
            member.tint = Tint::Active;
            member.label = vec![Item::word(told!("copy {}", "副本 {}", nth + 1))];
            member.label.extend(match self.world.view(member.node) {
                Some(View::Node(node)) => {
                    node.disk().store.get(key).map(|it| value(Some(key), it.value.as_ref()).into())
                }
                _ => None,
            });
        }
        let drawn = ring.add_key(places.drawn(position(key)), told!("hash({key})", "hash({key})"));
        drawn.tint = Tint::Active;
        drawn.owners = owners;
    }

    /// An arc is thick if it had another primary at the start. Among many arcs, the others are then grey.
    fn add_arcs(&self, ring: &mut picture::Ring, places: &Places) {
        let (now, before) = (points(&self.now), points(&self.before));
        let owner = |points: &[(u64, NodeId)], end: u64| {
            points.get(points.partition_point(|(point, _)| *point < end)).or(points.first()).map(|(_, node)| *node)
        };
        let ends: Set<u64> = now.iter().chain(&before).map(|(point, _)| *point).collect();
        for (from, to) in ends.last().into_iter().chain(ends.iter()).zip(ends.iter()) {
            let Some(node) = owner(&now, *to) else { continue };
            let style = if owner(&before, *to) == Some(node) { ArcStyle::Share } else { ArcStyle::Thick };
            let matters = style == ArcStyle::Thick || now == before;
            let tint = if matters || ends.len() <= MOST_COLOURED { self.tint(node) } else { Tint::Plain };
            ring.add_arc(places.drawn(*from), places.drawn(*to), tint, style);
        }
    }

    /// The owners, dashed if they lack the newest version, and then in grey the others that still hold the key.
    fn copies(&self, key: &Text) -> Vec<Item> {
        let owners = self.now.owners(key);
        let owner = |node: &NodeId| match self.has_newest(*node, key) {
            Some(has) => Item::from(self.name(*node).settled(has)),
            None => Item::refusal(Bilingual { en: self.settings.name(*node), zh: self.settings.name(*node) }),
        };
        let others = nodes(self.world).filter(|(at, node)| !owners.contains(at) && node.disk().store.contains_key(key));
        owners.iter().map(owner).chain(others.map(|(at, _)| self.name(at).neutral().into())).collect()
    }

    /// Nothing if the node is down.
    fn has_newest(&self, node: NodeId, key: &Text) -> Option<bool> {
        let Some(View::Node(node)) = self.world.view(node) else { return None };
        Some(node.disk().store.get(key) == self.newest.get(key).copied())
    }
    fn lacks_copy(&self, key: &Text) -> bool {
        self.now.owners(key).iter().any(|owner| self.has_newest(*owner, key) == Some(false))
    }
    fn has_moved(&self, key: &str) -> bool {
        let owners = self.now.owners(key);
        !self.now.gains(&self.before, key).is_empty() || owners.len() != self.before.owners(key).len()
    }
    fn name(&self, node: NodeId) -> Value {
        Value::new(self.settings.name(node))
    }
    fn tint(&self, node: NodeId) -> Tint {
        Tint::Value(self.name(node))
    }

    fn caption(&self) -> Bilingual {
        let keys = || self.newest.keys().copied();
        let all = self.newest.len();
        if let Some(change) = self.change() {
            let moved = keys().filter(|key| self.has_moved(key)).count();
            return match keys().filter(|key| self.lacks_copy(key)).count() {
                0 => told!(
                    [change],
                    "{change}: {moved} of {all} keys change owners",
                    "{change}：{all} 个键中有 {moved} 个更换拥有者"
                ),
                left => told!(
                    [change],
                    "{change}: {left} of {all} keys lack a copy",
                    "{change}：{all} 个键中有 {left} 个缺少副本"
                ),
            };
        }
        if let Some(down) = self.down() {
            let (name, owned) = (mention(down), keys().filter(|key| self.now.owners(key).contains(&down)).count());
            if let Some(key) =
                self.subject().filter(|key| self.newest.contains_key(key) && self.now.owners(key).contains(&down))
                && let Some(other) = self.now.owners(key).into_iter().find(|at| self.has_newest(*at, key) == Some(true))
            {
                let other = mention(other);
                return told!(
                    "{name} is down, but {key} still has a copy on {other}",
                    "{name} 已崩溃，但 {key} 在 {other} 上仍有副本"
                );
            }
            return told!(
                "{name} is down, and owns {owned} of {all} keys",
                "{name} 已崩溃，它拥有 {all} 个键中的 {owned} 个"
            );
        }
        if self.is_modulo() {
            let count = self.members.all().count();
            return told!(
                "A key's hash modulo {count} chooses its owners",
                "键的哈希值对 {count} 取模，决定它的拥有者"
            );
        }
        if let Some(key) = self.asked
            && self.is_in_ring_order()
        {
            return match self.now.owners(key).len() {
                1 => told!(
                    "{key} belongs on the next node clockwise from its hash",
                    "{key} 属于从其哈希值起顺时针的下一个节点"
                ),
                count => told!(
                    "{key} belongs on the next {count} nodes clockwise from its hash",
                    "{key} 属于从其哈希值起顺时针的 {count} 个节点"
                ),
            };
        }
        let Some(key) = self.asked.filter(|key| self.newest.contains_key(key)) else {
            return told!(
                "A hash gives each node and each key its place on the ring",
                "哈希值决定每个节点和每个键在环上的位置"
            );
        };
        let owners = self.now.owners(key);
        let names = |nodes: &[NodeId]| Bilingual::list(&nodes.iter().map(|node| mention(*node)).collect::<Vec<_>>());
        let (count, having) =
            (owners.len(), owners.iter().filter(|at| self.has_newest(**at, key) == Some(true)).count());
        let owners = names(&owners);
        let points = self.settings.config.points;
        match having == count {
            true => told!(
                [owners],
                "Each node has {points} points. After {key} come {owners}",
                "每个节点有 {points} 个点，{key} 之后依次是 {owners}"
            ),
            false => told!(
                "{having} of the {count} owners of {key} have this value",
                "{key} 的 {count} 个拥有者中有 {having} 个持有此值"
            ),
        }
    }

    /// Who has joined or left since the start.
    fn change(&self) -> Option<Bilingual> {
        let changed = |node: &&NodeId| self.members.has(**node) != self.founders.has(**node);
        let changed: Vec<NodeId> = self.settings.nodes.iter().filter(changed).copied().collect();
        let (name, count) = (mention(*changed.first()?), changed.len());
        Some(match (count, self.members.has(changed[0])) {
            (1, true) => told!("{name} has joined", "{name} 已加入"),
            (1, false) => told!("{name} has left", "{name} 已离开"),
            _ => told!("{count} nodes have joined or left", "{count} 个节点已加入或离开"),
        })
    }
}

/// A key's place on the circle.
fn position(key: &str) -> u64 {
    digest(key) >> 48
}

/// The ends of the arcs, in ascending order.
fn points(ring: &Ring) -> Vec<(u64, NodeId)> {
    let nodes = ring.drawn(std::iter::empty()).into_iter().flat_map(|drawn| drawn.nodes);
    nodes.map(|(point, node)| (u64::from(point), node)).collect()
}
