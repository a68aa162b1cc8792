//! Which values can a read of R replicas return?

use crate::practice::draw::Draw;
use crate::practice::play::Play;
use crate::practice::wording::{and, sentences};
use crate::practice::{Answer, Choice, Explanation, Form, Kind, Picks, Pose, Problem, Scene};
use netsplit_protocols::picture::PictureKind;
use netsplit_run::Tree;
use netsplit_sim::{Intervention, NodeId};
use netsplit_text::{Bilingual, told, words};

pub(super) const KIND: Kind = Kind {
    name: "quorum-read",
    title: words("Quorum reads", "Quorum 读"),
    rule: words(
        "A quorum read returns the newest version among R of the N replicas. It is sure to meet one of the W replicas that keep a write only if R + W > N.",
        "Quorum 读返回 N 个副本中 R 个副本里最新的版本。只有 R + W > N 时，它才一定会遇到保存着某次写入的 W 个副本之一。",
    ),
    lesson: "lesson/quorums",
};

pub(super) const POSE: Pose = |draw| pose(&instance(draw)?);

/// A run reaches every such state: each write arrived at the replicas that have it or a later one, which are at least W, and its
/// other copies were lost.
struct Instance {
    /// The value of each version, the oldest first.
    values: Vec<u64>,
    /// For each replica, the place of its version in `values`.
    held: Vec<usize>,
    read: usize,
}

impl Instance {
    fn holders(&self, version: usize) -> Vec<usize> {
        (0..self.held.len()).filter(|replica| self.held[*replica] == version).collect()
    }

    /// W: the latest write has reached no more replicas than it had to.
    fn write(&self) -> usize {
        self.holders(self.values.len() - 1).len()
    }

    fn value(&self, version: usize) -> String {
        format!("[[x={}]]", self.values[version])
    }
}

fn instance(draw: &mut Draw) -> Option<Instance> {
    let count = draw.within(draw.by_size([3..=5, 5..=6, 6..=7])) as usize;
    let versions = draw.within(draw.by_size([2..=3, 3..=3, 4..=4])) as usize;
    let mut values = Vec::from_iter(1..=9);
    draw.shuffle(&mut values);
    values.truncate(versions);
    let mut held = Vec::from_iter(0..versions);
    held.resize_with(count, || draw.index(versions));
    draw.shuffle(&mut held);
    let instance = Instance { values, held, read: 2 + draw.index(count - 2) };
    // People go wrong at the edge of the rule.
    let sum = instance.read + instance.write();
    let is_wanted = match draw.aim(draw.by_size([3, 4, 5])) {
        0 => sum == count + 1,
        1 | 2 => sum == count,
        _ => sum < count,
    };
    is_wanted.then_some(instance)
}

fn start(instance: &Instance) -> Option<Play> {
    let (count, read, write) = (instance.held.len(), instance.read, instance.write());
    let mut file = format!(
        "protocol = 'quorum-kv'\nnodes = {{ node = {count}, client = 1 }}\nnetwork = {{ latency = '10ms' }}\n\
         timeline = [{{ at = '0ms', by-hand = true }}]\n[config]\nreplicas = {count}\nread = {read}\nwrite = {write}\n\
         read-repair = false\nhints = false\ncompare = '0s'\ntick = '10s'\nhurry = '10s'\npatience = '20s'\n[start]\n"
    );
    for (number, version) in (1..).zip(&instance.held) {
        file += &format!("n{number} = {{ value = '{}', version = {} }}\n", instance.values[*version], version + 1);
    }
    Play::of(&file)
}

/// A read that has ended.
struct Read {
    /// The replicas that answered it.
    from: Bilingual,
    version: usize,
    scene: Scene,
}

fn read(instance: &Instance, replicas: &[usize]) -> Option<Read> {
    let (mut play, client) = (start(instance)?, NodeId(instance.held.len() as u16));
    let get = Tree::Map([("key".to_owned(), Tree::Text("x".to_owned()))].into_iter().collect());
    play.act(Intervention::Invoke(client.into(), Tree::Map([("get".to_owned(), get)].into_iter().collect())))?;
    let (mut names, mut look) = (Vec::new(), Vec::new());
    for replica in (0..instance.held.len()).filter(|it| replicas.contains(it)) {
        let node = NodeId(replica as u16);
        play.deliver(client, node)?;
        play.deliver(node, client)?;
        names.push(play.names()[replica].clone());
        look.push(node);
    }
    let answer = play.session.history().pop()?.answer?.2.to_string();
    let version = instance.values.iter().position(|value| answer.contains(&format!("\"{value}\"")))?;
    Some(Read { from: and(&names), version, scene: Scene { look, ..play.scene(PictureKind::Grid) } })
}

fn pose(instance: &Instance) -> Option<Problem> {
    let (count, quorum, write) = (instance.held.len(), instance.read, instance.write());
    let versions = 0..instance.values.len();
    // Any R replicas have the same newest version as some R neighbours in this order, so those are all that need a run.
    let by_age = Vec::from_iter(versions.clone().flat_map(|version| instance.holders(version)));
    let mut reads = Vec::new();
    for replicas in by_age.windows(quorum) {
        reads.push(read(instance, replicas)?);
    }
    let possible = Vec::from_iter(versions.clone().filter(|version| reads.iter().any(|it| it.version == *version)));

    let play = start(instance)?;
    let copies = Vec::from_iter(versions.clone().map(|version| {
        let holders = and(&Vec::from_iter(instance.holders(version).iter().map(|it| play.names()[*it].clone())));
        let (value, number) = (instance.value(version), version + 1);
        told!([holders], "Version {number}, {value}, is at {holders}.", "版本 {number} 是 {value}，在 {holders} 上。")
    }));
    let values = Vec::from_iter(versions.map(|version| instance.value(version)));
    let written = Bilingual::list(&values);
    Some(Problem {
        given: told!(
            [written],
            "N = {count} replicas keep x. It was written in this order: {written}. The last write has reached W = {write} of the replicas, and nothing more is copied. \
             A read returns the newest version among the first R = {quorum} answers, which can come from any replicas.",
            "N = {count} 个副本保存着 x，先后写入的是 {written}。最后一次写入到达了 W = {write} 个副本，此后不再复制。\
             读取返回最先到达的 R = {quorum} 个响应中最新的版本，这些响应可能来自任意副本。"
        ),
        figure_in_words: sentences(&copies),
        question: told!("Which values can the read return?", "这次读取可能返回哪些值？"),
        figure: play.scene(PictureKind::Grid),
        form: Form::Choices(Picks::Set, values.iter().map(|value| Choice::of(told!("{value}", "{value}"))).collect()),
        right: vec![Answer::Picks(possible.clone())],
        explain: Box::new(move |answer| {
            let missed = reads.iter().find(|it| !answer.picks().contains(&it.version));
            let extra = answer.picks().iter().find(|version| !possible.contains(version));
            let Read { from, version, scene } = missed.filter(|_| extra.is_none()).or(reads.first())?;
            // The picture leaves out the versions of replicas that have missed the write.
            let value = told!("{} (version {})", "{}（版本 {}）", values[*version], version + 1);
            let sentence = match (extra, missed) {
                (Some(extra), _) => {
                    let extra = values.get(*extra)?;
                    told!(
                        [from, value],
                        "Any {quorum} replicas include a newer version than {extra}. Even the oldest, {from}, give {value}.",
                        "任意 {quorum} 个副本中都有比 {extra} 新的版本。即使是最旧的 {from}，也会给出 {value}。"
                    )
                }
                (None, Some(_)) if version + 1 < values.len() => told!(
                    [from, value],
                    "If {from} answer first, the newest that the read sees is {value}: {quorum} + {write} is not more than {count}.",
                    "如果 {from} 最先响应，读取见到的最新值就是 {value}：{quorum} + {write} 并不大于 {count}。"
                ),
                (None, Some(_)) => told!(
                    [from, value],
                    "If {from} answer first, the read returns {value}: one copy of the highest version is enough.",
                    "如果 {from} 最先响应，读取就返回 {value}：最高的版本只要有一份就够了。"
                ),
                (None, None) => told!(
                    [from, value],
                    "The {quorum} oldest replicas, {from}, give {value}, and no others give anything older.",
                    "最旧的 {quorum} 个副本 {from} 给出 {value}，其他组合不会给出更旧的值。"
                ),
            };
            Some(Explanation { sentence, scene: scene.clone() })
        }),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::practice::tests::instances;

    /// The highest version in each set of so many replicas.
    fn newest_of_any(held: &[usize], size: usize) -> Answer {
        let sets = (0..1_u32 << held.len()).filter(|set| set.count_ones() as usize == size);
        let newest = sets.filter_map(|set| (0..held.len()).filter(|it| set >> it & 1 == 1).map(|it| held[it]).max());
        Answer::Picks(std::collections::BTreeSet::from_iter(newest).into_iter().collect())
    }

    #[test]
    fn a_read_returns_the_newest_of_any_r_replicas_and_one_less_than_an_overlap_is_not_enough() {
        let all = instances(&KIND, instance, pose);
        let (mut misled, mut fresh, mut any) = (0, 0, 0);
        for (it, problem) in &all {
            assert_eq!(problem.right, [newest_of_any(&it.held, it.read)]);
            let count = problem.key().picks().len();
            assert_eq!(count == 1, it.read + it.write() > it.held.len());
            // Whoever thinks that R + W = N suffices counts one replica too many.
            misled += usize::from(!problem.is_right(&newest_of_any(&it.held, it.read + 1)));
            fresh += usize::from(count == 1);
            any += usize::from(count == it.values.len());
        }
        assert!(misled * 2 > all.len() && fresh * 2 < all.len() && any * 2 < all.len(), "{misled} {fresh} {any}");
    }

    #[test]
    fn two_of_five_can_miss_three() {
        let problem = pose(&Instance { values: vec![1, 2], held: vec![1, 1, 1, 0, 0], read: 2 }).unwrap();
        assert_eq!(problem.key().picks(), [0, 1]);
        assert!(problem.explain(&Answer::Picks(vec![1])).unwrap().sentence.en.contains("n4 and n5"));
    }
}
