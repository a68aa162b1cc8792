//! Rewrites a module so that it does the same in every engine: it counts its own instructions, keeps to its limit of memory,
//! and computes only one kind of NaN.
//!
//! The module gets a few globals, and exports those of [`Global`]. At a limit it makes the fuel negative, and executes
//! `unreachable`. `function.rs` says what an instruction costs. Nothing else changes: the added globals come last, so every
//! index keeps its meaning, and valid code cannot name them.
//!
//! The count only serves limits. It moves no clock, and is no part of a run's hash. The depth of the stack is left to
//! the engine: counting it would slow every call, and the limit would have to be the browsers' low one. The tests of
//! `crates/wasi` run each program in all engines at once, and compare every output.

mod function;
mod snippets;

use crate::guest::Global;
use netsplit_wasi_types::Refusal;
use snippets::Snippets;
use wasm_encoder::{ConstExpr, Encode, ExportKind, GlobalType, Module, RawSection, SectionId, ValType};
use wasmparser::{BinaryReaderError, CodeSectionReader, Parser, Payload, SectionLimited, TypeRef};

/// The fuel of a module that has asked for too much memory, or for too large a table.
pub const OUT_OF_MEMORY: i64 = i64::MIN;
pub const PAGE_BYTES: u64 = 1 << 16;
pub const PAGES_OF_4_GIB: u64 = 1 << 16;
pub const MAX_TABLE_ELEMENTS: u64 = 1 << 20;

/// Compilers' code grows by a third. Code that is nothing but branches would grow tenfold.
const MAX_CODE_BYTES: usize = 256 << 20;

/// Why a module cannot be rewritten.
pub enum RewriteError {
    Unreadable(BinaryReaderError),
    Refused(Refusal),
}

impl From<BinaryReaderError> for RewriteError {
    fn from(error: BinaryReaderError) -> Self {
        RewriteError::Unreadable(error)
    }
}

/// The rewritten module, without its custom sections. It must have been validated: invalid code could name the added globals.
pub fn rewritten(wasm: &[u8]) -> Result<Vec<u8>, RewriteError> {
    let mut module = Module::new();
    let (mut imported_globals, mut globals, mut snippets) = (0, Entries::default(), None);
    for payload in Parser::new(0).parse_all(wasm) {
        let payload = payload?;
        match &payload {
            Payload::ImportSection(imports) => {
                for import in imports.clone() {
                    imported_globals += u32::from(matches!(import?.ty, TypeRef::Global(_)));
                }
            }
            // A module may have no globals. So they are written before the exports, which follow them.
            Payload::GlobalSection(section) => {
                globals = Entries::of(section, wasm);
                continue;
            }
            Payload::ExportSection(section) => {
                let mut exports = Entries::of(section, wasm);
                let first = imported_globals + globals.count;
                snippets::GLOBALS.into_iter().for_each(|val_type| globals.push_global(val_type));
                for global in Global::ALL {
                    exports.push(&[&global.name(), &ExportKind::Global, &(first + global as u32)]);
                }
                globals.write(SectionId::Global, &mut module);
                exports.write(SectionId::Export, &mut module);
                snippets = Some(Snippets::new(first));
                continue;
            }
            // It would run before the limits are set.
            Payload::StartSection { .. } => {
                return Err(RewriteError::Refused(Refusal::Damaged { detail: "a start function".to_owned() }));
            }
            Payload::CodeSectionStart { range, .. } => {
                let snippets = snippets.as_ref().ok_or(RewriteError::Refused(Refusal::NotCommand))?;
                let reader = wasmparser::BinaryReader::new(&wasm[range.clone()], range.start);
                let mut code = Entries::default();
                for body in CodeSectionReader::new(reader)? {
                    let room = MAX_CODE_BYTES.saturating_sub(code.bytes.len());
                    code.push(&[&function::rewritten(&body?, wasm, snippets, room)?.as_slice()]);
                }
                code.write(SectionId::Code, &mut module);
                continue;
            }
            Payload::CustomSection(_) => continue,
            _ => {}
        }
        if let Some((id, range)) = payload.as_section() {
            module.section(&RawSection { id, data: &wasm[range] });
        }
    }
    Ok(module.finish())
}

/// The encoded entries of a section.
#[derive(Default)]
struct Entries {
    count: u32,
    bytes: Vec<u8>,
}

impl Entries {
    fn of<T>(section: &SectionLimited<'_, T>, wasm: &[u8]) -> Self {
        Entries { count: section.count(), bytes: wasm[section.original_position()..section.range().end].to_vec() }
    }

    fn push(&mut self, parts: &[&dyn Encode]) {
        self.count += 1;
        parts.iter().for_each(|part| part.encode(&mut self.bytes));
    }

    fn push_global(&mut self, val_type: ValType) {
        let zero = match val_type {
            ValType::I64 => ConstExpr::i64_const(0),
            ValType::F32 => ConstExpr::f32_const(0.0),
            ValType::F64 => ConstExpr::f64_const(0.0),
            _ => ConstExpr::i32_const(0),
        };
        self.push(&[&GlobalType { val_type, mutable: true, shared: false }, &zero]);
    }

    fn write(&self, id: SectionId, module: &mut Module) {
        let mut data = Vec::new();
        self.count.encode(&mut data);
        data.extend(&self.bytes);
        module.section(&RawSection { id: id.into(), data: &data });
    }
}
