//! Netsplit's page: its panels, its drawings and its worker.

pub mod app;
pub mod canvas;
mod locale;
mod outline;
// It belongs to main.rs. Testing it there would compile this library natively a second time.
#[cfg(test)]
mod parity;
pub mod worker;
