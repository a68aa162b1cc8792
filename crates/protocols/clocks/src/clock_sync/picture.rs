//! The picture of clock synchronisation: how far each clock is ahead or behind, over time.

use super::soft::difference;
use super::{Algorithm, ClockSync, Msg, Nanos, Settings, View};
use netsplit_common::picture::{Gauge, Picture, Ruler, mention};
use netsplit_sim::card::Item;
use netsplit_sim::{Bilingual, NodeId, SharedSort, Time, World, told};

/// More nodes have no room for a lane each.
const MOST: usize = 24;
/// A smaller offset is written as none, in nanoseconds.
const LEAST: u64 = 100_000;
/// A smaller lead is not worth a caption: it is gone before anybody has read that.
const LONG_LEAD: u64 = 5_000_000;

pub(super) fn picture(world: &World<ClockSync>) -> Option<Picture> {
    let settings: &Settings = match world.ids().find_map(|node| world.view(node)).filter(|_| world.size() <= MOST)? {
        View::Server(server) => &server.settings,
        View::Client(client) => client.settings(),
    };
    let (now, period) = (world.now(), settings.config.period);
    let mut ruler = Ruler::new(now, period.scale(4, 1), period.scale(5, 6));
    ruler.gauge = Some(Gauge::Offset);
    ruler.keeps_history = true;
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
        let is_reference = matches!(view, View::Server(_)) && curve[0].1.unsigned_abs() < LEAST;
        lane.note =
            vec![Item::word(if is_reference { told!("time server", "时间服务器") } else { offset(curve[0].1) })];
        clocks.push((curve[0].1, node));
        lane.curves = vec![curve];
    }
    Some(Picture::new(ruler).captioned(caption(world, &clocks)))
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
    clocks.shared_sort();
    clocks.get(clocks.len().saturating_sub(1) / 2).copied().unwrap_or(time.0)
}

fn offset(nanos: i64) -> Bilingual {
    let amount = amount(nanos.unsigned_abs());
    match nanos {
        _ if nanos.unsigned_abs() < LEAST => told!("on time", "准确"),
        0.. => told!("{amount} ahead", "偏快 {amount}"),
        _ => told!("{amount} behind", "偏慢 {amount}"),
    }
}

/// With one decimal below 10 ms.
fn amount(nanos: Nanos) -> String {
    match nanos / 1_000_000 {
        millis @ 0..10 => format!("{millis}.{} ms", nanos / 100_000 % 10),
        millis => format!("{millis} ms"),
    }
}

/// Follows the first client whose clock is yet to be corrected. Without one, it says how well the clocks agree.
fn caption(world: &World<ClockSync>, clocks: &[(i64, NodeId)]) -> Bilingual {
    for &(nanos, node) in clocks {
        let Some(View::Client(client)) = world.view(node) else { continue };
        let (who, offset) = (mention(node), offset(nanos));
        let mut clock = *client.clock();
        clock.look(world.clock(node).read(world.now()));
        if clock.ahead().0 >= LONG_LEAD {
            return told!(
                "{who} must not turn its clock back, so it runs at half speed",
                "{who} 不能回拨时钟，所以让它半速运行"
            );
        }
        if clock.is_set() {
            continue;
        }
        for (_, mail) in world.in_flight() {
            match mail.body {
                Msg::Ask { .. } if mail.name.from == node => {
                    return told!(
                        [offset],
                        "{who} is {offset}, and asks the server for the time",
                        "{who} {offset}，向服务器询问时间"
                    );
                }
                Msg::Tell { .. } if mail.name.to == node => {
                    return told!(
                        "The server sends {who} the time to set its clock by",
                        "服务器把时间发给 {who}，供它校准时钟"
                    );
                }
                _ => {}
            }
        }
        return told!([offset], "{who} is {offset}: no answer has corrected it yet", "{who} {offset}，尚未得到校正");
    }
    for &(nanos, node) in clocks {
        if let Some(View::Server(server)) = world.view(node)
            && server.settings.config.algorithm != Algorithm::Berkeley
            && nanos.unsigned_abs() >= LONG_LEAD
        {
            let (who, offset) = (mention(node), offset(nanos));
            return told!([offset], "The time servers disagree: {who} is {offset}", "时间服务器不一致：{who} {offset}");
        }
    }
    let apart = clocks.iter().max().zip(clocks.iter().min()).map_or(0, |(most, least)| most.0.abs_diff(least.0));
    if apart < LEAST {
        return told!(
            "The clients have taken the server's time: all clocks agree",
            "各客户端都已按服务器校准，所有时钟一致"
        );
    }
    told!("The clocks are up to {} apart", "时钟最多相差 {}", amount(apart))
}
