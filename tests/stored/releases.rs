//! The tests of all releases, as one program, so that the crates are linked once.

mod encodings;
mod hashes;
mod release_04eb2862;
mod release_0e7db48c;
mod release_3d5d598;
mod release_620726b2;
mod release_6d28bc5a;
mod release_a5d4e88;
mod release_cc23103b;
mod release_d882ccc5;
mod release_f0f58da2;
mod scripts;
