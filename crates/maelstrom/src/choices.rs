//! The things that a test chooses by name: workloads, topologies, consistency models and services.

use netsplit_histories::transactions::Isolation;
use netsplit_text::{Bilingual, told};
use serde::{Deserialize, Serialize};

/// An enum with Maelstrom's names for its variants, and further names that are understood.
macro_rules! named {
    ($(#[$doc:meta])* $type:ident { $($(#[$about:meta])* $variant:ident = $name:literal $(| $alias:literal)*,)+ }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
        pub enum $type {
            $($(#[$about])* #[serde(rename = $name $(, alias = $alias)*)] $variant,)+
        }

        impl $type {
            /// All there are.
            pub const ALL: [$type; [$($name),+].len()] = [$($type::$variant),+];

            /// Its name, as Maelstrom has it.
            pub fn name(self) -> &'static str {
                match self {
                    $($type::$variant => $name,)+
                }
            }

            /// The one with this name.
            pub fn named(name: &str) -> Option<$type> {
                match name {
                    $($name $(| $alias)* => Some($type::$variant),)+
                    _ => None,
                }
            }
        }
    };
}

named! {
    /// What the clients ask for.
    Workload {
        /// A node sends back what it is sent.
        Echo = "echo",
        /// Identifiers that must all differ.
        UniqueIds = "unique-ids",
        /// Messages that must reach every node.
        Broadcast = "broadcast",
        /// A set that only grows.
        GSet = "g-set",
        /// A counter that only grows.
        GCounter = "g-counter",
        /// A counter that grows and shrinks.
        PnCounter = "pn-counter",
        /// Linearizable registers with compare-and-set.
        LinKv = "lin-kv",
        /// Append-only logs with offsets.
        Kafka = "kafka",
        /// Transactions on registers.
        TxnRwRegister = "txn-rw-register",
        /// Transactions on lists that grow.
        TxnListAppend = "txn-list-append",
    }
}

named! {
    /// The neighbours that `broadcast` suggests to the nodes. The network connects all nodes in any case.
    Topology {
        /// Rows of a square; up to four neighbours.
        Grid = "grid",
        /// One row.
        Line = "line",
        /// Every node with every other.
        Total = "total",
        /// A tree with two children for each node.
        Tree2 = "tree2" | "tree",
        /// A tree with three.
        Tree3 = "tree3",
        /// A tree with four.
        Tree4 = "tree4",
    }
}

named! {
    /// What transactions are held to, the weakest first.
    Consistency {
        /// No dirty writes.
        ReadUncommitted = "read-uncommitted",
        /// No dirty reads either.
        ReadCommitted = "read-committed",
        /// Each transaction reads one snapshot, and no update is lost.
        SnapshotIsolation = "snapshot-isolation",
        /// One transaction after another.
        Serializable = "serializable",
        /// And each client's in their order.
        StrongSessionSerializable = "strong-session-serializable",
        /// And all in the order of real time.
        StrictSerializable = "strict-serializable" | "strong-serializable",
    }
}

named! {
    /// A service that nodes may build on. Its name is its address.
    ServiceKind {
        /// A linearizable key-value store.
        LinKv = "lin-kv",
        /// A sequentially consistent one.
        SeqKv = "seq-kv",
        /// An eventually consistent one, in which the last write wins.
        LwwKv = "lww-kv",
        /// A linearizable timestamp oracle.
        LinTso = "lin-tso",
    }
}

impl Topology {
    /// The neighbours of one of so many nodes, in ascending order.
    pub fn neighbours(self, node: u32, nodes: u32) -> Vec<u32> {
        let side = nodes.saturating_sub(1).isqrt() + 1;
        let linked = |low: u32, high: u32| match self {
            Topology::Grid => high - low == side || (high - low == 1 && low / side == high / side),
            Topology::Line => high - low == 1,
            Topology::Total => true,
            Topology::Tree2 => (high - 1) / 2 == low,
            Topology::Tree3 => (high - 1) / 3 == low,
            Topology::Tree4 => (high - 1) / 4 == low,
        };
        (0..nodes).filter(|other| *other != node && linked(node.min(*other), node.max(*other))).collect()
    }
}

impl Consistency {
    /// The strongest of a list with commas, as `--consistency-models` takes it. It implies the others.
    ///
    /// # Errors
    /// If a name is unknown.
    pub fn strongest_of(names: &str) -> Result<Consistency, Bilingual> {
        names.split(',').map(str::trim).try_fold(Consistency::ReadUncommitted, |strongest, name| {
            Consistency::named(name).map(|model| model.max(strongest)).ok_or_else(|| {
                let known = Bilingual::list(&Consistency::ALL.map(|model| model.name().to_owned()));
                told!(
                    [known],
                    "no such consistency model: {name:?}; the models are {known}",
                    "没有这种一致性模型：{name:?}；可用的有 {known}"
                )
            })
        })
    }

    pub(crate) fn isolation(self) -> Isolation {
        match self {
            Consistency::ReadUncommitted => Isolation::ReadUncommitted,
            Consistency::ReadCommitted => Isolation::ReadCommitted,
            Consistency::SnapshotIsolation => Isolation::SnapshotIsolation,
            Consistency::Serializable => Isolation::Serializable,
            Consistency::StrongSessionSerializable => Isolation::StrongSessionSerializable,
            Consistency::StrictSerializable => Isolation::StrictSerializable,
        }
    }
}

/// What the option `workload` can be: each workload, or none.
pub fn workload_choices() -> Vec<Option<Workload>> {
    Workload::ALL.into_iter().map(Some).chain([None]).collect()
}

/// The name of such a choice.
pub fn workload_name(choice: Option<Workload>) -> &'static str {
    choice.map_or("none", Workload::name)
}
