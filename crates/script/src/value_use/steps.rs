//! Goes through the handlers and their steps.

use super::{Analysis, DEEPEST, MOST_CONSTANTS, Name, Use};
use crate::exam::Domain;
use crate::parameter::Container;
use crate::program::{Block, Deed, Handler, Message, Place, Variable};
use crate::value::Value;

impl<'a> Analysis<'a> {
    pub(super) fn listed(&self, request: &str, name: &str) -> Option<&'a Domain> {
        self.design.parameter_values.iter().find(|it| it.request == request && it.name == name).map(|it| &it.values)
    }

    pub(super) fn script(&mut self) {
        let design = self.design;
        let disk = (0..).map(Variable::Disk).zip(&design.disk.first);
        let memory = (0..).map(Variable::Memory).zip(&design.memory.first);
        let ghosts = (0..).map(Variable::Ghost).zip(&design.ghosts.first);
        for (variable, first) in disk.chain(memory).chain(ghosts) {
            let (variable, first) = (self.variable(variable), self.expression(first));
            self.unite(variable, first);
        }
        for start in design.start.iter().chain(design.kinds.iter().flat_map(|kind| &kind.start)) {
            self.run(start, Vec::new(), None);
        }
        for Message { name: request, fields, handler } in &design.requests {
            let given = fields.iter().map(|name| self.parameter(request, name)).collect();
            self.run(handler, given, None);
        }
        for Message { name, fields, handler } in &design.messages {
            let mut given: Vec<usize> = (0..fields.len()).map(|place| self.named(Name::Carried(name, place))).collect();
            given.push(self.node());
            self.run(handler, given, None);
        }
        for (name, handler) in &design.timers {
            let arguments = self.named(Name::Timer(name));
            let given = (0..handler.places.into()).map(|place| self.nth(arguments, place)).collect();
            self.run(handler, given, None);
        }
        let checked: Vec<&str> = design.timeless().collect();
        for invariant in design.invariants.iter().filter(|it| checked.contains(&it.name)) {
            self.run(&invariant.handler, Vec::new(), None);
        }
        self.state.has_changed = true;
    }

    fn parameter(&mut self, request: &'static str, name: &'static str) -> usize {
        let group = self.named(Name::Parameter(request, name));
        let mut values = Vec::new();
        match self.listed(request, name) {
            Some(Domain::Between(least, most)) if most.abs_diff(*least) < MOST_CONSTANTS => {
                values.extend((*least..=*most).map(Value::Number));
            }
            Some(Domain::OneOf(listed)) if listed.iter().all(|it| !it.to_string().contains('{')) => {
                values.extend(listed.iter().cloned());
            }
            Some(_) => self.group(group).has_many_listed = true,
            None => {}
        }
        let mut taken: Vec<usize> = values.iter().map(|value| self.constant(value)).collect();
        if let Some(parameter) = self.design.node_parameter(request, name) {
            let node = self.node();
            taken.push(if parameter.container == Container::One { node } else { self.list_of(node) });
            self.group(group).is_map |= parameter.container == Container::Set;
        }
        taken.into_iter().fold(group, |group, other| self.unite(group, other))
    }

    fn run(&mut self, handler: &Handler, given: Vec<usize>, result: Option<usize>) {
        let locals = std::mem::replace(&mut self.state.locals, (0..).zip(given).collect());
        let result = std::mem::replace(&mut self.state.result, result);
        self.block(&handler.body);
        (self.state.locals, self.state.result) = (locals, result);
    }

    pub(super) fn call(&mut self, function: usize, given: Vec<usize>) -> usize {
        let is_new = !self.state.named.contains_key(&Name::Result(function));
        let result = self.named(Name::Result(function));
        for (place, value) in given.iter().enumerate() {
            let argument = self.named(Name::Argument(function, place));
            self.unite(argument, *value);
        }
        if is_new {
            let design = self.design;
            self.run(&design.functions[function], given, Some(result));
        }
        result
    }

    pub(super) fn variable(&mut self, variable: Variable) -> usize {
        let design = self.design;
        match variable {
            Variable::Disk(place) => self.named(Name::Variable(design.disk.names[usize::from(place)])),
            Variable::Memory(place) => self.named(Name::Variable(design.memory.names[usize::from(place)])),
            Variable::Ghost(place) => self.named(Name::Ghost(place)),
            Variable::Local(place) => {
                let fresh = self.fresh();
                *self.state.locals.entry(place).or_insert(fresh)
            }
        }
    }

    /// Runs something one level deeper, unless that is too deep.
    pub(super) fn deeper<T: Default>(&mut self, run: impl FnOnce(&mut Self) -> T) -> T {
        if self.state.depth >= DEEPEST {
            self.state.gave_up = true;
            return T::default();
        }
        self.state.depth += 1;
        let result = run(self);
        self.state.depth -= 1;
        result
    }

    fn block(&mut self, block: &Block) {
        self.deeper(|this| block.iter().for_each(|step| this.step(&step.deed)));
    }

    fn step(&mut self, deed: &Deed) {
        match deed {
            Deed::Let(place, value) => {
                let value = self.expression(value);
                self.state.locals.insert(*place, value);
            }
            Deed::Set(place, value) => {
                let (place, value) = (self.target(place), self.expression(value));
                self.unite(place, value);
            }
            Deed::Add(place, value) | Deed::Subtract(place, value) => {
                let (place, value) = (self.target(place), self.expression(value));
                self.sum(place, value);
            }
            Deed::If(branches, otherwise) => {
                for (condition, block) in branches {
                    self.used([condition], Use::Condition);
                    self.block(block);
                }
                self.block(otherwise);
            }
            Deed::While(condition, body) => {
                self.used([condition], Use::Condition);
                self.block(body);
            }
            Deed::Each(item, value, over, body) => {
                let of = self.expression(over);
                let key = self.item(of, !only_checks(body));
                self.state.locals.insert(*item, key);
                if let Some(place) = value {
                    let value = self.part(of, key, None);
                    self.state.locals.insert(*place, value);
                }
                self.block(body);
            }
            Deed::Count(place, from, to, body) => {
                self.used([from, to], Use::Computation);
                let number = self.computed();
                self.state.locals.insert(*place, number);
                self.block(body);
            }
            Deed::Return(Some(value)) => {
                let value = self.expression(value);
                self.unite(self.state.result.unwrap_or(value), value);
            }
            Deed::Send(message, given, to) => {
                let name = self.design.messages[usize::from(*message)].name;
                for (place, value) in given.iter().enumerate() {
                    let (carried, value) = (self.named(Name::Carried(name, place)), self.expression(value));
                    self.unite(carried, value);
                }
                self.expression(to);
            }
            Deed::Start(_, least, most) => self.used(most.iter().chain([least]), Use::Computation),
            Deed::Reply(value, request) => self.shown(value.iter().chain([request])),
            Deed::Refuse(reason, request) => self.shown([reason, request]),
            Deed::Fail(reason, nodes) => self.shown(nodes.iter().chain([reason])),
            Deed::Call(call) => self.shown([call]),
            Deed::Return(None) | Deed::Break | Deed::Continue | Deed::Stop(_) => {}
        }
    }

    fn target(&mut self, place: &Place) -> usize {
        let variable = self.variable(place.variable);
        place.path.iter().fold(variable, |of, key| self.at(of, key))
    }
}

/// Whether the body of a loop can only fail. Then the order of its turns makes no difference.
fn only_checks(body: &Block) -> bool {
    body.iter().all(|step| match &step.deed {
        Deed::Let(..) | Deed::Fail(..) | Deed::Continue => true,
        Deed::If(branches, otherwise) => branches.iter().all(|(_, block)| only_checks(block)) && only_checks(otherwise),
        Deed::Each(.., body) | Deed::Count(.., body) => only_checks(body),
        _ => false,
    })
}
