//! The coordinator: collects votes, decides, and announces the decision.

use super::log::{Log, Record};
use super::{Bug, Line, Msg, Op, Outcome, Ret, Settings, Timer, TwoPhaseCommit, Txn, View, reasons};
use netsplit_common::narration::causes;
use netsplit_common::shared::commit::log;
use netsplit_sim::card::Card;
use netsplit_sim::ordered::{Map, Set};
use netsplit_sim::{Cx, Face, Fixed, Level, NodeId, OpId, Process, Prominence, Span, Time};
use serde::Serialize;
use std::sync::Arc;

/// A coordinator.
#[derive(Clone, Hash, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Coordinator {
    #[serde(skip)]
    settings: Fixed<Settings>,
    #[serde(skip)]
    log: Log,
    /// Its transactions that are not over.
    open: Map<Txn, Phase>,
    /// Transactions that everybody has acknowledged, but whose end is not in the log yet: nothing is lost if a crash
    /// forgets it, so that record waits for the next one that must be forced.
    ended: Set<Txn>,
}

/// How far a transaction is.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum Phase {
    /// It waits for votes.
    Preparing {
        /// Who voted yes.
        yes: Set<NodeId>,
    },
    /// It is decided, and waits for acknowledgements.
    Committing {
        /// Who has yet to acknowledge.
        unacked: Set<NodeId>,
    },
    /// The same, the other way.
    Aborting {
        /// Who has yet to acknowledge.
        unacked: Set<NodeId>,
    },
}

impl Process<TwoPhaseCommit> for Coordinator {
    type Config = Settings;
    type Disk = Log;

    /// Decisions that not everybody has acknowledged are told again. Of votes it had asked for, nothing is left: what
    /// was not decided is aborted, as whoever asks will hear.
    fn boot(settings: &Arc<Settings>, log: Log, cx: &mut Cx<TwoPhaseCommit>) -> Coordinator {
        let mut open = Map::new();
        for record in log.iter() {
            match record {
                Record::Decided { txn, outcome } => {
                    open.insert(*txn, telling(*outcome, settings));
                }
                Record::End { txn } => {
                    open.remove(txn);
                }
                Record::Prepared { .. } => {} // a participant's
            }
        }
        let coordinator = Coordinator { settings: Fixed::new(settings), log, open, ended: Set::new() };
        if !coordinator.log.is_empty() {
            cx.line(Line::CoordinatorRecovers);
        }
        coordinator.open.keys().for_each(|txn| coordinator.tell(*txn, cx));
        coordinator
    }

    fn disk(&self) -> &Log {
        &self.log
    }

    /// Phase one.
    fn on_op(&mut self, txn: OpId, op: Op, cx: &mut Cx<TwoPhaseCommit>) {
        let Op::Commit { key, value } = op else {
            return cx.reply(txn, Ret::NotHere);
        };
        cx.line(Line::AskForVotes);
        self.open.insert(txn, Phase::Preparing { yes: Set::new() });
        for &participant in &self.settings.participants {
            cx.send(participant, Msg::Prepare { txn, key: key.clone(), value: value.clone() });
        }
        let patience = self.settings.config.vote_timeout;
        cx.set_timer(Timer::Votes(txn), patience..patience);
        self.count_votes(txn, cx);
    }

    fn on_msg(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<TwoPhaseCommit>) {
        match msg {
            Msg::Vote { txn, yes } => self.on_vote(from, txn, yes, cx),
            Msg::Ack { txn } => self.on_ack(from, txn, cx),
            Msg::Inquire { txn } => self.on_inquire(from, txn, cx),
            Msg::Prepare { .. } | Msg::Decision { .. } => cx.ignores(causes::other_role),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<TwoPhaseCommit>) {
        match (timer, self.open.get(&timer.txn())) {
            (Timer::Votes(txn), Some(Phase::Preparing { yes })) => {
                let silent = self.settings.participants.iter().copied().filter(|it| !yes.contains(it));
                cx.line_because(Line::VotesMissing, || reasons::missing_votes(silent));
                self.decide(txn, Outcome::Aborted, cx);
            }
            (Timer::Acks(txn), Some(Phase::Committing { .. } | Phase::Aborting { .. })) => self.tell(txn, cx),
            _ => {}
        }
    }

    fn view(&self) -> View<'_> {
        View::Coordinator(self)
    }

    fn card(&self, _me: NodeId, _clock: Time, _counted: Span) -> Option<Card> {
        Some(super::card::coordinator(self))
    }

    fn disk_card(_settings: &Settings, disk: &Log) -> Option<Card> {
        Some(crate::commit_card::coordinator_disk(disk))
    }

    fn face(&self) -> Face {
        let (strip, strip_start) = log::strip(&self.log);
        let everybody = self.settings.participants.len() as u64;
        let latest = self.open.iter().next_back();
        let (role, ring, note) = match latest {
            None => ("coordinator", None, None),
            Some((txn, Phase::Preparing { yes })) => {
                ("preparing", Some("votes"), Some(reasons::yes_votes(*txn, yes.len(), everybody)))
            }
            Some((txn, Phase::Committing { unacked })) => {
                ("committing", Some("acks"), Some(reasons::unacknowledged(*txn, unacked.len())))
            }
            Some((txn, Phase::Aborting { unacked })) => {
                ("aborting", Some("acks"), Some(reasons::unacknowledged(*txn, unacked.len())))
            }
        };
        let level = |(txn, phase): (&Txn, &Phase)| {
            let value = match phase {
                Phase::Preparing { yes } => yes.len() as u64,
                Phase::Committing { unacked } | Phase::Aborting { unacked } => everybody - unacked.len() as u64,
            };
            Level { tone: u64::from(txn.0), value, of: everybody }
        };
        Face {
            role,
            prominence: Prominence::Leading,
            headline: Some(("open", self.open.len() as u64)),
            strip,
            strip_start,
            ring,
            levels: self.open.iter().rev().take(4).map(level).collect(),
            badge: log::badge(&self.log),
            ..Face::default()
        }
        .noting(note)
    }
}

impl Coordinator {
    /// One no is enough; a yes is one of many.
    fn on_vote(&mut self, from: NodeId, txn: Txn, yes: bool, cx: &mut Cx<TwoPhaseCommit>) {
        let Some(Phase::Preparing { yes: votes }) = self.open.get_mut(&txn) else {
            return cx.ignores(|| reasons::no_longer_voting(txn));
        };
        if yes {
            votes.insert(from);
            let silent = self.settings.participants.iter().copied().filter(|it| !votes.contains(it));
            cx.line_because(Line::CountYes, || causes::waits_for(silent));
            self.count_votes(txn, cx);
        } else {
            cx.line(Line::OneNo);
            self.decide(txn, Outcome::Aborted, cx);
        }
    }

    fn count_votes(&mut self, txn: Txn, cx: &mut Cx<TwoPhaseCommit>) {
        if let Some(Phase::Preparing { yes }) = self.open.get(&txn)
            && yes.len() == self.settings.participants.len()
        {
            cx.line(Line::AllYes);
            self.decide(txn, Outcome::Committed, cx);
        }
    }

    /// The decision is on the disk before anybody hears of it.
    fn decide(&mut self, txn: Txn, outcome: Outcome, cx: &mut Cx<TwoPhaseCommit>) {
        if !self.settings.broken(Bug::DecisionNotForced) {
            cx.line(Line::ForceDecision);
            for txn in std::mem::take(&mut self.ended) {
                self.log.push(Record::End { txn });
            }
            self.log.push(Record::Decided { txn, outcome });
        }
        cx.reply(txn, outcome.into());
        cx.cancel_timer(Timer::Votes(txn));
        self.open.insert(txn, telling(outcome, &self.settings));
        self.tell(txn, cx);
        self.finish(txn, cx);
    }

    /// Phase two, again and again until everybody has it.
    fn tell(&self, txn: Txn, cx: &mut Cx<TwoPhaseCommit>) {
        let (outcome, unacked) = match self.open.get(&txn) {
            Some(Phase::Committing { unacked }) => (Outcome::Committed, unacked),
            Some(Phase::Aborting { unacked }) => (Outcome::Aborted, unacked),
            Some(Phase::Preparing { .. }) | None => return,
        };
        cx.line_because(Line::Tell, || causes::waits_for(unacked.iter().copied()));
        for participant in unacked {
            cx.send(*participant, Msg::Decision { txn, outcome });
        }
        let patience = self.settings.config.decision_timeout;
        cx.set_timer(Timer::Acks(txn), patience..patience);
    }

    fn on_ack(&mut self, from: NodeId, txn: Txn, cx: &mut Cx<TwoPhaseCommit>) {
        if let Some(Phase::Committing { unacked } | Phase::Aborting { unacked }) = self.open.get_mut(&txn) {
            unacked.remove(&from);
            cx.does(Line::Finish, || {
                (reasons::counts_acknowledgement(from), causes::waits_for(unacked.iter().copied()))
            });
            self.finish(txn, cx);
        } else {
            cx.ignores(|| reasons::no_acknowledgement_due(txn));
        }
    }

    fn finish(&mut self, txn: Txn, cx: &mut Cx<TwoPhaseCommit>) {
        if let Some(Phase::Committing { unacked } | Phase::Aborting { unacked }) = self.open.get(&txn)
            && unacked.is_empty()
        {
            cx.line(Line::Finish);
            cx.cancel_timer(Timer::Acks(txn));
            self.open.remove(&txn);
            self.ended.insert(txn);
        }
    }

    /// What it never decided, and is not about to, it never will commit.
    fn on_inquire(&mut self, from: NodeId, txn: Txn, cx: &mut Cx<TwoPhaseCommit>) {
        let outcome = match self.open.get(&txn) {
            Some(Phase::Preparing { .. }) => return cx.ignores(|| reasons::undecided(txn)),
            Some(Phase::Committing { .. }) => Outcome::Committed,
            Some(Phase::Aborting { .. }) => Outcome::Aborted,
            None => log::outcome(&self.log, txn).unwrap_or(Outcome::Aborted),
        };
        let is_known = || self.open.contains_key(&txn) || log::outcome(&self.log, txn).is_some();
        cx.line_because(Line::CoordinatorAnswers, || {
            if is_known() { reasons::outcome(txn, outcome) } else { reasons::no_record(txn) }
        });
        cx.send(from, Msg::Decision { txn, outcome });
    }

    /// What it knows from the start.
    pub(crate) fn settings(&self) -> &Settings {
        &self.settings
    }
    /// Its transactions that are not over, and how far they are.
    pub fn open(&self) -> &Map<Txn, Phase> {
        &self.open
    }
}

fn telling(outcome: Outcome, settings: &Settings) -> Phase {
    let unacked = settings.participants.iter().copied().collect();
    match outcome {
        Outcome::Committed => Phase::Committing { unacked },
        Outcome::Aborted => Phase::Aborting { unacked },
    }
}

impl Timer {
    /// The transaction it is about.
    pub(crate) fn txn(self) -> Txn {
        match self {
            Timer::Votes(txn) | Timer::Acks(txn) | Timer::Decision(txn) => txn,
        }
    }
}
