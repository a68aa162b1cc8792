//! Runs a script's `picture` block. It only looks, and runs outside the run's events, so it changes no hash.

use super::observer::request_fields;
use crate::machine::{Act, Host, Machine, State};
use crate::node::{Deployment, list_of};
use crate::picture::{self, Given};
use crate::program::Known;
use crate::{Script, Value, Wrong};
use netsplit_common::picture::{Body, LatestRequest, Picture};
use netsplit_sim::trace::MessageRow;
use netsplit_sim::{NodeId, Time, World, told};

/// A picture has at most so many marks.
const MOST_MARKS: usize = 2_000;

/// The picture of this moment. After a mistake it has what was drawn before, and its caption names the mistake.
pub(super) fn picture(world: &World<Script>, latest: Option<&LatestRequest<Script>>) -> Option<Picture> {
    let deployment = &*world.ids().find_map(|node| world.view(node))?.deployment;
    let ((kind, handler), program) = (deployment.design.picture.as_ref()?, &deployment.design.program);
    let mut drawing = Drawing { world, deployment, latest, picture: picture::empty(*kind)?, marks: 0 };
    if let Body::Ruler(ruler) = &mut drawing.picture.body {
        ruler.now = world.now();
    }
    let done = Machine::new(program, State::default(), &mut drawing).naming(&deployment.names).run(handler, []);
    let Err(mistake) = done else { return Some(drawing.picture) };
    let ((line, _), what) = (mistake.place(&program.text), &mistake.what);
    Some(drawing.picture.captioned(told!([what], "Line {line} of the script: {what}", "脚本第 {line} 行：{what}")))
}

struct Drawing<'a> {
    world: &'a World<Script>,
    deployment: &'a Deployment,
    latest: Option<&'a LatestRequest<'a, Script>>,
    picture: Picture,
    marks: usize,
}

fn millis(time: Time) -> i64 {
    (time.0 / 1_000_000) as i64
}

/// The latest request, with the messages that it has set off.
fn request(latest: &LatestRequest<Script>) -> Value {
    let message = |row: &MessageRow| {
        let fields = [
            ("name", Value::text(row.tag.name)),
            ("from", Value::Node(row.name.from)),
            ("to", Value::Node(row.name.to)),
        ];
        Value::map(fields.into_iter().map(|(name, value)| (Value::text(name), value)).collect())
    };
    let mut fields = request_fields(latest.op, latest.node, latest.answer);
    fields.insert(Value::text("messages"), Value::list(latest.messages().into_iter().map(message).collect()));
    Value::map(fields)
}

/// Lists of nodes have the crashed ones too, so that these keep their places.
impl Host for Drawing<'_> {
    fn known(&self, known: Known) -> Value {
        match known {
            Known::Nodes => list_of(self.world.ids()),
            Known::Asked => Value::list(self.latest.map(request).into_iter().collect()),
            Known::Answered => {
                Value::list(self.latest.filter(|it| it.answer.is_some()).map(request).into_iter().collect())
            }
            Known::Calm | Known::Me | Known::Peers | Known::Request => Value::None,
        }
    }
    fn members(&self, kind: u16) -> Value {
        list_of(self.deployment.members(kind))
    }
    fn first(&self, kind: u16) -> Option<NodeId> {
        self.deployment.members(kind).next()
    }
    fn act(&mut self, _act: Act) -> Result<(), Wrong> {
        Err(Wrong(told!("a picture only looks and draws", "图只能观察和绘制，不能操作")))
    }
    fn has_bug(&self, bug: u16) -> bool {
        self.deployment.bugs.on(usize::from(bug))
    }
    fn clock(&self) -> i64 {
        millis(self.world.now())
    }
    fn look(&self, node: NodeId, name: &str) -> Result<Value, Wrong> {
        match (self.world.has(node).then(|| self.world.view(node)).flatten(), name) {
            (view, "up") => Ok(Value::Bool(view.is_some())),
            (None, _) => Ok(Value::None),
            (Some(view), "clock") if view.value(name).is_none() => {
                Ok(Value::Number(millis(self.world.clock(node).read(self.world.now()))))
            }
            (Some(view), _) => view.look(name),
        }
    }
    fn draw(&mut self, mark: usize, values: &[Value]) -> Result<(), Wrong> {
        self.marks += 1;
        if self.marks > MOST_MARKS {
            return Err(Wrong(told!("a picture can have {MOST_MARKS} marks", "一幅图最多 {MOST_MARKS} 个图形")));
        }
        let mark = picture::marks(self.picture.kind()).nth(mark).expect("the reader has numbered this kind's marks");
        picture::draw(&mut self.picture, &Given { mark, values, names: &self.deployment.names })
    }
}
