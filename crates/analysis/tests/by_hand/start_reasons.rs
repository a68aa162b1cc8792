//! What the page says and offers after a given start.

use netsplit_analysis::narrate;
use netsplit_analysis::picture::{BeforeCrashes, Logs, own};
use netsplit_analysis::why::deciding_conditions;
use netsplit_run::by_hand::{make_move, waiting};
use netsplit_run::offers::Offers;
use netsplit_run::sandbox::get_ready;
use netsplit_run::start_table::{StartTable, edited, paste, start_of};
use netsplit_run::{Scenario, Session, Tree, gallery, open};
use netsplit_sim::{Control, Intervention, NodeId};

/// A cell: the number of its node from 1, or 0 for the whole run; its column; its text.
type Cell<'a> = (u16, &'a str, &'a str);

fn typed(protocol: &str, cells: &[Cell]) -> Result<Scenario, String> {
    let mut table = StartTable::default();
    for (node, column, text) in cells {
        table.set(node.checked_sub(1).map(NodeId), column, text);
    }
    edited(&gallery::find(&format!("{protocol}/sandbox")).unwrap(), &table).map_err(|wrong| wrong.why.en)
}

fn by_hand(protocol: &str, cells: &[Cell]) -> Box<dyn Session> {
    let mut run = open(typed(protocol, cells).unwrap()).unwrap();
    get_ready(&mut *run);
    make_move(&mut *run, Intervention::Control(Control::ByHand(true))).unwrap();
    run
}

fn deliver_all(run: &mut dyn Session) {
    for mail in waiting(run) {
        make_move(run, Intervention::Deliver(mail.name)).unwrap();
    }
}

/// The request that the page offers first, with its node.
fn offered(run: &dyn Session) -> (NodeId, Tree) {
    let offers = Offers::default();
    let (node, op) = offers.first(run, None).unwrap();
    (node, offers.request(run, node, op))
}

fn sentences(run: &dyn Session) -> Vec<String> {
    let told = run.trace().events().filter_map(|(event, _)| narrate(run, event, |span| span.to_string()));
    told.map(|it| it.sentence().en).collect()
}

fn figure(run: &dyn Session) -> String {
    own(run, &mut Default::default()).unwrap().text(run.names()).into_iter().map(|line| line.en + "\n").collect()
}

#[test]
fn a_cell_takes_what_a_chinese_keyboard_types_and_refuses_a_huge_log() {
    let log = |text| typed("raft", &[(1, "log", text)]).map(|it| start_of(&it).get(Some(NodeId(0)), "log").to_owned());
    assert_eq!((log("１１２"), log("【1，1，2】")), (Ok("112".to_owned()), Ok("[1,1,2]".to_owned())));
    assert_eq!(log(&"1 ".repeat(3_000)), Err("a cell holds at most 400 characters".to_owned()));
    assert!(typed("chord", &[(0, "bits", "８")]).is_ok() && typed("paxos", &[(1, "accepted", "２。２ X")]).is_ok());
}

#[test]
fn text_from_a_spreadsheet_fills_the_rows() {
    let pasted = |text: &str| {
        let mut table = StartTable::default();
        let left = paste(&gallery::find("raft/sandbox").unwrap(), &mut table, (NodeId(0), "log"), text);
        let cells = table.cells().map(|(node, column, text)| format!("{} {column}: {text}", node.unwrap().0 + 1));
        (cells.collect::<Vec<_>>().join(", "), left)
    };
    assert_eq!(pasted("1\r\n11\r\n112\r\n"), ("1 log: 1, 2 log: 11, 3 log: 112".to_owned(), 0));
    assert_eq!(pasted("n1\t1 1\t3\tn2\nn2\t1\t\t").0, "1 log: 1 1, 1 term: 3, 1 vote: n2, 2 log: 1");
    assert_eq!(pasted("1\t1\t2\n\n1\t\t").0, "1 log: 1 1 2, 3 log: 1", "2 is no server");
    assert_eq!(pasted("1\t1\t2\t2").0, "1 log: 1 1 2 2");
    assert_eq!(pasted(&"1\n".repeat(7)).1, 2);
}

#[test]
fn a_participant_tells_only_what_it_has_done_and_names_the_given_transaction() {
    let mut run = by_hand("two-phase-commit", &[(2, "log", "prepared"), (3, "log", "prepared")]);
    (0..3).for_each(|_| deliver_all(&mut *run));
    let told = sentences(&*run).join("\n");
    assert!(told.contains("p3 has not voted, so it aborts, and answers p1\n"), "{told}");
    assert!(told.contains("no decision on the given transaction") && !told.contains("999"), "{told}");
}

#[test]
fn a_leader_names_the_given_entries_that_it_overwrites_by_their_terms() {
    let mut run = by_hand("raft", &[(1, "log", "5 6 7"), (2, "log", "5 8"), (3, "log", "5 8")]);
    make_move(&mut *run, Intervention::Fire(NodeId(1).into(), None)).unwrap();
    let mut headlines = Vec::new();
    for _round in 0..8 {
        deliver_all(&mut *run);
        headlines.extend(Logs::of(&*run, run.names(), &mut BeforeCrashes::default()).unwrap().caption.map(|it| it.en));
    }
    let wanted = "What n1 had from terms 6 and 7 was never committed, so n2 may overwrite it";
    assert!(headlines.iter().any(|it| it == wanted) && !headlines.concat().contains("empty"), "{headlines:?}");
}

#[test]
fn a_given_value_is_drawn_as_chosen_if_a_majority_has_it_in_one_ballot() {
    let is_pending = |second| {
        let run = by_hand("paxos", &[(1, "accepted", "2 X"), (2, "accepted", second)]);
        figure(&*run).contains("X (pending)")
    };
    assert_eq!([is_pending("2 X"), is_pending("1 X")], [false, true]);
}

#[test]
fn the_quorum_store_offers_the_given_key_and_draws_the_versions() {
    let run = by_hand("quorum-kv", &[(0, "key", "y"), (1, "value", "A"), (2, "value", "B")]);
    assert_eq!(serde_json::Value::from(offered(&*run).1)["put"]["key"], "y");
    let figure = figure(&*run);
    assert!(figure.contains("y=A version 1") && figure.contains("y=B version 2"), "{figure}");
}

#[test]
fn chord_offers_a_key_of_its_ring_and_gives_its_reasons_without_code() {
    let mut run = by_hand("chord", &[(0, "bits", "6")]);
    assert_eq!(serde_json::Value::from(offered(&*run).1)["lookup"]["key"], 48);
    make_move(&mut *run, Intervention::Fire(NodeId(0).into(), Some("stabilise".to_owned()))).unwrap();
    (0..3).for_each(|_| deliver_all(&mut *run));
    assert!(sentences(&*run).concat().contains("may be its predecessor"));
    assert!(run.trace().events().all(|(event, _)| deciding_conditions(&*run, event).is_none()));
}
