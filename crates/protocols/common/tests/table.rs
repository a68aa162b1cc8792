use netsplit_common::shared::kv::Text;
use netsplit_common::shared::table::Table;
use netsplit_sim::digest::digest;

#[test]
fn the_digest_tells_contents_and_not_history() {
    let row = |nth: u64| (Text::from(nth.to_string()), nth);
    let whole: Table<u64> = (0..10).map(row).collect();
    let mut left = whole.clone();
    let right = left.split_off(&"5".into());
    assert_eq!((left.rows().len(), right.rows().len()), (5, 5));
    assert_eq!(digest(&left), digest(&(0..5).map(row).collect::<Table<u64>>()));
    assert_eq!(digest(&right), digest(&(5..10).rev().map(row).collect::<Table<u64>>()));
    left.set(&"7".into(), Some(8));
    left.extend(&right);
    assert_eq!((digest(&left), &left), (digest(&whole), &whole));
}
