//! Why a replica or a client waits, or ignores a message. `lines.rs` says what it does.

use super::messages::{Phase, Vote};
use super::{Replica, Seq, Signed, ViewNumber};
use netsplit_common::narration::causes;
use netsplit_common::picture::mention;
use netsplit_sim::card::words;
use netsplit_sim::{Bilingual, NodeId, told};

impl Replica {
    /// Why a message about a number in a view comes at the wrong time, if it does.
    pub(super) fn untimely(&self, view: ViewNumber, seq: Seq) -> Option<Bilingual> {
        let (own, stable, high) = (self.disk.view, self.disk.stable.seq, self.high());
        if view != own {
            Some(other_view(view, own))
        } else if self.disk.changing {
            Some(view_has_not_begun(own))
        } else if seq <= stable {
            Some(below_checkpoint(seq, stable))
        } else if seq > high {
            Some(above_high_water(seq, high))
        } else {
            None
        }
    }

    /// What it lacks before it can execute a number.
    pub(super) fn lacks_for(&self, seq: Seq) -> Bilingual {
        let slot = self.disk.log.get(&seq);
        if seq <= self.disk.executed {
            return told!("it has already executed number {seq}", "它已执行序号 {seq}");
        }
        if slot.is_some_and(|slot| slot.committed.is_some()) {
            let next = self.disk.executed + 1;
            return told!(
                "number {seq} is committed, but waits for number {next}",
                "序号 {seq} 已提交，但在等待序号 {next}"
            );
        }
        let Some((slot, (order, _))) = slot.and_then(|slot| Some((slot, slot.order.as_ref()?))) else {
            let primary = mention(self.settings.primary(self.disk.view));
            return told!(
                "it waits for the pre-prepare of number {seq} from {primary}",
                "它在等待 {primary} 对序号 {seq} 的 pre-prepare"
            );
        };
        if slot.prepared.as_ref().is_some_and(|proof| proof.order.view >= order.view) {
            let commits = self.agreeing(Phase::Commit, order).len();
            return causes::count(commits, self.settings.commits(), words("commits", "个 commit"));
        }
        // The pre-prepare stands for the primary's prepare.
        let needed = self.settings.quorum().saturating_sub(1);
        causes::count(self.agreeing(Phase::Prepare, order).len(), needed, words("prepares", "个 prepare"))
    }

    /// What a prepare or a commit has come to, if it has not ended a phase.
    pub(super) fn after_vote(&self, vote: &Signed<Vote>) -> (Bilingual, Bilingual) {
        let (by, seq) = (mention(vote.by()), vote.seq);
        let order = self.disk.log.get(&seq).and_then(|slot| slot.order.as_ref());
        let cause = match (self.untimely(vote.view, seq), order) {
            (Some(untimely), _) => untimely,
            (None, Some((order, _))) if order.digest != vote.digest => told!(
                "it does not count, because the pre-prepare of number {seq} has another request",
                "它不算数，因为序号 {seq} 的 pre-prepare 是另一个请求"
            ),
            (None, _) => self.lacks_for(seq),
        };
        match vote.phase {
            Phase::Commit => (told!("has a commit from {by}", "收到 {by} 的 commit"), cause),
            Phase::PrePrepare | Phase::Prepare => (told!("has a prepare from {by}", "收到 {by} 的 prepare"), cause),
        }
    }

    /// Why a request that it has not executed gets no number from it.
    pub(super) fn request_waits(&self) -> (Bilingual, Bilingual) {
        let cause = if self.disk.changing {
            view_has_not_begun(self.disk.view)
        } else if self.is_primary(self.me) {
            told!(
                "the request already has a number, or none is free up to the high water mark",
                "请求已有序号，或者高水位之内已没有空闲的序号"
            )
        } else {
            told!(
                "only the primary, {}, gives numbers",
                "只有主节点 {} 能分配序号",
                mention(self.settings.primary(self.disk.view))
            )
        };
        (told!("lets the request wait", "让请求等待"), cause)
    }

    /// How far the change to a view is.
    pub(super) fn after_view_change(&self, by: NodeId, view: ViewNumber) -> (Bilingual, Bilingual) {
        let action = told!("learns that {} asks for view {view}", "得知 {} 要求视图 {view}", mention(by));
        let asking =
            |is_counted: &dyn Fn(ViewNumber) -> bool| self.changes.values().filter(|it| is_counted(it.view)).count();
        let things = words("view changes", "个视图变更请求");
        if view > self.disk.view {
            return (action, causes::count(asking(&|it| it > self.disk.view), self.settings.one_is_honest(), things));
        }
        if self.is_primary(self.me) {
            return (action, causes::count(asking(&|it| it == view), self.settings.quorum(), things));
        }
        let primary = mention(self.settings.primary(view));
        (action, told!("it waits until {primary} begins that view", "它在等待 {primary} 开始该视图"))
    }
}

fn other_view(theirs: ViewNumber, own: ViewNumber) -> Bilingual {
    told!(
        "the message is for view {theirs}, and its own view is {own}",
        "消息属于视图 {theirs}，而它自己的视图是 {own}"
    )
}

fn view_has_not_begun(view: ViewNumber) -> Bilingual {
    told!("it waits for view {view} to begin", "它在等待视图 {view} 开始")
}

pub(super) fn knows_view(own: ViewNumber) -> Bilingual {
    told!("it has already reached view {own}", "它已到达视图 {own}")
}

pub(super) fn knows_change(by: NodeId) -> Bilingual {
    told!(
        "it already knows that {} asks for this view or a later one",
        "它已知道 {} 要求该视图或更后的视图",
        mention(by)
    )
}

pub(super) fn below_checkpoint(seq: Seq, stable: Seq) -> Bilingual {
    told!("its stable checkpoint, {stable}, already covers number {seq}", "它的稳定检查点 {stable} 已涵盖序号 {seq}")
}

pub(super) fn not_by_primary() -> Bilingual {
    told!(
        "only the primary of the view may send that, and only to others",
        "只有该视图的主节点才能向其他副本发送这种消息"
    )
}

pub(super) fn has_order(seq: Seq, is_same: bool) -> Bilingual {
    if is_same {
        return causes::duplicate();
    }
    told!(
        "it has accepted another request for number {seq} in this view",
        "它在本视图中已为序号 {seq} 接受了另一个请求"
    )
}

pub(super) fn later_request_executed() -> Bilingual {
    told!("it has already executed a later request of this client", "它已执行该客户端更晚的请求")
}

pub(super) fn no_proof() -> Bilingual {
    told!("the signatures do not prove what the message says", "签名不能证明消息的内容")
}

pub(super) fn own_message() -> Bilingual {
    told!("it has signed that message itself", "那条消息是它自己签署的")
}

pub(super) fn no_state(seq: Seq) -> Bilingual {
    told!("it does not have the state at number {seq}", "它没有序号 {seq} 处的状态")
}

pub(super) fn sends_state(to: NodeId, seq: Seq) -> (Bilingual, Bilingual) {
    (
        told!("sends {} its state", "把状态发给 {}", mention(to)),
        told!("it has a checkpoint at number {seq}", "它在序号 {seq} 处有检查点"),
    )
}

pub(super) fn has_state(executed: Seq) -> Bilingual {
    told!("it has already executed everything up to number {executed}", "它已执行到序号 {executed}")
}

pub(super) fn checkpoints(by: NodeId, have: usize, needed: usize) -> (Bilingual, Bilingual) {
    let action = told!("has a checkpoint from {}", "收到 {} 的检查点", mention(by));
    (action, causes::count(have, needed, words("equal checkpoints", "个相同的检查点")))
}

pub(super) fn above_high_water(seq: Seq, high: Seq) -> Bilingual {
    told!("number {seq} is above its high water mark, {high}", "序号 {seq} 高于它的高水位 {high}")
}

pub(super) fn has_status(from: NodeId) -> (Bilingual, Bilingual) {
    (
        told!("learns how far {} is", "得知 {} 的进度", mention(from)),
        told!("it has no pre-prepare, prepare or commit to repeat", "它没有可以重发的 pre-prepare、prepare 或 commit"),
    )
}

pub(super) fn has_proof(seq: Seq) -> Bilingual {
    told!("has the proof that number {seq} is committed", "收到序号 {seq} 已提交的证明")
}

pub(super) fn replies(by: NodeId, have: usize, needed: usize) -> (Bilingual, Bilingual) {
    let action = told!("has a reply from {}", "收到 {} 的响应", mention(by));
    (action, causes::count(have, needed, words("equal replies", "个相同的响应")))
}
