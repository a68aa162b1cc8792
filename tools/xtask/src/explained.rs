//! Measures what `netsplit why` prints for a find: how many steps, whether the faulty handler is among them, and how long it takes.

use std::path::Path;
use std::process::Command;
use std::time::Instant;

use crate::Failure;
use crate::mutants::Site;

/// The explanation of one find.
pub struct Explained {
    steps: usize,
    lines: usize,
    /// Whether a step shows the faulty handler; nothing if nobody knows which it is.
    shows_fault: Option<bool>,
    has_neighbour: bool,
    seconds: f64,
}

impl Explained {
    /// Runs `why`, and once more with `--all`, which has every line that a step ran.
    pub fn of(command: &Path, link: &str, site: Option<&Site>) -> Result<Explained, Failure> {
        let why = |options: &[&str]| match Command::new(command).args(["why", link]).args(options).output() {
            Ok(output) => Ok(String::from_utf8_lossy(&output.stdout).into_owned()),
            Err(error) => Err(format!("cannot run {}: {error}", command.display())),
        };
        let begun = Instant::now();
        let (story, seconds) = (why(&[])?, begun.elapsed().as_secs_f64());
        Ok(Explained::read(&story, &why(&["--all"])?, site, seconds))
    }

    fn read(story: &str, all: &str, site: Option<&Site>, seconds: f64) -> Explained {
        let steps: Vec<&str> = story.split("\n\n").nth(1).unwrap_or_default().lines().collect();
        let shows = |site: &Site| match site {
            Site::Handler(rows) => steps.iter().flat_map(|step| rows_run(step, all)).any(|row| rows.contains(&row)),
            Site::Variable(name) => steps.iter().any(|it| it.contains("restarts") && it.contains(&format!(" {name}"))),
        };
        let (lines, has_neighbour) = (story.lines().count(), story.contains("the run holds"));
        Explained { steps: steps.len(), lines, shows_fault: site.map(shows), has_neighbour, seconds }
    }

    /// Its cell in a table.
    pub fn cell(&self) -> String {
        format!("{}{}", self.steps, if self.shows_fault == Some(false) { "?" } else { "" })
    }
}

/// The lines of the script that `all` quotes below the event of a step.
fn rows_run(step: &str, all: &str) -> Vec<usize> {
    let event = step.split(' ').find(|word| word.starts_with('#'));
    let lines = all.lines().map(|line| line.trim_start_matches([' ', '>']));
    let details =
        lines.skip_while(|line| line.split(' ').next() != event).skip(1).take_while(|it| !it.starts_with('#'));
    details.filter_map(|detail| detail.strip_prefix("line ")?.split(' ').next()?.parse().ok()).collect()
}

/// Prints what the explanations of some finds come to.
pub fn print_sums(mut all: Vec<Explained>) {
    all.sort_by_key(|it| it.steps);
    let (Some(median), Some(most), count) = (all.get(all.len() / 2), all.last(), all.len()) else { return };
    let slowest = all.iter().map(|it| it.seconds).fold(0.0, f64::max);
    println!("  why shows {} steps in the median and {} at most, within {slowest:.1} s", median.steps, most.steps);
    let mut lines: Vec<usize> = all.iter().map(|it| it.lines).collect();
    lines.sort_unstable();
    println!("  it prints {} lines in the median and {} at most", lines[count / 2], lines[count - 1]);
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

    const STORY: &str = "\
n1 has lost 1.

   1  #5 4ms  n3 crashes and restarts: view 2 → 0.
!  2  #7 6ms  n2 gets ask from n3: stamp = 40.  // line 12: stamp = 40

Events left out: 3.
";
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
        let shows = |site| Explained::read(STORY, ALL, Some(&site), 0.0).shows_fault == Some(true);
        assert_eq!(Explained::read(STORY, ALL, None, 0.0).steps, 2);
        assert!([11..=13, 19..=23].into_iter().all(|rows| shows(Site::Handler(rows))));
        assert!(![49..=51, 39..=41, 59..=61, 5..=7].into_iter().any(|rows| shows(Site::Handler(rows))));
        assert!(shows(Site::Variable("view".to_owned())) && !shows(Site::Variable("stamp".to_owned())));
    }
}
