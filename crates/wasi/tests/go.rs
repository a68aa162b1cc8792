//! A program in Go, whose standard input does not block.

use crate::engines::Program;
use crate::node::{MILLISECOND, Node, SECOND, compiled};
use netsplit_wasi::{Boot, Reason};
use std::process::Command;
use std::sync::LazyLock;

static PROGRAM: LazyLock<Program> = LazyLock::new(|| {
    let mut go = Command::new("go");
    go.arg("build").env("GOOS", "wasip1").env("GOARCH", "wasm");
    compiled(go, "commands.go")
});

fn node(boot: Boot) -> Node {
    Node::new(&PROGRAM, boot)
}

#[test]
#[ignore = "needs Go 1.21 or newer: cargo xtask test --only go-programs"]
fn a_goroutine_sleeps_while_another_reads() {
    let mut node = node(Boot::default());
    let due = node.send("later").wake_at.expect("a timer");
    assert!((SECOND..SECOND + 2 * MILLISECOND).contains(&due), "{due}");
    node.now = SECOND / 2;
    assert_eq!(node.send("meanwhile").stdout, ["meanwhile"]);
    let output = node.wake(SECOND + 2 * MILLISECOND);
    assert_eq!((output.stdout, output.wake_at), (vec!["now".to_owned()], None));
}

#[test]
#[ignore = "needs Go 1.21 or newer: cargo xtask test --only go-programs"]
fn the_order_of_a_map_follows_from_the_seed() {
    let order = |seed| node(Boot { seed, ..Boot::default() }).ask("order");
    let first = order(1);
    assert_eq!(order(1), first);
    assert_ne!(order(2), first);
}

#[test]
#[ignore = "needs Go 1.21 or newer: cargo xtask test --only go-programs"]
fn files_survive_a_crash() {
    let mut before = node(Boot::default());
    assert_eq!(before.ask("append"), "x logs <nil>");
    let mut after = node(Boot { disk: before.disk, ..Boot::default() });
    assert_eq!(after.ask("append"), "xx logs <nil>");
}

#[test]
#[ignore = "needs Go 1.21 or newer: cargo xtask test --only go-programs"]
fn a_panic_and_a_deadlock_are_told_apart() {
    for (command, reason, headline) in [
        ("panic", Reason::Panicked, "panic: on purpose"),
        ("deadlock", Reason::Deadlocked, "fatal error: all goroutines are asleep - deadlock!"),
    ] {
        let mut node = node(Boot::default());
        let stop = node.stop(command);
        assert_eq!((stop.reason, stop.stderr[0].as_str()), (reason, headline));
    }
}

#[test]
#[ignore = "needs Go 1.21 or newer: cargo xtask test --only go-programs"]
fn waiting_for_a_signal_does_not_burn_fuel() {
    let mut node = node(Boot::default());
    assert_eq!(node.ask("signal\nlater"), "now");
    assert!(node.now < SECOND + 50 * MILLISECOND);
    // Go 1.26 never looks at its input again, because the goroutine that waits for signals is always ready to run.
    let (output, _) = node.finish("still here");
    assert!(output.stdout == ["still here"] || output.stop.is_some_and(|stop| stop.reason == Reason::Deadlocked));
}
