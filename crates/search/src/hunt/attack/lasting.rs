//! One fault that outlasts the phases of a run. Repairs between phases leave it in place, so a node can fall far behind while
//! other faults come and go.

use super::Attack;
use netsplit_run::Tree;
use netsplit_sim::{Intervention, Latency, Link, NodeId};

/// The link is that of one of so many latest messages: in most systems, most links are never used.
const RECENT: u32 = 64;

impl Attack {
    /// Begins a fault that lasts until [`Attack::end_lasting_fault`], if one is allowed.
    pub fn begin_lasting_fault(&mut self) {
        // Few kinds may be allowed.
        for _ in 0..8 {
            for what in self.draw_lasting_fault() {
                if self.admit(&what) {
                    self.intervene(what.clone());
                    self.lasting.push(what);
                }
            }
            if !self.lasting.is_empty() {
                return;
            }
        }
    }

    /// Leaves it to the next repair.
    pub fn end_lasting_fault(&mut self) {
        self.lasting.clear();
    }

    fn draw_lasting_fault(&mut self) -> Vec<Intervention<Tree>> {
        let (one, other) = (self.anybody(), self.anybody());
        let links = self.recent_links(RECENT);
        let (from, to) = self.draw.0.pick(&links).copied().unwrap_or((one, other));
        let cut = |from: NodeId, to: NodeId| Intervention::Cut(from.into(), to.into());
        match self.draw.0.below(8) {
            0 => vec![Intervention::crash(to.into())],
            1 => vec![Intervention::Pause(to.into())],
            2 | 3 => vec![Intervention::Partition(vec![vec![self.server().into()]])],
            _ if from == to => Vec::new(),
            4 => {
                let latency = Latency::Constant(self.mean_latency.scale(8 << self.draw.0.below(5), 1));
                vec![Intervention::Relink(from.into(), to.into(), Link { latency, ..self.session.network().link })]
            }
            5 => vec![cut(from, to), cut(to, from)],
            _ => vec![cut(from, to)],
        }
    }

    /// Whether an intervention would do nothing but end the lasting fault.
    pub(super) fn ends_lasting_fault(&self, what: &Intervention<Tree>) -> bool {
        use Intervention::{Crash, Cut, Mend, Pause, Relink, Restart, Resume};
        self.lasting.iter().any(|fault| {
            let undoes = matches!(
                (fault, what),
                (Crash(..), Restart(_)) | (Pause(_), Resume(_)) | (Cut(..), Mend(..)) | (Relink(..), Relink(..))
            );
            undoes && fault.targets() == what.targets()
        })
    }

    /// A heal ends all cuts and partitions, so the lasting ones begin again, as far as that is allowed.
    pub(super) fn renew_lasting_fault(&mut self) {
        for what in self.lasting.clone() {
            if matches!(what, Intervention::Cut(..) | Intervention::Partition(_)) && self.admit(&what) {
                self.intervene(what);
            }
        }
    }
}
