//! `netsplit vary`: measures how a setting affects latency, availability and cost.

use crate::args::{OutputForm, VaryArgs};
use crate::input::{self, InputError};
use crate::progress::{self, Bar};
use crate::threads::threads;
use crate::{CommandError, ExitStatus, output_file, remark};
use netsplit_analysis::performance::chart::Style;
use netsplit_analysis::vary::{Measured, Plan, Variation, values};
use netsplit_plot::{Theme, svg};
use netsplit_run::LONGEST_RUN;
use netsplit_text::line;
use std::io::Write;

/// What is told if nobody says what to tell.
const USUAL: [&str; 6] = ["latency-p50", "latency-p95", "throughput", "in-time", "leaderless", "messages-per-request"];

/// Plays all runs, and prints what came of them.
pub fn vary(how: &VaryArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let base = |run: &String| {
        let mut input = input::read(run)?;
        input.add_bugs(&how.bug);
        Ok((run.clone(), input.scenario))
    };
    let (key, list) = &how.set;
    let plan = Plan {
        bases: how.runs.iter().map(base).collect::<Result<_, InputError>>()?,
        key: key.clone(),
        values: values(list),
        seeds: how.seeds.clone(),
        limit: how.limit,
    };
    how.svg.as_deref().map(output_file::check).transpose()?;
    let mut variation = Variation::new(plan).map_err(InputError::Invariable)?;
    let threads = threads(how.threads);
    let mut bar = Bar::new(variation.runs() as u64);
    let played = variation.run(threads, |done| {
        bar.show(done, 0);
        true
    });
    progress::clear();
    played.map_err(InputError::Unplayable)?;
    if variation.unfinished() > 0 {
        let (unfinished, runs) = (variation.unfinished(), variation.runs());
        remark(&format!(
            "{unfinished} of {runs} runs reached the limit of {LONGEST_RUN} events, or another limit, before their end and are left out"
        ));
    }
    let figures = chosen(&variation, &how.figure)?;
    let form = if how.json { OutputForm::Json } else { how.form };
    match form {
        OutputForm::Table => table(&variation, &figures, out)?,
        OutputForm::Csv => out.write_all(variation.csv().as_bytes())?,
        OutputForm::Json => writeln!(out, "{:#}", variation.json())?,
    }
    // CSV has no place for a sentence, and the figures of a failed run must not pass unnoticed.
    variation.failed_runs().iter().for_each(|failed| remark(&format!("warning: {}", failed.en)));
    if let Some(path) = &how.svg {
        let style = Style { size: (640.0, 300.0), say: |words| words.en };
        let charts: Vec<_> = figures.iter().map(|figure| style.varied(&variation, *figure)).collect();
        output_file::write(path, svg(&charts, Theme::System).as_bytes())?;
    }
    Ok(if variation.unfinished() == 0 { ExitStatus::Well } else { ExitStatus::Violated })
}

/// The figures to tell of: those that were asked for, or the usual ones, with what the protocol measures itself.
fn chosen(variation: &Variation, names: &[String]) -> Result<Vec<Measured>, InputError> {
    let known: Vec<Measured> = variation.figures().collect();
    if names.is_empty() {
        let usual = |figure: &Measured| USUAL.contains(&figure.name()) || matches!(figure, Measured::Own(_));
        return Ok(known.into_iter().filter(usual).collect());
    }
    let find = |name: &String| {
        let there = || known.iter().map(|figure| figure.name()).collect::<Vec<_>>().join(", ");
        let found = known.iter().find(|figure| figure.name() == name).copied();
        found.ok_or_else(|| InputError::Unknown(format!("there is no figure {name:?}: expected one of {}", there())))
    };
    names.iter().map(find).collect()
}

fn table(variation: &Variation, figures: &[Measured], out: &mut impl Write) -> std::io::Result<()> {
    let plan = variation.plan();
    let seeds = plan.seeds.end - plan.seeds.start;
    for figure in figures {
        writeln!(out, "{}: {}, over {seeds} seeds", figure.name(), figure.word().en)?;
        let width = plan.values.iter().map(|value| value.chars().count()).max().unwrap_or(0).max(plan.key.len());
        let heads = ["mean", "min", "p50", "p95", "max", "seeds"].map(|head| format!("{head:>11}")).concat();
        writeln!(out, "  {:<width$}{heads}", plan.key)?;
        for (base, (name, _)) in plan.bases.iter().enumerate() {
            for (at, value) in plan.values.iter().enumerate() {
                let (value, numbers) = (line(value), variation.over_seeds(base, at, *figure));
                let text = |number: Option<u64>| number.map_or("-".to_owned(), |number| figure.unit().text(number));
                let cells =
                    [numbers.mean(), numbers.min(), numbers.percentile(500), numbers.percentile(950), numbers.max()];
                let cells = cells.map(|number| format!("{:>11}", text(number))).concat();
                let of = if plan.bases.len() > 1 { format!("  {}", line(name)) } else { String::new() };
                writeln!(out, "  {value:<width$}{cells}{:>11}{of}", numbers.count())?;
            }
        }
        writeln!(out)?;
    }
    Ok(())
}
