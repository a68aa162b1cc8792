use netsplit_text::grouped;

#[test]
fn thousands_are_told_apart() {
    assert_eq!([0, 999, 1_000, 1_204_331].map(grouped), ["0", "999", "1,000", "1,204,331"]);
}
