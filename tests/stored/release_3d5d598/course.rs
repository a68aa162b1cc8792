//! `course.toml` has every key that the release knew for a course.

use netsplit_run::{file, gallery};
use netsplit_teaching::{lesson, theory};
use netsplit_text::told;

#[test]
fn its_course_file_opens_whole() {
    let text = include_str!("course.toml");
    assert!(matches!(file::kind(text), file::Kind::Course));
    let course = file::course(text).expect("a course");
    assert_eq!(course.title, told!("Distributed systems", "分布式系统"));
    assert_eq!(course.about, told!("Autumn term. One section a week.", "秋季学期，每周一节。"));

    let [first, second] = &course.sections[..] else { panic!("{:?}", course.sections) };
    assert_eq!(first.title, told!("Week 1: messages get lost", "第一周：消息会丢失"));
    assert_eq!(first.items, ["lesson/messages-get-lost", "script/broadcast"]);
    assert_eq!(second.title, told!("Week 2: consensus", "Week 2: consensus"));
    assert_eq!(second.items, ["theory/flp", "raft/leader-crash", "week2/crash.toml"]);

    assert!(lesson::text("messages-get-lost").is_some() && theory::find("flp").is_some());
    assert!(gallery::find("script/broadcast").is_some() && gallery::find("raft/leader-crash").is_some());
}
