//! Checks a module, or says why it cannot run. No engine has a say in that, so all accept the same files.

use crate::calls::{Call, MODULE};
use crate::guest::{Global, MEMORY, START};
use crate::rewrite::{MAX_TABLE_ELEMENTS, RewriteError, rewritten};
use netsplit_wasi_types::Refusal;
use wasmparser::types::{EntityType, TypesRef};
use wasmparser::{FuncType, ValType, Validator, WasmFeatures};

const MAX_BYTES: u64 = 128 << 20;
/// Programs import a few dozen functions. Each instance links its own.
const MAX_IMPORTS: usize = 1000;
const MAX_TABLES: u32 = 8;

/// What all engines have: WebAssembly 2.0 without SIMD, and two later additions that compilers use.
const FEATURES: WasmFeatures = WasmFeatures::WASM2
    .difference(WasmFeatures::SIMD)
    .union(WasmFeatures::TAIL_CALL)
    .union(WasmFeatures::EXTENDED_CONST);

/// How executables begin: ELF, Windows, three kinds of Mach-O, and scripts.
const NATIVE: [&[u8]; 6] = [b"\x7fELF", b"MZ", b"\xcf\xfa\xed\xfe", b"\xce\xfa\xed\xfe", b"\xca\xfe\xba\xbe", b"#!"];

/// A valid module for WASI preview 1, rewritten so that it does the same in every engine.
pub struct Module {
    wasm: Vec<u8>,
    /// The pages with which its memory begins.
    pages: u64,
    tables_fit: bool,
}

impl Module {
    /// Checks and rewrites a file.
    ///
    /// # Errors
    ///
    /// The file is no such module, or it is damaged.
    pub fn new(wasm: &[u8]) -> Result<Self, Refusal> {
        check_header(wasm)?;
        let types = Validator::new_with_features(FEATURES).validate_all(wasm).map_err(Module::damaged)?;
        let types = types.as_ref();
        let wasm = rewritten(wasm).map_err(|error| match error {
            RewriteError::Unreadable(error) => Module::damaged(error),
            RewriteError::Refused(refusal) => refusal,
        })?;
        let export = |wanted: &str| Some(types.core_exports()?.find(|(name, _)| *name == wanted)?.1);
        if let Some(name) = Global::ALL.map(Global::name).into_iter().find(|name| export(name).is_some()) {
            return Err(Module::damaged(format!("duplicate export name `{name}`")));
        }
        let imports: Vec<_> = types.core_imports().into_iter().flatten().collect();
        if imports.iter().any(|(module, ..)| matches!(*module, "go" | "gojs")) {
            return Err(Refusal::GoForBrowser);
        }
        let has_start = export(START).is_some_and(|start| is_function(types, start, &FuncType::new([], [])));
        let Some(EntityType::Memory(memory)) = export(MEMORY).filter(|_| has_start) else {
            return Err(Refusal::NotCommand);
        };
        if imports.len() > MAX_IMPORTS {
            return Err(Module::damaged(format!("more than {MAX_IMPORTS} imports")));
        }
        for (module, name, entity) in imports {
            if module != MODULE || !Call::named(name).is_some_and(|call| is_function(types, entity, &signature(call))) {
                return Err(Refusal::UnknownImport { name: one_line(&format!("{module}.{name}")) });
            }
        }
        let mut tables = (0..types.table_count()).map(|index| types.table_at(index));
        let tables_fit = tables.len() <= MAX_TABLES as usize && tables.all(|table| table.initial <= MAX_TABLE_ELEMENTS);
        Ok(Module { wasm, pages: memory.initial, tables_fit })
    }

    /// What an engine compiles. It imports nothing but [`CALLS`](crate::calls::CALLS), and has no start function.
    pub fn wasm(&self) -> &[u8] {
        &self.wasm
    }

    /// The refusal of a module in which a validator or an engine has found this error.
    pub fn damaged(error: impl ToString) -> Refusal {
        Refusal::Damaged { detail: one_line(&error.to_string()) }
    }

    /// Whether an instance can begin within the limits.
    pub(crate) fn fits(&self, page_limit: u64) -> bool {
        self.pages <= page_limit && self.tables_fit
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

fn is_function(types: TypesRef<'_>, entity: EntityType, wanted: &FuncType) -> bool {
    matches!(entity, EntityType::Func(id) if types[id].unwrap_func() == wanted)
}

fn signature(call: &Call) -> FuncType {
    let (parameters, result) = call.signature(ValType::I32, ValType::I64);
    FuncType::new(parameters, result)
}

/// Text that comes from the module, made fit for a message.
fn one_line(text: &str) -> String {
    let words: Vec<_> =
        text.split(|letter: char| letter.is_control() || letter == ' ').filter(|word| !word.is_empty()).collect();
    words.join(" ").chars().take(200).collect()
}
