//! What a hunt prints: its finds, and its totals. `--merge` prints the same for several parts.

use crate::args::Part;
use crate::{ExitStatus, never_ran};
use netsplit_run::{Scenario, check, gallery};
use netsplit_search::hunt::{
    Covered, NeededFaults, NeverRepeated, NotGreen, evidence, runs_without_verdict, why_not_green,
};
use netsplit_search::shrink::shrinking_gave_up;
use netsplit_text::{Localise, line};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::io::Write;

/// Prints a find, which is given as `--json` has it.
pub fn tell(find: &Value, json: bool, out: &mut impl Write) -> std::io::Result<()> {
    if json {
        writeln!(out, "{find}")?;
    } else {
        let text = |key: &str| line(find[key].as_str().unwrap_or_default());
        let (run, events) = (&find["run"], &find["events"]);
        writeln!(out, "found: {} (run {run}, {events} events)\n  {}", text("find"), text("link"))?;
        if find["shrinking-gave-up"] == true {
            writeln!(out, "  {}", shrinking_gave_up().en)?;
        } else if let Ok(needs) = serde_json::from_value::<NeededFaults>(find.clone()) {
            writeln!(out, "  {needs}")?;
            needs.beyond_network.iter().try_for_each(|excess| writeln!(out, "  {}", excess.localise().en))?;
        }
        for key in ["mistake", "remark"] {
            if find[key].is_string() {
                writeln!(out, "  {}", text(key))?;
            }
        }
    }
    out.flush()
}

/// What came of a hunt, or of several.
#[derive(Default)]
pub struct Summary {
    /// Nothing if parts are missing.
    pub part: Option<Part>,
    /// The link of the scenario that was searched, if somebody will want to know.
    pub searched: Option<String>,
    /// What was looked for, if not a broken promise.
    pub condition: Option<String>,
    /// The budget of faults, if there was one.
    pub only: Option<String>,
    pub seed: u64,
    /// The number of `--faults`.
    pub most_faults: Option<u8>,
    /// Whether a signal has ended the hunt before its limit.
    pub is_stopped: bool,
    /// Whether it was stopped, or ended before all runs of `--faults` were played.
    pub is_unfinished: bool,
    runs: u64,
    walks: u64,
    events: u64,
    /// The lines that ran, and the runs without a verdict.
    pub covered: Covered,
    /// The scenario that those lines belong to. Nothing if some part does not say which lines ran.
    pub scenario: Option<Scenario>,
    pub seconds: f64,
    /// How often each thing was found.
    pub finds: BTreeMap<String, u64>,
}

impl Summary {
    pub fn add(&mut self, runs: u64, walks: u64, events: u64) {
        self.runs = self.runs.saturating_add(runs);
        self.walks = self.walks.saturating_add(walks);
        self.events = self.events.saturating_add(events);
    }

    pub fn tell(&self, json: bool, out: &mut impl Write) -> std::io::Result<()> {
        if json {
            return writeln!(out, "{}", self.in_json());
        }
        let Summary { runs, walks, events, covered, seconds, finds, .. } = self;
        let Covered { without_verdict, first_without_verdict, .. } = covered;
        let not_green = self.not_green();
        if finds.is_empty() && (*walks > 0 || without_verdict < runs) {
            self.scenario.iter().try_for_each(|scenario| never_ran::tell(scenario, covered, out))?;
            covered.points.statement().iter().try_for_each(|statement| writeln!(out, "{}", statement.en))?;
            self.never_repeated().iter().try_for_each(|it| writeln!(out, "{}", it.localise().en))?;
            never_ran::tell_seen(covered, out)?;
            self.without_find().iter().for_each(|scenario| never_ran::warn(scenario, covered));
        }
        for (bug, name) in self.missed_bugs() {
            writeln!(out, "a scenario shows the bug {bug}: netsplit run {name}")?;
        }
        for group in runs_without_verdict(covered) {
            let noun = if group.runs == 1 { "run has" } else { "runs have" };
            writeln!(out, "{} {noun} no verdict, because {}", group.runs, group.reason.localise().en)?;
            writeln!(out, "  the first: {}", line(&group.text))?;
            if let Some(link) = &group.link {
                writeln!(out, "  {}", line(link))?;
            }
        }
        // A random order can fail too, so the finds may be more than the runs.
        let of_all = if *walks > 0 { format!(" of these {}", runs.saturating_add(*walks)) } else { String::new() };
        let each: Vec<String> = finds.iter().map(|(what, times)| format!("{what} in {times}{of_all}")).collect();
        let walks = if *walks > 0 { format!("{walks} random orders of events, ") } else { String::new() };
        // "Nothing found" would read as good news.
        let found = if !not_green.is_empty() {
            let reasons: Vec<String> = not_green.iter().map(|reason| reason.localise().en).collect();
            format!("unknown, because {}", reasons.join(", and "))
        } else if finds.is_empty() {
            "nothing found".to_owned()
        } else {
            each.join(", ")
        };
        let noun = if *runs == 1 { "run" } else { "runs" };
        write!(out, "{runs} {noun}, {walks}{events} events in all, {seconds:.1} s: {}", line(&found))?;
        if *without_verdict > 0 {
            if !not_green.iter().any(|reason| matches!(reason, NotGreen::MostlyWithoutVerdict { .. })) {
                let joint = if finds.is_empty() && not_green.is_empty() { ", but" } else { ";" };
                write!(out, "{joint} {without_verdict} of the runs ended without a verdict")?;
            }
            first_without_verdict.iter().try_for_each(|reason| write!(out, ": {}", line(reason)))?;
        }
        if self.is_unfinished && self.most_faults.is_some() && finds.is_empty() {
            write!(out, "; stopped before all runs of --faults were played")?;
        } else if self.is_stopped && not_green.is_empty() {
            write!(out, "; {}", NotGreen::Stopped.localise().en)?;
        }
        writeln!(out)
    }

    /// The scenario, if the hunt has looked for a broken promise, and has found none.
    fn without_find(&self) -> Option<&Scenario> {
        self.scenario.as_ref().filter(|_| self.finds.is_empty() && self.condition.is_none())
    }

    fn never_repeated(&self) -> Option<NeverRepeated> {
        NeverRepeated::of(self.scenario.as_ref()?)
    }

    /// Why the hunt is not green, although it has found nothing. A hunt for a condition is judged by its finds alone.
    fn not_green(&self) -> Vec<NotGreen> {
        if !self.finds.is_empty() || self.condition.is_some() {
            return Vec::new();
        }
        let stopped = self.is_stopped.then_some(NotGreen::Stopped);
        stopped.into_iter().chain(why_not_green(&self.covered, self.runs)).collect()
    }

    /// If no broken promise was found: the known bugs that are switched on, each with a scenario of the gallery that shows it.
    fn missed_bugs(&self) -> BTreeMap<&str, String> {
        let bugs =
            self.without_find().into_iter().flat_map(|scenario| scenario.bugs.iter().map(move |bug| (scenario, bug)));
        let shown = bugs.filter_map(|(scenario, bug)| {
            let showing = gallery::of(check::protocol(scenario).ok()?)
                .filter(|entry| entry.scenario().is_ok_and(|it| it.bugs.contains(bug)));
            Some((bug.as_str(), showing.min_by_key(|entry| entry.name != bug)?.full_name()))
        });
        shown.collect()
    }

    fn in_json(&self) -> Value {
        let Summary { part, searched, condition, only, runs, walks, events, covered, seconds, finds, .. } = self;
        let mut totals = json!({
            "part": part.map(|part| part.to_string()), "runs": runs, "walks": walks, "events": events,
            "seconds": seconds, "found": finds, "searched": searched, "condition": condition, "only": only,
            "seed": self.seed, "most-faults": self.most_faults, "unfinished": self.is_unfinished,
            "stopped": self.is_stopped,
            "points": covered.points.points, "runs-by-faults": covered.points.runs,
            "statement": covered.points.statement().map(|statement| statement.en),
            "at-limit": covered.at_limit,
            "without-verdict": covered.without_verdict, "without-verdict-reason": covered.first_without_verdict,
            "without-verdict-by-reason": runs_without_verdict(covered),
            "not-green": self.not_green().iter().map(NotGreen::name).collect::<Vec<_>>(),
        });
        if let (Value::Object(totals), Value::Object(evidence)) = (&mut totals, json!(evidence(covered))) {
            totals.extend(evidence);
        }
        if let Some(scenario) = &self.scenario {
            totals["reached"] = json!({ "lines": covered.lines, "branches": covered.branches });
            never_ran::add_to(&mut totals, scenario, covered);
            totals["never-repeated"] = json!(self.never_repeated().map(|it| it.names()).unwrap_or_default());
            totals["warnings"] = self.without_find().map_or(json!([]), |it| never_ran::warnings(it, covered));
            totals["bugs-shown-by"] = json!(self.missed_bugs());
        }
        totals
    }

    /// A broken promise is bad news; a condition is what was wanted. Where parts are missing, nobody knows that no promise is broken.
    pub fn verdict(&self) -> ExitStatus {
        let found = !self.finds.is_empty();
        let is_whole = self.part.is_some() && self.not_green().is_empty() && !self.is_unfinished;
        let well = if self.condition.is_some() { found } else { !found && is_whole };
        if well { ExitStatus::Well } else { ExitStatus::Violated }
    }
}
