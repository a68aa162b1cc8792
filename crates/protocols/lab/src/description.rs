//! Checks that what a protocol says about itself agrees with its page and its code.

use crate::rules;
use netsplit_common::{Bugs, Cast, Entry, Field, FieldKind, Listed};
use std::collections::BTreeSet;

/// Panics at the first disagreement between the description, the page, the default settings and the operations.
pub fn agrees_with_itself<L: Listed>() {
    let about = L::ABOUT;
    let page = std::fs::read_to_string(rules::docs().join(format!("protocols/{}.md", about.name))).unwrap_or_default();
    let title = format!("# {}", about.title.en);
    assert!(page.starts_with(&title), "docs/protocols/{}.md begins with {title:?}", about.name);
    let invariants: BTreeSet<_> = about.invariants.iter().map(|invariant| invariant.name).collect();
    for bug in about.bugs {
        assert!(invariants.contains(bug.breaks), "{} breaks {}, which is no invariant", bug.name, bug.breaks);
        assert!(page.contains(bug.name), "the page tells of {}", bug.name);
    }
    for invariant in about.invariants {
        assert!(page.contains(invariant.name), "the page tells of {}", invariant.name);
    }
    for line in about.lines {
        assert!(!line.text.en.is_empty() && !line.text.zh.is_empty());
        assert_eq!(line.say.en.is_empty(), line.say.zh.is_empty(), "{}", line.text.en);
        for place in ["{node}", "{from}", "{figure}", "{waited}"] {
            assert_eq!(line.say.en.contains(place), line.say.zh.contains(place), "{place} in {}", line.say.en);
        }
        assert!(page.contains(line.block.en), "the page has the block {:?}", line.block.en);
    }
    let cast = Cast { parts: vec![0; 3] };
    let usual = serde_json::from_str(L::USUAL).expect("settings");
    let nodes = L::processes(&usual, Bugs::NONE, &cast).expect("the usual settings work");
    assert_eq!(nodes.len(), 3);
    operations_are_read_by_the_names_in_their_forms::<L::Of>();
}

/// What a form is filled in with, as it is when it reaches the protocol: a node by its number.
fn sample(field: &Field) -> serde_json::Value {
    match field.kind {
        FieldKind::Text => field.sample.into(),
        FieldKind::Number => field.sample.parse::<i64>().expect("a number").into(),
        FieldKind::Node => 1.into(),
        FieldKind::Nodes => vec![1, 2].into(),
    }
}

fn operations_are_read_by_the_names_in_their_forms<E: Entry>() {
    for form in E::ABOUT.ops {
        let fields: serde_json::Map<_, _> =
            form.fields.iter().map(|field| (field.name.to_owned(), sample(field))).collect();
        let op = serde_json::json!({ form.name: fields });
        let read = serde_json::from_value::<E::Op>(op.clone()).expect(form.name);
        assert_eq!(serde_json::to_value(read).expect("an operation can be written"), op);
        let misspelt = serde_json::json!({ form.name: { "kye": "x" } });
        assert!(serde_json::from_value::<E::Op>(misspelt).is_err());
    }
}
