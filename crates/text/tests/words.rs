use netsplit_text::words::{listed, nearest, quoted};

#[test]
fn slips_are_recognised_and_other_words_are_not() {
    let names = ["latency", "loss", "duplicate", "reorder"];
    assert_eq!(nearest("latecny", &names), Some("latency"));
    assert_eq!(nearest("los", &names), Some("loss"));
    assert_eq!(nearest("bandwidth", &names), None);
    assert_eq!(nearest(&"x".repeat(100_000), &names), None);
}

#[test]
fn lists_read_like_prose() {
    assert_eq!(listed([]), "none");
    assert_eq!(listed(["a", "b", "c"]), "a, b and c");
    assert_eq!(quoted(&"x".repeat(50)).chars().count(), 43);
}
