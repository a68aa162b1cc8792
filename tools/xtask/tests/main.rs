//! What holds for the whole project.

mod house;
mod modules;
mod sentences;
mod shared_build;
mod source;
