//! The example in Python. xtask finds the tests that need Python by this module's name.

use super::real_processes::{is_a_log, test};
use super::{code, err, out, with_enough_time};

const EXAMPLE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../examples/programs/python/counter.py");

#[test]
#[ignore = "needs Python"]
fn the_example_survives_partitions_and_its_recording_is_a_log() {
    // Windows does not read a script's first line.
    let program: &[&str] = if cfg!(windows) { &["python", EXAMPLE] } else { &[EXAMPLE] };
    let recording = with_enough_time(|stretch| {
        let options = format!(
            "-w g-counter --node-count 3 --time-limit {}ms --rate 50 --recovery {stretch} --latency 5 \
             --nemesis partition --nemesis-interval {}ms",
            1_500 * stretch,
            200 * stretch
        );
        let (output, recording) = test("python", &options, program);
        assert_ne!(code(&output), 2, "{}", err(&output));
        if code(&output) != 0 || !recording.contains("partition: n") {
            return Err(out(&output) + &err(&output));
        }
        assert!(out(&output).contains("this run cannot be repeated") && !out(&output).contains("\nhash "));
        Ok(recording)
    });
    assert!(recording.contains(r#"receives from n1: {"type": "counts""#), "{recording}");
    is_a_log("python", &recording);
}
