//! The lessons, puzzles, notes, theory pages and the course.

mod address;
mod best_scenarios;
mod changed_rule;
mod course;
mod lesson_direction;
mod lessons;
mod notes;
mod own_notes;
mod puzzles;
mod search;
mod subject;
mod theory;
mod valency;
