//! The slowest tests of a run, read from what Node's runner prints. Rust's prints times only on a nightly toolchain.

use std::cmp::Reverse;
use std::time::Duration;

/// How many are shown.
const SHOWN: usize = 20;

/// A test, and how long it took.
#[derive(Debug, PartialEq, Eq)]
pub struct Timed {
    pub elapsed: Duration,
    pub step: &'static str,
    pub test: String,
}

/// The slowest tests in the outputs of these steps, the slowest first.
pub fn slowest(outputs: &[(&'static str, String)]) -> Vec<Timed> {
    let mut all = Vec::new();
    for (step, output) in outputs {
        let tests = output.lines().filter_map(node);
        all.extend(tests.map(|(test, elapsed)| Timed { elapsed, step, test: test.to_owned() }));
    }
    all.sort_by_key(|timed| Reverse(timed.elapsed));
    all.truncate(SHOWN);
    all
}

/// `✔ a link opens (1250.5ms)`. Indented lines are parts of a test, whose own line has their time as well.
fn node(line: &str) -> Option<(&str, Duration)> {
    let (name, time) = line.strip_prefix("✔ ")?.rsplit_once(" (")?;
    let milliseconds: f64 = time.strip_suffix("ms)")?.parse().ok()?;
    Some((name, Duration::try_from_secs_f64(milliseconds / 1e3).ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_tests_of_all_steps_are_ranked_together() {
        let manual = "✔ quick (250ms)\n✔ slow (9000ms)\n";
        let page = "  ✔ a part (1000ms)\n✔ it opens (en) (1500ms)\nℹ duration_ms 90000\n";
        let ranked = slowest(&[("manual", manual.to_owned()), ("page", page.to_owned())]);
        let ranked: Vec<_> = ranked.iter().map(|it| (it.elapsed.as_millis(), it.step, it.test.as_str())).collect();
        assert_eq!(ranked, [(9000, "manual", "slow"), (1500, "page", "it opens (en)"), (250, "manual", "quick")]);
    }
}
