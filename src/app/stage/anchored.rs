//! Places the elements of the page that belong to a node of the picture: the inboxes, and the result of a move. Each names its
//! node in `data-at`.

use super::{Board, Stage};
use crate::app::browser;
use crate::draw::Thing;
use netsplit_sim::NodeId;
use netsplit_text::internal::SharedSort;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

/// The ids of the list of inboxes, and of the result of a move.
pub(crate) const INBOXES: &str = "inboxes";
pub(crate) const MOVE_RESULT: &str = "move-result";
/// How far the first line of an inbox is below its top, in pixels.
const FIRST_LINE: f64 = 30.0;

impl Stage {
    /// Highlights something in the cluster, as if the pointer were on it.
    pub fn point_at(&mut self, thing: Option<Thing>) {
        self.hover = thing.map(|thing| (Board::Cluster, thing));
        self.stale = true;
    }

    fn seat_height(&self, inbox: &HtmlElement) -> Option<f64> {
        let canvas = browser::element(Board::Cluster.id())?.get_bounding_client_rect();
        Some(canvas.top() + self.cluster.seat_height(node_of(inbox)?)? * self.larger())
    }

    /// Brings each inbox to the height of its node, as far as the others leave room.
    pub(super) fn place_inboxes(&self) {
        let Some(list) = browser::element(INBOXES) else { return };
        let frame = list.get_bounding_client_rect();
        let mut inboxes = Vec::new();
        for child in std::iter::successors(list.first_element_child(), |it| it.next_element_sibling()) {
            let inbox: HtmlElement = child.unchecked_into();
            // The lanes of a diagram are evenly spaced.
            let even = frame.height() * (inboxes.len() as f64 + 0.5) / f64::from(list.child_element_count());
            let wanted = self.seat_height(&inbox).map_or(even, |y| y - frame.top()) - FIRST_LINE;
            inboxes.push((wanted as i32, inbox.offset_height(), inbox));
        }
        inboxes.shared_sort_by_key(|(wanted, ..)| *wanted);
        let mut spare = frame.height() as i32 - inboxes.iter().map(|(_, height, _)| height + 1).sum::<i32>();
        let mut bottom = 0;
        for (order, (wanted, height, inbox)) in inboxes.iter().enumerate() {
            let gap = (wanted - bottom).min(spare).max(0);
            spare -= gap;
            bottom += gap + height;
            let _ = inbox.style().set_property("--order", &order.to_string());
            let _ = inbox.style().set_property("--gap", &format!("{gap}px"));
        }
    }

    /// Puts the result of a move above its node.
    pub(super) fn place_move_result(&self) {
        let Some(note) = browser::element(MOVE_RESULT) else { return };
        let (Some((left, right, y)), Some(board)) =
            (node_of(&note).and_then(|node| self.place_of(node)), note.offset_parent())
        else {
            return;
        };
        let board = board.get_bounding_client_rect();
        let x = (left - board.left()).min(board.width() - f64::from(note.offset_width())).max(0.0);
        let y = (y - board.top() - ((right - left) / 2.0).min(40.0) - f64::from(note.offset_height()) - 4.0).max(0.0);
        let _ = note.style().set_property("translate", &format!("{x:.0}px {y:.0}px"));
    }
}

fn node_of(element: &HtmlElement) -> Option<NodeId> {
    element.get_attribute("data-at")?.parse().ok().map(NodeId)
}
