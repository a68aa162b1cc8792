//! What holds for the whole project.

mod house;
mod modules;
mod shared_build;
mod source;
