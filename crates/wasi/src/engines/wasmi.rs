//! Interprets a program. A call without an answer fails, and wasmi keeps the rest of the program's work for later.

use super::{Machine, Shared};
use netsplit_wasi_host::{CALLS, Global, Guest, MEMORY, MODULE, START};
use netsplit_wasi_types::{Reason, Trap};
use wasmi::{
    AsContextMut, Caller, CompilationMode, Config, Engine, Error, Func, FuncType, Linker, Memory, Module,
    ResumableCall, ResumableCallHostTrap, Store, StoreContextMut, TrapCode, Val, ValType,
};

const MAX_CALL_DEPTH: usize = 50_000;
const MAX_STACK_BYTES: usize = 16 << 20;

/// A module with its imports.
pub struct Interpreted {
    module: Module,
    linker: Linker<Data>,
}

/// What wasmi hands to each call.
struct Data {
    process: Shared,
    exports: Option<(Memory, [wasmi::Global; 2])>,
}

struct Running {
    store: Store<Data>,
    start: Func,
    /// Nothing before the first step.
    rest: Option<ResumableCallHostTrap>,
}

impl Interpreted {
    pub fn new(wasm: &[u8]) -> Result<Self, Error> {
        let mut config = Config::default();
        // A program calls a small part of its functions, and they have been validated.
        config.compilation_mode(CompilationMode::Lazy);
        config.set_max_recursion_depth(MAX_CALL_DEPTH).set_max_stack_height(MAX_STACK_BYTES).set_max_cached_stacks(0);
        let engine = Engine::new(&config);
        let mut linker = Linker::new(&engine);
        for call in &CALLS {
            let (parameters, result) = call.signature(ValType::I32, ValType::I64);
            let function = move |mut caller: Caller<'_, Data>, given: &[Val], results: &mut [Val]| {
                let args = given.iter().filter_map(|value| value.i32().map(i64::from).or(value.i64()));
                let process = caller.data().process.clone();
                let errno = process.lock().call(&mut Access(caller.as_context_mut()), call, args);
                errno.map(|errno| results.fill(Val::I32(errno))).ok_or_else(|| Error::new(call.name))
            };
            linker.func_new(MODULE, call.name, FuncType::new(parameters, result), function)?;
        }
        Ok(Interpreted { module: Module::new(&engine, wasm)?, linker })
    }

    pub fn start(&self, process: &Shared) -> Result<Box<dyn Machine>, Reason> {
        let mut store = Store::new(self.module.engine(), Data { process: process.clone(), exports: None });
        // This only fails if the module's data do not fit into its memory or tables.
        let instance = self.linker.instantiate_and_start(&mut store, &self.module);
        let instance = instance.map_err(|_| Reason::Trapped(Trap::OutOfBounds))?;
        let memory = instance.get_memory(&store, MEMORY).expect("a checked module exports it");
        let globals = Global::ALL.map(|it| instance.get_global(&store, it.name()).expect("rewriting adds it"));
        store.data_mut().exports = Some((memory, globals));
        let start = instance.get_func(&store, START).expect("a checked module exports it");
        Ok(Box::new(Running { store, start, rest: None }))
    }
}

impl Machine for Running {
    fn run(&mut self) {
        let (process, store) = (self.store.data().process.clone(), &mut self.store);
        let outcome = if let Some(rest) = self.rest.take() {
            let Some(errno) = process.lock().retry(&mut Access(store.as_context_mut())) else {
                self.rest = Some(rest);
                return;
            };
            rest.resume(&mut *store, &[Val::I32(errno)], &mut [])
        } else {
            process.lock().start(&mut Access(store.as_context_mut()));
            self.start.call_resumable(&mut *store, &[], &mut [])
        };
        let mut process = process.lock();
        let reason = match outcome {
            Ok(ResumableCall::HostTrap(rest)) => return self.rest = Some(rest),
            _ if process.has_stopped() => return,
            Ok(_) => Reason::Exited { code: 0 },
            Err(error) => reason(error.as_trap_code(), process.limits().memory),
        };
        process.end(&mut Access(store.as_context_mut()), reason);
    }
}

/// There is no trap if wasmi cannot translate or resume a function.
fn reason(trap: Option<TrapCode>, memory_limit: u64) -> Reason {
    use TrapCode::*;
    match trap {
        Some(GrowthOperationLimited | OutOfSystemMemory) => Reason::Memory { limit: memory_limit },
        // Rust's `panic!` and C's `abort` end with this instruction.
        Some(UnreachableCodeReached) => Reason::Panicked,
        Some(StackOverflow) => Reason::Trapped(Trap::StackOverflow),
        Some(MemoryOutOfBounds) => Reason::Trapped(Trap::OutOfBounds),
        Some(IntegerDivisionByZero | IntegerOverflow | BadConversionToInteger) => Reason::Trapped(Trap::Arithmetic),
        Some(TableOutOfBounds | IndirectCallToNull | BadSignature | OutOfFuel) | None => Reason::Trapped(Trap::BadCall),
    }
}

struct Access<'a>(StoreContextMut<'a, Data>);

impl Access<'_> {
    fn exports(&self) -> (Memory, [wasmi::Global; 2]) {
        self.0.data().exports.expect("no code runs before they are known")
    }

    fn bytes(&mut self) -> &mut [u8] {
        self.exports().0.data_mut(&mut self.0)
    }
}

impl Guest for Access<'_> {
    fn size(&mut self) -> u64 {
        self.bytes().len() as u64
    }
    fn read(&mut self, at: usize, into: &mut [u8]) {
        into.copy_from_slice(&self.bytes()[at..][..into.len()]);
    }
    fn write(&mut self, at: usize, bytes: &[u8]) {
        self.bytes()[at..][..bytes.len()].copy_from_slice(bytes);
    }
    fn get(&mut self, global: Global) -> i64 {
        self.exports().1[global as usize].get(&self.0).i64().expect("it is an i64")
    }
    fn set(&mut self, global: Global, value: i64) {
        self.exports().1[global as usize].set(&mut self.0, Val::I64(value)).expect("it is a mutable i64");
    }
}
