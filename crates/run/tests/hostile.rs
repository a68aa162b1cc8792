//! Hostile files and links: each is refused, or read, in under 16 MiB, unless it has the shape of the longest timeline.
//! And hostile scripts: each is stopped at its line in under 64 MiB. With `--nocapture` it shows how long each takes.

use crate::wire;
use netsplit_run::branches::Branches;
use netsplit_run::link::{decode, encode_unchecked};
use netsplit_run::{Cursor, Link, Scenario, Tree, View, file};
use netsplit_sim::{Intervention, Moment, NodeId, Planned, Span, Target, Time};
use peak_alloc::PeakAlloc;
use std::time::Instant;

#[global_allocator]
static MEMORY: PeakAlloc = PeakAlloc;

/// How many bytes something may take.
const READING: usize = 16 << 20;
const RUNNING: usize = 64 << 20;
/// For a file that looks like the longest timeline until it is parsed.
const PARSING: usize = 256 << 20;

fn measured(what: &str, read: impl Fn() -> Result<(), String>) {
    measured_by(READING, what, read);
}

fn measured_by(most_memory: usize, what: &str, read: impl Fn() -> Result<(), String>) {
    let before = MEMORY.current_usage();
    MEMORY.reset_peak_usage();
    let started = Instant::now();
    let result = read();
    let (time, memory) = (started.elapsed(), MEMORY.peak_usage().saturating_sub(before));
    println!("{what}: {time:?}, {} KiB, {result:?}", memory >> 10);
    assert!(memory < most_memory, "{what}: {memory} bytes");
}

fn refused(what: &str, read: impl Fn() -> Result<(), String>) {
    measured(what, || {
        let result = read();
        assert!(result.is_err(), "{what} was accepted");
        result
    });
}

/// A script that does this at its first request makes a mistake at this line.
fn stopped(what: &str, steps: &str, line: &str) {
    let script =
        format!("memory kept = []\nfunction again(n) {{ return again(n + 1) }}\non request go() {{\n{steps}\n}}\n");
    let file = format!(
        "until = '20ms'\n[protocol]\nscript = '''\n{script}'''\n[nodes]\nnode = 1\n\
         [[timeline]]\nat = '1ms'\ninvoke = 'n1'\nop = {{ go = {{}} }}\n"
    );
    measured_by(RUNNING, what, || {
        let mut session = file::open(&file).map_err(|error| error.to_string())?;
        session.advance(session.scenario().until, u32::MAX);
        let violation = session.violations().first().expect(what);
        assert_eq!(violation.invariant, "no-mistakes", "{what}");
        let said = violation.evidence[0].text.clone();
        assert!(said.starts_with(line), "{what}: {said}");
        Err(said)
    });
}

fn file(text: &str) -> Result<(), String> {
    file::parse(text).map(drop).map_err(|error| error.to_string().chars().take(100).collect())
}

fn link(text: &str) -> Result<(), String> {
    decode(text).map(drop).map_err(|error| error.to_string().chars().take(100).collect())
}

fn doing(interventions: Vec<Intervention<Tree>>) -> String {
    let planned = |(nth, what)| {
        let at = Time::ZERO + Span::micros(nth as u64 * nth as u64);
        Planned { when: Moment { at, after: 0 }, what }
    };
    let interventions = interventions.into_iter().enumerate().map(planned).collect();
    let scenario = Scenario::new("raft");
    encode_unchecked(&Link {
        scenario,
        interventions,
        cursor: Cursor::default(),
        hash: 0,
        view: View::default(),
        branches: Branches::default(),
    })
}

fn hostile_files(size: usize) {
    let filled = |start: &str, with: &str, end: &str| {
        format!("{start}{}{end}", with.repeat((size - start.len() - end.len()) / with.len()))
    };
    let head = "protocol = 'raft'\n";
    let text = filled(&format!("{head}bugs = ["), "1,", "]");
    refused("an endless list", || file(&text));
    let text = filled(&format!("{head}bugs = ["), "[],", "]");
    refused("a list of lists", || file(&text));
    let text = filled(&format!("{head}bugs = ["), "{},", "]");
    refused("a list of tables", || file(&text));
    let text = filled(&format!("{head}bugs = "), "[", "");
    refused("deep lists", || file(&text));
    let text = filled(&format!("{head}[config]\nx = "), "{a=", "");
    refused("deep tables", || file(&text));
    let text = filled(head, "a.", "a = 1");
    refused("a deep key", || file(&text));
    let text = filled(head, "a", " = 1");
    refused("one long key", || file(&text));
    let text = filled(&format!("{head}title = '"), "a", "'");
    refused("one long text", || file(&text));
    let text = filled("", "'", "");
    refused("nothing but quotes", || file(&text));
    let text = filled("", "[", "");
    refused("nothing but brackets", || file(&text));
    let text = filled("", "\0", "");
    refused("nothing but zero bytes", || file(&text));
    let text = filled(head, "[[timeline]]\n", "");
    refused("many entries", || file(&text));
    let timeline = format!("{head}[[timeline]]\nat='0s'\nevery='1ns'\ntimes=20000\n");
    let partition = filled(&format!("{timeline}partition=[["), "'leader',", "]]");
    refused("a large partition, often", || file(&partition));
    let op = filled(&format!("{timeline}invoke='c1'\nop={{put={{key=['"), "x", "']}}");
    refused("a large operation, often", || file(&op));
    let mistake_at_the_end = format!("{timeline}heal=true\n[[expect]]\nviolated='x'");
    refused("a mistake after much that is right", || file(&mistake_at_the_end));
}

#[test]
fn hostile_input_costs_little() {
    // The allocator counts the other tests' threads, too, so this one runs in a process of its own.
    if std::env::var_os("NETSPLIT_TEST_ALONE").is_none() {
        let mut alone = std::process::Command::new(std::env::current_exe().unwrap());
        alone.args(["hostile_input_costs_little", "--nocapture"]).env("NETSPLIT_TEST_ALONE", "1");
        let output = alone.output().unwrap();
        let printed = String::from_utf8_lossy(&output.stdout);
        printed.lines().filter(|line| line.contains(" KiB, ")).for_each(|line| println!("{line}"));
        return assert!(printed.contains("ok. 1 passed"), "{}", String::from_utf8_lossy(&output.stderr));
    }
    // The first reach the parser, and the others must not.
    hostile_files(128 << 10);
    hostile_files(file::LONGEST_FILE);
    for line in ["a.a.a.a = 1\n", "1,1,1,1,\n", "\n", "'\n{a={a={a=\n"] {
        let text = format!("x = [\n{}", line.repeat(file::LONGEST_FILE / line.len() - 10));
        refused("short lines", || file(&text));
    }
    let text = format!("x = [\n{}]", "{a=1},\n".repeat(99_000));
    measured_by(PARSING, "as many tables as there may be", || file(&text));

    let zeros = vec![0u8; 64 << 20];
    let bomb = wire::packed(&miniz_oxide::deflate::compress_to_vec(&zeros, 6));
    drop(zeros);
    refused("a bomb", || link(&bomb));
    let long = format!("1{}", "A".repeat(10 << 20));
    refused("a long link", || link(&long));
    for byte in [0x01, 0x7f, 0x80, 0xff] {
        let repeated = wire::link(&vec![byte; 250 << 10]);
        refused("one byte repeated", || link(&repeated));
    }
    let nobody = doing(vec![Intervention::crash(Target::Node(NodeId(60_000))); 20_000]);
    refused("many crashes of nobody", || link(&nobody));
    let heals = doing(vec![Intervention::Heal; 20_000]);
    measured("as many interventions as there may be", || link(&heals));
    let too_many = doing(vec![Intervention::Heal; 20_001]);
    refused("one more", || link(&too_many));
    let groups = doing(vec![Intervention::Partition(vec![Vec::new(); 1_999]); 120]);
    refused("partitions into nothing", || link(&groups));
    let deep = (0..4_000).fold(Tree::Int(1), |tree, _| Tree::List(vec![tree]));
    let deep = doing(vec![Intervention::Invoke(Target::Node(NodeId(5)), deep)]);
    refused("a deep operation", || link(&deep));
    let wide = Tree::List(vec![Tree::Int(1); 4_000]);
    let wide = doing(vec![Intervention::Invoke(Target::Node(NodeId(5)), wide); 30]);
    refused("wide operations", || link(&wide));

    stopped("an endless loop", "while true { }", "line 4");
    stopped("a deep recursion", "again(0)", "line 2");
    stopped("a list that doubles", "kept = [1]\nwhile true { kept += kept }", "line 5");
    stopped("a text that doubles", "let text = \"x\"\nwhile true { text = text + text }", "line 5");
    stopped("a list within a list, for ever", "while true { kept = [kept] }", "line 4");
}
