//! The legend above the cluster: who is in each quorum, how many are needed, and which nodes two quorums share.

use crate::draw::Glance;
use crate::draw::geometry::{Point, Rect, point};
use crate::draw::phrase::{Look, Phrase, Typesetter, first_value, tone};
use netsplit_sim::NodeId;
use netsplit_sim::card::{Item, Quorum, words};

/// The height of a line of the legend, in pixels.
const LINE: f64 = 24.0;
/// The width of the sample of an outline before each entry, with its gap.
pub const SAMPLE: f64 = 26.0;
/// From this width on, both entries stand on one line.
const WIDE: f64 = 700.0;

/// A quorum with its entry in the legend.
#[derive(Clone, PartialEq, Debug)]
pub struct Entry {
    pub members: Vec<NodeId>,
    /// The tone of its value, if it has one.
    pub tone: Option<usize>,
    /// The middle of the entry's left end.
    pub at: Point,
    pub phrase: Phrase,
}

impl Entry {
    /// The room that it takes.
    pub fn rect(&self) -> Rect {
        Rect::from_corner(self.at.minus(point(0.0, LINE / 2.0)), point(SAMPLE + self.phrase.width, LINE))
    }
}

/// The height of the legend in a picture of this width.
pub fn height(width: f64) -> f64 {
    4.0 + if width >= WIDE { LINE } else { 2.0 * LINE }
}

/// The entries for up to two quorums.
pub fn legend(quorums: &[Quorum], glance: &Glance, width: f64) -> Vec<Entry> {
    let typesetter = Typesetter { names: glance.names(), lang: glance.lang };
    let (columns, mut left) = (if width >= WIDE { quorums.len() } else { 1 }, 10.0);
    let entry = |(nth, quorum): (usize, &Quorum)| {
        let count = Item::votes(quorum.members.clone(), quorum.needed);
        let room = (width - 20.0) / columns as f64 - SAMPLE - 12.0;
        let mut phrase =
            typesetter.fitted(&[Item::group(quorum.label.iter().cloned().chain([count]))], 0, false, None, room);
        let names: Vec<&str> =
            quorum.members.iter().filter_map(|node| Some(typesetter.names.get(node.index())?.as_str())).collect();
        let names = Phrase::of(format!("({})", names.join(", ")), Look::Note, false);
        // The outlines say the same, so the names may be left out.
        if !quorum.members.is_empty() && phrase.width + names.width + 8.0 <= room {
            phrase.append(names);
        }
        let at = point(left, LINE * ((nth / columns) as f64 + 0.5) + 2.0);
        left += if columns > 1 { SAMPLE + phrase.width + 24.0 } else { 0.0 };
        Entry { members: quorum.members.clone(), tone: first_value(&quorum.label).map(tone), at, phrase }
    };
    quorums.iter().enumerate().map(entry).collect()
}

/// The nodes that are in both quorums, and the word for them.
pub fn shared<'a>(entries: &'a [Entry], glance: &Glance) -> (impl Iterator<Item = NodeId> + use<'a>, &'static str) {
    let both = move |node: &NodeId| entries.get(1).is_some_and(|other| other.members.contains(node));
    let first = entries.first().into_iter().flat_map(|entry| entry.members.iter().copied());
    (first.filter(both), glance.lang.of(words("in both groups", "两组共有")))
}
