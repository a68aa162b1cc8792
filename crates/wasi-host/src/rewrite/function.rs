//! Rewrites one function. Most of that is counting.
//!
//! An instruction costs 1. Those that only give code its structure are free. Copying or filling costs 1 more for every 8 bytes
//! or every element of a table, and a call costs 1 more for every 16 locals that it must clear.
//!
//! Subtracting in every basic block would be slow. So we add up the *unpaid* cost along the code, and subtract it only before
//! the function repeats a loop or returns, or when it has grown large. Where paths join, the more expensive one counts. So the
//! count is never too low, and too high by at most [`MAX_UNPAID`] for each join that the program passes.

use super::RewriteError;
use super::snippets::Snippets;
use netsplit_wasi_types::Refusal;
use wasm_encoder::InstructionSink;
use wasmparser::{FunctionBody, Operator};

/// No branch or call is made with more unpaid cost.
const MAX_UNPAID: u64 = 48;
/// What is unpaid at the start of a loop is charged in every round. Each function of Go's begins with a loop, after so much.
const MAX_UNPAID_AT_LOOP: u64 = 4;
/// Counting takes time, too. An empty loop would otherwise run for long.
const MIN_PAYMENT: u64 = 4;
/// Shifts that turn a length into its cost.
const BYTES: u32 = 3;
const ELEMENTS: u32 = 0;
const LOCALS_PER_UNIT: u64 = 16;

/// The rewritten body of a function of `wasm`. It is refused if it takes more than `room` bytes.
pub fn rewritten(
    body: &FunctionBody<'_>,
    wasm: &[u8],
    snippets: &Snippets,
    room: usize,
) -> Result<Vec<u8>, RewriteError> {
    let mut locals = 0;
    for group in body.get_locals_reader()? {
        locals += u64::from(group?.0);
    }
    let mut operators = body.get_operators_reader()?;
    let mut function = Function {
        snippets,
        code: wasm[body.range().start..operators.original_position()].to_vec(),
        labels: vec![Label::PAID],
        unpaid: locals / LOCALS_PER_UNIT,
        constant: None,
    };
    while !operators.eof() {
        let (operator, start) = operators.read_with_offset()?;
        function.prepare(&operator)?;
        function.code.extend_from_slice(&wasm[start..operators.original_position()]);
        function.canonicalise(&operator);
        if function.code.len() > room {
            return Err(RewriteError::Refused(Refusal::Damaged { detail: "too many branches".to_owned() }));
        }
    }
    Ok(function.code)
}

/// An open block, loop or `if`, or the function itself.
#[derive(Clone, Copy)]
struct Label {
    /// Whether everything must be paid before a branch to it: it repeats a loop, or returns.
    needs_payment: bool,
    /// The most that is unpaid on the branches to its end so far.
    unpaid: u64,
    /// For an `if` before its `else`: what is unpaid if the condition is false.
    otherwise: u64,
}

impl Label {
    const PAID: Label = Label { needs_payment: true, ..Label::FORWARD };
    const FORWARD: Label = Label { needs_payment: false, unpaid: 0, otherwise: 0 };
}

/// A function while it is rewritten.
struct Function<'a> {
    snippets: &'a Snippets,
    code: Vec<u8>,
    labels: Vec<Label>,
    unpaid: u64,
    /// The value of the previous instruction, if that was an `i32.const`.
    constant: Option<u32>,
}

impl Function<'_> {
    /// Counts an instruction, and writes the code that must come before it.
    fn prepare(&mut self, operator: &Operator<'_>) -> Result<(), RewriteError> {
        use Operator::*;
        let is_free = matches!(operator, Nop | Drop | Block { .. } | Loop { .. } | Else | End | Return | Unreachable);
        self.unpaid += u64::from(!is_free);
        match operator {
            Block { .. } => self.labels.push(Label::FORWARD),
            Loop { .. } => {
                self.pay_above(MAX_UNPAID_AT_LOOP);
                self.labels.push(Label::PAID);
            }
            If { .. } => {
                self.pay_above(MAX_UNPAID);
                self.labels.push(Label { otherwise: self.unpaid, ..Label::FORWARD });
            }
            Else => {
                self.branch(&[0]);
                self.unpaid = self.labels.last_mut().map_or(0, |label| std::mem::take(&mut label.otherwise));
            }
            End => self.end(),
            BrIf { relative_depth } | Br { relative_depth } => self.branch(&[*relative_depth]),
            BrTable { targets } => {
                self.branch(&targets.targets().chain([Ok(targets.default())]).collect::<Result<Vec<_>, _>>()?);
            }
            Return | ReturnCall { .. } | ReturnCallIndirect { .. } => self.pay_above(0),
            Call { .. } | CallIndirect { .. } => self.pay_above(MAX_UNPAID),
            MemoryCopy { .. } | MemoryFill { .. } | MemoryInit { .. } => self.pay_for_length(BYTES),
            TableCopy { .. } | TableFill { .. } | TableInit { .. } => self.pay_for_length(ELEMENTS),
            MemoryGrow { .. } => self.snippets.check_memory_growth(self.sink()),
            TableGrow { table } => self.snippets.check_table_growth(self.sink(), *table),
            _ => {}
        }
        if matches!(operator, Br { .. } | BrTable { .. } | Unreachable) {
            // No path leads to the next instruction.
            self.unpaid = 0;
        }
        self.constant = if let I32Const { value } = operator { Some(value.cast_unsigned()) } else { None };
        Ok(())
    }

    /// Writes the code that must come after an instruction that can compute a NaN. The others only move bits.
    fn canonicalise(&mut self, operator: &Operator<'_>) {
        use Operator::*;
        match operator {
            F32Add | F32Sub | F32Mul | F32Div | F32Sqrt | F32Min | F32Max | F32Ceil | F32Floor | F32Trunc
            | F32Nearest | F32DemoteF64 => self.snippets.canonicalise_32(self.sink()),
            F64Add | F64Sub | F64Mul | F64Div | F64Sqrt | F64Min | F64Max | F64Ceil | F64Floor | F64Trunc
            | F64Nearest | F64PromoteF32 => self.snippets.canonicalise_64(self.sink()),
            _ => {}
        }
    }

    fn sink(&mut self) -> InstructionSink<'_> {
        InstructionSink::new(&mut self.code)
    }

    /// Before a branch to one of the labels at these depths.
    fn branch(&mut self, depths: &[u32]) {
        let innermost = self.labels.len() - 1;
        let places = depths.iter().map(|depth| innermost - *depth as usize);
        let needs_payment = places.clone().any(|place| self.labels[place].needs_payment);
        self.pay_above(if needs_payment { 0 } else { MAX_UNPAID });
        places.for_each(|place| self.labels[place].unpaid = self.labels[place].unpaid.max(self.unpaid));
    }

    fn end(&mut self) {
        let label = self.labels.pop().expect("valid code ends only what it has begun");
        self.pay_above(if self.labels.is_empty() { 0 } else { MAX_UNPAID });
        self.unpaid = self.unpaid.max(label.unpaid).max(label.otherwise);
    }

    fn pay_above(&mut self, allowed: u64) {
        if self.unpaid > allowed {
            let amount = std::mem::take(&mut self.unpaid).max(MIN_PAYMENT);
            self.snippets.pay(self.sink(), amount);
        }
    }

    /// Before an instruction whose length is on top of the stack.
    fn pay_for_length(&mut self, shift: u32) {
        if let Some(length) = self.constant {
            self.unpaid += u64::from(length >> shift);
            return self.pay_above(MAX_UNPAID);
        }
        self.snippets.pay_for_length(self.sink(), shift);
    }
}
