//! Opens an address in the person's browser.

use crate::io_error::describe;
use std::process::{Command, Stdio};

/// The program that opens an address on this system, with its first arguments.
const OPENER: &[&str] = if cfg!(windows) {
    &["rundll32", "url.dll,FileProtocolHandler"]
} else if cfg!(target_os = "macos") {
    &["open"]
} else {
    &["xdg-open"]
};

/// Runs the program that `BROWSER` names, or else the system's. It may return only when the browser is closed.
pub fn show(address: &str) -> Result<(), String> {
    let chosen = std::env::var("BROWSER").unwrap_or_default();
    let words = if chosen.is_empty() { OPENER } else { &[chosen.as_str()] };
    let mut command = Command::new(words[0]);
    command.args(&words[1..]).arg(address).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    // Otherwise the Ctrl-C that stops the server would also close a browser that was started here.
    #[cfg(unix)]
    std::os::unix::process::CommandExt::process_group(&mut command, 0);
    match command.status() {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(format!("{} did not open a browser ({status})", words[0])),
        Err(error) => Err(format!("cannot start {}: {}", words[0], describe(&error))),
    }
}
