//! `lab.toml` has every key that the release knew for a lab.

use netsplit_run::file;
use netsplit_run::lab::{Cost, LabFile};
use netsplit_run::program::{LatencyDist, Nemesis};
use netsplit_sim::{Ratio, Span};
use netsplit_text::told;

fn opened() -> LabFile {
    let text = include_str!("lab.toml");
    assert!(matches!(file::kind(text), file::Kind::Lab));
    LabFile::read(text, None).expect("a lab")
}

#[test]
fn its_lab_file_keeps_its_texts() {
    let lab = opened();
    assert_eq!(lab.title, told!("Say it back", "原样返回"));
    assert_eq!(lab.about, told!("Answer each request with its own text.", "用请求里的文字响应。"));
    assert_eq!(
        lab.text,
        told!("A client sends `echo`. Answer with the same text.\n", "客户端发送 `echo`。请返回同样的文字。")
    );
    assert_eq!(
        lab.hints,
        [told!("Where is the text?", "文字在哪里？"), told!("In `body.echo`.", "在 `body.echo` 里。")]
    );
    assert_eq!(lab.after.as_deref(), Some("first"));
    assert!(lab.first_version.ends_with("reply(request, { echo: \"hello\" }));\n"));

    let strokes = lab.picture.en.iter().chain(&lab.picture.zh);
    let strokes: Vec<_> = strokes.map(|it| (&*it.from, it.to.as_deref(), it.is_lost, &*it.label)).collect();
    let written = [
        ("c0", Some("n0"), false, "echo 7"),
        ("n0", Some("c0"), true, "echo_ok 7"),
        ("c0", None, false, "no answer"),
        ("c0", Some("n0"), false, "回显 7"),
    ];
    assert_eq!(strokes, written);
}

#[test]
fn its_lab_file_keeps_its_levels() {
    let lab = opened();
    let [plain, full, election] = &lab.levels[..] else { panic!("{} levels", lab.levels.len()) };
    assert_eq!((&plain.title, plain.runs, plain.options.test.concurrency), (&told!("No faults", "没有故障"), 1, 2));
    assert_eq!((plain.checks.elects_within, election.checks.elects_within), (None, Some(Span::millis(1500))));

    assert_eq!((full.runs, full.loss, full.duplicate), (2, Ratio::new(1, 10), Ratio::new(1, 20)));
    assert_eq!(Vec::from_iter(full.services.iter().map(|it| it.name())), ["lin-kv"]);
    assert_eq!(
        full.bounds,
        [(Cost::Messages, 1000), (Cost::MedianLatency, 200_000), (Cost::MaximumLatency, 1_000_000)]
    );

    let (options, test) = (&full.options, &full.options.test);
    assert_eq!((options.latency_dist, &options.nemesis[..]), (LatencyDist::Exponential, &[Nemesis::Partition][..]));
    assert_eq!((options.nemesis_interval, options.instruction_limit), (500_000, 500_000_000));
    assert_eq!(
        [test.workload.unwrap().name(), test.topology.name(), test.consistency.name()],
        ["echo", "line", "serializable"]
    );
    assert_eq!((test.nodes, test.concurrency, test.availability), (2, 4, Some(900_000)));
    assert_eq!(
        (test.time_limit, test.period, test.latency, test.recovery),
        (2_000_000, Some(50_000), 10_000, 1_000_000)
    );
    assert_eq!((test.key_count, test.max_txn_length, test.max_writes_per_key), (Some(3), 2, 9));
}
