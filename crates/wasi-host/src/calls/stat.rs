//! Calls that describe descriptors, files and directories.

use crate::abi::{Args, CallResult, Errno};
use crate::descriptors::Target;
use crate::host::Host;
use crate::memory::Memory;
use crate::storage::{Storage, resolve};

/// The program's name for its one preopened directory.
const ROOT: &[u8] = b"/";

/// Every bit of WASI's `rights`. Whether a file can be read or written is settled when it is opened.
const ALL_RIGHTS: u64 = (1 << 30) - 1;

/// WASI's `filetype`. The standard streams have the unknown type, as pipes do: on a terminal, programs would print colours.
fn file_type(storage: &Storage, path: Option<&str>) -> u64 {
    path.and_then(|path| storage.kind(path)).map_or(0, |kind| kind as u64)
}

/// A number by which programs tell files apart: FNV-1a of the path.
fn inode(path: &str) -> u64 {
    path.bytes().fold(0xcbf2_9ce4_8422_2325, |hash, byte| (hash ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3))
}

/// Writes a `filestat`. Without a path, it describes a standard stream. All times are 0.
pub fn put_file(storage: &Storage, path: Option<&str>, memory: &mut Memory<'_>, at: u64) -> CallResult {
    let (device, links, size) = (1, 1, path.map_or(0, |path| storage.content(path).len() as u64));
    memory.put_words(at, &[device, path.map_or(0, inode), file_type(storage, path), links, size, 0, 0, 0])
}

pub fn open_file(host: &mut Host, memory: &mut Memory<'_>, [fd, result, ..]: Args) -> CallResult {
    put_file(&host.storage, host.descriptors.get(fd)?.path().map(|path| path.as_str()), memory, result)
}

pub fn descriptor(host: &mut Host, memory: &mut Memory<'_>, [fd, result, ..]: Args) -> CallResult {
    let descriptor = host.descriptors.get(fd)?;
    let kind = file_type(&host.storage, descriptor.path().map(|path| path.as_str()));
    memory.put_words(result, &[descriptor.flags << 16 | kind, ALL_RIGHTS, ALL_RIGHTS])
}

fn expect_preopened(host: &mut Host, fd: u64) -> CallResult {
    match host.descriptors.get(fd)?.target {
        Target::Directory { preopened: true, .. } => Ok(()),
        _ => Err(Errno::BadDescriptor.into()),
    }
}

pub fn preopened(host: &mut Host, memory: &mut Memory<'_>, [fd, result, ..]: Args) -> CallResult {
    expect_preopened(host, fd)?;
    memory.put_words(result, &[(ROOT.len() as u64) << 32])
}

pub fn preopened_name(host: &mut Host, memory: &mut Memory<'_>, [fd, at, length, ..]: Args) -> CallResult {
    expect_preopened(host, fd)?;
    memory.scatter(&[(at, length)], ROOT).map(drop)
}

/// Lists a directory from the entry number `cookie` on. A full buffer cuts the last entry off, and the program asks again.
/// It then goes on after the last whole entry, wherever that stands by now: the program may remove files meanwhile.
pub fn read_directory(
    host: &mut Host,
    memory: &mut Memory<'_>,
    [fd, at, length, cookie, result, ..]: Args,
) -> CallResult {
    let directory = host.descriptors.directory(fd)?.to_owned();
    let (entries, listed) = (host.storage.list(&directory), host.descriptors.listed(fd)?);
    let skipped = match listed {
        Some((known, last)) if *known == cookie => entries.partition_point(|entry| entry <= last),
        _ => usize::try_from(cookie).unwrap_or(usize::MAX),
    };
    let mut bytes = Vec::new();
    for (entry, number) in entries.into_iter().skip(skipped).zip(1..) {
        if bytes.len() as u64 >= length {
            break;
        }
        let (next, name) = (cookie + number, &entry.name);
        let path = resolve(&directory, name.as_bytes())?;
        let header = [next, inode(&path), file_type(&host.storage, Some(&path)) << 32 | name.len() as u64];
        bytes.extend(header.into_iter().flat_map(u64::to_le_bytes).chain(name.bytes()));
        if bytes.len() as u64 <= length {
            *listed = Some((next, entry));
        }
    }
    let length = memory.scatter(&[(at, length)], &bytes)?;
    memory.put_size(result, length)
}
