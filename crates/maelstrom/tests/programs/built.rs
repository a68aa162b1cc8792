//! Builds the node of `switches/` for tests. Other crates' tests include this file with `#[path]`.
//!
//! The node has no dependencies, so plain `rustc` builds it. The result is kept beside the test programs, under the hash of
//! its source. A switch is "WORKLOAD [FLAW]"; `switches/main.rs` lists the flaws.

#![allow(dead_code, reason = "each crate's tests use a part")]

use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

const SOURCES: [(&str, &str); 7] = [
    ("main.rs", include_str!("switches/main.rs")),
    ("forwarding.rs", include_str!("switches/forwarding.rs")),
    ("lazy.rs", include_str!("switches/lazy.rs")),
    ("json.rs", include_str!("switches/json.rs")),
    ("node.rs", include_str!("switches/node.rs")),
    ("replica.rs", include_str!("switches/replica.rs")),
    ("store.rs", include_str!("switches/store.rs")),
];

/// The node as a module for WASI preview 1.
pub fn wasm(switch: &str) -> Vec<u8> {
    switched(&built("switches.wasm", &["--target", "wasm32-wasip1"]), switch)
}

/// The node as a program of this machine.
pub fn native(switch: &str) -> PathBuf {
    let plain = built("switches", &[]);
    let path = plain.with_file_name(format!("switches-{}", switch.replace(' ', "-")));
    // A copy that this process wrote might be "busy" when it is started, if another thread forks meanwhile. So the copy is
    // a link, and the node takes the switch from its own name.
    if let Err(error) = fs::hard_link(&plain, &path) {
        assert!(path.exists(), "{}: {error}", path.display());
    }
    path
}

/// The built file with the switch in place of its marker.
fn switched(path: &Path, switch: &str) -> Vec<u8> {
    let mut bytes = fs::read(path).expect("the built node");
    let marker = format!("SWITCH={:.<57}", "");
    let at = bytes.windows(marker.len()).position(|window| window == marker.as_bytes()).expect("the marker");
    bytes[at..at + marker.len()].copy_from_slice(format!("SWITCH={switch:.<57}").as_bytes());
    bytes
}

fn built(name: &str, flags: &[&str]) -> PathBuf {
    let mut hasher = DefaultHasher::new();
    SOURCES.hash(&mut hasher);
    let folder = env::current_exe().expect("a test").with_file_name(format!("switches-{:016x}", hasher.finish()));
    fs::create_dir_all(&folder).expect("a folder for the node");
    // Tests run side by side, as threads and as processes. One builds, and the others wait.
    let lock = fs::File::create(folder.join("lock")).expect("a lock");
    lock.lock().expect("the lock");
    let path = folder.join(name);
    if !path.exists() {
        for (file, text) in SOURCES {
            fs::write(folder.join(file), text).expect("a source");
        }
        let mut rustc = Command::new(env::var_os("RUSTC").unwrap_or_else(|| "rustc".into()));
        rustc.args([
            "--edition=2024",
            "-Copt-level=1",
            "-Cpanic=abort",
            "-Cstrip=symbols",
            "main.rs",
            "-o",
            "unfinished",
        ]);
        let output = rustc.args(flags).current_dir(&folder).output().expect("rustc");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        fs::rename(folder.join("unfinished"), &path).expect("the built node");
    }
    path
}
