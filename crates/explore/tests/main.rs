//! Searches: hunts, and every order of events.

mod exercises;
mod hunt;
mod points;
mod program;
mod space;
mod tolerance;
