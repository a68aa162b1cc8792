//! A running program, and how it is suspended and resumed.

use crate::abi::Args;
use crate::calls::{Call, Halt};
use crate::host::Host;
use crate::limiter::Limiter;
use crate::meter::FUEL;
use crate::stderr_tail::StderrTail;
use crate::streams::Stream;
use netsplit_wasi_types::{Boot, Input, Limits, Output, Reason, Stop, Trap};
use wasmi::{
    AsContext, AsContextMut, Caller, Error, Extern, ExternType, Func, FuncType, Global, Module, ResumableCall,
    ResumableCallHostTrap, Store, TrapCode, Val,
};

const PAGE_BYTES: u64 = 1 << 16;
/// So much of standard error is reported for a step that printed too much.
const FLOOD_BYTES: usize = 4096;

/// What wasmi hands to each call.
struct Context {
    host: Host,
    limiter: Limiter,
    memory: Option<wasmi::Memory>,
    /// The module's counter of what is left for this step.
    fuel: Option<Global>,
    /// The call that has just interrupted the program.
    interruption: Option<(&'static Call, Args, Halt)>,
}

enum State {
    New { module: Module, imports: Vec<Extern> },
    Waiting { call: &'static Call, args: Args, rest: ResumableCallHostTrap },
}

/// A running program. It cannot be copied, but another instance that gets the same boot and inputs reaches the same state.
pub struct Instance {
    /// A stopped program gives its memory back.
    machine: Result<Box<Machine>, Stop>,
}

struct Machine {
    store: Store<Context>,
    /// It is only taken out during a step.
    state: Option<State>,
    limits: Limits,
    stderr: StderrTail,
}

impl Instance {
    pub(crate) fn new(module: &Module, imports: &[(&'static Call, FuncType)], boot: Boot) -> Self {
        let limits = boot.limits;
        let limiter = Limiter { bytes: limits.memory, exceeded: false };
        let context = Context { host: Host::new(boot), limiter, memory: None, fuel: None, interruption: None };
        let mut store = Store::new(module.engine(), context);
        store.limiter(|context| &mut context.limiter);
        let imports = imports.iter().map(|(call, ty)| function(&mut store, call, ty.clone()).into()).collect();
        let state = Some(State::New { module: module.clone(), imports });
        Instance { machine: Ok(Box::new(Machine { store, state, limits, stderr: StderrTail::default() })) }
    }

    /// Sets the clocks, adds to standard input, and runs the program until it waits or stops. The first step starts it.
    pub fn step(&mut self, input: &Input) -> Output {
        let output = match &mut self.machine {
            Ok(machine) => machine.step(input),
            Err(stop) => Output { stop: Some(stop.clone()), ..Output::default() },
        };
        if let Some(stop) = &output.stop {
            self.machine = Err(stop.clone());
        }
        output
    }
}

impl Machine {
    fn step(&mut self, input: &Input) -> Output {
        self.store.data_mut().host.begin_step(input);
        let outcome = self.run();
        let output = self.collect(outcome.as_ref().err());
        self.stderr.extend(&output.stderr);
        match outcome {
            Ok(wake_at) => Output { wake_at, ..output },
            Err(reason) => Output { stop: Some(self.stderr.stop(reason)), ..output },
        }
    }

    /// Runs the program until it waits. Returns when it wants to be woken.
    fn run(&mut self) -> Result<Option<u64>, Reason> {
        let fuel = i64::try_from(self.limits.fuel).unwrap_or(i64::MAX);
        let outcome = match self.state.take().expect("a machine that has stopped is dropped") {
            State::New { module, imports } => {
                let start = self.instantiate(&module, &imports)?;
                set_fuel(&mut self.store, fuel);
                start.call_resumable(&mut self.store, &[], &mut [])
            }
            State::Waiting { call, args, rest } => match attempt(&mut self.store, call, args) {
                Ok((errno, _)) => {
                    set_fuel(&mut self.store, fuel);
                    rest.resume(&mut self.store, &[Val::I32(errno)], &mut [])
                }
                Err(halt) => return self.halt(halt, State::Waiting { call, args, rest }),
            },
        };
        match (outcome, self.store.data_mut().interruption.take()) {
            (Ok(ResumableCall::HostTrap(rest)), Some((call, args, halt))) => {
                self.halt(halt, State::Waiting { call, args, rest })
            }
            (_, Some((_, _, Halt::Stop(reason)))) => Err(reason),
            (Ok(ResumableCall::Finished), _) => Err(Reason::Exited { code: 0 }),
            (Ok(ResumableCall::HostTrap(_) | ResumableCall::OutOfFuel(_)), _) => Err(self.reason(None)),
            (Err(error), _) => Err(self.reason(error.as_trap_code())),
        }
    }

    fn halt(&mut self, halt: Halt, waiting: State) -> Result<Option<u64>, Reason> {
        self.state = Some(waiting);
        match halt {
            Halt::Wait(until) => Ok(until),
            Halt::Stop(reason) => Err(reason),
        }
    }

    /// Returns the function `_start`.
    fn instantiate(&mut self, module: &Module, imports: &[Extern]) -> Result<Func, Reason> {
        if matches!(module.get_export("memory"), Some(ExternType::Memory(ty)) if ty.minimum() * PAGE_BYTES > self.limits.memory)
        {
            return Err(Reason::Memory { limit: self.limits.memory });
        }
        // Apart from limits, this only fails if the module's data do not fit into its memory or tables.
        let instance = wasmi::Instance::new(&mut self.store, module, imports);
        let instance = instance.map_err(|_| self.reason(Some(TrapCode::MemoryOutOfBounds)))?;
        self.store.data_mut().memory = instance.get_memory(&self.store, "memory");
        self.store.data_mut().fuel = instance.get_global(&self.store, FUEL);
        Ok(instance.get_func(&self.store, "_start").expect("a program without `_start` is refused"))
    }

    /// Why wasmi gave up. There is no trap if it cannot compile or resume a function.
    fn reason(&self, trap: Option<TrapCode>) -> Reason {
        use TrapCode::*;
        let memory = Reason::Memory { limit: self.limits.memory };
        match trap {
            _ if self.store.data().limiter.exceeded => memory,
            _ if fuel(&self.store) < 0 => Reason::Looped { fuel: self.limits.fuel },
            Some(GrowthOperationLimited | OutOfSystemMemory) => memory,
            // Rust's `panic!` and C's `abort` end with this instruction.
            Some(UnreachableCodeReached) => Reason::Panicked,
            Some(StackOverflow) => Reason::Trapped(Trap::StackOverflow),
            Some(MemoryOutOfBounds) => Reason::Trapped(Trap::OutOfBounds),
            Some(IntegerDivisionByZero | IntegerOverflow | BadConversionToInteger) => Reason::Trapped(Trap::Arithmetic),
            Some(TableOutOfBounds | IndirectCallToNull | BadSignature | OutOfFuel) | None => {
                Reason::Trapped(Trap::BadCall)
            }
        }
    }

    /// Takes what the program printed and stored in this step.
    fn collect(&mut self, stopped: Option<&Reason>) -> Output {
        let Host { streams, storage, .. } = &mut self.store.data_mut().host;
        if let Some(reason) = stopped {
            if let Reason::Output { .. } = reason {
                streams.discard(Stream::Stdout, 0);
                streams.discard(Stream::Stderr, FLOOD_BYTES);
            }
            streams.end_line(Stream::Stderr);
        }
        let (stdout, stderr) = (streams.take_lines(Stream::Stdout), streams.take_lines(Stream::Stderr));
        Output { stdout, stderr, disk: storage.take_changes(), ..Output::default() }
    }
}

fn fuel(store: impl AsContext<Data = Context>) -> i64 {
    store.as_context().data().fuel.and_then(|counter| counter.get(&store).i64()).unwrap_or(0)
}

fn set_fuel(mut store: impl AsContextMut<Data = Context>, fuel: i64) {
    let counter = store.as_context().data().fuel.expect("no code runs before the counter is known");
    counter.set(&mut store, Val::I64(fuel)).expect("the counter is a mutable i64");
}

fn attempt(mut store: impl AsContextMut<Data = Context>, call: &Call, args: Args) -> Result<(i32, u64), Halt> {
    let memory = store.as_context().data().memory.expect("no code runs before the memory is known");
    let (bytes, context) = memory.data_and_store_mut(store.as_context_mut());
    call.attempt(&mut context.host, bytes, args)
}

/// The function through which the program makes `call`. If the call cannot return, it interrupts the program with an error.
fn function(store: &mut Store<Context>, call: &'static Call, ty: FuncType) -> Func {
    Func::new(store, ty, move |mut caller: Caller<'_, Context>, given: &[Val], results: &mut [Val]| {
        let args = std::array::from_fn(|index| match given.get(index) {
            Some(Val::I32(value)) => value.cast_unsigned().into(),
            Some(Val::I64(value)) => value.cast_unsigned(),
            _ => 0,
        });
        let host = &mut caller.data_mut().host;
        host.call_began = host.clock.now();
        match attempt(&mut caller, call, args) {
            Ok((errno, price)) => {
                results.fill(Val::I32(errno));
                let left = fuel(&caller).saturating_sub_unsigned(price);
                set_fuel(&mut caller, left);
                if left < 0 { Err(TrapCode::OutOfFuel.into()) } else { Ok(()) }
            }
            Err(halt) => {
                caller.data_mut().interruption = Some((call, args, halt));
                Err(Error::new(call.name))
            }
        }
    })
}
