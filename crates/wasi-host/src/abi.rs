//! The terms in which calls are made and answered. Numbers are those of the WASI preview 1 specification.

use netsplit_wasi_types::Reason;

/// A call's arguments, padded with zeros. Addresses stay 64 bits wide, so that sums do not depend on our own pointers.
pub type Args = [u64; 9];

/// An error that the program is told about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Errno {
    Again = 6,
    BadDescriptor = 8,
    Busy = 10,
    Exists = 20,
    IllegalBytes = 25,
    Invalid = 28,
    IsDirectory = 31,
    TooManyOpen = 33,
    NameTooLong = 37,
    NoEntry = 44,
    NotDirectory = 54,
    NotEmpty = 55,
    NotSocket = 57,
    NotSupported = 58,
    NotSeekable = 70,
    Stale = 72,
}

/// Every way in which a call does not succeed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CallError {
    /// The call returns an error, and the program goes on.
    Errno(Errno),
    /// The call is suspended until the next step, which is due at this time at the latest.
    Wait(Option<u64>),
    /// An address lies outside the program's memory.
    WildPointer,
    /// The program ends.
    Stop(Reason),
}

impl From<Errno> for CallError {
    fn from(errno: Errno) -> Self {
        CallError::Errno(errno)
    }
}

pub type CallResult<T = ()> = Result<T, CallError>;

/// The most buffers in one read or write, and the most subscriptions in one poll.
pub const MAX_VECTOR: u64 = 1024;
