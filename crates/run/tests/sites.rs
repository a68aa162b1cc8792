//! Sites: their latency holds whatever else happens to the network, and they survive files, links and edits.

use netsplit_run::edit::{Change, edit};
use netsplit_run::{Link, Scenario, Tree, View, catalogue, file, link, names, open, open_link};
use netsplit_sim::{NodeId, Span};
use std::collections::{BTreeMap, BTreeSet};

const THREE: &str = r#"
protocol = "raft"
until = "2s"
nodes = { server = 5, client = 0 }
[network]
latency = "2ms"
sites = [["n1", "n2"], ["n3"], ["n4"]]
site-latency = "20ms"
site-pairs = { 3-1 = "50ms" }
"#;

/// For each way between two nodes, the times that its messages took, in milliseconds.
fn latencies(text: &str) -> BTreeMap<(u16, u16), BTreeSet<u64>> {
    let mut session = file::open(text).unwrap();
    let mut seen: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    while session.cursor().time < session.scenario().until {
        session.step();
        for mail in session.in_flight().into_iter().filter(|mail| !mail.doomed) {
            let took = mail.due.since(mail.sent).0 / Span::millis(1).0;
            seen.entry((mail.name.from.0, mail.name.to.0)).or_default().insert(took);
        }
    }
    seen
}

#[test]
fn a_message_between_sites_takes_their_latency_on_top_of_its_link() {
    let fire = |node| format!("[[timeline]]\nat = \"{node}ms\"\nfire = \"n{node}\"\n");
    let text = format!("{THREE}{}{}", fire(1), fire(3));
    let seen = latencies(&text);
    for (way, took) in [((0, 1), 2), ((0, 2), 22), ((0, 3), 52), ((3, 0), 52), ((2, 3), 22), ((0, 4), 2)] {
        assert_eq!(seen[&way], [took].into(), "{way:?}");
    }
    let changes = "[[timeline]]\nat = \"0s\"\nheal = true\n[[timeline]]\nat = \"0s\"\nnetwork = { latency = \"7ms\" }";
    let seen = latencies(&format!("{text}{changes}"));
    assert_eq!((&seen[&(0, 1)], &seen[&(0, 3)]), (&[7].into(), &[57].into()));
}

#[test]
fn sites_survive_printing_and_links() {
    let scenario = file::parse(THREE).unwrap();
    assert_eq!(file::parse(&file::print(&scenario)).unwrap(), scenario);
    assert!(!file::print(&scenario).contains("[config]"));
    let mut session = open(scenario.clone()).unwrap();
    session.advance(scenario.until, u32::MAX);
    let (cursor, hash) = (session.cursor(), session.hash());
    session.seek(3);
    session.seek(cursor.events);
    assert_eq!(session.hash(), hash, "going back replays the same run");
    let (interventions, view, branches) = (Vec::new(), View::default(), Default::default());
    let sent = Link { scenario, interventions, cursor, hash, view, branches };
    let opened = open_link(&link::decode(&link::encode(&sent).unwrap()).unwrap()).unwrap();
    assert_eq!((opened.session.hash(), opened.session.scenario().site_plan().groups.len()), (hash, 3));
}

#[test]
fn every_protocol_can_have_sites() {
    for about in catalogue::protocols() {
        let Some(Ok(scenario)) = about.scenarios.first().map(|(_, text)| file::parse(text)) else { continue };
        let mut plan = scenario.site_plan();
        plan.groups = (0..names::size(&scenario).min(8) as u16).map(|node| vec![NodeId(node)]).collect();
        let hash = |scenario: Scenario| {
            let mut session = open(scenario).unwrap();
            session.advance(session.scenario().until, 300);
            session.hash()
        };
        assert_ne!(hash(scenario.clone().with_sites(&plan)), hash(scenario), "{}", about.name);
    }
}

#[test]
fn a_node_keeps_its_site_when_another_is_removed() {
    let edited = edit(&file::parse(THREE).unwrap(), &Change::Remove(NodeId(0))).unwrap().scenario;
    assert_eq!(edited.site_plan().groups, [[NodeId(0)], [NodeId(1)], [NodeId(2)]]);
}

#[test]
fn a_mistake_is_told_with_its_place() {
    let cases = [
        ("sites = 3", "one list of nodes for each site"),
        ("sites = [\"n1\", \"n2\"]", "one list of nodes for each site"),
        ("sites = [[\"n1\"], [\"n9\"]]", "n1 to n5"),
        ("sites = [[\"n1\"], [\"n2\", \"n1\"]]", "n1 is at site 1 already"),
        (&format!("sites = [{}]", "[],".repeat(65)), "at most 64"),
        ("site-latency = \"5ms\"", "needs sites"),
        ("site-latency = 5\nsites = [[\"n1\"]]", "site-latency"),
        ("site-latency = \"4000s\"\nsites = [[\"n1\"]]", "4000s"),
        ("site-pairs.1-3 = \"5ms\"\nsites = [[\"n1\"], [\"n2\"]]", "from 1 to 2"),
        ("site-pairs = { 1-2 = \"5ms\", 2-1 = \"6ms\" }\nsites = [[\"n1\"], [\"n2\"]]", "both directions"),
    ];
    for (lines, said) in cases {
        let error = file::parse(&format!("protocol = \"raft\"\n[network]\n{lines}")).unwrap_err();
        assert!(error.line == 3 && error.message.contains(said), "{lines}: {error}");
    }
    let mut forged = Scenario::new("raft");
    forged.config.insert("network.sites".to_owned(), Tree::Int(3));
    let (cursor, view, branches) = Default::default();
    let forged = Link { scenario: forged, interventions: Vec::new(), cursor, hash: 0, view, branches };
    assert!(link::decode(&link::encode_unchecked(&forged)).unwrap_err().to_string().contains("network.sites: "));
}

#[test]
fn a_bound_on_delay_counts_the_latency_between_sites() {
    let doubts = |delay: &str| file::doubts(&format!("{THREE}[tolerates]\ndelay = \"{delay}\"")).len();
    assert_eq!((doubts("51ms"), doubts("52ms")), (1, 0));
}
