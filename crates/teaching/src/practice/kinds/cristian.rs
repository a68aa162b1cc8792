//! Cristian's algorithm: the time to which a client sets its clock, and how wrong that can be.

use crate::practice::draw::{Draw, Size};
use crate::practice::play::Play;
use crate::practice::wording::{and, sentences};
use crate::practice::{Answer, Explanation, Field, Form, Kind, Pose, Problem, Quantity, Scene};
use netsplit_protocols::picture::PictureKind;
use netsplit_sim::{NodeId, Span, Time};
use netsplit_text::{Bilingual, told, words};

pub(super) const KIND: Kind = Kind {
    name: "cristian",
    title: words("Cristian's algorithm", "Cristian 算法"),
    rule: words(
        "The client sets its clock to the server's time plus half the round trip. Apart from drift, it is then wrong by at most half the round trip, less the shortest possible one-way delay.",
        "客户端把时钟设为服务器的时间加上往返时间的一半。不计漂移，误差至多是往返时间的一半减去最短的单程时延。",
    ),
    lesson: "clock-sync/overview",
};

pub(super) const POSE: Pose = |draw| pose(&instance(draw)?);

const CLIENT: NodeId = NodeId(1);
const MILLI: u64 = Span::millis(1).0;
/// The time from a reply to the next request.
const PAUSE: u64 = 40;

/// All times are in milliseconds.
struct Instance {
    /// The client's clock when it first asks. The server's is ahead, so that no book would slow the client down instead.
    asked: u64,
    /// The time in the first reply.
    reply: u64,
    /// The round trip of each request. All are even.
    trips: Vec<u64>,
    /// No message is faster.
    least: u64,
    question: Question,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Question {
    Time,
    TimeAndError,
    /// The error with the best of several replies.
    Error,
}

/// A run up to the last reply.
struct Run {
    play: Play,
    /// The client's clock then, and how far the server's is from it.
    clock: u64,
    error: u64,
}

fn instance(draw: &mut Draw) -> Option<Instance> {
    let has_several = draw.size == Size::Large && draw.aim(3) == 0;
    let question = if has_several { Question::Error } else { Question::TimeAndError };
    let step = draw.by_size([20, 20, 10]);
    let trips = Vec::from_iter((0..if has_several { 3 } else { 1 }).map(|_| step * draw.within(3..=20)));
    let has_least = draw.size == Size::Large && (!has_several || draw.one_in(2));
    let least = if has_least { 5 * draw.within(1..=10) } else { 0 };
    let are_different = (1..trips.len()).all(|index| !trips[..index].contains(&trips[index]));
    let is_friendly =
        trips.iter().all(|trip| trip % 20 == 0 || has_least) && trips.iter().all(|trip| *trip > 2 * least);
    (are_different && is_friendly).then(|| Instance {
        asked: 20 * draw.within(1..=8),
        reply: 100 * draw.within(10..=90),
        trips,
        least,
        question: draw.by_size([Question::Time, question, question]),
    })
}

/// Plays round trips, each given as the delays of its request and of its reply.
fn run(instance: &Instance, trips: &[[u64; 2]]) -> Option<Run> {
    let offset = instance.reply.checked_sub(instance.asked + trips.first()?[0])?;
    let (mut timeline, mut next) =
        (format!("{{ at = '0ms', clock = 's1', offset = '{offset}ms' }},\n"), instance.asked);
    let mut links = String::new();
    for [there, back] in trips {
        let both = [("c1", "s1", there), ("s1", "c1", back)];
        for link in both.map(|(from, to, delay)| format!("{{ from = '{from}', to = '{to}', latency = '{delay}ms' }}")) {
            match next == instance.asked {
                true => links += &format!("{link},"),
                false => timeline += &format!("{{ at = '{next}ms', link = {link} }},\n"),
            }
        }
        timeline += &format!("{{ at = '{next}ms', invoke = 'c1', op.sync = {{}} }},\n");
        next += there + back + PAUSE;
    }
    // With so long a period, the client asks only when it is told to.
    let mut play = Play::of(&format!(
        "protocol = 'clock-sync'\nnodes.client = 1\nconfig.period = '3600s'\npace = '100ms'\nnetwork.link = [{links}]\ntimeline = [{timeline}]"
    ))?;
    let end = next - PAUSE;
    play.run_to(Time(end * MILLI));
    let clock = play.state(CLIENT, "/clock/shown")?.as_u64()? / MILLI;
    Some(Run { play, clock, error: clock.abs_diff(end + offset) })
}

/// The diagram shows the delays and no clocks. The cards show the clocks.
fn scene(run: &Run, picture: PictureKind) -> Scene {
    let mut scene = run.play.scene(picture);
    scene.show.rows = Some(Vec::from_iter((picture == PictureKind::Cards).then(|| "clock".to_owned())));
    scene.show.hides_roles = true;
    scene
}

fn pose(instance: &Instance) -> Option<Problem> {
    let Instance { reply, least, question, .. } = *instance;
    let even = run(instance, &Vec::from_iter(instance.trips.iter().map(|trip| [trip / 2; 2])))?;
    // The error is largest when one way is as fast as it can be.
    let mut lopsided = Vec::new();
    for trip in &instance.trips {
        lopsided.push((*trip, run(instance, &[[least, trip - least]])?));
    }
    let (trip, worst) =
        lopsided.into_iter().reduce(|one, other| if other.1.error < one.1.error { other } else { one })?;

    let (half, clock, error, back) = (trip / 2, even.clock, worst.error, trip - least);
    let time = (Field::of(words("new time", "新的时间"), Quantity::Millis), clock);
    let bound = (Field::of(words("tightest error bound (±)", "最紧的误差界（±）"), Quantity::Tolerance), error);
    let (asked, wording) = match question {
        Question::Time => (vec![time], told!("To what time does c1 set its clock?", "c1 把时钟设为多少？")),
        Question::TimeAndError => (
            vec![time, bound],
            told!(
                "What time does c1 set, and what error bound can it give?",
                "c1 把时钟设为多少？它能给出的误差界是多少？"
            ),
        ),
        Question::Error => (
            vec![bound],
            told!(
                "With the best reply, what error bound can c1 give?",
                "采用最好的那次响应，c1 能给出的误差界是多少？"
            ),
        ),
    };
    let key = Vec::from_iter(asked.iter().map(|(_, millis)| *millis as i64 * 1000));
    Some(Problem {
        given: given(instance),
        figure_in_words: Bilingual::default(),
        question: wording,
        figure: scene(&even, PictureKind::Diagram),
        form: Form::Fields(asked.into_iter().map(|(field, _)| field).collect()),
        right: vec![Answer::Numbers(key.clone())],
        explain: Box::new(move |answer| {
            let typed = *answer.numbers().first()?;
            if question == Question::Time || (question == Question::TimeAndError && typed != key[0]) {
                let sentence = why_time(reply, trip, clock, typed);
                return Some(Explanation {
                    sentence,
                    scene: Scene { look: vec![CLIENT], ..scene(&even, PictureKind::Cards) },
                });
            }
            let first = match question {
                Question::Error => told!(
                    "The shortest round trip, {trip} ms, is best: c1 assumes {half} ms for its reply.",
                    "最短的往返 {trip} ms 最好：c1 假定它的响应用了 {half} ms。"
                ),
                _ => told!("c1 assumes that the reply took {half} ms.", "c1 假定响应用了 {half} ms。"),
            };
            let second = told!(
                "If the request took {least} ms, the reply took {back} ms, and c1 is {back} − {half} = {error} ms behind.",
                "如果请求只用了 {least} ms，响应就用了 {back} ms，c1 便慢了 {back} − {half} = {error} ms。"
            );
            Some(Explanation { sentence: sentences(&[first, second]), scene: scene(&worst, PictureKind::Diagram) })
        }),
    })
}

fn given(instance: &Instance) -> Bilingual {
    let Instance { asked, reply, least, .. } = *instance;
    let (trips, back) = (and(&Vec::from_iter(instance.trips.iter().map(u64::to_string))), asked + instance.trips[0]);
    let mut all = vec![
        told!("c1 sets its clock by Cristian's algorithm.", "c1 用 Cristian 算法校准时钟。"),
        match instance.question {
            Question::Time => told!(
                [trips],
                "It asks s1 for the time. The reply arrives {trips} ms later, and says {reply} ms.",
                "它向 s1 询问时间，{trips} ms 后收到响应，其中的时间是 {reply} ms。"
            ),
            Question::TimeAndError => told!(
                "By its own clock, it asks s1 at {asked} ms, and gets the reply at {back} ms. The reply says {reply} ms.",
                "按它自己的时钟，它在 {asked} ms 询问 s1，在 {back} ms 收到响应，其中的时间是 {reply} ms。"
            ),
            Question::Error => told!(
                [trips],
                "It asks s1 three times, and measures round trips of {trips} ms.",
                "它向 s1 询问三次，测得往返时间为 {trips} ms。"
            ),
        },
        told!("s1 answers at once, and no clock drifts.", "s1 立即响应，时钟都没有漂移。"),
    ];
    match (instance.question, least) {
        (Question::Time, _) => {}
        (_, 0) => all.push(told!(
            "c1 cannot see how a round trip splits into its two ways.",
            "c1 无法知道去程和回程各用了多久。"
        )),
        _ => all.push(told!(
            "Of one-way delays, c1 knows only that they are at least {least} ms.",
            "c1 只知道单程时延至少是 {least} ms。"
        )),
    }
    sentences(&all)
}

fn why_time(reply: u64, trip: u64, clock: u64, typed: i64) -> Bilingual {
    let is_typed = |millis: u64| typed == millis as i64 * 1000;
    let first = if is_typed(reply + trip) {
        told!(
            "s1 read its clock after the request had arrived, so only the way back counts.",
            "s1 在请求到达之后才读时钟，所以只需算上回程。"
        )
    } else if is_typed(reply) {
        told!("s1's clock has gone on while the reply travelled.", "响应在途时，s1 的时钟还在走。")
    } else {
        told!("The round trip takes {trip} ms.", "往返用了 {trip} ms。")
    };
    let second = told!(
        "c1 assumes half the round trip for the reply: {reply} + {trip} / 2 = {clock} ms.",
        "c1 假定响应用了往返时间的一半：{reply} + {trip} / 2 = {clock} ms。"
    );
    sentences(&[first, second])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::practice::tests;

    fn answer(question: Question, time: u64, error: u64) -> Answer {
        let asked = [(Question::Error, time), (Question::Time, error)].into_iter().filter(|(not, _)| *not != question);
        Answer::Numbers(asked.map(|(_, millis)| millis as i64 * 1000).collect())
    }

    #[test]
    fn the_client_adds_half_the_round_trip_and_neither_all_nor_none_of_it() {
        for (Instance { reply, trips, least, question, .. }, problem) in tests::instances(&KIND, instance, pose) {
            let trip = trips.into_iter().min().unwrap();
            assert_eq!(*problem.key(), answer(question, reply + trip / 2, trip / 2 - least));
            assert!(!problem.is_right(&answer(question, reply + trip, trip - least)));
            assert!(!problem.is_right(&answer(question, reply, 0)));
        }
    }

    /// CMU 15-440, fall 2020, midterm, questions 3.2 and 3.3. Times count from 08:06:00.
    #[test]
    fn a_time_and_its_error_are_as_published() {
        let instance =
            Instance { asked: 0, reply: 130_000, trips: vec![400], least: 124, question: Question::TimeAndError };
        assert_eq!(*pose(&instance).unwrap().key(), answer(Question::TimeAndError, 130_200, 76));
    }

    /// Illinois CS425, spring 2023, homework 1, question 2a(i).
    #[test]
    fn the_shortest_round_trip_gives_the_published_bound() {
        let instance =
            Instance { asked: 20, reply: 1000, trips: vec![154, 126, 84], least: 0, question: Question::Error };
        assert_eq!(pose(&instance).unwrap().key().numbers(), [42_000]);
    }
}
