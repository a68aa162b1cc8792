//! Measures what `netsplit why` prints for a find: how many steps, whether the faulty handler is among them, and how long it takes.

use std::path::Path;
use std::process::Command;
use std::time::Instant;

use crate::Failure;
use crate::mutants::Site;

/// The explanation of one find.
pub struct Explained {
    /// The steps in view.
    steps: usize,
    /// The most prominent step that runs the faulty handler; nothing if nobody knows which handler that is.
    fault: Option<Shown>,
    has_neighbour: bool,
    seconds: f64,
}

/// Where a story shows something.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Shown {
    Nowhere,
    Folded,
    InView,
    Decisive,
}

impl Explained {
    /// Runs `why --json`, and once more with `--all`, which has every line that a step ran.
    pub fn of(command: &Path, link: &str, site: Option<&Site>) -> Result<Explained, Failure> {
        let why = |options: &[&str]| match Command::new(command).args(["why", link]).args(options).output() {
            Ok(output) => Ok(String::from_utf8_lossy(&output.stdout).into_owned()),
            Err(error) => Err(format!("cannot run {}: {error}", command.display())),
        };
        let begun = Instant::now();
        let story = why(&["--json"])?;
        let seconds = begun.elapsed().as_secs_f64();
        Ok(Explained::read(&story, &why(&["--all"])?, site, seconds))
    }

    fn read(story: &str, all: &str, site: Option<&Site>, seconds: f64) -> Explained {
        // Keys are sorted, so a step's changes end one piece, and its other fields begin the next.
        let pieces: Vec<&str> = story.split(r#"],"conflict":"#).collect();
        let mut steps = 0;
        let mut fault = Shown::Nowhere;
        for (before, step) in pieces.iter().zip(&pieces[1..]) {
            let changes = before.rsplit(r#""changes":["#).next().unwrap_or_default();
            let shown = match (value(step, "folded"), value(step, "decisive")) {
                ("true", _) => Shown::Folded,
                (_, "true") => Shown::Decisive,
                _ => Shown::InView,
            };
            let is_faulty = match site {
                Some(Site::Handler(rows)) => rows_run(value(step, "event"), all).iter().any(|row| rows.contains(row)),
                Some(Site::Variable(name)) => step.contains(r#""kind":"restart""#) && has_variable(changes, name),
                None => false,
            };
            steps += usize::from(shown >= Shown::InView);
            if is_faulty {
                fault = fault.max(shown);
            }
        }
        Explained { steps, fault: site.and(Some(fault)), has_neighbour: value(story, "link") != "null", seconds }
    }

    /// Its cell in a table.
    pub fn cell(&self) -> String {
        format!("{}{}", self.steps, if matches!(self.fault, Some(Shown::Nowhere | Shown::Folded)) { "?" } else { "" })
    }
}

/// The first value of a key in some JSON, up to a comma.
fn value<'a>(json: &'a str, key: &str) -> &'a str {
    let (_, rest) = json.split_once(&format!("\"{key}\":")).unwrap_or_default();
    rest.split(',').next().unwrap_or_default()
}

fn has_variable(changes: &str, name: &str) -> bool {
    ['"', '.', '['].iter().any(|end| changes.contains(&format!(r#""variable":"{name}{end}"#)))
}

/// The lines of the script that `all` quotes below an event.
fn rows_run(event: &str, all: &str) -> Vec<usize> {
    let heading = format!("#{event} ");
    let lines = all.lines().map(|line| line.trim_start_matches([' ', '>']));
    let details = lines.skip_while(|line| !line.starts_with(&heading)).skip(1).take_while(|it| !it.starts_with('#'));
    details.filter_map(|detail| detail.strip_prefix("line ")?.split(' ').next()?.parse().ok()).collect()
}

/// Prints what the explanations of some finds come to.
pub fn print_sums(mut all: Vec<Explained>) {
    all.sort_by_key(|it| it.steps);
    let (Some(median), Some(most), count) = (all.get(all.len() / 2), all.last(), all.len()) else { return };
    let slowest = all.iter().map(|it| it.seconds).fold(0.0, f64::max);
    println!("  why shows {} steps in the median and {} at most, within {slowest:.1} s", median.steps, most.steps);
    let neighbours = all.iter().filter(|it| it.has_neighbour).count();
    println!("  it names a change after which the run holds in {neighbours} of {count}");
    if all.iter().any(|it| it.fault.is_some()) {
        for (least, place) in
            [(Shown::Folded, "among the steps"), (Shown::InView, "in view"), (Shown::Decisive, "at the decisive step")]
        {
            let shown = all.iter().filter(|it| it.fault >= Some(least)).count();
            println!("  the faulty handler is {place} in {shown} of {count}");
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const STORY: &str = r#"{"link":null,"steps":[
{"changes":[{"variable":"view"}],"conflict":false,"decisive":false,"event":5,"faults":[{"kind":"restart"}],"folded":false,"number":1},
{"changes":[],"conflict":false,"decisive":false,"event":6,"faults":[],"folded":true,"number":2},
{"changes":[{"variable":"stamp"}],"conflict":true,"decisive":true,"event":7,"faults":[],"folded":false,"number":3}]}"#;
    const ALL: &str = "\
      #6       5.000ms  n3's timer `poll` expires
               line 50  send ask() to peers
>     #7       6.634ms  n2 receives ask from n3, sent at #6
               line 12  stamp = 40
               line 20  return
     #70       9.000ms  n1 starts
               line 60  on start {
";

    #[test]
    fn only_the_lines_and_losses_of_steps_count() {
        assert_eq!(Explained::read(STORY, ALL, None, 0.0).steps, 2);
        for (site, shown) in [
            (Site::Handler(19..=23), Shown::Decisive),
            (Site::Handler(49..=51), Shown::Folded),
            (Site::Handler(39..=41), Shown::Nowhere),
            (Site::Handler(59..=61), Shown::Nowhere),
            (Site::Variable("view".to_owned()), Shown::InView),
            (Site::Variable("stamp".to_owned()), Shown::Nowhere),
        ] {
            assert_eq!(Explained::read(STORY, ALL, Some(&site), 0.0).fault, Some(shown), "{site:?}");
        }
    }
}
