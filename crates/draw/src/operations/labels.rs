//! Labels the bars with what was asked and answered, with the look that values have everywhere.

use super::{Bar, OperationsView};
use crate::Glance;
use crate::phrase::{Look, Phrase, Typesetter};
use netsplit_analysis::picture;
use netsplit_run::OpNow;
use netsplit_sim::card::Item;
use netsplit_sim::ordered::Map;

/// With more bars than this in view, none has a label.
const MOST: usize = 200;
/// The room between a label and a bar's edge, in pixels.
const PADDING: f64 = 4.0;
/// A request or an answer takes at most this width, in pixels.
const PART: f64 = 200.0;

impl OperationsView {
    /// Gives each bar the longest label that fits in it, or beside it where its lane is free.
    pub(super) fn label(&mut self, glance: &Glance) {
        if self.bars.len() > MOST {
            return;
        }
        if self.phrases.len() > 4 * MOST || self.lang != glance.lang {
            (self.phrases, self.lang) = (Default::default(), glance.lang);
        }
        // Where the previous bar of the lane ends, with its label.
        let mut taken: Map<u64, f64> = Map::new();
        for at in 0..self.bars.len() {
            let bar = &self.bars[at];
            let next = self.bars[at + 1..].iter().find(|next| next.y == bar.y).map_or(self.size.x, |next| next.left);
            let now = &glance.asked.history[bar.operation];
            let phrases = self.phrases.entry(bar.text.clone()).or_insert_with(|| phrases(glance, now));
            let (least, most) = (self.window.scale.left, next.min(self.size.x));
            let taken = taken.entry(bar.y.to_bits()).or_insert(least);
            let label = phrases.iter().find_map(|it| Some((place(bar, it.width, least, *taken, most)?, it.clone())));
            *taken = label.as_ref().map_or(0.0, |(left, it)| left + it.width).max(bar.right).max(*taken);
            self.bars[at].label = label;
        }
    }
}

/// Where a label begins, between `least` and `most`: in its bar, after it, or before it if the lane is not `taken` there.
fn place(bar: &Bar, width: f64, least: f64, taken: f64, most: f64) -> Option<f64> {
    let needed = width + 2.0 * PADDING;
    let rooms = [(bar.left.max(least), bar.right.min(most)), (bar.right.max(least), most)];
    let from = rooms.into_iter().find(|(from, to)| needed <= to - from).map(|(from, _)| from);
    // A wide gap on its other side shows which bar it belongs to.
    let before = Some(bar.left - needed).filter(|from| *from >= taken + 4.0 * PADDING && bar.left <= most);
    Some(from.or(before)? + PADDING)
}

/// `write x=1 → ok`, and its values alone.
pub fn phrases(glance: &Glance, now: &OpNow) -> Vec<Phrase> {
    let setter = Typesetter { names: glance.names(), lang: glance.lang };
    let (asked, answer) = picture::operation(glance.session, now);
    let mut whole = Phrase::of(glance.lang.either(&asked.label).to_owned(), Look::Note, false);
    whole.append(setter.fitted(&asked.items, asked.more, false, None, PART));
    if let Some(answer) = &answer {
        whole.append(Phrase::of("→".to_owned(), Look::Note, false));
        whole.append(setter.fitted(answer, 0, false, None, PART));
    }
    let items = asked.items.iter().chain(answer.iter().flatten());
    let values: Vec<Item> = items.filter(|item| matches!(item, Item::Value(_))).cloned().collect();
    let short = (!values.is_empty()).then(|| setter.fitted(&values, 0, false, None, PART));
    [whole].into_iter().chain(short).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::EventId;

    #[test]
    fn a_short_bar_at_the_right_edge_has_its_label_before_it_unless_that_is_taken() {
        let (event, text) = (EventId(0), String::new());
        let bar = Bar { operation: 0, event, left: 700.0, right: 780.0, y: 0.0, open: false, text, label: None };
        assert_eq!(place(&bar, 60.0, 50.0, 50.0, 800.0), Some(704.0));
        assert_eq!(place(&bar, 100.0, 50.0, 50.0, 900.0), Some(784.0));
        assert_eq!(place(&bar, 100.0, 50.0, 50.0, 800.0), Some(596.0));
        assert_eq!(place(&bar, 100.0, 50.0, 590.0, 800.0), None);
    }
}
