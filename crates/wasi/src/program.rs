//! A module that can be started, and the choice of its engine.

#[cfg(has_compiler)]
use crate::engines::tiers::Tiers;
use crate::engines::wasmi::Interpreted;
use crate::engines::{Engine, Machine, Shared};
use crate::instance::Instance;
use netsplit_wasi_host::{Module, Process};
use netsplit_wasi_types::{Boot, Reason, Refusal, Trap};
use std::sync::{Arc, OnceLock};

/// A module that was checked and can be started any number of times. Clones share the compiled code, also between threads.
#[derive(Clone)]
pub struct Program(Arc<Code>);

/// An engine gets the module when it first runs it. Nothing is there if it cannot take it.
struct Code {
    module: Arc<Module>,
    #[cfg(has_compiler)]
    compiled: OnceLock<Option<Arc<Tiers>>>,
    interpreted: OnceLock<Option<Interpreted>>,
}

impl Program {
    /// Validates a module for WASI preview 1. It is compiled when the first instance is made.
    ///
    /// # Errors
    ///
    /// The file is no such module, or it is damaged.
    pub fn load(wasm: &[u8]) -> Result<Self, Refusal> {
        Ok(Program(Arc::new(Code {
            module: Arc::new(Module::new(wasm)?),
            #[cfg(has_compiler)]
            compiled: OnceLock::new(),
            interpreted: OnceLock::new(),
        })))
    }

    /// Makes an instance. It runs nothing before its first step.
    pub fn start(&self, boot: Boot) -> Instance {
        start_in(Engine::Winch, self, boot).0
    }
}

/// Makes an instance, and says in which engine. That is wasmi wherever the wanted one fails: wasmtime may be missing, Winch
/// lacks tail calls and `externref`, and the system may refuse the 4 GiB of addresses that each instance reserves.
pub fn start_in(wanted: Engine, Program(code): &Program, boot: Boot) -> (Instance, Engine) {
    let process = Shared::new(Process::new(&code.module, boot));
    if process.lock().has_stopped() {
        return (Instance::new(process, None), wanted);
    }
    if wanted != Engine::Wasmi
        && let Some(machine) = code.compile(wanted, &process)
    {
        return (Instance::new(process, Some(machine)), wanted);
    }
    let machine = code.interpret(&process).map_err(|reason| process.lock().stop(reason)).ok();
    (Instance::new(process, machine), Engine::Wasmi)
}

impl Code {
    #[cfg(has_compiler)]
    fn compile(&self, engine: Engine, process: &Shared) -> Option<Box<dyn Machine>> {
        let tiers = self.compiled.get_or_init(|| Tiers::new(&self.module)).as_ref()?;
        match engine {
            Engine::Winch => tiers.start_baseline(process),
            Engine::Cranelift => tiers.start_optimised(process),
            _ => tiers.start_fastest(process),
        }
    }

    #[cfg(not(has_compiler))]
    fn compile(&self, _: Engine, _: &Shared) -> Option<Box<dyn Machine>> {
        None
    }

    fn interpret(&self, process: &Shared) -> Result<Box<dyn Machine>, Reason> {
        let interpreted = self.interpreted.get_or_init(|| Interpreted::new(self.module.wasm()).ok());
        interpreted.as_ref().ok_or(Reason::Trapped(Trap::BadCall))?.start(process)
    }
}
