//! Runs a whole exploration on one or more threads, and reports what it proves.

use super::constraint::Constraint;
use super::fifo::Fifo;
use super::growth::Growth;
use super::requests::Requests;
use super::{Bounds, Find, Fixed, Setup, Space, Standing, Worker, tolerated};
use crate::hunt::Covered;
use netsplit_protocols::any::AnyLocals;
use netsplit_run::{Scenario, Tree, Unplayable, locals, names};
use netsplit_sim::Planned;
use netsplit_text::{grouped, line};
use std::fmt::Write;
use std::sync::{Arc, Barrier, RwLock};

/// What came of an exploration.
#[derive(Clone, Debug)]
pub struct Explored {
    /// Within these bounds.
    pub bounds: Bounds,
    /// How it ended.
    pub standing: Standing,
    /// So many configurations there are.
    pub states: usize,
    /// So many steps it takes to the furthest.
    pub depth: usize,
    /// So many bytes they take, those apart that were still to be gone through.
    pub memory: usize,
    /// The invariants that every configuration was held to.
    pub invariants: Vec<&'static str>,
    /// Whether a process wanted to know the time, which stands still.
    pub clock: bool,
    /// Whether a handler made more random choices than were gone through.
    pub gambled: bool,
    /// All that was fixed or sampled, those two included.
    pub fixed: Vec<Fixed>,
    /// The constraint on states, as it was written.
    pub constraint: Option<String>,
    /// So many of the configurations fail it. They were held to the invariants, but nothing has followed them.
    pub cut_off: usize,
    /// The variables that kept growing, if it did not come to an end.
    pub growth: Option<Growth>,
    /// The run that violates an invariant.
    pub scenario: Option<Scenario>,
}

/// An exploration between two rounds.
pub struct Progress<'a> {
    /// What it has gone through.
    pub space: &'a Space,
    requests: &'a Requests,
    base: &'a Scenario,
    worker: &'a mut Worker,
}

impl Progress<'_> {
    /// The variables that keep growing, if there are any. It takes some milliseconds.
    pub fn growth(&mut self) -> Option<Growth> {
        self.worker.growth(self.space)
    }

    /// All that was fixed or sampled so far.
    pub fn fixed(&self) -> Vec<Fixed> {
        let mut fixed = self.requests.fixed.clone();
        fixed.extend(self.space.has_gambled().then_some(Fixed::RandomChoices));
        fixed.extend(self.space.has_read_clock().then_some(Fixed::Clock));
        fixed.extend(Fixed::faults(self.base, self.space.bounds.crashes));
        fixed
    }

    /// How many handlers and checks of invariants the first thread has run.
    pub(super) fn executed(&self) -> u64 {
        self.worker.executed()
    }
}

/// Says between two rounds whether it is enough.
type Enough<'a> = &'a mut dyn FnMut(&Space, &mut Worker) -> bool;

/// So many configurations are gone through before anybody asks whether it is enough. A single thread waits for
/// nobody then, so it asks more often.
const ROUND: usize = 1 << 16;

/// Explores a scenario with these requests, in their order, until it is over, or enough. With one thread, and in WebAssembly, none is started. Nothing if the
/// protocol has no invariants about states alone. Nodes crash only as far as the scenario tolerates it.
///
/// # Errors
/// The scenario cannot be played.
pub fn explore(
    base: &Scenario,
    asks: &[Planned<Tree>],
    bounds: Bounds,
    threads: usize,
    enough: &mut dyn FnMut(&Space) -> bool,
) -> Result<Option<Explored>, Unplayable> {
    let explored = Requests::listed(asks).explore(base, bounds, None, threads, &mut |it| enough(it.space))?;
    Ok(explored.map(|(explored, _)| explored))
}

impl Requests {
    /// Like [`explore`], with any choice of requests. Also returns the lines and branches that ran.
    pub(super) fn explore(
        &self,
        base: &Scenario,
        bounds: Bounds,
        constraint: Option<Arc<Constraint>>,
        threads: usize,
        enough: &mut dyn FnMut(&mut Progress) -> bool,
    ) -> Result<Option<(Explored, Covered)>, Unplayable> {
        let asks = self.all();
        let Some(first) = processes(base, asks)? else { return Ok(None) };
        let invariants = first.invariants().to_vec();
        let bounds = tolerated(base, bounds);
        let setup = Setup::of(base, constraint.clone());
        let (mut space, mut worker) = Space::with(setup, self, names::size(base), bounds, first);
        let mut is_enough =
            |space: &Space, worker: &mut Worker| enough(&mut Progress { space, requests: self, base, worker });
        let standing = match threads <= 1 || cfg!(target_arch = "wasm32") {
            true => alone(&mut space, &mut worker, &mut is_enough),
            false => {
                let together = RwLock::new(space);
                let standing = side_by_side(&together, &mut worker, base, asks, threads - 1, &mut is_enough);
                space = together.into_inner().unwrap_or_else(|poisoned| poisoned.into_inner());
                standing
            }
        };
        if *space.has_endless_answers.get_mut() {
            drop((space, worker));
            return self.explore(base, Bounds { reduced: false, ..bounds }, constraint, threads, enough);
        }
        // What was found in a level that nobody has gone through to its end counts as well.
        let standing = space.find().map_or(standing, Standing::Found);
        let (mut scenario, mut growth) = (None, None);
        match &standing {
            Standing::Found(find) => scenario = worker.replay(&space, find, base, asks)?,
            Standing::Underway | Standing::Full | Standing::Stopped => growth = worker.growth(&space),
            Standing::Whole | Standing::Deep => {}
        }
        let explored = Explored {
            bounds,
            standing,
            states: space.len(),
            depth: space.depth(),
            memory: space.bytes().0,
            invariants,
            clock: space.has_read_clock(),
            gambled: space.has_gambled(),
            fixed: Progress { space: &space, requests: self, base, worker: &mut worker }.fixed(),
            constraint: constraint.map(|it| it.text.clone()),
            cut_off: space.cut_off(),
            growth,
            scenario,
        };
        Ok(Some((explored, space.registry.covered())))
    }
}

/// The result of [`explore_briefly`].
#[derive(Default)]
pub(crate) struct Brief {
    pub states: u64,
    /// About how many handlers and checks of invariants it has run.
    pub steps: u64,
    pub found: Option<Scenario>,
}

/// Explores a scenario that tolerates any fault, until it has taken so many steps.
pub(crate) fn explore_briefly(
    base: &Scenario,
    requests: &Requests,
    bounds: Bounds,
    most: u64,
) -> Result<Brief, Unplayable> {
    let Some(first) = processes(base, requests.all())? else { return Ok(Brief::default()) };
    let (mut space, mut worker) = Space::with(Setup::default(), requests, names::size(base), bounds, first);
    // A state that known steps lead to runs no handler, and takes about a tenth of the time.
    let steps = |space: &Space, worker: &Worker| worker.executed() + space.len() as u64 / 10;
    while space.settle() == Standing::Underway && steps(&space, &worker) < most {
        worker.round(&space, 1);
    }
    let found = space.find().map(|find| worker.replay(&space, &find, base, requests.all())).transpose()?;
    Ok(Brief { states: space.len() as u64, steps: steps(&space, &worker), found: found.flatten() })
}

/// The scenario's processes, on the links that its protocol needs.
pub(super) fn processes(base: &Scenario, asks: &[Planned<Tree>]) -> Result<Option<Box<dyn AnyLocals>>, Unplayable> {
    let Some(plain) = locals(base, asks)? else { return Ok(None) };
    Ok(Some(if base.tolerates().fifo { Box::new(Fifo::new(plain, names::size(base))) } else { plain }))
}

fn alone(space: &mut Space, worker: &mut Worker, enough: Enough) -> Standing {
    while !enough(space, worker) {
        let standing = space.settle();
        if standing != Standing::Underway {
            return standing;
        }
        worker.round(space, ROUND / 16);
    }
    Standing::Underway
}

/// All go through configurations at once; between rounds one of them settles what comes next.
fn side_by_side(
    space: &RwLock<Space>,
    worker: &mut Worker,
    base: &Scenario,
    asks: &[Planned<Tree>],
    others: usize,
    enough: Enough,
) -> Standing {
    let read = || space.read().unwrap_or_else(|poisoned| poisoned.into_inner());
    let write = || space.write().unwrap_or_else(|poisoned| poisoned.into_inner());
    let (meet, standing) = (Barrier::new(others + 1), RwLock::new(Standing::Underway));
    let now = || *standing.read().unwrap_or_else(|poisoned| poisoned.into_inner());
    std::thread::scope(|scope| {
        for _ in 0..others {
            scope.spawn(|| {
                // It has been played before, so it can be.
                let mut worker = processes(base, asks).ok().flatten().map(|locals| read().worker(locals));
                loop {
                    meet.wait();
                    if now() != Standing::Underway {
                        return;
                    }
                    worker.iter_mut().for_each(|worker| worker.round(&read(), ROUND));
                    meet.wait();
                }
            });
        }
        loop {
            let is_enough = enough(&read(), worker);
            let settled = if is_enough { Standing::Stopped } else { write().settle() };
            *standing.write().unwrap_or_else(|poisoned| poisoned.into_inner()) = settled;
            meet.wait();
            if settled != Standing::Underway {
                return settled;
            }
            worker.round(&read(), ROUND);
            meet.wait();
        }
    })
}

impl Explored {
    /// What is true now, and no more. The first line has all limits, and all that was fixed.
    pub fn statement(&self) -> String {
        let Explored { bounds, standing, states, depth, fixed, .. } = self;
        let counted = |count: usize, one: &str, more: &str| {
            format!("{} {}", grouped(count as u64), if count == 1 { one } else { more })
        };
        let steps = |count| counted(count, "step", "steps");
        let constraint = self.constraint.as_ref().map_or(String::new(), |text| format!(", while `{}`", line(text)));
        let all = if fixed.is_empty() { "all " } else { "" };
        let states = counted(*states, "state", "states");
        let (states, reason) = match standing {
            Standing::Found(find) if find.is_at_start() => {
                return format!("{} is violated as soon as the nodes have started", find.invariant);
            }
            Standing::Found(Find { invariant, .. }) => {
                let fewest = if fixed.is_empty() { "possible" } else { "among the runs that were tried" };
                return format!("{invariant} is violated after {}, the fewest {fewest}{constraint}", steps(depth + 1));
            }
            Standing::Whole => (format!("{all}{states}"), None),
            Standing::Deep => (format!("{all}{states} of up to {}", steps(*depth)), None),
            Standing::Full => (format!("the first {states}"), Some("The memory is full")),
            Standing::Underway | Standing::Stopped => (format!("the first {states}"), Some("The search was stopped")),
        };
        let mut text = format!(
            "{states} with up to {}, {} and {}{constraint}: nothing found",
            counted(bounds.requests.into(), "request", "requests"),
            counted(bounds.timeouts.into(), "timeout", "timeouts"),
            match bounds.crashes {
                0 => "0 crashes".to_owned(),
                crashes => counted(crashes.into(), "crash with an instant restart", "crashes with instant restarts"),
            }
        );
        if !fixed.is_empty() {
            let _ = write!(text, ", but {}", line(&Fixed::clause(fixed).en));
        }
        if let Some(reason) = reason {
            let _ = write!(text, "\n{reason}. Only runs of up to {} were checked completely.", steps(*depth));
        }
        if self.constraint.is_some() {
            let cut_off = counted(self.cut_off, "state", "states");
            let _ = write!(
                text,
                "\nThe constraint is false in {cut_off}. Such states were checked, but not what follows them."
            );
        }
        text
    }
}
