//! Parses the `[puzzle]` of a lesson file. It plays the moves, so that an impossible one is reported at its line.

use super::Reader;
use super::lesson::{pair, text};
use super::question::problem;
use crate::by_hand::waiting;
use crate::capabilities::Capabilities;
use crate::file::value::{Fields, Read, Value};
use crate::model::Scenario;
use crate::names;
use crate::problem::Problem;
use crate::puzzle::{Effect, MessageAction, Move, Puzzle, RuleOff, WaitingMessage, open_by_hand, play_to_end, run_on};
use crate::session::Session;
use netsplit_conditions::SECOND_NAMES;
use netsplit_protocols::{Bug, Invariant};
use netsplit_sim::{Control, Localise, told};
use netsplit_text::Bilingual;
use netsplit_text::words::Misspelt;

/// A hint replays the solution many times, and somebody waits for it.
const MOST_MOVES: usize = 40;
const MOST_NODES: usize = 12;
/// An error lists at most so many messages.
const MOST_LISTED: usize = 20;

/// The keys beside `bug` or `change`.
const KEYS: [&str; 9] = ["text", "zh", "hint", "hint-zh", "why", "why-zh", "breaks", "start", "solution"];

const ON_MESSAGES: [(&str, MessageAction); 3] =
    [("deliver", MessageAction::Deliver), ("drop", MessageAction::Drop), ("duplicate", MessageAction::Duplicate)];

impl Reader<'_> {
    /// The puzzle, its text, and the scenario with the rule off and with its start.
    pub(super) fn puzzle(&self, value: &Value<'_, '_>) -> Read<(Puzzle, Bilingual, Scenario)> {
        let mut fields = value.clone().table()?;
        fields.knows(&KEYS);
        let (rule_off, scenario) = match fields.one_of(&["bug", "change"])? {
            ("bug", name) => {
                let bug = self.bug(&name)?;
                (RuleOff::Bug(bug), self.with_bug(bug).or_else(|reason| value.bad(problem(reason)))?)
            }
            (_, change) => {
                let question = self.question(&change, &mut fields)?;
                let scenario = question.changed.clone();
                (RuleOff::Change(Box::new(question)), scenario)
            }
        };
        let session = open(&scenario).or_else(|reason| value.bad(problem(reason)))?;
        // A change may add requests, which moves can name.
        let reader = Reader { about: session.about(), scenario: &scenario, doubts: self.doubts };
        reader.rest_of_puzzle(fields, value, rule_off, session)
    }

    /// Reads the texts and the moves, and makes those in the run with the rule off.
    fn rest_of_puzzle(
        &self,
        mut fields: Fields<'_, '_>,
        place: &Value<'_, '_>,
        rule_off: RuleOff,
        mut session: Box<dyn Session>,
    ) -> Read<(Puzzle, Bilingual, Scenario)> {
        let text = text(&mut fields)?;
        let hint = pair(&mut fields, "hint", "hint-zh")?;
        let why = pair(&mut fields, "why", "why-zh")?;
        let breaks = match (fields.get("breaks"), &rule_off) {
            (Some(given), _) => Some(self.invariant(given.text()?, &given)?),
            (None, RuleOff::Bug(bug)) => Some(self.invariant(bug.breaks, place)?),
            (None, RuleOff::Change(_)) => None,
        };
        let mut puzzle =
            Puzzle { rule_off, breaks, start: Vec::new(), start_events: 0, solution: Vec::new(), hint, why };
        let start = fields.get("start");
        if puzzle.effect() == Effect::Harmless {
            if let Some(moves) = start.or(fields.get("solution")) {
                return moves.bad(problem(told!("a harmless change has no moves", "无害的改动没有走法")));
            }
            fields.done()?;
            // Its argument stands beside the scenario's own run, with the change.
            let run = play_to_end(self.scenario).or_else(|error| place.bad(*error.problem))?;
            puzzle.start_events = run.cursor().events;
            return Ok((puzzle, text, self.scenario.clone()));
        }
        let mut solution = Some(fields.need("solution")?);
        fields.done()?;

        if let Some(list) = start {
            puzzle.start = self.moves(&list, &mut *session)?;
        }
        if session.violations().iter().any(|violation| puzzle.asks_for(violation)) {
            return place.bad(problem(told!(
                "the start already violates the invariant: move its last moves to `solution`",
                "开局已经违反了不变式：请把它的最后几步移到 `solution`"
            )));
        }
        // Time counts only while a run goes by itself, so no player could make a stall. The reader is shown it.
        if let Some(list) = solution.take_if(|_| puzzle.effect() == Effect::Stalls) {
            puzzle.start.extend(self.moves(&list, &mut *session)?);
            run_on(&mut *session);
        }
        let mut scenario = session.scenario().clone().with_deeds(session.interventions());
        scenario.until = scenario.until.max(session.cursor().time);
        puzzle.start_events = session.cursor().events;
        if let Some(list) = solution {
            puzzle.solution = self.moves(&list, &mut *session)?;
        }
        Ok((puzzle, text, scenario))
    }

    fn bug(&self, value: &Value<'_, '_>) -> Read<&'static Bug> {
        let name = value.text()?;
        if let Some(bug) = self.about.bugs.iter().find(|bug| bug.name == name) {
            return Ok(bug);
        }
        let known: Vec<_> = self.about.bugs.iter().map(|bug| bug.name).collect();
        value.bad(Problem::NoBug { protocol: self.about.name, bug: Misspelt::new(name, &known) })
    }

    fn invariant(&self, name: &str, place: &Value<'_, '_>) -> Read<&'static Invariant> {
        if let Some(invariant) = self.about.invariants.iter().find(|it| it.name == name) {
            return Ok(invariant);
        }
        let known: Vec<_> = self.about.invariants.iter().map(|it| it.name).collect();
        place.bad(Problem::NoInvariant { protocol: self.about.name, invariant: Misspelt::new(name, &known) })
    }

    fn with_bug(&self, bug: &Bug) -> Result<Scenario, Bilingual> {
        let mut scenario = self.scenario.clone();
        if !scenario.timeline.is_empty() || !scenario.workload.is_empty() {
            return Err(told!(
                "a puzzle's scenario cannot have a timeline or a workload: write the first moves in `start`",
                "谜题的场景不能有时间线或工作负载：请把开头的几步写在 `start` 中"
            ));
        }
        scenario.bugs.retain(|name| name != bug.name);
        scenario.bugs.push(bug.name.to_owned());
        Ok(scenario)
    }

    /// Reads a list of moves, and makes them.
    fn moves(&self, list: &Value<'_, '_>, session: &mut dyn Session) -> Read<Vec<Move>> {
        let entries = list.clone().list()?;
        if entries.len() > MOST_MOVES {
            return list.bad(problem(told!("write at most {MOST_MOVES} moves", "最多只能写 {MOST_MOVES} 步")));
        }
        let mut moves = Vec::new();
        for entry in entries {
            for next in self.entry(&entry, session)? {
                if !next.make(session) {
                    return entry.bad(problem(impossible_here(session)));
                }
                moves.push(next);
            }
        }
        Ok(moves)
    }

    /// One move, or two for both directions of a link.
    fn entry(&self, entry: &Value<'_, '_>, session: &dyn Session) -> Read<Vec<Move>> {
        let mut fields = entry.clone().table()?;
        for (key, action) in ON_MESSAGES {
            let second = SECOND_NAMES.iter().find(|(name, usual)| *usual == key && fields.inner().get(*name).is_some());
            let Some(tag) = fields.read(second.map_or(key, |(name, _)| name), Value::string)? else { continue };
            let [from, to] = self.ends(&mut fields)?;
            let skip = fields.read("skip", |value| value.whole(0..=MOST_MOVES))?.unwrap_or(0);
            fields.done()?;
            return Ok(vec![Move::Message(action, WaitingMessage { tag, from, to, skip })]);
        }
        let interventions = self.interventions(&mut fields)?;
        fields.done()?;
        for what in &interventions {
            if Control::of(what).is_some() {
                return entry.bad(problem(told!("a puzzle is always played by hand", "谜题始终是手动进行的")));
            }
            session.validate(what).or_else(|error| entry.bad(*error.problem))?;
        }
        Ok(interventions.into_iter().map(Move::Other).collect())
    }
}

fn open(scenario: &Scenario) -> Result<Box<dyn Session>, Bilingual> {
    if !Capabilities::of(scenario).can_play_by_hand || names::size(scenario) > MOST_NODES {
        return Err(told!(
            "a puzzle needs a protocol or a script, with at most {MOST_NODES} nodes",
            "谜题需要一个协议或脚本，且最多 {MOST_NODES} 个节点"
        ));
    }
    open_by_hand(scenario.clone()).map_err(|refusal| refusal.localise())
}

fn impossible_here(session: &dyn Session) -> Bilingual {
    let names = session.names();
    let mut messages = Vec::new();
    for mail in waiting(session).iter().take(MOST_LISTED) {
        messages.push(format!("{} {} → {}", mail.tag.name, names[mail.name.from.index()], names[mail.name.to.index()]));
    }
    let mut timers = Vec::new();
    for (node, name) in session.nodes().iter().zip(names) {
        timers.extend(node.timers.iter().map(|timer| format!("{name} {}", timer.name)));
    }
    told!(
        "this move is not possible here. Waiting messages: [{}]. Timers: [{}]",
        "此时无法走这一步。等待中的消息：[{}]。定时器：[{}]",
        messages.join(", "),
        timers.join(", ")
    )
}
