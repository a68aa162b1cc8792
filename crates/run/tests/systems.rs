//! The entries of the catalogue that are scripts.

use netsplit_protocols::script::systems::SYSTEMS;
use netsplit_run::transactions::judge_transactions;
use netsplit_run::{
    Expectation, JUDGED_WITHIN, NodeNow, Progress, Scenario, Session, catalogue, file, gallery, open, script,
};
use netsplit_sim::{NodeId, Span};

fn played(scenario: Scenario) -> Box<dyn Session> {
    let mut session = open(scenario).expect("it plays");
    let until = session.scenario().until;
    while session.advance(until, u32::MAX) == Progress::Violated {}
    session
}

fn scenarios(name: &str) -> Vec<Scenario> {
    let about = catalogue::about(name).expect("it is in the catalogue");
    gallery::of(about).map(|entry| entry.scenario().expect(entry.name)).collect()
}

#[test]
fn a_protocol_in_rust_has_no_script_to_edit() {
    assert_eq!(script::editable(&Scenario::new("raft")), None);
}

/// A run of a system in which each of its clients asks every 50 ms. `top` has more keys of the file.
fn busy(protocol: &str, top: &str, ops: &str) -> Scenario {
    parsed(&format!("protocol = '{protocol}'\n{top}\n[[workload]]\nevery = '50ms'\nuntil = '600ms'\nops = [{ops}]"))
}

fn parsed(text: &str) -> Scenario {
    file::parse(text).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

fn violated(scenario: Scenario) -> Vec<&'static str> {
    played(scenario).violations().iter().map(|violation| violation.invariant).collect()
}

/// A system, one of its invariants, and a change of its script that violates the invariant.
const WRONG: &[(&str, &str, &str, &str)] = &[
    ("cache", "answers_are_current", "reply value to", "reply none to"),
    ("cache", "answers_are_current", "rows[key] = value", ""),
    ("cache", "writes_apply_once", "if applied[sender] == none or applied[sender] < id {", "if true {"),
    ("chord", "right_owner", "reply {owner: owner,", "reply {owner: me,"),
    ("chord", "right_owner", "route(position_of(key), me", "route(0, me"),
    ("chord", "fast_lookups", "route(position_of(key), me, tickets, 0)", ""),
    ("chord", "fast_lookups", "{ next = finger }", "{ }"),
    ("kafka-replication", "consumers_agree", "position += len(batch);", ""),
    ("kafka-replication", "consumers_agree", "{ is_retry = true }", "{ }"),
    ("kafka-replication", "consumers_keep_up", "batch += [record.value]", ""),
    ("kafka-replication", "watermark_advances", "watermark = max(watermark, end)", ""),
    ("mutual-exclusion", "answered_inside", "clients += [request]", "reply; return"),
    ("mutual-exclusion", "answered_inside", "role = \"holder\"", ""),
    ("primary-backup", "one_order", "{ is_retry = true }", "{ }"),
    ("primary-backup", "one_order", "store[it.key], it.id", "it.key, it.id"),
    ("primary-backup", "one_order", "= log[applied].value", "= log[applied % 2].value"),
    ("spanner", "balances_are_right", "if queue[0].amount == none { return seen", "if true { return seen"),
    ("spanner", "balances_are_right", "group: group, amount: amount", "group: group, amount: -amount"),
    ("spanner", "balances_are_right", "let group = named", "let group = shards[..2]"),
    ("spanner", "balances_are_right", "let group = named", "let group = named; refuse 1; return"),
];

/// A run that has every kind of request, and duplicated messages.
fn exercised(system: &str) -> Scenario {
    let network = "network = { latency = { uniform = ['1ms', '25ms'] }, duplicate = '50%' }";
    let (top, ops) = match system {
        "chord" => {
            let lookups = "{ at = 'n1', from = '3700ms', every = '20ms', ops = [{ lookup = { key = 'k {n}' } }] }";
            return parsed(&format!("protocol = 'chord'\nuntil = '4500ms'\nnodes.node = 12\nworkload = [{lookups}]"));
        }
        "kafka-replication" => ("nodes.client = 2", "{ produce = { value = 'r{n}' } }, { consume = {} }"),
        "mutual-exclusion" => ("nodes.node = 3", "{ enter = {} }"),
        "spanner" => ("nodes.shard = 3", "{ transfer = { source = 'z', target = 'x', amount = 7 } }, { audit = {} }"),
        _ => ("nodes.client = 4", "{ put = { key = 'x', value = '{node} {n}' } }, { get = { key = 'x' } }"),
    };
    busy(system, &format!("{top}\n{network}"), ops)
}

#[test]
fn a_script_with_wrong_answers_violates_an_invariant() {
    for system in SYSTEMS {
        let right = script::editable(&exercised(system.name)).expect("it is a script");
        assert_eq!(violated(right.clone()), [""; 0], "{}", system.name);
        for (_, invariant, old, new) in WRONG.iter().filter(|(name, ..)| *name == system.name) {
            assert_eq!(system.script.matches(old).count(), 1, "{}: {old}", system.name);
            let found = violated(right.clone().with_script(&system.script.replace(old, new)));
            assert!(found.contains(invariant), "{}: `{new}` for `{old}` violates {found:?}", system.name);
        }
    }
}

/// The gallery's tests play these scenarios.
#[test]
fn a_scenario_or_a_wrong_script_violates_each_invariant_of_a_system() {
    for system in SYSTEMS {
        let all = scenarios(system.name);
        for invariant in &script::design(&all[0]).expect("it reads").invariants {
            let expected = Expectation::Violated(invariant.name.to_owned());
            let is_listed =
                WRONG.iter().any(|(name, violated, ..)| (*name, *violated) == (system.name, invariant.name));
            let is_shown = all.iter().any(|it| it.expect.contains(&expected));
            assert!(is_listed || is_shown, "{}: {}", system.name, invariant.name);
        }
    }
}

#[test]
fn a_lost_write_is_noticed_although_an_equal_one_stays() {
    for (name, invariant) in
        [("kafka-replication/acks-one", "acked_records_stay"), ("primary-backup/async-failover", "no_write_lost")]
    {
        let text = file::print(&gallery::find(name).expect(name));
        let same = text.replace("value = \"b\"", "value = \"a\"").replace("value = \"2\"", "value = \"1\"");
        assert_ne!(same, text);
        assert_eq!(violated(parsed(&same)), [invariant]);
    }
}

#[test]
fn a_request_that_a_node_does_not_know_breaks_no_promise() {
    for (protocol, node, op) in [
        ("primary-backup", "s1", "put = { key = 'x', value = '1' }"),
        ("cache", "d1", "get = { key = 'x' }"),
        ("kafka-replication", "b1", "produce = { value = 'a' }"),
        ("kafka-replication", "b1", "consume = {}"),
        ("spanner", "s1", "audit = {}"),
        ("chord", "n1", "lookup = { name = 'x' }"),
    ] {
        let timeline = format!("timeline = [{{ at = '4s', invoke = '{node}', op.{op} }}]");
        assert_eq!(violated(parsed(&format!("protocol = '{protocol}'\nuntil = '4100ms'\n{timeline}"))), [""; 0]);
    }
}

#[test]
fn ricart_agrawala_needs_all_links_and_a_token_only_a_ring() {
    for topology in ["ring", "line", "star"] {
        let top = format!("nodes.node = 4\nnetwork.topology = '{topology}'");
        let session = played(busy("mutual-exclusion", &top, "{ enter = {} }"));
        assert!(session.violations().iter().all(|violation| violation.invariant != "one_at_a_time"));
        let violation = &session.violations()[0];
        assert!(violation.evidence[0].text.contains("there is no link to"), "{violation:?}");
    }
    let top = "nodes.node = 4\nnetwork.topology = 'ring'\nconfig.algorithm = 'token-ring'";
    let session = played(busy("mutual-exclusion", top, "{ enter = {} }"));
    assert_eq!(session.violations(), []);
    assert!(session.history().iter().all(|op| op.answer.is_some()));
}

#[test]
fn a_write_that_waits_for_a_backup_blocks_no_read_of_another_key() {
    let session = played(parsed(
        "protocol = 'primary-backup'
        nodes.client = 2
        config.mode = 'sync'
        timeline = [
            { at = '10ms', invoke = 'c1', op.put = { key = 'old', value = 'kept' } },
            { at = '150ms', crash = 's2' },
            { at = '160ms', invoke = 'c1', op.put = { key = 'new', value = 'stuck' } },
            { at = '250ms', invoke = 'c2', op.get.key = 'old' },
        ]",
    ));
    assert!(session.history()[1].answer.is_none());
    assert_eq!(returned(&*session).last().expect("an answer"), "kept");
}

#[test]
fn the_schedule_of_a_bug_does_no_harm_without_it() {
    for scenario in SYSTEMS.iter().flat_map(|system| scenarios(system.name)).filter(|it| !it.bugs.is_empty()) {
        let session = played(Scenario { bugs: Vec::new(), ..scenario });
        assert_eq!(session.violations(), [], "{}", session.scenario().name);
    }
}

#[test]
fn a_system_is_described_on_its_page_and_in_both_languages() {
    for system in SYSTEMS {
        let path = format!("{}/../../../docs/protocols/{}.md", env!("CARGO_MANIFEST_DIR"), system.name);
        let page = std::fs::read_to_string(&path).expect(&path);
        let about = catalogue::about(system.name).expect("it is in the catalogue");
        let design = script::design(&Scenario::new(system.name)).expect("it reads");
        let is_own = |name| design.invariants.iter().any(|own| own.name == name);
        let invariants = about.invariants.iter().filter(|it| is_own(it.name)).map(|it| (it.name, it.statement));
        let settings = design.settings.iter().map(|it| (it.name, it.meaning));
        for (name, words) in invariants.chain(settings).chain(about.bugs.iter().map(|it| (it.name, it.what))) {
            assert!(page.contains(&format!("`{name}`")), "{path} lacks {name}");
            assert_ne!(words.en, words.zh, "{name} of {} has no `// zh:`", system.name);
        }
        for word in about.roles.iter().map(|it| it.word).chain(about.ops.iter().map(|it| it.word)) {
            assert_ne!(word.en, word.zh, "the labels of {} lack it", system.name);
        }
    }
}

/// The reading on elections says both.
#[test]
fn without_a_rule_for_ties_both_nodes_enter_or_neither_does() {
    let tie = gallery::find("mutual-exclusion/tie-deadlock").expect("it is in the gallery");
    let file = file::print(&script::editable(&tie).expect("it is a script"));
    let if_own_is_earlier = |is: &str| violated(parsed(&file.replace("(me < other or bug no_tie_break)", is)));
    assert_eq!(if_own_is_earlier("not bug no_tie_break"), ["one_at_a_time"]);
    assert_eq!(if_own_is_earlier("bug no_tie_break"), ["every-request-answered"]);
}

#[test]
fn ricart_agrawala_takes_two_messages_for_each_other_node() {
    for nodes in [3, 4, 9] {
        let mut scenario = gallery::find("mutual-exclusion/ricart-agrawala").expect("it is in the gallery");
        scenario.nodes.insert("node".to_owned(), nodes);
        let session = played(scenario);
        let entries = session.history().iter().filter(|op| op.answer.is_some()).count() as u32;
        assert_eq!((entries, session.trace().sent()), (3, 3 * 2 * u32::from(nodes - 1)));
    }
}

#[test]
fn a_token_is_passed_once_between_neighbours_that_wait() {
    let session = played(gallery::find("mutual-exclusion/token-ring").expect("it is in the gallery"));
    let mut entries: Vec<u32> = session.history().iter().map(|op| op.answer.as_ref().expect("it enters").0.0).collect();
    entries.sort_unstable();
    let trace = session.trace();
    let between = trace.messages_in(trace.sent_before(entries[0])..trace.sent_before(entries[2]));
    assert_eq!(between.filter(|(_, message)| message.tag.name == "pass").count(), 2);
}

/// What the answered requests of a script returned.
fn returned(session: &dyn Session) -> Vec<serde_json::Value> {
    session.history().into_iter().filter_map(|op| Some(op.answer?.2["value"].clone())).collect()
}

#[test]
fn chord_finds_each_owner_in_about_half_of_log_n_hops() {
    for nodes in [16_u32, 64] {
        let mut text =
            format!("protocol = 'chord'\nuntil = '1800ms'\n[nodes]\nnode = {nodes}\n[network]\nlatency = '5ms'\n");
        for key in 0..256 {
            // With an odd step, every distance between a node and its key is about as frequent.
            let node = key * 11 % nodes + 1;
            text += &format!("[[timeline]]\nat = '1700ms'\ninvoke = 'n{node}'\nop.lookup.key = {key}\n");
        }
        let session = played(file::parse(&text).expect("a scenario"));
        assert_eq!(session.violations(), []);
        let id = |node: &NodeNow| session.state(node.id)?.volatile?["id"].as_u64();
        let ids: Vec<u64> = session.nodes().iter().filter_map(id).collect();
        let answers = returned(&*session);
        assert_eq!(answers.len(), 256);
        for (key, answer) in (0..).zip(&answers) {
            let owner = ids.iter().position(|id| *id >= key).unwrap_or(0);
            assert_eq!(answer["owner"], session.names()[owner], "key {key} among {ids:?}");
        }
        let hops = answers.iter().map(|answer| answer["hops"].as_f64().expect("a number"));
        let (mean, log) = (hops.clone().sum::<f64>() / 256.0, f64::from(nodes.ilog2()));
        println!("{nodes} nodes: {mean:.2} hops");
        assert!((mean - log / 2.0).abs() < 0.5, "{nodes} nodes: {mean} hops");
        assert!(hops.fold(0.0, f64::max) <= log);
    }
}

#[test]
fn chord_routes_round_a_dead_finger() {
    let session = played(parsed(
        "protocol = 'chord'
        until = '2500ms'
        nodes.node = 16
        timeline = [{ at = '1200ms', crash = 'n13' }]
        workload = [{ from = '1200ms', until = '2s', at = 'n4', every = '10ms', ops = [{ lookup.key = 'k{n}' }] }]",
    ));
    assert_eq!(session.violations(), []);
    assert_eq!(returned(&*session).iter().filter(|answer| answer["owner"].is_string()).count(), 80);
}

#[test]
fn chord_is_judged_with_a_node_at_every_position() {
    let text = "protocol = 'chord'\nnodes.node = 256\ntimeline = [{ at = '2s', invoke = 'n1', op.lookup.key = 200 }]";
    let session = played(parsed(text));
    assert_eq!((session.cursor().time, session.violations()), (session.scenario().until, &[][..]));
    assert_eq!(returned(&*session)[0]["owner"], "n201");
    let crashes = "[{ at = '50ms', crash = 'n7' }, { at = '50ms', crash = 'n8' }]";
    let broken = parsed(&format!("protocol = 'chord'\nuntil = '200ms'\nnodes.node = 256\ntimeline = {crashes}"));
    assert_eq!(violated(broken), ["valid_ring"]);
}

/// A run of Spanner with one transfer of 5.
fn transfer(top: &str, source: &str, target: &str) -> Box<dyn Session> {
    let op = format!("op.transfer = {{ source = {source}, target = {target}, amount = 5 }}");
    played(parsed(&format!("protocol = 'spanner'\n{top}\n[[timeline]]\nat = '200ms'\ninvoke = 'c1'\n{op}")))
}

#[test]
fn spanner_moves_money_only_between_the_accounts_that_are_named() {
    for (source, target) in [("'x'", "'z'"), ("'nobody'", "'y'"), ("'x'", "'x'"), ("1", "'X'"), ("true", "'x'")] {
        let session = transfer("", source, target);
        let (.., answer) = session.history().remove(0).answer.expect("an answer");
        assert!(answer["refused"].is_object() && session.trace().sent() == 0, "{source} to {target}: {answer}");
        assert_eq!(session.violations(), []);
    }
    for number in 0..6 {
        assert_eq!(returned(&*transfer("", &number.to_string(), "'x'"))[0]["x"], 105);
    }
}

#[test]
fn commit_wait_takes_from_two_to_four_epsilon() {
    let top = "config.epsilon = '50ms'\nnetwork.latency = '1ms'";
    let after_a_read_from_the_future = "
        [[timeline]]\nat = '100ms'\nclock = 's1'\noffset = '-50ms'
        [[timeline]]\nat = '100ms'\nclock = 'c2'\noffset = '50ms'
        [[timeline]]\nat = '200ms'\ninvoke = 'c2'\nop.audit = {}";
    for (more, wait) in [("", 100), (after_a_read_from_the_future, 200)] {
        let op = transfer(&format!("{top}{more}"), "'x'", "'y'").history().pop().expect("the transfer");
        let took = op.answer.expect("it commits").1.since(op.invoked.1);
        assert!((Span::millis(wait)..Span::millis(wait + 10)).contains(&took), "{took}");
    }
}

#[test]
fn spanner_is_strictly_serializable_only_with_commit_wait_and_good_clocks() {
    for (name, is_strict) in
        [("calm", true), ("wound-wait", true), ("no-commit-wait", false), ("clock-outside-bound", false)]
    {
        let session = played(gallery::find(&format!("spanner/{name}")).expect(name));
        let judged = judge_transactions(&session.history(), JUDGED_WITHIN).expect("it has transactions");
        let promised = script::isolation(session.scenario()).expect("it promises one");
        assert_eq!((promised.name(), judged.has(promised)), ("strict-serializable", Some(is_strict)), "{name}");
        assert_eq!(judged.holds(), Some(true), "{name} still reads snapshots");
    }
}

#[test]
fn a_lease_turns_a_stampede_into_one_read_of_the_database() {
    let stampede = gallery::find("cache/stampede").expect("it is in the gallery");
    for (scenario, reads) in [(stampede.clone(), 4), (Scenario { bugs: Vec::new(), ..stampede }, 1)] {
        let session = played(scenario);
        let database = session.state(NodeId(0)).and_then(|state| state.volatile).expect("it runs");
        assert_eq!(database["reads"], reads);
        assert_eq!(returned(&*session).iter().filter(|value| **value == "1").count(), 4);
    }
}

#[test]
fn a_database_that_stalls_gets_one_read_for_each_lease() {
    // Leases begin at 0.1, 0.4, 0.7 and 1 s.
    for (resumes, reads) in [("300ms", 1), ("1200ms", 4)] {
        let session = played(parsed(&format!(
            "protocol = 'cache'
            nodes.client = 8
            network.latency = '1ms'
            timeline = [
                {{ at = '1ms', invoke = 'c1', op.put = {{ key = 'x', value = 'hot' }} }},
                {{ at = '90ms', pause = 'd1' }},
                {{ at = '{resumes}', resume = 'd1' }},
            ]
            workload = [{{ from = '100ms', until = '101ms', every = '1s', ops = [{{ get.key = 'x' }}] }}]"
        )));
        let database = session.state(NodeId(0)).and_then(|state| state.volatile).expect("it runs");
        assert_eq!(database["reads"], reads);
        assert_eq!(returned(&*session).iter().filter(|value| **value == "hot").count(), 8);
    }
}

#[test]
fn a_reader_that_takes_every_lease_starves_no_other() {
    let session = played(parsed(
        "protocol = 'cache'
        until = '1s'
        network.latency = '10ms'
        timeline = [{ at = '105ms', invoke = 'c2', op.get.key = 'absent' }]
        workload = [{ at = 'c1', every = '20ms', ops = [{ get.key = 'absent' }] }]",
    ));
    assert!(session.history().iter().any(|op| op.node == NodeId(3) && op.answer.is_some()));
}
