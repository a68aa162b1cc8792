//! The picture of membership: who thinks what of whom, and who pings whom.

use super::{Membership, Msg, Phase, Status, Timer};
use netsplit_common::picture::{Cell, Emphasis, Grid, Picture, mention};
use netsplit_sim::card::{Item, words};
use netsplit_sim::{Bilingual, NodeId, World, told};

/// A larger group has no room for a cell for each pair.
const MOST: usize = 40;
/// A larger group has no room for the column of pings.
const MOST_WITH_PINGS: usize = 8;

pub(super) fn picture(world: &World<Membership>) -> Option<Picture> {
    if world.size() > MOST {
        return None;
    }
    let has_pings = world.size() <= MOST_WITH_PINGS;
    let pings = has_pings.then(|| vec![Item::word(words("ping", "探测"))]);
    let heads = pings.into_iter().chain(world.ids().map(|node| vec![Item::Node(node)]));
    let mut grid = Grid::new(words("thinks of", "如何看待"), heads);
    let columns = grid.columns.len();
    for node in world.ids() {
        if world.view(node).is_some_and(|member| member.phase() == Phase::Outside) {
            grid.add_row(node, [Cell::new([Item::note(words("is no member", "不是成员"))]).spanning(columns)]);
        } else {
            let opinions = world.ids().map(|other| cell(opinion(world, node, other)));
            grid.add_row(node, has_pings.then(|| probe(world, node)).into_iter().chain(opinions));
        }
    }
    Some(Picture::new(grid).captioned(caption(world)))
}

/// Whom a member pings: for another member, or else for itself.
fn probe(world: &World<Membership>, node: NodeId) -> Cell {
    let Some(member) = world.view(node) else { return Cell::new([]) };
    let pings = |target| Item::group([Item::note(words("pings", "探测")), Item::Node(target)]);
    let indirect = world.in_flight().find_map(|(_, mail)| match mail.body {
        Msg::Ping { asker, .. } if mail.name.from == node && asker != node => Some((mail.name.to, asker)),
        _ => None,
    });
    let helper = world.in_flight().find_map(|(_, mail)| match mail.body {
        Msg::PingReq { .. } if mail.name.from == node => Some(mail.name.to),
        Msg::Ping { asker, .. } if asker == node && mail.name.from != node => Some(mail.name.from),
        _ => None,
    });
    match (indirect, member.probe) {
        (Some((target, asker)), _) => Cell::new([pings(target), Item::note(words("for", "代替")), Item::Node(asker)]),
        (_, Some(target)) if world.timers(node).any(|(timer, ..)| timer == Timer::Ack) => Cell::new([pings(target)]),
        (_, Some(target)) => {
            let silent = Item::group([Item::Node(target), Item::note(words("is silent", "没有响应"))]);
            let asks = helper.map(|it| [Item::note(words("so it asks", "于是求助")), Item::Node(it)]);
            Cell::new([silent].into_iter().chain(asks.into_iter().flatten()))
        }
        _ => Cell::new([]),
    }
}

/// A node that is down or no member has no opinion.
fn opinion(world: &World<Membership>, node: NodeId, of: NodeId) -> Option<Status> {
    let member = world.view(node).filter(|member| node != of && member.phase() != Phase::Outside)?;
    Some(member.table().get(of)?.status)
}

fn cell(status: Option<Status>) -> Cell {
    match status {
        None => Cell::new([]),
        Some(Status::Active) => Cell::new([Item::yes(words("active", "活跃"))]),
        Some(Status::Suspect) => Cell::new([Item::word(words("suspect", "可疑"))]).with(Emphasis::Warning),
        Some(Status::Failed) => Cell::new([Item::no(words("failed", "失效"))]).with(Emphasis::Alarm),
        Some(Status::Left) => Cell::new([Item::note(words("left", "已离开"))]),
    }
}

/// Compares the opinions of one node with the truth: of one that somebody is wrong about, or else of a crashed one.
fn caption(world: &World<Membership>) -> Bilingual {
    let count = |of, status| world.ids().filter(|node| opinion(world, *node, of) == Some(status)).count();
    let facts = |of| {
        (world.view(of).is_some(), count(of, Status::Active), count(of, Status::Suspect), count(of, Status::Failed))
    };
    let sentence = |of: NodeId| {
        let (name, (is_up, active, suspect, failed)) = (mention(of), facts(of));
        let (all, doubt) = (active + suspect + failed, suspect + failed);
        Some(match is_up {
            true if doubt > 0 => (
                0,
                told!(
                    "{name} is running, but {doubt} of {all} doubt it",
                    "{name} 仍在运行，但 {all} 个成员中有 {doubt} 个怀疑它"
                ),
            ),
            false if failed < all => (
                1,
                told!(
                    "{name} has crashed: {suspect} of {all} suspect it, and {failed} are sure",
                    "{name} 已崩溃：{all} 个成员中 {suspect} 个怀疑，{failed} 个确定"
                ),
            ),
            false if all > 0 => {
                (2, told!("{name} has crashed, and everybody knows it", "{name} 已崩溃，所有成员都已知道"))
            }
            _ => return None,
        })
    };
    let first = world.ids().filter_map(sentence).min_by_key(|(rank, _)| *rank);
    first.map_or_else(
        || told!("Members ping each other to learn who is alive", "成员互相探测，以得知谁还存活"),
        |(_, text)| text,
    )
}
