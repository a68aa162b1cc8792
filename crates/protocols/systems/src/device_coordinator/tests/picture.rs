//! What the protocol's own picture shows.

use netsplit_lab::{Plan, n};
use netsplit_systems::device_coordinator::{DeviceCoordinator, Op};

#[test]
fn a_device_that_is_off_misses_a_command() {
    let mut lab = Plan::<DeviceCoordinator>::of(&[3, 1]).start();
    lab.run(1_000).ask(n(1), Op::Register { device: n(4) }).run(1_000);
    assert_eq!(lab.picture()[0], "All devices execute the same commands, in the same order");
    lab.crash(n(4)).ask(n(1), Op::Set { devices: vec![n(4)], level: 3 }).run(1_000);
    let picture = lab.picture();
    assert!(picture[0].starts_with("n4 is down"), "{picture:?}");
    assert!(
        picture[1].contains("holds set 3;") && picture[4].ends_with("holds set 3 (pending); down, missed 1"),
        "{picture:?}"
    );
}
