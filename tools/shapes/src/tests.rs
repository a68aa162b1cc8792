//! Releases a workspace of two small crates, changes it, and runs the commands on rustdoc's real output.

use std::path::PathBuf;

use super::*;

const BASE: &str = "
    pub enum Closed { A, B { x: u8 } }
    #[non_exhaustive] pub enum Open { A }
    pub struct Buildable { pub x: u8 }
    pub struct Pair(pub u8);
    pub struct Unit;
    pub struct Shadowed {}
    #[derive(Clone)] pub struct Opaque { pub x: u8, y: u8 }
    impl Opaque { pub fn new(x: u8) -> Self { todo!() } }
    pub trait Store { fn get(&self); fn put(&self) {} }
    mod here { pub struct Moved; pub struct Pathless { pub size: u8 } }
    pub use here::Moved;
    pub fn make(first: Moved) -> here::Pathless { todo!() }
    #[doc(hidden)] pub fn hidden() {}
    #[doc(hidden)] pub mod internal { pub fn ours() {} }";

const FACADE: &str = "pub use base::*; pub enum Shadowed {} pub fn open(it: base::Moved) {}";

struct Sample(PathBuf);

impl Sample {
    fn released(name: &str) -> Self {
        let sample = Self(std::env::temp_dir().join(format!("netsplit-shapes-{}-{name}", std::process::id())));
        let package = |name| format!("[package]\nname = '{name}'\nedition = '2024'\n[lib]\npath = 'lib.rs'\n");
        fs::create_dir_all(sample.0.join("base")).unwrap();
        fs::write(sample.0.join("base/Cargo.toml"), package("base")).unwrap();
        fs::write(sample.0.join("Cargo.toml"), package("facade") + "[workspace]\n[dependencies]\nbase.path = 'base'")
            .unwrap();
        sample.change(&[]);
        freeze(&sample.0, &sample.0).unwrap();
        sample
    }

    /// Writes the released sources with these replacements.
    fn change(&self, replacements: &[(&str, &str)]) {
        for (old, _) in replacements {
            assert_eq!([BASE, FACADE].concat().matches(old).count(), 1, "{old}");
        }
        for (file, source) in [("base/lib.rs", BASE), ("lib.rs", FACADE)] {
            let source = replacements.iter().fold(source.to_owned(), |source, (old, new)| source.replace(old, new));
            fs::write(self.0.join(file), format!("#![allow(warnings, unused, clippy::all)] {source}")).unwrap();
        }
    }

    /// The paths that the check reports as broken.
    fn broken(&self) -> Vec<String> {
        let failure = check(&self.0, &self.0).unwrap_err();
        assert!(failure.starts_with("These changes break"), "{failure}");
        failure.lines().skip(1).filter(|line| line.starts_with(char::is_alphabetic)).map(str::to_owned).collect()
    }
}

impl Drop for Sample {
    fn drop(&mut self) {
        fs::remove_dir_all(&self.0).ok();
    }
}

#[test]
fn additions_that_break_programs_fail() {
    let sample = Sample::released("additions");
    sample.change(&[
        ("A, B { x: u8 }", "A, B { x: u8, y: u8 }, C"),
        ("Buildable { pub x: u8", "Buildable { pub x: u8, pub y: u8"),
        ("Pair(pub u8", "Pair(pub u8, u8"),
        ("pub struct Unit", "#[non_exhaustive] pub struct Unit"),
        ("fn get(&self);", "fn get(&self); fn delete(&self);"),
    ]);
    let broken = ["base::Buildable", "base::Closed", "base::Closed::B", "base::Pair", "base::Store", "base::Unit"];
    assert_eq!(sample.broken(), broken);
    for command in [bless, freeze] {
        assert!(command(&sample.0, &sample.0).unwrap_err().starts_with("These changes break"));
    }
    sample.change(&[("Buildable { pub x: u8", "Buildable { pub x: u8, private: u8")]);
    assert_eq!(sample.broken(), ["base::Buildable"]);
    sample.change(&[("pub struct Unit;", "pub struct Unit; impl Drop for Pair { fn drop(&mut self) {} }")]);
    assert_eq!(sample.broken(), ["base::Pair"]);
}

#[test]
fn changes_and_removals_fail() {
    let sample = Sample::released("changes");
    sample.change(&[
        ("A, B { x: u8 }", "B { x: u8 }, A"),
        ("new(x: u8)", "new(x: u16)"),
        ("Pair(pub u8", "Pair(pub i8"),
        ("size: u8", "size: u16"),
        ("#[derive(Clone)]", ""),
        ("fn put(&self) {}", "fn put(&self);"),
        ("pub fn hidden() {}", "fn hidden() {}"),
    ]);
    let broken = ["Closed", "Opaque", "Opaque::new", "Pair::0", "Store", "_::Pathless::size", "hidden"];
    assert_eq!(sample.broken(), [&broken.map(|it| format!("base::{it}"))[..], &["facade::hidden".to_owned()]].concat());
    sample.change(&[
        (" y: u8", " y: std::rc::Rc<u8>"),
        ("base::*", "base::{Buildable, Closed, Moved, Opaque, Open, Pair, Store, hidden, make}"),
    ]);
    assert_eq!(sample.broken(), ["base::Opaque", "facade::Unit"], "it is no longer `Send`, and a re-export is gone");
}

#[test]
fn changes_that_no_program_sees_pass() {
    let sample = Sample::released("unseen");
    sample.change(&[
        ("mod here { pub struct Moved;", "mod there { pub struct Moved; } mod here {"),
        ("use here::Moved", "use there::Moved"),
        ("first: Moved", "renamed: Moved"),
        ("-> Self", "-> Opaque"),
        (" y: u8", " y: u8, z: u8"),
        ("pub fn ours() {}", "pub struct Other;"),
        ("base::*", "base::{Buildable, Closed, Moved, Opaque, Open, Pair, Store, Unit, hidden, make}"),
    ]);
    assert_eq!(check(&sample.0, &sample.0), Ok(()));
}

#[test]
fn harmless_additions_pass_once_they_are_recorded() {
    let sample = Sample::released("harmless");
    sample.change(&[
        ("Open { A }", "Open { A, B }"),
        ("fn get(&self);", "fn get(&self) {} fn delete(&self) {}"),
        ("pub use here::Moved;", "pub use here::{Moved, Moved as Alias};"),
    ]);
    let failure = check(&sample.0, &sample.0).unwrap_err();
    assert!(failure.contains("Not in the file:\nbase::Alias | use base::Moved\n"), "{failure}");

    bless(&sample.0, &sample.0).unwrap();
    let added = [
        "base::Alias | use base::Moved",
        "base::Open::B | exhaustive unit | variant",
        "base::Store::delete | fn(&self)",
        "facade::Alias | use base::Moved",
    ];
    assert_eq!(fs::read_to_string(sample.0.join(ADDED)).unwrap().lines().collect::<Vec<_>>(), added);
    assert_eq!(check(&sample.0, &sample.0), Ok(()));

    sample.change(&[]);
    assert!(check(&sample.0, &sample.0).unwrap_err().contains("Only in the file:\nbase::Alias"));
}
