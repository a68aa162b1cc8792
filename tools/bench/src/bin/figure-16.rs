//! Reproduces Figure 16 of the Raft paper: a table beside the paper's numbers, and both plots. All randomness is
//! seeded, so the files are the same on every machine.

use netsplit_bench::figure_16::{CAP, Range, SCALES, SPREADS, downtimes, usual_longest};
use netsplit_bench::plot::{Line, cumulative};
use netsplit_sim::Span;
use std::fmt::Write;
use std::path::Path;

fn main() -> std::io::Result<()> {
    let spreads: Vec<Trials> = SPREADS.map(Trials::run).into();
    let scales: Vec<Trials> = SCALES.map(Trials::run).into();
    let table = table(&spreads, &scales);
    print!("{table}");
    let bench = Path::new(env!("CARGO_MANIFEST_DIR"));
    let docs = bench.join("../../docs");
    std::fs::create_dir_all(docs.join("figures"))?;
    std::fs::write(bench.join("figure-16.md"), format!("{PREFACE}{table}{REMARKS}"))?;
    let spread = cumulative("Time without a leader, by the randomness of election timeouts", &lines(&spreads), (1, 5));
    std::fs::write(docs.join("figures/figure-16-spread.svg"), spread)?;
    let scale = cumulative("Time without a leader, by the scale of election timeouts", &lines(&scales), (1, 3));
    std::fs::write(docs.join("figures/figure-16-scale.svg"), scale)
}

/// What came of one range of election timeouts.
struct Trials {
    range: Range,
    millis: Vec<f64>,
    usual_longest: f64,
}

impl Trials {
    fn run(range: Range) -> Trials {
        // The paper crashed its leader a thousand times, but a hundred where nothing is random.
        let never_ends = range.0 == range.1;
        let downtimes = downtimes(range, 0..if never_ends { 100 } else { 1_000 });
        let longest = if never_ends { downtimes[99] } else { usual_longest(range) };
        Trials { range, millis: downtimes.into_iter().map(in_millis).collect(), usual_longest: in_millis(longest) }
    }
    fn name(&self) -> String {
        format!("{}–{} ms", self.range.0, self.range.1)
    }
    /// What the paper's text says of it.
    fn paper(&self) -> &'static str {
        match self.range {
            (150, 150) => "more than 10 s, consistently",
            (150, 155) => "median 287 ms",
            (150, 200) => "longest 513 ms",
            (12, 24) => "mean 35 ms, longest 152 ms",
            _ => "",
        }
    }
}

fn lines(trials: &[Trials]) -> Vec<Line> {
    trials.iter().map(|trials| Line { name: trials.name(), millis: trials.millis.clone() }).collect()
}

fn table(spreads: &[Trials], scales: &[Trials]) -> String {
    let mut table = "\
| election timeout | crashes | shortest | median | mean | 99 % within | longest | longest, usually | the paper |
|---|---|---|---|---|---|---|---|---|
"
    .to_owned();
    let both = spreads.iter().chain(scales.iter().filter(|scale| !SPREADS.contains(&scale.range)));
    for trials @ Trials { millis, usual_longest, .. } in both {
        let count = millis.len();
        let mean = millis.iter().sum::<f64>() / count as f64;
        let quantiles =
            [millis[0], millis[count / 2], mean, millis[count * 99 / 100], millis[count - 1], *usual_longest];
        let cells = quantiles.map(written).join(" | ");
        let _ = writeln!(table, "| {} | {count} | {cells} | {} |", trials.name(), trials.paper());
    }
    table
}

fn in_millis(span: Span) -> f64 {
    span.0 as f64 / 1e6
}

fn written(millis: f64) -> String {
    if millis >= in_millis(CAP) { "never".to_owned() } else { format!("{millis:.0} ms") }
}

const PREFACE: &str = "\
# How long a Raft cluster has no leader

This page repeats Figure 16 of the Raft paper (§9.3). The leader of five servers crashes, and the time until another
server leads is measured. `cargo xtask bench figure-16` writes this page and the plots in `docs/figures`; do not edit
them. They come out the same on every machine. `crates/protocols/raft/src/raft/tests/figure16.rs` checks the most important
numbers.

The set-up follows the paper:

- The servers' logs have different lengths, so two of the four remaining servers cannot win an election.
- The leader sends one heartbeat to all at the same time, so all election timers start together.
- The leader crashes at a random time within its heartbeat interval, which is half the shortest election timeout.

";

const REMARKS: &str = "
- *Never* means not within 20 s, where each trial ends.
- *Longest, usually*: the longest of 1,000 crashes varies a lot. This column is the median of eleven such maxima, from
  eleven times as many crashes.
- *The paper*: the numbers that its text states.

## Differences from the paper's set-up

- The paper says that a broadcast (to all servers and back) took about 15 ms, but not how this time was distributed.
  Here a message takes 1 ms plus an exponential random time with a mean of 2.5 ms, so a broadcast takes 11 ms. With
  these values, all of the paper's numbers are met; a slightly slower network misses one. It matters that some messages
  are fast: if the timers of four servers differ by less than a message takes, all four vote for themselves.
- Disks take no time of their own. Their time is part of the message latency.
- The heartbeat arrives everywhere at the same instant, and no operating system delays a timer. So at 150–150 ms, four
  servers ask for votes at the same instants for ever. The paper's machines drift apart after some 10 s.
- A server leads as soon as it has the votes of a majority. No other server needs to know.
";
