//! The story of a failure as plain data, which the command prints and the page draws.

use super::changes::Change;
use super::needs::Answer;
use super::neighbour::Neighbour;
use super::step::Step;
use super::text::{Sentence, Sides, clauses};
use netsplit_sim::{Bilingual, EventId, MsgId, NodeId, Time, told};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::ops::Range;

/// A contradiction, the steps that made it, and a change that avoids it. A text is empty if there is nothing to say.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Story {
    /// The name of the invariant or the model, for the small print.
    pub name: String,
    /// The unusual network or disks that the failure rests on. It comes first, because it may be the whole cause.
    #[serde(with = "Sides")]
    pub settings: Bilingual,
    /// What is wrong, in one sentence.
    #[serde(with = "Sides")]
    pub contradiction: Bilingual,
    /// The values that conflict, as they were when the check failed.
    pub conflicts: Vec<Conflict>,
    /// The name of the bug that is switched on and causes the failure.
    pub bug: Option<String>,
    /// What that bug does, which assumption a person has broken, or who waits for what.
    #[serde(with = "Sides")]
    pub cause: Bilingual,
    /// In the order of the run, with the folded ones.
    pub steps: Vec<StoryStep>,
    /// The messages that the steps are about.
    pub arrows: Vec<Arrow>,
    /// What happens in the decisive step, if there is one.
    #[serde(with = "Sides")]
    pub origin: Bilingual,
    /// The triggers: changes after which the run holds. Then what crashes have lost, the late messages, and the needless faults.
    #[serde(with = "Sides")]
    pub trigger: Bilingual,
    /// How many events are no step.
    #[serde(with = "Sides")]
    pub left_out: Bilingual,
    /// The facts or operations that contradict each other, and who waits for what.
    pub evidence: Vec<Sentence>,
    /// For each step that is not folded, all that its event ran, read, changed and sent.
    pub details: Vec<Step>,
    /// The same for the step at which a bug or a change of the script makes the difference, with the rules that it switches off.
    pub decisive: Option<Step>,
    /// The events that are enough to cause it. Nothing if no set of events is, as for a wait that never ends. For a
    /// program's test, the whole causal past.
    pub needed: Option<Answer>,
    /// The same run with one small change, which holds. Nothing if none was found.
    pub neighbour: Option<Neighbour>,
    /// Every event that the story names, in order.
    pub events: Vec<EventId>,
    /// The messages of its steps that never arrived, in order.
    pub lost: Vec<MsgId>,
}

/// A variable or an answer that is part of the contradiction.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Conflict {
    /// Nothing for a ghost variable of the check.
    pub node: Option<NodeId>,
    /// The variable or a part of it, such as `log[2]`. Empty for an answer.
    pub variable: String,
    /// The request, such as `get x`. Empty for a variable.
    pub request: String,
    /// The value as a script would write it, or the answer. Empty for a request without one.
    pub value: String,
    /// The number of the step that makes it.
    pub step: Option<usize>,
}

/// One event of a story.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct StoryStep {
    /// From 1. Sentences name it by this.
    pub number: usize,
    /// The event.
    pub event: EventId,
    /// Its time.
    pub at: Time,
    /// Nothing for a fault of the network.
    pub node: Option<NodeId>,
    /// Who gets what, without a full stop.
    #[serde(with = "Sides")]
    pub heading: Bilingual,
    /// What it changes, sends and answers, and the conditions that decided.
    pub effects: Vec<StepEffect>,
    /// All that in one sentence, with only the main changes, and without the contents of messages.
    #[serde(with = "Sides")]
    pub summary: Bilingual,
    /// The answer or the main change, if a few characters can say it: `votedFor = n1`.
    pub value: String,
    /// What a check says of the step's node, if that stands in place of a value: "decided 1".
    #[serde(with = "Sides")]
    pub fact: Bilingual,
    /// The small variables that it is known to have read, with their values.
    pub reads: Vec<(String, Value)>,
    /// Its changes, the main one first.
    pub changes: Vec<Change>,
    /// The faults and repairs that it tells: its own event, a restart's crash, and those that hit its messages or its timer.
    pub faults: Vec<EventId>,
    /// The function of a node in JavaScript that ran: `on vote, line 61`.
    #[serde(with = "Sides")]
    pub handler: Bilingual,
    /// The number and the text of the line of code that made the change or sent the message.
    pub line: Option<(u32, String)>,
    /// Whether the node crashes, or starts again after a crash that is no step of its own.
    pub is_crash: bool,
    /// Whether it cuts a link or partitions the network.
    pub is_cut: bool,
    /// Whether it makes or shows one of the values that conflict.
    pub is_conflict: bool,
    /// Whether a bug or a change of the script acts here, or a value in dispute is lost.
    pub is_decisive: bool,
    /// Whether the run holds after a change to it.
    pub is_trigger: bool,
    /// Whether it is folded into the next step that is not. The last step never is.
    pub is_folded: bool,
    /// Whether an earlier step has done the same, or while something waits, the same with other numbers.
    pub is_repetition: bool,
}

/// One line below the heading of a step.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct StepEffect {
    /// Such as `term 1 → 2`, or `sends vote(term: 2) to n1`.
    #[serde(with = "Sides")]
    pub text: Bilingual,
    /// Whether it is about a value in dispute.
    pub is_disputed: bool,
}

impl StoryStep {
    /// The few characters that stand beside its node: its fact, or else its value.
    pub fn label(&self) -> Bilingual {
        if self.fact.en.is_empty() {
            Bilingual { en: self.value.clone(), zh: self.value.clone() }
        } else {
            self.fact.clone()
        }
    }

    /// Who does what, in one sentence.
    pub fn text(&self) -> Bilingual {
        sentence(&self.heading, &Vec::from_iter(self.effects.iter().map(|effect| effect.text.clone())))
    }
}

/// A heading and its effects as one sentence.
pub(super) fn sentence(heading: &Bilingual, effects: &[Bilingual]) -> Bilingual {
    if effects.is_empty() {
        return told!([heading], "{heading}.", "{heading}。");
    }
    let effects = clauses(effects);
    told!([heading, effects], "{heading}: {effects}.", "{heading}：{effects}。")
}

/// A message. At least one of its ends is a step.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Arrow {
    /// Its number in the run.
    pub message: MsgId,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The index of the step that sends it. Nothing for a request of a test's client.
    pub sent: Option<usize>,
    /// The index of the step that receives it, if that event is a step.
    pub received: Option<usize>,
    /// Its type.
    pub kind: String,
    /// What it carries.
    pub fields: Value,
    /// Its type, with its content if that is short: `vote(term: 1)`.
    #[serde(with = "Sides")]
    pub label: Bilingual,
    /// Whether it never arrives.
    pub is_lost: bool,
    /// Whether it is still on its way at the last step, to a node that has steps.
    pub is_in_flight: bool,
    /// The index of the first step after its arrival, if that is no step and its receiver has had one since it was sent.
    pub arrives_before: Option<usize>,
}

impl Story {
    /// The event to point at: the decisive step, or else the one that the neighbour changes.
    pub fn marked(&self) -> Option<EventId> {
        self.decisive.as_ref().map(|step| step.event).or_else(|| self.neighbour.as_ref()?.change.event)
    }

    /// The indexes of the steps that are folded into one.
    pub fn fold(&self, index: usize) -> Range<usize> {
        let folded = self.steps[..index].iter().rev().take_while(|step| step.is_folded).count();
        if self.steps[index].is_folded { index..index } else { index - folded..index }
    }

    /// What a step's fold holds: `folded: steps 4 to 9`. Nothing if it has none.
    pub fn fold_text(&self, index: usize) -> Option<Bilingual> {
        let folded = &self.steps[self.fold(index)];
        let first = folded.first()?.number;
        let last = folded.last()?.number;
        let text = if first == last {
            told!("folded: step {first}", "已折叠第 {first} 步")
        } else {
            told!("folded: steps {first} to {last}", "已折叠第 {first} 至 {last} 步")
        };
        if folded.iter().all(|step| step.is_repetition) {
            return Some(told!([text], "{text}, like earlier ones", "{text}，与之前的步骤相似"));
        }
        Some(text)
    }
}
