//! Netsplit's page: its panels, its drawings and its worker.

pub mod app;
pub mod draw;
mod locale;
mod outline;
pub mod worker;
