//! Compressed copies beside the large files of a site, `NAME.br` and `NAME.gz`, for hosts that send them instead.
//! Node.js compresses: a crate for it would have to be compiled before any command of xtask begins.

use std::fs;
use std::path::Path;
use std::process::Command;

use crate::{Failure, folders};

/// Smaller files arrive with the first few packets anyway.
const LARGE: u64 = 64 << 10;
/// Pictures other than SVG are compressed already, and `publish` changes a site's pages.
const ENDINGS: [&str; 5] = [".css", ".js", ".svg", ".txt", ".wasm"];

const GZIP: &str = "zlib.gzipSync(bytes, { level: 9 })";

/// How hard Brotli tries.
#[derive(Clone, Copy)]
pub enum Effort {
    /// Its slowest level, for a site that many download.
    Best,
    Quick,
}

fn brotli(effort: Effort) -> String {
    let quality = match effort {
        Effort::Best => 11,
        Effort::Quick => 9,
    };
    let params = format!("[zlib.constants.BROTLI_PARAM_LGWIN]: 24, [zlib.constants.BROTLI_PARAM_QUALITY]: {quality}");
    format!("zlib.brotliCompressSync(bytes, {{ params: {{ {params} }} }})")
}

/// Writes the copies of all large files below `site`.
pub fn write_copies(site: &Path, effort: Effort) -> Result<(), Failure> {
    for name in folders::files(site)?.iter().filter(|name| ENDINGS.iter().any(|ending| name.ends_with(ending))) {
        let path = site.join(name);
        if fs::metadata(&path).map_err(folders::failure(&path))?.len() >= LARGE {
            folders::write(&path.with_added_extension("br"), compressed(&path, &brotli(effort))?)?;
            folders::write(&path.with_added_extension("gz"), compressed(&path, GZIP)?)?;
        }
    }
    Ok(())
}

/// The bytes of a file as brotli: those of its copy, if it has one.
pub fn brotli_size(path: &Path) -> Result<usize, Failure> {
    fs::read(path.with_added_extension("br"))
        .or_else(|_| compressed(path, &brotli(Effort::Best)))
        .map(|bytes| bytes.len())
}

/// The same as gzip, which is all that some hosts send.
pub fn gzip_size(path: &Path) -> Result<usize, Failure> {
    fs::read(path.with_added_extension("gz")).or_else(|_| compressed(path, GZIP)).map(|bytes| bytes.len())
}

fn compressed(path: &Path, how: &str) -> Result<Vec<u8>, Failure> {
    let script = format!("const bytes = fs.readFileSync(process.argv[1]); process.stdout.write({how})");
    let output = Command::new("node").args(["--eval", &script]).arg(path).output();
    let output = output.map_err(|error| format!("cannot run node: {error}"))?;
    if output.status.success() {
        Ok(output.stdout)
    } else {
        Err(format!("cannot compress {}: {}", path.display(), String::from_utf8_lossy(&output.stderr)))
    }
}
