//! A person's own moves: taking a scenario over, and the engine by hand.

use netsplit_run::branches::Branches;
use netsplit_run::by_hand::{make_move, waiting};
use netsplit_run::link::{decode, encode};
use netsplit_run::{Link, Progress, Scenario, Session, Tree, Verdict, View, file, form, gallery, open, open_link};
use netsplit_sim::trace::What;
use netsplit_sim::{Control, Intervention, InterventionKind, NodeId, Ratio, Span, Time};

fn at(millis: u64) -> Time {
    Time::ZERO + Span::millis(millis)
}

fn play(run: &mut dyn Session, until: Time) {
    while run.advance(until, 100_000) == Progress::Violated {}
}

fn played(name: &str, until: Time) -> Box<dyn Session> {
    let mut run = open(gallery::find(name).unwrap()).unwrap();
    play(&mut *run, until);
    run
}

fn count(run: &dyn Session, kind: InterventionKind) -> usize {
    run.trace().faults().iter().filter(|fault| fault.kind == kind).count()
}

fn request(run: &dyn Session) -> Intervention<Tree> {
    let op = &run.about().ops[0];
    let fields: Vec<String> = op.fields.iter().map(|field| field.sample.to_owned()).collect();
    Intervention::Invoke(NodeId(0).into(), form::operation(op, &fields))
}

fn link(run: &dyn Session) -> String {
    encode(&Link {
        scenario: run.scenario().clone(),
        interventions: run.interventions().to_vec(),
        cursor: run.cursor(),
        hash: run.hash(),
        view: View::default(),
        branches: Branches::default(),
    })
    .unwrap()
}

/// Raft by hand, after n3's election timeout.
fn candidate(change: impl FnOnce(&mut Scenario)) -> Box<dyn Session> {
    let mut scenario = gallery::find("raft/sandbox").unwrap();
    change(&mut scenario);
    let mut run = open(scenario).unwrap();
    make_move(&mut *run, Intervention::Control(Control::ByHand(true))).unwrap();
    make_move(&mut *run, Intervention::Fire(NodeId(2).into(), None)).unwrap();
    run
}

#[test]
fn a_fault_cancels_the_planned_faults_and_an_undo_plans_them_again() {
    let planned = played("raft/intro", at(585));
    assert_eq!(count(&*planned, InterventionKind::Crash), 1);
    let mut run = played("raft/intro", at(173));
    make_move(&mut *run, Intervention::Partition(vec![vec![NodeId(0).into(), NodeId(1).into()]])).unwrap();
    play(&mut *run, at(585));
    assert_eq!(count(&*run, InterventionKind::Crash), 0);
    assert_eq!(run.history().len(), planned.history().len(), "the requests go on");
    assert!(link(&*run).starts_with('3'));

    assert!(run.undo());
    assert_eq!((run.hash(), run.interventions()), (planned.hash(), &[][..]));
    assert!(link(&*run).starts_with('1'));
}

#[test]
fn a_refused_move_cancels_nothing() {
    let mut run = played("raft/intro", at(10));
    let without_fields = form::operation(&run.about().ops[0], &[]);
    assert!(make_move(&mut *run, Intervention::Invoke(NodeId(0).into(), without_fields)).is_err());
    assert!(run.interventions().is_empty());
}

#[test]
fn a_run_that_was_taken_over_has_the_same_hash_as_its_link_and_its_file() {
    let scenarios = gallery::entries().map(|entry| entry.scenario().unwrap());
    for scenario in scenarios.filter(|it| it.workload.len() > 1 && it.nodes.values().all(|count| *count < 10)) {
        let name = &scenario.name;
        // A file cannot say all of an earlier stop: see docs/playing.md.
        let now = scenario.workload.iter().map(|it| it.from + it.every.scale(8, 1)).max().unwrap();
        let end = now + Span::millis(200);
        let mut run = played(name, now);
        let asked = run.history().len();
        let own = request(&*run);
        make_move(&mut *run, own).unwrap();
        make_move(&mut *run, Intervention::Heal).unwrap();
        play(&mut *run, end);
        assert_eq!(run.history().len(), asked + 1, "{name}");

        assert_eq!(open_link(&decode(&link(&*run)).unwrap()).unwrap().verdict, Verdict::Verified, "{name}");
        let saved = file::print(&scenario.clone().with_deeds(run.interventions()));
        let mut again = open(file::parse(&saved).unwrap_or_else(|error| panic!("{name}: {error}"))).unwrap();
        play(&mut *again, end);
        assert_eq!(again.hash(), run.hash(), "{name}");
    }
}

#[test]
fn by_hand_nothing_happens_and_nothing_is_lost_unless_somebody_does_it() {
    let mut run =
        candidate(|it| (it.link.loss, it.link.duplicate, it.disk) = (Ratio::ONE, Ratio::ONE, Span::millis(5)));
    let events = run.cursor().events;
    play(&mut *run, at(60_000));
    assert_eq!((run.cursor().events, waiting(&*run).len()), (events, 4));

    let last = waiting(&*run)[3];
    let event = make_move(&mut *run, Intervention::Deliver(last.name)).unwrap();
    assert_eq!(run.trace().event(event).unwrap().what, What::Deliver(last.id));
    assert_eq!(count(&*run, InterventionKind::Deliver) + count(&*run, InterventionKind::Fire), 0, "neither is a fault");
}

#[test]
fn a_timer_expires_when_it_is_due_and_overdue_ones_start_again_afterwards() {
    let due = played("raft/sandbox", Time::ZERO).nodes()[2].timers[0].due;
    let mut run = candidate(|_| ());
    assert_eq!(run.cursor().time, due);
    play(&mut *run, at(500));
    assert!(run.nodes()[0].timers[0].due < at(500), "n1 is overdue");
    make_move(&mut *run, Intervention::Control(Control::ByHand(false))).unwrap();
    play(&mut *run, at(1_000));
    let face = run.nodes()[2].face.clone().unwrap();
    assert_eq!((face.role, face.headline), ("leader", Some(("term", 1))));
}

#[test]
fn a_move_takes_one_of_several_copies() {
    let mut run = candidate(|_| ());
    let name = waiting(&*run)[0].name;
    for _ in 0..3 {
        make_move(&mut *run, Intervention::Duplicate(name)).unwrap();
    }
    make_move(&mut *run, Intervention::Drop(name.duplicated())).unwrap();
    assert_eq!(waiting(&*run).len(), 4 + 3 - 1);
}

#[test]
fn an_early_timeout_happens_with_its_move() {
    let mut run = played("raft/sandbox", at(1));
    make_move(&mut *run, Intervention::Fire(NodeId(2).into(), None)).unwrap();
    assert_eq!((run.cursor().time, run.nodes()[2].face.clone().unwrap().role), (at(1), "candidate"));
}

#[test]
fn a_waiting_message_is_lost_when_its_link_is_cut() {
    let mut run = candidate(|_| ());
    make_move(&mut *run, Intervention::Cut(NodeId(2).into(), NodeId(0).into())).unwrap();
    make_move(&mut *run, Intervention::Heal).unwrap();
    assert_eq!(run.in_flight().iter().map(|mail| mail.name.to.0).collect::<Vec<_>>(), [1, 3, 4]);
}

/// n1 sends a, b, a and b to n2 when it starts.
fn with_four_messages(timeline: &str) -> Result<Scenario, file::FileError> {
    let script = "on start { if me == nodes[0] { for i in 0..2 { send a(i) to peers; send b(i) to peers } } }
        on a(i) from sender { send b(i) to sender }
        on b(i) { }";
    file::parse(&format!("timeline = [\n{timeline}\n]\n[nodes]\nnode = 2\n[protocol]\nscript = '''{script}'''"))
}

#[test]
fn a_timeline_names_the_oldest_message_of_a_type() {
    let entries = [
        // Out of order, and about a message that only a later line causes.
        ("{ at = '4ms', drop = { from = 'n2', to = 'n1', # } }", "type = 'b'", "nth = 0"),
        ("{ at = '1ms', deliver = { from = 'n1', to = 'n2', # } }", "type = 'b'", "nth = 1"),
        ("{ at = '1ms', delay = { from = 'n1', to = 'n2', by = '1s', # } }", "type = 'b'", "nth = 3"),
        ("{ at = '2ms', duplicate = { from = 'n1', to = 'n2', # } }", "type = 'a'", "nth = 0"),
        ("{ at = '3ms', deliver = { from = 'n1', to = 'n2', # } }", "type = 'a', skip = 1", "nth = 2"),
    ];
    let read = |entries: [String; 5]| {
        with_four_messages(&format!("{{ at = '0s', by-hand = true }},\n{}", entries.join(",\n")))
    };
    let by_type = read(entries.map(|(entry, by_type, _)| entry.replace('#', by_type)));
    assert_eq!(by_type.unwrap(), read(entries.map(|(entry, _, nth)| entry.replace('#', nth))).unwrap());
}

#[test]
fn a_type_that_is_not_in_transit_is_refused_at_its_line() {
    for (message, said) in [("type = 'c'", "In transit: [a n1 → n2, b n1 → n2,"), ("type = 'a', nth = 0", "not both")]
    {
        let entry = format!("{{ at = '0s', drop = {{ from = 'n1', to = 'n2', {message} }} }}");
        let error = with_four_messages(&entry).unwrap_err();
        assert!(error.line == 2 && error.message.contains(said), "{error}");
    }
}
