//! What a violated invariant read, and which lines set those variables. Explanations follow these values back.

use super::Judge;
use super::inputs::Read;
use crate::machine::evidence::{AtFailure, ReadItem};
use crate::program::{Block, Deed, Invariant, Variable};
use crate::{Design, Script, Value};
use netsplit_common::any::AnyRecording;
use netsplit_sim::{NodeId, Scene};
use std::sync::Arc;

/// What an invariant read when it failed.
#[derive(Debug)]
pub struct Reads {
    invariant: &'static str,
    /// The variables of nodes with their values, in the order in which it last read them.
    pub variables: Vec<(NodeId, &'static str, Value)>,
    /// The ghost variables that it may have read, with their values.
    pub ghosts: Vec<(&'static str, Value)>,
    /// What the conditions around its `fail` have read of both, the innermost first.
    pub items: Vec<ReadItem>,
    /// Whether it was declared with `eventually`.
    pub is_liveness: bool,
    /// One for each piece of the violation's evidence, in the same order.
    pub evidence: Vec<EvidenceKind>,
}

/// What a piece of evidence says, where an invariant of a script or an exam is violated.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EvidenceKind {
    /// The author's words after `fail`. They may have any grammar.
    OwnWords,
    /// A crash lost a write of this variable.
    LostWrite(&'static str),
}

impl Reads {
    pub(super) fn of(
        scene: &Scene<Script>,
        design: &Design,
        invariant: &Invariant,
        read: Vec<Read>,
        failure: AtFailure,
        evidence: Vec<EvidenceKind>,
    ) -> Reads {
        let variable = |(node, place, value)| Some((node, scene.world.view(node)?.name_at(place)?, value));
        let lines = design.lines.get(usize::from(invariant.handler.line)..).unwrap_or_default();
        let own = || lines.iter().take_while(|line| line.block == lines[0].block);
        let is_named =
            |name: &str| own().any(|line| crate::token::tokens(&line.text).iter().any(|it| it.of(&line.text) == name));
        let ghosts = design.ghosts.names.iter().copied().zip(failure.ghosts);
        let is_tested = |name: &str| failure.items.iter().any(|item| item.node.is_none() && item.variable == name);
        Reads {
            invariant: invariant.name,
            variables: read.into_iter().filter_map(variable).collect(),
            ghosts: ghosts.filter(|(name, _)| is_tested(name) || failure.is_incomplete && is_named(name)).collect(),
            items: failure.items,
            is_liveness: design.eventually.iter().any(|(name, _)| *name == invariant.name),
            evidence,
        }
    }
}

/// What an invariant read when it was violated. Nothing if it was not, or is not a script's own.
pub fn reads<'a>(recording: &'a dyn AnyRecording, invariant: &str) -> Option<&'a Reads> {
    let judge = recording.monitor()?.downcast_ref::<Judge>()?;
    judge.failed.iter().rfind(|reads| reads.invariant == invariant).map(|reads| &**reads)
}

/// The script of a run that has begun, with the scenario's settings in place of the defaults.
pub fn running_design(recording: &dyn AnyRecording) -> Option<Arc<Design>> {
    Some(recording.monitor()?.downcast_ref::<Judge>()?.deployment.as_ref()?.design.clone())
}

/// A ghost variable of an invariant, after the latest recorded event.
pub fn ghost<'a>(recording: &'a dyn AnyRecording, invariant: &str, name: &str) -> Option<&'a Value> {
    recording.monitor()?.downcast_ref::<Judge>()?.ghost(invariant, name)
}

/// Whether a line of a script has a `print` step.
pub fn line_prints(design: &Design, line: u16) -> bool {
    design.printing.contains(&line)
}

/// The lines that set a variable of a kind of node, or a part of it, as indices of the design's lines.
pub fn lines_that_set(design: &Design, kind: usize, name: &str) -> Vec<u16> {
    let mut lines = Vec::new();
    let Some(kind) = design.kinds.get(kind) else { return lines };
    let place = |names: &[&str]| names.iter().position(|known| *known == name).map(|at| at as u16);
    let Some(variable) = place(kind.disk).map(Variable::Disk).or(place(kind.memory).map(Variable::Memory)) else {
        return lines;
    };
    let handlers = design.messages.iter().chain(&design.requests).map(|it| &it.handler);
    let handlers = handlers.chain(design.timers.iter().map(|(_, handler)| handler)).chain(&design.functions);
    handlers.chain(&design.start).chain(&kind.start).for_each(|it| collect(&it.body, variable, &mut lines));
    lines.sort_unstable();
    lines.dedup();
    lines
}

fn collect(block: &Block, variable: Variable, lines: &mut Vec<u16>) {
    for step in block {
        match &step.deed {
            Deed::Set(place, _) | Deed::Add(place, _) | Deed::Subtract(place, _) if place.variable == variable => {
                lines.push(step.line);
            }
            Deed::If(arms, otherwise) => {
                arms.iter().map(|(_, arm)| arm).chain([otherwise]).for_each(|arm| collect(arm, variable, lines));
            }
            Deed::While(_, body) | Deed::Each(.., body) | Deed::Count(.., body) => collect(body, variable, lines),
            _ => {}
        }
    }
}
