//! Places the words of milestones along the time line.

use crate::metrics::Font;

/// The room beside a label's words, and between two labels, in pixels.
pub(super) const PADDING: f64 = 5.0;
const GAP: f64 = 4.0;

/// The words of a milestone, and where they stand.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Label {
    /// The milestone's place among all.
    pub milestone: usize,
    pub text: String,
    pub left: f64,
    pub width: f64,
}

/// Each label begins at its milestone's `x`, or ends there. One that has room on neither side is left out, because further away it
/// would name another time. That of `current` is placed first, and then the later ones.
pub(super) fn place(wanted: &[(f64, &str)], current: Option<usize>, room: f64) -> Vec<Label> {
    let mut labels: Vec<Label> = Vec::new();
    let others = (0..wanted.len()).rev().filter(|milestone| Some(*milestone) != current);
    for milestone in current.into_iter().chain(others) {
        let Some((x, text)) = wanted.get(milestone) else { continue };
        let text = Font::SmallStrong.shortened(text, room - 2.0 * PADDING);
        let width = Font::SmallStrong.width(&text) + 2.0 * PADDING;
        let is_free =
            |left: &f64| labels.iter().all(|it| left + width + GAP <= it.left || it.left + it.width + GAP <= *left);
        let mut places = [x - PADDING, x + PADDING - width].map(|left| left.min(room - width).max(0.0)).into_iter();
        if let Some(left) = places.find(is_free) {
            labels.push(Label { milestone, text, left, width });
        }
    }
    labels
}

#[cfg(test)]
mod tests {
    use super::*;

    const WANTED: [(f64, &str); 4] =
        [(150.0, "n1 crashes"), (160.0, "n2 crashes"), (180.0, "n1 restarts"), (395.0, "not linearizable")];

    #[test]
    fn every_label_stands_over_its_time_and_the_current_one_is_there() {
        for current in 0..WANTED.len() {
            let all = place(&WANTED, Some(current), 400.0);
            assert_eq!(all[0].milestone, current);
            assert!(all.len() >= 2);
            for label in &all {
                let (x, right) = (WANTED[label.milestone].0, label.left + label.width);
                assert!((label.left..=right).contains(&x) && right <= 400.0, "{label:?}");
                assert_eq!(all.iter().filter(|it| it.left < right && label.left < it.left + it.width).count(), 1);
            }
        }
    }
}
