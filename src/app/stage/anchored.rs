//! Places the elements of the page that belong to a node of the picture: the inboxes, and the reasons. Each names its node in
//! `data-at`, and gets its place as custom properties, so the style sheet decides whether they apply.

use super::{Board, Stage};
use crate::app::browser;
use netsplit_draw::cluster::InboxPlace;
use netsplit_draw::geometry::{Point, Rect, point};
use netsplit_draw::{Thing, Wanted, beside, least_distance, spread};
use netsplit_sim::NodeId;
use netsplit_text::SharedSort;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

/// The ids of the list of inboxes, and of the reasons.
pub(crate) const INBOXES: &str = "inboxes";
pub(crate) const REASONS: &str = "reasons";
/// What an inbox needs round its lines, and each line round its buttons. All lengths are in pixels.
const INBOX_PADDING: f64 = 2.0;
const LINE_PADDING: f64 = 2.0;
/// The lines of an inbox: the most, and as many as a picture without rows gives it.
const MOST_LINES: f64 = 5.0;
const USUAL_LINES: f64 = 3.0;
/// Below the picture, the inboxes take at most this share of the height. by-hand.css has the same figure.
const SHARE_BELOW: f64 = 0.46;
/// The room between two reasons.
const GAP: f64 = 4.0;

/// An element, and the box of its node on the page.
struct Anchored {
    element: HtmlElement,
    node: NodeId,
    seat: Rect,
}

impl Stage {
    /// Highlights something in the cluster, as if the pointer were on it.
    pub fn point_at(&mut self, thing: Option<Thing>) {
        self.hover = thing.map(|thing| (Board::Cluster, thing));
        self.stale = true;
    }

    /// How many lines each inbox has room for, while there are inboxes.
    pub fn inbox_lines(&self) -> Option<usize> {
        self.inbox_lines
    }

    /// Where the style sheet has put the inboxes, if there are any.
    pub(super) fn inbox_place(&self) -> Option<InboxPlace> {
        let (list, (_, figure)) = (browser::element(INBOXES)?, self.figure()?);
        Some(if rect_of(&list).middle.x < figure.corner().x { InboxPlace::Beside } else { InboxPlace::Below })
    }

    /// Whether each node of the large picture heads a row of its own.
    fn has_rows(&self, board: Board) -> bool {
        board != Board::Cluster || self.cluster.has_rows()
    }

    /// The canvas of the large picture, with its box on the page.
    fn figure(&self) -> Option<(Board, Rect)> {
        let found = |board: Board| Some((board, rect_of(browser::element(board.id())?.as_ref())));
        found(Board::Cluster).or_else(|| found(Board::SpaceTime))
    }

    /// The children of a list whose nodes are in the picture, from the top down.
    fn anchored(&self, list: &Element) -> Vec<Anchored> {
        let Some((board, figure)) = self.figure() else { return Vec::new() };
        let mut all = Vec::new();
        for child in std::iter::successors(list.first_element_child(), Element::next_element_sibling) {
            let Some(node) = child.get_attribute("data-at").and_then(|id| id.parse().ok()).map(NodeId) else {
                continue;
            };
            let seat = match board {
                Board::Cluster => self.cluster.seat_on_canvas(node),
                _ => self.spacetime.name_on_canvas(node),
            };
            // A node that is not drawn comes last.
            let seat = seat.map_or(Rect::from_corner(figure.at(0.0, 1.0), Point::default()), |seat| {
                enlarged(seat, self.larger_on(board), figure)
            });
            all.push(Anchored { element: child.unchecked_into(), node, seat });
        }
        all.shared_sort_by_key(|it| (it.seat.middle.y as i32, it.seat.middle.x as i32));
        all
    }

    /// Gives all inboxes the same height, and brings each level with its node. Neither depends on what waits in them, so
    /// nothing moves when a message arrives.
    pub(super) fn place_inboxes(&mut self) {
        self.inbox_lines = None;
        let Some(list) = browser::element(INBOXES) else { return };
        let Some((board, figure)) = self.figure() else { return };
        let Some(button) = list.query_selector(".inbox-name").ok().flatten() else { return };
        let frame = rect_of(&list);
        let line = rect_of(&button).size.y + LINE_PADDING;
        let inboxes = self.anchored(&list);
        let heights: Vec<f64> = inboxes.iter().map(|it| it.seat.middle.y - frame.corner().y).collect();
        let is_beside = self.inbox_place() == Some(InboxPlace::Beside);
        let room = if is_beside { frame.size.y } else { SHARE_BELOW * frame.union(figure).size.y };
        let share = room / inboxes.len().max(1) as f64;
        let height_of = |lines: f64| lines * line + INBOX_PADDING;
        let is_level = is_beside && share >= height_of(1.0);
        // Without rows, nodes may share a height, and low inboxes stay nearer to it.
        let most = if self.has_rows(board) && is_level { least_distance(&heights) } else { height_of(USUAL_LINES) };
        let most = most.min(share).clamp(height_of(1.0), height_of(MOST_LINES));
        let lines = ((most - INBOX_PADDING + 0.01) / line).floor();
        // Below the picture, what the inboxes do not need goes to the picture.
        let height = if is_level { most } else { height_of(lines) };
        self.inbox_lines = Some((lines as usize).max(1));
        let _ = list.toggle_attribute_with_force("data-level", is_level);
        set_length(&list, "--height", height.floor());
        let wanted: Vec<Wanted> = heights.iter().map(|&middle| Wanted { middle, height }).collect();
        for (inbox, top) in inboxes.iter().zip(spread(&wanted, 0.0..frame.size.y)) {
            set_length(&inbox.element, "--top", top);
            // It unfolds toward the middle, where there is room.
            let (above, below) = (top + height, frame.size.y - top);
            let _ = inbox.element.toggle_attribute_with_force("data-low", above > below);
            set_length(&inbox.element, "--room", above.max(below) - INBOX_PADDING);
        }
    }

    /// Puts each reason level with its node in the column after the picture, if there is one and each node has a row.
    /// Otherwise it goes where it covers least.
    pub(super) fn place_reasons(&self) {
        let Some(list) = browser::element(REASONS) else { return };
        let reasons = self.anchored(&list);
        let origin = reasons.first().and_then(|it| it.element.offset_parent());
        let (Some(origin), Some((board, figure))) = (origin, self.figure()) else { return };
        let (origin, column) = (rect_of(&origin).corner(), rect_of(&list));
        let has_column = column.size.x > 0.0 && column.middle.x > figure.at(1.0, 0.0).x;
        let size_of = |it: &Anchored| rect_of(&it.element).size;
        let mut corners = Vec::new();
        if has_column && self.has_rows(board) {
            let wanted = |it: &Anchored| Wanted { middle: it.seat.middle.y, height: size_of(it).y + GAP };
            let tops =
                spread(&reasons.iter().map(wanted).collect::<Vec<_>>(), column.corner().y..column.at(0.0, 1.0).y);
            corners.extend(tops.into_iter().map(|top| point(column.corner().x, top + GAP / 2.0)));
        } else {
            let room = if has_column { figure.union(column) } else { figure };
            let on_page =
                |all: Vec<Rect>| Vec::from_iter(all.into_iter().map(|it| enlarged(it, self.larger(), figure)));
            let mut obstacles = on_page(self.cluster.obstacles_on_canvas());
            for reason in &reasons {
                let others = on_page(self.cluster.other_seats(reason.node));
                let place = beside(reason.seat, size_of(reason), room.grown(-GAP), &obstacles, &others);
                // Covering another reason is worse than covering a label.
                obstacles.extend([place.grown(GAP); 4]);
                corners.push(place.corner());
            }
        }
        for (reason, corner) in reasons.iter().zip(corners) {
            set_length(&reason.element, "--left", corner.x - origin.x);
            set_length(&reason.element, "--top", corner.y - origin.y);
        }
    }
}

fn rect_of(element: &Element) -> Rect {
    let rect = element.get_bounding_client_rect();
    Rect::from_corner(point(rect.left(), rect.top()), point(rect.width(), rect.height()))
}

/// Where a box of a canvas is on the page, if the canvas is drawn so many `times` as large as usual.
fn enlarged(rect: Rect, times: f64, canvas: Rect) -> Rect {
    Rect { middle: canvas.corner().plus(rect.middle.times(times)), size: rect.size.times(times) }
}

fn set_length(element: &HtmlElement, property: &str, pixels: f64) {
    let _ = element.style().set_property(property, &format!("{pixels:.0}px"));
}
