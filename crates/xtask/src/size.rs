//! The size of the released page: every file raw and as brotli, and a budget for the WebAssembly.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};

use crate::project::Project;
use crate::setup::{self, Need};
use crate::{Failure, report};

/// What somebody may be asked to download before anything runs, compressed: the start of the program (`crates/code-split`).
const START_BUDGET: usize = 800 * 1024;

/// What may come after that, compressed: the rest of the program, with all other protocols.
const REST_BUDGET: usize = 820 * 1024;

/// What building the page takes.
pub const NEEDS: &[Need] = &[Need::WasmTarget, Need::WasmBindgen, Need::Trunk, Need::Node];

struct Weighed {
    name: String,
    raw: usize,
    brotli: usize,
}

/// `cargo xtask size`.
pub fn size(project: &Project) -> Result<ExitCode, Failure> {
    report::heading("set-up");
    setup::ensure_all(project, NEEDS)?;
    report::heading("size in bytes, of trunk build --release");
    let (table, code) = match build_release(project).and_then(|()| check(&project.dist())) {
        Ok(table) => (table, ExitCode::SUCCESS),
        Err(failure) => (failure + "\n", ExitCode::FAILURE),
    };
    print!("{table}");
    print!("{}", of_protocols(project)?);
    Ok(code)
}

/// What protocols weigh: the page as released beside a page that is the same but for its catalogue, which ends after the
/// first. So everything counts that a protocol brings: its own code, what is compiled anew for its types, its texts.
fn of_protocols(project: &Project) -> Result<String, Failure> {
    let others = other_protocols(&project.root)?.len();
    let lone = project.root.join("target/xtask/lone");
    let dist = lone.to_str().ok_or_else(|| format!("{} is no text", lone.display()))?;
    build(project, &["build", "--release", "--features", "lone", "--dist", dist])?;
    let (whole, first) = (wasm(&weigh_all(&project.dist())?), wasm(&weigh_all(&lone)?));
    let added = whole.saturating_sub(first);
    Ok(format!(
        "    wasm {first} with the first protocol alone; the other {others} add {added}, {} each\n",
        added / others
    ))
}

/// Where protocols are named, each on a line of its own.
const CATALOGUE: &str = "crates/protocols/src/catalogue.rs";

/// The modules of all protocols but the first.
pub fn other_protocols(root: &Path) -> Result<Vec<String>, Failure> {
    let known = fs::read_to_string(root.join(CATALOGUE)).map_err(|error| format!("{CATALOGUE}: {error}"))?;
    let others: Vec<String> = protocols(&known).skip(1).map(str::to_owned).collect();
    if others.is_empty() { Err(format!("{CATALOGUE} does not name protocols as it used to")) } else { Ok(others) }
}

/// The modules of the protocols that the catalogue names.
fn protocols(catalogue: &str) -> impl Iterator<Item = &str> {
    let all = catalogue.rsplit("catalogue! {").next().unwrap_or_default();
    let lines = all.lines().map(str::trim).take_while(|line| *line != "}");
    lines.filter(|line| line.ends_with(',')).filter_map(|line| line.split("::").next())
}

/// Builds the released page into dist/, which may hold the debug build of a `serve` before.
pub fn build_release(project: &Project) -> Result<(), Failure> {
    build(project, &["build", "--release"])
}

/// Runs Trunk quietly, for as long as it takes: beside other builds, one crate can take many minutes.
fn build(project: &Project, args: &[&str]) -> Result<(), Failure> {
    let ended = project.command("trunk", args).output().map_err(|error| format!("cannot run trunk: {error}"))?;
    let output = [ended.stdout, ended.stderr].concat();
    if ended.status.success() { Ok(()) } else { Err(report::excerpt(&String::from_utf8_lossy(&output))) }
}

/// The table of `dist`, as an error if the WebAssembly is over its budget.
pub fn check(dist: &Path) -> Result<String, Failure> {
    let weighed = weigh_all(dist)?;
    let mut table = table(&weighed);
    let mut fits = true;
    for (half, budget) in [("start", START_BUDGET), ("rest", REST_BUDGET)] {
        let size = wasm(weighed.iter().filter(|file| file.name.starts_with(half)));
        if size == 0 {
            return Err(format!("{table}there is no {half} of the program in {}", dist.display()));
        }
        table += &format!("    {half} of the program: {size} of {budget} bytes\n");
        fits &= size <= budget;
    }
    if fits { Ok(table) } else { Err(format!("{table}    the page is over its budget")) }
}

fn weigh_all(dist: &Path) -> Result<Vec<Weighed>, Failure> {
    let mut files = files_under(dist).map_err(|error| format!("{}: {error}", dist.display()))?;
    files.sort();
    files.iter().map(|path| weigh(dist, path)).collect()
}

/// All WebAssembly among the files, as brotli.
fn wasm<'a>(files: impl IntoIterator<Item = &'a Weighed>) -> usize {
    files.into_iter().filter(|file| file.name.ends_with(".wasm")).map(|file| file.brotli).sum()
}

fn files_under(dir: &Path) -> std::io::Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(dir)? {
        let path = entry?.path();
        if path.is_dir() {
            files.extend(files_under(&path)?);
        } else {
            files.push(path);
        }
    }
    Ok(files)
}

fn weigh(dist: &Path, path: &Path) -> Result<Weighed, Failure> {
    let bytes = fs::read(path).map_err(|error| format!("{}: {error}", path.display()))?;
    let name = path.strip_prefix(dist).unwrap_or(path);
    Ok(Weighed { name: name.to_string_lossy().into_owned(), raw: bytes.len(), brotli: brotli_size(path)? })
}

/// Compresses a file at the settings that a host uses for files it compresses once. Node.js does it: a crate for it would
/// have to be compiled before any command of xtask begins.
const BROTLI: &str = "const { BROTLI_PARAM_LGWIN } = zlib.constants;
    zlib.brotliCompressSync(fs.readFileSync(process.argv[1]), { params: { [BROTLI_PARAM_LGWIN]: 24 } }).length.toString()";

fn brotli_size(path: &Path) -> Result<usize, Failure> {
    let output = Command::new("node").args(["--print", BROTLI]).arg(path).output();
    let output = output.map_err(|error| format!("cannot run node: {error}"))?;
    let size = String::from_utf8_lossy(&output.stdout).trim().parse();
    size.map_err(|_| format!("cannot compress {}: {}", path.display(), String::from_utf8_lossy(&output.stderr)))
}

fn table(files: &[Weighed]) -> String {
    let total = Weighed {
        name: "all".to_owned(),
        raw: files.iter().map(|file| file.raw).sum(),
        brotli: files.iter().map(|file| file.brotli).sum(),
    };
    let rows = files.iter().chain([&total]);
    let rows = rows.map(|Weighed { name, raw, brotli }| format!("    {raw:>9} {brotli:>9}  {name}\n"));
    std::iter::once(format!("    {:>9} {:>9}\n", "raw", "brotli")).chain(rows).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_gets_small_and_a_picture_does_not() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let [text, picture] =
            ["Cargo.lock", "docs/picture.png"].map(|name| weigh(&root, &root.join(name)).expect("a file"));
        assert!(text.brotli < text.raw / 2 && picture.brotli > picture.raw / 2);
    }

    #[test]
    fn the_catalogue_is_counted_to_its_end() {
        let catalogue =
            "catalogue! {\n    a::A,\n}\n#[cfg]\ncatalogue! {\n    a::A,\n    b::B,\n}\nfn f() {\n    g(),\n}\n";
        assert_eq!(protocols(catalogue).collect::<Vec<_>>(), ["a", "b"]);
        assert!(protocols(include_str!("../../protocols/src/catalogue.rs")).count() >= 15);
    }

    #[test]
    fn a_folder_without_wasm_is_refused() {
        let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
        assert!(check(&source).unwrap_err().contains("no start of the program"));
    }
}
