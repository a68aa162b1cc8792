//! How much `cargo xtask test` runs.

/// Each tier includes those before it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tier {
    /// The native tests, which need only Rust and Node.js.
    #[default]
    Native,
    /// `--all`: also wasmtime, WebAssembly and the page.
    All,
    /// `--long`: also the tests that try thousands of runs, and every case where the other tiers take a sample.
    Long,
}

impl Tier {
    pub const EACH: [Tier; 3] = [Tier::Native, Tier::All, Tier::Long];
}
