//! What an edited script keeps of the gallery's scenario in which it was typed or pasted.
//!
//! That scenario was written for its own script. Its title, its faults and its expectations say nothing about another design.

use netsplit_run::script::{levels, with_other_script};
use netsplit_run::{Prose, Scenario, Unplayable, gallery};
use netsplit_text::{Words, words};
use std::collections::BTreeSet;

const TITLE: Words = words("Your script", "你的脚本");
const WATCH: Words = words("Send a request to a node, or try to break it.", "向节点发送请求，或者试着攻破它。");
/// A text is another design if it keeps less than one in this many lines of a script.
const LINES_FOR_ONE_KEPT: usize = 5;

/// A scenario with another script, and without what the gallery meant for its own.
pub(super) fn with_script(scenario: &Scenario, text: &str) -> Result<Scenario, Unplayable> {
    // An exercise is meant for any script.
    let Some(starter) = gallery::find(&scenario.name).filter(|it| levels(it).is_empty()) else {
        return with_other_script(scenario, text);
    };
    if is_other_design(scenario.script().unwrap_or_default(), text) {
        return with_other_script(&without_starter(scenario.clone(), &starter), text);
    }
    let mut edited = with_other_script(scenario, text)?;
    // The expectations count on requests that the script no longer takes.
    if edited.workload != scenario.workload || edited.timeline != scenario.timeline {
        edited.expect.retain(|expected| !starter.expect.contains(expected));
    }
    Ok(edited)
}

fn is_other_design(script: &str, text: &str) -> bool {
    let own = statements(script);
    LINES_FOR_ONE_KEPT * own.intersection(&statements(text)).count() < own.len()
}

/// The lines without comments. A brace or a single word is in any script.
fn statements(text: &str) -> BTreeSet<&str> {
    let lines = text.lines().filter_map(|line| line.split("//").next()).map(str::trim);
    lines.filter(|line| line.contains(' ')).collect()
}

/// The scenario as a script has it alone, but for what the person has changed. The name stays, because drafts are kept under it. So do
/// the requests, which another script gets only if it takes them.
fn without_starter(mut scenario: Scenario, starter: &Scenario) -> Scenario {
    let bare = Scenario::new(&scenario.protocol);
    if scenario.prose == starter.prose {
        scenario.prose = Prose { title: TITLE.en.to_owned(), watch: WATCH.en.to_owned() };
        scenario.prose_zh = Some(Prose { title: TITLE.zh.to_owned(), watch: WATCH.zh.to_owned() });
    }
    if scenario.tolerates() == starter.tolerates() {
        scenario = scenario.with_tolerance(&bare.tolerates());
    }
    reset(&mut scenario.nodes, &starter.nodes, bare.nodes);
    reset(&mut scenario.topology, &starter.topology, bare.topology);
    reset(&mut scenario.link, &starter.link, bare.link);
    reset(&mut scenario.special, &starter.special, bare.special);
    scenario.timeline.retain(|planned| !starter.timeline.contains(planned));
    scenario.expect.retain(|expected| !starter.expect.contains(expected));
    scenario
}

fn reset<T: PartialEq>(value: &mut T, of_starter: &T, bare: T) {
    if value == of_starter {
        *value = bare;
    }
}
