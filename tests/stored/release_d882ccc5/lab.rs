//! `lab.toml` has every key that the release added to a lab. The site's labs had version 2.

use netsplit_run::lab::{LabFile, Origin, SiteLab, origin};
use netsplit_run::{file, link};
use netsplit_sim::Span;
use std::fs;
use std::path::Path;

/// Each lab of version 2: the digest under which browsers keep its passed levels, and the number of tests in each level.
const VERSION_2: [(&str, u64, &[usize]); 10] = [
    ("lab/broadcast", 0x9f4d_5168_72d8_abe6, &[2, 2, 3]),
    ("lab/counter", 0x178b_e479_c8d4_73d0, &[2, 3, 5, 7]),
    ("lab/echo", 0x8b35_e10a_f255_945a, &[2, 2, 4]),
    ("lab/election", 0x0efc_667d_1c85_6cb9, &[1, 5, 10, 9, 8]),
    ("lab/few-messages", 0xc441_de65_7e63_df8a, &[1, 1, 2, 2]),
    ("lab/log", 0x7c6f_0164_0272_8fd4, &[2, 6, 4, 7]),
    ("lab/partitions", 0xa986_1960_81f1_1954, &[3, 3, 4]),
    ("lab/raft", 0x1a18_74ed_4789_44be, &[2, 1, 6, 8, 6, 10]),
    ("lab/transactions", 0xd8ee_530b_618e_de05, &[3, 4, 3, 6, 24, 7]),
    ("lab/unique-ids", 0x694f_af1b_3e4e_dcd5, &[2, 2, 4, 5]),
];

/// The lab that the site has at an address.
pub fn of_site(address: &str) -> LabFile {
    let paths = SiteLab::at(address).unwrap_or_else(|| panic!("the site lacks {address}")).paths();
    let read = |path: &String| {
        fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("../../www").join(path)).expect(path)
    };
    let text = SiteLab::text(&Vec::from_iter(paths.iter().map(read)))
        .unwrap_or_else(|| panic!("{paths:?} do not fit each other"));
    LabFile::read(&text, Some(address)).expect("a lab")
}

fn opened() -> LabFile {
    let text = include_str!("lab.toml");
    assert!(matches!(file::kind(text), file::Kind::Lab));
    LabFile::read(text, None).expect("a lab")
}

#[test]
fn the_labs_of_version_2_keep_their_levels() {
    for (name, digest, runs) in VERSION_2 {
        let lab = of_site(&format!("{name}@2"));
        assert_eq!(
            lab.exam_digest(),
            digest,
            "{name}@2 has other levels: see `VERSION` in crates/run/src/lab/origin.rs"
        );
        assert_eq!(Vec::from_iter(lab.levels.iter().map(|level| level.runs)), runs, "{name}");
        assert!(lab.levels.iter().all(|level| level.points == 1), "{name}");
    }
}

/// Each link of `labs.tsv` holds the whole file of its lab.
#[test]
fn the_links_of_its_labs_hold_the_levels_of_version_2() {
    let rows: Vec<&str> = include_str!("labs.tsv").lines().collect();
    assert_eq!(rows.len(), VERSION_2.len());
    for (row, (name, digest, _)) in rows.into_iter().zip(VERSION_2) {
        let (_, text) = row.rsplit_once('\t').expect("a link in the last column");
        let link = link::decode(text).unwrap_or_else(|error| panic!("{name}: {error}"));
        let Some(Origin::Text(written)) = origin(&link.scenario) else { panic!("{name} holds no lab") };
        assert_eq!(LabFile::read(written, None).expect("a lab").exam_digest(), digest, "{name}");
    }
}

/// `echo.link` is the link of `lab/echo` in `labs.tsv`, with the address `lab/echo@2` in place of the lab's file.
#[test]
fn a_link_that_names_version_2_gets_its_levels() {
    let link = link::decode(include_str!("echo.link")).expect("a link");
    let Some(Origin::Address(address)) = origin(&link.scenario) else { panic!("it names no lab") };
    assert_eq!(SiteLab::at(&address), SiteLab::at("lab/echo@2"));
    let sizes: Vec<_> = of_site(&address).levels.into_iter().map(|level| level.sizes).collect();
    assert_eq!(sizes, [vec![(1, 1)], vec![(2, 10), (5, 10)], vec![(3, 3)]]);
}

#[test]
fn its_lab_file_keeps_its_points() {
    let points: Vec<u32> = opened().levels.iter().map(|level| level.points).collect();
    assert_eq!(points, [2, 5, 3, 0], "the first level has those of [test]");
}

#[test]
fn its_lab_file_keeps_its_levels() {
    let lab = opened();
    let [plain, aimed, election, every_aim] = &lab.levels[..] else { panic!("{} levels", lab.levels.len()) };
    assert!(plain.options.test.thorough);
    assert_eq!(plain.instruction_budget, 3_000_000_000);
    assert_eq!(plain.sizes, [(2, 2)]);

    assert_eq!(aimed.sizes, [(3, 3), (2, 2)]);
    assert!(aimed.aim(0).is_none());
    assert_eq!(aimed.aim(1).map(|(aim, _)| aim.name()), Some("each-node"));

    assert_eq!(election.checks.serves_within, Some(Span::secs(1)));
    let rules = [plain, election, every_aim].map(|level| level.checks.rules.map(|rules| rules.name()));
    assert_eq!(rules, [None, Some("election"), Some("raft")]);
    assert_eq!(
        Vec::from_iter(every_aim.aims.iter().map(|aim| aim.name())),
        ["minority", "each-node", "restarts", "late-messages", "rotation", "role-changes", "former-leader"]
    );
}
