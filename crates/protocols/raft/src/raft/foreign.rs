//! Commands of a protocol that embeds Raft ([`Settings::inside`](super::Settings::inside)). Raft only orders them, and
//! does not execute them.

use netsplit_sim::ErasedSerialize;
use netsplit_sim::digest::digest;
use serde::{Serialize, Serializer};
use std::any::Any;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// An opaque command, compared and hashed by its digest.
#[derive(Clone)]
pub struct Foreign {
    command: Arc<dyn Carried>,
    digest: u64,
}

trait Carried: Send + Sync {
    fn as_any(&self) -> &dyn Any;
    fn shown(&self) -> &dyn ErasedSerialize;
}

impl<T: Any + Serialize + Send + Sync> Carried for T {
    fn as_any(&self) -> &dyn Any {
        self
    }
    fn shown(&self) -> &dyn ErasedSerialize {
        self
    }
}

impl Foreign {
    /// Wraps a command.
    pub fn new<T: Any + Hash + Serialize + Send + Sync>(command: T) -> Foreign {
        Foreign { digest: digest(&command), command: Arc::new(command) }
    }
    /// The command, if it is of that type.
    pub fn get<T: Any>(&self) -> Option<&T> {
        (*self.command).as_any().downcast_ref()
    }
}

impl PartialEq for Foreign {
    fn eq(&self, other: &Foreign) -> bool {
        self.digest == other.digest
    }
}
impl Eq for Foreign {}
impl Hash for Foreign {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.digest.hash(state);
    }
}
impl Serialize for Foreign {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        (*self.command).shown().serialize(serializer)
    }
}
impl fmt::Debug for Foreign {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Foreign({:016x})", self.digest)
    }
}
