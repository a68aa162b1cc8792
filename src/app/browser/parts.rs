//! The later parts of the released page, which `www/parts.js` downloads. Every other build has one part.

use super::loader;
use netsplit_parts::later;
use netsplit_run::gallery;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// What `www/boot.js` leaves on its element. Each download ends with the texts that have come with it.
    type Downloads;
    #[wasm_bindgen(method, catch)]
    async fn load(this: &Downloads, what: &str) -> Result<JsValue, JsValue>;
    #[wasm_bindgen(method)]
    fn percent(this: &Downloads) -> u32;
}

/// What can be downloaded.
#[derive(Clone, Copy)]
pub(crate) enum Download {
    /// The protocol that the address seems to ask for. It has begun with the first part.
    Protocol,
    /// All else but the encoder.
    Rest,
    /// What makes moving pictures.
    Encoder,
}

fn downloads() -> Option<Downloads> {
    let found = js_sys::Reflect::get(loader()?.as_ref(), &"downloads".into()).ok()?;
    found.is_object().then(|| found.unchecked_into())
}

/// Whether this build has several parts.
pub(crate) fn is_split() -> bool {
    downloads().is_some()
}

/// Whether the tools have arrived. All protocols and scenarios are there with them.
pub(crate) fn has_tools() -> bool {
    later!(|| {}).is_some()
}

/// False if the download has failed. It can then be tried again.
pub(crate) async fn load(what: Download) -> bool {
    let Some(downloads) = downloads() else { return true };
    let name = match what {
        Download::Protocol => "protocol",
        Download::Rest => "rest",
        Download::Encoder => "encoder",
    };
    downloads.load(name).await.map(|texts| gallery::shelve(texts.as_string().unwrap_or_default())).is_ok()
}

/// How much of the rest has arrived.
pub(crate) fn percent() -> u32 {
    downloads().map_or(100, |downloads| downloads.percent())
}
