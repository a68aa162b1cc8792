//! The one action that a click on the picture offers while a lesson's step waits for it.

use super::lesson::Task;
use crate::app::icons::Icon;
use crate::app::state::State;
use crate::app::state::playing::context_actions::{Act, ContextAction, asked};
use netsplit_run::{Selection, Tree};
use netsplit_sim::Intervention;
use netsplit_teaching::lesson;

/// What the step asks for, if it waits for that. Where any node of a role will do, it is done to the one that was clicked.
pub(crate) fn awaited(state: &State, clicked: Selection) -> Option<ContextAction> {
    let run = &state.run;
    let step = state.lesson.as_ref().filter(|lesson| lesson.task(run) == Task::Act)?.step();
    let aimed = |what: &Intervention<Tree>| match (clicked, &what.targets()[..]) {
        (Selection::Node(node), [target]) if lesson::nodes(target, run.session()).contains(&node) => {
            what.aimed(&[node])
        }
        _ => what.clone(),
    };
    let (first, second) = (aimed(step.deeds.first()?), step.deeds.get(1).cloned());
    let label = asked(run, &first, state.ui.language);
    let act = match second {
        Some(second) => Act::Both(first, second),
        None => Act::Do(first),
    };
    Some(ContextAction { label, icon: Icon::Target, act })
}
