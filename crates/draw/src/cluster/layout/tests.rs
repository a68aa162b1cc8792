//! Tests of the seating.

use super::*;
use netsplit_sim::NodeId;

const DEMAND: Demand = Demand { rows: 3, card: 150.0, line: 70.0 };

fn plan<'a>(topology: &'a Topology, outside: &'a [bool], sites: &'a [u16]) -> Plan<'a> {
    Plan { room: room(820.0, 540.0), topology, outside, sites, demand: DEMAND, skips_lines: false }
}
fn room(width: f64, height: f64) -> Rect {
    Rect::from_corner(Point::default(), point(width, height))
}

#[test]
fn five_stand_round_a_free_middle_with_the_first_at_the_top() {
    let Layout { at, detail, size, .. } = seats(&plan(&Topology::Mesh, &[false; 5], &[]));
    assert_eq!(detail, Detail::Cards(3));
    assert!(at[1..].iter().all(|other| other.y >= at[0].y));
    assert!(at[1].x > at[0].x, "clockwise");
    assert!(at.iter().all(|middle| !Rect { middle: *middle, size }.contains(point(410.0, 270.0))));
}

#[test]
fn the_room_decides_the_detail() {
    let detail = |count: usize| seats(&plan(&Topology::Mesh, &vec![false; count], &[])).detail;
    assert_eq!([7, 36, 200].map(detail), [Detail::Cards(3), Detail::Lines, Detail::Discs]);
    let outside = [false, false, false, false, false, true];
    let telephone = seats(&Plan { room: room(390.0, 440.0), ..plan(&Topology::Mesh, &outside, &[]) });
    assert_eq!(telephone.detail, Detail::Cards(3));
}

#[test]
fn everybody_is_in_the_picture_and_nobody_overlaps() {
    use Topology::{Edges, Grid, Line, Mesh, Random, Ring, Star, Tree};
    for topology in &[Mesh, Ring, Star, Line, Tree, Grid, Random(4), Edges(vec![(NodeId(0), NodeId(1))])] {
        for count in [0, 1, 2, 3, 5, 7, 16, 40, 41, 100, 130, 241] {
            for room in [room(840.0, 460.0), room(390.0, 380.0), room(320.0, 200.0)] {
                let (outside, sites) =
                    (vec![false; count], (0..count as u16).map(|node| node % 3 / 2).collect::<Vec<_>>());
                for sites in [&[][..], &sites] {
                    let Layout { at, size, detail, .. } = seats(&Plan { room, ..plan(topology, &outside, sites) });
                    assert_eq!(at.len(), count);
                    assert!(at.iter().all(|seat| room.contains(*seat)), "{topology:?} {count}");
                    // Discs are round, and the smallest ones may touch.
                    let solid = if detail == Detail::Discs { size.times(0.7) } else { size };
                    let apart = rim::spacing(&at, solid, point(1.0, 1.0)) >= 0.0;
                    assert!(apart || size.x <= 5.0, "{topology:?} {count} {detail:?}");
                }
            }
        }
    }
}

#[test]
fn a_panel_that_opens_moves_nobody_past_another() {
    for (servers, clients) in [(3, 1), (3, 2), (4, 1), (5, 0), (5, 2), (7, 0), (16, 0)] {
        let outside: Vec<bool> = (0..servers + clients).map(|node| node >= servers).collect();
        let order = |width: f64, height: f64| {
            let Layout { at, .. } = seats(&Plan { room: room(width, height), ..plan(&Topology::Mesh, &outside, &[]) });
            let pairs = at.iter().flat_map(|a| at.iter().map(move |b| (a.x < b.x - 1.0, a.y < b.y - 1.0)));
            pairs.collect::<Vec<_>>()
        };
        for (width, height) in [(1400.0, 490.0), (1100.0, 760.0), (680.0, 490.0)] {
            assert_eq!(order(width, height), order(840.0, 490.0), "{servers} and {clients} in {width}x{height}");
        }
    }
}

#[test]
fn clients_have_the_bottom_row() {
    let outside = [false, false, false, false, false, true, true];
    let Layout { at, .. } = seats(&plan(&Topology::Mesh, &outside, &[]));
    assert!(at[..5].iter().all(|server| server.y < at[5].y) && at[5].y == at[6].y && at[5].x < at[6].x);
    assert_eq!(seats(&plan(&Topology::Mesh, &[true; 3], &[])).at.len(), 3, "only clients: they are the group");
}

#[test]
fn each_site_has_one_ground_with_its_clients() {
    let (outside, sites) = ([false, false, false, false, false, true, true], [1, 0, 1, 0, 0, 1, 0]);
    let Layout { at, size, grounds, detail } = seats(&plan(&Topology::Mesh, &outside, &sites));
    assert_eq!((detail, grounds.len()), (Detail::Cards(3), 2));
    assert!(!grounds[0].1.overlaps(grounds[1].1));
    for (middle, site) in at.iter().zip(sites) {
        let ground = grounds.iter().find(|(known, _)| *known == site).unwrap().1;
        let card = Rect { middle: *middle, size };
        assert!(ground.contains(card.corner()) && ground.contains(card.at(1.0, 1.0)));
    }
}

#[test]
fn discs_sit_on_the_ground_of_their_site() {
    let sites: Vec<u16> = (0..100).map(|node| node % 3).collect();
    let room = Rect::from_corner(Point::default(), point(840.0, 520.0));
    let plan = Plan {
        room,
        topology: &Topology::Mesh,
        outside: &[false; 100],
        sites: &sites,
        demand: Demand::default(),
        skips_lines: false,
    };
    let Layout { at, grounds, .. } = by_site(&plan);
    for (seat, site) in at.iter().zip(&sites) {
        let under: Vec<u16> = grounds.iter().filter(|(_, ground)| ground.contains(*seat)).map(|(it, _)| *it).collect();
        assert_eq!(under, [*site]);
    }
}

#[test]
fn beside_inboxes_cards_form_a_column_unless_they_would_lose_rows_or_a_shape() {
    let Layout { at, detail, size, .. } = column(&plan(&Topology::Mesh, &[false; 4], &[])).unwrap();
    assert_eq!(detail, Detail::Cards(3));
    assert!(at.windows(2).all(|pair| pair[0].x == pair[1].x && pair[1].y - pair[0].y > size.y));
    assert_eq!(column(&plan(&Topology::Mesh, &[false; 7], &[])), None);
    assert_eq!(column(&plan(&Topology::Ring, &[false; 4], &[])), None);
}
