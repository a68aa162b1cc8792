//! The `netsplit` command: runs scenarios, makes and reads links, and sweeps seeds. It is a library, so that others can
//! build the command with their own protocols (docs/rust-protocol.md).

mod args;
mod bugs;
mod build;
mod check;
mod completions;
mod course;
mod exchange;
mod explain;
mod explore;
mod find;
mod find_file;
mod grade;
mod hints;
mod history_file;
mod hunt;
mod hunt_summary;
mod input;
mod input_files;
mod invariants;
mod io_error;
mod javascript;
mod lesson;
mod list;
mod log_file;
mod memory_limit;
mod mended;
mod merge;
mod misses;
mod models;
mod never_ran;
mod new;
mod only;
mod output_file;
mod patience;
mod play;
mod practice;
mod programs;
mod progress;
mod published;
mod recorded;
mod retest;
mod saved_failure;
mod serve;
mod shell;
mod site;
mod site_copy;
mod sweep;
mod terminal;
mod test;
mod threads;
mod vary;
mod watch;
mod why;

use args::{Arguments, Command, Template};
use input::InputError;
use io_error::describe;
use netsplit_analysis::Conclusion;
use netsplit_analysis::find::Mistake;
use netsplit_run::file::FileError;
use netsplit_text::Printed;
use std::io::Write;
use std::process::ExitCode;

/// What came of a command.
pub(crate) enum ExitStatus {
    /// All holds.
    Well,
    /// Something was violated or is not known, or what was looked for is not there.
    Violated,
}

impl ExitStatus {
    fn of(conclusion: &Conclusion) -> ExitStatus {
        if conclusion.is_well() { ExitStatus::Well } else { ExitStatus::Violated }
    }
}

/// Why a command could not do its work.
#[derive(Debug, thiserror::Error)]
pub(crate) enum CommandError {
    /// What was given cannot be run.
    #[error("{0}")]
    Input(#[from] InputError),
    /// The condition cannot be read.
    #[error("{mistake}\n{under}", under = indented(mistake, text))]
    Condition {
        /// What is wrong.
        mistake: Box<Mistake>,
        /// With this.
        text: String,
    },
    /// Some files are no histories or finds, which was said.
    #[error("{refused} of {files} files cannot be judged")]
    Refused {
        /// So many.
        refused: usize,
        /// Of so many.
        files: usize,
    },
    /// The file of a lesson cannot be read.
    #[error("{0}: {1}")]
    Lesson(String, FileError),
    /// What was given cannot be read.
    #[error("{0}")]
    Log(#[from] exchange::BadLog),
    /// The file for the output cannot be written.
    #[error("cannot write {0}: {why}", why = describe(.1))]
    File(String, std::io::Error),
    /// Nobody can be told.
    #[error("cannot write: {}", describe(.0))]
    Output(#[from] std::io::Error),
}

/// The condition with its mistake marked, a little to the right.
fn indented(mistake: &Mistake, text: &str) -> String {
    mistake.under(text).lines().map(|line| format!("    {line}")).collect::<Vec<_>>().join("\n")
}

/// Says something beside the output, in a line of its own. Nobody there to read it? Then there is nobody to tell.
fn remark(text: &str) {
    let _ = writeln!(std::io::stderr(), "netsplit: {}", netsplit_text::line(text));
}

/// Does what the command line says.
pub fn main() -> ExitCode {
    let arguments = Arguments::read();
    programs::install(arguments.program);
    let mut out = terminal::output();
    let result = carry_out(arguments.command, &mut out);
    let flushed = out.flush();
    let exit_code = match result.and_then(|verdict| Ok(flushed.map(|()| verdict)?)) {
        Ok(_) if patience::is_terminated() => ExitCode::from(patience::TERMINATED),
        Ok(ExitStatus::Well) => ExitCode::SUCCESS,
        Ok(ExitStatus::Violated) => ExitCode::from(1),
        Err(failure) => {
            let _ = writeln!(Printed(std::io::stderr()), "netsplit: {failure}");
            ExitCode::from(2)
        }
    };
    if patience::is_cut_short() {
        patience::die_of_ctrl_c();
    }
    exit_code
}

fn carry_out(command: Command, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    match command {
        Command::List { search: Some(words), json, .. } => list::search(&words.join(" "), json, out),
        Command::List { protocol, json, .. } => list::list(protocol.as_deref(), json, out),
        Command::Run(how) if how.watch => watch::watch(&how, out),
        Command::Run(how) if log_file::is_log(&how.run) => recorded::run(&how, out),
        Command::Run(how) => play::run(&how, out),
        Command::Link(how) => play::link(&how, out),
        Command::Open(how) => serve::open(&how, out),
        Command::Serve(how) => serve::serve(&how, out),
        Command::Site(how) => site_copy::write(&how, out),
        Command::New(Template::Course { folder }) => new::course(&folder, out),
        Command::New(Template::Node { folder }) => new::node(&folder, out),
        Command::Completions { shell } => completions::print(shell, out),
        Command::Show(how) => play::show(&how, out),
        Command::Find(how) => find::find(&how, out),
        Command::Export(how) => exchange::export(&how, out),
        Command::ImportShiviz(how) => exchange::import_shiviz(&how, out),
        Command::Sweep(how) => sweep::sweep(&how, out),
        Command::Hunt(how) if !how.merge.is_empty() => merge::merge(&how, out),
        Command::Hunt(how) => hunt::hunt(&how, out),
        Command::Retest(how) => retest::retest(&how, out),
        Command::Explore(how) => explore::explore(&how, out),
        Command::Build(how) => build::build(&how, out),
        Command::Test(how) => test::test(&how, out),
        Command::Vary(how) => vary::vary(&how, out),
        Command::Why(how) if log_file::is_log(&how.run) => recorded::why(&how, out),
        Command::Why(how) => why::why(&how, out),
        Command::Lesson(how) => lesson::lesson(&how, out),
        Command::Practice(how) => practice::practice(&how, out),
        Command::Course(how) => course::course(&how, out),
        Command::Grade(how) => grade::grade(&how, out),
        Command::Check(how) => check::check(&how, out),
        Command::Bugs { names, seeds, json } => bugs::bugs(&names, &seeds, json, out),
    }
}
