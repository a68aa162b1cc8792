//! Says which models fit a history, when `netsplit check` has no `--model`.

use crate::args::CheckArgs;
use crate::history_file;
use crate::input::InputError;
use netsplit_histories::verdict::Budget;
use netsplit_histories::workload::{History, Options, Workload};
use netsplit_text::line;

/// A model refuses foreign operations before its search begins, so the search itself is cut short.
const BUDGET: Budget = Budget { steps: 1, bytes: 1 << 30 };

/// The error for a missing `--model`. Models that fit may give different verdicts, so none is chosen.
pub fn missing(how: &CheckArgs) -> InputError {
    let of_file = |file: &String| {
        let advice = fitting(how, file).unwrap_or_else(|why| why);
        format!("\n  {}: {}", line(file), line(&advice))
    };
    let files: String = how.files.iter().map(of_file).collect();
    InputError::Unknown(format!("--model is missing. It says what kind of object the clients used{files}"))
}

/// The models that know all operations of a file, in words.
fn fitting(how: &CheckArgs, file: &str) -> Result<String, String> {
    // Read for a workload without sets, a history keeps its values whole, and so serves all models.
    let history = History::read(Workload::UniqueIds, how.format, history_file::open(file)?, usize::MAX);
    let history = history.map_err(|why| why.to_string())?;
    let fits = |model: &Workload| model.judge(model.usual_promise(), &history, &Options::new(BUDGET)).is_ok();
    let names: Vec<_> = Workload::all().filter(fits).map(Workload::name).collect();
    match names.split_last() {
        None => Err("no model fits. With a --model, the command says what does not fit it".to_owned()),
        Some((only, [])) => Ok(format!("--model {only} fits")),
        Some((last, others)) => Ok(format!("--model {} or {last} fits", others.join(", "))),
    }
}
