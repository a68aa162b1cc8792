//! Netsplit in the browser: the JavaScript API, and the page's public modules.

#[cfg(feature = "api")]
pub mod api;

pub use netsplit_page::{app, canvas, worker};
