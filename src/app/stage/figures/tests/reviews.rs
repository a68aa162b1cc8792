//! Lists the figures that need another look. `reviews.tsv` has a line for each figure: its name, its digest when it was last
//! looked at, and the label that it got then. The labels are model-labelled; docs/recipes.md explains them.

use std::collections::BTreeMap;
use std::path::Path;

/// FNV-1a, because the standard library's hash may change with its version.
pub fn digest(parts: &[&str]) -> String {
    let bytes = parts.iter().flat_map(|part| part.bytes().chain([0]));
    format!("{:08x}", bytes.fold(0x811c_9dc5_u32, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193)))
}

/// What is wrong with the reviews of some figures, which are given with their digests. They are all whose names `is_among` them.
pub fn outdated(digests: &[(String, String)], is_among: &dyn Fn(&str) -> bool) -> Vec<String> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("app/stage/figures/tests/reviews.tsv");
    compared(&std::fs::read_to_string(path).unwrap(), digests, is_among)
}

fn compared(reviews: &str, digests: &[(String, String)], is_among: &dyn Fn(&str) -> bool) -> Vec<String> {
    let mut reviewed = BTreeMap::new();
    for line in reviews.lines() {
        let [name, digest, _label] = Vec::from_iter(line.split('\t'))[..] else { panic!("not a review: {line}") };
        reviewed.insert(name, digest);
    }
    let mut found = Vec::new();
    for (name, digest) in digests {
        if reviewed.remove(name.as_str()) != Some(digest) {
            found.push(format!("{name}: look at it, and then write the digest {digest} into reviews.tsv"));
        }
    }
    found.extend(
        reviewed.into_keys().filter(|name| is_among(name)).map(|name| format!("{name}: only reviews.tsv has it")),
    );
    found
}

#[test]
fn a_changed_a_new_and_a_deleted_figure_are_listed() {
    let now = [("a 1", "01"), ("a 2", "99"), ("a 4", "04")].map(|(name, digest)| (name.to_owned(), digest.to_owned()));
    let found =
        compared("a 1\t01\tfit\na 2\t02\tfit\na 3\t03\tfit\nb 1\t05\tfit\n", &now, &|name| name.starts_with('a'));
    assert_eq!(Vec::from_iter(found.iter().map(|line| &line[..3])), ["a 2", "a 4", "a 3"]);
}
