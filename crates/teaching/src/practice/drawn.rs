//! Problems about a drawn diagram.

use super::play::Play;
use super::wording::sentences;
use super::{Answer, Counted, Explanation, Field, Form, Problem, Quantity, Scene};
use netsplit_analysis::drawing::{Drawing, DrawnArrow, DrawnEvent, EventEffect};
use netsplit_protocols::DiagramKind;
use netsplit_protocols::picture::PictureKind;
use netsplit_run::drawing::Position;
use netsplit_run::{Scenario, open_unhashed};
use netsplit_sim::card::text;
use netsplit_text::{Bilingual, Localise, told, words};

/// The problem of a drawing whose numbers are hidden: a field at each event. Nothing if its numbers are shown, or it has none.
pub fn of_drawing(scenario: &Scenario) -> Option<Problem> {
    Drawn::of(scenario).filter(|drawn| drawn.drawing.is_exercise)?.ask_numbers()
}

/// A drawing, with its run played to the end.
pub(super) struct Drawn {
    pub drawing: Drawing,
    pub play: Play,
}

impl Drawn {
    pub fn of(scenario: &Scenario) -> Option<Drawn> {
        let drawing = Drawing::of(scenario)?;
        let mut play = Play { session: open_unhashed(scenario.clone()).ok()? };
        play.run_to(scenario.until);
        Some(Drawn { drawing, play })
    }

    /// The drawing as its scenario has it.
    pub fn figure(&self) -> Scene {
        self.play.scene(PictureKind::Diagram)
    }

    /// The drawing with its numbers and effects shown.
    pub fn solution(&self) -> Scene {
        let mut scene = self.figure();
        scene.scenario.drawing.is_exercise = false;
        scene
    }

    /// The same for a sentence about these events, of which the first matters most.
    pub fn solution_at(&self, explained: Vec<Position>) -> Scene {
        Scene { look: Vec::from_iter(explained.first().map(|at| at.node)), explained, ..self.solution() }
    }

    /// The name of the node at which an event happens.
    pub fn lane(&self, event: &DrawnEvent) -> &str {
        &self.drawing.lanes[event.at.node.index()]
    }

    /// An event's name, or its position if it has none of its own.
    pub fn label(&self, event: &DrawnEvent) -> Bilingual {
        let DrawnEvent { name, at, .. } = event;
        if name.is_empty() || self.drawing.events.iter().any(|other| other.name == *name && other.at != *at) {
            return told!("{}'s step {}", "{} 的第 {} 步", self.lane(event), at.step);
        }
        told!("{name}", "{name}")
    }

    /// The message that ends at an event, and the event that has sent it.
    pub fn arrival(&self, event: &DrawnEvent) -> Option<(&DrawnArrow, &DrawnEvent)> {
        let arrow = self.drawing.arrows.iter().find(|arrow| arrow.to == event.at)?;
        Some((arrow, self.drawing.event(arrow.from)?))
    }

    /// The events of each node in words, without anything that the protocol computes.
    pub fn in_words(&self, has_labels: bool) -> Bilingual {
        let mut lines = vec![told!("Each node's events, in order.", "各节点的事件依次如下。")];
        for (index, lane) in self.drawing.lanes.iter().enumerate() {
            let mut events = Vec::new();
            for event in self.drawing.events.iter().filter(|event| event.at.node.index() == index) {
                let (label, what) = (self.label(event), self.action(event, has_labels));
                events.push(if has_labels {
                    told!([label, what], "{label} ({what})", "{label}（{what}）")
                } else {
                    what
                });
            }
            if !events.is_empty() {
                let events = Bilingual::joined(&events, words(", ", "，"));
                lines.push(told!([events], "{lane}: {events}.", "{lane}：{events}。"));
            }
        }
        sentences(&lines)
    }

    fn action(&self, event: &DrawnEvent, has_labels: bool) -> Bilingual {
        if let Some((arrow, send)) = self.arrival(event) {
            let from = if has_labels { self.label(send) } else { told!("{}", "{}", self.lane(send)) };
            let what = content(arrow);
            return match event.is_lost {
                true => told!([what, from], "{what} from {from} is lost", "没有收到来自 {from} 的{what}"),
                false => told!([what, from], "receives {what} from {from}", "收到来自 {from} 的{what}"),
            };
        }
        match (self.drawing.notation.kind, self.sent(event)) {
            (DiagramKind::Snapshots, _) if event.effect == Some(EventEffect::Records) => {
                told!("starts a snapshot", "发起快照")
            }
            (_, None) => told!("local event", "本地事件"),
            (kind, Some(arrow)) => {
                let (what, to) = (content(arrow), &self.drawing.lanes[arrow.to.node.index()]);
                match kind {
                    DiagramKind::Broadcasts => told!([what], "broadcasts {what}", "广播{what}"),
                    _ => told!([what], "sends {what} to {to}", "向 {to} 发送{what}"),
                }
            }
        }
    }

    /// The first message that an event sends.
    fn sent(&self, event: &DrawnEvent) -> Option<&DrawnArrow> {
        self.drawing.arrows.iter().find(|arrow| arrow.from == event.at)
    }

    /// The events that have numbers, in the order of the run.
    fn numbered(&self) -> impl DoubleEndedIterator<Item = &DrawnEvent> {
        self.drawing.events.iter().filter(|event| !event.numbers.is_empty())
    }

    /// The numbers of an event's node before it.
    pub fn before(&self, event: &DrawnEvent) -> &[u64] {
        let previous = self.numbered().rfind(|other| other.at.node == event.at.node && other.at < event.at);
        previous.map_or(&self.drawing.initial[event.at.node.index()], |previous| &previous.numbers)
    }

    /// The problem with a field at each event that has numbers.
    pub fn ask_numbers(self) -> Option<Problem> {
        let start = written(self.before(self.numbered().next()?));
        let (mut fields, mut key) = (Vec::new(), Vec::new());
        let counted =
            if self.drawing.notation.kind == DiagramKind::Snapshots { Counted::Money } else { Counted::Ticks };
        for event in self.numbered() {
            fields.push(Field {
                label: self.label(event),
                quantity: quantity(&event.numbers, counted),
                at: Some(event.at),
            });
            key.extend(signed(&event.numbers));
        }
        let question = match self.drawing.notation.kind {
            DiagramKind::Snapshots => {
                told!("How much money does the node have after each event?", "每个事件之后，该节点有多少钱？")
            }
            _ if fields[0].quantity.width() == 1 => {
                told!("What is the clock after each event?", "每个事件之后的时钟值是多少？")
            }
            _ => told!("What is the vector after each event?", "每个事件之后的向量是什么？"),
        };
        Some(Problem {
            given: self.conventions(&start),
            figure_in_words: self.in_words(true),
            question,
            figure: self.figure(),
            form: Form::Fields(fields),
            right: vec![Answer::Numbers(key)],
            explain: Box::new(move |answer| self.explain_numbers(answer)),
        })
    }

    fn conventions(&self, start: &str) -> Bilingual {
        let order = Bilingual::list(&self.drawing.lanes);
        let mut all = vec![match self.drawing.notation.kind {
            DiagramKind::Clocks if self.drawing.initial[0].len() == 1 => told!(
                "Each process has a Lamport clock, which begins at {start} and ticks by 1. Sending and receiving are events, too. A message carries the clock after its send.",
                "每个进程有一个 Lamport 时钟，从 {start} 开始，每次加 1。发送和接收也是事件。消息携带发送事件之后的时钟值。"
            ),
            DiagramKind::Clocks => told!(
                [order],
                "Each process has a vector clock, which begins at {start} and ticks by 1. Its entries are for {order}. Sending and receiving are events, too. A message carries the vector after its send.",
                "每个进程有一个向量时钟，从 {start} 开始，每次加 1，各分量依次对应 {order}。发送和接收也是事件。消息携带发送事件之后的向量。"
            ),
            DiagramKind::Broadcasts => told!(
                [order],
                "The processes use causal broadcast. A vector begins at {start}, and counts the broadcasts of {order} that its process has delivered. A process delivers its own at once.",
                "各进程使用因果广播。向量从 {start} 开始，依次记录本进程已交付 {order} 的多少条广播。进程立即交付自己的广播。"
            ),
            DiagramKind::Snapshots => told!(
                "Each node begins with {start}. Money leaves a node when it is sent. Markers carry no money.",
                "每个节点起初有 {start}。钱一经发出就从节点扣除。标记不携带钱。"
            ),
        }];
        let bugs = &self.play.session.scenario().bugs;
        for bug in self.play.session.about().bugs.iter().filter(|bug| bugs.iter().any(|on| on == bug.name)) {
            let (name, what) = (bug.name, bug.what.localise());
            all.push(told!([what], "The bug `{name}` is on. {what}", "已开启 Bug `{name}`。{what}"));
        }
        sentences(&all)
    }

    /// Explains the first wrong field, whose causes are all right. If there is none, it explains the last arrival.
    fn explain_numbers(&self, answer: &Answer) -> Option<Explanation> {
        let (mut rest, mut wrong) = (answer.numbers(), None);
        for event in self.numbered() {
            let (typed, later) = rest.split_at_checked(event.numbers.len())?;
            if typed != signed(&event.numbers) {
                wrong = Some((event, typed));
                break;
            }
            rest = later;
        }
        let last_arrival = self.numbered().rfind(|event| self.arrival(event).is_some());
        let event = wrong.map(|(event, _)| event).or(last_arrival).or(self.numbered().next_back())?;
        let (label, change) = (self.label(event), self.change(event));
        let mut all = Vec::from_iter(wrong.and_then(|(_, typed)| self.mistake(event, typed)));
        all.push(told!([label, change], "At {label}, {change}.", "在 {label} 处，{change}。"));
        Some(Explanation { sentence: sentences(&all), scene: self.solution_at(vec![event.at]) })
    }

    fn has_bugs(&self) -> bool {
        !self.play.session.scenario().bugs.is_empty()
    }

    /// The usual mistake with clocks that gives the typed numbers, if there is one.
    fn mistake(&self, event: &DrawnEvent, typed: &[i64]) -> Option<Bilingual> {
        if self.drawing.notation.kind != DiagramKind::Clocks || self.has_bugs() {
            return None;
        }
        let own = event.at.node.index().min(typed.len() - 1);
        let (mut unticked, mut ticked) = (typed.to_vec(), typed.to_vec());
        unticked[own] = typed[own].saturating_sub(1);
        ticked[own] = typed[own].saturating_add(1);
        let (_, send) = self.arrival(event)?;
        if unticked == signed(self.before(event)) {
            Some(told!("The message's clock counts, too.", "消息携带的时钟也要算上。"))
        } else if ticked == signed(&event.numbers) {
            Some(told!("Receiving is an event, too.", "接收也是一个事件。"))
        } else if unticked == signed(&send.numbers) || typed == signed(&send.numbers) {
            Some(told!("The receiver's own clock counts, too.", "接收方自己的时钟也要算上。"))
        } else {
            None
        }
    }

    /// How an event's numbers come about.
    fn change(&self, event: &DrawnEvent) -> Bilingual {
        let (node, before, after) = (self.lane(event), written(self.before(event)), written(&event.numbers));
        let action = self.action(event, false);
        let (kind, is_vector) = (self.drawing.notation.kind, event.numbers.len() > 1);
        match (kind, self.arrival(event), &event.effect) {
            (_, _, Some(EventEffect::HoldsBack)) if before == after && !self.has_bugs() => told!(
                "{node} holds the message back, because an earlier one is missing, and stays at {after}",
                "{node} 因为缺少更早的消息而扣留这条消息，所以仍是 {after}"
            ),
            // A bug may break any of the rules below, so only the facts are told.
            _ if self.has_bugs() || kind == DiagramKind::Snapshots => match before == after {
                true => told!([action], "{node} stays at {after} ({action})", "{node} 仍是 {after}（{action}）"),
                false => told!(
                    [action],
                    "{node} goes from {before} to {after} ({action})",
                    "{node} 从 {before} 变为 {after}（{action}）"
                ),
            },
            (_, _, Some(EventEffect::Delivers(posts))) => {
                let posts = text(posts, &[]);
                told!(
                    [posts],
                    "{node} delivers {posts}, and counts only what it delivers: {before} becomes {after}",
                    "{node} 交付 {posts}，而它只对交付的广播计数：{before} 变为 {after}"
                )
            }
            (_, Some((_, send)), _) => {
                let carried = written(&send.numbers);
                match is_vector {
                    true => told!(
                        "{node} takes the larger of each entry of its {before} and the message's {carried}, and adds 1 to its own entry to get {after}",
                        "{node} 对自己的 {before} 和消息的 {carried} 逐个分量取较大值，再把自己的分量加 1，得到 {after}"
                    ),
                    false => told!(
                        "{node} takes the larger of its {before} and the message's {carried}, and adds 1 to get {after}",
                        "{node} 取自己的 {before} 和消息的 {carried} 中的较大值，再加 1，得到 {after}"
                    ),
                }
            }
            _ if is_vector => told!(
                "{node} receives nothing, and only adds 1 to its own entry: {before} becomes {after}",
                "{node} 没有收到消息，只把自己的分量加 1：{before} 变为 {after}"
            ),
            _ => told!(
                "{node} receives nothing, and only adds 1 to its clock: {before} becomes {after}",
                "{node} 没有收到消息，只把时钟加 1：{before} 变为 {after}"
            ),
        }
    }
}

/// What a message carries. Its Chinese follows a Chinese word.
fn content(arrow: &DrawnArrow) -> Bilingual {
    match &arrow.value {
        Some(value) => told!("{}", " {}", value.text),
        None if arrow.is_marker => told!("a marker", "标记"),
        None => told!("a message", "消息"),
    }
}

fn quantity(numbers: &[u64], counted: Counted) -> Quantity {
    if numbers.len() == 1 { Quantity::Number(counted) } else { Quantity::Vector(numbers.len()) }
}

fn signed(numbers: &[u64]) -> Vec<i64> {
    numbers.iter().map(|number| *number as i64).collect()
}

/// A clock as it stands in a sentence.
pub(super) fn written(numbers: &[u64]) -> String {
    quantity(numbers, Counted::Ticks).write(&signed(numbers))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::practice::draw::Draw;
    use netsplit_analysis::drawing::{Anchor, DrawingEdit};
    use netsplit_run::drawing::is_exercise;
    use netsplit_sim::NodeId;

    fn exercise(protocol: &str, rest: &str) -> Scenario {
        let head = "picture = 'diagram'\nconfig = { textbook = true, spontaneous = false }\ndrawing.exercise = true";
        netsplit_run::file::parse(&format!("protocol = '{protocol}'\n{head}\n{rest}")).unwrap()
    }

    /// Random strokes, which also lose messages.
    fn scribbled(mut scenario: Scenario) -> Scenario {
        let mut draw = Draw::new(&scenario.protocol, 1);
        for stroke in 0..12 {
            let step = draw.within(1..=9) as u32;
            let [from, to] = [step, step + 2].map(|step| Position { step, node: NodeId(draw.index(3) as u16) });
            let drawing = Drawing::of(&scenario).unwrap();
            let edit = match (stroke % 4, drawing.arrows.first()) {
                (0, _) => DrawingEdit::Dot(from),
                (3, Some(arrow)) => DrawingEdit::Lose(arrow.to),
                _ => DrawingEdit::Line(Anchor::Gap(from), Anchor::Gap(to)),
            };
            scenario = drawing.edited(&edit).map_or(scenario, |(edited, _)| edited);
        }
        scenario
    }

    #[test]
    fn every_sandbox_with_every_bug_is_a_problem_that_explains_each_field() {
        for protocol in ["lamport-clock", "vector-clock", "causal-broadcast", "chandy-lamport"] {
            let empty = exercise(protocol, "");
            assert!(of_drawing(&empty).is_none());
            let bugs = open_unhashed(empty.clone()).unwrap().about().bugs.iter().map(|bug| vec![bug.name.to_owned()]);
            for bugs in bugs.chain([Vec::new()]) {
                let mut scenario = empty.clone();
                scenario.bugs = bugs;
                let scenario = scribbled(scenario);
                let (drawing, problem) = (Drawing::of(&scenario).unwrap(), of_drawing(&scenario).unwrap());
                assert!(drawing.events.iter().any(|event| event.is_lost));
                assert!(scenario.bugs.iter().all(|bug| problem.given.en.contains(bug)));
                let filled = problem.form.filled(problem.key());
                assert_eq!(filled.len(), drawing.events.iter().filter(|event| !event.numbers.is_empty()).count());
                let mut place = 0;
                for (field, numbers) in filled {
                    assert_eq!(numbers, signed(&drawing.event(field.at.unwrap()).unwrap().numbers));
                    let mut typed = problem.key().numbers().to_vec();
                    typed[place..].fill(i64::MAX);
                    place += numbers.len();
                    let why = problem.explain(&Answer::Numbers(typed)).unwrap();
                    assert!(why.sentence.en.starts_with(&format!("At {},", field.label.en)), "{}", why.sentence.en);
                    assert!(is_exercise(&problem.figure.scenario) && !is_exercise(&why.scene.scenario));
                }
                assert!(of_drawing(&problem.explain(problem.key()).unwrap().scene.scenario).is_none());
            }
        }
    }

    #[test]
    fn the_largest_drawing_has_a_field_at_each_event() {
        let local = |nth| format!("{{ at = '{}0ms', invoke = 'n{}', op.local = {{}} }}", nth / 12 + 1, nth % 12 + 1);
        let events = Vec::from_iter((0..300).map(local)).join(",\n");
        let rest = format!("nodes.process = 12\ntimeline = [{{ at = '0ms', by-hand = true }}, {events}]");
        let problem = of_drawing(&exercise("vector-clock", &rest)).unwrap();
        assert_eq!((problem.form.fields().len(), problem.key().numbers().len()), (300, 3600));
        assert_eq!(
            problem.form.write(problem.key()).en.rsplit("; ").next(),
            Some("n12's step 25: [0,0,0,0,0,0,0,0,0,0,0,25]")
        );
    }
}
