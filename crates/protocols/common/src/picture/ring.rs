//! The ring: nodes and keys at their places on a circle, and the ways between them.

use super::{Body, Picture};
use crate::HashRing;
use netsplit_sim::card::{Item, Value, text};
use netsplit_sim::{Bilingual, Localise, NodeId, told};

/// A circle with numbered positions. Position 0 is at the top, and they go clockwise.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Ring {
    /// How many positions there are. A higher position goes round again.
    pub size: u64,
    /// The nodes on the circle or inside it.
    pub members: Vec<RingMember>,
    /// The keys. Where not all labels fit, the tinted ones come first.
    pub keys: Vec<RingKey>,
    /// Parts of the circle.
    pub arcs: Vec<RingArc>,
    /// Arrows, each from the first node to the second.
    pub arrows: Vec<(NodeId, NodeId, RingArrow)>,
    /// The node whose fingers are drawn while none is selected.
    pub focus: Option<NodeId>,
    /// The place in the middle that nodes take turns in.
    pub section: Option<RingSection>,
    /// Whether messages get labels. They would hide a ring that is busy with its upkeep.
    pub labels_messages: bool,
}

/// The colour of something on a ring.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub enum Tint {
    /// None.
    #[default]
    Plain,
    /// Blue: it takes part in what happens.
    Active,
    /// Amber: it is what the others look or wait for.
    Marked,
    /// Red: something is wrong.
    Alarm,
    /// The colour of this value.
    Value(Value),
}

/// A node of a ring.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RingMember {
    /// Which node it is.
    pub node: NodeId,
    /// Without a position it stands inside the circle, as a node with many positions must.
    pub position: Option<u64>,
    /// What stands beside it.
    pub label: Vec<Item>,
    /// Its fill.
    pub tint: Tint,
    /// Whether it has a crown.
    pub leads: bool,
}

/// A dot on the circle, with its name outside.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RingKey {
    /// Where it is.
    pub position: u64,
    /// Its name. It can be empty.
    pub name: Bilingual,
    /// What stands below the name, if there is room.
    pub detail: Vec<Item>,
    /// The colour of the dot and the name.
    pub tint: Tint,
    /// The nodes to which a line goes from it.
    pub owners: Vec<NodeId>,
}

/// A part of the circle.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RingArc {
    /// Where it begins.
    pub from: u64,
    /// How many positions it covers, clockwise.
    pub length: u64,
    /// Its colour.
    pub tint: Tint,
    /// How it is drawn.
    pub style: ArcStyle,
}

/// How a part of the circle is drawn.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ArcStyle {
    /// On the circle: the share of a node.
    Share,
    /// On the circle, and thick: the share that matters at this moment.
    Thick,
    /// Inside the circle: the way that a token has come, with the token at its end. Lane 0 is the outermost, and there is one for
    /// each member.
    Trail(usize, Item),
}

/// What an arrow between two nodes means.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RingArrow {
    /// To a node's successor. To its neighbour it follows the circle, and to a crashed node it is red.
    Next,
    /// A shortcut. Only those of one node are drawn: see [`Ring::focus`].
    Finger,
    /// A step of a path. Its number is one more than that of the latest earlier step to its start, or else 1.
    Hop,
    /// Dashed: something that has not happened yet. The legend has these words.
    Pending(Bilingual),
}

/// A place for one node at a time.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct RingSection {
    /// What it is called.
    pub title: Bilingual,
    /// Who is in it. More than one are red.
    pub inside: Vec<NodeId>,
    /// Who waits for it, the next one first.
    pub queue: Vec<Item>,
}

impl Ring {
    /// An empty circle with so many positions.
    pub fn new(size: u64) -> Ring {
        Ring { size, ..Ring::default() }
    }
    /// Adds a node without a label or a tint.
    pub fn add_member(&mut self, node: NodeId, position: Option<u64>) -> &mut RingMember {
        self.members.push(RingMember { node, position, label: Vec::new(), tint: Tint::Plain, leads: false });
        self.members.last_mut().expect("it has just been added")
    }
    /// Adds a key that has only its name.
    pub fn add_key(&mut self, position: u64, name: impl Localise) -> &mut RingKey {
        let name = name.localise();
        self.keys.push(RingKey { position, name, detail: Vec::new(), tint: Tint::Plain, owners: Vec::new() });
        self.keys.last_mut().expect("it has just been added")
    }
    /// Adds the arc that goes clockwise from one position to another. If they are the same, it is the whole circle.
    pub fn add_arc(&mut self, from: u64, to: u64, tint: Tint, style: ArcStyle) {
        let size = self.size.max(1);
        let (from, to) = (from % size, to % size);
        let length = if from < to { to - from } else { size - (from - to) };
        self.arcs.push(RingArc { from, length, tint, style });
    }
    /// The steps of the path: their two nodes and their number.
    pub fn hops(&self) -> Vec<(NodeId, NodeId, usize)> {
        let mut hops: Vec<(NodeId, NodeId, usize)> = Vec::new();
        for (from, to, _) in self.arrows.iter().filter(|(.., arrow)| *arrow == RingArrow::Hop) {
            let before = hops.iter().rfind(|(_, end, _)| end == from).map_or(0, |(.., number)| *number);
            hops.push((*from, *to, before + 1));
        }
        hops
    }

    pub(super) fn text(&self, names: &[String]) -> Vec<Bilingual> {
        let name = |node: NodeId| text(&[Item::Node(node)], names);
        let hops = self.hops().into_iter().map(|(from, to, number)| {
            let (from, to) = (name(from), name(to));
            told!([from, to], "hop {number}: {from} to {to}", "第 {number} 跳：{from} 到 {to}")
        });
        let keys = self.keys.iter().filter(|key| !key.name.en.is_empty()).map(|key| {
            let (name, detail) = (&key.name, text(&key.detail, names));
            if key.detail.is_empty() {
                name.clone()
            } else {
                told!([name, detail], "{name}: {detail}", "{name}：{detail}")
            }
        });
        let trails = self.arcs.iter().filter_map(|arc| {
            let ArcStyle::Trail(_, token) = &arc.style else { return None };
            let token = text(std::slice::from_ref(token), names);
            Some(told!([token], "on its way: {token}", "传递中：{token}"))
        });
        let section = self.section.iter().flat_map(|section| section.text(names));
        let members = self.members.iter().filter_map(|member| self.member_text(member, names));
        section.chain(keys).chain(hops).chain(trails).chain(members).collect()
    }

    fn member_text(&self, member: &RingMember, names: &[String]) -> Option<Bilingual> {
        let own = || self.arrows.iter().filter(|(from, ..)| *from == member.node);
        let ends = |kind: RingArrow| {
            let ends: Vec<Item> = own().filter(|(.., it)| *it == kind).map(|(_, to, _)| Item::Node(*to)).collect();
            (!ends.is_empty()).then(|| text(&ends, names))
        };
        let mut said = Vec::from_iter((!member.label.is_empty()).then(|| text(&member.label, names)));
        said.extend(member.leads.then(|| told!("leads", "领导者")));
        said.extend(ends(RingArrow::Next).map(|next| told!([next], "successor {next}", "后继 {next}")));
        said.extend(ends(RingArrow::Finger).map(|all| told!([all], "fingers {all}", "指针 {all}")));
        for (_, to, arrow) in own() {
            let RingArrow::Pending(what) = arrow else { continue };
            let to = text(&[Item::Node(*to)], names);
            said.push(told!([what, to], "{what} ({to})", "{what}（{to}）"));
        }
        let all = said.into_iter().reduce(|all, one| told!([all, one], "{all}; {one}", "{all}；{one}"))?;
        let name = text(&[Item::Node(member.node)], names);
        Some(told!([name, all], "{name}: {all}", "{name}：{all}"))
    }
}

impl RingSection {
    fn text(&self, names: &[String]) -> Vec<Bilingual> {
        let inside: Vec<Item> = self.inside.iter().copied().map(Item::Node).collect();
        let inside = if inside.is_empty() { told!("empty", "空闲") } else { text(&inside, names) };
        let (title, queue) = (&self.title, text(&self.queue, names));
        let mut lines = vec![told!([title, inside], "{title}: {inside}", "{title}：{inside}")];
        lines.extend((!self.queue.is_empty()).then(|| told!([queue], "queue: {queue}", "队列：{queue}")));
        lines
    }
}

impl From<Ring> for Body {
    fn from(ring: Ring) -> Body {
        Body::Ring(ring)
    }
}

/// Each node has a colour, and so has the arc before each of its positions.
impl From<HashRing> for Picture {
    fn from(hashed: HashRing) -> Picture {
        let mut ring = Ring::new(1 << 16);
        let tint = |node: NodeId| Tint::Value(Value::new(node.index() + 1));
        let before = hashed.nodes.last().into_iter().chain(&hashed.nodes);
        for ((from, _), (to, node)) in before.zip(&hashed.nodes) {
            if from != to || hashed.nodes.len() == 1 {
                ring.add_arc(u64::from(*from), u64::from(*to), tint(*node), ArcStyle::Share);
            }
            match ring.members.iter_mut().find(|member| member.node == *node) {
                Some(member) => member.position = None,
                None => ring.add_member(*node, Some(u64::from(*to))).tint = tint(*node),
            }
        }
        for key in &hashed.keys {
            ring.add_key(u64::from(*key), Bilingual::default());
        }
        Picture::new(ring).captioned(told!("Each arc belongs to the node of its colour", "每段弧属于同色的节点"))
    }
}
