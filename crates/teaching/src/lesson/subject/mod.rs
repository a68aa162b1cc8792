//! The subject of a note or of a lesson's step: the acts, rows and counts that its text is about.
//!
//! A text tells of the stretch since the text before, and a picture shows one instant. So every picture also draws the
//! subject (`crates/draw/src/subject/`). `choice.rs` finds its acts in the run, and `labels.rs` gathers them under labels.

mod choice;
mod labels;

pub use labels::{Acts, Labelled, Mark, Message, Said};

use super::direction::quorum_words;
use super::rows::rows_of;
use super::{Step, nodes};
use netsplit_analysis::picture::Act;
use netsplit_run::{Recorded, Session};
use netsplit_sim::card::{Quorum, Row};
use netsplit_sim::{EventId, Localise, MsgId, NodeId, told};
use netsplit_text::Bilingual;

/// A subject, as the run stands at its text.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Subject {
    /// In the order in which they happen.
    pub acts: Vec<Labelled>,
    /// Rows of cards, each with its node.
    pub rows: Vec<(NodeId, Row)>,
    /// Quorums, complete or not.
    pub counts: Vec<Quorum>,
    /// Whether the acts are all that the text tells. Other messages then stand back.
    pub is_complete: bool,
    /// What the file names, and the run does not have.
    pub missing: Vec<Missing>,
}

/// An entry of `subject` that names nothing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Missing {
    /// The condition with this index in `acts`.
    Act(usize),
    /// A label in `rows`.
    Row,
    /// A word in `counts`.
    Count,
}

impl Localise for Missing {
    fn localise(&self) -> Bilingual {
        match self {
            Missing::Act(index) => told!(
                "condition {} of `subject.acts` matches no message, timeout, request or fault up to here",
                "到此为止，`subject.acts` 的第 {} 个条件没有匹配任何消息、超时、请求或故障",
                index + 1
            ),
            Missing::Row => {
                told!("a node lacks the row that `subject.rows` names", "有节点没有 `subject.rows` 所指的行")
            }
            Missing::Count => {
                told!("no quorum has a word of `subject.counts`", "没有法定人数含有 `subject.counts` 中的词")
            }
        }
    }
}

/// The part of a run that a text tells of. It ends at the cursor.
#[derive(Clone, Copy)]
pub struct Stretch<'a> {
    /// How many events were over when it began.
    pub since: u32,
    /// The step whose `until` has led through it: a note itself, or in a lesson the step before. Nothing if the text before
    /// has told of it already.
    pub led_by: Option<&'a Step>,
    /// The event that it has led to, if that is given by its number.
    pub event: Option<EventId>,
}

impl Subject {
    /// The subject of a step that stands at the cursor.
    pub fn of(step: &Step, stretch: Stretch, session: &dyn Session) -> Subject {
        let mut subject = Subject::default();
        let acts = match &step.subject.acts {
            Some(conditions) => choice::named(conditions, stretch.since, session, &mut subject.missing),
            None => choice::implied(step, stretch, session),
        };
        subject.acts = labels::gather(acts, session);
        subject.is_complete = step.subject.acts.is_some() || subject.messages().next().is_some();
        subject.add_rows(step, session);
        subject.add_counts(step, session);
        subject
    }

    fn add_rows(&mut self, step: &Step, session: &dyn Session) {
        for (target, labels) in &step.subject.rows {
            for node in nodes(target, session) {
                let rows = session.nodes().get(node.index()).map(|now| rows_of(now, session)).unwrap_or_default();
                for label in labels {
                    match rows.iter().find(|row| row.label.en == *label) {
                        Some(row) => self.rows.push((node, row.clone())),
                        None => self.missing.push(Missing::Row),
                    }
                }
            }
        }
    }

    fn add_counts(&mut self, step: &Step, session: &dyn Session) {
        let Recorded::Run(recording) = session.recorded() else { return };
        for word in &step.subject.counts {
            let mut quorums = recording.world().quorums().into_iter();
            match quorums.find(|quorum| quorum_words(quorum).any(|it| it == *word)) {
                Some(quorum) => self.counts.push(quorum),
                None => self.missing.push(Missing::Count),
            }
        }
    }

    /// Its messages.
    pub fn messages(&self) -> impl Iterator<Item = &Message> {
        self.acts.iter().flat_map(Labelled::messages)
    }
    /// Whether a message is among them.
    pub fn has_message(&self, id: MsgId) -> bool {
        self.messages().any(|message| message.id == id)
    }
    /// The nodes that take part in it. Some may come twice.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> {
        let ends = self.messages().flat_map(|it| [it.row.name.from, it.row.name.to]);
        let marked = self.acts.iter().filter_map(Labelled::node);
        ends.chain(marked).chain(self.rows.iter().map(|(node, _)| *node))
    }
    /// Whether there is nothing to draw.
    pub fn is_empty(&self) -> bool {
        self.acts.is_empty() && self.rows.is_empty() && self.counts.is_empty()
    }
}

/// An act, after the key by which it is ordered.
type Ordered = (choice::Order, Act);
