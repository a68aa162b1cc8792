//! Paints the protocol's arrows between nodes, and their caption.

use super::Painter;
use crate::cluster::annotations::TANGLE;
use crate::signs;
use netsplit_analysis::picture::tone;
use netsplit_protocols::Arrow;
use netsplit_protocols::picture::first_value;

impl Painter<'_> {
    /// An arrow on a loop is red, and thicker.
    pub(super) fn arrows(&self) {
        let Some(arrows) = &self.view.arrows else { return };
        // Next hops are no messages, so they do not have the colour of those.
        let usual = first_value(&arrows.caption).map_or(&self.palette.text, |it| &self.palette.tones[tone(it)]);
        // Many arrows cross each other, so they are thinner and paler. Any give way to the messages of a note.
        let subject = self.glance.now.subject().filter(|it| it.messages().next().is_some());
        let paleness = match arrows.all.len() {
            count if count > TANGLE => 0.75,
            _ if subject.is_some() => 0.55,
            9.. => 0.4,
            _ => 0.0,
        };
        let size = (self.view.node_size.y * 0.45).clamp(5.0, if arrows.all.len() > 8 { 10.0 } else { 14.0 });
        let usual = if first_value(&arrows.caption).is_some() {
            usual.mix(&self.palette.surface, paleness)
        } else {
            usual.clone()
        };
        let is_told = |arrow: &Arrow| {
            let mut messages = subject.into_iter().flat_map(|it| it.messages());
            messages.any(|it| (it.row.name.from, it.row.name.to) == (arrow.from, arrow.to))
        };
        for (is_in_loop, ink, width) in [(false, &usual, size / 5.5), (true, &self.palette.danger, size / 3.5)] {
            // The message that has told a value stands for its arrow.
            let is_drawn = |arrow: &&Arrow| first_value(&arrows.caption).is_none() || !is_told(arrow);
            let those = arrows.all.iter().filter(|arrow| arrow.is_in_loop == is_in_loop).filter(is_drawn);
            let lanes: Vec<_> = those.filter_map(|arrow| self.view.arrow_lane(arrow)).collect();
            self.surface.begin_path();
            // The line ends within the head, which would otherwise lose its tip.
            lanes.iter().for_each(|it| self.add_lane(it.until(1.0 - 0.5 * size / it.length().max(size))));
            self.surface.stroke(ink, width);
            self.surface.begin_path();
            lanes.iter().for_each(|lane| signs::arrow_head(self.surface, lane.end, lane.along(1.0), size));
            self.surface.fill(ink);
        }
        if let Some(caption) = &self.view.arrows_caption {
            self.caption(caption);
        }
    }
}
