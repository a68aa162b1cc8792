//! The clients of a program's test, for the aims that make their own requests.

use super::Attack;
use super::exam_steps::USUAL_ANSWER;
use netsplit_program::{is_waiting, request};
use netsplit_run::program::maelstrom::{Micro, Op, Workload};
use netsplit_run::program::test_of;
use netsplit_sim::{Intervention, NodeId, Span};

/// An answer has reached its client after so long.
const DELIVERY: Span = Span::millis(1);

impl Attack {
    /// Reads at every node of a store, as the final reads of a schedule would. Those of a log are always scheduled.
    pub fn read_everywhere(&mut self) {
        if self.workload() != Some(Workload::Kafka) {
            for node in self.everybody() {
                self.invoke_at(node, self.first_keys_read());
            }
        }
    }

    pub(super) fn workload(&self) -> Option<Workload> {
        test_of(self.session.scenario()).expect("only the test of a lab has these aims").workload
    }

    pub(super) fn first_keys_read(&self) -> Op {
        match self.workload() {
            Some(Workload::Kafka) => Op::Poll,
            Some(Workload::TxnRwRegister | Workload::TxnListAppend) => Op::Txn([Micro::Read(0), Micro::Read(1)].into()),
            _ => Op::Get { key: 0 },
        }
    }

    /// Gives a request to a free client of a node, and returns that client. There is none at the time limit.
    pub(super) fn ask_at(&mut self, node: NodeId, op: Op) -> Option<NodeId> {
        if self.goes_on() { self.invoke_at(node, op) } else { None }
    }

    pub(super) fn ask_and_wait(&mut self, node: NodeId, op: Op) {
        let client = self.ask_at(node, op);
        self.await_client(client);
    }

    fn invoke_at(&mut self, node: NodeId, op: Op) -> Option<NodeId> {
        let mut of_node = self.clients.iter().copied().skip(node.index()).step_by(self.servers as usize);
        let client = of_node.find(|client| !self.is_busy(*client))?;
        self.intervene(Intervention::Invoke(client.into(), request(op).try_into().ok()?));
        Some(client).filter(|client| self.is_busy(*client))
    }

    fn is_busy(&self, client: NodeId) -> bool {
        self.world().is_some_and(|world| is_waiting(world, client))
    }

    /// Plays until a client has its answer, if that comes soon.
    pub(super) fn await_client(&mut self, client: Option<NodeId>) {
        self.await_success(client, USUAL_ANSWER.scale(3, 1));
    }

    /// Plays until a client's operation is over, and says whether it has succeeded in time.
    pub(super) fn await_success(&mut self, client: Option<NodeId>, longest: Span) -> bool {
        let until = self.now() + longest;
        let mut has_succeeded = false;
        while self.goes_on() && self.now() < until && client.is_some_and(|it| self.is_busy(it)) {
            self.await_event(until.since(self.now()), |it, seen| {
                let answer = it.session.trace().sent_by(seen.event).find(|(_, sent)| Some(sent.name.to) == client);
                has_succeeded = answer.is_some_and(|(_, answer)| answer.tag.name != "error");
                answer.is_some()
            });
            self.wait(DELIVERY, None);
        }
        has_succeeded
    }
}
