//! The third release, commit 3d5d598. Its links and files here are frozen: if a test fails, mend the crates.

mod course;
mod lesson;
mod saved_run;
