//! The picture of clock synchronisation: how far each clock is ahead or behind, over time.

use super::soft::difference;
use super::{Algorithm, ClockSync, Nanos, Settings, View};
use netsplit_common::picture::{Gauge, Picture, Ruler, mention};
use netsplit_sim::card::{Item, words};
use netsplit_sim::{Bilingual, NodeId, Time, World, told};

/// More nodes have no room for a lane each.
const MOST: usize = 24;
/// A smaller offset is written as none, in nanoseconds.
const LEAST: u64 = 100_000;

pub(super) fn picture(world: &World<ClockSync>) -> Option<Picture> {
    let settings: &Settings = match world.ids().find_map(|node| world.view(node)).filter(|_| world.size() <= MOST)? {
        View::Server(server) => &server.settings,
        View::Client(client) => client.settings(),
    };
    let (now, period) = (world.now(), settings.config.period);
    let mut ruler = Ruler::new(now, period.scale(4, 1), period.scale(7, 4));
    (ruler.gauge, ruler.keeps_history, ruler.legend) = (Some(Gauge::Offset), true, legend(settings));
    // The curve bends where a slowed clock has caught up, so its next points are close together.
    let times = [0, 1, 2, 4, 8, 16, 64].map(|eighths| now + period.scale(eighths, 8));
    let references = times.map(|time| reference(world, settings, time));
    let mut clocks = Vec::new();
    // With the servers among the clients, their arrows cross fewer lanes.
    let (servers, clients): (Vec<NodeId>, Vec<NodeId>) = world.ids().partition(|node| settings.servers.contains(node));
    let (above, below) = clients.split_at(clients.len() / 2);
    for node in [above, &servers[..], below].concat() {
        let lane = ruler.lane(node);
        lane.arrivals = (!settings.servers.contains(&node)).then_some((None, node));
        let Some(view) = world.view(node) else { continue };
        let offsets = times.iter().zip(references).map(|(time, it)| (*time, difference(it, shown(world, node, *time))));
        let curve: Vec<(Time, i64)> = offsets.collect();
        lane.note = offset(curve[0].1).into_iter().chain(remark(view, world.clock(node).read(now))).collect();
        clocks.push((curve[0].1, node));
        lane.curves = vec![curve];
    }
    Some(Picture::new(ruler).captioned(caption(&clocks)))
}

/// What a node's clock will show if nothing happens. The machine's clock goes on while the node is down.
fn shown(world: &World<ClockSync>, node: NodeId, time: Time) -> Nanos {
    let machine = world.clock(node).read(time);
    world.view(node).map_or(machine.0, |view| view.clock().at(machine))
}

/// What the clocks are compared with: the median of the time servers. Berkeley has none, so there it is true time.
fn reference(world: &World<ClockSync>, settings: &Settings, time: Time) -> Nanos {
    let servers = settings.servers.iter().filter(|_| settings.config.algorithm != Algorithm::Berkeley);
    let mut clocks: Vec<Nanos> = servers.map(|server| shown(world, *server, time)).collect();
    clocks.sort_unstable();
    clocks.get(clocks.len().saturating_sub(1) / 2).copied().unwrap_or(time.0)
}

/// That a clock runs at half speed, or else that it is a server's.
fn remark(view: View, machine: Time) -> Option<Item> {
    let mut clock = *view.clock();
    clock.look(machine);
    if clock.ahead().0 >= LEAST {
        return Some(Item::note(words("(at half speed)", "（半速运行）")));
    }
    matches!(view, View::Server(_)).then(|| Item::note(words("(time server)", "（时间服务器）")))
}

fn legend(settings: &Settings) -> Bilingual {
    match settings.config.algorithm {
        Algorithm::Berkeley => told!(
            "Above its line, a clock is ahead of true time. Each tick is a message from the server.",
            "曲线高于横线，表示时钟比真实时间快。每个刻度是服务器的一条消息。"
        ),
        Algorithm::Cristian | Algorithm::Ntp => told!(
            "A clock drifts ahead (above its line) or behind, until a server's answer corrects it.",
            "时钟会漂移，偏快（高于横线）或偏慢，直到服务器的响应校正它。"
        ),
    }
}

fn offset(nanos: i64) -> Vec<Item> {
    let side = match nanos {
        _ if nanos.unsigned_abs() < LEAST => return vec![Item::word(words("on time", "准确"))],
        0.. => words("ahead", "偏快"),
        _ => words("behind", "偏慢"),
    };
    vec![Item::number(amount(nanos.unsigned_abs())), Item::note(side)]
}

/// With one decimal below 10 ms.
fn amount(nanos: Nanos) -> String {
    match nanos / 1_000_000 {
        millis @ 0..10 => format!("{millis}.{} ms", nanos / 100_000 % 10),
        millis => format!("{millis} ms"),
    }
}

/// Names the two running clocks that are furthest apart.
fn caption(clocks: &[(i64, NodeId)]) -> Bilingual {
    match clocks.iter().max().zip(clocks.iter().min()) {
        Some(((most, first), (least, last))) if most.abs_diff(*least) >= LEAST => {
            let (first, last, apart) = (mention(*first), mention(*last), amount(most.abs_diff(*least)));
            told!(
                "The clock of {first} is {apart} ahead of the clock of {last}",
                "{first} 的时钟比 {last} 的快 {apart}"
            )
        }
        _ => told!("All running clocks show the same time", "所有运行中的时钟都显示相同的时间"),
    }
}
