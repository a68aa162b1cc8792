//! `netsplit new course` and `netsplit site`, on a mock site, and where an installed command finds that.

use crate::{code, err, file, out, refused, run};
use std::fs;
use std::path::Path;
use std::process::Command;

const PAGE: &str = "<script src=\"boot.js\" data-wasm=\"page.wasm\"></script>";

/// A folder with these files, and nothing else.
fn folder(test: &str, files: &[(&str, &str)]) -> String {
    let top = Path::new(env!("CARGO_TARGET_TMPDIR")).join(test);
    let _ = fs::remove_dir_all(&top);
    for (name, text) in files {
        fs::create_dir_all(top.join(name).parent().unwrap()).unwrap();
        fs::write(top.join(name), text).unwrap();
    }
    top.to_str().unwrap().to_owned()
}

fn names(folder: &str) -> Vec<String> {
    let mut names: Vec<_> =
        fs::read_dir(folder).unwrap().map(|it| it.unwrap().file_name().display().to_string()).collect();
    names.sort();
    names
}

#[test]
fn a_new_course_has_a_lesson_that_plays_and_an_exercise_that_can_be_solved() {
    let course = folder("new-course", &[]);
    assert_eq!(code(&run(&["new", "course", &course])), 0);
    let list = fs::read_to_string(format!("{course}/course.toml")).unwrap();
    assert!(names(&format!("{course}/week1")).iter().all(|name| list.contains(&format!("\"week1/{name}\""))));
    assert_eq!(code(&run(&["lesson", &format!("{course}/week1/lesson.toml")])), 0);
    let exercise = format!("{course}/week1/exercise.toml");
    let solved = fs::read_to_string(&exercise).unwrap().replace("to peers", "to peers; start timer greet in 10ms");
    assert!(out(&run(&["grade", &exercise, &exercise])).contains("1 of 2 levels"));
    assert!(out(&run(&["grade", &exercise, &file("greets-again.toml", solved.as_bytes())])).contains("2 of 2 levels"));
}

#[test]
fn a_new_course_overwrites_nothing() {
    let course = folder("new-course-refused", &[("week1/lab.toml", "mine")]);
    refused(&["new", "course", &course], &["lab.toml exists"]);
    assert_eq!(names(&course), ["week1"]);
    assert_eq!(fs::read_to_string(format!("{course}/week1/lab.toml")).unwrap(), "mine");
}

#[test]
fn a_folder_for_a_web_server_has_the_site_and_the_files_that_are_not_hidden() {
    let files = [
        ("site/index.html", PAGE),
        ("site/lessons/ours.toml", ""),
        ("course/lessons/mine.toml", "mine"),
        ("course/lessons/.solution.script", ""),
        ("course/.git/config", ""),
        ("grades.csv", ""),
    ];
    let top = folder("site-written", &files);
    let [site, course] = ["site", "course"].map(|name| format!("{top}/{name}"));
    #[cfg(unix)]
    std::os::unix::fs::symlink("../grades.csv", format!("{course}/grades.csv")).unwrap();
    // The second does not take the first for the teacher's files.
    for public in ["first", "second"].map(|name| format!("{course}/{name}")) {
        let written = run(&["site", &course, "-o", &public, "--site", &site]);
        assert_eq!(code(&written), 0, "{}", err(&written));
        assert!(err(&written).ends_with("solutions or grades: lessons/mine.toml\n"), "{}", err(&written));
        assert_eq!(names(&public), ["index.html", "lessons"]);
        assert_eq!(names(&format!("{public}/lessons")), ["mine.toml", "ours.toml"]);
        assert_eq!(fs::read_to_string(format!("{public}/lessons/mine.toml")).unwrap(), "mine");
    }
}

#[test]
fn a_folder_for_a_web_server_overwrites_nothing() {
    let top = folder("site-refused", &[("site/index.html", PAGE), ("course/index.html", "mine")]);
    let [site, course, public] = ["site", "course", "public"].map(|name| format!("{top}/{name}"));
    refused(&["site", "-o", &course, "--site", &site], &["no empty folder"]);
    refused(&["site", &course, "-o", &public, "--site", &site], &["index.html clashes"]);
    assert_eq!(names(&top), ["course", "site"]);
    assert_eq!(fs::read_to_string(format!("{course}/index.html")).unwrap(), "mine");
}

#[test]
fn an_installed_command_takes_the_installed_site() {
    let root = folder("installed", &[("share/netsplit/site/index.html", PAGE), ("bin/other", "")]);
    let command = format!("{root}/bin/netsplit{}", std::env::consts::EXE_SUFFIX);
    fs::hard_link(env!("CARGO_BIN_EXE_netsplit"), &command).unwrap();
    let public = format!("{root}/public");
    let written = Command::new(command).args(["site", "-o", &public]).env_remove("NETSPLIT_SITE").output().unwrap();
    assert_eq!(code(&written), 0, "{}", err(&written));
    assert_eq!(names(&public), ["index.html"]);
}
