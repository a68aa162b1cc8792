//! `cargo xtask serve`: the page on this machine, rebuilt on every change.

use std::net::{Ipv4Addr, TcpStream};
use std::process::ExitCode;
use std::thread;
use std::time::{Duration, Instant};

use crate::args::ServeOptions;
use crate::process::shown;
use crate::project::Project;
use crate::setup::{self, Need};
use crate::{Failure, interpreter, plain_pages, release_folder, report};

const PORT: u16 = 8080;
/// With this option of Trunk's, our crates have the features that the WebAssembly tests ask for, and Cargo compiles them once.
pub const SHARED_WITH_TESTS: &str = "--features=gallery";

pub fn serve(project: &Project, options: &ServeOptions) -> Result<ExitCode, Failure> {
    let start = Instant::now();
    report::heading("set-up");
    setup::ensure_all(project, &[Need::WasmTarget, Need::WasiTarget, Need::WasmBindgen, Need::Trunk])?;
    report::note(&format!("ready after {}", report::seconds(start.elapsed())));

    let port = options.port.unwrap_or(PORT);
    let mut command = project.command("trunk", &["serve", "--port", &port.to_string()]);
    command.env(plain_pages::SERVED, "1");
    if options.open {
        command.arg("--open");
    }
    if options.release {
        // The reload script is inline, and a release build's policy refuses it.
        command.args(["--release", "--no-autoreload=true"]);
    } else {
        command.arg(SHARED_WITH_TESTS);
        if !interpreter::was_built(project) {
            command.env(interpreter::DEFERRED, "1");
            let project = project.clone();
            thread::spawn(move || add_interpreter_once_served(&project, port));
        }
    }
    report::heading(&shown(&command));
    report::note("the first build takes 5 to 20 minutes; Ctrl-C stops");
    report::note(&format!("then open  http://127.0.0.1:{port}/"));
    println!();
    let status = command.status().map_err(|error| format!("cannot run trunk: {error}"))?;
    Ok(ExitCode::from(u8::from(!status.success())))
}

/// Trunk opens its port when its first build has ended.
fn add_interpreter_once_served(project: &Project, port: u16) {
    while TcpStream::connect((Ipv4Addr::LOCALHOST, port)).is_err() {
        thread::sleep(Duration::from_secs(1));
    }
    report::note("building the interpreter; until it is ready, labs run only in browsers with JSPI, such as Chrome");
    match release_folder::of(&project.dist()).and_then(|folder| interpreter::add_to_site(project, &folder, false)) {
        Ok(()) => report::note("the interpreter is ready"),
        Err(failure) => report::note(&failure),
    }
}
