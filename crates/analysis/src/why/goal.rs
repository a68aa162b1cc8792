//! The outcomes that an excerpt of a run is tested for.

use super::{FieldShape, StateField, look};
use netsplit_histories::transactions::Isolation;
use netsplit_histories::verdict::{Budget, Level};
use netsplit_protocols::About;
use netsplit_protocols::any::AnyExcerpts;
use netsplit_run::OpNow;
use netsplit_run::state::tree;
use netsplit_run::transactions::judge_transactions;
use netsplit_run::verdicts::judge_by;
use netsplit_sim::{EventId, Excerpt, NodeId, Violation};
use serde::{Deserialize, Serialize};

/// So much the judgement of one of many histories may take.
const JUDGED_WITHIN: Budget = Budget { steps: 50_000, bytes: 32 << 20 };

/// What is asked about.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Asked {
    /// That an event wrote this into a field of its node.
    Write {
        /// The node.
        node: NodeId,
        /// The field.
        field: StateField,
        /// The event.
        event: EventId,
        /// What it wrote.
        is: FieldShape,
    },
    /// That an invariant was violated, by this evidence.
    Violation {
        /// The invariant.
        invariant: String,
        /// The event after which it did not hold.
        event: EventId,
        /// What shows it: where, since when, and in which words.
        evidence: Vec<(NodeId, EventId, String)>,
    },
}

/// What forbids some answers.
#[derive(Clone, Copy, Debug)]
pub(super) enum Model {
    Consistency(Level),
    Isolation(Isolation),
}

/// Operations whose answers contradict each other.
#[derive(Clone, Debug)]
pub(super) struct Answers {
    pub about: &'static About,
    pub model: Model,
    pub culprits: Vec<OpNow>,
    /// All operations of the run.
    pub history: Vec<OpNow>,
}

/// What an excerpt must bring about.
#[derive(Clone, Debug)]
pub(super) enum Goal {
    Asked(Asked),
    /// Any violation of the same invariant. The same evidence may need many earlier rounds, only for their numbers.
    Invariant(Violation),
    Answers(Answers),
}

impl Asked {
    /// About a violation.
    pub fn of(violation: &Violation) -> Asked {
        let evidence = violation.evidence.iter().map(|piece| (piece.node, piece.event, piece.text.clone())).collect();
        Asked::Violation { invariant: violation.invariant.to_owned(), event: violation.event, evidence }
    }
    /// The event that is asked about.
    pub fn event(&self) -> EventId {
        match self {
            Asked::Write { event, .. } | Asked::Violation { event, .. } => *event,
        }
    }
    /// The events whose causal past it is about.
    fn roots(&self) -> Vec<EventId> {
        match self {
            Asked::Write { event, .. } => vec![*event],
            Asked::Violation { event, evidence, .. } => evidence
                .iter()
                .map(|(_, event, _)| *event)
                .chain([*event])
                .filter(|event| event.some().is_some())
                .collect(),
        }
    }
}

impl Answers {
    /// Whether the model forbids a history; nothing if nobody knows.
    pub fn forbids(&self, history: &[OpNow]) -> Option<bool> {
        let holds = match self.model {
            Model::Consistency(level) => judge_by(self.about, history, level, JUDGED_WITHIN).map(|it| it.holds()),
            Model::Isolation(isolation) => judge_transactions(history, JUDGED_WITHIN).map(|it| it.has(isolation)),
        };
        holds.unwrap_or(Some(true)).map(|holds| !holds)
    }

    /// The events at which the culprits are asked and answered.
    fn events(&self) -> impl Iterator<Item = EventId> {
        self.culprits.iter().flat_map(|op| op.answer.iter().map(|(event, ..)| *event).chain([op.invoked.0]))
    }

    fn come_again(
        &self,
        excerpts: &dyn AnyExcerpts,
        keep: &[EventId],
        names: &[String],
        played: &mut u64,
    ) -> Option<Replayed> {
        let mut history = Vec::new();
        let excerpt = excerpts.play_with_history(keep, &mut |_, _| *played += 1, &mut |op| {
            let answer = op.answer.map(|(here, at, answer)| (here, at, tree(answer, names)));
            history.extend(self.history.get(op.id.0 as usize).map(|known| OpNow { answer, ..known.clone() }));
        });
        for (event, ..) in history.iter_mut().filter_map(|op| op.answer.as_mut()) {
            *event = excerpt.came[event.index()];
        }
        let again = |culprit: &OpNow| {
            history.iter().any(|op| op.id == culprit.id && (culprit.answer.is_none() || op.answer == culprit.answer))
        };
        let same = self.culprits.iter().all(again) && self.forbids(&history) != Some(false);
        let here = |event| excerpt.came.binary_search(&event).ok().map(|here| EventId(here as u32));
        let roots = self.events().filter_map(here).collect();
        same.then_some((excerpt, roots))
    }
}

/// An excerpt, and those of its events whose causal past holds all that the outcome can depend on.
type Replayed = (Excerpt, Vec<EventId>);

impl Goal {
    /// The events of the run whose causal past it is about.
    pub fn roots(&self) -> Vec<EventId> {
        match self {
            Goal::Asked(asked) => asked.roots(),
            Goal::Invariant(violation) => Asked::of(violation).roots(),
            Goal::Answers(answers) => answers.events().collect(),
        }
    }

    /// The last event that belongs to it; nothing if it names none.
    pub fn event(&self) -> Option<EventId> {
        match self {
            Goal::Asked(asked) => Some(asked.event()),
            Goal::Invariant(violation) => Some(violation.event),
            Goal::Answers(answers) => answers.events().max(),
        }
    }

    /// Replays some events; nothing if they do not bring it about. Adds those that could happen to `played`.
    pub fn replay(
        &self,
        excerpts: &dyn AnyExcerpts,
        keep: &[EventId],
        names: &[String],
        played: &mut u64,
    ) -> Option<Replayed> {
        match self {
            Goal::Asked(Asked::Write { node, field, event, is }) => {
                let (mut was, mut wrote) = (FieldShape::Absent, false);
                let excerpt = excerpts.play(keep, &mut |happened, stage| {
                    *played += 1;
                    if stage.latest(*node).some().is_some_and(|latest| latest.0 + 1 == stage.events()) {
                        let now = look(stage, *node, field, names);
                        wrote |= happened == *event && now == *is && was != *is;
                        was = now;
                    }
                });
                let here = excerpt.came.iter().rposition(|came| came == event)?;
                wrote.then_some((excerpt, vec![EventId(here as u32)]))
            }
            Goal::Asked(Asked::Violation { invariant, evidence, .. }) => {
                let excerpt = excerpts.play(keep, &mut |_, _| *played += 1);
                let found = excerpt.violations.iter().find(|violation| violation.invariant == invariant)?;
                let same = found.evidence.len() == evidence.len()
                    && found
                        .evidence
                        .iter()
                        .all(|piece| evidence.iter().any(|(node, _, text)| (*node, text) == (piece.node, &piece.text)));
                let roots = Asked::of(found).roots();
                same.then_some((excerpt, roots))
            }
            Goal::Invariant(Violation { invariant, .. }) => {
                let excerpt = excerpts.play(keep, &mut |_, _| *played += 1);
                let roots = Asked::of(excerpt.violations.iter().find(|found| found.invariant == *invariant)?).roots();
                Some((excerpt, roots))
            }
            Goal::Answers(answers) => answers.come_again(excerpts, keep, names, played),
        }
    }
}
