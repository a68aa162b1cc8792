//! Checks that a refused request is never executed, before or after the refusal, however many copies of it arrive.
//! Clients rely on this.

use netsplit_sim::ordered::Map;
use netsplit_sim::{EventId, Evidence, NodeId, OpId, Operation, Protocol, Scene, Violation, told};

/// The requests that have been carried out.
#[derive(Clone, Default)]
pub struct Refusals {
    done: Map<OpId, (NodeId, EventId)>,
}

impl Refusals {
    /// Checks the requests that this event executed (`carried_out`) or answered. `refused` says whether an answer is a
    /// refusal.
    pub fn after<P: Protocol>(
        &mut self,
        scene: &Scene<P>,
        carried_out: &[OpId],
        refused: fn(&P::Ret) -> bool,
    ) -> Result<(), Violation> {
        if let Some(node) = scene.node {
            for id in carried_out {
                self.done.entry(*id).or_insert((node, scene.event));
            }
        }
        let done_now = carried_out.iter().filter_map(|id| scene.history.operation(*id));
        let mut touched = done_now.chain(scene.history.answered_in(scene.event));
        touched.find_map(|operation| self.both(scene, operation, refused)).map_or(Ok(()), Err)
    }

    /// The violation, if a request has been refused and carried out by now.
    fn both<P: Protocol>(
        &self,
        scene: &Scene<P>,
        operation: &Operation<P>,
        refused: fn(&P::Ret) -> bool,
    ) -> Option<Violation> {
        let (told, _, ret) = operation.answer.as_ref()?;
        let (node, done) = *self.done.get(&operation.id)?;
        if *told > scene.event || !refused(ret) {
            return None;
        }
        let id = operation.id.0;
        let mut evidence = vec![
            Evidence::new(operation.node, *told, told!("was told that op {id} is refused", "被告知操作 {id} 已被拒绝")),
            Evidence::new(node, done, told!("carried out op {id}", "执行了操作 {id}")),
        ];
        Evidence::sort(&mut evidence);
        Some(Violation { invariant: "refused-stays-refused", event: scene.event, evidence })
    }
}
