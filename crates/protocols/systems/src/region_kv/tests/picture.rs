//! What the protocol's own picture shows.

use netsplit_common::shared::kv;
use netsplit_lab::{Plan, n};
use netsplit_systems::region_kv::{Op, RegionKv};

#[test]
fn one_store_leads_the_region_of_a_key_and_all_have_its_value() {
    let mut lab = Plan::<RegionKv>::of(&[3, 3, 1]).start();
    lab.run(1_000).ask(n(7), Op::Key(kv::Op::Put { key: "x".into(), value: "1".into() }));
    let rows = lab.run(1_000).picture();
    let count = |end: &str| rows.iter().filter(|row| row.ends_with(end)).count();
    assert_eq!((count("k6 to last key: leader x=1"), count("k6 to last key: copy x=1")), (1, 2), "{rows:?}");
}
