//! The warnings after a search without a find. Unlike the reasons why it is [not green](crate::hunt::not_green), they change no verdict,
//! except on a changed rule.

use crate::hunt::Covered;
use crate::hunt::not_green::why_not_green;
use crate::hunt::successes::Successes;
use netsplit_run::{Scenario, script};
use netsplit_script::{IdleKind, IdleWarning, Usage, appendix_line};
use netsplit_text::{Bilingual, Localise, told};

/// Why "nothing found" would be no answer after so many runs of a changed rule, as a clause. The original's checks all have
/// something to judge, so here one that is idle has been blinded by the change.
pub fn why_change_is_unknown(changed: &Scenario, covered: &Covered, runs: u64) -> Option<Bilingual> {
    if let Some(why) = script::blind_check(changed) {
        return Some(why);
    }
    if let Some(reason) = why_not_green(covered, runs).first() {
        return Some(reason.localise());
    }
    let appendix = changed.script().and_then(appendix_line).unwrap_or(u32::MAX);
    let is_blind = |warning: &IdleWarning| warning.line >= appendix || warning.kind == IdleKind::NoSuccess;
    let warning = idle_warnings(changed, covered).into_iter().find(is_blind)?;
    let (line, what) = (warning.line, warning.what());
    Some(told!([what], "{what} (line {line})", "{what}（第 {line} 行）"))
}

/// What a search has left idle in a scenario's own script. Nobody could silence a warning about a built-in protocol.
pub fn idle_warnings(scenario: &Scenario, covered: &Covered) -> Vec<IdleWarning> {
    let Some(design) = scenario.script().and_then(|_| script::design(scenario)) else { return Vec::new() };
    let evidence = &covered.evidence;
    let failed = evidence.successes_by_request.iter().filter(|(_, best)| **best == Successes::OnlyFailures);
    let failed_requests: Vec<&str> = failed.map(|(name, _)| name.as_str()).collect();
    let usage = Usage {
        outcomes: &evidence.invariant_outcomes,
        lines: &covered.lines,
        branches: &covered.branches,
        failed_requests: &failed_requests,
    };
    netsplit_script::idle_warnings(&design, &usage)
}
