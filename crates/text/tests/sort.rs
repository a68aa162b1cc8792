use netsplit_text::{CollectMap, SharedSort};
use std::collections::BTreeMap;

#[test]
fn every_short_list_is_sorted_as_by_the_standard_library() {
    for length in 0..=6 {
        for digits in 0..6_u32.pow(length) {
            let items: Vec<(u32, u32)> = (0..length).map(|at| (digits / 6_u32.pow(at) % 6, length - at)).collect();
            let [mut expected, mut by_key, mut by, mut whole] = [(); 4].map(|()| items.clone());
            expected.sort_by_key(|item| item.0);
            by_key.shared_sort_by_key(|item| item.0);
            by.shared_sort_by(|a, b| a.0.cmp(&b.0));
            assert_eq!((&by_key, &by), (&expected, &expected));
            expected.sort();
            whole.shared_sort();
            assert_eq!(whole, expected);
        }
    }
}

#[test]
fn the_last_value_of_a_key_stays() {
    let entries = [(2, 'a'), (1, 'b'), (2, 'c')];
    assert_eq!(entries.collect_map(), BTreeMap::from(entries));
}
