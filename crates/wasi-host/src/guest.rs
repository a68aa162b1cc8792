//! What the host needs of an instance, whichever engine runs it.

/// The exported function that runs the program.
pub const START: &str = "_start";
/// The exported memory.
pub const MEMORY: &str = "memory";

/// The mutable `i64` globals that a rewritten module exports. Both start at 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Global {
    /// What is left of this step's fuel. The module stops itself when it is negative.
    Fuel,
    /// The most pages that the memory may have.
    PageLimit,
}

impl Global {
    /// All, in the order of their numbers.
    pub const ALL: [Global; 2] = [Global::Fuel, Global::PageLimit];

    /// The name of its export.
    pub fn name(self) -> &'static str {
        match self {
            Global::Fuel => "netsplit:fuel",
            Global::PageLimit => "netsplit:page-limit",
        }
    }
}

/// An instance's memory and globals. The host checks addresses before it uses them.
pub trait Guest {
    /// The bytes of its memory.
    fn size(&mut self) -> u64;
    /// Copies bytes out of its memory.
    fn read(&mut self, at: usize, into: &mut [u8]);
    /// Copies bytes into its memory.
    fn write(&mut self, at: usize, bytes: &[u8]);
    /// Reads a global.
    fn get(&mut self, global: Global) -> i64;
    /// Changes a global.
    fn set(&mut self, global: Global, value: i64);
}
