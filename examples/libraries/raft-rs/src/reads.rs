//! The reads that wait for their read index, or for the store to reach it.
//!
//! A ReadIndex may get lost, so it is repeated. Its context is the request's id, `#`, and the read's age in ticks.

use netsplit_node::Header;
use raft::ReadState;
use std::collections::BTreeMap;

/// From this age on, a read has waited for a whole tick.
const RETRY_AGE: u32 = 2;
/// At this age, its client has long given up.
const MAX_AGE: u32 = 20;

pub struct Read {
    pub key: i64,
    pub client: Header,
    index: Option<u64>,
    age: u32,
}

/// By the id of the request.
#[derive(Default)]
pub struct Reads(BTreeMap<String, Read>);

impl Reads {
    /// Returns the context of the first ReadIndex.
    pub fn begin(&mut self, request: String, key: i64, client: Header) -> Vec<u8> {
        let context = context(&request, 0);
        self.0.insert(request, Read { key, client, index: None, age: 0 });
        context
    }

    /// Returns a context for each ReadIndex to repeat.
    pub fn tick(&mut self, same_context: bool) -> Vec<Vec<u8>> {
        self.0.retain(|_, read| read.age < MAX_AGE);
        let mut contexts = Vec::new();
        for (request, read) in &mut self.0 {
            read.age += 1;
            if read.index.is_none() && read.age >= RETRY_AGE {
                contexts.push(context(request, if same_context { 0 } else { read.age }));
            }
        }
        contexts
    }

    /// The index of any attempt will do, because each began after the client asked.
    pub fn confirm(&mut self, state: &ReadState) {
        if let Some((request, _)) = String::from_utf8_lossy(&state.request_ctx).split_once('#')
            && let Some(read) = self.0.get_mut(request)
        {
            read.index.get_or_insert(state.index);
        }
    }

    /// Removes the reads whose index the store has reached.
    pub fn take_ready(&mut self, applied: u64) -> impl Iterator<Item = Read> {
        let ready = self.0.extract_if(.., move |_, read| read.index.is_some_and(|index| index <= applied));
        ready.map(|(_, read)| read)
    }
}

fn context(request: &str, age: u32) -> Vec<u8> {
    format!("{request}#{age}").into_bytes()
}
