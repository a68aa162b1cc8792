use netsplit_common::impossible::{long_enough, within};
use netsplit_sim::Span;
use netsplit_text::Localise;

#[test]
fn what_is_wrong_is_said_in_both_languages() {
    assert_eq!(within("points", 5, 1..=5), Ok(()));
    let wrong = within("points", 6, 1..=5).expect_err("it is one too many");
    assert_eq!(wrong.to_string(), "6 is not possible: from 1 to 5");
    assert_eq!(wrong.localise().zh, "不能是 6：须在 1 到 5 之间");
    let wrong = long_enough("retry", Span::ZERO).expect_err("it is too short");
    assert_eq!((wrong.setting, wrong.to_string()), ("retry", "0s is too short: 1ms at least".to_owned()));
}
