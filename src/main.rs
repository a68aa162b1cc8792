//! The page: what Trunk builds and index.html loads.

// Here, and not in the library, because it is no part of the JavaScript API.
mod parity;

use wasm_bindgen::prelude::*;

// Only the page has this file beside it. The JavaScript API and the tests, which share the library, do not.
#[wasm_bindgen(raw_module = "./suspension.js")]
extern "C" {
    fn settled(promise: JsValue) -> JsValue;
}

fn main() {
    netsplit_page::worker::wait_with(settled);
    netsplit_page::app::start();
}
