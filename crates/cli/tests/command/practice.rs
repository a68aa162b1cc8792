//! `netsplit practice`.

use crate::{out, refused, run};
use netsplit_teaching::address::Address;
use netsplit_teaching::lesson::plain;
use netsplit_teaching::practice::KINDS;
use serde_json::Value;

fn json(arguments: &[&str]) -> Value {
    serde_json::from_slice(&run(&[&["practice", "--json"], arguments].concat()).stdout).unwrap()
}

#[test]
fn every_kind_is_listed_and_prints_the_problem_that_its_link_opens() {
    let listed = json(&[]);
    let names = Vec::from_iter(listed["kinds"].as_array().unwrap().iter().map(|kind| kind["name"].as_str().unwrap()));
    assert_eq!(names, Vec::from_iter(KINDS.iter().map(|kind| kind.name)));
    for kind in KINDS {
        let (printed, problem) = (json(&[kind.name, "--seed", "12"]), kind.problem(12).unwrap());
        let text = |key: &str| printed[key].as_str().unwrap();
        assert_eq!(Address::parse(text("link")).unwrap().0, Address::Problem(kind, 12));
        assert!(text("given").contains(&plain(&problem.figure_in_words.en)), "{printed}");
        assert!(problem.form.choices().iter().all(|it| text("question").contains(&plain(&it.label.en))), "{printed}");
        assert!(problem.right.iter().all(|it| text("answer").contains(&plain(&problem.form.write(it).en))));
    }
}

#[test]
fn a_problem_is_named_by_its_kind_or_its_link_and_printed_in_either_language() {
    let first = json(&["bully", "--chinese"]);
    assert_eq!(first["link"], "practice/bully/1");
    assert_eq!(json(&["http://localhost/#practice/bully/7"]), json(&["practice/bully/3", "--seed", "7"]));
    let text = out(&run(&["practice", "bully", "--chinese"]));
    assert!(
        ["given", "question", "answer", "why", "link"].iter().all(|key| text.contains(first[key].as_str().unwrap()))
    );
    assert!(text.contains("答案："), "{text}");
}

#[test]
fn mistakes_are_refused_with_what_to_write() {
    refused(&["practice", "buly"], &["did you mean bully?", "`netsplit practice` lists"]);
    refused(&["practice", "bully/x"], &["from 0 to 4294967295"]);
    refused(&["practice", "bully", "--seed", "4294967296"], &["from 0 to 4294967295"]);
    refused(&["practice", "bully", "--seed", "-1"], &["a seed is a whole number"]);
    refused(&["practice", "worksheet"], &["`netsplit open practice/worksheet`"]);
    for command in ["run", "link", "why", "lesson"] {
        refused(&[command, "#practice/bully/3"], &["`netsplit practice bully/3`"]);
    }
}
