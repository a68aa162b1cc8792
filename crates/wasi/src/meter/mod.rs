//! Rewrites a module so that it counts its own instructions. The count is then the same in every engine.
//!
//! The module gets a global with the fuel that is left, exported as [`FUEL`]. Its code subtracts from it, and executes
//! `unreachable` when it is negative. `function.rs` says what an instruction costs. Nothing else changes: the new globals
//! come last, so every index keeps its meaning, and valid code cannot name them.

mod function;

use function::Counter;
use netsplit_wasi_types::Refusal;
use wasm_encoder::{ConstExpr, Encode, ExportKind, GlobalType, Module, RawSection, SectionId, ValType};
use wasmparser::{BinaryReaderError, CodeSectionReader, Parser, Payload, SectionLimited, TypeRef};

/// The name of the exported counter, a mutable `i64`. It starts at 0.
pub const FUEL: &str = "netsplit:fuel";

/// Compilers' code grows by a third. Code that is nothing but branches would grow tenfold.
const MAX_CODE_BYTES: usize = 256 << 20;

/// Why a module cannot get a counter.
pub enum MeterError {
    Unreadable(BinaryReaderError),
    Refused(Refusal),
}

impl From<BinaryReaderError> for MeterError {
    fn from(error: BinaryReaderError) -> Self {
        MeterError::Unreadable(error)
    }
}

/// The module with a counter, and without its custom sections. It must have been validated: invalid code could name the counter.
pub fn metered(wasm: &[u8]) -> Result<Vec<u8>, MeterError> {
    let mut module = Module::new();
    let (mut imported_globals, mut globals, mut counter) = (0, Entries::default(), None);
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
                let fuel = imported_globals + globals.count;
                globals.push_global(ValType::I64, &ConstExpr::i64_const(0));
                globals.push_global(ValType::I32, &ConstExpr::i32_const(0));
                exports.push(&[&FUEL, &ExportKind::Global, &fuel]);
                globals.write(SectionId::Global, &mut module);
                exports.write(SectionId::Export, &mut module);
                counter = Some(Counter::new(fuel, fuel + 1));
                continue;
            }
            Payload::CodeSectionStart { range, .. } => {
                let counter = counter.as_ref().ok_or(MeterError::Refused(Refusal::NotCommand))?;
                let reader = wasmparser::BinaryReader::new(&wasm[range.clone()], range.start);
                let mut code = Entries::default();
                for body in CodeSectionReader::new(reader)? {
                    let room = MAX_CODE_BYTES.saturating_sub(code.bytes.len());
                    code.push(&[&counter.add_to(&body?, wasm, room)?.as_slice()]);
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

    fn push_global(&mut self, val_type: ValType, value: &ConstExpr) {
        self.push(&[&GlobalType { val_type, mutable: true, shared: false }, value]);
    }

    fn write(&self, id: SectionId, module: &mut Module) {
        let mut data = Vec::new();
        self.count.encode(&mut data);
        data.extend(&self.bytes);
        module.section(&RawSection { id: id.into(), data: &data });
    }
}
