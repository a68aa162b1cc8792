//! The picture of the failure detector: the heartbeats that one node hears, and each silence rising to its limit.

use super::{FailureDetection, Method, Timer};
use netsplit_common::picture::{Emphasis, Gauge, Interval, Picture, Ruler, mention};
use netsplit_sim::card::{Item, words};
use netsplit_sim::{Bilingual, NodeId, Time, World, told};

/// More nodes have no room for a lane each.
const MOST: usize = 24;

/// It shows what the first running node hears.
pub(super) fn picture(world: &World<FailureDetection>) -> Option<Picture> {
    let (watcher, view) =
        world.ids().find_map(|node| Some((node, world.view(node)?))).filter(|_| world.size() <= MOST)?;
    let (now, config, clock) = (world.now(), &view.settings().config, world.clock(watcher));
    let longest = config.timeout.max(config.period.scale(3, 1));
    let mut ruler = Ruler::new(now, longest.scale(3, 1), longest.scale(5, 4));
    (ruler.gauge, ruler.keeps_history) = (Some(Gauge::Limit), true);
    for node in world.ids() {
        let lane = ruler.lane(node);
        if node == watcher {
            lane.note = vec![Item::note(words("listens to the others", "监听其他节点"))];
            continue;
        }
        let Some(peer) = view.peers().get(&node) else { continue };
        let silence = clock.read(now).since(peer.arrivals.latest);
        lane.arrivals = Some((Some(node), watcher));
        let name = match config.method {
            Method::Timeout => words("timeout", "超时"),
            _ => words("learned timeout", "学到的超时"),
        };
        let limit = Item::group([Item::note(name), Item::Span(peer.arrivals.patience(config))]);
        lane.note = vec![Item::note(words("silent", "静默")), Item::Span(silence), limit];
        if peer.suspected {
            let (label, emphasis) = match world.view(node) {
                Some(_) => (Item::no(words("suspected, but up", "被怀疑，但仍在运行")), Emphasis::Alarm),
                None => (Item::word(words("suspected", "被怀疑")), Emphasis::Warning),
            };
            lane.bars = vec![Interval::new(now, Time::NEVER, [label]).with(emphasis)];
        } else if let Some((.., due)) = world.timers(watcher).find(|(timer, ..)| *timer == Timer::Silence(node)) {
            let heard = Time(now.0.saturating_sub(clock.world_span(silence).0));
            lane.curves = vec![vec![(heard.min(due), 0), (due, 1_000)]];
        }
    }
    Some(Picture::new(ruler).captioned(caption(world, watcher)))
}

/// Compares the watcher's opinions with the truth. If there is nothing to say of them, it names another node's suspicion.
fn caption(world: &World<FailureDetection>, watcher: NodeId) -> Bilingual {
    let suspects = |node: NodeId| world.view(node).into_iter().flat_map(|view| view.suspects());
    let is_down = |node: &NodeId| world.view(*node).is_none();
    let wrong = suspects(watcher).find(|node| !is_down(node)).map(mention);
    let right = suspects(watcher).find(is_down).map(mention);
    let mut trusted = world.neighbours(watcher).iter().filter(|node| suspects(watcher).all(|it| it != **node));
    let unnoticed = trusted.find(|node| is_down(node)).map(|node| mention(*node));
    let who = mention(watcher);
    match (wrong, right, unnoticed) {
        (Some(wrong), Some(right), _) => told!(
            "{who} suspects {right} and {wrong}, but {wrong} has not crashed",
            "{who} 怀疑 {right} 和 {wrong}，但 {wrong} 并未崩溃"
        ),
        (Some(wrong), ..) => told!("{who} suspects {wrong}, which has not crashed", "{who} 怀疑 {wrong}，但它并未崩溃"),
        (.., Some(down)) => told!("{down} has crashed, but {who} still trusts it", "{down} 已崩溃，但 {who} 仍信任它"),
        (_, Some(right), _) => told!("{right} has crashed, and {who} suspects it", "{right} 已崩溃，{who} 怀疑它"),
        _ => match world.ids().find_map(|node| Some((mention(node), mention(suspects(node).next()?)))) {
            Some((other, whom)) => {
                told!(
                    "{who} suspects nobody, but {other} suspects {whom}",
                    "{who} 不怀疑任何节点，但 {other} 怀疑 {whom}"
                )
            }
            None if world.view(watcher).is_some_and(|it| it.settings().config.method != Method::Timeout) => {
                told!(
                    "{who} learns each timeout from the heartbeats, and suspects nobody",
                    "{who} 根据心跳学习各个超时时间，不怀疑任何节点"
                )
            }
            None => told!("{who} listens for heartbeats, and suspects nobody", "{who} 监听心跳，不怀疑任何节点"),
        },
    }
}
