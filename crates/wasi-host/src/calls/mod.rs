//! The functions of WASI preview 1.

mod fd;
mod path;
mod poll;
mod process;
mod stat;
#[cfg(test)]
mod tests;

use crate::abi::{Args, CallError, CallResult, Errno};
use crate::descriptors::Descriptor;
use crate::guest::Guest;
use crate::host::Host;
use crate::memory::Memory;
use netsplit_wasi_types::Reason;

/// The module from which programs import them.
pub const MODULE: &str = "wasi_snapshot_preview1";

/// A call's price in fuel, beside one unit per byte that it touches. Without it, a loop of calls would run for minutes.
const FUEL_PER_CALL: u64 = 100;
/// Calls that change or list the disk go through all its entries.
const FUEL_PER_DISK_ENTRY: u64 = 10;

type Handler = fn(&mut Host, &mut Memory<'_>, Args) -> CallResult;

/// A function that programs import.
pub struct Call {
    /// The name of the import.
    pub name: &'static str,
    /// A letter for each parameter: `i` has 32 bits and `L` has 64.
    parameters: &'static str,
    handler: Handler,
}

/// Why a call does not return now.
#[derive(Debug, PartialEq, Eq)]
pub enum Halt {
    /// It must be tried again at the next step, which is due at this time at the latest.
    Wait(Option<u64>),
    Stop(Reason),
}

impl Call {
    pub(crate) fn named(name: &str) -> Option<&'static Call> {
        CALLS.iter().find(|call| call.name == name)
    }

    /// The types of its parameters and of its result, in an engine's terms. All calls but `proc_exit` return an error number.
    pub fn signature<T: Clone>(&self, i32: T, i64: T) -> (Vec<T>, Option<T>) {
        let parameters = self.parameters.bytes().map(|letter| if letter == b'L' { &i64 } else { &i32 });
        (parameters.cloned().collect(), (self.name != "proc_exit").then_some(i32))
    }

    /// Its arguments as unsigned numbers.
    pub(crate) fn args(&self, given: impl Iterator<Item = i64>) -> Args {
        let mut args = Args::default();
        for ((arg, value), letter) in args.iter_mut().zip(given).zip(self.parameters.bytes()) {
            *arg = if letter == b'L' { value.cast_unsigned() } else { (value as u32).into() };
        }
        args
    }

    /// Makes the call, or tries it again. Returns its error number (0 is success) and its price in fuel.
    pub(crate) fn attempt(&self, host: &mut Host, guest: &mut dyn Guest, args: Args) -> Result<(i32, u64), Halt> {
        let mut memory = Memory::new(guest);
        let allowed = host.spin.check(host.clock.now(), !host.stdin.is_empty());
        let changes_before = host.storage.change_count();
        let result = allowed.and_then(|()| (self.handler)(host, &mut memory, args));
        self.note_changes(host, host.storage.change_count() - changes_before, args);
        let errno = match result {
            Ok(()) => 0,
            Err(CallError::Errno(errno)) => errno as i32,
            Err(CallError::Wait(until)) => return Err(Halt::Wait(until)),
            Err(CallError::Stop(reason)) => return Err(Halt::Stop(reason)),
            Err(CallError::WildPointer) => return Err(Halt::Stop(Reason::WildPointer { call: self.name.to_owned() })),
        };
        Ok((errno, FUEL_PER_CALL + memory.touched() + FUEL_PER_DISK_ENTRY * host.storage.count()))
    }

    /// Every call that changes the disk has a descriptor as its first argument.
    fn note_changes(&self, host: &mut Host, count: usize, [fd, ..]: Args) {
        if count == 0 {
            return;
        }
        host.journal.change(if self.name == "path_open" {
            netsplit_wasi_types::Call::Open
        } else {
            netsplit_wasi_types::Call::Change(count)
        });
        if let Ok(file) = host.descriptors.get(fd).and_then(Descriptor::file)
            && file.syncs
        {
            host.journal.sync(&file.path);
        }
    }
}

const fn call(name: &'static str, parameters: &'static str, handler: Handler) -> Call {
    Call { name, parameters, handler }
}

/// The disk has no links, and there are no signals.
const UNSUPPORTED: Handler = |_, _, _| Err(Errno::NotSupported.into());
const NO_SOCKET: Handler = |_, _, _| Err(Errno::NotSocket.into());
/// Files have neither times nor rights that could be set.
const NOTHING_TO_DO: Handler = |host, _, [fd, ..]| host.descriptors.get(fd).map(drop);

/// All functions.
pub static CALLS: [Call; 46] = [
    call("args_get", "ii", |host, memory, args| process::strings(&host.args, memory, args)),
    call("args_sizes_get", "ii", |host, memory, args| process::sizes(&host.args, memory, args)),
    call("environ_get", "ii", |host, memory, args| process::strings(&host.env, memory, args)),
    call("environ_sizes_get", "ii", |host, memory, args| process::sizes(&host.env, memory, args)),
    call("clock_res_get", "ii", process::clock_resolution),
    call("clock_time_get", "iLi", process::clock_time),
    call("fd_advise", "iLLi", NOTHING_TO_DO),
    call("fd_allocate", "iLL", fd::allocate),
    call("fd_close", "i", |host, _, [fd, ..]| host.descriptors.close(fd).map(drop)),
    call("fd_datasync", "i", fd::sync),
    call("fd_fdstat_get", "ii", stat::descriptor),
    call("fd_fdstat_set_flags", "ii", fd::set_flags),
    call("fd_fdstat_set_rights", "iLL", NOTHING_TO_DO),
    call("fd_filestat_get", "ii", stat::open_file),
    call("fd_filestat_set_size", "iL", fd::set_size),
    call("fd_filestat_set_times", "iLLi", NOTHING_TO_DO),
    call("fd_pread", "iiiLi", fd::read_at),
    call("fd_prestat_get", "ii", stat::preopened),
    call("fd_prestat_dir_name", "iii", stat::preopened_name),
    call("fd_pwrite", "iiiLi", fd::write_at),
    call("fd_read", "iiii", fd::read),
    call("fd_readdir", "iiiLi", stat::read_directory),
    call("fd_renumber", "ii", fd::renumber),
    call("fd_seek", "iLii", fd::seek),
    call("fd_sync", "i", fd::sync),
    call("fd_tell", "ii", fd::tell),
    call("fd_write", "iiii", fd::write),
    call("path_create_directory", "iii", path::create_directory),
    call("path_filestat_get", "iiiii", path::stat),
    call("path_filestat_set_times", "iiiiLLi", NOTHING_TO_DO),
    call("path_link", "iiiiiii", UNSUPPORTED),
    call("path_open", "iiiiiLLii", path::open),
    call("path_readlink", "iiiiii", |_, _, _| Err(Errno::Invalid.into())),
    call("path_remove_directory", "iii", path::remove_directory),
    call("path_rename", "iiiiii", path::rename),
    call("path_symlink", "iiiii", UNSUPPORTED),
    call("path_unlink_file", "iii", path::unlink),
    call("poll_oneoff", "iiii", poll::poll),
    call("proc_exit", "i", |_, _, [code, ..]| Err(CallError::Stop(Reason::Exited { code: code as u32 }))),
    call("proc_raise", "i", UNSUPPORTED),
    call("random_get", "ii", process::random),
    call("sched_yield", "", process::yield_now),
    call("sock_accept", "iii", NO_SOCKET),
    call("sock_recv", "iiiiii", NO_SOCKET),
    call("sock_send", "iiiii", NO_SOCKET),
    call("sock_shutdown", "ii", NO_SOCKET),
];
