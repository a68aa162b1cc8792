//! `netsplit grade` with what platforms, browsers, editors and zip programs do to students' files.

use crate::gradebooks::{class, graded};
use crate::teaching::{BAD, GOOD, rows};
use crate::{file, out, run};
use std::io::Write;

const RIGHT: &[u8] = GOOD.as_bytes();
const WRONG: &[u8] = BAD.as_bytes();

fn zip(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut archive = zip::ZipWriter::new(std::io::Cursor::new(Vec::new()));
    let options = zip::write::SimpleFileOptions::default().compression_method(zip::CompressionMethod::Deflated);
    for (name, content) in files {
        archive.start_file(name, options).unwrap();
        archive.write_all(content).unwrap();
    }
    archive.finish().unwrap().into_inner()
}

/// Ada's and Bo's marks for a class's zip file with these files, and all that is printed.
fn marks(exercise: &str, files: &[(&str, &[u8])]) -> (Vec<String>, String) {
    let path = format!("{exercise}.zip");
    std::fs::write(&path, zip(files)).unwrap();
    let table = b"Name,Student ID,Username,Lab\nAda Love,1017.0,alove,\nBo Li,1018.0,bli,\n";
    let (written, said) = graded(exercise, table, &[&path, "--grade-column=Lab"]);
    let written = String::from_utf8(written).unwrap();
    (written.lines().skip(1).map(|row| row.rsplit(',').next().unwrap().to_owned()).collect(), said)
}

#[test]
fn a_file_finds_its_row_whatever_was_added_to_its_name() {
    let [exercise, ..] = class("named");
    let packed =
        zip(&[("lab 2\\a.script", WRONG), ("__MACOSX/lab 2/._a.script", b"\0"), ("lab 2/report.pdf", b"%PDF")]);
    // A wrong solution is graded quickest, and its 0 shows that there was no doubt.
    for (name, content) in [
        ("loveada_LATE_1017_900_a-1.script", WRONG),
        ("1017_900_a.script-2.txt", WRONG),
        ("Week 2/Ada Love_1017_assignsubmission_file/a (1).script", WRONG),
        ("Ada Love_1017_assignsubmission_file_lab.zip", &packed),
        ("Lab 2_alove_attempt_2026-01-05-09-00-00_a.script", WRONG),
        ("55-4711 - Ada Love - Jan 5, 2026 900 AM - a.script", WRONG),
        ("Ada Love (1).script.txt", WRONG),
        ("lab_2_Love_Ada.ZIP", &zip(&[("again.zip", &packed)])),
        ("001017.zip", &packed),
    ] {
        let (marks, said) = marks(&exercise, &[(name, content)]);
        assert!(marks == ["0", "0"] && said.contains("Ada Love  0 of 2 levels\n  level 1"), "{name}: {said}");
    }
}

#[test]
fn work_that_cannot_be_read_for_sure_gets_no_mark() {
    let [exercise, ..] = class("unsure");
    let whole = zip(&[("a.script", RIGHT)]);
    let directory = whole.windows(4).position(|it| it == b"PK\x01\x02").unwrap();
    let changed = |at: usize| {
        let mut bytes = whole.clone();
        bytes[directory + at] ^= 0x40;
        bytes
    };
    for (content, words) in [
        (whole[..whole.len() / 2].to_vec(), "damaged"),
        (changed(16), "damaged"),     // the checksum
        (changed(27), "over 256 MB"), // the size
        (zip(&[("../Bo Li.script", RIGHT)]), "leads out"),
        (zip(&[("a.script", WRONG), ("a (1).script", RIGHT)]), "different versions"),
        (zip(&[("main.script", WRONG), ("final.script", RIGHT)]), "final.script instead of"),
        (zip(&[("a.script", WRONG), ("b.7z", b"7z")]), "unpack it"),
        (zip(&[("a.script", b"")]), "is empty"),
        (zip(&[("a.script", b"{\\rtf1 disk}")]), "rich text"),
        (zip(&[("a.script", "disk word = “a”".as_bytes())]), "typographic quotes"),
        (zip(&[("a.script", "disk\u{200b} n = 2 — 1".as_bytes())]), "an editor"),
        (zip(&[("a.script", b"disk is = 2 &gt; 1")]), "an editor"),
        (zip(&[("a.script", WRONG), ("old/main.script", RIGHT)]), "old/main.script instead of"),
        (zip(&[("a.script", WRONG), ("a.txt", b"on start { }")]), "a.txt instead of"),
        (zip(&[("a.script", WRONG), ("solution.docx", &whole)]), "solution.docx instead of"),
        (zip(&[("a.docx", &whole)]), "a document"),
    ] {
        let (marks, said) = marks(&exercise, &[("Ada Love.zip", &content)]);
        assert!(marks == ["", "0"] && said.contains(words), "{words}: {said}");
    }
    for name in ["redteam_1017_900_a.script", "loveli_1017_900_a.script", "alove_bli.script"] {
        let (marks, said) = marks(&exercise, &[(name, WRONG)]);
        assert!(marks == ["0", ""] && said.contains("a group's"), "{said}");
    }
}

#[test]
fn the_latest_attempt_counts_for_the_student_with_exactly_its_login() {
    let [exercise, ..] = class("attempts");
    let name = |login: &str, day: u8| format!("Lab_2_{login}_attempt_2026-01-0{day}-09-00-00_a.script");
    for (attempts, table) in [
        (&[("j_li", 1, RIGHT)][..], "A,j_li,2\nB,li,0\nC,jli,0\n"),
        (&[("j_li", 1, RIGHT), ("bo", 1, WRONG)], "B,li,\nC,jli,\nD,bo,0\n"),
        (&[("li", 1, WRONG), ("li", 2, RIGHT), ("bo", 1, RIGHT), ("bo", 2, WRONG)], "B,li,2\nD,bo,0\n"),
    ] {
        let names: Vec<_> = attempts.iter().map(|(login, day, _)| name(login, *day)).collect();
        let files: Vec<_> = names.iter().zip(attempts).map(|(name, (.., code))| (name.as_str(), *code)).collect();
        let table = format!("Name,Username,Lab\n{table}");
        let options = [&file("attempts.zip", &zip(&files)), "--grade-column=Lab"];
        let (written, said) = graded(&exercise, table.replace(['0', '2'], "").as_bytes(), &options);
        assert_eq!(String::from_utf8(written).unwrap(), table, "{said}");
    }
}

#[test]
fn the_latest_upload_counts() {
    let [exercise, ..] = class("latest");
    for (times, expected) in [
        (["Dec 30, 2025 900 PM", "Jan 2, 2026 900 AM"], "0"),
        (["Oct 1, 2026 1210 PM", "Oct 1, 2026 130 PM"], "0"),
        (["13 September 2026 310 PM", "14 September 2026 905 AM"], "0"),
        (["9 Sep 2026 905", "9 Sep 2026 1505"], "0"),
        (["1 Okt 2026 905", "2 Okt 2026 905"], ""),
    ] {
        let [early, late] = times.map(|time| format!("55-4711 - Ada Love - {time}/a.script"));
        let (marks, said) = marks(&exercise, &[(&early, RIGHT), (&late, WRONG)]);
        assert!(marks == [expected, "0"] && said.contains("--file-column") == expected.is_empty(), "{times:?}: {said}");
    }
}

#[test]
fn a_column_names_the_work_of_a_student_or_a_group() {
    let [exercise, ..] = class("column");
    let files = [
        ("all/red/a.script", RIGHT),
        ("all/Cy.script", RIGHT),
        ("all/second try.script", WRONG),
        ("all/Di.script", RIGHT),
    ];
    let table = "Name,File,Lab\nAda,red,2\nBo,all\\red\\a.script,2\nCy,second try.script,0\nDi,,2\nEd,../red,\n";
    let options = [&file("column.zip", &zip(&files)), "--grade-column=Lab", "--file-column=File"];
    let (written, said) = graded(&exercise, table.replace(['0', '2'], "").as_bytes(), &options);
    assert_eq!(String::from_utf8(written).unwrap(), table, "{said}");
    assert!(said.contains("no file or folder \"../red\"") && !said.contains("fits no single row"), "{said}");
}

#[test]
fn a_participants_number_is_not_held_against_an_id_number() {
    let [exercise, ..] = class("participants");
    assert_eq!(marks(&exercise, &[("Ada Love_8812_assignsubmission_file/a.script", RIGHT)]).0, ["2", "0"]);
    // Bo's folder shows that these are the same kind of number, so Ada's is a namesake's.
    let files = ["Ada Love_8812", "Bo Li_1018"].map(|name| format!("{name}_assignsubmission_file/a.script"));
    assert_eq!(marks(&exercise, &[(&files[0], RIGHT), (&files[1], RIGHT)]).0, ["", "2"]);
}

#[test]
fn a_partner_gets_no_0_and_a_stranger_no_points() {
    let [exercise, ..] = class("partners");
    let credited = format!("// Authors: Love, Ada; Li, Bo\n{BAD}");
    for (name, content, expected) in [
        ("loveada_1017_900_alove_bli.script", WRONG, ["0", ""]),
        ("loveada_1017_900_a.script", credited.as_bytes(), ["0", ""]),
        ("Team 1_1017_assignsubmission_file/a.script", RIGHT, ["", ""]),
    ] {
        assert_eq!(marks(&exercise, &[(name, content)]).0, expected, "{name}");
    }
}

#[test]
fn a_class_may_have_sections_and_a_table_of_contents() {
    let [exercise, ..] = class("sections");
    let files = [("Monday/Ada Love/a.script", RIGHT), ("Monday/Bo Li/a.script", WRONG), ("Friday/Cy/a.script", RIGHT)];
    assert_eq!(marks(&exercise, &files).0, ["2", "0"]);
    assert_eq!(marks(&exercise, &[("Ada Love.script", WRONG), ("index.html", b"<p>")]).0, ["0", "0"]);
}

#[test]
fn a_zip_file_holds_one_solution_or_a_class() {
    let [exercise, ..] = class("zipped");
    let passed = |files: &[(&str, &[u8])]| -> Vec<_> {
        let grades = rows(&out(&run(&["grade", &exercise, &file("zipped.zip", &zip(files)), "--json"])));
        grades.iter().map(|grade| grade["passed"].clone()).collect()
    };
    assert_eq!(passed(&[("x/a.script.txt", RIGHT), ("x/a (1).script", RIGHT), ("x/notes.txt", b"Hello")]), [2]);
    assert_eq!(passed(&[("x/ada/main.script", RIGHT), ("x/bo/a.script", WRONG)]), [2, 0]);
}
