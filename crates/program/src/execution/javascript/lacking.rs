//! Remembers what nodes have asked for that Node.js has, and the simulation has not. A node may catch the refusal and go
//! wrong much later, so a test that does not pass names it. The failure still counts, because most such refusals are feature
//! tests of packages. Only a refusal that ends the node leaves the test without a verdict.

use super::stop::UNCAUGHT;
use netsplit_sim::{Bilingual, told};
use netsplit_wasi_types::shortened;
use std::rc::Rc;
use std::sync::Arc;

/// What `lacking.js` prints before a name.
const MARK: &str = "netsplit:lacks ";
/// QuickJS's errors at limits that are lower than those of Node.js.
const LIMITS: [(&str, &str); 2] = [
    ("Maximum call stack size exceeded", "a stack of over 1,000 calls"),
    ("too many arguments in function call", "a call with over 65,535 arguments"),
];
/// Beyond these, the earliest are forgotten: packages try many names at their start, and do without them.
const MOST_NAMES: usize = 20;
const LONGEST_NAME: usize = 80;

/// The names, in the order of their first use.
#[derive(Clone, Default)]
pub(crate) struct Lacking(Rc<Vec<String>>);

impl Lacking {
    /// Reads more lines of a node's standard error.
    pub fn note(&mut self, stderr: &[Arc<str>]) {
        for line in stderr {
            let limit = || Some(LIMITS.iter().find(|(error, _)| line.contains(error))?.1);
            let name = if line.contains(MARK) { line.rsplit(MARK).next() } else { limit() };
            let name = name.map(|name| shortened(name, LONGEST_NAME));
            if let Some(name) = name.filter(|name| !self.0.contains(name)) {
                let names = Rc::make_mut(&mut self.0);
                names.push(name);
                names.drain(..names.len().saturating_sub(MOST_NAMES));
            }
        }
    }

    /// The names as a list, if there are any. Limits do not count: an endless recursion reaches those of Node.js too.
    pub fn functions(&self) -> Option<Bilingual> {
        let mut names = self.0.to_vec();
        names.retain(|name| LIMITS.iter().all(|(_, limit)| name != limit));
        (!names.is_empty()).then(|| Bilingual::list(&names))
    }

    /// The name whose refusal a node has not caught. `stderr` is the end of the stopped node's standard error.
    pub fn uncaught(&self, stderr: &[String]) -> Option<&String> {
        let exception = stderr.iter().rfind(|line| line.contains(UNCAUGHT))?;
        self.0.iter().find(|name| exception.contains(&format!("has no {name}. ")))
    }

    /// Adds the names to a verdict. If that says why a node has stopped, `stderr` is the end of the node's standard error.
    pub fn add_to(&self, verdict: &mut Bilingual, stderr: &[String]) {
        // The verdict quotes an uncaught exception, so its refusal is named already.
        let quoted = self.uncaught(stderr);
        let mut names = self.0.to_vec();
        names.retain(|name| Some(name) != quoted);
        if names.is_empty() {
            return;
        }
        let said = verdict.clone();
        let remark = lacking_remark(&Bilingual::list(&names));
        *verdict = told!([said, remark], "{said}. {remark}", "{said}。{remark}");
    }
}

/// A clause that says why a failure may be the fault of the simulation.
pub fn lacking_clause(names: &Bilingual) -> Bilingual {
    told!([names], "the program asked for {names}, which the simulation lacks", "程序用到了模拟不支持的 {names}")
}

/// What follows a failure that counts all the same. It has no final full stop.
pub fn lacking_remark(names: &Bilingual) -> Bilingual {
    told!(
        [names],
        "The program asked for {names}, which the simulation lacks. To see whether that is the cause, run `netsplit test` without --simulate",
        "程序用到了模拟不支持的 {names}。要确认这是否是原因，请运行不带 --simulate 的 `netsplit test`"
    )
}
