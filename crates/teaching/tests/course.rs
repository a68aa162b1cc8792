//! Netsplit's course has a place for everything that teaches, and the glossary has the terms that its chapters define.

use crate::best_scenarios::{note_files, read_notes};
use netsplit_run::chapter::{Figure, Part, Reading};
use netsplit_run::file::parse_reading;
use netsplit_run::{Capabilities, catalogue, file, lab};
use netsplit_teaching::address::Address;
use netsplit_teaching::course::{CHAPTERS, Chapter};
use netsplit_teaching::lesson::{self, NAMES, of_protocol};
use netsplit_teaching::practice::KINDS;
use netsplit_teaching::theory::PAGES;
use netsplit_teaching::{PUZZLES, course};

fn readings() -> impl Iterator<Item = (&'static str, Reading)> {
    CHAPTERS.iter().map(|chapter @ Chapter { name, .. }| {
        let text = Address::Chapter(chapter).built_in_text().unwrap();
        (*name, parse_reading(text).unwrap_or_else(|error| panic!("{name}: {error}")))
    })
}

#[test]
fn it_lists_every_lesson_puzzle_theory_page_lab_and_kind_of_problem_once_and_else_only_runs_with_notes() {
    let sections = course::built_in().sections;
    let mut items = Vec::from_iter(sections.iter().flat_map(|section| &section.items).map(String::as_str));
    let files =
        ["lessons", "puzzles"].map(|folder| std::fs::read_dir(format!("{}/{folder}", env!("CARGO_MANIFEST_DIR"))));
    let files = files.into_iter().flat_map(Result::unwrap).map(|file| file.unwrap().path());
    let wanted = (files.map(|file| format!("lesson/{}", file.file_stem().unwrap().display())))
        .chain(KINDS.iter().map(|kind| Address::Practice(kind).to_string()))
        .chain(CHAPTERS.iter().map(|chapter| Address::Chapter(chapter).to_string()))
        .chain(CHAPTERS.iter().map(|chapter| Address::Mixed(chapter).to_string()))
        .chain(PAGES.iter().map(|page| format!("theory/{}", page.name)))
        .chain(lab::NAMES.iter().map(|name| format!("lab/{name}")));
    for address in wanted {
        items.remove(items.iter().position(|item| *item == address).unwrap_or_else(|| panic!("{address} is missing")));
    }
    for (run, _) in note_files() {
        if let Some(place) = items.iter().position(|item| *item == run) {
            items.remove(place);
        }
    }
    assert_eq!(items, [""; 0]);
}

#[test]
fn a_chapter_has_an_opening_begins_with_a_lesson_and_never_has_three_items_in_a_row_that_are_only_read() {
    for (chapter, section) in CHAPTERS.iter().zip(course::built_in().sections) {
        let items = Vec::from_iter(section.items.iter().map(|item| Address::parse(item).unwrap().0));
        assert_ne!(section.about.en, section.about.zh, "{}", chapter.name);
        assert!(
            matches!(items[0], Address::Lesson(_)) && items.contains(&Address::Chapter(chapter)),
            "{}",
            chapter.name
        );
        let is_only_read = |item: &Address| matches!(item, Address::Scenario(_) | Address::Chapter(_));
        assert!(!items.windows(3).any(|three| three.iter().all(is_only_read)), "{}", chapter.name);
    }
}

#[test]
fn every_chapter_has_practice_that_names_its_lesson_and_ends_with_mixed_problems() {
    let mut kinds = Vec::new();
    for (chapter, section) in CHAPTERS.iter().zip(course::built_in().sections) {
        assert_eq!(section.items.last(), Some(&Address::Mixed(chapter).to_string()));
        let before = kinds.len();
        for item in section.items {
            if let Address::Practice(kind) = Address::parse(&item).unwrap().0 {
                let lesson = Address::parse(kind.lesson).unwrap().0;
                assert!(
                    matches!(lesson, Address::Theory(_)) || lesson.built_in_file().is_some(),
                    "{item} names {lesson}"
                );
                kinds.push(kind);
            }
        }
        assert!(kinds.len() > before, "{} has no practice", chapter.name);
    }
    assert_eq!(kinds, Vec::from_iter(KINDS));
}

#[test]
fn every_article_has_one_chapter_and_knows_its_lessons() {
    for about in catalogue::protocols() {
        let can = Capabilities::of_protocol(about.name);
        let chapters = CHAPTERS.iter().filter(|chapter| chapter.protocols.contains(&about.name)).count();
        assert_eq!(chapters, usize::from(!can.can_edit_source && !can.needs_runtime), "{}", about.name);
    }
    for name in NAMES.iter().chain(PUZZLES) {
        let scenario = file::lesson(lesson::text(name).unwrap()).unwrap().scenario;
        // A question runs a changed script, and belongs to the protocol that its scenario is named after.
        let protocol = scenario.name.split_once('/').map_or(scenario.protocol.as_str(), |(protocol, _)| protocol);
        assert!(of_protocol(protocol).any(|it| it == *name), "{name} runs {protocol}");
    }
}

#[test]
fn a_reading_is_translated_and_has_figures_and_articles_that_exist_and_no_figure_is_left_over() {
    let notes = note_files();
    let mut own = Vec::new();
    for file in std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/course/figures")).unwrap() {
        let path = file.unwrap().path();
        let name = path.file_stem().unwrap().display().to_string();
        own.push((name, std::fs::read_to_string(&path).unwrap()));
    }
    let mut unused = Vec::from_iter(own.iter().map(|(name, _)| name.clone()));
    for (name, reading) in readings() {
        for Part { caption, text, figure, note } in &reading.parts {
            assert!(text.zh != text.en && caption.zh != caption.en, "{name}: {}", caption.en);
            let (files, wanted) = match figure {
                Figure::Gallery(scenario) => (&notes, scenario),
                Figure::Own(file) => (&own, file),
            };
            let (_, written) = files.iter().find(|(run, _)| run == wanted).expect(wanted);
            let file = read_notes(wanted, written);
            let shown = file.notes.get(*note);
            assert!(shown.is_some_and(|it| it.step.text.en != it.step.text.zh), "{name}: {figure:?}");
            unused.retain(|file| file != wanted);
            for target in [&text.en, &text.zh].into_iter().flat_map(|text| text.split("](").skip(1)) {
                let target = target.split(')').next().unwrap();
                let is_article = catalogue::protocols().iter().any(|about| target == format!("{}.md", about.name));
                assert!(is_article || notes.iter().any(|(run, _)| target == format!("#{run}")), "{name}: {target}");
            }
        }
    }
    assert_eq!(unused, [""; 0]);
}

#[test]
fn a_term_is_defined_in_one_chapter_and_stands_once_in_the_glossary_with_its_chinese_name() {
    let glossary = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/glossary.md")).unwrap();
    let lines = glossary.lines().filter(|line| !line.ends_with("| meaning |"));
    let rows = Vec::from_iter(lines.map(|line| Vec::from_iter(line.split('|').map(str::trim))));
    let mut defined = Vec::new();
    for (name, reading) in readings() {
        for terms in reading.parts.iter().map(Part::terms) {
            assert_eq!(terms.en.len(), terms.zh.len(), "{name}: {terms:?}");
            for (term, chinese) in terms.en.into_iter().zip(terms.zh) {
                let term = term.to_lowercase();
                let is_its_row = |row: &&Vec<&str>| row.len() > 3 && row[1].to_lowercase() == term;
                let found = Vec::from_iter(rows.iter().filter(is_its_row).map(|row| row[2]));
                assert_eq!(found, [chinese], "{name}: {term}");
                assert!(!defined.contains(&term), "{name} defines {term} again");
                defined.push(term);
            }
        }
    }
    assert!(defined.len() > 100, "{defined:?}");
}
