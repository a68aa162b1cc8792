//! Grades a program in any language as real processes. They run one test at a time, so that none slows another.

use super::file::{File, code_digest};
use super::project::Project;
use super::schedule::Grade;
use super::staged::Staged;
use crate::input::InputError;
use crate::test::{LevelFailure, test_level};
use crate::{CommandError, remark};
use netsplit_program::Digest;
use netsplit_run::lab::{LabFile, Level};
use netsplit_run::program::Nemesis;
use netsplit_text::words::listed;
use std::path::Path;

/// A solution that runs as real processes.
pub struct Process {
    /// Those of its files.
    pub digests: Vec<Digest>,
    files: Vec<File>,
    /// The name of the file to start. Without one, the command gets the folder.
    main: Option<String>,
    command: String,
    /// Whether the student has chosen that program. If the teacher's does not start, grading stops.
    is_students: bool,
}

/// Each node runs in an empty folder, where a relative path would lead nowhere.
fn absolute(path: &Path) -> String {
    std::path::absolute(path).as_deref().unwrap_or(path).to_string_lossy().into_owned()
}

/// The words of a command. `{}` stands for the path, which otherwise comes last.
fn words(command: &str, path: &Path) -> Vec<String> {
    let word = |word: &str| match word.contains(['/', '\\', '.']) && Path::new(word).exists() {
        true => absolute(Path::new(word)),
        false => word.replace("{}", &absolute(path)),
    };
    let last = (!command.contains("{}")).then_some("{}");
    command.split_whitespace().chain(last).map(word).collect()
}

impl Process {
    /// A main file, or else the whole folder. Without a command, it is a program for this system or has a `#!` line.
    pub fn new(project: &Project, main: Option<&File>, command: Option<&str>) -> Process {
        // A downloaded script is seldom executable itself.
        let text = main.map(File::text).unwrap_or_default();
        let interpreter = text.strip_prefix("#!").and_then(|rest| rest.lines().next());
        Process {
            digests: project.files.iter().flat_map(File::bytes).map(|bytes| code_digest(&bytes)).collect(),
            files: project.files.clone(),
            main: main.map(|main| main.name.clone()),
            command: command.or(interpreter).unwrap_or_default().to_owned(),
            is_students: command.is_none_or(|command| command.trim_start().starts_with("{}")),
        }
    }

    /// Plays the levels that need no simulation, up to the first test that fails.
    pub fn grade(&self, lab: &LabFile) -> Result<Grade, CommandError> {
        let staged = match Staged::new(&self.files) {
            Ok(staged) => staged,
            Err(why) => return Ok(Grade::unread(&why)),
        };
        let path = self.main.as_ref().map_or_else(|| staged.path().to_owned(), |main| staged.path().join(main));
        let words = words(&self.command, &path);
        let levels = 0..lab.levels.len();
        let (played, skipped): (Vec<_>, Vec<_>) = levels.partition(|it| simulated_options(&lab.levels[*it]).is_empty());
        let grade = Grade { skipped, is_real: true, ..Grade::default() };
        for level in played {
            for test in lab.first_test(level)..lab.first_test(level + 1) {
                let LevelFailure { reason, folder, doubt } = match test_level(&words, lab, test) {
                    Ok(None) => continue,
                    Ok(Some(failure)) => failure,
                    Err(CommandError::Input(InputError::Unknown(reason))) if self.is_students => {
                        LevelFailure::at_start(reason, None)
                    }
                    Err(error) => return Err(error),
                };
                return Ok(Grade { reached: level, reason: Some(reason), folder, ungraded: doubt, ..grade });
            }
        }
        let numbers: Vec<_> = grade.skipped.iter().map(|level| format!("level {}", level + 1)).collect();
        let reason = format!("only the simulation can grade {}", listed(numbers.iter().map(String::as_str)));
        Ok(Grade { reached: lab.levels.len(), reason: (!numbers.is_empty()).then_some(reason), ..grade })
    }
}

/// The options of a level that real processes cannot have.
fn simulated_options(level: &Level) -> Vec<&'static str> {
    let options = [
        ("`aim`", !level.aims.is_empty()),
        ("`rules`", level.checks.rules.is_some()),
        ("`elects-within`", level.checks.elects_within.is_some()),
        ("`serves-within`", level.checks.serves_within.is_some()),
        ("`invariants`", !level.additions.invariants.is_empty()),
        ("`requests`", !level.additions.requests.is_empty()),
        ("`workload = \"none\"`", level.options.test.workload.is_none()),
        ("`pause`", cfg!(windows) && level.options.nemesis.contains(&Nemesis::Pause)),
    ];
    options.into_iter().filter_map(|(name, has)| has.then_some(name)).collect()
}

/// A sentence for each level that real processes cannot earn.
pub fn skipped_levels(lab: &LabFile) -> Vec<String> {
    let mut sentences = Vec::new();
    for (level, number) in lab.levels.iter().zip(1..) {
        let options = simulated_options(level);
        if !options.is_empty() {
            sentences.push(format!(
                "level {number} ({}) needs the simulation for {}: a solution in a language such as Python or Java \
                 cannot earn it",
                level.title.en,
                listed(options)
            ));
        }
    }
    sentences
}

/// Says what real processes mean, before any starts. Refuses a lab of which they can take no level.
pub fn announce(lab: &LabFile) -> Result<(), InputError> {
    remark("warning: --processes runs students' code on this machine, with your rights and without a sandbox");
    remark("real processes run in real time, so their grades cannot be repeated exactly");
    for sentence in skipped_levels(lab) {
        remark(&sentence);
    }
    if lab.levels.iter().all(|level| !simulated_options(level).is_empty()) {
        return Err(InputError::Unknown("every level needs the simulation: leave out --processes".to_owned()));
    }
    Ok(())
}
