//! Runs a program in all engines at once, and fails where their outputs differ. All tests start their programs here.
//!
//! If `NETSPLIT_BROWSER` is set, the two engines of the built page take part, through tests/e2e/engines.mjs.

use netsplit_wasi::{Boot, Engine, Input, Output, Refusal, start_in};
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Write};
use std::process::{Child, Command, Stdio};
use std::sync::{LazyLock, Mutex, PoisonError};

/// It ends when its standard input does.
static BROWSER: LazyLock<Option<Mutex<Child>>> = LazyLock::new(|| {
    std::env::var_os("NETSPLIT_BROWSER")?;
    let mut node = Command::new("node");
    node.arg(concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/e2e/engines.mjs"));
    Some(Mutex::new(node.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("Node.js starts")))
});

/// The browser's answer, or null if there is no browser.
fn ask(request: impl FnOnce() -> Value) -> Value {
    let Some(browser) = &*BROWSER else { return Value::Null };
    let Child { stdin: Some(stdin), stdout: Some(stdout), .. } =
        &mut *browser.lock().unwrap_or_else(PoisonError::into_inner)
    else {
        unreachable!("both are piped")
    };
    stdin.write_all(format!("{}\n", request()).as_bytes()).expect("the browser listens");
    let mut line = String::new();
    BufReader::new(stdout).read_line(&mut line).expect("the browser answers");
    let answer: Value = serde_json::from_str(&line).expect("the browser answers");
    assert_eq!(answer["error"], Value::Null);
    answer
}

/// Cranelift is not optimised in tests, and would take minutes for a compiler's output.
const MOST_BYTES_FOR_CRANELIFT: usize = 10_000;

pub struct Program {
    engines: Vec<Engine>,
    native: netsplit_wasi::Program,
    in_browser: Value,
}

impl Program {
    /// Only what is accepted goes to the browser: no engine has a part in a refusal.
    pub fn load(wasm: &[u8]) -> Result<Program, Refusal> {
        let native = netsplit_wasi::Program::load(wasm)?;
        let digits = || wasm.iter().map(|byte| format!("{byte:02x}")).collect::<String>();
        // Without a compiler, wasmi takes over from every engine, and would only be compared with itself.
        let mut engines = if cfg!(has_compiler) { vec![Engine::Wasmi, Engine::Winch] } else { vec![Engine::Winch] };
        if cfg!(has_compiler) && wasm.len() <= MOST_BYTES_FOR_CRANELIFT {
            engines.push(Engine::Cranelift);
        }
        Ok(Program { engines, native, in_browser: ask(|| json!({ "load": digits() })) })
    }

    /// For a test of thousands of modules.
    pub fn without_cranelift(mut self) -> Program {
        self.engines.retain(|engine| *engine != Engine::Cranelift);
        self
    }

    pub fn start(&self, boot: Boot) -> Instance {
        let in_browser = ask(|| json!({ "start": self.in_browser, "boot": json!(boot).to_string() }));
        let native = self.engines.iter().map(|engine| start_in(*engine, &self.native, boot.clone())).collect();
        Instance { native, in_browser }
    }
}

pub struct Instance {
    native: Vec<(netsplit_wasi::Instance, Engine)>,
    in_browser: Value,
}

impl Instance {
    /// The engines that run it natively.
    pub fn engines(&self) -> Vec<Engine> {
        self.native.iter().map(|(_, engine)| *engine).collect()
    }

    pub fn instructions(&self) -> u64 {
        self.native[0].0.instructions()
    }

    #[track_caller]
    pub fn step(&mut self, input: &Input) -> Output {
        let interpreted = (self.native[0].0.step(input), self.instructions());
        for (instance, engine) in &mut self.native[1..] {
            assert_eq!((instance.step(input), instance.instructions()), interpreted, "{engine:?} and wasmi differ");
        }
        let in_browser = ask(|| json!({ "step": self.in_browser, "input": json!(input).to_string() }));
        for (engine, output) in in_browser.as_object().into_iter().flatten() {
            let output: (Output, u64) = serde_json::from_str(output.as_str().expect("a text")).expect("an output");
            assert_eq!(output, interpreted, "the page's {engine} and wasmi differ");
        }
        interpreted.0
    }
}

impl Drop for Instance {
    fn drop(&mut self) {
        if !std::thread::panicking() {
            ask(|| json!({ "free": self.in_browser }));
        }
    }
}
