//! Where this page stands in a site that keeps each release under its own path (docs/publishing.md).
//! `cargo xtask publish` writes that into the page; any other page is a site of its own, without releases.

use crate::app::browser;
use netsplit_run::link;
use netsplit_run::link::{Damage, LinkError};
use web_sys::Url;

/// The folder of a site that holds its releases. Its own page finds the release that made a link (www/releases).
const RELEASES: &str = "v/";

/// An attribute of the element that `cargo xtask publish` has added.
fn stamp(attribute: &str) -> Option<String> {
    browser::document().query_selector("meta[name=netsplit-release]").ok()??.get_attribute(attribute)
}

/// The address of the site's top folder, which ends with `/`. Files of the site's owner lie there.
pub(crate) fn site() -> String {
    let page = browser::window().location().href().unwrap_or_default();
    let top = stamp("data-site").unwrap_or_else(|| "./".to_owned());
    Url::new_with_base(&top, &page).map_or(top, |site| site.href())
}

/// Whether the site keeps its releases.
pub(crate) fn are_kept() -> bool {
    stamp("content").is_some()
}

/// The address of a file that comes with Netsplit. It lies beside the program, in a folder that only this release has.
pub(crate) fn file(path: &str) -> String {
    let program = browser::loader().and_then(|loader| loader.get_attribute("data-wasm")).unwrap_or_default();
    let folder = program.rfind('/').map_or("", |slash| &program[..=slash]);
    let page = browser::document().base_uri().ok().flatten().unwrap_or_default();
    Url::new_with_base(&format!("{folder}{path}"), &page).map_or_else(|_| path.to_owned(), |file| file.href())
}

/// An address of this page, under the path of its release if the site has one. Later releases leave that path alone.
pub(crate) fn lasting(address: &str) -> String {
    let Some(release) = stamp("content") else { return address.to_owned() };
    let rest = address.find(['?', '#']).map_or("", |at| &address[at..]);
    format!("{}{RELEASES}{release}/{rest}", site())
}

/// The address that looks for the release that made the link in `fragment`. Nothing if the site has no releases, or if
/// no release can have made it, as when it was cut off on its way.
pub(crate) fn finder(fragment: &str) -> Option<String> {
    stamp("content")?;
    let is_whole = matches!(
        link::decode(fragment),
        Ok(_) | Err(LinkError::Impossible(_) | LinkError::Newer(_) | LinkError::Damaged(Damage::Content))
    );
    is_whole.then(|| format!("{}{RELEASES}#{}", site(), link::without_punctuation(fragment)))
}
