//! Searches for the writes of a field and the events that they needed, a little in every frame.

use super::{Subject, Why, WhyState, version};
use crate::app::state::playing::run::CurrentRun;
use netsplit_analysis::why::{Asked, Chain, ChainLink, Needs, Reason, StateField, WriteSearch, passages};
use netsplit_draw::Lit;
use netsplit_run::{Capabilities, Session};
use netsplit_sim::NodeId;

/// Of so many events it is told what they changed.
const MOST_TOLD: usize = 200;

impl WhyState {
    /// Asks why a field is what it is at the cursor.
    pub fn ask(&mut self, run: &CurrentRun, node: NodeId, field: StateField) {
        let at = run.cursor();
        let search = Some(WriteSearch::new(node, field.clone(), at.events));
        self.why = Some(Why::new(Subject::Field(node, field), at, search));
        self.of = version(run);
    }

    /// Goes one step further back.
    pub fn further(&mut self, run: &CurrentRun) {
        if let Some(why) = &mut self.why
            && let Some(chain) = &mut why.chain
        {
            chain.further(run.session());
            why.light(run.session());
        }
    }
}

impl Why {
    fn look_into(&mut self, session: &dyn Session, asked: Asked) {
        // Leaving events out would give a program new inputs, and only a worker can execute it.
        if Capabilities::of(session.scenario()).needs_runtime {
            return self.light(session);
        }
        match Needs::new(session, asked) {
            Ok(needs) => self.needs = Some(needs),
            Err(unanswered) => self.answer = Some(Err(unanswered)),
        }
        self.light(session);
    }

    pub(super) fn work(&mut self, session: &dyn Session, enough: impl Fn() -> bool) -> bool {
        let mut news = false;
        while !enough() {
            if let Some(search) = &mut self.search {
                if !search.go_on(session) {
                    continue;
                }
                self.found(session);
                news = true;
            } else if let Some(needs) = &mut self.needs {
                if !needs.go_on() {
                    continue;
                }
                self.answer = Some(needs.answer());
                self.needs = None;
                self.light(session);
                return true;
            } else {
                return news;
            }
        }
        news
    }

    /// The latest write of the field is found, or there is none.
    fn found(&mut self, session: &dyn Session) {
        let Some(WriteSearch { node, field, .. }) = &self.search else { return };
        let (node, field) = (*node, field.clone());
        let write = self.search.take().and_then(|search| search.found().cloned());
        if let Some(write) = write {
            let asked = Asked::Write { node, field: field.clone(), event: write.event, is: write.is.clone() };
            self.chain = Some(Chain::of(node, field, write));
            self.look_into(session, asked);
        }
    }

    fn light(&mut self, session: &dyn Session) {
        let mut events = self.events();
        // Further back goes the chain of writes, also where it was not needed.
        if let Some(chain) = &self.chain {
            events.extend(chain.links.iter().map(|link: &ChainLink| link.event));
            events.extend(chain.links.iter().filter_map(|link| match link.reason {
                Reason::Sent(by) | Reason::Armed(by) | Reason::Stored(by) => Some(by),
                Reason::Wrote { .. } => None,
            }));
        }
        self.lit = Lit::of(events, session.trace());
        // Of more nobody reads so much.
        let told = &self.lit.events()[..self.lit.events().len().min(MOST_TOLD)];
        self.passages = passages(session, told, true);
    }
}
