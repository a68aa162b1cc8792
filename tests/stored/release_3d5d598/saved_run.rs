//! `echo.netsplit` holds a node of 916 bytes that answers `init` and `echo`. The release saved it:
//!
//!     netsplit test -w echo --bin echo.wasm --node-count 3 --time-limit 4 --latency 10 \
//!         --nemesis partition --nemesis-interval 1 --seed 7 --save echo.netsplit

use netsplit_program::{Instance, Interpreter, Loaded};
use netsplit_run::program::wasi;
use netsplit_run::{Progress, Verdict, link, open_link, program};

struct Wasi;
struct Module(netsplit_wasi::Program);
struct Running(netsplit_wasi::Instance);

impl Interpreter for Wasi {
    fn load(&self, wasm: &[u8]) -> Result<Box<dyn Loaded>, wasi::Refusal> {
        Ok(Box::new(Module(netsplit_wasi::Program::load(wasm)?)))
    }
}

impl Loaded for Module {
    fn start(&self, boot: wasi::Boot) -> Box<dyn Instance> {
        Box::new(Running(self.0.start(boot)))
    }
}

impl Instance for Running {
    fn step(&mut self, input: &wasi::Input) -> wasi::Output {
        self.0.step(input)
    }
}

#[test]
fn its_saved_run_opens_whole_and_keeps_its_hash() {
    let saved = program::unpack(include_bytes!("echo.netsplit")).expect("a saved run");
    let link = link::decode(&saved.link).expect("its link");
    assert_eq!(program::named(&link.scenario).expect("a program").name, "echo.wasm");
    assert_eq!(saved.program.len(), 916);
    program::install(Box::new(Wasi));
    program::add_program(saved.program.into()).expect("its program loads");

    let mut opened = open_link(&link).expect("it opens");
    assert_eq!(opened.verdict, Verdict::Verified);
    assert_eq!(opened.session.advance(link.scenario.until, u32::MAX), Progress::Reached);
    assert_eq!((opened.session.cursor().events, opened.session.hash()), (76, 0x475d_bbfd_5f43_90af));
    let summary = program::report(&*opened.session).expect("the test's results");
    assert_eq!((summary.holds(), summary.statistics.operations, summary.statistics.ok), (Some(true), 19, 19));
}
