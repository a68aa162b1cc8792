//! Runs a command to its end: its output goes to a log file, its last line to the terminal now and then.

use std::fs;
use std::io::{BufReader, PipeReader, Read, Write};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::thread;
use std::time::{Duration, Instant};

use crate::{Failure, process_tree, report};

/// How often a long command shows a sign of life.
const HEARTBEAT: Duration = Duration::from_secs(15);
/// How long a line may keep us from looking whether the command has ended: a browser left behind holds the pipe open.
const POLL: Duration = Duration::from_secs(1);
/// A command that has printed nothing for so long hangs. How long it takes in all says nothing: machines are slow and busy, and
/// linking the released page is one silent step.
const SILENCE: Duration = Duration::from_secs(20 * 60);

/// A command that has ended, with everything it wrote.
pub struct Finished {
    pub success: bool,
    pub output: String,
}

/// Runs `command`, appending what it writes to `log`. Its signs of life have the name of that file.
pub fn run(command: Command, log: &Path) -> Result<Finished, Failure> {
    let shown = shown(&command);
    let (child, lines) = spawn(command).map_err(|error| format!("cannot run `{shown}`: {error}"))?;
    let mut file = open(log)?;
    let _ = writeln!(file, "$ {shown}");
    let name = log.file_stem().unwrap_or_default().to_string_lossy();
    let (success, output) = follow(&name, child, &lines, &mut file, SILENCE);
    Ok(Finished { success, output })
}

/// As [`run`], for a command that only has to succeed. An error has the end of its output.
pub fn succeed(command: Command, log: &Path) -> Result<(), Failure> {
    let shown = shown(&command);
    let finished = run(command, log)?;
    if finished.success {
        return Ok(());
    }
    Err(format!("`{shown}` failed:\n{}\n    all of it: {}", report::excerpt(&finished.output), log.display()))
}

/// The command as a person would type it.
pub fn shown(command: &Command) -> String {
    let program = Path::new(command.get_program());
    let program = program.file_name().unwrap_or(command.get_program());
    std::iter::once(program).chain(command.get_args()).map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ")
}

fn open(log: &Path) -> Result<fs::File, Failure> {
    log.parent()
        .map_or(Ok(()), fs::create_dir_all)
        .and_then(|()| fs::File::options().create(true).append(true).open(log))
        .map_err(|error| format!("cannot write {}: {error}", log.display()))
}

fn spawn(mut command: Command) -> std::io::Result<(Child, Receiver<String>)> {
    // Cargo names a crate when it begins with its library. Without its progress bar, it builds all tests in silence.
    command.env("CARGO_TERM_PROGRESS_WHEN", "always").env("CARGO_TERM_PROGRESS_WIDTH", "100");
    // One pipe for both streams keeps their lines in order.
    let (reader, writer) = std::io::pipe()?;
    let child = command.stdin(Stdio::null()).stdout(writer.try_clone()?).stderr(writer).spawn()?;
    // `command` ends here and with it our ends of the pipe, so that the reader sees the end of the output.
    Ok((child, read_lines(reader)))
}

/// A line ends with a line feed. A progress bar ends with a carriage return, because the next one replaces it.
fn read_lines(reader: PipeReader) -> Receiver<String> {
    let (sender, receiver) = channel();
    thread::spawn(move || {
        let mut line = Vec::new();
        for byte in BufReader::new(reader).bytes().map_while(Result::ok) {
            line.push(byte);
            if byte == b'\n' || (byte == b'\r' && is_progress(&String::from_utf8_lossy(&line))) {
                if sender.send(String::from_utf8_lossy(&line).into_owned()).is_err() {
                    return;
                }
                line.clear();
            }
        }
        let _nobody_hears = sender.send(String::from_utf8_lossy(&line).into_owned());
    });
    receiver
}

/// Whether this is one state of a progress bar of Cargo's, or the blanks that wipe it out.
fn is_progress(line: &str) -> bool {
    let words = line.trim();
    line.ends_with('\r')
        && (words.is_empty() || ["Building [", "Fetch [", "Downloading "].iter().any(|bar| words.starts_with(bar)))
}

/// Reads the output until the command ends, or stops it after a `silence`. Returns whether it succeeded, and the output.
fn follow(
    name: &str,
    mut child: Child,
    lines: &Receiver<String>,
    file: &mut impl Write,
    silence: Duration,
) -> (bool, String) {
    let start = Instant::now();
    let mut last_sign = start;
    let mut last_line = start;
    let (mut output, mut latest) = (String::new(), String::new());
    loop {
        match lines.recv_timeout(POLL) {
            Ok(line) => {
                if !is_progress(&line) {
                    // The log is a convenience: losing it must not fail a test.
                    let _ = file.write_all(line.as_bytes());
                    output.push_str(&line);
                }
                (latest, last_line) = (line, Instant::now());
            }
            Err(RecvTimeoutError::Timeout) if matches!(child.try_wait(), Ok(None)) => {}
            Err(_) => break,
        }
        if last_sign.elapsed() >= HEARTBEAT {
            last_sign = Instant::now();
            report::still_running(name, start.elapsed(), &latest);
        }
        if last_line.elapsed() >= silence {
            let minutes = silence.as_secs() / 60;
            output.push_str(&format!("\nxtask: stopped, because it printed nothing for {minutes} minutes\n"));
            process_tree::kill(&mut child);
            break;
        }
    }
    let success = child.wait().is_ok_and(|status| status.success());
    (success, output)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn output_of_both_streams_and_the_exit_code_are_kept() {
        let scratch = tempfile::tempdir().expect("a folder");
        let log = scratch.path().join("rustc.log");
        let mut command = Command::new("rustc");
        command.args(["--version", "--no-such-option"]);
        let finished = run(command, &log).expect("rustc is there");
        let written = fs::read_to_string(&log).expect("the log was written");
        assert!(!finished.success);
        assert!(finished.output.contains("no-such-option"));
        assert!(written.starts_with("$ rustc --version --no-such-option\n"));
        assert!(written.ends_with(&finished.output));
    }

    #[test]
    fn a_progress_bar_is_heard_before_its_line_ends() {
        let (reader, mut writer) = std::io::pipe().expect("a pipe");
        let lines = read_lines(reader);
        writer.write_all(b"    Building [=>  ] 3/9: netsplit-sim(test)\r").expect("it is open");
        assert!(is_progress(&lines.recv().expect("the bar")));
        writer.write_all(b"test result: ok\r\nno end").expect("it is open");
        drop(writer);
        assert_eq!(lines.iter().collect::<Vec<_>>(), ["test result: ok\r\n", "no end"]);
    }

    #[test]
    fn a_silent_command_is_stopped_with_all_that_it_has_started() {
        // Like a browser, the second process leaves the group. It holds the pipe open for as long as it lives.
        let script = "child_process.spawn(process.execPath, ['-e', 'console.log(`started`); setTimeout(() => {}, 60000)'], \
                      { detached: true, stdio: 'inherit' })";
        let mut command = Command::new("node");
        command.args(["-e", script]);
        let (child, lines) = spawn(command).expect("Node.js is there");
        assert_eq!(lines.recv().as_deref(), Ok("started\n"));
        let (success, output) = follow("silent", child, &lines, &mut std::io::sink(), Duration::ZERO);
        assert!(!success && output.contains("stopped, because it printed nothing"));
        assert_eq!(lines.recv_timeout(Duration::from_secs(30)).as_deref(), Ok(""), "the pipe is still open");
    }

    #[test]
    fn a_missing_program_is_named() {
        let failure = run(Command::new("netsplit-no-such-program"), Path::new("unused")).err();
        assert!(failure.expect("it cannot run").contains("netsplit-no-such-program"));
    }
}
