//! Loading a module, or saying why it cannot run.

use crate::calls::{Call, MODULE};
use crate::instance::Instance;
use crate::meter::{MeterError, metered};
use netsplit_wasi_types::{Boot, Refusal};
use std::sync::Arc;
use wasmi::{CompilationMode, Config, Engine, ExternType, FuncType, ImportType, Module, ValType};

const MAX_BYTES: u64 = 128 << 20;
/// Programs import a few dozen functions. Each instance makes its own.
const MAX_IMPORTS: usize = 1000;
const MAX_CALL_DEPTH: usize = 50_000;
const MAX_STACK_BYTES: usize = 16 << 20;

/// How executables begin: ELF, Windows, three kinds of Mach-O, and scripts.
const NATIVE: [&[u8]; 6] = [b"\x7fELF", b"MZ", b"\xcf\xfa\xed\xfe", b"\xce\xfa\xed\xfe", b"\xca\xfe\xba\xbe", b"#!"];

/// A module that was checked and can be started any number of times. Clones share the compiled code, also between threads.
#[derive(Clone)]
pub struct Program {
    module: Module,
    /// The module's imports, in order.
    imports: Arc<[(&'static Call, FuncType)]>,
}

impl Program {
    /// Validates a module for WASI preview 1. Its functions are compiled when an instance first calls them.
    ///
    /// # Errors
    ///
    /// The file is no such module, or it is damaged.
    pub fn load(wasm: &[u8]) -> Result<Self, Refusal> {
        check_header(wasm)?;
        let engine = engine();
        Module::validate(&engine, wasm).map_err(damaged)?;
        let wasm = metered(wasm).map_err(|error| match error {
            MeterError::Unreadable(error) => damaged(error),
            MeterError::Refused(refusal) => refusal,
        })?;
        let module = Module::new(&engine, wasm).map_err(damaged)?;
        if module.imports().any(|import| matches!(import.module(), "go" | "gojs")) {
            return Err(Refusal::GoForBrowser);
        }
        let has_start =
            matches!(module.get_export("_start"), Some(ExternType::Func(ty)) if ty == FuncType::new([], []));
        if !has_start || !matches!(module.get_export("memory"), Some(ExternType::Memory(_))) {
            return Err(Refusal::NotCommand);
        }
        if module.imports().len() > MAX_IMPORTS {
            return Err(Refusal::Damaged { detail: format!("more than {MAX_IMPORTS} imports") });
        }
        let imports = module.imports().map(|import| resolve(&import)).collect::<Result<_, _>>()?;
        Ok(Program { module, imports })
    }

    /// Makes an instance. It runs nothing before its first step.
    pub fn start(&self, boot: Boot) -> Instance {
        Instance::new(&self.module, &self.imports, boot)
    }
}

fn check_header(wasm: &[u8]) -> Result<(), Refusal> {
    match wasm {
        _ if NATIVE.iter().any(|magic| wasm.starts_with(magic)) => Err(Refusal::Native),
        _ if !wasm.starts_with(b"\0asm") => Err(Refusal::NotWasm),
        _ if wasm.len() as u64 > MAX_BYTES => Err(Refusal::TooLarge { limit: MAX_BYTES }),
        // After the version comes the layer, which is 1 for a component.
        [_, _, _, _, _, _, 1, 0, ..] => Err(Refusal::Component),
        _ => Ok(()),
    }
}

fn engine() -> Engine {
    let mut config = Config::default();
    // A program calls a small part of its functions, so they are compiled on demand.
    config.compilation_mode(CompilationMode::LazyTranslation);
    config.set_max_recursion_depth(MAX_CALL_DEPTH).set_max_stack_height(MAX_STACK_BYTES).set_max_cached_stacks(0);
    config.wasm_multi_memory(false).allow_start_fn(false).ignore_custom_sections(true);
    Engine::new(&config)
}

fn resolve(import: &ImportType<'_>) -> Result<(&'static Call, FuncType), Refusal> {
    let call = Call::named(import.name()).filter(|_| import.module() == MODULE);
    let typed = call.map(|call| (call, signature(call))).filter(|(_, ty)| import.ty().func() == Some(ty));
    typed.ok_or_else(|| Refusal::UnknownImport { name: one_line(&format!("{}.{}", import.module(), import.name())) })
}

fn signature(call: &Call) -> FuncType {
    let parameters = call.parameters.bytes().map(|letter| if letter == b'L' { ValType::I64 } else { ValType::I32 });
    FuncType::new(parameters, (call.name != "proc_exit").then_some(ValType::I32))
}

fn damaged(error: impl ToString) -> Refusal {
    Refusal::Damaged { detail: one_line(&error.to_string()) }
}

/// Text that comes from the module, made fit for a message.
fn one_line(text: &str) -> String {
    let words: Vec<_> =
        text.split(|letter: char| letter.is_control() || letter == ' ').filter(|word| !word.is_empty()).collect();
    words.join(" ").chars().take(200).collect()
}
