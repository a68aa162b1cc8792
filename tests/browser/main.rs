//! The tests that run in a browser.

#![cfg(target_arch = "wasm32")]

mod lab;

wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);
