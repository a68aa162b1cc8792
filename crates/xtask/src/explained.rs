//! Measures what `netsplit why` prints for a find: how many steps, whether the faulty handler is among them, and how long it takes.

use std::path::Path;
use std::process::Command;
use std::time::Instant;

use crate::Failure;
use crate::mutants::Site;

/// The explanation of one find.
pub struct Explained {
    steps: usize,
    /// Whether a step shows the faulty handler; nothing if nobody knows which it is.
    shows_fault: Option<bool>,
    has_neighbour: bool,
    seconds: f64,
}

impl Explained {
    /// Runs `why` without its limit of steps.
    pub fn of(command: &Path, link: &str, site: Option<&Site>) -> Result<Explained, Failure> {
        let begun = Instant::now();
        let output = Command::new(command).args(["why", link, "--steps", "100000"]).output();
        let output = output.map_err(|error| format!("cannot run {}: {error}", command.display()))?;
        Ok(Explained::read(&String::from_utf8_lossy(&output.stdout), site, begun.elapsed().as_secs_f64()))
    }

    fn read(output: &str, site: Option<&Site>, seconds: f64) -> Explained {
        let is_step =
            |line: &&str| line.trim_start_matches([' ', '>']).starts_with('#') && line.starts_with([' ', '>']);
        let listed = || output.lines().skip_while(|line| !is_step(line)).map(str::trim_start);
        let shows = |site: &Site| match site {
            Site::Handler(rows) => listed().flat_map(rows_named).any(|row| rows.contains(&row)),
            Site::Variable(name) => {
                listed().any(|line| line.starts_with("loses") && line.contains(&format!(" {name} = ")))
            }
        };
        let (steps, has_neighbour) = (output.lines().filter(is_step).count(), output.contains("the run would hold"));
        Explained { steps, shows_fault: site.map(shows), has_neighbour, seconds }
    }

    /// Its cell in a table.
    pub fn cell(&self) -> String {
        format!("{}{}", self.steps, if self.shows_fault == Some(false) { "?" } else { "" })
    }
}

/// The lines of the script that a detail of a step names: `line 7  …`, `lines  3-5, 9`, or `via  … (#4, lines 3-5)`. Of a
/// range, its ends.
fn rows_named(detail: &str) -> Vec<usize> {
    let lists: Vec<&str> = match detail.split_once("  ") {
        Some(("lines", list)) => vec![list],
        Some(("via", events)) => events.split(", lines ").skip(1).filter_map(|it| it.split(')').next()).collect(),
        Some((label, _)) => label.strip_prefix("line ").into_iter().collect(),
        None => Vec::new(),
    };
    lists.into_iter().flat_map(|list| list.split([',', '-'])).filter_map(|row| row.trim().parse().ok()).collect()
}

/// Prints what the explanations of some finds come to.
pub fn print_sums(mut all: Vec<Explained>) {
    all.sort_by_key(|it| it.steps);
    let (Some(median), Some(most), count) = (all.get(all.len() / 2), all.last(), all.len()) else { return };
    let slowest = all.iter().map(|it| it.seconds).fold(0.0, f64::max);
    println!("  why shows {} steps in the median and {} at most, within {slowest:.1} s", median.steps, most.steps);
    let neighbours = all.iter().filter(|it| it.has_neighbour).count();
    println!("  it names a change after which the run holds in {neighbours} of {count}");
    if all.iter().any(|it| it.shows_fault.is_some()) {
        let shown = all.iter().filter(|it| it.shows_fault == Some(true)).count();
        println!("  the faulty handler is among the steps in {shown} of {count}");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const OUTPUT: &str = "\
n1.log = [] comes from n1.log (#7, line 30).
#7 comes from a request.

      #5       4.500ms  n3 crashes
                 loses  log = [1], view = 2
>     #7       6.634ms  n2 receives ask from n3, sent at #6
               line 12  stamp = 40
                 lines  20-22, 8
                   via  n3's timer `poll` (#6, lines 50-52, 60) → n3's `get` to n1 (#70)
";

    #[test]
    fn only_the_lines_and_losses_of_steps_count() {
        let shows = |site| Explained::read(OUTPUT, Some(&site), 0.0).shows_fault == Some(true);
        assert_eq!(Explained::read(OUTPUT, None, 0.0).steps, 2);
        assert!([11..=13, 19..=23, 8..=8, 59..=61].into_iter().all(|rows| shows(Site::Handler(rows))));
        assert!(![29..=31, 39..=41, 69..=71, 5..=7].into_iter().any(|rows| shows(Site::Handler(rows))));
        assert!(shows(Site::Variable("view".to_owned())) && !shows(Site::Variable("stamp".to_owned())));
    }
}
