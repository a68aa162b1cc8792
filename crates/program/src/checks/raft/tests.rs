use super::*;
use serde_json::json;

/// n0 leads term 1 of three nodes. Its first entry is committed, and n1 has the second one, too.
const BEGINNING: &str = "0 c 1 n0 - 0; 1 f 1 n0 - 0; 0 leader 1 n0 11 0; 1 f 1 n0 11 0; 0 leader 1 n0 11 1";
/// Then n1 leads term 2.
const SECOND_TERM: &str = "1 c 2 n1 11 0; 2 f 2 n1 - 0; 1 leader 2 n1 11 0";

/// A step is a node, its role, term and vote, the terms of its entries, and its commit index. A dot is an entry that is not shown.
/// The role `restarted` begins a life, and `silent` tells nobody.
fn played(steps: &str) -> Checked<Cluster> {
    played_by(3, &format!("{BEGINNING};{steps}"))
}

fn played_by(nodes: usize, steps: &str) -> Checked<Cluster> {
    let mut cluster = Cluster::new(nodes);
    for (event, step) in (0..).zip(steps.split(';')) {
        let [node, role, term, vote, log, committed] = step.split_whitespace().collect::<Vec<_>>()[..] else {
            continue;
        };
        let number = |text: &str| text.parse::<u16>().unwrap();
        let entries: Vec<_> =
            log.chars().filter_map(|it| it.to_digit(10)).map(|term| json!({ "term": term })).collect();
        let shown = json!({ "role": role, "term": number(term), "votedFor": vote.trim_matches('-'), "log": entries,
            "first": 1 + log.matches('.').count(), "committed": number(committed) });
        let at = At { node: NodeId(number(node)), event: EventId(event) };
        cluster.shows(at, &State::read(&shown, Rules::Raft, nodes).unwrap(), role == "restarted")?;
        if role != "silent" {
            cluster.tells(at);
        }
    }
    Ok(cluster)
}

fn broken<T>(checked: Checked<T>) -> Option<&'static str> {
    checked.err().map(|breach| breach.invariant)
}

#[test]
fn each_rule_fails_at_its_first_wrong_step() {
    for (before, wrong, invariant) in [
        ("", "2 f 1 - .. 0", "shows-state"),
        ("", "1 f 0 - 11 0", "terms-never-fall"),
        ("", "1 f 1 n2 11 0", "one-vote-per-term"),
        ("", "1 f 1 - 11 0", "one-vote-per-term"),
        ("1 c 2 n1 11 0; 2 f 2 n1 - 0; 1 c 3 n1 11 0", "1 leader 3 n1 11 0", "majority-of-votes"),
        ("2 f 2 - - 0; 1 leader 2 n1 11 0", "2 f 2 - 1 0", "majority-of-votes"),
        ("", "1 restarted 0 - 11 0", "restart-keeps-state"),
        ("", "1 restarted 1 - 11 0", "restart-keeps-state"),
        ("", "1 restarted 1 n0 - 0", "restart-keeps-state"),
        ("", "0 restarted 1 n0 - 0", "restart-keeps-state"),
        (
            &format!("0 leader 1 n0 111 1; {SECOND_TERM}; 1 leader 2 n1 112 0; 0 f 2 - 112 1"),
            "0 restarted 2 - 111 0",
            "restart-keeps-state",
        ),
        ("", "1 f 1 n0 111 0", "logs-match"),
        (&format!("0 leader 1 n0 111 1; {SECOND_TERM}; 1 leader 2 n1 1122 0"), "0 f 2 - 1112 1", "logs-match"),
        (&format!("0 leader 1 n0 111 1; {SECOND_TERM}"), "2 f 2 n1 111 0", "logs-match"),
        ("", "1 f 1 n0 1 0", "keeps-entries"),
        ("", "1 f 2 - - 0", "keeps-entries"),
        ("2 c 2 n2 - 0", "1 f 2 n2 11 0", "leader-completeness"),
        ("1 f 2 n2 11 0", "2 leader 2 n2 - 0", "leader-completeness"),
        (SECOND_TERM, "1 leader 2 n1 11 2", "commits-in-own-term"),
        ("", "0 leader 1 n0 111 3", "committed-on-majority"),
        ("", "2 f 1 - - 1", "committed-on-majority"),
    ] {
        assert_eq!(broken(played(before)), None, "{before}");
        assert_eq!(broken(played(&format!("{before};{wrong}"))), Some(invariant), "{wrong}");
    }
}

#[test]
fn a_node_of_an_earlier_term_may_lose_its_copy_of_a_committed_entry() {
    let steps = "0 c 1 n0 - 0; 1 f 1 n0 - 0; 2 f 1 n0 - 0; 0 leader 1 n0 1 0; 1 f 1 n0 1 0;
        2 c 2 n2 - 0; 3 f 2 n2 - 0; 4 f 2 n2 - 0; 2 leader 2 n2 2 0;
        1 c 3 n1 1 0; 3 f 3 n1 - 0; 4 f 3 n1 - 0; 1 leader 3 n1 13 0; 3 f 3 n1 13 0; 4 f 3 n1 13 0; 1 leader 3 n1 13 2";
    assert_eq!(broken(played_by(5, &format!("{steps}; 0 silent 2 - 2 0; 0 restarted 2 - 2 0"))), None);
    assert_eq!(broken(played_by(5, &format!("{steps}; 0 f 3 - - 0"))), Some("keeps-entries"));
}

#[test]
fn a_restart_may_bring_back_an_earlier_vote_if_nobody_was_told_of_the_later_one() {
    assert_eq!(broken(played("1 silent 2 n1 11 0; 1 restarted 1 n0 11 0")), None);
}

#[test]
fn a_rule_about_entries_names_their_index() {
    let index = |steps| played(steps).err().unwrap().index;
    assert_eq!(["0 leader 1 n0 111 3", "1 f 1 n0 1 0", "1 f 0 - 11 0"].map(index), [Some(3), Some(2), None]);
}

#[test]
fn snapshots_late_writes_and_conflicts_break_no_rule() {
    for steps in [
        "0 leader 1 n0 .. 2; 2 f 1 - .. 2; 2 restarted 1 - .. 2; 0 leader 1 n0 ....1 2",
        &format!("{SECOND_TERM}; 1 leader 2 n1 112 0; 2 f 2 n1 112 0; 1 leader 2 n1 112 3; 0 restarted 1 n0 1 0"),
        "2 silent 5 - - 0; 2 restarted 0 - - 0",
        "2 f 2 - - 0; 1 leader 2 n1 11 0; 2 f 2 n1 1 0",
        "2 c 1 n2 - 0; 2 f 1 n0 - 0",
        &format!(
            "0 leader 1 n0 1111 1; {SECOND_TERM}; 1 leader 2 n1 112 0; 0 f 2 - 111 1; 0 f 2 - 112 1; 1 leader 2 n1 112 2"
        ),
    ] {
        assert_eq!(broken(played(steps)), None, "{steps}");
    }
}

#[test]
fn a_write_needs_a_committed_entry_that_was_made_after_it_was_asked_for() {
    let at = At { node: NodeId(0), event: EventId(9) };
    let answered = |steps| broken(played(steps).and_then(|it| it.acknowledges(at, "write", EventId(4))));
    assert_eq!([answered(""), answered("0 leader 1 n0 111 2")], [Some("answers-after-commit"); 2]);
    assert_eq!(answered("0 leader 1 n0 111 2; 2 f 1 - 111 2; 0 leader 1 n0 111 3"), None);
}

#[test]
fn an_entry_has_one_operation() {
    let mut cluster = played("").ok().unwrap();
    let mut shows = |op| {
        let shown = json!({ "role": "f", "term": 1, "log": [{ "term": 0 }, { "term": 1, "op": op }], "committed": 0 });
        let at = At { node: NodeId(2), event: EventId(9) };
        broken(cluster.shows(at, &State::read(&shown, Rules::Raft, 3).unwrap(), false))
    };
    assert_eq!([shows("a"), shows("a"), shows("b")], [None, None, Some("logs-match")]);
}

#[test]
fn a_field_that_is_wrong_is_named() {
    let right = json!({ "role": "follower", "term": 1, "votedFor": "n2", "log": [1], "first": 1, "committed": 0 });
    assert!(State::read(&right, Rules::Raft, 3).is_ok());
    let wrong = json!({ "role": 1, "term": "1", "votedFor": "n3", "log": 3, "first": 0, "committed": -1 });
    for (name, value) in wrong.as_object().unwrap() {
        let mut shown = right.clone();
        shown[name] = value.clone();
        assert!(State::read(&shown, Rules::Raft, 3).err().unwrap().en.contains(&format!("`{name}`")), "{name}");
    }
}
