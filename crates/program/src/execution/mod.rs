//! Makes a running program a value.
//!
//! A suspended program cannot be copied, but its state follows from its inputs. So an [`Execution`] holds the inputs,
//! and asks the memo what the program did with them. Only if nobody remembers does a live instance run: the one that
//! has had the longest beginning of these inputs, or else a new one.
//!
//! Checkpoints share the list of inputs, and going back executes nothing. What the memo has dropped is executed again.
//! An exploration cannot run a program: it would never recognise equal states that different inputs led to.

pub(crate) mod digest;
pub(crate) mod effects;
pub(crate) mod files;
pub(crate) mod interpreter;
pub mod javascript;
mod key;
pub(crate) mod memo;
pub(crate) mod reaction;
pub(crate) mod tracing;

use crate::deployment::Deployment;
use crate::list::List;
use crate::reasons;
use files::Files;
use interpreter::{Instance, Loaded};
use javascript::Entry;
use javascript::stop::Busy;
use key::Key;

use netsplit_maelstrom::Message;
use netsplit_sim::{Span, Time};
use netsplit_wasi_types::{Boot, Input, Journal, Limits, Output, Reason, Stop, Trap};
use reaction::Reaction;
use std::cell::RefCell;
use std::collections::VecDeque;
use std::hash::{Hash, Hasher};
use std::sync::Arc;
use std::sync::atomic::Ordering;

/// The date at which every run begins, 2026-01-01, in nanoseconds since 1970.
const FIRST_DATE: u64 = Span::secs(1_767_225_600).0;
/// A thread keeps an instance for each node, and so many more for branches and restarts.
const SPARE_INSTANCES: usize = 8;
/// The instructions of a replay's step, whatever the run's limit. A worker cannot be interrupted within a step, so an endless
/// loop must end soon.
const REPLAY_FUEL: u64 = 500_000_000;
/// Adding probes takes about 100,000 instructions for each character, and `instrument.js` takes at most 40,000 of them.
const INSTRUMENT_FUEL: u64 = 8_000_000_000;

thread_local! {
    /// The live instances, each with the key of its inputs so far. The first has been idle longest.
    static INSTANCES: RefCell<VecDeque<(Key, Box<dyn Instance>)>> = const { RefCell::new(VecDeque::new()) };
}

/// One life of a program, from its start to its latest input.
#[derive(Clone)]
pub(crate) struct Execution {
    seed: u64,
    /// The files at the start.
    files: Files,
    steps: List<Step>,
    count: u64,
    /// The key of all this.
    key: Key,
    /// The key of the program's launch, which is no part of the run's hash.
    launch: Key,
}

struct Step {
    /// The key of the inputs before it.
    after: Key,
    number: u64,
    monotonic: Span,
    clock: Time,
    message: Option<Message>,
}

impl Execution {
    /// A program that has not run yet.
    pub fn new(Deployment { module, limits, test, launch, .. }: &Deployment, seed: u64, files: &Files) -> Execution {
        // The numbers of nodes and clients decide which lines are messages.
        let key = Key::default().then(&(module.digest, test.nodes, test.concurrency, seed, files));
        // The key is part of the run's hash, and stored runs with the usual limits must keep theirs.
        let key = if *limits == Limits::default() { key } else { key.then(limits) };
        Execution {
            seed,
            files: files.clone(),
            steps: List::default(),
            count: 0,
            key,
            launch: Key::default().then(launch),
        }
    }

    /// What the program does with one more message, or when it is woken. Nothing if that is not remembered and no
    /// interpreter is installed.
    pub fn step(
        &mut self,
        deployment: &Deployment,
        (monotonic, clock): (Span, Time),
        message: Option<Message>,
    ) -> Option<Arc<Reaction>> {
        let (after, number) = (self.memo_key(), self.count);
        (self.key, self.count) = (self.key.then(&(monotonic, clock, &message)), number + 1);
        self.steps.push(Step { after, number, monotonic, clock, message });
        memo::recall(self.memo_key()).or_else(|| {
            let Some(loaded) = &deployment.module.loaded else {
                memo::miss();
                return None;
            };
            let (output, journal, instructions) = self.execute(deployment, &**loaded);
            let explain = |stop: &Stop, stderr: &[String]| match &deployment.module {
                module if module.is_javascript() => {
                    // The first step also runs the top level, which may stop before it reads `init`.
                    let steps = self.steps.backwards().take_while(|step| step.number > 0);
                    let received = steps.filter_map(|step| step.message.as_ref());
                    let busy = || self.busy_function(deployment);
                    javascript::stop::explain(&stop.reason, stderr, &module.bytes, received, busy)
                }
                module => reasons::stopped(stop, stderr, module.is_go()),
            };
            let reaction = Arc::new(Reaction::of(output, journal, instructions, deployment, explain));
            memo::keep(self.memo_key(), &reaction);
            Some(reaction)
        })
    }

    /// What outputs and live instances are kept under.
    fn memo_key(&self) -> Key {
        self.key.then(&self.launch)
    }

    fn boot(&self, Deployment { module, limits, launch, .. }: &Deployment, entry: Entry) -> Boot {
        let (args, env) = (module.arguments(entry, launch), launch.environment());
        Boot { args, env, seed: self.seed, disk: self.files.disk(), limits: *limits }
    }

    /// A second instance, to be given the same inputs. Nothing for a program that is no JavaScript, and without an interpreter.
    fn start_replay(&self, deployment: &Deployment, entry: Entry) -> Option<Box<dyn Instance>> {
        let loaded = deployment.module.loaded.as_ref().filter(|_| deployment.module.is_javascript())?;
        let mut boot = self.boot(deployment, entry);
        boot.limits.fuel = if matches!(entry, Entry::Instrument) { INSTRUMENT_FUEL } else { REPLAY_FUEL };
        Some(loaded.start(boot))
    }

    /// Where the latest step spends its instructions.
    fn busy_function(&self, deployment: &Deployment) -> Option<Busy> {
        let mut instance = self.start_replay(deployment, Entry::Sample)?;
        Busy::of(&last_output(&mut *instance, &self.steps.backwards().collect::<Vec<_>>()).stderr)
    }

    /// Brings an instance up to the latest input, and returns the output, the journal and the instructions of its last step.
    fn execute(&self, deployment: &Deployment, loaded: &dyn Loaded) -> (Output, Journal, u64) {
        let (module, nodes) = (&deployment.module, deployment.test.nodes as usize);
        let boot = || self.boot(deployment, Entry::Main);
        INSTANCES.with_borrow_mut(|instances| {
            let mut missing = Vec::new();
            let place = self.steps.backwards().find_map(|step| {
                missing.push(step);
                instances.iter().rposition(|(key, _)| *key == step.after)
            });
            let mut instance = match place.and_then(|place| instances.remove(place)) {
                Some((_, instance)) => instance,
                None => {
                    instances.drain(..(instances.len() + 1).saturating_sub(nodes + SPARE_INSTANCES));
                    loaded.start(boot())
                }
            };
            module.executions.fetch_add(missing.len() as u64, Ordering::Relaxed);
            let mut output = last_output(&mut *instance, &missing);
            if output.stop.as_ref().is_some_and(|stop| stop.reason == Reason::Trapped(Trap::StackOverflow))
                && let Some(other) = loaded.start_with_full_stack(boot())
            {
                instance = other;
                output = last_output(&mut *instance, &self.steps.backwards().collect::<Vec<_>>());
            }
            let instructions = instance.instructions();
            let journal = instance.journal();
            if output.stop.is_none() {
                instances.push_back((self.memo_key(), instance));
            }
            (output, journal, instructions)
        })
    }
}

/// Executes steps, which are listed from the latest to the earliest.
fn last_output(instance: &mut dyn Instance, steps: &[&Step]) -> Output {
    steps.iter().rev().fold(Output::default(), |_, step| instance.step(&step.input()))
}

impl Step {
    fn input(&self) -> Input {
        let stdin = self.message.as_ref().map(|message| message.line(self.number).into_bytes());
        let wall = FIRST_DATE.saturating_add(self.clock.0);
        Input { monotonic: self.monotonic.0, wall, stdin: stdin.unwrap_or_default() }
    }
}

impl Hash for Execution {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.key.hash(state);
    }
}
