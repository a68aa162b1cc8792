//! Why a project cannot be built, and what to do about it.

use crate::io_error::describe;
use std::io;
use std::path::PathBuf;

/// The versions of tokio that are known to fit. A later one is taken if it has all the functions to edit.
const OLDEST: &str = "1.22";
const NEWEST: &str = "1.55.1";

const WITHOUT_TOKIO: &str =
    "If the node itself does not use tokio, `cargo build --release --target wasm32-wasip1` is enough";

#[derive(Debug, thiserror::Error)]
pub enum BuildError {
    #[error("{0} is not the folder of a Rust project. Name the folder that has Cargo.toml")]
    NoProject(PathBuf),
    #[error("cannot start cargo: {}. Install Rust from https://rustup.rs, and put it on the PATH", describe(.0))]
    NoCargo(io::Error),
    #[error(
        "the project's Rust lacks the target wasm32-wasip1. In the project's folder, run \
         `rustup target add wasm32-wasip1`. That needs Rust 1.78 or later"
    )]
    NoTarget,
    #[error(
        "Cargo cannot read the project. If Cargo.lock is missing or out of date, run `cargo fetch` in the project's \
         folder: `netsplit build` never writes that file"
    )]
    Metadata,
    #[error(
        "tokio {version} cannot be simulated: its {file} is not as expected. Versions from {OLDEST} to {NEWEST} fit. \
         Let Cargo.toml allow the latter, and run `cargo update tokio --precise {NEWEST}`. {WITHOUT_TOKIO}"
    )]
    UnfitTokio { version: String, file: &'static str },
    #[error(
        "the project has both tokio {0} and {1}, and only one can be simulated. `cargo tree --invert tokio@{0}` shows \
         what needs the first. {WITHOUT_TOKIO}"
    )]
    SeveralTokios(String, String),
    #[error("the tokio in {0} is not a published version. Depend on one, such as {NEWEST}. {WITHOUT_TOKIO}")]
    UnpublishedTokio(PathBuf),
    #[error("cannot copy tokio to {0}: {why}", why = describe(.1))]
    Copy(PathBuf, io::Error),
    #[error(
        "Cargo could not build the project for wasm32-wasip1. If `cargo build` works, the code may need what WASI \
         lacks, such as sockets, processes or signals. Then build only the node, with `-- --package NAME --bin NAME`, \
         or give its native build to `netsplit test --bin`"
    )]
    Failed,
    #[error("Cargo built no program. Choose one with `-- --package NAME` or `-- --example NAME`")]
    NoProgram,
}
