//! A program's memory as calls see it: every access is checked.

use crate::abi::{CallError, CallResult, Errno, MAX_VECTOR};
use crate::guest::Guest;

pub struct Memory<'a> {
    guest: &'a mut dyn Guest,
    /// In bytes. It cannot change during a call.
    size: u64,
    touched: u64,
}

impl<'a> Memory<'a> {
    pub fn new(guest: &'a mut dyn Guest) -> Self {
        Memory { size: guest.size(), guest, touched: 0 }
    }

    /// The number of bytes read and written so far. The program pays for them with fuel.
    pub fn touched(&self) -> u64 {
        self.touched
    }

    /// Makes sure that these bytes lie within the memory, and returns their address.
    pub fn check(&self, at: u64, length: u64) -> CallResult<usize> {
        match at.checked_add(length) {
            Some(end) if end <= self.size => Ok(at as usize),
            _ => Err(CallError::WildPointer),
        }
    }

    fn touch(&mut self, at: u64, length: u64) -> CallResult<usize> {
        self.check(at, length).inspect(|_| self.touched += length)
    }

    pub fn get(&mut self, at: u64, length: u64) -> CallResult<Vec<u8>> {
        let (at, mut bytes) = (self.touch(at, length)?, vec![0; length as usize]);
        self.guest.read(at, &mut bytes);
        Ok(bytes)
    }

    /// Reads an unsigned number of `width` bytes, at most 8.
    pub fn number(&mut self, at: u64, width: u64) -> CallResult<u64> {
        let (at, mut bytes) = (self.touch(at, width)?, [0; 8]);
        self.guest.read(at, &mut bytes[..width as usize]);
        Ok(u64::from_le_bytes(bytes))
    }

    pub fn put(&mut self, at: u64, bytes: &[u8]) -> CallResult {
        let at = self.touch(at, bytes.len() as u64)?;
        self.guest.write(at, bytes);
        Ok(())
    }

    /// Writes a size, a count or an address, which have 32 bits.
    pub fn put_size(&mut self, at: u64, size: u64) -> CallResult {
        self.put(at, &(size as u32).to_le_bytes())
    }

    /// Writes a structure as 64-bit words. A shorter field is padded, or shares a word with the next.
    pub fn put_words(&mut self, at: u64, words: &[u64]) -> CallResult {
        (0..).zip(words).try_for_each(|(index, word)| self.put(at + 8 * index, &word.to_le_bytes()))
    }

    /// Reads a list of buffers (`iovec`), each as its address and length.
    pub fn buffers(&mut self, at: u64, count: u64) -> CallResult<Vec<(u64, u64)>> {
        if count > MAX_VECTOR {
            return Err(Errno::Invalid.into());
        }
        let buffer = |index| {
            let (start, length) = (self.number(at + 8 * index, 4)?, self.number(at + 8 * index + 4, 4)?);
            self.check(start, length).map(|_| (start, length))
        };
        (0..count).map(buffer).collect()
    }

    /// Fills buffers from `source`, as far as it goes. Returns the number of bytes copied.
    pub fn scatter(&mut self, buffers: &[(u64, u64)], source: &[u8]) -> CallResult<u64> {
        let mut rest = source;
        for &(at, length) in buffers {
            let (part, after) = rest.split_at(length.min(rest.len() as u64) as usize);
            self.put(at, part)?;
            rest = after;
        }
        Ok((source.len() - rest.len()) as u64)
    }
}
