//! Finds out what a script can tell about the values of its requests, so that an exploration knows which values it needs.
//!
//! Every expression belongs to a *group*. Two groups become one when a value of one can take the place of a value of the other,
//! or is compared with it. The order of steps is ignored, so a group may be larger than necessary, but never smaller. If the
//! values of a group are only stored and tested for equality, all of them behave alike, but for the constants in that group.

mod expressions;
mod groups;
mod steps;

use crate::design::Design;
use crate::program::Message;
use crate::value::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The bound on expressions, blocks and calls within each other. A script that exceeds it may do anything with its values.
const DEEPEST: u32 = 100;
/// A longer range of listed values is not kept as constants.
const MOST_CONSTANTS: u64 = 8;

/// The most that a script does with some values.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub enum Use {
    /// It stores them, and tests them for equality.
    #[default]
    Equality,
    /// It takes them as conditions.
    Condition,
    /// It can tell which of two is less.
    Order,
    /// It computes with them, or compares them with something that it has computed.
    Computation,
    /// It takes them apart, as lists or maps.
    Parts,
}

/// What a script does with a parameter of a request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ValueUse {
    /// The name of the request.
    pub request: &'static str,
    /// The name of the parameter.
    pub name: &'static str,
    /// Values of parameters in different groups never meet.
    pub group: usize,
    /// What is done with them.
    pub how: Use,
    /// The numbers, texts and truth values of the script that they can meet.
    pub constants: Vec<Value>,
}

/// The uses of all parameters, by the handlers and by the invariants that an exploration checks.
pub fn value_uses(design: &Design) -> Vec<ValueUse> {
    let mut analysis = Analysis { design, state: State::default() };
    analysis.script();
    analysis.solve();
    let mut uses = Vec::new();
    for Message { name: request, fields, .. } in &design.requests {
        for name in *fields {
            let group = analysis.named(Name::Parameter(request, name));
            let group = analysis.root(group);
            let Group { mut how, has_many_listed, constants, .. } = analysis.state.groups[group].clone();
            if analysis.state.gave_up || has_many_listed && analysis.listed(request, name).is_none() {
                how = how.max(Use::Computation);
            }
            uses.push(ValueUse { request, name, group, how, constants: constants.into_iter().collect() });
        }
    }
    uses
}

#[derive(Clone, Default)]
struct Group {
    /// The group that it has become part of.
    joined: Option<usize>,
    how: Use,
    constants: BTreeSet<Value>,
    /// A parameter in it lists more values than its constants have.
    has_many_listed: bool,
    /// What is done with all that stands in these lists and maps, as by `<` or `text`.
    how_within: Use,
    is_node: bool,
    is_list: bool,
    is_map: bool,
    /// It stands beside `+` or `-`, or is a slice. So the items of a list may move.
    is_added: bool,
    /// Some key of it is computed, so its fields cannot be told apart.
    has_any_key: bool,
}

impl Group {
    /// Setting a part of `none` makes a map that is written nowhere.
    fn may_be_map(&self) -> bool {
        self.is_map || !self.is_list
    }
}

/// Where a value outlasts its handler.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Name {
    /// Variables of the same name are one, because an invariant reads them by it.
    Variable(&'static str),
    Ghost(u16),
    Parameter(&'static str, &'static str),
    Carried(&'static str, usize),
    Timer(&'static str),
    Argument(usize, usize),
    Result(usize),
}

/// `value` stands in `of` under `key`.
#[derive(Clone)]
struct Part {
    of: usize,
    key: usize,
    /// The key, if it is written out.
    literal: Option<Value>,
    value: usize,
}

/// `item` is an item of the list `of`, or a key of the map.
#[derive(Clone, Copy)]
struct Item {
    of: usize,
    item: usize,
    /// Whether the script sees in which order the items come. That of a map's keys is their own.
    sees_order: bool,
}

#[derive(Default)]
struct State {
    groups: Vec<Group>,
    named: BTreeMap<Name, usize>,
    parts: Vec<Part>,
    items: Vec<Item>,
    /// The local variables of the running handler or function, and what it returns.
    locals: BTreeMap<u16, usize>,
    result: Option<usize>,
    depth: u32,
    gave_up: bool,
    has_changed: bool,
}

struct Analysis<'a> {
    design: &'a Design,
    state: State,
}
