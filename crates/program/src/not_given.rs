//! Remembers what nodes have looked for in vain. Outside the simulation they might find it, and behave differently.

use crate::execution::effects::path_of;
use crate::execution::reaction::Reaction;
use netsplit_sim::{Bilingual, told};
use netsplit_wasi_types::{DiskChange, shortened};
use std::collections::BTreeSet;
use std::rc::Rc;

/// `process.js` asks for these paths, when a node reads a variable or an argument that it was not given.
const VARIABLES: &str = "proc/self/env/";
const ARGUMENTS: &str = "proc/self/cmdline";
const TOLD_NAMES: usize = 8;
const LONGEST_NAME: usize = 60;

#[derive(Clone, Default)]
pub(crate) struct NotGiven {
    missed: Rc<BTreeSet<String>>,
    /// Those of them that some node has made later. A node looks for its own files at every start.
    made: Rc<BTreeSet<String>>,
}

impl NotGiven {
    pub fn note(&mut self, reaction: &Reaction) {
        for path in &reaction.missing {
            Rc::make_mut(&mut self.missed).insert(path.clone());
        }
        for change in reaction.changes.iter() {
            let path = if let DiskChange::Rename { to, .. } = change { to } else { path_of(change) };
            if self.missed.contains(path) && !self.made.contains(path) {
                Rc::make_mut(&mut self.made).insert(path.to_owned());
            }
        }
    }

    pub fn remarks(&self) -> Vec<Bilingual> {
        let mut remarks = Vec::new();
        let mut variables = Vec::new();
        let mut files = Vec::new();
        for path in self.missed.difference(&self.made) {
            match path.strip_prefix(VARIABLES) {
                Some(name) => variables.push(name),
                None if path == ARGUMENTS => remarks.push(told!(
                    "the program read its arguments, and got none. Put them after --",
                    "程序读取了命令行参数，但没有得到任何参数。请把参数写在 -- 之后"
                )),
                None => files.push(path.as_str()),
            }
        }
        if let Some(names) = listed(&variables) {
            remarks.push(told!(
                "the program read environment variables that it was not given: {names}. Give them with --env",
                "程序读取了未提供的环境变量：{names}。请用 --env 提供"
            ));
        }
        if let Some(names) = listed(&files) {
            remarks.push(told!(
                "the program looked for files that it was not given and never wrote: {names}. If it needs them, give them with --file",
                "程序查找了既未提供、也从未写入的文件：{names}。如果需要，请用 --file 提供"
            ));
        }
        remarks
    }
}

fn listed(names: &[&str]) -> Option<String> {
    let told: Vec<String> = names.iter().take(TOLD_NAMES).map(|name| shortened(name, LONGEST_NAME)).collect();
    let more = if names.len() > TOLD_NAMES { ", …" } else { "" };
    (!names.is_empty()).then(|| told.join(", ") + more)
}
