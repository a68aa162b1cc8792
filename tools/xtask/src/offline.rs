//! The page without a network: its worker is told which files to keep (www/offline.js).

use std::fs;
use std::hash::{DefaultHasher, Hasher};
use std::path::Path;

use crate::{Failure, folders};

const WORKER: &str = "offline.js";
const NOTHING: [&str; 2] = ["const FILES = [];", "const VERSION = \"netsplit-none\";"];

/// Writes the names of all files in `folder` into its worker. The page itself stands for `./`, whatever its name.
pub fn list_files(folder: &Path) -> Result<(), Failure> {
    let path = folder.join(WORKER);
    let cannot = |error| format!("{}: {error}", path.display());
    let mut worker = fs::read_to_string(&path).map_err(cannot)?;
    let (mut names, mut hasher) = (Vec::new(), DefaultHasher::new());
    for name in folders::files(folder)?.into_iter().filter(|name| name != WORKER) {
        let text = fs::read(folder.join(&name)).map_err(|error| format!("{name}: {error}"))?;
        hasher.write(&text);
        names.push(if name == "index.html" { "\"./\"".to_owned() } else { format!("{name:?}") });
    }
    let version = format!("const VERSION = \"netsplit-{:016x}\";", hasher.finish());
    for (nothing, written) in NOTHING.into_iter().zip([format!("const FILES = [{}];", names.join(", ")), version]) {
        if !worker.contains(nothing) {
            return Err(format!("{WORKER} has no line `{nothing}`"));
        }
        worker = worker.replace(nothing, &written);
    }
    fs::write(&path, worker).map_err(cannot)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_worker_keeps_every_file_and_changes_with_them() {
        let scratch = tempfile::tempdir().expect("a folder");
        let folder = scratch.path().to_owned();
        fs::create_dir_all(folder.join("lessons")).expect("a folder");
        let mut seen = Vec::new();
        for text in ["one", "other"] {
            fs::write(folder.join(WORKER), NOTHING.join("\n")).expect("a file");
            fs::write(folder.join("index.html"), text).expect("a file");
            fs::write(folder.join("lessons/a.toml"), "").expect("a file");
            folders::write(&folder.join("programs/a.wasm"), "").expect("a file");
            list_files(&folder).expect("it is written");
            seen.push(fs::read_to_string(folder.join(WORKER)).expect("a text"));
        }
        assert!(
            seen[0].starts_with("const FILES = [\"./\", \"lessons/a.toml\", \"programs/a.wasm\"];\n"),
            "{}",
            seen[0]
        );
        assert_ne!(seen[0], seen[1], "another page, another worker");
    }
}
