//! Waits for a part that `trunk serve` builds after the page (`www/background.js`). Any other site is complete.

use super::{import_module, loader};
use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use wasm_bindgen_futures::JsFuture;

/// Whether this site has such parts.
pub(crate) fn is_used() -> bool {
    loader().is_some_and(|loader| loader.has_attribute("data-background"))
}

/// Waits until the Rust example is there, and calls `on_wait` if it is not yet. False if it will not come.
pub(crate) async fn example_is_built(on_wait: impl FnMut() + 'static) -> bool {
    !is_used() || built("example", Closure::new(on_wait)).await == Some(true)
}

async fn built(part: &str, on_wait: Closure<dyn FnMut()>) -> Option<bool> {
    let module = import_module("background.js").await?;
    let built: Function = Reflect::get(&module, &"built".into()).ok()?.dyn_into().ok()?;
    let answer: Promise = built.call2(&module, &part.into(), on_wait.as_ref()).ok()?.dyn_into().ok()?;
    JsFuture::from(answer).await.ok()?.as_bool()
}
