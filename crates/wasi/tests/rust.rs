//! A program in Rust, whose standard input blocks.

use crate::engines::Program;
use crate::node::{DATE, MILLISECOND, Node, SECOND, compiled};
use netsplit_wasi::{Boot, Limits, Output, Reason};
use std::process::Command;
use std::sync::LazyLock;

static PROGRAM: LazyLock<Program> = LazyLock::new(|| {
    let mut rustc = Command::new("rustc");
    rustc.args(["--edition=2024", "--target=wasm32-wasip1", "-Cstrip=symbols"]);
    compiled(rustc, "commands.rs")
});

const LIMITS: Limits = Limits { fuel: 50_000_000, memory: 8 << 20, disk: 100_000, output: 10_000 };

const INVALID: &str = "error 28";
const IS_DIRECTORY: &str = "error 31";
const NO_ENTRY: &str = "error 44";
const NOT_EMPTY: &str = "error 55";

fn boot() -> Boot {
    Boot { limits: LIMITS, ..Boot::default() }
}

fn node() -> Node {
    Node::new(&PROGRAM, boot())
}

#[test]
fn a_program_answers_and_then_waits_for_input() {
    let mut node = node();
    assert_eq!(node.wake(0), Output::default());
    let (stdout, stderr) = (vec!["é".to_owned(), "done".to_owned()], vec!["note".to_owned()]);
    assert_eq!(node.send("echo é\nlog note"), Output { stdout, stderr, ..Output::default() });
}

#[test]
fn each_step_counts_its_own_instructions() {
    let mut node = node();
    let [_, few, many, again] = [1, 10_000, 90_000, 10_000].map(|to| {
        node.ask(&format!("count {to}"));
        node.instance.instructions()
    });
    assert!(few > 10_000 && many > 8 * few && again.abs_diff(few) < few / 100, "{few}, {many}, {again}");
    node.wake(SECOND);
    assert_eq!(node.instance.instructions(), 0);
}

#[test]
fn a_line_is_reported_when_it_ends() {
    assert_eq!(node().finish("half"), (Output { stdout: vec!["first second".to_owned()], ..Output::default() }, 2));
}

#[test]
fn arguments_and_environment_are_those_of_the_boot() {
    let boot = Boot { args: vec!["-v".to_owned()], env: vec![("A".to_owned(), "b c".to_owned())], ..boot() };
    assert_eq!(Node::new(&PROGRAM, boot).ask("args"), r#"["node", "-v"] [("A", "b c")]"#);
    assert_eq!(node().ask("args"), r#"["node"] []"#);
}

#[test]
fn random_bytes_follow_from_the_seed() {
    let random = |seed| Node::new(&PROGRAM, Boot { seed, ..boot() }).ask("random");
    assert_eq!(random(1), random(1));
    assert_ne!(random(1), random(2));
}

#[test]
fn programs_that_start_together_see_different_times() {
    let time = |seed| Node::new(&PROGRAM, Boot { seed, ..boot() }).ask("nanoseconds");
    assert_eq!(time(1), time(1));
    assert_ne!(time(1), time(2));
}

#[test]
fn a_sleep_ends_on_the_simulated_clock_and_not_before() {
    let mut node = node();
    node.wake(0);
    node.wake(5 * SECOND);
    assert_eq!(node.send("sleep 2000").wake_at, Some(7 * SECOND));
    node.now = 6 * SECOND;
    assert_eq!(node.send("date"), Output { wake_at: Some(7 * SECOND), ..Output::default() });
    assert_eq!(node.wake(7 * SECOND).stdout, ["done".to_owned(), (DATE + 7).to_string()]);
}

#[test]
fn busy_waiting_counts_as_waiting() {
    for command in ["yield 200", "watch 200"] {
        let mut node = Node::new(&PROGRAM, Boot::default());
        let (output, steps) = node.finish(command);
        assert_eq!(output.stdout, ["done"]);
        assert!(
            (190..240).contains(&(node.now / MILLISECOND)) && steps < 20,
            "{command}: {} ns, {steps} steps",
            node.now
        );
    }
}

#[test]
fn a_program_that_spins_and_leaves_its_input_unread_is_deadlocked() {
    let mut node = node();
    node.send("yield 100000");
    assert_eq!(node.stop("echo unread").reason, Reason::Deadlocked);
    assert_eq!(node.now / SECOND, 3);
}

#[test]
fn files_and_directories_behave_as_usual() {
    let mut node = node();
    for (command, answer) in [
        ("read a", NO_ENTRY),
        ("write d/a one", NO_ENTRY),
        ("mkdir d/e", "done"),
        ("write d/a one", "done"),
        ("append /d/e/../a two", "done"),
        ("patch d/a 2 XY", "onXYwo"),
        ("size d/a", "6"),
        ("write d 1", IS_DIRECTORY),
        ("rmdir d", NOT_EMPTY),
        ("rename d d/e/f", INVALID),
        ("rename d tmp/d", "done"),
        ("list /", r#"["tmp"]"#),
        ("list tmp/d", r#"["e", "a"]"#),
        ("write b new", "done"),
        ("rename b tmp/d/a", "done"),
        ("read tmp/d/a", "new"),
        ("write tmp/d/a 1", "done"),
        ("read tmp/d/a", "1"),
        ("remove tmp/d/a", "done"),
        ("rmdir tmp/d/e", "done"),
        ("list tmp/d", "[]"),
    ] {
        assert_eq!(node.ask(command), answer, "{command}");
    }
}

#[test]
fn a_long_directory_is_listed_whole() {
    let mut boot = Boot::default();
    boot.disk.files.extend((0..300).map(|number| (format!("tmp/file-{number:03}"), Vec::new())));
    let names: Vec<_> = boot.disk.files.keys().map(|path| path["tmp/".len()..].to_owned()).collect();
    assert_eq!(Node::new(&PROGRAM, boot).ask("list tmp"), format!("{names:?}"));
}

#[test]
fn removing_files_while_listing_them_skips_none() {
    let mut boot = Boot::default();
    boot.disk.files.extend((0..500).map(|number| (format!("tmp/file-{number}"), Vec::new())));
    let mut node = Node::new(&PROGRAM, boot);
    assert_eq!([node.ask("empty tmp"), node.ask("list tmp")], ["done", "[]"]);
}

#[test]
fn files_survive_a_crash_even_in_the_step_that_wrote_them() {
    let mut before = node();
    assert_eq!(before.send("mkdir d\nwrite d/a kept\npanic").stop.map(|stop| stop.reason), Some(Reason::Panicked));
    assert_eq!(Node::new(&PROGRAM, Boot { disk: before.disk, ..boot() }).ask("read d/a"), "kept");
}

#[test]
fn no_path_leads_to_a_real_file() {
    let mut node = node();
    for path in [concat!(env!("CARGO_MANIFEST_DIR"), "/Cargo.toml"), "Cargo.toml", "../../Cargo.toml"] {
        assert_eq!(node.ask(&format!("read {}", path.replace(' ', "_"))), NO_ENTRY);
    }
    assert_eq!(node.ask("write ../../a 1"), "done");
    assert_eq!(node.disk.files.keys().collect::<Vec<_>>(), ["a"]);
}

#[test]
fn each_way_to_fail_has_its_reason_and_the_end_of_standard_error() {
    for (command, reason) in [
        ("exit 3", Reason::Exited { code: 3 }),
        ("panic", Reason::Panicked),
        ("hang", Reason::Deadlocked),
        ("count 1000000000", Reason::Looped { fuel: LIMITS.fuel }),
        ("grow", Reason::Memory { limit: LIMITS.memory }),
        ("fill", Reason::Disk { limit: LIMITS.disk }),
        ("rewrite", Reason::Disk { limit: LIMITS.disk }),
        ("flood", Reason::Output { limit: LIMITS.output }),
    ] {
        let mut node = node();
        node.ask("log earlier");
        let stop = node.stop(command);
        assert_eq!((&stop.reason, stop.stderr[0].as_str()), (&reason, "earlier"), "{command}");
        assert_eq!(stop.stderr.contains(&"on purpose".to_owned()), command == "panic");
        assert_eq!(node.send("echo late"), Output { stop: Some(stop), ..Output::default() });
    }
}

#[test]
fn only_the_end_of_standard_error_is_kept() {
    let mut node = node();
    for number in 0..100 {
        node.ask(&format!("log {number}-{}", "é".repeat(1000)));
    }
    let lines = node.stop("exit 1").stderr;
    assert!(lines[0].starts_with("80-é") && lines[19].starts_with("99-é") && lines[19].ends_with("é…"), "{lines:?}");
    assert!(lines.concat().len() < 13_000);
}

#[test]
fn threads_share_a_program() {
    let answers = std::thread::scope(|scope| {
        [(); 3].map(|()| scope.spawn(|| node().ask("random"))).map(|thread| thread.join().expect("an answer"))
    });
    assert_eq!(answers.to_vec(), vec![node().ask("random"); 3]);
}
