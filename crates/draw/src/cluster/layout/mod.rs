//! Where each node sits, and how much of it is shown. The room decides: cards for a handful of nodes, one line each for a
//! few dozen, discs beyond.

mod discs;
mod grouping;
mod rim;
mod shapes;

pub use discs::{NAMED, by_site};
pub use grouping::by_side;

use crate::geometry::{Point, Rect, point};
use netsplit_sim::Topology;
use netsplit_text::SharedSort;
use rim::Rim;

/// The height of a card's head, and of each of its rows, in pixels.
pub const HEAD: f64 = 26.0;
pub const ROW: f64 = 24.0;
/// The height of a node that is one line.
pub const LINE: f64 = 26.0;
/// The height of the caption of a site.
pub const CAPTION: f64 = 22.0;
/// The least room at the edge of the picture, and of a site: enough for the area round a card.
const MARGIN: f64 = 9.0;
/// The gap between two sites.
const BREAK: f64 = 12.0;
/// More nodes than this are never cards, and never lines.
pub const MOST_CARDS: usize = 12;
pub const MOST_LINES: usize = 72;
/// A card is at most so wide, unless its values need more.
const WIDEST: f64 = 230.0;

/// The room for the nodes on a laptop with all panels open.
const USUAL_ROOM: Point = point(810.0, 460.0);

/// The gaps between cards that are tried, across and down, each with the narrowest card that it is worth.
const GAPS: [(Point, f64); 4] =
    [(point(90.0, 60.0), 190.0), (point(44.0, 44.0), 170.0), (point(14.0, 38.0), 150.0), (TIGHT, 130.0)];
/// The gap between the only two nodes. All messages are on their link, so it has room for three pills.
const PAIR_GAP: Point = point(240.0, 90.0);
/// The least width of cards that are enlarged, and the least gap between them.
const ROOMY_CARD: f64 = 210.0;
const ROOMY: Point = point(44.0, 70.0);
/// A gap without room for a message.
const TIGHT: Point = point(12.0, 12.0);

/// How much of a node is shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Detail {
    /// A card with at most so many rows.
    Cards(usize),
    /// Its name and its first value.
    Lines,
    /// A disc or a dot.
    #[default]
    Discs,
}

/// The room that the nodes' data needs.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Demand {
    /// The rows of the highest card.
    pub rows: usize,
    /// The width at which no card cuts a value, in pixels.
    pub card: f64,
    /// The same for lines.
    pub line: f64,
}

impl Demand {
    /// The room for both.
    pub fn max(self, other: Demand) -> Demand {
        Demand { rows: self.rows.max(other.rows), card: self.card.max(other.card), line: self.line.max(other.line) }
    }
}

/// For so few nodes, their cards matter more than a strip for each site.
const ALWAYS_CARDS: usize = 6;

/// What the layout depends on.
pub struct Plan<'a> {
    pub room: Rect,
    pub topology: &'a Topology,
    /// For each node, whether it stands outside the group, as clients do.
    pub outside: &'a [bool],
    /// For each node, its site; empty if there are none.
    pub sites: &'a [u16],
    pub demand: Demand,
    /// Whether arrows say more than single lines, which would hide them.
    pub skips_lines: bool,
}

/// A seat for every node.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Layout {
    /// The middle of each node.
    pub at: Vec<Point>,
    pub detail: Detail,
    /// The size of the largest node.
    pub size: Point,
    /// The part of the picture that each site has to itself; empty if there are none.
    pub grounds: Vec<(u16, Rect)>,
}

impl Layout {
    /// Whether the nodes stand one below the other.
    pub fn is_column(&self) -> bool {
        self.at.iter().all(|seat| seat.x == self.at[0].x)
    }
    /// Whether its cards show all rows and values, with some width to spare.
    pub fn shows_all(&self, demand: Demand) -> bool {
        self.detail == Detail::Cards(demand.rows) && self.size.x >= ROOMY_CARD.max(demand.card)
    }
    /// Whether there is room for a message between any two nodes.
    pub fn is_roomy(&self) -> bool {
        let gap = if self.at.len() == 2 { point(PAIR_GAP.x, ROOMY.y) } else { ROOMY };
        rim::spacing(&self.at, self.size, gap) >= 1.0
    }
}

/// The height of a card with so many rows.
pub fn card_height(rows: usize) -> f64 {
    HEAD + if rows == 0 { 0.0 } else { ROW * rows as f64 + 6.0 }
}

/// The most detailed layout in which nothing overlaps. It keeps the usual arrangement for so many nodes as long as that has
/// room, so that a panel that opens moves nobody to another seat.
pub fn seats(plan: &Plan) -> Layout {
    let (count, Demand { rows, card, line }) = (plan.outside.len(), plan.demand);
    if count == 0 {
        return Layout::default();
    }
    let counts = (rows.min(2)..=rows).rev().filter(|_| count <= MOST_CARDS);
    let mut choices: Vec<_> = counts.flat_map(|shown| GAPS.map(|(gap, least)| (shown, gap, least))).collect();
    // Room for messages is worth one row, but not two.
    choices.shared_sort_by_key(|(shown, gap, _)| 2 * (rows - shown) + if *gap == TIGHT { 3 } else { 0 });
    let cards = choices.into_iter().flat_map(|(shown, gap, least)| {
        widths(WIDEST, card.max(least)).map(move |width| (Detail::Cards(shown), point(width, card_height(shown)), gap))
    });
    let lines = [point(24.0, 24.0), point(6.0, 6.0)].into_iter().filter(|_| count <= MOST_LINES && !plan.skips_lines);
    let lines = lines.flat_map(|gap| widths(150.0, line).map(move |width| (Detail::Lines, point(width, LINE), gap)));
    let roomy = cards.clone().filter(|(_, size, gap)| *gap != TIGHT && size.y >= card_height(rows.min(3)));
    let usual_cards = plan.usual(point(190.0, card_height(3)), GAPS[1].0);
    let usual_lines = || plan.usual(point(110.0, LINE), point(24.0, 24.0));
    let first_fit = |choices: Vec<(Detail, Point, Point)>, rim: Option<Rim>| {
        choices.into_iter().find_map(|(detail, size, gap)| plan.boxes(detail, size, gap, rim))
    };
    let pair = widths(WIDEST, card.max(170.0)).filter(|_| count == 2);
    let pair = pair.map(|width| (Detail::Cards(rows), point(width, card_height(rows)), PAIR_GAP));
    first_fit(pair.collect(), usual_cards.filter(|_| plan.room.size.x >= plan.room.size.y))
        .or_else(|| first_fit(roomy.collect(), Some(usual_cards?)))
        .or_else(|| first_fit(cards.clone().collect(), None))
        .or_else(|| {
            let together = (count <= ALWAYS_CARDS).then_some(Plan { sites: &[], ..*plan })?;
            cards.clone().find_map(|(detail, size, gap)| together.boxes(detail, size, gap, None))
        })
        .or_else(|| first_fit(lines.clone().collect(), Some(usual_lines()?)))
        .or_else(|| first_fit(lines.collect(), None))
        .unwrap_or_else(|| discs::layout(plan))
}

/// Cards in one column at the left, so that each can have an inbox level with it. Nothing if links or sites make a shape, or if
/// the cards would lose rows that matter.
pub fn column(plan: &Plan) -> Option<Layout> {
    /// The room before the cards, in which links go round them.
    const GUTTER: f64 = 40.0;
    /// Low cards are at most so far apart: enough for an inbox, and close enough to compare them.
    const WIDEST_PITCH: f64 = 110.0;
    let (count, Demand { rows, card, .. }) = (plan.outside.len(), plan.demand);
    let is_one_site = plan.sites.iter().all(|site| *site == plan.sites[0]);
    if *plan.topology != Topology::Mesh || !is_one_site || count == 0 {
        return None;
    }
    let (room, width) = (plan.room.grown(-MARGIN), card.max(WIDEST));
    let pitch = room.size.y / count as f64;
    let shown = (rows.min(3)..=rows).rfind(|shown| card_height(*shown) + MARGIN <= pitch)?;
    let size = point(width.min(room.size.x - GUTTER), card_height(shown));
    let pitch = pitch.min(WIDEST_PITCH.max(size.y + 3.0 * MARGIN));
    let first = room.at(0.0, 0.5).plus(point(GUTTER + size.x / 2.0, -pitch * (count - 1) as f64 / 2.0));
    let seat = |nth: usize| first.plus(point(0.0, pitch * nth as f64));
    Some(Layout { at: (0..count).map(seat).collect(), detail: Detail::Cards(shown), size, grounds: Vec::new() })
}

/// Widths from `most` down to `least`; only `least` if that is more.
fn widths(most: f64, least: f64) -> impl Iterator<Item = f64> + Clone {
    (0..=((most - least).max(0.0) / 10.0) as u32).rev().map(move |step| least + 10.0 * f64::from(step))
}

impl Plan<'_> {
    fn site(&self, node: usize) -> u16 {
        self.sites.get(node).copied().unwrap_or(0)
    }

    /// The members of the group among `nodes`, and the others. Clients without servers are the group.
    fn inside_and_outside(&self, nodes: impl Iterator<Item = usize>) -> (Vec<usize>, Vec<usize>) {
        let (outside, inside): (Vec<usize>, Vec<usize>) = nodes.partition(|node| self.outside[*node]);
        if inside.is_empty() { (outside, inside) } else { (inside, outside) }
    }

    /// The arrangement that such boxes have in [`USUAL_ROOM`]. Nodes that sit by site have none.
    fn usual(&self, size: Point, gap: Point) -> Option<Rim> {
        let (_, clients) = self.inside_and_outside(0..self.outside.len());
        let middles = Rect::from_corner(Point::default(), USUAL_ROOM.minus(size));
        let is_one_site = self.sites.iter().all(|site| *site == self.sites[0]);
        is_one_site.then(|| Rim::best(self.outside.len(), clients.len(), middles, size, gap))?
    }

    /// Boxes of one size, at least `gap` apart across or down, on the given `rim` or else as they fit best; nothing if they do
    /// not fit.
    fn boxes(&self, detail: Detail, size: Point, gap: Point, rim: Option<Rim>) -> Option<Layout> {
        let mut sites: Vec<(u16, Vec<usize>)> = Vec::new();
        for node in 0..self.outside.len() {
            // Where links make a shape, that shape matters more than the sites.
            let site = if *self.topology == Topology::Mesh { self.site(node) } else { 0 };
            match sites.iter_mut().find(|(known, _)| *known == site) {
                Some((_, members)) => members.push(node),
                None => sites.push((site, vec![node])),
            }
        }
        let mut at = vec![Point::default(); self.outside.len()];
        let margin = (gap.x.min(gap.y) / 3.0).clamp(MARGIN, 20.0);
        if let [(_, members)] = &sites[..] {
            self.seat(members, self.room.grown(-margin), (size, gap, rim), &mut at)?;
            return Some(Layout { at, detail, size, grounds: Vec::new() });
        }
        let across = self.room.size.x >= self.room.size.y;
        let strips = [across, !across].map(|across| self.strips(&sites, size.plus(gap), across));
        let cells = (2..sites.len()).map(|columns| self.cells(&sites, columns));
        strips.into_iter().chain(cells).find_map(|grounds| {
            for ((_, members), (_, ground)) in sites.iter().zip(&grounds) {
                self.seat(
                    members,
                    ground.grown(-margin).below(CAPTION + 7.0 - margin.min(CAPTION)),
                    (size, gap, None),
                    &mut at,
                )?;
            }
            Some(Layout { at: at.clone(), detail, size, grounds })
        })
    }

    /// Divides the room among the sites, side by side or one below the other, by the columns or rows that each needs.
    fn strips(&self, sites: &[(u16, Vec<usize>)], step: Point, across: bool) -> Vec<(u16, Rect)> {
        let flip = |it: Point| if across { it } else { point(it.y, it.x) };
        let (room, step) = (self.room.grown(-2.0), flip(step));
        let size = flip(room.size);
        let abreast = (((size.y - if across { CAPTION } else { 0.0 }) / step.y) as usize).max(1);
        let needs = |members: &Vec<usize>| members.len().div_ceil(abreast) as f64 * step.x;
        let spare = size.x - BREAK * (sites.len() - 1) as f64 - sites.iter().map(|(_, it)| needs(it)).sum::<f64>();
        let mut start = 0.0;
        let strip = |(site, members): &(u16, Vec<usize>)| {
            // Half of the spare room is shared equally, and half by the number of nodes.
            let share = (1.0 / sites.len() as f64 + members.len() as f64 / self.outside.len() as f64) / 2.0;
            let length = needs(members) + spare * share;
            let corner = room.corner().plus(flip(point(start, 0.0)));
            start += length + BREAK;
            (*site, Rect::from_corner(corner, flip(point(length, size.y))))
        };
        sites.iter().map(strip).collect()
    }

    /// Divides the room equally among many sites, in rows of so many columns.
    fn cells(&self, sites: &[(u16, Vec<usize>)], columns: usize) -> Vec<(u16, Rect)> {
        let room = self.room.grown(BREAK / 2.0 - 2.0);
        let size = point(room.size.x / columns as f64, room.size.y / sites.len().div_ceil(columns) as f64);
        let cells = shapes::grid(sites.len(), columns, room).into_iter().map(|middle| Rect { middle, size });
        sites.iter().zip(cells).map(|((site, _), cell)| (*site, cell.grown(-BREAK / 2.0))).collect()
    }

    /// Seats `members` within `room`, and writes their positions into `at`.
    fn seat(&self, members: &[usize], room: Rect, how: (Point, Point, Option<Rim>), at: &mut [Point]) -> Option<()> {
        let (size, gap, usual) = how;
        let middles = Rect { size: room.size.minus(size), ..room };
        if middles.size.x < 0.0 || middles.size.y < 0.0 {
            return None;
        }
        let (inside, outside) = self.inside_and_outside(members.iter().copied());
        let count = members.len();
        let fits = |seats: &Vec<Point>| {
            let inner = |seat: &Point| middles.grown(0.5).contains(*seat);
            seats.iter().all(inner) && rim::spacing(seats, size, gap) >= 1.0
        };
        let on_rim = |rim: Rim| rim.positions(outside.len(), middles, size);
        let seats = match self.topology {
            Topology::Grid | Topology::Tree | Topology::Star if count > 3 => {
                let area = if *self.topology == Topology::Star { middles } else { room };
                Some(shapes::positions(self.topology, &vec![0; count], area)).filter(fits)
            }
            _ if count == 1 => Some(vec![middles.middle]),
            _ if usual.is_some() => usual.map(on_rim).filter(fits),
            // Rows leave no room for messages, so they are only for the narrowest gaps.
            _ => Rim::best(count, outside.len(), middles, size, gap).map(on_rim).filter(fits).or_else(|| {
                let area = room.grown(gap.x / 2.0);
                let free = |columns: &usize| {
                    (area.size.x / *columns as f64 - size.x).min(area.size.y / count.div_ceil(*columns) as f64 - size.y)
                };
                let columns = (1..=count).filter(|_| gap.x <= TIGHT.x).max_by(|a, b| free(a).total_cmp(&free(b)));
                Some(shapes::grid(count, columns.filter(|columns| free(columns) >= gap.x)?, area))
            }),
        };
        inside.iter().chain(&outside).zip(seats?).for_each(|(node, seat)| at[*node] = seat);
        Some(())
    }
}

#[cfg(test)]
mod tests;
