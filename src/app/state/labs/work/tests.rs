//! A test has no browser, so its storage is the memory of its thread.

use super::*;
use crate::app::state::editor::draft::Draft;
use netsplit_sim::digest::digest;

const EXERCISE: &str = "drafts.file/week1/exercise";

fn site(name: &str) -> Site {
    Site::at(&format!("https://teacher.example/{name}/"), false)
}

fn drafts(texts: &[&str]) -> String {
    let draft = |text: &&str| Draft { text: (*text).to_owned(), ..Draft::default() };
    serde_json::to_string(&Vec::from_iter(texts.iter().map(draft))).unwrap()
}

fn word(fragment: &str) -> String {
    format!("{:x}", digest(fragment))
}

fn clear_browser() {
    browser::keys().iter().for_each(|key| browser::forget(key));
}

/// Saves the work on one site, and loads it on another in an empty browser.
fn carry(from: &Site, to: &Site) -> Loaded {
    let file = serde_json::to_string(&Work::of(from)).unwrap();
    clear_browser();
    Work::read(&file).unwrap().add_to(to)
}

#[test]
fn two_sites_share_only_the_work_on_what_comes_with_netsplit() {
    let own =
        [EXERCISE, "drafts.link.file/a", "drafts.own/Hello", "passed.own-lab/Set.1f", "failed.file/a.1f", "hinted.1f"];
    for key in own.into_iter().chain(["exams.file/a", "predictions.1f", "retaken.1f", "place.course.toml", "lessons"]) {
        site("a").store(key, "1");
        assert_eq!((site("a").recall(key).as_deref(), site("b").recall(key)), (Some("1"), None), "{key}");
    }
    for key in ["drafts.lab/echo", "passed.script/echo.1f", "predictions.gossip", "place"] {
        site("a").store(key, "1");
        assert_eq!(site("b").recall(key).as_deref(), Some("1"), "{key}");
    }
}

#[test]
fn the_work_of_earlier_releases_stays_with_the_sites_that_they_were_used_on() {
    let heirs = |traces: &[(&str, &str)]| {
        clear_browser();
        browser::remember(EXERCISE, &drafts(&["mine"]));
        traces.iter().for_each(|(key, value)| browser::remember(key, value));
        Vec::from_iter(["a", "a/inner", "b"].into_iter().filter(|name| site(name).recall(EXERCISE).is_some()))
    };
    let course = ("course.https://teacher.example/a/inner/", "course.toml");
    let files = ("earlier-folders", "https://teacher.example/b/week1/");
    assert_eq!(heirs(&[]), ["a", "a/inner", "b"]);
    assert_eq!(heirs(&[course, ("earlier-folders", "https://teacher.example/a/inner/week1/")]), ["a/inner"]);
    assert_eq!(heirs(&[files]), ["b"]);
    assert_eq!(heirs(&[course, files]), ["a/inner", "b"]);
}

#[test]
fn what_an_earlier_release_stores_later_counts_only_on_a_site_that_keeps_releases() {
    site("a").store(EXERCISE, &drafts(&["today"]));
    browser::remember(EXERCISE, &drafts(&["earlier"]));
    assert_eq!(site("a").recall(EXERCISE), Some(drafts(&["today"])));
    assert_eq!(Site::at("https://teacher.example/a/", true).recall(EXERCISE), Some(drafts(&["today", "earlier"])));
}

#[test]
fn a_file_gives_each_site_its_own_work_on_the_same_host_and_on_another() {
    site("a").store(EXERCISE, &drafts(&["a"]));
    site("b").store(EXERCISE, &drafts(&["b"]));
    let has = |site: &Site, text| assert_eq!(site.recall(EXERCISE), Some(drafts(&[text])));
    assert_eq!(carry(&site("a"), &site("c")).amounts, Amounts::default());
    let [moved_a, moved_b] = ["a", "b"].map(|name| Site::at(&format!("https://school.example/{name}/"), false));
    carry(&site("a"), &moved_b);
    has(&moved_a, "a");
    has(&moved_b, "b");
    let at_home = Site::at("http://127.0.0.1:8470/", false);
    carry(&moved_a, &at_home);
    has(&at_home, "a");
}

#[test]
fn a_file_has_every_kind_of_work_also_of_an_unknown_site_and_no_preference() {
    let keys = [
        "place",
        "place.a.toml",
        "course",
        "left-course",
        "hinted.1f",
        "retaken.1f",
        "failed.lab/echo.1f",
        "worksheet",
    ];
    keys.iter().for_each(|key| _ = site("a").store(key, "7 1f"));
    browser::remember("theme", "dark");
    browser::remember("earlier-folders", "https://teacher.example/b/");
    browser::remember(EXERCISE, &drafts(&["of b"]));
    carry(&site("a"), &site("a"));
    keys.iter().for_each(|key| assert_eq!(site("a").recall(key).as_deref(), Some("7 1f"), "{key}"));
    assert_eq!((browser::recall("theme"), site("a").recall(EXERCISE)), (None, None));
    assert_eq!(Part::Site(UNKNOWN.to_owned()).entries()[EXERCISE], drafts(&["of b"]));
}

#[test]
fn only_work_is_read_and_only_from_a_whole_file() {
    let read = |text: &str| Work::read(text).map(|work| work.entries.into_keys().collect::<Vec<_>>());
    assert_eq!(read(r#"{"netsplit-work":1,"entries":{"theme":"dark","lessons":"a"}}"#).unwrap(), ["lessons"]);
    for text in [
        "",
        "{}",
        r#"{"netsplit-work":2,"entries":{}}"#,
        r#"{"netsplit-work":1,"entries":{"drafts.a":"["}}"#,
        r#"{"netsplit-work":1,"entries":{},"others":{"/b/":{"drafts.a":"["}}}"#,
    ] {
        assert_eq!(read(text), None, "{text}");
    }
}

#[test]
fn a_deletion_takes_only_what_it_names() {
    let (lesson, chapter) = (word("file/week1/lesson.toml"), word("chapter/models"));
    browser::remember("lessons", &format!("gossip {lesson} {chapter}"));
    let passed = Draft { text: "passed".to_owned(), passed: [("1f".to_owned(), 2)].into(), ..Draft::default() };
    let kept = [Draft { text: "latest".to_owned(), ..Draft::default() }, passed];
    site("a").store(EXERCISE, &serde_json::to_string(&[&kept[0], &Draft::default(), &kept[1]]).unwrap());
    site("b").store(EXERCISE, &drafts(&["latest", "older"]));
    Deletion::Versions.carry_out(&site("a"));
    assert_eq!(site("a").recall(EXERCISE), serde_json::to_string(&kept).ok());
    Deletion::Whole(Part::Site("/a/".to_owned())).carry_out(&site("a"));
    assert_eq!((site("a").recall(EXERCISE), site("a").recall("lessons")), (None, Some(lesson)));
    Deletion::Whole(Part::Earlier).carry_out(&site("a"));
    assert_eq!(browser::recall("lessons"), Some(format!("gossip {chapter}")));
    assert_eq!(site("b").recall(EXERCISE), Some(drafts(&["latest", "older"])));
}

fn released(release: &str, name: &str) -> String {
    let path = format!("{}/../tests/stored/release_{release}/{name}", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(path).unwrap()
}

fn saved_work_of(release: &str) -> Work {
    Work::read(&released(release, "netsplit-work.json")).unwrap()
}

/// Fills the browser's storage as a release has left it.
fn restore_storage_of(release: &str) {
    for (key, value) in serde_json::from_str::<Entries>(&released(release, "storage.json")).unwrap() {
        browser::remember(key.strip_prefix("netsplit.").unwrap(), &value);
    }
}

/// The site shows all work of 6d28bc5a, and the one beside it only the work on what comes with Netsplit.
fn assert_has_released_work(site: &Site) {
    let words = |value: &str| BTreeSet::from_iter(value.split(' ').map(str::to_owned));
    let shown = Work::of(site).entries;
    for (key, value) in saved_work_of("6d28bc5a").entries {
        assert_eq!(words(&shown[&key]), words(&value), "{key}");
    }
    let shared = Amounts { code: 1, levels: 0, finished: 2, answers: 2, has_place: false };
    assert_eq!(Amounts::on(&site.beside("/spring/")), shared);
}

#[test]
fn the_storage_of_6d28bc5a_stays_with_its_site() {
    restore_storage_of("6d28bc5a");
    // The storage names this address, at which a teacher's course was used.
    let site = Site::at("http://127.0.0.1:42011/autumn/", false);
    assert_has_released_work(&site);
    carry(&site, &site);
    assert_has_released_work(&site);
    assert_eq!([site.recall("course").unwrap(), site.recall(ENTERED).unwrap()], ["course.toml", "2 6289c5cec555fb54"]);
}

#[test]
fn the_saved_work_of_6d28bc5a_goes_to_the_site_that_loads_it() {
    let loaded = saved_work_of("6d28bc5a").add_to(&site("a"));
    assert_eq!(loaded.amounts, Amounts { code: 3, levels: 2, finished: 3, answers: 3, has_place: false });
    assert_has_released_work(&site("a"));
}

/// With 0e7db48c, the same course was used on two sites of a host. Its exercise was passed only on `/autumn/`, which saved the
/// file. One of Netsplit's scripts was edited, too.
fn assert_each_site_has_its_work(autumn: &Site) {
    for (site, comment, levels) in
        [(autumn, "// Typed in autumn.", 2), (&autumn.beside("/spring/"), "// Typed in spring.", 0)]
    {
        let drafts: Vec<Draft> = serde_json::from_str(&site.recall(EXERCISE).unwrap()).unwrap();
        assert_eq!(drafts[0].text.lines().next(), Some(comment));
        assert_eq!(site.recall("course").as_deref(), Some("course.toml"));
        assert_eq!(Amounts::on(site), Amounts { code: 2, levels, has_place: true, ..Amounts::default() });
    }
    assert_eq!(Amounts::on(&autumn.beside("/winter/")), Amounts { code: 1, ..Amounts::default() });
}

#[test]
fn the_storage_of_0e7db48c_keeps_two_sites_apart() {
    restore_storage_of("0e7db48c");
    assert_each_site_has_its_work(&site("autumn"));
}

#[test]
fn the_saved_work_of_0e7db48c_brings_the_work_of_both_sites_to_another_host() {
    assert!(saved_work_of("0e7db48c").add_to(&site("a")).has_others);
    assert_each_site_has_its_work(&site("a"));
}
