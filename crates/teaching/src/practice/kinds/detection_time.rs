//! How long a heartbeat detector takes to suspect a node that has crashed.

use crate::practice::draw::{Draw, Size};
use crate::practice::play::Play;
use crate::practice::wording::sentences;
use crate::practice::{Answer, Explanation, Field, Form, Kind, Pose, Problem, Quantity, Scene};
use netsplit_protocols::picture::PictureKind;
use netsplit_sim::trace::Fate;
use netsplit_sim::{Intervention, NodeId, Span, Time};
use netsplit_text::{Bilingual, told, words};

pub(super) const KIND: Kind = Kind {
    name: "detection-time",
    title: words("Detection time", "故障检测时间"),
    rule: words(
        "A detector that restarts its timeout at each heartbeat suspects a crashed node one timeout after the last heartbeat arrived. It cannot see the moment of the crash.",
        "每收到心跳就重新计时的检测器，会在最后一次心跳到达后再过一个超时时间，才怀疑崩溃的节点。它看不到崩溃的时刻。",
    ),
    lesson: "lesson/crashed-or-slow",
};

pub(super) const POSE: Pose = |draw| pose(&instance(draw)?);

const WATCHER: NodeId = NodeId(0);
const WATCHED: NodeId = NodeId(1);
const MILLI: u64 = Span::millis(1).0;

/// All times are in milliseconds.
#[derive(Clone, Copy)]
struct Instance {
    period: u64,
    timeout: u64,
    case: Case,
}

#[derive(Clone, Copy)]
enum Case {
    /// One crash, between two heartbeats.
    Crash { delay: u64, at: u64, is_last_lost: bool },
    /// The worst or the best of all crashes and delays.
    Extreme { delays: [u64; 2], is_worst: bool },
}

/// A run up to the suspicion.
struct Run {
    /// When the last heartbeat is sent.
    before: Scene,
    crashed: Scene,
    suspected: Scene,
    /// When the last heartbeat that arrived was sent and when it arrived, when the node crashed, and when it was suspected.
    times: [u64; 4],
}

fn instance(draw: &mut Draw) -> Option<Instance> {
    let period = [50, 100, 100, 200][draw.index(4)];
    let delay = tens(draw, (period - 10).min(60));
    // Each timeout is long enough that a node is suspected only after its crash.
    let (case, silence) = if draw.size == Size::Large && draw.aim(4) != 0 {
        let delays = [delay, delay + tens(draw, period - 10)];
        (Case::Extreme { delays, is_worst: draw.aim(4) != 1 }, period + delays[1] - delays[0])
    } else {
        let is_last_lost = draw.by_size([false, draw.aim(2) == 0, true]);
        let at = period * draw.within(draw.by_size([1..=2, 2..=3, 2..=4])) + tens(draw, period - 10);
        // Otherwise counting from the crash would be right by chance.
        if at % period == delay {
            return None;
        }
        (Case::Crash { delay, at, is_last_lost }, if is_last_lost { 2 * period } else { period })
    };
    Some(Instance { period, timeout: silence + tens(draw, period), case })
}

/// A multiple of ten, up to `most`.
fn tens(draw: &mut Draw, most: u64) -> u64 {
    10 * draw.within(1..=most / 10)
}

fn run(instance: &Instance, delay: u64, crash: Time, is_last_lost: bool) -> Option<Run> {
    let Instance { period, timeout, .. } = instance;
    let mut play = Play::of(&format!(
        "protocol = 'failure-detector'\nnodes.node = 2\nuntil = '{}ms'\npace = '50ms'\nnetwork.latency = '{delay}ms'\n\
         config = {{ period = '{period}ms', timeout = '{timeout}ms' }}",
        6 * period + 2 * timeout
    ))?;
    let last = Time(crash.0 - crash.0 % (period * MILLI));
    play.run_to(last);
    let before = scene(&play, PictureKind::Diagram);
    if is_last_lost {
        let name = play.session.in_flight().iter().rfind(|mail| mail.name.from == WATCHED)?.name;
        play.run_to(crash.min(last + Span::millis(delay).scale(2, 3)));
        play.act(Intervention::Drop(name))?;
    }
    play.run_to(crash);
    play.act(Intervention::crash(WATCHED.into()))?;
    let crashed = scene(&play, PictureKind::Diagram);
    let suspicion = play.run_until(&|play| play.role(WATCHER).as_deref() == Some("suspecting"))?;
    let trace = play.session.trace();
    let mut heartbeats = trace.messages_in(0..trace.sent()).map(|(_, message)| message);
    let heard = heartbeats.rfind(|it| it.name.from == WATCHED && matches!(it.fate, Fate::Delivered(_)))?;
    let times = [heard.sent, heard.ends, crash, suspicion].map(|time| time.0.div_ceil(MILLI));
    Some(Run { before, crashed, suspected: scene(&play, PictureKind::Ruler), times })
}

fn scene(play: &Play, picture: PictureKind) -> Scene {
    let mut scene = play.scene(picture);
    (scene.show.hides_heartbeats, scene.show.hides_figures, scene.show.hides_roles) = (false, true, true);
    scene.show.rows = Some(Vec::new());
    scene
}

impl Run {
    fn detection(&self) -> u64 {
        self.times[3].saturating_sub(self.times[2])
    }
}

/// The run that answers the question.
fn deciding_run(instance: &Instance) -> Option<Run> {
    match instance.case {
        Case::Crash { delay, at, is_last_lost } => run(instance, delay, Time(at * MILLI), is_last_lost),
        Case::Extreme { delays, is_worst } => {
            // The extremes are among these: either delay, with a crash just after a heartbeat or just before the next.
            let mut runs = Vec::new();
            for crash in [2 * instance.period * MILLI, 3 * instance.period * MILLI - 1] {
                for delay in delays {
                    runs.push(run(instance, delay, Time(crash), false)?);
                }
            }
            runs.into_iter()
                .reduce(|one, other| if (other.detection() > one.detection()) == is_worst { other } else { one })
        }
    }
}

fn pose(instance: &Instance) -> Option<Problem> {
    let (run, Instance { period, timeout, case }) = (deciding_run(instance)?, *instance);
    let (heartbeats, question, figure) = match case {
        Case::Crash { delay, at, is_last_lost } => {
            let loss = if is_last_lost {
                told!(" Its last heartbeat is lost.", "它的最后一次心跳丢失了。")
            } else {
                Bilingual::default()
            };
            let given = told!(
                [loss],
                "n1 and n2 send each other heartbeats, at 0 ms and then every {period} ms. Each takes {delay} ms to arrive. n2 crashes at {at} ms.{loss}",
                "n1 和 n2 从 0 ms 起每 {period} ms 互发一次心跳，每次经 {delay} ms 到达。n2 在 {at} ms 崩溃。{loss}"
            );
            (given, told!("How long after the crash does n1 suspect n2?", "崩溃之后多久，n1 怀疑 n2？"), &run.crashed)
        }
        Case::Extreme { delays: [least, most], is_worst } => {
            let given = told!(
                "n1 and n2 send each other heartbeats every {period} ms. Each takes {least} to {most} ms to arrive, and none is lost. n2 may crash at any moment.",
                "n1 和 n2 每 {period} ms 互发一次心跳，每次经 {least} 到 {most} ms 到达，不会丢失。n2 随时可能崩溃。"
            );
            let question = match is_worst {
                true => told!(
                    "At worst, how long after the crash does n1 suspect n2?",
                    "最坏情况下，崩溃之后多久 n1 才怀疑 n2？"
                ),
                false => told!(
                    "At best, how long after the crash does n1 suspect n2?",
                    "最好情况下，崩溃之后多久 n1 就怀疑 n2？"
                ),
            };
            (given, question, &run.before)
        }
    };
    let detector = told!(
        "n1 suspects n2 once no heartbeat has arrived for {timeout} ms.",
        "n1 连续 {timeout} ms 没有收到心跳，就怀疑 n2。"
    );
    // The diagram has room up to the end of its scenario.
    let mut figure = figure.clone();
    figure.scenario.until = figure.at.time + Span::millis(period);
    Some(Problem {
        given: sentences(&[heartbeats, detector]),
        figure_in_words: Bilingual::default(),
        question,
        figure,
        form: Form::Fields(vec![Field::of(words("time after the crash", "崩溃之后的时间"), Quantity::Millis)]),
        right: vec![Answer::Numbers(vec![micros(run.detection())])],
        explain: Box::new(move |answer| {
            let sentence = sentence(case, &run, timeout, *answer.numbers().first()?);
            Some(Explanation { sentence, scene: Scene { look: vec![WATCHER], ..run.suspected.clone() } })
        }),
    })
}

fn micros(millis: u64) -> i64 {
    millis as i64 * 1000
}

fn sentence(case: Case, run: &Run, timeout: u64, typed: i64) -> Bilingual {
    let ([sent, heard, crash, suspicion], detection) = (run.times, run.detection());
    let first = match case {
        Case::Extreme { is_worst: true, .. } => told!(
            "At worst, n2 crashes just after its heartbeat of {sent} ms, which is slow and arrives at {heard} ms.",
            "最坏情况下，n2 刚发出 {sent} ms 的心跳就崩溃，而这次心跳最慢，{heard} ms 才到达。"
        ),
        Case::Extreme { .. } => told!(
            "At best, n2 crashes just before its heartbeat of {crash} ms, and the one before was fast and arrived at {heard} ms.",
            "最好情况下，n2 在即将发出 {crash} ms 的心跳时崩溃，而上一次心跳最快，{heard} ms 就已到达。"
        ),
        _ if typed == micros(timeout) => told!(
            "n1 counts from the last heartbeat that arrives, at {heard} ms, and not from the crash.",
            "n1 从最后一次心跳到达的 {heard} ms 开始计时，而不是从崩溃时。"
        ),
        _ => told!(
            "The last heartbeat that n1 gets leaves at {sent} ms, and arrives at {heard} ms.",
            "n1 收到的最后一次心跳在 {sent} ms 发出，{heard} ms 到达。"
        ),
    };
    let second = told!(
        "n1 suspects n2 at {heard} + {timeout} = {suspicion} ms, which is {detection} ms after the crash.",
        "n1 在 {heard} + {timeout} = {suspicion} ms 怀疑 n2，即崩溃之后 {detection} ms。"
    );
    sentences(&[first, second])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::practice::tests;

    #[test]
    fn the_timeout_counts_from_the_last_arrival_and_not_from_the_crash() {
        let (all, mut with_delay) = (tests::instances(&KIND, instance, pose), 0);
        for (Instance { period, timeout, case }, problem) in &all {
            let (time, delay) = match *case {
                Case::Crash { delay, at, is_last_lost } => {
                    ((at / period - u64::from(is_last_lost)) * period + delay + timeout - at, delay)
                }
                Case::Extreme { delays: [_, most], is_worst: true } => (most + timeout, most),
                Case::Extreme { delays: [least, most], .. } => (least + timeout - period, most),
            };
            assert_eq!(problem.key().numbers(), [micros(time)]);
            if let Case::Crash { at, .. } = case {
                assert_eq!(problem.figure.at.time, Time(at * MILLI));
            }
            assert!(time > 0 && time != *timeout);
            with_delay += usize::from(time == timeout + delay);
        }
        assert!(with_delay * 2 < all.len());
    }

    /// Illinois CS425, spring 2023, homework 1, question 1a. The timeouts are the shortest safe ones.
    #[test]
    fn the_worst_times_of_three_observers_are_as_published() {
        for (delays, timeout, worst) in [([4, 15], 111, 126), ([6, 10], 104, 114), ([2, 5], 103, 108)] {
            let case = Case::Extreme { delays: delays.map(|seconds| seconds * 1000), is_worst: true };
            let problem = pose(&Instance { period: 100_000, timeout: timeout * 1000, case });
            assert_eq!(problem.unwrap().key().numbers(), [micros(worst * 1000)]);
        }
    }
}
