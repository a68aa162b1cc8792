//! The checks with a deadline that a run of a script leaves open: they fail at its end, and their time has not counted.
//!
//! Many runs of a search end like that, and other runs make up for it. So this is no [flaw](super::flaws) of a run in a search: only
//! the verdict on a single run has it, and a search asks whether any of its runs has counted the time.

use super::{ANSWERED, Flaw, latest};
use netsplit_run::Capabilities;
use netsplit_run::session::{Recorded, Session};
use netsplit_script::script::Timed;
use netsplit_sim::{EventId, Time};
use netsplit_text::{Bilingual, told};

/// What a run has shown of the deadlines of its own script, by the names of their invariants. The promises of a built-in protocol
/// are not its user's to take back, and its scenarios may be about something else.
pub fn timed_checks(session: &dyn Session) -> Vec<(&'static str, Timed)> {
    let trace = session.trace();
    // By hand, no time counts, and the person knows it.
    let is_timed = Capabilities::of(session.scenario()).can_edit_source && !trace.is_by_hand(trace.len());
    match session.recorded() {
        Recorded::Run(run) if is_timed => netsplit_script::script::timed_checks(run, session.recorded_until()),
        _ => Vec::new(),
    }
}

/// What a script has declared, given the name of its invariant.
pub fn timed_check_name(name: &str) -> Bilingual {
    match name {
        ANSWERED => told!("the promise of answers", "关于响应的承诺"),
        _ => told!("`eventually {name}`", "`eventually {name}` "),
    }
}

/// The open checks of a run that was to be played until a time. Before that, they may still get their time.
pub(crate) fn open_checks(session: &dyn Session, until: Time) -> Vec<(&'static str, (EventId, Flaw))> {
    let mut open = Vec::new();
    if session.recorded_until() < until {
        return open;
    }
    for (name, timed) in timed_checks(session) {
        let Timed::Open(reason) = timed else { continue };
        let advice = reason.advice();
        let why = match name {
            ANSWERED => {
                told!([advice], "a request still waits at the end, but {advice}", "结束时仍有请求在等待，但{advice}")
            }
            _ => told!(
                [advice],
                "`eventually {name}` still fails at the end, but {advice}",
                "结束时 `eventually {name}` 仍不成立，但{advice}"
            ),
        };
        open.push((name, (latest(session), Flaw::Unjudged(why))));
    }
    open
}
