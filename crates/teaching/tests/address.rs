//! One parser reads every address, and writes it again as it was.

use netsplit_run::{Link, gallery, link, open};
use netsplit_teaching::address::{Address, SitePath};
use netsplit_teaching::course;

fn parse(fragment: &str) -> (String, usize) {
    let (address, step) = Address::parse(fragment).unwrap_or_else(|error| panic!("{fragment}: {error}"));
    (address.to_string(), step)
}

#[test]
fn every_kind_of_address_is_written_as_it_was_read() {
    let session = open(gallery::find("ping/intro").unwrap()).unwrap();
    let run = link::encode(&Link {
        scenario: session.scenario().clone(),
        interventions: Vec::new(),
        cursor: session.cursor(),
        hash: session.hash(),
        view: Default::default(),
        branches: Default::default(),
    })
    .unwrap();
    let (lesson, notes) = (link::lesson::encode("title = 'a'"), link::lesson::encode("[[note]]"));
    let others = [
        "course",
        "labs",
        "theory",
        "program",
        "log",
        "lab/raft@1",
        "raft/sandbox",
        "practice/review",
        "practice/bully/7",
        &run,
        &lesson,
        &notes,
    ];
    let items = course::built_in().sections.into_iter().flat_map(|section| section.items);
    for fragment in items.chain(others.map(str::to_owned)).chain([format!("{notes}?moves={run}")]) {
        for punctuation in ["", ").", "%E3%80%82"] {
            assert_eq!(parse(&format!("{fragment}{punctuation}")), (fragment.clone(), 0));
        }
    }
}

#[test]
fn other_spellings_are_the_same_address() {
    for (written, address, step) in [
        ("lesson/gossip/3", "lesson/gossip", 2),
        ("lesson/two-leaders/1?moves=1abc", "lesson/two-leaders", 0),
        ("chapter/raft/0", "chapter/raft", 0),
        ("raft/calm/2", "raft/calm", 1),
        ("raft", "raft/intro", 0),
        ("lab/raft@5", "lab/raft", 0),
        // As `encodeURIComponent` writes it, because progress is kept under this.
        ("file/秋 (1)/it's+a.toml/4", "file/%E7%A7%8B%20(1)/it's%2Ba.toml", 3),
        ("file/a%20b.script", "file/a%20b.script", 0),
        ("file/a.toml/2).", "file/a.toml", 1),
        ("file/a.script,", "file/a.script", 0),
        ("file/v1.2/log(%E7%A7%8B)", "file/v1.2/log(%E7%A7%8B)", 0),
        ("lesson/gossip/3.", "lesson/gossip", 2),
        ("lesson/", "lessons", 0),
        ("gallery", "protocols", 0),
    ] {
        assert_eq!(parse(written), (address.to_owned(), step));
    }
    assert_eq!(Address::parse("lesson/two-leaders").unwrap().0, Address::Puzzle("two-leaders"));
}

#[test]
fn an_address_that_names_nothing_says_what_was_meant() {
    for (fragment, said) in [
        ("lesson/gosip", "There is no lesson called \"gosip\". Did you mean gossip?"),
        ("theory/everything", "There is no page of theory called \"everything\". There are: "),
        ("practice/buly/3", "There is no kind of problem called \"buly\". Did you mean bully?"),
        ("practice/bully/-1", "\"-1\" is no problem's number."),
        ("rafts", "There is no scenario called \"rafts\"."),
        ("lab/raft@9", "There is no lab called \"raft@9\"."),
        ("raft/figure-8", "There is no scenario called \"raft/figure-8\". Did you mean raft/figure-8-"),
    ] {
        let error = Address::parse(fragment).unwrap_err().to_string();
        assert!(error.starts_with(said), "{error}");
    }
}

#[test]
fn no_path_leads_out_of_the_folder() {
    let up = ["../a.toml", "a/../../b", " ../a", "a/..;/b", "%2e%2e/a", "..\\a", ".\t./a", ".git/config"];
    let elsewhere = ["", "/a.toml", "//a.b/c", "a//b", "https://a.b/c", "data:text/plain,a", "a?b", "a#b", "a/"];
    for path in up.into_iter().chain(elsewhere) {
        assert!(SitePath::new(path).is_err() && Address::parse(&format!("file/{path}")).is_err(), "{path}");
    }
    let course = SitePath::new("秋季 2026/course.toml").unwrap();
    assert_eq!(course.beside("./week 3/a.b.toml").unwrap().as_str(), "秋季 2026/week 3/a.b.toml");
    assert!(course.beside("../a.toml").is_err() && course.beside("/a.toml").is_err());
}
