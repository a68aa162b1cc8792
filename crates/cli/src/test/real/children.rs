//! Starts processes, and ends them with all their descendants on every way out of the command.
//!
//! A destructor is not enough: a signal runs none, and neither does a panic in the release profile. So all processes are
//! in one list, which a signal thread and a panic hook can reach.

use std::collections::BTreeMap;
use std::io;
use std::process::{ChildStderr, ChildStdout, Command, ExitStatus, Stdio};
use std::sync::{Mutex, MutexGuard, OnceLock, PoisonError};

type Running = BTreeMap<u32, std::process::Child>;

/// By process id.
static RUNNING: Mutex<Running> = Mutex::new(BTreeMap::new());

fn running() -> MutexGuard<'static, Running> {
    RUNNING.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A process. It ends when this is dropped.
pub struct Child(u32);

impl Child {
    /// Starts a process, and returns it with its outputs.
    pub fn start(mut command: Command) -> io::Result<(Child, ChildStdout, ChildStderr)> {
        guard_exits()?;
        command.stdout(Stdio::piped()).stderr(Stdio::piped());
        system::prepare(&mut command);
        // Locked before the start, so that a signal cannot come between the start and the entry in the list.
        let mut running = running();
        let mut child = command.spawn()?;
        let (id, pipes) = (child.id(), (child.stdout.take(), child.stderr.take()));
        running.insert(id, child);
        drop(running);
        let child = Child(id);
        match pipes {
            (Some(output), Some(errors)) => Ok((child, output, errors)),
            _ => Err(io::ErrorKind::BrokenPipe.into()),
        }
    }

    /// How the process exited, the first time that it is found to have. Its descendants are ended then.
    pub fn exited(&self) -> Option<ExitStatus> {
        let mut running = running();
        let status = running.get_mut(&self.0)?.try_wait().ok()??;
        // At once: later, the system may have given its id to another process.
        running.remove(&self.0).into_iter().for_each(end);
        Some(status)
    }

    /// Freezes the process and its descendants, or lets them go on. Only Unix can.
    pub fn pause(&self, is_paused: bool) {
        running().get(&self.0).into_iter().for_each(|child| system::pause(child, is_paused));
    }

    /// Ends the process and its descendants.
    pub fn end(&self) {
        running().remove(&self.0).into_iter().for_each(end);
    }
}

impl Drop for Child {
    fn drop(&mut self) {
        self.end();
    }
}

fn end(mut child: std::process::Child) {
    system::end_descendants(&child);
    // Both fail only if it has ended already.
    let _ = child.kill();
    let _ = child.wait();
}

/// Ends all processes. No other starts while the result is kept.
fn end_all() -> MutexGuard<'static, Running> {
    let mut running = running();
    std::mem::take(&mut *running).into_values().for_each(end);
    running
}

/// Sees to it, once, that panics and signals end the processes.
fn guard_exits() -> io::Result<()> {
    static GUARDED: OnceLock<Result<(), String>> = OnceLock::new();
    let guarded = GUARDED.get_or_init(|| {
        let usual = std::panic::take_hook();
        std::panic::set_hook(Box::new(move |panic| {
            drop(end_all());
            usual(panic);
        }));
        system::guard_exits().map_err(|error| error.to_string())
    });
    guarded.clone().map_err(io::Error::other)
}

/// Each process leads a process group, which its descendants inherit.
#[cfg(unix)]
mod system {
    use nix::sys::signal::{Signal, killpg};
    use nix::unistd::Pid;
    use signal_hook::consts::{SIGHUP, SIGINT, SIGQUIT, SIGTERM};
    use std::os::unix::process::CommandExt;

    pub fn prepare(command: &mut std::process::Command) {
        command.process_group(0);
    }

    pub fn end_descendants(child: &std::process::Child) {
        signal_group(child, Signal::SIGKILL);
    }

    pub fn pause(child: &std::process::Child, is_paused: bool) {
        signal_group(child, if is_paused { Signal::SIGSTOP } else { Signal::SIGCONT });
    }

    fn signal_group(leader: &std::process::Child, signal: Signal) {
        let _none_is_left = killpg(Pid::from_raw(leader.id().cast_signed()), signal);
    }

    /// Whether the command was started with `nohup`. Only unsafe code can ask for that, but a child inherits it.
    fn ignores_hang_ups() -> bool {
        std::process::Command::new("sh").args(["-c", "kill -s HUP $$"]).status().is_ok_and(|status| status.success())
    }

    pub fn guard_exits() -> std::io::Result<()> {
        let hang_up = (!ignores_hang_ups()).then_some(SIGHUP);
        let mut signals = signal_hook::iterator::Signals::new([SIGINT, SIGQUIT, SIGTERM].into_iter().chain(hang_up))?;
        let listen = move || {
            if let Some(signal) = signals.forever().next() {
                let _none_may_start = super::end_all();
                if signal == SIGINT {
                    crate::patience::die_of_ctrl_c();
                }
                std::process::exit(128 + signal);
            }
        };
        std::thread::Builder::new().spawn(listen).map(drop)
    }
}

/// The command joins a job, which all descendants inherit. Windows ends the job when the command ends, in whatever way.
#[cfg(windows)]
mod system {
    use win32job::{ExtendedLimitInfo, Job};

    pub(crate) fn prepare(_: &mut std::process::Command) {}

    pub(crate) fn end_descendants(_: &std::process::Child) {}

    pub(crate) fn pause(_: &std::process::Child, _: bool) {}

    pub(crate) fn guard_exits() -> std::io::Result<()> {
        let job = Job::create_with_limit_info(ExtendedLimitInfo::new().limit_kill_on_job_close())?;
        job.assign_current_process()?;
        // Closing the job would end the command, too.
        std::mem::forget(job);
        Ok(())
    }
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use std::io::{BufRead, BufReader, Read};

    /// The guard is forgotten, as in a panic that aborts. The pipe ends only when the grandchild has ended, too.
    #[test]
    fn a_panic_ends_processes_and_their_children() {
        let mut command = Command::new("sh");
        command.args(["-c", "sleep 100 && echo survived & echo started; wait"]);
        let (child, output, _errors) = Child::start(command).unwrap();
        std::mem::forget(child);
        let (mut output, mut said) = (BufReader::new(output), String::new());
        output.read_line(&mut said).unwrap();
        assert!(std::panic::catch_unwind(|| panic!("on purpose")).is_err());
        output.read_to_string(&mut said).unwrap();
        assert_eq!(said, "started\n");
    }
}
