//! Starts a run of any protocol. Settings and operations arrive as JSON values, and are parsed into the protocol's
//! types here.

use super::locals::{AnyLocals, Held};
use super::{AnyRecording, write_back};
use crate::start::Given;
use crate::{Bugs, Cast, Entry, Impossible, Listed, words};
use netsplit_consistency::Level;
use netsplit_sim::locals::Locals;
use netsplit_sim::{
    ClosedLoop, Intervention, Network, Node, Planned, Protocol, Recording, Seed, Setup, Span, Target, Time, Topology,
    World,
};
use serde_json::{Error, Value};
use std::ops::Range;
use std::rc::Rc;

/// What a run starts from.
pub struct Outset<'a> {
    /// The seed of all random draws.
    pub seed: Seed,
    /// The protocol's settings that differ from its defaults.
    pub settings: Value,
    /// The state that the nodes start from. Only a protocol with a [`Setup`](crate::start::Setup) reads it.
    pub start: Given,
    /// Which rules are broken.
    pub bugs: Bugs,
    /// The part that each node plays.
    pub cast: &'a Cast,
    /// Who has a link to whom.
    pub topology: Topology,
    /// How links behave.
    pub network: Network,
    /// How long a disk takes to make a write durable, and whether it lies about it.
    pub disk: (Span, bool),
    /// All planned interventions, in the order in which they are written.
    pub timeline: &'a mut dyn Iterator<Item = Planned<Value>>,
    /// The ranges of `timeline` that closed-loop clients send, instead of at fixed moments.
    pub loops: Vec<Looped>,
    /// Whether to keep the run's hash.
    pub hashing: bool,
}

/// A closed-loop client: its requests in the timeline, and its timing.
pub struct Looped {
    /// The timeline entries that are its requests.
    pub asks: Range<usize>,
    /// When it begins.
    pub from: Time,
    /// No request is sent at or after this time.
    pub until: Time,
    /// How long it waits after an answer.
    pub think: Span,
    /// How long it waits for an answer.
    pub patience: Span,
}

/// The index of an intervention whose operation the protocol cannot parse, and the error.
pub struct Misunderstood(pub usize, pub Error);

/// A run that has just begun.
pub struct Begun {
    /// Its recording.
    pub recording: Box<dyn AnyRecording>,
    /// The consistency level that the protocol promises with these settings.
    pub promise: Option<Level>,
}

/// Why a run cannot start.
pub enum Obstacle {
    /// The settings cannot be parsed. The error does not always name the setting; call [`AnyProtocol::refuses`] with
    /// each one to find it.
    Unreadable(Error),
    /// The settings were parsed, but the protocol cannot work with them.
    Impossible(Impossible),
    /// An operation is not one of the protocol's.
    Timeline(Misunderstood),
}

impl Obstacle {
    /// The protocol's code is in a part of the page that has not arrived.
    pub fn not_loaded() -> Obstacle {
        Obstacle::Impossible(Impossible::new("protocol", words("this protocol is still loading", "此协议仍在加载")))
    }
}

/// Builds the processes of a protocol for the model checker.
pub(crate) type BeginLocals = fn(Outset) -> Result<Box<dyn AnyLocals>, Obstacle>;

/// A protocol of the catalogue.
pub struct AnyProtocol {
    /// Its description.
    pub about: &'static crate::About,
    /// Its description for these settings.
    pub about_with: fn(Value) -> Result<&'static crate::About, Obstacle>,
    /// Starts a run.
    pub start: fn(Outset) -> Result<Begun, Obstacle>,
    /// The error from parsing these settings, if any.
    pub refuses: fn(Value) -> Option<Error>,
    /// Builds the processes for the model checker, with the timeline's client requests; `None` without
    /// [`Entry::EXPLORED`].
    pub locals: Option<BeginLocals>,
}

impl AnyProtocol {
    /// A protocol with its type erased.
    pub const fn of<L: Listed>() -> AnyProtocol {
        AnyProtocol {
            about: L::ABOUT,
            about_with: |settings| {
                let config = config::<L>(settings).map_err(Obstacle::Unreadable)?;
                L::about(&config).map_err(Obstacle::Impossible)
            },
            start: start::<L>,
            refuses: |settings| config::<L>(settings).err(),
            locals: if <L::Of as Entry>::EXPLORED { Some(locals::<L>) } else { None },
        }
    }
}

/// A protocol with the description of the static `$protocol`, whose functions are those of `$loaded`: an expression for that
/// static, which is nothing until the page has its code. So the description can be read without the code.
#[macro_export]
macro_rules! once_loaded {
    ($protocol:path, $loaded:expr) => {{
        use $crate::any::{AnyProtocol, Obstacle};

        fn loaded() -> Result<&'static AnyProtocol, Obstacle> {
            $loaded.ok_or_else(Obstacle::not_loaded)
        }
        // Each function calls through the static. A copy of its pointers would compile the engine here again.
        AnyProtocol {
            about: $protocol.about,
            about_with: |settings| (loaded()?.about_with)(settings),
            start: |outset| (loaded()?.start)(outset),
            refuses: |settings| (loaded().ok()?.refuses)(settings),
            locals: match $protocol.locals {
                Some(_) => Some(|outset| loaded()?.locals.expect("it was there at compile time")(outset)),
                None => None,
            },
        }
    }};
}

type Config<L> = <<L as Listed>::Of as Entry>::Config;

/// Parses the settings, over those that the entry has by default.
pub(crate) fn config<L: Listed>(settings: Value) -> Result<Config<L>, Error> {
    serde_json::from_value(over(L::USUAL, settings))
}

/// A protocol's settings by their names.
pub type Settings = serde_json::Map<String, Value>;

/// All settings of a protocol, with their defaults. A setting that is off or has no default is `null`.
pub fn usual_settings<L: Listed>() -> Settings {
    let mut all = match serde_json::to_value(Config::<L>::default()) {
        Ok(Value::Object(all)) => all,
        _ => Settings::new(),
    };
    if let Value::Object(own) = over(L::USUAL, Settings::new().into()) {
        all.extend(own);
    }
    all
}

/// Merges the scenario's settings into the defaults, which are JSON text. The scenario's values win.
fn over(usual: &str, settings: Value) -> Value {
    match (serde_json::from_str(usual), settings) {
        (Ok(Value::Object(mut all)), Value::Object(these)) => {
            all.extend(these);
            Value::Object(all)
        }
        (_, settings) => settings,
    }
}

/// What runs and explorations begin with.
struct Start<L: Listed> {
    config: Config<L>,
    /// The processes, before they start.
    nodes: Vec<Rc<dyn Node<L::Of>>>,
    world: World<L::Of>,
    timeline: Vec<Planned<<L::Of as Protocol>::Op>>,
    /// Which timeline entries need a number that the client has read.
    depends: Vec<bool>,
}

#[cold]
fn begin<L: Listed>(outset: Outset) -> Result<Start<L>, Obstacle> {
    let Outset { seed, settings, start: given, bugs, cast, topology, network, disk, timeline, hashing, .. } = outset;
    let config = config::<L>(settings).map_err(Obstacle::Unreadable)?;
    let nodes = match L::SETUP {
        Some(setup) if !given.is_empty() => (setup.processes)(&config, bugs, cast, &given).map_err(Impossible::from),
        _ => L::processes(&config, bugs, cast),
    };
    let nodes = nodes.map_err(Obstacle::Impossible)?;
    let mut depends = Vec::new();
    let noted = &mut timeline.inspect(|planned| depends.push(write_back::depends(&planned.what)));
    let timeline = typed_all::<L::Of>(noted).map_err(Obstacle::Timeline)?;
    let world = World::new(Setup { seed, nodes: nodes.clone(), topology, network, disk, hashing });
    Ok(Start { config, nodes, world, timeline, depends })
}

#[cold]
fn start<L: Listed>(mut outset: Outset) -> Result<Begun, Obstacle> {
    let loops = std::mem::take(&mut outset.loops);
    let Start { config, nodes, world, mut timeline, depends } = begin::<L>(outset)?;
    drop(nodes); // a process that is held here would be copied when it acts
    let depends = loops.iter().map(|looped| depends[looped.asks.clone()].to_vec());
    let depends: Vec<_> = depends.collect();
    let loops = take_loops(&mut timeline, loops);
    let mut recording = Recording::<L::Of, <L::Of as Entry>::Monitor>::planned(world, timeline, loops, L::measure);
    if depends.iter().flatten().any(|depends| *depends) {
        recording.write_back(write_back::of(depends));
    }
    Ok(Begun { recording: Box::new(recording), promise: L::promise(&config) })
}

fn locals<L: Listed>(outset: Outset) -> Result<Box<dyn AnyLocals>, Obstacle> {
    let Start { config, nodes, world, timeline, .. } = begin::<L>(Outset { hashing: false, ..outset })?;
    let asks = timeline.into_iter().filter_map(|planned| match planned.what {
        Intervention::Invoke(Target::Node(node), op) => Some((node, op)),
        _ => None,
    });
    let invariants = <L::Of as Entry>::timeless(&config);
    Ok(Box::new(Held::<L::Of> { locals: Locals::new(nodes, world, asks.collect()), invariants }))
}

/// Moves the requests of closed loops out of the timeline. It goes backwards, so that earlier indices stay valid.
fn take_loops<Op>(timeline: &mut Vec<Planned<Op>>, loops: Vec<Looped>) -> Vec<ClosedLoop<Op>> {
    let taken = loops.into_iter().rev().map(|Looped { asks, from, until, think, patience }| {
        let asks = timeline.drain(asks).map(|planned| planned.what).collect();
        ClosedLoop { from, until, think, patience, asks }
    });
    let mut taken: Vec<_> = taken.collect();
    taken.reverse();
    taken
}

pub(super) fn typed<P: Entry>(what: Intervention<Value>) -> Result<Intervention<P::Op>, Error> {
    what.try_map_op(serde_json::from_value)
}

pub(super) fn typed_all<P: Entry>(
    planned: &mut dyn Iterator<Item = Planned<Value>>,
) -> Result<Vec<Planned<P::Op>>, Misunderstood> {
    let mut all = Vec::new();
    for Planned { when, what } in planned {
        let what = typed::<P>(what).map_err(|error| Misunderstood(all.len(), error))?;
        all.push(Planned { when, what });
    }
    Ok(all)
}
