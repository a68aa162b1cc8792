//! Holds the notes of a find against its run, and against a replay of the original.
//!
//! It reads the English sentences as a person would, and shares no code with whoever has chosen the facts. Of the seven protocols
//! that have a sentence for each rule, it checks all but those sentences.

use netsplit_analysis::picture::Act;
use netsplit_analysis::why::{Failure, Printer, ToldNote, ToldRun, notes_of_find, tell_failure, variables_after};
use netsplit_run::script::with_other_script;
use netsplit_run::state::tree;
use netsplit_run::{Link, OpNow, Recorded, Scenario, Session, View, file, gallery, link, open};
use netsplit_sim::trace::{Fate, MessageRow, What};
use netsplit_sim::{EventId, Intervention, InterventionKind, MsgId, NodeId, Target};
use netsplit_teaching::lesson::{OwnNotes, notes};
use serde_json::Value;
use std::ops::RangeInclusive;

/// The words of the textbook scripts that tell a message: its type, and the field whose value follows the words.
const SENT: [(&str, &str, Option<&str>); 7] = [
    ("asks for votes", "Prepare", None),
    ("votes yes", "Vote", None),
    ("votes no", "Vote", None),
    ("prepares ballot ", "Prepare", Some("ballot")),
    ("promises ", "Promise", Some("ballot")),
    ("rejects ", "Reject", Some("ballot")),
    ("proposes ", "Accept", Some("value")),
];
/// The checks replay a run many times. Of a find that shrinking has left longer than this, only the file is checked.
const MOST_EVENTS: u32 = 10_000;
/// Eight notes cannot tell all of more requests and faults than this.
const MOST_CAUSES: usize = 40;
const NONSENSE: [&str; 6] = ["commits none", "entry none", " – ", "mistake = ", "none instead of none", "takes a step"];

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Mistake {
    /// The run does not have what this clause tells.
    Untrue(String),
    /// The original would not do this.
    NotOriginal(String),
    /// No note says where the change acts, or one does not say how.
    Unexplained,
    /// The failure needs this, and no note tells it.
    Untold(String),
    /// The note's subject lacks what this clause tells, or has an act that the note does not tell.
    Subject(String),
    /// A note is cut off, has words without a meaning, or cannot be shown.
    Unreadable(String),
    /// Its link has so many characters, which is too long for a chat.
    LongLink(usize),
    /// Its link opens with other notes.
    OtherNotes,
}

/// The run up to its first violation, or else to its end.
pub fn played(scenario: &Scenario) -> Box<dyn Session> {
    let mut session = open(scenario.clone()).unwrap();
    session.advance(scenario.until, u32::MAX);
    session
}

fn told(find: &Scenario, original: &Scenario) -> ToldRun {
    let mut session = played(find);
    let failure = Failure::all(&*session).remove(0);
    tell_failure(&mut *session, &failure, Some(original))
}

pub fn mistakes_in_notes(find: &Scenario, original: &Scenario) -> Vec<Mistake> {
    mistakes(find, original, &told(find, original))
}

/// Shares a find as the page does, and opens the link.
pub fn mistakes_in_link(find: &Scenario, original: &Scenario) -> Vec<Mistake> {
    const SITE: &str = "https://somebody.github.io/netsplit/v/0.2.0/#";
    let find = Scenario { name: original.name.clone(), ..find.clone() };
    let (session, told) = (played(&find), notes_of_find(&find, Some(original)).unwrap());
    let (cursor, hash, view, branches) = (session.cursor(), session.hash(), View::default(), Default::default());
    let run = link::encode(&Link { scenario: find.clone(), interventions: Vec::new(), cursor, hash, view, branches });
    let held = OwnNotes::for_link(&notes::read(&told, Some(&find)).unwrap());
    let address = SITE.to_owned() + &link::lesson::with_moves(&link::lesson::encode(&held), &run.unwrap());

    let (text, _) = link::lesson::decode(&address).unwrap().unwrap();
    let opened = notes::read(&text, Some(&link::decode(&address).unwrap().scenario)).unwrap();
    let mut all = Vec::new();
    if address.len() > 1_500 {
        all.push(Mistake::LongLink(address.len()));
    }
    if notes_of_find(&opened.scenario, opened.original_to_tell().as_ref()) != Some(told) {
        all.push(Mistake::OtherNotes);
    }
    all
}

fn mistakes(find: &Scenario, original: &Scenario, told: &ToldRun) -> Vec<Mistake> {
    let session = played(find);
    let end = told.notes.last().unwrap().event;
    let is_textbook = original.script().unwrap().contains("\nmoments {");
    let mut all = unplaced(find, &told.file(&*session));
    if end.0 > MOST_EVENTS {
        return all;
    }
    let mut first = 0;
    for note in &told.notes {
        let reader = Reader { session: &*session, note, events: first..=note.event.0, end, is_textbook };
        all.extend(reader.mistakes());
        all.extend(reader.mistake_about_original(original));
        first = note.event.0 + 1;
    }
    if told.marked.is_empty() && told.original.as_ref().is_some_and(|it| it.blames_change()) {
        all.push(Mistake::Unexplained);
    }
    all.extend(untold_causes(&*session, told, is_textbook));
    all
}

fn unplaced(find: &Scenario, file: &str) -> Vec<Mistake> {
    let read = match notes::read(file, Some(find)) {
        Ok(read) => read,
        Err(error) => return vec![Mistake::Unreadable(error.to_string())],
    };
    let mut all = Vec::new();
    for placed in notes::place(&read.notes, &mut *open(find.clone()).unwrap()) {
        match placed {
            Ok(note) => all.extend(note.subject.missing.iter().map(|it| Mistake::Subject(format!("{it:?}")))),
            Err(why) => all.push(Mistake::Unreadable(format!("{why:?}"))),
        }
    }
    all
}

/// The word after each place at which a text has some words.
fn words_after<'a>(text: &'a str, words: &str) -> Vec<&'a str> {
    let word = |rest: &'a str| rest.split(|it: char| !it.is_alphanumeric() && it != '_').next().unwrap();
    text.split(&format!(" {words}")).skip(1).map(word).collect()
}

/// The nodes in `n1, n2 and n3`, up to the first other word.
fn nodes_in(session: &dyn Session, list: &str) -> Vec<NodeId> {
    let words = list.split([' ', ',', '.', ')']).filter(|word| !["", "and"].contains(word));
    words.map_while(|word| node(session, word)).collect()
}

fn node(session: &dyn Session, name: &str) -> Option<NodeId> {
    session.names().iter().position(|it| it == name).map(|index| NodeId(index as u16))
}

/// Each clause of a note's first sentence, once for each node that it is said of.
fn clauses<'a>(session: &dyn Session, note: &'a ToldNote) -> Vec<(Option<NodeId>, &'a str)> {
    let mut all = Vec::new();
    for clause in note.text.en.split(". ").next().unwrap().split("; ") {
        all.push((node(session, clause.split(' ').next().unwrap()), clause));
        if let Some((own, others)) = clause.split_once(", as does ").or(clause.split_once(", as do ")) {
            all.extend(nodes_in(session, others).into_iter().map(|other| (Some(other), own)));
        }
    }
    all
}

/// The part of some variables that `log[0].term` names.
fn at_place<'a>(variables: &'a Value, place: &str) -> &'a Value {
    let steps = place.split(['.', '[', ']']).filter(|step| !step.is_empty());
    steps.fold(variables, |value, step| match step.parse::<usize>() {
        Ok(index) if value.is_array() => &value[index],
        _ => &value[step],
    })
}

/// A message's fields, without the levels that only name its type.
fn fields(mut body: &Value, kind: &str) -> Value {
    while let Some(inner) = body.get(kind) {
        body = inner;
    }
    body.clone()
}

/// Reads one note.
struct Reader<'a> {
    session: &'a dyn Session,
    note: &'a ToldNote,
    /// Those since the note before.
    events: RangeInclusive<u32>,
    /// The event of the last note.
    end: EventId,
    is_textbook: bool,
}

impl Reader<'_> {
    fn mistakes(&self) -> Vec<Mistake> {
        let text = &self.note.text.en;
        let mut all = Vec::new();
        // A script's error may be longer than a whole note.
        let is_cut = text.ends_with('…') && !text.contains(" of the script: ");
        if is_cut || NONSENSE.iter().any(|words| text.contains(words)) {
            all.push(Mistake::Unreadable(text.clone()));
        }
        let mut told: Vec<Act> = Vec::new();
        for (node, clause) in clauses(self.session, self.note) {
            for candidates in node.map_or_else(|| self.missed(clause), |node| self.acts(node, clause)) {
                if candidates.is_empty() {
                    all.push(Mistake::Untrue(clause.to_owned()));
                } else if !candidates.iter().any(|act| self.note.acts.contains(act)) {
                    all.push(Mistake::Subject(clause.to_owned()));
                }
                told.extend(candidates);
            }
            if node.is_some_and(|node| !self.has_states(node, clause)) {
                all.push(Mistake::Untrue(clause.to_owned()));
            }
        }
        if text.contains("although a majority runs") && 2 * self.running() <= self.session.names().len() {
            all.push(Mistake::Untrue(text.clone()));
        }
        for act in self.note.acts.iter().filter(|act| self.is_textbook && !told.contains(act)) {
            if !self.is_named(*act) {
                all.push(Mistake::Subject(format!("{act:?} in: {text}")));
            }
        }
        all
    }

    /// Whether the note has a word for an act that no clause about a node tells.
    fn is_named(&self, act: Act) -> bool {
        let (trace, text) = (self.session.trace(), &self.note.text.en);
        let words = match act {
            Act::Message(id) => vec![trace.message(id).unwrap().tag.name],
            Act::Event(event) => match trace.faults().iter().find(|it| it.event == event).map(|it| it.kind) {
                Some(InterventionKind::Invoke) => vec!["has no answer to"],
                Some(InterventionKind::Clock) => vec!["clock"],
                Some(InterventionKind::Pause | InterventionKind::Resume) => vec!["is paused", "resumes"],
                Some(InterventionKind::Crash | InterventionKind::Restart) | None => Vec::new(),
                Some(_) => vec!["link", "partition", "network", "disk"],
            },
        };
        words.iter().any(|word| text.contains(word))
    }

    fn running(&self) -> usize {
        let nodes = (0..self.session.names().len() as u16).map(NodeId);
        let is_down = |node: &NodeId| {
            let own = self.session.trace().faults().iter().filter(|it| it.event <= self.end && it.aim.nodes == [*node]);
            let mut outages = own.filter(|it| it.kind.is_crash() || it.kind == InterventionKind::Restart);
            outages.next_back().is_some_and(|it| it.kind.is_crash())
        };
        nodes.filter(|node| !is_down(node)).count()
    }

    /// The events of a node since the note before.
    fn events(&self, node: NodeId, wanted: impl Fn(What) -> bool) -> Vec<EventId> {
        let all = self.session.trace().events_in(*self.events.start()..self.events.end() + 1);
        all.filter(|(_, row)| row.node == node && wanted(row.what)).map(|(event, _)| event).collect()
    }

    fn faults(&self, node: NodeId, kind: InterventionKind) -> Vec<EventId> {
        let faults = self.session.trace().faults();
        self.events(node, |what| matches!(what, What::Fault(index) if faults[index as usize].kind == kind))
    }

    fn messages(&self, wanted: impl Fn(MsgId, &MessageRow) -> bool) -> Vec<Act> {
        let trace = self.session.trace();
        let all = trace.messages_in(0..trace.sent_before(self.note.event.0 + 1));
        all.filter(|(id, row)| wanted(*id, row)).map(|(id, _)| Act::Message(id)).collect()
    }

    fn field(&self, id: MsgId, name: &str) -> Value {
        fields(&self.session.message(id).unwrap(), self.session.trace().message(id).unwrap().tag.name)[name].clone()
    }

    fn variables(&self, node: NodeId, event: EventId) -> Value {
        Value::Object(variables_after(self.session, node, event.0 + 1).unwrap_or_default())
    }

    fn printed(&self, value: &Value) -> String {
        Printer::new(self.session.names()).value(value)
    }

    /// For each message that a clause says never arrives, those that it can mean.
    fn missed(&self, clause: &str) -> Vec<Vec<Act>> {
        let Some((what, receivers)) = clause.split_once(" does not reach ") else { return Vec::new() };
        let (from, kind) = what.split_once("'s ").unwrap();
        let mut all = Vec::new();
        for to in nodes_in(self.session, receivers) {
            all.push(self.messages(|_, row| {
                let has_arrived = matches!(row.fate, Fate::Delivered(arrival) if arrival <= self.end);
                let is_on_link = Some(row.name.from) == node(self.session, from) && row.name.to == to;
                is_on_link && row.tag.name == kind && self.events.contains(&row.cause.0) && !has_arrived
            }));
        }
        all
    }

    /// For each act that a clause tells of a node, those that it can mean.
    fn acts(&self, node: NodeId, clause: &str) -> Vec<Vec<Act>> {
        let as_acts = |events: Vec<EventId>| Vec::from_iter(events.into_iter().map(Act::Event));
        let mut all = Vec::new();
        for (words, kind) in [(" crashes", InterventionKind::Crash), (" restarts", InterventionKind::Restart)] {
            if clause.contains(words) {
                all.push(as_acts(self.faults(node, kind)));
            }
        }
        for timer in words_after(clause, "times out (`") {
            all.push(as_acts(self.events(node, |what| matches!(what, What::Timer(name) if name == timer))));
        }
        for (words, is_asked_here) in [("the request `", true), ("answers `", false), ("completes `", false)] {
            for name in words_after(clause, words) {
                let mut ops = self.session.history();
                ops.retain(|op| op.node == node && (op.op.get(name).is_some() || op.op == name));
                ops.retain(|op| self.events.contains(&op.invoked.0.0));
                let is_answered_at_once =
                    ops.iter().all(|op| op.answer.as_ref().is_some_and(|it| it.0 == op.invoked.0));
                if is_asked_here || !ops.is_empty() && is_answered_at_once {
                    all.push(as_acts(ops.iter().map(|op| op.invoked.0).collect()));
                }
            }
        }
        let own = [(node, "gets its own ".to_owned())];
        let others = (0..).map(NodeId).zip(self.session.names()).map(|(from, name)| (from, format!("gets {name}'s ")));
        let without_lateness = clause.replace("'s earlier ", "'s ");
        for (from, words) in others.chain(own) {
            for kind in words_after(&without_lateness, &words) {
                all.push(self.messages(|_, row| {
                    let arrives = matches!(row.fate, Fate::Delivered(arrival) if self.events.contains(&arrival.0));
                    arrives && row.name.from == from && row.name.to == node && row.tag.name == kind
                }));
            }
        }
        if self.is_textbook {
            all.extend(self.sent(node, clause));
        }
        all
    }

    fn sent(&self, node: NodeId, clause: &str) -> Vec<Vec<Act>> {
        let is_sent = |row: &MessageRow, kind: &str| {
            row.name.from == node && row.name.copy == 0 && row.tag.name == kind && self.events.contains(&row.cause.0)
        };
        let mut all = Vec::new();
        for kind in words_after(clause, "sends ") {
            all.push(self.messages(|_, row| is_sent(row, kind)));
        }
        for (words, kind, field) in SENT {
            for value in words_after(clause, words).into_iter().filter(|value| *value != "from") {
                all.push(self.messages(|id, row| {
                    is_sent(row, kind)
                        && match field {
                            Some(field) => self.printed(&self.field(id, field)).trim_matches('"') == value,
                            None => kind != "Vote" || self.field(id, "ok") == (words == "votes yes"),
                        }
                }));
            }
        }
        all
    }

    /// Whether a node has had the states that a clause tells.
    fn has_states(&self, node: NodeId, clause: &str) -> bool {
        let has = |event: EventId, assignment: &str| {
            let (place, rest) = assignment.split_once(" = ").unwrap();
            // A long value is cut, and of a long list only the difference is told.
            let is_shortened = rest.contains('…') || rest.starts_with(place) || place.contains('"');
            is_shortened || rest.starts_with(&self.printed(at_place(&self.variables(node, event), place)))
        };
        let faults = self.session.trace().faults();
        let steps = self.events(node, |what| !matches!(what, What::Fault(it) if faults[it as usize].kind.is_crash()));
        let after = |words: &str| Vec::from_iter(clause.split(words).skip(1));
        let mut claims = Vec::new();
        for assignment in after(" sets ").into_iter().filter(|it| it.split(' ').nth(1) == Some("=")) {
            claims.push(steps.iter().any(|event| has(*event, assignment)));
        }
        for assignment in after(" has forgotten ").into_iter().filter(|it| !it.starts_with('`')) {
            claims.push(self.faults(node, InterventionKind::Restart).into_iter().any(|restart| {
                let mut crashes = faults.iter().filter(|it| it.kind.is_crash() && it.aim.nodes == [node]);
                let crash = crashes.rfind(|it| it.event < restart).unwrap().event;
                has(EventId(crash.0 - 1), assignment) && !has(restart, assignment)
            }));
        }
        if !self.is_textbook {
            return claims.into_iter().all(|it| it);
        }
        for value in words_after(clause, "accepts ").into_iter().filter(|value| !value.is_empty()) {
            claims.push(steps.iter().any(|event| self.variables(node, *event)["v_a"] == value));
        }
        for term in words_after(clause, "leads term ") {
            let is_in_term = |event| self.printed(&self.variables(node, event)["currentTerm"]) == term;
            claims.push(steps.iter().any(|it| is_in_term(*it) && has(*it, "role = \"leader\"")));
        }
        for (words, kind) in [("the votes of ", "Vote"), ("promises from ", "Promise")] {
            for from in after(words).into_iter().flat_map(|list| nodes_in(self.session, list)) {
                let is_it = |row: &MessageRow| row.name.from == from && row.name.to == node && row.tag.name == kind;
                let has_arrived = |row: &MessageRow| matches!(row.fate, Fate::Delivered(it) if it <= self.note.event);
                claims.push(from == node || !self.messages(|_, row| is_it(row) && has_arrived(row)).is_empty());
            }
        }
        if clause.contains(" chosen") && clause.contains("gets ") {
            claims.push(self.events.clone().any(|event| self.has_majority(node, EventId(event))));
        }
        claims.into_iter().all(|it| it)
    }

    /// Whether a majority has said that it accepts a proposer's ballot, or has noted that.
    fn has_majority(&self, proposer: NodeId, event: EventId) -> bool {
        let ballot = self.variables(proposer, event)["n"].clone();
        let has_accepted = |node: &NodeId| {
            let mut own = self.session.trace().events_in(0..event.0 + 1).filter(|(_, row)| row.node == *node);
            own.any(|(event, _)| self.variables(*node, event)["n_a"] == ballot)
        };
        let count = self.session.names().len();
        2 * (0..count as u16).map(NodeId).filter(has_accepted).count() > count
    }

    fn mistake_about_original(&self, original: &Scenario) -> Option<Mistake> {
        let (_, said) = self.note.text.en.split_once("The change acts here")?;
        let Some((_, claim)) = said.split(". ").next()?.split_once(": ") else { return Some(Mistake::Unexplained) };
        let claim = claim.split(", because ").next()?.trim_end_matches('.');
        let own = Step::of(self.session, self.session.scenario(), self.note.event).unwrap();
        let mended = with_other_script(self.session.scenario(), original.script()?).unwrap();
        let is_true =
            match (Step::of(self.session, &mended, self.note.event), claim.strip_prefix("the original would ")) {
                (Some(other), Some(deed)) => self.would(deed, &own, &other),
                (None, None) => true,
                _ => false,
            };
        (!is_true).then(|| Mistake::NotOriginal(claim.to_owned()))
    }

    /// Whether the `other` step has a deed that the run's `own` has not.
    fn would(&self, deed: &str, own: &Step, other: &Step) -> bool {
        let differs = |assignment: &str, own: &Value, other: &Value| {
            let place = assignment.split(" = ").next().unwrap();
            let (new, old) = (self.printed(at_place(other, place)), self.printed(at_place(own, place)));
            new != old && assignment == format!("{place} = {new} instead of {old}")
        };
        let receivers = |list: &str| nodes_in(self.session, list.split_once(" to ").unwrap().1);
        let timer = deed.split('`').nth(1).unwrap_or_default();
        match Vec::from_iter(deed.splitn(4, ' '))[..] {
            ["answer", ..] => {
                let is_told = |answer: &Value| {
                    let content = answer.as_object().and_then(|it| it.values().next()).unwrap_or(answer);
                    deed.trim_end_matches('"').ends_with(self.printed(content).trim_matches('"'))
                };
                own.answers != other.answers && other.answers.iter().any(is_told)
            }
            ["give", "no", ..] => other.answers.is_empty() && !own.answers.is_empty(),
            ["send", "no", kind, "in this step"] => other.of_kind(kind).is_empty() && !own.of_kind(kind).is_empty(),
            ["send", "no", kind, _] => receivers(deed).iter().all(|to| own.sends(kind, *to) && !other.sends(kind, *to)),
            ["send", count, kind, rest] if count.parse::<usize>().is_ok() => {
                let to = receivers(deed)[0];
                let [own, other] = [own, other].map(|it| it.of_kind(kind).iter().filter(|sent| sent.0 == to).count());
                own != other && count == other.to_string() && rest.ends_with(&format!(" instead of {own}"))
            }
            ["send", "other", kind, _] => own.of_kind(kind) != other.of_kind(kind),
            ["send", kind, "to", _] => receivers(deed).iter().all(|to| other.sends(kind, *to) && !own.sends(kind, *to)),
            ["send", kind, "with", assignment] => own.of_kind(kind).iter().any(|(to, sent)| {
                other.of_kind(kind).iter().any(|(other_to, other)| to == other_to && differs(assignment, sent, other))
            }),
            ["have", "another", ..] => own.variables[timer] != other.variables[timer],
            ["have", ..] => differs(&deed["have ".len()..], &own.variables, &other.variables),
            ["go", "on", ..] => own.variables.get("mistake").is_some() && other.variables.get("mistake").is_none(),
            ["start", ..] => other.timers.iter().any(|it| it.0 == timer && !own.timers.contains(it)),
            ["not", "start", ..] => own.timers.iter().any(|it| it.0 == timer && !other.timers.contains(it)),
            _ => false,
        }
    }
}

/// What a script does in an event.
#[derive(Default)]
struct Step {
    sent: Vec<(&'static str, NodeId, Value)>,
    answers: Vec<Value>,
    variables: Value,
    /// With the times at which they are due.
    timers: Vec<(&'static str, u64)>,
}

impl Step {
    /// Gives the script of another scenario all events of a run up to this one. Nothing if it does not happen then.
    fn of(session: &dyn Session, other: &Scenario, event: EventId) -> Option<Step> {
        let (other, names) = (open(other.clone()).unwrap(), session.names());
        let (Recorded::Run(run), Recorded::Run(other)) = (session.recorded(), other.recorded()) else {
            panic!("a log")
        };
        // Messages and answers may wait for the end of the event's write.
        let writes = session.trace().events().filter(|(_, row)| row.what == What::Durable && row.cause == event);
        let own = Vec::from_iter([event].into_iter().chain(writes.map(|(write, _)| write)));
        let last = own[own.len() - 1];
        let mut excerpts = run.excerpts(last.0 + 1);
        for node in 0..names.len() as u16 {
            excerpts.seat(NodeId(node), &*other.world_after(0));
        }
        let node = session.trace().event(event)?.node;
        let (mut step, mut bodies, mut answers) = (Step::default(), Vec::new(), Vec::new());
        let excerpt = excerpts.play_with_history(
            &Vec::from_iter((0..=last.0).map(EventId)),
            &mut |now, world| {
                if own.contains(&now) {
                    world.contents(&|_| true, &mut |id, content| bodies.push((id, tree(content.body, names))));
                }
                if now == event {
                    step.variables = tree(world.durable(node), names);
                    let memory = world.volatile(node).map(|it| tree(it, names)).unwrap_or_default();
                    for (name, value) in memory.as_object().into_iter().flatten() {
                        step.variables[name] = value.clone();
                    }
                    step.timers = world.timers(node).into_iter().map(|(name, _, due)| (name, due.0)).collect();
                }
            },
            &mut |op| answers.extend(op.answer.map(|(here, _, answer)| (here, tree(answer, names)))),
        );
        let is_own = |here: EventId| own.contains(&excerpt.came[here.index()]);
        for (id, body) in bodies {
            let row = excerpt.trace.message(id)?;
            if is_own(row.cause) {
                step.sent.push((row.tag.name, row.name.to, fields(&body, row.tag.name)));
            }
        }
        step.answers = answers.into_iter().filter(|(here, _)| is_own(*here)).map(|(_, answer)| answer).collect();
        excerpt.came.contains(&event).then_some(step)
    }

    fn of_kind(&self, kind: &str) -> Vec<(NodeId, &Value)> {
        self.sent.iter().filter(|it| it.0 == kind).map(|(_, to, fields)| (*to, fields)).collect()
    }

    fn sends(&self, kind: &str, to: NodeId) -> bool {
        self.sent.iter().any(|it| it.0 == kind && it.1 == to)
    }
}

/// The requests, timeouts and faults of the timeline without which the run does not fail so, if no note tells them.
fn untold_causes(session: &dyn Session, told: &ToldRun, is_textbook: bool) -> Vec<Mistake> {
    let (find, failure) = (session.scenario(), Failure::all(session)[0].name);
    let end = session.trace().event(told.notes[told.notes.len() - 1].event).unwrap().at;
    let all_clauses = Vec::from_iter(told.notes.iter().flat_map(|note| clauses(session, note)));
    let says = |words: &str| told.notes.iter().any(|note| note.text.en.contains(words));
    let says_of = |node: NodeId, words: &str| all_clauses.iter().any(|it| it.0 == Some(node) && it.1.contains(words));
    let mut all = Vec::new();
    if find.timeline.iter().filter(|it| it.what.kind() != InterventionKind::Deliver).count() > MOST_CAUSES {
        return all;
    }
    for (index, planned) in find.timeline.iter().enumerate() {
        let is_told = match &planned.what {
            Intervention::Invoke(Target::Node(node), _) => says_of(*node, "request `") || says_of(*node, "` with "),
            Intervention::Crash(Target::Node(node), ..) => says_of(*node, "crashes"),
            Intervention::Fire(Target::Node(node), _) if is_textbook => says_of(*node, "times out"),
            Intervention::Clock(..) => says("jumps ") || says("begins to run "),
            Intervention::Drop(_) | Intervention::Cut(..) | Intervention::Partition(_) => {
                ["does not reach", "is dropped", "is cut", "partition"].into_iter().any(says)
            }
            _ => true,
        };
        // A find of a stall may have a request that changes nothing, only so that the stall is judged.
        let is_refused = |op: &OpNow| {
            op.invoked.1 == planned.when.at && op.answer.as_ref().is_some_and(|it| it.2.get("refused").is_some())
        };
        let is_idle = planned.when.at >= end || session.history().iter().any(is_refused);
        if is_told || told.is_stall && is_idle {
            continue;
        }
        let mut without = find.clone();
        without.timeline.remove(index);
        if Failure::all(&*played(&without)).iter().all(|it| it.name != failure) {
            all.push(Mistake::Untold(format!("{:?}", planned.what)));
        }
    }
    // What a restart has lost is a cause if the original would keep it.
    for note in told.marked.iter().map(|index| &told.notes[*index].text.en) {
        if note.contains("restarts")
            && note.contains("would have")
            && !note.contains("= none instead")
            && !note.contains("has forgotten")
        {
            all.push(Mistake::Untold(note.clone()));
        }
    }
    all
}

#[test]
fn a_wrong_note_is_noticed() {
    let original = gallery::find("script/textbook-2pc").unwrap();
    let script =
        original.script().unwrap().replace("if state == \"working\" { state = \"aborted\" }", "state = \"aborted\"");
    let timeline = "{ at = '1ms', invoke = 'c1', op.begin = {} }, { at = '50ms', invoke = 'p1', op.give_up = {} }";
    let text = format!("timeline = [{timeline}]\nnetwork.latency = '1ms'\nprotocol.script = '''\n{script}'''");
    let find = file::parse(&text).unwrap();
    let right = told(&find, &original);
    assert_eq!(mistakes(&find, &original, &right), []);

    let with = |spoil: &dyn Fn(&mut ToldNote)| {
        let mut wrong = right.clone();
        wrong.notes.iter_mut().for_each(spoil);
        mistakes(&find, &original, &wrong)
    };
    let saying = |old: &str, new: &str| with(&|note| note.text.en = note.text.en.replace(old, new));
    let would = "the original would answer \"committed\"";
    assert_eq!(
        saying(would, "the original would answer \"prepared\""),
        [Mistake::NotOriginal("the original would answer \"prepared\"".to_owned())]
    );
    assert_eq!(saying(&format!(": {would}"), ""), [Mistake::Unexplained]);
    assert!(matches!(saying("votes yes", "votes no")[0], Mistake::Untrue(_)));
    assert!(matches!(saying("decides to commit", "crashes")[..], [Mistake::Untrue(_)]));
    assert!(matches!(saying("decides to commit", "gets A chosen and sets state = 1")[..], [Mistake::Untrue(_)]));
    assert!(matches!(saying("gets the request `begin` and ", "")[..], [Mistake::Subject(_), Mistake::Untold(_)]));
    assert!(matches!(with(&|note| note.acts.clear())[0], Mistake::Subject(_)));
    assert!(matches!(with(&|note| note.event.0 = right.notes[0].event.0)[0], Mistake::Unreadable(_)));
}
