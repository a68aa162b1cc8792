use netsplit_common::shared::kv::{Op, Ret, Store, Text};
use netsplit_sim::digest::digest;

fn text(text: &str) -> Text {
    text.into()
}

#[test]
fn a_store_does_as_it_is_told() {
    let mut store = Store::default();
    let (key, one, two) = (text("x"), text("1"), text("2"));
    let get = Op::Get { key: key.clone() };
    let cas = Op::Cas { key: key.clone(), expect: one.clone(), value: two.clone() };
    assert_eq!(store.apply(&get), Ret::Absent);
    assert_eq!(store.apply(&cas), Ret::CasFailed);
    assert_eq!(store.apply(&Op::Put { key: key.clone(), value: one }), Ret::Ok);
    assert_eq!(store.apply(&cas), Ret::Ok);
    assert_eq!(store.apply(&cas), Ret::CasFailed);
    assert_eq!(store.apply(&get), Ret::Value(two));
    assert_eq!(store.apply(&Op::Put { key: text("a"), value: text("3") }), Ret::Ok);
    assert_eq!(store.apply(&Op::Keys {}), Ret::Keys(vec![text("a"), key.clone()]), "in their order");
    assert_eq!(store.apply(&Op::Delete { key }), Ret::Ok);
    assert_eq!(store.apply(&get), Ret::Absent);
    assert_eq!(store.apply(&Op::Keys {}), Ret::Keys(vec![text("a")]));
}

#[test]
fn the_digest_tells_contents_and_not_history() {
    let mut long = Store::default();
    for value in ["1", "2", "3"] {
        long.apply(&Op::Put { key: text("x"), value: text(value) });
    }
    long.apply(&Op::Put { key: text("y"), value: text("1") });
    assert_ne!(digest(&long), digest(&Store::default()));
    long.apply(&Op::Delete { key: text("y") });
    let mut short = Store::default();
    short.apply(&Op::Put { key: text("x"), value: text("3") });
    assert_eq!((digest(&long), &long), (digest(&short), &short));
    long.apply(&Op::Delete { key: text("x") });
    assert_eq!(digest(&long), digest(&Store::default()));
}
