//! `starts` has a `[start]` for each kind of table, with every cell. Its script also has `sometimes`, listed values and
//! `promise causal_convergence`. `starts.tsv` has the hash and the link that the release printed for each.

use netsplit_run::{Progress, file, link, open, sometimes};

#[test]
fn its_starts_keep_their_hashes_as_files_and_as_links() {
    let rows: Vec<&str> = include_str!("starts.tsv").lines().collect();
    assert_eq!(rows.len(), 6);
    for row in rows {
        let columns: Vec<&str> = row.split('\t').collect();
        let [name, hash, linked] = columns[..] else { panic!("three columns: {row}") };
        let path = format!("{}/release_f0f58da2/starts/{name}.toml", env!("CARGO_MANIFEST_DIR"));
        let text = std::fs::read_to_string(path).expect(name);
        for scenario in [file::parse(&text).expect(name), link::decode(linked).expect(name).scenario] {
            let until = scenario.until;
            let mut session = open(scenario).expect(name);
            while session.advance(until, u32::MAX) == Progress::Violated {}
            assert_eq!(format!("{:016x}", session.hash()), hash, "{name}");
            let reached = Vec::from_iter(sometimes::seen(&*session).into_iter().map(|(condition, _)| condition));
            assert_eq!(reached == ["rich"], name == "script", "{name}: {reached:?}");
        }
    }
}
