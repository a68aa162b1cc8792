//! The files of labs, and the JavaScript that a scenario holds.

use netsplit_run::Capabilities;
use netsplit_run::file::{self, Kind};
use netsplit_run::lab::{Aim, Cost, LabFile, Origin, SiteLab, origin};
use netsplit_run::program::{self, Digest, held};

const LAB: &str = r#"
title = "Sets"
picture = "a->>b: one\nb-xa: two\nNote over a: three"
hints = ["first", "second"]
first-version = 'import "./maelstrom.mjs";'
zh.hints = ["一"]

[test]
workload = "g-set"
node-count = 3
messages-per-operation = 10

[[level]]
title = "Calm"
runs = 2

[[level]]
title = "Lossy"
node-count = 4
loss = "10%"
services = ["lin-kv"]
median-latency = "1s"
"#;

#[test]
fn a_level_takes_from_the_test_what_it_does_not_say() {
    assert_eq!(file::kind(LAB), Kind::Lab);
    let lab = LabFile::read(&LAB.replace('\n', "\r\n"), None).unwrap();
    assert_eq!(lab.levels[1].bounds, [(Cost::Messages, 1_000), (Cost::MedianLatency, 1_000_000)]);
    assert_eq!(lab.hints.iter().map(|hint| &hint.zh).collect::<Vec<_>>(), ["一", "second"]);
    assert_eq!(lab.picture.zh.iter().map(|it| it.is_lost).collect::<Vec<_>>(), [false, true, false]);
    let shape = |test| {
        let scenario = lab.test_of_source(test, "").unwrap();
        (scenario.seed, scenario.nodes["client"], scenario.nodes["lin-kv"], scenario.link.loss.to_string())
    };
    assert_eq!([shape(1), shape(2)], [(2, 3, 0, "0%".to_owned()), (3, 4, 1, "10%".to_owned())]);
}

#[test]
fn a_mistake_is_named_with_its_line() {
    for (right, wrong, line, said) in [
        ("g-set", "g-sett", 9, "g-set"),
        ("loss =", "los =", 20, "loss"),
        ("runs = 2", "runs = 0", 15, "200"),
        ("node-count = 4", "node-count = 4000", 17, "node-count is 4000"),
        ("node-count = 4", "node-count = [4, 4000]", 17, "node-count is 4000"),
        ("runs = 2", "aim = 'restarts'", 13, "needs kill"),
        ("runs = 2", "aim = 'restart'", 15, "restarts"),
        ("runs = 2", "runs = 1\naim = 'late-messages'", 13, "at least 2"),
        ("b-xa:", "b to a:", 3, "b to a"),
        ("first-version", "first_version", 5, "first-version"),
        ("workload = \"g-set\"", "", 8, "workload"),
        ("\"1s\"", "1", 22, "median-latency"),
    ] {
        let error = LabFile::read(&LAB.replace(right, wrong), None).unwrap_err();
        assert!(error.line == line && error.message.contains(said), "{wrong}: {error}");
    }
    assert!(LabFile::read(&format!("{LAB}#{}", "x".repeat(40_000)), None).unwrap_err().message.contains("39"));
}

#[test]
fn a_scenario_keeps_its_code_and_its_lab_through_its_file() {
    let lab = LabFile::read(LAB, None).unwrap();
    let scenario = file::parse(&file::print(&lab.test_of_source(0, &lab.first_version).unwrap())).unwrap();
    assert_eq!(origin(&scenario), Some(Origin::Text(LAB)));
    assert_eq!(held::imports(&scenario).keys().collect::<Vec<_>>(), ["maelstrom.mjs"]);
    assert_eq!(held::bundle_of(&scenario).map(|it| Digest::of(&it)), program::named(&scenario).unwrap().digest);
    assert!(Capabilities::of(&scenario).can_edit_source);
    // Another program must not leave the old code in the editor.
    assert_eq!(held::source(&program::with_program(scenario.clone(), "a.wasm", Digest::of(b"other"))), None);
    assert!(held::with_source(&scenario, &"x".repeat(40_000)).unwrap_err().en.contains("40000 bytes"));
}

#[test]
fn a_figure_above_its_bound_does_not_read_like_it() {
    assert_eq!([2_000, 2_001].map(|it| Cost::Messages.written(it)), ["20", "20.1"]);
    assert_eq!(Cost::MaximumLatency.written(600_001), "601 ms");
}

#[test]
fn the_digest_of_an_exam_changes_with_its_levels_and_not_with_its_texts() {
    let digest = |from, to| LabFile::read(&LAB.replace(from, to), None).unwrap().exam_digest();
    let reordered = ("node-count = 4\nloss = \"10%\"", "loss='10%' # often\nnode-count = 4");
    for (from, to) in
        [("Sets", "A set"), ("second", "last"), ("\"Calm\"", "'Quiet'\nzh = '平静'\npoints = 3"), reordered]
    {
        assert_eq!(digest(from, to), digest("", ""), "{to}");
    }
    for (from, to) in [("10%", "20%"), ("node-count = 3", "node-count = 5"), ("lin-kv", "seq-kv")] {
        assert_ne!(digest(from, to), digest("", ""), "{to}");
    }
}

#[test]
fn a_test_leads_back_to_the_version_of_its_lab() {
    for (address, path) in [("lab/raft", "labs/raft.toml"), ("lab/raft@1", "labs/v1/raft.diff")] {
        let scenario = LabFile::read(LAB, Some(address)).unwrap().test(0, "a.wasm", Digest::of(&[])).unwrap();
        assert_eq!(origin(&scenario), Some(Origin::Address(address.to_owned())));
        assert_eq!(SiteLab::at(address).unwrap().paths().last().unwrap(), path);
    }
    assert_eq!(["lab/raft@0", "lab/raft@999", "lab/raft@", "lab/course"].map(SiteLab::at), [None; 4]);
}

#[test]
fn tests_take_sizes_and_aims_in_turn_and_another_seed_gives_others() {
    let level = "runs = 4\nnode-count = [3, 5]\nnemesis = 'kill'\naim = ['each-node', 'restarts']";
    let lab = LabFile::read(&LAB.replace("runs = 2", level), None).unwrap();
    let tests = [0, 1, 2].map(|test| lab.test_of_source(test, "").unwrap());
    assert_eq!(tests.map(|it| (it.nodes["client"], it.timeline.is_empty())), [(3, false), (5, true), (3, true)]);
    let aims = [None, Some((Aim::EachNode, 0)), Some((Aim::Restarts, 0)), Some((Aim::EachNode, 1))];
    assert_eq!([0, 1, 2, 3].map(|nth| lab.levels[0].aim(nth)), aims);
    let other = LabFile { seed: 7, ..lab.clone() }.test_of_source(4, "").unwrap();
    assert_eq!((other.seed, lab.level_of_run(&other)), (70_005, Some(&lab.levels[1])));
}
