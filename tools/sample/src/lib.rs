//! Lets a test that tries many seeds try only some of them in a quick run.

/// A prime, so that a test which varies its settings by `seed % 2` or `seed % 5` still sees them all.
const STEP: usize = 11;

/// Whether this is a quick run. `cargo xtask test` sets `NETSPLIT_SAMPLE`, except with `--long` or a test's name.
pub fn is_sampled() -> bool {
    std::env::var_os("NETSPLIT_SAMPLE").is_some()
}

/// All cases, or in a quick run the first and every eleventh after it.
pub fn sample<T>(cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    cases.into_iter().step_by(if is_sampled() { STEP } else { 1 })
}
