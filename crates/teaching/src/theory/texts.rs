//! The long texts of the theory pages: scenario files and explanations. They are not in the page's WebAssembly module;
//! they are loaded with the gallery's scenarios.

/// Names the texts.
macro_rules! texts {
    ($($name:literal)*) => {
        /// The text of that name; empty if there is none, or if it has not come yet.
        #[cfg(any(not(target_arch = "wasm32"), feature = "gallery"))]
        pub fn text(name: &str) -> &'static str {
            match name {
                $($name => include_str!(concat!("texts/", $name)),)*
                _ => "",
            }
        }
    };
}

/// The text of that name; empty if there is none, or if it has not come yet.
#[cfg(not(any(not(target_arch = "wasm32"), feature = "gallery")))]
pub(crate) fn text(name: &str) -> &'static str {
    netsplit_run::gallery::shelved("theory", name)
}

texts! {
    "pictures.toml"
    "acid.txt"
    "cap.txt"
    "timing.txt"
    "byzantine.txt"
    "latency.txt"
    "flp.txt"
    "models.txt"
    "acid-eventual.toml"
    "acid-transactions.toml"
    "byzantine-3.toml"
    "byzantine-4.toml"
    "cap-answers.toml"
    "cap-refuses.toml"
    "flp-deterministic.toml"
    "flp-random.toml"
    "flp-synchronous.toml"
    "latency-one.toml"
    "latency-two.toml"
    "models-any.toml"
    "models-causal.toml"
    "models-one-order.toml"
    "timing-asynchronous.toml"
    "timing-partial.toml"
    "timing-synchronous.toml"
}
