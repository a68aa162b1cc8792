//! Sets `cfg(has_compiler)` where the feature `wasmtime` is on and Winch knows the processor.

use std::env::var;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rustc-check-cfg=cfg(has_compiler)");
    let has_system = var("CARGO_CFG_UNIX").is_ok() || var("CARGO_CFG_WINDOWS").is_ok();
    let has_processor = matches!(var("CARGO_CFG_TARGET_ARCH").as_deref(), Ok("x86_64" | "aarch64"));
    if var("CARGO_FEATURE_WASMTIME").is_ok() && has_system && has_processor {
        println!("cargo::rustc-cfg=has_compiler");
    }
}
