//! Developer commands: `cargo xtask serve`, `test`, `lint`, `bless`, `bench`, `dist`, `install`, `publish`, `release`. Each does its own
//! set-up first, so that a fresh machine with rustup needs nothing else.

mod args;
mod background;
mod bench;
mod bless;
mod bugs;
mod builds;
mod compress;
mod counts;
mod dist;
mod editor;
mod explained;
mod filter;
mod folders;
mod histories;
mod install;
mod installer;
mod interpreter;
mod javascript;
mod lock;
mod lock_files;
mod mutants;
mod named;
mod offline;
mod package;
mod page;
mod parts;
mod passed;
mod plain_pages;
mod policy;
mod process;
mod process_tree;
mod program_speed;
mod programs;
mod project;
mod promises;
mod publish;
mod raft_core;
mod release;
mod release_folder;
mod report;
mod scenarios;
mod search;
mod serve;
mod setup;
mod site_changes;
mod slowest;
mod steps;
mod styles;
mod system;
mod test;
mod tier;
mod tools;
mod typeface;
mod wasm_opt;
mod wasm_speed;
mod wasm_tests;
mod workflows;

use std::process::ExitCode;

use args::Request;
use project::Project;

/// What went wrong, in words for the person at the terminal.
type Failure = String;

fn main() -> ExitCode {
    match args::parse().and_then(obey) {
        Ok(code) => code,
        Err(failure) => {
            eprintln!("xtask: {failure}");
            ExitCode::from(2)
        }
    }
}

fn obey(request: Request) -> Result<ExitCode, Failure> {
    let mut project = Project::find()?;
    project.tools = tools::folders(&project);
    match request {
        Request::Help => {
            print!("{}", args::HELP);
            Ok(ExitCode::SUCCESS)
        }
        Request::Serve(options) => serve::serve(&project, &options),
        Request::Test(options) => test::run_steps(&project, steps::SUITES, &options),
        Request::Lint(options) => test::run_steps(&project, steps::LINTS, &options),
        Request::Bench { only } => bench::bench(&project, only.as_deref()),
        Request::Dist => dist::dist(&project),
        Request::Install { root } => install::install(&project, root),
        Request::FinishSite { folder } => dist::finish_folder(&project, &folder).map(|()| ExitCode::SUCCESS),
        Request::Publish { site, name, built, limit } => {
            let built = built.unwrap_or_else(|| project.dist());
            println!("{}", publish::publish(&project.root, &site, &name, &built, limit)?);
            Ok(ExitCode::SUCCESS)
        }
        Request::Release(step) => release::release(&project, &step).map(|()| ExitCode::SUCCESS),
        Request::Bless => bless::bless(&project),
        Request::PreparePage => page::prepare(&project).map(|()| ExitCode::SUCCESS),
        Request::FinishPage => page::finish(&project).map(|()| ExitCode::SUCCESS),
        Request::BuildBackground => page::build_background(&project).map(|()| ExitCode::SUCCESS),
    }
}
