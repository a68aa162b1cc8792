//! One workload runs unchanged on every store of keys and values.

use netsplit_protocols::About;
use netsplit_run::branches::Branches;
use netsplit_run::link::{Link, decode, encode};
use netsplit_run::{Cursor, OpNow, Session, catalogue, file, gallery, open};
use netsplit_sim::{Intervention, NodeId, Span, Time};

const WORKLOAD: &str = r#"
[[workload]]
from = "1s"
until = "3s"
every = "80ms"
keys = 5
skew = 100
mix = { get = 5, put = 3, delete = 1, cas = 1 }
"#;

/// The protocols whose clients ask for keys and values. A script is such a store only if somebody writes one.
fn stores() -> Vec<&'static About> {
    let asks = |about: &&&About, name: &str| about.ops.iter().any(|op| op.name == name);
    let all = catalogue::protocols().iter().filter(|about| about.name != catalogue::SCRIPT);
    all.filter(|about| ["get", "put", "delete", "cas"].iter().all(|name| asks(about, name))).copied().collect()
}

#[test]
fn one_workload_runs_unchanged_on_every_store() {
    let stores = stores();
    assert!(stores.len() >= 3, "{}", stores.len());
    for about in stores {
        let text = format!("protocol = \"{}\"\nuntil = \"5s\"\n{WORKLOAD}", about.name);
        let scenario = file::parse(&text).unwrap_or_else(|error| panic!("{}: {error}", about.name));
        let clients = scenario.workload.len();
        assert!(clients > 0, "{}", about.name);
        let until = scenario.until;
        let mut session = open(scenario).unwrap_or_else(|unplayable| panic!("{}: {unplayable}", about.name));
        session.advance(until, u32::MAX);
        let history = session.history();
        let answered = history.iter().filter(|op| op.answer.is_some()).count();
        println!("{}: {answered} of {} operations of {clients} clients are answered", about.name, history.len());
        assert_eq!(history.len(), 25 * clients, "{}", about.name);
        assert!(answered * 10 >= history.len() * 9, "{}: {answered} of {}", about.name, history.len());
        assert_eq!(session.violations(), [], "{}", about.name);
    }
}

#[test]
fn a_workload_survives_file_and_link() {
    for about in stores() {
        let scenario = file::parse(&format!("protocol = \"{}\"\n{WORKLOAD}", about.name)).expect("a scenario");
        assert!(scenario.workload.iter().all(|workload| (workload.skew, workload.ops.len()) == (2, 10)));
        assert_eq!(file::parse(&file::print(&scenario)).as_ref(), Ok(&scenario), "{}", about.name);
        let (interventions, view) = (Vec::new(), Default::default());
        let link =
            Link { scenario, interventions, cursor: Cursor::default(), hash: 0, view, branches: Branches::default() };
        assert_eq!(decode(&encode(&link).unwrap()).expect("a link"), link, "{}", about.name);
    }
}

/// The same clients, each waiting for its answer before it asks again.
fn in_a_closed_loop() -> String {
    WORKLOAD.replace("every = \"80ms\"", "think = \"40ms\"\npatience = \"300ms\"")
}

#[test]
fn in_a_closed_loop_a_client_has_one_question_at_a_time_unless_it_loses_patience() {
    for about in stores() {
        let text = format!("protocol = \"{}\"\nuntil = \"5s\"\n{}", about.name, in_a_closed_loop());
        let scenario = file::parse(&text).unwrap_or_else(|error| panic!("{}: {error}", about.name));
        let (until, clients) = (scenario.until, scenario.workload.len());
        let mut session = open(scenario).unwrap_or_else(|unplayable| panic!("{}: {unplayable}", about.name));
        session.advance(until, u32::MAX);
        let history = session.history();
        println!("{}: {} operations of {clients} clients", about.name, history.len());
        assert!(history.len() >= 10 * clients && history.len() <= 50 * clients, "{}", about.name);
        let think = Span::millis(40);
        for pair in history.iter().flat_map(|op| history.iter().find(|next| follows(next, op)).map(|next| (op, next))) {
            let (asked, again) = (pair.0.invoked.1, pair.1.invoked.1);
            let gives_up = asked + Span::millis(300);
            let freed = pair.0.answer.as_ref().map_or(gives_up, |(_, at, _)| gives_up.min(*at));
            assert_eq!(again, freed + think, "{}: {:?}", about.name, pair);
        }
        assert_eq!(session.violations(), [], "{}", about.name);
    }
}

/// Whether an operation is the same client's next one.
fn follows(next: &OpNow, op: &OpNow) -> bool {
    next.node == op.node && next.invoked.0 > op.invoked.0
}

#[test]
fn a_closed_loop_survives_file_and_link() {
    for about in stores() {
        let scenario =
            file::parse(&format!("protocol = \"{}\"\n{}", about.name, in_a_closed_loop())).expect("a scenario");
        assert!(scenario.workload.iter().all(|workload| workload.patience == Some(Span::millis(300))));
        assert_eq!(file::parse(&file::print(&scenario)).as_ref(), Ok(&scenario), "{}", about.name);
        let (interventions, view) = (Vec::new(), Default::default());
        let link =
            Link { scenario, interventions, cursor: Cursor::default(), hash: 0, view, branches: Branches::default() };
        assert_eq!(decode(&encode(&link).unwrap()).expect("a link"), link, "{}", about.name);
    }
}

/// Going back, changing something, and taking it back: the clients that wait for answers ask as in a fresh run.
#[test]
fn going_back_and_undoing_leave_a_closed_loop_as_it_was() {
    let about = stores()[0];
    let text = format!("protocol = \"{}\"\nuntil = \"5s\"\n{}", about.name, in_a_closed_loop());
    let play = |session: &mut dyn Session| {
        session.advance(Time::ZERO + Span::secs(4), u32::MAX);
        (session.cursor(), session.hash(), session.history())
    };
    let fresh = || open(file::parse(&text).expect("a scenario")).expect("a run");
    let undisturbed = play(&mut *fresh());
    let mut session = fresh();
    for at in [1_500, 1_013, 2_222] {
        play(&mut *session);
        session.seek_time(Time::ZERO + Span::millis(at));
        session.intervene(Intervention::crash(NodeId(0).into())).expect("a crash");
        let disturbed = play(&mut *session);
        assert_ne!(disturbed.1, undisturbed.1);
        let mut again = fresh();
        again.plan(session.interventions()).expect("the same crash");
        assert!(play(&mut *again) == disturbed, "a run with the same crash at {at} ms is another");
        assert!(session.undo());
        assert!(play(&mut *session) == undisturbed, "the crash at {at} ms is taken back, and something is left of it");
    }
}

#[test]
fn an_overloaded_store_keeps_an_open_loop_waiting_longer_and_longer_and_a_closed_one_no_longer() {
    let scenario = gallery::find("raft-kv/saturation").expect("in the gallery");
    let until = scenario.until;
    let mut session = open(scenario).expect("a run");
    session.advance(until, u32::MAX);
    let waits = |client: &str| {
        let node = session.names().iter().position(|name| name == client).expect("a client");
        let of = session.history().into_iter().filter(|op| op.node.index() == node);
        of.filter_map(|op| op.answer.map(|(_, at, _)| at.since(op.invoked.1))).collect::<Vec<Span>>()
    };
    let of_ten = |waits: &[Span]| Span(waits.iter().map(|wait| wait.0).sum::<u64>() / 10);
    for (client, grows) in [("c1", true), ("c2", false)] {
        let waits = waits(client);
        let (first, last) = (of_ten(&waits[..10]), of_ten(&waits[waits.len() - 10..]));
        println!("{client}: {} answers, the first ten after {first}, the last ten after {last}", waits.len());
        assert_eq!(last > first.scale(2, 1), grows, "{client}");
    }
}

#[test]
fn what_cannot_be_is_refused() {
    let refused = |from: &str, to: &str| {
        let text = format!("protocol = \"raft\"\n{}", WORKLOAD.replace(from, to));
        let reading = file::parse(&text).map_err(|error| error.to_string());
        reading.and_then(|scenario| open(scenario).map(|_| ()).map_err(|error| error.to_string())).unwrap_err()
    };
    let both = refused("every = \"80ms\"", "every = \"80ms\"\nthink = \"20ms\"");
    assert!(both.contains("think"), "{both}");
    let impatient = refused("keys = 5", "patience = \"1s\"");
    assert!(impatient.contains("`patience` belongs to `think`"), "{impatient}");
    let deaf = refused(
        "mix = { get = 5, put = 3, delete = 1, cas = 1 }",
        "ops = [{ put = { key = \"x\", value = \"{read-1}\" } }]",
    );
    assert!(deaf.contains("`{read-1}` belongs to `think`"), "{deaf}");
    let thoughtless = refused("every = \"80ms\"", "think = \"0s\"");
    assert!(thoughtless.contains("must be longer than 0s"), "{thoughtless}");
    assert!(refused("skew = 100", "skew = 70").contains("0, 50, 100, 150 or 200"));
    assert!(refused("cas = 1", "casp = 1").contains("did you mean cas?"));
    assert!(refused("{ get = 5, put = 3, delete = 1, cas = 1 }", "{}").contains("has no operations"));
}

#[test]
fn a_client_writes_back_what_it_has_read_less_one() {
    let scenario = gallery::find("raft-kv/lost-update").expect("in the gallery");
    let until = scenario.until;
    let mut session = open(scenario).expect("a run");
    session.advance(until, u32::MAX);
    let history = session.history();
    let mut sold = 0;
    for client in ["c1", "c2"] {
        let node = session.names().iter().position(|name| name == client).expect("a client");
        let own: Vec<&OpNow> = history.iter().filter(|op| op.node.index() == node).collect();
        for pair in own.windows(2) {
            let Some(left) = pair[1].op["put"]["value"].as_str() else { continue };
            let read =
                pair[0].answer.as_ref().and_then(|(.., said)| said["value"].as_str()).expect("it has read a number");
            assert_eq!(left.parse::<u32>().expect("a number") + 1, read.parse::<u32>().expect("a number"));
            sold += 1;
        }
    }
    let last = history.iter().rev().find_map(|op| op.answer.as_ref()?.2["value"].as_str()?.parse::<u32>().ok());
    let last = last.expect("somebody has read the stock");
    assert!(sold > 20 - last, "{sold} are sold, and {last} of 20 are left");
}

#[test]
fn a_workload_without_at_reaches_each_of_many_nodes() {
    let text = |keys: &str| {
        format!(
            "protocol = 'chord'\nuntil = '20ms'\n[nodes]\nnode = 64\n\
             [[workload]]\nfrom = '10ms'\nevery = '1s'\n{keys}ops = [{{ lookup = {{ key = 7 }} }}]\n"
        )
    };
    let scenario = file::parse(&text("")).unwrap_or_else(|error| panic!("{error}"));
    let until = scenario.until;
    let mut session = open(scenario).unwrap_or_else(|unplayable| panic!("{unplayable}"));
    session.advance(until, u32::MAX);
    assert_eq!(session.history().len(), 64);
    let (scenario, cursor, hash) = (session.scenario().clone(), session.cursor(), session.hash());
    let (view, branches) = Default::default();
    let link = Link { scenario, interventions: Vec::new(), cursor, hash, view, branches };
    assert_eq!(decode(&encode(&link).unwrap()).expect("its link opens").scenario.workload.len(), 64);
    let Err(refused) = file::open(&text("keys = 1000000\nskew = 100\n")) else { panic!("too many keys") };
    assert!(refused.to_string().contains("at most 32"), "{refused}");
}

#[test]
fn a_closed_loop_makes_the_requests_of_an_open_one_however_many_it_might_need() {
    let asked = |pace: &str| {
        let workload = format!("{{ at = \"c1\", from = \"1s\", {pace}, keys = 5, mix = {{ put = 1, cas = 1 }} }}");
        let mut run = file::open(&format!("protocol = \"raft\"\nuntil = \"3000s\"\nworkload = [{workload}]")).unwrap();
        run.advance(Time::ZERO + Span::secs(30), u32::MAX);
        run.history().into_iter().map(|it| it.op).collect::<Vec<_>>()
    };
    assert_eq!(asked("think = \"1ms\"")[..400], asked("every = \"60ms\"")[..400]);
}

#[test]
fn another_number_of_nodes_gives_the_workloads_of_the_edited_file() {
    use netsplit_run::file::{alter, parse};
    let kinds = "kind a { on request up() { reply } }  kind b { on request down() { reply } }";
    let kinds = format!("protocol = {{ script = '{kinds}' }}");
    for (head, part, requests) in [
        ("protocol = { script = 'on request up() { reply }' }", "node", "ops = [{ up = {} }]"),
        (&kinds, "a", "ops = [{ up = {} }, { down = {} }]"),
        ("protocol = 'raft'", "client", "mix = { put = 1, cas = 1, get = 2 }"),
        ("protocol = 'raft'", "client", "at = 'c1', mix = { put = 1 }"),
        ("protocol = 'raft'", "server", "mix = { put = 1 }"),
    ] {
        let workload = format!("{{ think = '20ms', {requests} }}");
        let with = |count| parse(&format!("{head}\nnodes.{part} = {count}\nworkload = [{workload}, {workload}]"));
        for count in [1, 3, 5] {
            let altered = alter(&with(3).unwrap(), &format!("nodes.{part}"), &count.to_string());
            assert_eq!(altered.unwrap(), with(count).unwrap(), "{count} {part}: {requests}");
        }
    }
    let named = parse("protocol = 'raft'\nnodes.client = 3\nworkload = [{ at = 'c3', every = '1s', mix.get = 1 }]");
    assert!(alter(&named.unwrap(), "nodes.client", "2").unwrap_err().to_string().contains("c3"));
}
