//! One file that holds a run and its program: a line that names the format, a line with the link, and then the program.

use crate::link::decode;
use netsplit_program::Digest;
use netsplit_sim::{Bilingual, Localise, told};

/// The ending of such a file's name.
pub const SAVED_ENDING: &str = ".netsplit";
const FORMAT: &[u8] = b"netsplit run with program, version ";
const VERSION: &[u8] = b"1";

/// The content of a saved file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Saved {
    /// The run, as [`encode`](crate::link::encode) writes it.
    pub link: String,
    /// The program.
    pub program: Vec<u8>,
}

/// The file for a link and its program.
pub fn pack(link: &str, program: &[u8]) -> Vec<u8> {
    [FORMAT, VERSION, b"\n", link.trim().as_bytes(), b"\n", program].concat()
}

/// Whether a file begins like a saved one.
pub fn is_saved(bytes: &[u8]) -> bool {
    bytes.starts_with(FORMAT)
}

/// Reads a saved file.
///
/// # Errors
/// It is none, it is of a later version, or it is damaged.
pub fn unpack(bytes: &[u8]) -> Result<Saved, Bilingual> {
    let damaged = || {
        told!(
            "this file is damaged, perhaps cut off on its way: its program is not the one that its run names",
            "此文件已损坏，可能在传输中被截断：其中的程序不是该运行所指的程序"
        )
    };
    let rest = bytes.strip_prefix(FORMAT).ok_or_else(|| {
        told!("this file is not a run that was saved with its program", "此文件不是连同程序一起保存的运行")
    })?;
    let parts: Vec<&[u8]> = rest.splitn(3, |byte| *byte == b'\n').collect();
    let [version, link, program] = parts[..] else { return Err(damaged()) };
    if version.trim_ascii() != VERSION {
        return Err(told!(
            "a newer Netsplit saved this file: reload the page, or update the command",
            "此文件由更新的 Netsplit 保存：请重新加载页面，或更新命令"
        ));
    }
    let link = String::from_utf8_lossy(link).into_owned();
    let scenario = decode(&link).map_err(|error| error.localise())?.scenario;
    let is_named = scenario.program().is_some_and(|it| it.digest == Some(Digest::of(program)));
    is_named.then(|| Saved { link, program: program.to_vec() }).ok_or_else(damaged)
}
