use netsplit_common::Arrows;
use netsplit_sim::NodeId;

#[test]
fn an_arrow_that_only_leads_into_a_loop_is_not_part_of_it() {
    let pairs = [(0, 1), (1, 2), (2, 3), (3, 1), (4, 5)].map(|(from, to)| (NodeId(from), NodeId(to)));
    let looped: Vec<bool> = Arrows::new([], pairs).all.iter().map(|arrow| arrow.is_in_loop).collect();
    assert_eq!(looped, [false, true, true, true, false]);
}
