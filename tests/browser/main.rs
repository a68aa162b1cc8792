//! The tests that run in a browser.

#![cfg(target_arch = "wasm32")]

mod lab;
#[path = "../parity/mod.rs"]
mod parity;

use wasm_bindgen_test::*;

wasm_bindgen_test_configure!(run_in_browser);

#[wasm_bindgen_test]
fn every_run_has_the_hash_it_has_natively() {
    parity::compare(&parity::hashes());
}
