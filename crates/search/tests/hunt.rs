//! Hunts find what is broken, and what they find can be opened.

use netsplit_analysis::find::{Lexicon, Query};
use netsplit_analysis::flaws::Flaw;
use netsplit_analysis::replay::Replay;
use netsplit_run::link::decode;
use netsplit_run::{Scenario, Tree, Verdict, catalogue, gallery, open, open_link};
use netsplit_search::hunt::{Catch, FaultKind, Hunter, Small, Wanted, effort_to_find};
use netsplit_search::shrink::{Scope, shrink, smallest};
use netsplit_sim::trace::{Fate, MessageRow};
use netsplit_sim::{Fork, Intervention, Moment, NodeId, Planned, Seed, Span, Target, Time};

fn calm(protocol: &str) -> Scenario {
    netsplit_run::gallery::base(catalogue::about(protocol).expect("a protocol"))
}

fn broken(protocol: &str, bug: &str) -> Scenario {
    Scenario { bugs: vec![bug.to_owned()], ..calm(protocol) }
}

/// The catches of a hunt, until it has played so many events.
fn catches(hunt: &mut Hunter, events: u64) -> impl Iterator<Item = Catch> {
    std::iter::from_fn(move || (hunt.done.events < events).then(|| hunt.turn().expect("it can be played"))).flatten()
}

fn first(mut hunt: Hunter, turns: u32) -> Catch {
    let mut caught = (0..turns).filter_map(|_| hunt.turn().expect("it can be played"));
    caught.next().expect("something is found within these turns")
}

#[test]
fn no_right_protocol_is_caught_with_any_of_several_seeds() {
    let mut caught = Vec::new();
    for about in catalogue::protocols().iter().filter(|about| !about.bugs.is_empty()) {
        for seed in 1..=3 {
            let mut hunt = Hunter::new(Scenario { seed, ..calm(about.name) }, None, 0, 1).expect("it can be played");
            caught.extend(catches(&mut hunt, 200_000).next().map(|it| (about.name, seed, it.flaw)));
        }
    }
    assert_eq!(caught, []);
}

#[test]
fn the_scripts_from_practice_are_caught_with_their_bugs_and_not_without() {
    const EVENTS: u64 = 30_000;
    for name in netsplit_teaching::best_scenarios::of("script").expect("there are some") {
        let broken = Scenario { expect: Vec::new(), ..gallery::find(&name).expect(&name) };
        let right = Scenario { bugs: Vec::new(), ..broken.clone() };
        let first_flaw = |scenario| {
            let mut hunt = Hunter::new(scenario, None, 0, 1).expect("it can be played");
            catches(&mut hunt, EVENTS).next().map(|it| it.flaw)
        };
        assert!(first_flaw(broken).is_some(), "{name}");
        assert_eq!(first_flaw(right), None, "{name}");
    }
}

#[test]
fn a_catch_is_a_link_to_a_small_run_that_violates_the_same_invariant() {
    let caught = first(Hunter::new(broken("abd", "minority-quorum"), None, 0, 1).expect("it can be played"), 200);
    assert_eq!(caught.flaw, Some(Flaw::Invariant("atomic")));
    let small = caught.shrink(&mut |_| true).expect("it can be played");
    assert!(small.scenario.timeline.len() <= caught.scenario.timeline.len());
    let opened = open_link(&decode(&small.link).expect("a link")).expect("it can be played");
    assert_eq!(opened.verdict, Verdict::Verified);
    assert_eq!(opened.session.violations()[0].invariant, "atomic");
}

#[test]
fn a_condition_is_hunted_as_well() {
    let base = netsplit_run::gallery::base(catalogue::about("raft").expect("a protocol"));
    let text = "count(servers.role == candidate) >= 2".to_owned();
    let session = open(base.clone()).expect("it can be played");
    let query = Query::read(&text, &Lexicon::of(&*session).names(&*session)).expect("a condition");
    let caught =
        first(Hunter::new(base, Some(Wanted { text: text.clone(), query }), 0, 1).expect("it can be played"), 100);
    assert_eq!((caught.flaw.clone(), caught.subject()), (None, text));
    assert!(caught.shrink(&mut |_| true).expect("it can be played").events > 0);
}

#[test]
fn a_hunt_comes_out_the_same_again_and_its_parts_differ() {
    let numbers = |part| {
        let mut hunt = Hunter::new(broken("ping", "answers-the-wrong-asker"), None, part, 2).expect("it can be played");
        let caught: Vec<u64> = (0..20).filter_map(|_| Some(hunt.turn().expect("it can be played")?.number)).collect();
        (caught, hunt.done)
    };
    let (one, other) = (numbers(0), numbers(1));
    assert_eq!(one, numbers(0));
    assert!(!one.0.is_empty() && one.0.iter().all(|number| number % 2 == 0));
    assert!(!other.0.is_empty() && other.0.iter().all(|number| number % 2 == 1));
}

fn hunt_for(condition: &str, base: Scenario) -> Hunter {
    let wanted = Wanted::read(condition, &base).unwrap().unwrap();
    Hunter::new(base, Some(wanted), 0, 1).unwrap()
}

#[test]
fn a_run_has_no_other_faults_than_its_budget_allows() {
    let mut hunt = hunt_for("time >= 1s", calm("raft")).with_only("crash=2,lost=1".parse().unwrap());
    let mut most = (0, 0);
    for caught in catches(&mut hunt, 50_000) {
        let kinds: Vec<FaultKind> = caught.scenario.timeline.iter().filter_map(|it| FaultKind::of(&it.what)).collect();
        let [crashes, lost] =
            [FaultKind::Crash, FaultKind::Lose].map(|kind| kinds.iter().filter(|it| **it == kind).count());
        assert_eq!(crashes + lost, kinds.len(), "{kinds:?}");
        most = (most.0.max(crashes), most.1.max(lost));
    }
    assert_eq!(most, (2, 1));
}

#[test]
fn lost_disks_and_too_many_liars_break_what_does_not_tolerate_them() {
    for (protocol, budget, kind) in [("paxos", "wipe", FaultKind::Wipe), ("pbft", "liar=2", FaultKind::Lie)] {
        let hunt = Hunter::new(calm(protocol), None, 0, 1).unwrap().with_only(budget.parse().unwrap());
        let small = first(hunt, 1_000).shrink(&mut |_| true).unwrap();
        assert!(small.scenario.timeline.iter().any(|it| FaultKind::of(&it.what) == Some(kind)), "{protocol}");
    }
}

#[test]
fn a_find_among_branches_is_the_scenario_itself_with_interventions() {
    for (protocol, bug) in [("raft", "vote-not-durable"), ("two-phase-commit", "decision-not-forced")] {
        let base = broken(protocol, bug);
        // This part of the hunt has short finds, which shrink quickly.
        let mut hunt = Hunter::new(base.clone(), None, 1, 3).unwrap().among_branches();
        let caught = catches(&mut hunt, 800_000).next().unwrap();
        let small = hunt.news(&caught, &mut |_| true).unwrap().unwrap();
        assert!(small.is_branch && small.events < 500, "{protocol}: {} events", small.events);
        assert!(hunt.news(&caught, &mut |_| true).unwrap().is_none(), "it is told once");
        let link = decode(&small.link).unwrap();
        assert_eq!(
            (&link.scenario.timeline, &link.scenario.workload, link.scenario.seed),
            (&base.timeline, &base.workload, base.seed)
        );
        let opened = open_link(&link).unwrap();
        assert_eq!(opened.verdict, Verdict::Verified);
        assert_eq!(Some(Flaw::Invariant(opened.session.violations()[0].invariant)), caught.flaw);
    }
}

#[test]
fn rare_bugs_are_found() {
    // The seeds are those that a sweep needs in bugs.md. The run of one is about this much work.
    const SEED: u64 = 3_000;
    // A hunt takes longer than a sweep for some bugs, but only seconds.
    const SECONDS: u64 = 8_000_000;
    for (protocol, bug, work) in [
        ("raft", "vote-not-durable", 50 * SEED),
        ("raft-kv", "stale-read", 146 * SEED),
        ("abd", "no-write-back", 160 * SEED),
        ("paxos", "promise-not-durable", 89 * SEED),
        ("bully", "stops-at-first-answer", SECONDS),
        ("pbft", "view-change-without-proofs", SECONDS),
    ] {
        let about = catalogue::about(protocol).unwrap();
        let bug = about.bugs.iter().find(|it| it.name == bug).unwrap();
        assert!(effort_to_find(about, bug, work).unwrap().is_some(), "{}", bug.name);
    }
}

#[test]
fn the_liars_of_the_scenario_count_against_the_budget() {
    let base = netsplit_run::file::parse("protocol = 'pbft'\n[[timeline]]\nat = '0s'\nequivocate = 'n1'").unwrap();
    let mut hunt = hunt_for("time >= 1s", base.clone()).with_only("liar=1".parse().unwrap());
    let planned = (0..10).filter_map(|_| hunt.turn().unwrap()).flat_map(|caught| caught.scenario.timeline);
    let lies: Vec<_> = planned.filter(|it| FaultKind::of(&it.what).is_some()).collect();
    assert!(!lies.is_empty() && lies.iter().all(|it| it.what.targets() == base.timeline[0].what.targets()));
}

#[test]
fn a_find_loses_the_long_pause_before_its_first_fault() {
    let text = "protocol = 'raft'\nuntil = '60s'\n[[timeline]]\nat = '50s'\ncrash = 'n1'";
    let late = netsplit_run::file::parse(text).unwrap();
    let wanted = Some(Wanted::read("event crash", &late).unwrap().unwrap());
    let small =
        Catch { number: 0, flaw: None, scenario: late, events: 0, wanted, trunk: None }.shrink(&mut |_| true).unwrap();
    assert!(small.scenario.timeline.len() == 1 && small.events < 200, "{} events", small.events);
}

#[test]
fn a_find_in_which_every_fault_changes_the_timing_becomes_small() {
    let mut hunt = Hunter::new(broken("raft", "commit-older-terms"), None, 1, 1_009).unwrap().among_branches();
    let caught = catches(&mut hunt, 2_400_000).find(|it| it.scenario.timeline.len() > 300).unwrap();
    let (before, after) =
        (&caught.scenario.timeline, hunt.news(&caught, &mut |_| true).unwrap().unwrap().scenario.timeline);
    assert!(before.len() > 300 && after.len() < 30, "{} of {} interventions", after.len(), before.len());
}

#[test]
fn shrinking_reports_its_progress_and_stops_when_asked() {
    let mut hunt = Hunter::new(broken("raft", "no-up-to-date-check"), None, 0, 1).unwrap();
    let caught = catches(&mut hunt, 200_000).find(|it| it.scenario.timeline.len() > 20).unwrap();
    let shrink = |most| {
        let mut seen = Vec::new();
        let small = caught.shrink(&mut |state| {
            seen.push(state);
            seen.len() < most
        });
        (small.unwrap(), seen)
    };
    let ((early, few), (small, all)) = (shrink(2), shrink(usize::MAX));
    assert!(few.len() == 2 && early.scenario.timeline.len() > small.scenario.timeline.len());
    assert!(all.is_sorted_by_key(|state| state.spent) && all[all.len() - 1].entries < all[0].entries);
    assert!(!open_link(&decode(&early.link).unwrap()).unwrap().session.violations().is_empty());
    let claims = |it: &Small| ["only the faults", "gave up"].map(|words| it.scenario.prose.watch.contains(words));
    assert_eq!((claims(&small), claims(&early)), ([true, false], [false, true]));
}

#[test]
fn the_last_report_says_whether_the_budget_ran_out() {
    let gives_up = |entries: usize| {
        let timeline = format!("timeline = [{}]", "{ at = '1ms', crash = 'n1' },".repeat(entries));
        let whole = scripted("memory x = 0", &timeline);
        let (session, mut last) = (open(whole.clone()).unwrap(), None);
        // No entry can go, and every replay costs as much as the first.
        let mut replay = |it: &Scenario| Replay::of(&*session, (it.timeline.len() == entries).then_some(it.until));
        smallest(whole, true, Scope::default(), &mut replay, &mut |state| {
            last = Some(state.gave_up);
            true
        });
        last
    };
    assert_eq!((gives_up(10), gives_up(3_500)), (Some(false), Some(true)));
}

#[test]
fn a_large_find_first_loses_all_requests_that_its_story_does_not_need() {
    let script = "memory count = 0
        on request idle() { reply }
        on request add() { count += 1  reply }
        invariant few { for node in nodes { if node.count == 10 { fail \"has ten\" at node } } }";
    let mut scenario = scripted(script, "until = '1s'\nnodes = { node = 1 }");
    scenario.timeline.extend((1..=300).map(|nth| {
        let op = Tree::Map([(if nth % 30 == 0 { "add" } else { "idle" }.to_owned(), Tree::Map([].into()))].into());
        let when = Moment { at: Time::ZERO + Span::millis(nth), after: 0 };
        Planned { when, what: Intervention::Invoke(NodeId(0).into(), op) }
    }));
    let mut entries = Vec::new();
    shrink(scenario, &Flaw::Invariant("few"), Scope { removes_nodes: true, ..Scope::default() }, &mut |state| {
        entries.push(state.entries);
        true
    });
    entries.dedup();
    assert_eq!(entries, [300, 10]);
}

#[test]
fn a_find_whose_faults_all_affect_its_timing_is_steered_through_its_story() {
    let base = netsplit_run::file::parse(include_str!("zab.toml")).unwrap();
    let caught = first(Hunter::new(base, None, 0, 1).unwrap(), 200);
    let small = caught.shrink(&mut |_| true).unwrap();
    assert!(caught.events > 800 && small.events < 100, "{} of {} events", small.events, caught.events);
}

#[test]
fn a_fork_goes_on_like_its_original_unless_it_has_another_seed() {
    let (mut run, until) = (open(calm("raft")).unwrap(), calm("raft").until);
    run.advance(until, u32::MAX);
    let (hash, events) = (run.hash(), run.cursor().events);
    run.seek(events / 2);
    let (mut same, mut other) =
        (run.fork(Fork::default()).unwrap(), run.fork(Fork::default().with_seed(Seed(99))).unwrap());
    same.advance(until, u32::MAX);
    other.advance(until, u32::MAX);
    let end = (other.hash(), other.cursor().events);
    assert!(same.hash() == hash && end.0 != hash && run.cursor().events == events / 2);
    other.seek(0);
    other.seek(end.1);
    assert_eq!(other.hash(), end.0, "a replay changes the seed at the same event");
}

#[test]
fn an_order_of_events_that_cannot_be_played_does_not_end_a_hunt() {
    // Outside time, what a node sends to itself can come after its timer. In a run it arrives at once.
    let script = "memory heard = false memory late = false
        on start { send hello() to me  send hello() to me  start timer check in 1s }
        on hello() { late = late or heard == none  heard = true }
        on timer check { if not heard { heard = none }  start timer check in 1s }
        invariant in_time { for node in nodes { if node.late { fail \"is late\" at node } } }";
    // After a person's own move, a script gets walks in place of runs by hand.
    let moves = "[[timeline]]\nat = '1ms'\nby-hand = true";
    let text = format!("[protocol]\nscript = '''{script}'''\n[nodes]\nnode = 2\n{moves}");
    let base = netsplit_run::file::parse(&text).unwrap();
    let mut hunt = Hunter::new(base, None, 0, 1).unwrap();
    catches(&mut hunt, 100_000).for_each(drop);
    assert!(hunt.done.walks > 0);
}

/// Two servers have their removal in their logs, never hear that it is committed, and depose one leader after the other.
#[test]
fn removed_servers_that_still_stand_for_election_raise_no_false_alarm() {
    let opened = open_link(&decode(include_str!("removed-servers.link").trim()).unwrap()).unwrap();
    assert_eq!(opened.verdict, Verdict::Verified);
    assert!(opened.session.violations().is_empty());
}

/// n1 leads again, and cannot commit its entry of term 1, because nobody asks for anything more.
#[test]
fn an_entry_that_waits_for_the_next_request_raises_no_false_alarm() {
    let text = "protocol = 'raft'\nuntil = '8s'\nnodes = { server = 3, client = 0 }\nnetwork.latency = '10ms'
        timeline = [
            { at = '1ms', fire = 'n1' },
            { at = '50ms', invoke = 'n1', op.delete.key = 'x' },
            { at = '51ms', fire = 'n2' }, { at = '51ms', fire = 'n3' },
            { at = '80ms', fire = 'n1', timer = 'election' },
        ]";
    let mut session = netsplit_run::file::open(text).unwrap();
    session.advance(session.scenario().until, u32::MAX);
    assert!(session.violations().is_empty() && session.history()[0].answer.is_none());
}

fn scripted(script: &str, more: &str) -> Scenario {
    netsplit_run::file::parse(&format!("{more}\n[protocol]\nscript = '''{script}'''")).unwrap()
}

fn shrunk(scenario: Scenario, invariant: &'static str) -> Small {
    let flaw = Some(Flaw::Invariant(invariant));
    Catch { number: 0, flaw, scenario, events: 0, wanted: None, trunk: None }.shrink(&mut |_| true).unwrap()
}

#[test]
fn a_find_loses_the_idle_polls_before_a_message_that_it_names() {
    let script = "memory sent = 0 memory got = 0
        on start { if me == nodes[0] { start timer poll in 10ms } }
        on timer poll { sent += 1  send poll(sent) to nodes[1]  start timer poll in 20ms }
        on poll(number) { assert number == got + 1, \"misses a poll\"  got = number }";
    let lost = "timeline = [{ at = '10010ms', after = 1, drop = { from = 'n1', to = 'n2', nth = 500 } }]";
    let late = scripted(script, &format!("until = '11s'\nnodes = {{ node = 2 }}\n{lost}"));
    let mut session = open(late.clone()).unwrap();
    session.advance(late.until, u32::MAX);
    assert!(session.cursor().events > 1_000);
    let small = shrunk(late, session.violations()[0].invariant);
    assert!(small.scenario.timeline.len() == 1 && small.events < 20, "{} events", small.events);
}

#[test]
fn a_find_loses_the_nodes_that_play_no_part_unless_their_number_matters() {
    let nodes_left = |needed: u16| {
        let script = format!(
            "disk starts = 0
            memory size = len(nodes)
            on start {{ starts += 1 }}
            invariant enough {{
                for node in nodes {{ if node.starts > 1 or node.size < {needed} {{ fail \"is wrong\" }} }}
            }}"
        );
        let restart = "timeline = [{ at = '1ms', crash = 'n2' }, { at = '2ms', restart = 'n2' }]";
        let small = shrunk(scripted(&script, &format!("nodes = {{ node = 5 }}\n{restart}")), "enough");
        assert_eq!(small.scenario.timeline.len(), 2);
        small.scenario.nodes["node"]
    };
    assert_eq!(nodes_left(0), 1);
    assert_eq!(nodes_left(5), 5, "four nodes break the promise too, but for another reason");
}

#[test]
fn a_limit_that_only_a_heavy_load_reaches_is_no_find() {
    let hunt = |handler: &str, check: &str| {
        let script = format!(
            "memory count = 0  memory block = [0]  memory a = 0  memory b = 0  memory c = 0
            on timer expire(number) {{ }}
            function grown(list, doublings) {{ for i in 0..doublings {{ list += list }}  return list }}
            on request add() {{ count += 1  {handler}  reply }}
            invariant fine {{ for node in nodes {{ {check} }} }}"
        );
        Hunter::new(scripted(&script, "nodes = { node = 1 }"), None, 0, 1).unwrap().with_only("lost".parse().unwrap())
    };
    for (handler, check, limit) in [
        ("start timer expire(count) in 3000s", "", "256 timers"),
        ("if count > 250 { a = grown(block, 16) }", "", "50000 parts"),
        ("if count > 250 { a = grown(block, 15)  b = a  c = a  block = a }", "", "keeps too much"),
        ("", "while node.count > 250 { }", "takes too long"),
    ] {
        let mut hunter = hunt(handler, check);
        while hunter.covered().at_limit == 0 {
            assert!(hunter.turn().unwrap().is_none() && hunter.done.runs < 2_000, "{limit}");
        }
        assert!(hunter.covered().first_without_verdict.unwrap().contains(limit), "{limit}");
    }
    for mistake in ["block += block", "while count > 3 { }", "assert count < 250"] {
        assert_eq!(first(hunt(mistake, ""), 2_000).flaw, Some(Flaw::Invariant("no-mistakes")), "{mistake}");
    }
}

#[test]
fn an_invented_compare_and_set_can_succeed() {
    let hunt = |swap: &str| {
        let script = format!(
            "promise linearizable
            disk store = {{}}
            on request put(key, value) {{ store[key] = value  reply }}
            on request get(key) {{ reply store[key] }}
            on request cas(key, expect, value) {{ if store[key] == expect {{ {swap}  reply true }} else {{ reply false }} }}"
        );
        let mut hunter = Hunter::new(scripted(&script, "nodes = { node = 1 }"), None, 0, 1).unwrap();
        catches(&mut hunter, 3_000).count()
    };
    assert!(hunt("") > 0);
    assert_eq!(hunt("store[key] = value"), 0);
}

#[test]
fn a_node_that_resumes_gets_its_messages_in_order_if_it_needs_that() {
    let script = "memory sent = 0  memory got = {}
        on start { start timer next in 5ms }
        on timer next { sent += 1  send item(sent) to peers  start timer next in 5ms }
        on item(number) from peer { assert number > default(got[peer], 0)  got[peer] = number }";
    let more =
        "nodes.node = 3\nnetwork = { fifo = true, latency = '10ms' }\ntolerates = { fifo = true, faults = 'pause' }";
    let mut hunter = Hunter::new(scripted(script, more), None, 0, 1).unwrap();
    assert_eq!(catches(&mut hunter, 100_000).count(), 0);
}

#[test]
fn many_broadcasts_in_a_row_reach_a_bare_majority_and_each_time_another() {
    let script = "kind leader {
            memory round = 0  memory heard = {}  memory before = {}  memory streak = 0
            on start { start timer next in 35ms }
            on timer next {
                if len(heard) == 3 and heard != before { streak += 1 } else { streak = 0 }
                assert streak < 12
                before = heard  heard = {}  round += 1
                send ask(round) to voters
                start timer next in 35ms
            }
            on vote(its_round) from voter { if its_round == round { heard += {voter} } }
        }
        kind voter = 5 { on ask(number) { send vote(number) to leader } }";
    let hunt = Hunter::new(scripted(script, ""), None, 0, 1).unwrap().with_only("lost,late".parse().unwrap());
    assert_eq!(first(hunt, 300).flaw, Some(Flaw::Invariant("no-mistakes")));
}

#[test]
fn one_fault_can_outlast_many_others() {
    let script = "disk heard = 0
        on start { start timer beat in 500ms }
        on timer beat { send beat() to peers  start timer beat in 500ms }
        on beat() { heard = clock() }";
    let base = scripted(script, "nodes = { node = 2 }\ntolerates = { faults = 'crash,cut' }");
    let mut hunt = hunt_for("time >= 20s", base);
    let outlasts = |caught: &Catch| {
        let mut cuts = caught.scenario.timeline.iter().filter(|it| it.what.name() == "cut");
        let restarts = caught.scenario.timeline.iter().filter(|it| it.what.name() == "restart").count();
        let mut session = open(caught.scenario.clone()).unwrap();
        session.advance(caught.scenario.until, u32::MAX);
        restarts > 1
            && cuts.next().is_some_and(|cut| {
                let ends = cut.what.targets();
                let is_on_link = |it: &MessageRow| [&Target::Node(it.name.from), &Target::Node(it.name.to)] == ends[..];
                let later =
                    session.trace().messages_in(0..u32::MAX).map(|(_, it)| it).filter(|it| it.sent > cut.when.at);
                let later: Vec<_> = later.filter(|it| is_on_link(it)).collect();
                later.len() > 20 && later.iter().all(|it| !matches!(it.fate, Fate::Delivered(_)))
            })
    };
    assert!(catches(&mut hunt, 200_000).any(|caught| outlasts(&caught)));
}

#[test]
fn a_node_that_resumes_gets_its_timers_and_its_messages_in_either_order() {
    let holder = "kind holder {
        memory valid = true
        memory ends = clock() + 200ms
        on start { start timer expiry in 200ms }
        on timer expiry { valid = false }
        on read() { CHECK }
    }
    kind reader {
        on start { start timer ask in FIRST }
        on timer ask { send read() to holder }
    }";
    for (first, check, entry) in [
        ("250ms", "if valid { assert clock() <= ends, \"serves a read after its lease\" }", "fire"),
        ("100ms", "assert valid, \"is overtaken by its timer\"", "deliver"),
    ] {
        let script = holder.replace("FIRST", first).replace("CHECK", check);
        let hunt = Hunter::new(scripted(&script, "tolerates = { faults = 'pause' }"), None, 0, 1).unwrap();
        let small = self::first(hunt, 5_000).shrink(&mut |_| true).unwrap();
        let entries: Vec<_> = small.scenario.timeline.iter().map(|it| it.what.name()).collect();
        assert_eq!(entries, ["pause", "resume", entry]);
    }
}

#[test]
fn shrinking_never_makes_a_late_timer_an_early_one() {
    let script = "on start { start timer expiry in 200ms }
        on timer expiry { assert clock() == 200ms, \"expires at another time\" }";
    let timeline =
        "timeline = [{ at = '190ms', pause = 'n1' }, { at = '300ms', resume = 'n1' }, { at = '300ms', fire = 'n1' }]";
    let late = scripted(script, &format!("nodes = {{ node = 1 }}\n{timeline}"));
    let mut session = open(late.clone()).unwrap();
    session.advance(late.until, u32::MAX);
    let small = shrunk(late, session.violations()[0].invariant);
    let entries: Vec<_> = small.scenario.timeline.iter().map(|it| it.what.name()).collect();
    assert_eq!(entries, ["pause", "resume"]);
}
