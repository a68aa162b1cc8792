//! What the cards and messages show.

use netsplit_lab::{Plan, n};
use netsplit_systems::device_coordinator::{Config, Consensus, DeviceCoordinator, Op};

#[test]
fn an_operation_has_one_text_in_consensus_in_the_list_and_at_the_device() {
    let config = Config { core: Consensus::Pbft, ..Config::default() };
    let mut lab = Plan::<DeviceCoordinator>::of(&[4, 1]).config(config).start();
    lab.ask(n(1), Op::Register { device: n(5) }).run(500).ask(n(1), Op::Set { devices: vec![n(5)], level: 3 });
    assert!((0..30).any(|_| lab.run(1).contents().iter().any(|it| it.contains("set 3 (pending)"))));
    assert_eq!(lab.run(1_000).card(n(5)), "level 3; log register set 3; limit none");
    assert_eq!(lab.crash(n(2)).card(n(2)), "log register set 3; limit none");
}
