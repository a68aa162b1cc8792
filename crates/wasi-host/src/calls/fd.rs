//! Calls that read and write through a descriptor.

use crate::abi::{Args, CallError, CallResult, Errno};
use crate::clock::ClockId;
use crate::descriptors::{APPEND, Descriptor, NONBLOCK, OpenFile, Target};
use crate::host::Host;
use crate::memory::Memory;
use crate::spin::Idle;
use crate::storage::Storage;
use crate::streams::Stream;

pub fn read(host: &mut Host, memory: &mut Memory<'_>, [fd, list, count, result, ..]: Args) -> CallResult {
    let (descriptor, buffers) = (host.descriptors.get(fd)?, memory.buffers(list, count)?);
    let length = if let Target::Stdin = descriptor.target {
        let blocks = descriptor.flags & NONBLOCK == 0;
        read_stdin(host, memory, &buffers, blocks)?
    } else if let Target::StdinTimeout = descriptor.target {
        return Err(wait_for_timeout(host));
    } else {
        let file = descriptor.file()?;
        let length = memory.scatter(&buffers, content_from(&host.storage, file, file.position)?)?;
        file.position += length;
        length
    };
    memory.put_size(result, length)
}

/// Rust and C block here. Go asks for standard input that does not block, so that its other goroutines can run.
fn read_stdin(host: &mut Host, memory: &mut Memory<'_>, buffers: &[(u64, u64)], blocks: bool) -> CallResult<u64> {
    if buffers.iter().all(|&(_, length)| length == 0) {
        return Ok(0);
    }
    if host.stdin.is_empty() {
        host.spin.count(Idle::Yield);
        return Err(if blocks { wait_for_timeout(host) } else { Errno::Again.into() });
    }
    let length = memory.scatter(buffers, host.stdin.make_contiguous())?;
    host.stdin.drain(..length as usize);
    host.spin.reset();
    Ok(length)
}

fn wait_for_timeout(host: &mut Host) -> CallError {
    match host.stdin_timeout.and_then(|it| host.clock.deadline(ClockId::Monotonic, it, Some(host.call_began))) {
        Some(time) if time <= host.clock.now() => Errno::Again.into(),
        until => host.wait(until),
    }
}

pub fn read_at(host: &mut Host, memory: &mut Memory<'_>, [fd, list, count, offset, result, ..]: Args) -> CallResult {
    let (file, buffers) = (host.descriptors.get(fd)?.file()?, memory.buffers(list, count)?);
    let length = memory.scatter(&buffers, content_from(&host.storage, file, offset)?)?;
    memory.put_size(result, length)
}

fn content_from<'a>(storage: &'a Storage, file: &OpenFile, offset: u64) -> CallResult<&'a [u8]> {
    let content = file.readable.then(|| storage.content(&file.path)).ok_or(Errno::BadDescriptor)?;
    Ok(&content[offset.min(content.len() as u64) as usize..])
}

pub fn write(host: &mut Host, memory: &mut Memory<'_>, [fd, list, count, result, ..]: Args) -> CallResult {
    let (descriptor, buffers) = (host.descriptors.get(fd)?, memory.buffers(list, count)?);
    if let Target::Stream(stream) = descriptor.target {
        let mut lines = 0;
        for &(at, length) in &buffers {
            lines += host.streams.write(stream, &memory.get(at, length)?)?;
        }
        if stream == Stream::Stdout {
            host.journal.print(lines);
            host.spin.reset();
        }
    } else if let Target::StdinTimeout = descriptor.target {
        for &(at, length) in &buffers {
            host.stdin_timeout = String::from_utf8_lossy(&memory.get(at, length)?).parse().ok();
        }
    } else {
        let appends = descriptor.flags & APPEND != 0;
        let file = writable(descriptor)?;
        let offset = if appends { host.storage.content(&file.path).len() as u64 } else { file.position };
        file.position = write_file(&mut host.storage, memory, &file.path, &buffers, offset)?;
    }
    memory.put_size(result, buffers.iter().map(|(_, length)| length).sum())
}

pub fn write_at(host: &mut Host, memory: &mut Memory<'_>, [fd, list, count, offset, result, ..]: Args) -> CallResult {
    let (file, buffers) = (writable(host.descriptors.get(fd)?)?, memory.buffers(list, count)?);
    let end = write_file(&mut host.storage, memory, &file.path, &buffers, offset)?;
    memory.put_size(result, end - offset)
}

/// Returns the offset after the last byte.
fn write_file(
    storage: &mut Storage,
    memory: &mut Memory<'_>,
    path: &str,
    buffers: &[(u64, u64)],
    offset: u64,
) -> CallResult<u64> {
    buffers.iter().try_fold(offset, |offset, &(at, length)| {
        storage.write(path, offset, &memory.get(at, length)?).map(|()| offset + length)
    })
}

fn writable(descriptor: &mut Descriptor) -> CallResult<&mut OpenFile> {
    let file = descriptor.file()?;
    if file.writable { Ok(file) } else { Err(Errno::BadDescriptor.into()) }
}

pub fn sync(host: &mut Host, _: &mut Memory<'_>, [fd, ..]: Args) -> CallResult {
    if let Some(path) = host.descriptors.get(fd)?.path() {
        host.journal.sync(path);
    }
    Ok(())
}

pub fn set_size(host: &mut Host, _: &mut Memory<'_>, [fd, length, ..]: Args) -> CallResult {
    host.storage.resize(&writable(host.descriptors.get(fd)?)?.path, length)
}

pub fn allocate(host: &mut Host, _: &mut Memory<'_>, [fd, offset, length, ..]: Args) -> CallResult {
    let path = &writable(host.descriptors.get(fd)?)?.path;
    host.storage.resize(path, offset.saturating_add(length).max(host.storage.content(path).len() as u64))
}

pub fn seek(host: &mut Host, memory: &mut Memory<'_>, [fd, distance, whence, result, ..]: Args) -> CallResult {
    let file = host.descriptors.get(fd)?.file()?;
    let origin = match whence {
        0 => 0,
        1 => file.position,
        2 => host.storage.content(&file.path).len() as u64,
        _ => return Err(Errno::Invalid.into()),
    };
    file.position = origin.checked_add_signed(distance.cast_signed()).ok_or(Errno::Invalid)?;
    memory.put_words(result, &[file.position])
}

pub fn tell(host: &mut Host, memory: &mut Memory<'_>, [fd, result, ..]: Args) -> CallResult {
    memory.put_words(result, &[host.descriptors.get(fd)?.file()?.position])
}

pub fn set_flags(host: &mut Host, _: &mut Memory<'_>, [fd, flags, ..]: Args) -> CallResult {
    host.descriptors.get(fd)?.flags = flags & (APPEND | NONBLOCK);
    Ok(())
}

pub fn renumber(host: &mut Host, _: &mut Memory<'_>, [from, to, ..]: Args) -> CallResult {
    host.descriptors.get(to)?;
    let descriptor = host.descriptors.close(from)?;
    host.descriptors.insert(to, descriptor);
    Ok(())
}
