//! Compiles a program. It runs as a future on a stack of its own, and each step polls that once.
//!
//! Loading compiled code from a cache would need `unsafe`.

use super::{Machine, Shared};
use netsplit_wasi_host::{CALLS, Call, Global, Guest, MEMORY, MODULE, START};
use netsplit_wasi_types::{Reason, Trap};
use std::pin::{Pin, pin};
use std::task::{Context, Poll, Waker};
use wasmtime::{
    AsContextMut, Caller, Config, Engine, Error, FuncType, InstancePre, Linker, Memory, Module, Result, Store,
    StoreContextMut, Strategy, Val, ValType,
};

/// No less than wasmi allows. The system provides the pages when they are first used.
const STACK_BYTES: usize = 16 << 20;
/// The compilers' frames differ in size. With so much less stack, a recursion that Winch's code would not survive
/// overflows in Cranelift's too. It is then repeated with Winch, which alone decides.
const OPTIMISED_STACK_BYTES: usize = STACK_BYTES / 64;
/// The calls run on top of the program's stack.
const HOST_STACK_BYTES: usize = 1 << 20;

#[derive(Clone, Copy)]
pub enum Compiler {
    Winch,
    Cranelift,
}

/// Machine code with its imports.
pub struct Compiled(InstancePre<Data>);

/// What wasmtime hands to each call.
struct Data {
    process: Shared,
    exports: Option<(Memory, [wasmtime::Global; 2])>,
}

struct Running(Pin<Box<dyn Future<Output = ()> + Send>>);

impl Compiled {
    pub fn new(wasm: &[u8], compiler: Compiler) -> Result<Self> {
        let (strategy, stack) = match compiler {
            Compiler::Winch => (Strategy::Winch, STACK_BYTES),
            Compiler::Cranelift => (Strategy::Cranelift, OPTIMISED_STACK_BYTES),
        };
        let mut config = Config::new();
        config.strategy(strategy).max_wasm_stack(stack).async_stack_size(stack + HOST_STACK_BYTES);
        // Nobody reads where a trap happened.
        config.wasm_backtrace_max_frames(None).generate_address_map(false);
        let engine = Engine::new(&config)?;
        let mut linker = Linker::new(&engine);
        for call in &CALLS {
            let (parameters, result) = call.signature(ValType::I32, ValType::I64);
            let signature = FuncType::new(&engine, parameters, result);
            linker.func_new_async(MODULE, call.name, signature, move |caller, given, results| {
                Box::new(async move {
                    results.fill(Val::I32(answer(caller, call, given).await));
                    Ok(())
                })
            })?;
        }
        Ok(Compiled(linker.instantiate_pre(&Module::new(&engine, wasm)?)?))
    }

    pub fn start(&self, process: &Shared) -> Result<Box<dyn Machine>> {
        let process = process.clone();
        let mut store = Store::new(self.0.module().engine(), Data { process: process.clone(), exports: None });
        let Poll::Ready(instance) = poll(pin!(self.0.instantiate_async(&mut store))) else {
            unreachable!("a checked module has no start function, which could wait")
        };
        let instance = instance?;
        let memory = instance.get_memory(&mut store, MEMORY).expect("a checked module exports it");
        let globals = Global::ALL.map(|it| instance.get_global(&mut store, it.name()).expect("rewriting adds it"));
        store.data_mut().exports = Some((memory, globals));
        let start = instance.get_typed_func::<(), ()>(&mut store, START)?;
        Ok(Box::new(Running(Box::pin(async move {
            process.lock().start(&mut Access(store.as_context_mut()));
            let outcome = start.call_async(&mut store, ()).await;
            let mut process = process.lock();
            let reason =
                outcome.map_or_else(|it| reason(&it, process.limits().memory), |()| Reason::Exited { code: 0 });
            process.end(&mut Access(store.as_context_mut()), reason);
        }))))
    }
}

impl Machine for Running {
    fn run(&mut self) {
        // Either way, the process knows why the step is over.
        let _ = poll(self.0.as_mut());
    }
}

fn poll<T>(future: Pin<&mut (impl Future<Output = T> + ?Sized)>) -> Poll<T> {
    future.poll(&mut Context::from_waker(Waker::noop()))
}

/// Makes a call, and tries it again at every step until it has an answer.
async fn answer(mut caller: Caller<'_, Data>, call: &'static Call, given: &[Val]) -> i32 {
    let process = caller.data().process.clone();
    let mut args = Some(given.iter().filter_map(|value| value.i32().map(i64::from).or(value.i64())));
    let attempt = |_: &mut Context<'_>| {
        let (mut process, guest) = (process.lock(), &mut Access(caller.as_context_mut()));
        let errno = match args.take() {
            Some(args) => process.call(guest, call, args),
            None => process.retry(guest),
        };
        errno.map_or(Poll::Pending, Poll::Ready)
    };
    std::future::poll_fn(attempt).await
}

/// There is no trap if the system has no memory for the stack.
fn reason(error: &Error, memory_limit: u64) -> Reason {
    use wasmtime::Trap::*;
    match error.downcast_ref() {
        None => Reason::Memory { limit: memory_limit },
        Some(UnreachableCodeReached) => Reason::Panicked,
        Some(StackOverflow) => Reason::Trapped(Trap::StackOverflow),
        Some(MemoryOutOfBounds) => Reason::Trapped(Trap::OutOfBounds),
        Some(IntegerDivisionByZero | IntegerOverflow | BadConversionToInteger) => Reason::Trapped(Trap::Arithmetic),
        Some(_) => Reason::Trapped(Trap::BadCall),
    }
}

struct Access<'a>(StoreContextMut<'a, Data>);

impl Access<'_> {
    fn exports(&self) -> (Memory, [wasmtime::Global; 2]) {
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
        self.exports().1[global as usize].get(&mut self.0).unwrap_i64()
    }
    fn set(&mut self, global: Global, value: i64) {
        self.exports().1[global as usize].set(&mut self.0, Val::I64(value)).expect("it is a mutable i64");
    }
}
