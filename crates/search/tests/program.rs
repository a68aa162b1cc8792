//! People's own programs: what is executed when, what faults do to them, and what searches find in them.

mod forwarder;
mod silence;
mod store;
#[path = "../../maelstrom/tests/programs/built.rs"]
mod switches;

use netsplit_analysis::flaws::{Flaw, flaws};
use netsplit_program::{Digest, Instance, Interpreter, Loaded, executions};
use netsplit_run::lab::LabFile;
use netsplit_run::program::maelstrom::{Test, Workload};
use netsplit_run::program::{Nemesis, Options, wasi};
use netsplit_run::{Progress, Scenario, Session, Verdict, file, link, open, open_link, program, script};
use netsplit_search::grade::{Answer, Assignment};
use netsplit_search::hunt::{Hunter, Wanted};
use netsplit_search::shrink::{Scope, shrink};
use netsplit_search::sweep::{Sweep, link_to};
use netsplit_sim::trace::{Fate, What};
use netsplit_sim::{EventId, Intervention, NodeId, Shape, Span, Time};
use store::Store;

struct Wasi;
struct Module(netsplit_wasi::Program);
struct Running(netsplit_wasi::Instance);

impl Interpreter for Wasi {
    fn load(&self, wasm: &[u8]) -> Result<Box<dyn Loaded>, wasi::Refusal> {
        if wasm == SLEEPER {
            return Ok(Box::new(Sleeper));
        }
        if let Some(mode) = forwarder::Mode::from_bytes(wasm) {
            return Ok(Box::new(mode));
        }
        if let Some(store) = Store::from_bytes(wasm) {
            return Ok(Box::new(store));
        }
        Ok(Box::new(Module(netsplit_wasi::Program::load(wasm)?)))
    }
}
impl Loaded for Module {
    fn start(&self, boot: wasi::Boot) -> Box<dyn Instance> {
        Box::new(Running(self.0.start(boot)))
    }
}
impl Instance for Running {
    fn step(&mut self, input: &wasi::Input) -> wasi::Output {
        self.0.step(input)
    }
}

/// A stand-in for a program, since the test node has no timers. It answers `init`, and logs its clocks every 100 ms.
struct Sleeper;
const SLEEPER: &[u8] = b"sleeper";

impl Loaded for Sleeper {
    fn start(&self, _: wasi::Boot) -> Box<dyn Instance> {
        Box::new(Sleeper)
    }
}
impl Instance for Sleeper {
    fn step(&mut self, input: &wasi::Input) -> wasi::Output {
        let init_ok = r#"{"src":"n0","dest":"c3","body":{"type":"init_ok","in_reply_to":1}}"#;
        wasi::Output {
            stdout: vec![init_ok.to_owned()],
            stderr: vec![format!("{} {}", input.monotonic / 1_000_000, input.wall / 1_000_000)],
            wake_at: Some(input.monotonic + 100_000_000),
            ..wasi::Output::default()
        }
    }
}

/// The test node with a switch. A custom section named after the test gives it a digest, and so counts, of its own.
fn add(switch: &str, test: &str) -> Digest {
    program::install(Box::new(Wasi));
    let length = test.len() as u8;
    let bytes = [&switches::wasm(switch)[..], &[0, length + 1, length], test.as_bytes()].concat();
    program::add_program(bytes.into()).expect("a program")
}

/// A file with three nodes, two seconds of requests, six of recovery, and more.
fn written(switch: &str, more: &str) -> Scenario {
    let workload = switch.split(' ').next().unwrap_or(switch);
    let settings = format!("workload = '{workload}'\ntime-limit = '2s'\nrecovery = '6s'\nrate = 10");
    let text = format!("[protocol]\nprogram = 'node.wasm'\n{settings}\n[nodes]\nnode = 3\n{more}");
    program::with_program(file::parse(&text).expect("a scenario"), "node.wasm", add(switch, "any"))
}

fn finish(session: &mut dyn Session) {
    let until = session.scenario().until;
    while session.advance(until, u32::MAX) == Progress::Violated {}
}

fn played(scenario: Scenario) -> Box<dyn Session> {
    let mut session = open(scenario).expect("a run");
    finish(&mut *session);
    session
}

fn wrong(scenario: Scenario) -> Vec<Flaw> {
    flaws(&*played(scenario)).into_iter().map(|(_, flaw)| flaw).collect()
}

const SPLIT: &str = "[[timeline]]\nat = '1ms'\npartition = [['n0', 'c1', 'seq-kv']]\n";
const HEAL: &str = "[[timeline]]\nat = '2s'\nheal = true\n";
const RESTART: &str = "[[timeline]]\nat = '1900ms'\ncrash = 'n0'\n[[timeline]]\nat = '1900ms'\ncrash = 'n1'\n\
    [[timeline]]\nat = '1900ms'\ncrash = 'n2'\n[[timeline]]\nat = '2s'\nrestart = 'down'\n\
    [[timeline]]\nat = '2s'\nrestart = 'down'\n[[timeline]]\nat = '2s'\nrestart = 'down'\n";

#[test]
fn a_file_names_its_program_and_the_run_has_maelstroms_names() {
    let session = played(written("broadcast", ""));
    assert_eq!(session.names().join(" "), "n0 n1 n2 c0 c1 c2 lin-kv seq-kv lww-kv lin-tso");
    let summary = program::report(&*session).expect("a report");
    assert_eq!((summary.holds(), flaws(&*session)), (Some(true), Vec::new()));
    assert!(summary.statistics.ok > 10 && summary.statistics.traffic.servers > 0);
    assert_eq!(file::parse(&file::print(session.scenario())).as_ref(), Ok(session.scenario()));
    let events: Vec<EventId> = (0..session.trace().len()).map(EventId).collect();
    let printed = script::printed_in(&*session, &events);
    assert!(printed.iter().any(|(_, lines)| lines[0].starts_with("request 1: ")), "{printed:?}");
}

#[test]
fn going_back_and_playing_again_execute_nothing() {
    let digest = add("broadcast", "going back");
    let scenario = program::with_program(written("broadcast", ""), "node.wasm", digest);
    let mut session = played(scenario.clone());
    let (executed, hash, end) = (executions(digest), session.hash(), session.cursor());
    assert!(executed > 50);
    session.seek(20);
    session.seek(end.events);
    assert_eq!((session.hash(), played(scenario).hash(), executions(digest)), (hash, hash, executed));
}

#[test]
fn a_branch_executes_only_the_node_that_it_affects() {
    let digest = add("echo", "branch");
    let mut session = played(program::with_program(written("echo", ""), "node.wasm", digest));
    let steps = |session: &dyn Session| {
        let ran = |event: &EventId| session.trace().lines_of(*event).next().is_some();
        session.trace().events().filter(|(event, row)| row.node == NodeId(1) && ran(event)).count() as u64
    };
    let before = executions(digest);
    session.seek_time(Time::ZERO + Span::secs(1));
    session.intervene(Intervention::Clock(NodeId(1).into(), 1_000, 0)).expect("a fault");
    finish(&mut *session);
    assert!(steps(&*session) > 3 && before > 2 * steps(&*session));
    assert_eq!(executions(digest) - before, steps(&*session));
}

#[test]
fn files_survive_a_crash_and_memory_does_not() {
    assert_eq!(wrong(written("broadcast file", RESTART)), []);
    assert_eq!(wrong(written("broadcast", RESTART)), [Flaw::Invariant("convergent")]);
    assert_eq!(wrong(written("broadcast file", &RESTART.replace("crash", "wipe"))), [Flaw::Invariant("convergent")]);
}

#[test]
fn a_node_sleeps_by_its_own_clock() {
    let fast = written("echo", "[[timeline]]\nat = '0s'\nclock = 'n0'\noffset = '5s'\ndrift = '250000ppm'\n");
    let sleeper = program::add_program(SLEEPER.into()).expect("a program");
    let session = played(program::with_requests(program::with_program(fast, "sleeper", sleeper), 0));
    let first_wake = |node| {
        let mut events = session.trace().events();
        let (event, row) = events.find(|(_, row)| row.node == NodeId(node) && row.what == What::Timer("tick"))?;
        Some((row.at.0 / 1_000_000, script::printed_in(&*session, &[event]).pop()?.1.concat()))
    };
    assert_eq!(first_wake(0), Some((80, "100 1767225605100".to_owned())));
    assert_eq!(first_wake(1), Some((100, "100 1767225600100".to_owned())));
}

#[test]
fn partitions_and_loss_spare_clients_and_services_but_a_cut_does_not() {
    let lost = |more: &str| {
        let session = played(written("lin-kv", more));
        session.trace().messages_in(0..u32::MAX).filter(|(_, message)| message.fate == Fate::Lost).count()
    };
    assert_eq!(lost(&format!("[network]\nloss = '50%'\n{SPLIT}")), 0);
    assert!(lost("[[timeline]]\nat = '1ms'\ncut = ['n0', 'lin-kv']\n") > 0);
    let session = played(written("broadcast", SPLIT));
    let mut messages = session.trace().messages_in(0..u32::MAX);
    assert!(messages.any(|(_, message)| message.fate == Fate::Lost && message.tag.shape != Shape::Client));
}

#[test]
fn final_reads_count_only_after_an_undisturbed_recovery() {
    assert_eq!(wrong(written("broadcast no-pull", &[SPLIT, HEAL].concat())), [Flaw::Invariant("convergent")]);
    assert_eq!(wrong(written("broadcast", &[SPLIT, HEAL].concat())), []);
    for late in [String::new(), HEAL.replace("2s", "7999ms")] {
        let flaws = wrong(written("broadcast", &[SPLIT, &late].concat()));
        assert!(
            matches!(&flaws[..], [Flaw::NoVerdict(why)] if why.en.contains("final reads do not count")),
            "{flaws:?}"
        );
    }
    for switch in ["broadcast", "lin-kv alone"] {
        let cut_short = Scenario { until: Time::ZERO + Span::secs(2), ..written(switch, "") };
        assert!(matches!(&wrong(cut_short)[..], [Flaw::NoVerdict(why)] if why.en.contains("ends before the test")));
    }
}

#[test]
fn a_stopped_node_says_why_with_the_end_of_its_standard_error() {
    for (flaw, en, zh) in
        [("panic", "panicked", "panic"), ("exit", "exited", "退出"), ("rubbish", "no message", "不是消息")]
    {
        let session = played(written(&format!("echo {flaw}"), ""));
        assert_eq!(session.violations()[0].invariant, program::KEEPS_RUNNING);
        let summary = program::report(&*session).expect("a report");
        let stopped = &summary.stopped[0];
        assert!(stopped.reason.en.contains(en) && stopped.reason.zh.contains(zh), "{stopped:?}");
        assert!(stopped.stderr.iter().any(|line| line.starts_with("request 3")), "{stopped:?}");
        assert_eq!(summary.holds(), Some(false));
    }
    let session = played(written("lin-kv", "lin-kv = 0"));
    assert!(session.violations()[0].evidence[0].text.contains("`lin-kv = 1`"));
}

#[test]
fn a_link_holds_the_digest_and_a_saved_file_the_program() {
    let scenario = written("broadcast", "");
    let digest = program::named(&scenario).and_then(|named| named.digest).expect("a digest");
    let (text, bytes) = (link_to(scenario.clone()).expect("a link"), program::program_bytes(digest).expect("bytes"));
    let file = program::pack(&text, &bytes);
    let saved = program::unpack(&file).expect("a saved file");
    assert!(program::is_saved(&file) && saved.program == *bytes && saved.link.len() < 400);
    let opened = open_link(&link::decode(&saved.link).expect("a link")).expect("a run");
    assert_eq!(opened.verdict, Verdict::Verified);
    for length in [0, 36, 40, file.len() - 1] {
        assert!(program::unpack(&file[..length]).is_err());
    }
    let error = open(program::with_program(scenario, "other.wasm", Digest::of(b"other"))).err().expect("no run");
    assert!(program::missing(&error) && error.to_string().contains("other.wasm"));
}

#[test]
fn a_file_with_impossible_settings_is_refused_with_the_cause() {
    for (text, cause) in [
        ("protocol = 'program'", "node.wasm"),
        ("[protocol]\nprogram = 5", "line 2"),
        ("[protocol]\nprogram = 'a'\nrate = 4000000000", "requests"),
        ("[protocol]\nprogram = 'a'\ntime-limit = '7200s'", "too long"),
        ("[protocol]\nprogram = 'a'\n[[timeline]]\nat = '1s'\ncrash = 'n5'", "n0 to n4, c0 to c4, lin-kv"),
    ] {
        let error = file::parse(text).expect_err(text).to_string();
        assert!(error.contains(cause), "{error}");
    }
}

#[test]
fn the_nemesis_strikes_and_repairs_within_the_time_limit() {
    let mut options = Options::new(Test::new(Workload::Broadcast));
    (options.test.time_limit, options.test.recovery, options.nemesis_interval) = (2_000_000, 6_000_000, 400_000);
    options.nemesis = Nemesis::ALL.into();
    let scenario = program::scenario("node.wasm", add("broadcast file", "any"), &options).expect("a scenario");
    let test = program::test_of(&scenario).expect("a test");
    assert!(test == options.test_with_repairs() && test.repairs.len() > 3);
    for kind in ["heal", "crash", "pause"] {
        assert!(scenario.timeline.iter().any(|planned| planned.what.name() == kind), "{kind}");
    }
    assert_eq!(wrong(scenario), []);
    options.test.period = Some(1);
    assert!(program::scenario("node.wasm", Digest::of(b""), &options).is_err());
}

#[test]
fn a_store_whose_file_or_link_ends_one_timeout_after_its_limit_gets_time_for_the_final_reads() {
    let whole = written("lin-kv", "");
    let short = Scenario { until: Time::ZERO + Span::secs(3), ..whole.clone() };
    assert_eq!(file::parse(&file::print(&short)).expect("a file").until, whole.until);
    assert_eq!(link::decode(&link_to(short).expect("a link")).expect("a link").scenario.until, whole.until);
}

#[test]
fn a_hunt_finds_what_a_calm_run_misses_and_shrinks_it() {
    let base = written("broadcast no-pull", "");
    assert_eq!(wrong(base.clone()), []);
    let mut hunter = Hunter::new(base, None, 0, 1).expect("a hunt").among_branches();
    let catch = (0..30).find_map(|_| hunter.turn().expect("a turn")).expect("a find");
    let small = catch.shrink(&mut |_| true).expect("a smaller run");
    assert!(small.scenario.timeline.len() <= 5, "{}", file::print(&small.scenario));
    assert_eq!(wrong(small.scenario.clone()), [Flaw::Invariant("convergent")]);
    let right = program::with_program(small.scenario, "node.wasm", add("broadcast", "any"));
    assert!(!wrong(right).iter().any(Flaw::is_failure));
}

#[test]
fn single_faults_at_points_break_a_program_that_never_retries_and_no_right_one() {
    let hunt = |switch| {
        let hunter = Hunter::new(written(switch, ""), None, 0, 1).expect("a hunt");
        let mut hunter = hunter.with_only("partition=1".parse().expect("a budget")).with_faults_up_to(1);
        let mut finds = 0;
        while !hunter.is_done() {
            finds += u32::from(hunter.turn().expect("a turn").is_some());
        }
        let singles = hunter.covered().points.runs[0];
        assert!(singles.all > 0 && singles.tried == singles.all);
        finds
    };
    assert!(hunt("broadcast no-pull") > 0);
    assert_eq!(hunt("broadcast"), 0);
}

#[test]
fn a_test_of_a_lab_loses_its_idle_clients_and_keeps_what_a_mended_program_needs() {
    for (workload, flaw) in [("lin-kv", "linearizable"), ("g-set", "convergent")] {
        let (whole, flaw) = (written(&format!("{workload} alone"), "client = 15"), Flaw::Invariant(flaw));
        let small = shrink(whole, &flaw, Scope::default(), &mut |_| true);
        let test = program::test_of(&small).expect("a test");
        assert!(test.nodes == 3 && test.concurrency <= 3 && small.timeline.len() <= 2, "{}", file::print(&small));
        assert_eq!(test.recovery > 0, workload == "g-set", "only a set needs time to converge");
        assert_eq!(wrong(small.clone()), [flaw]);
        let right = program::with_program(small, "node.wasm", add(workload, "any"));
        assert!(!wrong(right).iter().any(Flaw::is_failure));
    }
}

#[test]
fn a_grade_is_in_doubt_if_the_checker_gives_up() {
    let test =
        "workload = 'lin-kv', services = ['lin-kv'], node-count = 3, time-limit = '2s', recovery = '1s', rate = 50";
    let text = format!("title = 'T'\nfirst-version = ''\ntest = {{ {test} }}\n[[level]]\ntitle = 'L'");
    for (switch, steps, fails, is_doubted) in
        [("lin-kv", None, false, false), ("lin-kv", Some(1), true, true), ("lin-kv alone", None, true, false)]
    {
        let mut lab = LabFile::read(&text, None).unwrap();
        lab.levels[0].options.test.steps = steps;
        let answer = Answer::Program { name: "node.wasm".into(), digest: add(switch, "any") };
        let played = Assignment::Lab(Box::new(lab)).candidate(&answer).unwrap().play(0);
        assert_eq!((played.finding.is_some(), played.doubt.is_some()), (fails, is_doubted), "{switch} {steps:?}");
    }
}

#[test]
fn searches_find_nothing_in_right_programs() {
    for switch in ["broadcast", "lin-kv"] {
        let mut hunter = Hunter::new(written(switch, ""), None, 0, 1).expect("a hunt");
        for _ in 0..8 {
            assert_eq!(hunter.turn().expect("a turn").map(|catch| catch.subject()), None, "{switch}");
        }
    }
    let sweep = |switch| {
        let sweep =
            Sweep { base: written(switch, ""), seeds: 0..6, as_written: false, threads: 1, stop_at_first: false };
        sweep.run(|_| true).expect("a sweep")
    };
    let right = sweep("broadcast");
    assert_eq!((right.done.failed, right.undecided), (0, Vec::new()));
    assert!(sweep("broadcast no-pull").done.failed > 0);
}

/// The runs of a hunt, each up to its first event after a time.
fn hunted(base: Scenario, after: &str, turns: usize) -> Vec<Scenario> {
    let wanted = Wanted::read(&format!("time >= {after}"), &base).expect("a run").expect("a condition");
    let mut hunter = Hunter::new(base, Some(wanted), 0, 1).expect("a hunt");
    (0..turns).filter_map(|_| hunter.turn().expect("a turn")).map(|catch| catch.scenario).collect()
}

#[test]
fn a_hunt_repeats_the_test_with_other_seeds_and_their_faults() {
    let mut options = Options::new(Test::new(Workload::Echo));
    (options.test.time_limit, options.nemesis) = (3_000_000, vec![Nemesis::Partition]);
    let test = |options: &Options| program::scenario("node.wasm", add("echo", "any"), options).expect("a scenario");
    let is_repeat = |run: &&Scenario| {
        let mut options = options.clone();
        options.seed = run.seed;
        let repeated = test(&options);
        run.seed != 1 && (&run.config, &run.timeline) == (&repeated.config, &repeated.timeline)
    };
    assert!(hunted(test(&options), "1s", 24).iter().filter(is_repeat).count() >= 2);
}

#[test]
fn a_hunt_plays_a_long_test_once_and_then_shortens_it() {
    let base = program::with_time_limit(program::with_requests(written("echo", ""), 50), Span::secs(100));
    let tests = hunted(base, "100ms", 40).into_iter().filter_map(|run| program::test_of(&run));
    let limits: Vec<_> = tests.filter(|test| test.period == Some(20_000)).map(|test| test.time_limit).collect();
    assert!(limits[0] == 100_000_000 && limits.contains(&4_000_000) && limits.contains(&8_000_000), "{limits:?}");
}

#[test]
fn a_hunt_has_faults_that_outlast_the_test_it_was_given() {
    let is_long = |run: &Scenario| matches!(&run.timeline[..], [fault] if fault.when.at <= Time::ZERO + Span::secs(2));
    assert!(hunted(written("echo", ""), "16s", 24).iter().any(is_long));
}

#[test]
fn messages_of_services_can_be_late_but_are_never_lost_and_those_of_clients_are_neither() {
    let runs = hunted(written("lin-kv", ""), "500ms", 60);
    let entries = runs.iter().flat_map(|run| &run.timeline).filter(|it| it.what.kind().is_fault());
    let struck: Vec<_> = entries.filter_map(|it| Some((it.what.name(), it.what.message()?))).collect();
    // Three nodes and three clients come before the services.
    assert!(!struck.is_empty() && struck.iter().all(|(name, it)| *name == "delay" && it.from.0.max(it.to.0) >= 6));
}

/// A test of the store with a leader, which has two clients at each node.
fn store_test(nodes: u32, timeout: Span, has_bug: bool) -> Scenario {
    program::install(Box::new(Wasi));
    let store = Store { tick: timeout.0 / store::TIMEOUT_TICKS, has_bug };
    let digest = program::add_program(store.to_bytes().into()).expect("a program");
    let mut test = Test::new(Workload::LinKv);
    (test.nodes, test.concurrency) = (nodes, 2 * nodes);
    (test.time_limit, test.recovery) = (4_000_000 + 4 * timeout.0.min(Span::secs(10).0) / 1_000, 1_000_000);
    program::scenario("store", digest, &Options::new(test)).expect("a scenario")
}

#[test]
fn late_messages_outlast_a_change_of_leader() {
    let timeout = Span::millis(600);
    let mut hunter = Hunter::new(store_test(5, timeout, true), None, 0, 1).expect("a hunt");
    let catch = (0..60).find_map(|_| hunter.turn().expect("a turn")).expect("a find");
    assert_eq!(wrong(catch.scenario.clone()), [Flaw::Invariant("linearizable")]);
    let right = program::named(&store_test(5, timeout, false)).and_then(|it| it.digest).expect("a digest");
    assert!(!wrong(program::with_program(catch.scenario, "store", right)).iter().any(Flaw::is_failure));
}

#[test]
fn nearly_all_runs_have_a_verdict_however_long_an_election_takes() {
    for timeout in [Span::millis(100), Span::secs(10)] {
        let mut hunter = Hunter::new(store_test(3, timeout, false), None, 0, 1).expect("a hunt");
        for _ in 0..12 {
            assert_eq!(hunter.turn().expect("a turn").map(|catch| catch.subject()), None, "{timeout}");
        }
        assert!(hunter.covered().without_verdict <= 2, "{timeout}: {:?}", hunter.covered().first_without_verdict);
    }
}

#[test]
fn a_hunt_in_a_program_that_never_serves_goes_on_without_verdicts() {
    let mut hunter = Hunter::new(store_test(3, Span::secs(100_000), false), None, 0, 1).expect("a hunt");
    for _ in 0..8 {
        assert!(hunter.turn().expect("a turn").is_none());
    }
    assert_eq!(hunter.covered().without_verdict, hunter.done.runs);
}
