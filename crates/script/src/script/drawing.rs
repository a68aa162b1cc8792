//! Runs a script's `picture` and `moments` blocks. They only look, and run outside the run's events, so they change no hash.

use super::Judge;
use super::observer::request_fields;
use crate::code::Scope;
use crate::machine::{Act, Host, Machine, State};
use crate::node::{Deployment, list_of};
use crate::picture::logs::DrawnLogs;
use crate::picture::moments::Moment;
use crate::picture::phases::Rounds;
use crate::picture::{self, Given, Target};
use crate::program::{Handler, Known};
use crate::read::DURABLE;
use crate::{Disk, Letter, Mistake, Script, Value, Wrong};
use netsplit_common::any::{AnyRecording, AnyWorld};
use netsplit_common::picture::{Body, LatestRequest, Outgoing, Phases, Picture, PictureKind, Replayed};
use netsplit_parts::later;
use netsplit_sim::trace::MessageRow;
use netsplit_sim::{Bilingual, MsgId, MsgName, NodeId, Time, World, told};
use netsplit_text::SharedSort;

/// A picture has at most so many marks.
const MOST_MARKS: usize = 2_000;

/// The picture of this moment. After a mistake it has what was drawn before, and its caption names the mistake.
pub(super) fn picture(world: &World<Script>, latest: Option<&LatestRequest<Script>>) -> Option<Picture> {
    let sight = Sight { latest, ..Sight::of_running(world)? };
    let (target @ Target::Picture(kind), handler) = sight.deployment.design.picture.as_ref()? else { return None };
    let mut picture = picture::empty(*kind)?;
    if let Body::Ruler(ruler) = &mut picture.body {
        ruler.now = world.now();
    }
    if let Some(mistake) = sight.run(*target, handler, &mut |given| picture::draw(&mut picture, given)) {
        picture.caption = mistake;
    }
    Some(picture)
}

/// Adds an event of a replay to a script's `picture phases`.
pub(super) fn add_phases(phases: &mut Phases, event: &Replayed<Script>) {
    let Some(sight) = Sight::of_running(event.world) else { return };
    let Some((target @ Target::Picture(PictureKind::Phases), handler)) = &sight.deployment.design.picture else {
        return;
    };
    let mut rounds = Rounds::new(phases, event);
    let mistake = Sight { sent: &event.sent, ..sight }.run(*target, handler, &mut |given| rounds.draw(given));
    rounds.finish(mistake);
}

/// What a script's `picture logs` draws of a world of its recording. Nothing if it has none, or before the first event.
pub fn logs(recording: &dyn AnyRecording, world: &dyn AnyWorld) -> Option<DrawnLogs> {
    let sight = Sight::of_recorded(recording, world)?;
    let (Target::Logs, handler) = sight.deployment.design.picture.as_ref()? else { return None };
    let mut logs = DrawnLogs::default();
    if let Some(mistake) = sight.run(Target::Logs, handler, &mut |given| picture::logs::draw(&mut logs, given)) {
        logs.caption = Some(mistake);
    }
    Some(logs)
}

/// What a script's `moments` block marks in a world of its recording, in order.
///
/// # Errors
/// The block has made a mistake. The text names its line.
pub fn moments(recording: &dyn AnyRecording, world: &dyn AnyWorld) -> Result<Vec<Moment>, Bilingual> {
    let mut moments = Vec::new();
    if let Some(sight) = Sight::of_recorded(recording, world)
        && let Some(handler) = &sight.deployment.design.moments
        && let Some(mistake) =
            sight.run(Target::Moments, handler, &mut |given| picture::moments::mark(&mut moments, given))
    {
        return Err(mistake);
    }
    Ok(moments)
}

/// What a block can see.
#[derive(Clone, Copy)]
struct Sight<'a> {
    world: &'a World<Script>,
    deployment: &'a Deployment,
    latest: Option<&'a LatestRequest<'a, Script>>,
    /// The messages that left in the latest event. Only a replay knows them.
    sent: &'a [Outgoing<Letter>],
}

type AddMark<'a> = &'a mut dyn FnMut(&Given) -> Result<(), Wrong>;

impl<'a> Sight<'a> {
    /// Nothing while no node runs: only running nodes know their script.
    fn of_running(world: &'a World<Script>) -> Option<Self> {
        let deployment = &*world.ids().find_map(|node| world.view(node))?.deployment;
        Some(Sight { world, deployment, latest: None, sent: &[] })
    }

    fn of_recorded(recording: &'a dyn AnyRecording, world: &'a dyn AnyWorld) -> Option<Self> {
        let deployment = &**recording.monitor()?.downcast_ref::<Judge>()?.deployment.as_ref()?;
        Some(Sight { world: world.typed()?.downcast_ref()?, deployment, latest: None, sent: &[] })
    }

    /// Runs a block, and gives each mark to `add`. Returns its mistake in words.
    fn run(self, target: Target, handler: &Handler, add: AddMark) -> Option<Bilingual> {
        let Sight { world, deployment, latest, sent } = self;
        let design = &deployment.design;
        let drawing = &mut Drawing { world, deployment, latest, sent, target, add, marks: 0 };
        // The page draws every run with this, but only a script's run needs the machine, and has brought it.
        let done =
            later!(netsplit_script, |drawing: &mut Drawing<'_, '_>, handler: &Handler| -> Option<Box<Mistake>> {
                let Deployment { design, names, .. } = drawing.deployment;
                Machine::new(design, Scope::Picture, State::default(), drawing).naming(names).run(handler, []).err()
            });
        let mistake = done??;
        let ((line, _), what) = (mistake.place(&design.text), &mistake.what);
        Some(told!([what], "Line {line} of the script: {what}", "脚本第 {line} 行：{what}"))
    }
}

struct Drawing<'a, 'b> {
    world: &'a World<Script>,
    deployment: &'a Deployment,
    latest: Option<&'a LatestRequest<'a, Script>>,
    sent: &'a [Outgoing<Letter>],
    target: Target,
    add: AddMark<'b>,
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

/// A message as `node.sent` lists it.
fn outgoing(id: MsgId, name: MsgName, body: &Letter) -> Value {
    let mut fields = body.as_map(name);
    fields.insert(Value::text("id"), Value::Number(id.0.into()));
    Value::map(fields)
}

impl Drawing<'_, '_> {
    /// The messages that have left a node in the latest event.
    fn sent_by(&self, node: NodeId) -> Value {
        if self.target != Target::Moments {
            let own = self.sent.iter().filter(|it| it.sent.name.from == node);
            return Value::list(own.map(|it| outgoing(it.sent.id, it.sent.name, &it.body)).collect());
        }
        // Moments get only the world. It has each message until the time at which that arrives or is lost.
        let mut own = Vec::from_iter(self.world.in_flight().map(|(_, mail)| mail));
        own.retain(|mail| mail.name.from == node && mail.name.copy == 0 && mail.cause.0 + 1 == self.world.events());
        own.shared_sort_by_key(|mail| mail.id);
        Value::list(own.into_iter().map(|mail| outgoing(mail.id, mail.name, &mail.body)).collect())
    }
}

/// A variable on the disk of a crashed node.
fn kept(world: &World<Script>, node: NodeId, name: &str) -> Value {
    world.node(node).typed_disk().downcast_ref::<Disk>().and_then(|disk| disk.look(name).ok()).unwrap_or_default()
}

/// Lists of nodes have the crashed ones too, so that these keep their places.
impl Host for Drawing<'_, '_> {
    fn known(&mut self, known: Known) -> Value {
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
    fn clock(&mut self) -> i64 {
        millis(self.world.now())
    }
    fn look(&mut self, node: NodeId, name: &str) -> Result<Value, Wrong> {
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
            (Some(view), "sent") if view.value(name).is_none() => Ok(self.sent_by(node)),
            (Some(view), _) => view.look(name),
        }
    }
    fn draw(&mut self, mark: usize, values: &[Value]) -> Result<(), Wrong> {
        self.marks += 1;
        if self.marks > MOST_MARKS {
            return Err(Wrong(match self.target {
                Target::Moments => told!("a state can have {MOST_MARKS} moments", "一个状态最多 {MOST_MARKS} 个时刻"),
                _ => told!("a picture can have {MOST_MARKS} marks", "一幅图最多 {MOST_MARKS} 个图形"),
            }));
        }
        let mark = self.target.marks().nth(mark).expect("the reader has numbered this block's marks");
        (self.add)(&Given { mark, values, names: &self.deployment.names, nodes: self.world.size() })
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
        let lines = |script: &str| design(script).unwrap().lines.len();
        assert_eq!(lines(&format!("{GRID}{COUNTER}")), lines(COUNTER));
        let marked = format!("moments {{ mark major(nodes[0], nodes[0].count) }}\n{COUNTER}");
        assert_eq!((lines(&marked), hash(marked.clone())), (lines(COUNTER), hash(COUNTER.to_owned())));
    }

    #[test]
    fn the_manual_has_every_mark_and_an_example_that_is_read() {
        let manual = std::fs::read_to_string("../../../docs/protocols/script.md").unwrap().replace('\r', "");
        let section = manual.split("\n## ").find(|section| section.starts_with("Pictures")).unwrap();
        let plain = section.replace(['[', ']'], "");
        for mark in crate::picture::pictures().flat_map(crate::picture::Target::marks) {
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
        let script = "memory moments = 1\nmemory with = 2\nfunction majority(mark) { mark = with\nreturn mark }
            on moments { if moments == 1 { with = majority(moments) } }\neventually with { }";
        assert!(design(script).is_ok());
    }

    #[test]
    fn a_mistake_is_named_before_the_run_if_it_can_be() {
        assert_eq!(first_mistake("picture gird { }"), "there is no picture `gird`: did you mean `grid`?");
        assert_eq!(first_mistake("picture grid { draw cel(1) }"), "there is no mark `cel`: did you mean `cell`?");
        assert_eq!(first_mistake("picture grid { draw cell(1) }"), "write `draw cell(node, column, label, emphasis)`");
        assert_eq!(first_mistake("function f() { draw cell(1) }"), "only a `picture` can draw");
        assert_eq!(first_mistake("picture grid { mark major(1, 2) }"), "only `moments` can mark");
        assert_eq!(first_mistake("moments { draw caption(1) }"), "only a `picture` can draw");
        assert_eq!(first_mistake("moments { mark minor(1) }"), "write `mark minor(node, text, ended)`");
        assert!(first_mistake("moments { }\nmoments { }").starts_with("a script has one `moments`"));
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
