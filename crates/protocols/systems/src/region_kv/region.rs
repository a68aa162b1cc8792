//! Regions: key ranges and their replicas.

use super::{Text, Timestamp};
use netsplit_sim::NodeId;
use netsplit_sim::digest::Digested;
use netsplit_sim::ordered::Map;
use serde::Serialize;

/// A region's name. New ones are called by a timestamp, so that no name comes twice.
pub type RegionId = Timestamp;

/// A replica's name within its region. One that is removed and added again gets another: it has forgotten how it voted.
pub type Peer = NodeId;

/// A range of keys, and who has it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Region {
    /// Its name.
    pub id: RegionId,
    /// The first key that can be in it.
    pub start: Text,
    /// The first key after it; nothing if it goes to the end.
    pub end: Option<Text>,
    /// The epoch of its range: of two regions with the same key, the one with the higher version is the newer.
    pub version: u64,
    /// The epoch of its replicas.
    pub configuration: u64,
    /// Its replicas.
    pub peers: Vec<Peer>,
}

impl Region {
    /// Whether a key belongs to it.
    pub(crate) fn covers(&self, key: &str) -> bool {
        *self.start <= *key && self.end.as_ref().is_none_or(|end| *key < **end)
    }
    /// Whether it has keys in common with another.
    pub(crate) fn overlaps(&self, other: &Region) -> bool {
        self.covers(&other.start) || other.covers(&self.start)
    }
    /// Whether another one begins where this one ends.
    pub(crate) fn is_before(&self, other: &Region) -> bool {
        self.end.as_ref() == Some(&other.start)
    }
}

/// Where a region is, as far as somebody knows.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Route {
    /// The region.
    pub region: Region,
    /// The store where its leader is, or perhaps is.
    pub leader: NodeId,
    /// The term in which it leads; 0 if it is a guess.
    pub term: u64,
    /// What the leader says of it.
    pub load: Load,
}

/// How much there is in a region, and how much it is asked for.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default, Debug, Serialize)]
pub struct Load {
    /// How many keys it has.
    pub keys: u32,
    /// How much it was asked for of late, per second.
    pub requests: u32,
}

/// A map of regions: each key is in one at most.
#[derive(Clone, PartialEq, Eq, Hash, Default, Debug, Serialize)]
#[serde(transparent)]
pub struct Routes(Map<Text, Digested<Route>>);

impl Routes {
    /// Where a key is.
    pub fn find(&self, key: &str) -> Option<&Route> {
        let (_, route) = self.0.range::<std::ops::RangeToInclusive<Text>>(..=key.into()).next_back()?;
        route.region.covers(key).then_some(route)
    }
    /// The same, to be changed.
    pub(crate) fn find_mut(&mut self, key: &str) -> Option<&mut Route> {
        let start = self.find(key)?.region.start.clone();
        self.0.get_mut(&start).map(|route| &mut **route)
    }
    /// Somebody says where a region is. Returns whether that is news: newer regions take the place of all that they overlap.
    pub(crate) fn learn(&mut self, route: Route) -> bool {
        let age = |route: &Route| (route.region.version, route.region.configuration, route.term);
        if let Some(known) = self.0.get_mut(&route.region.start).filter(|known| known.region == route.region) {
            let news = known.term < route.term;
            if known.term <= route.term && **known != route {
                **known = route;
            }
            return news;
        }
        let newer = |known: &Digested<Route>| match known.region.id == route.region.id {
            true => age(known) > age(&route),
            false => known.region.overlaps(&route.region) && known.region.version >= route.region.version,
        };
        if self.0.values().any(newer) {
            return false;
        }
        self.0.retain(|_, known| known.region.id != route.region.id && !known.region.overlaps(&route.region));
        self.0.insert(route.region.start.clone(), Digested::new(route));
        true
    }
    /// Forgets where a key is.
    pub(crate) fn forget(&mut self, key: &str) {
        if let Some(start) = self.find(key).map(|route| route.region.start.clone()) {
            self.0.remove(&start);
        }
    }
    /// All regions, in the order of their keys.
    pub fn all(&self) -> impl DoubleEndedIterator<Item = &Route> + Clone {
        self.0.values().map(|route| &**route)
    }
}
