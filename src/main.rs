//! The page: what Trunk builds and index.html loads.

use wasm_bindgen::prelude::*;

// Only the page has this file beside it. The JavaScript API and the tests, which share the library, do not.
#[wasm_bindgen(raw_module = "./suspension.js")]
extern "C" {
    fn settled(promise: JsValue) -> JsValue;
}

fn main() {
    netsplit::worker::internal::wait_with(settled);
    netsplit::app::start();
}
