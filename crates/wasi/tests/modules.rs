//! Modules that no compiler would make: damaged, for other targets, or with wild pointers.

use crate::engines::Program;
use netsplit_wasi::{Boot, Engine, Input, Limits, Reason, Refusal, Trap};

const WASI: &str = "wasi_snapshot_preview1";
const HEADER: &[u8] = b"\0asm\x01\0\0\0";

/// Instructions.
const UNREACHABLE: u8 = 0x00;
const CONST: u8 = 0x41;
const CALL: u8 = 0x10;
const DROP: u8 = 0x1a;
const END: u8 = 0x0b;
const BLOCK: u8 = 0x02;
const LOOP: u8 = 0x03;
const IF: u8 = 0x04;
const ELSE: u8 = 0x05;
const BR_IF: u8 = 0x0d;
/// The type of a block without values.
const EMPTY: u8 = 0x40;
const MINUS_ONE: u8 = 0x7f;

/// Bytes after their number.
fn sized(bytes: &[u8]) -> Vec<u8> {
    let mut sized = Vec::new();
    wasm_encoder::Encode::encode(bytes, &mut sized);
    sized
}

/// A module with one page of memory. Function 0 is an import with two parameters and a result. Function 1 is exported.
fn module((from, import): (&str, &str), export: &str, code: &[u8]) -> Vec<u8> {
    let sections = [
        (1, vec![2, 0x60, 0, 0, 0x60, 2, 0x7f, 0x7f, 1, 0x7f]),
        (2, [vec![1], sized(from.as_bytes()), sized(import.as_bytes()), vec![0, 1]].concat()),
        (3, vec![1, 0]),
        (4, vec![1, 0x70, 0, 1]),
        (5, vec![1, 0, 1]),
        (7, [vec![2], sized(export.as_bytes()), vec![0, 1], sized(b"memory"), vec![2, 0]].concat()),
        (10, [vec![1], sized(&[&[0], code, &[END]].concat())].concat()),
    ];
    HEADER
        .iter()
        .copied()
        .chain(sections.iter().flat_map(|(id, content)| [vec![*id], sized(content)].concat()))
        .collect()
}

/// A program whose function 0 is `random_get`.
fn command(code: &[u8]) -> Vec<u8> {
    module((WASI, "random_get"), "_start", code)
}

fn reason(program: &Program, limits: Limits) -> Option<Reason> {
    program.start(Boot { limits, ..Boot::default() }).step(&Input::default()).stop.map(|stop| stop.reason)
}

fn fuel(fuel: u64) -> Limits {
    Limits { fuel, ..Limits::default() }
}

#[test]
fn files_for_other_targets_are_refused_with_their_reason() {
    let unknown = |name: &str| Refusal::UnknownImport { name: name.to_owned() };
    for (file, refusal) in [
        (Vec::new(), Refusal::NotWasm),
        (b"package main".to_vec(), Refusal::NotWasm),
        (b"#!/usr/bin/env python3".to_vec(), Refusal::Native),
        (std::fs::read(std::env::current_exe().expect("this test")).expect("a file"), Refusal::Native),
        ([HEADER, &vec![0; 128 << 20]].concat(), Refusal::TooLarge { limit: 128 << 20 }),
        (b"\0asm\x0d\0\x01\0".to_vec(), Refusal::Component),
        (module(("gojs", "runtime.wasmExit"), "run", &[]), Refusal::GoForBrowser),
        (module(("env", "log"), "main", &[]), Refusal::NotCommand),
        (HEADER.to_vec(), Refusal::NotCommand),
        (module(("env", "random_get"), "_start", &[]), unknown("env.random_get")),
        (module((WASI, "sock_open\x1b"), "_start", &[]), unknown("wasi_snapshot_preview1.sock_open")),
        (module((WASI, "fd_write"), "_start", &[]), unknown("wasi_snapshot_preview1.fd_write")),
    ] {
        assert_eq!(Program::load(&file).err(), Some(refusal));
    }
}

#[test]
fn a_module_that_is_cut_off_or_invalid_is_refused() {
    let whole = command(&[]);
    assert!((0..whole.len()).all(|length| Program::load(&whole[..length]).is_err()));
    for file in [&whole[..whole.len() - 1], &command(&[DROP])] {
        assert!(matches!(Program::load(file), Err(Refusal::Damaged { .. })));
    }
}

#[test]
fn forbidden_instructions_and_wild_pointers_stop_the_program() {
    let wild = Reason::WildPointer { call: "random_get".to_owned() };
    let cases: [(&[u8], Reason); 14] = [
        (&[CONST, 0, CONST, 8, CALL, 0, DROP], Reason::Exited { code: 0 }),
        (&[CONST, MINUS_ONE, CONST, 8, CALL, 0, DROP], wild.clone()),
        (&[CONST, 8, CONST, MINUS_ONE, CALL, 0, DROP], wild),
        (&[CONST, MINUS_ONE, 0x28, 2, 0, DROP], Reason::Trapped(Trap::OutOfBounds)), // i32.load
        (&[CONST, 1, CONST, 0, 0x6d, DROP], Reason::Trapped(Trap::Arithmetic)),      // i32.div_s
        (&[CONST, 0, 0x11, 0, 0], Reason::Trapped(Trap::BadCall)),                   // call_indirect
        (&[CALL, 1], Reason::Trapped(Trap::StackOverflow)),
        (&[0x03, 0x40, 0x0c, 0, END], Reason::Looped { fuel: 1_000_000 }), // loop, br
        (&[CONST, 0x80, 0x20, 0x40, 0, DROP], Reason::Memory { limit: 256 << 20 }), // memory.grow by 4096 pages
        (&[0xd0, 0x70, CONST, 0x80, 0x80, 0xc0, 0, 0xfc, 15, 0, DROP], Reason::Memory { limit: 256 << 20 }), // table.grow
        (&[0xd0, 0x70, CONST, 5, 0xfc, 15, 0, DROP], Reason::Exited { code: 0 }),
        (&[0x43, 0, 0, 0xc0, 0x7f, 0xa8, DROP], Reason::Trapped(Trap::Arithmetic)), // i32.trunc_f32_s of a NaN
        (&[UNREACHABLE], Reason::Panicked),
        // Growing to 4 GiB fails without a stop, as it does inside WebAssembly.
        (&[CONST, 0xff, 0xff, 0x03, 0x40, 0, DROP], Reason::Exited { code: 0 }),
    ];
    for (code, expected) in cases {
        assert_eq!(reason(&Program::load(&command(code)).expect("a program"), fuel(1_000_000)), Some(expected));
    }
}

/// Firefox fails this: it has the same words for this trap as for an address outside the memory.
#[test]
fn a_call_beyond_the_table_is_a_bad_call() {
    let program = Program::load(&command(&[CONST, 1, 0x11, 0, 0])).expect("a program");
    assert_eq!(reason(&program, Limits::default()), Some(Reason::Trapped(Trap::BadCall)));
}

/// Code that panics unless the `i32` on top of the stack is true.
const ASSERT: [u8; 5] = [0x45, IF, EMPTY, UNREACHABLE, END];

#[track_caller]
fn ends_well(code: &[u8], limits: Limits) {
    let program = Program::load(&command(code)).expect("a program");
    assert_eq!(reason(&program, limits), Some(Reason::Exited { code: 0 }), "{code:?}");
}

#[test]
fn a_memory_grows_up_to_its_limit_and_not_further() {
    let (grow, limits) = ([CONST, 1, 0x40, 0], Limits { memory: 3 << 16, ..Limits::default() });
    ends_well(&[&grow[..], &[DROP], &grow, &[CONST, 2, 0x46], &ASSERT].concat(), limits);
    let program = Program::load(&command(&[&grow[..], &[DROP]].concat().repeat(3))).expect("a program");
    assert_eq!(reason(&program, limits), Some(Reason::Memory { limit: 3 << 16 }));
}

/// Left to itself, x86 gives 0 / 0 a negative sign and ARM a positive one, and both pass a payload on.
#[test]
fn every_nan_that_is_computed_has_the_same_bits() {
    let float = |bits: u32| [&[0x43][..], &bits.to_le_bytes()].concat();
    let double = |bits: u64| [&[0x44][..], &bits.to_le_bytes()].concat();
    let (odd_float, odd_double) = (float(0xffc0_1234), double(0xfff8_0000_1234_5678));
    let floats_are_equal = |other: &[u8]| [&[0xbc], other, &[0xbc, 0x46], &ASSERT].concat();
    let doubles_are_equal = |other: &[u8]| [&[0xbd], other, &[0xbd, 0x51], &ASSERT].concat();
    // From `ceil` to `sqrt` there is one operand, and from `add` to `max` there are two.
    let arithmetic = |ceil: u8, operand: Vec<u8>| {
        (0..11).map(move |index| [operand.repeat(if index < 5 { 1 } else { 2 }), vec![ceil + index]].concat())
    };
    let floats = [[float(0), float(0), vec![0x95]].concat(), [&odd_double[..], &[0xb6]].concat()];
    for code in arithmetic(0x8d, odd_float.clone()).chain(floats) {
        ends_well(&[code, floats_are_equal(&float(0x7fc0_0000))].concat(), Limits::default());
    }
    let doubles = [[double(0), double(0), vec![0xa3]].concat(), [&odd_float[..], &[0xbb]].concat()];
    for code in arithmetic(0x9b, odd_double.clone()).chain(doubles) {
        ends_well(&[code, doubles_are_equal(&double(0x7ff8 << 48))].concat(), Limits::default());
    }
    // Negating twice only moves bits, and other numbers stay what they are.
    ends_well(&[&odd_double[..], &[0x9a, 0x9a], &doubles_are_equal(&odd_double)].concat(), Limits::default());
    let (one, two) = (double(1_f64.to_bits()), double(2_f64.to_bits()));
    ends_well(&[&one[..], &one, &[0xa0], &doubles_are_equal(&two)].concat(), Limits::default());
}

/// docs/your-own-program.md promises this depth.
#[test]
fn five_thousand_nested_calls_fit_in_every_engine() {
    let deeper = [CONST, 0, CONST, 0, 0x28, 2, 0, CONST, 1, 0x6a, 0x36, 2, 0];
    let is_deep = [CONST, 0, 0x28, 2, 0, CONST, 0x88, 0x27, 0x46, BR_IF, 0];
    ends_well(&[&is_deep[..], &deeper, &[CALL, 1]].concat(), Limits::default());
}

#[test]
fn a_stack_may_overflow_in_the_middle_of_a_call() {
    let program = Program::load(&command(&[CONST, 0, CONST, 8, CALL, 0, DROP, CALL, 1])).expect("a program");
    assert_eq!(reason(&program, Limits::default()), Some(Reason::Trapped(Trap::StackOverflow)));
}

#[test]
fn what_cannot_be_compiled_is_interpreted() {
    let engines = |code: &[u8]| Program::load(&command(code)).expect("a program").start(Boot::default()).engines();
    let all =
        if cfg!(has_compiler) { vec![Engine::Wasmi, Engine::Winch, Engine::Cranelift] } else { vec![Engine::Wasmi] };
    assert_eq!(engines(&[]), all);
    assert_eq!(engines(&[0x12, 1]), vec![Engine::Wasmi; all.len()]); // return_call
}

#[test]
fn a_memory_that_starts_too_large_stops_the_program() {
    let program = Program::load(&command(&[])).expect("a program");
    assert_eq!(reason(&program, Limits { memory: 1000, ..Limits::default() }), Some(Reason::Memory { limit: 1000 }));
}

#[test]
fn fuel_does_not_depend_on_what_was_compiled_before() {
    let wasm = command(&[CONST, 0, CONST, 8, CALL, 0, DROP, 0x03, 0x40, END]);
    let suffices = |program: &Program, amount| reason(program, fuel(amount)) == Some(Reason::Exited { code: 0 });
    let used = Program::load(&wasm).expect("a program");
    assert!(suffices(&used, 10_000));
    let warm = (0..).find(|&amount| suffices(&used, amount));
    let cold = (0..).find(|&amount| suffices(&Program::load(&wasm).expect("a program"), amount));
    assert_eq!(warm, cold);
    assert!(warm > Some(100), "a call costs fuel");
}

/// The least fuel with which this code reaches its end.
fn cost(code: &[u8]) -> u64 {
    let program = Program::load(&command(code)).expect("a program");
    let amounts: Vec<u64> = (0..1 << 17).collect();
    amounts.partition_point(|&amount| reason(&program, fuel(amount)) != Some(Reason::Exited { code: 0 })) as u64
}

/// Runs `body` 1,000 times. It counts in the memory's first word, with 11 instructions a round.
fn repeated(body: &[u8]) -> Vec<u8> {
    let (load, store, add, differs) = ([CONST, 0, 0x28, 2, 0], [0x36, 2, 0], 0x6a, 0x47);
    let count = [&[CONST, 0][..], &load, &[CONST, 1, add], &store, &load, &[CONST, 0xe8, 0x07, differs, BR_IF, 0]];
    [&[LOOP, EMPTY], body, &count.concat(), &[END]].concat()
}

#[test]
fn fuel_counts_the_instructions_that_run_and_not_those_that_are_skipped() {
    let work = [CONST, 0, DROP].repeat(500);
    assert_eq!(cost(&repeated(&[])), 11_000);
    assert_eq!(cost(&repeated(&work[..300])), 111_000);
    let unless = |skips: u8, work: &[u8]| repeated(&[&[BLOCK, EMPTY, CONST, skips, BR_IF, 0], work, &[END]].concat());
    assert_eq!(cost(&unless(1, &work)), 13_000);
    // The long path has paid before the join, where the 2 of the short one count again.
    assert_eq!(cost(&unless(0, &work[..300])), 115_000);
    // A short stretch counts even if it is skipped.
    assert_eq!((cost(&unless(0, &work[..30])), cost(&unless(1, &work[..30]))), (23_000, 23_000));
    let either =
        |first: u8| repeated(&[&[CONST, first, IF, EMPTY], &work[..300], &[ELSE], &work[..180], &[END]].concat());
    assert_eq!((cost(&either(1)), cost(&either(0))), (113_000, 73_000));
}

#[test]
fn filling_and_copying_cost_by_their_length() {
    let (constant, computed) = (&[CONST, 0xc0, 0xb8, 0x02][..], &[CONST, 0xc0, 0xb8, 0x02, CONST, 0, 0x6a][..]); // 40,000
    for operation in [&[0xfc, 11, 0][..], &[0xfc, 10, 0, 0]] {
        for length in [constant, computed] {
            let cost = cost(&[&[CONST, 0, CONST, 0], length, operation].concat());
            assert!((5_000..5_010).contains(&cost), "{cost}");
        }
    }
}

#[test]
fn no_way_to_repeat_escapes_the_counter() {
    let next = [CONST, 0, CONST, 0, 0x28, 2, 0, CONST, 1, 0x6a, 0x36, 2, 0];
    let back = [CONST, 0, CONST, 0, 0x28, 2, 0, CONST, 1, 0x6b, 0x36, 2, 0];
    // Calls itself twice, 60 deep, and leaves in this way.
    let tree = |leave: &[u8]| {
        let is_deep = [CONST, 0, 0x28, 2, 0, CONST, 60, 0x46, BR_IF, 0];
        [&is_deep[..], &next, &[CALL, 1, CALL, 1], &back, leave].concat()
    };
    for code in [
        vec![LOOP, EMPTY, CONST, 1, BR_IF, 0, END],
        vec![LOOP, EMPTY, BLOCK, EMPTY, CONST, 1, 0x0e, 1, 0, 1, END, END], // br_table
        vec![LOOP, EMPTY, CONST, 0, IF, EMPTY, ELSE, 0x0c, 1, END, END],
        vec![0x12, 1], // return_call
        tree(&[]),
        tree(&[0x0f]),    // return
        tree(&[0x0c, 0]), // br
    ] {
        let program = Program::load(&command(&code)).expect("a program");
        assert_eq!(reason(&program, fuel(100_000)), Some(Reason::Looped { fuel: 100_000 }), "{code:?}");
    }
}

#[test]
fn a_module_can_neither_reach_the_counter_nor_run_before_it_is_set() {
    let sets_global = command(&[0x42, 1, 0x24, 0]);
    let claims_name = module((WASI, "random_get"), "netsplit:fuel", &[]);
    let mut has_start_function = command(&[]);
    let code_section = has_start_function.len() - 6;
    has_start_function.splice(code_section..code_section, [8, 1, 1]);
    for (file, words) in
        [(sets_global, "unknown global"), (claims_name, "duplicate export"), (has_start_function, "start")]
    {
        let refusal = Program::load(&file).err();
        assert!(matches!(&refusal, Some(Refusal::Damaged { detail }) if detail.contains(words)), "{refusal:?}");
    }
}

#[test]
fn a_module_with_any_byte_changed_is_refused_or_runs() {
    let whole = command(&[CONST, 0, CONST, 8, CALL, 0, CONST, 1, 0x40, 0, 0x6a, 0x28, 2, 0, DROP]);
    let (mut refused, mut stopped) = (0, 0);
    for (at, byte) in (0..whole.len()).flat_map(|at| (0..=u8::MAX).map(move |byte| (at, byte))) {
        let mut changed = whole.clone();
        changed[at] = byte;
        match Program::load(&changed).map(Program::without_cranelift) {
            Ok(program) => stopped += reason(&program, Limits { memory: 1 << 20, ..fuel(100_000) }).iter().len(),
            Err(_) => refused += 1,
        }
    }
    assert_eq!(refused + stopped, 256 * whole.len());
    assert!(refused > 10_000 && stopped > 500, "{refused} refused, {stopped} ran");
}
