//! Which way does a lookup take round a Chord ring?

use crate::practice::draw::Draw;
use crate::practice::play::Play;
use crate::practice::wording::and;
use crate::practice::{Answer, Choice, Explanation, Form, Kind, Picks, Pose, Problem, Scene};
use netsplit_protocols::picture::PictureKind;
use netsplit_sim::{NodeId, Span, Time};
use netsplit_text::{Bilingual, told, words};

pub(super) const KIND: Kind = Kind {
    name: "chord-lookup",
    title: words("Chord lookups", "Chord 查找"),
    rule: words(
        "In Chord, a node's successor owns the keys after that node, up to its own id. \
         For any other key, the node passes the lookup to its finger that is closest before the key.",
        "在 Chord 中，从某节点之后到其后继（含）为止的键由后继负责。对于其他键，节点把查找交给位于键之前、离键最近的指针。",
    ),
    lesson: "chord/fingers",
};

pub(super) const POSE: Pose = |draw| pose(&instance(draw)?);

/// Milliseconds: when the lookup begins, and how long a hop takes.
const HOP: u64 = 10;

struct Instance {
    bits: u32,
    /// In ascending order.
    ids: Vec<u64>,
    /// The place of the node that is asked.
    origin: usize,
    key: u64,
}

fn instance(draw: &mut Draw) -> Option<Instance> {
    let (bits, count) = draw.by_size([(4, 5), (5, 7), (6, 10)]);
    // One node in each part of the ring, so that there is room to draw them all.
    let part = |nth: u64| (nth << bits) / count;
    let ids = Vec::from_iter((0..count).map(|nth| draw.within(part(nth)..=part(nth + 1) - 2)));
    let (origin, key) = (draw.index(ids.len()), draw.within(0..=(1 << bits) - 1));
    let passed = (ids.iter().filter(|id| **id < key).count() + ids.len() - 1 - origin) % ids.len();
    // Books differ on a finger that hits the key exactly, and on whether the first node notices that the key is its own.
    let is_clear = !ids.contains(&key) && passed + 1 < ids.len();
    // A finger that starts exactly at the key owns it by definition, so people would rightly skip the node before the key.
    let before = ids[(origin + passed) % ids.len()];
    let has_shortcut = ids.iter().any(|id| *id != before && (key.wrapping_sub(*id) % (1 << bits)).is_power_of_two());
    (is_clear && !has_shortcut && passed >= draw.by_size([1, 3, 5])).then_some(Instance { bits, ids, origin, key })
}

fn start(Instance { bits, ids, origin, key }: &Instance) -> Option<Play> {
    let mut file = format!(
        "protocol = 'chord'\nnodes = {{ node = {} }}\nnetwork = {{ latency = '{HOP}ms' }}\n\
         config = {{ start-with-fingers = true, period = '1s' }}\n\
         [[timeline]]\nat = '{HOP}ms'\ninvoke = 'n{}'\nop = {{ lookup = {{ key = {key} }} }}\n[start]\nbits = {bits}\n",
        ids.len(),
        origin + 1
    );
    for (number, id) in (1..).zip(ids) {
        file += &format!("n{number} = {{ id = {id} }}\n");
    }
    Play::of(&file)
}

/// A node's different fingers, clockwise from its successor.
fn fingers(play: &Play, node: usize) -> Option<Vec<usize>> {
    let (id, names) = (NodeId(node as u16), play.names());
    let known = format!("{}{}", play.state(id, "/successors/0")?, play.state(id, "/fingers")?);
    let clockwise = (1..names.len()).map(|ahead| (node + ahead) % names.len());
    Some(clockwise.filter(|other| known.contains(&format!("\"{}\"", names[*other]))).collect())
}

fn pose(instance: &Instance) -> Option<Problem> {
    let Instance { bits, ref ids, origin, key } = *instance;
    let mut play = start(instance)?;
    let names = Vec::from_iter(ids.iter().map(|id| format!("N{id}")));
    let ring = |play: &Play, look: usize| {
        let mut scene = Scene { look: vec![NodeId(look as u16)], ..play.scene(PictureKind::Ring) };
        scene.show.names = (0..).zip(&names).map(|(node, name)| (NodeId(node), told!("{name}", "{name}"))).collect();
        scene
    };
    let figure = ring(&play, origin);

    // Each node on the way, with its fingers, and the moment at which the lookup has left it.
    let (mut path, mut steps) = (vec![origin], Vec::new());
    loop {
        let at = *path.last()?;
        play.run_to(Time::ZERO + Span::millis(HOP * path.len() as u64));
        let next = play.session.in_flight().into_iter().find(|mail| mail.tag.name == "find_successor");
        let Some(next) = next else { break };
        steps.push((fingers(&play, at)?, ring(&play, at)));
        path.push(next.name.to.index());
    }
    play.run_to(Time::ZERO + Span::millis(HOP * (path.len() as u64 + 1)));
    let answer = play.session.history().pop()?.answer?.2.to_string();
    let owner = play.names().iter().position(|name| answer.contains(&format!("\"{name}\"")))?;
    let end = ring(&play, owner);
    path.push(owner);

    let (first, last) = (&names[origin], (1_u64 << bits) - 1);
    let distances = Vec::from_iter((0..bits).map(|it| (1 << it).to_string())).join(", ");
    let all = Bilingual::list(&names);
    Some(Problem {
        given: told!(
            "A Chord ring has the ids 0 to {last}. A node's fingers are the first nodes at or after its id plus {distances}. \
             It passes a lookup to its last finger before the key; if there is none, its successor owns the key. {first} looks up key {key}.",
            "Chord 环上的 id 是 0 到 {last}。节点的指针是自身 id 分别加 {distances} 后，位于该处或其后的第一个节点。\
             节点把查找交给键之前的最后一个指针；若没有这样的指针，该键就由其后继负责。{first} 查找键 {key}。"
        ),
        figure_in_words: told!([all], "The nodes are {all}.", "节点有 {all}。"),
        question: told!(
            "Give the lookup's path, ending with the key's owner.",
            "请给出查找的路径，以负责该键的节点结尾。"
        ),
        figure,
        form: Form::Choices(
            Picks::Sequence,
            (0..ids.len()).map(|node| Choice::node(NodeId(node as u16), &names)).collect(),
        ),
        // People list the first node, or leave it out.
        right: vec![Answer::Picks(path.clone()), Answer::Picks(path[1..].to_vec())],
        explain: Box::new(move |answer| {
            let picks = answer.picks().strip_prefix(&[origin]).unwrap_or(answer.picks());
            let hop = picks.iter().zip(&path[1..]).take_while(|(picked, next)| picked == next).count();
            let Some((fingers, scene)) = steps.get(hop) else {
                let (before, owner) = (&names[path[path.len() - 2]], &names[owner]);
                let sentence = told!(
                    "Key {key} lies between {before} and its successor {owner}. So {owner} owns it, and the path ends there.",
                    "键 {key} 位于 {before} 与其后继 {owner} 之间。所以它由 {owner} 负责，路径到此结束。"
                );
                return Some(Explanation { sentence, scene: end.clone() });
            };
            let (at, next) = (&names[path[hop]], &names[path[hop + 1]]);
            let known = and(&Vec::from_iter(fingers.iter().map(|it| names[*it].clone())));
            let place = |node: usize| fingers.iter().position(|it| *it == node);
            let sentence = match picks.get(hop).filter(|it| place(**it) > place(path[hop + 1])) {
                Some(beyond) => told!(
                    "{at}'s finger {} is past key {key}. The lookup goes to the last finger before the key, which is {next}.",
                    "{at} 的指针 {} 越过了键 {key}。查找要交给键之前的最后一个指针，即 {next}。",
                    names[*beyond]
                ),
                None => told!(
                    [known],
                    "{at} knows only {known}. Of these, {next} is closest before key {key}.",
                    "{at} 只知道 {known}。其中位于键 {key} 之前且最近的是 {next}。"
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

    /// The path by the paper's rule, or if each node takes the finger that is nearest to the key on either side.
    fn path(it: &Instance, may_pass: bool) -> Answer {
        let (size, mut path) = (1 << it.bits, vec![it.origin]);
        let owner = |id: u64| it.ids.iter().position(|node| *node >= id % size).unwrap_or(0);
        let left = |node: &usize| (it.key + size - it.ids[*node]) % size;
        while let Some(at) = path.last().copied().filter(|at| *at != owner(it.key)) {
            let fingers = Vec::from_iter((0..it.bits).map(|power| owner(it.ids[at] + (1 << power))));
            let closest = fingers.iter().copied().filter(|node| left(node) < left(&at)).min_by_key(left);
            let passing = Some(owner(it.key)).filter(|node| may_pass && fingers.contains(node));
            path.push(passing.or(closest).unwrap_or(fingers[0]));
        }
        Answer::Picks(path)
    }

    #[test]
    fn a_lookup_takes_the_closest_finger_before_the_key() {
        let all = instances(&KIND, instance, pose);
        let (mut passing, mut direct) = (0, 0);
        for (it, problem) in &all {
            assert_eq!(*problem.key(), path(it, false));
            let is_start =
                |node: &usize| (0..it.bits).any(|power| (it.ids[*node] + (1 << power)) % (1 << it.bits) == it.key);
            assert!(!problem.key().picks().iter().rev().skip(2).any(is_start));
            passing += usize::from(!problem.is_right(&path(it, true)));
            direct += usize::from(problem.key().picks().len() == 3);
        }
        assert!(passing * 2 > all.len() && direct * 10 < all.len() * 6, "{passing} {direct} of {}", all.len());
    }

    /// Illinois ECE 428, spring 2023, homework 5, questions 2a and 2b.
    #[test]
    fn fingers_and_paths_are_as_published() {
        let ids = vec![
            209, 1759, 2233, 2434, 2775, 4302, 4540, 4544, 6112, 6769, 7590, 8027, 8184, 10146, 10636, 10810, 11147,
            11841, 12250, 13178, 13669, 14157, 14551, 15221, 15250, 15392, 15470, 16201, 20094, 21557, 22474, 22716,
            22820, 23935, 24147, 24317, 24568, 24613, 25282, 25336, 26674, 26844, 29578, 29696, 31216, 31398, 31766,
            32172, 32214, 32507, 32608, 33101, 33584, 36073, 36176, 36470, 38061, 38362, 38700, 39140, 39905, 40363,
            40804, 41615, 44296, 44784, 45204, 47061, 47825, 48410, 49032, 49466, 49990, 50922, 51135, 51946, 52019,
            52775, 52943, 53326, 53576, 54199, 56746, 57346, 57419, 57879, 58167, 58587, 58897, 60500, 60756, 60813,
            62387, 62801, 63008, 63489, 64822, 65065, 65198, 65376,
        ];
        let of = |places: &[usize]| Vec::from_iter(places.iter().map(|place| ids[*place]));
        let lookup = |key| Instance { bits: 16, ids: ids.clone(), origin: 29, key };
        let known = fingers(&start(&lookup(0)).unwrap(), 29).unwrap();
        assert_eq!(of(&known), [22474, 22716, 23935, 26674, 31216, 38061, 56746]);
        assert_eq!(of(pose(&lookup(10100)).unwrap().key().picks()), [21557, 56746, 8027, 8184, 10146]);
        assert_eq!(of(pose(&lookup(52500)).unwrap().key().picks()), [21557, 38061, 47061, 51946, 52019, 52775]);
    }
}
