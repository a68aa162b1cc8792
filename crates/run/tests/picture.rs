//! The key `picture`: files and links keep it, and runs do not notice it.

use netsplit_protocols::picture::PictureKind;
use netsplit_run::branches::Branches;
use netsplit_run::file::{parse, print};
use netsplit_run::link::{decode, encode};
use netsplit_run::{Cursor, Link, Scenario, View, open};

const PROTOCOLS: [&str; 2] =
    ["protocol = 'raft'\n", "nodes = { node = 3 }\n[protocol]\nscript = 'on request work() { reply }'\n"];

fn hash(scenario: Scenario) -> u64 {
    let until = scenario.until;
    let mut session = open(scenario).unwrap();
    session.advance(until, u32::MAX);
    session.hash()
}

#[test]
fn the_picture_survives_a_link_and_leaves_the_run_as_it_is() {
    for rest in PROTOCOLS {
        let (scenario, plain) = (parse(&format!("picture = 'diagram'\n{rest}")).unwrap(), parse(rest).unwrap());
        assert_eq!((scenario.picture, plain.picture), (Some(PictureKind::Diagram), None));
        assert_eq!(scenario.config, plain.config);

        let (cursor, view, branches) = (Cursor::default(), View::default(), Branches::default());
        let link = Link { scenario: scenario.clone(), interventions: Vec::new(), cursor, hash: 0, view, branches };
        let file = print(&decode(&encode(&link).unwrap()).unwrap().scenario);
        assert!(file.contains("picture = \"diagram\"\n") && file.matches("picture").count() == 1, "{file}");
        assert_eq!(parse(&file).unwrap(), scenario);
        assert_eq!(hash(scenario), hash(plain));
    }
}

#[test]
fn the_logs_can_be_named_as_the_page_names_them() {
    let named = |name: &str| parse(&format!("protocol = 'raft'\npicture = '{name}'\n"));
    assert_eq!(named("logs").unwrap(), named("grid").unwrap());
    assert!(named("log").unwrap_err().to_string().contains("did you mean logs?"));
}

#[test]
fn an_unknown_picture_is_refused_with_the_nearest_name() {
    let error = parse("protocol = 'raft'\npicture = 'diagramm'\n").unwrap_err().to_string();
    assert!(error.contains("there is no picture") && error.contains("did you mean diagram?"), "{error}");
}
