//! Measures events per second of scripted protocols, with the complete trace and the run's hash.

use netsplit_bench::{Row, median_of, table};
use netsplit_run::{Progress, gallery, open};
use netsplit_sim::{Span, Time};

/// What is played: heartbeats and votes, and a store whose clients never rest.
const PLAYED: [&str; 2] = ["script/raft-election", "script/majority-register"];
const EVENTS: u32 = 300_000;
const END: Time = Time(Span::secs(3_600).0);

fn main() {
    let rows = PLAYED.map(|name| Row::new(name, median_of(5, || play(name)), "(at least 0.2)"));
    table("Scripts, one core, million events a second", &rows);
}

fn play(name: &str) -> u32 {
    let mut scenario = gallery::find(name).expect("it is in the gallery");
    scenario.until = END;
    for workload in &mut scenario.workload {
        (workload.until, workload.every) = (END, Span::millis(100));
    }
    let mut session = open(scenario).expect("it can be played");
    while session.advance(END, EVENTS - session.cursor().events.min(EVENTS)) == Progress::Violated {}
    session.cursor().events
}
