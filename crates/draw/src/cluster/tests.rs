//! Tests of the cluster view's layout and hit testing.

use super::own_picture_tests::laid_out;
use super::*;
use crate::fixture::{glance, look, runs, speaking};
use netsplit_run::edit::{Change, edit};
use netsplit_run::{Session, gallery, open};
use netsplit_sim::{Intervention, Target, Time};

const SLOW: &str = "[network]\nlatency = \"40ms\"";

fn view(session: &dyn Session) -> ClusterView {
    let mut view = ClusterView::new();
    view.layout(840.0, 460.0, session);
    view.frame(&glance(session, &look(session), 1_000.0));
    view
}
fn node(n: u16) -> Target {
    Target::Node(NodeId(n))
}

#[test]
fn nodes_messages_and_links_are_found_where_they_are_drawn() {
    for mut session in speaking(SLOW) {
        let later = Time(session.cursor().time.0 + 20_000_000);
        session.advance(later, 1_000);
        let view = view(&*session);
        for id in (0..session.names().len() as u16).map(NodeId) {
            let (x, y) = view.position(id);
            assert_eq!(view.hit(x, y), Some(Thing::Node(id)));
        }
        for spot in view.mail.spots.iter().filter(|spot| !spot.has_arrived) {
            assert!(matches!(view.hit(spot.at.x, spot.at.y), Some(Thing::Message(..) | Thing::Node(_))));
        }
        assert!(!view.mail.spots.is_empty());
        let link = view.links.shown().next().expect("a run has links");
        let lane = view.lane(link.0, link.1).expect("its nodes are there");
        let found: Vec<_> = (1..20).filter_map(|n| view.link_at(lane.at(f64::from(n) / 20.0))).collect();
        assert!(found.contains(&Thing::Link(link.0, link.1)));
        assert_eq!(view.hit(-50.0, -50.0), None);
    }
}

#[test]
fn dragged_nodes_stay_in_the_picture_and_where_they_were_put() {
    for session in runs("", 0) {
        let mut view = view(&*session);
        let size = view.size;
        view.drag(NodeId(1), 9_999.0, size.y / 2.0);
        assert_eq!(view.position(NodeId(1)), (size.x - view.radius(), size.y / 2.0));
        let x = size.x / 2.0 + 5.0;
        view.drag(NodeId(1), x, size.y / 2.0);
        let places = view.places();
        view.layout(420.0, 230.0, &*session);
        let halved = view.position(NodeId(1));
        assert!((halved.0 - 420.0 * x / size.x).abs() < 1.0 && (halved.1 - 115.0).abs() < 1.0);
        let mut other = ClusterView::new();
        other.set_places(&places);
        other.layout(840.0, 460.0, &*session);
        assert!((other.position(NodeId(1)).0 / other.size.x - x / size.x).abs() < 0.002);
        other.set_places(&[(NodeId(60_000), 5_000, 0)]);
        other.drag(NodeId(60_000), 1.0, 1.0);
        assert_ne!(other.position(NodeId(1)).0, x);
    }
}

#[test]
fn the_sides_of_a_partition_move_together_and_stay_when_it_ends() {
    for mut session in runs("", 0).into_iter().filter(|session| session.names().len() >= 4) {
        let mut view = view(&*session);
        let seats = |view: &ClusterView| view.nodes.iter().map(|node| node.at).collect::<Vec<_>>();
        session.intervene(Intervention::Partition(vec![vec![node(0), node(2)]])).expect("there are such nodes");
        let now = look(&*session);
        view.another_future();
        assert!(view.frame(&glance(&*session, &now, 2_000.0)));
        assert!(view.frame(&glance(&*session, &now, 9_000.0)), "a late frame ends the fade");
        let before = seats(&view);
        assert_eq!(view.sides.strength, 1.0);
        let on_ground = |id: &NodeId| view.sides.division.side_at(view.nodes[id.index()].at) == Some(1);
        assert_eq!(view.ids().filter(on_ground).collect::<Vec<_>>(), [NodeId(0), NodeId(2)]);
        let can_move = view.topology == Topology::Mesh && view.grounds.is_empty();
        assert!(view.sides.borders.len() == 1 || !can_move, "{}", session.about().name);
        session.intervene(Intervention::Heal).expect("healing always works");
        let now = look(&*session);
        view.frame(&glance(&*session, &now, 10_000.0));
        assert!(!view.sides.borders.is_empty(), "it fades");
        view.frame(&glance(&*session, &now, 10_200.0));
        assert_eq!((seats(&view), view.sides.borders.len()), (before, 0));
    }
}

#[test]
fn a_mesh_shows_idle_links_only_at_the_pointer_and_in_the_editor() {
    for session in runs("", 0).into_iter().filter(|session| session.scenario().topology == Topology::Mesh) {
        let (mut view, first) = (view(&*session), NodeId(0));
        assert_eq!(view.idle_links(None), []);
        assert_eq!(view.idle_links(Some(first)).len(), session.neighbours(first).len());
        view.editing = true;
        assert_eq!(view.idle_links(None), view.links.shown().collect::<Vec<_>>());
    }
}

#[test]
fn a_seat_does_not_depend_on_the_moment() {
    for mut session in runs("", 0) {
        let mut early = view(&*session);
        session.advance(Time(1_500_000_000), 20_000);
        let late = view(&*session);
        // Only the room that the data needs may move a seat.
        (early.demand, early.needs_captions) = (late.demand, late.needs_captions);
        early.layout(840.0, 460.0, &*session);
        for id in (0..session.names().len() as u16).map(NodeId) {
            assert_eq!(early.nodes[id.index()].at, late.nodes[id.index()].at, "{}", session.about().name);
        }
    }
}

#[test]
fn a_changed_network_keeps_those_who_stay_and_shows_them_to_their_seats() {
    for session in runs("", 0) {
        let (mut view, count) = (view(&*session), session.names().len() as u16);
        let change = Change::Add { part: session.parts()[0], beside: None };
        let edited = edit(session.scenario(), &change).expect("there is such a part");
        let before = view.position(NodeId(0));
        view.renumber(&edited.before);
        let Ok(grown) = open(edited.scenario) else { continue };
        view.layout(840.0, 460.0, &*grown);
        let now = look(&*grown);
        view.frame(&glance(&*grown, &now, 2_000.0));
        assert_eq!(view.position(NodeId(0)), before, "nothing jumps");
        view.frame(&glance(&*grown, &now, 2_200.0));
        let afresh = self::tests::view(&*grown);
        for id in (0..count + 1).map(NodeId) {
            assert_eq!(view.position(id), afresh.position(id));
        }
    }
}

#[test]
fn where_people_have_arranged_the_nodes_a_new_one_finds_room() {
    for session in runs("", 0) {
        let mut view = view(&*session);
        view.pin();
        let change = Change::Add { part: session.parts()[0], beside: None };
        let edited = edit(session.scenario(), &change).expect("there is such a part");
        let new = edited.before.iter().position(Option::is_none).expect("somebody is new");
        view.renumber(&edited.before);
        let Ok(grown) = open(edited.scenario) else { continue };
        view.layout(840.0, 460.0, &*grown);
        view.frame(&glance(&*grown, &look(&*grown), 2_000.0));
        let rect = |id: usize| view.rect(NodeId(id as u16)).expect("it is there");
        let mut others = (0..edited.before.len()).filter(|id| *id != new);
        assert!(others.all(|id| !rect(id).overlaps(rect(new))), "{}", session.about().name);
    }
}

#[test]
fn what_is_lost_leaves_a_cross_until_the_run_goes_back() {
    for mut session in speaking(SLOW) {
        let mut view = view(&*session);
        let name = session.in_flight()[0].name;
        let dropped = session.intervene(Intervention::Drop(name)).expect("it is in flight");
        let now = look(&*session);
        for wall_ms in [1_020.0, 60_000.0] {
            view.frame(&glance(&*session, &now, wall_ms));
            assert_eq!(
                view.losses.all.iter().map(|loss| (loss.message.name, loss.count)).collect::<Vec<_>>(),
                [(name, 1)]
            );
        }
        session.seek(dropped.0);
        view.frame(&glance(&*session, &look(&*session), 61_000.0));
        assert!(view.losses.all.is_empty());
    }
}

#[test]
fn single_messages_give_way_to_streams_when_time_runs_too_fast() {
    for session in speaking(SLOW) {
        let mut view = view(&*session);
        let now = look(&*session);
        let mut fast = glance(&*session, &now, 1_016.0);
        fast.pace = 1e6; // 40 ms of flight in 40 ms of watching
        view.frame(&fast);
        assert!(view.mail.spots.is_empty() && !view.mail.streams.is_empty());
        fast.pace = 0.1e6;
        view.frame(&fast);
        assert!(!view.mail.spots.is_empty() && view.mail.streams.is_empty());
    }
}

#[test]
fn a_write_is_pending_in_a_pipeline_until_it_is_committed() {
    let mut session = open(gallery::find("chain-replication/intro").unwrap()).unwrap();
    let mut seen: Vec<Option<String>> = Vec::new();
    while session.step() && session.cursor().time <= session.scenario().until {
        let scene = laid_out(&*session, (1068.0, 558.0), Language::En).scene.unwrap();
        seen.push(scene.pending.first().map(ToString::to_string));
    }
    seen.dedup();
    assert_eq!(Vec::from_iter(seen.iter().map(Option::as_deref)), [None, Some("x=1"), None, Some("x=2"), None]);
}
