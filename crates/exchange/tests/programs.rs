//! The crates as a library: it judges histories, reads a log, and runs a process of its own.

mod histories {
    use netsplit_histories::formats::{self, Call, Event, Format, Position, Value};
    use netsplit_histories::object::{Object, Standard};
    use netsplit_histories::order::{Judging, Order};
    use netsplit_histories::verdict::{Budget, Level, Verdict};
    use netsplit_histories::{Effect, Model, Operation};

    const BUDGET: Budget = Budget { steps: 1_000_000, bytes: 1 << 28 };

    /// One history: a write, a compare-and-set, and a read of what that had replaced.
    const JEPSEN: &str = "INFO  jepsen.util - 0\t:invoke\t:write\t1
INFO  jepsen.util - :nemesis\t:info\t:start\tnil
INFO  jepsen.util - 0\t:ok\t:write\t1
INFO  jepsen.util - 1\t:invoke\t:cas\t[1 2]
INFO  jepsen.util - 1\t:ok\t:cas\t[1 2]
INFO  jepsen.util - 2\t:invoke\t:read\tnil
INFO  jepsen.util - 2\t:ok\t:read\t1
";
    const EDN: &str = "{:process 0 :type :invoke :f :write :value 1} {:process 0 :type :ok :f :write :value 1}
{:process 1 :type :invoke :f :cas :value [1 2]} {:process 1 :type :ok :f :cas :value [1 2]}
{:process 2 :type :invoke :f :read :value nil} {:process 2 :type :ok :f :read :value 1}";
    const LINES: &str = r#"{"process": 0, "f": "write", "value": 1, "invoked": 1, "answered": 2}
{"process": 1, "f": "cas", "value": [1, 2], "invoked": 3, "answered": 4}
{"process": 2, "f": "read", "invoked": 5, "answered": 6, "answer": 1}"#;

    #[test]
    fn a_history_in_each_format_is_judged_by_each_model() {
        for (format, text) in [(Format::Jepsen, JEPSEN), (Format::Edn, EDN), (Format::JsonLines, LINES)] {
            let calls: Vec<Call> = formats::read(Some(format), text.as_bytes()).expect("a history");
            let processes: Vec<i64> = calls.iter().map(|call| call.process).collect();
            assert_eq!(processes, [0, 1, 2], "{format:?}");
            for standard in Object::Register.standards() {
                let verdict = Object::Register.judge(standard, &calls, BUDGET, true).expect("a register");
                let holds = standard != Standard::Consistency(Level::Linearizable);
                assert_eq!(matches!(verdict, Verdict::Holds { .. }), holds, "{format:?} {}", standard.name());
            }
        }
    }

    #[test]
    fn calls_and_events_are_made_by_hand() {
        let call = |process: i64, function: &str, invoked: u64| Call {
            at: Position::START,
            process,
            function: function.to_owned(),
            key: None,
            value: Value::Int(5),
            invoked,
            answer: Some((invoked + 1, Value::Int(5))),
            failed: false,
        };
        for (object, functions) in [
            (Object::Kv, ["put", "get"]),
            (Object::Lock, ["acquire", "release"]),
            (Object::Queue, ["enqueue", "dequeue"]),
            (Object::Set, ["add", "contains"]),
            (Object::Counter, ["add", "read"]),
        ] {
            let calls = [call(3, functions[0], 0), call(4, functions[1], 2)];
            let verdict = object.judge(object.usual_standard(), &calls, BUDGET, false);
            assert!(matches!(verdict, Ok(Verdict::Holds { .. })), "{}: {verdict:?}", object.name());
        }
        let map = |process: Value| {
            let name = |name: &str| Value::Name(name.to_owned());
            Value::Map(vec![(name("process"), process), (name("type"), name("ok")), (name("f"), name("read"))])
        };
        let of = |process| Event::of_map(Position::START, &map(process)).expect("an event").process;
        assert_eq!((of(Value::Int(4)), of(Value::Name("nemesis".to_owned()))), (4, Event::NOBODY));
    }

    /// An object of one's own: each operation turns it on or off, and says what it was.
    #[derive(Clone)]
    struct Switch;

    impl Model for Switch {
        type State = bool;
        type Input = ();
        type Output = bool;
        fn start(&self) -> bool {
            false
        }
        fn apply(&self, on: &bool, _: &(), was: Option<&bool>) -> Option<bool> {
            was.is_none_or(|was| was == on).then_some(!on)
        }
        fn effect(&self, _: &(), _: Option<&bool>) -> Effect {
            Effect::Changes
        }
    }

    #[test]
    fn an_object_of_ones_own_is_judged() {
        let turned = |client, invoked, was| Operation {
            client,
            input: (String::new(), ()),
            invoked,
            answer: Some((invoked + 1, was)),
        };
        let verdict = |second| {
            let history = vec![turned(0, 0, false), turned(1, 2, second)];
            Judging::new(Switch, Order::RealTime, history, BUDGET).without_minimizing().finish()
        };
        assert_eq!(verdict(true), Verdict::Holds { order: Some(vec![0, 1]) });
        assert!(matches!(verdict(false), Verdict::Fails(_)));
    }
}

mod logs {
    use netsplit_exchange::shiviz::{Disorder, LogError, read_file};

    #[test]
    fn a_log_is_read_or_refused() {
        let log = "begins\na {\"a\":1}\ntells\na {\"a\":2}\nis told\nb {\"b\":1, \"a\":2}\n";
        let all = read_file(log, None, None).expect("a log");
        assert_eq!((all[0].hosts.len(), all[0].events.len(), all[0].edges()), (2, 3, 1));
        let stranger = read_file("x\na {\"a\":1,\"b\":1}", None, None);
        assert!(matches!(stranger, Err(LogError::Disorder(Disorder::UnknownHost { line: 1, .. }))));
        let beyond = read_file("x\na {\"a\":1}\ny\nb {\"b\":1,\"a\":7}", None, None);
        assert!(matches!(beyond, Err(LogError::Disorder(Disorder::Beyond { found: 7, events: 1, .. }))));
    }
}

mod processes {
    use netsplit_sim::{
        Cx, Face, Intervention, Latency, Link, Moment, Network, NodeId, OpId, Planned, Process, Protocol, Recording,
        Seat, Seed, Setup, Shape, Span, Tag, Time, Topology, World,
    };
    use serde::{Deserialize, Serialize};
    use std::sync::Arc;

    /// Everybody tells everybody the greatest number they know.
    #[derive(Clone, Copy, Debug)]
    struct Rumour;

    #[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
    struct Told(u64);

    #[derive(Clone, Hash, Debug, Serialize, Deserialize)]
    struct Say(u64);

    impl Protocol for Rumour {
        type Msg = Told;
        type Timer = ();
        type Op = Say;
        type Ret = bool;
        type Line = u16;
        type View<'a> = &'a Gossip;
        fn tag(_: &Told) -> Tag {
            Tag { name: "Told", shape: Shape::Request }
        }
        fn timer_name((): ()) -> &'static str {
            "again"
        }
    }

    #[derive(Clone, Hash, Debug, Serialize)]
    struct Gossip {
        #[serde(skip)]
        knows: u64,
    }

    impl Process<Rumour> for Gossip {
        type Config = Span;
        type Disk = u64;
        fn boot(config: &Arc<Span>, knows: u64, cx: &mut Cx<Rumour>) -> Self {
            cx.set_timer((), **config..config.scale(2, 1));
            Gossip { knows }
        }
        fn disk(&self) -> &u64 {
            &self.knows
        }
        fn on_msg(&mut self, _from: NodeId, Told(what): Told, _cx: &mut Cx<Rumour>) {
            self.knows = self.knows.max(what);
        }
        fn on_timer(&mut self, (): (), cx: &mut Cx<Rumour>) {
            cx.neighbours.iter().for_each(|to| cx.send(*to, Told(self.knows)));
            cx.set_timer((), Span::millis(10)..Span::millis(20));
        }
        fn on_op(&mut self, id: OpId, Say(what): Say, cx: &mut Cx<Rumour>) {
            self.knows = what;
            cx.reply(id, true);
        }
        fn view(&self) -> &Gossip {
            self
        }
        fn face(&self) -> Face {
            Face { role: "gossip", headline: Some(("knows", self.knows)), ..Face::default() }
        }
    }

    #[test]
    fn a_process_of_ones_own_runs() {
        let config = Arc::new(Span::millis(10));
        let link = Link { latency: Latency::Uniform(Span::millis(1), Span::millis(10)), ..Link::default() };
        let setup = Setup {
            seed: Seed(7),
            nodes: (0..4).map(|_| Seat::<Rumour, Gossip>::new(config.clone())).collect(),
            topology: Topology::Mesh,
            network: Network { link, ..Network::default() },
            disk: (Span::ZERO, false),
            hashing: true,
        };
        let at = |ms: u64, what| Planned { when: Moment { at: Time::ZERO + Span::millis(ms), after: 0 }, what };
        let plan = vec![
            at(5, Intervention::Invoke(NodeId(0).into(), Say(9))),
            at(6, Intervention::Partition(vec![vec![NodeId(3).into()]])),
            at(70, Intervention::Heal),
        ];
        let mut run: Recording<Rumour, ()> = Recording::new(World::new(setup), plan);
        let mut known = |until: u64| {
            run.advance(Time::ZERO + Span::millis(until), u32::MAX);
            (0..4).map(|node| run.world().view(NodeId(node)).map(|it| it.knows)).collect::<Option<Vec<u64>>>()
        };
        assert_eq!(known(60), Some(vec![9, 9, 9, 0]));
        assert_eq!(known(200), Some(vec![9, 9, 9, 9]));
    }
}
