//! The keyboard in the inboxes. Up and down go from inbox to inbox, left and right through one inbox's moves, and `Delete` drops
//! a message. After a move, the focus stays near it.

use crate::app::browser;
use crate::app::stage::INBOXES;
use netsplit_text::SharedSort;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

const MESSAGES: &str = "[data-deliver]:enabled";
/// The buttons that left and right go through.
const MOVES: &str =
    "[data-deliver]:enabled, [data-timer], [data-request], [data-power], [data-unfold], [data-deliver-all]";

/// The listeners of the list of inboxes.
pub(super) struct Keyboard {
    pub onkeydown: Callback<KeyboardEvent>,
    pub onpointerdown: Callback<PointerEvent>,
}

#[hook]
pub(super) fn use_keyboard() -> Keyboard {
    // The inbox in which a key was pressed last. A pointer ends that, and left and right then step through the run again.
    let latest = use_mut_ref(|| None::<Element>);
    let is_by_pointer = use_mut_ref(|| false);
    {
        let latest = latest.clone();
        use_effect(move || {
            // A button leaves the page with its message.
            let is_lost = browser::document().active_element().is_none_or(|it| it.tag_name() == "BODY");
            if let Some(inbox) = latest.take().filter(|_| is_lost) {
                focus(all(&inbox, MESSAGES).pop().or_else(newest_message).or_else(|| first_move(&inbox)));
            }
        });
    }
    let onpointerdown = {
        let (latest, is_by_pointer) = (latest.clone(), is_by_pointer.clone());
        Callback::from(move |_| {
            latest.take();
            is_by_pointer.replace(true);
        })
    };
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let here: Element = event.target_unchecked_into();
        let Some(inbox) = here.closest(".inbox").ok().flatten() else { return };
        let key = event.key();
        if matches!(key.as_str(), "Tab" | "ArrowUp" | "ArrowDown") {
            is_by_pointer.replace(false);
        }
        latest.replace(Some(inbox.clone()));
        match key.as_str() {
            "ArrowUp" | "ArrowDown" => {
                let next = neighbour(&inboxes(), &inbox, key == "ArrowDown");
                focus(next.and_then(|next| all(&next, MESSAGES).pop().or_else(|| first_move(&next))));
            }
            "ArrowLeft" | "ArrowRight" if !*is_by_pointer.borrow() => {
                focus(neighbour(&all(&inbox, MOVES), &here, key == "ArrowRight"));
            }
            "Delete" | "Backspace" => {
                let message = here.closest(".waiting").ok().flatten();
                message.iter().flat_map(|message| all(message, "[data-drop]")).for_each(|button| button.click());
            }
            _ => return,
        }
        event.prevent_default();
    });
    Keyboard { onkeydown, onpointerdown }
}

fn all(within: &Element, selector: &str) -> Vec<HtmlElement> {
    let Ok(found) = within.query_selector_all(selector) else { return Vec::new() };
    (0..found.length()).filter_map(|nth| found.get(nth)?.dyn_into().ok()).collect()
}

fn first_move(inbox: &Element) -> Option<HtmlElement> {
    all(inbox, MOVES).into_iter().next()
}

/// From the top down, which is the picture's order and not always that of the names.
fn inboxes() -> Vec<HtmlElement> {
    let mut inboxes = browser::element(INBOXES).map(|list| all(&list, ".inbox")).unwrap_or_default();
    inboxes.shared_sort_by_key(|inbox| inbox.offset_top());
    inboxes
}

/// The message that was sent last, which is usually the answer to the latest move.
fn newest_message() -> Option<HtmlElement> {
    let number = |message: &HtmlElement| message.get_attribute("data-number").and_then(|it| it.parse::<u32>().ok());
    all(browser::element(INBOXES)?.as_ref(), MESSAGES).into_iter().max_by_key(number)
}

/// The element after one, or before it. The last is followed by the first.
fn neighbour(all: &[HtmlElement], of: &Element, is_after: bool) -> Option<HtmlElement> {
    let Some(place) = all.iter().position(|it| it.is_same_node(Some(of))) else { return all.first().cloned() };
    all.get((place + if is_after { 1 } else { all.len() - 1 }) % all.len()).cloned()
}

fn focus(element: Option<HtmlElement>) {
    if let Some(element) = element {
        let _ = element.focus();
    }
}
