//! A kill is stored as an `Intervention::Fire`, and a control as an `Intervention::Network`. So a pattern with one of these or with
//! `Intervention::Crash` misses something or takes too much, and code matches on `Decoded` instead.
//!
//! The rule reads lines as rustfmt leaves them. Anybody may build these variants.

use crate::house::sources;
use crate::source::code;

/// The files that define, copy or hash the stored form.
const STORED_FORMS: [&str; 6] = [
    "crates/sim/src/control.rs",
    "crates/sim/src/decoded.rs",
    "crates/sim/src/intervention.rs",
    "crates/sim/src/world/faults.rs",
    "crates/run/src/edit.rs",
    "crates/run/src/link/v1/pack.rs",
];

/// The ways in which some code can spell the three variants, after its imports.
fn spellings(code: &str) -> Vec<String> {
    let mut all = Vec::new();
    for variant in ["Crash", "Fire", "Network"] {
        all.push(format!("Intervention::{variant}("));
        for import in code.split("use ").skip(1).filter_map(|rest| rest.split(';').next()) {
            let Some(rest) = after(import, "Intervention").find(|rest| rest.starts_with([' ', ':'])) else { continue };
            if let Some(alias) = rest.strip_prefix(" as ").and_then(|rest| rest.split([',', '}']).next()) {
                all.push(format!("{alias}::{variant}("));
            } else if rest.contains(variant) || rest.contains('*') {
                all.extend([format!(" {variant}("), format!("({variant}(")]);
            }
        }
    }
    all
}

/// What follows each occurrence of a name, unless that is the end of a longer name.
fn after<'a>(text: &'a str, name: &'a str) -> impl Iterator<Item = &'a str> {
    let is_whole =
        move |at: usize| !name.starts_with(char::is_alphabetic) || !text[..at].ends_with(char::is_alphabetic);
    text.match_indices(name).filter(move |(at, _)| is_whole(*at)).map(move |(at, _)| &text[at + name.len()..])
}

/// The lines that have one of the variants in a pattern.
fn patterns(code: &str) -> Vec<String> {
    let spellings = spellings(code);
    let mut found = Vec::new();
    let mut lines = code.lines().peekable();
    while let Some(line) = lines.next() {
        let goes_on = lines.peek().is_some_and(|next| next.trim_start().starts_with("| "));
        let is_in_pattern =
            goes_on || line.trim_start().starts_with("| ") && !line.contains("=>") || line.contains("matches!(");
        for rest in spellings.iter().flat_map(|spelling| after(line, spelling)) {
            let has_sign = [" =>", ") | ", ") if ", ") = "].iter().any(|sign| rest.contains(sign));
            if is_in_pattern || has_sign || rest.starts_with(['_', '.']) || rest.ends_with(" =") {
                found.push(line.trim().to_owned());
            }
        }
    }
    found
}

#[test]
fn crashes_timers_and_networks_are_matched_in_their_typed_view() {
    let mut found = Vec::new();
    for (file, text) in ["crates", "src"].into_iter().flat_map(sources) {
        if !file.contains("/tests/") && !STORED_FORMS.contains(&file.as_str()) {
            found.extend(patterns(&code(&text)).iter().map(|line| format!("{file}: {line}")));
        }
    }
    assert!(found.is_empty(), "match on `Decoded::of(what)`:\n{}", found.join("\n"));
}

#[test]
fn the_rule_tells_patterns_from_values() {
    for pattern in [
        "Intervention::Crash(target) => 1,",
        "Intervention::Crash(target)\n    | Intervention::Wipe(target) => 1,",
        "let (Intervention::Fire(node, name), Some(it)) = pair else { return };",
        "matches!(what, Intervention::Network(USUAL))",
        "use Intervention::{Crash, Heal};\n    (Crash(node), Heal) => 1,",
        "use netsplit_sim::{Intervention as Do, Span};\nif let Do::Network(link) = what {",
    ] {
        assert_eq!(patterns(pattern).len(), 1, "{pattern}");
    }
    for other in ["0 => Intervention::Crash(node),", "Decoded::Crash(..) => 1,", "WireIntervention::Crash(it) => 1,"] {
        assert_eq!(patterns(other), [""; 0]);
    }
}
