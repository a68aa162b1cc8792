//! `netsplit list`: prints the catalogue of protocols and scenarios, or the lessons, puzzles, exercises or labs, or what
//! answers a question.

use crate::input::{InputError, built_in_text, labs};
use crate::{CommandError, ExitStatus, remark};
use netsplit_protocols::About;
use netsplit_run::sandbox::sandbox_name;
use netsplit_run::{catalogue, gallery, lab};
use netsplit_search::grade::Exercise;
use netsplit_teaching::address::Address;
use netsplit_teaching::questions::{Answer, Hit, QuestionIndex};
use netsplit_teaching::{PUZZLES, lesson};
use netsplit_text::words::{nearest, quoted};
use serde_json::{Value, json};
use std::io::{IsTerminal, Write};

/// Prints the catalogue, or one protocol of it.
pub fn list(name: Option<&str>, json: bool, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let protocols = match name {
        Some("lessons" | "lesson") => {
            return items("lessons", &lessons(lesson::NAMES.iter().chain(PUZZLES)), json, out);
        }
        Some("puzzles" | "puzzle") => return items("puzzles", &lessons(PUZZLES.iter()), json, out),
        Some("exercises" | "exercise") => return items("exercises", &exercises(), json, out),
        Some("labs" | "lab") => return items("labs", &site_labs()?, json, out),
        Some("protocols" | "scenarios") | None => catalogue::protocols().to_vec(),
        Some(name) => vec![protocol(name)?],
    };
    if json {
        let all: Vec<Value> = protocols.iter().map(|about| as_json(about)).collect();
        writeln!(out, "{}", json!({ "protocols": all }))?;
        return Ok(ExitStatus::Well);
    }
    if name.is_none() && std::io::stdout().is_terminal() {
        overview(&protocols, out)?;
    } else {
        protocols.iter().try_for_each(|about| as_text(about, out))?;
    }
    Ok(ExitStatus::Well)
}

/// Prints what answers a question, as the page's search ranks it. A question in Chinese is answered in Chinese.
pub fn search(question: &str, json: bool, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    // The labs are files of the site, which may not be installed.
    let labs = Vec::from_iter(lab::NAMES.iter().filter_map(|name| labs::at(&format!("{}{name}", lab::PREFIX))?.ok()));
    let index = QuestionIndex::new(&|address| match address {
        Address::Lab(_) => labs.iter().find(|lab| lab.address == Some(address.to_string())).map(|lab| &*lab.written),
        _ => built_in_text(address),
    });
    let hits = index.search(question);
    if json {
        let hit = |Hit { answer, is_weak }: Hit| {
            let Answer { question, text, .. } = answer;
            json!({
                "name": answer.fragment(), "question": question.en, "answer": text.en, "question_zh": question.zh, "answer_zh": text.zh,
                "weak": is_weak
            })
        };
        writeln!(out, "{}", json!({ "results": hits.into_iter().map(hit).collect::<Value>() }))?;
        return Ok(ExitStatus::Well);
    }
    if hits.is_empty() {
        remark(
            "nothing answers that. `netsplit open course` shows the course, and `netsplit serve` has the manual's search",
        );
    }
    let is_chinese = question.contains(|letter| ('\u{4e00}'..='\u{9fff}').contains(&letter));
    let row = |hit: &Answer| (hit.fragment(), if is_chinese { &hit.question.zh } else { &hit.question.en }.clone());
    let rows = Vec::from_iter(hits.iter().map(|hit| row(hit.answer)));
    let (strong, weak) = rows.split_at(hits.partition_point(|hit| !hit.is_weak));
    items("results", strong, false, out)?;
    if !weak.is_empty() {
        let gap = if strong.is_empty() { "" } else { "\n" };
        writeln!(out, "{gap}{}", if is_chinese { "可能相关：" } else { "Perhaps related:" })?;
    }
    items("results", weak, false, out)
}

/// Something that a course can list: its address and its title.
type Item = (String, String);

fn lessons(names: impl Iterator<Item = &'static &'static str>) -> Vec<Item> {
    let item = |address: Address| Some((address.to_string(), address.summary(built_in_text(&address)).ok()?.title.en));
    names.filter_map(|name| item(Address::of_lesson(name)?)).collect()
}

/// The gallery's exercises.
pub fn exercises() -> Vec<Item> {
    let all = gallery::entries().filter_map(|entry| Exercise::new(entry.scenario().ok()?));
    all.map(|it| (it.scenario().name.clone(), it.scenario().prose.title.clone())).collect()
}

fn site_labs() -> Result<Vec<Item>, InputError> {
    let addresses = lab::NAMES.iter().map(|name| format!("{}{name}", lab::PREFIX));
    addresses.filter_map(|address| Some(labs::at(&address)?.map(|lab| (address, lab.title.en)))).collect()
}

fn items(kind: &str, all: &[Item], json: bool, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    if json {
        let all: Value = all.iter().map(|(name, title)| json!({ "name": name, "title": title })).collect();
        writeln!(out, "{}", json!({ kind: all }))?;
    } else {
        let width = all.iter().map(|(name, _)| name.len()).max().unwrap_or(0);
        all.iter().try_for_each(|(name, title)| writeln!(out, "{name:<width$}  {title}"))?;
    }
    Ok(ExitStatus::Well)
}

/// The protocol of a name.
pub fn protocol(name: &str) -> Result<&'static About, InputError> {
    let all = catalogue::protocols();
    all.iter().copied().find(|about| about.name == name).ok_or_else(|| {
        let names: Vec<_> = all.iter().map(|about| about.name).collect();
        let meant = nearest(name, &names).map(|name| format!(" (did you mean {name}?)")).unwrap_or_default();
        InputError::Unknown(format!("no such protocol: {}{meant}. `netsplit list` shows the protocols", quoted(name)))
    })
}

fn overview(protocols: &[&About], out: &mut impl Write) -> std::io::Result<()> {
    let width = protocols.iter().map(|about| about.name.len()).max().unwrap_or(0);
    for about in protocols {
        writeln!(out, "{:<width$}  {}", about.name, about.title.en)?;
    }
    writeln!(out, "\n`netsplit list NAME` shows a protocol's scenarios, invariants, bugs, parts and operations.")?;
    writeln!(out, "NAME can also be lessons, puzzles, exercises or labs.")?;
    writeln!(out, "`netsplit list --search QUESTION` shows the runs that answer a question.")
}

fn scenarios(about: &About) -> Vec<(String, String)> {
    let of_this = gallery::entries().filter(|entry| entry.about.name == about.name);
    let title = |entry: gallery::Entry| {
        let title = entry.scenario().map(|scenario| scenario.prose.title).unwrap_or_default();
        (entry.full_name(), title)
    };
    of_this.map(title).collect()
}

fn as_text(about: &About, out: &mut impl Write) -> Result<(), CommandError> {
    writeln!(out, "{}: {}", about.name, about.summary.en)?;
    let mut scenarios = scenarios(about);
    scenarios.push((sandbox_name(about.name), "Nothing is planned: play it yourself with `netsplit open`".to_owned()));
    let scenarios = scenarios.iter().map(|(name, title)| (name.as_str(), title.clone())).collect();
    let invariants = about.invariants.iter().map(|known| (known.name, known.statement.en.to_owned())).collect();
    let bug = |bug: &netsplit_protocols::Bug| (bug.name, format!("{} Breaks {}.", bug.what.en, bug.breaks));
    let parts =
        about.parts.iter().map(|part| (part.name, format!("{}1, {0}2, …; usually {}", part.prefix, part.usual)));
    let roles = about.roles.iter().map(|role| role.name).collect::<Vec<_>>().join(", ");
    let op = |op: &netsplit_protocols::OpForm| {
        let fields: Vec<_> = op.fields.iter().map(|field| field.name).collect();
        (op.name, fields.join(", "))
    };
    section("scenarios", scenarios, out)?;
    section("invariants", invariants, out)?;
    section("bugs", about.bugs.iter().map(bug).collect(), out)?;
    section("parts", parts.collect(), out)?;
    section("operations", about.ops.iter().map(op).collect(), out)?;
    writeln!(out, "  roles: {roles}\n")?;
    Ok(())
}

fn section(heading: &str, rows: Vec<(&str, String)>, out: &mut impl Write) -> Result<(), CommandError> {
    if !rows.is_empty() {
        writeln!(out, "  {heading}")?;
    }
    let width = rows.iter().map(|(name, _)| name.len()).max().unwrap_or(0);
    for (name, text) in rows {
        writeln!(out, "{}", format!("    {name:<width$}  {text}").trim_end())?;
    }
    Ok(())
}

fn as_json(about: &About) -> Value {
    let scenario = |(name, title): (String, String)| json!({ "name": name, "title": title });
    let invariants = about.invariants.iter();
    let invariant = |known: &netsplit_protocols::Invariant| {
        let statement = known.statement.en;
        json!({ "name": known.name, "statement": statement, "source": known.source })
    };
    let bug = |bug: &netsplit_protocols::Bug| json!({ "name": bug.name, "what": bug.what.en, "breaks": bug.breaks });
    let part = |part: &netsplit_protocols::Part| {
        let (usual, least) = (part.usual, part.least);
        json!({ "name": part.name, "prefix": part.prefix, "usual": usual, "least": least })
    };
    let op = |op: &netsplit_protocols::OpForm| {
        let fields: Vec<_> = op.fields.iter().map(|field| field.name).collect();
        json!({ "name": op.name, "fields": fields })
    };
    json!({
        "name": about.name,
        "title": about.title.en,
        "summary": about.summary.en,
        "source": about.source,
        "scenarios": scenarios(about).into_iter().map(scenario).collect::<Vec<_>>(),
        "sandbox": sandbox_name(about.name),
        "invariants": invariants.map(invariant).collect::<Vec<_>>(),
        "bugs": about.bugs.iter().map(bug).collect::<Vec<_>>(),
        "parts": about.parts.iter().map(part).collect::<Vec<_>>(),
        "roles": about.roles.iter().map(|role| role.name).collect::<Vec<_>>(),
        "operations": about.ops.iter().map(op).collect::<Vec<_>>(),
    })
}
