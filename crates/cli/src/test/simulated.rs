//! Tests a program in WebAssembly or JavaScript on the simulated network.

use super::folder::Folder;
use super::log::log;
use super::outcome::{Outcome, Stopped};
use super::stderr::StandardErrors;
use super::{given, save};
use crate::args::TestArgs;
use crate::input::{Input, InputError};
use crate::progress::{self, Bar};
use crate::{CommandError, find_file, invariants, output_file, play, programs, remark, saved_failure};
use netsplit_program::javascript::is_javascript;
use netsplit_program::{Activity, activity, doubt, lacks_service, not_given};
use netsplit_run::program::maelstrom::ServiceKind;
use netsplit_run::program::{self, Options, SAVED_ENDING, with_checks};
use netsplit_run::{Progress, Recorded, Session};
use netsplit_sim::{EventId, Time};
use std::ffi::OsStr;
use std::time::Duration;

/// Runs one test. It is saved where `--save` says, or else in the folder if it does not hold.
pub fn run(how: &TestArgs, options: &Options, folder: &mut Folder) -> Result<Outcome, CommandError> {
    save::check_ending(
        how,
        SAVED_ENDING,
        if how.simulate { "a simulated run" } else { "the run of a WebAssembly program" },
    )?;
    let is_source = |path: &OsStr| is_javascript(&path.to_string_lossy());
    if let Some(argument) = how.arguments.iter().find(|it| is_source(it))
        && how.simulate
        && !is_source(how.bin.as_os_str())
    {
        return Err(
            InputError::Unknown(format!("{argument:?}: with --simulate, --bin names the node's own file")).into()
        );
    }
    let digest = programs::load(&how.bin).map_err(InputError::from)?;
    let name = how.bin.file_name().unwrap_or_default().to_string_lossy();
    let scenario = program::scenario(&name, digest, options).map_err(|why| InputError::Unknown(why.en.to_string()))?;
    let mut scenario = with_checks(scenario, how.checks.given().unwrap_or_default());
    how.checks.additions().add_to(&mut scenario);
    given::add_to(&mut scenario, how).map_err(InputError::Unknown)?;
    let until = scenario.until;
    let mut session = Input::from(scenario.clone()).start()?;
    if let Some(path) = &how.save {
        output_file::check(path)?;
    }
    let mut errors = StandardErrors::new(&options.test);
    let mut link = play_and_log(how, &mut *session, &mut errors)?;
    if matches!(session.recorded(), Recorded::Run(run) if lacks_service(run)) {
        remark("the nodes use a service, so the test starts again with the services");
        scenario.nodes.retain(|part, _| ServiceKind::named(part).is_none());
        session = Input::from(scenario).start()?;
        errors = StandardErrors::new(&options.test);
        link = play_and_log(how, &mut *session, &mut errors)?;
    }
    let unfinished = play::play(&mut *session, until).map(|(_, flaw)| flaw.to_string());
    invariants::require_fields(&*session)?;
    let mut summary = program::report(&*session).expect("the scenario is that of a program");
    let bytes = program::program_bytes(digest).expect("the program is loaded");
    let missing = if let Recorded::Run(run) = session.recorded() { not_given(run) } else { Vec::new() };
    summary.report.remarks.extend(given::withheld_variables(how, &bytes, &missing));
    if summary.holds() != Some(true)
        && let Some(advice) = given::withheld_files(how, &missing)
        && !summary.report.remarks.contains(&advice)
    {
        summary.report.remarks.push(advice);
    }
    let stopped = |it: program::Stopped| Stopped { reason: it.reason.en.to_string(), stderr: it.stderr };
    let mut outcome = Outcome {
        test: options.test.clone(),
        seed: options.seed,
        time: session.cursor().time.since(Time::ZERO),
        simulated: Some((session.hash(), session.cursor().events, link.clone())),
        records: if let Recorded::Run(run) = session.recorded() { program::history(run) } else { Vec::new() },
        errors,
        report: summary.report,
        statistics: summary.statistics,
        stopped: summary.stopped.into_iter().map(stopped).collect(),
        unfinished,
        lacks_function: matches!(session.recorded(), Recorded::Run(run) if doubt(run).is_some()),
        saved: None,
        folder: None,
        next: Vec::new(),
    };
    if how.save.is_some() || outcome.holds() != Some(true) {
        let packed = program::pack(&link, &bytes);
        let saved = match &how.save {
            Some(path) => saved_failure::replace(path, &packed).map(|()| path.clone()),
            None => folder.write(&format!("run{SAVED_ENDING}"), &packed),
        };
        // A full disk must not hide the verdict. The link still holds the run.
        outcome.saved = saved.inspect_err(|error| remark(&error.to_string())).ok();
    }
    Ok(outcome)
}

/// Plays to the end or to a limit, one event at a time. Returns the link, which opens at the first violation.
fn play_and_log(how: &TestArgs, session: &mut dyn Session, errors: &mut StandardErrors) -> Result<String, InputError> {
    let until = session.scenario().until;
    // The bar counts simulated milliseconds.
    let (mut bar, mut link) = (Bar::new(until.0 / 1_000_000), None);
    loop {
        let event = EventId(session.cursor().events);
        let progress = session.advance(until, 1);
        let node = session.trace().event(event).and_then(|row| Some((row.somewhere()?.index(), row.at)));
        if let (Some((node, at)), Recorded::Run(run)) = (node, session.recorded())
            && let Some(activity) = activity(run)
        {
            activity.stderr.iter().for_each(|line| errors.add(node, line));
            log_activity(how, Duration::from_nanos(at.0), &session.names()[node], activity);
        }
        let time = session.cursor().time.0 / 1_000_000;
        let (seconds, tenths, end) = (time / 1_000, time % 1_000 / 100, until.0.div_ceil(1_000_000_000));
        bar.show_also_in_logs(time, format_args!("{seconds}.{tenths} of {end} s simulated, {} events", event.0));
        match progress {
            Progress::Paused => {}
            Progress::Violated if link.is_none() => {
                let found = play::of(session)?;
                save_early(how, session, &found);
                link = Some(found);
            }
            Progress::Violated => {}
            _ => break,
        }
    }
    progress::clear();
    link.map_or_else(|| play::of(session), Ok)
}

/// Saves a violation at once. The rest of the test can take minutes, and somebody may kill it meanwhile.
fn save_early(how: &TestArgs, session: &dyn Session, link: &str) {
    let Some(path) = &how.save else { return };
    let starts_again = matches!(session.recorded(), Recorded::Run(run) if lacks_service(run));
    if !starts_again {
        let _is_reported_at_the_end = find_file::write(path, session.scenario(), link);
    }
}

/// Prints what the `--log-` options ask for.
fn log_activity(how: &TestArgs, at: Duration, name: &str, Activity { received, sent, stderr }: &Activity) {
    for message in received.iter().filter(|_| how.log_net_recv) {
        log(at, name, &format!("receives from {}: {}", message.src, message.body.text()));
    }
    for text in stderr.iter().filter(|_| how.log_stderr) {
        log(at, name, &format!("stderr: {text}"));
    }
    for message in sent.iter().filter(|_| how.log_net_send) {
        log(at, name, &format!("sends to {}: {}", message.dest, message.body.text()));
    }
}
