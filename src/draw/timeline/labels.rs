//! Places the words of milestones along the time line.

use crate::draw::metrics::Font;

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

/// Each label begins at its milestone's `x`, unless another or the end of the line is in the way. If not all fit, only that
/// of `current` is shown.
pub(super) fn place(wanted: &[(f64, &str)], current: Option<usize>, room: f64) -> Vec<Label> {
    let mut labels = Vec::new();
    for (milestone, (x, text)) in wanted.iter().enumerate() {
        let text = Font::SmallStrong.shortened(text, room - 2.0 * PADDING);
        let width = Font::SmallStrong.width(&text) + 2.0 * PADDING;
        labels.push(Label { milestone, text, left: x - PADDING, width });
    }
    if labels.iter().map(|label| label.width + GAP).sum::<f64>() > room {
        labels.retain(|label| Some(label.milestone) == current);
    }
    let mut free = 0.0;
    for label in &mut labels {
        label.left = label.left.max(free);
        free = label.left + label.width + GAP;
    }
    let mut end = room;
    for label in labels.iter_mut().rev() {
        label.left = label.left.min(end - label.width);
        end = label.left - GAP;
    }
    labels
}

#[cfg(test)]
mod tests {
    use super::*;

    const WANTED: [(f64, &str); 3] = [(100.0, "n1 crashes"), (110.0, "n1 restarts"), (395.0, "the result")];

    #[test]
    fn labels_make_way_for_each_other_and_stay_on_the_line() {
        let all = place(&WANTED, None, 400.0);
        assert_eq!(all[0].left, 100.0 - PADDING);
        assert_eq!(all[1].left, all[0].left + all[0].width + GAP);
        assert_eq!(all[2].left + all[2].width, 400.0);
    }

    #[test]
    fn a_short_line_has_only_the_current_label() {
        let all = place(&WANTED, Some(1), 150.0);
        assert_eq!(all.iter().map(|it| it.text.as_str()).collect::<Vec<_>>(), ["n1 restarts"]);
        assert!(all[0].left + all[0].width <= 150.0);
    }
}
