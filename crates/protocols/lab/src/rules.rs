//! Every line of a protocol's pseudo-code is exercised by a test with a name. Which by which, a table in the protocol's
//! test file says; running those tests shows that it is true; `docs/rules/NAME.md` is the table for people to read, and
//! `cargo xtask bless` writes it anew.

use netsplit_common::About;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::path::PathBuf;

thread_local! {
    /// The lines that have run in this thread.
    static RAN: RefCell<BTreeSet<u16>> = const { RefCell::new(BTreeSet::new()) };
}

/// These lines ran. Laboratories call it.
pub fn note(lines: impl IntoIterator<Item = u16>) {
    RAN.with_borrow_mut(|ran| ran.extend(lines));
}

/// The lines that ran in a recorded run.
pub fn of(trace: &netsplit_sim::Trace) -> impl Iterator<Item = u16> + '_ {
    trace.events().flat_map(|(event, _)| trace.lines_of(event))
}

/// Which test exercises which line: the line's number, the test's name, the test.
pub type Table = [(u16, &'static str, fn())];

/// Writes the tests that every protocol has, from its table: `rules! { Ping: Ask => a_ping_asks_everybody, ... }`, with the protocol's `Line`
/// in scope.
#[macro_export]
macro_rules! rules {
    ($protocol:ty: $($line:ident => $test:path,)+) => {
        #[test]
        fn the_description_agrees_with_itself() {
            $crate::agrees_with_itself::<$protocol>();
        }

        #[test]
        fn every_line_is_exercised_by_the_test_that_the_table_names() {
            let about = <$protocol as netsplit_common::Entry>::ABOUT;
            $crate::rules::hold(about, file!(), &[$((Line::$line.into(), stringify!($test), $test as fn())),+]);
        }
    };
}

/// The folder of the manual.
pub(crate) fn docs() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../../../docs")
}

/// Checks a table by running its tests, and holds the page against it.
pub fn hold(about: &About, file: &str, table: &Table) {
    let missing = (0u16..).zip(about.lines).filter(|(number, _)| table.iter().all(|(line, ..)| line != number));
    let missing: Vec<_> = missing.map(|(_, line)| line.text.en).collect();
    assert!(missing.is_empty(), "no test exercises these: {missing:#?}");

    let tests: BTreeMap<&str, fn()> = table.iter().map(|(_, name, test)| (*name, *test)).collect();
    for (name, test) in tests {
        RAN.take();
        test();
        let ran = RAN.take();
        let mut lines = table.iter().filter(|(_, of, _)| *of == name).map(|(line, ..)| *line);
        let idle = lines.find(|line| !ran.contains(line)).map(|line| about.lines[usize::from(line)].text.en);
        assert_eq!(idle, None, "does not run in {name}");
    }

    let path = docs().join("rules").join(about.name).with_extension("md");
    let (page, before) = (page(about, file, table), std::fs::read_to_string(&path).unwrap_or_default());
    if std::env::var_os("NETSPLIT_BLESS").is_some() {
        std::fs::write(&path, page).expect("docs/rules can be written to");
    } else {
        assert_eq!(before.replace("\r\n", "\n"), page, "`cargo xtask bless` writes docs/rules/{}.md anew", about.name);
    }
}

fn page(about: &About, file: &str, table: &Table) -> String {
    let (name, file) = (about.name, file.replace('\\', "/").replace("tests/../", ""));
    let mut page = format!(
        "# {}: rules and tests\n\nEach line of [the protocol's]({}) pseudo-code has a test in `{file}`.\n\
         Another test runs these tests, checks that the lines really ran, and writes this page.\n",
        about.title.en,
        format_args!("../protocols/{name}.md"),
    );
    let mut block = "";
    let mut nth = 0;
    for (number, line) in (0u16..).zip(about.lines) {
        if line.block.en != block {
            (block, nth) = (line.block.en, 0);
            write!(page, "\n## {block}\n\n| | rule | test |\n|---|---|---|\n").expect("a text grows");
        }
        nth += 1;
        let tests = table.iter().filter(|(line, ..)| *line == number).map(|(_, test, _)| format!("`{test}`"));
        let tests: Vec<_> = tests.collect();
        writeln!(page, "| {nth} | {} | {} |", line.text.en, tests.join(", ")).expect("a text grows");
    }
    page
}
