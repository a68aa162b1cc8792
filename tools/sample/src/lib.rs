//! Lets a test that tries many seeds try only some of them in a quick run.

/// A prime, so that a test which varies its settings by `seed % 2` or `seed % 5` still sees them all.
const STEP: usize = 11;

/// All cases, or in a quick run the first and every eleventh after it. `cargo xtask test` marks a quick run with
/// `NETSPLIT_SAMPLE`, except with `--long` or a test's name.
pub fn sample<T>(cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    let is_quick = std::env::var_os("NETSPLIT_SAMPLE").is_some();
    cases.into_iter().step_by(if is_quick { STEP } else { 1 })
}
