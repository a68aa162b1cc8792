//! Conditions that stop a run. A breakpoint stops it at every match. A pursuit goes once to the next or the previous
//! match.

use netsplit_analysis::find::{Names, Pursued, Pursuit, Query, Watch, Way, sight};
use netsplit_run::Session;
use netsplit_run::lesson::Step;
use netsplit_sim::{EventId, Span, Time};

/// Between two looks at the clock, this many events are gone through.
const PORTION: u32 = 256;

/// A condition that stops the run.
pub(crate) struct Breakpoint {
    /// As it was written.
    pub text: String,
    /// Whether it stops the run now.
    pub on: bool,
    watch: Watch,
}

/// How a pursuit ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Ending {
    /// At this event.
    Found(EventId),
    /// There was nothing up to this time.
    NotUpTo(Time),
    /// There was nothing before.
    NotBefore,
}

/// What ends the step of a lesson: a condition, a time after it, or only a time.
struct Awaited {
    watch: Option<Watch>,
    lasts: Span,
    /// When it is over, once that is known.
    due: Option<Time>,
}

/// The conditions that stop a playing run.
#[derive(Default)]
pub(crate) struct Breakpoints {
    /// What the step of a lesson waits for.
    awaited: Option<Awaited>,
    breaks: Vec<Breakpoint>,
    /// The break point that has just stopped the run.
    stopped: Option<usize>,
    pursuit: Option<(Pursuit, Way)>,
    ending: Option<Ending>,
}

impl Breakpoints {
    /// The break points.
    pub fn breaks(&self) -> &[Breakpoint] {
        &self.breaks
    }
    /// Keeps a condition as a break point; one that is kept already is switched on.
    pub fn keep(&mut self, text: &str, query: Query) {
        match self.breaks.iter_mut().find(|known| known.text == text) {
            Some(known) => known.on = true,
            None => self.breaks.push(Breakpoint { text: text.to_owned(), on: true, watch: Watch::new(query) }),
        }
    }
    /// Switches a break point on or off.
    pub fn switch(&mut self, place: usize) {
        if let Some(of) = self.breaks.get_mut(place) {
            of.on ^= true;
            of.watch.forget();
        }
    }
    /// Forgets a break point.
    pub fn remove(&mut self, place: usize) {
        if place < self.breaks.len() {
            self.breaks.remove(place);
        }
        self.stopped = None;
    }
    /// Takes over the break points of another run, those that make sense in this one.
    pub fn take_over(&mut self, other: &mut Breakpoints, names: impl FnOnce() -> Names) {
        if other.breaks.is_empty() {
            return;
        }
        let names = names();
        for of in other.breaks.drain(..) {
            if let Ok(query) = Query::read(&of.text, &names) {
                self.breaks.push(Breakpoint { text: of.text, on: of.on, watch: Watch::new(query) });
            }
        }
    }

    /// Waits for what ends the step of a lesson that begins now.
    pub fn wait_for<C>(&mut self, step: &Step<C>, query: Option<Query>, now: Time) {
        let lasts = step.lasts.unwrap_or_default();
        let due = query.is_none().then_some(now + lasts);
        self.awaited = (!step.is_read()).then(|| Awaited { watch: query.map(Watch::new), lasts, due });
    }
    /// Waits no more.
    pub fn wait_no_more(&mut self) {
        self.awaited = None;
    }
    /// Whether the step of a lesson waits for its end.
    pub fn awaits_step(&self) -> bool {
        self.awaited.is_some()
    }
    /// When the step of a lesson ends, if that is known.
    pub fn due(&self) -> Option<Time> {
        self.awaited.as_ref()?.due
    }

    /// Whether anything can stop the run.
    pub fn armed(&self) -> bool {
        self.awaited.is_some() || self.breaks.iter().any(|of| of.on)
    }
    /// Before an event is played: whoever has lost sight of the run looks at it anew.
    pub fn before(&mut self, session: &dyn Session) {
        self.stopped = None;
        let events = session.cursor().events;
        let breaks = self.breaks.iter_mut().filter(|of| of.on).map(|of| &mut of.watch);
        let all = breaks.chain(self.awaited.as_mut().and_then(|awaited| awaited.watch.as_mut()));
        for watch in all.filter(|watch| watch.at() != Some(events)) {
            watch.begin(&*sight(session));
        }
    }
    /// After an event that people have brought about: what a lesson waits for can be that.
    pub fn after_intervention(&mut self, session: &dyn Session) {
        let Some(Awaited { watch: Some(watch), lasts, due }) = &mut self.awaited else { return };
        if due.is_none() && watch.after(&*sight(session)) {
            *due = Some(session.cursor().time + *lasts);
        }
    }
    /// After an event was played: whether a break point stops the run.
    pub fn after(&mut self, session: &dyn Session) -> bool {
        self.after_intervention(session);
        let sight = sight(session);
        for (place, of) in self.breaks.iter_mut().enumerate().filter(|(_, of)| of.on) {
            if of.watch.after(&*sight) {
                self.stopped = self.stopped.or(Some(place));
            }
        }
        self.stopped.is_some()
    }
    /// The break point that has stopped the run, once.
    pub fn take_stopped(&mut self) -> Option<&Breakpoint> {
        self.breaks.get(self.stopped.take()?)
    }
    /// The run has been changed: what was seen of it no longer counts.
    pub fn forget(&mut self) {
        self.breaks.iter_mut().for_each(|of| of.watch.forget());
        self.awaited.iter_mut().filter_map(|awaited| awaited.watch.as_mut()).for_each(Watch::forget);
        (self.stopped, self.pursuit, self.ending) = (None, None, None);
    }

    /// Sets out for a match.
    pub fn pursue(&mut self, query: Query, way: Way, session: &dyn Session) {
        self.pursuit = Some((Pursuit::new(query, way, session), way));
        self.ending = None;
    }
    /// Gives up.
    pub fn give_up(&mut self) {
        (self.pursuit, self.ending) = (None, None);
    }
    /// How many events a pursuit that is under way has come to.
    pub fn underway(&self) -> Option<u32> {
        self.pursuit.as_ref().map(|(pursuit, _)| pursuit.at())
    }
    /// How the latest pursuit ended.
    pub fn ending(&self) -> Option<Ending> {
        self.ending
    }

    /// Goes on with a pursuit for a frame, but no longer than `enough` says; true if it has ended.
    pub fn go_on(&mut self, session: &mut dyn Session, mut enough: impl FnMut() -> bool) -> bool {
        let Some((pursuit, way)) = &mut self.pursuit else { return false };
        let ended = loop {
            match pursuit.go_on(session, PORTION) {
                Pursued::Found(event) => break Ending::Found(event),
                Pursued::Nowhere if session.awaited().is_some() => return false,
                Pursued::Nowhere if *way == Way::Back => break Ending::NotBefore,
                Pursued::Nowhere => break Ending::NotUpTo(session.cursor().time),
                Pursued::Underway if enough() => return false,
                Pursued::Underway => {}
            }
        };
        (self.pursuit, self.ending) = (None, Some(ended));
        true
    }
}
