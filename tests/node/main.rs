//! The tests that run in Node.

#![cfg(target_arch = "wasm32")]

#[cfg(feature = "api")]
mod api;
#[cfg(feature = "api")]
mod declared;
