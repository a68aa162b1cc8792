//! Runs a script's `picture` block. It only looks, and runs outside the run's events, so it changes no hash.

use crate::machine::{Act, Host, Machine, State};
use crate::node::{Deployment, list_of};
use crate::picture::{self, Given};
use crate::program::Known;
use crate::{Script, Value, Wrong};
use netsplit_common::picture::{Body, Picture};
use netsplit_sim::{NodeId, Time, World, told};

/// A picture has at most so many marks.
const MOST_MARKS: usize = 2_000;

/// The picture of this moment. After a mistake it has what was drawn before, and its caption names the mistake.
pub(super) fn picture(world: &World<Script>) -> Option<Picture> {
    let deployment = &*world.ids().find_map(|node| world.view(node))?.deployment;
    let ((kind, handler), program) = (deployment.design.picture.as_ref()?, &deployment.design.program);
    let mut drawing = Drawing { world, deployment, picture: picture::empty(*kind)?, marks: 0 };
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
    picture: Picture,
    marks: usize,
}

fn millis(time: Time) -> i64 {
    (time.0 / 1_000_000) as i64
}

/// Lists of nodes have the crashed ones too, so that these keep their places.
impl Host for Drawing<'_> {
    fn known(&self, known: Known) -> Value {
        match known {
            Known::Nodes => list_of(self.world.ids()),
            Known::Asked | Known::Answered => Value::list(Vec::new()),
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
