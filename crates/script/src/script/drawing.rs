//! Runs a script's `picture` block. It only looks, and runs outside the run's events, so it changes no hash.

use super::observer::request_fields;
use crate::machine::{Act, Host, Machine, State};
use crate::node::{Deployment, list_of};
use crate::picture::{self, Given};
use crate::program::Known;
use crate::read::DURABLE;
use crate::{Script, Value, Wrong};
use netsplit_common::picture::{Body, LatestRequest, Picture};
use netsplit_sim::trace::MessageRow;
use netsplit_sim::{NodeId, Time, World, told};
use serde_json::Value as Json;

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
fn request(latest: &LatestRequest<Script>, deployment: &Deployment) -> Value {
    let message = |row: &MessageRow| {
        let fields = [
            ("name", Value::text(row.tag.name)),
            ("from", Value::Node(row.name.from)),
            ("to", Value::Node(row.name.to)),
        ];
        Value::map(fields.into_iter().map(|(name, value)| (Value::text(name), value)).collect())
    };
    let mut fields = request_fields(&deployment.observed(latest.op), latest.node, latest.answer);
    fields.insert(Value::text("messages"), Value::list(latest.messages().into_iter().map(message).collect()));
    Value::map(fields)
}

/// A variable on the disk of a crashed node. The engine shows that disk only serialised, so a node in it is a number.
fn kept(world: &World<Script>, node: NodeId, name: &str) -> Value {
    fn value(json: &Json) -> Value {
        match json {
            Json::Null => Value::None,
            Json::Bool(is) => Value::Bool(*is),
            Json::Number(number) => number.as_i64().map_or(Value::None, Value::Number),
            Json::String(text) => Value::text(text),
            Json::Array(items) => Value::list(items.iter().map(value).collect()),
            Json::Object(pairs) => Value::map(pairs.iter().map(|(key, it)| (Value::text(key), value(it))).collect()),
        }
    }
    let disk = serde_json::to_value(world.node(node).disk()).unwrap_or_default();
    disk.get(name).map_or(Value::None, value)
}

/// Lists of nodes have the crashed ones too, so that these keep their places.
impl Host for Drawing<'_> {
    fn known(&self, known: Known) -> Value {
        match known {
            Known::Nodes => list_of(self.world.ids()),
            Known::Asked => Value::list(self.latest.map(|it| request(it, self.deployment)).into_iter().collect()),
            Known::Answered => Value::list(
                self.latest
                    .filter(|it| it.answer.is_some())
                    .map(|it| request(it, self.deployment))
                    .into_iter()
                    .collect(),
            ),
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
        if let Some(name) = name.strip_prefix(DURABLE).filter(|_| self.world.has(node)) {
            return self.world.view(node).map_or_else(|| Ok(kept(self.world, node, name)), |view| view.look(name));
        }
        match (self.world.has(node).then(|| self.world.view(node)).flatten(), name) {
            (view, "up") => Ok(Value::Bool(view.is_some())),
            (None, _) => Ok(Value::None),
            (Some(view), "clock") if view.value(name).is_none() => {
                Ok(Value::Number(millis(self.world.clock(node).read(self.world.now()))))
            }
            (Some(view), "sending") if view.value(name).is_none() => {
                let own = self.world.in_flight().filter(|(_, mail)| mail.name.from == node);
                Ok(Value::list(own.map(|(_, mail)| Value::text(mail.body.name)).collect()))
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
        picture::draw(
            &mut self.picture,
            &Given { mark, values, names: &self.deployment.names, nodes: self.world.size() },
        )
    }
}

#[cfg(test)]
mod tests {
    use crate::script::Config;
    use crate::{Script, design};
    use netsplit_lab::{Lab, Plan, n};

    const COUNTER: &str = "memory count = 0\non start { start timer tick in 10ms }\non timer tick { count += 1 }\n";
    const GRID: &str = "picture grid {
        draw title(\"has\")
        for node in nodes { if node.up { draw cell(node, \"count\", {value: node.count}) } }
        draw caption(nodes[0] + \" counts\")
    }\n";

    fn start(script: String) -> Lab<Script> {
        Plan::of(&[2]).config(Config { script, exam: String::new() }).start()
    }
    fn first_mistake(script: &str) -> String {
        design(&format!("{COUNTER}{script}")).unwrap_err()[0].what.en.clone()
    }

    #[test]
    fn a_picture_shows_the_variables_of_the_moment() {
        let mut lab = start(format!("{COUNTER}{GRID}"));
        assert_eq!(lab.run(5).picture(), ["n1 counts", "n1 has count: 0", "n2 has count: 0"]);
        assert_eq!(lab.run(10).crash(n(1)).picture(), ["n1 counts", "n2 has count: 1"]);
    }

    #[test]
    fn a_picture_changes_no_hash_and_no_line() {
        let hash = |script: String| start(script).run(50).world().hash();
        assert_eq!(hash(format!("{GRID}{COUNTER}")), hash(COUNTER.to_owned()));
        let lines = |script: &str| design(script).unwrap().program.lines.len();
        assert_eq!(lines(&format!("{GRID}{COUNTER}")), lines(COUNTER));
    }

    #[test]
    fn the_manual_has_every_mark_and_an_example_that_is_read() {
        let manual = std::fs::read_to_string("../../../docs/protocols/script.md").unwrap().replace('\r', "");
        let section = manual.split("\n## ").find(|section| section.starts_with("Pictures")).unwrap();
        let plain = section.replace(['[', ']'], "");
        for mark in crate::picture::kinds().flat_map(crate::picture::marks) {
            assert!(plain.contains(&format!("`{}({})`", mark.name, mark.takes.join(", "))), "{mark:?}");
        }
        let example: Vec<&str> = section.lines().filter(|line| line.starts_with("    ")).collect();
        assert_eq!(start(example.join("\n").replace("{}", "{me}")).run(1).picture()[0], "n1 has heard of n1: yes");
    }

    #[test]
    fn its_words_stay_free_as_names() {
        let script = "memory picture = 1\nmemory draw = 2\nfunction cell() { draw = picture\npicture = draw }";
        assert!(design(script).is_ok());
        assert!(design("function draw(x) { }\non start { draw(1) }").is_ok());
    }

    #[test]
    fn a_mistake_is_named_before_the_run_if_it_can_be() {
        assert_eq!(first_mistake("picture gird { }"), "there is no picture `gird`: did you mean `grid`?");
        assert_eq!(first_mistake("picture grid { draw cel(1) }"), "there is no mark `cel`: did you mean `cell`?");
        assert_eq!(first_mistake("picture grid { draw cell(1) }"), "write `draw cell(node, column, label, emphasis)`");
        assert_eq!(first_mistake("function f() { draw cell(1) }"), "only a `picture` can draw");
        assert!(first_mistake("picture grid { }\npicture grid { }").starts_with("a script has one `picture`"));
        assert!(first_mistake("ghost g = 1\npicture grid { g = 2 }").starts_with("a picture does not know `g`"));
    }

    #[test]
    fn a_mistake_in_drawing_is_the_caption_and_stops_no_node() {
        let caption = |steps: &str| start(format!("{COUNTER}picture grid {{ {steps} }}")).run(20).picture()[0].clone();
        assert_eq!(caption("draw cell(7, 1, 1)"), "Line 4 of the script: `node` of `cell` must be a node, not 7");
        assert!(caption("while true { }").starts_with("Line 4 of the script: this takes too long"));
        assert!(caption("for i in 0..9999 { draw cell(nodes[0], i, i) }").ends_with("a picture can have 2000 marks"));
    }
}
