//! What the picture shows: each router's table, the routes to one destination, and what updates, advertisements and packets say.

use super::{Distance, Load, Mode, Msg, Op, Packet, Ret, Route, Router, Routing};
use netsplit_common::Arrows;
use netsplit_sim::card::{Card, Content, Item, Row, Words, words};
use netsplit_sim::{NodeId, World, told};

const NO_ROUTE: Words = words("no route", "没有路由");

/// The farthest route comes first: it is the one that counts to infinity.
pub(super) fn router(router: &Router, me: NodeId) -> Card {
    let via = |route: &Route| Item::group([Item::note(words("via", "经")), Item::Node(route.next)]);
    let farthest = router.routes().max_by_key(|(_, route)| route.distance);
    let farthest = farthest.into_iter().flat_map(|(to, route)| [distance(to, route.distance), via(route)]);
    let lost = router.table.iter().filter(|(_, route)| !router.works(route)).map(|(to, _)| Item::Node(*to));
    let last = match router.settings().config.mode {
        Mode::DistanceVector => {
            let hops = router
                .routes()
                .map(|(to, it)| Item::group([Item::Node(to), Item::note(words("via", "经")), Item::Node(it.next)]));
            Row::new(words("next hop", "下一跳"), hops)
        }
        Mode::LinkState => {
            let links = router.database().get(&me).into_iter().flat_map(|own| &own.advertisement.links);
            Row::new(words("links", "链路"), links.copied().map(Item::Node))
        }
    };
    Card::new([
        Row::new(words("farthest", "最远"), farthest),
        Row::new(NO_ROUTE, lost),
        Row::new(words("distance", "距离"), router.routes().map(|(to, route)| distance(to, route.distance))),
        last,
    ])
    .with_requests()
}

/// Each router's next hop towards one destination, and the distance that it believes in.
pub(super) fn routes_to(world: &World<Routing>, to: NodeId) -> Arrows {
    let route = |id: NodeId| world.view(id).and_then(|router| router.table.get(&to).filter(|it| router.works(it)));
    let figure = |id: NodeId| match route(id) {
        _ if id == to => vec![Item::note(words("destination", "目的地"))],
        Some(Route { distance: 1, .. }) => vec![Item::number(1), Item::note(words("hop", "跳"))],
        Some(route) => vec![Item::number(route.distance), Item::note(words("hops", "跳"))],
        None if world.view(id).is_none() => Vec::new(),
        None => vec![Item::number("∞"), Item::note(NO_ROUTE)],
    };
    let hops = world.ids().filter_map(|id| Some((id, route(id)?.next)));
    Arrows::new([Item::note(words("next hop to", "下一跳，目的地为")), Item::Node(to)], hops)
        .with_figures(world.ids().map(|id| (id, Row::new(words("distance", "距离"), figure(id)))))
}

fn distance(to: NodeId, distance: Distance) -> Item {
    let distance = if distance == Distance::MAX { Item::number("∞") } else { Item::number(distance) };
    Item::group([Item::Node(to), Item::note(words(":", ":")), distance])
}

pub(super) fn content(msg: &Msg) -> Content {
    let number = |sequence: u32| Item::note(told!("#{sequence}", "#{sequence}"));
    match msg {
        // The last entry comes first, because that is the one that a liar changes.
        Msg::Update { distances } => {
            Content::new(distances.iter().rev().map(|(to, far)| distance(*to, *far))).heartbeat(true)
        }
        Msg::Hello { .. } => Content::default().heartbeat(true),
        Msg::Advertise { advertisement: it, .. } => {
            let head = [Item::group([Item::Node(it.origin), number(it.sequence)]), Item::note(words("links", "链路"))];
            Content::new(head.into_iter().chain(it.links.iter().copied().map(Item::Node)))
        }
        Msg::Ack { advertisement: it } => Content::new([Item::Node(it.origin), number(it.sequence)]).heartbeat(true),
        Msg::Packet(Packet { to, ttl, load, .. }) => {
            let to = Item::group([Item::note(words("to", "发往")), Item::Node(*to)]);
            match load {
                Load::Data { .. } => {
                    Content::new([to, Item::group([Item::note(words("TTL", "TTL")), Item::number(ttl)])])
                }
                Load::Report { end, .. } => Content::new([to].into_iter().chain(answer(end).into_iter().take(1))),
            }
        }
    }
}

pub(super) fn request(Op::Send { to }: &Op) -> Row {
    Row::new(words("send to", "发往"), [Item::Node(*to)])
}

pub(super) fn answer(ret: &Ret) -> Vec<Item> {
    let (end, hops) = match ret {
        Ret::Arrived { hops } => (Item::yes(words("arrived", "已到达")), hops),
        Ret::NoRoute { hops } => (Item::refusal(NO_ROUTE), hops),
        Ret::Expired { hops } => (Item::refusal(words("expired", "已过期")), hops),
        Ret::Lost => return vec![Item::refusal(words("lost", "已丢失"))],
    };
    vec![end, Item::note(told!("hop {hops}", "第 {hops} 跳"))]
}
