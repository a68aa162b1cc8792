//! Generates entirely random scenarios: protocol, nodes, network, faults and operations.

use super::draw::Draw;
use super::storm::generate;
use netsplit_run::{Scenario, catalogue, names};
use netsplit_sim::{NodeId, Topology};

/// A scenario of which everything is drawn: protocol, nodes, topology, network, faults, operations.
pub fn random_scenario(seed: u64) -> Scenario {
    let mut draw = Draw::new(seed ^ 0x005c_e9a1_0000_0000);
    let protocols = catalogue::protocols();
    let about = draw.0.pick(protocols).copied().unwrap_or(protocols[0]);
    let mut base = Scenario::new(about.name);
    for part in about.parts {
        let most = u64::from(part.usual.max(part.least)) + 2;
        base.nodes.insert(part.name.to_owned(), draw.between(u64::from(part.least), most) as u16);
    }
    let nodes = names::total(about, &base) as u16;
    base.topology = match draw.0.below(12) {
        0 => Topology::Ring,
        1 => Topology::Star,
        2 => Topology::Line,
        3 => Topology::Tree,
        4 => Topology::Grid,
        5 => Topology::Random(draw.between(1, 5) as u16),
        6 => {
            let mut end = || NodeId(draw.0.below(u64::from(nodes.max(1))) as u16);
            let edges = (0..2 * nodes).map(|_| (end(), end()));
            Topology::Edges(edges.filter(|(a, b)| a != b).collect())
        }
        _ => Topology::Mesh,
    };
    base.disk_lies = draw.one_in(8);
    generate(&base, seed)
}
