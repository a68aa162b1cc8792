//! The invariants of three-phase commit. Two depend on the network's timing assumptions, and are checked only for
//! transactions during which the trace shows that these held.

use super::{Log, Settings, ThreePhaseCommit, Txn, View};
use netsplit_common::shared::calm::Calm;
use netsplit_common::shared::commit::{Decision, Decisions};
use netsplit_common::transactions::txn_name;
use netsplit_sim::digest::StateHasher;
use netsplit_sim::ordered::Map;
use netsplit_sim::trace::{Fate, What};
use netsplit_sim::{Condition, Evidence, Monitor, NodeId, Process, Protocol, Reported, Scene, Time, Violation, told};

/// What has been seen so far.
#[derive(Clone, Default)]
pub struct Invariants {
    decisions: Decisions,
    /// When each transaction began.
    began: Map<Txn, Time>,
    /// Whether the network has kept its word; nodes may crash and return.
    calm: Calm,
    /// When the last of them did.
    crash: Time,
    /// The latest timeout that came while something else was still to happen.
    false_timeout: Option<Time>,
    reported: Reported,
}

impl Monitor<ThreePhaseCommit> for Invariants {
    fn after(&mut self, scene: &Scene<ThreePhaseCommit>) -> Result<(), Violation> {
        let Some(settings) = settings(scene) else { return Ok(()) };
        self.calm.watch_for(scene, settings.bound(), &["invoke", "crash", "restart"]);
        if let Some(row) = scene.trace.event(scene.event)
            && let What::Fault(at) = row.what
            && scene.trace.faults().get(at as usize).is_some_and(|fault| fault.name() != "invoke")
        {
            self.crash = row.at;
        }
        if is_false_timeout(scene) {
            self.false_timeout = Some(scene.world.now());
        }
        let decided = scene.node.map_or(Ok(()), |node| self.look(scene, node, settings));
        let verdict = decided.and(self.non_blocking(scene, settings));
        self.reported.first_new([verdict])
    }
    fn hash_memory(&self, hasher: &mut StateHasher) {
        self.decisions.hash_memory(hasher);
    }
}

/// Whether the event is a timeout that does not wait for a message, a write, a paused node or an overdue timer of another kind.
fn is_false_timeout(scene: &Scene<ThreePhaseCommit>) -> bool {
    let Scene { world, trace, event, .. } = *scene;
    let Some(What::Timer(name)) = trace.event(event).map(|row| row.what) else { return false };
    if name == "next" {
        return false;
    }
    let is_behind = |node| {
        world.condition(node) == Condition::Paused
            || world.unsynced(node) > 0 && scene.node != Some(node)
            || world
                .timers(node)
                .any(|(timer, _, due)| due < world.now() && ThreePhaseCommit::timer_name(timer) != name)
    };
    // Participants notice a crash at about the same time, and need not have heard that from each other.
    let is_alike = |cause| trace.event(cause).is_some_and(|row| row.what == What::Timer(name));
    let mut earlier = world.in_flight().filter(|(due, mail)| *due < world.now() || !is_alike(mail.cause));
    earlier.any(|(_, mail)| world.condition(mail.name.to) != Condition::Down) || world.ids().any(is_behind)
}

impl Invariants {
    /// Looks at the node where something happened: what is under way there, and what is new in its log.
    fn look(&mut self, scene: &Scene<ThreePhaseCommit>, node: NodeId, settings: &Settings) -> Result<(), Violation> {
        let durable = scene.world.unsynced(node) == 0;
        match scene.world.view(node) {
            Some(View::Coordinator(coordinator)) => {
                coordinator.open().keys().for_each(|txn| self.note(scene, *txn));
                if durable { self.read(scene, node, coordinator.disk(), settings) } else { Ok(()) }
            }
            Some(View::Participant(participant)) => {
                for txn in participant.in_doubt().keys() {
                    self.note(scene, *txn);
                    self.decisions.ready(node, *txn, scene.event);
                }
                if durable { self.read(scene, node, participant.disk(), settings) } else { Ok(()) }
            }
            None => Ok(()),
        }
    }

    /// Notes when a transaction began.
    fn note(&mut self, scene: &Scene<ThreePhaseCommit>, txn: Txn) {
        self.began.entry(txn).or_insert(scene.world.now());
    }

    /// Reads what is new in a log.
    fn read(
        &mut self,
        scene: &Scene<ThreePhaseCommit>,
        node: NodeId,
        log: &Log,
        settings: &Settings,
    ) -> Result<(), Violation> {
        let mut verdict = Ok(());
        for (txn, outcome) in self.decisions.read(node, log) {
            self.note(scene, txn);
            let decision = Decision { node, txn, outcome, event: scene.event };
            verdict = verdict.and(self.decisions.decided(scene, decision, &settings.participants));
            let agreed = self.decisions.agreed(decision);
            if agreed.is_err() && (self.kept_its_word(scene, txn, settings) || self.is_fair_by_hand(scene, txn)) {
                verdict = verdict.and(agreed);
            }
        }
        verdict
    }

    /// Whether the network has, ever since a transaction began.
    fn kept_its_word(&self, scene: &Scene<ThreePhaseCommit>, txn: Txn, settings: &Settings) -> bool {
        let began = self.began.get(&txn);
        began.is_some_and(|began| self.calm.holds(scene, scene.world.now().since(*began), settings.bound()))
    }

    /// The same premise for a run by hand, in which durations mean nothing: since the transaction began, no message was lost, and
    /// every timeout meant a crash.
    fn is_fair_by_hand(&self, scene: &Scene<ThreePhaseCommit>, txn: Txn) -> bool {
        let Some(began) = self.began.get(&txn).copied() else { return false };
        let sent = scene.trace.messages_in(0..scene.trace.sent_before(scene.event.0)).rev();
        let mut since = sent.take_while(|(_, mail)| mail.sent >= began);
        scene.world.is_by_hand()
            && self.false_timeout.is_none_or(|at| at < began)
            && !since.any(|(_, mail)| mail.fate == Fate::Lost && mail.ends <= scene.world.now())
    }

    /// Whoever was up all the time is not in doubt for long, whoever else is down. All are looked at, since nothing happens
    /// any more at one that is stuck.
    fn non_blocking(&self, scene: &Scene<ThreePhaseCommit>, settings: &Settings) -> Result<(), Violation> {
        let (now, answer) = (scene.world.now(), settings.config.answer_timeout);
        // Silence, a poll, and pre-commitment by whoever takes over; twice, for it may have looked to the other first.
        let broadcast = settings.config.stagger.scale(2 * settings.participants.len() as u64, 1);
        let patience = (settings.silence() + answer + answer + answer + broadcast).scale(2, 1);
        let overdue = |node: NodeId, txn: Txn| {
            let began = *self.began.get(&txn)?;
            let since = self.decisions.yes(node, txn)?;
            let late = now.since(began.max(self.crash)) > patience && scene.world.unsynced(node) == 0;
            (late && self.kept_its_word(scene, txn, settings)).then_some((node, txn, since))
        };
        let stuck = settings.participants.iter().find_map(|&node| match scene.world.view(node)? {
            View::Participant(participant) => {
                let mut up_all_the_time = participant.in_doubt().iter().filter(|(_, doubt)| !doubt.recovered);
                up_all_the_time.find_map(|(txn, _)| overdue(node, *txn))
            }
            View::Coordinator(_) => None,
        });
        let Some((node, txn, event)) = stuck else { return Ok(()) };
        let name = txn_name(txn);
        let text = told!(
            [name],
            "is still in doubt about {name}, although it was always up",
            "仍对{name}存疑，尽管它始终在线"
        );
        Err(Violation {
            invariant: "non-blocking",
            event: scene.event,
            evidence: vec![Evidence::new(node, event, text)],
        })
    }
}

fn settings<'a>(scene: &Scene<'a, ThreePhaseCommit>) -> Option<&'a Settings> {
    let world = scene.world;
    world.ids().find_map(|id| match world.view(id)? {
        View::Coordinator(coordinator) => Some(coordinator.settings()),
        View::Participant(participant) => Some(participant.settings()),
    })
}
