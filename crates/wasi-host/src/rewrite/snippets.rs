//! The code that is inserted into functions.

use super::{MAX_TABLE_ELEMENTS, OUT_OF_MEMORY, PAGES_OF_4_GIB};
use wasm_encoder::{BlockType, InstructionSink, ValType};

/// The types of the globals that a module gets, in the order of the fields of [`Snippets`].
pub const GLOBALS: [ValType; 5] = [ValType::I64, ValType::I64, ValType::I32, ValType::F32, ValType::F64];

/// WebAssembly's canonical NaNs, with a positive sign.
const NAN_32: u32 = 0x7fc0_0000;
const NAN_64: u64 = 0x7ff8_0000_0000_0000;

/// Writes code that uses a module's added globals. Its fields are their indices.
pub struct Snippets {
    fuel: u32,
    page_limit: u32,
    /// Places for a value that the code needs twice.
    length: u32,
    float_32: u32,
    float_64: u32,
}

impl Snippets {
    pub fn new(first_global: u32) -> Self {
        let [fuel, page_limit, length, float_32, float_64] = std::array::from_fn(|index| first_global + index as u32);
        Snippets { fuel, page_limit, length, float_32, float_64 }
    }

    /// Subtracts from the fuel, and stops the program if none is left.
    pub fn pay(&self, mut code: InstructionSink<'_>, amount: u64) {
        self.subtract(code.global_get(self.fuel).i64_const(amount.cast_signed()));
    }

    /// The same for the length on top of the stack, divided by two to the power of `shift`. The length stays there.
    pub fn pay_for_length(&self, mut code: InstructionSink<'_>, shift: u32) {
        code.global_set(self.length).global_get(self.length);
        code.global_get(self.fuel).global_get(self.length).i64_extend_i32_u().i64_const(shift.into()).i64_shr_u();
        self.subtract(&mut code);
    }

    fn subtract(&self, code: &mut InstructionSink<'_>) {
        code.i64_sub().global_set(self.fuel);
        code.global_get(self.fuel).i64_const(0).i64_lt_s().if_(BlockType::Empty).unreachable().end();
    }

    /// Before `memory.grow`: stops the program if it asks for too much. If the request only failed, each language would end
    /// in its own obscure way.
    pub fn check_memory_growth(&self, mut code: InstructionSink<'_>) {
        code.global_set(self.length);
        // A request for 4 GiB fails in an interpreter with 32-bit pointers, so it must fail everywhere.
        self.grown(code.memory_size(0)).i64_const(PAGES_OF_4_GIB.cast_signed()).i64_ge_u();
        code.if_(BlockType::Result(ValType::I32)).i32_const(-1).else_();
        self.stop_if_greater(self.grown(code.memory_size(0)).global_get(self.page_limit));
        code.global_get(self.length).end();
    }

    /// The same before `table.grow`.
    pub fn check_table_growth(&self, mut code: InstructionSink<'_>, table: u32) {
        code.global_set(self.length);
        self.stop_if_greater(self.grown(code.table_size(table)).i64_const(MAX_TABLE_ELEMENTS.cast_signed()));
        code.global_get(self.length);
    }

    /// Adds the length to the size on top of the stack, in 64 bits.
    fn grown<'a, 'b>(&self, code: &'a mut InstructionSink<'b>) -> &'a mut InstructionSink<'b> {
        code.i64_extend_i32_u().global_get(self.length).i64_extend_i32_u().i64_add()
    }

    fn stop_if_greater(&self, code: &mut InstructionSink<'_>) {
        code.i64_gt_u().if_(BlockType::Empty).i64_const(OUT_OF_MEMORY).global_set(self.fuel).unreachable().end();
    }

    /// After arithmetic: replaces a NaN by the canonical one. Its sign and payload would depend on the processor.
    pub fn canonicalise_32(&self, mut code: InstructionSink<'_>) {
        let value = self.float_32;
        code.global_set(value).global_get(value).f32_const(f32::from_bits(NAN_32));
        code.global_get(value).global_get(value).f32_eq().select();
    }

    /// The same for `f64`.
    pub fn canonicalise_64(&self, mut code: InstructionSink<'_>) {
        let value = self.float_64;
        code.global_set(value).global_get(value).f64_const(f64::from_bits(NAN_64));
        code.global_get(value).global_get(value).f64_eq().select();
    }
}
