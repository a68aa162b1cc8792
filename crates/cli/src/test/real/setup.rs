//! What a run of real processes needs beside the options of its test.

use crate::args::TestArgs;
use netsplit_run::program::maelstrom::ServiceKind;
use netsplit_sim::Ratio;
use std::ffi::OsString;
use std::path::PathBuf;

/// The program, its surroundings, and what to print of it.
#[derive(Default)]
pub struct Setup {
    pub bin: PathBuf,
    pub arguments: Vec<OsString>,
    /// Variables beside those of this process.
    pub env: Vec<(String, String)>,
    /// Each node runs in a folder of its own below this one. Without it, all run in the current folder.
    pub disks: Option<PathBuf>,
    /// The share of messages between nodes that are lost.
    pub loss: Ratio,
    /// The share that arrive twice.
    pub duplicate: Ratio,
    /// The services that nodes may use.
    pub services: Vec<ServiceKind>,
    pub log_stderr: bool,
    pub log_net_send: bool,
    pub log_net_recv: bool,
}

impl From<&TestArgs> for Setup {
    fn from(how: &TestArgs) -> Setup {
        Setup {
            bin: how.bin.clone(),
            arguments: how.arguments.clone(),
            env: how.env.clone(),
            services: ServiceKind::ALL.into(),
            log_stderr: how.log_stderr,
            log_net_send: how.log_net_send,
            log_net_recv: how.log_net_recv,
            ..Setup::default()
        }
    }
}
