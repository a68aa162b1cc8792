//! Prints the evidence for a verdict on a history.

use netsplit_histories::formats::{Call, Contents, Value, failed_update};
use netsplit_histories::verdict::{Because, Contradiction, Edge, Refutation, Verdict};
use netsplit_histories::workload::{Anomaly, Finding};
use netsplit_text::line;
use std::io::Write;

/// Says what shows a finding on the operations of a file, indented.
pub fn explain(finding: &Finding, contents: &Contents, out: &mut impl Write) -> std::io::Result<()> {
    let verdict = match finding {
        Finding::Verdict(verdict, anomaly) => {
            if let Some((sentence, places)) = read_of_failed_update(verdict, anomaly.as_ref(), contents) {
                return list(out, &sentence, &places, contents);
            }
            if let Some(Anomaly { name, sentence, .. }) = anomaly {
                writeln!(out, "  anomaly {name}: {}", line(&sentence.en))?;
            }
            verdict
        }
        Finding::NothingJudged(why) => return writeln!(out, "  nothing was judged: {}", why.en),
    };
    match verdict {
        Verdict::Holds { order: Some(order) } => list(out, "in this order, every answer is right", order, contents),
        Verdict::Holds { order: None } => Ok(()),
        Verdict::Unknown(why) => writeln!(out, "  {why}"),
        Verdict::Fails(refutation) => refuted(refutation, contents, out),
    }
}

/// If a value that seems to come from nowhere is that of a failed update: a sentence, and the two operations.
fn read_of_failed_update(
    verdict: &Verdict,
    anomaly: Option<&Anomaly>,
    contents: &Contents,
) -> Option<(String, [usize; 2])> {
    let Verdict::Fails(refutation) = verdict else { return None };
    let (heading, read) = match (&refutation.contradiction, anomaly) {
        (Some(Contradiction::NeverWritten { read }), _) => ("", *read),
        (_, Some(Anomaly { name: "thin-air", .. })) => ("anomaly thin-air: ", *refutation.culprits().first()?),
        _ => return None,
    };
    let (place, value) = failed_update(&contents.calls, read)?;
    let update = &contents.calls[place];
    let reader = contents.names.client(contents.calls[read].process);
    let (saw, did) = match update.function.as_str() {
        "enqueue" => ("dequeued", "enqueued"),
        "add" | "broadcast" => ("read", "added"),
        "append" => ("read", "appended"),
        _ => ("read", "wrote"),
    };
    let outcome = if update.failed { "is marked as failed" } else { "was answered false" };
    let sentence = format!("{heading}{reader} {saw} {value}; line {} {did} {value}, but {outcome}", update.at.line);
    Some((sentence, [place, read]))
}

fn refuted(refutation: &Refutation, contents: &Contents, out: &mut impl Write) -> std::io::Result<()> {
    let Refutation { longest, stuck, cycle, contradiction, .. } = refutation;
    let culprits = refutation.culprits();
    if let Some(contradiction) = contradiction {
        return list(out, &sentence(contradiction, contents), &culprits, contents);
    }
    if !culprits.is_empty() {
        list(out, "these answers cannot all be right", &culprits, contents)?;
    }
    if !cycle.is_empty() {
        writeln!(out, "  each of these must come before the next, and the last before the first:")?;
        cycle.iter().try_for_each(|edge| writeln!(out, "    {}", line(&reason(edge, contents))))?;
    }
    if let Some(stuck) = stuck.filter(|_| culprits.is_empty()) {
        list(out, "these can be put in order", longest, contents)?;
        list(out, "but then this answer is wrong", &[stuck], contents)?;
    }
    Ok(())
}

fn list(out: &mut impl Write, what: &str, places: &[usize], contents: &Contents) -> std::io::Result<()> {
    writeln!(out, "  {}:", line(what))?;
    places.iter().try_for_each(|place| writeln!(out, "    {}", tell(contents, *place)))
}

/// What is wrong, as one would say it.
fn sentence(contradiction: &Contradiction, contents: &Contents) -> String {
    let calls = &contents.calls;
    let who = |place: usize| contents.names.client(calls[place].process);
    let value = |place: usize| found(&calls[place]).map_or_else(|| "a value".to_owned(), |value| value.to_string());
    match *contradiction {
        Contradiction::NeverWritten { read } => {
            format!("{} read {}, which nobody wrote", who(read), value(read))
        }
        Contradiction::NotYetWritten { read, write } => {
            format!("{} read {} before {} began to write it", who(read), value(read), who(write))
        }
        Contradiction::Stale { read, newer, .. } => {
            let reader = who(read);
            let (did, what) = match wrote(&calls[newer]) {
                Some(new) => ("written", new.to_string()),
                None => ("read", value(newer)),
            };
            format!("{reader} read {} although {} had {did} {what} before {reader} asked", value(read), who(newer))
        }
        Contradiction::ReplacedTwice { first, second, .. } => {
            format!("{} and {} both replaced {}, which was there once", who(first), who(second), value(first))
        }
        Contradiction::RefusedWrongly { refused } => {
            format!("{} was told that the value was not {}, although it was all the time", who(refused), value(refused))
        }
    }
}

/// Why one operation comes before another.
fn reason(edge: &Edge, contents: &Contents) -> String {
    let because = match edge.because {
        Because::Session => "the same client sent it first",
        Because::RealTime => "it was answered before the next one began",
        Because::ReadFrom => "the next read what it wrote",
        Because::WrittenAfter => "the next overwrote what it wrote",
        Because::ReadBefore => "it read what the next overwrote",
    };
    format!("{} ({because})", tell(contents, edge.from))
}

/// The value that an operation found, or did not find when it was refused.
pub fn found(call: &Call) -> Option<&Value> {
    match call.function.as_str() {
        "read" | "get" => call.answer.as_ref().map(|(_, read)| read),
        "cas" => call.value.list().and_then(<[Value]>::first),
        _ => None,
    }
}

/// The value that an operation wrote.
pub fn wrote(call: &Call) -> Option<&Value> {
    match call.function.as_str() {
        "write" | "put" => Some(&call.value),
        "cas" => call.value.list().and_then(|values| values.get(1)),
        _ => None,
    }
}

/// An operation in a line.
fn tell(contents: &Contents, place: usize) -> String {
    let Call { at, process, function, key, value, answer, failed, .. } = &contents.calls[place];
    let client = contents.names.client(*process);
    let key = key.as_ref().map_or_else(String::new, |key| format!(" {key}"));
    // A read has no argument, which Jepsen writes as nil.
    let is_given = *value != Value::Nil || wrote(&contents.calls[place]).is_some();
    let value = if is_given { format!(" {value}") } else { String::new() };
    let answer = match answer {
        None => "never answered".to_owned(),
        Some(_) if *failed && function == "txn" => "aborted".to_owned(),
        Some(_) if *failed => "failed".to_owned(),
        Some((_, answer)) => answer.to_string(),
    };
    line(&format!("line {}: {client}: {function}{key}{value} -> {answer}", at.line)).into_owned()
}
