//! Netsplit in the browser: the page and the JavaScript API.

#[cfg(feature = "api")]
pub mod api;
pub mod app;
pub mod draw;
mod locale;
mod outline;
// It is no part of the JavaScript API.
#[cfg(any(test, not(feature = "api")))]
mod parity;
pub mod worker;
