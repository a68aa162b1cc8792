//! Parses a lab's file.

use super::lesson::bilingual;
use crate::check::{LONGEST_NAME, LONGEST_TEXT, check};
use crate::faults::POWER_CUT;
use crate::file::misread::Misread;
use crate::file::value::{Fields, Read, Value};
use crate::lab::{Aim, Cost, LabFile, Level, MAIN, Stroke};
use crate::program::nemesis::read_nemesis;
use crate::program::{Digest, LatencyDist, Nemesis, Options};
use netsplit_maelstrom::{Consistency, ServiceKind, Test, Topology, Workload, workload_choices, workload_name};
use netsplit_program::{Checks, Rules, millionths};
use netsplit_sim::Ratio;
use netsplit_text::words::{Misspelt, quoted};
use netsplit_text::{Bilingual, Localise, told};
use toml::Spanned;
use toml::de::DeTable;

const MOST_LEVELS: usize = 20;
const MOST_RUNS: usize = 200;
const USUAL_RUNS: usize = 3;
/// The instructions of one test: some seconds of work.
const USUAL_BUDGET: u64 = 30_000_000_000;
const INSTRUCTIONS: std::ops::RangeInclusive<u64> = 1_000_000..=1_000_000_000_000;
/// More would not fit beside each other on a telephone.
const MOST_PARTICIPANTS: usize = 6;

/// What a lab says in one language.
#[derive(Default)]
struct Texts {
    title: Option<String>,
    about: Option<String>,
    text: Option<String>,
    picture: Option<Vec<Stroke>>,
    hints: Vec<String>,
}

pub(in crate::stored::file) fn lab(written: &str, document: &Spanned<DeTable<'_>>) -> Read<LabFile> {
    let mut top = Fields::document(document);
    top.knows(&["title", "about", "text", "picture", "hints", "first-version", "after", "zh", "test", "level"]);
    top.need("title")?;
    let en = texts(&mut top)?;
    let zh = top.read("zh", |value| {
        let mut fields = value.table()?;
        let texts = texts(&mut fields)?;
        fields.done().map(|()| texts)
    })?;
    let zh = zh.unwrap_or_default();
    let first_version = top.need("first-version")?.string()?;
    let after = top.read("after", Value::string)?;
    let levels = levels(top.need("test")?, top.need("level")?)?;
    top.done()?;
    let picture = en.picture.unwrap_or_default();
    let mut hints_zh = zh.hints.into_iter();
    Ok(LabFile {
        written: written.to_owned(),
        address: None,
        title: bilingual(en.title.unwrap_or_default(), zh.title),
        about: bilingual(en.about.unwrap_or_default(), zh.about),
        text: bilingual(en.text.unwrap_or_default(), zh.text),
        picture: Bilingual { zh: zh.picture.unwrap_or_else(|| picture.clone()), en: picture },
        hints: en.hints.into_iter().map(|hint| bilingual(hint, hints_zh.next())).collect(),
        first_version,
        after,
        levels,
        seed: 0,
    })
}

fn texts(fields: &mut Fields<'_, '_>) -> Read<Texts> {
    Ok(Texts {
        title: fields.read("title", |value| short(value, LONGEST_NAME))?,
        about: fields.read("about", |value| short(value, LONGEST_TEXT))?,
        text: fields.read("text", Value::string)?,
        picture: fields.read("picture", picture)?,
        hints: fields
            .read("hints", |value| value.list()?.into_iter().map(Value::string).collect())?
            .unwrap_or_default(),
    })
}

fn short(value: Value<'_, '_>, most: usize) -> Read<String> {
    match value.text()? {
        text if text.len() <= most => Ok(text.to_owned()),
        _ => value.bad(Misread::Lab(told!("this text has more than {most} bytes", "这段文字超过了 {most} 字节"))),
    }
}

fn picture(value: Value<'_, '_>) -> Read<Vec<Stroke>> {
    let read = |line: &str| {
        stroke(line).ok_or_else(|| {
            let line = quoted(line);
            value.wrong(Misread::Lab(told!(
                "the picture's line {line} is none of `a->>b: message`, `a-xb: lost message` and `Note over a: text`",
                "图中的 {line} 这一行不是 `a->>b: 消息`、`a-xb: 丢失的消息` 或 `Note over a: 文字`"
            )))
        })
    };
    let lines = value.text()?.lines().map(str::trim).filter(|line| !["", "sequenceDiagram"].contains(line));
    let strokes: Vec<Stroke> = lines.map(read).collect::<Read<_>>()?;
    let names = strokes.iter().flat_map(|it| it.to.iter().chain([&it.from]));
    if names.collect::<std::collections::BTreeSet<_>>().len() > MOST_PARTICIPANTS {
        let most = MOST_PARTICIPANTS;
        return value
            .bad(Misread::Lab(told!("a picture has at most {most} participants", "图中最多有 {most} 个参与者")));
    }
    Ok(strokes)
}

fn stroke(line: &str) -> Option<Stroke> {
    let (head, label) = line.split_once([':', '：'])?;
    let name = |name: &str| Some(name.trim().to_owned()).filter(|name| !name.is_empty() && !name.contains([',', '>']));
    let (from, to) = match head.strip_prefix("Note over ") {
        Some(about) => (name(about)?, None),
        None => {
            let (from, to) = head.split_once("->>").or_else(|| head.split_once("-x"))?;
            (name(from.trim_end_matches('-'))?, Some(name(to)?))
        }
    };
    let is_lost = to.is_some() && !head.contains("->>");
    (to.as_ref() != Some(&from)).then(|| Stroke { from, to, is_lost, label: label.trim().to_owned() })
}

fn levels(test: Value<'_, '_>, levels: Value<'_, '_>) -> Read<Vec<Level>> {
    let mut common = test.table()?;
    common.need("workload")?;
    let tables = levels.clone().tables()?;
    if !(1..=MOST_LEVELS).contains(&tables.len()) {
        return levels
            .bad(Misread::Lab(told!("a lab has 1 to {MOST_LEVELS} levels", "实验须有 1 到 {MOST_LEVELS} 个级别")));
    }
    let mut base = Level {
        title: Bilingual::default(),
        points: 1,
        runs: USUAL_RUNS,
        options: Options { splits_writes: false, ..Options::new(Test::new(Workload::Echo)) },
        loss: Ratio::ZERO,
        duplicate: Ratio::ZERO,
        services: Vec::new(),
        sizes: Vec::new(),
        aims: Vec::new(),
        checks: Checks::default(),
        additions: Default::default(),
        instruction_budget: USUAL_BUDGET,
        bounds: Vec::new(),
    };
    // Unless somebody says otherwise, each node has one client.
    base.options.test.concurrency = 0;
    options(&mut common, &mut base)?;
    common.done()?;
    tables.into_iter().map(|fields| level(fields, base.clone())).collect()
}

fn level(mut fields: Fields<'_, '_>, mut level: Level) -> Read<Level> {
    level.title = bilingual(short(fields.need("title")?, LONGEST_NAME)?, fields.read("zh", Value::string)?);
    options(&mut fields, &mut level)?;
    let test = &mut level.options.test;
    if level.sizes.is_empty() {
        level.sizes.push((test.nodes, 0));
    }
    for (nodes, clients) in &mut level.sizes {
        *clients = match test.concurrency {
            _ if test.workload.is_none() => 1,
            0 => *nodes,
            given => given,
        };
    }
    (test.nodes, test.concurrency) = level.sizes[0];
    if let Err(why) = check_level(&level) {
        return fields.bad(Misread::Lab(why));
    }
    fields.done().map(|()| level)
}

fn check_level(level: &Level) -> Result<(), Bilingual> {
    for nth in 0..level.sizes.len().min(level.runs) {
        check(&level.scenario(nth, 1, MAIN, Digest::of(&[]))?).map_err(|error| error.problem.localise())?;
    }
    let has = |needs: &[Nemesis]| needs.is_empty() || needs.iter().any(|it| level.options.nemesis.contains(it));
    if let Some(aim) = level.aims.iter().find(|aim| !has(aim.needs())) {
        let (aim, needs) = (aim.name(), aim.needs().iter().map(|it| it.name()).collect::<Vec<_>>());
        let (en, zh) = (needs.join(" or "), needs.join(" 或 "));
        return Err(told!("the aim {aim} needs {en} in `nemesis`", "目标 {aim} 要求 `nemesis` 中有 {zh}"));
    }
    if level.aims.contains(&Aim::Handovers)
        && (level.options.test.workload != Some(Workload::LinKv) || !level.checks.has_leaders())
    {
        return Err(told!(
            "the aim handovers needs the workload lin-kv, and `rules` or `elects-within`",
            "目标 handovers 要求工作负载为 lin-kv，并设置 `rules` 或 `elects-within`"
        ));
    }
    let has_keys = matches!(
        level.options.test.workload,
        Some(Workload::LinKv | Workload::Kafka | Workload::TxnRwRegister | Workload::TxnListAppend)
    );
    if let Some(aim) = level.aims.iter().find(|aim| aim.makes_requests()).map(|aim| aim.name()) {
        if !has_keys {
            return Err(told!("the aim {aim} needs a workload with keys", "目标 {aim} 要求工作负载带有键"));
        }
        if level.sizes.iter().any(|(nodes, clients)| *nodes < 2 || *clients < 2 * nodes) {
            return Err(told!(
                "the aim {aim} needs at least two nodes, and two clients for each (`concurrency`)",
                "目标 {aim} 要求至少两个节点，且每个节点至少有两个客户端（`concurrency`）"
            ));
        }
    }
    match level.sizes.len().max(level.aims.len() + 1) {
        least if level.runs < least => Err(told!(
            "`runs` must be at least {least}, so that each size and each aim gets a test; the first test has no aim",
            "`runs` 至少要是 {least}，每种规模和每个目标才都能轮到；第一个测试没有目标"
        )),
        _ => Ok(()),
    }
}

/// Changes the options that a table names.
fn options(fields: &mut Fields<'_, '_>, level: &mut Level) -> Read<()> {
    test(fields, &mut level.options.test)?;
    set(fields, "points", &mut level.points, |it| it.whole(0..=1_000_000))?;
    let texts = |it: Value<'_, '_>| one_or_many(it)?.into_iter().map(Value::string).collect();
    set(fields, "invariants", &mut level.additions.invariants, texts)?;
    set(fields, "requests", &mut level.additions.requests, texts)?;
    let Level { runs, options, loss, duplicate, services, sizes, aims, checks, instruction_budget, bounds, .. } = level;
    set(fields, "latency-dist", &mut options.latency_dist, |it| choice(it, &LatencyDist::ALL, LatencyDist::name))?;
    set(fields, "nemesis", &mut options.nemesis, |it| one_or_many(it)?.into_iter().map(nemesis).collect())?;
    set(fields, "nemesis-interval", &mut options.nemesis_interval, micros)?;
    set(fields, "instruction-limit", &mut options.instruction_limit, |it| it.whole(INSTRUCTIONS))?;
    set(fields, "instruction-budget", instruction_budget, |it| it.whole(INSTRUCTIONS))?;
    set(fields, "node-count", sizes, |it| one_or_many(it)?.into_iter().map(|it| Ok((count(it)?, 0))).collect())?;
    set(fields, "aim", aims, |it| choices(it, &Aim::ALL, Aim::name))?;
    set(fields, "runs", runs, |it| it.whole(1..=MOST_RUNS))?;
    set(fields, "loss", loss, Value::ratio)?;
    set(fields, "duplicate", duplicate, Value::ratio)?;
    set(fields, "services", services, |it| choices(it, &ServiceKind::ALL, ServiceKind::name))?;
    set(fields, "elects-within", &mut checks.elects_within, |it| it.span().map(Some))?;
    set(fields, "serves-within", &mut checks.serves_within, |it| it.span().map(Some))?;
    set(fields, "rules", &mut checks.rules, |it| choice(it, &Rules::ALL, Rules::name).map(Some))?;
    let messages = fields.read("messages-per-operation", |it| it.whole(0..=1_000_000_u64))?;
    let given = [
        (Cost::Messages, messages.map(|most| most * 100)),
        (Cost::MedianLatency, fields.read("median-latency", micros)?),
        (Cost::MaximumLatency, fields.read("maximum-latency", micros)?),
    ];
    let before = |cost| bounds.iter().find(|(it, _)| *it == cost).map(|(_, most)| *most);
    *bounds = given.into_iter().filter_map(|(cost, most)| Some((cost, most.or(before(cost))?))).collect();
    Ok(())
}

fn test(fields: &mut Fields<'_, '_>, test: &mut Test) -> Read<()> {
    if let Some(workload) = fields.read("workload", |it| choice(it, &workload_choices(), workload_name))? {
        test.workload = workload;
    }
    set(fields, "concurrency", &mut test.concurrency, count)?;
    set(fields, "time-limit", &mut test.time_limit, micros)?;
    set(fields, "rate", &mut test.period, |it| Ok(Some(1_000_000 / u64::from(count(it)?))))?;
    set(fields, "latency", &mut test.latency, micros)?;
    set(fields, "recovery", &mut test.recovery, micros)?;
    set(fields, "topology", &mut test.topology, |it| choice(it, &Topology::ALL, Topology::name))?;
    set(fields, "availability", &mut test.availability, |it| Ok(Some(millionths(it.ratio()?)).filter(|it| *it > 0)))?;
    set(fields, "consistency-models", &mut test.consistency, |it| {
        Consistency::strongest_of(it.text()?).map_err(|why| it.wrong(Misread::Lab(why)))
    })?;
    set(fields, "key-count", &mut test.key_count, |it| count(it).map(Some))?;
    set(fields, "thorough", &mut test.thorough, Value::bool)?;
    set(fields, "strict", &mut test.strict, Value::bool)?;
    set(fields, "requests-until", &mut test.requests_until, |it| micros(it).map(Some))?;
    set(fields, "max-txn-length", &mut test.max_txn_length, count)?;
    set(fields, "max-writes-per-key", &mut test.max_writes_per_key, count)
}

fn set<'a, 't, T>(
    fields: &mut Fields<'a, 't>,
    key: &'static str,
    option: &mut T,
    read: impl FnOnce(Value<'a, 't>) -> Read<T>,
) -> Read<()> {
    if let Some(value) = fields.read(key, read)? {
        *option = value;
    }
    Ok(())
}

fn nemesis(value: Value<'_, '_>) -> Read<Nemesis> {
    match value.text()? {
        POWER_CUT => value.bad(Misread::Lab(told!("a lab has no power cuts: write kill", "实验中没有断电：请写 kill"))),
        name => read_nemesis(name).map_err(|why| value.wrong(Misread::Lab(why))),
    }
}

fn count(value: Value<'_, '_>) -> Read<u32> {
    value.whole(1..=1_000_000)
}

fn one_or_many<'a, 't>(value: Value<'a, 't>) -> Read<Vec<Value<'a, 't>>> {
    if value.is_list() { value.list() } else { Ok(vec![value]) }
}

fn micros(value: Value<'_, '_>) -> Read<u64> {
    value.span().map(|span| span.0 / 1_000)
}

fn choice<T: Copy>(value: Value<'_, '_>, all: &[T], name: fn(T) -> &'static str) -> Read<T> {
    let given = value.text()?;
    all.iter().copied().find(|it| name(*it) == given).ok_or_else(|| {
        let known: Vec<&str> = all.iter().copied().map(name).collect();
        let misspelt = Misspelt::new(given, &known).localise();
        value.wrong(Misread::Lab(told!([misspelt], "there is no {misspelt}", "没有 {misspelt}")))
    })
}

/// A list, or a single name.
fn choices<T: Copy>(value: Value<'_, '_>, all: &[T], name: fn(T) -> &'static str) -> Read<Vec<T>> {
    one_or_many(value)?.into_iter().map(|value| choice(value, all, name)).collect()
}
