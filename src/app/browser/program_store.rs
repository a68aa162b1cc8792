//! The programs that this browser keeps between visits (`www/program-store.js`). Without storage, a link asks for its file.

use crate::app::browser;
use js_sys::{Promise, Uint8Array};
use netsplit_program::{Digest, program_bytes};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

#[wasm_bindgen]
extern "C" {
    type Store;
    #[wasm_bindgen(method)]
    fn keep(this: &Store, digest: &str, program: Uint8Array) -> Promise;
    #[wasm_bindgen(method)]
    fn recall(this: &Store, digest: &str) -> Promise;
    #[wasm_bindgen(method)]
    fn clear(this: &Store) -> Promise;
}

async fn store() -> Option<Store> {
    Some(browser::import_module("program-store.js").await?.unchecked_into())
}

/// Keeps a program that the page has; nothing if the browser refuses.
pub(crate) async fn keep(digest: Digest) -> Option<()> {
    let bytes = Uint8Array::from(&*program_bytes(digest)?);
    JsFuture::from(store().await?.keep(&digest.to_string(), bytes)).await.ok().map(drop)
}

/// The bytes that were kept under a digest.
pub(crate) async fn recall(digest: Digest) -> Option<Vec<u8>> {
    let kept = JsFuture::from(store().await?.recall(&digest.to_string())).await.ok()?;
    Some(kept.dyn_into::<Uint8Array>().ok()?.to_vec())
}

/// Deletes all programs; nothing if the browser refuses.
pub(crate) async fn clear() -> Option<()> {
    JsFuture::from(store().await?.clear()).await.ok().map(drop)
}
