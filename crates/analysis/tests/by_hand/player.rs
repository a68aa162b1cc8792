//! Plays random moves, as a person could in the page.

use netsplit_run::branches::Branches;
use netsplit_run::by_hand::{is_by_hand, make_move, possible_moves, waiting};
use netsplit_run::{Link, Progress, Scenario, Session, Tree, View, names, open};
use netsplit_search::sweep::{Draw, filled_in};
use netsplit_sim::{Condition, Control, Intervention, NodeId, Span};

#[derive(Clone, Copy)]
enum Move {
    Deliver,
    Round,
    Timeout,
    Request,
    Drop,
    Duplicate,
    Crash,
    Pause,
    Partition,
    Repair,
    LetRun,
    Undo,
    StepBack,
}

/// A run that goes by itself stops after so many events.
const MOST_EVENTS: u32 = 1_500;

pub struct Player {
    pub session: Box<dyn Session>,
    branches: Branches,
    draw: Draw,
    /// Each seed has its own mix, because a run with all faults at once makes little progress.
    mix: Vec<Move>,
    requests: u32,
}

impl Player {
    pub fn new(scenario: Scenario, seed: u64) -> Player {
        use Move::*;
        let mut draw = Draw::new(seed);
        let mut mix = vec![Repair];
        for (usual, most) in [(Deliver, 20), (Round, 4), (Timeout, 8), (Request, 4)] {
            mix.extend(vec![usual; draw.between(1, most) as usize]);
        }
        for rare in [Drop, Duplicate, Crash, Pause, Partition, LetRun, Undo, StepBack] {
            if draw.one_in(2) {
                mix.push(rare);
            }
        }
        let mut session = open(Scenario { seed, ..scenario }).expect("it can be played");
        if draw.one_in(2) {
            session.advance(session.cursor().time + draw.any_millis(1, 1_000), MOST_EVENTS);
        }
        Player { session, branches: Branches::default(), draw, mix, requests: 0 }
    }

    pub fn link(&self) -> Link {
        Link {
            scenario: self.session.scenario().clone(),
            interventions: self.session.interventions().to_vec(),
            cursor: self.session.cursor(),
            hash: self.session.hash(),
            view: View::default(),
            branches: self.branches.noted(&*self.session),
        }
    }

    pub fn play(&mut self) {
        if !is_by_hand(&*self.session) && self.draw.one_in(2) {
            self.make(Intervention::Control(Control::ByHand(true)));
        }
        let node = self.node();
        let messages: Vec<_> = waiting(&*self.session).iter().map(|mail| mail.name).collect();
        let message = self.draw.0.pick(&messages).copied();
        match (*self.draw.0.pick(&self.mix).expect("there are moves"), message) {
            (Move::Deliver, Some(name)) => self.make(Intervention::Deliver(name)),
            (Move::Drop, Some(name)) => self.make(Intervention::Drop(name)),
            (Move::Duplicate, Some(name)) => self.make(Intervention::Duplicate(name)),
            (Move::Round, _) => messages.into_iter().take(20).for_each(|name| self.make(Intervention::Deliver(name))),
            (Move::Timeout, _) | (Move::Deliver | Move::Drop | Move::Duplicate, None) => self.time_out(),
            (Move::Request, _) => self.request(node),
            (Move::Crash, _) => self.make(Intervention::crash(node.into())),
            (Move::Pause, _) => self.make(Intervention::Pause(node.into())),
            (Move::Partition, _) => self.make(Intervention::Partition(vec![vec![node.into()]])),
            (Move::Repair, _) => self.repair(),
            (Move::LetRun, _) => {
                let span = self.draw.any_millis(1, 500);
                self.let_run(span);
            }
            (Move::Undo, _) => drop(self.branches.undo(&mut self.session).expect("it was played")),
            (Move::StepBack, _) => {
                self.session.seek(self.session.cursor().events.saturating_sub(self.draw.between(1, 5) as u32));
            }
        }
    }

    /// Repairs everything, and leaves the protocol the time that it needs to keep its promises.
    pub fn finish(&mut self) {
        self.repair();
        self.let_run(self.session.about().settles + Span::secs(1));
    }

    pub fn make(&mut self, what: Intervention<Tree>) {
        self.branches.before_intervening(&*self.session);
        make_move(&mut *self.session, what).expect("the move is possible");
    }

    fn node(&mut self) -> NodeId {
        self.draw.node(self.session.about(), self.session.scenario())
    }

    fn time_out(&mut self) {
        let mut timeouts = possible_moves(&*self.session);
        timeouts.retain(|what| matches!(what, Intervention::Fire(..)));
        if let Some(timeout) = self.draw.0.pick(&timeouts) {
            self.make(timeout.clone());
        }
    }

    fn request(&mut self, node: NodeId) {
        let about = self.session.about();
        let Some(form) = self.draw.op(about) else { return };
        self.requests += 1;
        let mut name = || self.draw.0.pick(self.session.names()).expect("there are nodes").clone();
        let op = filled_in(form, &(1_000 + self.requests).to_string(), &name(), &mut name);
        let receiver = names::receiver(about, self.session.scenario(), node.into(), &op);
        self.make(Intervention::Invoke(receiver, op));
    }

    fn repair(&mut self) {
        for node in self.session.nodes() {
            match node.condition {
                Condition::Down => self.make(Intervention::Restart(node.id.into())),
                Condition::Paused => self.make(Intervention::Resume(node.id.into())),
                Condition::Up => {}
            }
        }
        if !self.session.network().sides.is_empty() {
            self.make(Intervention::Heal);
        }
    }

    fn let_run(&mut self, span: Span) {
        self.make(Intervention::Control(Control::ByHand(false)));
        let until = self.session.cursor().time + span;
        while self.session.advance(until, MOST_EVENTS) == Progress::Violated {}
    }
}
