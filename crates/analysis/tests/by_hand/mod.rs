//! Runs that a person plays: verdicts, links, files and stories.

mod assumptions;
mod player;
mod random;
mod start;
mod start_reasons;
