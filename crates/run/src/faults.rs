//! The table of faults: what each is called in files, in the page and in searches. Repairs and requests have rows too,
//! because they stand in the same timelines and menus.

use crate::tree::Tree;
use netsplit_conditions::timeline_key;
use netsplit_protocols::{Words, words};
use netsplit_sim::{Intervention, InterventionKind};

/// A row of the table.
#[derive(PartialEq, Eq, Debug)]
pub struct Fault {
    /// Its key in a file's timeline.
    pub key: &'static str,
    /// Its name in menus, forms and drawings.
    pub name: Words,
    /// Its icon.
    pub icon: FaultIcon,
    /// What a search's budget counts it as. Nothing for requests, repairs, and what no search does.
    pub family: Option<FaultKind>,
}

macro_rules! faults {
    ($($row:ident $(for $kind:ident)? = $key:literal, $name:expr, $icon:ident, $family:expr;)*) => {
        $(
            #[doc = concat!("The row of `", $key, "`.")]
            pub const $row: &Fault = &Fault { key: $key, name: $name, icon: FaultIcon::$icon, family: $family };
        )*

        /// All rows.
        pub static ALL: &[&Fault] = &[$($row),*];

        /// The row of an intervention in a trace, which keeps only its kind.
        pub fn of_kind(kind: InterventionKind) -> &'static Fault {
            match kind { $($(InterventionKind::$kind => $row,)?)* }
        }
    };
}

faults! {
    CRASH for Crash = "crash", words("Crash", "崩溃"), Crash, Some(FaultKind::Crash);
    RESTART for Restart = "restart", words("Restart", "重启"), Restart, None;
    PAUSE for Pause = "pause", words("Pause", "暂停"), Pause, Some(FaultKind::Pause);
    RESUME for Resume = "resume", words("Resume", "继续"), Play, None;
    FIRE for Fire = "fire", words("Time out early", "提前超时"), Clock, Some(FaultKind::Fire);
    CLOCK for Clock = "clock", words("Skew clock", "调偏时钟"), Skew, Some(FaultKind::Clock);
    DISK for Disk = "disk", words("Slow disk", "减慢磁盘"), Disk, Some(FaultKind::Disk);
    INVOKE for Invoke = "invoke", words("Send a request", "发送请求"), Send, None;
    CUT for Cut = "cut", words("Cut one way", "单向切断"), Cut, Some(FaultKind::Cut);
    MEND for Mend = "mend", words("Mend one way", "单向修复"), Mend, None;
    PARTITION for Partition = "partition", words("Partition", "网络分区"), Cut, Some(FaultKind::Part);
    HEAL for Heal = "heal", words("Heal the network", "恢复网络"), Mend, None;
    LINK for Relink = "link", words("Change one link", "改变一条链路"), Slow, Some(FaultKind::Slow);
    NETWORK for Network = "network", words("Change all links", "改变所有链路"), Lose, Some(FaultKind::Slow);
    DROP for Drop = "drop", words("Drop", "丢弃"), Lose, Some(FaultKind::Lose);
    DUPLICATE for Duplicate = "duplicate", words("Duplicate", "复制"), Duplicate, Some(FaultKind::Again);
    DELIVER for Deliver = "deliver", words("Deliver now", "立即送达"), Send, None;
    DELAY for Delay = "delay", words("Delay", "延迟"), Slow, Some(FaultKind::Hold);
    SILENCE for Silence = "silence", words("Lie: stay silent", "说谎：沉默"), Mask, Some(FaultKind::Lie);
    EQUIVOCATE for Equivocate = "equivocate", words("Lie: tell some peers something else", "说谎：对不同节点说法不同"), Mask, Some(FaultKind::Lie);
    REPLAY for Replay = "replay", words("Lie: repeat old messages", "说谎：重放旧消息"), Mask, Some(FaultKind::Lie);
    CORRUPT for Corrupt = "corrupt", words("Lie: alter messages", "说谎：篡改消息"), Mask, Some(FaultKind::Lie);
    DECEIVE for Deceive = "deceive", words("Lie: deceive clients", "说谎：欺骗客户端"), Mask, Some(FaultKind::Lie);
    HONEST for Honest = "honest", words("Be honest again", "恢复诚实"), Check, None;
    WIPE for Wipe = "wipe", words("Lose the disk", "丢失磁盘"), LoseDisk, Some(FaultKind::Wipe);
    DAMAGE for Damage = "damage", words("Damage", "损坏"), Damage, None;
    BY_HAND for Control = "by-hand", words("By hand", "手动"), Pause, None;
    // These stand for several interventions.
    CUT_BOTH = "cut-both", words("Cut both ways", "双向切断"), Cut, Some(FaultKind::Cut);
    MEND_BOTH = "mend-both", words("Mend both ways", "双向修复"), Mend, None;
}

/// The families: their spelling in budgets, and their name in lists, which is the plural of their rows' name.
const FAMILIES: [(FaultKind, &str, Words); 13] = [
    (FaultKind::Crash, "crash", words("crashes", "崩溃")),
    (FaultKind::Wipe, "wipe", words("lost disks", "丢失磁盘")),
    (FaultKind::Pause, "pause", words("pauses", "暂停")),
    (FaultKind::Part, "partition", words("partitions", "网络分区")),
    (FaultKind::Cut, "cut", words("cut links", "切断链路")),
    (FaultKind::Slow, "slow", words("slow links", "减慢链路")),
    (FaultKind::Hold, "late", words("delayed messages", "延迟消息")),
    (FaultKind::Lose, "lost", words("dropped messages", "丢弃消息")),
    (FaultKind::Again, "twice", words("duplicated messages", "复制消息")),
    (FaultKind::Fire, "early", words("early timeouts", "提前超时")),
    (FaultKind::Clock, "clock", words("skewed clocks", "调偏时钟")),
    (FaultKind::Disk, "disk", words("slow disks", "减慢磁盘")),
    (FaultKind::Lie, "liar", words("lying nodes", "说谎的节点")),
];

/// The row of an intervention.
pub fn of(what: &Intervention<Tree>) -> &'static Fault {
    of_kind(what.kind())
}

/// What lists call the faults of a family.
pub fn plural(family: FaultKind) -> Words {
    FAMILIES[family as usize].2
}

/// The same for a family's spelling in [`FaultKind::NAMED`]; nothing for any other word.
pub fn plural_of(spelling: &str) -> Option<Words> {
    FAMILIES.iter().find(|(_, known, _)| *known == spelling).map(|(.., plural)| *plural)
}

/// The name of a crash that also loses what was not synced.
pub const POWER_CUT: &str = "power-cut";

/// The row of a key of the timeline, or of another name for the same fault. Nothing for `slow` and `liar`, which stand for
/// several rows.
pub(crate) fn named(name: &str) -> Option<&'static Fault> {
    let key = if name == POWER_CUT { CRASH.key } else { timeline_key(name) };
    ALL.iter().copied().find(|fault| fault.key == key)
}

/// The family that a name belongs to. That of a repair is the family which it ends.
pub(crate) fn family_of(name: &str) -> Option<FaultKind> {
    match name {
        "restart" => Some(FaultKind::Crash),
        "resume" => Some(FaultKind::Pause),
        "heal" => Some(FaultKind::Part),
        "mend" | "mend-both" => Some(FaultKind::Cut),
        "honest" => Some(FaultKind::Lie),
        _ => FaultKind::named(name).or_else(|| named(name)?.family),
    }
}

/// The name of a family in budgets.
pub(crate) fn spelling(family: FaultKind) -> &'static str {
    FAMILIES[family as usize].1
}

/// The icons of faults, by the names that the page has for them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the page draws them")]
pub enum FaultIcon {
    Check,
    Clock,
    Crash,
    Cut,
    Damage,
    Disk,
    Duplicate,
    Lose,
    LoseDisk,
    Mask,
    Mend,
    Pause,
    Play,
    Restart,
    Send,
    Skew,
    Slow,
}

/// A kind of fault.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FaultKind {
    /// Nodes crash, and restart from their disks.
    Crash,
    /// Nodes lose their disks.
    Wipe,
    /// Nodes pause.
    Pause,
    /// The network is partitioned.
    Part,
    /// Single links are silent.
    Cut,
    /// Single links are slow.
    Slow,
    /// Messages are late.
    Hold,
    /// Messages are lost.
    Lose,
    /// Messages arrive twice.
    Again,
    /// Timers run out early.
    Fire,
    /// Clocks are wrong.
    Clock,
    /// Disks are slow.
    Disk,
    /// Nodes lie.
    Lie,
}

impl FaultKind {
    /// What people call them.
    pub const NAMED: [(&'static str, FaultKind); 13] = {
        let (mut named, mut nth) = ([("", FaultKind::Crash); FAMILIES.len()], 0);
        while nth < named.len() {
            named[nth] = (FAMILIES[nth].1, FAMILIES[nth].0);
            nth += 1;
        }
        named
    };

    /// The kind of that name. Its names in a timeline and in `--nemesis` are understood too, such as `fire` for `early`.
    pub fn named(name: &str) -> Option<FaultKind> {
        if let Some((_, kind)) = Self::NAMED.iter().find(|(known, _)| *known == name) {
            return Some(*kind);
        }
        // One way of lying must not allow the others as well.
        named(name)?.family.filter(|kind| *kind != FaultKind::Lie)
    }

    /// Whether it is a fault of a node, and not of a link or a message.
    pub fn strikes_node(self) -> bool {
        use FaultKind::{Clock, Crash, Disk, Fire, Lie, Pause, Wipe};
        matches!(self, Crash | Wipe | Pause | Fire | Clock | Disk | Lie)
    }

    /// The kind of fault that begins with this intervention; nothing for requests, repairs, and what no hunt does.
    pub fn of(what: &Intervention<Tree>) -> Option<FaultKind> {
        of(what).family
    }

    /// Whether a node stops working for a while.
    pub fn stops_node(self) -> bool {
        matches!(self, FaultKind::Crash | FaultKind::Wipe | FaultKind::Pause)
    }
}
