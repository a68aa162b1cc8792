//! The code that a scenario's nodes run, if that is somebody's own.

use crate::catalogue::SCRIPT;
use netsplit_program::{Digest, PROGRAM};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The code that the nodes run. The scenario's protocol decides the variant.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Code {
    /// The catalogue has it.
    BuiltIn,
    /// A protocol that somebody has written as a script.
    Script {
        /// What every node runs. Without it, they do nothing.
        text: Option<String>,
        /// The script that judges it, if this is an exercise.
        exam: Option<String>,
    },
    /// Somebody's program, in WebAssembly or JavaScript.
    Program(Program),
}

impl Code {
    /// The code of a protocol before a scenario has given any.
    pub(crate) fn blank(protocol: &str) -> Code {
        match protocol {
            SCRIPT => Code::Script { text: None, exam: None },
            PROGRAM => Code::Program(Program::default()),
            _ => Code::BuiltIn,
        }
    }

    /// Takes the script or the program of other code of the same kind. An exam, files and a lab stay unless that has its own.
    pub fn replace_with(&mut self, other: &Code) {
        match (self, other.clone()) {
            (Code::Script { text, exam }, Code::Script { text: new_text, exam: new_exam }) => {
                *text = new_text.or(text.take());
                *exam = new_exam.or(exam.take());
            }
            (Code::Program(program), Code::Program(mut new)) => {
                if new.files == Files::default() {
                    new.files = std::mem::take(&mut program.files);
                }
                new.lab = new.lab.or(program.lab.take());
                *program = new;
            }
            (Code::BuiltIn | Code::Script { .. } | Code::Program(_), _) => {}
        }
    }
}

/// The program of a test. The test itself, such as its workload and its rate, is in the scenario's settings.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Program {
    /// The name of its file, relative to the scenario's.
    pub name: String,
    /// A run finds its program by this alone. A file that somebody wrote by hand has none, until its program is loaded.
    pub digest: Option<Digest>,
    /// The text of the main file, if the scenario holds its JavaScript.
    pub source: Option<String>,
    /// The other files of that JavaScript.
    pub imports: Files,
    /// The files that every node finds on its disk.
    pub files: Files,
    /// The lab that the test belongs to.
    pub lab: Option<LabReference>,
}

/// Some text files.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Files {
    pub(crate) by_path: BTreeMap<String, String>,
    /// How somebody has spelt them in a scenario file, if not as Netsplit would. It is written back unchanged.
    pub(crate) spelling: Option<String>,
}

impl From<BTreeMap<String, String>> for Files {
    fn from(by_path: BTreeMap<String, String>) -> Files {
        Files { by_path, spelling: None }
    }
}

/// How a scenario refers to its lab. [`origin`](crate::lab::origin()) says where that is today.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum LabReference {
    /// By an address. That of one of the site's labs means the first version, unless it names another.
    Address(String),
    /// It holds the lab's whole file, which ends with a line break.
    File(String),
}
