//! Calls that name a file or directory by its path.

use super::stat::put_file;
use crate::abi::{Args, CallResult, Errno};
use crate::descriptors::{APPEND, DSYNC, Descriptor, NONBLOCK, OpenFile, SYNC, Target};
use crate::host::Host;
use crate::memory::Memory;
use crate::storage::{Kind, resolve};

/// Bits of WASI's `oflags`.
const CREATE: u64 = 1;
const DIRECTORY: u64 = 2;
const EXCLUSIVE: u64 = 4;
const TRUNCATE: u64 = 8;

/// Bits of WASI's `rights`.
const MAY_READ: u64 = 1 << 1;
const MAY_WRITE: u64 = 1 << 6;

const STDIN_TIMEOUT: &str = "dev/stdin-timeout";

/// The path on the disk that a call names: by an open directory, and the address and length of a text.
fn named(host: &mut Host, memory: &mut Memory<'_>, [fd, at, length]: [u64; 3]) -> CallResult<String> {
    resolve(host.descriptors.directory(fd)?, &memory.get(at, length)?)
}

fn expect_present(host: &mut Host, path: &str) -> CallResult {
    if host.storage.kind(path).is_none() {
        host.journal.miss(path);
        return Err(Errno::NoEntry.into());
    }
    Ok(())
}

pub fn open(host: &mut Host, memory: &mut Memory<'_>, args: Args) -> CallResult {
    let [directory, _lookup, at, length, how, rights, _inherited, flags, result] = args;
    let (path, fd) = (named(host, memory, [directory, at, length])?, host.descriptors.free()?);
    if path == STDIN_TIMEOUT {
        host.descriptors.insert(fd, Descriptor { target: Target::StdinTimeout, flags: 0 });
        return memory.put_size(result, fd);
    }
    let (readable, writable) = (rights & MAY_READ != 0, rights & MAY_WRITE != 0);
    if how & (CREATE | DIRECTORY) == CREATE && (how & EXCLUSIVE != 0 || host.storage.kind(&path).is_none()) {
        host.storage.create(&path, Kind::File)?;
    }
    expect_present(host, &path)?;
    let only_reads = !writable && how & (CREATE | TRUNCATE) == 0;
    let target = if how & DIRECTORY != 0 || (only_reads && host.storage.kind(&path) == Some(Kind::Directory)) {
        host.storage.expect(&path, Kind::Directory)?;
        Target::Directory { path, preopened: false, listed: None }
    } else {
        host.storage.expect(&path, Kind::File)?;
        if how & TRUNCATE != 0 && !host.storage.content(&path).is_empty() {
            host.storage.resize(&path, 0)?;
        }
        Target::File(OpenFile { path, position: 0, readable, writable, syncs: flags & (DSYNC | SYNC) != 0 })
    };
    host.descriptors.insert(fd, Descriptor { target, flags: flags & (APPEND | NONBLOCK) });
    memory.put_size(result, fd)
}

pub fn stat(host: &mut Host, memory: &mut Memory<'_>, [fd, _lookup, at, length, result, ..]: Args) -> CallResult {
    let path = named(host, memory, [fd, at, length])?;
    expect_present(host, &path)?;
    put_file(&host.storage, Some(&path), memory, result)
}

pub fn create_directory(host: &mut Host, memory: &mut Memory<'_>, [fd, at, length, ..]: Args) -> CallResult {
    let path = named(host, memory, [fd, at, length])?;
    host.storage.create(&path, Kind::Directory)
}

pub fn remove_directory(host: &mut Host, memory: &mut Memory<'_>, args: Args) -> CallResult {
    remove(host, memory, args, Kind::Directory)
}

pub fn unlink(host: &mut Host, memory: &mut Memory<'_>, args: Args) -> CallResult {
    remove(host, memory, args, Kind::File)
}

fn remove(host: &mut Host, memory: &mut Memory<'_>, [fd, at, length, ..]: Args, kind: Kind) -> CallResult {
    let path = named(host, memory, [fd, at, length])?;
    host.storage.remove(&path, kind)?;
    host.descriptors.note_removal(&path);
    Ok(())
}

pub fn rename(host: &mut Host, memory: &mut Memory<'_>, args: Args) -> CallResult {
    let [from_fd, from_at, from_length, to_fd, to_at, to_length, ..] = args;
    let from = named(host, memory, [from_fd, from_at, from_length])?;
    let to = named(host, memory, [to_fd, to_at, to_length])?;
    if from == to && host.storage.kind(&from).is_some() {
        return Ok(());
    }
    host.storage.rename(&from, &to)?;
    host.descriptors.note_rename(&from, &to);
    Ok(())
}
