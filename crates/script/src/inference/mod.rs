//! Infers types, to learn which parameters of requests take nodes, which fields nothing can write, and where a list is misused.
//!
//! It runs every handler on types instead of values, with all branches, until no variable or message gains anything.
//! A function runs again at each call, so one that is called with nodes and with data does not mix them up.
//! The work is bounded. A script that exceeds the bound gets no conclusions, because they could be wrong.

mod expressions;
mod misuse;
mod steps;
mod types;
mod usage;

use crate::design::{Design, Sometimes};
use crate::mistake::Mistake;
use crate::parameter::{ALL_KINDS, Container, Kinds, NodeParameter};
use crate::program::{Message, Variable};
use misuse::Suspect;
use netsplit_sim::told;
use netsplit_text::words::nearest;
use std::ops::Range;
use std::sync::Arc;
use types::{Slot, Type};
use usage::Usages;

/// The bound on the sizes of all types that are computed.
const MOST_WORK: usize = 1_000_000;
/// The bound on expressions, blocks and calls within each other.
const DEEPEST: u32 = 100;

/// The parameters without a declared type that a script uses as nodes.
pub(crate) fn node_parameters(design: &Design) -> Vec<NodeParameter> {
    if Usages::new(design).is_empty() {
        return Vec::new();
    }
    // A `sometimes` must not change a run, so it has no say in what a handler gets.
    Inference::of(design, &[]).map_or(Vec::new(), |it| it.usages.node_parameters())
}

/// The places where the script reads a field, also in its picture and its moments. Nothing if it is too complex to tell.
pub(crate) fn field_reads(design: &Design) -> Option<Vec<FieldRead>> {
    let mut inference = Inference::of(design, &design.sometimes)?;
    for block in design.picture.iter().map(|(_, block)| block).chain(&design.moments) {
        inference.run(block, Vec::new());
    }
    Some(inference.reads)
}

/// Warns of each field that an invariant, a `sometimes` or an assertion reads, and that nothing can write. And of
/// each misused list.
pub(crate) fn warnings(design: &Design) -> Vec<Mistake> {
    let Some(Inference { mut reads, suspects, .. }) = Inference::of(design, &design.sometimes) else {
        return Vec::new();
    };
    reads.retain(|read| !read.may_exist);
    // In `a.b.c`, `c` is missing only because `b` is.
    reads.dedup_by(|next, first| next.span.start == first.span.end + 1);
    reads.iter().map(FieldRead::warning).chain(suspects.iter().filter_map(Suspect::warning)).collect()
}

/// A place where a field is read.
pub(crate) struct FieldRead {
    pub span: Range<u32>,
    pub name: Arc<str>,
    /// Whether an invariant, a `sometimes` or an assertion reads it.
    pub is_check: bool,
    /// The kinds of nodes whose variable it may be.
    pub nodes: Kinds,
    pub may_exist: bool,
    /// The fields that the value does have.
    pub others: Vec<Arc<str>>,
}

impl FieldRead {
    fn warning(&self) -> Mistake {
        let name = &self.name;
        let others: Vec<&str> = self.others.iter().map(|it| &**it).collect();
        let what = match nearest(name, &others) {
            Some(meant) => told!(
                "nothing writes the field `{name}` of this value, so it is always `none`: did you mean `{meant}`?",
                "没有代码写入此值的字段 `{name}`，因此它总是 `none`：是否指 `{meant}`？"
            ),
            None => told!(
                "nothing writes the field `{name}` of this value, so it is always `none`",
                "没有代码写入此值的字段 `{name}`，因此它总是 `none`"
            ),
        };
        Mistake { span: self.span.clone(), what }
    }
}

/// Where a value outlasts its handler.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Location {
    Variable(Variable),
    FirstValue(Variable),
    /// The list of what the messages of a name carry.
    Message(&'static str),
    /// The list of a timer's arguments.
    Timer(&'static str),
    /// An item of `asked` or `answered`.
    Request,
}

struct Inference<'a> {
    design: &'a Design,
    stored: Vec<(Location, Type)>,
    usages: Usages,
    reads: Vec<FieldRead>,
    suspects: Vec<Suspect>,
    /// The local variables of the running handler or function, and what it returns.
    locals: Vec<Type>,
    result: Type,
    /// The functions that are running.
    calls: Vec<usize>,
    is_check: bool,
    depth: u32,
    work: usize,
}

impl<'a> Inference<'a> {
    fn of(design: &'a Design, sometimes: &[Sometimes]) -> Option<Inference<'a>> {
        let mut inference = Inference {
            design,
            stored: Vec::new(),
            usages: Usages::new(design),
            reads: Vec::new(),
            suspects: Vec::new(),
            locals: Vec::new(),
            result: Type::default(),
            calls: Vec::new(),
            is_check: false,
            depth: 0,
            work: 0,
        };
        loop {
            let before = inference.stored.clone();
            inference.first_values();
            inference.handlers(sometimes);
            if inference.work > MOST_WORK {
                return None;
            }
            if inference.stored == before {
                return Some(inference);
            }
            // Only the last round has seen the whole types.
            inference.usages = Usages::new(design);
            inference.reads.clear();
        }
    }

    fn first_values(&mut self) {
        let design = self.design;
        let disk = (0..).map(Variable::Disk).zip(&design.disk.first);
        let memory = (0..).map(Variable::Memory).zip(&design.memory.first);
        let ghosts = (0..).map(Variable::Ghost).zip(&design.ghosts.first);
        for (variable, first) in disk.chain(memory).chain(ghosts) {
            let first = self.expression(first);
            self.store(Location::FirstValue(variable), &first);
            self.store(Location::Variable(variable), &first);
        }
    }

    fn handlers(&mut self, sometimes: &[Sometimes]) {
        let design = self.design;
        for start in design.start.iter().chain(design.kinds.iter().flat_map(|kind| &kind.start)) {
            self.run(start, Vec::new());
        }
        for request in &design.requests {
            self.request(request);
        }
        for message in &design.messages {
            let mut given = self.carried(Location::Message(message.name), message.fields.len());
            given.push(Type::node(ALL_KINDS));
            self.run(&message.handler, given);
        }
        for (name, handler) in &design.timers {
            let given = self.carried(Location::Timer(name), handler.places.into());
            self.run(handler, given);
        }
        self.is_check = true;
        for invariant in &design.invariants {
            self.run(&invariant.handler, Vec::new());
        }
        for Sometimes { condition, .. } in sometimes {
            self.expression(condition);
            self.locals.clear();
        }
        self.is_check = false;
    }

    fn request(&mut self, request: &Message) {
        let mut given = Vec::new();
        for name in request.fields {
            let mut value = Type::default();
            value.arguments.extend(self.usages.argument(request.name, name));
            if let Some(parameter) = self.design.node_parameter(request.name, name) {
                match parameter.container {
                    Container::One => value.nodes = parameter.kinds,
                    Container::List => value.put(Slot::Item, &Type::node(parameter.kinds)),
                    Container::Set => value.put(Slot::Key, &Type::node(parameter.kinds)),
                }
            }
            // In `asked`, this name is taken by the node that was asked.
            if *name != "node" {
                self.observe(name, &value);
            }
            given.push(value);
        }
        self.observe("node", &Type::node(ALL_KINDS));
        for name in ["request", "answer", "refused"] {
            self.observe(name, &Type::default());
        }
        self.run(&request.handler, given);
    }

    /// Adds a field to the items of `asked` and `answered`.
    fn observe(&mut self, name: &str, value: &Type) {
        let mut request = Type::default();
        request.put(Slot::Field(name.into()), value);
        self.store(Location::Request, &request);
    }

    fn carried(&mut self, location: Location, count: usize) -> Vec<Type> {
        let all = self.load(location);
        (0..count).map(|at| all.at(&Slot::Index(at))).collect()
    }

    fn load(&mut self, location: Location) -> Type {
        let found = match location {
            Location::Variable(Variable::Local(place)) => self.locals.get(usize::from(place)),
            _ => self.stored.iter().find(|(known, _)| *known == location).map(|(_, value)| value),
        };
        self.work += found.map_or(1, Type::size);
        found.cloned().unwrap_or_default()
    }

    fn store(&mut self, location: Location, value: &Type) {
        if let Location::Variable(Variable::Local(place)) = location {
            return self.local(place.into()).join(value);
        }
        match self.stored.iter_mut().find(|(known, _)| *known == location) {
            Some((_, known)) => known.join(value),
            None => self.stored.push((location, value.clone())),
        }
    }

    fn local(&mut self, place: usize) -> &mut Type {
        self.locals.resize(self.locals.len().max(place + 1), Type::default());
        &mut self.locals[place]
    }

    /// Counts a step, and says whether the bounds allow it.
    fn goes_on(&mut self) -> bool {
        self.work = if self.depth > DEEPEST { MOST_WORK + 1 } else { self.work + 1 };
        self.work <= MOST_WORK
    }
}
