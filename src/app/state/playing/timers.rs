//! The words on a timer's button.

use super::describe;
use super::run::CurrentRun;
use crate::locale::Language;
use netsplit_sim::NodeId;
use netsplit_text::told;

/// What a node does when its timer of this name expires, in lower case: `start an election`.
pub(crate) fn timer_action(run: &CurrentRun, node: NodeId, name: &'static str, language: Language) -> String {
    let nodes = run.session().nodes();
    let role = nodes.get(node.index()).and_then(|now| now.face.as_ref()).map(|face| face.role);
    if let Some(action) = run.about().timer_action(name, role) {
        return language.of(action.words).to_owned();
    }
    // Only its author knows what a timer of their own script does.
    let timer = describe::armed_timer(run, node, name, language);
    language.pick(told!("{timer} timer", "{timer}定时器"))
}
