//! Why a worker cannot do what it was asked to.

use crate::locale::word;
use netsplit_program::javascript::RUNTIME;
use netsplit_run::program;
use netsplit_run::program::wasi::Refusal;
use netsplit_text::{Bilingual, Localise, told};
use serde::{Deserialize, Serialize};

/// Any task can end with one of these, so none of them is among a task's own reports.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) enum WorkerError {
    /// The browser starts no worker.
    NotStarted,
    /// One of the worker's own files has not loaded.
    NotLoaded,
    /// The site lacks the runtime of nodes in JavaScript, or sends something else in its place.
    NoRuntime,
    /// `trunk serve` has failed to build the interpreter.
    InterpreterNotBuilt,
    /// The file is no program that can run.
    Refused(Refusal),
    /// An exception, in English.
    Exception(String),
}

impl Localise for WorkerError {
    fn localise(&self) -> Bilingual {
        match self {
            WorkerError::NotStarted => word::NO_WORKER.localise(),
            WorkerError::NotLoaded => told!(
                "A part of Netsplit did not load. The site may have been updated since this tab was opened. Check your \
                 connection, and reload the page.",
                "Netsplit 的一部分未能加载。此标签页打开之后，网站可能已经更新。请检查网络连接，然后刷新页面。"
            ),
            WorkerError::NoRuntime => told!(
                "This site cannot run JavaScript: its file {RUNTIME} is missing or damaged. If you built the site, install \
                 Node.js 20 or newer from nodejs.org, and build it again.",
                "本站无法运行 JavaScript：文件 {RUNTIME} 缺失或已损坏。如果本站是你构建的，请从 nodejs.org 安装 Node.js 20 或更新的版本，然后重新构建。"
            ),
            WorkerError::InterpreterNotBuilt => told!(
                "The interpreter that runs programs in this browser could not be built. The terminal that runs the server \
                 says why.",
                "在此浏览器中运行程序所需的解释器未能构建。原因请看运行服务器的终端。"
            ),
            WorkerError::Refused(refusal) => program::refused(refusal),
            WorkerError::Exception(reason) => {
                let reason = reason.trim_end_matches('.');
                told!("The search stopped: {reason}.", "搜索已停止：{reason}。")
            }
        }
    }
}
