//! What is asked of runs.

// tests/parity of the workspace is shared with the page, which uses this name.
extern crate netsplit_run as netsplit_scenario;

mod bodies;
mod branches;
mod causality;
mod compare;
mod conclusion;
mod current_request;
mod explanations;
mod find;
mod golden;
mod lessons;
mod levels;
mod liars;
mod parity;
mod performance;
mod sweep;
mod theory;
mod valency;
mod verdicts;
mod why;
