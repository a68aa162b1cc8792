//! `netsplit grade` with what learning platforms, spreadsheets and mail filters make of a class's solutions.

use crate::courses::folder;
use crate::teaching::{BAD, EXERCISE, GOOD, link, rows};
use crate::{err, file, out, refused, run};
use std::io::Write;

/// The exercise's file, and addresses of solutions that pass two levels and one.
pub fn class(test: &str) -> [String; 3] {
    let exercise = file(&format!("{test}.toml"), EXERCISE.as_bytes());
    let good = file(&format!("{test}-good.script"), format!("{GOOD}// {}", EXERCISE.replace('\n', " ")).as_bytes());
    let [good, half] = [&good, &exercise].map(|path| format!("https://a.invalid/#{}", link(path)));
    [exercise, good, half]
}

/// The table that comes back, and all that is printed.
pub fn graded(exercise: &str, table: &[u8], options: &[&str]) -> (Vec<u8>, String) {
    let [given, written] = ["in", "out"].map(|name| format!("{exercise}.{name}.csv"));
    std::fs::write(&given, table).unwrap();
    std::fs::write(&written, "").unwrap();
    let output = run(&[&["grade", exercise, &given, "--table", &written], options].concat());
    (std::fs::read(written).unwrap(), out(&output) + &err(&output))
}

#[test]
fn points_are_scaled_to_the_maximum_of_the_table() {
    let [exercise, _, half] = class("scaled");
    for (table, options, points) in [
        ("Student,ID,Notes,Lab (17)\n,,,Manual Posting\n    Points Possible,,,10.00\nAda,1,@,$\nBo,2,,EX\n", "", "5"),
        ("Full name,Lab,Maximum Grade,Online text\nAda,$,100.00,<p>@</p>\n", "--points=1,2", "33.33"),
        ("Name,Lab,Bestwertung,Text\nAda,$,\"15,00\",@\n", "", "\"7,5\""),
        ("Name;Lab;Maximumcijfer;Tekst\nAda;$;25,00;@\n", "", "12,5"),
        ("Name;Link;Lab [Total Pts: 5 Score] |12\nAda;@;$\n", "", "2,5"),
        ("Name,Link,Lab Points Grade <Numeric MaxPoints:6>\nAda,@,$\n", "", "3"),
        ("Name,Link,Lab 2,Lab 2 - Max Points,Lab,Lab - Max Points\nAda,@,1,5.0,$,30.0\n", "", "15"),
        ("Name,Link,Max points,Lab,Max points,Exam\nAda,@,30,$,100,\n", "--out-of=30", "15"),
        ("Name,Link,Lab,满分\nAda,@,$,２０\n", "", "10"),
        ("Name,Link,Lab\nTotal,,\nAda,@,$\n\nAverage,,\n", "--out-of=8", "4"),
        ("Name,Link,Lab,Max points\nAda,@,$,pass\n", "--out-of=8", "4"),
    ] {
        let table = table.replace('@', &half);
        let options: Vec<_> = options.split_whitespace().chain(["--grade-column=Lab"]).collect();
        let (written, said) = graded(&exercise, table.replace('$', "").as_bytes(), &options);
        assert_eq!(String::from_utf8(written).unwrap(), table.replace('$', points), "{said}");
    }
    let (written, said) =
        graded(&exercise, b"Name,Link,Max points,Lab,Max points\nAda,,30,,100", &["--grade-column=Lab"]);
    assert!(written.is_empty() && said.contains("several columns may have the maximum"), "{said}");
    for (heading, points) in [("Grade/20.00", 10), ("Due 3/14", 1)] {
        let table = format!("Name,Link,{heading}\nAda,{half},");
        let (written, said) = graded(&exercise, table.as_bytes(), &["--grade-column=3"]);
        assert_eq!(String::from_utf8(written).unwrap(), format!("{table}{points}\n"), "{said}");
    }
    let (written, said) = graded(&exercise, b"Name,Link,Lab,Max points\nAda,,,pass", &["--grade-column=Lab"]);
    assert!(written.is_empty() && said.contains("--out-of"), "{said}");
    refused(&["grade", &exercise, &half, "--points=1"], &["for each level: 2"]);
    refused(&["grade", &exercise, &half, "--points=0,0"], &["0 points"]);
}

#[test]
fn a_table_in_gbk_gets_feedback_and_can_be_graded_again() {
    let [exercise, _, half] = class("feedback");
    let table = format!("姓名,链接,成绩,评语\r\n李波,{half},,\r\n王芳,{half},,\r\n张伟,,免修,\r\n");
    let options = ["--grade-column=成绩", "--feedback-column=评语", "--site=https://b.invalid/"];
    let (written, said) = graded(&exercise, &encoding_rs::GBK.encode(&table).0, &options);
    assert!(said.contains("the same solution (the first version): 李波 and 王芳"), "{said}");
    let text = encoding_rs::GBK.decode(&written).0;
    let row = text.lines().nth(1).unwrap();
    assert!(
        row.contains(",1,[Netsplit: 成绩] 1 of 2 levels; level 2 (dropped messages): all_hear")
            && !row.contains("王芳"),
        "{row}"
    );
    assert!(row.contains("https://b.invalid/#") && text.ends_with("张伟,,免修,\r\n"), "{text}");
    assert_eq!(graded(&exercise, &written, &options).0, written);
}

#[test]
fn wrapped_links_are_graded_and_cut_ones_are_not() {
    let [exercise, good, _] = class("wrapped");
    assert!(good.contains('_') && good.contains('-'), "{good}");
    let percent = |text: &str| text.replace('%', "%25").replace(':', "%3A").replace('#', "%23").replace('&', "%26");
    let safe = |text: &str| format!("https://f.invalid/?url={}&data=05", percent(text).replace('/', "%2F"));
    let broken = |by: &str| good.as_bytes().chunks(60).map(String::from_utf8_lossy).collect::<Vec<_>>().join(by);
    let cells = [
        good[..good.len() - 8].to_owned(),
        safe(&safe(&safe(&good))),
        format!("https://f.invalid/v2/___{}___.YzJ1", percent(&good)),
        broken("\n") + "\nBest wishes",
    ];
    let table: Vec<_> = cells.iter().enumerate().map(|(nth, cell)| format!("s{nth},\"{cell}\"")).collect();
    let table = file("wrapped.csv", format!("Name,Link\n{}", table.join("\n")).as_bytes());
    let grades = rows(&out(&run(&["grade", &exercise, &table, "--json"])));
    assert_eq!(grades.len(), cells.len());
    for (nth, grade) in grades.iter().enumerate() {
        assert_eq!(grade["passed"], if nth == 0 { 0 } else { 2 }, "{grade}");
    }
}

#[test]
fn a_folder_has_a_submission_for_each_entry_and_fills_a_table() {
    let [exercise, good, _] = class("handed-in");
    let (page, letter) = (format!("<meta content=\"0; url={good}\" />"), format!("Hello, it is {good}, thanks"));
    let files = [
        (".DS_Store", ""),
        ("Ada L_7_assignsubmission_file/src/a.script", GOOD),
        ("Ada L_7_assignsubmission_file/report.pdf", "%PDF"),
        ("bo_LATE_8_link.html", &page),
        ("cy.txt", &letter),
        ("di/a.script", GOOD),
        ("di/b.script", BAD),
        ("ed_9_900_a.script", "disk  heard=true\r\n"),
        ("fay/echo.py", "from node import Node"),
        ("fay/node.py", "import sys"),
    ];
    let top = folder("handed-in", &files);
    let grades = rows(&out(&run(&["grade", &exercise, &top, "--json"])));
    assert_eq!(grades.iter().map(|it| &it["passed"]).collect::<Vec<_>>(), [2, 2, 2, 0, 2, 0]);
    assert!(grades[5]["source"].as_str().unwrap().ends_with("echo.py"));
    assert_eq!([&grades[1]["name"], &grades[0]["same_as"]], ["bo_LATE_8_link.html", "ed_9_900_a.script"]);
    assert!(grades[3]["reason"].as_str().unwrap().contains("a.script and b.script"));
    for name in ["bo_LATE_8_link.html", "cy.txt"] {
        assert!(out(&run(&["grade", &exercise, &format!("{top}/{name}")])).contains(&format!("{name}  2 of 2")));
    }

    let table = "Identifier,Full name,Grade\nParticipant 7,Ada L,+\n8,Bo Li,+\n9,Cy,+\n10,Di,\n11,Ed,\n";
    let (written, said) = graded(&exercise, table.replace('+', "").as_bytes(), &[&top, "--grade-column=Grade"]);
    assert_eq!(String::from_utf8(written).unwrap(), table.replace('+', "2"), "{said}");
    assert!(said.contains("ed_9_900_a.script is not graded"), "{said}");
}

#[test]
fn a_row_gets_only_the_grade_of_its_own_solution() {
    let [exercise, good, _] = class("own-row");
    let files = [
        ("Ada.txt", "see my link"),
        ("Bo_12_assignsubmission_file_/a.script", BAD),
        ("Bo_12_assignsubmission_onlinetext_/onlinetext.html", &good),
        ("cy_555_9001_a.script", GOOD),
        ("di_14_9002_a.script", BAD),
        ("di_14_9003_a-1.script", GOOD),
        ("Zoe\u{308}.script", GOOD),
        ("Ed Love.script", GOOD),
    ];
    let top = folder("own-row", &files);
    let table = "ID,Name,Grade,Link\n11,Ada,+,@\n12,Bo,,\n13,Cy,,\n14,Di,9,\n15,Zoë,+,\n16,Zoe,,\n17,\"Love, Ed\",+,\n";
    let given = table.replace('+', "").replace('@', &good);
    let (written, said) = graded(&exercise, given.as_bytes(), &[&top, "--grade-column=Grade"]);
    let expected = table.replace('+', "2").replace('@', &good);
    assert_eq!(String::from_utf8(written).unwrap(), expected, "{said}");
    for warning in
        ["csv:2 is graded, and not", "a.script is graded, and not", "9001_a.script is not", "Di is not graded"]
    {
        assert!(said.contains(warning), "{said}");
    }
    for input in [&exercise, &format!("{top}/Ada.txt")] {
        refused(&["grade", &exercise, &format!("{exercise}.in.csv"), &top, "--table", input], &["overwrite"]);
    }
}

#[test]
fn the_table_is_written_even_if_nobody_reads_the_grades() {
    let [exercise, ..] = class("stopped");
    let (given, earlier) = (file("stopped.csv", b"Name,Link\nAda,\n"), file("stopped-out.csv", b"earlier"));
    let (reader, mut writer) = std::io::pipe().unwrap();
    drop(reader);
    // A process that another test is starting may hold a copy of the reader for a moment.
    while writer.write_all(b"\n").is_ok() {}
    let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_netsplit"));
    let output = command
        .args(["grade", &exercise, &given, "--table", &earlier])
        .stdout(writer.try_clone().unwrap())
        .output()
        .unwrap();
    assert!(err(&output).contains("replaced the earlier"), "{}", err(&output));
    assert!(std::fs::read(earlier).unwrap().starts_with(b"Name,Link,"));

    let top = folder("stopped", &[("other", "")]);
    crate::netsplit()
        .args(["grade", &exercise, &given, "--table", &format!("{top}/new.csv")])
        .stdout(writer)
        .output()
        .unwrap();
    assert_eq!(std::fs::read_dir(&top).unwrap().count(), 2);
    refused(&["grade", &exercise, &given, "--table", &format!("{top}/no/new.csv")], &["no such file or folder"]);
}

#[test]
fn grading_again_replaces_only_our_part() {
    let [exercise, good, half] = class("again");
    let grade =
        |table: &str, options: &[&str]| String::from_utf8(graded(&exercise, table.as_bytes(), options).0).unwrap();
    let options = ["--feedback-column=Note", "--site=https://b.invalid/"];
    let first = grade(&format!("Name,Link,Note\nAda,{half},Extension agreed\n"), &options);
    assert!(first.contains("Extension agreed [Netsplit] 1 of 2 levels"), "{first}");
    // The link to the failing run is no second solution.
    assert_eq!(grade(&first, &[]), first);
    let second = grade(&first.replace(&half, &good).replace("[/Netsplit]", "[/Netsplit] See me"), &options);
    let note = "Extension agreed [Netsplit] 2 of 2 levels [/Netsplit] See me";
    assert_eq!(
        second,
        format!("Name,Link,Note,passed,levels,reason,graded as\nAda,{good},{note},2,2,,2 of 2 levels\n")
    );
}

#[test]
fn grading_again_keeps_the_marks_that_the_teacher_has_entered() {
    let [exercise, good, half] = class("entered");
    let options = ["--grade-column=Lab", "--feedback-column=Note", "--out-of=5"];
    let grade = |table: &str| String::from_utf8(graded(&exercise, table.as_bytes(), &options).0).unwrap();
    let first = grade(&format!("Name,Link,Lab,Note\nBo,,,Ill\nAda,{half},Needs Grading,\n"));
    assert!(first.contains("Bo,,0,") && first.contains(",2.5,"), "{first}");
    let improved = first.replace(&half, &good);
    for entered in [",1,", ",0 (copied),"] {
        let table = improved.replace(",2.5,", entered);
        assert_eq!(grade(&table), table);
    }
    // Our own marks follow the work, and our 0 goes when that cannot be read.
    let second = grade(&improved.replace(",2.5,", ",2.50,").replace("Bo,,", "Bo,see my mail,"));
    assert!(second.contains(&format!("Bo,see my mail,,Ill\nAda,{good},5,")), "{second}");
}

#[test]
fn a_mark_stays_unless_the_table_shows_that_we_wrote_it() {
    let [exercise, good, half] = class("whose");
    let grade =
        |table: &str, options: &[&str]| String::from_utf8(graded(&exercise, table.as_bytes(), options).0).unwrap();
    let options = ["--grade-column=Lab", "--feedback-column=Note"];
    let entered = format!("Name,Link,Lab,Note\nAda,{half},9,\nBo,{half},0,\n");
    assert_eq!(grade(&entered, &options), entered);
    // A mark that happens to equal ours does not become ours.
    let confirmed = grade(&format!("Name,Link,Lab,Note\nAda,{good},2,\n"), &options);
    assert!(confirmed.contains("confirmed: 2 of 2 levels"), "{confirmed}");
    assert_eq!(grade(&confirmed.replace(&good, &half), &options), confirmed.replace(&good, &half));

    // In our own columns, either number may have been changed.
    let improved = grade(&format!("Name,Link\nAda,{half}\n"), &["--points=3,7"]).replace(&half, &good);
    assert!(grade(&improved, &["--points=3,7"]).ends_with(",2,2,,10,\"2 of 2 levels, 10 of 10 points\"\n"));
    for changed in [improved.replace(",3,", ",5,"), improved.replace(",1,2,", ",0,2,")] {
        assert_ne!(changed, improved);
        assert_eq!(grade(&changed, &["--points=3,7"]), changed);
    }
}

#[test]
fn another_assignment_or_batch_leaves_our_earlier_feedback_alone() {
    let [exercise, ..] = class("shared");
    let grade = |table: &[u8], lab: &str, solution: (&str, &str)| {
        let top = folder(&format!("shared-{lab}-{}", solution.0), &[solution]);
        graded(&exercise, table, &[&top, "--grade-column", lab, "--feedback-column=Note"]).0
    };
    let ada = |table: &[u8]| String::from_utf8_lossy(table).lines().nth(1).unwrap().to_owned();
    let first = grade(b"Name,One,Two,Note\nAda,,,\nBo,,,\n", "One", ("Ada.script", BAD));
    assert_eq!(ada(&grade(&first, "One", ("Bo.script", BAD))), ada(&first));
    let second = grade(&first, "Two", ("Ada.script", GOOD));
    let notes = ["One", "Two"].map(|lab| format!("[Netsplit: {lab}] 2 of 2 levels [/Netsplit]"));
    assert_eq!(ada(&grade(&second, "One", ("Ada.script", GOOD))), format!("Ada,2,2,{}", notes.join(" ")));
}

#[test]
fn a_history_that_is_too_hard_to_check_gets_no_mark() {
    let mut text = r#"title = "Hard"
        nodes.node = 1
        config.exam = "level\npromise linearizable"
        protocol.script = """
        disk waiting = []
        on request put(key, value) { reply }
        on request cas(key, expect, value) { waiting = waiting + [request] }
        on request get(key) {
            for cas in waiting { reply true to cas }
            waiting = []
            reply 1
        }"""
    "#
    .to_owned();
    // These overlap, and very many orders of them nearly explain the read.
    let swaps = (0..49).map(|nth| format!("cas = {{ key = 'k', expect = {}, value = {} }}", nth / 7, nth % 7));
    let all = ["put = { key = 'k', value = 0 }".to_owned()]
        .into_iter()
        .chain(swaps)
        .chain(["get.key = 'k'"; 2].map(Into::into));
    for (at, op) in (1..).zip(all) {
        text += &format!("[[timeline]]\nat = '{at}ms'\ninvoke = 'n1'\nop.{op}\n");
    }
    let path = file("hard.toml", text.as_bytes());
    let output = run(&["grade", &path, &path, "--json", "--threads=1"]);
    assert!(
        err(&output).contains("is not graded: the history of a run is too hard"),
        "{}{}",
        out(&output),
        err(&output)
    );
}

#[test]
fn only_a_student_who_surely_has_nothing_gets_0() {
    let [exercise, good, _] = class("zero");
    // `+` stands for full marks, `!` for 0, and `%` for a link that a form has cut.
    for table in [
        "Name,Link,Lab\nBo,,!\nGroup 2,,\nAda,@,+\nConfidential,,\n",
        "Name,Link,Lab\nBo,%,\nName,Link,Lab\nCy,my solution,\nDi,@,EX\nAda,@,+\nPoints Possible,,2\n",
        "Name,ID,Link,Lab\nAda,1001,@,+\nBo,1002,,!\n\"Student, Test\",1003,,\nEnrolled,2,,\nPrinted on Monday,,,\n",
        "Name,Status,Link,Lab\nBo,No submission,,!\nCy,Submitted for grading,,\nAda,Submitted for grading,@,+\n",
        "Name,Link,Lab\nBo,,\nCy,,\n",
        "Name,Section,Link,Lab\nBo,A,,!\nCy,B,,\nAda,A,@,+\n",
        "Name,Team,Link,Lab\nBo,A,,\nCy,B,,!\nAda,A,@,+\n",
    ] {
        let table = table.replace('@', &good).replace('%', &good[..255]);
        let (written, said) = graded(&exercise, table.replace(['+', '!'], "").as_bytes(), &["--grade-column=Lab"]);
        assert_eq!(String::from_utf8(written).unwrap(), table.replace('+', "2").replace('!', "0"), "{said}");
        assert!(said.contains("is not graded: "), "{said}");
    }
}

#[test]
fn nothing_that_a_student_wrote_begins_a_formula() {
    let [exercise, ..] = class("formula");
    let script = "disk heard = true\non start { assert false, \"a;=1+1,@B1 [/Netsplit]\" }";
    let top = folder("formula", &[("Ada.script", script), ("Bo/=A1.script", GOOD), ("Bo/b;-A2.script", BAD)]);
    let options = [top.as_str(), "--feedback-column=Note"];
    let (written, said) = graded(&exercise, b"Name,Note\nAda,\nBo,\n", &options);
    assert_eq!(graded(&exercise, &written, &options).0, written);
    for text in [String::from_utf8(written).unwrap(), out(&run(&["grade", &exercise, &top, "--csv"]))] {
        assert!(text.contains("=1+1") && text.contains("-A2"), "{text}{said}");
        assert!(!text.split([',', ';', '"']).any(|cell| cell.starts_with(['=', '@', '-'])), "{text}");
    }
}

#[test]
fn a_copied_cell_stays_text_and_a_number_a_number() {
    let [exercise, good, _] = class("copied");
    // `^` stands for the apostrophe that is added.
    let table =
        "Name,^=Q1,Link,Lab\n^=Ada(),^@A1,%,2\nBo,\"^+A1,^-A2\n^=A3\",%,2\nCy,\"^-1,5+A1\",%,2\nDi,a;^=A1,%,2\n\
        Ed,\"-1,5\",%,2\nFay,-,%,2\nGil,+12.5,%,2\nTotal,^=A1,,\n"
            .replace('%', &good);
    let given = table.replace('^', "").replace(",2\n", ",\n");
    let (written, said) = graded(&exercise, given.as_bytes(), &["--grade-column=Lab", "--name-column=Name"]);
    assert_eq!(String::from_utf8_lossy(&written), table.replace('^', "'"), "{said}");
    assert_eq!(graded(&exercise, &written, &["--grade-column=Lab", "--name-column=Name"]).0, written);
}

#[test]
fn a_solution_reads_no_file_beside_the_students_own() {
    let [exercise, ..] = class("own-files");
    let names = |script: &str| format!("protocol.script = '{script}'");
    let files = [
        ("flat/Ada.script", GOOD),
        ("flat/Bo.toml", &names("Ada.script")),
        ("folders/Ada/main.script", GOOD),
        ("folders/Bo/main.toml", &names("../Ada/main.script")),
    ];
    let top = folder("own-files", &files);
    let mut ways =
        vec![["flat", ""], ["folders", ""], ["flat/Ada.script", "flat/Bo.toml"], ["folders/Ada", "folders/Bo"]];
    #[cfg(unix)]
    {
        std::os::unix::fs::symlink("flat/Ada.script", format!("{top}/Bo.script")).unwrap();
        ways.push(["flat/Ada.script", "Bo.script"]);
    }
    for way in ways {
        let paths = Vec::from_iter(way.iter().filter(|it| !it.is_empty()).map(|it| format!("{top}/{it}")));
        let words = ["grade", &exercise, "--json"].into_iter().chain(paths.iter().map(String::as_str));
        let grades = rows(&out(&run(&Vec::from_iter(words))));
        assert!(grades[0]["passed"] == 2 && grades[1]["ungraded"].is_string(), "{way:?}: {grades:?}");
    }
    let [ada, bo] = ["Ada", "Bo"].map(|name| format!("{top}/folders/{name}"));
    let (written, said) = graded(&exercise, b"Name,Lab\nAda,\nBo,\n", &[&ada, &bo, "--grade-column=Lab"]);
    assert_eq!(String::from_utf8_lossy(&written), "Name,Lab\nAda,2\nBo,\n", "{said}");
}
