//! Traps: faults triggered by events. A trap waits for an event at a node, then injects a fault that protocols often
//! mishandle, at that node or at others.

use super::{FaultBudget, FaultKind};
use netsplit_sim::{Manner, NodeId, Span, Time};
use netsplit_study::sweep::Draw;

/// What happens in an event, in words that every protocol has.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Cue {
    /// Anything happens.
    Anything,
    /// Something happens that seldom does. Frequent events count only now and then, so every sort of event has its turn.
    Rare,
    /// A rare event sends a message.
    Spoke,
    /// A rare event sends several messages.
    Broadcast,
    /// A node that neither leads nor tries to has answered a request.
    Replied,
    /// A node takes charge while another one still believes that it is.
    Rivals,
    /// A server has sent something to a client.
    Answered,
    /// This line of the pseudo-code runs.
    Line(u16),
    /// A message of this type is sent.
    Sent(&'static str),
    /// A message of this type arrives.
    Arrived(&'static str),
    /// This timer runs out.
    Timer(&'static str),
    /// The node changes to this role.
    Role(&'static str),
    /// Something that was written is on its way to the disk.
    Wrote,
    /// Something that was written is on the disk.
    Durable,
    /// A client asks for something.
    Asked,
}

/// A cue, and what is done at it.
#[derive(Clone, Debug)]
pub struct Trap {
    /// What it waits for.
    pub cue: Cue,
    /// Where; anywhere if nothing is said.
    pub at: Option<NodeId>,
    /// It springs once in so many times.
    pub odds: u64,
    /// It springs so many times at most.
    pub left: u32,
    /// After it has sprung, it does not for this time...
    pub rest: Span,
    /// ...which ends then.
    pub ready: Time,
    /// What is done, each so long after the cue.
    pub deeds: Vec<(Span, Deed)>,
}

/// Whom a deed is done to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Whom {
    /// The node where the cue was.
    Here,
    /// Whoever sent what arrived there, or gets what was sent there.
    Peer,
    /// Any other node, drawn anew each time.
    Another,
    /// One of those who believe that they are in charge.
    Leader,
    /// Always this one.
    This(NodeId),
}

/// Which of the messages of an event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Share {
    One,
    /// At least half of them.
    Most,
    All,
    /// Those of this type, if the bit of their receiver is set.
    Type(&'static str, u64),
}

impl Share {
    fn draw(draw: &mut Draw) -> Share {
        [Share::One, Share::Most, Share::All][draw.0.below(3) as usize]
    }
}

/// Something that protocols get wrong.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Deed {
    /// The node crashes and is back after this time.
    Crash(Whom, Span),
    /// It loses its disk, and is back after this time.
    Wipe(Whom, Span),
    /// It sleeps for this time.
    Pause(Whom, Span),
    /// It is cut off from so many others for this time.
    Part(Whom, u16, Span),
    /// It is cut off together with this one for this time.
    PartWith(Whom, Whom, Span),
    /// What it sends to this one is lost for this time.
    Cut(Whom, Whom, Span),
    /// What it sends to this one takes the first time, during the second.
    Slow(Whom, Whom, Span, Span),
    /// What the event has sent arrives so much later.
    Hold(Share, Span),
    /// What the event has sent is lost.
    Lose(Share),
    /// What the event has sent arrives again so much later.
    Again(Share, Span),
    /// All messages between servers that are on their way are lost.
    Blackout,
    /// One of its timers runs out now.
    Fire(Whom),
    /// A client asks it for something.
    Ask(Whom),
    /// Both are asked at once, for a change of the cluster if there is one, and do not hear each other for this time.
    AskBoth(Whom, Whom, Span),
    /// One more node lies, or a liar changes its manner: to one of these.
    Lie(&'static [Manner]),
    /// Its clock is set and drifts, by so many milliseconds and thousandths.
    Clock(Whom, i64, i32),
    /// Its disk takes so long.
    Disk(Whom, Span),
}

impl FaultKind {
    /// All there are; what matters more often stands here more than once.
    const ALL: [FaultKind; 18] = [
        FaultKind::Crash,
        FaultKind::Crash,
        FaultKind::Crash,
        FaultKind::Pause,
        FaultKind::Part,
        FaultKind::Part,
        FaultKind::Cut,
        FaultKind::Slow,
        FaultKind::Hold,
        FaultKind::Hold,
        FaultKind::Lose,
        FaultKind::Again,
        FaultKind::Fire,
        FaultKind::Fire,
        FaultKind::Clock,
        FaultKind::Disk,
        FaultKind::Wipe,
        FaultKind::Lie,
    ];

    /// A few of those that a budget allows.
    pub(super) fn some(draw: &mut Draw, budget: &FaultBudget) -> Vec<FaultKind> {
        let all: Vec<FaultKind> = Self::ALL.into_iter().filter(|kind| budget.allows(*kind)).collect();
        (0..draw.between(1, 3)).filter_map(|_| draw.0.pick(&all).copied()).collect()
    }

    fn deed(self, draw: &mut Draw, tempo: Span, nodes: u16) -> Deed {
        let whom = whom(draw, nodes);
        let other = self::whom(draw, nodes);
        match self {
            FaultKind::Crash => Deed::Crash(whom, pause(draw, tempo, -3..5)),
            FaultKind::Pause => Deed::Pause(whom, pause(draw, tempo, -1..6)),
            FaultKind::Part => {
                let most = u64::from(nodes / 2);
                Deed::Part(whom, draw.between(0, most) as u16, pause(draw, tempo, 0..7))
            }
            FaultKind::Cut => Deed::Cut(whom, other, pause(draw, tempo, 0..7)),
            FaultKind::Slow => Deed::Slow(whom, other, pause(draw, tempo, 1..5), pause(draw, tempo, 4..8)),
            FaultKind::Wipe => Deed::Wipe(whom, pause(draw, tempo, -3..5)),
            FaultKind::Lie => Deed::Lie(&Manner::LIES),
            FaultKind::Hold => Deed::Hold(Share::draw(draw), pause(draw, tempo, 0..8)),
            FaultKind::Lose => Deed::Lose(Share::draw(draw)),
            FaultKind::Again => Deed::Again(Share::One, pause(draw, tempo, 0..8)),
            FaultKind::Fire => Deed::Fire(whom),
            FaultKind::Clock => {
                let ahead = draw.between(0, 400) as i64;
                let drift = draw.between(0, 200) as i32;
                if draw.one_in(2) { Deed::Clock(whom, ahead, drift) } else { Deed::Clock(whom, -ahead, -drift) }
            }
            FaultKind::Disk => Deed::Disk(whom, draw.any_millis(1, 60)),
        }
    }
}

/// A length of time, between so many halvings and doublings of how long a message takes. Now and then it is much longer: some
/// protocols go wrong when somebody comes back who has missed a lot.
fn pause(draw: &mut Draw, tempo: Span, doublings: std::ops::Range<i32>) -> Span {
    let doublings = doublings.start + draw.0.below((doublings.end - doublings.start) as u64) as i32;
    let doublings = if draw.one_in(LONG) { doublings + 4 } else { doublings };
    let least = if doublings < 0 { tempo.scale(1, 1 << -doublings) } else { tempo.scale(1 << doublings, 1) };
    // To a tenth of a millisecond: finer times make links longer and find no more.
    let micros = (least.0 + draw.0.below(least.0 + 1)) / 1_000;
    Span::micros((micros / 100).max(1) * 100)
}

/// One in so many lengths of time is sixteen times as long as others.
const LONG: u64 = 8;

fn whom(draw: &mut Draw, nodes: u16) -> Whom {
    match draw.0.below(8) {
        0..4 => Whom::Here,
        4 => Whom::Peer,
        5 => Whom::This(NodeId(draw.0.below(u64::from(nodes)) as u16)),
        _ => Whom::Another,
    }
}

impl Trap {
    /// A trap with one plain fault, of those that tests of distributed systems begin with: it springs once, at any of the
    /// moments when the cue comes, and what it does lasts longer than most timeouts.
    pub fn plain(draw: &mut Draw, cue: Cue, usual: u64, tempo: Span) -> Trap {
        let long = pause(draw, tempo, 4..10);
        let (odds, left) = (draw.between(1, usual), 1);
        let once = |deed| Trap { left, ..Trap::at(cue, odds, &[deed]) };
        match draw.0.below(10) {
            0 | 1 => once(Deed::Crash(Whom::Here, long)),
            2 => once(Deed::Crash(Whom::Here, Span::ZERO)),
            3 => once(Deed::Pause(Whom::Here, long)),
            4 => once(Deed::Part(Whom::Here, 0, long)),
            5 => once(Deed::Hold(Share::draw(draw), long)),
            6 => once(Deed::AskBoth(Whom::Here, Whom::Another, tempo)),
            7 => once(Deed::Again(Share::One, long)),
            // Whatever is sent there is lost for a while, or late.
            8 => Trap { odds: 1, left: 1 << draw.0.below(7), ..once(Deed::Lose(Share::draw(draw))) },
            _ => Trap { odds: 1, left: 1 << draw.0.below(7), ..once(Deed::Hold(Share::All, long)) },
        }
    }

    /// A trap that does these at once, at one of so many times that the cue comes.
    pub fn at(cue: Cue, odds: u64, deeds: &[Deed]) -> Trap {
        Trap {
            cue,
            at: None,
            odds,
            left: u32::MAX,
            rest: Span::ZERO,
            ready: Time::ZERO,
            deeds: deeds.iter().map(|deed| (Span::ZERO, *deed)).collect(),
        }
    }

    /// A trap for a cue that there are about so many of in a thousand events.
    pub fn draw(draw: &mut Draw, cue: Cue, usual: u64, kinds: &[FaultKind], tempo: Span, nodes: u16) -> Trap {
        let times = 1 << draw.0.below(7);
        let mut after = Span::ZERO;
        let mut deeds = Vec::new();
        for _ in 0..draw.between(1, 3) {
            let deed = match draw.0.pick(kinds) {
                Some(kind) if !draw.one_in(4) => kind.deed(draw, tempo, nodes),
                _ if draw.one_in(4) => Deed::AskBoth(whom(draw, nodes), whom(draw, nodes), pause(draw, tempo, 0..5)),
                _ => Deed::Ask(whom(draw, nodes)),
            };
            if !deeds.is_empty() || draw.one_in(4) {
                after = after + pause(draw, tempo, -3..5);
            }
            deeds.push((after, deed));
        }
        Trap {
            at: draw.one_in(4).then(|| NodeId(draw.0.below(u64::from(nodes)) as u16)),
            left: times as u32,
            deeds,
            ..Trap::at(cue, (usual / times).max(1), &[])
        }
    }
}
