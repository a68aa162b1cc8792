//! Collects how a script uses the parameters of its requests, and concludes which of them take nodes.

use super::types::{Argument, Slot, Type};
use crate::design::Design;
use crate::parameter::{ALL_KINDS, Basis, Container, Kinds, NodeParameter};

/// Parameters with these names are data. A log often has data and members in one field, and a tag tells them apart.
const DATA: [&str; 3] = ["key", "value", "expect"];

#[derive(Default)]
struct Usage {
    request: &'static str,
    name: &'static str,
    /// The kinds of the nodes that it is compared or stored with.
    meets: Kinds,
    /// The kinds that handle every message that is sent to it.
    receivers: Option<Kinds>,
    meets_names: bool,
    is_number: bool,
    container: Container,
}

/// One entry for each parameter without a declared type.
pub struct Usages(Vec<Usage>);

impl Usages {
    pub fn new(design: &Design) -> Usages {
        let mut all = Usages(Vec::new());
        for request in &design.requests {
            for name in request.fields {
                let is_settled = DATA.contains(name) || design.typed_parameters.contains(&(request.name, name));
                if !is_settled && all.argument(request.name, name).is_none() {
                    all.0.push(Usage { request: request.name, name, ..Usage::default() });
                }
            }
        }
        all
    }
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
    pub fn argument(&self, request: &str, name: &str) -> Option<Argument> {
        let parameter = self.0.iter().position(|it| it.request == request && it.name == name)?;
        Some(Argument { parameter, is_item: false })
    }

    /// A value is used as a list or a set.
    pub fn collection(&mut self, value: &Type, container: Container) {
        for argument in value.arguments.iter().filter(|it| !it.is_item) {
            let usage = &mut self.0[argument.parameter];
            usage.container = usage.container.max(container);
        }
    }
    pub fn number(&mut self, value: &Type) {
        for argument in &value.arguments {
            self.0[argument.parameter].is_number = true;
        }
    }
    /// A message that these kinds handle is sent to a value, or to its items.
    pub fn receiver(&mut self, value: &Type, kinds: Kinds) {
        for argument in value.arguments.iter().chain(&value.items().arguments) {
            *self.0[argument.parameter].receivers.get_or_insert(ALL_KINDS) &= kinds;
        }
    }
    /// Two values are compared, or one takes the place of the other.
    pub fn alike(&mut self, one: &Type, other: &Type) {
        self.resembles(one, other);
        self.resembles(other, one);
    }
    /// A value must be a list if another is one, and the same for a set.
    pub fn same_container(&mut self, value: &Type, model: &Type) {
        if model.is_list() {
            self.collection(value, Container::List);
        } else if model.has(&Slot::Key) {
            self.collection(value, Container::Set);
        }
    }

    fn resembles(&mut self, value: &Type, model: &Type) {
        // Where both sides may be nodes or arguments, each may only ever meet its own sort.
        let is_mixed = (value.nodes != 0 || value.is_name) && !model.arguments.is_empty();
        if !is_mixed {
            for argument in &value.arguments {
                self.0[argument.parameter].meets |= model.nodes;
                self.0[argument.parameter].meets_names |= model.is_name;
            }
        }
        self.same_container(value, model);
        for (slot, part) in &model.parts {
            match slot {
                Slot::Item | Slot::Key => self.resembles(&value.items(), part),
                Slot::Index(_) | Slot::Field(_) => self.resembles(&value.at(slot), part),
                Slot::Value => {}
            }
        }
    }

    pub fn node_parameters(self) -> Vec<NodeParameter> {
        let mut found = Vec::new();
        for Usage { request, name, meets, receivers, meets_names, is_number, container } in self.0 {
            let is_node = meets != 0 || receivers.is_some();
            if is_number || !(is_node || meets_names) {
                continue;
            }
            let receivers = receivers.filter(|kinds| *kinds != 0).unwrap_or(ALL_KINDS);
            let kinds = if meets & receivers == 0 { receivers } else { meets & receivers };
            // A script that looks a name up itself must keep getting the text.
            let basis = if meets_names { Basis::UsedAsName } else { Basis::UsedAsNode };
            found.push(NodeParameter { request, name, kinds, container, basis });
        }
        found
    }
}
