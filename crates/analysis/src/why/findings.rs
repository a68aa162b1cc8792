//! Builds the story of a failure from the record of its run.
//!
//! `needs.rs` finds the events that the failure needs. Then `outline/` chooses and folds the steps, `mended/` finds
//! the step at which a bug or a change acts, `neighbour/` finds a small change that avoids the failure, `settings.rs` names an
//! unusual network, and `telling/` puts it all into words.

use super::code::{Code, Output};
use super::dispute::Held;
use super::failure::Failure;
use super::mended::original::OriginalRun;
use super::mended::{Culprit, Divergence, NoStep, blame, culprit, suspects};
use super::neighbour::{Neighbour, Search, Triggers};
use super::outline::Outline;
use super::outline::losses::Loss;
use super::outline::waits::Wait;
use super::record::request::{Outcome, Request};
use super::record::{Fault, Input, Record};
use super::settings::{lasting_change, unusual_settings};
use super::story::{Conflict, Story};
use super::telling::remarks::{awaited_text, loss_text, sums_text, waits_text};
use super::telling::steps::{arrows, story_steps};
use super::text::{Sentence, because, capitalised};
use super::value::path_text;
use crate::assumptions::{Assumption, Breach, breaches};
use netsplit_run::{Scenario, Session};
use netsplit_sim::{Bilingual, EventId, Localise, told};
use netsplit_text::words;

/// More broken assumptions would crowd out the contradiction.
const MOST_BREACHES: usize = 2;
/// So many values are named that the right rule would change.
const MOST_VALUES: usize = 2;

/// All that is found out about a failure, before it is put into words.
pub(super) struct Findings<'a> {
    pub session: &'a dyn Session,
    pub failure: &'a Failure,
    pub outline: Outline<'a>,
    /// The operations of the contradiction.
    requests: Vec<&'a Request>,
    held: Vec<Held>,
    pub waits: Vec<Wait<'a>>,
    /// Whether no set of events causes the failure, and whether it is told as a wait.
    is_timing: bool,
    is_wait: bool,
    /// What causes the failure, and the steps in which it acts.
    pub culprit: Option<Culprit>,
    pub divergences: Vec<Divergence>,
    /// Whether the run is too long to look for that step.
    is_too_long: bool,
    /// What becomes of the run with the original of its script, if that is known.
    pub original: Option<OriginalRun>,
    /// The step in which a value in dispute is lost.
    loss: Option<(EventId, Loss<'a>)>,
    triggers: Triggers,
    /// The unusual settings of the whole run, if the failure rests on them.
    settings: Option<Bilingual>,
    /// The assumptions that a person has broken before the failure.
    breaches: Vec<Breach>,
}

impl<'a> Findings<'a> {
    /// `needed` is a minimal set of events that causes the failure. `is_timing` says that no set does.
    /// The findings of replays can be added, and [`Findings::finish`] comes last.
    pub fn of(
        session: &'a dyn Session,
        failure: &'a Failure,
        record: &'a Record,
        code: &'a dyn Code,
        held: Vec<Held>,
        needed: Option<&'a [EventId]>,
        is_timing: bool,
    ) -> Findings<'a> {
        let requests: Vec<_> = record.requests.iter().filter(|it| failure.requests.contains(&it.invoked)).collect();
        let last = EventId(record.events.len() as u32 - 1);
        let is_served = requests.iter().any(|request| request.outcome == Outcome::Served);
        let last_answer = requests.iter().map(|request| request.event_by(last)).max().unwrap_or(last);
        let end = if is_served { last_answer } else { last };
        let is_wait = !is_served && (is_timing || failure.is_liveness || !requests.is_empty());
        let mut findings = Findings {
            session,
            failure,
            outline: Outline { record, code, end, needed, steps: Default::default() },
            requests,
            held,
            waits: Vec::new(),
            is_timing,
            is_wait,
            culprit: None,
            divergences: Vec::new(),
            is_too_long: false,
            original: None,
            loss: None,
            triggers: Triggers::default(),
            settings: None,
            breaches: Vec::new(),
        };
        findings.add_contradiction();
        findings.add_losses_and_waits(is_wait);
        findings.outline.add_run(is_wait);
        findings
    }

    /// Adds the faults, and the steps that the others name.
    pub fn finish(&mut self) {
        let outline = &mut self.outline;
        outline.add_faults();
        // No value leads from a wait back to its cause, so only a replay can rule out an early fault.
        if self.is_wait && self.triggers.has_untried {
            outline.add_last_faults();
        }
        outline.add_senders();
        outline.merge_crashes();
        if outline.steps.is_empty() {
            outline.require(outline.end);
        }
    }

    fn add_contradiction(&mut self) {
        let outline = &mut self.outline;
        for request in &self.requests {
            outline.add_request(request);
        }
        for held in &self.held {
            outline.add_held(held);
        }
        match self.failure.reads(self.session) {
            Some(reads) if !reads.is_liveness => outline.add_fact(outline.end),
            None if self.requests.is_empty() => outline.add_evidence(self.failure),
            _ => {}
        }
    }

    fn add_losses_and_waits(&mut self, is_wait: bool) {
        let unserved = self.unserved();
        if is_wait && (!unserved.is_empty() || self.failure.is_deadlock()) {
            self.waits = self.outline.add_waits(unserved);
            return;
        }
        let is_final = is_wait || self.requests.iter().any(|request| request.is_final);
        self.loss = self.outline.add_losses(&self.held, is_final);
        // A recording cuts long messages, and any of them may have carried the value.
        let is_all_known = self.outline.record.messages.iter().all(|it| !it.json.is_empty());
        self.loss.take_if(|_| !self.outline.code.has_variables() && !is_all_known);
        if let Some((event, _)) = self.loss {
            self.outline.require(event);
        }
    }

    /// The operations of the contradiction, or else the open requests that its evidence begins.
    fn unserved(&self) -> Vec<&'a Request> {
        if !self.requests.is_empty() {
            return self.requests.clone();
        }
        // A check of what programs show waits for no answer, and the user's own requests need none.
        if self.failure.is_liveness && !self.failure.places.is_empty() {
            return Vec::new();
        }
        let events = self.failure.events();
        self.outline.record.requests.iter().filter(|it| it.answered.is_none() && events.contains(&it.invoked)).collect()
    }

    /// Adds the step in which a bug or the change against an `original` acts, with the changes that it affects before all others.
    pub fn add_culprit(&mut self, original: Option<&Scenario>) {
        let Findings { session, failure, outline, .. } = self;
        let record = outline.record;
        let (original, suspects) = suspects(*session, failure, original);
        let blamed = blame(*session, failure, outline, &suspects);
        self.original = original;
        self.is_too_long = matches!(blamed, Err(NoStep::TooLong));
        self.divergences = blamed.unwrap_or_default();
        self.culprit = match self.divergences.first() {
            Some(found) => Some(found.culprit.clone()),
            None => culprit(*session, failure, &suspects),
        };
        for found in &self.divergences {
            let mut first = Vec::new();
            for nth in found.affected(record) {
                if outline.code.change_text(record, &record[(found.event, nth)]).is_some() {
                    first.push(Output::Change(nth));
                    // What a restart has lost is in dispute, before it and after it.
                    if let Some(crash) = record.crash_before(found.event) {
                        outline.add_changes(crash.nodes[0], &record[(found.event, nth)].path);
                    }
                }
            }
            if let Some(step) = outline.require(found.event) {
                step.outputs.retain(|output| !first.contains(output));
                step.outputs.splice(..0, first);
            }
        }
    }

    pub fn add_triggers(&mut self) {
        let until = self.failure.horizon(self.session, self.is_timing);
        self.triggers = Search::new(self.session, self.failure, &self.outline, until).run();
        // With the right rule, the same late timer does no harm.
        if self.culprit.is_some() {
            self.triggers.late_timer = None;
        }
        self.settings = unusual_settings(self.session, self.failure, until);
        let record = self.outline.record;
        for fault in self.triggers.faults.iter().chain(&self.triggers.needless).filter_map(|it| record.fault(*it)) {
            self.outline.add_fault(fault);
        }
        for forgotten in &self.triggers.forgotten {
            self.outline.require(forgotten.reader);
        }
        for id in &self.triggers.late_messages {
            self.outline.add_late_message(*id);
        }
        if let Some((edit, _)) = &self.triggers.neighbour {
            edit.add_to(&mut self.outline);
        }
        if let Some(timer) = self.triggers.late_timer {
            self.outline.require(timer.event);
        }
    }

    pub fn add_breaches(&mut self) {
        let record = self.outline.record;
        self.breaches = breaches(self.session);
        self.breaches.retain(|breach| breach.event <= self.outline.end);
        self.breaches.truncate(MOST_BREACHES);
        for breach in self.breaches.iter().filter(|breach| breach.assumption != Assumption::ReachableStart) {
            if let Some(fault) = record.fault(breach.event) {
                self.outline.add_fault(&Fault { is_move: false, ..fault.clone() });
            } else if record[breach.event].input != Input::Outside {
                self.outline.require(breach.event);
            }
        }
    }

    fn broken_assumptions(&self) -> Option<Bilingual> {
        let all = self.breaches.iter().map(|it| it.sentence(self.session.names(), self.outline.number(it.event)));
        all.reduce(|first, second| told!([first, second], "{first} {second}", "{first}{second}"))
    }

    pub fn neighbour(&self) -> Option<Neighbour> {
        self.triggers.neighbour(&self.outline)
    }

    pub fn waits(&self) -> Vec<Sentence> {
        let mut all = waits_text(&self.outline, &self.waits);
        if let Some(reads) =
            self.failure.reads(self.session).filter(|it| it.is_liveness && !self.outline.code.is_narrated())
        {
            all.extend(awaited_text(self.session, reads).map(Sentence::plain));
        }
        all
    }

    /// The story's sentences, steps and arrows. [`explain`](super::explain()) adds the rest.
    pub fn story(&self) -> Story {
        let Findings { session, failure, outline, .. } = self;
        let bug = self.culprit.as_ref().and_then(Culprit::bug);
        let wait = self.waits().into_iter().next().map(|sentence| sentence.text);
        let mut steps =
            story_steps(outline, &self.held, &|event| self.divergences.iter().any(|it| it.is_like(*session, event)));
        let triggers = self.triggers.steps(outline);
        let decisive = self.decisive();
        let decisive_step = decisive.as_ref().map(|(number, _)| *number);
        let conflicts = self.conflicts();
        let is_unnamed = conflicts.is_empty() && outline.code.is_narrated();
        for step in &mut steps {
            step.is_decisive = decisive_step == Some(step.number);
            step.is_trigger = triggers.contains(&step.number);
            // A check in Rust names no variable, so a change that is merely needed must not pass for the wrong value.
            if let Some(fact) = failure.short_fact(step.event, step.node).filter(|_| is_unnamed) {
                (step.value, step.fact) = (String::new(), fact);
                step.effects.iter_mut().for_each(|effect| effect.is_disputed = false);
            }
        }
        let culprit = bug.map(|bug| bug.what.localise()).or_else(|| self.broken_assumptions());
        let cause = culprit.or(wait).or_else(|| sums_text(outline));
        let causes = self.remark_on_original().into_iter().chain(cause);
        Story {
            name: failure.name.to_owned(),
            settings: self.settings_text(),
            contradiction: failure.sentence(&|event| self.step_of_fact(event)),
            conflicts,
            bug: bug.map(|bug| bug.name.to_owned()),
            cause: causes.reduce(|one, next| told!([one, next], "{one} {next}", "{one}{next}")).unwrap_or_default(),
            steps,
            arrows: arrows(outline),
            origin: decisive.map(|(_, text)| text).unwrap_or_default(),
            trigger: self.triggers.sentences(outline, decisive_step),
            left_out: self.left_out(),
            ..Story::default()
        }
    }

    /// What the original does, if no step can be marked as the one in which the change acts.
    pub fn remark_on_original(&self) -> Option<Bilingual> {
        let original = self.original.as_ref()?;
        let said = original.localise();
        if !original.blames_change() {
            Some(said)
        } else if !self.divergences.is_empty() {
            None
        } else if self.is_too_long {
            Some(told!(
                [said],
                "{said} The run is too long to tell in which step the change acts.",
                "{said}运行太长，无法判断改动在哪一步起作用。"
            ))
        } else {
            Some(told!(
                [said],
                "{said} A replay shows no single step in which the change acts.",
                "{said}重放没有显示改动在哪一步起作用。"
            ))
        }
    }

    fn settings_text(&self) -> Bilingual {
        let late_timer = self.triggers.late_timer.and_then(|timer| timer.text(&self.outline));
        let all = [self.settings.clone(), lasting_change(&self.outline, &self.triggers.faults), late_timer];
        let joined = all.into_iter().flatten().reduce(|one, next| told!([one, next], "{one} {next}", "{one}{next}"));
        joined.unwrap_or_default()
    }

    /// A test's evidence has the events of its clients, and its story those of the nodes.
    fn step_of_fact(&self, event: EventId) -> Option<usize> {
        let request = self.outline.record.requests.iter().find(|request| request.ended == Some(event));
        self.outline.number(request.map_or(event, |request| request.event_by(self.outline.end)))
    }

    /// The number of the step in which the culprit acts, or else a value is lost, and a sentence that says so.
    fn decisive(&self) -> Option<(usize, Bilingual)> {
        let outline = &self.outline;
        if self.culprit.is_none() {
            let (event, loss) = self.loss?;
            return outline.number(event).zip(loss_text(outline, event, loss));
        }
        let first = outline.number(self.divergences.first()?.event)?;
        let mut sentences = Vec::new();
        for divergence in &self.divergences {
            let Some(step) = outline.number(divergence.event) else { continue };
            let culprit = divergence.culprit.name();
            sentences.push(match divergence.is_again {
                true => told!([culprit], "{culprit} acts again in step {step}.", "{culprit}在第 {step} 步再次起作用。"),
                false => told!([culprit], "{culprit} acts in step {step}.", "{culprit}在第 {step} 步起作用。"),
            });
            if let Some(instead) = divergence.instead(outline.record, MOST_VALUES) {
                let instead = capitalised(because(instead, divergence.reason(outline.record)));
                sentences.push(told!([instead], "{instead}.", "{instead}。"));
            }
        }
        Some((first, Bilingual::joined(&sentences, words(" ", ""))))
    }

    fn conflicts(&self) -> Vec<Conflict> {
        let outline = &self.outline;
        let variables = self.held.iter().map(|held| Conflict {
            node: held.node,
            variable: path_text(&held.path),
            request: String::new(),
            value: outline.record.printer().value(&held.value),
            step: held.since.and_then(|event| outline.number(event)),
        });
        let answers = self.requests.iter().map(|request| Conflict {
            node: Some(request.node),
            variable: String::new(),
            request: request.text.clone(),
            value: request.answer_text.clone(),
            step: outline.number(request.event_by(outline.end)),
        });
        variables.chain(answers).collect()
    }

    fn left_out(&self) -> Bilingual {
        let Outline { record, steps, end, .. } = &self.outline;
        let faults: usize = steps.values().map(|step| step.faults.len()).sum();
        let counts =
            |event: &EventId| !matches!(record[*event].input, Input::Start | Input::Continues(_) | Input::Outside);
        let others = (0..=end.0).map(EventId).filter(counts).filter(|event| !steps.contains_key(event));
        match others.count().saturating_sub(faults) {
            0 => Bilingual::default(),
            count => told!("Events left out: {count}.", "未列出的事件：{count} 个。"),
        }
    }
}
