//! The long texts of the theory pages: scenario files and explanations. They are not in the page's WebAssembly module;
//! they are loaded with the gallery's scenarios.

/// Names the texts.
macro_rules! texts {
    ($($name:literal)*) => {
        /// The text of that name; empty if there is none, or if it has not come yet.
        pub fn text(name: &str) -> &'static str {
            // A condition and no attribute, so that every build checks what only the released page runs.
            if cfg!(all(target_arch = "wasm32", not(feature = "gallery"))) {
                return netsplit_run::gallery::shelved("theory", name);
            }
            match name {
                $($name => include_str!(concat!("texts/", $name)),)*
                _ => "",
            }
        }
    };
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
