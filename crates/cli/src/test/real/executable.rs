//! Finds the program that `--bin` names, and says why it cannot be started.

use super::setup::Setup;
use crate::shell;
use netsplit_program::javascript::{is_javascript, typescript_advice};
use std::io::{self, ErrorKind};
use std::path::Path;
use std::process::Command;

/// The command for one node. A file in the current folder wins over a program of that name on the search path.
pub fn command(how: &Setup, node: u32) -> io::Result<Command> {
    let is_here = how.disks.is_none() && how.bin.is_file();
    let mut command = Command::new(if is_here { Path::new(".").join(&how.bin) } else { how.bin.clone() });
    command.args(&how.arguments).envs(how.env.iter().cloned());
    if let Some(disk) = how.disks.as_ref().map(|disks| disks.join(format!("n{node}"))) {
        std::fs::create_dir_all(&disk)?;
        command.current_dir(disk);
    }
    Ok(command)
}

/// Why the program does not start, and what to do about it.
pub fn refusal(bin: &Path, error: &io::Error) -> String {
    let name = shell::word(bin);
    let interpreted = if is_javascript(&bin.to_string_lossy()) {
        format!("write `--bin node -- {name}`, or simulate it with --simulate")
    } else {
        format!("name its interpreter, as in `--bin python3 -- {name}`")
    };
    if let Some(advice) = typescript_advice(&name) {
        return format!("cannot start {name}: {}", advice.en);
    }
    let why = match error.kind() {
        _ if bin.is_dir() => "it is a folder. Build the program, and name the file that comes out".to_owned(),
        _ if bin.extension().is_some_and(|ending| ending == "go" || ending == "rs") && bin.is_file() => {
            "it is source code. Build the program, and name the file that comes out".to_owned()
        }
        ErrorKind::NotFound if bin.is_file() => {
            format!(
                "the interpreter in its first line is not there, or that line ends with CR LF. Mend it, or {interpreted}"
            )
        }
        ErrorKind::NotFound => "there is no such file".to_owned(),
        ErrorKind::PermissionDenied => format!("it is not executable. Run `chmod +x {name}`, or {interpreted}"),
        _ if is_wrong_format(error) => {
            format!("it is no program for this system. If it is a script, begin it with a #! line, or {interpreted}")
        }
        _ => error.to_string(),
    };
    format!("cannot start {name}: {why}")
}

/// `ENOEXEC`, or `ERROR_BAD_EXE_FORMAT`. The standard library has no kind for them.
fn is_wrong_format(error: &io::Error) -> bool {
    error.raw_os_error() == Some(if cfg!(windows) { 193 } else { 8 })
}
